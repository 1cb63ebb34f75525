-- Claims a task without a distributed lock. Run with: psql -f claim_task.sql

CREATE TABLE task (
  id    TEXT PRIMARY KEY,
  done  BOOLEAN NOT NULL DEFAULT false,
  owner TEXT,
  lease TIMESTAMPTZ DEFAULT '-infinity'  -- When the claim expires. NULL also means unclaimed.
);
INSERT INTO task (id) VALUES ('T1'), ('T2'), ('T3');

-- SKIP LOCKED skips a row that another worker is claiming instead of waiting.
-- Commit before starting the work. No row is returned if no task is free.
-- region claim
UPDATE task SET owner = 'A',
  lease = now() + interval '3 seconds'
WHERE id = (SELECT id FROM task
  WHERE NOT done
    AND (lease IS NULL OR lease < now())
  ORDER BY id LIMIT 1
  FOR UPDATE SKIP LOCKED)
RETURNING id;
-- endregion
