//! Screens that show exactly what a company asks for, and let the person lend some or all of it, or
//! decline.

pub mod loan_form;
pub mod older_loans;
pub mod order_form;
pub mod shown;

use allod_api::{AnswerAsk, AskDetailJson, AskJson, DeclineAsk, PeerJson, ShowAsk};
use allod_messages::{
    delivery::Progress,
    fields::{purpose, sources_of},
};
use allod_protocol::step::command::AskState;
use itertools::Itertools;
use maud::{Html, ToHtml, html};

pub use self::loan_form::{
    chosen_end, detail_name, end_fact, follow_choice, other_day_field, purpose_fact,
    requested_groups,
};
use self::{
    loan_form::{LoanForm, render_namesake},
    order_form::OrderForm,
};
use crate::{
    domain::{identity, is_verified, load_unverified},
    framework::{
        FormData, NewsItem, PageContext, PageError, PageResult, Rank, ReplaceableScreen, Routes,
        Section, Tab, TextArea, back_to_company, bdi, company_path, list_own_details, marked, news,
        parts::*, timestamp_of,
    },
    terms,
};

/// How many items that need the person are shown at once. The rest are behind a link.
const NEEDS_SHOWN: usize = 3;
/// Further asks are only counted on Today.
pub const ITEMS_MAX: usize = 20;

pub fn routes() -> Routes {
    Routes::new()
        .get("/asks", list)
        .get_post("/asks/{id}", show, lend)
        .post("/asks/{id}/why", decline)
}

/// The path of an ask's sheet.
pub fn ask_path(id: &str) -> String {
    format!("/asks/{id}")
}

async fn list(context: PageContext) -> PageResult {
    let asks = context.load_open_asks().await?;
    let shown = context.current_page(&asks);
    let senders = shown.iter().map(|ask| ask.peer.as_str()).collect();
    let unverified = load_unverified(&context, senders).await?;

    let row = |ask: &AskJson| {
        let path = ask_path(&ask.ask);
        Row::new(name_link(&path, &ask.peer))
            .badge(letter_badge(&ask.peer))
            .line(summary(ask))
            .end(html! { @if unverified.contains(&ask.peer) { (unverified_tag()) } })
            .end(html! { span.hint { (locale().date(ask.at.0)) } })
            .action(row_link(&path, "label-review", bdi(&ask.peer)))
    };
    let content = if asks.is_empty() {
        empty_state(Icon::Check, "page-asks-none", Html::default())
    } else {
        rows(shown.iter().map(row))
    };

    context.screen(Tab::Today, "page-asks-title").show(html! {
        (back_link("/", "page-place-today"))
        (headline("page-asks-title"))
        (card(content))
        (context.pager(asks.len()))
    })
}

async fn show(context: PageContext, id: String) -> PageResult {
    show_question(context, id, None).await
}

/// Shows an ask. If its form comes back with a mistake, it is filled in as it was `sent`.
async fn show_question(context: PageContext, id: String, sent: Option<&FormData>) -> PageResult {
    let detail = context.call(ShowAsk::new(&id)).await?;
    let ask = &detail.ask;
    let peer = &ask.peer;
    let company = context.load_peer(peer).await?;
    let context = context.with_wording_for(peer).await;
    if ask.state != AskState::Open {
        return context.sheet("page-ask-over").show(html! {
            (back_to_company(peer))
            (PageHeader::new("page-ask-over").icon(Icon::Check))
            (action_row_to("/", "page-back-today"))
        });
    }

    context
        .allow_replacement(ReplaceableScreen::Ask(&detail))
        .await?;
    if let Some(terms_first) = terms::before_ask(&detail) {
        return Ok(terms_first);
    }

    if let Some(number) = &ask.order {
        return show_order_question(&context, &detail, &company, number, sent).await;
    }

    let loan_form = LoanForm::load(&context, &detail, Some(&company.id)).await?;
    let decline_action = context.form_action(format!("{}/why", ask_path(&ask.ask)));
    let no = html! { button.second formnovalidate formaction=(decline_action) { (say("label-say-no")) } };
    let reason = TextArea::new("why", msg!("page-no-why-how", peer), "").max_length(1000);
    let form = html! {
        (loan_form.render(sent).await?)
        (render_namesake(detail.namesake.as_ref()))
        (context.section(Section::BeforeLending(&company.hosts())).await?)
        (loan_form.render_decision(no.clone()))
        div #no { (fold("page-no-why", html! { (reason) (no) })) }
    };

    let title = msg!("page-lend-title", peer);
    context
        .sheet(&title)
        .bad_request_if(sent.is_some())
        .show(html! {
            (back_link("/", "page-ask-later"))
            (heading(title, render_asker(&company)))
            (context.form(ask_path(&id), form))
        })
}

/// Asks whether she has placed the order with this `number`, which holds one of her parcel codes.
async fn show_order_question(
    context: &PageContext,
    detail: &AskDetailJson,
    company: &PeerJson,
    number: &str,
    sent: Option<&FormData>,
) -> PageResult {
    let peer = &company.peer;
    let here = ask_path(&detail.ask.ask);
    let form = OrderForm::load(context, detail).await?;
    let decline_action = context.form_action(format!("{here}/why"));
    let no = html! { button.second #no formnovalidate formaction=(decline_action) { (say("order-not-mine")) } };
    let fields = html! {
        (form.render(peer, None, sent).await?)
        (context.section(Section::BeforeLending(&company.hosts())).await?)
        (form.render_decision(no, "order-mine"))
    };

    let title = msg!("order-question", number, peer);
    context
        .sheet(&title)
        .bad_request_if(sent.is_some())
        .show(html! {
            (back_link("/", "page-ask-later"))
            (heading(title, render_asker(company)))
            (Notice::warning("order-question-risk").title("order-question-why"))
            (context.form(here, fields))
        })
}

/// Says what is known about who would get a loan.
pub fn render_asker(company: &PeerJson) -> Html {
    html! {
        (identity(company))
        @if company.by_code && !is_verified(company) { " " (say("page-ask-by-code")) }
    }
}

async fn lend(context: PageContext, id: String, sent: FormData) -> PageResult {
    let detail = context.call(ShowAsk::new(&id)).await?;
    let person = context.load_peer(&detail.ask.peer).await?.id;
    let answer = match read_answer(&context, &detail, &person, &sent).await? {
        Ok(answer) => answer.terms(sent.non_empty("terms")),
        Err(mistake) => return ask_again(context, id, &sent, mistake).await,
    };

    let AskDetailJson { ask, .. } = detail;
    let Err(error) = context.try_call(answer).await else {
        return report_loan(context.with_wording_for(&ask.peer).await, &id).await;
    };

    let reason = bdi(&context.refusal_text(&error)?);
    if !sent.has("terms") && terms::holds_back(&context.call(ShowAsk::new(&id)).await?) {
        return Ok(
            context.redirect_with_message(ask_path(&id), say_about("terms-page-held", &ask.peer))
        );
    }
    ask_again(context, id, &sent, failure_text(reason)).await
}

/// Reads an ask's form, and saves what was typed. The inner error says what to correct.
async fn read_answer(
    context: &PageContext,
    detail: &AskDetailJson,
    person: &str,
    sent: &FormData,
) -> Result<Result<AnswerAsk, Html>, PageError> {
    let answer = AnswerAsk::new(&detail.ask.ask);
    let here = ask_path(&detail.ask.ask);
    if detail.ask.order.is_some() {
        let form = OrderForm::load(context, detail).await?;
        let loan = form.save(sent, person, &here).await?;
        return Ok(loan.map(|loan| answer.only(loan.selectors).address(loan.address)));
    }

    let form = LoanForm::load(context, detail, Some(person)).await?;
    Ok(form.save(sent, person, &here).await?.map(|loan| {
        answer
            .only(loan.selectors)
            .address(loan.address)
            .end(loan.ending)
            .until(loan.until)
            .mode(loan.mode)
            .lease_s(loan.lease_s)
    }))
}

async fn ask_again(
    mut context: PageContext,
    id: String,
    sent: &FormData,
    message: Html,
) -> PageResult {
    context.flash = Some(message);
    show_question(context, id, Some(sent)).await
}

/// Leads to the company's page, which shows what it has, and says what was just lent.
async fn report_loan(context: PageContext, id: &str) -> PageResult {
    let ask = context.call(ShowAsk::new(id)).await?.ask;
    let mut grants = Vec::new();
    for grant in ask.answers_grant.iter().chain(&ask.grant) {
        grants.push(context.load_grant(grant).await?);
    }
    let until = grants.last().and_then(|grant| timestamp_of(&grant.until));
    let mut selectors = Vec::new();
    for grant in &grants {
        selectors.extend(sources_of(&grant.selectors, grant.address.as_deref()));
    }

    // A person's next screen shows the status as it is then.
    let undelivered = if context.is_company() {
        Progress::from_grants(&grants)
    } else {
        None
    };
    let peer = &ask.peer;
    let things = marked(list_own_details(&selectors));
    let message = html! {
        (success_text(msg!("page-lent-done", peer, things, until = locale().until(until))))
        @if let Some(progress) = undelivered { " " (progress.change_message(peer)) }
    };
    Ok(context.redirect_with_message(company_path(peer), message))
}

async fn decline(context: PageContext, id: String, sent: FormData) -> PageResult {
    context
        .call(DeclineAsk::new(id).reason(sent.non_empty("why")))
        .await?;
    Ok(context.redirect_with_success("/", "page-no-done"))
}

/// The first asks, and a link to all of them.
pub fn needs(asks: &[AskJson]) -> Html {
    html! {
        (news::render_list(&ask_items(asks)[..asks.len().min(NEEDS_SHOWN)]))
        @if asks.len() > NEEDS_SHOWN { div.part { (render_link_to_all(asks)) } }
    }
}

/// Today's link to all asks, if one of them has no row in sight.
pub fn all_asks(asks: &[AskJson]) -> Html {
    let has_one_each = asks.iter().map(|ask| &ask.peer).all_unique();
    html! { @if asks.len() > NEEDS_SHOWN || !has_one_each { (render_link_to_all(asks)) } }
}

fn render_link_to_all(asks: &[AskJson]) -> Html {
    link_line("/asks", msg!("page-asks-all", count = asks.len()))
}

/// The asks as items of Today, where those of one sender share a row.
pub fn ask_items(asks: &[AskJson]) -> Vec<NewsItem> {
    let item = |ask: &AskJson| {
        let path = ask_path(&ask.ask);
        // The asker chose its dates, so none of them is a deadline.
        NewsItem::new(Rank::Asks, bdi(&ask.peer), &path, summary(ask))
            .sent_by(&ask.peer)
            .matter(format!("asks/{}", ask.peer))
            .icon(Icon::Question)
            .action(path, "label-review")
            .cause(&ask.ask)
    };
    news::interleave_by_sender(asks, |ask| &ask.peer)
        .into_iter()
        .take(ITEMS_MAX)
        .map(item)
        .collect()
}

/// Returns a line such as "Asks for 5 details to deliver your order".
fn summary(ask: &AskJson) -> Html {
    if let Some(number) = &ask.order {
        return say(msg!("order-question-line", number));
    }

    let count = requested_groups(ask, &[]).len();
    msg!(
        "page-ask-summary",
        count,
        purpose = purpose(&locale(), &ask.purpose)
    )
    .to_html()
}
