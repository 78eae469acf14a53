//! The cursor of a company's feed, which holds a position for each shard.
//!
//! Its parts are joined by dots. Each has the shard as two hexadecimal digits, then `-` or `r`,
//! then that shard's own cursor unless it is at its start. A position of shard 0 alone is written
//! as a home without shards writes it.

use std::{collections::BTreeSet, fmt, str::FromStr};

use super::Cursor;
use crate::model::refusal::Refusal;

/// How far a reader is on one shard.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Position {
    /// The shard's number.
    pub shard: u8,
    /// `None` at its start.
    pub after: Option<Cursor>,
    /// Whether the feed has begun again, and this shard has not been read to its end since.
    pub is_relisting: bool,
}

impl Position {
    /// Formats the position as one part of a cursor: the shard in hexadecimal, `r` or `-`, and the
    /// shard's own cursor.
    fn to_part(self) -> String {
        let separator = if self.is_relisting { 'r' } else { '-' };
        let cursor = self
            .after
            .map(|cursor| cursor.to_string())
            .unwrap_or_default();
        format!("{:02x}{separator}{cursor}", self.shard)
    }

    /// Parses one part of a cursor, as [`Self::to_part`] writes it.
    fn parse_part(part: &str) -> Option<Self> {
        let (shard, cursor) = part.split_once(['-', 'r'])?;
        let after = if cursor.is_empty() {
            None
        } else {
            Some(cursor.parse().ok()?)
        };
        Some(Self {
            shard: u8::from_str_radix(shard, 16).ok()?,
            after,
            is_relisting: part.contains('r'),
        })
    }
}

/// A reader's position on each shard, in the order in which the shards are read next. No shard
/// appears twice.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Positions(pub Vec<Position>);

impl Positions {
    /// Returns the positions from which a reader lists the whole feed again, at the start of each
    /// of these shards.
    #[must_use]
    pub fn restart(shards: &[u8]) -> Self {
        // A single shard's end is the feed's end, so nothing needs to be remembered.
        Self(
            shards
                .iter()
                .map(|&shard| Position {
                    shard,
                    after: None,
                    is_relisting: shards.len() > 1,
                })
                .collect(),
        )
    }

    /// Adds the shards that it lacks, each at its start.
    pub fn add_missing_shards(&mut self, shards: &[u8]) {
        for &shard in shards {
            if self.0.iter().all(|position| position.shard != shard) {
                self.0.push(Position {
                    shard,
                    after: None,
                    is_relisting: false,
                });
            }
        }
    }

    /// Whether it names no other shards than these.
    #[must_use]
    pub fn is_within(&self, shards: &[u8]) -> bool {
        self.0
            .iter()
            .all(|position| shards.contains(&position.shard))
    }

    /// Returns the cursor of shard 0 if that is the only position and it is not relisting, as in a
    /// company without shards. Otherwise, or at the feed's start, it returns `None`.
    #[must_use]
    pub fn single_cursor(&self) -> Option<Cursor> {
        match self.0[..] {
            [
                Position {
                    shard: 0,
                    after,
                    is_relisting: false,
                },
            ] => after,
            _ => None,
        }
    }
}

impl fmt::Display for Positions {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(cursor) = self.single_cursor() {
            return cursor.fmt(f);
        }

        let parts: Vec<_> = self.0.iter().copied().map(Position::to_part).collect();
        f.write_str(&parts.join("."))
    }
}

impl FromStr for Positions {
    type Err = Refusal;

    fn from_str(text: &str) -> Result<Self, Refusal> {
        if let Ok(cursor) = text.parse() {
            return Ok(Self(vec![Position {
                shard: 0,
                after: Some(cursor),
                is_relisting: false,
            }]));
        }

        let mut shards = BTreeSet::new();
        let mut positions = Self::default();
        for part in text.split('.') {
            let position = Position::parse_part(part).ok_or(Refusal::BadCursor {})?;
            if !shards.insert(position.shard) {
                return Err(Refusal::BadCursor {});
            }
            positions.0.push(position);
        }

        // Only the canonical spelling is valid.
        if positions.to_string() != text {
            return Err(Refusal::BadCursor {});
        }
        Ok(positions)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_cursor_has_one_spelling_and_names_each_shard_once() {
        let own = "000000ab0000000000000007";
        for text in [
            own.to_owned(),
            format!("01-{own}"),
            format!("0ar.00-{own}.ffr{own}"),
        ] {
            assert_eq!(text.parse::<Positions>().unwrap().to_string(), text);
        }
        assert_eq!(
            own.parse::<Positions>().unwrap().single_cursor(),
            own.parse().ok()
        );

        for text in [
            "",
            ".",
            "1-",
            "+1-",
            "0A-",
            "100-",
            "01",
            "01-7",
            "01-.01r",
            "01-.",
            &format!("00-{own}"),
        ] {
            assert_eq!(
                text.parse::<Positions>(),
                Err(Refusal::BadCursor {}),
                "{text}"
            );
        }
    }
}
