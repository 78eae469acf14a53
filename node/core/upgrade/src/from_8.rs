//! The step from format 8 to format 9.
//!
//! Format 9 only adds rows, and fields at the ends of rows, which read as zeros where they are absent.

use crate::{Format, Step};

pub(crate) const STEP: Step = Step {
    from: Format {
        home: 8,
        backup: 11,
        phone: 7,
        postgres: 5,
        relay: 4,
    },
    rows: |_| Ok(()),
    settings: convert_settings,
    relay_sql: RELAY_SQL,
};

/// Cards gain their filers. The small relayed messages, recalls and openings that wait get 91 days
/// in place of 30.
const RELAY_SQL: &str = "
CREATE INDEX cards_by_name ON cards (name);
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
UPDATE messages SET until = until + 61 * 86400000 WHERE kind IN (2, 3, 4) AND length(body) <= 32768;
";

fn convert_settings(text: &str) -> String {
    let mut converted = String::new();
    for line in text.split_inclusive('\n') {
        let (name, value) = line.split_once('=').unwrap_or_default();
        if name.trim_start_matches('\u{feff}').trim() == "format" {
            converted += &format!("{name}={}", value.replacen('8', "9", 1));
        } else {
            converted += line;
        }
    }
    converted
}
