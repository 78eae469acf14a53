//! Screens that show what a company gives or lends to the person, and let them refuse it or give it back.

use std::collections::BTreeSet;

use allod_api::{GiveBack, GrantJson, ShowGrant, Url};
use allod_messages::things::parts;
use allod_protocol::step::command::GrantState;
use axum::Router;
use maud::{Markup, html};

use crate::framework::{
    FormData, Page, PageContext, PageResult, Tab, back_to_company, company_path, get_post, go, mention_theirs,
    parts::*, texts,
};

pub fn routes() -> Router<Page> {
    Router::new().route("/give-back/{grant}", get_post(confirm, give_back))
}

/// The part of a company's page that lists its gifts and its running loans.
pub fn held(grants: &[GrantJson]) -> Markup {
    let shown: Vec<&GrantJson> = grants.iter().filter(|grant| grant.is_gift() || is_active(grant)).collect();
    html! { @if !shown.is_empty() { section.part { (subheading("page-gifts-title")) (ledger(shown, row)) } } }
}

fn row(grant: &GrantJson) -> Markup {
    let selectors = texts(&grant.selectors);
    let kinds = BTreeSet::from_iter(selectors.iter().map(|selector| parts(selector).0));
    let (state, action) = words(grant);
    html! {
        div.row {
            span {
                (mention_theirs(&selectors)) br; (soft(state))
                @if grant.is_gift() {
                    @for kind in kinds {
                        " " (link_to(Url::new("/data").part(kind), "page-gift-see"))
                        " · " (link_to(Url::new("/gifts").part(&grant.peer).part(kind), "page-gift-counts"))
                    }
                }
            }
            a.end href=(path(grant).as_str()) { (say(action)) }
        }
    }
}

async fn confirm(context: PageContext, id: String) -> PageResult {
    let grant = context.call(ShowGrant::new(&id)).await?.grant;
    let context = context.about(&grant.peer).await;
    let (peer, (_, action)) = (&grant.peer, words(&grant));
    let (title, outcome) = match (grant.is_gift(), is_active(&grant)) {
        (true, true) => ("page-refuse-title", "page-refuse-what"),
        (true, false) => ("page-gift-remove-title", "page-gift-remove-what"),
        (false, _) => ("page-give-back-title", "page-give-back-what"),
    };
    let content = html! {
        (back_to_company(peer))
        (heading(say_about(title, peer), mention_theirs(&texts(&grant.selectors))))
        (paragraph(outcome))
        form.actions method="post" action=(context.to(path(&grant))) {
            @if !grant.is_gift() {
                button { (say(action)) }
            } @else if is_active(&grant) {
                button { (say("page-refuse-keep")) }
                (value_button("remove", "yes", "page-refuse-remove"))
            } @else {
                button name="remove" value="yes" { (say(action)) }
            }
            (link_to(company_path(peer), "page-give-back-leave"))
        }
    };
    Ok(context.question(Tab::Companies, action, &content))
}

async fn give_back(context: PageContext, id: String, sent: FormData) -> PageResult {
    context.call(GiveBack::new(&id).remove(sent.one("remove") == "yes")).await?;
    let grant = context.call(ShowGrant::new(id)).await?.grant;
    Ok(go(company_path(&grant.peer)))
}

/// The message ids of a grant's state, and of what can be done about it.
fn words(grant: &GrantJson) -> (&'static str, &'static str) {
    match (grant.is_gift(), is_active(grant)) {
        (true, true) => ("page-gift-running", "page-refuse"),
        (true, false) => ("page-gift-ended", "page-gift-remove"),
        (false, _) => ("page-held-lent", "page-give-back"),
    }
}

fn path(grant: &GrantJson) -> Url {
    Url::new("/give-back").part(&grant.grant)
}

fn is_active(grant: &GrantJson) -> bool {
    grant.state == GrantState::Active
}
