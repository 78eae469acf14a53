//! The cards that a company filed before its restore (`docs/protocol/counter-codes.md` §6.4).
//!
//! They send customers to a mailbox and a prekey that no backup holds, so each relay is asked to
//! withdraw them until it has done so.

use allod_crypto::pairing::code_name;
use serde::{Deserialize, Serialize};

use super::code::CodeRow;
use crate::{
    model::{codec::Coded, limits::CARD_RETENTION, relay::RelayUrl, time::Timestamp},
    peer::{relays, unreviewed::Unreviewed},
    step::{store::StoreResult, table::Key, tx::Tx},
};

/// The relays that have withdrawn the cards from before one restore.
#[derive(Serialize, Deserialize)]
struct WithdrawnAt {
    restored_at: Timestamp,
    relays: Vec<RelayUrl>,
}

impl Coded for WithdrawnAt {}

impl WithdrawnAt {
    fn key() -> Key {
        Key::meta("lost-cards")
    }

    /// The row of our last restore. `None` if there was none, or its cards have all expired.
    fn load(tx: &Tx<'_>) -> StoreResult<Option<Self>> {
        let restored_at = Unreviewed::load_or_default(tx)?.at;
        let Some(restored_at) = restored_at.filter(|at| tx.wall().since(*at) < CARD_RETENTION)
        else {
            return Ok(None);
        };

        // A backup may hold the row of an earlier restore.
        let stored: Option<Self> = tx.get(&Self::key())?;
        let stored = stored.filter(|row| row.restored_at == restored_at);
        Ok(Some(stored.unwrap_or(Self {
            restored_at,
            relays: Vec::new(),
        })))
    }
}

/// Our relays that may still serve a card from before our restore.
pub(crate) fn list_relays(tx: &Tx<'_>) -> StoreResult<Vec<RelayUrl>> {
    let Some(withdrawn) = WithdrawnAt::load(tx)? else {
        return Ok(Vec::new());
    };
    let ours = relays::load_ours(tx)?.into_iter().map(|relay| relay.url);
    Ok(ours.filter(|url| !withdrawn.relays.contains(url)).collect())
}

/// The names of the codes that may have such a card.
pub(crate) fn list_code_names(tx: &Tx<'_>) -> StoreResult<Vec<[u8; 16]>> {
    let codes = CodeRow::load_published(tx)?;
    Ok(codes.iter().map(|row| code_name(&row.printed_id)).collect())
}

/// Records that a relay has withdrawn them.
pub(crate) fn mark_withdrawn(tx: &mut Tx<'_>, relay: RelayUrl) -> StoreResult<()> {
    if let Some(mut withdrawn) = WithdrawnAt::load(tx)? {
        withdrawn.relays.push(relay);
        tx.put(&WithdrawnAt::key(), &withdrawn);
    }
    Ok(())
}
