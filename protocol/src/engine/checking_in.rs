//! Carries out a person's check-ins: connects with the company if need be, and lends what she
//! chose (`docs/protocol/counter-codes.md` §6.7).
//!
//! Her tap is stored before anything is sent. Only the times of the next tries are in memory, and
//! each start tries again.

use std::{collections::BTreeMap, time::Duration};

use super::{EngineState, mailboxes};
use crate::{
    exchanges::check_ins::{
        own::{Failure, OwnCheckIn},
        previews::SeenPreview,
    },
    model::{
        id::{InvitationId, RelationshipId},
        limits::CHECK_INS_WAITING_MAX,
        refusal::Refusal,
    },
    peer::{
        arrival,
        pairing::{
            ScanPurpose,
            invitation::{Scanned, parse_scanned},
            looking::FinishedLook,
            returning::Returning,
        },
        relationship::Relationship,
    },
    step::{
        command::{self, CheckIn, Command, OwnCheckInView, PeerState, Ticket},
        store::StoreResult,
        tx::{StepError, StepResult, Tx},
    },
};

/// The shortest pause between two tries. A pause is a tenth of the time since the tap.
const PAUSE_MIN: Duration = Duration::from_secs(5);
/// The longest one.
const PAUSE_MAX: Duration = Duration::from_secs(1_800);

/// When each check-in that waits is next looked at, on the monotonic clock.
#[derive(Default)]
pub(super) struct CheckInTimers(BTreeMap<RelationshipId, Duration>);

impl CheckInTimers {
    pub(super) fn next_at(&self) -> Option<Duration> {
        self.0.values().copied().min()
    }

    /// Schedules a try of each check-in that waits, as after a start.
    pub(super) fn restart(&mut self, tx: &Tx<'_>) -> StoreResult<()> {
        for row in OwnCheckIn::load_all(tx)? {
            if row.is_waiting() {
                self.0.insert(row.person, tx.now.running);
            }
        }
        Ok(())
    }

    /// Schedules the next try of a check-in, unless an earlier one is planned.
    fn pause(&mut self, tx: &Tx<'_>, row: &OwnCheckIn) {
        let pause = (tx.wall().since(row.at) / 10).clamp(PAUSE_MIN, PAUSE_MAX);
        self.schedule(row.person, tx.now.running + pause);
    }

    fn schedule(&mut self, person: RelationshipId, at: Duration) {
        let planned = self.0.entry(person).or_insert(at);
        *planned = at.min(*planned);
    }
}

impl EngineState {
    /// Dials the maker of a code or an invitation for its preview. The reply waits for the answer.
    pub(super) fn fetch_preview(
        &mut self,
        tx: &mut Tx<'_>,
        ticket: Ticket,
        text: &str,
    ) -> StepResult<()> {
        let scanned = parse_scanned(text)?;
        self.dial_scanned(tx, &scanned, ScanPurpose::Look(ticket))
    }

    fn dial_scanned(
        &mut self,
        tx: &mut Tx<'_>,
        scanned: &Scanned,
        purpose: ScanPurpose,
    ) -> StepResult<()> {
        let (id, addresses) = self.pairings.begin_scan(tx, scanned, purpose)?;
        let outbound_id = self.new_outbound_id();
        self.pairings.register_outbound(outbound_id, id);
        Ok(mailboxes::dial_inviter(
            tx,
            outbound_id,
            addresses,
            scanned,
        )?)
    }

    /// Answers the commands whose looks are over, and notes the check-ins whose pairings ended.
    pub(super) fn finish_scans(&mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        for FinishedLook { ticket, outcome } in self.pairings.take_finished_looks() {
            let reply = match outcome {
                Ok((scanned, signed)) => {
                    let code = matches!(scanned, Scanned::Code(_)).then(|| scanned.to_text());
                    let view = SeenPreview { signed, code }.view(tx)?;
                    Ok(command::Preview::box_output(view))
                }
                Err(refusal) => Err(refusal),
            };
            tx.reply(ticket, reply);
        }

        for (person, refusal) in self.pairings.take_ended_check_ins() {
            let Some(row) = OwnCheckIn::find(tx, person)?.filter(OwnCheckIn::is_connecting) else {
                continue;
            };
            // Only what the code's key has signed is final. Anybody on the path can cause the rest.
            match refusal {
                Refusal::CodeWithdrawn {} => row.fail(tx, Failure::Withdrawn),
                Refusal::OtherCompany {} => row.fail(tx, Failure::NotProved),
                _ => self.check_in_timers.pause(tx, &row),
            }
        }
        Ok(())
    }

    /// Stores a person's tap, and begins to carry it out. Repeating it changes nothing.
    pub(super) fn check_in(&mut self, tx: &mut Tx<'_>, tap: CheckIn) -> StepResult<OwnCheckInView> {
        let preview = SeenPreview::from_token(&tap.token)?;
        let mut known = preview.find_company(tx)?;
        if let Some(peer) = &mut known
            && let Some(place) = self.pairings.place_of_preview(preview.signed.body.scanned)
        {
            peer.set_place(tx, place);
        }

        let person = preview.person(tx, known.as_ref())?;
        if let Some(row) = OwnCheckIn::find(tx, person)?
            && row.is_repeated_by(tx, &preview, &tap)?
        {
            return Ok(row.view(tx)?);
        }

        match &known {
            Some(peer) if peer.state == PeerState::Pending => {}
            Some(peer) => drop(Relationship::resolve_paired(tx, &peer.id.to_full_string())?),
            None => check_new_connection(tx, &preview, person)?,
        }
        preview.check_account(known.as_ref(), tap.account.as_deref())?;

        let row = OwnCheckIn::plan(tx, preview, person, tap)?;
        row.save(tx);
        match known {
            // A refusal reaches her, and undoes the step.
            Some(peer) if peer.state == PeerState::Paired => self.send_check_in(tx, row, &peer)?,
            _ => self.try_check_in(tx, person)?,
        }

        let row = OwnCheckIn::find(tx, person)?.ok_or(Refusal::NoSuchPairing {})?;
        Ok(row.view(tx)?)
    }

    /// Deletes a check-in, unless it is sent: its receipt then shows that she was too late. If it
    /// was connecting, the company is left with nothing.
    pub(super) fn cancel_check_in(
        &mut self,
        tx: &mut Tx<'_>,
        person: RelationshipId,
    ) -> StepResult<()> {
        let Some(row) = OwnCheckIn::find(tx, person)?.filter(|row| !row.is_sent()) else {
            return Ok(());
        };
        OwnCheckIn::delete(tx, person)?;
        if row.is_connecting() {
            self.abandon_connection(tx, person)?;
        }
        Ok(())
    }

    /// Ends the pairing of a check-in, and erases its relationship if that is still pending.
    fn abandon_connection(&mut self, tx: &mut Tx<'_>, person: RelationshipId) -> StepResult<()> {
        if let Some(id) = self.pairings.find_check_in(person)
            && let Some((link, request)) = self.pairings.decline(tx, id)?
            && self.links.contains(&link)
        {
            self.decline_pairing(tx, link, &request);
        }
        if let Some(peer) = Relationship::find(tx, person)?
            && peer.state == PeerState::Pending
        {
            peer.erase(tx)?;
        }
        Ok(())
    }

    /// Has a check-in pair anew, because the company says that it does not know its pending
    /// relationship. Silence is no such reason: the company may be paired, and would then have her
    /// twice.
    pub(super) fn reconnect_check_in(
        &mut self,
        tx: &mut Tx<'_>,
        person: RelationshipId,
    ) -> StepResult<()> {
        if let Some(row) = OwnCheckIn::find(tx, person)?
            && row.is_connecting()
            && row.preview.code.is_some()
        {
            self.abandon_connection(tx, person)?;
            self.check_in_timers
                .schedule(person, tx.now.running + PAUSE_MIN);
        }
        Ok(())
    }

    /// Tries the check-ins that are due.
    pub(super) fn try_due_check_ins(&mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        let running = tx.now.running;
        let timers = &mut self.check_in_timers.0;
        let due: Vec<_> = timers.extract_if(.., |_, at| *at <= running).collect();
        for (person, _) in due {
            self.try_check_in(tx, person)?;
        }
        Ok(())
    }

    /// Does what is left of the check-in at this company, if one waits.
    fn try_check_in(&mut self, tx: &mut Tx<'_>, person: RelationshipId) -> StepResult<()> {
        let Some(row) = OwnCheckIn::find(tx, person)?.filter(OwnCheckIn::is_waiting) else {
            return Ok(());
        };
        if row.is_overdue(tx.wall()) {
            self.abandon_connection(tx, person)?;
            row.fail(tx, Failure::Unanswered);
            return Ok(());
        }

        self.check_in_timers.pause(tx, &row);
        match (Relationship::find(tx, person)?, &row.preview.code) {
            (Some(_), _) => self.advance_check_in(tx, person),
            (None, Some(_)) if self.pairings.find_check_in(person).is_some() => Ok(()),
            (None, Some(code)) if row.preview.find_company(tx)?.is_none() => {
                let purpose = ScanPurpose::CheckIn {
                    person,
                    key: row.company_key(),
                };
                let dialled = parse_scanned(code)
                    .map_err(StepError::from)
                    .and_then(|scanned| self.dial_scanned(tx, &scanned, purpose));
                match dialled {
                    Ok(()) | Err(StepError::Refused(_)) => Ok(()),
                    Err(error) => Err(error),
                }
            }
            (None, _) => {
                row.fail(tx, Failure::Other);
                Ok(())
            }
        }
    }

    /// Confirms the pairing of a check-in as soon as its handshake is finished, since her tap was
    /// her yes. It does nothing for any other pairing.
    pub(super) fn confirm_for_check_in(
        &mut self,
        tx: &mut Tx<'_>,
        id: InvitationId,
    ) -> StepResult<()> {
        if self.pairings.awaits_confirmation_by_check_in(id) {
            self.confirm_same_words(tx, id)?;
        }
        Ok(())
    }

    /// Sends the check-in that waits for this company, as far as is possible now. A refusal fails
    /// the check-in and not the step, which may be taking in the company's message.
    pub(super) fn advance_check_in(
        &mut self,
        tx: &mut Tx<'_>,
        person: RelationshipId,
    ) -> StepResult<()> {
        if !self.check_in_timers.0.contains_key(&person) {
            return Ok(());
        }
        let Some(row) = OwnCheckIn::find(tx, person)?.filter(OwnCheckIn::is_waiting) else {
            return Ok(());
        };
        let Some(peer) = Relationship::find(tx, person)? else {
            return Ok(());
        };

        if row.is_overdue(tx.wall()) {
            row.fail(tx, Failure::Unanswered);
        } else if matches!(peer.state, PeerState::Closed | PeerState::Frozen) {
            row.fail(tx, Failure::Other);
        } else if peer.may_receive_values() {
            match tx.with_savepoint(|tx| self.send_check_in(tx, row.clone(), &peer)) {
                Ok(()) => self.apply_notes(tx)?,
                Err(StepError::Refused(refusal)) => row.fail(tx, Failure::of(&refusal)),
                Err(error) => return Err(error),
            }
        }
        Ok(())
    }

    /// Appends a check-in's entry if it has none, and makes its grants once the terms are agreed.
    fn send_check_in(
        &mut self,
        tx: &mut Tx<'_>,
        mut row: OwnCheckIn,
        peer: &Relationship,
    ) -> StepResult<()> {
        match row.advance(tx, peer)? {
            Some(terms) => {
                let (grant, answers) = self.lend(tx, peer, terms)?;
                let grants = std::iter::once(grant).chain(answers);
                row.finish(tx, grants.map(|grant| grant.id).collect());
            }
            None if row.is_waiting() => self.check_in_timers.pause(tx, &row),
            None => {}
        }
        Ok(())
    }

    /// Uses up an invitation of this node for the customer who checked in with it. One of another
    /// shard, or one that is used or over, is left alone.
    pub(super) fn claim_for_customer(
        &mut self,
        tx: &mut Tx<'_>,
        id: InvitationId,
        person: RelationshipId,
    ) -> StepResult<()> {
        let peer = Relationship::load(tx, person)?;
        let customer = Returning {
            person,
            words: arrival::receipt_words(tx, &peer)?,
            petname: peer.petname,
        };
        match self.pairings.claim(tx, id, customer) {
            Ok(_) | Err(StepError::Refused(_)) => Ok(()),
            Err(error) => Err(error),
        }
    }
}

/// Refuses a check-in that would need a new connection and can't make one.
fn check_new_connection(
    tx: &Tx<'_>,
    preview: &SeenPreview,
    person: RelationshipId,
) -> StepResult<()> {
    if preview.code.is_none() {
        return Err(Refusal::WordsNeeded {}.into());
    }
    // This preview has led to a relationship before, which she has left since.
    if let Some(peer) = Relationship::find(tx, person)? {
        return Err(Refusal::CheckInFailed { peer: peer.petname }.into());
    }

    let others = OwnCheckIn::load_all(tx)?
        .into_iter()
        .filter(|row| row.is_connecting() && row.person != person);
    if others.count() >= CHECK_INS_WAITING_MAX {
        return Err(Refusal::TooManyOpen {
            most: CHECK_INS_WAITING_MAX as u64,
        }
        .into());
    }
    Ok(())
}
