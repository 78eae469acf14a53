//! A company asks all its customers for the same things, in a job that goes on after a restart.
//!
//! Each customer gets an ordinary ask. Whoever has nothing new to answer is passed over, so asking
//! again reaches only those who joined, said no or took something back since. The last round stays
//! stored with its counts.

use serde::{Deserialize, Serialize};

use crate::{
    model::{codec::Coded, id::RelationshipId, path::Selector, refusal::Refusal, time::Timestamp},
    peer::{about, arrival::PlannedAsk, case::Case, relationship::Relationship},
    sharing::{
        agent::Agent,
        ask::{self, Ask},
        grant::Grant,
        recipients,
    },
    step::{
        command::{Asking, Mode, PeerState},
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
pub struct Recipients {
    pub asked: u64,
    /// They lend it all for this purpose, apart from optional things that they chose to leave out.
    pub lending: u64,
    /// An open ask for this purpose has all that they don't lend.
    pub waiting: u64,
    /// They could not be asked, for example because the relationship is frozen or too many asks are
    /// open.
    pub unable: u64,
}

/// How far a round has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Stage {
    Running,
    Done,
    /// It ended early, because the disk was full.
    Stopped,
}

/// One time that everybody was asked.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Round {
    pub question: PlannedAsk,
    pub began: Timestamp,
    pub stage: Stage,
    pub tally: Recipients,
    after: Option<RelationshipId>,
}

impl Coded for Round {}

fn key() -> Key {
    Key::meta("ask-everybody")
}

fn plan(tx: &Tx<'_>, asking: Asking) -> StepResult<PlannedAsk> {
    about::require_company(tx)?;
    ask::plan(tx, asking, tx.wall())
}

/// Whether this peer is to be asked. A customer who is not is counted here.
fn is_for(
    question: &PlannedAsk,
    tx: &Tx<'_>,
    peer: &Relationship,
    tally: &mut Recipients,
) -> StoreResult<bool> {
    if matches!(peer.state, PeerState::Pending | PeerState::Closed) || Agent::is(tx, peer)? {
        return Ok(false);
    }

    // A loan or an ask that lacks one of our recipients does not count, since only a new yes can
    // allow it.
    let named = recipients::ours(tx, question.purpose.as_str())?;
    let mut needed = question.required.clone();
    let mut welcome = question.optional.clone();
    for loan in Grant::open_with(tx, peer.id)? {
        if loan.is_ours()
            || loan.mode == Mode::Give
            || loan.purpose != question.purpose
            || !loan.is_active(tx.wall())
        {
            continue;
        }

        let lent = |one: &Selector| loan.selectors.iter().find(|lent| lent.selector == *one);
        let is_lent = |one: &Selector| {
            lent(one).is_some_and(|lent| lent.taken_back.is_none())
                && recipients::are_among(&named, &loan.recipients, one)
        };
        let answered = loan
            .ask
            .map(|ask| Ask::find(tx, peer.id, ask))
            .transpose()?
            .flatten();
        let was_offered = |one: &Selector| {
            answered
                .as_ref()
                .is_some_and(|ask| ask.optional.contains(one))
        };
        needed.retain(|one| !is_lent(one));
        welcome.retain(|one| !is_lent(one) && !was_offered(one));
    }

    let mut missing = [needed, welcome].concat();
    if missing.is_empty() {
        tally.lending += 1;
        return Ok(false);
    }

    for open in Ask::open_with(tx, peer.id)?
        .iter()
        .filter(|ask| ask.is_ours() && ask.purpose == question.purpose)
    {
        missing.retain(|one| {
            open.selectors().all(|asked| asked != one)
                || !recipients::are_among(&named, &open.recipients, one)
        });
    }

    if missing.is_empty() {
        tally.waiting += 1;
    } else if peer.state != PeerState::Paired || peer.is_contested_there() {
        tally.unable += 1;
    } else {
        return Ok(true);
    }
    Ok(false)
}

/// Counts what a round would do with one page of customers, and writes nothing. The output is the
/// tally with that page added, and the cursor of the next one.
#[derive(Clone, Debug)]
pub struct Count {
    pub question: Asking,
    pub tally: Recipients,
    pub after: Option<RelationshipId>,
}

impl Task for Count {
    type Output = (Recipients, Option<RelationshipId>);

    fn run(mut self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let question = plan(tx, self.question)?;
        let page = Relationship::page(tx, self.after, COUNTED_AT_ONCE)?;
        tx.prefetch(
            [Table::Grants, Table::Asks],
            page.iter().map(|peer| peer.id),
        )?;
        for peer in &page {
            if is_for(&question, tx, peer, &mut self.tally)? {
                self.tally.asked += 1;
            }
        }

        Ok((
            self.tally,
            page.get(COUNTED_AT_ONCE - 1).map(|last| last.id),
        ))
    }
}

/// Begins a round. It is refused for a person, while another runs, and for whatever a single ask is
/// refused.
#[derive(Debug)]
pub struct Begin(pub Asking);

impl Task for Begin {
    type Output = Round;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Round> {
        let question = plan(tx, self.0)?;
        if let Some(running) = Last.run(tx)?.filter(|round| round.stage == Stage::Running) {
            return Err(Refusal::StillAskingEverybody {
                count: running.tally.asked,
            }
            .into());
        }

        let round = Round {
            question,
            began: tx.wall(),
            stage: Stage::Running,
            tally: Recipients::default(),
            after: None,
        };
        tx.put(&key(), &round);
        Job::AskEverybody.start(tx);
        Ok(round)
    }
}

/// The round that runs or ran last, if there was one.
#[derive(Debug)]
pub struct Last;

impl Task for Last {
    type Output = Option<Round>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Option<Round>> {
        Ok(tx.get(&key())?)
    }
}

/// One step of the job. Returns whether there is more to do.
pub(crate) fn step(tx: &mut Tx<'_>) -> StepResult<bool> {
    let Some(mut round) = Last.run(tx)? else {
        return Ok(false);
    };

    let page = Relationship::page(tx, round.after, ASKED_AT_ONCE)?;
    tx.prefetch(
        [Table::Grants, Table::Asks, Table::OwnLogs],
        page.iter().map(|peer| peer.id),
    )?;
    for peer in &page {
        if !is_for(&round.question, tx, peer, &mut round.tally)? {
            // It was counted, unless it is no customer.
        } else if round.question.until.is_some_and(|until| until <= tx.wall()) {
            // The node was stopped until after the end that the ask names.
            round.tally.unable += 1;
        } else {
            match tx.attempt(|tx| ask::pose(tx, peer, round.question.clone())) {
                Ok(_) => round.tally.asked += 1,
                Err(StepError::Refused(_)) => round.tally.unable += 1,
                Err(fault) => return Err(fault),
            }
        }

        round.after = Some(peer.id);
        if tx.written().1 > STEP_MAX_BYTES {
            break;
        }
    }

    if page.is_empty() {
        round.stage = Stage::Done;
    }

    tx.put(&key(), &round);
    Ok(round.stage == Stage::Running)
}

/// Ends the round where it stands, so that asks don't use up the room that is kept for revocations.
pub(crate) fn stop(tx: &mut Tx<'_>) -> StepResult<()> {
    if let Some(round) = Last.run(tx)? {
        tx.put(
            &key(),
            &Round {
                stage: Stage::Stopped,
                ..round
            },
        );
    }
    Ok(())
}
