//! What a company's own programs call at its gateway.

use allod_protocol::{
    model::{purpose::Purpose, time::Timestamp},
    step::command::{Mode, PairingAsk, PeerState},
};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};
use utoipa::ToSchema;

use crate::{
    AgeCheckJson, AskedJson, ConfirmRequest, GivenJson, InvitedJson, Items, MessageJson,
    MessagesJson, OpenRightJson, OrText, OwnOfferJson, PairingJson, PairingState, QuoteInput, Raw,
    ReceivedQuoteRequestsJson, RightPartRequest, Time, WaitingForJson, Word, to_texts,
};

operations! {
    /// Opens an invitation for one customer. It works once, and 10,000 may be open.
    POST "/v1/invitations" GatewayInvite(
        /// The company's own number for the customer, which is never sent: 128 bytes at most.
        customer: String,
        /// The account as its user knows it, such as a verified email address: 128 bytes at most.
        /// The customer must recognise it as their own before they are linked to it.
        account: String,
    ) {
        /// What is asked of them once both sides are paired.
        ask: Option<PlannedAskJson>,
        /// How long it is good, in seconds; 120 unless given.
        #[serde(deserialize_with = "allod_text::json::integer")]
        expires_s: Option<u64>,
        /// Whether the answer has the QR code.
        svg: bool,
    } -> CustomerInvitedJson, is_stable = true;

    /// How far a pairing is. With `seen` it waits until the pairing has gone past that stage, or
    /// for 25 seconds.
    GET "/v1/pairings/{id}" GatewayPairing[id] {
        /// The `stage` of the last answer
        #[schema(value_type = Option<crate::word::PairingStageSchema>)]
        seen: Option<PairingState>,
    } -> PairingJson, is_stable = true;

    /// Says whether the words are the same on both screens. Before there are words, `false` cancels
    /// the invitation.
    #[serde(transparent)]
    POST "/v1/pairings/{id}/confirm" GatewayConfirm[id](body: ConfirmRequest)
        -> PairingJson, is_stable = true;

    /// Asks a customer to lend.
    #[serde(transparent)]
    POST "/v1/people/{person}/asks" GatewayAsk[person](body: PlannedAskJson)
        -> AskedJson, is_stable = true;

    /// The customers in the order of their ids, also those who left.
    GET "/v1/people" GatewayListPeople {
        /// Only those who have this number
        customer: Option<String>,
        limit: Option<usize>,
        after: Option<String>,
    } -> GatewayItems<ListedPersonJson>, is_stable = true;

    /// Who changed after the cursor, never what. Without a cursor it lists everybody. Read on until
    /// `items` is empty.
    GET "/v1/feed" GatewayReadFeed {
        /// The `cursor` of the last answer
        after: Option<String>,
        /// 1,000 unless given
        limit: Option<usize>,
        /// Seconds to wait if nobody changed
        #[schema(maximum = 60)]
        wait: Option<u64>,
    } -> FeedJson, is_stable = true;

    /// Confirms that the key's system has made its copies equal, for everybody up to the cursor.
    /// Those who took something back are told that it was dropped once all systems have said so.
    POST "/v1/feed/done" GatewayDone(cursor: String) -> FeedConfirmedJson, is_stable = true;

    /// Counts in the format of OpenMetrics. They name no person, field or system.
    GET "/metrics" GatewayMetrics
        -> Raw, media_type = "application/openmetrics-text", is_stable = true;

    /// All that a person lends for the key's purposes. Each field counts as used, unless the key
    /// belongs to a system. The person then reads that the company keeps it in its own database.
    GET "/v1/people/{person}" GatewayReadPerson[person] {
        /// A few words that the person reads with the use
        reason: Option<String>,
        /// Only the loan with this id. Other loans for its purpose add the name, phone and email
        /// that it lacks.
        grant: Option<String>,
    } -> PersonJson, is_stable = true;

    /// Gives a person the company's own customer number. They never see it.
    PUT "/v1/people/{person}" GatewaySetCustomer[person] {
        /// The company's own number for this person, of 128 bytes at most. Without it, the person
        /// has no number any more.
        customer: Option<String>,
    } -> ChangedPersonJson, is_stable = true;

    /// Tells a person that a copy of these fields was used once. All must be lent for this purpose,
    /// which must be one of the key's.
    POST "/v1/people/{person}/used" GatewayUsed[person](
        /// Fields, such as `contact/me/city`.
        paths: Vec<String>,
        #[schema(value_type = String)]
        purpose: OrText<Purpose>,
    ) {
        /// A few words that the person reads.
        reason: String,
        /// The id of the loan under which they were used. It is needed to count a use of any
        /// address but the latest.
        grant: Option<String>,
    } -> GivenJson, is_stable = true;

    /// What a person's running loans for the key's purposes allow a recipient to get. The person is
    /// told that it was handed over, and that is durable before the answer. If there is nothing,
    /// the call gets 403.
    POST "/v1/people/{person}/passed" GatewayPassed[person](
        /// The recipient's name, as the loans have it.
        to: String,
    ) {
        /// A few words that the person reads.
        reason: String,
        /// The id of the loan to read. It is needed if the loans lend the recipient different
        /// addresses.
        grant: Option<String>,
    } -> PassedJson, is_stable = true;

    /// Writes a record about a person, and gives it for good. Repeating it changes nothing, and
    /// tells nobody. With `everybody` as the person it writes a record such as a price list. That
    /// makes no new gift, but each customer with a standing gift of that kind gets it.
    PUT "/v1/people/{person}/records/{kind}/{id}" GatewayGiveRecord[person, kind, id](
        /// Values by field name: strings, numbers, flags, or flat lists or maps of these. A field
        /// that is left out or `null` stays as it is.
        #[schema(value_type = Object)]
        fields: Map<String, Value>,
    ) -> GivenJson, is_stable = true;

    /// Sends an invoice, a correction or a credit note, which the customer finds among their bills.
    /// Repeating it changes nothing, and another invoice with the same number gets 409.
    #[serde(transparent)]
    POST "/v1/people/{person}/invoices" GatewaySendInvoice[person](
        body: crate::invoice::Invoice,
    ) -> GivenJson, is_stable = true;

    /// The messages between the company and a person, newest first. The feed lists a person who has
    /// written.
    GET "/v1/people/{person}/messages" GatewayListMessages[person] {
        limit: Option<usize>,
        after: Option<String>,
    } -> MessagesJson, is_stable = true;

    /// Sends plain text to one person. Advertising needs their separate yes.
    POST "/v1/people/{person}/messages" GatewaySendMessage[person](
        #[schema(max_length = 2048)]
        text: String,
    ) -> MessageJson, is_stable = true;

    /// The open requests by due date, each with the systems whose part it waits for. One whose
    /// asker is in doubt is left out.
    GET "/v1/rights" GatewayListRights { limit: Option<usize>, after: Option<String> }
        -> GatewayItems<OpenRightJson>, is_stable = true;

    /// Gives the part of the answer that the key's system owes. It replaces the earlier one.
    #[serde(transparent)]
    PUT "/v1/people/{person}/rights/{request}" GatewayPutPart[person, request](
        body: RightPartRequest,
    ) -> WaitingForJson, is_stable = true;

    /// The open quote requests of customers and markets, in the order in which they came. Markets
    /// are read in the background.
    GET "/v1/received-quote-requests" GatewayListQuoteRequests {
        category: Option<String>,
        /// Only quote requests that overlap this area, such as `FR` or `FR-69`.
        area: Option<String>,
        /// `customers` or `markets`.
        from: Option<String>,
        limit: Option<usize>,
        after: Option<String>,
        /// Seconds to wait if no quote request fits
        #[schema(maximum = 60)]
        wait: Option<u64>,
    } -> ReceivedQuoteRequestsJson, is_stable = true;

    /// Answers a quote request with a quote, of which a company may make three.
    #[serde(transparent)]
    POST "/v1/received-quote-requests/{id}/offers" GatewayMakeQuote[id](body: QuoteInput)
        -> OwnOfferJson, is_stable = true;

    /// The company's standing offers and quotes, newest first.
    GET "/v1/offers" GatewayListOffers { limit: Option<usize>, after: Option<String> }
        -> Items<OwnOfferJson>, is_stable = true;

    /// Publishes a standing offer, which replaces the one with the same name. The body is the
    /// offer's file.
    #[serde(transparent)]
    POST "/v1/offers" GatewayPublishOffer(#[schema(value_type = Object)] body: Value)
        -> OwnOfferJson, is_stable = true;

    /// One offer or quote.
    GET "/v1/offers/{id}" GatewayShowOffer[id] -> OwnOfferJson, is_stable = true;

    /// Withdraws an offer or a quote. Repeating it changes nothing.
    DELETE "/v1/offers/{id}" GatewayWithdrawOffer[id] -> OwnOfferJson, is_stable = true;
}

json_structs! {
    /// An invitation for one customer.
    #[schema(as = Invited)]
    pub struct CustomerInvitedJson {
        #[serde(flatten)]
        invited: InvitedJson,
        /// The QR code as an `<svg>` element, if it was asked for.
        svg?: Option<String>,
    }
}

json_enums! {
    /// How things stand with a customer. `paused`: the company was restored, and her values are not
    /// back yet. `restored`: they are, but what the company gives her is still on hold. `frozen`:
    /// two copies claim to be one side, and nothing is shared. `closed`: one side has ended the
    /// relationship.
    pub enum PersonState { Paired, Paused, Restored, Frozen, Closed }
}

impl PersonState {
    /// `is_paused` says that the company's restore withholds this customer's values.
    #[must_use]
    pub const fn new(state: PeerState, is_paused: bool) -> Self {
        match state {
            _ if is_paused => Self::Paused,
            PeerState::Paired => Self::Paired,
            PeerState::Restored => Self::Restored,
            PeerState::Frozen => Self::Frozen,
            // The feed lists nobody whose pairing is pending.
            PeerState::Closed | PeerState::Pending => Self::Closed,
        }
    }
}

/// A page of a listing of the whole company.
#[derive(Serialize, Deserialize, ToSchema)]
#[schema(as = Page)]
pub struct GatewayItems<T> {
    #[schema(inline)]
    pub items: Vec<T>,
    /// Give it as `after` to read on; absent on the last page.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub next: Option<String>,
    /// Never present, since each node answers only for its own customers.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(value_type = Vec<u32>, required = false)]
    pub missing: Vec<u8>,
}

json_structs! {
    /// One customer.
    #[schema(as = ListedPerson)]
    pub struct ListedPersonJson {
        person: String,
        /// The company's own number for this customer. Several people may share one.
        customer: Option<String>,
        #[schema(inline)]
        state: PersonState,
    }

    /// Somebody whose loans, values, requests or state changed.
    #[schema(as = ChangedPerson)]
    pub struct ChangedPersonJson {
        person: String,
        customer: Option<String>,
    }

    /// A page of the feed.
    #[schema(as = Feed)]
    pub struct FeedJson {
        items: Vec<ChangedPersonJson>,
        /// Give it as `after` to read on, and to `done` once these people's copies are equal.
        cursor: String,
        /// Present if `after` was from before a restore, so that this page is the feed's beginning.
        /// Drop the copies of everybody who is not listed again before a page is empty.
        restarted?: bool,
        /// Never present, since each node answers only for its own customers.
        missing?: Vec<u8> as Vec<u32>,
    }

    /// The system that has confirmed.
    #[schema(as = Confirmed)]
    pub struct FeedConfirmedJson {
        system: String,
        /// Never present, since each node answers only for its own customers.
        missing?: Vec<u8> as Vec<u32>,
    }

    /// One customer, with all that they lend for the key's purposes.
    #[schema(as = Person)]
    pub struct PersonJson {
        person: String,
        customer: Option<String>,
        #[schema(inline)]
        state: PersonState,
        /// A copy must hold nothing else.
        lent: Vec<LentRecordJson>,
        /// While `state` is `paused`: the loans that are not known to have ended. A copy of their
        /// fields may be kept, unused, until the `readable_until` that came with it. Any other copy
        /// must be dropped.
        paused?: Vec<PausedLoanJson>,
        /// The loans that passed their `readable_until` before their end, because the person was
        /// not heard. Their copies must be dropped. They return to `lent` once the person is heard.
        lapsed?: Vec<LapsedLoanJson>,
        /// Present if values were left out, because the person lends more than 16 MiB.
        cut?: bool,
        /// With `read:AgeVerification`: the company's own checks of this person, newest first.
        /// Whatever `lent` says about an age is the person's word.
        checked?: Option<Vec<AgeCheckJson>>,
    }

    /// A loan whose values a restore keeps away for now.
    #[schema(as = PausedLoan)]
    pub struct PausedLoanJson {
        grant: String,
        purpose: String,
        /// What it lends, such as `contact/me/city`.
        paths: Vec<String>,
    }

    /// A loan that can't be read until its lender is heard again.
    #[schema(as = LapsedLoan)]
    pub struct LapsedLoanJson {
        grant: String,
        purpose: String,
        /// What it lends, such as `contact/me/city`.
        paths: Vec<String>,
        /// When it lapsed.
        since: Option<Time>,
    }

    /// What is handed to a recipient.
    #[schema(as = Passed)]
    pub struct PassedJson {
        lent: Vec<LentRecordJson>,
        /// Present if values were left out, because there are more than 16 MiB.
        cut?: bool,
    }

    /// What one grant lends of one record. For each purpose a field appears once, and an address
    /// comes from one grant.
    #[schema(as = Lent)]
    pub struct LentRecordJson {
        grant: String,
        purpose: String,
        record: String,
        /// Decimals and integers beyond 2^53 are strings, and bytes are Base64.
        fields: Map<String, Value> as Object,
        /// Present if the fields hold a postal address. An empty line has no field.
        address?: Option<LentAddressJson>,
        /// When these values were lent. Present only if they do not follow changes.
        as_of?: Option<Time>,
        /// When the loan ends as agreed.
        ends: Option<Time>,
        /// A copy must not be read after this, unless a later answer extends it.
        readable_until: Option<Time>,
    }

    /// A postal address, ready to print.
    #[schema(as = LentAddress)]
    pub struct LentAddressJson {
        /// The lines as its country writes them, with the name if it is lent for the same purpose.
        /// The last one is the country in English, if the person has given one.
        label: Vec<String>,
        /// ISO 3166-1, such as `GB`, if the country is known.
        country_code?: Option<String>,
        /// The loan lacks a line, such as the flat or the country. The person is asked to add it.
        incomplete: bool,
    }

    /// An ask for whoever pairs by an invitation or a counter code.
    #[derive(Default)]
    #[serde(deny_unknown_fields)]
    pub struct PlannedAskJson from ask: PairingAsk {
        /// What is required. It may be empty if `optional` is not.
        selectors: Vec<String> = to_texts(ask.required),
        /// What is welcome.
        #[serde(default)]
        optional: Vec<String>,
        purpose: OrText<Purpose> as String,
        reason: Option<String>,
        benefit: Option<String>,
        /// RFC 3339. Whoever pairs after that is not asked.
        until: Option<OrText<Timestamp>> as Option<String> =
            ask.until.and_then(allod_text::time_text::try_format_sortable).map(OrText::Text),
        /// How long the loan is to last from the moment of asking, in seconds. With `until`, the
        /// earlier end counts.
        #[serde(default, deserialize_with = "allod_text::json::integer")]
        lasts_s: Option<u64> = ask.duration.map(|lasts| lasts.as_secs()),
        /// `follow` unless given, `once` or `reference`.
        mode: Option<Word<Mode>> as Option<String>,
        /// The name of the company's own terms.
        terms: Option<String>,
    }
}
