//! The answer to a request that was refused or that failed.

use allod_protocol::model::refusal::Code;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};
use utoipa::ToSchema;

use crate::Word;

states! {
    /// The refusals that an interface tells apart from the others with their code. Each compares
    /// equal to its [`ErrorBody::id`].
    pub enum ErrorId {
        CheckoutBadPage = "node-checkout-bad-page",
        CheckoutNeedsApp = "node-checkout-needs-app",
        CheckoutNeedsRelay = "node-checkout-needs-relay",
        CheckoutOtherSite = "node-checkout-other-site",
        CheckoutOutdated = "node-checkout-outdated",
        AlreadyRunning = "node-already-running",
        BadOffer = "node-bad-offer",
        BillKnown = "node-bill-known",
        ConnectedAlready = "connected-already",
        ImportCutShort = "node-import-cut-short",
        InvitationNewer = "invitation-newer",
        CodeOlder = "code-older",
        LetterUnconfirmed = "letter-unconfirmed",
        NoCheckout = "node-checkout-none",
        NoDomain = "domain-none",
        NotADevice = "not-a-device",
        NotConnected = "node-not-connected",
        NothingToSend = "letter-nothing-to-send",
        OfferAgainstTerms = "trade-offer-against-terms",
        OwnReplyGuessed = "letter-own-guessed",
        PeerTooOld = "peer-too-old",
        RelayUnreachable = "node-relays-unreachable",
        SeveralCompanies = "node-several-companies",
        SocketPathTooLong = "node-socket-path-too-long",
        WrongPassphrase = "node-wrong-passphrase",
    }
}

impl PartialEq<ErrorId> for String {
    fn eq(&self, id: &ErrorId) -> bool {
        self == id.as_str()
    }
}

json_structs! {
    /// Why a request was not done.
    #[schema(as = Error)]
    pub struct ErrorJson {
        error: ErrorBody,
    }
}

// An assistant's socket sends fewer members, so each has a default.
/// The refusal itself.
#[derive(Debug, Serialize, Deserialize, ToSchema)]
pub struct ErrorBody {
    /// The word that programs match on: `usage`, `not_running`, `not_found`, `no_grant`, `revoked`,
    /// `expired`, `lease_over`, `declined`, `locked`, `damaged`, `forked`, `unreachable`,
    /// `invalid`, `conflict`, `too_large`, `already_exists`, `unauthorized`, `forbidden`,
    /// `login_refused`, `needs_oauth`, `untrusted`, `rejected` or `failed`. Others may come.
    #[serde(default)]
    #[schema(value_type = String, required = true)]
    pub code: Word<Code>,
    /// What happened, in English.
    #[serde(default)]
    #[schema(required = true)]
    pub message: String,
    /// What to try, in English.
    #[serde(default)]
    #[schema(required = true)]
    pub r#try: String,
    /// The key of these two lines in the message catalogues.
    #[serde(default)]
    #[schema(required = true)]
    pub id: String,
    /// The facts of these two lines: texts, numbers, times in RFC 3339.
    #[serde(default)]
    #[schema(value_type = Object, required = true)]
    pub facts: Map<String, Value>,
    /// How a table was understood, if it was refused for a guess. Only imports have it, and it is
    /// as unstable as they are.
    #[schema(value_type = Option<Object>)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub table: Option<Box<Value>>,
}

impl ErrorBody {
    /// The text of one fact. It is empty if this refusal has no such fact.
    #[must_use]
    pub fn fact(&self, name: &str) -> &str {
        self.facts
            .get(name)
            .and_then(Value::as_str)
            .unwrap_or_default()
    }
}
