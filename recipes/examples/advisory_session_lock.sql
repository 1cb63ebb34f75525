-- L51: sells items under a session's advisory lock, on PostgreSQL 14 or later.
-- Run with: psql -v sold=30 -f advisory_session_lock.sql
--
-- This needs a direct connection. A pooler in transaction mode lends the session
-- to other clients between statements, and sales are lost without an error.
-- It also overwrites an UPDATE that bypasses the lock. L51 replaces it with
-- advisory_lock.sql, which has neither problem.

CREATE TABLE stock (id INTEGER PRIMARY KEY, n INTEGER NOT NULL);
INSERT INTO stock VALUES (1, 100);

-- Without this, a paused client keeps the lock while its connection is open.
-- It also ends a healthy client that sends no statement for that long.
-- region lease
SET idle_session_timeout = '6s';
-- endregion

-- region read
SELECT pg_advisory_lock(1);
SELECT n FROM stock WHERE id = 1 \gset
-- endregion

-- Write on the connection that holds the lock. Any other connection can write
-- after the lock is lost. After an error, lock and read again.
-- region write
UPDATE stock SET n = :n - :sold WHERE id = 1;
-- endregion

-- region release
SELECT pg_advisory_unlock(1);
-- endregion
