-- These were added later, and an earlier program ignores them. So each start makes what is missing.

CREATE TABLE IF NOT EXISTS backups (name BLOB PRIMARY KEY, until INTEGER NOT NULL, weight INTEGER NOT NULL, body BLOB);
CREATE INDEX IF NOT EXISTS backups_by_until ON backups (until);

-- The weight of all backups, in its only row.
CREATE TABLE IF NOT EXISTS backup_usage (id INTEGER PRIMARY KEY, weight INTEGER NOT NULL);
CREATE TRIGGER IF NOT EXISTS backup_added AFTER INSERT ON backups BEGIN
    INSERT INTO backup_usage VALUES (0, new.weight) ON CONFLICT DO UPDATE SET weight = weight + new.weight;
END;
CREATE TRIGGER IF NOT EXISTS backup_removed AFTER DELETE ON backups BEGIN
    UPDATE backup_usage SET weight = weight - old.weight;
END;
