//! The places where a device adds its own features to the screens that all devices share.

use allod_api::{AskDetailJson, CompanyJson, LetterJson, PeerJson, RequestJson, SortedRecordJson};
use allod_protocol::model::time::Timestamp;
use futures::future::BoxFuture;
use maud::Markup;

use super::{
    Routes,
    context::PageContext,
    frame::{PageError, TabLink},
    news::{Reader, Source},
};

/// What a device adds, still to be awaited.
pub type Added<'c, T> = BoxFuture<'c, Result<T, PageError>>;

/// The features of one kind of device. A method with a default adds nothing.
pub trait Features: Sync {
    /// All screens, with the shared ones.
    fn routes(&self) -> Routes;

    fn tabs(&self, is_company: bool) -> &'static [TabLink];

    /// All sources of news. Items of the same rank keep this order.
    fn news<'c>(&self, reader: &'c Reader) -> Vec<Source<'c>>;

    /// The handle and the name of each company that can be sent a request or terms.
    fn addressees<'c>(&self, context: &'c PageContext) -> Added<'c, Vec<(String, String)>>;

    fn section<'c>(&self, _: &'c PageContext, _: Section<'c>) -> Added<'c, Markup> {
        nothing()
    }

    fn take_over<'c>(&self, _: &'c PageContext, _: Handover<'c>) -> Added<'c, ()> {
        nothing()
    }

    /// The companies that hold the person's details without a loan.
    fn other_holders<'c>(&self, _: &'c PageContext) -> Added<'c, Vec<CompanyJson>> {
        nothing()
    }

    fn other_companies<'c>(
        &self,
        _: &'c PageContext,
        _searched: &'c str,
    ) -> Added<'c, OtherCompanies> {
        nothing()
    }

    fn company_sections<'c>(
        &self,
        _: &'c PageContext,
        _: &'c PeerJson,
    ) -> Added<'c, CompanySections> {
        nothing()
    }

    /// When the last backup was made, and the part of Settings for automatic ones.
    fn backups<'c>(&self, _: &'c PageContext) -> Added<'c, (Option<Timestamp>, Markup)> {
        nothing()
    }
}

/// A place in a shared screen.
pub enum Section<'c> {
    /// On Today, list items before the way to connect.
    WaysToBegin,
    BelowNews,
    /// On an ask, about the selectors that have no value and can't be typed in.
    Uncomputed(&'c [&'c str]),
    /// Before the person agrees to the markets of a code that names these hosts.
    Agreeing(&'c [String]),
    /// Above the button that lends to this peer.
    Lending(&'c PeerJson),
    /// On the request with this id, if it was refused or is late.
    FollowUps(&'c str),
    DataPlaces,
    AboveRecords,
    AboveFields {
        path: &'c str,
        title: &'c str,
        is_empty: bool,
    },
    BelowFields(&'c str),
    /// List items about what a removal leaves behind.
    Removal,
    /// In Settings, below the node's state.
    Settings,
    /// In Settings, list items about other ways to unlock.
    Unlocking,
    Exports,
}

/// A shared screen that a device may replace.
pub enum Handover<'c> {
    Today,
    /// The companies that have this thing.
    Having(&'c str),
    Company(&'c str),
    /// A company that is not a peer.
    Unconnected(&'c str),
    Ask(&'c AskDetailJson),
    /// A request that did not go over Allod.
    Request(&'c LetterJson),
    /// The records with these words.
    Found(&'c str),
    Kind(&'c str, &'c [SortedRecordJson]),
    /// A screen that relies on the 24 words, such as that of a backup. The address leads back to
    /// it.
    NeedsWords(&'c str),
    /// The export in this format.
    Export(&'c str),
}

/// What Companies lists besides the connected companies.
#[derive(Default)]
pub struct OtherCompanies {
    /// The peers that are listed here, and not among the companies.
    pub peers: Vec<String>,
    pub known: usize,
    /// How many of the known ones fit the search.
    pub found: usize,
    pub above_pager: Markup,
    pub last: Markup,
}

/// The added parts of a company's screen.
#[derive(Default)]
pub struct CompanySections {
    pub notes: Markup,
    pub above_loans: Markup,
    pub below_loans: Markup,
    /// The requests to it, also by letter and to the peers that were merged with it.
    pub requests: Vec<RequestJson>,
    pub below_requests: Markup,
    pub below_events: Markup,
}

impl PageContext {
    /// Renders what this device adds in that place.
    pub fn section<'c>(&'c self, section: Section<'c>) -> Added<'c, Markup> {
        self.page.features().section(self, section)
    }

    /// Lets this device replace a screen. The replacement comes as the error, so that `?` sends it.
    pub fn hand_over<'c>(&'c self, screen: Handover<'c>) -> Added<'c, ()> {
        self.page.features().take_over(self, screen)
    }
}

fn nothing<'c, T: Default>() -> Added<'c, T> {
    Box::pin(async { Ok(T::default()) })
}
