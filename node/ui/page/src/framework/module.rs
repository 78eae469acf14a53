//! [`Screens`], by which a module or a device adds its own screens, and takes part in the shared ones.

use std::any::Any;

use allod_api::{
    AskDetailJson, CompanyJson, DealingsJson, LetterJson, ListPeers, OptionalWord, PeerJson,
    RequestJson,
};
use allod_client::ClientError;
use allod_protocol::{
    model::time::Timestamp,
    step::command::{NodeKind, PeerState},
};
use axum::response::Response;
use futures::future::BoxFuture;
use maud::{Html, html};

use super::{
    Page, Routes,
    context::PageContext,
    frame::Tab,
    news::{NewsContext, NewsItem, NewsSource},
    page_error::PageError,
    parts::Row,
};

/// The future of what a module adds to a screen.
pub type Added<'c, T = ()> = BoxFuture<'c, Result<T, PageError>>;

/// The screens of a module, or of a kind of device. A method with a default adds nothing.
///
/// The page asks the modules in the order of their list, and then the device.
pub trait Screens: Sync {
    /// Its own screens.
    fn routes(&self) -> Routes {
        Routes::new()
    }

    /// Screens that it shows only if no module has one of its own at the first one's path.
    fn default_routes(&self) -> Vec<Routes> {
        Vec::new()
    }

    /// Its places in the main navigation, for a company or for a person.
    fn tabs(&self, _is_company: bool) -> &'static [Tab] {
        &[]
    }

    /// Its sources of news. Items of the same rank keep this order.
    fn news_sources<'c>(&self, _: &'c NewsContext) -> Vec<NewsSource<'c>> {
        Vec::new()
    }

    /// Its items and its card on the first screen of a company, if a module replaces that screen.
    fn company_today<'c>(
        &self,
        _: &'c NewsContext,
    ) -> BoxFuture<'c, Result<CompanyToday, ClientError>> {
        Box::pin(async { Ok(CompanyToday::default()) })
    }

    /// Renders what it adds at this point of a shared screen.
    fn section<'c>(&self, _: &'c PageContext, _: Section<'c>) -> Added<'c, Html> {
        add_nothing()
    }

    /// Renders the screen that it shows in place of a shared one, if it has one.
    fn replacement<'c>(
        &self,
        _: &'c PageContext,
        _: ReplaceableScreen<'c>,
    ) -> Added<'c, Option<Response>> {
        add_nothing()
    }

    /// Where it sends a company from this path, if that screen is only for a person.
    fn company_redirect(&self, _path: &str) -> Option<&'static str> {
        None
    }

    /// The handle and the name of each company that can be sent a request or terms, if it knows
    /// more than the connected ones.
    fn addressees<'c>(&self, _: &'c PageContext) -> Added<'c, Option<Vec<(String, String)>>> {
        add_nothing()
    }

    /// The companies that hold the person's details without a grant.
    fn other_holders<'c>(&self, _: &'c PageContext) -> Added<'c, Vec<CompanyJson>> {
        add_nothing()
    }

    /// Adds to what Companies lists besides the connected ones, for the words of a search.
    fn add_companies<'c>(
        &self,
        _: &'c PageContext,
        _search: &'c str,
        _: &'c mut OtherCompanies,
    ) -> Added<'c> {
        add_nothing()
    }

    /// Adds its parts to this peer's screen.
    fn add_to_company<'c>(
        &self,
        _: &'c PageContext,
        _: &'c PeerJson,
        _: &'c mut CompanySections,
    ) -> Added<'c> {
        add_nothing()
    }

    /// Its own rows for the given records of this kind, each with the record's path.
    fn gift_rows<'c>(&self, _: &'c PageContext, _kind: &'c str) -> Added<'c, Vec<(String, Row)>> {
        add_nothing()
    }

    /// When the last backup was made, and the row of Settings for automatic ones. Only the device is
    /// asked.
    fn backups<'c>(&self, _: &'c PageContext) -> Added<'c, (Option<Timestamp>, Html)> {
        add_nothing()
    }

    /// What it adds to other screens. Each finds its own type with [`PageContext::contribution`].
    fn contributions(&self) -> &'static [&'static (dyn Any + Send + Sync)] {
        &[]
    }
}

/// Items for a company's first screen, and a card beside them.
pub type CompanyToday = (Vec<NewsItem>, Option<Html>);

/// A point in a shared screen at which a module or a device can add markup.
#[derive(Clone, Copy)]
pub enum Section<'c> {
    /// On Today, the button beside the title.
    TodayAction,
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
    /// On a customer's screen, below their requests.
    Dealings(&'c DealingsJson),
    /// In Settings, rows with further ways to export.
    Exports,
}

/// A shared screen that a module or a device may replace.
#[derive(Clone, Copy)]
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

impl Routes {
    /// The routes of all these screens.
    pub fn of(modules: &[&dyn Screens]) -> Self {
        let mut routes = modules
            .iter()
            .map(|module| module.routes())
            .fold(Self::new(), Self::join);
        for default in modules.iter().flat_map(|module| module.default_routes()) {
            if !routes.paths().contains(&default.paths()[0]) {
                routes = routes.join(default);
            }
        }
        routes
    }
}

impl Page {
    /// The shared screens, those of all modules, and then those of the device.
    pub fn modules(&self) -> impl Iterator<Item = &'static dyn Screens> {
        self.0.modules.iter().copied()
    }

    /// The screens of the device on which this page runs.
    pub fn device(&self) -> &'static dyn Screens {
        self.modules()
            .last()
            .expect("the list ends with the device")
    }

    /// The routes of all screens.
    pub fn routes(&self) -> Routes {
        Routes::of(&self.0.modules)
    }

    /// The news of all modules and of the device.
    pub fn news_sources<'c>(&self, reader: &'c NewsContext) -> Vec<NewsSource<'c>> {
        self.modules()
            .flat_map(|module| module.news_sources(reader))
            .collect()
    }
}

impl PageContext {
    /// Renders what the modules and the device add at this point of a shared screen.
    pub fn section<'c>(&'c self, section: Section<'c>) -> Added<'c, Html> {
        Box::pin(async move {
            let mut markup = Html::default();
            for module in self.page.modules() {
                markup = html! { (markup) (module.section(self, section).await?) };
            }
            Ok(markup)
        })
    }

    /// Lets a module or the device replace a screen. The replacement comes as the error, so that `?`
    /// sends it.
    pub fn allow_replacement<'c>(&'c self, screen: ReplaceableScreen<'c>) -> Added<'c> {
        Box::pin(async move {
            for module in self.page.modules() {
                if let Some(replacement) = module.replacement(self, screen).await? {
                    return Err(replacement.into());
                }
            }
            Ok(())
        })
    }

    /// The handle and the name of each company that can be sent a request or terms.
    pub async fn addressees(&self) -> Result<Vec<(String, String)>, PageError> {
        for module in self.page.modules() {
            if let Some(addressees) = module.addressees(self).await? {
                return Ok(addressees);
            }
        }

        let mut peers = self.list_first_page(ListPeers::new()).await?;
        peers.retain(|peer| peer.kind.is(NodeKind::Company) && peer.state != PeerState::Closed);
        Ok(peers.into_iter().map(|peer| (peer.id, peer.peer)).collect())
    }

    /// The companies that hold the person's details without a grant.
    pub async fn other_holders(&self) -> Result<Vec<CompanyJson>, PageError> {
        let mut holders = Vec::new();
        for module in self.page.modules() {
            holders.extend(module.other_holders(self).await?);
        }
        Ok(holders)
    }

    /// What a module contributes of this type.
    pub fn contribution<T: Any>(&self) -> Option<&'static T> {
        let all = self.page.modules().flat_map(Screens::contributions);
        all.copied().find_map(|value| value.downcast_ref())
    }

    /// Whether a module shows a company its customers. Without one, a company has a person's places.
    pub fn lists_customers(&self) -> bool {
        let has_customers = |module: &dyn Screens| module.tabs(true).contains(&Tab::Customers);
        self.is_company() && self.page.modules().any(has_customers)
    }
}

fn add_nothing<'c, T: Default>() -> Added<'c, T> {
    Box::pin(async { Ok(T::default()) })
}
