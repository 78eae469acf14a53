//! The extension points at which a device adds its own features to the screens that all devices
//! share.

use allod_api::{AskDetailJson, CompanyJson, LetterJson, PeerJson, RequestJson};
use allod_protocol::model::time::Timestamp;
use futures::future::BoxFuture;
use maud::Html;

use super::{
    Routes,
    context::PageContext,
    frame::Tab,
    news::{NewsContext, NewsSource},
    page_error::PageError,
};

/// The future of what a device adds to a screen.
pub type FeatureFuture<'c, T> = BoxFuture<'c, Result<T, PageError>>;

/// The features of one kind of device. A method with a default adds nothing.
pub trait Features: Sync {
    /// All screens, with the shared ones.
    fn routes(&self) -> Routes;

    /// The tabs of the main navigation, for a company or for a person.
    fn tabs(&self, is_company: bool) -> &'static [Tab];

    /// All sources of news. Items of the same rank keep this order.
    fn news_sources<'c>(&self, reader: &'c NewsContext) -> Vec<NewsSource<'c>>;

    /// The handle and the name of each company that can be sent a request or terms.
    fn addressees<'c>(&self, context: &'c PageContext) -> FeatureFuture<'c, Vec<(String, String)>>;

    /// Renders what the device adds at this point of a shared screen.
    fn section<'c>(&self, _: &'c PageContext, _: Section<'c>) -> FeatureFuture<'c, Html> {
        add_nothing()
    }

    /// Lets the device replace a shared screen. The replacement is returned as the error.
    fn replace_screen<'c>(
        &self,
        _: &'c PageContext,
        _: ReplaceableScreen<'c>,
    ) -> FeatureFuture<'c, ()> {
        add_nothing()
    }

    /// The companies that hold the person's details without a grant.
    fn other_holders<'c>(&self, _: &'c PageContext) -> FeatureFuture<'c, Vec<CompanyJson>> {
        add_nothing()
    }

    /// What Companies lists besides the connected companies, filtered by the words of a search.
    fn other_companies<'c>(
        &self,
        _: &'c PageContext,
        _search: &'c str,
    ) -> FeatureFuture<'c, OtherCompanies> {
        add_nothing()
    }

    /// The parts that the device adds to this peer's screen.
    fn company_sections<'c>(
        &self,
        _: &'c PageContext,
        _: &'c PeerJson,
    ) -> FeatureFuture<'c, CompanySections> {
        add_nothing()
    }

    /// When the last backup was made, and the row of Settings for automatic ones.
    fn backups<'c>(&self, _: &'c PageContext) -> FeatureFuture<'c, (Option<Timestamp>, Html)> {
        add_nothing()
    }
}

/// A point in a shared screen at which a device can add markup.
pub enum Section<'c> {
    /// On Today, list items before the one that connects a company.
    GettingStarted,
    /// On Today, below the list of items.
    BelowNews,
    /// On Today, the rows of "Who has what" for these companies, which have no loan.
    FoundHolders(&'c [CompanyJson]),
    /// On an ask, about the selectors that have no value and can't be typed in.
    Uncomputed(&'c [&'c str]),
    /// Before the person agrees to the relays of a code that names these hosts.
    RelayConsent(&'c [String]),
    /// Above the button that lends to the company with these addresses, relays and site.
    BeforeLending(&'c [String]),
    /// On the receipt of a visit to this company, above its buttons.
    OnReceipt(&'c PeerJson),
    /// Above the question whether to accept what this peer gave.
    BeforeAccepting(&'c PeerJson),
    /// On the request with this id, if it was refused or is late.
    FollowUps(&'c str),
    /// The tabs above a company's records.
    DataNavigation,
    /// In My data, above the kinds of records.
    AboveRecords,
    /// On the screen of the record at `path`, above its fields.
    AboveFields {
        path: &'c str,
        title: &'c str,
        is_empty: bool,
    },
    /// On the screen of the record at this path, below its fields.
    BelowFields(&'c str),
    /// Paragraphs about what a removal leaves behind.
    Removal,
    /// In Settings, further cards.
    Settings,
    /// In Settings, disclosures about other ways to unlock.
    Unlocking,
    /// In Settings, rows with further ways to export.
    Exports,
}

/// A shared screen that a device may replace.
pub enum ReplaceableScreen<'c> {
    Today,
    /// The companies that hold this detail.
    HoldersOf(&'c str),
    /// The company with this name.
    Company(&'c str),
    /// A company that is not a peer.
    Unconnected(&'c str),
    Ask(&'c AskDetailJson),
    /// A request that did not go over Allod.
    Request(&'c LetterJson),
    /// The records that contain these words.
    SearchResults(&'c str),
    /// The list of the records of this kind.
    Kind(&'c str),
    /// The record at this path.
    Record(&'c str),
    /// A screen that relies on the 24 words, such as that of a backup. The address leads back to
    /// it.
    NeedsRecoveryPhrase(&'c str),
    /// The export in this format.
    Export(&'c str),
}

/// What Companies lists besides the connected companies.
#[derive(Default)]
pub struct OtherCompanies {
    /// The peers that `cards` list, and that are no companies.
    pub peers: Vec<String>,
    /// The ids of the connected companies that the person marked as a scam.
    pub reported_peers: Vec<String>,
    /// How many lines the longest list in `cards` has on all its pages.
    pub line_count: usize,
    pub cards: Html,
    /// Items for the header's menu.
    pub menu_items: Html,
    /// The button that is offered if no company is listed.
    pub empty_action: Html,
}

/// The added parts of a company's screen.
#[derive(Default)]
pub struct CompanySections {
    pub notice: Html,
    /// Items for the header's menu.
    pub menu_items: Html,
    /// Cards for the wide column, below what the company has.
    pub main_cards: Html,
    /// Cards for the narrow column.
    pub side_cards: Html,
    /// Disclosures for the last card.
    pub folds: Html,
    /// The requests to it, also by letter and to the peers that were merged with it.
    pub requests: Vec<RequestJson>,
}

impl PageContext {
    /// Renders what this device adds at this point of a shared screen.
    pub fn section<'c>(&'c self, section: Section<'c>) -> FeatureFuture<'c, Html> {
        self.page.features().section(self, section)
    }

    /// Lets this device replace a screen. The replacement comes as the error, so that `?` sends it.
    pub fn allow_replacement<'c>(&'c self, screen: ReplaceableScreen<'c>) -> FeatureFuture<'c, ()> {
        self.page.features().replace_screen(self, screen)
    }
}

fn add_nothing<'c, T: Default>() -> FeatureFuture<'c, T> {
    Box::pin(async { Ok(T::default()) })
}
