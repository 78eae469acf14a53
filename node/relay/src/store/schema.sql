-- Times are milliseconds since 1970. A `seq` is microseconds since 1970, raised where needed so that it only grows.

-- `seed` and `carried` are unused.
CREATE TABLE relay (
    url TEXT NOT NULL,
    seed BLOB NOT NULL,
    -- Drawn with the file and part of every cursor, so that a cursor of a lost disk is unknown.
    disk INTEGER NOT NULL,
    seq INTEGER NOT NULL,
    carried TEXT NOT NULL
);

CREATE TABLE mailboxes (name BLOB PRIMARY KEY, read_day INTEGER NOT NULL) WITHOUT ROWID;
CREATE INDEX mailboxes_by_day ON mailboxes (read_day);

CREATE TABLE messages (
    seq INTEGER PRIMARY KEY,
    mailbox BLOB NOT NULL REFERENCES mailboxes ON DELETE CASCADE,
    id BLOB NOT NULL,
    kind INTEGER NOT NULL,
    slot BLOB NOT NULL,
    domain TEXT,
    weight INTEGER NOT NULL,
    until INTEGER NOT NULL,
    body BLOB NOT NULL
);
CREATE INDEX messages_by_mailbox ON messages (mailbox, seq);
CREATE INDEX messages_by_kind ON messages (mailbox, kind, until, weight);
CREATE UNIQUE INDEX messages_by_slot ON messages (mailbox, kind, slot);
CREATE INDEX messages_by_until ON messages (until);

-- The quote requests that were posted here. They are ordered by id, so the table does not tell which came first.
CREATE TABLE quote_requests (
    id BLOB PRIMARY KEY,
    mailbox BLOB NOT NULL,
    board TEXT NOT NULL,
    until INTEGER NOT NULL,
    state TEXT NOT NULL CHECK (state IN ('waiting', 'released', 'closing', 'closed')),
    body BLOB
) WITHOUT ROWID;
CREATE INDEX quote_requests_by_mailbox ON quote_requests (mailbox);
CREATE INDEX quote_requests_by_until ON quote_requests (until);
CREATE INDEX quote_requests_due ON quote_requests (state) WHERE state IN ('waiting', 'closing');

-- The last word about each slot. `signed` holds the notice, and a row without it was removed and is only remembered.
-- A new row has this relay's address as `origin` and `via`, and a `weight` of 0.
CREATE TABLE notices (
    seq INTEGER PRIMARY KEY,
    board TEXT NOT NULL,
    slot BLOB NOT NULL,
    origin TEXT NOT NULL,
    via TEXT NOT NULL,
    id BLOB NOT NULL,
    rank INTEGER NOT NULL,
    until INTEGER NOT NULL,
    kept_until INTEGER NOT NULL,
    domain TEXT,
    registered TEXT,
    key BLOB,
    weight INTEGER NOT NULL,
    signed BLOB
);
CREATE UNIQUE INDEX notices_by_slot ON notices (board, slot, origin);
CREATE INDEX notices_by_origin ON notices (origin, seq);
CREATE INDEX notices_by_until ON notices (kept_until);
CREATE INDEX notices_by_registered ON notices (registered, board) WHERE registered IS NOT NULL;

-- The origins of the notices, by which a start finds those that an earlier program copied from other relays.
CREATE TABLE usage (via TEXT, origin TEXT, weight INTEGER NOT NULL, PRIMARY KEY (via, origin)) WITHOUT ROWID;
CREATE INDEX usage_by_origin ON usage (origin);
CREATE TRIGGER notice_added AFTER INSERT ON notices BEGIN
    INSERT INTO usage VALUES (new.via, new.origin, new.weight) ON CONFLICT DO UPDATE SET weight = weight + new.weight;
END;
CREATE TRIGGER notice_shrunk AFTER UPDATE OF weight ON notices BEGIN
    UPDATE usage SET weight = weight + new.weight - old.weight WHERE via = old.via AND origin = old.origin;
END;
CREATE TRIGGER notice_removed AFTER DELETE ON notices BEGIN
    UPDATE usage SET weight = weight - old.weight WHERE via = old.via AND origin = old.origin;
    DELETE FROM usage WHERE via = old.via AND origin = old.origin AND weight = 0;
END;

-- What readers of a board see. An item that goes gets a new `seq`, so that they learn of it.
CREATE TABLE listings (
    seq INTEGER PRIMARY KEY,
    board TEXT NOT NULL,
    slot BLOB NOT NULL,
    id BLOB NOT NULL,
    is_gone INTEGER NOT NULL,
    until INTEGER NOT NULL
);
CREATE INDEX listings_by_board ON listings (board, seq);
CREATE INDEX listings_open ON listings (board, seq) WHERE NOT is_gone;
CREATE UNIQUE INDEX listings_by_slot ON listings (board, slot, id);
CREATE INDEX listings_by_until ON listings (until);

CREATE TABLE sellers (
    domain TEXT,
    key BLOB,
    proven INTEGER NOT NULL,
    due INTEGER NOT NULL,
    PRIMARY KEY (domain, key)
) WITHOUT ROWID;
CREATE INDEX sellers_by_due ON sellers (due);

-- A domain, or a quote request's id in its written form.
CREATE TABLE bans (name TEXT PRIMARY KEY) WITHOUT ROWID;

-- This table and the next two belong to the format, and are unused.
CREATE TABLE links (url TEXT PRIMARY KEY, state TEXT, cursor TEXT NOT NULL) WITHOUT ROWID;

CREATE TABLE gaps (
    via TEXT REFERENCES links ON DELETE CASCADE,
    origin TEXT,
    cursor TEXT NOT NULL,
    tries INTEGER NOT NULL,
    due INTEGER NOT NULL,
    PRIMARY KEY (via, origin)
) WITHOUT ROWID;

CREATE TABLE origins (
    url TEXT PRIMARY KEY,
    registered TEXT NOT NULL,
    via TEXT NOT NULL,
    key BLOB NOT NULL,
    checked INTEGER NOT NULL
) WITHOUT ROWID;

CREATE TABLE backups (name BLOB PRIMARY KEY, until INTEGER NOT NULL, weight INTEGER NOT NULL, body BLOB);
CREATE INDEX backups_by_until ON backups (until);

-- The weight of all backups, in its only row.
CREATE TABLE backup_usage (id INTEGER PRIMARY KEY, weight INTEGER NOT NULL);
CREATE TRIGGER backup_added AFTER INSERT ON backups BEGIN
    INSERT INTO backup_usage VALUES (0, new.weight) ON CONFLICT DO UPDATE SET weight = weight + new.weight;
END;
CREATE TRIGGER backup_removed AFTER DELETE ON backups BEGIN
    UPDATE backup_usage SET weight = weight - old.weight;
END;

-- Each backup's version, and the room that it has reserved beyond its weight.
CREATE TABLE backup_terms (
    name BLOB PRIMARY KEY REFERENCES backups ON DELETE CASCADE,
    version BLOB NOT NULL,
    spare INTEGER NOT NULL
) WITHOUT ROWID;

-- All of that room, in its only row.
CREATE TABLE backup_spare (id INTEGER PRIMARY KEY, spare INTEGER NOT NULL);
CREATE TRIGGER backup_terms_added AFTER INSERT ON backup_terms BEGIN
    INSERT INTO backup_spare VALUES (0, new.spare) ON CONFLICT DO UPDATE SET spare = spare + new.spare;
END;
CREATE TRIGGER backup_terms_removed AFTER DELETE ON backup_terms BEGIN
    UPDATE backup_spare SET spare = spare - old.spare;
END;

-- Which relayed messages of a mailbox came from the same place. A tag is a hash under a key that is never stored, so it
-- tells no address, and it differs from mailbox to mailbox.
CREATE TABLE senders (seq INTEGER PRIMARY KEY REFERENCES messages ON DELETE CASCADE, tag INTEGER NOT NULL);

-- The file that held this database at the last start, in its only row. A column is null where the system does not tell.
CREATE TABLE own_file (id INTEGER PRIMARY KEY, inode INTEGER, created INTEGER);

-- The mailboxes that were in a restored copy, and that their owners have not opened since.
CREATE TABLE restored_mailboxes (name BLOB PRIMARY KEY REFERENCES mailboxes ON DELETE CASCADE) WITHOUT ROWID;

-- The key that signs this relay's pushes, in its only row.
CREATE TABLE push_key (id INTEGER PRIMARY KEY, pkcs8 BLOB NOT NULL);

-- Where a mailbox's owner wants to be woken. `due` follows from the other columns, which `store/pushes.rs` explains.
CREATE TABLE pushes (
    mailbox BLOB PRIMARY KEY REFERENCES mailboxes ON DELETE CASCADE,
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
CREATE INDEX pushes_by_due ON pushes (due) WHERE due IS NOT NULL;

-- How often the database was found or declared to be a restored copy, in its only row.
CREATE TABLE restores (id INTEGER PRIMARY KEY, count INTEGER NOT NULL);

-- The keys of the companies to which the operator has given an allowance.
CREATE TABLE allowances (key BLOB PRIMARY KEY, customers INTEGER NOT NULL) WITHOUT ROWID;

-- The mailboxes whose owners are counted under them. `store/passes.rs` explains this table and the next two.
CREATE TABLE counters (name BLOB PRIMARY KEY REFERENCES mailboxes ON DELETE CASCADE) WITHOUT ROWID;

-- A pass lasts as long as `mailbox`. Its digest binds it to that mailbox, or to a counter of the same owner.
CREATE TABLE passes (
    digest BLOB,
    mailbox BLOB REFERENCES mailboxes ON DELETE CASCADE,
    PRIMARY KEY (digest, mailbox)
) WITHOUT ROWID;
CREATE INDEX passes_by_mailbox ON passes (mailbox);

-- A guest mailbox has the `pass` that opened it, or else it is a visitor's and lasts `until` then.
CREATE TABLE guest_mailboxes (
    name BLOB PRIMARY KEY REFERENCES mailboxes ON DELETE CASCADE,
    pass BLOB UNIQUE,
    until INTEGER
) WITHOUT ROWID;
CREATE INDEX guest_mailboxes_by_until ON guest_mailboxes (until) WHERE until IS NOT NULL;

-- Each shard's last filing for a code or an invitation. `store/cards.rs` has the numbers of `kind`.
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
CREATE INDEX cards_by_name ON cards (name);

-- The counter that may withdraw a card, and the mailbox with which it was filed. A card from format 4 has no row.
CREATE TABLE card_filers (
    key BLOB,
    name BLOB,
    shard INTEGER,
    counter BLOB,
    mailbox BLOB NOT NULL,
    PRIMARY KEY (key, name, shard),
    FOREIGN KEY (key, name, shard) REFERENCES cards (key, name, shard) ON DELETE CASCADE
) WITHOUT ROWID;
CREATE INDEX card_filers_by_counter ON card_filers (counter);

-- The mailboxes that take openings. `customers` is their owner's allowance, which also holds while it is away.
CREATE TABLE opening_mailboxes (
    name BLOB PRIMARY KEY REFERENCES mailboxes ON DELETE CASCADE,
    customers INTEGER
) WITHOUT ROWID;

-- The messages that are openings, each with a tag as in `senders`.
CREATE TABLE openings (
    seq INTEGER PRIMARY KEY REFERENCES messages ON DELETE CASCADE,
    mailbox BLOB NOT NULL,
    tag INTEGER NOT NULL,
    is_replacement INTEGER NOT NULL
);
CREATE INDEX openings_by_tag ON openings (mailbox, tag, is_replacement);
CREATE INDEX openings_by_id ON messages (mailbox, id) WHERE kind IN (4, 5);
