-- L51: sells items under a transaction's advisory lock, on PostgreSQL.
-- Run with: psql -v sold=30 -f advisory_lock.sql

-- region schema
CREATE TABLE stock (id INTEGER PRIMARY KEY, n INTEGER NOT NULL);
INSERT INTO stock VALUES (1, 100);
-- endregion

-- A pooler such as PgBouncer keeps a client on one session for a transaction.
-- At REPEATABLE READ, the snapshot would be taken before the lock is granted.
-- region begin
BEGIN ISOLATION LEVEL READ COMMITTED;
-- endregion

-- Without this, a paused client keeps the lock while its connection is open.
-- Nothing renews it in the background, so it also ends a healthy client that
-- sends no statement for that long.
-- region lease
SET LOCAL
  idle_in_transaction_session_timeout = '6s';
-- endregion

-- region read
SELECT pg_advisory_xact_lock(1);
SELECT n FROM stock WHERE id = 1 \gset
-- endregion

-- Write in the transaction that holds the lock. After an error, start again
-- from BEGIN. If COMMIT gets no reply, first find out whether the sale was made.
-- If an UPDATE has bypassed the lock, no row matches, and \gset reports an error.
-- region write
UPDATE stock SET n = :n - :sold
  WHERE id = 1 AND n = :n RETURNING n \gset
-- endregion

-- region release
COMMIT;
-- endregion
