//! Screens that show what a company gives or lends to the person, and let them refuse it or give it
//! back.

use std::collections::BTreeSet;

use allod_api::{GiveBack, GrantJson, INVOICE_KIND, ShowGrant, Url};
use allod_messages::fields::{kind_label, split_path};
use allod_protocol::step::command::GrantState;
use maud::{Markup, html};

use crate::framework::{
    FormData, PageContext, PageResult, Routes, Tab, back_to_company, company_path,
    list_peer_details, parts::*, redirect,
};

pub fn routes() -> Routes {
    Routes::new().get_post("/give-back/{grant}", confirm, give_back)
}

/// The part of a company's page that lists its gifts and its running loans.
pub fn held(grants: &[GrantJson]) -> Markup {
    let shown = Vec::from_iter(
        grants
            .iter()
            .filter(|grant| grant.is_gift() || is_active(grant)),
    );
    html! { @if !shown.is_empty() { section.part { (subheading("page-gifts-title")) (ledger(shown, row)) } } }
}

fn row(grant: &GrantJson) -> Markup {
    let kinds = BTreeSet::from_iter(
        grant
            .selectors
            .iter()
            .map(|selector| split_path(selector).0),
    );
    let (state, action) = words(grant);
    html! {
        div.row {
            span {
                @if grant.is_gift() && kinds.iter().eq([&INVOICE_KIND]) {
                    (kind_label(&locale(), INVOICE_KIND))
                } @else {
                    (list_peer_details(&grant.selectors))
                }
                br; (muted_text(state))
                @if grant.is_gift() {
                    @for kind in kinds {
                        " " (link_to(Url::new("/data").segment(kind), "page-gift-see"))
                        " · " (link_to(Url::new("/gifts").segment(&grant.peer).segment(kind), "page-gift-counts"))
                    }
                }
            }
            a.end href=(path(grant).as_str()) { (say(action)) }
        }
    }
}

async fn confirm(context: PageContext, id: String) -> PageResult {
    let grant = context.call(ShowGrant::new(&id).brief(true)).await?.grant;
    let context = context.with_wording_for(&grant.peer).await;
    let peer = &grant.peer;
    let (_, action) = words(&grant);
    let (title, outcome) = match (grant.is_gift(), is_active(&grant)) {
        (true, true) => ("page-refuse-title", "page-refuse-what"),
        (true, false) => ("page-gift-remove-title", "page-gift-remove-what"),
        (false, _) => ("page-give-back-title", "page-give-back-what"),
    };

    context.question_screen(Tab::Companies, action).show(html! {
        (back_to_company(peer))
        (heading(say_about(title, peer), list_peer_details(&grant.selectors)))
        (paragraph(outcome))
        (context.actions_form(path(&grant), html! {
            @if !grant.is_gift() {
                (main_button(action))
            } @else if is_active(&grant) {
                (main_button("page-refuse-keep"))
                (value_button("remove", "yes", "page-refuse-remove"))
            } @else {
                button name="remove" value="yes" { (say(action)) }
            }
            (link_to(company_path(peer), "page-give-back-leave"))
        }))
    })
}

async fn give_back(context: PageContext, id: String, sent: FormData) -> PageResult {
    context
        .call(GiveBack::new(&id).remove(sent.value("remove") == "yes"))
        .await?;
    let grant = context.call(ShowGrant::new(id).brief(true)).await?.grant;
    Ok(redirect(company_path(&grant.peer)))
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
    Url::new("/give-back").segment(&grant.grant)
}

fn is_active(grant: &GrantJson) -> bool {
    grant.state == GrantState::Active
}
