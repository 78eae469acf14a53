//! The commands that invite, make counter codes, accept an invitation, and confirm a pairing.

use crate::{
    engine::{EngineState, mailboxes},
    link::session::Sessions,
    model::{
        address::{parse_multiaddr, to_multiaddr},
        id::InvitationId,
        limits::INVITATION_LIFETIME_MAX,
        refusal::Refusal,
        time::Timestamp,
    },
    peer::{
        arrival::PlannedAsk,
        card_key, company_key,
        pairing::{
            app_address,
            code::CodeRow,
            invitation::{Invitee, Scanned},
        },
        relationship::Relationship,
        relays, subject,
    },
    sharing::ask,
    step::{
        command::{
            self, AnyOutput, CodeAddresses, CodeView, Command, Invite, PairingAsk, PairingStage,
            PeerState, Ticket, WordsComparison,
        },
        shard,
        store::StoreResult,
        tx::{StepResult, Tx},
    },
};

impl EngineState {
    /// Makes an invitation, which may carry an ask for whoever accepts it.
    pub(super) fn create_invitation(
        &mut self,
        tx: &mut Tx<'_>,
        invite: Invite,
    ) -> StepResult<AnyOutput> {
        shard::require_first(tx)?;
        let Invite {
            lifetime,
            account,
            customer,
            ask,
        } = invite;
        if lifetime.is_zero() || lifetime > INVITATION_LIFETIME_MAX {
            return Err(Refusal::BadExpiry {
                most_s: INVITATION_LIFETIME_MAX.as_secs(),
            }
            .into());
        }

        let ask = plan_ask(tx, ask, tx.wall().after(lifetime))?;
        // The invitation's card and its handshake are signed with these.
        if subject::is_company(tx)? {
            company_key::ensure(tx)?;
            card_key::ensure(tx)?;
        }
        let invitee = Invitee {
            account,
            customer,
            ask,
        };
        let invitation = self
            .pairings
            .invite(tx, &self.addresses.dialable(), lifetime, invitee)?;
        Ok(Invite::box_output(invitation))
    }

    /// Makes a counter code, which may carry an ask for whoever scans it.
    pub(super) fn add_code(
        &self,
        tx: &mut Tx<'_>,
        ask: Option<Box<PairingAsk>>,
        at: CodeAddresses,
        is_checkout: bool,
    ) -> StepResult<CodeView> {
        let ask = plan_ask(tx, ask, tx.wall())?;
        let row = CodeRow::add(tx, &self.addresses.dialable(), at, ask, is_checkout)?;
        self.code_view(tx, row)
    }

    /// The views of the counter codes in use.
    pub(super) fn list_codes(&self, tx: &mut Tx<'_>) -> StepResult<Vec<CodeView>> {
        CodeRow::load_active(tx)?
            .into_iter()
            .map(|row| self.code_view(tx, row))
            .collect()
    }

    /// Describes a counter code, including which of its addresses and relays are still ours.
    fn code_view(&self, tx: &mut Tx<'_>, row: CodeRow) -> StepResult<CodeView> {
        let code = row.to_code(tx)?;
        let our_addresses: Vec<_> = self
            .addresses
            .all()
            .iter()
            .filter_map(|address| parse_multiaddr(address))
            .collect();
        let our_relays = relays::load_ours(tx)?;
        let named = Scanned::Code(code.clone()).named_relays().into_iter();
        let (relays, lost_relays) =
            named.partition(|url| our_relays.iter().any(|relay| relay.url == *url));

        Ok(CodeView {
            is_unfiled: self.card_publisher.has_failed(),
            relays,
            lost_relays,
            id: row.id,
            text: code.to_text(),
            made: row.created_at,
            is_front: row.is_front,
            is_checkout: row.is_checkout,
            app: app_address::load(tx)?,
            addresses: code.addresses().iter().map(to_multiaddr).collect(),
            still_ours: code
                .addresses()
                .iter()
                .filter(|address| our_addresses.contains(address))
                .map(to_multiaddr)
                .collect(),
            ask: row.ask.map(|planned| ask::describe_planned(*planned)),
        })
    }

    /// Accepts an invitation, and dials its maker. The reply waits until there
    /// are words to compare, or the pairing has ended.
    pub(super) fn accept_invitation(
        &mut self,
        tx: &mut Tx<'_>,
        ticket: Ticket,
        text: &str,
        petname: Option<String>,
    ) -> StepResult<()> {
        shard::require_first(tx)?;
        if let Some(name) = &petname
            && !crate::peer::petname::is_valid_petname(name)
        {
            return Err(Refusal::BadPetname { name: name.clone() }.into());
        }

        let sessions = &self.sessions;
        let connected_at =
            |tx: &Tx<'_>, addresses: &[String]| find_connected_at(tx, sessions, addresses);
        let (id, scanned, addresses) = self.pairings.accept(tx, text, petname, connected_at)?;

        let outbound_id = self.new_outbound_id();
        self.pairings.register_outbound(outbound_id, id);
        mailboxes::dial_inviter(tx, outbound_id, addresses, &scanned)?;
        self.pairings.watch(tx, id, PairingStage::Open, ticket)
    }

    /// Records whether the user saw the same words on both devices, and finishes or cancels the
    /// pairing.
    pub(super) fn confirm_pairing(
        &mut self,
        tx: &mut Tx<'_>,
        ticket: Ticket,
        id: InvitationId,
        words: WordsComparison,
    ) -> StepResult<()> {
        match words {
            WordsComparison::Same => {
                self.pairings.require_agreed_account(tx, id)?;
                self.confirm_same_words(tx, id)?;
            }
            WordsComparison::Different => {
                if let Some((link, request)) = self.pairings.decline(tx, id)? {
                    self.decline_pairing(tx, link, &request);
                }
            }
        }

        let view = self.pairings.view(id)?;
        tx.reply(ticket, Ok(command::Confirm::box_output(view)));
        Ok(())
    }

    /// Confirms a pairing on our side, and opens a session over its link to notify the peer.
    pub(in crate::engine) fn confirm_same_words(
        &mut self,
        tx: &mut Tx<'_>,
        id: InvitationId,
    ) -> StepResult<()> {
        let Some((peer, link)) = self.pairings.confirm(tx, id)? else {
            return Ok(());
        };
        self.confirm_pairing_locally(tx, Relationship::load(tx, peer)?)?;
        self.dispatch_wait_events(tx)?;

        if let Some(link) = link
            && self.links.is_open(link)
            && !self.sessions.is_connected_or_connecting(peer)
        {
            self.send_hello(tx, &Relationship::load(tx, peer)?, link)?;
        }
        Ok(())
    }
}

/// Validates the ask, if any, that is sent to whoever pairs by an invitation or a counter code. Its
/// terms must still be valid if it is sent as late as `latest`.
fn plan_ask(
    tx: &Tx<'_>,
    asking: Option<Box<PairingAsk>>,
    latest: Timestamp,
) -> StepResult<Option<Box<PlannedAsk>>> {
    match asking {
        Some(asking) => Ok(Some(Box::new(ask::plan(tx, *asking, latest)?))),
        None => Ok(None),
    }
}

/// The petname of the paired peer that is connected at these addresses, if there is one.
fn find_connected_at(
    tx: &Tx<'_>,
    sessions: &Sessions,
    addresses: &[String],
) -> StoreResult<Option<String>> {
    for id in sessions.connected_peers() {
        // Nodes on different local networks share private addresses, so only a direct connection
        // shows who is at one.
        let is_direct = sessions
            .newest(id)
            .is_some_and(|session| !session.link.is_through_relay());
        if !is_direct {
            continue;
        }

        // The connected peer must have signed every address. Otherwise a stranger could add one and
        // learn whom we know.
        let peer = Relationship::load(tx, id)?;
        let signed = &peer.their_profile.addresses;
        let has_signed_all = addresses.iter().all(|address| signed.contains(address));
        if peer.state == PeerState::Paired && !addresses.is_empty() && has_signed_all {
            return Ok(Some(peer.petname));
        }
    }
    Ok(None)
}
