//! Decides which given values count as our own.
//!
//! A value counts if its giver and kind were accepted, or if it answers a request of ours. All
//! others wait. They can be listed and read, but sums, queries and new `*` grants skip them. A
//! decision belongs to a relationship, not to its name, and outlives its end. A giver learns only of
//! a refusal, and of its withdrawal.

use serde::{Deserialize, Serialize};

use super::{GiftRow, SOURCE_PREFIX, gift_key, is_given, load_counter, stored_kind};
use crate::{
    model::{
        codec::Coded,
        id::{GrantId, RelationshipId, Scoped},
        path::{FieldName, FieldPath, Kind, RecordPath},
        refusal::Refusal,
        sorting::CompactSort,
    },
    peer::{
        case::Case,
        log,
        relationship::{PeerRef, Relationship},
        subject,
    },
    sharing::grant::Grant,
    step::{
        command::{Direction, ExportedRecord, Mode},
        store::StoreResult,
        table::Key,
        task::Task,
        tx::{RecordChange, StepError, StepResult, Tx},
    },
    wire::{
        body::GaveBack,
        extras::{Extras, RefusalWithdrawn},
    },
};

/// Our decision on one giver's records of one kind. Times are values of [`load_counter`], since
/// clocks can be set back.
#[derive(Debug, Serialize, Deserialize)]
struct DecisionRow {
    giver: RelationshipId,
    kind: Kind,
    /// When the current acceptance began. `None` after a refusal.
    since: Option<u64>,
    /// When we first accepted. A `*` that was lent later may have passed such values on.
    first: Option<u64>,
}

/// The digest of a value from an answer, for a field that a gift also wrote.
#[derive(Debug, Serialize, Deserialize)]
struct AnsweredRow([u8; 8]);

impl Coded for DecisionRow {}
impl Coded for AnsweredRow {}

/// Increments the gift counter for a delivery or an acceptance, and returns the new value.
pub(super) fn increment_counter(tx: &mut Tx<'_>) -> StoreResult<u64> {
    let counter = load_counter(tx)? + 1;
    tx.put(&Key::meta("gifts"), &super::CountRow(counter));
    Ok(counter)
}

/// Whether the grant is a gift that we receive.
fn is_gift(grant: &Grant) -> bool {
    grant.direction == Direction::Held && grant.mode == Mode::Give
}

/// Records who sends this gift, which marks its values as unsolicited. Values whose origin has no
/// such row answered a rights request of ours.
pub(super) fn note_giver(tx: &mut Tx<'_>, grant: &Grant) -> StoreResult<()> {
    if unsolicited_giver(tx, grant.scoped())?.is_none() {
        tx.put(&Key::giver(grant.scoped()), &PeerRef(grant.relationship));
    }
    Ok(())
}

/// The peer that sent values under `origin` unasked. `None` if they answered a request.
pub(super) fn unsolicited_giver(
    tx: &Tx<'_>,
    origin: Scoped<GrantId>,
) -> StoreResult<Option<RelationshipId>> {
    Ok(tx.get(&Key::giver(origin))?.map(|PeerRef(giver)| giver))
}

/// Records that an answer to our rights request held the value with this digest. Whenever the field
/// has that value, it needs no acceptance.
pub(super) fn note_answered(tx: &mut Tx<'_>, path: &FieldPath, digest: [u8; 8]) {
    tx.put(
        &Key::answered_value(tx.record_tag(&path.record), tx.field_tag(&path.field)),
        &AnsweredRow(digest),
    );
}

/// Whether an answer to a rights request held the value with this digest.
pub(super) fn was_answered(tx: &Tx<'_>, path: &FieldPath, digest: [u8; 8]) -> StoreResult<bool> {
    let row: Option<AnsweredRow> = tx.get(&Key::answered_value(
        tx.record_tag(&path.record),
        tx.field_tag(&path.field),
    ))?;
    Ok(row.is_some_and(|row| row.0 == digest))
}

/// Loads our decision to accept or refuse one giver's records of a kind. `None` if we have not
/// decided.
fn load_decision(
    tx: &Tx<'_>,
    giver: RelationshipId,
    kind: &Kind,
) -> StoreResult<Option<DecisionRow>> {
    tx.get(&Key::decision(giver, tx.kind_tag(kind)))
}

/// Since when a field that came as a gift is accepted as our own, in values of the gift counter. 0
/// means always, and `None` means that it is not accepted.
struct Ownership {
    /// The giver of its current value, if that came unsolicited, whether or not an answer also held
    /// it.
    giver: Option<RelationshipId>,
    /// For its present value.
    since: Option<u64>,
    /// For any value that it had.
    first: Option<u64>,
}

/// Determines since when a field is accepted as our own. `row_key` is the key of its [`GiftRow`]. A
/// field needs no acceptance if it was not given, or if its value answered a rights request of
/// ours.
fn load_ownership(tx: &Tx<'_>, kind: &Kind, row_key: &Key) -> StoreResult<Ownership> {
    let always_ours = Ownership {
        giver: None,
        since: Some(0),
        first: Some(0),
    };
    let Some((origin, digest)) = tx.get::<GiftRow>(row_key)?.and_then(|row| row.last) else {
        return Ok(always_ours);
    };
    let Some(giver) = unsolicited_giver(tx, origin)? else {
        return Ok(always_ours);
    };

    // The key holds the record's tag (16 bytes), and then the field's (8).
    let record_tag = row_key.first_id();
    let field_tag = row_key.u64_at(16).to_be_bytes();
    let answered: Option<AnsweredRow> = tx.get(&Key::answered_value(record_tag, field_tag))?;
    if answered
        .as_ref()
        .is_some_and(|answered| answered.0 == digest)
    {
        return Ok(Ownership {
            giver: Some(giver),
            ..always_ours
        });
    }

    let (since, first) =
        load_decision(tx, giver, kind)?.map_or((None, None), |row| (row.since, row.first));
    Ok(Ownership {
        giver: Some(giver),
        since,
        first: if answered.is_some() { Some(0) } else { first },
    })
}

/// Whether a field's [`Ownership`], which says since when it is accepted, passes `test`. A record's
/// `id` passes if one of the record's given fields does, or if none was given.
fn ownership_satisfies(
    tx: &Tx<'_>,
    record: &RecordPath,
    field: &FieldName,
    test: impl Fn(Ownership) -> bool,
) -> StoreResult<bool> {
    let field_key = gift_key(tx, record, field);
    if !field.is_id() {
        return Ok(test(load_ownership(tx, &record.kind, &field_key)?));
    }

    let keys = tx.scan_keys(&Key::gifts_of(tx.record_tag(record)))?;
    for row_key in keys.iter().filter(|row_key| **row_key != field_key) {
        if test(load_ownership(tx, &record.kind, row_key)?) {
            return Ok(true);
        }
    }
    Ok(keys.is_empty())
}

/// Whether this field came as a gift that we have not accepted. A column (`*`) that is lent now
/// leaves it out.
pub(crate) fn awaits_acceptance(
    tx: &Tx<'_>,
    record: &RecordPath,
    field: &FieldName,
) -> StoreResult<bool> {
    Ok(is_given(record)
        && !ownership_satisfies(tx, record, field, |standing| standing.since.is_some())?)
}

/// Whether a field's present value has been our own since before a grant of ours began.
pub(super) fn is_accepted_for(
    tx: &Tx<'_>,
    grant: &Grant,
    record: &RecordPath,
    field: &FieldName,
) -> StoreResult<bool> {
    ownership_satisfies(tx, record, field, |standing| {
        is_before_grant(standing.since, grant)
    })
}

/// Whether any value of a field may have been our own when a grant of ours began.
pub(super) fn was_ever_accepted_for(
    tx: &Tx<'_>,
    grant: &Grant,
    record: &RecordPath,
    field: &FieldName,
) -> StoreResult<bool> {
    ownership_satisfies(tx, record, field, |standing| {
        is_before_grant(standing.first, grant)
    })
}

/// Whether the gift counter had reached `count` when the grant began. `None` means never.
fn is_before_grant(count: Option<u64>, grant: &Grant) -> bool {
    count.is_some_and(|count| count <= grant.gifts_before)
}

/// Returns the peer that sent a field's value unasked, if any, and whether the value still waits
/// for our acceptance. `source` is the value's source. A field that the person overwrote is their
/// own.
pub(crate) fn field_status(
    tx: &Tx<'_>,
    record: &RecordPath,
    field: &FieldName,
    source: &str,
) -> StoreResult<(Option<RelationshipId>, bool)> {
    if !is_given(record) || !source.starts_with(SOURCE_PREFIX) {
        return Ok((None, false));
    }
    let standing = load_ownership(tx, &record.kind, &gift_key(tx, record, field))?;
    Ok((standing.giver, standing.since.is_none()))
}

/// Fills in who gave a record unasked, and which of its fields wait for acceptance.
pub(crate) fn annotate_export(tx: &Tx<'_>, exported: &mut ExportedRecord) -> StoreResult<()> {
    for (field, view) in &exported.fields {
        let (giver, is_waiting) = field_status(tx, &exported.record, field, &view.source)?;
        exported.giver = exported.giver.or(giver);
        if is_waiting {
            exported.unaccepted.push(field.clone());
        }
    }
    Ok(())
}

/// Whether we refuse this gift. A company takes a gift only if it accepted all its kinds
/// beforehand. A person takes it unless they refused all of them.
pub(crate) fn is_unwanted(tx: &Tx<'_>, grant: &Grant) -> StoreResult<bool> {
    if !is_gift(grant) {
        return Ok(false);
    }

    // For each selector: accepted, refused, or not decided yet.
    let mut decisions = Vec::new();
    for lent in grant
        .selectors
        .iter()
        .filter(|lent| lent.revoked_at.is_none())
    {
        let row = load_decision(tx, grant.relationship, &stored_kind(lent.selector.kind()))?;
        decisions.push(row.map(|row| row.since.is_some()));
    }

    Ok(if subject::is_company(tx)? {
        decisions.iter().any(|accepted| *accepted != Some(true))
    } else {
        decisions.iter().all(|accepted| *accepted == Some(false))
    })
}

/// Our decision on one giver and kind.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Decision {
    /// The relationship with the giver.
    pub giver: RelationshipId,
    /// Our name for the giver.
    pub peer: String,
    /// The kind of the given records.
    pub kind: Kind,
    /// `None` if we have not decided yet.
    pub accepted: Option<bool>,
}

/// Accepts or refuses all past and future gifts of one kind from one giver. Repeating a yes tells
/// the giver again, which may have lost the first in a restore.
#[derive(Debug)]
pub struct Decide {
    /// A petname, or a prefix of a relationship's id.
    pub peer: String,
    /// The kind of the given records.
    pub kind: Kind,
    /// `true` accepts them, and `false` refuses them.
    pub accepts: bool,
}

impl Task for Decide {
    /// The decision, and the active gifts that a refusal makes unwanted. The caller gives these
    /// back.
    type Output = (Decision, Vec<GrantId>);

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let giver = Relationship::resolve(tx, &self.peer)?;
        let kind = self.kind;
        if self.accepts && kind.is_reserved() {
            return Err(Refusal::ReservedKind {
                kind: kind.to_string(),
            }
            .into());
        }

        let (since, first) =
            load_decision(tx, giver.id, &kind)?.map_or((None, None), |row| (row.since, row.first));
        if self.accepts {
            withdraw_refusal(tx, &giver, &kind)?;
        }

        let since = match since {
            _ if !self.accepts => None,
            Some(since) => Some(since),
            None => Some(increment_counter(tx)?),
        };
        let row = DecisionRow {
            giver: giver.id,
            kind: kind.clone(),
            since,
            first: first.or(since),
        };
        tx.put(&Key::decision(giver.id, tx.kind_tag(&kind)), &row);
        tx.changed_records
            .push(RecordChange::Gift(giver.id, kind.clone()));

        let mut unwanted = Vec::new();
        for grant in Grant::load_open_with(tx, giver.id)? {
            if !self.accepts
                && has_kind(&grant, &kind)
                && !grant.is_over()
                && is_unwanted(tx, &grant)?
            {
                unwanted.push(grant.shown_id);
            }
        }

        let decision = Decision {
            giver: giver.id,
            peer: giver.petname,
            kind,
            accepted: Some(self.accepts),
        };
        Ok((decision, unwanted))
    }
}

fn has_kind(grant: &Grant, kind: &Kind) -> bool {
    let mut selectors = grant.selectors.iter();
    selectors.any(|lent| stored_kind(lent.selector.kind()) == *kind)
}

/// Tells a giver that it may give this kind again, if we have refused its newest gift of it.
fn withdraw_refusal(tx: &mut Tx<'_>, giver: &Relationship, kind: &Kind) -> StepResult<()> {
    let mut gifts = Grant::load_all_with(tx, giver.id)?;
    gifts.retain(|gift| is_gift(gift) && has_kind(gift, kind));
    let newest = gifts.iter().max_by_key(|gift| gift.order);
    let Some(refused) = newest.filter(|gift| gift.given_back && giver.may_notify()) else {
        return Ok(());
    };

    let extras = Extras::default().with(&RefusalWithdrawn);
    match log::append_with_extras(tx, giver, &GaveBack { grant: refused.id }, &extras, None) {
        Ok(_) | Err(StepError::Refused(Refusal::PeerTooOld { .. })) => Ok(()),
        Err(error) => Err(error),
    }
}

/// Reads our decision on one giver and kind.
#[derive(Debug)]
pub struct GetDecision {
    /// As in [`Decide`].
    pub peer: String,
    /// The kind of the given records.
    pub kind: Kind,
}

impl Task for GetDecision {
    type Output = Decision;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Decision> {
        let giver = Relationship::resolve(tx, &self.peer)?;
        let accepted = load_decision(tx, giver.id, &self.kind)?.map(|row| row.since.is_some());
        Ok(Decision {
            giver: giver.id,
            peer: giver.petname,
            kind: self.kind,
            accepted,
        })
    }
}

/// Lists all our decisions, plus the givers and kinds passed in that are still undecided.
#[derive(Debug)]
pub struct ListDecisions(pub Vec<(RelationshipId, Kind)>);

impl Task for ListDecisions {
    /// Sorted by petname and kind.
    type Output = Vec<Decision>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let mut accepted_by_pair: std::collections::BTreeMap<_, _> =
            self.0.into_iter().map(|pair| (pair, None)).collect();
        for row in tx.scan_values::<DecisionRow>(&Key::decisions())? {
            accepted_by_pair.insert((row.giver, row.kind), Some(row.since.is_some()));
        }

        let mut decisions: Vec<Decision> = Vec::new();
        for ((giver, kind), accepted) in accepted_by_pair {
            let peer = match decisions.last().filter(|last| last.giver == giver) {
                Some(last) => Some(last.peer.clone()),
                None => Relationship::find(tx, giver)?.map(|relationship| relationship.petname),
            };
            if let Some(peer) = peer {
                decisions.push(Decision {
                    giver,
                    peer,
                    kind,
                    accepted,
                });
            }
        }

        decisions.compact_sort_by(|a, b| a.peer.cmp(&b.peer));
        Ok(decisions)
    }
}
