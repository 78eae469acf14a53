//! The "Same as…" screens, which preview, make and undo a merge of two register entries.

use std::cmp::Reverse;

use allod_api::{
    CompanyJson, CorrectionKind, ListCompanies, MergeCompany, ShowCompany, UndoCorrection, Url,
};
use allod_household_wording::corrections::merge_consequences;
use allod_page::framework::{
    Field, FormData, PageContext, PageError, PageResult, bdi, company_path, parts::*,
};
use allod_text::sender_names::name_key;
use maud::{Html, ToHtml, html};

use super::{
    correction_forms::{newest_correction, redirect_with_undo},
    describe_sources,
    disambiguation::{load_portrait, which},
    load_payee, told_apart,
};

fn screen_path(company: &CompanyJson) -> String {
    company_path(company.who.peer.as_ref().unwrap_or(&company.who.id))
}

/// The sheet that merges the company with this id into another.
fn choice_path(id: &str) -> Url {
    Url::new("/companies").segment(id).literal_segment("same")
}

fn preview_path(id: &str, into: &str) -> Url {
    choice_path(id).with_param("into", into)
}

/// Renders a notice if another entry has the same name.
pub(super) fn namesake_notice(company: &CompanyJson) -> Html {
    let Some(other) = company.namesakes.first() else {
        return Html::default();
    };
    Notice::new(
        Icon::Question,
        msg!("page-same-namesake", name = &company.who.company),
    )
    .link(preview_path(&company.who.id, other), "label-compare")
    .to_html()
}

/// Renders the menu items that merge a company with another, and that undo its merges.
pub(super) fn menu_items(context: &PageContext, company: &CompanyJson) -> Html {
    let id = &company.who.id;
    html! {
        (menu_link(choice_path(id), "page-same-link"))
        @if !company.merged.is_empty() {
            (context.menu_button(format!("{}/reset", company_path(id)), "page-same-part"))
        }
    }
}

/// Renders a disclosure with the entries that were merged into a company, if there are any.
pub(super) fn merged_fold(company: &CompanyJson) -> Html {
    html! {
        @if !company.merged.is_empty() { (fold("companies-merged-from", paragraph(join_all_names(&company.merged)))) }
    }
}

/// Previews a merge with `into`. Without `into`, lists the other companies.
pub(super) async fn choice_sheet(context: PageContext, who: String, query: FormData) -> PageResult {
    let company = load_payee(&context, &who).await?;
    if let Some(into) = query.non_empty("into") {
        return preview_sheet(&context, &company, into).await;
    }

    let id = &company.who.id;
    let search = query.value("q");
    let candidates = load_candidates(&context, &company, search).await?;
    let list = if candidates.is_empty() {
        empty_state(Icon::Search, "page-companies-no-match", Html::default())
    } else {
        rows(context.current_page(&candidates).iter().map(|other| {
            let link = name_link(preview_path(id, &other.who.id), &told_apart(&other.who));
            Row::new(link)
                .badge(letter_badge(&other.who.company))
                .line(describe_sources(other))
        }))
    };

    let title = msg!("page-same-title", name = &company.who.company);
    context.sheet(&title).show(html! {
        (back_link(screen_path(&company), bdi(&company.who.company)))
        (headline(title.clone()))
        form.inline action=(choice_path(id).as_str()) {
            (Field::text("q", "page-register-add-name", search))
            (secondary_button("page-search"))
        }
        (card(list))
        (context.pager(candidates.len()))
    })
}

/// Loads the other companies whose name contains `search`, those with a similar name first.
async fn load_candidates(
    context: &PageContext,
    company: &CompanyJson,
    search: &str,
) -> Result<Vec<CompanyJson>, PageError> {
    let mut candidates = context.list_first_page(ListCompanies::new()).await?;
    candidates.retain(|other| name_key(&other.who.company).contains(&name_key(search)));

    // A payee that was only paid by transfer is not listed, but can be found by its full name.
    if !search.is_empty()
        && let Some(named) = context
            .call_optional(ShowCompany::new(search).all(true))
            .await?
        && candidates.iter().all(|other| other.who.id != named.who.id)
    {
        candidates.push(named);
    }
    candidates.retain(|other| other.who.id != company.who.id);

    let own_key = name_key(&company.who.company);
    let common_prefix_length = |name: &str| {
        name_key(name)
            .chars()
            .zip(own_key.chars())
            .take_while(|(letter, own_letter)| letter == own_letter)
            .count()
    };
    candidates.sort_by_cached_key(|other| Reverse(common_prefix_length(&other.who.company).max(1)));
    Ok(candidates)
}

async fn preview_sheet(context: &PageContext, company: &CompanyJson, into: &str) -> PageResult {
    let id = &company.who.id;
    let other = match context.try_call(ShowCompany::new(into).all(true)).await {
        Ok(other) => other,
        Err(error) => return which(context, &error, |into| preview_path(id, into)).await,
    };
    let dry_run = MergeCompany::new(id, &other.who.id).dry_run(true);
    let merged = context.call_or_redirect(dry_run, choice_path(id)).await?;

    let both = [
        load_portrait(context, company, &screen_path(company)).await?,
        load_portrait(context, &other, &screen_path(&other)).await?,
    ];
    let fields = [("into", other.who.id.as_str())];
    context.sheet("companies-merge-ask").show(html! {
        (headline("companies-merge-ask"))
        (card(rows(both)))
        @for message in merge_consequences(&merged.who) {
            p.small { (locale().terminal_line(message).unwrap_or_default()) }
        }
        (context.confirmation_form(choice_path(id), &fields, "page-same-do", screen_path(company), "page-same-not"))
    })
}

pub(super) async fn merge(context: PageContext, who: String, sent: FormData) -> PageResult {
    let merged = context
        .call(MergeCompany::new(who, sent.value("into")))
        .await?;
    let message = msg!("companies-merged", name = &merged.who.company);
    Ok(redirect_with_undo(
        &context,
        &screen_path(&merged),
        message,
        newest_correction(&merged),
    ))
}

/// Undoes the merges of a company. Its other corrections stay.
pub(super) async fn separate(context: PageContext, who: String) -> PageResult {
    for correction in load_payee(&context, &who).await?.corrections {
        if correction.what == CorrectionKind::Merge {
            context
                .call(UndoCorrection::new(&correction.correction))
                .await?;
        }
    }
    Ok(context.redirect_with_success("/companies", "page-same-apart"))
}
