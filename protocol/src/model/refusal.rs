//! The reasons for which a command is refused.
//!
//! Each case has a stable code for programs, named facts, and the id of its two lines in the node's
//! message catalogues. No case holds a field's value.

use strum::{EnumIter, EnumString, IntoStaticStr};

use crate::model::{id::join_first_ids, path::PathError, time::Timestamp, value::ValueError};

/// The stable error code that programs match on.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, EnumIter, EnumString, IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
pub enum Code {
    /// The command or its arguments are wrong.
    Usage,
    /// The node is not running.
    NotRunning,
    /// What the command names does not exist.
    NotFound,
    /// No grant allows the read.
    NoGrant,
    /// The grant was revoked or given back.
    Revoked,
    /// A grant, an invitation or an offer has expired.
    Expired,
    /// The grant's lease has run out, and the lender has not renewed it.
    LeaseOver,
    /// A person, a peer or a rule declined.
    Declined,
    /// The vault is locked.
    Locked,
    /// Stored data is damaged.
    Damaged,
    /// A peer's history or identity contradicts what we know.
    Forked,
    /// A peer or a server did not answer.
    Unreachable,
    /// The input is malformed.
    Invalid,
    /// The present state does not allow the command.
    Conflict,
    /// The input exceeds a limit on size.
    TooLarge,
    /// The name or the relationship exists already.
    AlreadyExists,
    /// The node could not do it, for example because the disk is full.
    Failed,
    /// The caller has no valid API key or login.
    Unauthorized,
    /// The caller's role or scope does not allow it.
    Forbidden,
    /// A mail server refused our login.
    LoginRefused,
    /// A mail server requires OAuth.
    NeedsOauth,
    /// A mail server offers no trusted TLS connection.
    Untrusted,
    /// A mail server rejected what we sent.
    Rejected,
}

impl Code {
    /// The word on the command line and in JSON.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }

    /// Parses the name that [`Self::as_str`] returns.
    #[must_use]
    pub fn parse(word: &str) -> Option<Self> {
        word.parse().ok()
    }

    /// The process's exit code when a command fails with this error.
    #[must_use]
    pub const fn exit_code(self) -> u8 {
        match self {
            Self::Usage => 2,
            Self::NotRunning => 3,
            Self::NotFound => 4,
            Self::NoGrant | Self::Revoked | Self::Expired | Self::LeaseOver | Self::Declined => 5,
            Self::Unauthorized | Self::Forbidden | Self::LoginRefused | Self::NeedsOauth => 5,
            Self::Locked => 6,
            Self::Damaged | Self::Forked => 7,
            Self::Unreachable | Self::Untrusted => 8,
            Self::Invalid
            | Self::Conflict
            | Self::TooLarge
            | Self::AlreadyExists
            | Self::Failed
            | Self::Rejected => 1,
        }
    }
}

/// One argument of a refusal's message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Fact {
    /// A name, an id or a path.
    Text(String),
    /// A count or a limit.
    Number(u64),
    /// A point in time.
    Time(Timestamp),
}

/// Declares an enum whose cases are messages: each has an id in the catalogues, typed facts and, if
/// it ends a command, a [`Code`].
///
/// | a fact's kind | its field | what it is |
/// |---|---|---|
/// | `Text` | `String` | a name, an id or a path |
/// | `Word` | `&'static str` | a fixed word that selects the message's wording, kept as a [`Fact::Text`] |
/// | `Number` | `u64` | a count or a limit |
/// | `Time` | [`Timestamp`] | a point in time |
#[macro_export]
macro_rules! refusals {
    ($(#[$of:meta])* $type:ident:
        $( $(#[$doc:meta])* $name:ident { $($field:ident : $kind:ident),* } = $id:literal; )*) => {
        $(#[$of])*
        #[derive(Clone, Debug, PartialEq, Eq)]
        pub enum $type {
            $(
                $(#[$doc])*
                $name {
                    $(
                        #[doc = concat!("The message's argument `", stringify!($field), "`.")]
                        $field: $crate::refusals!(@type $kind)
                    ),*
                },
            )*
        }

        impl $type {
            /// Each case's message id and facts: what the catalogues must cover.
            pub const CASES: &[(&str, &[&str])] = &[ $( ($id, &[$(stringify!($field)),*]), )* ];

            /// The key of its message in the catalogues.
            #[must_use]
            pub fn id(&self) -> &'static str {
                match self { $( Self::$name { .. } => $id, )* }
            }

            /// Its facts by name.
            #[must_use]
            pub fn facts(&self) -> Vec<(&'static str, $crate::model::refusal::Fact)> {
                match self {
                    $( Self::$name { $($field),* } => vec![
                        $( (stringify!($field), $crate::refusals!(@fact $kind $field)) ),*
                    ], )*
                }
            }
        }
    };
    ($(#[$of:meta])* $type:ident:
        $( $(#[$doc:meta])* $name:ident $facts:tt = $id:literal, $code:ident; )*) => {
        $crate::refusals! { $(#[$of])* $type: $( $(#[$doc])* $name $facts = $id; )* }

        impl $type {
            /// Each case's code.
            pub const CODES: &[$crate::model::refusal::Code] =
                &[ $( $crate::model::refusal::Code::$code, )* ];

            /// Its stable code.
            #[must_use]
            pub fn code(&self) -> $crate::model::refusal::Code {
                match self { $( Self::$name { .. } => $crate::model::refusal::Code::$code, )* }
            }
        }
    };
    (@fact Word $value:ident) => { $crate::model::refusal::Fact::Text((*$value).to_owned()) };
    (@fact $kind:ident $value:ident) => { $crate::model::refusal::Fact::$kind($value.clone()) };
    (@type Word) => { &'static str };
    (@type Text) => { String };
    (@type Number) => { u64 };
    (@type Time) => { $crate::model::time::Timestamp };
}

refusals! {
    /// Why a command was not done.
    Refusal:

    /// The text is not a path.
    BadPath { path: Text, why: Text } = "bad-path", Usage;
    /// A field path was needed and a record path given.
    NeedsField { path: Text } = "needs-field", Usage;
    /// The text is not of the field's type.
    BadValue { path: Text, expected: Text } = "bad-value", Invalid;
    /// The type is none of the nine.
    UnknownType { word: Text } = "unknown-type", Usage;
    /// The value is larger than a value may be.
    ValueTooLarge { path: Text, bytes: Number } = "value-too-large", TooLarge;
    /// A list or map that is not one.
    BadShape { path: Text } = "bad-shape", Invalid;
    /// The record has as many fields as one may have.
    TooManyFields { record: Text, most: Number } = "too-many-fields", TooLarge;
    /// The field `id` is the record's own id and cannot be written.
    IdIsBuiltIn { path: Text } = "id-is-built-in", Usage;
    /// No such record.
    NoRecord { record: Text } = "no-record", NotFound;
    /// The record has no such field; `nearest` is one that it has, or empty.
    NoField { record: Text, field: Text, nearest: Text } = "no-field", NotFound;
    /// The company's record is about a different peer than the recipient.
    AboutAnother { path: Text, about: Text } = "about-another", Declined;
    /// Values for one customer were to be written into a record about another.
    AboutTaken { record: Text, about: Text, name: Text } = "about-taken", Conflict;
    /// No customer has this word as an account, a typed name or an id.
    AboutUnknown { name: Text } = "about-unknown", NotFound;
    /// The word is a petname that the company is not known to have chosen. `account` is that
    /// peer's, or empty.
    AboutNotChosen { name: Text, id: Text, account: Text } = "about-not-chosen", NotFound;
    /// The company chose the word for several relationships, and `id` is the oldest of them.
    AboutSeveral { name: Text, fits: Text, id: Text } = "about-several", Usage;
    /// The account's label would be read as "everybody" or "nobody".
    BadAccount { account: Text } = "bad-account", Usage;
    /// An account or a customer number has letters that can pass for others.
    LookAlikeLabel { label: Text } = "look-alike-label", Usage;
    /// A person's peers have no accounts.
    OnlyCompaniesHaveAccounts { } = "only-companies-accounts", Usage;
    /// A person has no customers, feed or systems.
    OnlyCompanies { } = "only-companies", Usage;
    /// The company has set up no mirror.
    NoMirror { } = "mirror-none", NotFound;
    /// No system has this name.
    NoSystem { name: Text } = "system-unknown", NotFound;
    /// The system has no webhook.
    NoWebhook { name: Text } = "system-no-webhook", Usage;
    /// Another system has this name.
    SystemNameTaken { name: Text } = "system-name-taken", AlreadyExists;
    /// A system cannot have this name.
    BadSystemName { name: Text } = "system-bad-name", Usage;
    /// The limit of systems is reached.
    TooManySystems { most: Number } = "system-too-many", Conflict;
    /// The mirror is a system that has its own commands.
    SystemIsMirror { } = "system-is-mirror", Usage;
    /// The call to the gateway has no key, or one that is unknown or ended.
    Unauthorized { } = "keys-unauthorized", Unauthorized;
    /// No API key has this name or id.
    NoKey { name: Text } = "keys-unknown", NotFound;
    /// The API key's name is empty, too long, or not one line.
    BadKeyName { most: Number } = "keys-bad-name", Usage;
    /// The word is not a scope of an API key. It is empty if no scope was named.
    BadScope { word: Text } = "keys-bad-scope", Usage;
    /// The limit of API keys is reached.
    TooManyKeys { most: Number } = "keys-too-many", Conflict;
    /// The name or the password is wrong, or the login was removed or is turned off.
    LoginRefused { } = "staff-refused", Unauthorized;
    /// Only the owner can change a customer's name or number.
    OwnerLabels { } = "staff-owner-labels", Forbidden;
    /// An employee named a bank account that is not the company's own.
    OwnerNamesAccounts { } = "staff-owner-names-accounts", Forbidden;
    /// Only the owner can send a credit note, a correction or a file.
    OwnerSendsInvoice { } = "staff-owner-sends-invoice", Forbidden;
    /// No login has this name.
    NoLogin { name: Text } = "staff-unknown", NotFound;
    /// A login has this name already.
    LoginExists { name: Text } = "staff-exists", AlreadyExists;
    /// A login cannot have this name.
    BadLoginName { most: Number } = "staff-bad-name", Usage;
    /// The limit of logins is reached.
    TooManyLogins { most: Number } = "staff-too-many", Conflict;
    /// The text is not a cursor of the audit log.
    BadAuditCursor { } = "audit-bad-cursor", Usage;
    /// The text is not the whole id of a customer.
    NoPerson { id: Text } = "gateway-no-person", NotFound;
    /// The limit of downloads that are not confirmed as deleted is reached.
    TooManyDownloads { most: Number } = "downloads-too-many", Conflict;
    /// No connected customer matches the download.
    NothingToDownload { } = "downloads-nobody", NotFound;
    /// The recipient's name is empty, too long, or not one line.
    BadRecipientName { most: Number } = "recipient-bad-name", Usage;
    /// The recipient's site is not a plain host name.
    BadRecipientSite { } = "recipient-bad-site", Usage;
    /// The recipient gets no selectors, or too many.
    BadRecipientSelection { most: Number } = "recipient-bad-selection", Usage;
    /// The limit of recipients for one purpose is reached.
    TooManyRecipients { most: Number } = "recipient-too-many", Usage;
    /// No recipient has this name.
    NoRecipient { name: Text } = "recipient-unknown", NotFound;
    /// No active grant of this customer names the recipient.
    RecipientNotNamed { name: Text } = "recipient-not-named", NoGrant;
    /// The text is no parcel code, or a character of it is wrong.
    BadParcelCode { } = "parcel-bad-code", Usage;
    /// An order's number is empty, too long, or more than one word.
    BadOrderNumber { most: Number } = "parcel-bad-order", Usage;
    /// No loan has this parcel code.
    ParcelUnknown { code: Text } = "parcel-unknown", NotFound;
    /// No loan here has this parcel code, but it may wait at a relay that we have not read.
    ParcelRelaysUnread { code: Text } = "parcel-relays-unread", Unreachable;
    /// Several loans have this parcel code.
    ParcelAmbiguous { code: Text } = "parcel-ambiguous", Conflict;
    /// The code does not serve this order, so its customer was asked, and has not answered.
    ParcelAsked { order: Text } = "parcel-asked", NoGrant;
    /// The code has `served` another order, and the caller did not want its customer asked yet.
    ParcelOtherOrder { order: Text, served: Text } = "parcel-other-order", Conflict;
    /// The code has no such number that staff could correct.
    ParcelNeverServed { order: Text } = "parcel-never-served", Conflict;
    /// She was asked for this order, and said no.
    ParcelDeclined { order: Text } = "parcel-declined", Declined;
    /// She lends nothing for this order, and can't be asked for it again.
    ParcelGone { order: Text } = "parcel-gone", NoGrant;
    /// The code was used for too many other orders, so she is asked for no further one.
    ParcelOverused { code: Text } = "parcel-overused", NoGrant;
    /// The loan runs, but its address can't be read until its lender is heard.
    ParcelNotHeard { } = "parcel-not-heard", Unreachable;
    /// The order's loan does not let this recipient have its address.
    ParcelRecipientNotNamed { name: Text } = "parcel-recipient-not-named", NoGrant;
    /// The grants that name a recipient lend different addresses, and the read names none of them.
    SeveralAddresses { grants: Text } = "several-addresses", Conflict;
    /// No single grant that this read may take has an id that begins so.
    NoReadableGrant { id: Text } = "no-readable-grant", NoGrant;
    /// The record of an age check is malformed.
    BadCheck { } = "checked-malformed", Usage;
    /// The text is no cursor of a feed.
    BadCursor { } = "feed-bad-cursor", Usage;
    /// The cursor is from before a restore, or from another company's feed.
    OldCursor { } = "feed-old-cursor", Conflict;
    /// In a person's home all records are about that person.
    AboutUs { } = "about-us", Usage;
    /// No relationship has that name. `nearest` is a similar name, or empty.
    NoPeer { name: Text, nearest: Text } = "no-peer", NotFound;
    /// The name is taken, or not one that a peer may have.
    BadPetname { name: Text } = "bad-petname", Usage;
    /// Another peer has that name.
    PetnameTaken { name: Text } = "petname-taken", AlreadyExists;
    /// The beginning of an id fits several things.
    Ambiguous { beginning: Text, fits: Text } = "ambiguous-id", Usage;
    /// No grant has that id.
    NoSuchGrant { id: Text } = "no-such-grant", NotFound;
    /// No import has that id.
    NoSuchImport { id: Text } = "no-such-import", NotFound;
    /// The import was undone before.
    ImportIsUndone { id: Text, at: Time } = "import-is-undone", Conflict;
    /// No case has that id. Here and below, `verb` is the `allod` command that lists the cases of
    /// its type.
    NoSuchCase { id: Text, verb: Text } = "no-such-case", NotFound;
    /// The case has ended.
    CaseIsOver { id: Text, verb: Text } = "case-is-over", Conflict;
    /// Only the other side of the case may take this step.
    OtherSidesStep { id: Text, verb: Text } = "other-sides-step", Usage;
    /// The limit of open cases of one type with this peer is reached.
    TooManyCases { peer: Text, most: Number, verb: Text } = "too-many-cases", Conflict;
    /// The same rights request still waits for its reply.
    RequestIsOpen { peer: Text, id: Text } = "right-is-open", Conflict;
    /// Rights requests go to companies.
    NotACompany { peer: Text } = "not-a-company", Usage;
    /// The request's deadline was extended before, or has passed.
    CannotExtend { id: Text } = "cannot-extend", Conflict;
    /// A refusal, a partial answer or an extension comes without a reason.
    NeedsGround { } = "needs-ground", Usage;
    /// A conclusion has no criteria, or is not about a single peer, so that no answer would include
    /// it.
    ConcludedAboutWhom { record: Text } = "concluded-about-whom", Usage;
    /// An answer is to keep something that the company does not hold about the person.
    NothingToKeep { path: Text, id: Text } = "rights-nothing-to-keep", NotFound;
    /// A partial erasure names nothing to keep.
    KeepWhat { id: Text } = "rights-keep-what", Usage;
    /// Only a partial answer to a request about records keeps some of them.
    KeepsOnlyPartly { id: Text } = "rights-keeps-only-partly", Usage;
    /// The request came without a usable key for its answer.
    TakesNoAnswer { peer: Text, id: Text } = "rights-takes-no-answer", Conflict;
    /// The asker's identity is in doubt, so nothing is erased or corrected for it.
    AskerInDoubt { peer: Text } = "rights-asker-in-doubt", Conflict;
    /// Records were to be included in an answer that hands over and erases none.
    IncludesNothing { id: Text } = "rights-includes-nothing", Usage;
    /// These systems of the company have not given their part of the answer.
    PartsMissing { systems: Text, id: Text } = "rights-parts-missing", Conflict;
    /// The system was added without a say in answers.
    OwesNoPart { name: Text } = "rights-owes-no-part", Conflict;
    /// A part has records, and the answer to this right carries none.
    PartTakesNoRecords { } = "rights-part-no-records", Usage;
    /// A page of a part is not the next one, nor one that came before.
    PartPageOutOfOrder { page: Number, next: Number } = "rights-part-page", Conflict;
    /// A system's part of an answer exceeds the limits.
    PartTooLarge { } = "rights-part-too-large", TooLarge;
    /// A system's part of an answer holds this record twice.
    PartRecordTwice { record: Text } = "rights-part-record-twice", Usage;
    /// A part keeps records without a ground, or until a time that has passed.
    PartKeepsBadly { kind: Text } = "rights-part-keeps-badly", Usage;
    /// The values of a rectification are not here.
    CorrectionsMissing { peer: Text, id: Text } = "rights-corrections-missing", Conflict;
    /// A company has no quote requests, and follows no offers.
    OnlyPeopleQuoteRequest { } = "trade-only-people", Usage;
    /// Quote requests go to companies.
    NotASeller { peer: Text } = "trade-not-a-seller", Usage;
    /// The quote request has no description.
    QuoteRequestWithoutText { } = "trade-no-text", Usage;
    /// A quote request cannot leave without an area.
    QuoteRequestWithoutArea { } = "trade-no-area", Usage;
    /// The quote request would end in the past, or more than thirty days ahead.
    BadQuoteRequestEnd { } = "trade-bad-end", Usage;
    /// The limit of open quote requests is reached.
    TooManyQuoteRequests { most: Number } = "trade-too-many-quote-requests", Conflict;
    /// A quote request is to reveal too many computed answers, or the income.
    BadTells { most: Number } = "trade-bad-tells", Usage;
    /// The quote request was sent already, with other answers or another sentence.
    QuoteRequestIsOut { id: Text } = "trade-quote-request-is-out", Conflict;
    /// None of our relays can serve for this.
    NoRelayToUse { } = "trade-no-relay", Declined;
    /// An offer was chosen for the quote request, and that choice has not ended.
    ChoiceWaits { id: Text } = "trade-choice-waits", Conflict;
    /// No offer has this id.
    NoSuchOffer { id: Text } = "trade-no-offer", NotFound;
    /// The offer breaks a limit.
    BadOffer { } = "trade-bad-offer", Invalid;
    /// A standing offer names no area.
    OfferWithoutArea { } = "trade-offer-no-area", Invalid;
    /// The limit of our own offers is reached.
    TooManyOffers { most: Number } = "trade-too-many-offers", Conflict;
    /// The limit of offers that are typed in for one quote request is reached.
    TooManyTyped { most: Number } = "trade-too-many-typed", Conflict;
    /// The limit of blocked domains is reached.
    TooManyBlocked { most: Number } = "trade-too-many-blocked", Conflict;
    /// The limit of our quotes for one quote request is reached.
    TooManyQuotes { most: Number } = "trade-too-many-quotes", Declined;
    /// An offer that was typed in has no seller that Allod can reach.
    OfferIsTyped { from: Text } = "trade-offer-typed", Declined;
    /// The offer is no longer valid.
    OfferEnded { id: Text } = "trade-offer-ended", Expired;
    /// This program does not know the offer's purpose.
    OfferPurposeUnknown { id: Text } = "trade-offer-purpose", Declined;
    /// The seller does not say that it signs the terms with this name.
    OfferAgainstTerms { id: Text, name: Text } = "trade-offer-against-terms", Declined;
    /// The offer asks for a sensitive field, and the person has not named what they lend.
    OfferAsksDelicate { id: Text, path: Text } = "trade-offer-delicate", Usage;
    /// The person chose a field that the offer does not ask for.
    OfferDoesNotAsk { path: Text } = "trade-offer-does-not-ask", Usage;
    /// No ask has that id.
    NoSuchAsk { id: Text } = "no-such-ask", NotFound;
    /// A person's node has no domain, since its key would be the same for all companies.
    OnlyCompaniesProve { } = "domain-only-companies", Usage;
    /// The text is no host name.
    BadDomain { name: Text } = "domain-bad", Usage;
    /// The limit of relays is reached.
    TooManyRelays { most: Number } = "relays-too-many", Conflict;
    /// Our person has not added this relay.
    NoSuchRelay { relay: Text } = "relays-no-such", NotFound;
    /// This node has named no domain.
    NoDomain { } = "domain-none", NotFound;
    /// The rule would apply to everybody and everything, or lend to anybody.
    EmptyRule { } = "rules-empty", Usage;
    /// No rule answers an assistant.
    NoRuleForAgent { peer: Text } = "rules-agent", Usage;
    /// The person lent this peer nothing that a rule may lend again.
    NothingToLendAgain { peer: Text } = "rules-nothing-lent", NoGrant;
    /// A notice of a breach lacks its selectors or its text, or begins in the future.
    BadBreach { } = "watching-bad-breach", Usage;
    /// The message has no text.
    EmptyMessage { } = "threads-empty", Usage;
    /// A message can go to only one peer at a time.
    MessageToEverybody { } = "threads-everybody", Usage;
    /// We have written the day's number of messages to this peer.
    TooManyMessages { peer: Text, most: Number } = "threads-too-many", Conflict;
    /// As many messages wait for this peer as may.
    MessagesWait { peer: Text, most: Number } = "threads-too-many-wait", Conflict;
    /// The ask is not open.
    AskIsOver { id: Text, state: Text } = "ask-is-over", Conflict;
    /// The ask came from us, and only the other side can answer it.
    OwnAsk { id: Text } = "own-ask", Usage;
    /// The ask came from the other side, which alone can withdraw it.
    NotOwnAsk { id: Text } = "not-own-ask", Usage;
    /// No set of terms has that name.
    NoSuchTerms { name: Text } = "terms-unknown", NotFound;
    /// The set that is the default was removed.
    DefaultTermsGone { name: Text, scope: Text } = "terms-default-gone", Conflict;
    /// It is neither a ready clause nor a sentence.
    NoSuchClause { word: Text } = "terms-no-clause", Usage;
    /// It is neither a purpose nor a class of purposes.
    NoSuchScope { word: Text, nearest: Text } = "terms-no-scope", Usage;
    /// A set of terms cannot have this name.
    BadTermsName { name: Text } = "terms-bad-name", Usage;
    /// A set of terms has this name already.
    TermsExist { name: Text } = "terms-exist", AlreadyExists;
    /// A text has no clause, too many, or too long ones.
    TermsTooLong { } = "terms-too-long", TooLarge;
    /// A company cannot propose terms or lend under them.
    OnlyPeoplePropose { } = "terms-only-people", Usage;
    /// A person cannot accept terms in advance or ask with them.
    OnlyCompaniesAccept { } = "terms-only-companies", Usage;
    /// There has been a counter-offer already.
    OneCounterOffer { id: Text } = "terms-one-counter", Conflict;
    /// The proposal is signed, declined or past its end.
    TermsAnswered { id: Text } = "terms-answered", Conflict;
    /// The ask brings no terms to answer.
    AskHasNoTerms { id: Text } = "terms-not-in-ask", Usage;
    /// The terms of a grant were never proposed to the peer.
    TermsNotSigned { peer: Text, name: Text } = "terms-not-signed", Conflict;
    /// The peer has not answered the terms of a grant yet.
    TermsAwaited { peer: Text, id: Text } = "terms-awaited", Conflict;
    /// The peer wants other terms, and the person has not answered.
    TermsDiffer { peer: Text, id: Text } = "terms-differ", Conflict;
    /// The peer declined the terms of a grant.
    TermsDeclined { peer: Text } = "terms-refused", Declined;
    /// The peer is no company, or its program is too old to sign terms.
    TermsCannotBeSigned { peer: Text } = "terms-cannot-sign", Conflict;
    /// The agreement that a grant names is not here.
    AgreementGone { id: Text } = "terms-agreement-gone", NotFound;
    /// The selection names something that was not asked.
    NotAsked { selector: Text } = "not-asked", Usage;
    /// The limit of open asks to this peer is reached.
    TooManyAsks { peer: Text, most: Number } = "too-many-asks", Conflict;
    /// The peer would not store another grant of ours.
    TooManyGrants { peer: Text } = "too-many-grants", Conflict;
    /// The company was restored, and has not said yet which systems hold data.
    SystemsUnreviewed { } = "review-first", Conflict;
    /// The company was restored, and has not said yet that its gifts go on.
    GiftsUnreviewed { } = "review-gifts-first", Conflict;
    /// The company was restored, and lacks the URL with which it could empty the mirror's database.
    MirrorNeedsUrl { } = "mirror-url-first", Conflict;
    /// Nothing of this name waits for review after a restore.
    NothingToReview { id: Text } = "review-unknown", NotFound;
    /// A round of asking all customers has not ended yet, and has asked this many.
    StillAskingEverybody { count: Number } = "ask-everybody-busy", Conflict;
    /// The peer lends nothing there.
    NoGrantFrom { peer: Text, path: Text } = "no-grant", NoGrant;
    /// The field is lent for several purposes, and the read names none.
    SeveralPurposes { peer: Text, path: Text, purposes: Text } = "several-purposes", NoGrant;
    /// The parts of an address were lent at different times, so they may not belong together.
    MixedAddress { peer: Text, record: Text } = "mixed-address", Conflict;
    /// The address that a new grant would lend by default has been removed.
    AddressRemoved { } = "address-removed", NotFound;
    /// The peer lends a whole address, in which this line is empty.
    EmptyLine { peer: Text, path: Text, record: Text } = "empty-line", NotFound;
    /// The record holds no address of the person's own, or can't hold one.
    NotAnAddress { record: Text } = "not-an-address", Usage;
    /// The grant has no line of `contact/me`, so it has no address to replace.
    NoAddressLent { id: Text } = "no-address-lent", Usage;
    /// The field is lent for `purposes`, and the read names another.
    OtherPurpose { peer: Text, path: Text, purpose: Text, purposes: Text }
        = "other-purpose", NoGrant;
    /// The peer lends nothing of that record.
    NothingOfRecord { peer: Text, record: Text } = "no-grant-of-record", NoGrant;
    /// We lend that peer nothing under the selector, or nothing at all if none is named.
    NothingLent { peer: Text, selector: Text } = "nothing-lent", NotFound;
    /// The field is lent as a part of a column, which can only be revoked whole.
    LentInColumn { peer: Text, selector: Text, column: Text } = "lent-in-column", Conflict;
    /// This copy of the home lists no such grant, but another copy may have made one.
    LoansUnlisted { peer: Text } = "loans-unlisted", NotFound;
    /// The peer revoked the grant.
    GrantRevoked { peer: Text, path: Text, at: Time } = "taken-back", Revoked;
    /// We gave it back.
    GivenBack { peer: Text, path: Text, at: Time } = "given-back", Revoked;
    /// The peer gives this field, so its values are among our own records of that kind.
    IsGift { peer: Text, path: Text, kind: Text } = "is-gift", NoGrant;
    /// Only a company's node can use mode give.
    OnlyCompaniesGive { } = "only-companies-give", Usage;
    /// A record to give has no fields.
    GiftEmpty { } = "give-empty", Usage;
    /// The record to give exists, and is about somebody else or nobody.
    GiftTaken { record: Text } = "give-taken", Conflict;
    /// The customer gave back a gift of this kind.
    GiftRefused { peer: Text, kind: Text } = "give-refused", Conflict;
    /// The record to give has the id `me`, which is for the company's own details.
    GiftOwnDetails { record: Text } = "give-own-details", Conflict;
    /// An ask cannot use mode give.
    GiftAsked { } = "gift-asked", Usage;
    /// Records of this kind can't be asked for, lent or given.
    ReservedKind { kind: Text } = "reserved-kind", Usage;
/// A record of the kind `only_for` can be selected only by `*`.
    OnlyForByName { name: Text } = "only-for-by-name", Usage;
    /// A computed answer can't be written or removed.
    AnswersAreComputed { } = "answers-are-computed", Usage;
    /// Computed answers can't be selected by `*`.
    AnswersByName { } = "answers-by-name", Usage;
    /// A computed answer can be lent only in mode once.
    AnswersOnce { } = "answers-once", Usage;
    /// A company has no computed answers of its own.
    AnswersOfPersons { } = "answers-of-persons", NotFound;
    /// No computed answer has this path.
    NoSuchAnswer { path: Text } = "answers-unknown", NotFound;
    /// No value of this answer was passed to the engine.
    AnswerNotComputed { path: Text } = "answers-not-computed", NotFound;
    /// The grant is one that we gave, so we cannot give it back.
    OwnGrant { id: Text } = "own-grant", Usage;
    /// The grant was ended before.
    GrantIsOver { id: Text, state: Text } = "grant-is-over", Conflict;
    /// The grant ended as agreed.
    GrantExpired { peer: Text, path: Text, at: Time } = "grant-expired", Expired;
    /// The lease has run out, because the lender has not synced for too long.
    LeaseOver { peer: Text, heard: Time, ended: Time } = "lease-over", LeaseOver;
    /// The lender is connected, but its clock is too far from ours to renew the lease.
    ClocksDiffer { peer: Text, minutes: Number } = "clocks-differ", LeaseOver;
    /// The field is lent, but its value has not arrived yet.
    NotArrived { peer: Text, path: Text } = "not-arrived", NotFound;
    /// A live answer was needed and did not come.
    NoLiveAnswer { peer: Text } = "no-live-answer", Unreachable;
    /// More live reads than the grant allows in an hour.
    TooManyReads { peer: Text, path: Text, most: Number } = "too-many-reads", Declined;
    /// The word is no purpose; `nearest` are some that are.
    UnknownPurpose { word: Text, nearest: Text } = "unknown-purpose", Usage;
    /// The end time is in the past, or too far ahead.
    BadEnd { } = "bad-end", Usage;
    /// The invitation's lifetime is zero or too long.
    BadExpiry { most_s: Number } = "bad-expiry", Usage;
    /// The lease is shorter or longer than one may be.
    BadLease { least_s: Number, most_s: Number } = "bad-lease", Usage;
    /// What is lent in this mode has no lease.
    NoLease { mode: Text } = "no-lease", Usage;
    /// An order's loan can't have this mode.
    OrderMode { } = "order-mode", Usage;
    /// An order's loan must end sooner.
    OrderTooLong { days: Number } = "order-too-long", Usage;
    /// A request proposes a lease that is no whole number of days, or too long.
    BadProposedLease { days: Number } = "bad-proposed-lease", Usage;
    /// Too many selectors at once, or none.
    BadSelection { most: Number } = "bad-selection", Usage;
    /// The text is longer than such a text may be.
    TextTooLong { what: Text, most: Number } = "text-too-long", TooLarge;
    /// An entry would exceed the limits that its reader accepts.
    TooMuchToSay { } = "too-much-to-say", TooLarge;
    /// The peer's two histories differ.
    Forked { peer: Text } = "forked", Forked;
    /// The peer showed an entry of ours that this home does not have.
    OlderCopy { peer: Text } = "older-copy", Forked;
    /// We are already connected with the inviter, under this name.
    ConnectedAlready { peer: Text } = "connected-already", AlreadyExists;
    /// The other side broke off before the words were shown. A node that is already connected with
    /// us does that.
    BrokenOff { } = "broken-off", Declined;
    /// The peer has not said that it reads what would be sent.
    PeerTooOld { peer: Text } = "peer-too-old", Conflict;
    /// No assistant has this name.
    NoAgent { name: Text } = "agent-unknown", NotFound;
    /// The assistant's name is in use.
    AgentNameTaken { name: Text } = "agent-name-taken", AlreadyExists;
    /// The limit of assistants is reached.
    TooManyAgents { most: Number } = "agent-too-many", Conflict;
    /// An assistant can't be lent to in this way.
    AgentTerms { peer: Text } = "agent-terms", Usage;
    /// The relationship is closed.
    PeerClosed { peer: Text } = "peer-closed", Conflict;
    /// Pairing with that peer is not finished.
    PeerPending { peer: Text } = "peer-pending", Conflict;
    /// The limit of open invitations or pairings is reached.
    TooManyOpen { most: Number } = "too-many-open", Conflict;
    /// Not an invitation at all.
    NotAnInvitation { begins: Text } = "not-an-invitation", Invalid;
    /// The end of the invitation is missing.
    InvitationCut { } = "invitation-cut", Invalid;
    /// A letter of the invitation is wrong.
    InvitationDamaged { } = "invitation-damaged", Invalid;
    /// Made by a newer program.
    InvitationNewer { version: Number } = "invitation-newer", Invalid;
    /// A counter code of format 2.
    CodeOlder { } = "code-older", Invalid;
    /// The invitation's time is over.
    InvitationExpired { seconds: Number } = "invitation-expired", Expired;
    /// The invitation was used, by us or by someone else.
    InvitationUsed { } = "invitation-used", Conflict;
    /// Our own invitation.
    InvitationOwn { } = "invitation-own", Invalid;
    /// Nobody answered at the invitation's addresses.
    InviterSilent { } = "inviter-silent", Unreachable;
    /// Whoever answered at an invitation's addresses did not prove to be this peer.
    NotThatPeer { peer: Text } = "moved-not-proved", Declined;
    /// Nobody answered where this peer was looked for.
    MovedSilent { peer: Text } = "moved-silent", Unreachable;
    /// This node listens on no address that an invitation could name.
    NoAddress { } = "no-address", Failed;
    /// The other side is not the invitation's author, or the handshake failed.
    PairingFailed { } = "pairing-failed", Invalid;
    /// Our person said that the words differ.
    WordsDiffer { } = "words-differ", Declined;
    /// The other person said no.
    OtherDeclined { } = "other-declined", Declined;
    /// Nobody confirmed in time.
    PairingTimedOut { } = "pairing-timed-out", Expired;
    /// We confirmed, but did not hear from the other side in time. It may consider itself paired.
    PairingUnheard { peer: Text } = "pairing-unheard", Unreachable;
    /// This home was restored, and its person has not resumed the peer's grants.
    PeerRestored { peer: Text } = "peer-restored", Conflict;
    /// A phone is not there to answer live reads.
    ReferenceOnPhone { } = "reference-on-phone", Usage;
    /// A person's devices don't lend to each other.
    LendingToDevice { peer: Text } = "lending-to-device", Usage;
    /// A company, or whoever has a counter code, was to be linked as a device.
    NotADevice { } = "not-a-device", Usage;
    /// No linked device has this name.
    NoSuchDevice { name: Text } = "no-such-device", NotFound;
    /// No linked device lists a grant with this id.
    NoSuchDeviceLoan { id: Text } = "no-such-device-loan", NotFound;
    /// The limit of linked devices is reached.
    TooManyDevices { most: Number } = "too-many-devices", Conflict;
    /// Two nodes claim to be this peer, so the relationship is frozen.
    Contested { peer: Text } = "contested", Forked;
    /// No restore of this peer waits for approval.
    NoBackupWaits { peer: Text } = "no-backup-waits", Conflict;
    /// The claim to be this peer is contested, so a yes must name its six words.
    ClaimNeedsWords { peer: Text } = "claim-needs-words", Conflict;
    /// Another claim to be this peer has taken the place of the one that the user was shown.
    ClaimChanged { peer: Text } = "claim-changed", Conflict;
    /// No claim to be this peer has these words.
    ClaimWordsDiffer { peer: Text } = "claim-words-differ", Conflict;
    /// This home was restored, and the peer has not synced since.
    NotHeardYet { peer: Text } = "not-heard-yet", Unreachable;
    /// This home was restored, and what this peer lends may have been revoked since the backup
    /// was made.
    LentNotHeard { peer: Text } = "lent-not-heard", LeaseOver;
    /// Nothing is suspended towards this peer.
    NotSuspended { peer: Text } = "not-suspended", Conflict;
    /// No such pairing or invitation.
    NoSuchPairing { } = "no-such-pairing", NotFound;
    /// The invitation was cancelled here.
    PairingCancelled { } = "pairing-cancelled", Declined;
    /// A person's node makes no counter code.
    OnlyCompaniesHaveCodes { } = "code-only-companies", Usage;
    /// A later shard takes no new customers, and changes neither the codes nor the domain.
    OnlyFirstShard { } = "only-first-shard", Conflict;
    /// The limit of counter codes is reached.
    TooManyCodes { most: Number } = "code-too-many", Conflict;
    /// None of our counter codes has this id, or it was withdrawn.
    NoSuchCode { id: Text } = "code-not-found", NotFound;
    /// The company signed that it withdrew the counter code.
    CodeWithdrawn { } = "code-withdrawn", Expired;
    /// Whoever answered at a counter code's addresses says that it does not know the code.
    CodeUnknownThere { } = "code-unknown-there", NotFound;
    /// The card is not signed by the keys that the code names.
    CodeNotProved { } = "code-not-proved", Declined;
    /// The domain of a counter code does not name the key of its card.
    CodeNotOfSite { site: Text } = "code-not-of-site", Declined;
    /// No verified website lists this code as its checkout.
    CheckoutUnverified { } = "checkout-unverified", Declined;
    /// The tap at a checkout lacks the name or a line of the address.
    CheckoutNeedsAddress { } = "checkout-needs-address", Conflict;
    /// The saved address of an order has no recipient.
    CheckoutNeedsRecipient { record: Text } = "checkout-needs-recipient", NotFound;
    /// Her orders at a shop went to several addresses, and she has chosen none for this one.
    OrderNeedsAddress { order: Text } = "order-needs-address", Usage;
    /// The shop's card does not accept her terms, and an order can't wait for its signature.
    CheckoutTermsUnsigned { peer: Text } = "checkout-terms-unsigned", Conflict;
    /// The loan of an order reached neither the shop nor a relay in time, and has ended.
    CheckoutNotSent { } = "checkout-not-sent", Unreachable;
    /// The loan of an order can't be made anew, since the order holds its parcel code.
    OrderIsFixed { } = "order-is-fixed", Conflict;
    /// The company has replaced the key of this code's card.
    CodeOutdated { peer: Text } = "code-outdated", Expired;
    /// The company has issued no card for two weeks, so nobody new can connect.
    CardExpired { peer: Text } = "card-expired", Expired;
    /// The card is signed by the lasting key of a company that we know, but our relationship with
    /// that company has not proven its card key.
    CardKeyUnproven { peer: Text } = "card-key-unproven", Conflict;
    /// The same, while a company without a domain has not answered our opening. It may have lost
    /// that together with its former card key, and then never proves the new one.
    OpeningMayBeLost { peer: Text } = "opening-may-be-lost", Conflict;
    /// The company has yet to answer our opening, so there are no six words to compare.
    OpeningUnanswered { peer: Text } = "opening-unanswered", Conflict;
    /// A counter code was given where an invitation is accepted.
    CodeNeedsCheckIn { } = "code-needs-check-in", Usage;
    /// The invitation has no card, as a person's never has.
    NoPreview { } = "no-preview", NotFound;
    /// The text is not the token of a preview.
    PreviewDamaged { } = "preview-damaged", Invalid;
    /// The invitation is that of a company that we don't know, so its words must be compared.
    WordsNeeded { } = "words-needed", Conflict;
    /// The preview no longer fits how things stand with the company.
    CheckInFailed { peer: Text } = "check-in-failed", Conflict;
    /// The invitation links her to an account, and her check-in does not name that one.
    AccountNotAgreed { peer: Text, account: Text } = "check-in-account-not-agreed", Conflict;
    /// The invitation connects her to an account, and she has not said that it is hers.
    PairingAccountNotAgreed { account: Text } = "pairing-account-not-agreed", Conflict;
    /// An invitation's account has an invisible character or a quotation mark.
    AccountCannotBeShown { } = "account-cannot-be-shown", Usage;
    /// An invitation with a customer number names no account, so she could not see whose it is.
    CustomerNeedsAccount { } = "customer-needs-account", Usage;
    /// Nobody answered there.
    CounterSilent { } = "code-silent", Unreachable;
    /// The company's disk is nearly full, so it takes no new customers.
    CounterBusy { } = "code-busy", Unreachable;

    /// The home is retired for a move, and only reads.
    Moving { } = "relocation-under-way", Conflict;
    /// The home is not retired.
    NotMoving { } = "relocation-none", Conflict;
    /// The home that replaces this one runs.
    HasMoved { } = "relocation-over", Conflict;
    /// The disk is full, and nothing of the command was written.
    DiskFull { } = "disk-full", Failed;
    /// The store failed before the command was handled, and the node stops.
    StoreFailed { } = "store-failed", Failed;
    /// The store is damaged.
    Damaged { } = "damaged", Damaged;
    /// The vault is locked.
    Locked { } = "locked", Locked;
    /// The node is too busy to take this now.
    Busy { } = "busy", Failed;
}

impl Refusal {
    /// The refusal for an abbreviated id, `beginning`, that matches all of `ids`. It lists the
    /// first five.
    pub fn ambiguous(beginning: &str, ids: impl Iterator<Item = String>) -> Self {
        Self::Ambiguous {
            beginning: beginning.to_owned(),
            fits: join_first_ids(ids),
        }
    }

    /// The refusal for a text that is not a path.
    #[must_use]
    pub fn bad_path(path: &str, error: &PathError) -> Self {
        Self::BadPath {
            path: path.to_owned(),
            why: error.to_string(),
        }
    }

    /// The refusal for an invalid value.
    #[must_use]
    pub fn bad_value(path: &str, error: &ValueError) -> Self {
        let path = path.to_owned();
        match error {
            ValueError::NotA { expected, .. } => Self::BadValue {
                path,
                expected: expected.to_string(),
            },
            ValueError::TooLarge { bytes } => Self::ValueTooLarge {
                path,
                bytes: u64::try_from(*bytes).unwrap_or(u64::MAX),
            },
            ValueError::Shape => Self::BadShape { path },
        }
    }

    /// Refuses a text of more than `max_bytes`. `what` names the text in the message.
    pub(crate) fn check_length(what: &str, text: &str, max_bytes: usize) -> Result<(), Self> {
        if text.len() > max_bytes {
            Err(Self::TextTooLong {
                what: what.to_owned(),
                most: max_bytes as u64,
            })
        } else {
            Ok(())
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_case_has_an_id_of_its_own() {
        let mut ids: Vec<_> = Refusal::CASES.iter().map(|case| case.0).collect();
        ids.sort_unstable();
        let count = ids.len();
        ids.dedup();
        assert_eq!(ids.len(), count);
    }

    #[test]
    fn codes_read_as_they_are_written() {
        for code in Refusal::CODES {
            assert_eq!(Code::parse(code.as_str()), Some(*code));
        }
    }
}
