//! The "Same as…" screens, which preview, make and undo a merge of two register entries.

use std::cmp::Reverse;

use allod_api::{
    CompanyJson, CorrectionKind, ListCompanies, MergeCompany, ShowCompany, UndoCorrection, Url,
};
use allod_formats::import::mail::name_key;
use allod_messages::corrections::merge_consequences;
use maud::{Markup, html};

use super::{
    correction_forms,
    disambiguation::{portrait, which},
    summary, told_apart,
};
use crate::{
    computer::corrections::same_path,
    framework::{FormData, PageContext, PageResult, Tab, bdi, company_path, parts::*, search_form},
};

/// Asks for any payee, also one that is on no list.
fn any(who: &str) -> ShowCompany {
    ShowCompany::new(who).all(true)
}

fn screen_of(one: &CompanyJson) -> String {
    company_path(one.who.peer.as_ref().unwrap_or(&one.who.id))
}

fn with(id: &str, into: &str) -> Url {
    Url::new("/companies")
        .segment(id)
        .literal_segment("same")
        .with_param("into", into)
}

/// Renders a note for the top of a company's page if another entry has the same name.
pub fn namesakes(one: &CompanyJson) -> Markup {
    html! {
        @if let Some(other) = one.namesakes.first() { div.note {
            p { (msg!("page-same-namesake", name = &one.who.company)) }
            p.actions {
                (link_to(company_path(other), "page-same-see-other"))
                (link_to(with(&one.who.id, other), "page-same-they-are"))
            }
        } }
    }
}

/// Renders what was merged into a company, with a link to merge more.
pub fn section(context: &PageContext, one: &CompanyJson) -> Markup {
    let parts = &one.merged;
    html! {
        section.part {
            (subheading(if parts.is_empty() { "page-same-twice" } else { "page-same-one" }))
            @if !parts.is_empty() { p { (msg!("page-same-parts", names = join_all_names(parts))) } }
            (context.actions_form(format!("{}/reset", company_path(&one.who.id)), html! {
                (link_to(same_path(&one.who.id), "page-same-link"))
                @if !parts.is_empty() { button.plain { (say("page-same-part")) } }
            }))
        }
    }
}

/// Previews a merge with `into`. Without `into`, lists the other companies, those with a similar
/// name first.
pub async fn choose(context: PageContext, who: String, wanted: FormData) -> PageResult {
    let one = context.call(any(&who)).await?;
    if let Some(into) = wanted.non_empty("into") {
        return preview(&context, &one, into).await;
    }

    let id = &one.who.id;
    let words = wanted.value("q");
    let mut others = context.list_first_page(ListCompanies::new()).await?;
    others.retain(|other| {
        other.who.id != *id && name_key(&other.who.company).contains(&name_key(words))
    });

    // A payee that was only paid by transfer is not listed, but can be found by its full name.
    if !words.is_empty() {
        let is_new = |named: &CompanyJson| {
            others
                .iter()
                .chain([&one])
                .all(|other| other.who.id != named.who.id)
        };
        let named = context.call_optional(any(words)).await?.filter(is_new);
        others.extend(named);
    }

    let own = name_key(&one.who.company);
    let shared = |name: &str| {
        name_key(name)
            .chars()
            .zip(own.chars())
            .take_while(|(one, other)| one == other)
            .count()
    };
    others.sort_by_cached_key(|other| Reverse(shared(&other.who.company).max(1)));
    let title = say_text(msg!("page-same-title", name = &one.who.company));

    context.question_screen(Tab::Companies, &title).show(html! {
        (back_link(screen_of(&one), bdi(&one.who.company)))
        div.top {
            h1 { (title) }
            (lead_line("page-same-lead"))
            (search_form(&same_path(id), ["page-companies-search"; 2], words))
        }
        @if others.is_empty() { (paragraph("page-same-nobody")) } @else {
            (ledger(context.current_page(&others), |other| html! {
                h2.name { (name_link(with(id, &other.who.id), &told_apart(&other.who))) }
                p { (summary(other)) }
            }))
        }
        (context.pager(others.len()))
    })
}

async fn preview(context: &PageContext, one: &CompanyJson, into: &str) -> PageResult {
    let id = &one.who.id;
    let other = match context.try_call(any(into)).await {
        Ok(other) => other,
        Err(error) => return which(context, &error, |into| with(id, into)).await,
    };
    let merged = context
        .call_or_redirect(
            MergeCompany::new(id, &other.who.id).dry_run(true),
            same_path(id),
        )
        .await?;

    context.question_screen(Tab::Companies, "page-same-ask").show(html! {
        (back_link(same_path(id), "page-same-link"))
        (headline("page-same-ask"))
        ul.ledger {
            @for company in [one, &other] {
                li {
                    h2.name { (name_link(screen_of(company), &company.who.company)) }
                    (portrait(context, company).await?)
                }
            }
        }
        section.part {
            (subheading("page-same-follows"))
            @for message in merge_consequences(&merged.who) {
                p { (locale().terminal_line(message).unwrap_or_default()) }
            }
            (paragraph("page-same-undo"))
        }
        (context.confirmation_form(same_path(id), &[("into", &other.who.id)], "page-same-do", screen_of(one), "page-same-not"))
    })
}

pub async fn merge(context: PageContext, who: String, sent: FormData) -> PageResult {
    let merged = context
        .call(MergeCompany::new(who, sent.value("into")))
        .await?;
    Ok(correction_forms::done_for(
        &context,
        &screen_of(&merged),
        "companies-merged",
        &merged,
    ))
}

/// Undoes the merges of a company. Its other corrections stay.
pub async fn reset(context: PageContext, who: String) -> PageResult {
    for merge in context
        .call(any(&who))
        .await?
        .corrections
        .iter()
        .filter(|one| one.what == CorrectionKind::Merge)
    {
        context.call(UndoCorrection::new(&merge.correction)).await?;
    }
    Ok(context.redirect_with_success("/companies", "page-same-apart"))
}
