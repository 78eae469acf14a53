//! A company's page. A connected company has the same sections, around its loans.

use allod_api::{
    CompanyJson, ID_PREFIX, KnownBy, ListContracts, ListRights, RequestDirection, RequestJson,
    ShowCompany, Url,
};
use maud::{Markup, html};

use super::{
    correction_forms, disambiguation, holdings::holdings, merging, move_status::Told, newsletters,
    offers, sure_count, went_to, yearly_payments,
};
use crate::{
    computer::{bills, insights::contracts, tabs::back_to_companies},
    framework::{
        PageContext, PageError, PageResult, Tab, bdi, company_path, features::CompanySections,
        parts::*,
    },
    rights,
};

/// What the page shows of any company. All of it is found by the company's ids, and never by a
/// peer's name.
async fn sections(context: &PageContext, one: &CompanyJson) -> Result<CompanySections, PageError> {
    let mut running = Vec::new();
    let mut requests = Vec::new();
    if one.bank.is_some() {
        running = context.list_optional(ListContracts::new()).await?;
        running.retain(|contract| one.is_called(&contract.group));
    }

    if one.requests > 0 {
        requests = context
            .list_all(ListRights::new().direction(RequestDirection::Out))
            .await?;
        requests.retain(|request| went_to(request, one));
    }

    Ok(CompanySections {
        notes: merging::namesakes(one),
        above_grants: contracts::section(context, &running),
        below_grants: bills::of_company(context, &one.who.id).await?,
        requests,
        below_requests: html! {
            @if one.who.id.starts_with(ID_PREFIX) { (yearly_payments::section(context, one, &running).await?) }
            (offers::section(context, one).await?)
        },
        below_events: html! { (correction_forms::section(context, one)) (merging::section(context, one)) },
    })
}

/// The sections of a connected company, with what it has besides its loans.
pub async fn connected(
    context: &PageContext,
    mut one: CompanyJson,
) -> Result<CompanySections, PageError> {
    let mut sections = sections(context, &one).await?;
    one.holds.retain(|hold| hold.by != KnownBy::Peer);
    if !one.holds.is_empty() {
        let told = Told::read(context).await?;
        told.update(&mut one);
        sections.below_grants = html! {
            section.part { (subheading("page-register-besides")) (holdings(context, &one, &told).await?) }
            (sections.below_grants)
            (newsletters::section(context, &one).await?)
        };
    }
    Ok(sections)
}

/// The page of a company without Allod, or of any other payee.
pub async fn unconnected(context: &PageContext, name: &str) -> PageResult {
    // What the user took off the list keeps its payments and corrections, but takes no notes and
    // gets no letters.
    let (mut one, is_aside) = match context.try_call_or_none(ShowCompany::new(name)).await {
        Ok(Some(one)) => (one, false),
        Ok(None) => (context.call(ShowCompany::new(name).all(true)).await?, true),
        Err(error) => return disambiguation::which(context, &error, company_path).await,
    };
    if let Some(peer) = one.who.peer.as_deref().filter(|peer| *peer != name) {
        return Ok(context.redirect_keeping_message(company_path(peer)));
    }

    let told = Told::read(context).await?;
    told.update(&mut one);
    let sections = sections(context, &one).await?;
    context.screen(Tab::Companies, &one.who.company).show(html! {
        (back_to_companies())
        div.top { h1 { (title(&one)) } (sections.notes) }
        (sections.above_grants)
        @if !is_aside {
            section.part {
                (subheading("company-page-has"))
                @if !one.unlisted {
                    (muted_paragraph(if one.shop { "page-register-shop-lead" } else { "page-register-one-lead" }))
                }
                (holdings(context, &one, &told).await?)
            }
        }
        (sections.below_grants)
        (rights::sent(&sections.requests))
        @if !is_aside { (write(&one, &sections.requests)) }
        (sections.below_requests)
        @if !is_aside { (newsletters::section(context, &one).await?) (disambiguation::recipient(context, &one.who)) }
        (sections.below_events)
        @if !one.unlisted { (removal(context, &one)) }
    })
}

fn title(one: &CompanyJson) -> Markup {
    let name = &one.who.company;
    let sure = sure_count(one);
    let id = match sure {
        // It may be a friend, or the user's own account.
        _ if one.unlisted => return bdi(name),
        0 if one.shop => "page-register-one-shop",
        0 => "page-register-one-unknown",
        _ if one.known_by == [KnownBy::Typed] => "page-register-one-noted",
        _ => "page-register-one",
    };
    say(msg!(id, name, count = sure, more = one.holds.len() - sure))
}

/// Renders links to the usual letters, apart from those that still wait for an answer.
fn write(one: &CompanyJson, requests: &[RequestJson]) -> Markup {
    let new = Url::new("/requests/new").with_param("who", &one.who.handle);
    let is_new = |right: &&str| {
        requests
            .iter()
            .all(|sent| !super::is_open(sent) || sent.right.word() != *right)
    };
    html! {
        section.part {
            h2 { (msg!("page-register-write", name = &one.who.company)) }
            ul.ledger.short {
                @for right in ["access", "rectify", "erase"].into_iter().filter(is_new) {
                    li {
                        (link_to(new.clone().with_param("right", right), say(format!("page-register-{right}"))))
                        (muted_text(say(format!("page-register-{right}-how"))))
                    }
                }
                li { (link_to(new, "page-register-other")) }
            }
        }
    }
}

fn removal(context: &PageContext, one: &CompanyJson) -> Markup {
    let is_typed = one.known_by == [KnownBy::Typed];
    html! {
        details #remove {
            (summary_line("page-register-not-mine"))
            (context.unfolded_form(format!("{}/remove", company_path(&one.who.handle)), html! {
                (paragraph(if is_typed { "page-register-remove-how" } else { "page-register-hide-how" }))
                (secondary_submit("page-register-remove"))
            }))
        }
    }
}
