//! Who is to be told of a move, and where each stands.
//!
//! Only the person's ticks are stored. The rest is read from the register, the loans and the
//! requests, so that a line is done wherever it was dealt with.

use std::collections::{BTreeMap, HashSet};

use allod_api::{
    ADDRESS_PATH, CompanyJson, Day, ID_PREFIX, KnownBy, MoveRole, MoveTaskJson,
    MoveTaskState as State, MoveTick, Proceeding, RequestJson, RequestState, RightWord, StepKind,
    data_categories::matches_query,
};
use allod_app::{
    books::books,
    server::{Api, Reply, input::parse_field_path, rows::short_digest},
};
use allod_formats::time_text::parse_rfc3339;
use allod_messages::{Lang, Messages, fields::ME, letters::moving::public_bodies};
use allod_protocol::{
    model::{path::FieldPath, refusal::Code, time::Timestamp},
    step::command::{GrantState, GrantView, Mode, PeerState},
};
use itertools::Itertools;

use super::{
    listing::over_allod,
    move_plan::{Current, Plan, Progress},
    store,
};
use crate::companies::{lookup, peer_cache};

/// The letters that were written about this move, the oldest first.
pub async fn letters(api: &Api, plan: &Plan) -> Reply<Vec<Proceeding>> {
    let mut all = store::all(api, "").await?;
    all.retain(|one| {
        one.right == RightWord::Rectify && one.paths == [ADDRESS_PATH] && written(one) >= plan.began
    });
    all.sort_by_cached_key(written);
    Ok(all)
}

pub fn written(letter: &Proceeding) -> Timestamp {
    parse_rfc3339(&letter.written).unwrap_or_default()
}

pub fn may_have_left(letter: &Proceeding) -> bool {
    !letter.posted_letters().is_empty() || letter.is_in_doubt()
}

/// The lines of the checklist, the most urgent first.
pub async fn tasks(
    api: &Api,
    plan: Option<&Plan>,
    current: &Current,
    lang: Lang,
) -> Reply<Vec<MoveTaskJson>> {
    let mut known = Known::read(api, plan, current).await?;
    let mut tasks = Vec::new();
    for company in companies(api, &known.letters).await? {
        tasks.extend(known.company(company));
    }

    // Friends and assistants are not in the register.
    for (peer, &Holding { state, follows }) in &known.holders {
        let line = task(format!("peer/{peer}"), MoveRole::Other, peer.clone());
        tasks.push(known.ticked(
            MoveTaskJson {
                state,
                follows,
                peer: Some(peer.clone()),
                ..line
            },
            &[],
        ));
    }

    // A statement names lenders, but not the bank that it comes from.
    for role in [
        MoveRole::Bank,
        MoveRole::Employer,
        MoveRole::Insurer,
        MoveRole::Energy,
    ] {
        let id = format!("my-{}", role.word());
        if role == MoveRole::Bank
            || known.tick([&id]).is_some()
            || tasks.iter().all(|task| task.role != role)
        {
            let name = Messages::of(lang).text(format!("moving-my-{}", role.word()));
            tasks.insert(0, known.ticked(task(id, role, name), &[]));
        }
    }

    let country = plan
        .map_or(&current.lines, |plan| &plan.former)
        .get("country");
    for (number, [name, needs]) in
        (1..).zip(public_bodies(country.map_or("", String::as_str), lang))
    {
        let line = task(format!("public-{number}"), MoveRole::Public, name);
        tasks.push(known.ticked(
            MoveTaskJson {
                needs: Some(needs),
                ..line
            },
            &[],
        ));
    }

    if known.is_cancelled() {
        tasks.retain(|task| task.state == State::Outdated);
    }

    tasks.sort_by_key(|task| task.role);
    Ok(tasks)
}

/// The companies that have or may have the address, and any other to which the person wrote about
/// the move.
async fn companies(api: &Api, letters: &[Proceeding]) -> Reply<Vec<CompanyJson>> {
    let mut all = lookup::having(api, ADDRESS_PATH).await?;
    for id in letters.iter().map(Proceeding::addressee) {
        if all.iter().all(|company| !company.ids.contains(&id)) {
            match lookup::one(api, &id).await {
                Err(failure) if failure.code == Code::NotFound => {}
                found => all.push(CompanyJson {
                    holds: Vec::new(),
                    ..found?
                }),
            }
        }
    }
    Ok(all)
}

fn task(id: String, role: MoveRole, company: String) -> MoveTaskJson {
    MoveTaskJson {
        id,
        role,
        company,
        state: State::Untold,
        who: None,
        peer: None,
        follows: false,
        needs: None,
        request: None,
    }
}

/// What decides the state of a line.
struct Known<'k> {
    plan: Option<&'k Plan>,
    connected: HashSet<String>,
    /// The peers that are lent some of the address and have no line yet.
    holders: BTreeMap<String, Holding>,
    letters: Vec<Proceeding>,
    /// The requests that took the new address to a peer.
    corrections: Vec<RequestJson>,
}

impl<'k> Known<'k> {
    async fn read(api: &Api, plan: Option<&'k Plan>, current: &Current) -> Reply<Self> {
        let books = books(api).await?;
        let peers = peer_cache::peers(api, &books).await?.into_iter();
        let connected = peers
            .filter(|peer| peer.state != PeerState::Closed)
            .map(|peer| peer.peer)
            .collect();
        let has_moved =
            plan.is_some_and(|plan| matches!(plan.progress, Progress::Moved | Progress::Done));
        let changed = has_moved.then_some(current.since);
        let mut written = Vec::new();
        let mut corrections = Vec::new();

        if let Some(plan) = plan {
            written = letters(api, plan).await?;
            written.retain(|letter| {
                may_have_left(letter) || letter.last_step(StepKind::Withdrawn).is_none()
            });
        }

        if let Some(changed) = changed {
            corrections = over_allod(api, Some(true)).await?;
            corrections.retain(|one| {
                one.right == RightWord::Rectify
                    && one.state != RequestState::Withdrawn
                    && one.asked.0 >= changed
                    && one
                        .paths
                        .iter()
                        .any(|path| path == ME || matches_query(path, ADDRESS_PATH))
            });
        }

        let paths = current
            .paths()
            .iter()
            .map(|path| parse_field_path(path))
            .collect::<Result<Vec<_>, _>>()?;
        let due = plan
            .filter(|plan| plan.progress == Progress::Pending)
            .map(|plan| plan.day);
        let mut loans = peer_cache::loans(api, &books).await?;
        loans.retain(|loan| matches!(loan.state, GrantState::Active | GrantState::Suspended));

        let of_loan = |loan: &GrantView| match loan.mode {
            _ if loan
                .until
                .is_some_and(|until| Some(Day::from_timestamp(until)) < due) =>
            {
                State::Fixed
            }
            Mode::Follow | Mode::Reference if loan.state == GrantState::Suspended => State::Paused,
            Mode::Follow | Mode::Reference => State::Follows,
            _ if changed.is_some_and(|changed| loan.from >= changed) => State::Sent,
            _ => State::Fixed,
        };
        let by_peer = loans
            .into_iter()
            .into_group_map_by(|loan| loan.peer.clone())
            .into_iter();
        let holders = by_peer
            .filter_map(|(peer, loans)| Some((peer, holding(&loans, &paths, of_loan)?)))
            .collect();

        Ok(Self {
            plan,
            connected,
            holders,
            letters: written,
            corrections,
        })
    }

    /// The line of a company. One that was only a peer, and is forgotten, has none.
    fn company(&mut self, company: CompanyJson) -> Option<MoveTaskJson> {
        let role = MoveRole::guess(&company);
        let who = &company.who;
        let peer = who
            .peer
            .clone()
            .filter(|peer| self.connected.contains(peer));
        if peer.is_none() && !who.id.starts_with(ID_PREFIX) {
            return None;
        }

        let lent = peer.as_ref().and_then(|peer| self.holders.remove(peer));
        let letter = self.letters.iter().rfind(|letter| {
            company.ids.contains(&letter.addressee())
                && (!self.is_cancelled() || self.is_outdated(written(letter)))
        });
        let correction = self
            .corrections
            .iter()
            .rfind(|one| company.peers.contains(&one.who));
        let recipient = if role == MoveRole::Other {
            who.clone()
        } else {
            who.clone().with_contract_addresses()
        };

        let state = match (letter, lent) {
            _ if correction.is_some() => State::Sent,
            (Some(letter), _) if self.is_outdated(written(letter)) => State::Outdated,
            (Some(letter), _) if letter.posted_letters().is_empty() => State::Draft,
            (Some(_), _) => State::Sent,
            (None, Some(lent)) => lent.state,
            _ if !self.is_needed(&company, role) => State::Optional,
            _ if peer.is_some() || recipient.is_confirmed() => State::Untold,
            _ => State::Unaddressed,
        };

        let request = correction
            .map(|one| &one.request)
            .or(letter.map(|letter| &letter.request))
            .cloned();
        let follows = lent.is_some_and(|lent| lent.follows);
        let line = task(who.id.clone(), role, who.company.clone());
        Some(self.ticked(
            MoveTaskJson {
                state,
                who: Some(who.handle.clone()),
                peer,
                follows,
                request,
                ..line
            },
            &company.ids,
        ))
    }

    /// Whether a contract from before the move, or the person's own note, says that it has the old
    /// address. Mail alone never does, so a stranger can't add to what there is to do.
    fn is_needed(&self, company: &CompanyJson, role: MoveRole) -> bool {
        let after = self.plan.map(|plan| String::from(plan.day.add_days(1)));
        let is_newer = after.is_some() && company.first >= after;
        (role != MoveRole::Other && !is_newer)
            || company.holds.iter().any(|hold| hold.by == KnownBy::Typed)
    }

    /// Applies the person's tick. After a merge, it may stand under another of the company's `ids`.
    fn ticked(&self, task: MoveTaskJson, ids: &[String]) -> MoveTaskJson {
        let state = match (self.tick(ids.iter().chain([&task.id])), task.state) {
            (None, state) | (_, state @ (State::Follows | State::Sent)) => state,
            (Some((_, at)), state @ (State::Draft | State::Outdated)) if self.is_outdated(at) => {
                state
            }
            (Some((MoveTick::Told, at)), _) if self.is_outdated(at) => State::Outdated,
            (Some((MoveTick::Told, _)), _) => State::Told,
            (Some((MoveTick::Skipped, _)), _) => State::Skipped,
        };
        MoveTaskJson { state, ..task }
    }

    fn tick<'i>(&self, ids: impl IntoIterator<Item = &'i String>) -> Option<(MoveTick, Timestamp)> {
        let ticks = &self.plan?.ticks;
        ids.into_iter()
            .find_map(|id| ticks.get(&short_digest(id.as_bytes())))
            .copied()
    }

    fn is_outdated(&self, told: Timestamp) -> bool {
        self.plan.is_some_and(|plan| told < plan.revised)
    }

    fn is_cancelled(&self) -> bool {
        self.plan
            .is_some_and(|plan| plan.progress == Progress::Cancelled)
    }
}

/// Where one peer's loans leave it.
#[derive(Clone, Copy)]
struct Holding {
    state: State,
    /// Whether any line of the new address reaches it.
    follows: bool,
}

/// Each line of the address counts with its best loan, and the worst line decides.
fn holding(
    loans: &[GrantView],
    paths: &[FieldPath],
    of_loan: impl Fn(&GrantView) -> State,
) -> Option<Holding> {
    const BEST_FIRST: [State; 4] = [State::Follows, State::Sent, State::Paused, State::Fixed];
    let rank = |state: &State| BEST_FIRST.iter().position(|one| one == state);
    let of_line = |path: &FieldPath| {
        let covers = |loan: &&GrantView| {
            loan.selectors
                .iter()
                .any(|one| one.covers(path) && !loan.revoked_selectors.contains(one))
        };
        loans.iter().filter(covers).map(&of_loan).min_by_key(rank)
    };
    let lines = paths.iter().filter_map(of_line).collect_vec();
    Some(Holding {
        follows: lines.contains(&State::Follows),
        state: lines.into_iter().max_by_key(rank)?,
    })
}
