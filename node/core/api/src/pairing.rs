//! Invitations, and the pairing of two nodes.

use std::time::Duration;

pub use allod_protocol::step::command::PairingStage as PairingState;
use allod_protocol::{
    model::limits::ACCEPT_WITHIN,
    peer::{pairing::invitation::Scanned, platform::Platform},
    step::command::{Emoji, InvitationView, PairingView},
};

use crate::{
    DeliveryJson, ErrorBody, Items, PlannedAskJson, Time, Word, to_texts, word::PairingStageSchema,
};

/// The id of the refusal that asks for consent to a code's relays.
pub const RELAYS_NOT_AGREED: &str = "node-relays-not-agreed";
/// How long a client waits for a call that reads a code and reaches its node.
pub const PAIRING_DEADLINE: Duration = ACCEPT_WITHIN.saturating_add(Duration::from_secs(10));

operations! {
    /// Opens an invitation.
    POST "/v1/invitations" Invite {
        /// How long it is good, in seconds; 120 unless given.
        #[serde(deserialize_with = "allod_text::json::integer")]
        expires_s: Option<u64>,
        /// The label of the customer's account, which they see before they confirm: 128 bytes at
        /// most.
        account: Option<String>,
        /// A company's own number for the customer, which is never sent: 128 bytes at most. It
        /// needs an `account`.
        customer: Option<String>,
        /// What is asked of them once both sides are paired.
        ask: Option<PlannedAskJson>,
        /// It links another device of the same person, which must accept it with `device` too.
        device: bool,
    } -> InvitedJson, is_stable = true;

    /// Recent invitations, without their secrets.
    GET "/v1/invitations" ListInvitations -> Items<InvitationJson>, is_stable = true,
        is_for_computers = true;

    /// Cancels all that are open.
    DELETE "/v1/invitations" CancelInvitations -> Items<InvitationJson>, is_stable = true,
        is_for_computers = true;

    /// Accepts someone's invitation; answers once there are words to compare. A counter code is
    /// refused with the id `code-needs-check-in`, since it begins with `POST /v1/previews`.
    POST "/v1/accept" AcceptInvitation(
        /// The invitation, `ALLOD:…`, or a link or a message that holds it.
        text: String,
    ) {
        /// What the peer is to be called here.
        name: Option<String>,
        /// The relays that may be contacted for it. If it names one that is neither here nor ours,
        /// the request is refused with the id `node-relays-not-agreed`, whose fact `relays` lists
        /// them, and nobody is contacted.
        relays: Vec<String>,
        /// It links another device of the same person, which must have invited with `device` too.
        device: bool,
    } -> PairingJson, is_stable = true;

    /// Looks for a peer at an invitation's addresses. Nothing changes unless it proves itself
    /// there.
    POST "/v1/peers/{name}/moved" ReportMove[name](
        /// An invitation that is said to be this peer's. It may be used or expired.
        text: String,
    ) {
        /// The relays that may be contacted for it, as for `POST /v1/accept`.
        relays: Vec<String>,
    } -> MovedJson;

    /// Waits until a pairing has gone past the stage that was seen last, or for 25 seconds.
    GET "/v1/pairings/{id}" ShowPairing[id] {
        /// `open` unless given, `comparing` or `waiting`
        #[schema(value_type = Option<PairingStageSchema>)]
        seen: Option<PairingState>,
    } -> PairingJson, is_stable = true;

    /// Says whether the words are the same on both screens.
    #[serde(transparent)]
    POST "/v1/pairings/{id}/confirm" ConfirmPairing[id](body: ConfirmRequest) -> PairingJson,
        is_stable = true;
}

states! {
    /// Whether an invitation can still be accepted, or why not.
    pub enum InvitationState {
        Open = "open",
        Used = "used",
        Expired = "expired",
        Cancelled = "cancelled",
    }
}

json_structs! {
    /// An invitation to show.
    #[derive(Clone)]
    pub struct InvitedJson {
        /// Its pairing's id.
        id: String,
        /// The text, which the QR code holds unless there is a `link`. Whoever has it can try to
        /// pair, once.
        invitation: String,
        /// `APP#INVITATION`, which a phone's camera opens. Allod reads it like the text. It is
        /// missing until the app's address is set (`allod admin app`), and a camera then opens
        /// nothing.
        link?: Option<String>,
        /// It links a device.
        device?: bool,
        expires: Time,
    }

    /// An invitation without its secret.
    pub struct InvitationJson from invitation: InvitationView {
        id: String,
        expires: Time,
        /// `open`, `used`, `expired` or `cancelled`.
        state: Word<InvitationState> as String = Word::parse(invitation.state),
    }

    /// What `POST /v1/pairings/{id}/confirm` takes.
    #[serde(deny_unknown_fields)]
    pub struct ConfirmRequest {
        /// Whether both screens show the same words.
        same: bool,
        /// For the side that accepted an invitation with an `account`: that account. It says that
        /// the person has recognised it as their own, and `same` is refused without it.
        account?: Option<String>,
    }

    /// How far a pairing is.
    #[derive(Clone, Default)]
    pub struct PairingJson from pairing: PairingView {
        id: String,
        /// `open`, `comparing`, `waiting` (for the other side's person), `paired` or `ended`.
        stage: Word<PairingState> as String,
        peer?: Option<String>,
        /// Six words, once they are known.
        words: Vec<String>,
        /// Seven emoji that say the same.
        emoji: Vec<EmojiJson>,
        /// Whether our side's person said that they are the same.
        confirmed: bool = matches!(pairing.stage, PairingState::Waiting | PairingState::Paired),
        /// How many others tried the same invitation.
        others_tried: u64,
        /// The account that the inviter says this is for.
        account?: Option<String>,
        /// The relationship's id, once there are words, and unless the pairing ended.
        person?: Option<String>,
        /// The customer number that our invitation carried, or else its account.
        customer?: Option<String>,
        /// A customer who was connected already has used the invitation. `person` is their existing
        /// id, the words are those on their receipt, and there are no emoji. They get `customer`
        /// only if they have neither a number nor an account.
        returning?: bool = pairing.is_returning,
        /// It was begun here to link a device.
        device?: bool = false,
        /// Why it ended.
        error?: Option<serde_json::Value> as Option<ErrorBody> = None,
    }

    /// One emoji and its name.
    #[derive(Clone)]
    pub struct EmojiJson from emoji: Emoji {
        emoji: String = emoji.symbol.into(),
        /// In English.
        name: String = emoji.english.into(),
        name_fr: String = emoji.french.into(),
    }

    /// A peer that was found again.
    pub struct MovedJson {
        peer: String,
        /// The invitation's addresses, at one of which it has proved itself.
        addresses: Vec<String>,
        /// Whether it now has what was waiting for it; left out if nothing was.
        deliveries?: Vec<DeliveryJson>,
    }
}

/// The relays that this platform contacts for a code, as requests and sentences write them.
#[must_use]
pub fn invitation_relays(scanned: &Scanned, platform: Platform) -> Vec<String> {
    to_texts(scanned.relays_for(platform))
}

into_field! {
    [] |same: bool| -> ConfirmRequest { ConfirmRequest { same, account: None } }
}

impl ConfirmRequest {
    /// The answer that the words differ.
    pub const DIFFERENT: Self = Self {
        same: false,
        account: None,
    };
}

/// How long a caller may wait for a pairing's next stage. It is below the usual timeouts of proxies
/// and clients.
pub const LONG_POLL: std::time::Duration = std::time::Duration::from_secs(25);
