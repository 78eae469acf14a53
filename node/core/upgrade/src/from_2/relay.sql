-- Format 1 got these at each start, so an earlier relay may lack any of them.
CREATE TABLE IF NOT EXISTS backups (name BLOB PRIMARY KEY, until INTEGER NOT NULL, weight INTEGER NOT NULL, body BLOB);
CREATE INDEX IF NOT EXISTS backups_by_until ON backups (until);
CREATE TABLE IF NOT EXISTS backup_usage (id INTEGER PRIMARY KEY, weight INTEGER NOT NULL);
CREATE TRIGGER IF NOT EXISTS backup_added AFTER INSERT ON backups BEGIN
    INSERT INTO backup_usage VALUES (0, new.weight) ON CONFLICT DO UPDATE SET weight = weight + new.weight;
END;
CREATE TRIGGER IF NOT EXISTS backup_removed AFTER DELETE ON backups BEGIN
    UPDATE backup_usage SET weight = weight - old.weight;
END;
CREATE TABLE IF NOT EXISTS backup_terms (
    name BLOB PRIMARY KEY REFERENCES backups ON DELETE CASCADE,
    version BLOB NOT NULL,
    spare INTEGER NOT NULL
) WITHOUT ROWID;
CREATE TABLE IF NOT EXISTS backup_spare (id INTEGER PRIMARY KEY, spare INTEGER NOT NULL);
CREATE TRIGGER IF NOT EXISTS backup_terms_added AFTER INSERT ON backup_terms BEGIN
    INSERT INTO backup_spare VALUES (0, new.spare) ON CONFLICT DO UPDATE SET spare = spare + new.spare;
END;
CREATE TRIGGER IF NOT EXISTS backup_terms_removed AFTER DELETE ON backup_terms BEGIN
    UPDATE backup_spare SET spare = spare - old.spare;
END;
CREATE TABLE IF NOT EXISTS senders (seq INTEGER PRIMARY KEY REFERENCES messages ON DELETE CASCADE, tag INTEGER NOT NULL);
CREATE TABLE IF NOT EXISTS own_file (id INTEGER PRIMARY KEY, inode INTEGER, created INTEGER);
CREATE TABLE IF NOT EXISTS restored_boxes (name BLOB PRIMARY KEY REFERENCES boxes ON DELETE CASCADE) WITHOUT ROWID;
CREATE TABLE IF NOT EXISTS push_key (id INTEGER PRIMARY KEY, pkcs8 BLOB NOT NULL);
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
CREATE TABLE IF NOT EXISTS restores (id INTEGER PRIMARY KEY, count INTEGER NOT NULL);
CREATE TABLE IF NOT EXISTS allowances (key BLOB PRIMARY KEY, customers INTEGER NOT NULL) WITHOUT ROWID;

-- Without its row, a backup's renewal would count as a new backup, and a message could not be evicted.
INSERT INTO backup_terms SELECT name, zeroblob(16), 0 FROM backups WHERE name NOT IN (SELECT name FROM backup_terms);
INSERT INTO senders SELECT seq, seq FROM messages WHERE kind = 2 AND seq NOT IN (SELECT seq FROM senders);

ALTER TABLE market RENAME TO relay;
ALTER TABLE boxes RENAME TO mailboxes;
ALTER TABLE wishes RENAME TO quote_requests;
ALTER TABLE restored_boxes RENAME TO restored_mailboxes;
ALTER TABLE messages RENAME box TO mailbox;
ALTER TABLE quote_requests RENAME box TO mailbox;
ALTER TABLE pushes RENAME box TO mailbox;

DROP INDEX boxes_by_day;
DROP INDEX messages_by_box;
DROP INDEX wishes_by_box;
DROP INDEX wishes_by_until;
DROP INDEX wishes_due;
CREATE INDEX mailboxes_by_day ON mailboxes (read_day);
CREATE INDEX messages_by_mailbox ON messages (mailbox, seq);
CREATE INDEX quote_requests_by_mailbox ON quote_requests (mailbox);
CREATE INDEX quote_requests_by_until ON quote_requests (until);
CREATE INDEX quote_requests_due ON quote_requests (state) WHERE state IN ('waiting', 'closing');

CREATE TABLE counters (name BLOB PRIMARY KEY REFERENCES mailboxes ON DELETE CASCADE) WITHOUT ROWID;
CREATE TABLE passes (
    digest BLOB,
    mailbox BLOB REFERENCES mailboxes ON DELETE CASCADE,
    PRIMARY KEY (digest, mailbox)
) WITHOUT ROWID;
CREATE INDEX passes_by_mailbox ON passes (mailbox);
CREATE TABLE guest_mailboxes (
    name BLOB PRIMARY KEY REFERENCES mailboxes ON DELETE CASCADE,
    pass BLOB UNIQUE,
    until INTEGER
) WITHOUT ROWID;
CREATE INDEX guest_mailboxes_by_until ON guest_mailboxes (until) WHERE until IS NOT NULL;
CREATE TABLE cards (
    key BLOB NOT NULL,
    name BLOB NOT NULL,
    shard INTEGER NOT NULL,
    kind INTEGER NOT NULL,
    issued INTEGER NOT NULL,
    until INTEGER NOT NULL,
    weight INTEGER NOT NULL,
    body BLOB NOT NULL,
    UNIQUE (key, name, shard)
);
CREATE INDEX cards_by_until ON cards (until);
CREATE TABLE opening_mailboxes (
    name BLOB PRIMARY KEY REFERENCES mailboxes ON DELETE CASCADE,
    customers INTEGER
) WITHOUT ROWID;
CREATE TABLE openings (
    seq INTEGER PRIMARY KEY REFERENCES messages ON DELETE CASCADE,
    mailbox BLOB NOT NULL,
    tag INTEGER NOT NULL,
    is_replacement INTEGER NOT NULL
);
CREATE INDEX openings_by_tag ON openings (mailbox, tag, is_replacement);
CREATE INDEX openings_by_id ON messages (mailbox, id) WHERE kind IN (4, 5);
