//! A person's latest check-in at each company, from her tap until it is sent.
//!
//! The stages are `Connecting -> AwaitingTerms -> Sent`, and the first two can go to `Failed`. No
//! backup holds these rows, since she may have cancelled one after it was made.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::previews::{self, SeenPreview};
use crate::{
    model::{
        codec::Coded,
        id::{AskId, GrantId, LogId, RelationshipId},
        path::{RecordPath, Selector},
        postal,
        refusal::Refusal,
        time::Timestamp,
    },
    peer::{arrival, case::Case, company_key, log, relationship::Relationship},
    sharing::{
        agreement,
        ask::{self, Ask},
        clauses::sets,
        grant::{Grant, GrantTerms, check_terms},
        lending::check_lendable,
        lent_address,
        status::DeliveryEvidence,
        terms::{
            NegotiationState, Reply, Response,
            choice::{ChooseTerms, PlannedGrant, TermsStatus},
        },
    },
    step::{
        command::{
            AskDirection, CheckIn, CheckInState, CheckInTerms, Delivery, Mode, OwnCheckInView,
            WatchEvent,
        },
        store::StoreResult,
        table::{Key, Table},
        task::Task,
        tx::{StepResult, Tx},
    },
    wire::{header::Hash, preview::CheckedIn},
};

/// How long after her tap a check-in is still sent.
const TRIED_FOR: Duration = Duration::from_secs(3 * 86_400);

/// Why a check-in lent nothing.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Failure {
    Unanswered,
    Withdrawn,
    NotProved,
    TermsDeclined,
    Other,
}

impl Failure {
    /// The failure that a refusal causes.
    pub(crate) fn of(refusal: &Refusal) -> Self {
        match refusal {
            Refusal::CodeWithdrawn {} => Self::Withdrawn,
            Refusal::CodeNotProved {} => Self::NotProved,
            Refusal::TermsDeclined { .. } => Self::TermsDeclined,
            _ => Self::Other,
        }
    }

    fn to_refusal(self, peer: String) -> Refusal {
        match self {
            Self::Unanswered => Refusal::CheckInUnanswered { peer },
            Self::Withdrawn => Refusal::CodeWithdrawn {},
            Self::NotProved => Refusal::CodeNotProved {},
            Self::TermsDeclined => Refusal::TermsDeclined { peer },
            Self::Other => Refusal::CheckInFailed { peer },
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
enum Stage {
    Connecting,
    AwaitingTerms,
    Sent,
    Failed(Failure),
}

/// One check-in's row.
#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct OwnCheckIn {
    /// The relationship, which may not exist yet.
    pub(crate) person: RelationshipId,
    pub(crate) preview: SeenPreview,
    /// When she tapped.
    pub(crate) at: Timestamp,
    /// What she chose to lend.
    lend: Vec<Selector>,
    until: Option<Timestamp>,
    mode: Option<Mode>,
    terms: CheckInTerms,
    /// The record whose address she lends. It is fixed at her tap.
    address: RecordPath,
    stage: Stage,
    /// Where our log has its entry.
    entry: Option<(LogId, u64)>,
    grants: Vec<GrantId>,
}

impl Coded for OwnCheckIn {}

impl OwnCheckIn {
    /// Validates a person's tap, and returns its row. All that can be refused without the company
    /// is refused here, while she is still looking.
    pub(crate) fn plan(
        tx: &Tx<'_>,
        preview: SeenPreview,
        person: RelationshipId,
        tap: CheckIn,
    ) -> StepResult<Self> {
        let mut lend = tap.lend;
        let ask = previews::shown_ask(&preview.signed.body, person, AskDirection::In);
        let is_asked = |selector: &Selector| {
            let mut asked = ask.iter().flat_map(Ask::selectors);
            asked.any(|asked| asked == selector)
        };
        if let Some(unasked) = lend.iter().find(|selector| !is_asked(selector)) {
            let selector = unasked.to_string();
            return Err(Refusal::NotAsked { selector }.into());
        }

        let mut until = tap.until;
        let mut address = postal::home();
        if let Some(ask) = &ask {
            let peer = Some(person);
            address = lent_address::resolve(tx, peer, Some(&ask.purpose), &lend, tap.address)?;
            let lent = previews::lent_already(tx, ask, chosen_address(&lend, &address))?;
            lend.retain(|selector| !lent.contains(selector));
            until = until.or(ask.until);
            if !lend.is_empty() {
                check_loan(tx, ask, &lend, until, &address)?;
            }
        }
        if let CheckInTerms::Named(name) = &tap.terms {
            sets::load(tx, name)?;
        }

        Ok(Self {
            person,
            preview,
            at: tx.wall(),
            lend,
            until,
            mode: tap.mode,
            terms: tap.terms,
            address,
            stage: Stage::Connecting,
            entry: None,
            grants: Vec::new(),
        })
    }

    pub(crate) fn find(tx: &Tx<'_>, person: RelationshipId) -> StoreResult<Option<Self>> {
        tx.get(&Key::own_check_in(person))
    }

    pub(crate) fn load_all(tx: &Tx<'_>) -> StoreResult<Vec<Self>> {
        tx.scan_values(&Key::table(Table::OwnCheckIns))
    }

    /// Writes the row, and tells the watchers.
    pub(crate) fn save(&self, tx: &mut Tx<'_>) {
        tx.put(&Key::own_check_in(self.person), self);
        tx.notify_watchers(WatchEvent {
            peer: Some(self.preview.name()),
            id: Some(self.person.to_full_string()),
            ..WatchEvent::new("check_in", tx.wall())
        });
    }

    /// Deletes the check-in at a company, so that nothing more is sent for it.
    pub(crate) fn delete(tx: &mut Tx<'_>, person: RelationshipId) -> StoreResult<()> {
        if tx.has(&Key::own_check_in(person))? {
            tx.delete(&Key::own_check_in(person));
        }
        Ok(())
    }

    /// Deletes the check-in at a company if it has yet to lend one of these selectors, or anything
    /// if there are none. Returns what it would have lent.
    pub(crate) fn cancel_if_lending(
        tx: &mut Tx<'_>,
        person: RelationshipId,
        selectors: &[Selector],
    ) -> StoreResult<Vec<Selector>> {
        if let Some(row) = Self::find(tx, person)?
            && row.is_waiting()
            && (selectors.is_empty() || selectors.iter().any(|one| row.lend.contains(one)))
        {
            Self::delete(tx, person)?;
            return Ok(row.lend);
        }
        Ok(Vec::new())
    }

    /// Whether a tap on `preview` only repeats this check-in.
    pub(crate) fn is_repeated_by(
        &self,
        tx: &Tx<'_>,
        preview: &SeenPreview,
        tap: &CheckIn,
    ) -> StoreResult<bool> {
        if self.preview.signed != preview.signed || self.has_failed() {
            return Ok(false);
        }
        let lent = match self.whole_ask() {
            Some(ask) => previews::lent_already(tx, &ask, tap.address.as_ref())?,
            None => Vec::new(),
        };

        let is_other_address = tap.address.as_ref().is_some_and(|it| *it != self.address);
        let is_covered = |one: &Selector| {
            let is_other_line = is_other_address && postal::selects_home_line(one);
            lent.contains(one) || (self.lend.contains(one) && !is_other_line)
        };
        Ok(tap.lend.iter().all(is_covered))
    }

    /// The present key of the company that showed the preview.
    pub(crate) fn company_key(&self) -> [u8; 32] {
        self.preview.signed.keys[0].key
    }

    pub(crate) fn is_connecting(&self) -> bool {
        self.stage == Stage::Connecting
    }

    /// Whether it is neither sent nor failed.
    pub(crate) fn is_waiting(&self) -> bool {
        matches!(self.stage, Stage::Connecting | Stage::AwaitingTerms)
    }

    pub(crate) fn is_sent(&self) -> bool {
        self.stage == Stage::Sent
    }

    fn has_failed(&self) -> bool {
        matches!(self.stage, Stage::Failed(_))
    }

    /// Whether her tap is too long ago to be acted on.
    pub(crate) fn is_overdue(&self, now: Timestamp) -> bool {
        now.since(self.at) > TRIED_FOR
    }

    /// Stores that it has failed.
    pub(crate) fn fail(mut self, tx: &mut Tx<'_>, failure: Failure) {
        self.stage = Stage::Failed(failure);
        self.save(tx);
    }

    /// Stores that it is sent, with the grants that it made.
    pub(crate) fn finish(mut self, tx: &mut Tx<'_>, grants: Vec<GrantId>) {
        self.stage = Stage::Sent;
        self.grants = grants;
        self.save(tx);
    }

    /// Takes it as far as is possible now, with a company that is paired. Returns the terms of the
    /// grant to make, after which the caller finishes it. `None` if it is sent or waits.
    pub(crate) fn advance(
        &mut self,
        tx: &mut Tx<'_>,
        peer: &Relationship,
    ) -> StepResult<Option<GrantTerms>> {
        if self.stage == Stage::Connecting {
            self.append_entry(tx, peer)?;
            self.stage = if self.lend.is_empty() {
                Stage::Sent
            } else {
                Stage::AwaitingTerms
            };
            self.save(tx);
        }
        if self.stage != Stage::AwaitingTerms {
            return Ok(None);
        }
        // A former key may have selected the thief of a backup, who can't announce the present one.
        if company_key::has_other_key(tx, peer.id, &self.company_key())? {
            return Ok(None);
        }

        let ask = match self.ask_id() {
            Some(id) => Ask::find(tx, peer.id, id)?,
            None => None,
        };
        let Some(ask) = ask.filter(|ask| !ask.is_over() && !ask.is_ours()) else {
            let peer = peer.petname.clone();
            return Err(Refusal::CheckInFailed { peer }.into());
        };
        let Some(agreement) = self.negotiate(tx, peer, &ask)? else {
            return Ok(None);
        };
        Ok(Some(GrantTerms {
            selectors: self.lend.clone(),
            purpose: ask.purpose,
            mode: self.mode.unwrap_or(ask.mode),
            until: self.until,
            lease: None,
            ask: Some(ask.id),
            agreement: Some(agreement),
            address: self.address.clone(),
        }))
    }

    fn whole_ask(&self) -> Option<Ask> {
        previews::shown_ask(&self.preview.signed.body, self.person, AskDirection::In)
    }

    fn ask_id(&self) -> Option<AskId> {
        self.whole_ask().map(|ask| ask.id)
    }

    /// Appends the entry. If she lends anything, it opens an ask for all that is not lent yet.
    fn append_entry(&mut self, tx: &mut Tx<'_>, peer: &Relationship) -> StepResult<()> {
        let mut open = Vec::new();
        if let Some(whole) = self.whole_ask()
            && !self.lend.is_empty()
        {
            // The company chose the id. An ask that has it already may not be the one that she saw.
            if Ask::find(tx, peer.id, whole.id)?.is_some() {
                let peer = peer.petname.clone();
                return Err(Refusal::CheckInFailed { peer }.into());
            }

            let chosen = chosen_address(&self.lend, &self.address);
            let lent = previews::lent_already(tx, &whole, chosen)?;
            self.lend.retain(|selector| !lent.contains(selector));
            for (index, selector) in (0..).zip(whole.selectors()) {
                if !self.lend.is_empty() && !lent.contains(selector) {
                    open.push(index);
                }
            }
            if let Some(mut ask) = previews::narrow(whole, &open) {
                ask.at = self.at;
                ask.insert(tx)?;
            }
        }

        let body = CheckedIn {
            preview: self.preview.signed.body.clone(),
            proof: self.preview.signed.keys[0].clone(),
            open,
        };
        let sequence = log::append(tx, peer, &body, None)?;
        self.entry = Some((log::load_own(tx, peer)?.log, sequence));
        Ok(())
    }

    /// Returns the hash of the agreement to lend under, or `None` until the company has signed it.
    /// The terms that she chose are proposed if they have not been yet.
    fn negotiate(
        &self,
        tx: &mut Tx<'_>,
        peer: &Relationship,
        ask: &Ask,
    ) -> StepResult<Option<Hash>> {
        let id = ask.shown_id.to_full_string();
        let peer = peer.petname.clone();
        let named = match &self.terms {
            CheckInTerms::Named(name) => Some(name.clone()),
            CheckInTerms::Default | CheckInTerms::Asked => None,
        };
        let choose = ChooseTerms {
            grant: PlannedGrant::Asked(id.clone()),
            named,
            propose: true,
        };

        match choose.run(tx)?.status {
            TermsStatus::BuiltIn => Ok(Some(agreement::built_in_hash())),
            TermsStatus::Proposed(proposal) => match proposal.body.state() {
                NegotiationState::Declined | NegotiationState::Countered => {
                    Err(Refusal::TermsDeclined { peer }.into())
                }
                _ => Ok(proposal.agreement),
            },
            TermsStatus::Differs => {
                let response = if self.terms == CheckInTerms::Asked {
                    Response::Accept
                } else {
                    Response::Decline
                };
                Reply { id, response }.run(tx)?;
                Ok(None)
            }
            TermsStatus::Unsent { .. } | TermsStatus::CannotSign => {
                Err(Refusal::TermsCannotBeSigned { peer }.into())
            }
        }
    }

    /// How far its entry and its grants have come.
    fn delivery(
        &self,
        tx: &Tx<'_>,
        peer: &Relationship,
        grants: &[Grant],
    ) -> StoreResult<Delivery> {
        let (Stage::Sent, Some(entry)) = (self.stage, self.entry) else {
            return Ok(Delivery::Queued);
        };
        let evidence = DeliveryEvidence::load(tx, peer)?;
        let mut least = evidence.entry_delivery(entry);
        for grant in grants.iter().filter(|grant| grant.ended.is_none()) {
            least = least.min(evidence.grant_delivery(tx, grant)?);
        }
        Ok(least)
    }

    /// The check-in as the person sees it.
    pub(crate) fn view(&self, tx: &Tx<'_>) -> StoreResult<OwnCheckInView> {
        let peer = Relationship::find(tx, self.person)?;
        let name = match &peer {
            Some(peer) => peer.petname.clone(),
            None => self.preview.name(),
        };
        let mut grants = Vec::new();
        for id in &self.grants {
            grants.extend(Grant::find(tx, self.person, *id)?);
        }
        let (delivery, words) = match &peer {
            Some(peer) => (
                self.delivery(tx, peer, &grants)?,
                arrival::receipt_words(tx, peer)?,
            ),
            None => (Delivery::Queued, Vec::new()),
        };
        let (state, failure) = match self.stage {
            Stage::Connecting => (CheckInState::Connecting, None),
            Stage::AwaitingTerms
                if company_key::has_other_key(tx, self.person, &self.company_key())? =>
            {
                (CheckInState::AwaitingProof, None)
            }
            Stage::AwaitingTerms => (CheckInState::AwaitingTerms, None),
            Stage::Sent => (CheckInState::Sent, None),
            Stage::Failed(failure) => {
                (CheckInState::Failed, Some(failure.to_refusal(name.clone())))
            }
        };

        Ok(OwnCheckInView {
            person: self.person,
            ask: self.whole_ask().map(|ask| ask.view(&name)),
            name,
            number: peer.as_ref().map(Relationship::short_number),
            peer: peer.map(|peer| peer.petname),
            words,
            at: self.at,
            state,
            failure,
            delivery,
            lend: self.lend.clone(),
            until: self.until,
            grants: grants
                .iter()
                .map(|grant| grant.shown_id.to_string())
                .collect(),
        })
    }
}

/// The address that a tap has chosen, unless it lends no line of one.
fn chosen_address<'a>(lend: &[Selector], address: &'a RecordPath) -> Option<&'a RecordPath> {
    lend.iter()
        .any(postal::selects_home_line)
        .then_some(address)
}

/// Refuses a loan that could not be made now, even if the company were connected.
fn check_loan(
    tx: &Tx<'_>,
    ask: &Ask,
    selectors: &[Selector],
    until: Option<Timestamp>,
    address: &RecordPath,
) -> StepResult<()> {
    ask::require_known_purpose(ask)?;
    check_terms(selectors, until, None, tx.wall())?;
    for selector in selectors {
        check_lendable(tx, Some(ask.relationship), address, selector, selectors)?;
    }
    Ok(())
}

/// Lists the person's latest check-in at each company, newest first.
#[derive(Debug)]
pub struct ListOwnCheckIns;

impl Task for ListOwnCheckIns {
    type Output = Vec<OwnCheckInView>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let mut views = Vec::new();
        for row in OwnCheckIn::load_all(tx)? {
            views.push(row.view(tx)?);
        }
        views.sort_by_key(|view| std::cmp::Reverse(view.at));
        Ok(views)
    }
}

/// Shows the person's latest check-in at one company, if there is one.
#[derive(Debug)]
pub struct ShowOwnCheckIn {
    /// The `person` of its preview.
    pub person: RelationshipId,
}

impl Task for ShowOwnCheckIn {
    type Output = Option<OwnCheckInView>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let row = OwnCheckIn::find(tx, self.person)?;
        Ok(row.map(|row| row.view(tx)).transpose()?)
    }
}
