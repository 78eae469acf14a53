//! The "My data" screens: the list of kinds, the records of one kind, and each record with who has
//! its values.

use allod_api::{
    CompanyJson, DOCUMENT_KIND, FieldJson, KindJson, ListKinds, ListOfKind, ListRecords,
    ReadFields, SortedRecordJson, Url, WAITING_DOCUMENT_KIND, YEARLY_KWH,
};
use allod_messages::{
    fields::{self, ME, field_label, groups_of_fields, kind_label, split_path},
    figures::day_title,
    record_text::text_in,
};
use allod_protocol::{
    model::{postal::has_addresses, time::Timestamp, value::Type},
    record::labels::THEIR_LABELS,
};
use allod_text::address::{Address, Line};
use futures::future::try_join_all;
use itertools::Itertools;
use maud::{Html, ToHtml, html};

use crate::{
    framework::{
        Field, LINES_PER_PAGE, OpenGrants, PageContext, PageError, PageResult, ReplaceableScreen,
        Routes, Section, Tab, address::address_block, bdi, call_with_index, labelled_control,
        load_own_details, load_versions, marked, parts::*, record_path, record_summary, redirect,
        removal_path, revoke_path, selector_covers, timestamp_of,
    },
    screens::{
        addresses,
        holders::{Holders, holders_among},
    },
};

/// How many companies a value's row can take it back from.
const HOLDERS_SHOWN: usize = 5;
/// How many of the user's own details the list of kinds shows.
const OWN_DETAILS_SHOWN: usize = 4;
const PREFERENCE_KIND: &str = "preference";
/// Kinds that Allod keeps itself, each with the screen that shows them and that screen's name.
const OWN_SCREENS: [(&str, &str, &str); 4] = [
    ("company", "/companies", "page-place-companies"),
    ("request", "/requests", "label-requests"),
    ("terms", "/terms", "terms-page"),
    ("rule", "/rules", "page-rules"),
];

pub fn routes() -> Routes {
    Routes::new()
        .get("/data", show_kinds)
        .get("/data/{kind}", show_kind)
        .get("/data/{kind}/{id}", show_record)
}

/// Returns the path and title of the screen that replaces the raw records of this kind or path.
pub fn own_screen(path: &str) -> Option<(&'static str, &'static str)> {
    OWN_SCREENS
        .into_iter()
        .find(|(kind, ..)| *kind == split_path(path).0)
        .map(|(_, screen, name)| (screen, name))
}

/// Whether the records of this kind or path are listed under Bills, which only a person's computer
/// has.
fn is_under_bills(context: &PageContext, path: &str) -> bool {
    let has_bills = !context.is_phone() && !context.is_company();
    has_bills && matches!(split_path(path).0, DOCUMENT_KIND | WAITING_DOCUMENT_KIND)
}

/// Whether this kind has a row in My data. A person's payments are under Spending, and her
/// preferences are reached from her own details.
fn is_listed(context: &PageContext, kind: &str) -> bool {
    match kind {
        "transaction" => context.is_phone() || context.is_company(),
        PREFERENCE_KIND => context.is_company(),
        _ => own_screen(kind).is_none() && !is_under_bills(context, kind),
    }
}

async fn show_kinds(context: PageContext) -> PageResult {
    if let Some(words) = context.query.non_empty("q") {
        context
            .allow_replacement(ReplaceableScreen::SearchResults(words))
            .await?;
    }

    let kinds = call_with_index(&context, ListKinds::new()).await?.items;
    let details = load_own_details(&context).await?;
    let grants = OpenGrants::load_all(&context).await?;
    let register = context.other_holders().await?;
    let others = kinds
        .iter()
        .filter(|kind| is_listed(&context, &kind.kind))
        .filter_map(|kind| render_kind(kind, !details.is_empty(), &grants));
    let list = rows(
        [render_own_details(&details, &grants, &register)]
            .into_iter()
            .chain(others),
    );

    let add = html! { @if !context.is_phone() { (secondary_button_to("/add", "page-add")) } };
    context.screen(Tab::Data, "page-place-data").show(html! {
        (PageHeader::new("page-place-data").action(add))
        (context.section(Section::DataNavigation).await?)
        (context.section(Section::AboveRecords).await?)
        (card(list))
    })
}

fn render_own_details(details: &[FieldJson], grants: &OpenGrants, register: &[CompanyJson]) -> Row {
    let is_held_by =
        |companies: &[CompanyJson], field: &FieldJson| holders_among(companies, field).sure > 0;
    let is_marked = |path: &String| {
        let field = details.iter().find(|field| field.path == *path);
        let current = grants.lending_value_of(field.and_then(|field| timestamp_of(&field.at)));
        let has_moved = fields::is_of_address(path)
            && grants
                .lending_value_of(address_changed_at(details))
                .address_holders(ME)
                .is_empty();
        (!current.holders(path).is_empty() && !has_moved)
            || details
                .iter()
                .any(|field| field.path == *path && is_held_by(register, field))
    };
    let unconnected_count = register
        .chunks(1)
        .filter(|company| details.iter().any(|field| is_held_by(company, field)))
        .count();

    let values = html! {
        @if details.is_empty() { (say("page-value-none")) }
        @for (place, group) in groups_of_fields(&locale(), details).iter().take(OWN_DETAILS_SHOWN).enumerate() {
            @if place > 0 { ", " }
            @if group.selectors.iter().any(is_marked) { (marked(&group.value)) } @else { (group.value) }
        }
    };
    Row::new(link_to(record_path(ME), "page-about-me"))
        .icon(Icon::Person)
        .line(values)
        .end(render_holder_count(
            grants.holdings_matching(fields::is_own_detail).len() + unconnected_count,
        ))
}

/// Renders the row of a kind, unless its only record is that of the user's own details.
fn render_kind(kind: &KindJson, has_own_details: bool, grants: &OpenGrants) -> Option<Row> {
    let name = kind.kind.as_str();
    let count = kind
        .records
        .saturating_sub(u64::from(name == "contact" && has_own_details));
    if count == 0 {
        return None;
    }

    let (icon, count_id) = match name {
        "transaction" => (Icon::Chart, "page-records-transaction"),
        "contact" => (Icon::Phone, "page-records-contact"),
        "consumption" => (Icon::Home, "page-records-consumption"),
        _ => (Icon::Folder, "page-records"),
    };
    let holdings =
        grants.holdings_matching(|path| split_path(path).0 == name && !fields::is_own_detail(path));
    let row = Row::new(name_link(kind_path(name), &kind_label(&locale(), name)))
        .icon(icon)
        .line(msg!(count_id, count))
        .end(render_holder_count(holdings.len()));
    Some(row)
}

/// Renders a tag with the number of companies that have some of a person's records.
fn render_holder_count(count: usize) -> Html {
    html! { @if count > 0 && !locale().for_company { (tag(Tone::Plain, msg!("page-have-some", count))) } }
}

/// The path of the list of a kind's records.
pub fn kind_path(kind: &str) -> String {
    Url::new("/data").segment(kind).as_str().to_owned()
}

async fn show_kind(context: PageContext, kind: String) -> PageResult {
    if let Some((screen, _)) = own_screen(&kind) {
        return Ok(redirect(screen));
    }
    if is_under_bills(&context, &kind) {
        return Ok(context.redirect_keeping_message("/documents"));
    }

    let request = ListOfKind::new(&kind)
        .skip(context.page_offset())
        .limit(LINES_PER_PAGE + 1);
    let records = call_with_index(&context, request).await?.items;
    if records.is_empty() {
        return Ok(context.redirect_keeping_message("/data"));
    }
    context
        .allow_replacement(ReplaceableScreen::Kind(&kind))
        .await?;

    let grants = OpenGrants::load_all(&context).await?;
    let shown = records
        .iter()
        .take(LINES_PER_PAGE)
        .filter(|record| record.record != ME);
    let list = rows(shown.map(|record| {
        let (name, summary) = name_and_summary(record);
        let name = grants.exclusive_company(&record.record).unwrap_or(&name);
        Row::new(name_link(record_path(&record.record), name)).end(muted_text(summary.to_html()))
    }));

    let title = kind_label(&locale(), &kind);
    context.screen(Tab::Data, &title).show(html! {
        (back_link("/data", "page-place-data"))
        (headline(title.to_html()))
        (context.section(Section::AboveRecords).await?)
        (Card::untitled().part(list).footer(context.pager(context.page_offset() + records.len())))
    })
}

/// A record's name in the list of its kind, and what stands beside it.
fn name_and_summary(SortedRecordJson { record, fields }: &SortedRecordJson) -> (String, String) {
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
    const LESSER: [&str; 3] = ["organisation", "item", "street"];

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

async fn show_record(context: PageContext, path: String) -> PageResult {
    if let Some((screen, _)) = own_screen(&path) {
        return Ok(redirect(screen));
    }
    context
        .allow_replacement(ReplaceableScreen::Record(&path))
        .await?;

    let fields = if path == ME {
        load_own_details(&context).await?
    } else {
        fields::in_schema_order(&context.list_first_page(ReadFields::new([&path])).await?)
    };
    fields::use_company_labels(&fields);

    let grants = OpenGrants::load_all(&context).await?;
    let title = grants
        .exclusive_company(&path)
        .map_or_else(|| title_of(&path, &fields), str::to_owned);
    let values = render_values(&context, &path, &fields, &grants).await?;
    let above_fields = Section::AboveFields {
        path: &path,
        title: &title,
        is_empty: fields.is_empty(),
    };

    let mut menu = Menu::new(bdi(&title));
    if path != ME && !fields.is_empty() {
        menu = menu.link(removal_path(&path), "page-remove");
    }
    context.screen(Tab::Data, &title).show(html! {
        (render_back_link(&context, &path, &fields))
        (PageHeader::new(bdi(&title)).menu(menu))
        (context.section(above_fields).await?)
        (with_forms_to_add(values, &context, &path, &fields))
        (context.section(Section::BelowFields(&path)).await?)
    })
}

fn render_back_link(context: &PageContext, record: &str, fields: &[FieldJson]) -> Html {
    let kind = split_path(record).0;
    if record == ME || fields.is_empty() {
        back_link("/data", "page-place-data")
    } else if is_under_bills(context, record) {
        back_link("/documents", "documents-place")
    } else if kind == "transaction" && !is_listed(context, kind) {
        back_link("/payments", "label-payments")
    } else {
        back_link(kind_path(kind), kind_label(&locale(), kind).to_html())
    }
}

/// Renders a card with one page of a record's values.
async fn render_values(
    context: &PageContext,
    record: &str,
    fields: &[FieldJson],
    grants: &OpenGrants,
) -> Result<Card, PageError> {
    let register = if record == ME {
        context.other_holders().await?
    } else {
        Vec::new()
    };
    // An address is one row, which stands where its first line would.
    let address = fields::address_in(fields);
    let mut listed = fields.to_vec();
    if is_address(record, &address) {
        let mut lines = 0;
        listed.retain(|field| {
            lines += usize::from(fields::is_of_address(&field.path));
            !fields::is_of_address(&field.path) || lines == 1
        });
    }

    let page = context.current_page(&listed);
    let holders = try_join_all(
        page.iter()
            .map(|field| load_holders(context, &register, field)),
    )
    .await?;

    let mut ordinary = Vec::new();
    let mut technical = Vec::new();
    for (field, holders) in page.iter().zip(holders) {
        let row = if is_address(record, &address) && fields::is_of_address(&field.path) {
            render_address(context, record, fields, grants, holders)
        } else {
            render_value(context, field, grants, holders)
        };
        if is_technical(&field.path) && grants.holders(&field.path).is_empty() {
            technical.push(row);
        } else {
            ordinary.push(row);
        }
    }

    let mut card = Card::untitled().part(rows(ordinary));
    if !technical.is_empty() {
        card = card.part(fold("page-technical", rows(technical)));
    }
    if record == ME && !is_address(record, &address) {
        card = card.padded(link_line(addresses::path(ME), "address-add"));
    } else if record == ME && context.is_phone() {
        card = card.padded(link_line("/move", "address-moving"));
    }
    if record == ME && has_preferences(context).await? {
        let label = kind_label(&locale(), PREFERENCE_KIND);
        card = card.padded(link_line(kind_path(PREFERENCE_KIND), label.to_html()));
    }
    Ok(card.footer(context.pager(listed.len())))
}

async fn has_preferences(context: &PageContext) -> Result<bool, PageError> {
    let request = ListRecords::new().prefix(PREFERENCE_KIND).limit(1);
    Ok(!context.list_first_page(request).await?.is_empty())
}

/// Whether a record's lines make an address. A city or a country alone is an ordinary value.
pub fn is_address(record: &str, address: &Address) -> bool {
    let has_place = !address.get(Line::Street).is_empty() || !address.get(Line::PostBox).is_empty();
    has_place && has_addresses(split_path(record).0)
}

fn render_address(
    context: &PageContext,
    record: &str,
    lines: &[FieldJson],
    grants: &OpenGrants,
    unconnected: Holders,
) -> Row {
    let label = say_text("page-thing-address");
    let address = &fields::address_in(lines);
    let peers = grants.address_holders(record);
    let current = grants.lending_value_of(address_changed_at(lines));
    let current = current.address_holders(record);
    let value = if current.len() + unconnected.sure > 0 {
        marked(address_block(address))
    } else {
        address_block(address)
    };
    let action = if is_editable(context, &format!("{record}/street")) {
        row_link(addresses::path(record), "page-change", &label)
    } else {
        row_link(
            removal_path(&format!("{record}/street")),
            "page-remove",
            &label,
        )
    };
    let row = Row::labelled(label.to_html(), value).action(action);
    if context.is_company() {
        return row;
    }

    let street = format!("{record}/street");
    let holders = html! {
        (render_holders_link(&street, current.len(), peers.len(), unconnected))
        @for peer in peers.iter().take(HOLDERS_SHOWN) {
            @let path = grants.address_revoke_path(peer, record);
            " · " (link_to(path, say_about("page-take-back-from", peer)))
        }
    };
    row.line(holders).line(render_recipients(grants, &street))
}

/// Counts the companies of the register that have this value, or an earlier one.
async fn load_holders(
    context: &PageContext,
    register: &[CompanyJson],
    field: &FieldJson,
) -> Result<Holders, PageError> {
    if register.is_empty() {
        return Ok(Holders::default());
    }

    // Versions count a whole record's changes, so a first value may have a high one.
    let field = FieldJson {
        version: load_versions(context, field).await?.len() as u64,
        ..field.clone()
    };
    Ok(holders_among(register, &field))
}

fn render_value(
    context: &PageContext,
    field: &FieldJson,
    grants: &OpenGrants,
    unconnected: Holders,
) -> Row {
    let path = &field.path;
    let (kind, _, name) = split_path(path);
    let label = field_label(&locale(), kind, name);
    let value = fields::format_field(&locale(), field);
    let peers = grants.holders(path);
    let current = grants
        .lending_value_of(timestamp_of(&field.at))
        .holders(path)
        .len();
    let value = if current + unconnected.sure > 0 {
        marked(&value)
    } else {
        bdi(&value)
    };

    let action = if field.r#type == Type::Bytes {
        "page-open"
    } else {
        "page-change"
    };
    let action = if is_editable(context, path) {
        row_link(Url::new("/set").with_param("path", path), action, &label)
    } else {
        row_link(removal_path(path), "page-remove", &label)
    };
    let row = Row::labelled(label.to_html(), value).action(action);
    if context.is_company() {
        return row;
    }

    let holders = html! {
        (render_holders_link(path, current, peers.len(), unconnected))
        @for (peer, _) in peers.iter().take(HOLDERS_SHOWN) {
            " · " (link_to(revoke_path(peer, std::slice::from_ref(path)), say_about("page-take-back-from", peer)))
        }
    };
    row.line(holders).line(render_recipients(grants, path))
}

/// Names the companies to which the value at `path` may have been passed on.
fn render_recipients(grants: &OpenGrants, path: &str) -> Html {
    let recipients = grants.recipients(|selector| selector_covers(selector, path));
    html! {
        @if !recipients.is_empty() { (msg!("recipients-may-have", names = join_all_names(recipients))) }
    }
}

/// Renders how many companies have a value, or else an earlier one, as links to them. Of
/// `peer_count` companies with a loan, `current_count` have this value.
fn render_holders_link(
    path: &str,
    current_count: usize,
    peer_count: usize,
    unconnected: Holders,
) -> Html {
    let outdated_count = peer_count - current_count;
    let counts = [
        ("page-have", current_count + unconnected.sure),
        ("page-having-may", unconnected.maybe),
        ("page-having-earlier", outdated_count + unconnected.earlier),
    ];
    html! {
        @if let Some((id, count)) = counts.into_iter().find(|(_, count)| *count > 0) {
            (link_to(Url::new("/companies").with_param("has", path), msg!(id, count)))
        }
    }
}

/// When the last line of the address among these fields was changed.
fn address_changed_at(fields: &[FieldJson]) -> Option<Timestamp> {
    let lines = fields
        .iter()
        .filter(|field| fields::is_of_address(&field.path));
    lines.filter_map(|line| timestamp_of(&line.at)).max()
}

/// Adds the forms for a further value to a record's card.
fn with_forms_to_add(
    mut card: Card,
    context: &PageContext,
    record: &str,
    fields: &[FieldJson],
) -> Card {
    if context.is_phone() && record != ME {
        return card;
    }

    let has_birthday = fields
        .iter()
        .any(|field| split_path(&field.path).2 == "birthday");
    if record == ME && !context.is_company() && !has_birthday {
        card = card.part(context.folded_form(
            "page-add-birthday",
            "/set",
            "page-save",
            html! {
                (hidden_field("path", format!("{ME}/birthday")))
                (Field::birthday("value"))
            },
        ));
    }

    let kind = split_path(record).0;
    let form = context.part_form("/set", html! {
        (hidden_field("record", record))
        (labelled_control("what", &say("page-add-what"), html! { input #what name="what" list="known" required; }))
        datalist #known {
            @for field in fields::find_schema(kind).iter().flat_map(|schema| &schema.fields) {
                option value=(field_label(&locale(), kind, field.name.as_str())) {}
            }
        }
        (Field::text("is", "column-value", ""))
        (secondary_submit("page-save"))
    });
    card.part(form_fold("page-add-line", fields.is_empty(), form))
}

/// What a person would call the record with these fields.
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
        field(name).map(stored_text).unwrap_or_default()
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
                "original"
                    | "media_type"
                    | "guessed"
                    | "paid_by"
                    | "company"
                    | "request"
                    | "amount_lines"
                    | "month_first"
                    | "other_date"
                    | "other_due"
                    | "other_instalments"
            )
            | ("company_log", _, "addresses" | "lines")
            | ("health", _, "offset" | "samples" | "exported")
            | ("event", _, "repeats")
            | ("renewal", _, "payments" | "quote_request")
    )
}

/// A value as it is stored, and not as the reader would write it.
pub fn stored_text(field: &FieldJson) -> String {
    field
        .value
        .as_str()
        .map_or_else(|| field.value.to_string(), str::to_owned)
}

/// Whether a field can be changed. On a phone, all but the person's own details can only be
/// removed.
fn is_editable(context: &PageContext, path: &str) -> bool {
    let is_hers =
        fields::is_own_detail(path) || fields::is_only_for(path) || split_path(path).0 == "address";
    is_hers || !context.is_phone()
}

#[cfg(test)]
mod tests {
    use super::own_screen;

    #[test]
    fn what_allod_keeps_itself_leads_to_its_own_screen() {
        assert_eq!(
            own_screen("request/r-1/steps.0.letter.to"),
            Some(("/requests", "label-requests"))
        );
        assert_eq!(own_screen("rule"), Some(("/rules", "page-rules")));
        assert_eq!(own_screen("company_log/1"), None);
    }
}
