//! The search in My data, and its table of transactions.

use std::collections::BTreeSet;

use allod_api::{Search, SortedRecordJson, Url};
use allod_messages::fields::{self, field_label, kind_label, split_path};
use itertools::Itertools;
use maud::{Markup, html};

use crate::{
    computer::{
        companies,
        payments::{self, table::ROWS},
    },
    framework::{
        LINES_PER_PAGE, OpenGrants, PageContext, PageResult, Tab, bdi, call_with_index,
        load_own_details, marked, parts::*, record_path, record_summary, search_form,
    },
    screens::{data::own_screen, holders::holders_among},
};

pub fn search_box(value: &str) -> Markup {
    search_form("/data", ["page-data-search", "page-data-search-for"], value)
}

pub async fn found(context: &PageContext, words: &str) -> PageResult {
    let answer = call_with_index(context, Search::new(words).limit(LINES_PER_PAGE)).await?;
    let lent = OpenGrants::load_all(context).await?;
    let mine = load_own_details(context).await?;
    let others = companies::without_allod(context).await?;
    let elsewhere = |path: &str| {
        mine.iter()
            .find(|own| own.path == path)
            .map_or(0, |own| holders_among(&others, own).sure)
    };
    let (screens, found): (BTreeSet<_>, Vec<_>) = answer
        .items
        .iter()
        .map(|field| own_screen(&field.path).ok_or(field))
        .partition_result();
    let has_payments = !context.is_company()
        && found
            .iter()
            .any(|field| split_path(&field.path).0 == "transaction");
    let paid = if has_payments {
        payments::of_search(context, words).await
    } else {
        Markup::default()
    };
    let count = screens.len() + found.len();
    let is_all = answer.items.len() < LINES_PER_PAGE;

    context.screen(Tab::Data, words.to_owned()).show(html! {
        (back_link("/data", "page-place-data"))
        (headline(msg!(if is_all { "page-found-title" } else { "page-found-many" }, count, words)))
        (context.shard_navigation("page-shards-records", Url::new("/data").with_param("q", words).as_str()))
        (search_box(words))
        (paid)
        ul.ledger {
            @for (screen, title) in screens { li { (link_to(screen, title)) } }
            @for field in found {
                @let path = &field.path;
                @let (kind, _, name) = split_path(path);
                @let holders = lent.holders(path).len() + elsewhere(path);
                @let beside = record_summary(&locale(), &field.beside);
                li {
                    div.row {
                        a.yours href=(record_path(path)) {
                            @let value = fields::format_value(&locale(), path, field.r#type.as_str(), &field.value);
                            @let shown = hits(&value, words);
                            @if holders > 0 { (marked(shown)) } @else { (shown) }
                        }
                        @if !context.is_company() {
                            p.end.until { (msg!("page-have", count = holders)) }
                        }
                    }
                    p.small.soft {
                        @if fields::is_own_detail(path) {
                            (say("page-about-me"))
                        } @else {
                            (kind_label(&locale(), kind))
                        }
                        ", "
                        (field_label(&locale(), kind, name))
                        @if let Some(of) = &field.record { ", " (bdi(of)) }
                        @if !beside.is_empty() { ", " (beside) }
                    }
                }
            }
        }
        (muted_paragraph("page-found-not"))
    })
}

/// The text with what was searched for in bold.
pub fn hits(value: &str, words: &str) -> Markup {
    let shown = fields::shortened(value);
    let lower = shown.to_lowercase();
    let first = words
        .split_whitespace()
        .next()
        .unwrap_or_default()
        .to_lowercase();

    // The offsets only fit the original if lowercasing kept its length.
    if lower.len() != shown.len() || first.is_empty() {
        return html! { (shown) };
    }

    match lower.find(&first) {
        Some(start)
            if shown.is_char_boundary(start) && shown.is_char_boundary(start + first.len()) =>
        {
            let end = start + first.len();
            html! { (&shown[..start]) b { (&shown[start..end]) } (&shown[end..]) }
        }
        _ => html! { (shown) },
    }
}

pub async fn money(context: &PageContext, records: &[SortedRecordJson]) -> PageResult {
    let title = kind_label(&locale(), "transaction");
    let table = payments::of_records(context, &records[..records.len().min(ROWS)]).await?;
    context.screen(Tab::Data, &title).show(html! {
        (back_link("/data", "page-place-data"))
        div.top { h1 { (title) } (link_line("/insights", "page-import-spending")) }
        (search_box(""))
        div.part { (table) (context.pager_with_size(context.page_offset() + records.len(), ROWS)) }
    })
}
