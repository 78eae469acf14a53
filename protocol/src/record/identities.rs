//! The index from a file's identifiers and natural keys to the records that they came with.
//!
//! A mark is the blinded form of one of these. It may lead to a record that was removed, or that an
//! interrupted import did not get to write, so whoever follows it has to look for the record.

use serde::{Deserialize, Serialize};

use crate::step::{
    pack::Packed,
    store::StoreResult,
    table::{Key, Table},
    tx::Tx,
};

/// The most records that one identity can refer to.
const SAME_IDENTITY_MAX: usize = 16;

/// A blinded identifier: its prefix, and the whole text.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Given {
    pub(crate) sort: [u8; 16],
    pub(crate) whole: [u8; 16],
}

/// A record that a mark leads to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Known {
    pub(crate) record: [u8; 16],
    /// The identifier that it came with.
    pub(crate) given: Option<Given>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct IdentityRow(Vec<Known>);

/// The records that a mark leads to, the first known first.
pub(crate) fn of(tx: &Tx<'_>, mark: [u8; 16]) -> StoreResult<Vec<Known>> {
    Ok(tx
        .packed::<IdentityRow>(&Key::identity(mark))?
        .unwrap_or_default()
        .0)
}

/// Lets a mark lead to a record. It writes nothing if that is so already, or if the mark has too
/// many.
pub(crate) fn note(tx: &mut Tx<'_>, mark: [u8; 16], known: Known) -> StoreResult<()> {
    let mut all = of(tx, mark)?;
    match all.iter().position(|other| other.record == known.record) {
        Some(same) if known.given.is_some() && all[same] != known => all[same] = known,
        None if all.len() < SAME_IDENTITY_MAX => all.push(known),
        _ => return Ok(()),
    }
    tx.put_packed(&Key::identity(mark), &IdentityRow(all))
}

impl Packed for IdentityRow {
    const TABLE: Table = Table::Identities;
    const PACKS: Table = Table::IdentityPacks;

    fn write_shape(&self, to: &mut Vec<u8>) {
        for known in &self.0 {
            to.push(u8::from(known.given.is_some()));
            to.extend(known.given.iter().flat_map(|given| given.sort));
        }
    }

    fn write_rest(&self, to: &mut Vec<u8>) {
        for known in &self.0 {
            to.extend_from_slice(&known.record);
            to.extend(known.given.iter().flat_map(|given| given.whole));
        }
    }

    fn read(mut shape: &[u8], mut rest: &[u8]) -> Option<Self> {
        let tag = |from: &mut &[u8]| <[u8; 16]>::try_from(from.split_off(..16)?).ok();
        let mut all = Vec::new();
        while let Some(has_given) = shape.split_off_first() {
            let record = tag(&mut rest)?;
            let given = match has_given {
                0 => None,
                _ => Some(Given {
                    sort: tag(&mut shape)?,
                    whole: tag(&mut rest)?,
                }),
            };
            all.push(Known { record, given });
        }
        rest.is_empty().then_some(Self(all))
    }
}
