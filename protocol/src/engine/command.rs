//! Runs each command as one step, and replies after the commit.

mod choosing;
mod giving;
mod logins;
mod pairing;
mod people;
mod reads;
mod records;
mod revoking;

use super::{Live, waits::Telling};
use crate::{
    exchanges::rekey,
    model::{
        audit::Actor,
        id::RelationshipId,
        path::{Path, Selector},
        purpose::Purpose,
        refusal::Refusal,
        time::Timestamp,
    },
    operations::{restore, revision, view},
    peer::{
        case::Case,
        incarnation, log, naming,
        relationship::{Freeze, Relationship},
    },
    record,
    sharing::{
        agent,
        agreement::is_built_in,
        ask::{self, Ask},
        audit, delivery, gift, give_back,
        grant::{Grant, Terms},
        grant_history,
        lending::{give, split},
        reading,
        staff::Login,
        suspended,
        terms::{AgreementId, choice::agreement_for},
    },
    step::{
        command::{
            self, AnyCommand, AnyOutput, Command, FieldView, GrantView, GrantedView, Hindrance,
            ImportPage, Lending, Listing, Mode, NodeKind, PeerState, PeerView, Ticket,
        },
        store::StoreResult,
        task::AnyTask,
        tx::{StepResult, Tx},
    },
    wire::body::AskEnd,
};

/// Whether this command is refused on a full disk. A task is refused only if it turns out to write.
fn needs_room(command: &AnyCommand) -> bool {
    matches!(
        command,
        AnyCommand::Set { .. }
            | AnyCommand::Import {
                page: ImportPage { dry_run: false, .. }
            }
            | AnyCommand::UndoImport { .. }
            | AnyCommand::Invite { .. }
            | AnyCommand::AddCode { .. }
            | AnyCommand::Accept { .. }
            | AnyCommand::Ask { .. }
            | AnyCommand::AnswerAsk { .. }
            | AnyCommand::Grant { .. }
            | AnyCommand::Give { .. }
            | AnyCommand::ChooseOffer { .. }
            | AnyCommand::TakeChoice { .. }
            | AnyCommand::Resume { .. }
            | AnyCommand::Rename { .. }
    )
}

impl Live {
    /// Runs a command, and counts a new revision of a person's home if the command changed it.
    pub(super) fn counted_command(
        &mut self,
        tx: &mut Tx<'_>,
        ticket: Ticket,
        command: AnyCommand,
    ) -> StepResult<()> {
        let is_removal = revision::is_removal(&command);
        self.command(tx, ticket, command)?;
        if self.settings.kind == NodeKind::Person {
            revision::Revision::count(tx, is_removal)?;
        }
        Ok(())
    }

    /// Runs a command. An arm either yields the output, which is replied at once, or returns after
    /// arranging a reply of its own.
    pub(super) fn command(
        &mut self,
        tx: &mut Tx<'_>,
        ticket: Ticket,
        command: AnyCommand,
    ) -> StepResult<()> {
        if self.is_disk_full && needs_room(&command) {
            return Err(Refusal::DiskFull {}.into());
        }
        if self.settings.kind == NodeKind::Vendor {
            tx.audit.actor.get_or_insert_with(Actor::default);
        }

        let output = match command {
            AnyCommand::By(actor, command) => return self.run_as(tx, ticket, actor, *command),
            AnyCommand::Riding(rider, command) => {
                let written_before = tx.written();
                self.command(tx, ticket, *command)?;
                if tx.written() != written_before {
                    rider.write(tx)?;
                }
                return Ok(());
            }
            AnyCommand::ReadAudit { customer, by, page } => {
                self.read_audit(tx, customer.as_deref(), by.as_deref(), &page)?
            }
            AnyCommand::Task(task) => return self.task(tx, ticket, task),
            AnyCommand::WithAnswers(answers, command) => {
                record::answers::fix(tx, answers)?;
                return self.command(tx, ticket, *command);
            }
            AnyCommand::Noting(changed, command) => {
                tx.changed_names = Some(changed);
                return self.command(tx, ticket, *command);
            }
            // Only a `Host` runs assistants, and it handles these commands itself.
            AnyCommand::AddAgent { .. } | AnyCommand::AsAgent(..) => {
                return Err(Refusal::TooManyAgents { most: 0 }.into());
            }
            AnyCommand::LimitsReached {} => {
                command::LimitsReached::output(self.limits_reached(tx)?)
            }
            AnyCommand::Status {} => return Ok(self.status(tx, ticket)?),
            AnyCommand::Set { items, about } => return self.set(tx, ticket, &items, about),
            AnyCommand::Import { page } => command::Import::output(self.import(tx, page)?),
            AnyCommand::UndoImport {
                import,
                consent,
                after,
            } => command::UndoImport::output(self.undo_import(tx, &import, consent, after)?),
            AnyCommand::Get {
                paths, from: None, ..
            } => command::Get::output(own_fields(tx, &paths)?),
            AnyCommand::Get {
                paths,
                from: Some(peer),
                why,
            } => return self.get_in_time(tx, ticket, paths, peer, why),
            AnyCommand::List {
                kind,
                record,
                from,
                page,
            } => {
                let query = command::List {
                    kind,
                    record,
                    from,
                    page,
                };
                self.list_records(tx, query)?
            }
            AnyCommand::Remove { path } => return self.remove(tx, ticket, &path),
            AnyCommand::Invite {
                lifetime,
                account,
                customer,
                ask,
            } => {
                let invite = command::Invite {
                    lifetime,
                    account,
                    customer,
                    ask,
                };
                self.invite(tx, invite)?
            }
            AnyCommand::AddCode { ask, at, app } => {
                command::AddCode::output(self.add_code(tx, ask, at, app)?)
            }
            AnyCommand::Codes {} => command::Codes::output(self.codes(tx)?),
            AnyCommand::Accept { text, petname } => return self.accept(tx, ticket, &text, petname),
            AnyCommand::Moved { text, peer } => return self.search(tx, ticket, &text, &peer),
            AnyCommand::Pairing { id } => command::Pairing::output(self.pairings.look(tx, id)?),
            AnyCommand::AwaitPairing { id, seen } => {
                return self.pairings.watch(tx, id, seen, ticket);
            }
            AnyCommand::Confirm { id, words } => return self.confirm(tx, ticket, id, words),
            AnyCommand::Invitations {} => {
                command::Invitations::output(self.pairings.invitations(tx)?)
            }
            AnyCommand::CancelInvitations {} => {
                self.pairings.cancel_all(tx)?;
                command::CancelInvitations::output(self.pairings.invitations(tx)?)
            }
            AnyCommand::Peers {} => {
                let mut peers = self.peer_views(tx, &Relationship::all(tx)?)?;
                peers.sort_by(|one, other| one.peer.cmp(&other.peer));
                command::Peers::output(peers)
            }
            AnyCommand::SomePeers { after, limit } => {
                let page = view::page_of_peers(tx, after, limit)?;
                command::SomePeers::output(self.peer_views(tx, &page)?)
            }
            AnyCommand::Peer { name } => {
                let relationship = Relationship::named(tx, &name)?;
                command::Peer::output(self.peer_view(tx, &relationship)?)
            }
            AnyCommand::Rename { old, new } => {
                naming::rename(tx, &old, &new)?;
                command::Rename::output(())
            }
            AnyCommand::Sync { peer } => command::Sync::output(self.sync_now(tx, peer.as_deref())?),
            AnyCommand::Forget { peer } => return self.forget(tx, ticket, &peer),
            AnyCommand::Resume { peer } => command::Resume::output(self.resume(tx, &peer)?),
            AnyCommand::AcceptBackup { peer } => {
                restore::claim::accept(tx, &mut Relationship::named(tx, &peer)?)?;
                self.sync_now(tx, Some(&peer))?;
                command::AcceptBackup::output(())
            }
            AnyCommand::Ask {
                lending,
                optional,
                reason,
                benefit,
            } => {
                let request = command::Ask {
                    lending,
                    optional,
                    reason,
                    benefit,
                };
                return self.send_ask(tx, ticket, request);
            }
            AnyCommand::WithdrawAsk { ask } => {
                let mut ask = ask::open_of_ours(tx, &ask)?;
                return self.end_ask(tx, ticket, &mut ask, AskEnd::Withdrawn, None);
            }
            AnyCommand::AnswerAsk {
                ask,
                only,
                until,
                mode,
                terms,
            } => {
                let answer = command::AnswerAsk {
                    ask,
                    only,
                    until,
                    mode,
                    terms,
                };
                return self.answer_ask(tx, ticket, answer);
            }
            AnyCommand::DeclineAsk { ask, reason } => {
                let mut ask = ask::open_to_us(tx, &ask)?;
                return self.end_ask(tx, ticket, &mut ask, AskEnd::Declined, reason.as_deref());
            }
            AnyCommand::Grant { lending, lease } => {
                return self.grant_without_ask(tx, ticket, command::Grant { lending, lease });
            }
            AnyCommand::Give {
                peer,
                items,
                purpose,
            } => {
                let deliveries = self.give_record(tx, &peer, &items, purpose)?;
                self.waits
                    .tell(tx, ticket, command::Give::output(()), deliveries);
                return Ok(());
            }
            AnyCommand::RevokeGrant { grant } => {
                let grant = Grant::named_among(tx, &grant, Grant::is_ours)?;
                return self.revoke_grant(tx, ticket, grant);
            }
            AnyCommand::RevokePeer { peer, selectors } => {
                return self.revoke_peer(tx, ticket, &peer, &selectors);
            }
            AnyCommand::GiveBack { grant } => return self.give_back(tx, ticket, &grant),
            AnyCommand::RemoveGift { grant, after } => {
                let held = give_back::held(tx, &grant)?;
                let (removed, next) = gift::remove(tx, &held, after.as_ref())?;
                let field_count = removed
                    .iter()
                    .map(|record| record.fields.len() as u64)
                    .sum();
                self.withdraw(tx, removed)?;
                command::RemoveGift::output((field_count, next))
            }
            AnyCommand::ReadPeople {
                people,
                purposes,
                usage,
            } => {
                let views = self.read_people(tx, &people, purposes.as_deref(), &usage)?;
                command::ReadPeople::output(views)
            }
            AnyCommand::ReportUse {
                peer,
                paths,
                purpose,
                reason,
            } => {
                let delivery = self.report_use(tx, &peer, &paths, &purpose, &reason)?;
                self.waits
                    .tell(tx, ticket, command::ReportUse::output(()), vec![delivery]);
                return Ok(());
            }
            AnyCommand::ChooseOffer {
                wish,
                offer,
                only,
                terms,
                shunned,
            } => {
                let choice = command::ChooseOffer {
                    wish,
                    offer,
                    only,
                    terms,
                    shunned,
                };
                return self.choose(tx, ticket, choice);
            }
            AnyCommand::TakeChoice { post } => {
                command::TakeChoice::output(self.take_choice(tx, &post)?)
            }
        };
        tx.reply(ticket, Ok(output));
        Ok(())
    }

    /// Runs a command in the name of an actor, whom the audit records.
    fn run_as(
        &mut self,
        tx: &mut Tx<'_>,
        ticket: Ticket,
        mut actor: Actor,
        command: AnyCommand,
    ) -> StepResult<()> {
        let Some(login_id) = actor.login_id() else {
            tx.audit.actor = Some(actor);
            return self.command(tx, ticket, command);
        };

        // The login is checked for each command, so a form that was opened before the login was
        // removed does nothing.
        let login = Login::working(tx, login_id)?;
        actor.name = login.name;
        tx.audit.actor = Some(actor);
        self.command_of_login(tx, ticket, login.role, command)
    }

    /// Lists a page of the audit, after storing the lines that are still in memory.
    fn read_audit(
        &mut self,
        tx: &mut Tx<'_>,
        customer: Option<&str>,
        by: Option<&str>,
        page: &command::Page,
    ) -> StepResult<AnyOutput> {
        // A refused step writes nothing, and would lose those lines. So the query is first
        // validated with an empty page.
        let empty_page = command::Page {
            limit: 0,
            ..page.clone()
        };
        audit::list(tx, customer, by, &empty_page)?;

        self.audit.write(tx)?;
        let lines = audit::list(tx, customer, by, page)?;
        Ok(command::ReadAudit::output(lines))
    }

    /// Lists our own records, or those that a peer lends to us.
    fn list_records(&self, tx: &Tx<'_>, query: command::List) -> StepResult<AnyOutput> {
        let command::List {
            kind,
            record,
            from,
            page,
        } = query;
        let listing = match (from, record) {
            (Some(peer), record) => {
                let relationship = Relationship::named(tx, &peer)?;
                let peer_time = self.sessions.time_at_least(relationship.id, tx.now.running);
                let record = record.as_ref();
                let kind = kind.as_ref().or(record.map(|record| &record.kind));
                reading::list(tx, &relationship, kind, record, None, peer_time, &page)?
            }
            (None, Some(record)) => Listing {
                items: vec![record::one(tx, &record)?],
                next: None,
            },
            (None, None) => record::list(tx, kind.as_ref(), &page)?,
        };
        Ok(command::List::output(listing))
    }

    fn peer_view(&self, tx: &Tx<'_>, relationship: &Relationship) -> StepResult<PeerView> {
        Ok(view::peer(tx, relationship, &self.sessions, &self.dialler)?)
    }

    fn peer_views(&self, tx: &Tx<'_>, relationships: &[Relationship]) -> StepResult<Vec<PeerView>> {
        relationships
            .iter()
            .map(|relationship| self.peer_view(tx, relationship))
            .collect()
    }

    /// Asks a peer for a grant, and replies with the ask's id.
    fn send_ask(
        &mut self,
        tx: &mut Tx<'_>,
        ticket: Ticket,
        request: command::Ask,
    ) -> StepResult<()> {
        let relationship = Relationship::paired(tx, &request.lending.peer)?;
        let (ask, sequence) = ask::ask(
            tx,
            &relationship,
            &request.lending,
            &request.optional,
            request.reason.as_deref(),
            request.benefit.as_deref(),
        )?;

        let output = command::Ask::output(ask.shown.to_string());
        let deliveries = vec![self.telling(&relationship, sequence)];
        self.waits.tell(tx, ticket, output, deliveries);
        Ok(())
    }

    /// Grants what a peer asked for, or the chosen part of it.
    fn answer_ask(
        &mut self,
        tx: &mut Tx<'_>,
        ticket: Ticket,
        answer: command::AnswerAsk,
    ) -> StepResult<()> {
        let ask = ask::open_to_us(tx, &answer.ask)?;
        let relationship = Relationship::load(tx, ask.relationship)?;
        let relationship = Relationship::paired(tx, &relationship.petname)?;
        if !ask.purpose.is_known() {
            let word = ask.purpose.to_string();
            let nearest = Purpose::parse(&word).err().unwrap_or_default().join(", ");
            return Err(Refusal::UnknownPurpose { word, nearest }.into());
        }

        let selectors = chosen(&ask, answer.only)?;
        let default_end = agent::default_end(tx, &relationship, &ask)?;
        let chosen_terms = answer.terms.as_deref();
        let agreement = agreement_for(tx, &relationship, &ask.purpose, Some(ask.id), chosen_terms)?;
        let terms = Terms {
            selectors,
            purpose: ask.purpose.clone(),
            mode: answer.mode.unwrap_or(ask.mode),
            until: answer.until.or(default_end),
            lease: None,
            ask: Some(ask.id),
            agreement: Some(agreement),
        };
        self.grant(tx, ticket, &relationship, terms)
    }

    fn grant_without_ask(
        &mut self,
        tx: &mut Tx<'_>,
        ticket: Ticket,
        request: command::Grant,
    ) -> StepResult<()> {
        let Lending {
            peer,
            selectors,
            purpose,
            until,
            mode,
            terms,
        } = request.lending;
        let relationship = Relationship::paired(tx, &peer)?;
        let agreement = agreement_for(tx, &relationship, &purpose, None, terms.as_deref())?;

        let terms = Terms {
            selectors,
            purpose,
            mode,
            until,
            lease: request.lease,
            ask: None,
            agreement: Some(agreement),
        };
        self.grant(tx, ticket, &relationship, terms)
    }

    /// Runs a task. The reply waits until each peer that it wrote to has received that, or has
    /// proved unreachable.
    fn task(&mut self, tx: &mut Tx<'_>, ticket: Ticket, task: Box<dyn AnyTask>) -> StepResult<()> {
        let may_write = !self.is_disk_full || task.may_use_reserve();
        let written_before = tx.written();
        let awaits_delivery = task.awaits_delivery();
        let output = task.run_boxed(tx)?;
        if !may_write && tx.written() != written_before {
            return Err(Refusal::DiskFull {}.into());
        }

        let removed = std::mem::take(&mut tx.removed);
        self.withdraw(tx, removed)?;
        let marked = std::mem::take(&mut tx.marked);
        self.wait_for_all(tx, &marked)?;
        self.cut_marked(tx, marked)?;

        let mut deliveries = Vec::new();
        for id in tx.take_touched() {
            let peer = Relationship::load(tx, id)?;
            if awaits_delivery {
                deliveries.push(self.telling_newest(tx, &peer)?);
            }
            self.wait_for(tx, &peer)?;
            tx.touch(id);
        }

        self.waits.tell(tx, ticket, output, deliveries);
        Ok(())
    }

    /// The pending delivery of our newest entry to a peer.
    pub(super) fn telling_newest(&self, tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Telling> {
        Ok(self.telling(peer, log::own(tx, peer)?.next - 1))
    }

    /// The pending delivery of an entry, for which a reply waits. It waits only for a peer that is
    /// within reach.
    pub(super) fn telling(&self, relationship: &Relationship, sequence: u64) -> Telling {
        let because = match relationship.frozen {
            // The peer holds other entries of ours at these sequences, and accepts no replacements.
            Some(Freeze::WeAreOlder) => Hindrance::OlderCopy,
            // Two nodes claim to be the peer. Only one of them receives the entry, and the other
            // may be the real one.
            Some(Freeze::Replaced | Freeze::Contested | Freeze::ContestedWhileRestored) => {
                Hindrance::Contested
            }
            _ if relationship.doubts.paused_until.is_some() => Hindrance::Paused,
            _ if relationship.is_paused_there() => Hindrance::PausedThere,
            _ => self.absence(relationship.id),
        };
        let sequence = (because == Hindrance::Unanswered).then_some(sequence);
        let posting = Self::posting(relationship, because);

        Telling {
            relationship: relationship.id,
            peer: relationship.petname.clone(),
            sequence,
            because,
            posting,
            recall: None,
        }
    }

    /// Why a peer whose relationship is in order has not acknowledged an entry.
    fn absence(&self, id: RelationshipId) -> Hindrance {
        if self.is_within_reach(id) {
            Hindrance::Unanswered
        } else if self.denials.are_repeated(id) {
            Hindrance::Unrecognised
        } else {
            Hindrance::Offline
        }
    }

    /// Syncs with one peer or with all, dialling those that are not connected.
    fn sync_now(&mut self, tx: &mut Tx<'_>, peer: Option<&str>) -> StepResult<Vec<PeerView>> {
        let relationships = Relationship::named_or_all(tx, peer)?;
        let mut peers = Vec::new();
        for relationship in relationships {
            match self.sessions.newest_mut(relationship.id) {
                Some(session) => session.wanted = true,
                None if !relationship.can_be_dialled() => {}
                None => self.dialler.hurry(relationship.id, tx.now.running),
            }
            peers.push(self.peer_view(tx, &relationship)?);
        }

        self.dial(tx)?;
        Ok(peers)
    }

    /// Resumes a peer's grants that were suspended by a restore, or because a `*` changed its
    /// meaning.
    fn resume(&mut self, tx: &mut Tx<'_>, peer: &str) -> StepResult<Vec<GrantView>> {
        let mut relationship = Relationship::named(tx, peer)?;
        let is_restored = relationship.state == PeerState::Restored;
        if is_restored && incarnation::waits(tx, &relationship)? {
            return Err(Refusal::NotHeardYet {
                peer: peer.to_owned(),
            }
            .into());
        }

        // Resuming our own grants does not also accept a peer that was restored too. That takes a
        // second command.
        let was_paused = !is_restored && restore::claim::lift(tx, &mut relationship)?;
        let mut resumed = if is_restored {
            restore::resume(tx, &mut relationship)?
        } else {
            Vec::new()
        };
        if was_paused {
            resumed = Grant::open_with(tx, relationship.id)?;
            resumed.retain(|grant| grant.is_lending(tx.wall()));
        }

        let suspended = suspended::resume(tx, relationship.id)?;
        if !is_restored && !was_paused && suspended.is_empty() {
            return Err(Refusal::NotSuspended {
                peer: peer.to_owned(),
            }
            .into());
        }
        if was_paused && relationship.state == PeerState::Closed {
            return Ok(Vec::new());
        }

        let relationship = Relationship::paired(tx, peer)?;
        self.give_owed(tx, &relationship)?;
        for terms in suspended {
            let (grant, _) = self.lend(tx, &relationship, terms)?;
            resumed.push(grant);
        }

        let mut views = Vec::new();
        for grant in resumed {
            views.extend(view::grant(tx, &grant)?);
        }
        if self.sessions.is_live(relationship.id) {
            self.cut_all(tx, &relationship)?;
            rekey::start_if_due(tx, &mut Relationship::load(tx, relationship.id)?)?;
        }

        tx.touch(relationship.id);
        Ok(views)
    }

    /// Withdraws or declines an ask, and replies once the peer is notified.
    fn end_ask(
        &mut self,
        tx: &mut Tx<'_>,
        ticket: Ticket,
        ask: &mut Ask,
        end: AskEnd,
        reason: Option<&str>,
    ) -> StepResult<()> {
        let relationship = Relationship::load(tx, ask.relationship)?;
        let sequence = ask::end(tx, &relationship, ask, end, reason)?;
        let deliveries = vec![self.telling(&relationship, sequence)];
        self.waits
            .tell(tx, ticket, command::DeclineAsk::output(()), deliveries);
        Ok(())
    }

    /// Makes a grant, and replies with its view once it is delivered.
    fn grant(
        &mut self,
        tx: &mut Tx<'_>,
        ticket: Ticket,
        relationship: &Relationship,
        terms: Terms,
    ) -> StepResult<()> {
        let selectors = terms.selectors.clone();
        let (grant, answers_grant) = self.lend(tx, relationship, terms)?;

        let lease_until = grant.lease_until(Some((tx.wall(), Timestamp::NEVER)));
        let view = GrantedView {
            signed: (!is_built_in(&grant.agreement))
                .then(|| AgreementId::of(&grant.agreement).long()),
            mode: grant.mode,
            grant: grant.id.to_string(),
            peer: relationship.petname.clone(),
            selectors,
            answers_grant: answers_grant.map(|grant| grant.id.to_string()),
            until: grant.not_after,
            lease_until,
        };

        let deliveries = vec![self.telling_newest(tx, relationship)?];
        self.waits
            .tell(tx, ticket, command::Grant::output(view), deliveries);
        Ok(())
    }

    /// Makes a grant, and a second one for computed answers that are lent beside other fields.
    pub(super) fn lend(
        &mut self,
        tx: &mut Tx<'_>,
        relationship: &Relationship,
        terms: Terms,
    ) -> StepResult<(Grant, Option<Grant>)> {
        let (terms, answers_terms) = split(tx, relationship, terms)?;
        let grant = give(tx, relationship, terms)?;
        let grant = self.deliver_new(tx, relationship, grant)?;
        let Some(answers_terms) = answers_terms else {
            return Ok((grant, None));
        };

        let answers_grant = give(tx, relationship, answers_terms)?;
        let answers_grant = self.deliver_new(tx, relationship, answers_grant)?;
        Ok((grant, Some(answers_grant)))
    }

    /// Delivers as much of a new grant as is possible now.
    fn deliver_new(
        &mut self,
        tx: &mut Tx<'_>,
        relationship: &Relationship,
        mut grant: Grant,
    ) -> StepResult<Grant> {
        if let Some(ask) = grant.ask {
            ask::answered_by(tx, relationship, ask, &grant)?;
        }

        // A `once` grant lends the present versions, so it is cut now even if the peer is offline.
        if grant.mode == Mode::Once {
            delivery::cut_once(tx, relationship, &mut grant)?;
            if !self.sessions.is_live(relationship.id) {
                // The cells are queued, and none is delivered yet.
                grant.delivered_through = 0;
                grant.save(tx);
            }
        } else if self.is_within_reach(relationship.id) {
            delivery::cut(tx, relationship, &mut grant)?;
        }

        self.plan_renewal(tx, relationship)?;
        grant_history::of_grant(tx, relationship, "granted", &grant, tx.wall());
        Ok(grant)
    }
}

fn own_fields(tx: &Tx<'_>, paths: &[Path]) -> StepResult<Vec<FieldView>> {
    let mut views = Vec::new();
    for path in paths {
        match path {
            Path::Field(path) => views.push(record::field(tx, path)?),
            Path::Record(record) => views.extend(record::fields(tx, record)?),
        }
    }
    Ok(views)
}

/// The selectors to lend for an ask: the chosen ones, or else all.
fn chosen(ask: &Ask, only: Vec<Selector>) -> Result<Vec<Selector>, Refusal> {
    if only.is_empty() {
        return Ok(ask.selectors().cloned().collect());
    }

    let is_asked = |selector: &Selector| ask.selectors().any(|asked| asked == selector);
    match only.iter().find(|selector| !is_asked(selector)) {
        Some(unasked) => Err(Refusal::NotAsked {
            selector: unasked.to_string(),
        }),
        None => Ok(only),
    }
}
