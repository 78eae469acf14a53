//! The receipt that a person shows at a company's counter. It says how far her latest check-in has
//! come, and changes by itself.

use std::time::Duration;

use allod_api::{
    CheckInState, GrantJson, ListHeldValues, ListOwnCheckIns, OptionalWord, OwnCheckInJson,
    PeerJson, RecipientJson, Url,
};
use allod_client::ClientError;
use allod_messages::{
    HtmlExt, Message,
    delivery::Progress,
    fields::{ME, group_fields},
};
use allod_protocol::step::command::{Delivery, GrantState, NodeKind, PeerState};
use maud::{Html, html};

use super::checkout;
use crate::{
    asks::ask_path,
    framework::{
        NewsContext, NewsItem, OpenGrants, PageContext, PageError, PageResult, Rank, Routes,
        Section, bdi, company_path, lapse, marked, parts::*, redirect, revoke_path,
    },
    grants, peers, recipients, resume,
};

/// How long a tap waits for its post to leave, so that "Not sent yet" is rarely seen in passing.
const POST_AWAITED: Duration = Duration::from_secs(4);
/// The pause between two looks in that time.
const LOOK_EVERY: Duration = Duration::from_millis(50);
/// How many details a receipt lists. The company's page has all.
const DETAILS_SHOWN: usize = 12;

pub fn routes() -> Routes {
    Routes::new().get("/receipt/{person}", show)
}

/// The path of the receipt of the relationship with this id.
pub(super) fn path(person: &str) -> String {
    Url::new("/receipt").segment(person).as_str().to_owned()
}

/// Renders the row of a company's page that leads to its receipt.
pub fn row(context: &PageContext, company: &PeerJson) -> Html {
    if context.is_company()
        || !company.kind.is(NodeKind::Company)
        || company.state == PeerState::Closed
    {
        return Html::default();
    }

    let row = Row::new(link_to(path(&company.id), "page-receipt"))
        .icon(Icon::Bill)
        .line(render_number(company));
    card(rows([row]))
}

/// Renders her number, which comes with the company's first answer.
fn render_number(company: &PeerJson) -> Html {
    html! {
        @if let Some(number) = company.number { (msg!("page-receipt-number", number = number.to_string())) }
    }
}

async fn load_check_in(
    context: &PageContext,
    person: &str,
) -> Result<Option<OwnCheckInJson>, PageError> {
    let all = context.list_first_page(ListOwnCheckIns::new()).await?;
    Ok(all.into_iter().find(|check_in| check_in.person == person))
}

/// Waits briefly until a check-in has left, and then leads to its receipt.
pub async fn show_once_sent(context: &PageContext, person: &str) -> PageResult {
    let departure = async {
        while let Ok(Some(check_in)) = load_check_in(context, person).await
            && delivery_of(&check_in) == Delivery::Queued
        {
            context.page.environment().sleep(LOOK_EVERY).await;
        }
    };

    context.with_timeout(POST_AWAITED, departure).await;
    Ok(redirect(path(person)))
}

fn delivery_of(check_in: &OwnCheckInJson) -> Delivery {
    check_in.delivery.known().unwrap_or(Delivery::Queued)
}

/// What a company has now.
pub struct Loans {
    grants: Vec<GrantJson>,
    /// Its details with their values, the end, and who else gets them.
    pub facts: Html,
    /// The person's name, while she lends it.
    name: Option<String>,
}

/// Those to whom a company may pass what these loans lend now.
fn recipients_of(lent: &OpenGrants) -> Vec<RecipientJson> {
    let mut named = Vec::new();
    for grant in lent
        .grants
        .iter()
        .filter(|it| it.state == GrantState::Active)
    {
        let is_lent = |selector: &str| grant.selectors.iter().any(|lent| lent == selector);
        let recipients = grant.recipients.iter().cloned();
        named.extend(recipients.filter_map(|recipient| recipient.restricted_to(is_lent)));
    }
    RecipientJson::merge_all(&named)
}

/// Loads what a company has now.
pub async fn load_loans(context: &PageContext, company: &PeerJson) -> Result<Loans, PageError> {
    let lent = OpenGrants::load_for_peer(context, &company.peer).await?;
    // The overview is not read again when only a status changes.
    let mut grants = context.load_given_grants(Some(&company.id)).await?;
    grants.retain(|grant| grant.state == GrantState::Active && !grant.is_gift());

    let held = context.call(ListHeldValues::new(&company.id)).await?.items;
    let name_path = [format!("{ME}/name")];
    let mut name = None;
    let mut parts = Vec::new();
    for part in lent.split_by_address() {
        let values = grants::values_under(&part, &held);
        let values = values
            .iter()
            .map(|(selector, value)| (selector.as_str(), value.as_ref()));
        let mut groups = group_fields(&locale(), values.collect());
        groups.retain(|group| !group.value.is_empty());

        parts.push(html! {
            @for group in groups.iter().take(DETAILS_SHOWN) { (fact(bdi(&group.label), marked(bdi(&group.value)))) }
            @if let Some(holding) = part.by_company().pop() {
                (fact("page-receipt-lent", html! { span.sentence { (holding.render_end()) } }))
            }
            (recipients::passed_to_fact(&recipients_of(&part)))
        });
        name = name.or(groups.into_iter().find(|it| it.selectors == name_path));
    }

    let facts = facts(html! { @for part in parts { (part) } });
    Ok(Loans {
        grants,
        facts,
        name: name.map(|group| group.value),
    })
}

async fn show(context: PageContext, person: String) -> PageResult {
    let check_in = load_check_in(&context, &person).await?;
    let company = context.load_peer(&person).await?;
    let receipt = Receipt {
        context: &context,
        company: &company,
        check_in: check_in.as_ref(),
        loans: load_loans(&context, &company).await?,
    };

    let Some(check_in) = &check_in else {
        if company.state == PeerState::Closed {
            return Ok(redirect(company_path(&company.peer)));
        }
        return receipt.show_running().await;
    };
    if check_in.parcel.is_some() {
        let backup = context.section(Section::OnReceipt(&company)).await?;
        return checkout::show_parcel_code(&context, check_in, backup, done_button());
    }
    match check_in.state.known() {
        Some(CheckInState::Sent) => receipt.show_running().await,
        Some(CheckInState::AwaitingTerms) => {
            receipt.show_open_request(check_in, "page-receipt-terms")
        }
        Some(CheckInState::TermsAnswered) => {
            receipt.show_open_request(check_in, "page-receipt-terms-answered")
        }
        Some(CheckInState::Unanswered) => receipt.show_unanswered(),
        // She still shows her number at the counter for what she lends.
        Some(CheckInState::TakenBack) if !receipt.loans.grants.is_empty() => {
            receipt.show_running().await
        }
        Some(CheckInState::TakenBack) => receipt.show_taken_back(check_in).await,
        Some(CheckInState::GivenBack) => receipt.show_ended(given_back(check_in)),
        Some(CheckInState::NotLent) | None => {
            receipt.show_ended(("page-receipt-not-lent", "page-receipt-request-over"))
        }
    }
}

/// The title and the line about a check-in that its company has ended.
fn given_back(check_in: &OwnCheckInJson) -> (&'static str, &'static str) {
    if check_in.grants.is_empty() {
        ("page-connect-failed", "page-receipt-disconnected")
    } else {
        ("page-receipt-given-back", "page-receipt-loan-ended")
    }
}

/// A company's receipt.
struct Receipt<'r> {
    context: &'r PageContext,
    company: &'r PeerJson,
    /// There is none if she never used one of its codes this way.
    check_in: Option<&'r OwnCheckInJson>,
    loans: Loans,
}

impl Receipt<'_> {
    /// Whether a loan that the check-in made is still running.
    fn has_lent(&self) -> bool {
        self.check_in.is_some_and(|check_in| {
            let mut running = self.loans.grants.iter();
            running.any(|grant| check_in.grants.contains(&grant.grant))
        })
    }

    /// What holds up the company's loans besides the network.
    fn obstacle(&self) -> Option<Notice> {
        resume::waiting_notice(self.company)
            .or_else(|| peers::doubt_notice(self.context, self.company, peers::Place::BesideLoan))
    }

    /// Renders the way out at a company that has lost her. With a verified site, that is only on
    /// the company's page.
    fn reconnect_link(&self) -> Html {
        let company = self.company;
        let path = peers::claims::reconnect_path(company);
        html! {
            @if company.may_have_lost_us() && company.domain.is_none() {
                (link_line(path, "page-again-ask"))
            }
        }
    }

    /// The button that takes back the running loans, if there are any, beside `main`.
    fn render_buttons(&self, main: Html) -> Html {
        let path = revoke_path(&self.company.peer, &[]);
        let take_back = html! {
            @if !self.loans.grants.is_empty() { (secondary_button_to(path, "page-take-back")) }
        };
        decision(Html::default(), take_back, main)
    }

    fn about_company(&self, id: &'static str) -> Message {
        msg!(id, peer = &self.company.peer)
    }

    /// Shows how far the check-in and the running loans have come.
    async fn show_running(&self) -> PageResult {
        let of_loans = Progress::from_grants(&self.loans.grants).map(|progress| progress.delivery);
        let of_check_in = self.check_in.map(delivery_of);
        let is_relayed = match of_check_in.into_iter().chain(of_loans).min() {
            Some(Delivery::Queued) => return self.show_unsent(),
            delivery => delivery == Some(Delivery::Relayed),
        };

        let title = self.about_company(if is_relayed {
            "page-receipt-waiting"
        } else if self.has_lent() {
            "page-receipt-lent-to"
        } else {
            "page-receipt-at"
        });
        let context = self.context;
        context.sheet(&title).show(html! {
            (self.render_cover(&title, is_relayed))
            (card(&self.loans.facts))
            // She is told that she can close Allod, and a closed computer renews nothing either.
            @let lapses = lapse::first(&self.loans.grants);
            @if is_relayed { (lapse::line(lapses)) } @else { (lapse::line_for_lender(context, lapses)) }
            @if let Some(obstacle) = self.obstacle() { (obstacle) }
            @if is_relayed { (self.reconnect_link()) }
            (context.section(Section::OnReceipt(self.company)).await?)
            (self.render_buttons(done_button()))
        })
    }

    /// Renders what she shows at the counter. Only an invitation has words, which the company
    /// compares before it links an account.
    fn render_cover(&self, title: &Message, is_relayed: bool) -> Html {
        let status = html! {
            @if is_relayed {
                (say("page-receipt-relayed"))
            } @else if let Some(check_in) = self.check_in {
                (msg!("page-receipt-received", when = locale().moment(check_in.at.0)))
            }
        };
        let who = html! {
            (render_number(self.company))
            @if let Some(name) = &self.loans.name { " " (marked(bdi(name))) }
        };
        let words = self.check_in.map_or(&[][..], |check_in| &check_in.words);

        html! {
            div.cover #receipt {
                span.badge data-wait[is_relayed] { @if is_relayed { (Icon::Clock) } @else { (Icon::Check) } }
                div role="status" { h1 { (title) } p.soft { (status) } }
                @if !who.is_empty() { div { p.hint { (say("page-receipt-show")) } p.value { (who) } } }
                @if !words.is_empty() { (word_list(words)) }
            }
        }
    }

    fn show_unsent(&self) -> PageResult {
        let obstacle = self.obstacle();
        let mut header = PageHeader::new("page-unsent").badge(icon_badge(Tone::Bad, Icon::Clock));
        if obstacle.is_none() {
            header = header.line(keep_open());
        }
        let to = facts(fact("page-receipt-to", bdi(&self.company.peer)));

        self.context.sheet("page-unsent").show(html! {
            div #unsent role="status" data-wait { (header) }
            @if let Some(obstacle) = obstacle { (obstacle) }
            (card(html! { (to) (self.loans.facts) }))
            (self.reconnect_link())
            (self.render_buttons(today_button()))
        })
    }

    /// Shows that she has lent nothing, and leads to the request that stays open.
    fn show_open_request(&self, check_in: &OwnCheckInJson, why: &'static str) -> PageResult {
        let is_unsent = delivery_of(check_in) == Delivery::Queued;
        let line = html! {
            (self.about_company(why))
            @if is_unsent { br; span data-wait { (keep_open()) } }
        };
        let review = html! {
            @if let Some(ask) = &check_in.ask { (secondary_button_to(ask_path(&ask.ask), "label-review")) }
        };

        let buttons = decision(Html::default(), review, done_button());
        self.show_state("page-receipt-not-lent-yet", Icon::Clock, line, buttons)
    }

    fn show_unanswered(&self) -> PageResult {
        let header = PageHeader::new("page-receipt-unanswered")
            .badge(icon_badge(Tone::Bad, Icon::Clock))
            .line(self.about_company("page-receipt-unanswered-how"));
        let scan = button_to("/connect", "page-today-scan");

        self.context.sheet("page-receipt-unanswered").show(html! {
            div #outcome role="status" { (header) }
            (card(&self.loans.facts))
            (self.render_buttons(scan))
        })
    }

    /// Shows how far the end of the check-in's loans has come.
    async fn show_taken_back(&self, check_in: &OwnCheckInJson) -> PageResult {
        let company = self.company;
        let mut grants = self.context.load_given_grants(Some(&company.id)).await?;
        grants.retain(|grant| check_in.grants.contains(&grant.grant));

        let (icon, line) = match Progress::from_revocations(&grants, company).delivery {
            Delivery::Queued => {
                let unheard = self.about_company("page-receipt-unheard");
                (
                    Icon::Clock,
                    html! { span data-wait { (unheard) br; (keep_open()) } },
                )
            }
            Delivery::Relayed => {
                let unconfirmed = self.about_company("page-receipt-unconfirmed");
                (Icon::Clock, html! { span data-wait { (unconfirmed) } })
            }
            _ => (Icon::Check, say(self.about_company("page-receipt-heard"))),
        };
        self.show_state(
            "page-taken-title",
            icon,
            line,
            self.render_buttons(done_button()),
        )
    }

    fn show_ended(&self, (title, line): (&'static str, &'static str)) -> PageResult {
        let buttons = self.render_buttons(done_button());
        self.show_state(
            title,
            Icon::TakeBack,
            say(self.about_company(line)),
            buttons,
        )
    }

    /// Shows a check-in that lends nothing at present, above what the company has by other loans.
    fn show_state(&self, title: &'static str, icon: Icon, line: Html, buttons: Html) -> PageResult {
        let header = PageHeader::new(title).icon(icon).line(line);
        self.context.sheet(title).show(html! {
            div #outcome role="status" { (header) }
            (Card::new("page-receipt-still").part(&self.loans.facts))
            (buttons)
        })
    }
}

fn keep_open() -> Html {
    html! { (bold("page-unsent-open")) " " (say("page-unsent-how")) }
}

fn done_button() -> Html {
    button_to("/", "page-taken-done")
}

fn today_button() -> Html {
    secondary_button_to("/", "page-back-today")
}

/// Returns a news item for each check-in that its company has not answered for days, or has ended.
pub async fn news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    let check_ins = reader.list_first_page(ListOwnCheckIns::new()).await?;
    let item = |check_in: &OwnCheckInJson| {
        let (line, icon) = match check_in.state.known()? {
            CheckInState::Unanswered => ("page-receipt-unanswered", Icon::Clock),
            CheckInState::GivenBack => (given_back(check_in).0, Icon::TakeBack),
            _ => return None,
        };
        let path = path(&check_in.person);
        let item = NewsItem::new(Rank::Waits, bdi(&check_in.name), &path, line).icon(icon);
        Some(item.action(&path, "page-today-view").cause(check_in.at))
    };
    Ok(check_ins.iter().filter_map(item).collect())
}
