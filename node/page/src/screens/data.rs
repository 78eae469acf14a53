//! The "My data" screens: the list of kinds, and each record with its holders and sources.

use allod_api::{
    FieldJson, ListKinds, ListOfKind, ReadFields, ReadHistory, SortedRecordJson, Text, Url,
    YEARLY_KWH,
};
use allod_messages::{
    fields::{self, ME, field_label, groups_of_fields, kind_label, split_path},
    insights::figures::day_title,
    letter_format::long_date,
    record_text::text_in,
};
use allod_protocol::{model::value::Type, record::labels::THEIR_LABELS};
use futures::future::try_join_all;
use itertools::Itertools;
use maud::{Markup, Render, html};

use crate::{
    framework::{
        Field, FormData, LINES_PER_PAGE, OpenGrants, PageContext, PageError, PageResult,
        ReplaceableScreen, Routes, Section, Select, Tab, bdi, call_with_index, company_page_link,
        load_own_details, marked, parts::*, record_path, record_summary, redirect, revoke_path,
        selector_covers, tally_marks, timestamp_of,
    },
    screens::holders::{Holders, holders_among},
};

/// Companies that are named under one value.
const HOLDERS_SHOWN: usize = 5;
/// The kinds that a person can add by hand, each with the fields of its form. Others can be added
/// to the record later.
pub const ADDED: [(&str, &[&str]); 5] = [
    (
        "address",
        &["label", "street", "postcode", "city", "country"],
    ),
    (
        "contact",
        &[
            "name", "phone", "email", "street", "postcode", "city", "birthday",
        ],
    ),
    (
        "identity",
        &[
            "document_type",
            "document_number",
            "given_names",
            "family_name",
            "issued",
            "expires",
        ],
    ),
    ("preference", &["name", "value", "note"]),
    (
        "document",
        &["title", "category", "date", "expires", "amount", "currency"],
    ),
];
/// Kinds that Allod keeps itself, each with the screen that shows them and that screen's name.
const OWN_SCREENS: [(&str, &str, &str); 4] = [
    ("company", "/companies", "page-place-companies"),
    ("request", "/requests", "page-requests"),
    ("terms", "/terms", "terms-page"),
    ("rule", "/rules", "page-rules"),
];

pub fn routes() -> Routes {
    Routes::new()
        .get("/data", all)
        .get("/data/{kind}", of_kind)
        .get("/data/{kind}/{id}", record)
}

/// Returns the path and title of the screen that replaces the raw records of this kind or path.
pub fn own_screen(path: &str) -> Option<(&'static str, &'static str)> {
    OWN_SCREENS
        .into_iter()
        .find(|(kind, ..)| *kind == split_path(path).0)
        .map(|(_, screen, name)| (screen, name))
}

async fn all(context: PageContext, asked: FormData) -> PageResult {
    if let Some(words) = asked.non_empty("q") {
        context
            .allow_replacement(ReplaceableScreen::SearchResults(words))
            .await?;
    }

    let kinds = call_with_index(&context, ListKinds::new()).await?;
    let mine = load_own_details(&context).await?;
    let lent = OpenGrants::load_all(&context).await?;
    let others = context.page.features().other_holders(&context).await?;
    let holders = others
        .chunks(1)
        .filter(|one| mine.iter().any(|field| holders_among(one, field).sure > 0))
        .count();
    let is_marked = |path: &String| {
        let mut fields = mine.iter().filter(|field| field.path == *path);
        !lent.holders(path).is_empty() || fields.any(|field| holders_among(&others, field).sure > 0)
    };
    let addable = ADDED
        .into_iter()
        .filter(|(kind, _)| !context.is_company() || !matches!(*kind, "identity" | "preference"));
    let addable = Vec::from_iter(addable.map(|(kind, _)| (kind, say(format!("page-add-{kind}")))));

    context.screen(Tab::Data, "page-place-data").show(html! {
        div.top { h1 { (say("page-place-data")) } (context.section(Section::DataNavigation).await?) }
        (context.shard_navigation("page-shards-records", "/data"))
        (context.section(Section::AboveRecords).await?)
        ul.ledger {
            li {
                div.row {
                    h2.name { (link_to(record_path(ME), "page-about-me")) }
                    (who_has_some(lent.holdings_matching(fields::is_own_detail).len() + holders))
                }
                p.yours {
                    @if mine.is_empty() { (muted_text("page-value-none")) }
                    @for (place, thing) in groups_of_fields(&locale(), &mine).iter().take(4).enumerate() {
                        @if place > 0 { ", " }
                        @if thing.selectors.iter().any(is_marked) { (marked(&thing.value)) } @else { (thing.value) }
                    }
                }
            }
            @for kind in &kinds.items {
                @let name = &kind.kind;
                @let others = kind.records.saturating_sub(u64::from(name == "contact" && !mine.is_empty()));
                @if let Some((screen, title)) = own_screen(name) {
                    @if !context.is_company() { li { h2.name { (link_to(screen, title)) } } }
                } @else if others > 0 {
                    li {
                        div.row {
                            h2.name { a href={ "/data/" (name) } { (kind_label(&locale(), name)) } }
                            (who_has_some(
                                lent.holdings_matching(|path| {
                                    split_path(path).0 == name && !fields::is_own_detail(path)
                                })
                                .len()
                            ))
                        }
                        @let counted = format!("page-records-{name}");
                        @let id = if locale().has(&counted) { &counted } else { "page-records" };
                        p.yours { (msg!(id, count = others)) }
                    }
                }
            }
        }
        details {
            summary.button.second { (say("page-add")) }
            form.opened action="/add" {
                (Select::new("kind", "page-add-what").options(addable))
                (submit("page-go-on"))
            }
        }
    })
}

/// Renders "4 companies have some of it", or that it is not lent.
fn who_has_some(count: usize) -> Markup {
    if locale().for_company {
        return Markup::default();
    }
    html! { p.end.until { (tally_marks(count)) (msg!("page-have-some", count)) } }
}

async fn of_kind(context: PageContext, kind: String) -> PageResult {
    if let Some((screen, _)) = own_screen(&kind) {
        return Ok(redirect(screen));
    }

    let records = call_with_index(
        &context,
        ListOfKind::new(&kind)
            .skip(context.page_offset())
            .limit(LINES_PER_PAGE + 1),
    )
    .await?
    .items;

    if records.is_empty() {
        context
            .flash
            .iter()
            .for_each(|said| context.set_flash(said.clone()));
        return Ok(redirect("/data"));
    }

    context
        .allow_replacement(ReplaceableScreen::Kind(&kind, &records))
        .await?;
    let lent = OpenGrants::load_all(&context).await?;
    context.screen(Tab::Data, kind_label(&locale(), &kind)).show(html! {
        (back_link("/data", "page-place-data"))
        div.top { h1 { (kind_label(&locale(), &kind)) } (context.one_shard_note("page-shards-records")) }
        (context.section(Section::AboveRecords).await?)
        ul.ledger {
            @for record in records.iter().take(LINES_PER_PAGE).filter(|record| record.record != ME) {
                @let (name, more) = row_of(record);
                @let name = lent.exclusive_company(&record.record).unwrap_or(&name);
                li {
                    div.row {
                        h2.name { (name_link(record_path(&record.record), name)) }
                        p.end.soft { (more) }
                    }
                }
            }
        }
        (context.pager(context.page_offset() + records.len()))
    })
}

/// A record's name in the list of its kind, and what stands beside it.
fn row_of(SortedRecordJson { record, fields }: &SortedRecordJson) -> (String, String) {
    let value = |name: &str| {
        let (of_type, value) = fields::type_and_value(fields, name);
        fields::format_value(&locale(), &format!("{record}/{name}"), of_type, value)
    };
    match day_title(&locale(), split_path(record).0, |name| {
        text_in(fields, name)
    }) {
        Some(title) => (title, fields::shortened(&value("source"))),
        None => {
            let name = name_of(record, value);
            let more = record_summary(&locale(), fields);
            let date = value("date");
            let is_dated = ["from", "date"]
                .into_iter()
                .any(|field| value(field) == name);
            let more = more
                .split(", ")
                .filter(|part| !is_dated || *part != date)
                .join(", ");
            (name, more)
        }
    }
}

/// What a person would call a record.
fn name_of(record: &str, value_of: impl Fn(&str) -> String) -> String {
    const NAMES: [&str; 6] = [
        "name",
        "label",
        "title",
        "counterparty",
        "description",
        "document_type",
    ];
    const LESSER: [&str; 2] = ["organisation", "item"];

    /// These name a record only where its id can't.
    const LAST: [&str; 8] = [
        "number",
        "file_name",
        "of",
        "copy_of",
        "value",
        "from",
        "date",
        "at",
    ];

    if YEARLY_KWH
        .rsplit_once('/')
        .is_some_and(|(energy, _)| energy == record)
    {
        return kind_label(&locale(), "consumption");
    }

    let (kind, id, _) = split_path(record);
    let first = |names: &[&str]| {
        names
            .iter()
            .map(|name| value_of(name))
            .find(|name| !name.is_empty())
    };
    let person = format!("{} {}", value_of("given_name"), value_of("family_name"))
        .trim()
        .to_owned();
    let name = first(&NAMES)
        .or(Some(person).filter(|name| !name.is_empty()))
        .or_else(|| first(&LESSER));
    let is_readable = !fields::is_generated(id) && kind != "consumption";

    let name = name.or_else(|| {
        if is_readable {
            Some(id.to_owned())
        } else {
            first(&LAST)
        }
    });
    fields::shortened(&name.unwrap_or_else(|| kind_label(&locale(), kind)))
}

async fn record(context: PageContext, path: String) -> PageResult {
    if let Some((screen, _)) = own_screen(&path) {
        return Ok(redirect(screen));
    }

    let kind = split_path(&path).0;
    let fields = if path == ME {
        load_own_details(&context).await?
    } else {
        fields::in_schema_order(&context.list_first_page(ReadFields::new([&path])).await?)
    };
    fields::use_company_labels(&fields);
    let lacks_birthday = path == ME
        && !context.is_company()
        && fields
            .iter()
            .all(|one| split_path(&one.path).2 != "birthday");
    let lent = OpenGrants::load_all(&context).await?;
    let following = lent.following_changes();
    let others = if path == ME {
        context.page.features().other_holders(&context).await?
    } else {
        Vec::new()
    };

    let histories = try_join_all(
        context
            .current_page(&fields)
            .iter()
            .map(|field| history(&context, field)),
    )
    .await?;
    let title = lent
        .exclusive_company(&path)
        .map_or_else(|| title_of(&path, &fields), str::to_owned);
    let (up, up_name) = if path == ME || fields.is_empty() {
        ("/data".to_owned(), say_text("page-place-data"))
    } else {
        (format!("/data/{kind}"), kind_label(&locale(), kind))
    };
    let mut shown = Vec::new();
    let mut technical = Vec::new();
    let mut is_marked = false;

    for (place, (field, versions)) in context
        .current_page(&fields)
        .iter()
        .zip(&histories)
        .enumerate()
    {
        let holders = holders_among(&others, &as_changed(field, versions));
        let is_lent = !lent.holders(&field.path).is_empty();
        is_marked |= is_lent || holders.sure > 0;
        let is_folded = is_technical(&field.path) && !is_lent;
        let rows = if is_folded {
            &mut technical
        } else {
            &mut shown
        };

        rows.push(one_field(
            &context,
            [&lent, &following],
            holders,
            place,
            field,
            versions,
        ));
    }

    context.screen(Tab::Data, &title).show(html! {
        (back_link(up, up_name.render()))
        div.top { h1 { (bdi(&title)) } @if is_marked || context.is_company() { (paragraph("page-record-marked")) } }
        (context.section(Section::AboveFields { path: &path, title: &title, is_empty: fields.is_empty() }).await?)
        dl.record { @for row in &shown { (row) } }
        @if !technical.is_empty() {
            (collapsible("page-technical", html! { dl.record { @for row in &technical { (row) } } }))
        }
        (context.pager(fields.len()))
        (context.section(Section::BelowFields(&path)).await?)
        details open[fields.is_empty()] {
            summary.button.second { (say("page-add-line")) }
            (context.unfolded_form("/set", html! {
                (hidden_field("record", &path))
                div.field {
                    label for="what" { (say("page-add-what")) }
                    input #what name="what" list="known" required;
                    datalist #known {
                        @for field in fields::find_schema(kind).iter().flat_map(|schema| &schema.fields) {
                            option value=(field_label(&locale(), kind, field.name.as_str())) {}
                        }
                    }
                }
                (Field::text("is", "page-write-down", ""))
                (submit("page-save"))
            }))
        }
        @if lacks_birthday {
            (context.drawer_form("page-add-birthday", "/set", "page-save", html! {
                (hidden_field("path", format!("{ME}/birthday")))
                (Field::birthday("value"))
            }))
        }
        @if path != ME && !fields.is_empty() {
            (link_line(Url::new("/remove").with_param("path", &path), "page-remove-record"))
        }
    })
}

pub fn title_of(record: &str, fields: &[FieldJson]) -> String {
    if record == ME {
        return say_text("page-about-me");
    }

    let field = |name: &str| {
        fields
            .iter()
            .rfind(|field| split_path(&field.path).2 == name)
    };
    day_title(&locale(), split_path(record).0, |name| {
        field(name).map(stored).unwrap_or_default()
    })
    .unwrap_or_else(|| {
        name_of(record, |name| {
            field(name)
                .map(|field| fields::format_field(&locale(), field))
                .unwrap_or_default()
        })
    })
}

/// Whether a field holds ids or codes, which only programs read.
fn is_technical(path: &str) -> bool {
    matches!(
        split_path(path),
        (_, _, "their_id" | "source_id" | "uid" | THEIR_LABELS)
            | (
                "document" | "waiting_document" | "answer_file",
                _,
                "original" | "media_type" | "guessed" | "paid_by" | "company" | "request"
            )
            | ("company_log", _, "addresses" | "lines")
            | ("health", _, "offset" | "samples")
            | ("event", _, "repeats")
            | ("renewal", _, "payments")
    )
}

/// A value as the reader would type it.
fn editable(field: &FieldJson) -> String {
    let locale = locale();
    let is_word =
        |item: &serde_json::Value| item.as_str().is_some_and(|text| !text.contains([',', '[']));
    let is_of_words = fields::type_at(&field.path) == Some(Type::List)
        && field
            .value
            .as_array()
            .is_some_and(|items| items.iter().all(is_word));
    if is_of_words
        || [Type::Date, Type::Decimal, Type::Boolean]
            .into_iter()
            .any(|of| field.r#type == of)
    {
        return fields::format_field(&locale, field);
    }

    if field.r#type == Type::Instant
        && let Some(at) = timestamp_of(&field.value)
        && let Some(day) = locale.local_date(at)
    {
        return format!("{}, {}", long_date(day, lang()), locale.time_of_day(at));
    }
    stored(field)
}

/// A value as it is stored, and not as the reader would write it.
fn stored(field: &FieldJson) -> String {
    field
        .value
        .as_str()
        .map_or_else(|| field.value.to_string(), str::to_owned)
}

async fn history(context: &PageContext, field: &FieldJson) -> Result<Vec<FieldJson>, PageError> {
    if field.version < 2 {
        return Ok(vec![field.clone()]);
    }
    // If the history can't be read, the record is still shown.
    let versions = context
        .call_optional(ReadHistory::new(&field.path).limit(50))
        .await?;
    Ok(versions.map_or_else(|| vec![field.clone()], |versions| versions.items))
}

/// The field with the number of its own values as its version. Versions count a whole record's
/// changes, so a first value may have a high one.
fn as_changed(field: &FieldJson, versions: &[FieldJson]) -> FieldJson {
    FieldJson {
        version: versions.len() as u64,
        ..field.clone()
    }
}

fn one_field(
    context: &PageContext,
    [lent, following]: [&OpenGrants; 2],
    Holders {
        sure,
        maybe,
        earlier,
    }: Holders,
    place: usize,
    field: &FieldJson,
    versions: &[FieldJson],
) -> Markup {
    let path = &field.path;
    let (kind, _, name) = split_path(path);
    let label = field_label(&locale(), kind, name);
    let value = fields::format_field(&locale(), field);
    let holders = lent.holders(path);
    let told = Vec::from_iter(following.holders(path).iter().map(|(peer, _)| *peer));
    let group = format!("field{place}");
    let input = format!("value{place}");
    let is_long = value.len() > 80 || field.value.as_text().contains('\n');
    let written = editable(field);
    let count = holders.len() + sure;
    let recipients = lent.recipients(|selector| selector_covers(selector, path));
    let all_holders = Url::new("/companies").with_param("has", path);

    let having = html! {
        details name=(group) {
            summary {
                @if count == 0 && maybe + recipients.len() > 0 {
                    (msg!("page-having-may", count = maybe + recipients.len()))
                } @else if count == 0 && earlier > 0 {
                    (msg!("page-having-earlier", count = earlier))
                } @else {
                    (msg!("page-have", count))
                }
            }
            div.opened {
                @if sure + maybe + earlier > 0 {
                    (link_line(&all_holders, "page-having-see"))
                } @else if holders.is_empty() && recipients.is_empty() {
                    (paragraph("page-have-nobody"))
                }
                @if !recipients.is_empty() { p { (msg!("recipients-may-have", names = join_all_names(recipients))) } }
                ul.tight {
                    @if holders.len() > HOLDERS_SHOWN {
                        li { (link_to(&all_holders, msg!("page-all-companies", count = holders.len()))) }
                    }
                    @for (peer, until) in holders.iter().take(HOLDERS_SHOWN) {
                        li.row {
                            (company_page_link(peer))
                            span.end.until {
                                (locale().until(*until)) " "
                                a href=(revoke_path(peer, &[path.to_owned()])) {
                                    (with_screen_reader_text("page-take-back", say_about("page-from", peer)))
                                }
                            }
                        }
                    }
                }
            }
        }
    };

    html! {
        div {
            dt { (label) }
            dd.value { @if count == 0 { (value) } @else { (marked(&value)) } }
            dd.drawers {
                @if field.r#type != Type::Bytes {
                    details name=(group) {
                        summary { (with_screen_reader_text("page-change", &label)) }
                        (context.unfolded_form("/set", html! {
                            (hidden_field("path", path))
                            div.field {
                                label for=(input) {
                                    (label)
                                    @if !told.is_empty() {
                                        " " span.hint { (locale().say_about_peers("page-change-goes", &told)) }
                                    }
                                }
                                @if is_long {
                                    textarea id=(input) name="value" { (written) }
                                } @else {
                                    input type="text" id=(input) name="value" value=(written);
                                }
                            }
                            (submit_or("page-save", Url::new("/remove").with_param("path", path), "page-remove"))
                        }))
                    }
                }
                @if !context.is_company() { (having) }
                details name=(group) {
                    summary { span { (source(field)) } }
                    div.opened {
                        ul.happened {
                            @for version in versions {
                                li {
                                    time { (locale().when(&version.at)) }
                                    p {
                                        span.yours { (fields::format_field(&locale(), version)) }
                                        br;
                                        span.small.soft { (source(version)) }
                                    }
                                }
                            }
                        }
                    }
                }
            }
        }
    }
}

/// Names a value's source, such as "typed by you", "from contacts.vcf" or "from Clairval".
fn source(field: &FieldJson) -> Markup {
    match field.source.as_str() {
        "typed" => say("page-source-typed"),
        source => say(msg!(
            "page-source-file",
            file = source.split_once(':').map_or(source, |(_, name)| name)
        )),
    }
}

#[cfg(test)]
mod tests {
    use super::own_screen;

    #[test]
    fn what_allod_keeps_itself_leads_to_its_own_screen() {
        assert_eq!(
            own_screen("request/r-1/steps.0.letter.to"),
            Some(("/requests", "page-requests"))
        );
        assert_eq!(own_screen("rule"), Some(("/rules", "page-rules")));
        assert_eq!(own_screen("company_log/1"), None);
    }
}
