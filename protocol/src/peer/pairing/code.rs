//! A company's counter codes in the store (`docs/protocol/counter-codes.md` §5.1).
//!
//! A row holds no key, so its text follows the company's present keys and domain. A withdrawn code
//! keeps its row, so that a scanner can get a signed notice of the withdrawal.

use allod_crypto::{
    VerifyKey,
    pairing::{CodeIdentity, CounterCode, RelayMailbox, Ways, code_name, fingerprint},
};
use serde::{Deserialize, Serialize};

use super::{invitation_mailboxes, invitation_mailboxes::InvitationMailboxes};
use crate::{
    model::{
        address::{parse_multiaddr, to_multiaddr},
        codec::Coded,
        id::CodeId,
        limits::{CARD_LIFETIME, CODES_MAX, DOMAIN_MAX_BYTES},
        refusal::Refusal,
        sorting::CompactSort,
        time::Timestamp,
    },
    peer::{arrival::PlannedAsk, card_key, company_key, domain, subject, unreviewed::Unreviewed},
    step::{
        command::CodeAddresses,
        shard,
        store::{StoreFault, StoreResult},
        table::{Key, Table},
        task::Task,
        tx::{Note, StepResult, Tx},
    },
};

/// How many withdrawn codes a company still publishes as such, the latest first.
const WITHDRAWN_PUBLISHED_MAX: usize = 2 * CODES_MAX;

/// One counter code's row.
#[derive(Serialize, Deserialize)]
pub(crate) struct CodeRow {
    pub(crate) id: CodeId,
    /// The id in its text.
    pub(super) printed_id: [u8; 16],
    /// The multiaddrs that it names.
    addresses: Vec<String>,
    /// The relay and the name of each mailbox that it names.
    mailboxes: Vec<(String, [u8; 16])>,
    pub(crate) created_at: Timestamp,
    pub(super) withdrawn_at: Option<Timestamp>,
    pub(crate) ask: Option<Box<PlannedAsk>>,
    /// Whether its addresses are the company's front, which no node gives out as its own.
    pub(crate) is_front: bool,
    /// Whether it is for a web shop's checkout, where each check-in lends for one order.
    pub(crate) is_checkout: bool,
}

impl Coded for CodeRow {}

impl CodeRow {
    /// Makes and stores a code. `own_addresses` are this node's addresses.
    pub(crate) fn add(
        tx: &mut Tx<'_>,
        own_addresses: &[String],
        addresses: CodeAddresses,
        ask: Option<Box<PlannedAsk>>,
        is_checkout: bool,
    ) -> StepResult<Self> {
        if !subject::is_company(tx)? {
            return Err(Refusal::OnlyCompaniesHaveCodes {}.into());
        }
        shard::require_first(tx)?;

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
            CodeAddresses::Front(multiaddrs) => Self::ways_with_addresses(tx, multiaddrs)?,
        };
        let is_front = matches!(addresses, CodeAddresses::Front(_));
        let row = Self::create(tx, ways, is_front, ask, is_checkout)?;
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

    /// Stores a code with a fresh id. `None` if `ways` has neither an address nor a mailbox, or
    /// can't be encoded in a code.
    fn create(
        tx: &mut Tx<'_>,
        ways: Ways,
        is_front: bool,
        ask: Option<Box<PlannedAsk>>,
        is_checkout: bool,
    ) -> StoreResult<Option<Self>> {
        let printed_id = tx.random_bytes();
        // The code must still fit if the company proves the longest domain later.
        let widest = CodeIdentity {
            domain: Some("a.".repeat(DOMAIN_MAX_BYTES / 2) + "a"),
            ..identity(tx, printed_id)?
        };
        if ways.is_empty() || CounterCode::new(widest, ways.clone()).is_err() {
            return Ok(None);
        }

        let mailboxes = ways.mailboxes.into_iter();
        let row = Self {
            id: tx.invitation_tag(&code_name(&printed_id)).into(),
            printed_id,
            addresses: ways.addresses.iter().map(to_multiaddr).collect(),
            mailboxes: mailboxes
                .map(|mailbox| (mailbox.relay, mailbox.name))
                .collect(),
            created_at: tx.wall(),
            withdrawn_at: None,
            ask,
            is_front,
            is_checkout,
        };
        row.save(tx);
        Ok(Some(row))
    }

    pub(super) fn withdraw(&mut self, tx: &mut Tx<'_>) {
        self.withdrawn_at = Some(tx.wall());
        self.ask = None;
        self.save(tx);
    }

    pub(super) fn save(&self, tx: &mut Tx<'_>) {
        tx.put(&Key::code(self.id), self);
        tx.note(Note::CardsChanged);
    }

    pub(super) fn load_all(tx: &Tx<'_>) -> StoreResult<Vec<Self>> {
        tx.scan_values(&Key::table(Table::Codes))
    }

    /// The code that a scanner calls by this name, if it is ours.
    pub(crate) fn find_by_name(tx: &Tx<'_>, name: &[u8; 16]) -> StoreResult<Option<Self>> {
        tx.get(&Key::code(tx.invitation_tag(name).into()))
    }

    /// The codes that are not withdrawn, newest first.
    pub(crate) fn load_active(tx: &Tx<'_>) -> StoreResult<Vec<Self>> {
        let mut rows = Self::load_all(tx)?;
        rows.retain(|row| row.withdrawn_at.is_none());
        rows.compact_sort_by_key(|row| std::cmp::Reverse(row.created_at));
        Ok(rows)
    }

    /// The codes whose cards our relays should have: those in use, and those that were withdrawn
    /// while a card of theirs may still take customers.
    pub(crate) fn load_published(tx: &Tx<'_>) -> StoreResult<Vec<Self>> {
        let mut rows = Self::load_all(tx)?;
        rows.retain(|row| {
            row.withdrawn_at
                .is_none_or(|at| tx.wall().since(at) <= CARD_LIFETIME)
        });
        rows.sort_by_key(|row| row.withdrawn_at.map(std::cmp::Reverse));
        rows.truncate(CODES_MAX + WITHDRAWN_PUBLISHED_MAX);
        Ok(rows)
    }

    /// Whether the code with this name takes customers: it is ours, not withdrawn, and does not wait
    /// for the review after a restore.
    pub(crate) fn is_in_use(tx: &Tx<'_>, name: &[u8; 16]) -> StoreResult<bool> {
        let unreviewed = Unreviewed::load_or_default(tx)?;
        let row = Self::find_by_name(tx, name)?;
        Ok(row.is_some_and(|row| row.withdrawn_at.is_none() && !unreviewed.contains(row.id)))
    }

    /// The code as it would be printed now.
    pub(crate) fn to_code(&self, tx: &mut Tx<'_>) -> StoreResult<CounterCode> {
        let addresses = self.addresses.iter();
        let mailboxes = self.mailboxes.iter().cloned();
        let ways = Ways {
            addresses: addresses
                .filter_map(|address| parse_multiaddr(address))
                .collect(),
            mailboxes: mailboxes
                .map(|(relay, name)| RelayMailbox { relay, name })
                .collect(),
            has_card: false,
        };
        CounterCode::new(identity(tx, self.printed_id)?, ways)
            .map_err(|_| StoreFault::damaged("a counter code cannot be read"))
    }
}

/// What a code with this id says about whose it is.
fn identity(tx: &mut Tx<'_>, id: [u8; 16]) -> StoreResult<CodeIdentity> {
    Ok(CodeIdentity {
        card_key: VerifyKey::from_bytes(card_key::ensure(tx)?),
        company: fingerprint(&company_key::ensure(tx)?),
        id,
        domain: domain::own_name(tx)?,
    })
}

/// Withdraws a counter code, which is named by the beginning of its id. Its output is the whole id.
///
/// Those who came by it stay connected. An opening that is read afterwards is given back.
#[derive(Debug)]
pub struct RemoveCode {
    /// The code's id, or its beginning.
    pub code: String,
}

impl Task for RemoveCode {
    type Output = CodeId;
    const MAY_USE_RESERVE: bool = true;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<CodeId> {
        shard::require_first(tx)?;
        let mut candidates = CodeRow::load_active(tx)?;
        candidates.retain(|row| {
            self.code.len() > CodeId::PREFIX.len()
                && row.id.to_full_string().starts_with(&self.code)
        });
        if candidates.len() > 1 {
            let ids = candidates.iter().map(|row| row.id.to_full_string());
            return Err(Refusal::ambiguous(&self.code, ids).into());
        }

        let mut row = candidates.pop().ok_or_else(|| Refusal::NoSuchCode {
            id: self.code.chars().take(32).collect(),
        })?;
        row.withdraw(tx);
        Ok(row.id)
    }
}

/// Makes all that a thief may have of the counter useless. It withdraws every code, moves the counter
/// to new mailboxes, replaces the company's key and its card key, and makes a new code
/// for each old one, with the same ask and addresses.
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
        shard::require_first(tx)?;

        invitation_mailboxes::replace_counter_mailboxes(tx)?;
        company_key::replace(tx)?;
        card_key::replace(tx)?;

        let mut replaced = Vec::new();
        for mut old in CodeRow::load_active(tx)? {
            let ways = CodeRow::ways_with_addresses(tx, &old.addresses)?;
            let new = CodeRow::create(tx, ways, old.is_front, old.ask.take(), old.is_checkout)?;
            old.withdraw(tx);
            replaced.push((old.id, new.map(|new| new.id)));
        }
        tx.note(Note::ProfileChanged);
        Ok(replaced)
    }
}
