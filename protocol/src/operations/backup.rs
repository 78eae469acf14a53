//! Decides what a backup holds of each row (`docs/protocol/files.md` §21).
//!
//! A backup allows a restore and a revocation, and nothing else. So prekeys and the keys of cards,
//! sessions, logs, hints, relayed messages and mailboxes stay out, and so do the values
//! that others have lent to us. A restore replaces or fetches all of these anyway. The secrets that
//! open something outside Allod stay out too, and the owner enters them again.

use std::borrow::Cow;

use allod_crypto::{CryptoRng, Vault, Zeroizing};

use super::roster::Totals;
use crate::{
    model::codec::Coded,
    operations::{relocation::Departure, restore::former_keys::FormerKeys},
    peer::{
        incarnation::Incarnation,
        log::{OwnLog, PeerLog},
        pairing::invitation_mailboxes,
        relationship::Relationship,
    },
    sharing::recalls::Recalls,
    step::{
        outside_secrets::SecretRow,
        store::StoreResult,
        table::{EntryPart, Key, Table},
        tx::{seal_row, unseal},
    },
};

/// The stored form in which a backup holds a row, or `None` if the row stays out.
///
/// # Errors
/// [`crate::step::store::StoreFault::Damaged`] if a row that holds keys does not open.
pub fn export_row<'row>(
    vault: &Vault,
    key: &[u8],
    stored: &'row [u8],
    rng: &mut dyn CryptoRng,
) -> StoreResult<Option<Cow<'row, [u8]>>> {
    let Some(table) = Table::from_key(key) else {
        return Ok(Some(Cow::Borrowed(stored)));
    };
    let row = SealedRow { vault, key, stored };

    // No arm is a wildcard, so that a new table can't get into backups without a decision.
    let is_included = match table {
        Table::Relationships => return row.redact(Relationship::scramble_live_keys, rng),
        Table::OwnLogs => return row.redact(OwnLog::scramble_chain, rng),
        Table::TheirLogs => return row.redact(PeerLog::scramble_chain, rng),
        Table::Incarnations => return row.redact(Incarnation::scramble_offer, rng),
        Table::FormerKeys => return row.redact(FormerKeys::blank_keys, rng),
        Table::Recalls => return row.redact(Recalls::change_slot, rng),
        Table::OutsideSecrets => return row.redact(SecretRow::remove_secret, rng),
        Table::HintKeys | Table::Invitations | Table::Postings => false,
        Table::OwnCheckIns | Table::CardSecrets | Table::Openings => false,
        Table::Cells | Table::FieldKeys | Table::BacklogPayloads => false,
        Table::Roster => false,
        Table::Meta => key != Departure::key().as_bytes() && key != Totals::key().as_bytes(),
        Table::Entries => key.last() != Some(&(EntryPart::Payload as u8)),
        Table::PairingMailboxes => invitation_mailboxes::COUNTERS
            .iter()
            .any(|id| key == Key::pairing_mailboxes(*id).as_bytes()),
        Table::Domains
        | Table::Records
        | Table::Versions
        | Table::LongValues
        | Table::Tombstones
        | Table::Petnames
        | Table::ChosenNames
        | Table::NumbersToLink
        | Table::Routes
        | Table::EntryKeys
        | Table::ForkProofs
        | Table::Grants
        | Table::EndedGrants
        | Table::GrantIds
        | Table::Followers
        | Table::Readable
        | Table::Parcels
        | Table::Due
        | Table::Flights
        | Table::Deadlines
        | Table::LoanChecks
        | Table::Asks
        | Table::EndedAsks
        | Table::AskIds
        | Table::Uses
        | Table::UseReports
        | Table::Jobs
        | Table::PeersToDial
        | Table::Overdue
        | Table::ImportDigests
        | Table::Identities
        | Table::Imports
        | Table::ImportPages
        | Table::RecordSubjects
        | Table::RecordsBySubject
        | Table::Suspended
        | Table::Terms
        | Table::Capabilities
        | Table::Backlogs
        | Table::Concerns
        | Table::OnceVersions
        | Table::Gifts
        | Table::Cases
        | Table::EndedCases
        | Table::CaseIds
        | Table::Rights
        | Table::AsksAnsweredByRules
        | Table::Breaches
        | Table::Agents
        | Table::AgentVaults
        | Table::AgentRows
        | Table::Acceptance
        | Table::Feed
        | Table::FeedPositions
        | Table::Activity
        | Table::Queue
        | Table::Erasures
        | Table::ErasedTags
        | Table::Systems
        | Table::HeldPurges
        | Table::SystemParts
        | Table::Arrivals
        | Table::Mirror
        | Table::ApiKeys
        | Table::Codes
        | Table::Downloads
        | Table::Downloaded
        | Table::AwaitedTerms
        | Table::PeersWithMailboxes
        | Table::QuoteRequests
        | Table::QuoteRequestOffers
        | Table::FollowedOffers
        | Table::Offers
        | Table::OfferIndex
        | Table::RecordPacks
        | Table::IdentityPacks
        | Table::Agreed
        | Table::Unpublished
        | Table::Files
        | Table::FileParts
        | Table::Devices
        | Table::Messages
        | Table::Threads
        | Table::ThreadOrder
        | Table::Logins
        | Table::Audit
        | Table::AuditOrder
        | Table::Showings
        | Table::Calls
        | Table::CallEnds
        | Table::LogStarts
        | Table::AddressChanges
        | Table::UseTotals
        | Table::LostMailboxes => true,
    };
    Ok(is_included.then_some(Cow::Borrowed(stored)))
}

struct SealedRow<'a> {
    vault: &'a Vault,
    key: &'a [u8],
    stored: &'a [u8],
}

impl SealedRow<'_> {
    /// Opens the row, applies a change that removes its secrets, and seals it again.
    fn redact<'any, T: Coded>(
        &self,
        change: fn(&mut T, &mut dyn CryptoRng),
        rng: &mut dyn CryptoRng,
    ) -> StoreResult<Option<Cow<'any, [u8]>>> {
        let mut row: T = unseal(self.vault, self.key, self.stored)?;
        change(&mut row, rng);
        let plain = Zeroizing::new(row.encode());
        let sealed = seal_row(self.vault, self.key, &plain, rng);
        Ok(Some(Cow::Owned(sealed)))
    }
}
