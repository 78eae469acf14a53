//! Sends the same ask to all customers of a company, in a job that survives a restart.
//!
//! Each customer gets an ordinary ask. Those who have nothing new to answer are skipped, so asking
//! again reaches only those who have joined or revoked something since. So are those whose last
//! word on that purpose was no. The last round stays stored with its counts.

use serde::{Deserialize, Serialize};

use crate::{
    model::{codec::Coded, id::RelationshipId, path::Selector, refusal::Refusal, time::Timestamp},
    peer::{arrival::PlannedAsk, case::Case, relationship::Relationship, subject},
    sharing::{
        agent::Agent,
        ask::{self, Ask},
        grant::Grant,
        recipients,
    },
    step::{
        command::{AskState, Mode, PairingAsk, PeerState, Recipient},
        job::Job,
        store::StoreResult,
        table::{Key, Table},
        task::Task,
        tx::{StepError, StepResult, Tx},
    },
};

/// Most customers that one step asks. Each costs a signature and about six writes.
pub const ASKED_AT_ONCE: usize = 32;
/// Most customers that one step counts.
const COUNTED_AT_ONCE: usize = 256;
/// A step asks nobody else once it has written this much, since an ask may be long.
const STEP_MAX_BYTES: usize = 128 << 10;

/// How many customers are asked, and why the others are not. Those who left or never confirmed are
/// not counted.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Tally {
    /// They get the ask.
    pub asked: u64,
    /// They already lend all of it for this purpose, apart from optional fields that they chose to
    /// leave out.
    pub lending: u64,
    /// An open ask for this purpose has all that they don't lend.
    pub waiting: u64,
    /// They could not be asked, for example because the relationship is frozen or too many asks are
    /// open.
    pub unable: u64,
    /// They said no to an ask for this purpose, and have lent nothing for it since. A stored round
    /// has this count in a row of its own.
    #[serde(skip)]
    pub declined: u64,
}

/// How far a round has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Stage {
    /// Customers are still being asked.
    Running,
    /// All customers have been considered.
    Done,
    /// It ended early, because the disk was full.
    Stopped,
}

/// One run of the job that asks all customers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Round {
    /// The ask that each customer gets.
    pub question: PlannedAsk,
    /// When the round began.
    pub began: Timestamp,
    /// How far it has come.
    pub stage: Stage,
    /// The counts so far.
    pub tally: Tally,
    /// The last customer that was considered.
    after: Option<RelationshipId>,
}

impl Coded for Round {}

fn round_key() -> Key {
    Key::meta("ask-everybody")
}

impl Round {
    fn save(&self, tx: &mut Tx<'_>) {
        tx.put(&round_key(), self);
        tx.put(&declined_key(), &DeclinedCount(self.tally.declined));
    }
}

/// [`Tally::declined`] of the stored round.
#[derive(Default, Serialize, Deserialize)]
struct DeclinedCount(u64);

impl Coded for DeclinedCount {}

fn declined_key() -> Key {
    Key::meta("ask-everybody-declined")
}

/// Validates the ask that all customers are to get. Refuses in a person's home.
fn plan(tx: &Tx<'_>, asking: PairingAsk) -> StepResult<PlannedAsk> {
    subject::require_company(tx)?;
    ask::plan(tx, asking, tx.wall())
}

/// Whether a customer is asked, or why not.
enum Eligibility {
    Eligible,
    NotCustomer,
    AlreadyLending,
    AlreadyAsked,
    Declined,
    Unable,
}

/// Returns whether this peer is to be asked. A customer who is skipped is counted in `tally`.
fn select_or_count(
    question: &PlannedAsk,
    tx: &Tx<'_>,
    peer: &Relationship,
    tally: &mut Tally,
) -> StoreResult<bool> {
    match eligibility(question, tx, peer)? {
        Eligibility::Eligible => return Ok(true),
        Eligibility::NotCustomer => {}
        Eligibility::AlreadyLending => tally.lending += 1,
        Eligibility::AlreadyAsked => tally.waiting += 1,
        Eligibility::Declined => tally.declined += 1,
        Eligibility::Unable => tally.unable += 1,
    }
    Ok(false)
}

/// Decides whether a peer gets the ask `question`, or why it is skipped.
fn eligibility(
    question: &PlannedAsk,
    tx: &Tx<'_>,
    peer: &Relationship,
) -> StoreResult<Eligibility> {
    if matches!(peer.state, PeerState::Pending | PeerState::Closed) || Agent::is_agent(tx, peer)? {
        return Ok(Eligibility::NotCustomer);
    }

    // A grant or an ask that lacks one of our recipients does not count, since that recipient needs
    // new consent.
    let our_recipients = recipients::load_for_purpose(tx, question.purpose.as_str())?;
    let mut missing = selectors_not_lent(question, tx, peer, &our_recipients)?;
    if missing.is_empty() {
        return Ok(Eligibility::AlreadyLending);
    }

    for ask in Ask::load_open_with(tx, peer.id)? {
        if ask.is_ours() && ask.purpose == question.purpose {
            let is_asked = |selector: &Selector| {
                ask.selectors().any(|asked| asked == selector)
                    && recipients::are_all_listed(&our_recipients, &ask.recipients, selector)
            };
            missing.retain(|selector| !is_asked(selector));
        }
    }

    if missing.is_empty() {
        Ok(Eligibility::AlreadyAsked)
    } else if has_declined(question, tx, peer)? {
        Ok(Eligibility::Declined)
    } else if peer.state != PeerState::Paired || peer.is_contested_by_peer() {
        Ok(Eligibility::Unable)
    } else {
        Ok(Eligibility::Eligible)
    }
}

/// Whether the peer said no to an ask for the purpose of `question`, and has lent nothing for that
/// purpose since the ask was made. Asking for other fields is no way around that no.
fn has_declined(question: &PlannedAsk, tx: &Tx<'_>, peer: &Relationship) -> StoreResult<bool> {
    let mut declined = Ask::load_all_with(tx, peer.id)?;
    declined.retain(|ask| {
        ask.is_ours() && ask.state == AskState::Declined && ask.purpose == question.purpose
    });
    let Some(asked_at) = declined.iter().map(|ask| ask.at).max() else {
        return Ok(false);
    };

    // A grant that answers an ask may have come before the no, so it counts from that ask.
    for grant in Grant::load_all_with(tx, peer.id)? {
        if grant.is_ours() || grant.purpose != question.purpose {
            continue;
        }
        let answered = match grant.ask {
            Some(id) => Ask::find(tx, peer.id, id)?,
            None => None,
        };
        if answered.map_or(grant.not_before, |ask| ask.at) > asked_at {
            return Ok(false);
        }
    }
    Ok(true)
}

/// Returns the selectors of `question` that the peer does not yet lend us for its purpose and for
/// all of `our_recipients`. It omits optional selectors that the peer left out when it answered an
/// earlier ask with a grant that is still active.
fn selectors_not_lent(
    question: &PlannedAsk,
    tx: &Tx<'_>,
    peer: &Relationship,
    our_recipients: &[Recipient],
) -> StoreResult<Vec<Selector>> {
    let mut required = question.required.clone();
    let mut optional = question.optional.clone();

    for grant in Grant::load_open_with(tx, peer.id)? {
        if !grant.is_open_to_reads()
            || grant.mode == Mode::Give
            || grant.purpose != question.purpose
            || !grant.is_active(tx.wall())
        {
            continue;
        }

        let is_lent = |selector: &Selector| {
            let lent = grant
                .selectors
                .iter()
                .find(|lent| lent.selector == *selector);
            lent.is_some_and(|lent| lent.revoked_at.is_none())
                && recipients::are_all_listed(our_recipients, &grant.recipients, selector)
        };
        required.retain(|selector| !is_lent(selector));
        optional.retain(|selector| !is_lent(selector));

        if let Some(id) = grant.ask
            && let Some(answered) = Ask::find(tx, peer.id, id)?
        {
            optional.retain(|selector| !answered.optional.contains(selector));
        }
    }
    Ok([required, optional].concat())
}

/// Counts what a round would do with one page of customers, and writes nothing. The output is the
/// tally with that page added, and the cursor of the next one.
#[derive(Clone, Debug)]
pub struct CountPage {
    /// What would be asked.
    pub question: PairingAsk,
    /// The counts of the earlier pages.
    pub tally: Tally,
    /// The cursor that the previous page returned. `None` for the first.
    pub after: Option<RelationshipId>,
}

impl Task for CountPage {
    type Output = (Tally, Option<RelationshipId>);

    fn run(mut self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let question = plan(tx, self.question)?;
        let page = Relationship::load_page(tx, self.after, COUNTED_AT_ONCE)?;
        tx.prefetch(
            [Table::Grants, Table::Asks, Table::EndedAsks],
            page.iter().map(|peer| peer.id),
        )?;
        for peer in &page {
            if select_or_count(&question, tx, peer, &mut self.tally)? {
                self.tally.asked += 1;
            }
        }

        let next_cursor = page.get(COUNTED_AT_ONCE - 1).map(|last| last.id);
        Ok((self.tally, next_cursor))
    }
}

/// Begins a round. It is refused for a person, while another runs, and for whatever a single ask is
/// refused.
#[derive(Debug)]
pub struct BeginRound(pub PairingAsk);

impl Task for BeginRound {
    type Output = Round;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Round> {
        let question = plan(tx, self.0)?;
        if let Some(running) = LastRound
            .run(tx)?
            .filter(|round| round.stage == Stage::Running)
        {
            return Err(Refusal::StillAskingEverybody {
                count: running.tally.asked,
            }
            .into());
        }

        let round = Round {
            question,
            began: tx.wall(),
            stage: Stage::Running,
            tally: Tally::default(),
            after: None,
        };
        round.save(tx);
        Job::AskEverybody.start(tx);
        Ok(round)
    }
}

/// The round that runs or ran last, if there was one.
#[derive(Debug)]
pub struct LastRound;

impl Task for LastRound {
    type Output = Option<Round>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Option<Round>> {
        let Some(mut round) = tx.get::<Round>(&round_key())? else {
            return Ok(None);
        };
        let DeclinedCount(declined) = tx.get(&declined_key())?.unwrap_or_default();
        round.tally.declined = declined;
        Ok(Some(round))
    }
}

/// Runs one step of the job that asks all customers: it asks the next page of them and stores its
/// progress. Returns whether the job must run again.
pub(crate) fn run_step(tx: &mut Tx<'_>) -> StepResult<bool> {
    let Some(mut round) = LastRound.run(tx)? else {
        return Ok(false);
    };

    let page = Relationship::load_page(tx, round.after, ASKED_AT_ONCE)?;
    tx.prefetch(
        [Table::Grants, Table::Asks, Table::EndedAsks, Table::OwnLogs],
        page.iter().map(|peer| peer.id),
    )?;
    for peer in &page {
        if select_or_count(&round.question, tx, peer, &mut round.tally)? {
            ask_and_count(tx, peer, &mut round)?;
        }

        round.after = Some(peer.id);
        let (_, written_bytes) = tx.write_totals();
        if written_bytes > STEP_MAX_BYTES {
            break;
        }
    }

    if page.is_empty() {
        round.stage = Stage::Done;
    }

    round.save(tx);
    Ok(round.stage == Stage::Running)
}

/// Sends the round's ask to one customer, and counts them in the round's tally as asked, or as
/// unable if sending is refused.
fn ask_and_count(tx: &mut Tx<'_>, peer: &Relationship, round: &mut Round) -> StepResult<()> {
    // The end that the ask names may have passed while the node was stopped.
    if round.question.until.is_some_and(|until| until <= tx.wall()) {
        round.tally.unable += 1;
        return Ok(());
    }

    match tx.with_savepoint(|tx| ask::send_planned(tx, peer, round.question.clone())) {
        Ok(_) => round.tally.asked += 1,
        Err(StepError::Refused(_)) => round.tally.unable += 1,
        Err(fault) => return Err(fault),
    }
    Ok(())
}

/// Marks the round of asking all customers as stopped. It is called when the disk is full, so that
/// asks don't use up the space that is reserved for revocations.
pub(crate) fn stop(tx: &mut Tx<'_>) -> StepResult<()> {
    if let Some(mut round) = LastRound.run(tx)? {
        round.stage = Stage::Stopped;
        round.save(tx);
    }
    Ok(())
}
