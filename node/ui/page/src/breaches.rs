//! The screen for a breach notice, and the form that asks a company about an unusual month.

use allod_api::{
    BreachAdvice, BreachJson, CloseBreach, GrantJson, ListBreaches, RequestRight, RightWord, Url,
    UseTotalsJson,
};
use allod_client::ClientError;
use allod_messages::fields::purpose;
use allod_protocol::step::command::GrantState;
use maud::{Html, ToHtml, html};

use crate::{
    domain::identity,
    framework::{
        FormData, NewsContext, NewsItem, PageContext, PageResult, Rank, Routes, Tab, bdi,
        company_path, labelled_control, list_own_details, news::interleave_by_sender,
        not_found_screen, parts::*, peer_mention, redirect, revoke_path, timestamp_of,
    },
    rights::new_request::request_path,
};

pub fn routes() -> Routes {
    Routes::new()
        .get_post("/leaks/{id}", breach_screen, close_breach)
        .post("/companies/{peer}/why", ask_why)
}

fn breach_path(breach: &BreachJson) -> String {
    format!("/leaks/{}", breach.breach)
}

fn describe_leaked_details(breach: &BreachJson) -> Html {
    say(msg!(
        "watching-things",
        things = list_own_details(&breach.selectors)
    ))
}

/// Returns a news item for each notice that the person has not dealt with.
pub async fn news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    let breaches = reader.list_first_page(ListBreaches::new()).await?;
    let open = breaches.iter().filter(|breach| !breach.done);
    let in_turns = interleave_by_sender(open, |breach| &breach.peer);
    Ok(in_turns.into_iter().map(breach_item).collect())
}

fn breach_item(breach: &BreachJson) -> NewsItem {
    let path = breach_path(breach);
    NewsItem::new(
        Rank::Breach,
        bdi(&breach.peer),
        &path,
        describe_leaked_details(breach),
    )
    .sent_by(&breach.peer)
    .tag(Tone::Danger, "page-leak-tag")
    .action(path, "label-review")
    .cause(breach.at)
    .notification(
        msg!("page-leak-title", peer = &breach.peer),
        "page-leak-see",
    )
}

async fn breach_screen(context: PageContext, id: String) -> PageResult {
    let breaches = context.list_first_page(ListBreaches::new()).await?;
    let Some(breach) = breaches.iter().find(|breach| breach.breach == id) else {
        return Ok(not_found_screen(context).await);
    };

    let name = &breach.peer;
    let peer = context.load_peer(name).await?;
    let mut loans = context.load_given_grants(Some(name)).await?;
    loans.retain(|loan| breach.grants.contains(&loan.grant));

    let mut header = PageHeader::new(html! { span.name { (peer_mention(name)) } })
        .badge(letter_badge(name))
        .line(identity(&peer));
    if !breach.done {
        header = header
            .action(context.post_form(breach_path(breach), secondary_button("page-leak-done")));
    }
    let loans = Card::new("page-leak-loans").part(rows(loans.iter().map(loan_row)));

    context
        .screen(Tab::Today, msg!("page-leak-title", peer = name))
        .show(html! {
            (back_link("/", "page-place-today"))
            (header)
            (Notice::warning(describe_leaked_details(breach)).title("page-leak-tag"))
            (even_sides(html! { (report_card(breach)) (loans) }, html! { (advice_card(breach)) }))
        })
}

fn report_card(breach: &BreachJson) -> Card {
    Card::new("page-leak-report")
        .hint(locale().day(&breach.at).to_html())
        .padded(html! {
            p.mail { (quoted(&breach.text)) }
            @if breach.since.is_some() { (footnote(msg!("watching-since", day = breach.since))) }
        })
}

fn loan_row(loan: &GrantJson) -> Row {
    let end = if loan.state == GrantState::Active {
        say_until(&loan.until)
    } else {
        say("rules-loan-over")
    };
    let purpose = purpose(&locale(), &loan.purpose);
    Row::plain(msg!("page-leak-loan", day = loan.from, purpose)).below(sentence_hint(end))
}

/// Returns the card with the precautions, and with what the person can ask of the company.
fn advice_card(breach: &BreachJson) -> Card {
    let name = &breach.peer;
    let precautions = breach
        .advice
        .iter()
        .filter_map(|advice| advice.known())
        .map(advice_id);
    let mut steps: Vec<Row> = precautions
        .map(|id| Row::plain(say_about(id, name)))
        .collect();

    if !breach.still_lent.is_empty() {
        let take_back = row_link(
            revoke_path(name, &breach.still_lent),
            "page-take-back",
            bdi(name),
        );
        steps.push(Row::plain("page-leak-stays").action(take_back));
    }
    for (right, id) in [("access", "page-leak-access"), ("erase", "page-leak-erase")] {
        steps.push(Row::plain(id).action(row_link(
            request_path(name, right),
            "page-leak-ask",
            say(id),
        )));
    }
    Card::new("page-leak-do").part(rows(steps))
}

const fn advice_id(advice: BreachAdvice) -> &'static str {
    match advice {
        BreachAdvice::Messages => "watching-advice-messages",
        BreachAdvice::Bank => "watching-advice-bank",
        BreachAdvice::Identity => "watching-advice-identity",
        BreachAdvice::Others => "watching-advice-others",
    }
}

async fn close_breach(context: PageContext, id: String) -> PageResult {
    context.call(CloseBreach::new(&id)).await?;
    Ok(context.redirect_with_success("/", "watching-done"))
}

/// The form that asks a company about its latest unusual month, if it had one.
pub fn why_form(context: &PageContext, peer: &str, totals: &UseTotalsJson) -> Html {
    let latest = totals
        .months
        .iter()
        .rev()
        .find_map(|one| Some((&one.month, one.unusual.as_ref()?)));
    let Some((month, unusual)) = latest else {
        return html! {};
    };

    // Months are counted in UTC, and the middle of one has the same name everywhere.
    let middle = format!("{month}-15T12:00:00Z");
    let month = timestamp_of(&middle)
        .map(|at| locale().month(at))
        .unwrap_or_default();
    let question = msg!(
        "watching-question",
        month,
        count = unusual.count,
        usual = unusual.usual
    );

    let text_area =
        html! { textarea #why name="text" maxlength="500" required { (say_text(question)) } };
    let fields = html! {
        (labelled_control("why", &say("page-why-text"), text_area))
        (footnote("page-why-how"))
    };
    let summary = html! { span { (say_about("page-why", peer)) } };
    context.folded_form(
        summary,
        format!("{}/why", company_path(peer)),
        "label-send",
        fields,
    )
}

async fn ask_why(context: PageContext, name: String, form: FormData) -> PageResult {
    let request = RequestRight::new(context.load_peer(&name).await?.id, RightWord::Access)
        .text(form.value("text"));
    let answer = context.call(request).await?;
    Ok(redirect(
        Url::new("/requests").segment(&answer.request.request),
    ))
}
