//! The random actions of people and companies in a run, whose results update the model.

mod address_change;
mod announcements;
mod checkout;
mod counter;
mod delivery_check;
mod devices;
mod domain_files;
mod downloads;
mod early_resume;
mod gifts;
mod local_network;
mod messages;
mod offers;
mod pipelined;
mod postal_addresses;
mod rare;
mod recipients;
mod relocation;
mod rights;
mod systems;
mod terms;

use std::{collections::BTreeSet, time::Duration};

use allod_imports_engine::page::ImportPage;
use allod_protocol::{
    exchanges::devices::MarkDevice,
    model::{
        limits::ACCEPT_WITHIN,
        path::{FieldPath, Path, RecordPath, Selector},
        purpose::Purpose,
        time::Timestamp,
        value::Value,
    },
    operations::view,
    peer::petname::{EVERYBODY, NOBODY},
    step::command::{
        self, AnyCommand, AnyOutput, AskDirection, AskState, Command, Consent, Direction,
        FieldView, GrantedView, ImportItem, Lending, Mode, NodeKind, Outcome, PairingStage,
        PeerState, RevokedView, WordsComparison,
    },
};

use crate::{
    invariant,
    model::{Acknowledged, GrantFacts, Model, Span},
    network::NodeId,
    node::BEGINNING_MS,
    rng::TestRng,
    scenario::{full_page, set, text_of},
    world::{CommandResult, PATIENCE, World, typed},
};

/// Fields that people keep, and lend one by one.
const FIELDS: [&str; 8] = [
    "contact/me/city",
    "contact/me/street",
    "contact/me/email",
    "contact/me/phone",
    "identity/me/name",
    "preference/me/size",
    "preference/me/since",
    "preference/me/photo",
];
/// Columns that people lend whole.
const COLUMNS: [&str; 3] = [
    "transaction/*/amount",
    "transaction/*/payee",
    "consumption/*/amount",
];
/// How many records of a kind a node has at most.
const RECORDS: u64 = 40;
/// A live read that succeeds this long after its grant was revoked is a fault.
const LIVE_READ_US: u64 = 60_000_000;
/// Allowance for the skew between correct clocks, plus the time that an answer takes.
const SLACK_US: u64 = 180_000_000;

/// An action, drawn according to its weight.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Action {
    Set,
    SetRecord,
    Import,
    Remove,
    Grant,
    GrantColumn,
    Revoke,
    RevokeField,
    Read,
    Ask,
    AnswerAsk,
    Pair,
    Forget,
}

impl Action {
    const WEIGHTS: [(Action, u64); 13] = [
        (Self::Set, 24),
        (Self::SetRecord, 16),
        (Self::Import, 2),
        (Self::Remove, 5),
        (Self::Grant, 12),
        (Self::GrantColumn, 4),
        (Self::Revoke, 8),
        (Self::RevokeField, 6),
        (Self::Read, 20),
        (Self::Ask, 4),
        (Self::AnswerAsk, 6),
        (Self::Pair, 4),
        (Self::Forget, 2),
    ];

    /// Draws a weighted random action.
    pub fn draw(rng: &mut TestRng) -> Self {
        let whole: u64 = Self::WEIGHTS.iter().map(|(_, weight)| weight).sum();
        let mut left = rng.below(whole);
        for (action, weight) in Self::WEIGHTS {
            if left < weight {
                return action;
            }
            left -= weight;
        }
        Self::Read
    }
}

/// The name of an action's random stream, the `n` in its chance of 1 in `n` per ordinary action,
/// and its function.
type SideAction = (&'static str, u64, fn(&mut Actors<'_>));

/// Actions with a random stream of their own, so that adding one leaves the other draws of a seed
/// as they are.
pub const SIDE_ACTIONS: &[SideAction] = &[
    ("rare", 6, |actors| actors.act_rarely()),
    ("about", 3, |actors| actors.assign_subjects()),
    ("gift", 8, |actors| actors.give_or_give_back()),
    ("telling", 3, announcements::act),
    ("rights", 8, rights::act),
    ("terms", 12, terms::act),
    ("moving", 20, address_change::act),
    ("counter", 8, counter::act),
    ("systems", 6, systems::act),
    ("downloading", 12, downloads::act),
    ("passing", 8, recipients::act),
    ("trading", 6, offers::act),
    ("devices", 8, devices::act),
    ("writing", 8, messages::act),
    ("vouching", 3, domain_files::act),
    ("addressing", 8, postal_addresses::act),
    ("resuming", 2, early_resume::act),
    ("relocating", 30, relocation::act),
    ("nearby", 12, local_network::act),
    ("ordering", 10, checkout::act),
];

/// The context in which actions run.
pub struct Actors<'a> {
    pub world: &'a mut World,
    pub model: &'a mut Model,
    pub rng: &'a mut TestRng,
    /// A counter that makes every written text unique.
    pub next_text: &'a mut u64,
    /// The factor by which leases and grants last longer than in a one-day run.
    pub pace: u32,
    /// How often a long job is cut off, out of a million.
    pub cut_off: u32,
}

/// A command's result and time span.
struct Done<T> {
    answer: Option<Outcome<T>>,
    span: Span,
}

impl Done<AnyOutput> {
    fn of<C: Command>(self) -> Done<C::Output> {
        Done {
            answer: self.answer.map(|outcome| outcome.map(typed)),
            span: self.span,
        }
    }
}

impl<T> Done<T> {
    fn acknowledged(&self) -> Acknowledged {
        if matches!(self.answer, Some(Ok(_))) {
            Acknowledged::Yes
        } else {
            Acknowledged::Perhaps
        }
    }
}

impl Actors<'_> {
    /// Runs one action on a random node.
    pub fn act(&mut self, action: Action) {
        let Some(actor) = self.someone() else { return };
        match action {
            Action::Set => self.set(actor),
            Action::SetRecord => self.set_record(actor),
            Action::Import => self.import(actor),
            Action::Remove => self.remove(actor),
            Action::Grant => self.grant(actor, false),
            Action::GrantColumn => self.grant(actor, true),
            Action::Revoke => self.revoke(actor),
            Action::RevokeField => self.revoke_field(actor),
            Action::Read => self.read(actor),
            Action::Ask => self.ask(actor),
            Action::AnswerAsk => self.answer_ask(actor),
            Action::Pair => self.pair_strangers(actor),
            Action::Forget => self.forget(actor),
        }
    }

    fn someone(&mut self) -> Option<NodeId> {
        let running: Vec<NodeId> = self
            .world
            .nodes
            .iter()
            .filter(|node| node.engine.is_some())
            .map(|node| node.id)
            .collect();
        self.rng.pick(&running).copied()
    }

    /// Starts a long job, during which the node may lose power.
    fn long_job<C: Command>(
        &mut self,
        kind: &'static str,
        node: NodeId,
        command: C,
    ) -> Done<C::Output> {
        if !self.rng.happens(self.cut_off) {
            return self.command(node, command);
        }

        let boundaries = self.rng.below(12);
        self.world.crash_after(node, boundaries);
        let done = self.command(node, command);
        self.world.run_for(Duration::from_millis(200));
        if !self.world.is_running(node) {
            self.world.note_fault(kind);
        }
        done
    }

    fn command<C: Command>(&mut self, node: NodeId, command: C) -> Done<C::Output> {
        let [done] = self.commands(node, [command.into_any()]);
        done.of::<C>()
    }

    /// Submits commands without waiting, so that a node may handle all of them in one commit.
    fn commands<const N: usize>(
        &mut self,
        node: NodeId,
        commands: [AnyCommand; N],
    ) -> [Done<AnyOutput>; N] {
        let begun_us = self.world.now_us;
        let given = commands.map(|command| {
            let is_read = matches!(command, AnyCommand::Get { .. });
            let patience = if matches!(
                command,
                AnyCommand::Accept { .. } | AnyCommand::FetchCard { .. }
            ) {
                ACCEPT_WITHIN
            } else {
                PATIENCE
            };
            (is_read, patience, self.world.submit_any(node, command))
        });

        let answers = given.map(|(is_read, patience, ticket)| {
            let answer = match self.world.wait_for_within(ticket, patience) {
                CommandResult::Answer(outcome) => Some(outcome),
                CommandResult::NodeStopped => None,
                CommandResult::Nothing => panic!(
                    "{} did not answer within {patience:?}",
                    self.world.name(node)
                ),
            };

            if is_read && let Some(Ok((output, _))) = &answer {
                let output: &dyn std::any::Any = &**output;
                self.model.record_reads(
                    node,
                    output
                        .downcast_ref::<Vec<FieldView>>()
                        .expect("a read returns fields"),
                );
            }
            answer
        });

        let span = Span {
            begun_us,
            done_us: self.world.now_us,
        };
        answers.map(|answer| Done { answer, span })
    }

    fn say(&mut self, words: impl FnOnce(&World) -> String) {
        if self.world.trace.is_read() {
            let words = words(self.world);
            self.world
                .trace
                .log(self.world.now_us, || format!("* {words}"));
        }
    }

    fn text(&mut self) -> String {
        *self.next_text += 1;
        let long = if self.rng.below(40) == 0 {
            self.rng.between(2_000, 60_000)
        } else {
            self.rng.between(0, 30)
        };
        format!(
            "text {} {}",
            *self.next_text,
            "x".repeat(usize::try_from(long).expect("a short text"))
        )
    }

    fn selectors(&mut self, columns: bool) -> Vec<Selector> {
        let from: &[&str] = if columns { &COLUMNS } else { &FIELDS };
        let mut chosen: Vec<&str> = Vec::new();
        for _ in 0..self.rng.between(1, 3) {
            if let Some(one) = self.rng.pick(from)
                && !chosen.contains(one)
            {
                chosen.push(one);
            }
        }

        chosen
            .into_iter()
            .map(|selector| selector.parse().expect("a selector"))
            .collect()
    }

    /// Keeps the selectors under which something can be lent now.
    fn there(&self, owner: NodeId, mut selectors: Vec<Selector>) -> Vec<Selector> {
        selectors.retain(|selector| match selector {
            Selector::Field(path) => self.world.stored_value(owner, path).is_some(),
            Selector::Column { .. } => true,
        });
        selectors
    }

    /// A random peer of a node, with its petname.
    fn peer(&mut self, node: NodeId) -> Option<(NodeId, String)> {
        let known = self.world.known_peers(node);
        let known = self.rng.pick(&known)?;
        Some((
            self.world.named(&known.calls_itself)?,
            known.petname.clone(),
        ))
    }

    /// All grants that a node ever made to the peer of this name.
    fn given_to(&self, owner: NodeId, petname: &str) -> Vec<GrantFacts> {
        let known = self
            .world
            .known_peers(owner)
            .into_iter()
            .find(|known| known.petname == petname);
        let Some(tag) = known.map(|known| known.tag) else {
            return Vec::new();
        };

        self.model
            .grants
            .values()
            .filter(|facts| (facts.owner, facts.tag) == (owner, tag))
            .cloned()
            .collect()
    }

    // Records.

    fn write(&mut self, node: NodeId, path: &str) {
        let text = self.text();
        let wall = self.world.wall_clock(node);
        self.say(|world| format!("{} writes {path}", world.name(node)));
        let done = self.command(node, set(path, &text));
        let path: FieldPath = path.parse().expect("a field path");
        self.model.record_write(
            self.world,
            node,
            &path,
            &text,
            done.span,
            wall,
            done.acknowledged(),
        );

        if let Some(Ok((_, told))) = &done.answer {
            self.check_copies(node, &path, told, Some(&text));
        }
    }

    fn set(&mut self, node: NodeId) {
        if let Some(path) = self.rng.pick(&FIELDS) {
            self.write(node, path);
        }
    }

    fn set_record(&mut self, node: NodeId) {
        let record = self.rng.below(RECORDS);
        if let Some(column) = self.rng.pick(&COLUMNS) {
            self.write(node, &column.replace('*', &format!("r{record}")));
        }
    }

    /// A company says whom some of its records are about.
    pub fn assign_subjects(&mut self) {
        let companies = self
            .world
            .nodes
            .iter()
            .filter(|node| node.engine.is_some() && node.kind == NodeKind::Company);
        let companies: Vec<NodeId> = companies.map(|node| node.id).collect();
        let Some(company) = self.rng.pick(&companies).copied() else {
            return;
        };

        let present = self
            .model
            .present(company)
            .filter(|(_, present)| present.is_some());
        let there: BTreeSet<RecordPath> = present.map(|(path, _)| path.record.clone()).collect();
        let there: Vec<RecordPath> = there.into_iter().collect();
        let records: BTreeSet<RecordPath> = (0..self.rng.between(1, 12))
            .filter_map(|_| self.rng.pick(&there).cloned())
            .collect();
        let peer = self.peer(company).map(|(_, petname)| petname);
        let whom = match (self.rng.below(8), peer) {
            (0, _) => NOBODY.to_owned(),
            (1, _) | (_, None) => EVERYBODY.to_owned(),
            (_, Some(peer)) => peer,
        };

        self.say(|world| {
            format!(
                "{} says that {} records are about {whom}",
                world.name(company),
                records.len()
            )
        });
        let about = records
            .iter()
            .map(|record| (record.clone(), self.world.id_of(company, &whom)))
            .collect();

        let done = self.command(
            company,
            command::Set {
                items: Vec::new(),
                about,
            },
        );
        for record in &records {
            self.model
                .abouts
                .observe(self.world, company, record, done.span);
        }
    }

    fn import(&mut self, node: NodeId) {
        let count = self.rng.between(2, RECORDS);
        let wall = self.world.wall_clock(node);
        let mut wrote = Vec::new();
        let items: Vec<ImportItem> = (0..count)
            .map(|record| {
                let text = self.text();
                let path: FieldPath = format!("transaction/r{record}/amount")
                    .parse()
                    .expect("a field path");
                wrote.push((path.clone(), text.clone()));
                let about = self.world.about(node, &path.record);
                ImportItem {
                    about,
                    ..ImportItem::new(path.record, vec![(path.field, Value::text(text))])
                }
            })
            .collect();
        self.say(|world| format!("{} imports {count} records", world.name(node)));

        // Some imports lack consent, so values that others hold stay unchanged.
        let consent = if count.is_multiple_of(3) {
            Consent::Missing
        } else {
            Consent::Given
        };
        let source = "bank.csv".to_owned();
        let command = allod_imports_engine::commands::Import {
            page: ImportPage {
                items,
                source,
                consent,
                ..ImportPage::default()
            },
        };
        let done = self.long_job("import cut off", node, command);

        let held_back: Vec<FieldPath> = match &done.answer {
            Some(Ok((view, _))) => view
                .held_back
                .iter()
                .map(|held| held.path.clone())
                .collect(),
            _ => Vec::new(),
        };
        assert!(
            consent == Consent::Missing || held_back.is_empty(),
            "a yes is not enough: {held_back:?}"
        );

        for (path, text) in wrote
            .into_iter()
            .filter(|(path, _)| !held_back.contains(path))
        {
            self.model.record_write(
                self.world,
                node,
                &path,
                &text,
                done.span,
                wall,
                done.acknowledged(),
            );
        }
    }

    fn remove(&mut self, node: NodeId) {
        let there: Vec<FieldPath> = self
            .model
            .present(node)
            .filter(|(_, present)| present.is_some())
            .map(|(path, _)| path.clone())
            .collect();
        let Some(path) = self.rng.pick(&there).cloned() else {
            return;
        };

        let whole = self.rng.below(3) == 0;
        self.say(|world| {
            format!(
                "{} removes {}",
                world.name(node),
                if whole {
                    path.record.to_string()
                } else {
                    path.to_string()
                }
            )
        });

        let command = if whole {
            Path::Record(path.record.clone())
        } else {
            Path::Field(path.clone())
        };
        let done = self.long_job(
            "removal and rotation cut off",
            node,
            command::Remove { path: command },
        );

        for other in there
            .iter()
            .filter(|other| **other == path || (whole && other.record == path.record))
        {
            self.model
                .record_removal(self.world, node, other, done.acknowledged());
            if let Some(Ok((_, told))) = &done.answer {
                self.check_copies(node, other, told, None);
            }
        }
    }

    // Lending.

    fn grant(&mut self, owner: NodeId, columns: bool) {
        let Some((peer, petname)) = self.peer(owner) else {
            return;
        };

        let selectors = self.selectors(columns);
        let selectors = self.there(owner, selectors);
        let mode = match self.rng.below(6) {
            0 => Mode::Once,
            1 => Mode::Reference,
            _ => Mode::Follow,
        };
        let until = (self.rng.below(4) == 0).then(|| {
            self.world
                .wall_clock(owner)
                .after(self.pace * Duration::from_secs(self.rng.between(30, 20_000)))
        });
        let lease = (mode.is_leased() && self.rng.below(2) == 0)
            .then(|| self.pace * Duration::from_secs(self.rng.between(120, 20_000)));

        self.say(|world| {
            format!(
                "{} lends {} to {} as {}",
                world.name(owner),
                named(&selectors),
                world.name(peer),
                mode.as_str()
            )
        });

        let lending = Lending {
            peer: petname.into(),
            selectors,
            purpose: purpose(),
            until,
            mode,
            terms: None,
        };
        let command = command::Grant {
            lending,
            lease,
            address: None,
        };
        let done = if columns {
            self.long_job("lending of a column cut off", owner, command)
        } else {
            self.command(owner, command)
        };
        self.gave(owner, &done);
    }

    fn gave(&mut self, owner: NodeId, done: &Done<GrantedView>) {
        self.model.observe_grants(self.world, owner, done.span);
        if let Some(Ok((view, _))) = &done.answer {
            let known = self
                .model
                .grants
                .keys()
                .any(|id| id.to_string() == view.grant);
            assert!(
                known || self.model.is_tampered(owner),
                "I5: {} was acknowledged and is not there",
                view.grant
            );
        }
    }

    fn revoke(&mut self, owner: NodeId) {
        let given = self.world.stored_grants(owner, Direction::Given);
        let active: Vec<_> = given.iter().filter(|grant| grant.ended.is_none()).collect();
        let Some(grant) = self.rng.pick(&active) else {
            return;
        };

        let id = grant.id;
        self.say(|world| format!("{} takes back {id}", world.name(owner)));
        let done = self.command(
            owner,
            command::RevokeGrant {
                grant: id.to_full_string(),
            },
        );
        self.took_back(owner, &done);
        if matches!(done.answer, Some(Ok(_))) && !self.model.is_tampered(owner) {
            let stands = self.model.grants[&id].taken.iter().all(Option::is_some);
            assert!(
                stands,
                "I2: the revocation of {id} was acknowledged and does not stand"
            );
        }
    }

    fn took_back(&mut self, owner: NodeId, done: &Done<RevokedView>) {
        self.model.observe_grants(self.world, owner, done.span);
        if let Some(Ok((view, told))) = &done.answer {
            self.check_taken_back(owner, view, told);
            self.check_said_beside(owner, view, done.span);
            self.note_handed_over(owner, view);
        }
    }

    fn revoke_field(&mut self, owner: NodeId) {
        let Some((peer, petname)) = self.peer(owner) else {
            return;
        };

        let columns = self.rng.below(4) == 0;
        let selectors = self.selectors(columns);
        self.say(|world| {
            format!(
                "{} takes back {} from {}",
                world.name(owner),
                named(&selectors),
                world.name(peer)
            )
        });

        let done = self.command(
            owner,
            command::RevokePeer {
                peer: petname.into(),
                selectors,
            },
        );
        self.took_back(owner, &done);
    }

    fn ask(&mut self, company: NodeId) {
        let Some((peer, petname)) = self.peer(company) else {
            return;
        };

        let selectors = self.selectors(false);
        self.say(|world| {
            format!(
                "{} asks {} for {}",
                world.name(company),
                world.name(peer),
                named(&selectors)
            )
        });

        let lending = Lending {
            peer: petname.into(),
            selectors,
            purpose: purpose(),
            until: None,
            mode: Mode::Follow,
            terms: None,
        };

        self.command(
            company,
            command::Ask {
                lending,
                optional: Vec::new(),
                reason: None,
                benefit: None,
                lease: None,
            },
        );
    }

    fn answer_ask(&mut self, person: NodeId) {
        let done = self.command(
            person,
            view::ListAsks {
                direction: Some(AskDirection::In),
                only_open: false,
                page: full_page(),
            },
        );

        let Some(Ok((asks, _))) = done.answer else {
            return;
        };

        let open: Vec<_> = asks
            .items
            .into_iter()
            .filter(|ask| ask.state == AskState::Open)
            .collect();
        let Some(ask) = self.rng.pick(&open).cloned() else {
            return;
        };

        self.say(|world| format!("{} answers the ask {}", world.name(person), ask.ask));
        if self.rng.below(3) == 0 {
            let reason = (self.rng.below(2) == 0).then(|| "not this year".to_owned());
            self.command(
                person,
                command::DeclineAsk {
                    ask: ask.ask,
                    reason,
                },
            );
            return;
        }

        let asked: Vec<Selector> = ask
            .selectors
            .into_iter()
            .map(|(selector, _)| selector)
            .collect();
        let mut only = Vec::new();
        if self.rng.below(2) == 0 {
            // The whole answer is refused if one field does not exist.
            for selector in self.there(person, asked.clone()) {
                if self.rng.below(2) == 0 {
                    only.push(selector);
                }
            }
        }

        let until = (self.rng.below(3) == 0).then(|| {
            self.world
                .wall_clock(person)
                .after(self.pace * Duration::from_secs(self.rng.between(30, 20_000)))
        });
        let answer = command::AnswerAsk {
            ask: ask.ask.clone(),
            only: only.clone(),
            until,
            mode: None,
            lease: None,
            terms: None,
            address: None,
        };
        let done = self.command(person, answer);
        self.gave(person, &done);
        let Some(Ok((given, _))) = done.answer else {
            return;
        };
        if self.model.is_tampered(person) {
            return;
        }

        let all = asked.len();
        let lent = if only.is_empty() { asked } else { only };
        let state = if lent.len() < all {
            AskState::Partly
        } else {
            AskState::Granted
        };
        assert_eq!(
            (given.selectors, given.until),
            (lent, until.or(ask.until)),
            "{} is answered otherwise",
            ask.ask
        );

        let shown = self
            .command(
                person,
                view::AskDetail {
                    ask: ask.ask.clone(),
                },
            )
            .answer;

        if let Some(Ok(((shown, _), _))) = shown {
            assert_eq!(
                (shown.state, shown.grant),
                (state, Some(given.grant)),
                "{} ended otherwise",
                ask.ask
            );
        }
    }

    // Reading.

    fn read(&mut self, reader: NodeId) {
        let held = self.world.stored_grants(reader, Direction::Held);
        let Some(grant) = self.rng.pick(&held).cloned() else {
            return;
        };
        let Some(facts) = self.model.grants.get(&grant.id).cloned() else {
            return;
        };

        let Some(petname) = self
            .world
            .known_peer_by_tag(reader, &facts.tag)
            .map(|known| known.petname)
        else {
            return;
        };
        let Some(lent) = self.rng.pick(&grant.selectors) else {
            return;
        };

        let (path, of) = match lent.selector.clone() {
            Selector::Field(path) => (path.to_string(), path),
            Selector::Column { kind, field } => {
                let from = Some(petname.clone());
                let list = command::List {
                    kind: Some(kind.clone()),
                    record: None,
                    from,
                    page: full_page(),
                };
                let Some(Ok((listing, _))) = self.command(reader, list).answer else {
                    return;
                };
                let Some(record) = self.rng.pick(&listing.items).map(|item| item.id.clone()) else {
                    return;
                };

                let pseudonym = record.split('/').nth(1).unwrap_or_default().to_owned();
                invariant::check_commits(self.world, self.model);
                let Some(known) = self.model.pseudonyms.get(&(reader, pseudonym)) else {
                    return;
                };
                (format!("{record}/{field}"), known.field(field))
            }
        };

        self.say(|world| {
            format!(
                "{} reads {of} of {}",
                world.name(reader),
                world.name(facts.owner)
            )
        });
        let get = command::Get::new(vec![path.parse().expect("a path")], Some(petname.clone()));
        let done = self.command(reader, get);

        if let Some(Ok((fields, _))) = &done.answer {
            // A chosen offer lends once its terms are accepted, which may have been since the last
            // action.
            self.model.observe_choices(self.world);
            self.check_read((reader, facts.owner), &petname, &of, &fields[0], done.span);
        }
    }

    /// Checks that the owner wrote the value, and that the named grant allowed this read, within
    /// its lease.
    fn check_read(
        &self,
        (reader, owner): (NodeId, NodeId),
        petname: &str,
        path: &FieldPath,
        read: &FieldView,
        span: Span,
    ) {
        if [reader, owner]
            .iter()
            .any(|node| self.model.is_tampered(*node))
        {
            return;
        }

        let name = self.world.name(reader);
        let text = text_of(&read.value);
        if path.field.is_id() {
            assert_eq!(
                text,
                path.record.id.as_str(),
                "I5: {name} reads another id than the record's own"
            );
            return;
        }

        let source = self.model.source_of_text(owner, path, &text);
        let versions = self.model.history(owner, &source);
        let mut known = versions.iter().chain(self.model.lost(owner, &source));
        let Some(known) = known.find(|one| one.text == text) else {
            panic!(
                "I5: {name} reads version {} of {path}, which its owner never wrote",
                read.version
            );
        };

        let between = |facts: &&GrantFacts| facts.owner == owner && facts.peer == reader;
        let named = |facts: &&GrantFacts| {
            read.grant
                .as_ref()
                .is_some_and(|grant| facts.id.to_string() == *grant)
        };
        let Some(facts) = self.model.grants.values().filter(between).find(named) else {
            panic!(
                "I3: {name} reads {path} under {:?}, which is no grant between the two",
                read.grant
            );
        };

        let right_time = [reader, owner]
            .iter()
            .all(|node| self.model.had_the_right_time(*node));
        let still = match facts.mode {
            Mode::Follow | Mode::Once => {
                let lease_us = facts.lease_us.expect("every copy has a lease");
                right_time.then_some(lease_us + SLACK_US)
            }
            Mode::Reference => Some(LIVE_READ_US),
            Mode::Give => panic!("{name} reads the gift {path} as a loan"),
        };

        let covers = facts
            .selectors
            .iter()
            .zip(&facts.taken)
            .filter(|(selector, _)| selector.covers(path));
        let lent = covers
            .map(|(_, taken)| *taken)
            .any(|taken| match (taken, still) {
                (Some(taken), Some(still)) => span.begun_us <= taken.done_us.saturating_add(still),
                _ => true,
            });
        assert!(
            lent,
            "I1: {name} reads {path} under {}, from which it was taken back long ago",
            facts.id
        );

        let put_back = [reader, owner]
            .iter()
            .any(|node| self.model.restored_us.contains_key(node));
        if self.model.had_the_right_time(reader) {
            // The reader's clock showed at least this time when it checked the grant.
            let begun = Timestamp::from_millis(BEGINNING_MS + span.begun_us / 1_000);
            let in_time = facts.not_after.is_none_or(|end| begun < end);
            assert!(
                in_time,
                "I1: {name} reads {path} after the end of {}",
                facts.id
            );

            if let Some(lease_us) = facts.lease_us
                && !put_back
            {
                // Heads never go back, so the one that it relied on is no newer than this.
                let heard = self.world.last_head_time(reader, petname);
                let in_time = heard
                    .is_some_and(|heard| begun <= heard.after(Duration::from_micros(lease_us)));
                assert!(
                    in_time,
                    "I1: {name} reads {path} when the lease of {} is over",
                    facts.id
                );
            }
        }

        if facts.mode == Mode::Reference && !put_back {
            // A live read returns the value at the time of the answer, which is after the request.
            let replaced = versions
                .iter()
                .any(|one| one.version > known.version && one.done_us < span.begun_us);
            let removed = known
                .removed_us
                .is_some_and(|removed| removed < span.begun_us);
            assert!(
                !replaced && !removed,
                "I1: {name} reads {path} live, as it was before"
            );
        }
    }

    // Pairing.

    /// Pairs two nodes that never met, or whose relationship is closed. Meeting again creates a new
    /// relationship.
    fn pair_strangers(&mut self, node: NodeId) {
        let strangers: Vec<NodeId> = self
            .world
            .nodes
            .iter()
            .filter(|other| other.id != node && other.engine.is_some())
            .map(|other| other.id)
            .filter(|other| self.are_apart(node, *other) && self.are_apart(*other, node))
            .collect();
        if let Some(other) = self.rng.pick(&strangers).copied() {
            self.pair(node, other);
        }
    }

    /// Whether a node has no relationship with another, or only a closed or pending one.
    fn are_apart(&self, node: NodeId, other: NodeId) -> bool {
        let known = self.world.known_peer(node, other);
        known.is_none_or(|known| matches!(known.state, PeerState::Closed | PeerState::Pending))
    }

    /// Tries to pair two nodes.
    pub fn pair(&mut self, one: NodeId, other: NodeId) {
        self.pair_as(one, other, false);
    }

    fn pair_as(&mut self, one: NodeId, other: NodeId, are_devices: bool) {
        let reachable = |node: NodeId, world: &World| !world.nodes[node.0].addresses().is_empty();
        let (inviter, scanner) = if reachable(one, self.world) {
            (one, other)
        } else {
            (other, one)
        };
        self.say(|world| format!("{} pairs with {}", world.name(inviter), world.name(scanner)));
        let done = self.command(inviter, command::Invite::new(Duration::from_secs(120)));
        let Some(Ok(((invited, text, _), _))) = done.answer else {
            return;
        };

        let done = self.command(
            scanner,
            command::Accept {
                text,
                petname: None,
            },
        );
        let Some(Ok((view, _))) = done.answer else {
            return;
        };
        if view.stage != PairingStage::Comparing {
            return;
        }

        for (node, id, peer) in [(inviter, invited, scanner), (scanner, view.id, inviter)] {
            let mark = self
                .world
                .known_peer(node, peer)
                .map(|known| MarkDevice(known.petname));
            if are_devices
                && !mark.is_some_and(|mark| matches!(self.command(node, mark).answer, Some(Ok(_))))
            {
                return;
            }

            self.command(
                node,
                command::Confirm {
                    id,
                    words: WordsComparison::Same,
                },
            );
        }
    }

    fn forget(&mut self, node: NodeId) {
        let Some((peer, petname)) = self.peer(node) else {
            return;
        };
        self.say(|world| format!("{} forgets {}", world.name(node), world.name(peer)));
        let done = self.long_job(
            "forgetting cut off",
            node,
            command::Forget {
                peer: petname.into(),
            },
        );
        self.model.observe_grants(self.world, node, done.span);
    }
}

fn named(selectors: &[Selector]) -> String {
    selectors
        .iter()
        .map(ToString::to_string)
        .collect::<Vec<_>>()
        .join(", ")
}

pub(crate) fn purpose() -> Purpose {
    Purpose::parse("DeliveryOfGoods").expect("a known purpose")
}
