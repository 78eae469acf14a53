//! The command that writes a record about a customer and gives it for good.
//!
//! One standing gift of `KIND/*/FIELD` serves all records of a kind, so that a thousand invoices
//! need one grant. It covers only the fields that this command has named, so no other record about
//! the customer goes with it.
//!
//! After a restore, no gift can be made to a customer who has not reconnected, since her statement
//! would end it. Her record is written all the same, and its gift is owed until then.

use std::collections::BTreeSet;

use crate::{
    back_office::audit,
    engine::{
        EngineState,
        pending_replies::{PendingDelivery, PostStage},
    },
    exchanges::rekey,
    model::{
        audit::AuditAction,
        id::{GrantId, RelationshipId},
        limits::SELECTORS_MAX,
        lookup::PeerLookup,
        path::{FieldName, FieldPath, Kind, RecordPath, Selector},
        postal,
        purpose::Purpose,
        refusal::Refusal,
    },
    operations::{
        checks::{self, CHECK_KIND},
        restore::{self, giving::ResumeStatus},
    },
    peer::{
        case::Case, incarnation::Incarnation, petname::EVERYBODY, relationship::Relationship,
        subject,
    },
    record,
    sharing::{
        delivery::Followers,
        grant::{Grant, GrantTerms, covers},
        lending::create_grant,
    },
    step::{
        command::{Direction, Mode, PeerState, RecordSubject, SetItem, WrittenField},
        tx::{StepError, StepResult, Tx},
    },
};

/// How a gift names the fields of a record.
#[derive(Clone, Copy, PartialEq, Eq)]
enum GiftScope {
    /// By their full paths.
    Record,
    /// As `KIND/*/FIELD`, which also serves later records of the kind.
    Column,
}

impl EngineState {
    /// Writes a record about a customer, or about everybody, and gives it. Returns the deliveries
    /// to wait for. There are none if nothing changed.
    pub(super) fn give_record(
        &mut self,
        tx: &mut Tx<'_>,
        peer: &PeerLookup,
        items: &[SetItem],
        purpose: Purpose,
    ) -> StepResult<Vec<PendingDelivery>> {
        if !subject::is_company(tx)? {
            return Err(Refusal::OnlyCompaniesGive {}.into());
        }

        let record = givable_record(items)?;
        let is_check = record.kind.as_str() == CHECK_KIND;
        if peer.is_text(EVERYBODY) {
            if is_check {
                return Err(Refusal::BadCheck {}.into());
            }
            return self.give_to_everybody(tx, record, items);
        }

        let peer = self.find_gift_recipient(tx, peer)?;
        require_record_about(tx, record, RecordSubject::Peer(peer.id))?;
        let given = grants_given_to(tx, &peer)?;
        let (selectors, scope) = match missing_selectors(tx, &peer, &given, record, items) {
            // The company keeps the result of its check, also if the customer wants no copy.
            Err(StepError::Refused(Refusal::GiftRefused { .. })) if is_check => {
                (Vec::new(), GiftScope::Record)
            }
            other => other?,
        };

        let written = write_customer_record(tx, record, items, &peer, scope)?;
        if is_check {
            checks::require_complete(tx, record, items)?;
            audit::note_action(tx, peer.id, AuditAction::Checked);
        }
        let marked = mark_changes_due(tx, &peer, &given, record, &written)?;
        let mut deliveries = self.deliver_marked(tx, marked)?;

        // No gift can be made before the customer has reconnected since our restore. A gift by
        // column is remembered for later, and a gift by full paths is refused.
        if peer.state == PeerState::Restored {
            if scope == GiftScope::Column {
                mark_gift_owed(tx, &peer, items, &purpose)?;
            } else if !selectors.is_empty() {
                return Err(Refusal::NotHeardYet { peer: peer.petname }.into());
            }

            let postponed = PendingDelivery {
                sequence: None,
                post_stage: PostStage::Skipped,
                ..self.newest_entry_delivery(tx, &peer)?
            };
            let has_changes = written.iter().any(|field| !field.unchanged);
            return Ok(if has_changes {
                vec![postponed]
            } else {
                Vec::new()
            });
        }

        if !selectors.is_empty() {
            self.make_gift(tx, &peer, selectors, purpose, scope)?;
            // The gift's entry comes last, so its acknowledgement covers the changes above too,
            // unless some of those could not be sent yet.
            if deliveries.iter().all(|earlier| earlier.sequence.is_some()) {
                deliveries = vec![self.newest_entry_delivery(tx, &peer)?];
            }
        }
        Ok(deliveries)
    }

    /// Writes a record for all customers. It names no recipient, so it is delivered only under a
    /// `*` that somebody granted by hand.
    fn give_to_everybody(
        &mut self,
        tx: &mut Tx<'_>,
        record: &RecordPath,
        items: &[SetItem],
    ) -> StepResult<Vec<PendingDelivery>> {
        require_record_about(tx, record, RecordSubject::Everybody)?;
        let written = record::set(tx, items)?;
        match subject::load_subject(tx, record)? {
            RecordSubject::Everybody => self.deliver_changes(tx, &written, &[]),
            _ => self.deliver_changes(tx, &written, &[(record.clone(), RecordSubject::Everybody)]),
        }
    }

    /// Finds the customer who is to get a gift. She must be paired. After a restore that the
    /// company has reviewed, she may also be one who has not reconnected yet.
    fn find_gift_recipient(
        &mut self,
        tx: &mut Tx<'_>,
        wanted: &PeerLookup,
    ) -> StepResult<Relationship> {
        match Relationship::look_up_paired(tx, wanted) {
            Err(StepError::Refused(Refusal::PeerRestored { .. })) => {}
            other => return other,
        }

        let mut peer = Relationship::look_up(tx, wanted)?;
        match ResumeStatus::load(tx, &peer)? {
            ResumeStatus::Unreviewed => return Err(Refusal::GiftsUnreviewed {}.into()),
            ResumeStatus::AwaitingCustomer => return Ok(peer),
            // The background job has not reached this customer yet.
            ResumeStatus::Ready => self.resume_gifts(tx, &mut peer)?,
            ResumeStatus::Manual => {}
        }
        Relationship::look_up_paired(tx, wanted)
    }

    /// Makes a grant in mode `give` of these selectors, whose values the peer keeps, and starts to
    /// deliver them.
    fn make_gift(
        &mut self,
        tx: &mut Tx<'_>,
        peer: &Relationship,
        selectors: Vec<Selector>,
        purpose: Purpose,
        scope: GiftScope,
    ) -> StepResult<()> {
        let terms = GrantTerms {
            selectors,
            purpose,
            mode: Mode::Give,
            until: None,
            lease: None,
            ask: None,
            agreement: None,
            address: postal::home(),
        };
        let gift = Grant {
            is_record_by_record: scope == GiftScope::Column,
            ..create_grant(tx, peer, terms)?
        };

        gift.save(tx);
        self.deliver_new_grant(tx, peer, gift)?;
        Ok(())
    }

    /// Resumes the gifts to one page of customers, after the company has reviewed its restore.
    /// Returns the cursor of the next page, or `None` after the last.
    pub(in crate::engine) fn resume_gifts_page(
        &mut self,
        tx: &mut Tx<'_>,
        after: Option<RelationshipId>,
    ) -> StepResult<Option<RelationshipId>> {
        /// Small, because each customer costs a few signatures.
        const PAGE_SIZE: usize = 32;

        let page = Relationship::load_page(tx, after, PAGE_SIZE)?;
        let next = page.get(PAGE_SIZE - 1).map(|peer| peer.id);
        for mut peer in page {
            if ResumeStatus::load(tx, &peer)? == ResumeStatus::Ready {
                self.resume_gifts(tx, &mut peer)?;
            }
        }
        Ok(next)
    }

    /// Resumes a customer's grants after a restore, and makes the gifts that she is owed.
    fn resume_gifts(&mut self, tx: &mut Tx<'_>, peer: &mut Relationship) -> StepResult<()> {
        restore::resume_grants(tx, peer)?;
        self.make_owed_gifts(tx, peer)?;
        if self.sessions.is_connected(peer.id) {
            self.deliver_all_due(tx, peer)?;
            rekey::start_if_due(tx, &mut Relationship::load(tx, peer.id)?)?;
        }
        tx.note_has_news(peer.id);
        Ok(())
    }

    /// Makes the gifts that were put off because the customer had not reconnected since our
    /// restore. It skips what an active gift covers and what she has given back, and does nothing
    /// while she may not receive values.
    pub(in crate::engine) fn make_owed_gifts(
        &mut self,
        tx: &mut Tx<'_>,
        peer: &Relationship,
    ) -> StepResult<()> {
        let Some(mut incarnation) = Incarnation::load(tx, peer)? else {
            return Ok(());
        };
        if incarnation.pending_gifts.is_empty() || !peer.may_receive_values() {
            return Ok(());
        }

        let mut owed = std::mem::take(&mut incarnation.pending_gifts);
        incarnation.save(tx, peer.id);

        // Each round makes one gift, of all the selectors that share a kind and a purpose.
        while let Some((first, purpose)) = owed.first().cloned() {
            let kind = first.kind().clone();
            let selectors = owed
                .extract_if(.., |(selector, other)| {
                    *selector.kind() == kind && *other == purpose
                })
                .map(|(selector, _)| selector)
                .collect();

            // A refusal must not fail the customer's message, with which her revocations come.
            match self.give_columns(tx, peer, &kind, selectors, purpose) {
                Err(StepError::Refused(_)) => {}
                other => other?,
            }
        }
        Ok(())
    }

    /// Makes one gift of those `KIND/*/FIELD` selectors that no active gift to this peer has yet.
    /// It makes none if all are covered.
    fn give_columns(
        &mut self,
        tx: &mut Tx<'_>,
        peer: &Relationship,
        kind: &Kind,
        mut selectors: Vec<Selector>,
        purpose: Purpose,
    ) -> StepResult<()> {
        let given = grants_given_to(tx, peer)?;
        for gift in active_gifts(tx, peer, &given, kind)? {
            for lent in &gift.selectors {
                if lent.revoked_at.is_none() {
                    selectors.retain(|selector| *selector != lent.selector);
                }
            }
        }

        if selectors.is_empty() {
            return Ok(());
        }
        self.make_gift(tx, peer, selectors, purpose, GiftScope::Column)
    }
}

/// The one record that all items belong to. It is refused if it is of a reserved kind, or holds the
/// company's own details.
fn givable_record(items: &[SetItem]) -> Result<&RecordPath, Refusal> {
    let record = &items.first().ok_or(Refusal::GiftEmpty {})?.path.record;
    if items.iter().any(|item| item.path.record != *record) {
        return Err(Refusal::GiftEmpty {});
    }
    if record.kind.is_reserved() {
        return Err(Refusal::ReservedKind {
            kind: record.kind.to_string(),
        });
    }
    if record.id.as_str() == "me" {
        return Err(Refusal::GiftOwnDetails {
            record: record.to_string(),
        });
    }
    Ok(record)
}

/// All grants that we have made to a peer, including gifts and ended grants.
fn grants_given_to(tx: &Tx<'_>, peer: &Relationship) -> StepResult<Vec<Grant>> {
    let mut grants = Grant::load_all_with(tx, peer.id)?;
    grants.retain(|grant| grant.direction == Direction::Given);
    Ok(grants)
}

/// Queues the changed fields of a customer's record for delivery under her open grants in `given`.
/// Returns the grants that now have something to send, each with its peer.
fn mark_changes_due(
    tx: &mut Tx<'_>,
    peer: &Relationship,
    given: &[Grant],
    record: &RecordPath,
    written: &[WrittenField],
) -> StepResult<BTreeSet<(RelationshipId, GrantId)>> {
    // Only this customer can follow the record, so the grants of all others are never read.
    let open_grants = given.iter().filter(|grant| !grant.is_over());
    let mut followers = Followers::for_grants(open_grants.map(|grant| grant.id));
    let subject = RecordSubject::Peer(peer.id);

    let mut marked = BTreeSet::new();
    for field in written.iter().filter(|field| !field.unchanged) {
        marked.extend(followers.mark_due(tx, &field.path, None, subject, |_, _| true)?);
        if field.made_record {
            let id_field = record.field(FieldName::id());
            marked.extend(followers.mark_due(tx, &id_field, None, subject, |_, _| true)?);
        }
    }
    Ok(marked)
}

/// Remembers that a gift of these fields has to be made once the customer reconnects after our
/// restore. That includes fields which a gift already covers, since that gift may never have
/// arrived. It is refused if too many fields are owed.
fn mark_gift_owed(
    tx: &mut Tx<'_>,
    peer: &Relationship,
    items: &[SetItem],
    purpose: &Purpose,
) -> StepResult<()> {
    let not_reconnected = || Refusal::NotHeardYet {
        peer: peer.petname.clone(),
    };
    let mut incarnation = Incarnation::load(tx, peer)?.ok_or_else(not_reconnected)?;
    for SetItem { path, .. } in items {
        let column = Selector::Column {
            kind: path.record.kind.clone(),
            field: path.field.clone(),
        };
        if incarnation
            .pending_gifts
            .iter()
            .all(|(owed, _)| *owed != column)
        {
            incarnation.pending_gifts.push((column, purpose.clone()));
        }
    }

    if incarnation.pending_gifts.len() > SELECTORS_MAX {
        return Err(not_reconnected().into());
    }

    incarnation.save(tx, peer.id);
    Ok(())
}

/// The active gifts among `given` that name this kind of record. It is refused if the customer has
/// given back a gift of that kind, and no newer one is active.
fn active_gifts<'g>(
    tx: &Tx<'_>,
    peer: &Relationship,
    given: &'g [Grant],
    kind: &Kind,
) -> StepResult<Vec<&'g Grant>> {
    let mut gifts = Vec::new();
    for grant in given {
        let has_kind = grant
            .selectors
            .iter()
            .any(|lent| lent.selector.kind() == kind);
        if grant.mode == Mode::Give && has_kind {
            gifts.push(grant);
        }
    }

    let refused_at = gifts
        .iter()
        .filter(|gift| gift.given_back)
        .filter_map(|gift| gift.ended_at())
        .max();
    gifts.retain(|gift| gift.is_active(tx.wall()));

    // A refusal holds until she withdraws it, or staff make a new gift of that kind by hand.
    if refused_at.is_some_and(|at| gifts.iter().all(|gift| gift.not_before <= at)) {
        return Err(Refusal::GiftRefused {
            peer: peer.petname.clone(),
            kind: kind.to_string(),
        }
        .into());
    }
    Ok(gifts)
}

/// Writes the fields of a record, and stores that it is about this peer. Returns the written
/// fields. A field that a gift by column covers for the first time is reported as changed, even
/// with the same value, so that it is delivered.
fn write_customer_record(
    tx: &mut Tx<'_>,
    record: &RecordPath,
    items: &[SetItem],
    peer: &Relationship,
    scope: GiftScope,
) -> StepResult<Vec<WrittenField>> {
    let mut written = record::set(tx, items)?;
    subject::set_subject(tx, record, RecordSubject::Peer(peer.id))?;

    if scope == GiftScope::Column {
        let names = items.iter().map(|item| item.path.field.clone()).collect();
        let newly_given = subject::mark_given(tx, record, names)?;
        for field in &mut written {
            if newly_given.contains(&field.path.field) {
                field.unchanged = false;
            }
        }
    }
    Ok(written)
}

/// Refuses a record that already exists and is about somebody other than `subject`.
fn require_record_about(
    tx: &Tx<'_>,
    record: &RecordPath,
    subject: RecordSubject,
) -> StepResult<()> {
    if record::find_row(tx, record)?.is_some() && subject::load_subject(tx, record)? != subject {
        return Err(Refusal::GiftTaken {
            record: record.to_string(),
        }
        .into());
    }
    Ok(())
}

/// The selectors that a new gift needs for those items that no active gift covers, which may be
/// none. Also returns whether the record is given by its full paths or as `KIND/*/FIELD`.
fn missing_selectors(
    tx: &Tx<'_>,
    peer: &Relationship,
    given: &[Grant],
    record: &RecordPath,
    items: &[SetItem],
) -> StepResult<(Vec<Selector>, GiftScope)> {
    let active = active_gifts(tx, peer, given, &record.kind)?;

    // The customer stores a record that came by name apart from one that came by `*`, so the two
    // scopes are never mixed.
    let is_by_name = active
        .iter()
        .flat_map(|gift| &gift.selectors)
        .filter(|lent| lent.revoked_at.is_none())
        .any(|lent| matches!(&lent.selector, Selector::Field(path) if path.record == *record));
    let scope = if is_by_name {
        GiftScope::Record
    } else {
        GiftScope::Column
    };
    let is_given = |path: &FieldPath, gift: &Grant| {
        covers(gift, path) && !(is_by_name && gift.is_record_by_record)
    };

    let mut selectors = Vec::new();
    for SetItem { path, .. } in items {
        if active.iter().any(|gift| is_given(path, gift)) {
            continue;
        }
        selectors.push(match scope {
            GiftScope::Record => Selector::Field(path.clone()),
            GiftScope::Column => Selector::Column {
                kind: record.kind.clone(),
                field: path.field.clone(),
            },
        });
    }
    Ok((selectors, scope))
}
