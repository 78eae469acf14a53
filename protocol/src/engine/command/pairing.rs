//! The commands that invite, make counter codes, accept an invitation, and confirm a pairing.

use crate::{
    engine::{Live, boxes},
    model::{
        address::{dial_address, multiaddr},
        id::InvitationId,
        limits::INVITATION_LIFETIME_MAX,
        refusal::Refusal,
    },
    peer::{
        markets,
        pairing::{
            code::CodeRow,
            invitation::{Invitee, Scanned},
        },
        relationship::Relationship,
    },
    sharing::ask,
    step::{
        command::{
            self, AnyOutput, Asking, CodeAt, CodeView, Command, Invite, PairingStage, PeerState,
            Ticket, WordsAre,
        },
        tx::{StepResult, Tx},
    },
};

impl Live {
    pub(super) fn invite(&mut self, tx: &mut Tx<'_>, invite: Invite) -> StepResult<AnyOutput> {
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

        let ask = ask
            .map(|asking| ask::plan(tx, *asking, tx.wall().after(lifetime)))
            .transpose()?
            .map(Box::new);
        let invitee = Invitee {
            account,
            customer,
            ask,
        };

        Ok(Invite::output(self.pairings.invite(
            tx,
            &self.reachable(),
            lifetime,
            invitee,
        )?))
    }

    pub(super) fn add_code(
        &self,
        tx: &mut Tx<'_>,
        ask: Option<Box<Asking>>,
        at: CodeAt,
        app: Option<String>,
    ) -> StepResult<CodeView> {
        let ask = ask
            .map(|asking| ask::plan(tx, *asking, tx.wall()))
            .transpose()?
            .map(Box::new);
        let row = CodeRow::add(tx, &self.reachable(), at, ask, app)?;
        self.code_view(tx, row)
    }

    pub(super) fn codes(&self, tx: &Tx<'_>) -> StepResult<Vec<CodeView>> {
        CodeRow::in_use(tx)?
            .into_iter()
            .map(|row| self.code_view(tx, row))
            .collect()
    }

    fn code_view(&self, tx: &Tx<'_>, row: CodeRow) -> StepResult<CodeView> {
        let code = row.code()?;
        let ours: Vec<_> = self
            .listening
            .iter()
            .filter_map(|address| dial_address(address))
            .collect();
        let still = markets::ours(tx)?;
        let named = Scanned::Code(code.clone()).named_markets().into_iter();
        let (markets, lost_markets) =
            named.partition(|url| still.iter().any(|market| market.url == *url));

        Ok(CodeView {
            markets,
            lost_markets,
            id: row.id,
            text: code.to_text(),
            made: row.made,
            is_front: row.is_front,
            app: row.app,
            addresses: code.addresses().iter().map(multiaddr).collect(),
            still_ours: code
                .addresses()
                .iter()
                .filter(|address| ours.contains(address))
                .map(multiaddr)
                .collect(),
            ask: row.ask.map(|planned| ask::shown(*planned)),
        })
    }

    pub(super) fn accept(
        &mut self,
        tx: &mut Tx<'_>,
        ticket: Ticket,
        text: &str,
        petname: Option<String>,
    ) -> StepResult<()> {
        if let Some(name) = petname
            .as_ref()
            .filter(|name| !crate::peer::petname::is_petname(name))
        {
            return Err(Refusal::BadPetname { name: name.clone() }.into());
        }

        let sessions = &self.sessions;
        let connected_at = |tx: &Tx<'_>, addresses: &[String]| {
            // Nodes in different homes share private addresses, so only a direct connection tells
            // who is at one.
            let is_direct = |id: &_| {
                sessions
                    .of(*id)
                    .is_some_and(|session| !session.link.is_through_market())
            };
            for id in sessions.relationships().into_iter().filter(is_direct) {
                let known = Relationship::load(tx, id)?;
                // The connected peer must have signed every address. Otherwise a stranger could add
                // one and learn whom we know.
                if known.state == PeerState::Paired
                    && !addresses.is_empty()
                    && addresses
                        .iter()
                        .all(|address| known.their_profile.addresses.contains(address))
                {
                    return Ok(Some(known.petname));
                }
            }
            Ok(None)
        };
        let (id, scanned, addresses) = self.pairings.accept(tx, text, petname, connected_at)?;
        let outbound_id = self.outbound_id();
        self.pairings.on_outbound(outbound_id, id);
        boxes::dial_inviter(tx, outbound_id, addresses, &scanned)?;
        self.pairings.watch(tx, id, PairingStage::Open, ticket)
    }

    pub(super) fn confirm(
        &mut self,
        tx: &mut Tx<'_>,
        ticket: Ticket,
        id: InvitationId,
        words: WordsAre,
    ) -> StepResult<()> {
        match words {
            WordsAre::TheSame => {
                if let Some((relationship, link)) = self.pairings.confirmed(tx, id)? {
                    let relationship = Relationship::load(tx, relationship)?;
                    let peer = relationship.id;
                    self.confirm_here(tx, relationship)?;
                    self.tell_those_who_wait(tx)?;
                    let greet = !self.sessions.is_live(peer) && !self.sessions.is_greeting(peer);
                    if let Some(link) = link.filter(|link| greet && self.links.contains(link)) {
                        let relationship = Relationship::load(tx, peer)?;
                        self.hello(tx, &relationship, link)?;
                    }
                }
            }
            WordsAre::Different => {
                if let Some((link, request)) = self.pairings.differs(tx, id)? {
                    self.decline_pairing(tx, link, &request);
                }
            }
        }

        tx.reply(
            ticket,
            Ok(command::Confirm::output(self.pairings.view(id)?)),
        );
        Ok(())
    }
}
