-- L51: advisory_session_lock.sql for MySQL 8 and MariaDB.
-- Your application runs the statements one by one, on one direct connection to the primary, with autocommit on.

-- region schema
CREATE TABLE stock (id INTEGER PRIMARY KEY, n INTEGER NOT NULL);
INSERT INTO stock VALUES (1, 100);
-- endregion

-- The default is 8 hours. The server also closes a healthy connection that is idle for this long.
-- region lease
SET SESSION wait_timeout = 6;
-- endregion

-- Waits for up to 10 seconds. Go on only if it returns 1.
-- region lock
SELECT GET_LOCK('sku-1', 10);
-- endregion

-- region read
SELECT n INTO @n FROM stock WHERE id = 1;
-- endregion

-- Write on the connection that holds the lock, and turn off automatic reconnection.
-- Bind the number of items sold. After an error, lock and read again.
-- Do the same if no row matched: an UPDATE has bypassed the lock, and nothing was sold.
-- region write
UPDATE stock SET n = @n - ? WHERE id = 1 AND n = @n;
-- endregion

-- COMMIT does not release this lock. If you use a transaction, begin it after locking, and commit before this.
-- region release
SELECT RELEASE_LOCK('sku-1');
-- endregion
