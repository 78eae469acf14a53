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
            self, AnyCommand, Command, FieldView, GrantView, GrantedView, Hindrance, ImportPage,
            Lending, Listing, Mode, NodeKind, PeerState, PeerView, Ticket,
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
    /// Runs a command, and counts it if it changed a person's home.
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
            AnyCommand::By(mut actor, command) => {
                // Each command is checked, so a form that was begun before a login was removed does
                // nothing.
                let Some(id) = actor.login_id() else {
                    tx.audit.actor = Some(actor);
                    return self.command(tx, ticket, *command);
                };
                let login = Login::working(tx, id)?;
                actor.name = login.name;
                tx.audit.actor = Some(actor);
                return self.command_of_login(tx, ticket, login.role, *command);
            }
            AnyCommand::Riding(rider, command) => {
                let before = tx.written();
                self.command(tx, ticket, *command)?;
                return if tx.written() == before {
                    Ok(())
                } else {
                    rider.write(tx)
                };
            }
            AnyCommand::ReadAudit { customer, by, page } => {
                // A step that is refused writes nothing, and would lose the lines that wait.
                audit::list(
                    tx,
                    customer.as_deref(),
                    by.as_deref(),
                    &command::Page {
                        limit: 0,
                        ..page.clone()
                    },
                )?;
                self.audit.write(tx)?;

                command::ReadAudit::output(audit::list(
                    tx,
                    customer.as_deref(),
                    by.as_deref(),
                    &page,
                )?)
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
            } => match (from, record) {
                (Some(peer), record) => {
                    let relationship = Relationship::named(tx, &peer)?;
                    let heard = self.sessions.time_at_least(relationship.id, tx.now.running);
                    let kind = kind.as_ref().or(record.as_ref().map(|record| &record.kind));
                    command::List::output(reading::list(
                        tx,
                        &relationship,
                        kind,
                        record.as_ref(),
                        None,
                        heard,
                        &page,
                    )?)
                }
                (None, Some(record)) => {
                    let items = vec![record::one(tx, &record)?];
                    command::List::output(Listing { items, next: None })
                }
                (None, None) => command::List::output(record::list(tx, kind.as_ref(), &page)?),
            },
            AnyCommand::Remove { path } => return self.remove(tx, ticket, &path),
            AnyCommand::Invite {
                lifetime,
                account,
                customer,
                ask,
            } => self.invite(
                tx,
                command::Invite {
                    lifetime,
                    account,
                    customer,
                    ask,
                },
            )?,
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
                let mut peers = Vec::new();
                for relationship in Relationship::all(tx)? {
                    peers.push(view::peer(
                        tx,
                        &relationship,
                        &self.sessions,
                        &self.dialler,
                    )?);
                }

                peers.sort_by(|one, other| one.peer.cmp(&other.peer));
                command::Peers::output(peers)
            }
            AnyCommand::SomePeers { after, limit } => {
                let page = view::page_of_peers(tx, after, limit)?;
                let peers = page
                    .iter()
                    .map(|peer| view::peer(tx, peer, &self.sessions, &self.dialler));
                command::SomePeers::output(peers.collect::<Result<_, _>>()?)
            }
            AnyCommand::Peer { name } => {
                let relationship = Relationship::named(tx, &name)?;
                command::Peer::output(view::peer(
                    tx,
                    &relationship,
                    &self.sessions,
                    &self.dialler,
                )?)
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
                let relationship = Relationship::paired(tx, &lending.peer)?;
                let (ask, sequence) = ask::ask(
                    tx,
                    &relationship,
                    &lending,
                    &optional,
                    reason.as_deref(),
                    benefit.as_deref(),
                )?;
                let answer = command::Ask::output(ask.shown.to_string());
                let telling = vec![self.telling(&relationship, sequence)];
                self.waits.tell(tx, ticket, answer, telling);
                return Ok(());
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
                let ask = ask::open_to_us(tx, &ask)?;
                let relationship = Relationship::load(tx, ask.relationship)?;
                let relationship = Relationship::paired(tx, &relationship.petname)?;
                if !ask.purpose.is_known() {
                    let word = ask.purpose.to_string();
                    let nearest = Purpose::parse(&word).err().unwrap_or_default().join(", ");
                    return Err(Refusal::UnknownPurpose { word, nearest }.into());
                }

                let selectors = chosen(&ask, only)?;
                let terms = Terms {
                    selectors,
                    purpose: ask.purpose.clone(),
                    mode: mode.unwrap_or(ask.mode),
                    until: until.or(agent::default_end(tx, &relationship, &ask)?),
                    lease: None,
                    ask: Some(ask.id),
                    agreement: Some(agreement_for(
                        tx,
                        &relationship,
                        &ask.purpose,
                        Some(ask.id),
                        terms.as_deref(),
                    )?),
                };
                return self.grant(tx, ticket, &relationship, terms);
            }
            AnyCommand::DeclineAsk { ask, reason } => {
                let mut ask = ask::open_to_us(tx, &ask)?;
                return self.end_ask(tx, ticket, &mut ask, AskEnd::Declined, reason.as_deref());
            }
            AnyCommand::Grant { lending, lease } => {
                let Lending {
                    peer,
                    selectors,
                    purpose,
                    until,
                    mode,
                    terms,
                } = lending;
                let relationship = Relationship::paired(tx, &peer)?;

                let agreement = Some(agreement_for(
                    tx,
                    &relationship,
                    &purpose,
                    None,
                    terms.as_deref(),
                )?);
                let terms = Terms {
                    selectors,
                    purpose,
                    mode,
                    until,
                    lease,
                    ask: None,
                    agreement,
                };
                return self.grant(tx, ticket, &relationship, terms);
            }
            AnyCommand::Give {
                peer,
                items,
                purpose,
            } => {
                let telling = self.give_record(tx, &peer, &items, purpose)?;
                self.waits
                    .tell(tx, ticket, command::Give::output(()), telling);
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
                let (gone, next) = gift::remove(tx, &give_back::held(tx, &grant)?, after.as_ref())?;
                let removed = gone.iter().map(|gone| gone.fields.len() as u64).sum();
                self.withdraw(tx, gone)?;
                command::RemoveGift::output((removed, next))
            }
            AnyCommand::ReadPeople {
                people,
                purposes,
                usage,
            } => command::ReadPeople::output(self.read_people(
                tx,
                &people,
                purposes.as_deref(),
                &usage,
            )?),
            AnyCommand::ReportUse {
                peer,
                paths,
                purpose,
                reason,
            } => {
                let telling = self.report_use(tx, &peer, &paths, &purpose, &reason)?;
                self.waits
                    .tell(tx, ticket, command::ReportUse::output(()), vec![telling]);
                return Ok(());
            }
            AnyCommand::ChooseOffer {
                wish,
                offer,
                only,
                terms,
                shunned,
            } => {
                return self.choose(
                    tx,
                    ticket,
                    command::ChooseOffer {
                        wish,
                        offer,
                        only,
                        terms,
                        shunned,
                    },
                );
            }
            AnyCommand::TakeChoice { post } => {
                command::TakeChoice::output(self.take_choice(tx, &post)?)
            }
        };
        tx.reply(ticket, Ok(output));
        Ok(())
    }

    /// Runs a task. The reply waits until each peer that it wrote to has received that, or has
    /// proved unreachable.
    fn task(&mut self, tx: &mut Tx<'_>, ticket: Ticket, task: Box<dyn AnyTask>) -> StepResult<()> {
        let may_write = !self.is_disk_full || task.may_use_reserve();
        let before = tx.written();
        let awaits_delivery = task.awaits_delivery();
        let output = task.run_boxed(tx)?;
        if !may_write && tx.written() != before {
            return Err(Refusal::DiskFull {}.into());
        }

        let removed = std::mem::take(&mut tx.removed);
        self.withdraw(tx, removed)?;
        let marked = std::mem::take(&mut tx.marked);
        self.wait_for_all(tx, &marked)?;
        self.cut_marked(tx, marked)?;
        let mut telling = Vec::new();
        for id in tx.take_touched() {
            let peer = Relationship::load(tx, id)?;
            if awaits_delivery {
                telling.push(self.telling_newest(tx, &peer)?);
            }
            self.wait_for(tx, &peer)?;
            tx.touch(id);
        }

        self.waits.tell(tx, ticket, output, telling);
        Ok(())
    }

    /// [`Self::telling`] for our newest entry.
    pub(super) fn telling_newest(&self, tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Telling> {
        Ok(self.telling(peer, log::own(tx, peer)?.next - 1))
    }

    /// The delivery that a reply waits for. It waits only for a peer that is within reach.
    pub(super) fn telling(&self, relationship: &Relationship, sequence: u64) -> Telling {
        let because = match relationship.frozen {
            // The peer holds other entries of ours at these sequences, and accepts no replacements.
            Some(Freeze::WeAreOlder) => Hindrance::OlderCopy,
            // Only one of the two claimants receives it, and the other may be the real one.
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

    fn absence(&self, id: RelationshipId) -> Hindrance {
        if self.is_within_reach(id) {
            Hindrance::Unanswered
        } else if self.denials.are_repeated(id) {
            Hindrance::Unrecognised
        } else {
            Hindrance::Offline
        }
    }

    fn sync_now(&mut self, tx: &mut Tx<'_>, peer: Option<&str>) -> StepResult<Vec<PeerView>> {
        let relationships = Relationship::named_or_all(tx, peer)?;
        let mut peers = Vec::new();
        for relationship in relationships {
            match self
                .sessions
                .of(relationship.id)
                .and_then(|id| self.sessions.get_mut(id))
            {
                Some(session) => session.wanted = true,
                None if !relationship.can_be_dialled() => {}
                None => self.dialler.hurry(relationship.id, tx.now.running),
            }
            peers.push(view::peer(
                tx,
                &relationship,
                &self.sessions,
                &self.dialler,
            )?);
        }

        self.dial(tx)?;
        Ok(peers)
    }

    /// Resumes a peer's grants that were suspended by a restore, or because a `*` changed its
    /// meaning.
    fn resume(&mut self, tx: &mut Tx<'_>, peer: &str) -> StepResult<Vec<GrantView>> {
        let mut relationship = Relationship::named(tx, peer)?;
        let restored = relationship.state == PeerState::Restored;
        if restored && incarnation::waits(tx, &relationship)? {
            return Err(Refusal::NotHeardYet {
                peer: peer.to_owned(),
            }
            .into());
        }

        // Resuming our own loans is no yes to a peer that was restored too. That takes a second
        // command.
        let paused = !restored && restore::claim::lift(tx, &mut relationship)?;
        let mut going = if restored {
            restore::resume(tx, &mut relationship)?
        } else {
            Vec::new()
        };
        if paused {
            going = Grant::open_with(tx, relationship.id)?;
            going.retain(|grant| grant.is_lending(tx.wall()));
        }

        let suspended = suspended::resume(tx, relationship.id)?;
        if !restored && !paused && suspended.is_empty() {
            return Err(Refusal::NotSuspended {
                peer: peer.to_owned(),
            }
            .into());
        }
        if paused && relationship.state == PeerState::Closed {
            return Ok(Vec::new());
        }

        let relationship = Relationship::paired(tx, peer)?;
        self.give_owed(tx, &relationship)?;
        for terms in suspended {
            going.push(self.lend(tx, &relationship, terms)?.0);
        }

        let mut views = Vec::new();
        for grant in going {
            views.extend(view::grant(tx, &grant)?);
        }
        if self.sessions.is_live(relationship.id) {
            self.cut_all(tx, &relationship)?;
            rekey::start_if_due(tx, &mut Relationship::load(tx, relationship.id)?)?;
        }

        tx.touch(relationship.id);
        Ok(views)
    }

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
        let telling = vec![self.telling(&relationship, sequence)];
        self.waits
            .tell(tx, ticket, command::DeclineAsk::output(()), telling);
        Ok(())
    }

    fn grant(
        &mut self,
        tx: &mut Tx<'_>,
        ticket: Ticket,
        relationship: &Relationship,
        terms: Terms,
    ) -> StepResult<()> {
        let selectors = terms.selectors.clone();
        let (row, answers) = self.lend(tx, relationship, terms)?;
        let lease_until = row.lease_until(Some((tx.wall(), Timestamp::NEVER)));
        let view = GrantedView {
            signed: (!is_built_in(&row.agreement)).then(|| AgreementId::of(&row.agreement).long()),
            mode: row.mode,
            grant: row.id.to_string(),
            peer: relationship.petname.clone(),
            selectors,
            answers_grant: answers.map(|grant| grant.id.to_string()),
            until: row.not_after,
            lease_until,
        };
        let telling = vec![self.telling_newest(tx, relationship)?];
        self.waits
            .tell(tx, ticket, command::Grant::output(view), telling);
        Ok(())
    }

    /// Makes a grant, and a second one for computed answers that are lent beside other fields.
    pub(super) fn lend(
        &mut self,
        tx: &mut Tx<'_>,
        relationship: &Relationship,
        terms: Terms,
    ) -> StepResult<(Grant, Option<Grant>)> {
        let (terms, answers) = split(tx, relationship, terms)?;
        let mut lend_one = |terms| {
            let row = give(tx, relationship, terms)?;
            self.deliver_new(tx, relationship, row)
        };
        Ok((lend_one(terms)?, answers.map(lend_one).transpose()?))
    }

    /// Delivers as much of a new grant as is possible now.
    fn deliver_new(
        &mut self,
        tx: &mut Tx<'_>,
        relationship: &Relationship,
        mut row: Grant,
    ) -> StepResult<Grant> {
        if let Some(ask) = row.ask {
            ask::answered_by(tx, relationship, ask, &row)?;
        }

        // A `once` grant lends the present versions, so it is cut now even if the peer is offline.
        if row.mode == Mode::Once {
            delivery::cut_once(tx, relationship, &mut row)?;
            if !self.sessions.is_live(relationship.id) {
                // The cells are queued, and none is delivered yet.
                row.delivered_through = 0;
                row.save(tx);
            }
        } else if self.is_within_reach(relationship.id) {
            delivery::cut(tx, relationship, &mut row)?;
        }

        self.plan_renewal(tx, relationship)?;
        grant_history::of_grant(tx, relationship, "granted", &row, tx.wall());
        Ok(row)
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
    match only
        .iter()
        .find(|selector| !ask.selectors().any(|asked| asked == *selector))
    {
        Some(stranger) => Err(Refusal::NotAsked {
            selector: stranger.to_string(),
        }),
        None => Ok(only),
    }
}
