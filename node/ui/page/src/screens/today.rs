//! The Today screen, which shows what the person owes, what there is to do, and who has what.

use std::time::Duration;

use allod_api::{CompanyJson, ShowStatus, SyncPeers};
use allod_runtime::relay::client_pool::Collection;

use allod_messages::fields::ME;
use futures::future::join_all;
use maud::{Html, ToHtml, html};

use super::addresses;
use crate::{
    asks::{all_asks, ask_items},
    devices,
    domain::load_unverified,
    framework::{
        Holding, NewsContext, NewsItem, OpenGrants, PageContext, PageError, PageResult,
        RELOCATION_PATH, ReplaceableScreen, Routes, Section, Tab,
        address::{AddressForm, blank_address},
        agenda::Agenda,
        company_page_link, history, lapse, load_own_details,
        parts::*,
        redirect,
    },
    peers, relays, resume,
};

/// How long Today waits for a source of news. After unlocking, the search index may take a minute
/// to fill.
const NEWS_TIMEOUT: Duration = Duration::from_secs(2);
const EVENTS_SHOWN: usize = 2;
const HOLDERS_SHOWN: usize = 5;
const CHECK_PATH: &str = "/check-for-news";

pub fn routes() -> Routes {
    Routes::new()
        .get("/", today_screen)
        .post(CHECK_PATH, check_for_news)
}

async fn today_screen(context: PageContext) -> PageResult {
    let status = context.load_brief_status().await?;
    if status.moving && context.employee.is_none() {
        return Ok(context.redirect_keeping_message(RELOCATION_PATH));
    }

    context.allow_replacement(ReplaceableScreen::Today).await?;
    let collection_before = collection_of(&context);
    let street_path = format!("{ME}/street");
    let own_details = load_own_details(&context).await?;
    let has_address = own_details.iter().any(|field| field.path == street_path);
    let asks = context.load_open_asks().await?;
    let lent = OpenGrants::load_all(&context).await?;
    let holdings = lent.by_company();
    let events = history::load_recent_events(&context, None, EVENTS_SHOWN).await?;

    let ((mut items, is_complete), found) =
        futures::join!(load_news(&context), load_found_companies(&context));
    items.extend(peers::load_doubt_items(&context).await?);
    items.extend(resume::load_items(&context).await?);
    items.extend(ask_items(&asks));
    items.extend(addresses::items_to_complete(&lent));
    items.extend(relays::offers(&context).await?);
    mark_unverified_senders(&context, &mut items).await?;
    let agenda = Agenda::build(&NewsContext::for_screen(&context), items).await;

    // A message that is fetched while the news is read may be missing from it.
    let collection = collection_before.max(collection_of(&context));
    let is_quiet = context.is_phone() && context.call(ShowStatus::new()).await?.quiet;
    let has_no_company = holdings.is_empty() && events.is_empty();
    let is_new = has_no_company && agenda.is_empty() && is_complete;
    let first_steps = if has_no_company {
        render_first_steps(&context, found.as_ref().is_some_and(Vec::is_empty)).await?
    } else {
        Html::default()
    };
    let holders = render_holders(&context, &holdings, &found.unwrap_or_default()).await?;

    let main = if !is_new {
        let footer = html! {
            (all_asks(&asks))
            @if !is_complete {
                (render_incomplete())
            } @else if is_quiet {
                (render_quiet(&context))
            } @else {
                (render_collection(collection))
            }
        };
        let knows_all = is_complete && !is_quiet && collection == Collection::Done;
        agenda.card(&context, knows_all).footer(footer).to_html()
    } else if has_address {
        Html::default()
    } else {
        render_address_card(&context)
    };
    let is_moving = agenda.open.iter().any(|item| item.link == "/move");
    let activity = Card::new("page-happened-short")
        .id("activity")
        .link("/happened", "page-see-all")
        .part(history::render_events(&events));
    let aside = html! {
        (context.section(Section::BelowNews).await?)
        (holders)
        (activity)
        @if has_address && !is_moving { (footnote("page-moving")) }
    };

    context.screen(Tab::Today, "page-place-today").show(html! {
        (render_header(&context).await?)
        (agenda.render_figures())
        (sides(html! { (main) (first_steps) }, aside))
    })
}

/// Loads the news of all sources that answer in time, and says whether all did.
async fn load_news(context: &PageContext) -> (Vec<NewsItem>, bool) {
    let reader = NewsContext::for_screen(context);
    let mut sources = Vec::new();
    for source in context.page.news_sources(&reader) {
        sources.push(context.with_timeout(NEWS_TIMEOUT, source));
    }

    let answers = join_all(sources).await;
    let is_complete = answers.iter().all(|answer| matches!(answer, Some(Ok(_))));
    let items = answers.into_iter().flatten().flatten().flatten().collect();
    (items, is_complete)
}

/// Loads the companies that know the person without a loan. Returns `None` if that takes too long.
async fn load_found_companies(context: &PageContext) -> Option<Vec<CompanyJson>> {
    let register = context.other_holders();
    let mut companies = context.with_timeout(NEWS_TIMEOUT, register).await?.ok()?;
    companies.retain(|company| !company.shop);
    Some(companies)
}

async fn mark_unverified_senders(
    context: &PageContext,
    items: &mut [NewsItem],
) -> Result<(), PageError> {
    let senders = Vec::from_iter(items.iter().filter_map(|item| item.sender.as_deref()));
    let unverified = load_unverified(context, senders).await?;

    for item in items {
        let sender = item.sender.as_ref();
        item.is_unverified = sender.is_some_and(|sender| unverified.contains(sender));
    }
    Ok(())
}

async fn render_header(context: &PageContext) -> Result<Html, PageError> {
    let action = context.section(Section::TodayAction).await?;
    Ok(PageHeader::new("page-place-today").action(action).to_html())
}

/// Whether a phone has fetched the messages that came while it was closed. A computer fetches them
/// as they come.
fn collection_of(context: &PageContext) -> Collection {
    let phone = context.page.host().phone();
    phone.map_or(Collection::Done, |phone| phone.collection())
}

/// Says that messages may be waiting, if they have not been fetched.
fn render_collection(collection: Collection) -> Html {
    match collection {
        Collection::Done => Html::default(),
        Collection::Pending => html! { p.hint #checking data-wait { (say("phone-checking")) } },
        Collection::Failed => {
            html! { (footnote("phone-not-checked")) (link_to("/", "page-look-again")) }
        }
    }
}

/// Says that the companies have not been called because a code has opened the app, and offers that.
fn render_quiet(context: &PageContext) -> Html {
    html! {
        (footnote("phone-quiet"))
        div #quiet { (context.form(CHECK_PATH, secondary_button("phone-quiet-check"))) }
    }
}

/// Calls all companies, and leads back to Today.
async fn check_for_news(context: PageContext) -> PageResult {
    context.call(SyncPeers::new()).await?;
    Ok(redirect("/"))
}

/// Says that a source of news has not answered.
fn render_incomplete() -> Html {
    html! { (footnote("page-today-incomplete")) (link_to("/", "page-look-again")) }
}

/// Renders the card "Who has what". The companies with a loan come first, and those that Allod has
/// `found` fill it up.
async fn render_holders(
    context: &PageContext,
    holdings: &[Holding],
    found: &[CompanyJson],
) -> Result<Html, PageError> {
    let shown = &holdings[..holdings.len().min(HOLDERS_SHOWN)];
    let names = shown.iter().map(|holding| holding.peer.as_str()).collect();
    let unverified = load_unverified(context, names).await?;

    let found_shown = &found[..found.len().min(HOLDERS_SHOWN - shown.len())];
    let list = html! {
        @for holding in shown { (holder_row(context, holding, unverified.contains(&holding.peer))) }
        (context.section(Section::FoundHolders(found_shown)).await?)
    };
    let mut card = Card::new("page-who-has-what")
        .id("holders")
        .link("/companies", "page-see-all")
        .part(rows([list]));

    let total = holdings.len() + found.len();
    if total > HOLDERS_SHOWN {
        let text = msg!("page-today-more", count = total - HOLDERS_SHOWN);
        card = card.footer(link_to("/companies", text));
    }
    if context.load_overview().await?.may_lack_grants() {
        card = card.padded(footnote("page-companies-unlisted"));
    } else if holdings.is_empty() && devices::is_lending_elsewhere(context).await? {
        card = card.padded(footnote("devices-page-none-here"));
    } else if total == 0 {
        card = card.padded(footnote("page-companies-none"));
    }
    Ok(card.to_html())
}

fn holder_row(context: &PageContext, holding: &Holding, is_unverified: bool) -> Row {
    let peer = &holding.peer;
    let name = html! { (company_page_link(peer)) @if is_unverified { " " (unverified_tag()) } };
    let row = Row::new(name)
        .below(history::render_marks(&holding.selectors))
        .below(sentence_hint(holding.render_end()))
        .below(html! { @if !lapse::is_past(holding.lapses) { (lapse::line_for_lender(context, holding.lapses)) } });

    if context.is_phone() {
        row.badge(letter_badge(peer))
            .action(holding.take_back_link())
    } else {
        row
    }
}

/// Renders the form with which a new user begins. Companies ask most often for an address.
fn render_address_card(context: &PageContext) -> Html {
    let fields = html! {
        (AddressForm::new(&blank_address(context)))
        (footnote("page-begin-lead"))
        @if context.is_phone() { (secondary_submit("page-save")) } @else { (submit("page-save")) }
    };
    Card::new("page-begin-title")
        .part(context.part_form("/me", fields))
        .to_html()
}

/// Renders the ways to begin that are still open. Most companies have no Allod, so connecting one
/// is a step only while Allod `knows_no_company`.
async fn render_first_steps(
    context: &PageContext,
    knows_no_company: bool,
) -> Result<Html, PageError> {
    let ways = html! {
        (context.section(Section::GettingStarted).await?)
        @if knows_no_company { (way("/connect", "page-now-connect", "page-now-connect-how")) }
    };
    Ok(first_steps_card(ways).to_html())
}

/// Returns the card "Get started", with these [`way`]s.
pub fn first_steps_card(ways: Html) -> Card {
    Card::new("page-now-title").id("start").part(rows([ways]))
}

/// Renders one way to begin as a row: a link with its title, and a line that explains it.
pub fn way(path: &str, title: impl Phrase, how: impl Phrase) -> Html {
    let title = title.markup();
    Row::new(link_to(path, title.clone()))
        .line(how)
        .action(row_link(path, "page-now-start", title))
        .to_html()
}
