//! The screen for a breach notice, and the form that asks a company about an unusual month.

use allod_api::{
    BreachJson, CloseBreach, GrantJson, ListBreaches, RequestRight, RightWord, Url, UseTotalsJson,
};
use allod_client::ClientError;
use allod_messages::fields::purpose;
use allod_protocol::step::command::GrantState;
use maud::{Markup, html};

use crate::{
    domain::identity,
    framework::{
        FormData, NewsContext, NewsItem, PageContext, PageResult, Rank, Routes, Tab, company_path,
        list_own_details, news::interleave_by_sender, not_found_screen, parts::*, peer_mention,
        redirect, revoke_path, timestamp_of,
    },
    rights::new_request::request_path,
};

pub fn routes() -> Routes {
    Routes::new()
        .get_post("/leaks/{id}", one, done)
        .post("/companies/{peer}/why", ask_why)
}

fn describe_leaked_details(breach: &BreachJson) -> Markup {
    say(msg!(
        "watching-things",
        things = list_own_details(&breach.selectors)
    ))
}

/// Returns a news item for each notice that the person has not dealt with.
pub async fn news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    let all = reader.list_first_page(ListBreaches::new()).await?;
    let item = |breach: &BreachJson| {
        let title = msg!("page-leak-title", peer = &breach.peer);
        let path = format!("/leaks/{}", breach.breach);
        NewsItem::new(
            Rank::Breach,
            title.clone(),
            &path,
            describe_leaked_details(breach),
        )
        .action(path, "page-leak-see")
        .cause(breach.at)
        .notification(title, "page-leak-see")
    };

    Ok(
        interleave_by_sender(all.iter().filter(|breach| !breach.done), |breach| {
            &breach.peer
        })
        .into_iter()
        .map(item)
        .collect(),
    )
}

async fn one(context: PageContext, id: String) -> PageResult {
    let all = context.list_first_page(ListBreaches::new()).await?;
    let Some(breach) = all.iter().find(|breach| breach.breach == id) else {
        return Ok(not_found_screen(context).await);
    };

    let name = &breach.peer;
    let peer = context.load_peer(name).await?;
    let mut loans = context.load_given_grants(Some(name)).await?;
    loans.retain(|loan| breach.grants.contains(&loan.grant));
    let about = |id: &str| msg!(id, peer = name);
    context.screen(Tab::Today, about("page-leak-title")).show(html! {
        (back_link("/", "page-place-today"))
        div.top {
            h1 { (msg!("page-leak-title", peer = peer_mention(name))) }
            p.lead {
                (describe_leaked_details(breach))
                @if breach.since.is_some() {
                    " " (msg!("watching-since", day = breach.since))
                }
            }
            p { (msg!("page-leak-wrote", day = breach.at)) " " (quoted(&breach.text)) }
            (muted_paragraph(identity(&peer)))
        }
        section.part {
            (subheading("page-leak-loans"))
            (ledger(&loans, loan_row))
        }
        section.part {
            (subheading("page-leak-do"))
            ul.terms {
                @for advice in &breach.advice { (term_item(about(&format!("watching-advice-{advice}")))) }
                @if !breach.still_lent.is_empty() {
                    li {
                        span {
                            (link_to(revoke_path(name, &breach.still_lent), about("page-leak-take-back"))) " "
                            (about("page-leak-stays"))
                        }
                    }
                }
                li { (link_to(request_path(name, "access"), about("page-leak-access"))) }
                li { (link_to(request_path(name, "erase"), about("page-leak-erase"))) }
            }
        }
        @if !breach.done {
            (context.post_button("actions", "second", format!("/leaks/{id}"), about("page-leak-done")))
        }
    })
}

fn loan_row(loan: &GrantJson) -> Markup {
    let end = if loan.state == GrantState::Active {
        locale().until(timestamp_of(&loan.until))
    } else {
        say("rules-loan-over")
    };
    dated_row(
        msg!(
            "page-leak-loan",
            day = loan.from,
            purpose = purpose(&locale(), &loan.purpose)
        ),
        end,
    )
}

async fn done(context: PageContext, id: String) -> PageResult {
    context.call(CloseBreach::new(&id)).await?;
    Ok(context.redirect_with_success("/", "watching-done"))
}

/// The form that asks a company about its latest unusual month, if it had one.
pub fn why_form(context: &PageContext, peer: &str, totals: &UseTotalsJson) -> Markup {
    let last = totals
        .months
        .iter()
        .rev()
        .find_map(|one| Some((&one.month, one.unusual.as_ref()?)));
    let Some((month, unusual)) = last else {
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

    let fields = html! {
        div.field {
            label for="why" { (with_hint("page-why-text", "page-why-how")) }
            textarea #why name="text" maxlength="500" required { (say_text(question)) }
        }
    };
    let summary = html! { span { (say_about("page-why", peer)) } };
    context.drawer_form(
        summary,
        format!("{}/why", company_path(peer)),
        "page-why-send",
        fields,
    )
}

async fn ask_why(context: PageContext, name: String, sent: FormData) -> PageResult {
    let request = RequestRight::new(context.load_peer(&name).await?.id, RightWord::Access)
        .text(sent.value("text"));
    let answer = context.call(request).await?;
    Ok(redirect(
        Url::new("/requests").segment(&answer.request.request),
    ))
}
