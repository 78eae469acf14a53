//! The checklist of a move: who must be notified of the new address, and the state of each task.
//!
//! Only the person's ticks are stored. The rest is derived from the register, the grants and the
//! requests, so that a task counts as done wherever the person dealt with it.

use std::collections::{BTreeMap, HashSet};

use allod_api::{
    ADDRESS_PATH, CompanyJson, Day, ID_PREFIX, MoveRole, MoveTaskJson, MoveTaskState as State,
    MoveTick, Proceeding, RequestJson, RequestState, RightWord, StepKind, SuggestionsJson,
    data_categories::matches_query,
};
use allod_handlers::server::{Api, Reply, input::parse_field_path, rows::short_digest};
use allod_household_wording::letters::moving::public_bodies;
use allod_messages::{Lang, Messages, fields::ME};
use allod_protocol::{
    model::{path::FieldPath, refusal::Code, time::Timestamp},
    step::command::{GrantState, GrantView, Mode, PeerState},
};
use allod_text::time_text::parse_rfc3339;
use itertools::Itertools;

use super::need::AddressNeed;
use crate::{
    collected_statements::believed_books,
    companies::{lookup, peer_cache},
    insights::contracts::load_overview,
    letters::{
        listing::list_sent_over_allod,
        move_plan::{CurrentAddress, MovePlan, MoveProgress},
        store,
    },
    suggestions::ConfirmedBills,
};

/// Loads the requests by letter that announce this move, the oldest first.
pub async fn load_move_letters(api: &Api, plan: &MovePlan) -> Reply<Vec<Proceeding>> {
    let mut proceedings = store::load_all(api).await?;
    proceedings.retain(|proceeding| {
        proceeding.right == RightWord::Rectify
            && proceeding.paths == [ADDRESS_PATH]
            && written_at(proceeding) >= plan.began
    });
    proceedings.sort_by_cached_key(written_at);
    Ok(proceedings)
}

/// When the request's first letter was written.
pub fn written_at(letter: &Proceeding) -> Timestamp {
    parse_rfc3339(&letter.written).unwrap_or_default()
}

/// Whether a letter was sent, or an attempt to mail it has an unknown outcome.
pub fn may_have_been_sent(letter: &Proceeding) -> bool {
    !letter.posted_letters().is_empty() || letter.is_in_doubt()
}

/// Builds the tasks of the checklist, the most urgent first.
pub async fn build_checklist(
    api: &Api,
    plan: Option<&MovePlan>,
    current: &CurrentAddress,
    lang: Lang,
) -> Reply<Vec<MoveTaskJson>> {
    let mut sources = ChecklistSources::load(api, plan, current).await?;
    let mut checklist = Vec::new();
    let bills = ConfirmedBills::load(api).await?;
    let companies = load_candidates(api, &sources).await?;
    for company in &companies {
        let Some(mut task) = sources.take_company_task(company) else {
            continue;
        };
        if matches!(task.state, State::Untold | State::Unaddressed) {
            task.suggested = load_suggestions(api, &bills, company, task.state).await?;
        }
        checklist.push(task);
    }

    // The seller of a typed offer is not in the register until it is paid.
    for contract in sources.need.chosen_contracts() {
        let id = &contract.company_id;
        if companies.iter().all(|company| !company.ids.contains(id)) {
            let role = MoveRole::of_contract(&contract.category);
            let task = new_task(id.clone(), role, contract.group.clone());
            checklist.push(sources.apply_tick(task, &[]));
        }
    }

    // The remaining holders are friends and assistants, who are not in the register.
    for (peer, access) in &sources.holders {
        let task = MoveTaskJson {
            state: access.state,
            follows: access.follows,
            peer: Some(peer.clone()),
            ..new_task(format!("peer/{peer}"), MoveRole::Other, peer.clone())
        };
        checklist.push(sources.apply_tick(task, &[]));
    }

    // These generic tasks stand in for companies that the register lacks. The bank always gets one:
    // a statement names banks that gave credit, but not the bank that it comes from.
    for (role, message_id) in [
        (MoveRole::Bank, "moving-my-bank"),
        (MoveRole::Employer, "moving-my-employer"),
        (MoveRole::Insurer, "moving-my-insurer"),
        (MoveRole::Energy, "moving-my-energy"),
    ] {
        let id = format!("my-{}", role.word());
        let is_ticked = sources.find_tick([&id]).is_some();
        let lacks_company = checklist.iter().all(|task| task.role != role);
        if role == MoveRole::Bank || is_ticked || lacks_company {
            let task = new_task(id, role, Messages::of(lang).text(message_id));
            checklist.insert(0, sources.apply_tick(task, &[]));
        }
    }

    let former_address = plan.map_or(&current.lines, |plan| &plan.former);
    let country = former_address.get("country").map_or("", String::as_str);
    let listed = checklist
        .iter()
        .filter(|task| task.role == MoveRole::Public)
        .map(|task| task.company.clone())
        .collect_vec();
    for (number, [name, needs]) in (1..).zip(public_bodies(country, &listed, lang)) {
        let task = MoveTaskJson {
            needs: Some(needs),
            ..new_task(format!("public-{number}"), MoveRole::Public, name)
        };
        checklist.push(sources.apply_tick(task, &[]));
    }

    // After a cancellation, only those who were notified of the move need a correction.
    if sources.is_cancelled() {
        checklist.retain(|task| task.state == State::Outdated);
    }

    checklist.sort_by_key(|task| task.role);
    Ok(checklist)
}

/// Loads the companies that have or may have the address, the sellers of chosen offers, and any
/// other to which the person wrote about the move.
async fn load_candidates(api: &Api, sources: &ChecklistSources<'_>) -> Reply<Vec<CompanyJson>> {
    let mut companies = lookup::list_holders(api, ADDRESS_PATH).await?;
    let chosen = sources.need.chosen_contracts();
    let mut ids = Vec::from_iter(chosen.map(|contract| contract.company_id.clone()));
    ids.extend(sources.letters.iter().map(Proceeding::addressee));

    for id in ids {
        if companies.iter().any(|company| company.ids.contains(&id)) {
            continue;
        }

        match lookup::find_company(api, &id).await {
            Ok(company) => companies.push(CompanyJson {
                holds: Vec::new(),
                ..company
            }),
            Err(failure) if failure.code == Code::NotFound => {}
            Err(failure) => return Err(failure),
        }
    }
    Ok(companies)
}

/// Loads what a company's bills give for its letter, without what the person has noted already.
async fn load_suggestions(
    api: &Api,
    bills: &ConfirmedBills,
    company: &CompanyJson,
    state: State,
) -> Reply<Option<SuggestionsJson>> {
    let mut found = bills.suggest_for(api, company).await?;
    if company.who.number.is_some() {
        found.number = None;
    }
    if state != State::Unaddressed {
        found.email = None;
        found.address = None;
    }
    Ok((found != SuggestionsJson::default()).then_some(found))
}

/// A task for somebody who has not been notified yet.
fn new_task(id: String, role: MoveRole, company: String) -> MoveTaskJson {
    MoveTaskJson {
        id,
        role,
        role_guessed: false,
        company,
        state: State::Untold,
        who: None,
        peer: None,
        follows: false,
        switched: false,
        needs: None,
        request: None,
        suggested: None,
    }
}

/// The data from which the state of each task is derived.
struct ChecklistSources<'p> {
    plan: Option<&'p MovePlan>,
    need: AddressNeed,
    /// The petnames of the peers whose relationship is not closed.
    connected_peers: HashSet<String>,
    /// The peers that hold a grant on some of the address and have no task yet, by petname.
    holders: BTreeMap<String, AddressAccess>,
    /// The letters about the move, except those that were withdrawn unsent.
    letters: Vec<Proceeding>,
    /// The requests over Allod that sent the new address to a peer.
    corrections: Vec<RequestJson>,
}

impl<'p> ChecklistSources<'p> {
    async fn load(api: &Api, plan: Option<&'p MovePlan>, current: &CurrentAddress) -> Reply<Self> {
        let books = believed_books(api).await?;
        let connected_peers = peer_cache::load_peers(api, &books)
            .await?
            .iter()
            .filter(|peer| peer.state != PeerState::Closed)
            .map(|peer| peer.peer.clone())
            .collect();

        let mut move_letters = Vec::new();
        if let Some(plan) = plan {
            move_letters = load_move_letters(api, plan).await?;
            move_letters.retain(|letter| {
                may_have_been_sent(letter) || letter.last_step(StepKind::Withdrawn).is_none()
            });
        }

        let has_moved = plan
            .is_some_and(|plan| matches!(plan.progress, MoveProgress::Moved | MoveProgress::Done));
        let moved_at = has_moved.then_some(current.changed_at);
        let mut corrections = Vec::new();
        if let Some(moved_at) = moved_at {
            corrections = list_sent_over_allod(api).await?;
            corrections.retain(|request| corrects_address(request) && request.asked.0 >= moved_at);
        }

        let address_paths = current
            .paths()
            .iter()
            .map(|path| parse_field_path(path))
            .collect::<Result<Vec<_>, _>>()?;
        let planned_day = plan
            .filter(|plan| plan.progress == MoveProgress::Pending)
            .map(|plan| plan.day);
        let grants_by_peer = peer_cache::load_grants(api, &books)
            .await?
            .into_iter()
            .filter(|grant| matches!(grant.state, GrantState::Active | GrantState::Suspended))
            .into_group_map_by(|grant| grant.peer.clone());

        let mut holders = BTreeMap::new();
        for (peer, grants) in grants_by_peer {
            let state_of = |grant: &GrantView| task_state_for_grant(grant, planned_day, moved_at);
            if let Some(access) = AddressAccess::from_grants(&grants, &address_paths, state_of) {
                holders.insert(peer, access);
            }
        }

        let need = AddressNeed {
            contracts: load_overview(api).await?.contracts,
            statements_end: books.payments.last().map(|payment| payment.day),
            move_day: plan.map(|plan| plan.day),
        };
        Ok(Self {
            plan,
            need,
            connected_peers,
            holders,
            letters: move_letters,
            corrections,
        })
    }

    /// Builds a company's task, and removes its peer from `holders`. There is none for a company
    /// that does not need the address, or that was known only as a peer and is no longer connected.
    fn take_company_task(&mut self, company: &CompanyJson) -> Option<MoveTaskJson> {
        let (role, role_guessed) = self.need.role_of(company);
        let who = &company.who;
        let peer = who
            .peer
            .clone()
            .filter(|peer| self.connected_peers.contains(peer));
        if peer.is_none() && !who.id.starts_with(ID_PREFIX) {
            return None;
        }

        let access = peer.as_ref().and_then(|peer| self.holders.remove(peer));
        let letter = self.letters.iter().rfind(|letter| {
            company.ids.contains(&letter.addressee())
                && (!self.is_cancelled() || self.is_outdated(written_at(letter)))
        });
        let correction = self
            .corrections
            .iter()
            .rfind(|request| company.peers.contains(&request.who));
        let recipient = if role == MoveRole::Other {
            who.clone()
        } else {
            who.clone().with_contract_addresses()
        };

        // The new address alone neither ends a supply nor reads a meter.
        let switched = self.need.has_switched_from(company);
        let must_end_supply = role == MoveRole::Energy && !switched && self.need.includes(company);
        let state = if correction.is_some() && !must_end_supply {
            State::Sent
        } else if let Some(letter) = letter {
            self.task_state_for_letter(letter)
        } else if let Some(access) = access {
            match access.state {
                State::Follows | State::Sent if must_end_supply => State::Untold,
                state => state,
            }
        } else if !self.need.includes(company) && self.find_tick(&company.ids).is_none() {
            return None;
        } else if peer.is_some() || recipient.is_confirmed() {
            State::Untold
        } else {
            State::Unaddressed
        };

        let request_id = correction
            .map(|correction| &correction.request)
            .or(letter.map(|letter| &letter.request));
        let task = MoveTaskJson {
            state,
            role_guessed,
            who: Some(who.handle.clone()),
            peer,
            follows: access.is_some_and(|access| access.follows),
            switched,
            request: request_id.cloned(),
            ..new_task(who.id.clone(), role, who.company.clone())
        };
        Some(self.apply_tick(task, &company.ids))
    }

    fn task_state_for_letter(&self, letter: &Proceeding) -> State {
        if self.is_outdated(written_at(letter)) {
            State::Outdated
        } else if letter.posted_letters().is_empty() {
            State::Draft
        } else {
            State::Sent
        }
    }

    /// Applies the person's tick to a task's state. After a merge, the tick may be stored under
    /// another of the `find_company_ids`.
    fn apply_tick(&self, task: MoveTaskJson, company_ids: &[String]) -> MoveTaskJson {
        let Some((tick, ticked_at)) = self.find_tick(company_ids.iter().chain([&task.id])) else {
            return task;
        };

        let is_tick_outdated = self.is_outdated(ticked_at);
        let state = match (task.state, tick) {
            (State::Follows | State::Sent, _) => task.state,
            (State::Draft | State::Outdated, _) if is_tick_outdated => task.state,
            (_, MoveTick::Told) if is_tick_outdated => State::Outdated,
            (_, MoveTick::Told) => State::Told,
            (_, MoveTick::Skipped) => State::Skipped,
        };
        MoveTaskJson { state, ..task }
    }

    /// Finds the tick, with its time, of the first of these task ids that has one.
    fn find_tick<'i>(
        &self,
        ids: impl IntoIterator<Item = &'i String>,
    ) -> Option<(MoveTick, Timestamp)> {
        let ticks = &self.plan?.ticks;
        ids.into_iter()
            .find_map(|id| ticks.get(&short_digest(id.as_bytes())))
            .copied()
    }

    /// Whether the move was changed or cancelled after somebody was notified.
    fn is_outdated(&self, notified_at: Timestamp) -> bool {
        self.plan.is_some_and(|plan| notified_at < plan.revised)
    }

    fn is_cancelled(&self) -> bool {
        self.plan
            .is_some_and(|plan| plan.progress == MoveProgress::Cancelled)
    }
}

/// Whether a request is a rectification that covers the address and was not withdrawn.
fn corrects_address(request: &RequestJson) -> bool {
    let covers_address = |path: &String| path == ME || matches_query(path, ADDRESS_PATH);
    request.right == RightWord::Rectify
        && request.state != RequestState::Withdrawn
        && request.paths.iter().any(covers_address)
}

/// Whether the new address reaches a grant's holder. `planned_day` is set before the move, and
/// `moved_at` after it.
fn task_state_for_grant(
    grant: &GrantView,
    planned_day: Option<Day>,
    moved_at: Option<Timestamp>,
) -> State {
    if let (Some(until), Some(planned_day)) = (grant.until, planned_day)
        && Day::from_timestamp(until) < planned_day
    {
        return State::Fixed;
    }

    match grant.mode {
        Mode::Follow | Mode::Reference if grant.state == GrantState::Suspended => State::Paused,
        Mode::Follow | Mode::Reference => State::Follows,
        _ if moved_at.is_some_and(|moved_at| grant.from >= moved_at) => State::Sent,
        _ => State::Fixed,
    }
}

/// How much of the new address one peer gets through its grants.
#[derive(Clone, Copy)]
struct AddressAccess {
    state: State,
    /// Whether any line of the new address reaches the peer automatically.
    follows: bool,
}

impl AddressAccess {
    /// Each line of the address counts with its best grant, and the worst line decides the state.
    /// Returns `None` if no grant covers any line.
    fn from_grants(
        grants: &[GrantView],
        address_paths: &[FieldPath],
        state_of: impl Fn(&GrantView) -> State,
    ) -> Option<Self> {
        const BEST_FIRST: [State; 4] = [State::Follows, State::Sent, State::Paused, State::Fixed];
        let rank = |state: &State| BEST_FIRST.iter().position(|other| other == state);

        let mut line_states = Vec::new();
        for path in address_paths {
            let covering = grants.iter().filter(|grant| grant_covers(grant, path));
            if let Some(best) = covering.map(&state_of).min_by_key(rank) {
                line_states.push(best);
            }
        }

        Some(Self {
            follows: line_states.contains(&State::Follows),
            state: line_states.into_iter().max_by_key(rank)?,
        })
    }
}

/// Whether a selector of the grant that is not revoked covers `path`.
fn grant_covers(grant: &GrantView, path: &FieldPath) -> bool {
    // A holder that gets another address is not concerned by a move.
    if grant
        .address
        .as_ref()
        .is_some_and(|record| *record != path.record.to_string())
    {
        return false;
    }
    if grant.address.is_some() {
        return true;
    }

    grant
        .selectors
        .iter()
        .any(|selector| selector.covers(path) && !grant.revoked_selectors.contains(selector))
}
