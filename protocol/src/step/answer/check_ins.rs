//! Types for previews and check-ins in commands and answers.

use serde::{Deserialize, Serialize};
use strum::{EnumIter, EnumString, IntoStaticStr};

use super::{AskView, Delivery};
use crate::{
    model::{
        checkout::Checkout, id::RelationshipId, parcel_code::ParcelCode, path::Selector,
        postal::Line, time::Timestamp,
    },
    wire::extras::Clause,
};

/// What a company's code or invitation shows before the person has decided anything.
#[derive(Clone, Debug)]
pub struct PreviewView {
    /// The card and what was scanned, in hexadecimal digits. The engine keeps nothing of it.
    pub token: String,
    /// The relationship with this company, or the id that a new one will have.
    pub person: RelationshipId,
    /// What the company calls itself, which proves nothing.
    pub name: String,
    /// Its petname, if our relationship with a company has proven the card's key.
    pub known: Option<String>,
    /// The petname of the company whose lasting key has signed the card, if our relationship with it
    /// has not proven the card's key. The card may then be a thief's, and a check-in is refused.
    pub unproven: Option<String>,
    /// Whether an invitation was scanned, and not a counter code.
    pub is_invitation: bool,
    /// The account that the invitation was made for.
    pub account: Option<String>,
    /// The domain that it claims, and the key that signed the card for it. The claim is proven only
    /// if the domain's file names that key, and the card key too.
    pub domain: Option<(String, [u8; 32])>,
    /// Whether the domain's file has named the card key.
    pub is_card_key_named: bool,
    /// What it asks for.
    pub ask: Option<AskView>,
    /// The company's own terms, if the ask brings any.
    pub clauses: Option<Vec<Clause>>,
    /// The codes of the standard sets of terms that it accepts.
    pub accepted_terms: Vec<String>,
    /// The selectors of the ask that we lend it already, for that purpose and those recipients.
    pub lent: Vec<Selector>,
    /// Present if it is a web shop's checkout.
    pub checkout: Option<Checkout>,
}

/// What she needs to finish an order on the shop's website.
#[derive(Clone, Debug)]
pub struct OrderView {
    /// The code of its loan.
    pub code: ParcelCode,
    /// The website.
    pub checkout: Checkout,
    /// The lines of its address, of which the website gets only the town.
    pub lines: Vec<(Line, String)>,
}

/// The terms under which a check-in lends.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum CheckInTerms {
    /// The person's default for the purpose.
    #[default]
    Default,
    /// Her set with this name.
    Named(String),
    /// The company's own, as the preview showed them. Without any, her default.
    Asked,
}

/// How far a check-in has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq, EnumIter, EnumString, IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
pub enum CheckInState {
    /// Its entry and its grants are in our log. Its delivery says how far they have come.
    Sent,
    /// The company has yet to sign her terms, so nothing is lent. Its ask is open, and she lends by
    /// answering that.
    AwaitingTerms,
    /// It has signed, declined or changed her terms. Its ask is still open.
    TermsAnswered,
    /// That ask has ended without a loan.
    NotLent,
    /// The company has not answered her opening for three days. It may still read it.
    Unanswered,
    /// She has taken back what it lent.
    TakenBack,
    /// The company has given it back, or has ended the relationship.
    GivenBack,
}

impl CheckInState {
    /// The word on the command line and in JSON.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

/// A person's latest check-in at one company.
#[derive(Clone, Debug)]
pub struct OwnCheckInView {
    /// The relationship.
    pub person: RelationshipId,
    /// The company's petname.
    pub name: String,
    /// The relationship's short number. After an opening, it comes with the company's answer.
    pub number: Option<u16>,
    /// The six words that the company compares if it was an invitation. Empty for a code.
    pub words: Vec<String>,
    /// When she tapped.
    pub at: Timestamp,
    /// How far it has come here.
    pub state: CheckInState,
    /// How far its entry and its running grants have come.
    pub delivery: Delivery,
    /// The whole ask of the preview.
    pub ask: Option<AskView>,
    /// What it lends. Empty if she only said that she is here.
    pub lend: Vec<Selector>,
    /// When that loan ends, if ever.
    pub until: Option<Timestamp>,
    /// The ids of the grants that it made: none, one, or a second for computed answers.
    pub grants: Vec<String>,
    /// For a checkout: present once she has taken its parcel code, and while its loan runs.
    pub order: Option<OrderView>,
}
