//! The command that writes a record about a customer and gives it for good.
//!
//! One standing gift of `KIND/*/FIELD` serves all records of a kind, so that a thousand invoices
//! need one grant. It covers only the fields that this command has named, so no other record about
//! the customer goes with it.
//!
//! After a restore, no gift can be made to a customer who has not been heard, since her statement
//! would end it. Her record is written all the same, and its gift is owed until then.

use std::collections::BTreeSet;

use crate::{
    engine::{
        Live,
        waits::{Posting, Telling},
    },
    exchanges::rekey,
    model::{
        audit::Deed,
        id::RelationshipId,
        limits::SELECTORS_MAX,
        path::{FieldName, FieldPath, Kind, RecordPath, Selector},
        purpose::Purpose,
        refusal::Refusal,
    },
    operations::{
        checks::{self, CHECK},
        restore::{self, giving::Turn},
    },
    peer::{
        about, case::Case, incarnation::Incarnation, petname::EVERYBODY, relationship::Relationship,
    },
    record,
    sharing::{
        audit,
        delivery::Followers,
        grant::{Grant, Terms, covers},
        lending::give,
    },
    step::{
        command::{Direction, Mode, PeerState, SetItem, WatchEvent, Whose, Written},
        tx::{StepError, StepResult, Tx},
    },
};

impl Live {
    /// Returns the deliveries to wait for. There are none if nothing changed.
    pub(super) fn give_record(
        &mut self,
        tx: &mut Tx<'_>,
        peer: &str,
        items: &[SetItem],
        purpose: Purpose,
    ) -> StepResult<Vec<Telling>> {
        if !about::is_companys(tx)? {
            return Err(Refusal::OnlyCompaniesGive {}.into());
        }
        let record = items.first().map(|item| &item.path.record);
        let record = record.filter(|record| items.iter().all(|item| item.path.record == **record));
        let record = record.ok_or(Refusal::GiftEmpty {})?;
        if record.kind.is_reserved() {
            return Err(Refusal::ReservedKind {
                kind: record.kind.to_string(),
            }
            .into());
        }
        if record.id.as_str() == "me" {
            return Err(Refusal::GiftOwnDetails {
                record: record.to_string(),
            }
            .into());
        }
        let is_check = record.kind.as_str() == CHECK;
        if is_check && peer == EVERYBODY {
            return Err(Refusal::BadCheck {}.into());
        }
        if peer == EVERYBODY {
            refuse_taken(tx, record, Whose::Everybody)?;
            // This names no recipient, so it goes only under a `*` that somebody granted by hand.
            let written = record::set(tx, items)?;
            return match about::whose(tx, record)? {
                Whose::Everybody => self.tell_changes(tx, &written, &[]),
                _ => self.tell_changes(tx, &written, &[(record.clone(), Whose::Everybody)]),
            };
        }
        let peer = self.recipient(tx, peer)?;
        refuse_taken(tx, record, Whose::Peer(peer.id))?;
        let mut ours = Grant::with(tx, peer.id)?;
        ours.retain(|grant| grant.direction == Direction::Given);
        let (selectors, is_by_column) = match still_to_give(tx, &peer, &ours, record, items) {
            // The company keeps the result of its check, also if the customer wants no copy.
            Err(StepError::Refused(Refusal::GiftRefused { .. })) if is_check => (Vec::new(), false),
            other => other?,
        };

        let written = write(tx, record, items, &peer, is_by_column)?;
        if is_check {
            checks::require_whole(tx, record, items)?;
            audit::note_deed(tx, peer.id, Deed::Checked);
        }
        // Only this customer can follow the record, so the grants of all others are never read.
        let mut followers = Followers::among(
            ours.iter()
                .filter(|grant| !grant.is_over())
                .map(|grant| grant.id),
        );
        let mut marked = BTreeSet::new();
        for one in written.iter().filter(|one| !one.unchanged) {
            marked.extend(followers.mark(tx, &one.path, None, Whose::Peer(peer.id), |_, _| true)?);
            if one.made_record {
                marked.extend(followers.mark(
                    tx,
                    &record.field(FieldName::id()),
                    None,
                    Whose::Peer(peer.id),
                    |_, _| true,
                )?);
            }

            tx.happened(WatchEvent {
                path: Some(one.path.text()),
                ..WatchEvent::new("field_changed", tx.wall())
            });
        }
        let mut telling = self.cut_marked(tx, marked)?;
        if peer.state == PeerState::Restored {
            if is_by_column {
                owe(tx, &peer, items, &purpose)?;
            } else if !selectors.is_empty() {
                return Err(Refusal::NotHeardYet { peer: peer.petname }.into());
            }

            let later = Telling {
                sequence: None,
                posting: Posting::No,
                ..self.telling_newest(tx, &peer)?
            };
            return Ok(Vec::from_iter(
                written.iter().any(|one| !one.unchanged).then_some(later),
            ));
        }
        if !selectors.is_empty() {
            self.make_gift(tx, &peer, selectors, purpose, is_by_column)?;
            if telling.iter().all(|earlier| earlier.sequence.is_some()) {
                telling = vec![self.telling_newest(tx, &peer)?];
            }
        }
        Ok(telling)
    }

    /// The customer of this name, who is paired or has not been heard since a restore that the
    /// company has approved.
    fn recipient(&mut self, tx: &mut Tx<'_>, name: &str) -> StepResult<Relationship> {
        match Relationship::paired(tx, name) {
            Err(StepError::Refused(Refusal::PeerRestored { .. })) => {}
            other => return other,
        }

        let mut peer = Relationship::named(tx, name)?;
        match Turn::of(tx, &peer)? {
            Turn::Unreviewed => return Err(Refusal::GiftsUnreviewed {}.into()),
            Turn::Unheard => return Ok(peer),
            // The job has not come this far yet.
            Turn::GoesOn => self.give_again(tx, &mut peer)?,
            Turn::ByHand => {}
        }
        Relationship::paired(tx, name)
    }

    fn make_gift(
        &mut self,
        tx: &mut Tx<'_>,
        peer: &Relationship,
        selectors: Vec<Selector>,
        purpose: Purpose,
        is_by_column: bool,
    ) -> StepResult<()> {
        let until = None;
        let lease = None;
        let ask = None;
        let agreement = None;
        let terms = Terms {
            selectors,
            purpose,
            mode: Mode::Give,
            until,
            lease,
            ask,
            agreement,
        };

        let gift = Grant {
            is_record_by_record: is_by_column,
            ..give(tx, peer, terms)?
        };
        gift.save(tx);
        self.deliver_new(tx, peer, gift).map(drop)
    }

    /// One step of the job that follows the review. Returns where to go on.
    pub(in crate::engine) fn give_again_to_some(
        &mut self,
        tx: &mut Tx<'_>,
        after: Option<RelationshipId>,
    ) -> StepResult<Option<RelationshipId>> {
        /// Each customer costs a few signatures.
        const AT_ONCE: usize = 32;
        let page = Relationship::page(tx, after, AT_ONCE)?;
        let next = page.get(AT_ONCE - 1).map(|peer| peer.id);
        for mut peer in page {
            if Turn::of(tx, &peer)? == Turn::GoesOn {
                self.give_again(tx, &mut peer)?;
            }
        }
        Ok(next)
    }

    fn give_again(&mut self, tx: &mut Tx<'_>, peer: &mut Relationship) -> StepResult<()> {
        restore::resume(tx, peer)?;
        self.give_owed(tx, peer)?;
        if self.sessions.is_live(peer.id) {
            self.cut_all(tx, peer)?;
            rekey::start_if_due(tx, &mut Relationship::load(tx, peer.id)?)?;
        }
        tx.touch(peer.id);
        Ok(())
    }

    /// Makes the gifts that are owed to a customer, unless she has them or has refused them.
    pub(in crate::engine) fn give_owed(
        &mut self,
        tx: &mut Tx<'_>,
        peer: &Relationship,
    ) -> StepResult<()> {
        let row =
            Incarnation::of(tx, peer)?.filter(|row| !row.owed.is_empty() && peer.gets_values());
        let Some(mut row) = row else { return Ok(()) };

        let mut owed = std::mem::take(&mut row.owed);
        row.save(tx, peer.id);
        while let Some((kind, purpose)) = owed
            .first()
            .map(|(one, purpose)| (one.kind().clone(), purpose.clone()))
        {
            let (some, rest): (Vec<_>, Vec<_>) = owed
                .into_iter()
                .partition(|(one, its)| *one.kind() == kind && *its == purpose);
            owed = rest;
            let selectors = some.into_iter().map(|(selector, _)| selector).collect();
            // A refusal must not fail the customer's message, with which her revocations come.
            match self.give_columns(tx, peer, &kind, selectors, purpose) {
                Err(StepError::Refused(_)) => {}
                other => other?,
            }
        }
        Ok(())
    }

    fn give_columns(
        &mut self,
        tx: &mut Tx<'_>,
        peer: &Relationship,
        kind: &Kind,
        mut selectors: Vec<Selector>,
        purpose: Purpose,
    ) -> StepResult<()> {
        let mut ours = Grant::with(tx, peer.id)?;
        ours.retain(|grant| grant.direction == Direction::Given);
        for lent in running_gifts(tx, peer, &ours, kind)?
            .into_iter()
            .flat_map(|gift| &gift.selectors)
        {
            selectors.retain(|selector| lent.taken_back.is_some() || lent.selector != *selector);
        }

        if selectors.is_empty() {
            Ok(())
        } else {
            self.make_gift(tx, peer, selectors, purpose, true)
        }
    }
}

/// Notes that these fields are owed. That includes those which a gift covers, since it may never
/// have arrived.
fn owe(
    tx: &mut Tx<'_>,
    peer: &Relationship,
    items: &[SetItem],
    purpose: &Purpose,
) -> StepResult<()> {
    let not_yet = || Refusal::NotHeardYet {
        peer: peer.petname.clone(),
    };
    let mut row = Incarnation::of(tx, peer)?.ok_or_else(not_yet)?;
    for SetItem { path, .. } in items {
        let column = Selector::Column {
            kind: path.record.kind.clone(),
            field: path.field.clone(),
        };
        if row.owed.iter().all(|(owed, _)| *owed != column) {
            row.owed.push((column, purpose.clone()));
        }
    }

    if row.owed.len() > SELECTORS_MAX {
        return Err(not_yet().into());
    }

    row.save(tx, peer.id);
    Ok(())
}

/// Our running gifts of a kind. It is refused if the customer has given that kind back.
fn running_gifts<'g>(
    tx: &Tx<'_>,
    peer: &Relationship,
    ours: &'g [Grant],
    kind: &Kind,
) -> StepResult<Vec<&'g Grant>> {
    let of_kind = |grant: &&Grant| {
        grant
            .selectors
            .iter()
            .any(|lent| lent.selector.kind() == kind)
    };
    let gifts = ours
        .iter()
        .filter(|grant| grant.mode == Mode::Give)
        .filter(of_kind);
    let running = Vec::from_iter(gifts.clone().filter(|gift| gift.is_active(tx.wall())));

    // A refusal holds until somebody at the company makes a new gift of that kind by hand.
    let refused_at = gifts
        .filter(|gift| gift.given_back)
        .filter_map(Grant::ended_at)
        .max();
    if refused_at.is_some_and(|at| running.iter().all(|gift| gift.not_before <= at)) {
        return Err(Refusal::GiftRefused {
            peer: peer.petname.clone(),
            kind: kind.to_string(),
        }
        .into());
    }
    Ok(running)
}

/// Writes the record, and notes whose it is. A field that a `*` covers from now on counts as
/// changed.
fn write(
    tx: &mut Tx<'_>,
    record: &RecordPath,
    items: &[SetItem],
    peer: &Relationship,
    is_by_column: bool,
) -> StepResult<Vec<Written>> {
    let mut written = record::set(tx, items)?;
    about::note(tx, record, Whose::Peer(peer.id))?;
    if is_by_column {
        let new = about::note_given(
            tx,
            record,
            items.iter().map(|item| item.path.field.clone()).collect(),
        )?;
        written
            .iter_mut()
            .for_each(|one| one.unchanged &= !new.contains(&one.path.field));
    }
    Ok(written)
}

/// Refuses a record that exists and is not about the same one.
fn refuse_taken(tx: &Tx<'_>, record: &RecordPath, wanted: Whose) -> StepResult<()> {
    if record::row_of(tx, record)?.is_some() && about::whose(tx, record)? != wanted {
        return Err(Refusal::GiftTaken {
            record: record.to_string(),
        }
        .into());
    }
    Ok(())
}

/// The selectors of the gift that is needed beside the running ones, which may be none, and whether
/// the record goes by `*`.
fn still_to_give(
    tx: &Tx<'_>,
    peer: &Relationship,
    ours: &[Grant],
    record: &RecordPath,
    items: &[SetItem],
) -> StepResult<(Vec<Selector>, bool)> {
    let running = running_gifts(tx, peer, ours, &record.kind)?;
    // The customer keeps a record that came by name apart from one that came by `*`, so the two
    // ways are never mixed.
    let mut live = running
        .iter()
        .flat_map(|gift| &gift.selectors)
        .filter(|lent| lent.taken_back.is_none());
    let is_by_name =
        live.any(|lent| matches!(&lent.selector, Selector::Field(path) if path.record == *record));
    let paths = items.iter().map(|item| &item.path);
    let is_given = |path: &FieldPath, gift: &Grant| {
        covers(gift, path) && !(is_by_name && gift.is_record_by_record)
    };

    let selector = |path: &FieldPath| match is_by_name {
        true => Selector::Field(path.clone()),
        false => Selector::Column {
            kind: record.kind.clone(),
            field: path.field.clone(),
        },
    };
    let new = paths.filter(|path| !running.iter().any(|gift| is_given(path, gift)));
    Ok((new.map(selector).collect(), !is_by_name))
}
