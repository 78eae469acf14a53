//! A person's way from a company's code to a loan: the preview of its request, and her check-in.

pub use allod_protocol::step::command::CheckInState;
use allod_protocol::{
    model::time::Timestamp,
    step::command::{Delivery, Mode, OrderView, OwnCheckInView},
};
use allod_text::address::{Address, Line, Town};

use crate::{
    AskDetailJson, AskJson, DomainJson, DoneJson, Items, NamesakeJson, OrText, Time, Word,
    peers::list_hosts,
};

/// The id of the refusal that says that an invitation has no preview, and must be accepted.
pub const NO_PREVIEW: &str = "no-preview";
/// The id of the refusal of a checkout whose website does not vouch for its code.
pub const CHECKOUT_UNVERIFIED: &str = "checkout-unverified";
/// The id of the refusal of a checkout under terms that the shop has not signed in advance.
pub const CHECKOUT_TERMS_UNSIGNED: &str = "checkout-terms-unsigned";
/// The id of the refusal of a checkout that reached neither the shop nor a relay. Its loan has been
/// taken back.
pub const CHECKOUT_NOT_SENT: &str = "checkout-not-sent";
/// The id of the refusal of a checkout to a saved address that has no `recipient`.
pub const CHECKOUT_NEEDS_RECIPIENT: &str = "checkout-needs-recipient";

operations! {
    /// Fetches what a company's code or invitation asks for, from the company or from its relays,
    /// and checks the site that it names. The company may be offline. It does not learn who asks,
    /// and nothing is connected. The invitation of a person or a device is refused with the id
    /// `no-preview`, and so is a company's whose card can't be fetched.
    POST "/v1/previews" PreviewCode(
        /// The counter code or invitation, `ALLOD:…`, or a link or a message that holds it.
        text: String,
    ) {
        /// The relays that may be contacted, as for `POST /v1/accept`. They then count as accepted
        /// for later codes. Beside a public address, a code is refused for its relays only if that
        /// address does not answer. A phone needs none for a counter code.
        relays: Vec<String>,
    } -> PreviewJson;

    /// One of the last 8 previews since the node was unlocked, with the values that would leave
    /// now. Nobody is contacted.
    GET "/v1/previews/{id}" ShowPreview[id] -> PreviewJson;

    /// Connects with the company of a preview unless it is known, tells it that the person is
    /// there, and lends. It answers once that is stored, and `delivery` says how far it has come.
    /// The invitation of an unknown company is refused, since its words must be compared.
    ///
    /// A checkout makes a new loan for each preview, and `mode` and `end` don't count. It answers
    /// once the shop or a relay has the loan. Otherwise it is refused with the id
    /// `checkout-not-sent` or `checkout-terms-unsigned`, and nothing leaves later.
    POST "/v1/previews/{id}/check-in" CheckIn[id] {
        /// The selectors of the request that are lent. Without any, nothing is. An address is
        /// completed as in `POST /v1/asks/{id}/answer`.
        lend: Vec<String>,
        /// RFC 3339; as asked unless given.
        #[schema(value_type = Option<String>)]
        until: Option<OrText<Timestamp>>,
        /// `follow`, `once` or `reference`; as asked unless given.
        #[schema(value_type = Option<String>)]
        mode: Option<Word<Mode>>,
        /// The record whose address this loan lends, such as `address/office`; the one that
        /// `GET /v1/addresses` proposes unless given.
        address: Option<String>,
        /// The ids of older loans that end in the same step, such as those of
        /// `POST /v1/older-loans`.
        end: Vec<String>,
        /// The terms to lend under; the person's default unless given.
        terms: Option<String>,
        /// Lends under the company's own terms, as the preview has them. It overrules `terms`.
        accept_terms: bool,
        /// The preview's `account`, if it has one. It says that the person has recognised this
        /// account as their own, since whoever uses it can then read what they lend.
        account: Option<String>,
    } -> OwnCheckInJson;

    /// The person's latest check-in with each company, newest first.
    GET "/v1/own-check-ins" ListOwnCheckIns -> Items<OwnCheckInJson>;

    /// The relays that codes may name without a further question, besides the node's own.
    GET "/v1/accepted-relays" ListAcceptedRelays -> Items<AcceptedRelayJson>;

    /// Asks again before a code contacts this relay. Relationships that use it go on.
    POST "/v1/accepted-relays/remove" RemoveAcceptedRelay(relay: String) -> DoneJson;
}

json_structs! {
    /// What a company's code or invitation shows before the person has answered.
    pub struct PreviewJson {
        id: String,
        /// The id of the relationship, or the one that it will have.
        person: String,
        /// Our name for the company if it is `known`. Otherwise its own, which nothing proves.
        name: String,
        /// It is signed by a key that a company has proven in its relationship with us.
        known: bool,
        /// Our name for the company that it claims to be, if that has not proven its key to us. A
        /// check-in asks that company first, and is refused with the id `card-key-unproven` if the
        /// proof does not come.
        unproven?: Option<String>,
        /// The connection that it may be posing as, until it is lent something.
        namesake?: Option<NamesakeJson>,
        /// It comes from an invitation, and not from a counter code.
        invitation: bool,
        /// The account that an invitation says it is for.
        account?: Option<String>,
        /// The site that it names, as checked when it was fetched.
        domain?: Option<DomainJson>,
        addresses: Vec<String>,
        relays: Vec<String>,
        /// On a phone: those of `relays` that the person has not accepted. A check-in accepts them.
        new_relays?: Vec<String>,
        /// What it asks for, and the values that would leave.
        request?: Option<AskDetailJson>,
        /// The selectors of `request` that it has already, for that purpose and those recipients.
        lent?: Vec<String>,
        /// Present if it is a web shop's checkout, where a check-in lends for one order.
        checkout?: Option<OrderPreviewJson>,
    }

    /// What a checkout does with an address.
    #[derive(Clone)]
    pub struct OrderPreviewJson {
        /// The verified domain of the website.
        site: String,
        /// The `town` of the home address, which is lent unless another is chosen.
        town?: Option<String>,
        /// The shop may put name and address on an invoice.
        invoices: bool,
        /// The addresses that the order can go to, the home first.
        addresses: Vec<OrderAddressJson>,
        /// `PAGE#allod=STATE`, which leads back to the checkout and fills nothing in. It is missing
        /// if the link had no STATE, and the parcel code must then be typed.
        back_to_type?: Option<String>,
    }

    /// An address that an order can go to.
    #[derive(Clone)]
    pub struct OrderAddressJson {
        /// `contact/me`, or a saved address such as `address/office`.
        record: String,
        /// The name on the label. A saved address can't be lent without its field `recipient`.
        recipient?: Option<String>,
        /// What the website will keep, such as `69002 Lyon`. A postcode that would name the street
        /// is blurred, as in `BS1 0ZZ Bristol`.
        town: String,
    }

    /// A check-in of our own.
    pub struct OwnCheckInJson from check_in: OwnCheckInView {
        /// The id of the relationship.
        person: String = check_in.person.to_full_string(),
        /// Our name for the company.
        name: String,
        /// The short number by which the company knows the person. It comes with the company's
        /// first answer, and proves nothing.
        number?: Option<u16>,
        /// For an invitation: the six words that the company compares.
        words?: Vec<String>,
        at: Time,
        /// `sent`; `awaiting_terms` (nothing is lent until the company signs her terms, and she
        /// answers its request); `terms_answered` (it has signed, declined or changed them);
        /// `not_lent` (that request has ended); `unanswered` (for three days); `taken_back` or
        /// `given_back`.
        state: Word<CheckInState> as String,
        /// `queued` (not sent yet), `relayed` (waiting at a relay) or `delivered`.
        delivery: Word<Delivery> as String,
        /// The request that it answers.
        ask?: Option<AskJson> = check_in.ask.map(Into::into),
        /// The selectors that it lends.
        lend: Vec<String>,
        until: Option<Time>,
        grants: Vec<String>,
        /// For a checkout: the parcel code, once the shop or a relay has the loan, and while it runs.
        parcel?: Option<String> = check_in.order.as_ref().map(|order| order.code.to_string()),
        /// With `parcel`: the only site at which the code is to be typed.
        site?: Option<String> =
            check_in.order.as_ref().map(|order| order.checkout.site().to_owned()),
        /// With `parcel`: the postcode and the town that the website is to get.
        town?: Option<String> =
            check_in.order.as_ref().map(|order| town_of(&order.lines).to_string()),
        /// With `parcel`: the country of that town, by its code of ISO 3166-1.
        country?: Option<String> =
            check_in.order.as_ref().map(|order| town_of(&order.lines).country.to_owned()),
        /// With `parcel`, if the link had a STATE: the page to open, which fills in the checkout.
        back?: Option<String> = check_in.order.as_ref().and_then(way_back),
    }

    /// A relay that the person accepted for a code.
    pub struct AcceptedRelayJson {
        relay: String,
    }
}

/// What a website may keep of the address with these lines.
#[must_use]
pub fn town_of(lines: &[(Line, String)]) -> Town {
    Address::from_fields(lines.iter().map(|(line, text)| (line.name(), text))).town()
}

/// The shop's page, with the parcel code and the town for its form.
fn way_back(order: &OrderView) -> Option<String> {
    let town = town_of(&order.lines);
    order.checkout.way_back(&[
        ("parcel", &order.code.to_string()),
        ("country", town.country),
        ("region", &town.region),
        ("postcode", &town.postcode),
        ("city", &town.city),
    ])
}

impl PreviewJson {
    /// The company's addresses and relays, and the domain that it names.
    #[must_use]
    pub fn hosts(&self) -> Vec<String> {
        list_hosts(&self.addresses, &self.relays, self.domain.as_ref())
    }

    /// Whether the person must compare six words before she can lend, as with a first invitation.
    #[must_use]
    pub const fn needs_words(&self) -> bool {
        self.invitation && !self.known
    }
}
