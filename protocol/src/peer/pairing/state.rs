//! One pairing in memory: its stage, its handshake, and what people see of it.

use std::time::Duration;

use allod_crypto::{
    KeySchedule, Role, Zeroizing,
    pairing::{
        Bundle, BundleSecrets, Invitation, InviterAwaitsFifth, InviterAwaitsThird, Paired, Sas,
        ScannerAwaitsFourth, ScannerAwaitsSecond,
    },
};

use super::returning::Returning;
use crate::{
    model::{
        id::{InvitationId, Link, RelationshipId},
        refusal::Refusal,
        relay::{MailboxAddress, RelayUrl},
    },
    peer::{
        arrival::PlannedAsk,
        mailboxes,
        mailboxes::{MailboxNeed, RelationshipMailboxes},
        relays,
    },
    step::{
        command::{PairingStage, PairingView, Ticket},
        secret::StoredKey,
        store::StoreResult,
        tx::Tx,
    },
    wire::{
        extras::{Account, MailboxList},
        pair::{AttemptId, PairRequest},
    },
};

/// The state of a handshake.
pub(super) enum Handshake {
    InviterAwaitsThird(Box<InviterAwaitsThird>),
    InviterAwaitsFifth(Box<InviterAwaitsFifth>),
    ScannerDials {
        secrets: Box<BundleSecrets>,
        invitation: Box<Invitation>,
    },
    ScannerAwaitsSecond(Box<ScannerAwaitsSecond>),
    ScannerAwaitsFourth(Box<ScannerAwaitsFourth>),
    ScannerAwaitsDone {
        keys: Box<KeySchedule>,
        rest: Box<FinishedHandshake>,
    },
    /// The handshake has not begun, or is over.
    Idle,
}

/// One pairing, from its invitation until some minutes after its end.
pub(super) struct Pairing {
    pub(super) stage: PairingStage,
    pub(super) role: Role,

    pub(super) handshake: Handshake,
    /// The customer who has used our invitation without a handshake, since she is connected
    /// already.
    pub(super) returning: Option<Returning>,
    /// The id that the inviter drew when the first message came.
    pub(super) attempt: Option<AttemptId>,
    /// The tags that authenticate a `Declined`, ours first and then the peer's. They replace the
    /// attempt's id once both sides have keys.
    pub(super) decline_tags: Option<[AttemptId; 2]>,
    pub(super) link: Option<Link>,
    /// The pending relationship, once the handshake is finished.
    pub(super) relationship: Option<RelationshipId>,
    /// The petname of that relationship.
    pub(super) petname: Option<String>,
    /// The petname that our person typed for the new peer.
    pub(super) requested_petname: Option<String>,
    /// Our name for the inviter, if we are already connected with it.
    pub(super) connected_as: Option<String>,
    pub(super) account: Option<Account>,
    /// The account that our person has recognised as her own.
    pub(super) agreed_account: Option<String>,
    pub(super) customer: Option<String>,
    /// Our invitation's ask, until the relationship's row holds it.
    pub(super) ask: Option<Box<PlannedAsk>>,
    /// The relays that its invitation names.
    pub(super) relays: Vec<RelayUrl>,
    /// The mailboxes that what we scanned names.
    pub(super) named_mailboxes: Vec<MailboxAddress>,
    /// What we scanned names an address that everybody can dial.
    pub(super) is_inviter_public: bool,
    /// The text that we scanned, until its mailboxes have had their turn or its maker has answered.
    pub(super) fallback_text: Option<Zeroizing<String>>,
    /// The mailboxes that our profile listed, until the relationship's row holds them.
    pub(super) mailboxes: RelationshipMailboxes,
    /// The live seed of the coming relationship, from which those mailboxes derive.
    pub(super) live_seed: Option<StoredKey>,
    /// Whether our profile leaves out our name, if we are a person.
    pub(super) withholds_name: bool,
    /// Whether a choice of an offer began it.
    pub(super) by_offer: bool,
    /// The short authentication string: the words and emoji that both people compare.
    pub(super) sas: Option<Sas>,
    /// Why it ended.
    pub(super) end_reason: Option<Refusal>,
    /// How many further attempts were made with the same invitation.
    pub(super) others_tried: u64,
    /// When it ends by itself, on the monotonic clock.
    pub(super) deadline: Duration,
    /// The commands that wait, each with the last stage that its caller knows of.
    pub(super) watchers: Vec<(Ticket, PairingStage)>,
}

/// The limit towards which a pairing counts.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum PairingQuota {
    /// We scanned.
    Scanning,
    /// Somebody used an invitation that our side made.
    Inviting,
    /// It is over, or has not begun.
    Uncounted,
}

impl Pairing {
    pub(super) fn new(role: Role, deadline: Duration) -> Self {
        Self {
            stage: PairingStage::Open,
            role,

            handshake: Handshake::Idle,
            returning: None,
            attempt: None,
            decline_tags: None,
            link: None,
            relationship: None,
            petname: None,
            requested_petname: None,
            connected_as: None,
            account: None,
            agreed_account: None,
            customer: None,
            ask: None,

            relays: Vec::new(),
            named_mailboxes: Vec::new(),
            is_inviter_public: false,
            fallback_text: None,

            mailboxes: RelationshipMailboxes::default(),
            live_seed: None,
            withholds_name: false,
            by_offer: false,
            sas: None,
            end_reason: None,
            others_tried: 0,
            deadline,
            watchers: Vec::new(),
        }
    }

    /// Takes the handshake's state out, since each step consumes it.
    pub(super) fn take_handshake(&mut self) -> Handshake {
        std::mem::replace(&mut self.handshake, Handshake::Idle)
    }

    /// Decides on the mailboxes of the coming relationship, and lists them for our profile.
    /// `is_public` says whether everybody can dial one of the two sides.
    pub(super) fn plan_mailboxes(
        &mut self,
        tx: &mut Tx<'_>,
        is_public: bool,
    ) -> StoreResult<Option<MailboxList>> {
        let our_relays = relays::load_ours(tx)?;
        // Only the side on which a person saw these relays uses them: who scanned them, or
        // who chose an offer.
        let person_saw_relays = match self.role {
            Role::Scanner => !self.by_offer,
            Role::Inviter => self.by_offer,
        };
        if person_saw_relays {
            self.mailboxes.allow_relays(&self.relays);
        }
        if !is_public || self.link.is_some_and(Link::is_through_relay) {
            self.mailboxes.mark_needed(&our_relays);
        }

        self.mailboxes
            .update_own_relays(&our_relays, MailboxNeed::Open);
        let live_seed = self.live_seed.insert(StoredKey::random(tx.rng));
        Ok(self
            .mailboxes
            .to_mailbox_list(&mailboxes::derive_seed(live_seed.bytes())))
    }

    /// The request that tells the other side that this pairing is off, and its link.
    pub(super) fn decline_request(&self) -> Option<(Link, PairRequest)> {
        let attempt = match self.decline_tags {
            Some([our_tag, _]) => our_tag,
            None => self.attempt?,
        };
        Some((self.link?, PairRequest::Declined { attempt }))
    }

    /// Whether a `Declined` request with the id `named` ends this pairing. The peer's secret tag
    /// always does. The attempt's id does so only until our side has confirmed, since whoever
    /// carries the messages knows it, and the other side may be paired from then on.
    pub(super) fn is_declined_by(&self, named: AttemptId) -> bool {
        let has_peer_tag = self
            .decline_tags
            .is_some_and(|[_, peer_tag]| allod_crypto::ct_eq(&peer_tag, &named));
        let attempt_suffices = self.stage <= PairingStage::Comparing;
        has_peer_tag || (attempt_suffices && self.attempt == Some(named))
    }

    pub(super) fn is_in_progress(&self) -> bool {
        !matches!(self.stage, PairingStage::Paired | PairingStage::Ended)
    }

    /// The limit on concurrent pairings towards which this pairing counts now.
    pub(super) fn quota(&self) -> PairingQuota {
        match self.role {
            _ if !self.is_in_progress() => PairingQuota::Uncounted,
            Role::Scanner => PairingQuota::Scanning,
            Role::Inviter if self.attempt.is_some() => PairingQuota::Inviting,
            Role::Inviter => PairingQuota::Uncounted,
        }
    }

    /// The view of this pairing for the user.
    pub(super) fn view(&self, id: InvitationId) -> PairingView {
        let account = self.account.clone().map(|account| account.0);
        let customer = match &self.customer {
            None if self.role == Role::Inviter => account.clone(),
            customer => customer.clone(),
        };
        let person = match self.stage {
            PairingStage::Ended => None,
            _ => self
                .relationship
                .or(self.returning.as_ref().map(|customer| customer.person)),
        };
        let words = match &self.returning {
            Some(customer) => Some(customer.words.clone()),
            None => self.sas.map(|sas| sas.words().map(str::to_owned).to_vec()),
        };
        let emoji = self.sas.map(|sas| sas.emoji().map(|emoji| *emoji).to_vec());

        PairingView {
            id,
            stage: self.stage,
            peer: self.petname.clone(),
            words: words.unwrap_or_default(),
            emoji: emoji.unwrap_or_default(),
            ended: self.end_reason.clone(),
            others_tried: self.others_tried,
            person,
            customer,
            account,

            is_returning: self.returning.is_some(),
            relays: self.relays.clone(),
        }
    }
}

/// What is left of a finished handshake once its secret was turned into keys.
pub(super) struct FinishedHandshake {
    pub(super) role: Role,
    pub(super) signing: allod_crypto::SigningIdentity,
    pub(super) agreement: allod_crypto::AgreementIdentity,
    pub(super) my_bundle: Bundle,
    pub(super) their_bundle: Bundle,
    pub(super) sas: Sas,
    pub(super) transcript: [u8; 32],
}

/// Derives the keys from a finished handshake's secret, and returns them with the rest of its
/// result.
pub(super) fn derive_keys(paired: Paired) -> (KeySchedule, FinishedHandshake) {
    let Paired {
        secret: rs,
        role,
        my_keys: my,
        my_bundle,
        their_bundle,
        sas,
        transcript,
    } = paired;

    let rest = FinishedHandshake {
        role,
        signing: my.signing,
        agreement: my.agreement,
        my_bundle,
        their_bundle,
        sas,
        transcript,
    };
    (rs.into_key_schedule(), rest)
}
