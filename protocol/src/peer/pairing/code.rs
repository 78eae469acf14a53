//! A company's counter codes in the store (`docs/PROTOCOL.md` §5.1).
//!
//! A withdrawn code keeps its row and its key, so that a scanner can be told so in a way that it can check.

use allod_crypto::{SigningIdentity, pairing::CounterCode};
use serde::{Deserialize, Serialize};

use super::entrances::Entrance;
use crate::{
    model::{
        codec::Coded,
        id::{self, CodeId},
        limits::CODES_MAX,
        refusal::Refusal,
        time::Timestamp,
    },
    peer::{about, arrival::PlannedAsk},
    step::{
        secret::StoredKey,
        store::StoreFault,
        table::{Key, Table},
        task::Task,
        tx::{StepError, Tx},
    },
};

/// One counter code's row.
#[derive(Serialize, Deserialize)]
pub(crate) struct CodeRow {
    pub(crate) id: CodeId,
    #[serde(with = "serde_bytes")]
    raw: Vec<u8>,
    seed: StoredKey,
    pub(crate) made: Timestamp,
    pub(super) is_withdrawn: bool,
    pub(crate) ask: Option<Box<PlannedAsk>>,
}

impl Coded for CodeRow {}

impl CodeRow {
    /// Makes and stores a code with a fresh key.
    pub(crate) fn add(tx: &mut Tx<'_>, addresses: &[String], ask: Option<Box<PlannedAsk>>) -> Result<Self, StepError> {
        if !about::is_companys(tx)? {
            return Err(Refusal::OnlyCompaniesHaveCodes {}.into());
        }
        if Self::in_use(tx)?.len() >= CODES_MAX {
            return Err(Refusal::TooManyCodes { most: CODES_MAX as u64 }.into());
        }
        let key = SigningIdentity::random(&mut *tx.rng);
        let ways = Some(Entrance::ways(tx, addresses)?.0).filter(|ways| !ways.is_empty());
        let code = ways.and_then(|ways| CounterCode::new(key.public(), ways).ok()).ok_or(Refusal::NoAddress {})?;
        let row = Self {
            id: tx.invitation_tag(&code.name()).into(),
            raw: code.as_bytes().to_vec(),
            seed: StoredKey::from_bytes(&key.to_bytes()),
            made: tx.wall(),
            is_withdrawn: false,
            ask,
        };
        tx.put(&Key::code(row.id), &row);
        Ok(row)
    }

    /// The code that a scanner calls by this name, if it is ours.
    pub(super) fn named(tx: &Tx<'_>, name: &[u8; 16]) -> Result<Option<Self>, StoreFault> {
        tx.get(&Key::code(tx.invitation_tag(name).into()))
    }

    /// The codes that are not withdrawn, newest first.
    pub(crate) fn in_use(tx: &Tx<'_>) -> Result<Vec<Self>, StoreFault> {
        let rows = tx.scan::<Self>(&Key::table(Table::Codes), None, usize::MAX)?;
        let mut rows: Vec<Self> = rows.into_iter().map(|(_, row)| row).filter(|row| !row.is_withdrawn).collect();
        rows.sort_by_key(|row| std::cmp::Reverse(row.made));
        Ok(rows)
    }

    pub(crate) fn code(&self) -> Result<CounterCode, StoreFault> {
        CounterCode::from_bytes(&self.raw).map_err(|_| StoreFault::damaged("a counter code cannot be read"))
    }

    pub(super) fn key(&self) -> SigningIdentity {
        SigningIdentity::from_bytes(self.seed.bytes())
    }
}

/// Withdraws a counter code, which is named by the beginning of its id. Its output is the whole id.
///
/// Those who came by it stay connected, and a pairing that has begun may finish.
#[derive(Debug)]
pub struct RemoveCode {
    pub code: String,
}

impl Task for RemoveCode {
    type Output = CodeId;
    const MAY_USE_RESERVE: bool = true;

    fn run(self, tx: &mut Tx<'_>) -> Result<CodeId, StepError> {
        let mut fitting = CodeRow::in_use(tx)?;
        fitting.retain(|row| self.code.len() > CodeId::PREFIX.len() && row.id.long().starts_with(&self.code));
        if fitting.len() > 1 {
            let fits = id::some_of(fitting.iter().map(|row| row.id.long()));
            return Err(Refusal::Ambiguous { beginning: self.code, fits }.into());
        }
        let row = fitting.pop().ok_or_else(|| Refusal::NoSuchCode { id: self.code.chars().take(32).collect() })?;
        let row = CodeRow { is_withdrawn: true, ask: None, ..row };
        tx.put(&Key::code(row.id), &row);
        Ok(row.id)
    }
}
