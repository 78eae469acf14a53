//! Screens that show what a company gives or lends to the person, and let them refuse it or give it back.

use std::collections::BTreeSet;

use allod_api::{GiveBack, GrantJson, ShowGrant, Url};
use allod_messages::things::parts;
use allod_protocol::step::command::GrantState;
use axum::Router;
use maud::{Markup, html};

use crate::framework::{
    FormData, Locale, Page, PageContext, PageResult, Tab, back, bdi, company_path, get_post, go, mention_theirs, texts,
};

pub fn routes() -> Router<Page> {
    Router::new().route("/give-back/{grant}", get_post(first, give_back))
}

/// The part of a company's page that lists its gifts and its running loans.
pub fn held(locale: &Locale, grants: &[GrantJson]) -> Markup {
    let shown: Vec<&GrantJson> = grants.iter().filter(|grant| grant.is_gift() || is_active(grant)).collect();
    html! {
        @if !shown.is_empty() {
            section.part {
                h2 { (locale.say("page-gifts-title")) }
                ul.ledger {
                    @for grant in shown {
                        @let selectors = texts(&grant.selectors);
                        @let kinds: BTreeSet<&str> = selectors.iter().map(|selector| parts(selector).0).collect();
                        @let (state, action) = words(grant);
                        li {
                            div.row {
                                span {
                                    (mention_theirs(locale, &selectors)) br; span.soft { (locale.say(state)) }
                                    @for kind in kinds.into_iter().filter(|_| grant.is_gift()) {
                                        " "
                                        (locale.link(Url::new("/data").part(kind).as_str(), "page-gift-see"))
                                        " · "
                                        a href=(Url::new("/gifts").part(&grant.peer).part(kind).as_str()) {
                                            (locale.say("page-gift-counts"))
                                        }
                                    }
                                }
                                a.end href=(path(grant).as_str()) { (locale.say(action)) }
                            }
                        }
                    }
                }
            }
        }
    }
}

async fn first(context: PageContext, id: String) -> PageResult {
    let grant = context.call(ShowGrant::new(&id)).await?.grant;
    let context = context.about(&grant.peer).await;
    let (locale, peer, (_, action)) = (&context.locale, &grant.peer, words(&grant));
    let (title, outcome) = match (grant.is_gift(), is_active(&grant)) {
        (true, true) => ("page-refuse-title", "page-refuse-what"),
        (true, false) => ("page-gift-remove-title", "page-gift-remove-what"),
        (false, _) => ("page-give-back-title", "page-give-back-what"),
    };
    let content = html! {
        (back(&company_path(peer), bdi(peer)))
        div.top {
            h1 { (locale.about(title, peer)) }
            p.lead { (mention_theirs(locale, &texts(&grant.selectors))) }
        }
        p { (locale.say(outcome)) }
        form.actions method="post" action=(context.to(path(&grant).as_str())) {
            @if !grant.is_gift() {
                button { (locale.say(action)) }
            } @else if is_active(&grant) {
                button { (locale.say("page-refuse-keep")) }
                button.second name="remove" value="yes" { (locale.say("page-refuse-remove")) }
            } @else {
                button name="remove" value="yes" { (locale.say(action)) }
            }
            (locale.link(company_path(peer), "page-give-back-leave"))
        }
    };
    Ok(context.question(Tab::Companies, &locale.text(action), &content))
}

async fn give_back(context: PageContext, id: String, sent: FormData) -> PageResult {
    context.call(GiveBack::new(&id).remove(sent.one("remove") == "yes")).await?;
    let grant = context.call(ShowGrant::new(id)).await?.grant;
    Ok(go(&company_path(&grant.peer)))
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
