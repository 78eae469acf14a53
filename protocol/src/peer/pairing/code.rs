//! A company's counter codes in the store (`docs/protocol/counter-codes.md` §5.1).
//!
//! A withdrawn code keeps its row and its key, so that a scanner can get a signed notice of the
//! withdrawal.

use allod_crypto::{
    SigningIdentity,
    pairing::{CounterCode, Ways},
};
use serde::{Deserialize, Serialize};

use super::invitation_mailboxes::{self, InvitationMailboxes};
use crate::{
    model::{
        address::{parse_multiaddr, to_multiaddr},
        codec::Coded,
        id::CodeId,
        limits::CODES_MAX,
        refusal::Refusal,
        time::Timestamp,
    },
    peer::{arrival::PlannedAsk, company_key, subject},
    step::{
        command::CodeAddresses,
        secret::StoredKey,
        shared::{self, SharedKind},
        store::{StoreFault, StoreResult},
        table::{Key, Table},
        task::Task,
        tx::{Note, StepResult, Tx},
    },
};

/// One counter code's row.
#[derive(Serialize, Deserialize)]
pub(crate) struct CodeRow {
    pub(crate) id: CodeId,
    /// The encoded [`CounterCode`].
    #[serde(with = "serde_bytes")]
    raw: Vec<u8>,
    /// The seed of its signing key.
    seed: StoredKey,
    pub(crate) created_at: Timestamp,
    pub(super) is_withdrawn: bool,
    pub(crate) ask: Option<Box<PlannedAsk>>,
    /// Whether its addresses are the company's front, which no node gives out as its own.
    pub(crate) is_front: bool,
}

impl Coded for CodeRow {}

/// Every shard answers every code. None is ever removed.
pub(crate) const SHARED: SharedKind = SharedKind {
    prefix: "code",
    rank: 60,
    ids: |tx| {
        Ok(CodeRow::load_all(tx)?
            .iter()
            .map(|row| row.id.to_full_string())
            .collect())
    },
    read: |tx, id| {
        let Some(id) = CodeId::parse(id) else {
            return Ok(None);
        };
        let row: Option<CodeRow> = tx.get(&Key::code(id))?;
        Ok(row.map(|row| row.encode()))
    },
    adopt: |tx, _, bytes| {
        let row: CodeRow = shared::decode(bytes.ok_or(shared::UNREADABLE)?)?;
        row.save(tx);
        Ok(())
    },
};

impl CodeRow {
    /// Makes and stores a code with a fresh key. `own_addresses` are this node's addresses.
    pub(crate) fn add(
        tx: &mut Tx<'_>,
        own_addresses: &[String],
        addresses: CodeAddresses,
        ask: Option<Box<PlannedAsk>>,
    ) -> StepResult<Self> {
        if !subject::is_company(tx)? {
            return Err(Refusal::OnlyCompaniesHaveCodes {}.into());
        }

        if Self::load_active(tx)?.len() >= CODES_MAX {
            return Err(Refusal::TooManyCodes {
                most: CODES_MAX as u64,
            }
            .into());
        }

        let ways = match &addresses {
            CodeAddresses::Here => {
                let (ways, _) = InvitationMailboxes::prepare_ways(tx, own_addresses)?;
                ways
            }
            CodeAddresses::Shards(multiaddrs) | CodeAddresses::Front(multiaddrs) => {
                Self::ways_with_addresses(tx, multiaddrs)?
            }
        };
        let is_front = matches!(addresses, CodeAddresses::Front(_));
        let row = Self::create(tx, ways, is_front, ask);
        Ok(row.ok_or(Refusal::NoAddress {})?)
    }

    /// The ways to reach us that a code lists: exactly these addresses, and the counter's
    /// mailboxes.
    fn ways_with_addresses(tx: &mut Tx<'_>, multiaddrs: &[String]) -> StoreResult<Ways> {
        let (mut ways, _) = InvitationMailboxes::prepare_ways(tx, multiaddrs)?;
        ways.addresses = multiaddrs
            .iter()
            .filter_map(|address| parse_multiaddr(address))
            .collect();
        Ok(ways)
    }

    /// Stores a code with a fresh key. `None` if `ways` has neither an address nor a mailbox, or
    /// can't be encoded in a code.
    fn create(
        tx: &mut Tx<'_>,
        ways: Ways,
        is_front: bool,
        ask: Option<Box<PlannedAsk>>,
    ) -> Option<Self> {
        if ways.is_empty() {
            return None;
        }

        let key = SigningIdentity::random(tx.rng);
        let code = CounterCode::new(key.public(), ways).ok()?;
        let row = Self {
            id: tx.invitation_tag(&code.name()).into(),
            raw: code.as_bytes().to_vec(),
            seed: StoredKey::from_bytes(&key.to_bytes()),
            created_at: tx.wall(),
            is_withdrawn: false,
            ask,
            is_front,
        };
        row.save(tx);
        Some(row)
    }

    fn save(&self, tx: &mut Tx<'_>) {
        tx.put(&Key::code(self.id), self);
        SHARED.note_changed(tx, &self.id.to_full_string());
    }

    pub(super) fn load_all(tx: &Tx<'_>) -> StoreResult<Vec<Self>> {
        tx.scan_values(&Key::table(Table::Codes))
    }

    /// The code that a scanner calls by this name, if it is ours.
    pub(super) fn find_by_name(tx: &Tx<'_>, name: &[u8; 16]) -> StoreResult<Option<Self>> {
        tx.get(&Key::code(tx.invitation_tag(name).into()))
    }

    /// The codes that are not withdrawn, newest first.
    pub(crate) fn load_active(tx: &Tx<'_>) -> StoreResult<Vec<Self>> {
        let mut rows = Self::load_all(tx)?;
        rows.retain(|row| !row.is_withdrawn);
        rows.sort_by_key(|row| std::cmp::Reverse(row.created_at));
        Ok(rows)
    }

    /// Parses the stored code.
    pub(crate) fn parse_code(&self) -> StoreResult<CounterCode> {
        CounterCode::from_bytes(&self.raw)
            .map_err(|_| StoreFault::damaged("a counter code cannot be read"))
    }

    pub(super) fn signing_key(&self) -> SigningIdentity {
        SigningIdentity::from_bytes(self.seed.bytes())
    }
}

/// Withdraws a counter code, which is named by the beginning of its id. Its output is the whole id.
///
/// Those who came by it stay connected, and a pairing that has begun may finish.
#[derive(Debug)]
pub struct RemoveCode {
    /// The code's id, or its beginning.
    pub code: String,
}

impl Task for RemoveCode {
    type Output = CodeId;
    const MAY_USE_RESERVE: bool = true;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<CodeId> {
        let mut candidates = CodeRow::load_active(tx)?;
        candidates.retain(|row| {
            self.code.len() > CodeId::PREFIX.len()
                && row.id.to_full_string().starts_with(&self.code)
        });
        if candidates.len() > 1 {
            let ids = candidates.iter().map(|row| row.id.to_full_string());
            return Err(Refusal::ambiguous(&self.code, ids).into());
        }

        let row = candidates.pop().ok_or_else(|| Refusal::NoSuchCode {
            id: self.code.chars().take(32).collect(),
        })?;
        let row = CodeRow {
            is_withdrawn: true,
            ask: None,
            ..row
        };
        row.save(tx);
        Ok(row.id)
    }
}

/// Makes all that an earlier backup holds of the counter useless. It withdraws every code, moves
/// the counter of each shard to new mailboxes, replaces the company's key, and makes a new code for
/// each old one, with the same ask and addresses.
///
/// Its output is each old id with the new one. A code that has no address gets none if we have no
/// relay.
#[derive(Debug)]
pub struct ReplaceCodes;

impl Task for ReplaceCodes {
    type Output = Vec<(CodeId, Option<CodeId>)>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        if !subject::is_company(tx)? {
            return Err(Refusal::OnlyCompaniesHaveCodes {}.into());
        }
        invitation_mailboxes::replace_counter_mailboxes(tx)?;
        company_key::replace(tx)?;

        let mut replaced = Vec::new();
        for mut old in CodeRow::load_active(tx)? {
            let addresses: Vec<String> = old
                .parse_code()?
                .addresses()
                .iter()
                .map(to_multiaddr)
                .collect();
            let ways = CodeRow::ways_with_addresses(tx, &addresses)?;
            let new = CodeRow::create(tx, ways, old.is_front, old.ask.take());
            old.is_withdrawn = true;
            old.save(tx);
            replaced.push((old.id, new.map(|new| new.id)));
        }
        tx.note(Note::ProfileChanged);
        Ok(replaced)
    }
}
