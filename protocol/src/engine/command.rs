//! Runs each command as one step, and replies after the commit.

mod choosing;
mod giving;
mod logins;
mod pairing;
mod parcels;
mod people;
mod reads;
mod records;
mod revoking;

use super::{EngineState, pending_replies::PendingDelivery};
use crate::{
    back_office::{audit, staff::Login},
    exchanges::rekey,
    model::{
        audit::Actor,
        lookup::PeerLookup,
        path::{Path, Selector},
        refusal::Refusal,
        sorting::CompactSort,
        target::IS_PHONE_BUILD,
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
        delivery, gift, give_back,
        grant::{Grant, GrantTerms},
        grant_history,
        lending::{create_grant, split_off_answers, terms_to_complete, terms_with_address},
        lent_address, reading, suspended,
        terms::{AgreementId, choice::agreement_for},
    },
    step::{
        command::{
            self, AnyCommand, AnyOutput, Command, DeliveryObstacle, EventKind, FieldView,
            GrantView, GrantedView, Lending, Listing, Mode, NodeKind, PeerState, PeerView, Ticket,
        },
        store::StoreResult,
        task::AnyTask,
        tx::{StepResult, Tx},
    },
    wire::body::AskEnd,
};

/// Whether this command is refused on a full disk. A task is refused only if it turns out to write.
fn needs_disk_space(command: &AnyCommand) -> bool {
    if let AnyCommand::Edit(edit) = command {
        return !edit.is_dry_run();
    }
    matches!(
        command,
        AnyCommand::Set { .. }
            | AnyCommand::SetAddress { .. }
            | AnyCommand::CompleteAddress { .. }
            | AnyCommand::ReplaceAddress { .. }
            | AnyCommand::Invite { .. }
            | AnyCommand::AddCode { .. }
            | AnyCommand::AddCheckoutCode { .. }
            | AnyCommand::Accept { .. }
            | AnyCommand::CheckIn { .. }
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

impl EngineState {
    /// Runs a command, and then advances the revision counter if the command changed the home.
    pub(super) fn run_command_and_count_revision(
        &mut self,
        tx: &mut Tx<'_>,
        ticket: Ticket,
        command: AnyCommand,
    ) -> StepResult<()> {
        let is_removal = revision::is_removal(&command);
        self.run_command(tx, ticket, command)?;
        Ok(revision::Revision::count_command(tx, is_removal)?)
    }

    /// Runs a command. An arm either yields the output, which is sent as the reply in this step, or
    /// returns after arranging a reply of its own.
    pub(super) fn run_command(
        &mut self,
        tx: &mut Tx<'_>,
        ticket: Ticket,
        command: AnyCommand,
    ) -> StepResult<()> {
        if self.disk.is_full() && needs_disk_space(&command) {
            return Err(Refusal::DiskFull {}.into());
        }
        if self.settings.is_company() {
            tx.audit.actor.get_or_insert_with(Actor::default);
        }

        let output = match command {
            // This arm keeps the code of these commands out of a phone's download.
            AnyCommand::WithActor(..)
            | AnyCommand::ReadAudit { .. }
            | AnyCommand::LimitsReached { .. }
            | AnyCommand::Edit(_)
            | AnyCommand::AddCode { .. }
            | AnyCommand::AddCheckoutCode { .. }
            | AnyCommand::Codes { .. }
            | AnyCommand::Invitations { .. }
            | AnyCommand::CancelInvitations { .. }
            | AnyCommand::Ask { .. }
            | AnyCommand::WithdrawAsk { .. }
            | AnyCommand::Give { .. }
            | AnyCommand::ReadPeople { .. }
            | AnyCommand::ReadPerson { .. }
            | AnyCommand::FindParcel { .. }
            | AnyCommand::ReadParcel { .. }
            | AnyCommand::GiveBackParcel { .. }
            | AnyCommand::ReportUse { .. }
            | AnyCommand::ChooseOffer { .. }
            | AnyCommand::TakeChoice { .. }
                if IS_PHONE_BUILD =>
            {
                unreachable!("only the operations of computers send this command")
            }
            AnyCommand::WithActor(actor, command) => {
                return self.run_as(tx, ticket, actor, *command);
            }
            AnyCommand::WithRider(rider, command) => {
                // A rider is an extra write, which is made only if the command itself wrote
                // something.
                let written_before = tx.write_totals();
                self.run_command(tx, ticket, *command)?;
                if tx.write_totals() != written_before {
                    rider.write(tx)?;
                }
                return Ok(());
            }
            AnyCommand::ReadAudit { customer, by, page } => {
                self.read_audit(tx, customer.as_deref(), by.as_deref(), &page)?
            }
            AnyCommand::Task(task) => return self.run_task(tx, ticket, task),
            AnyCommand::WithAnswers(answers, command) => {
                // Stores the computed answers for this month, so that the command can lend them.
                record::answers::fix_for_month(tx, answers)?;
                return self.run_command(tx, ticket, *command);
            }
            AnyCommand::Ending(grants, command) => {
                return self.run_and_end_grants(tx, ticket, *command, &grants);
            }
            // Only a `Host` runs assistants, and it handles these commands itself.
            AnyCommand::AddAgent { .. } | AnyCommand::AsAgent(..) => {
                return Err(Refusal::TooManyAgents { most: 0 }.into());
            }
            AnyCommand::LimitsReached {} => {
                command::LimitsReached::box_output(self.limits_reached(tx)?)
            }
            AnyCommand::Status {} => return Ok(self.run_status(tx, ticket)?),
            AnyCommand::Set { items, about } => return self.set_fields(tx, ticket, &items, about),
            AnyCommand::SetAddress {
                records,
                lines,
                beside,
            } => return self.set_address(tx, ticket, &records, &lines, &beside),
            AnyCommand::Edit(edit) => self.run_edit(tx, edit)?,
            AnyCommand::Get {
                paths, from: None, ..
            } => command::Get::box_output(read_own_fields(tx, &paths)?),
            AnyCommand::Get {
                paths,
                from: Some(peer),
                why,
            } => return self.get_lent_fields(tx, ticket, paths, peer, why),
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
            AnyCommand::Remove { path } => return self.remove_path(tx, ticket, &path),
            AnyCommand::RemoveAddress { record } => return self.remove_address(tx, ticket, record),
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
                self.create_invitation(tx, invite)?
            }
            AnyCommand::AddCode { ask, at } => {
                command::AddCode::box_output(self.add_code(tx, ask, at, false)?)
            }
            AnyCommand::AddCheckoutCode { ask, at } => {
                command::AddCheckoutCode::box_output(self.add_code(tx, Some(ask), at, true)?)
            }
            AnyCommand::Codes {} => command::Codes::box_output(self.list_codes(tx)?),
            AnyCommand::Accept { text, petname } => {
                return self.accept_invitation(tx, ticket, &text, petname);
            }
            AnyCommand::FetchCard { card, addresses } => {
                return self.fetch_card(tx, ticket, card, addresses);
            }
            AnyCommand::FetchCardNearby { card, company } => {
                return self.fetch_card_nearby(tx, ticket, card, company);
            }
            AnyCommand::CheckIn {
                token,
                lend,
                until,
                mode,
                terms,
                address,
                account,
            } => {
                let tap = command::CheckIn {
                    token,
                    lend,
                    until,
                    mode,
                    terms,
                    address,
                    account,
                };
                command::CheckIn::box_output(self.check_in(tx, tap)?)
            }
            AnyCommand::Moved { text, peer } => {
                return self.search_moved_peer(tx, ticket, &text, &peer);
            }
            AnyCommand::Pairing { id } => {
                command::Pairing::box_output(self.pairings.load_view(tx, id)?)
            }
            AnyCommand::AwaitPairing { id, seen } => {
                return self.pairings.watch(tx, id, seen, ticket);
            }
            AnyCommand::AgreeToAccount { id, account } => {
                self.pairings.agree_to_account(tx, id, account)?;
                command::AgreeToAccount::box_output(())
            }
            AnyCommand::Confirm { id, words } => {
                return self.confirm_pairing(tx, ticket, id, words);
            }
            AnyCommand::Invitations {} => {
                command::Invitations::box_output(self.pairings.list_invitations(tx)?)
            }
            AnyCommand::CancelInvitations {} => {
                self.pairings.cancel_all(tx)?;
                command::CancelInvitations::box_output(self.pairings.list_invitations(tx)?)
            }
            AnyCommand::Peers {} => {
                let mut peers = self.peer_views(tx, &Relationship::load_all(tx)?)?;
                peers.compact_sort_by(|one, other| one.peer.cmp(&other.peer));
                command::Peers::box_output(peers)
            }
            AnyCommand::SomePeers { after, limit } => {
                let page = view::load_peer_page(tx, after, limit)?;
                command::SomePeers::box_output(self.peer_views(tx, &page)?)
            }
            AnyCommand::UnreachableCompanies { limit } => {
                command::UnreachableCompanies::box_output(self.unreachable_companies(tx, limit)?)
            }
            AnyCommand::Peer { name } => {
                let relationship = Relationship::look_up(tx, &name)?;
                command::Peer::box_output(self.peer_view(tx, &relationship)?)
            }
            AnyCommand::Rename { old, new } => {
                naming::rename(tx, &old, &new)?;
                command::Rename::box_output(())
            }
            AnyCommand::Sync { peer } => {
                command::Sync::box_output(self.sync_now(tx, peer.as_ref())?)
            }
            AnyCommand::Forget { peer } => return self.end_relationship(tx, ticket, &peer),
            AnyCommand::Resume { peer } => {
                command::Resume::box_output(self.resume_grants(tx, &peer)?)
            }
            AnyCommand::AcceptBackup { peer, words, shown } => {
                let mut peer = Relationship::resolve(tx, &peer)?;
                let found = restore::claim::approve(tx, &mut peer, &words, &shown)?;
                command::AcceptBackup::box_output(found)
            }
            AnyCommand::DeclineBackup { peer } => {
                restore::claim::decline(tx, &mut Relationship::resolve(tx, &peer)?)?;
                command::DeclineBackup::box_output(())
            }
            AnyCommand::Ask {
                lending,
                optional,
                reason,
                benefit,
                lease,
            } => {
                let request = command::Ask {
                    lending,
                    optional,
                    reason,
                    benefit,
                    lease,
                };
                return self.send_ask(tx, ticket, request);
            }
            AnyCommand::WithdrawAsk { ask } => {
                let mut ask = ask::find_open_outgoing(tx, &ask)?;
                return self.end_ask(tx, ticket, &mut ask, AskEnd::Withdrawn, None);
            }
            AnyCommand::AnswerAsk {
                ask,
                only,
                until,
                mode,
                lease,
                terms,
                address,
            } => {
                let answer = command::AnswerAsk {
                    ask,
                    only,
                    until,
                    mode,
                    lease,
                    terms,
                    address,
                };
                return self.answer_ask(tx, ticket, answer);
            }
            AnyCommand::DeclineAsk { ask, reason } => {
                let mut ask = ask::find_open_incoming(tx, &ask)?;
                return self.end_ask(tx, ticket, &mut ask, AskEnd::Declined, reason.as_deref());
            }
            AnyCommand::Grant {
                lending,
                lease,
                address,
            } => {
                let request = command::Grant {
                    lending,
                    lease,
                    address,
                };
                return self.grant_without_ask(tx, ticket, request);
            }
            AnyCommand::ReplaceAddress { grant, record } => {
                let grant = Grant::find_by_prefix_where(tx, &grant, Grant::is_ours)?;
                let relationship = Relationship::load_paired(tx, grant.relationship)?;
                let terms = terms_with_address(tx, &grant, record)?;
                self.end_grant(tx, grant, None)?;
                return self.grant_and_reply(tx, ticket, &relationship, terms);
            }
            AnyCommand::CompleteAddress { grant } => {
                let grant = Grant::find_by_prefix_where(tx, &grant, Grant::is_ours)?;
                let relationship = Relationship::load_paired(tx, grant.relationship)?;
                let terms = terms_to_complete(tx, &grant)?;
                return self.grant_and_reply(tx, ticket, &relationship, terms);
            }
            AnyCommand::Give {
                peer,
                items,
                purpose,
            } => {
                let deliveries = self.give_record(tx, &peer, &items, purpose)?;
                self.replies.reply_when_delivered(
                    tx,
                    ticket,
                    command::Give::box_output(()),
                    deliveries,
                );
                return Ok(());
            }
            AnyCommand::RevokeGrant { grant } => {
                let grant = Grant::find_by_prefix_where(tx, &grant, Grant::is_ours)?;
                return self.revoke_grant(tx, ticket, grant);
            }
            AnyCommand::RevokePeer { peer, selectors } => {
                return self.revoke_peer(tx, ticket, &peer, &selectors);
            }
            AnyCommand::GiveBack { grant } => return self.give_back(tx, ticket, &grant),
            AnyCommand::RemoveGift { grant, after } => {
                let held = give_back::find_held(tx, &grant.into())?;
                let (removed, next) = gift::remove_page(tx, &held, after.as_ref())?;
                let field_count = removed
                    .iter()
                    .map(|record| record.fields.len() as u64)
                    .sum();
                self.withdraw_removed_fields(tx, removed)?;
                command::RemoveGift::box_output((field_count, next))
            }
            AnyCommand::ReadPeople {
                people,
                purposes,
                usage,
            } => {
                let views = self.read_people(tx, &people, purposes.as_deref(), &usage)?;
                command::ReadPeople::box_output(views)
            }
            AnyCommand::ReadPerson {
                person,
                purposes,
                grant,
                usage,
            } => {
                let view = self.read_one_person(
                    tx,
                    person,
                    purposes.as_deref(),
                    grant.as_deref(),
                    &usage,
                )?;
                command::ReadPerson::box_output(view)
            }
            AnyCommand::FindParcel { code } => {
                command::FindParcel::box_output(self.find_parcel(tx, code)?)
            }
            AnyCommand::ReadParcel {
                code,
                order,
                if_other,
                recipient,
            } => {
                let outcome =
                    self.read_parcel(tx, code, &order, &if_other, recipient.as_deref())?;
                command::ReadParcel::box_output(outcome)
            }
            AnyCommand::GiveBackParcel { code } => return self.give_back_parcel(tx, ticket, code),
            AnyCommand::ReportUse {
                peer,
                paths,
                purpose,
                grant,
                reason,
            } => {
                let delivery =
                    self.report_use(tx, &peer, &paths, &purpose, grant.as_deref(), &reason)?;
                self.replies.reply_when_delivered(
                    tx,
                    ticket,
                    command::ReportUse::box_output(()),
                    vec![delivery],
                );
                return Ok(());
            }
            AnyCommand::ChooseOffer {
                quote_request,
                offer,
                only,
                terms,
                avoided_relays: shunned,
            } => {
                let choice = command::ChooseOffer {
                    quote_request,
                    offer,
                    only,
                    terms,
                    avoided_relays: shunned,
                };
                return self.choose_offer(tx, ticket, choice);
            }
            AnyCommand::TakeChoice { post } => {
                command::TakeChoice::box_output(self.receive_choice(tx, &post)?)
            }
        };
        tx.reply(ticket, Ok(output));
        Ok(())
    }

    /// Runs a command in the name of an actor, whom the audit records. If the actor is an
    /// employee's login, the login must still be active, and its role limits the command.
    fn run_as(
        &mut self,
        tx: &mut Tx<'_>,
        ticket: Ticket,
        mut actor: Actor,
        command: AnyCommand,
    ) -> StepResult<()> {
        let Some(login_id) = actor.login_id() else {
            tx.audit.actor = Some(actor);
            return self.run_command(tx, ticket, command);
        };

        // The login is checked for each command, so a form that was opened before the login was
        // removed does nothing.
        let login = Login::load_active(tx, login_id)?;
        actor.name = login.name;
        tx.audit.actor = Some(actor);
        self.run_login_command(tx, ticket, login.role, command)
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

        self.audit.flush(tx)?;
        let lines = audit::list(tx, customer, by, page)?;
        Ok(command::ReadAudit::box_output(lines))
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
                let relationship = Relationship::resolve(tx, &peer)?;
                let peer_time = self.sessions.peer_time(relationship.id, tx.now.running);
                let record = record.as_ref();
                let kind = kind.as_ref().or(record.map(|record| &record.kind));
                reading::list(tx, &relationship, kind, record, None, peer_time, &page)?
            }
            (None, Some(record)) => Listing {
                items: vec![record::describe(tx, &record)?],
                next: None,
            },
            (None, None) => record::list(tx, kind.as_ref(), &page)?,
        };
        Ok(command::List::box_output(listing))
    }

    /// Describes a peer for a listing, including its present connection and dial status.
    fn peer_view(&self, tx: &Tx<'_>, relationship: &Relationship) -> StepResult<PeerView> {
        Ok(view::peer_view(
            tx,
            relationship,
            &self.sessions,
            &self.dialler,
        )?)
    }

    fn peer_views(&self, tx: &Tx<'_>, relationships: &[Relationship]) -> StepResult<Vec<PeerView>> {
        relationships
            .iter()
            .map(|relationship| self.peer_view(tx, relationship))
            .collect()
    }

    /// Builds only the views that are returned, since each reads a dozen rows.
    fn unreachable_companies(&self, tx: &Tx<'_>, limit: usize) -> StepResult<Vec<PeerView>> {
        let mut failing = Relationship::load_all(tx)?;
        failing.retain(|peer| {
            peer.state != PeerState::Pending
                && peer.their_profile.kind == NodeKind::Company
                && !self.sessions.is_connected(peer.id)
                && self.dialler.last_problem(peer.id).is_some()
        });
        failing.compact_sort_by(|one, other| one.petname.cmp(&other.petname));
        failing.truncate(limit);
        self.peer_views(tx, &failing)
    }

    /// Asks a peer for a grant, and replies with the ask's id.
    fn send_ask(
        &mut self,
        tx: &mut Tx<'_>,
        ticket: Ticket,
        request: command::Ask,
    ) -> StepResult<()> {
        let relationship = Relationship::look_up_paired(tx, &request.lending.peer)?;
        let (ask, sequence) = ask::create(
            tx,
            &relationship,
            &request.lending,
            &request.optional,
            request.reason.as_deref(),
            request.benefit.as_deref(),
            request.lease,
        )?;

        let output = command::Ask::box_output(ask.shown_id.to_string());
        let deliveries = vec![self.entry_delivery(&relationship, sequence)];
        self.replies
            .reply_when_delivered(tx, ticket, output, deliveries);
        Ok(())
    }

    /// Grants what a peer asked for, or the chosen part of it.
    fn answer_ask(
        &mut self,
        tx: &mut Tx<'_>,
        ticket: Ticket,
        answer: command::AnswerAsk,
    ) -> StepResult<()> {
        let ask = ask::find_answerable(tx, &answer.ask, &answer.only)?;
        let relationship = Relationship::load_paired(tx, ask.relationship)?;
        ask::require_known_purpose(&ask)?;

        let selectors = selectors_to_lend(&ask, answer.only)?;
        let default_end = agent::default_end(tx, &relationship, &ask)?;
        let chosen_terms = answer.terms.as_deref();
        let agreement = agreement_for(tx, &relationship, &ask.purpose, Some(ask.id), chosen_terms)?;
        let peer = Some(relationship.id);
        let chosen = match (answer.address, &ask.order) {
            (None, Some(order)) => {
                let known = lent_address::of_order(tx, relationship.id, order)?;
                let order = order.clone();
                Some(known.ok_or(Refusal::OrderNeedsAddress { order })?)
            }
            (chosen, _) => chosen,
        };
        let address = lent_address::resolve(tx, peer, Some(&ask.purpose), &selectors, chosen)?;
        let mode = answer.mode.unwrap_or(ask.mode);
        let terms = GrantTerms {
            selectors,
            address,
            purpose: ask.purpose.clone(),
            mode,
            until: answer.until.or(default_end),
            lease: answer.lease.or(ask.lease().filter(|_| mode.is_leased())),
            ask: Some(ask.id),
            agreement: Some(agreement),
        };
        self.grant_and_reply(tx, ticket, &relationship, terms)
    }

    /// Makes a grant that the peer did not ask for, and replies once it is delivered or queued.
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
        let relationship = Relationship::look_up_paired(tx, &peer)?;
        let agreement = agreement_for(tx, &relationship, &purpose, None, terms.as_deref())?;
        let peer = Some(relationship.id);
        let address = lent_address::resolve(tx, peer, Some(&purpose), &selectors, request.address)?;

        let terms = GrantTerms {
            selectors,
            address,
            purpose,
            mode,
            until,
            lease: request.lease,
            ask: None,
            agreement: Some(agreement),
        };
        self.grant_and_reply(tx, ticket, &relationship, terms)
    }

    /// Runs a task, and sends the changes that it made to the peers concerned. If the task awaits
    /// delivery, the reply waits until each of those peers has acknowledged them, has proved
    /// unreachable, or the wait times out.
    fn run_task(
        &mut self,
        tx: &mut Tx<'_>,
        ticket: Ticket,
        task: Box<dyn AnyTask>,
    ) -> StepResult<()> {
        let may_write = !self.disk.is_full() || task.may_use_reserve();
        let is_read_only = !self.may_task_write(&*task);
        let written_before = tx.write_totals();
        let awaits_delivery = task.awaits_delivery();
        let output = task.run_boxed(tx)?;
        if is_read_only && tx.write_totals() != written_before {
            return Err(Refusal::Moving {}.into());
        }
        if !may_write && tx.write_totals() != written_before {
            return Err(Refusal::DiskFull {}.into());
        }

        let removed = std::mem::take(&mut tx.removed_records);
        self.withdraw_removed_fields(tx, removed)?;
        let marked = std::mem::take(&mut tx.due_grants);
        self.expedite_marked(tx, &marked)?;
        self.deliver_marked(tx, marked)?;

        let mut deliveries = Vec::new();
        for id in tx.take_peers_with_news() {
            let peer = Relationship::load(tx, id)?;
            if awaits_delivery {
                deliveries.push(self.newest_entry_delivery(tx, &peer)?);
            }
            self.add_to_waiting_list(tx, &peer)?;
            tx.note_has_news(id);
        }

        self.replies
            .reply_when_delivered(tx, ticket, output, deliveries);
        Ok(())
    }

    /// Like [`Self::entry_delivery`], for the newest entry in our log to this peer.
    pub(super) fn newest_entry_delivery(
        &self,
        tx: &Tx<'_>,
        peer: &Relationship,
    ) -> StoreResult<PendingDelivery> {
        Ok(self.entry_delivery(peer, log::load_own(tx, peer)?.next_sequence - 1))
    }

    /// Describes the delivery of our entry `sequence` to a peer, so that a command's reply can wait
    /// for it. The result has the reason to report if the entry is not acknowledged, and awaits an
    /// acknowledgement only if the peer is within reach and accepts our entries.
    pub(super) fn entry_delivery(
        &self,
        relationship: &Relationship,
        sequence: u64,
    ) -> PendingDelivery {
        let because = match relationship.frozen {
            // The peer holds other entries of ours at these sequences, and accepts no replacements.
            Some(Freeze::WeAreOlder) => DeliveryObstacle::OlderCopy,
            // Two nodes claim to be the peer. Only one of them receives the entry, and the other
            // may be the real one.
            Some(Freeze::Replaced | Freeze::Contested | Freeze::ContestedWhileRestored) => {
                DeliveryObstacle::Contested
            }
            _ => self.connection_hindrance(relationship),
        };
        let sequence = (because == DeliveryObstacle::Unanswered).then_some(sequence);
        let posting = Self::initial_post_stage(relationship, because);

        PendingDelivery {
            relationship: relationship.id,
            petname: relationship.petname.clone(),
            sequence,
            hindrance: because,
            post_stage: posting,
            relays: relationship.mailboxes.shared_relays(),
            recall: None,
        }
    }

    /// The reason to report for an unacknowledged entry in a relationship that is not frozen: the
    /// peer is within reach and has not answered, one side's restore is not believed yet, or the
    /// peer is offline.
    fn connection_hindrance(&self, peer: &Relationship) -> DeliveryObstacle {
        if self.is_within_reach(peer.id) {
            DeliveryObstacle::Unanswered
        } else if peer.is_doubted_by_peer() {
            DeliveryObstacle::PausedThere
        } else if peer.doubts.may_be_restored() {
            DeliveryObstacle::Paused
        } else {
            DeliveryObstacle::Offline
        }
    }

    /// Starts a sync with the named peer or with all, dialling those that are not connected.
    /// Returns their views as they are now, without waiting for the syncs.
    fn sync_now(
        &mut self,
        tx: &mut Tx<'_>,
        peer: Option<&PeerLookup>,
    ) -> StepResult<Vec<PeerView>> {
        let relationships = Relationship::look_up_or_all(tx, peer)?;
        let mut peers = Vec::new();
        for relationship in relationships {
            match self.sessions.newest_mut(relationship.id) {
                Some(session) => session.request_sync(),
                None if !relationship.can_be_dialled() => {}
                None => self.dialler.dial_now(relationship.id, tx.now.running),
            }
            self.stay_in_contact(tx, relationship.id);
            peers.push(self.peer_view(tx, &relationship)?);
        }

        self.dial_due_peers(tx)?;
        Ok(peers)
    }

    /// Lets values flow to a peer again, and returns the views of the resumed grants. It ends the
    /// suspension after our own restore, and grants again what was suspended because a `*` changed
    /// its meaning.
    fn resume_grants(&mut self, tx: &mut Tx<'_>, peer: &str) -> StepResult<Vec<GrantView>> {
        let mut relationship = Relationship::resolve(tx, peer)?;
        let is_restored = relationship.state == PeerState::Restored;
        if is_restored && incarnation::awaits_peer(tx, &relationship)? {
            return Err(Refusal::NotHeardYet {
                peer: peer.to_owned(),
            }
            .into());
        }

        let mut resumed = if is_restored {
            restore::resume_grants(tx, &mut relationship)?
        } else {
            Vec::new()
        };

        let suspended = suspended::resume(tx, relationship.id)?;
        if !is_restored && suspended.is_empty() {
            return Err(Refusal::NotSuspended {
                peer: peer.to_owned(),
            }
            .into());
        }

        let relationship = Relationship::resolve_paired(tx, peer)?;
        self.make_owed_gifts(tx, &relationship)?;
        for terms in suspended {
            let (grant, _) = self.lend(tx, &relationship, terms)?;
            resumed.push(grant);
        }

        let mut views = Vec::new();
        for grant in resumed {
            views.extend(view::grant_view(tx, &grant)?);
        }
        if self.sessions.is_connected(relationship.id) {
            self.deliver_all_due(tx, &relationship)?;
            rekey::start_if_due(tx, &mut Relationship::load(tx, relationship.id)?)?;
        }

        tx.note_has_news(relationship.id);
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
        let deliveries = vec![self.entry_delivery(&relationship, sequence)];
        self.replies.reply_when_delivered(
            tx,
            ticket,
            command::DeclineAsk::box_output(()),
            deliveries,
        );
        Ok(())
    }

    /// Makes a grant, and replies with its view once it is delivered.
    fn grant_and_reply(
        &mut self,
        tx: &mut Tx<'_>,
        ticket: Ticket,
        relationship: &Relationship,
        terms: GrantTerms,
    ) -> StepResult<()> {
        let selectors = terms.selectors.clone();
        let (grant, answers_grant) = self.lend(tx, relationship, terms)?;

        let lease_until = grant.lease_until(Some((tx.wall(), Timestamp::NEVER)));
        let view = GrantedView {
            signed: (!is_built_in(&grant.agreement))
                .then(|| AgreementId::from_hash(&grant.agreement).to_full_string()),
            mode: grant.mode,
            grant: grant.id.to_string(),
            peer: relationship.petname.clone(),
            selectors,
            address: grant.address.as_ref().map(ToString::to_string),
            answers_grant: answers_grant.map(|grant| grant.id.to_string()),
            until: grant.not_after,
            lease_until,
        };

        let deliveries = vec![self.newest_entry_delivery(tx, relationship)?];
        self.replies
            .reply_when_delivered(tx, ticket, command::Grant::box_output(view), deliveries);
        Ok(())
    }

    /// Makes a grant and starts to deliver it. If the terms mix computed answers with other fields,
    /// the answers get a second grant in mode `once`, which is the second value returned.
    pub(super) fn lend(
        &mut self,
        tx: &mut Tx<'_>,
        relationship: &Relationship,
        terms: GrantTerms,
    ) -> StepResult<(Grant, Option<Grant>)> {
        let (terms, answers_terms) = split_off_answers(tx, relationship, terms)?;
        let grant = create_grant(tx, relationship, terms)?;
        let grant = self.deliver_new_grant(tx, relationship, grant)?;
        let Some(answers_terms) = answers_terms else {
            return Ok((grant, None));
        };

        let answers_grant = create_grant(tx, relationship, answers_terms)?;
        let answers_grant = self.deliver_new_grant(tx, relationship, answers_grant)?;
        Ok((grant, Some(answers_grant)))
    }

    /// Marks the ask that a new grant answers, if any, and appends as many of the grant's values to
    /// our log as is possible now. Returns the updated grant.
    fn deliver_new_grant(
        &mut self,
        tx: &mut Tx<'_>,
        relationship: &Relationship,
        mut grant: Grant,
    ) -> StepResult<Grant> {
        if let Some(ask) = grant.ask {
            ask::mark_answered(tx, relationship, ask, &grant)?;
        }

        // A `once` grant lends the present versions, so its cells are sealed and appended now even
        // if the peer is offline.
        if grant.mode == Mode::Once {
            delivery::cut_once(tx, relationship, &mut grant)?;
            if !self.sessions.is_connected(relationship.id) {
                // The cells are queued, and none is delivered yet.
                grant.delivered_through = 0;
                grant.save(tx);
            }
        } else if self.is_within_reach(relationship.id) {
            delivery::append_next_entry(tx, relationship, &mut grant)?;
        }

        self.schedule_head_renewal(tx, relationship)?;
        grant_history::emit_for_grant(tx, relationship, EventKind::Granted, &grant, tx.wall());
        Ok(grant)
    }
}

/// Reads fields of our own records. The path of a record stands for all its fields.
fn read_own_fields(tx: &Tx<'_>, paths: &[Path]) -> StepResult<Vec<FieldView>> {
    let mut views = Vec::new();
    for path in paths {
        match path {
            Path::Field(path) => views.push(record::read_field(tx, path)?),
            Path::Record(record) => views.extend(record::read_fields(tx, record)?),
        }
    }
    Ok(views)
}

/// The selectors to lend for an ask: those in `only`, or all that were asked for if `only` is
/// empty. A selector that was not asked for is refused.
fn selectors_to_lend(ask: &Ask, only: Vec<Selector>) -> Result<Vec<Selector>, Refusal> {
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
