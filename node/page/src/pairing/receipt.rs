//! The receipt that a person shows at a company's counter, and what stands in its place while her
//! check-in has not left.

use std::time::Duration;

use allod_api::{
    CancelCheckIn, CheckInState, ErrorBody, GrantJson, ListOwnCheckIns, OptionalWord,
    OwnCheckInJson, PeerJson, RecipientJson, RetryCheckIns, SyncPeers, Url,
};
use allod_client::ClientError;
use allod_messages::{
    delivery::Progress,
    fields::{ME, group_fields},
};
use allod_protocol::step::command::{Delivery, GrantState, NodeKind, PeerState};
use maud::{Markup, html};

use crate::{
    asks::{ask_path, loan_form::purpose_fact},
    framework::{
        NewsContext, NewsItem, OpenGrants, PageContext, PageError, PageResult, Rank, Routes,
        Section, bdi, company_path, history::render_marks, lapse, marked, parts::*, redirect,
        revoke_path, timestamp_of,
    },
    grants, peers, recipients, resume,
};

/// How long a tap waits for the company, so that "Not sent yet" is rarely seen in passing.
const RECEIPT_AWAITED: Duration = Duration::from_secs(4);
/// The pause between two looks in that time.
const LOOK_EVERY: Duration = Duration::from_millis(100);
/// How many details a receipt lists. The company's page has all.
const DETAILS_SHOWN: usize = 12;

pub fn routes() -> Routes {
    Routes::new()
        .get("/receipt/{person}", show)
        .post("/receipt/{person}/retry", retry)
        .post("/receipt/{person}/cancel", cancel)
}

/// The path of the receipt of the relationship with this id, which may not exist yet.
fn path(person: &str) -> String {
    Url::new("/receipt").segment(person).as_str().to_owned()
}

/// Renders the row of a company's page that leads to its receipt.
pub fn row(context: &PageContext, company: &PeerJson) -> Markup {
    if context.is_company()
        || !company.kind.is(NodeKind::Company)
        || company.state == PeerState::Closed
    {
        return Markup::default();
    }

    let row = Row::new(link_to(path(&company.id), "page-receipt"))
        .badge(icon_badge(Tone::Plain, Icon::Bill))
        .line(render_number(company));
    card(rows([row]))
}

fn render_number(company: &PeerJson) -> Markup {
    say(msg!(
        "page-receipt-number",
        number = company.number.to_string()
    ))
}

async fn load_check_in(
    context: &PageContext,
    person: &str,
) -> Result<Option<OwnCheckInJson>, PageError> {
    let all = context.list_first_page(ListOwnCheckIns::new()).await?;
    Ok(all.into_iter().find(|check_in| check_in.person == person))
}

/// Waits briefly until a check-in has arrived or failed, and then leads to its receipt.
pub async fn show_once_sent(context: &PageContext, person: &str) -> PageResult {
    let is_under_way = |check_in: OwnCheckInJson| {
        check_in.state != CheckInState::Failed && delivery_of(&check_in) < Delivery::Delivered
    };
    let arrival = async {
        while let Ok(check_in) = load_check_in(context, person).await
            && check_in.is_some_and(is_under_way)
        {
            context.client.environment().sleep(LOOK_EVERY).await;
        }
    };

    context.with_timeout(RECEIPT_AWAITED, arrival).await;
    Ok(redirect(path(person)))
}

fn delivery_of(check_in: &OwnCheckInJson) -> Delivery {
    check_in.delivery.known().unwrap_or(Delivery::Queued)
}

/// What a company has now.
pub struct Loans {
    grants: Vec<GrantJson>,
    /// Its details with their values, the end, and who else gets them.
    pub facts: Markup,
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

    let name_path = [format!("{ME}/name")];
    let mut name = None;
    let mut parts = Vec::new();
    for part in lent.split_by_address() {
        let values = grants::values(context, &part).await?;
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
    if let Some(check_in) = &check_in {
        match check_in.state.known() {
            Some(CheckInState::Sent) => {}
            Some(CheckInState::Failed) => return show_failure(&context, check_in),
            _ => return show_unconnected(&context, check_in),
        }
    }

    let company = context.load_peer(&person).await?;
    if company.state == PeerState::Closed {
        return Ok(redirect(company_path(&company.peer)));
    }
    let loans = load_loans(&context, &company).await?;
    let of_loans = Progress::from_grants(&loans.grants).map(|progress| progress.delivery);
    let least = check_in.iter().map(delivery_of).chain(of_loans).min();

    let receipt = Receipt {
        context: &context,
        company: &company,
        check_in: check_in.as_ref(),
        loans,
    };
    match least {
        Some(Delivery::Queued) => receipt.show_unsent(),
        delivery => receipt.show(delivery).await,
    }
}

/// The receipt of a company that is connected.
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
    fn reconnect_link(&self) -> Markup {
        let path = peers::claims::reconnect_path(self.company);
        html! {
            @if self.company.may_have_lost_us() && self.company.domain.is_none() {
                (link_line(path, "page-again-ask"))
            }
        }
    }

    fn take_back_button(&self) -> Markup {
        let take_back = revoke_path(&self.company.peer, &[]);
        html! { @if !self.loans.grants.is_empty() { (secondary_button_to(take_back, "page-take-back")) } }
    }

    /// Shows the receipt. `delivery` says how far the check-in and the loans have come.
    async fn show(&self, delivery: Option<Delivery>) -> PageResult {
        let context = self.context;
        let peer = &self.company.peer;
        let title = if self.has_lent() {
            msg!("page-receipt-lent-to", peer)
        } else {
            msg!("page-receipt-at", peer)
        };
        let is_relayed = delivery == Some(Delivery::Relayed);
        let status = html! {
            @if is_relayed {
                (say("page-receipt-relayed"))
            } @else if let Some(check_in) = self.check_in {
                (msg!("page-receipt-received", when = locale().moment(check_in.at.0)))
            }
        };

        let cover = html! {
            div.cover #receipt data-wait[is_relayed] {
                span.badge { @if is_relayed { (Icon::Clock) } @else { (Icon::Check) } }
                div role="status" { h1 { (title) } p.soft { (status) } }
                div {
                    p.hint { (say("page-receipt-show")) }
                    p.value {
                        (render_number(self.company))
                        @if let Some(name) = &self.loans.name { " " (marked(bdi(name))) }
                    }
                }
                (word_list(&self.company.receipt_words))
            }
        };
        let done = button_to("/", "page-taken-done");
        context.sheet(&title).show(html! {
            (cover)
            (card(&self.loans.facts))
            (lapse::line_for_lender(context, lapse::first(&self.loans.grants)))
            @if let Some(obstacle) = self.obstacle() { (obstacle) }
            (self.reconnect_link())
            (context.section(Section::OnReceipt(self.company)).await?)
            (decision(Markup::default(), self.take_back_button(), done))
        })
    }

    fn show_unsent(&self) -> PageResult {
        let context = self.context;
        let to = facts(fact("page-receipt-to", bdi(&self.company.peer)));
        let again = retry_button(context, &self.company.id);
        context.sheet("page-unsent").show(html! {
            @if let Some(obstacle) = self.obstacle() {
                (unsent_header(Markup::default()))
                (obstacle)
            } @else {
                (unsent_header(keep_open()))
            }
            (card(html! { (to) (self.loans.facts) }))
            (self.reconnect_link())
            (decision(Markup::default(), self.take_back_button(), again))
            (leave_link())
        })
    }
}

fn unsent_header(line: Markup) -> Markup {
    let header = PageHeader::new("page-unsent").badge(icon_badge(Tone::Bad, Icon::Clock));
    html! { div #unsent role="status" data-wait { (header.line(line)) } }
}

fn keep_open() -> Markup {
    html! { (bold("page-unsent-open")) br; (say("page-unsent-how")) }
}

fn retry_button(context: &PageContext, person: &str) -> Markup {
    context.post_form(path(person) + "/retry", main_button("page-try-again"))
}

fn leave_link() -> Markup {
    html! { p.centred { (link_to("/", "page-back-today")) } }
}

/// Shows a check-in that has lent nothing yet, since the company has not answered, has not proved
/// the code's key or has not signed her terms.
fn show_unconnected(context: &PageContext, check_in: &OwnCheckInJson) -> PageResult {
    let line = match check_in.state.known() {
        Some(CheckInState::AwaitingProof) => say_about("page-unsent-proof", &check_in.name),
        Some(CheckInState::AwaitingTerms) => say_about("page-unsent-terms", &check_in.name),
        _ => keep_open(),
    };
    let until = timestamp_of(&check_in.until);
    let planned = facts(html! {
        (fact("page-receipt-to", bdi(&check_in.name)))
        @if !check_in.lend.is_empty() && let Some(ask) = &check_in.ask {
            (fact("page-ask-details", render_marks(&check_in.lend)))
            (purpose_fact(&ask.purpose))
            (fact("page-receipt-lent", html! { span.sentence { (locale().until(until)) } }))
            (recipients::passed_to_fact(&ask.recipients))
        }
    });

    let person = &check_in.person;
    let cancel = context.post_form(
        path(person) + "/cancel",
        secondary_button("page-unsent-cancel"),
    );
    context.sheet("page-unsent").show(html! {
        (unsent_header(line))
        (card(planned))
        (decision(Markup::default(), cancel, retry_button(context, person)))
        (leave_link())
    })
}

/// Says why a check-in has lent nothing.
fn show_failure(context: &PageContext, check_in: &OwnCheckInJson) -> PageResult {
    let error = check_in.error.clone().unwrap_or_default();
    let error: ErrorBody =
        allod_client::parse_answer(error).map_err(|error| context.error_screen(&error))?;
    let close = context.post_form(
        path(&check_in.person) + "/cancel",
        secondary_button("page-not-now"),
    );
    // The request of a company that is connected stays open.
    let next = match &check_in.ask {
        Some(ask) if check_in.connected => button_to(ask_path(&ask.ask), "label-review"),
        _ => button_to("/connect", "page-today-scan"),
    };

    let title = say_about("page-check-in-failed", &check_in.name);
    context.sheet("page-connect-nothing-lent").show(html! {
        (headline(title))
        div role="alert" { (Notice::warning(bdi(&context.error_text(&error)))) }
        (decision(Markup::default(), close, next))
    })
}

async fn retry(context: PageContext, person: String) -> PageResult {
    context.call(RetryCheckIns::new()).await?;
    // A company that is not connected yet is not found.
    let sync = context.call_or_none(SyncPeers::new().peer(&person));
    if let Some(synced) = context.with_timeout(RECEIPT_AWAITED, sync).await {
        synced?;
    }
    show_once_sent(&context, &person).await
}

/// Drops a check-in. If it has left in the meantime, its receipt shows that.
async fn cancel(context: PageContext, person: String) -> PageResult {
    let outcome = context.try_call(CancelCheckIn::new(&person)).await;
    let check_in = load_check_in(&context, &person).await?;
    if check_in.is_some_and(|check_in| check_in.state == CheckInState::Sent) {
        return Ok(context.redirect_with_message(path(&person), "page-unsent-left"));
    }

    outcome.map_err(|error| context.redirect_with_refusal("/", &error))?;
    Ok(context.redirect_with_success("/", "page-connect-nothing-lent"))
}

/// Returns a news item for each check-in that has not left, or has failed.
pub async fn news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    let mut check_ins = reader.list_first_page(ListOwnCheckIns::new()).await?;
    check_ins.retain(|check_in| check_in.state != CheckInState::Sent);

    let item = |check_in: &OwnCheckInJson| {
        let path = path(&check_in.person);
        let item = |line| NewsItem::new(Rank::Waits, bdi(&check_in.name), &path, line);
        let item = if check_in.state == CheckInState::Failed {
            item("page-connect-nothing-lent").icon(Icon::Warning)
        } else {
            item("page-unsent-open")
                .icon(Icon::Clock)
                .tag(Tone::Bad, "page-unsent")
                .without_done_button()
        };
        item.action(&path, "page-today-view").cause(check_in.at)
    };
    Ok(check_ins.iter().map(item).collect())
}
