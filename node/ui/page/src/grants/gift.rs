//! Screens that show what a company gives or lends to the person, and let them refuse it or give it
//! back.

use std::collections::BTreeSet;

use allod_api::{GiveBack, GrantJson, INVOICE_KIND, Url};
use allod_messages::fields::{kind_label, split_path};
use allod_protocol::step::command::GrantState;
use maud::{Html, ToHtml, html};

use crate::framework::{
    Choice, FormData, PageContext, PageResult, Routes, company_path, list_peer_details, parts::*,
    redirect,
};

pub fn routes() -> Routes {
    Routes::new().get_post("/give-back/{grant}", confirm, give_back)
}

/// What the person has from a company under one grant.
#[derive(Clone, Copy)]
enum Holding {
    Loan,
    RunningGift,
    EndedGift,
}

impl Holding {
    fn of(grant: &GrantJson) -> Self {
        if !grant.is_gift() {
            Self::Loan
        } else if is_active(grant) {
            Self::RunningGift
        } else {
            Self::EndedGift
        }
    }

    const fn state_id(self) -> &'static str {
        match self {
            Self::Loan => "page-held-lent",
            Self::RunningGift => "page-gift-running",
            Self::EndedGift => "page-gift-ended",
        }
    }

    /// The id of what can be done about it.
    const fn action_id(self) -> &'static str {
        match self {
            Self::Loan => "page-give-back",
            Self::RunningGift => "page-refuse",
            Self::EndedGift => "page-remove",
        }
    }
}

/// The card of a company's page that lists its gifts and its running loans.
pub fn held(context: &PageContext, grants: &[GrantJson]) -> Html {
    let shown = grants
        .iter()
        .filter(|grant| grant.is_gift() || is_active(grant));
    Card::new("page-gifts-title")
        .part(rows(shown.map(|grant| grant_row(context, grant))))
        .to_html()
}

fn grant_row(context: &PageContext, grant: &GrantJson) -> Row {
    let holding = Holding::of(grant);
    let kinds: BTreeSet<&str> = grant
        .selectors
        .iter()
        .map(|selector| split_path(selector).0)
        .collect();
    let name = if grant.is_gift() && kinds.iter().eq([&INVOICE_KIND]) {
        kind_label(&locale(), INVOICE_KIND).to_html()
    } else {
        list_peer_details(&grant.selectors)
    };

    let mut menu = Menu::new(name.clone());
    if grant.is_gift() {
        let has_several_kinds = kinds.len() > 1;
        for kind in kinds {
            let label = |id: &'static str| {
                html! { (say(id)) @if has_several_kinds { " (" (kind_label(&locale(), kind)) ")" } }
            };
            menu = menu.link(Url::new("/data").segment(kind), label("page-gift-see"));
            // A phone has no figures that anything but a bill could count towards.
            if kind == INVOICE_KIND || !context.is_phone() {
                let question = Url::new("/gifts").segment(&grant.peer).segment(kind);
                menu = menu.link(question, label("page-gift-counts"));
            }
        }
    }

    Row::new(name.clone())
        .line(holding.state_id())
        .action(row_link(give_back_path(grant), holding.action_id(), name))
        .menu(menu)
}

async fn confirm(context: PageContext, id: String) -> PageResult {
    let grant = context.load_grant(&id).await?;
    let context = context.with_wording_for(&grant.peer).await;
    let peer = &grant.peer;
    let holding = Holding::of(&grant);
    let (title, outcome) = match holding {
        Holding::Loan => ("page-give-back-title", "page-give-back-what"),
        Holding::RunningGift => ("page-refuse-title", "page-refuse-what"),
        Holding::EndedGift => ("page-gift-remove-title", "page-gift-remove-what"),
    };

    let form = html! {
        @match holding {
            Holding::Loan => {},
            Holding::RunningGift => (card(Choice::checkbox("remove", "remove", "yes").label("page-refuse-remove"))),
            Holding::EndedGift => (hidden_field("remove", "yes")),
        }
        (confirm_or_leave(outcome, holding.action_id(), company_path(peer)))
    };
    context.sheet(holding.action_id()).show(html! {
        (heading(say_about(title, peer), list_peer_details(&grant.selectors)))
        (context.form(give_back_path(&grant), form))
    })
}

async fn give_back(context: PageContext, id: String, sent: FormData) -> PageResult {
    context
        .call(GiveBack::new(&id).remove(sent.value("remove") == "yes"))
        .await?;
    let grant = context.load_grant(&id).await?;
    Ok(redirect(company_path(&grant.peer)))
}

fn give_back_path(grant: &GrantJson) -> Url {
    Url::new("/give-back").segment(&grant.grant)
}

fn is_active(grant: &GrantJson) -> bool {
    grant.state == GrantState::Active
}
