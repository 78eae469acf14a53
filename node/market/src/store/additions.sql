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

-- Each backup's version, and the room that it has reserved beyond its weight. That of an earlier program has no row.
CREATE TABLE IF NOT EXISTS backup_terms (
    name BLOB PRIMARY KEY REFERENCES backups ON DELETE CASCADE,
    version BLOB NOT NULL,
    spare INTEGER NOT NULL
) WITHOUT ROWID;

-- All of that room, in its only row.
CREATE TABLE IF NOT EXISTS backup_spare (id INTEGER PRIMARY KEY, spare INTEGER NOT NULL);
CREATE TRIGGER IF NOT EXISTS backup_terms_added AFTER INSERT ON backup_terms BEGIN
    INSERT INTO backup_spare VALUES (0, new.spare) ON CONFLICT DO UPDATE SET spare = spare + new.spare;
END;
CREATE TRIGGER IF NOT EXISTS backup_terms_removed AFTER DELETE ON backup_terms BEGIN
    UPDATE backup_spare SET spare = spare - old.spare;
END;

-- Which kept messages of a box came from the same place. A tag is a hash under a key that is never stored, so it
-- tells no address, and it differs from box to box.
CREATE TABLE IF NOT EXISTS senders (seq INTEGER PRIMARY KEY REFERENCES messages ON DELETE CASCADE, tag INTEGER NOT NULL);

-- The file that held this database at the last start, in its only row. A column is null where the system does not tell.
CREATE TABLE IF NOT EXISTS own_file (id INTEGER PRIMARY KEY, inode INTEGER, created INTEGER);

-- The boxes that were in a restored copy, and that their owners have not opened since.
CREATE TABLE IF NOT EXISTS restored_boxes (name BLOB PRIMARY KEY REFERENCES boxes ON DELETE CASCADE) WITHOUT ROWID;

-- The key that signs this market's pushes, in its only row.
CREATE TABLE IF NOT EXISTS push_key (id INTEGER PRIMARY KEY, pkcs8 BLOB NOT NULL);

-- Where a box's owner wants to be woken. `due` follows from the other columns, which `store/pushes.rs` explains.
CREATE TABLE IF NOT EXISTS pushes (
    box BLOB PRIMARY KEY REFERENCES boxes ON DELETE CASCADE,
    endpoint TEXT,
    news_at INTEGER,
    is_pushed INTEGER NOT NULL,
    remind_at INTEGER,
    retry_at INTEGER,
    attempts INTEGER NOT NULL,
    counted_until INTEGER NOT NULL,
    count INTEGER NOT NULL,
    due INTEGER,
    is_muted INTEGER NOT NULL
);
CREATE INDEX IF NOT EXISTS pushes_by_due ON pushes (due) WHERE due IS NOT NULL;

-- How often the database was found or declared to be a restored copy, in its only row.
CREATE TABLE IF NOT EXISTS restores (id INTEGER PRIMARY KEY, count INTEGER NOT NULL);

-- The keys of the companies to which the operator has given an allowance.
CREATE TABLE IF NOT EXISTS allowances (key BLOB PRIMARY KEY, customers INTEGER NOT NULL) WITHOUT ROWID;

-- The boxes whose owners are counted under them. `store/passes.rs` explains this table and the next two.
CREATE TABLE IF NOT EXISTS counters (name BLOB PRIMARY KEY REFERENCES boxes ON DELETE CASCADE) WITHOUT ROWID;

-- A pass lasts as long as `box`. Its digest binds it to that box, or to a counter of the same owner.
CREATE TABLE IF NOT EXISTS passes (
    digest BLOB,
    box BLOB REFERENCES boxes ON DELETE CASCADE,
    PRIMARY KEY (digest, box)
) WITHOUT ROWID;
CREATE INDEX IF NOT EXISTS passes_by_box ON passes (box);

-- A guest box has the `pass` that opened it, or else it is a visitor's and lasts `until` then.
CREATE TABLE IF NOT EXISTS guest_boxes (
    name BLOB PRIMARY KEY REFERENCES boxes ON DELETE CASCADE,
    pass BLOB UNIQUE,
    until INTEGER
) WITHOUT ROWID;
CREATE INDEX IF NOT EXISTS guest_boxes_by_until ON guest_boxes (until) WHERE until IS NOT NULL;
