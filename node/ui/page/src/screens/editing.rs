//! Screens that add, change and remove the user's own values.

use allod_api::{FieldJson, ReadFields, RemovePath, SetAddress, Text};
use allod_messages::{
    fields::{self, ME, field_label, split_path},
    letter_format::long_date,
};
use allod_protocol::{
    model::{postal::ADDRESS_KIND, value::Type},
    record::SOURCE_TYPED,
};
use allod_text::names::{derive_field_name, derive_record_id};
use maud::{Html, ToHtml, html};

use super::{
    addresses,
    data::{is_address, kind_path, stored_text, title_of},
};
use crate::{
    devices,
    framework::{
        Field, FormData, OpenGrants, PageContext, PageError, PageResult, Routes, Section, TextArea,
        address::AddressForm,
        bdi,
        field_writing::{ambiguous_date_notes, render_saved, write_fields, write_labelled_fields},
        load_versions,
        parts::*,
        random_token, record_path, redirect, removal_path, say_about_peers, selector_covers,
        timestamp_of,
    },
    other_devices, relay_backup,
};

/// A longer value is edited in a field of several lines.
const ONE_LINE_MAX: usize = 80;

/// A kind of record that can be added by hand.
struct AddableKind {
    kind: &'static str,
    title: &'static str,
    icon: Icon,
    /// The fields of its form. Others can be added to the record later. An address has a form of
    /// its own.
    fields: &'static [&'static str],
    is_for_company: bool,
}

const ADDABLE_KINDS: [AddableKind; 5] = [
    AddableKind {
        kind: "address",
        title: "page-add-address",
        icon: Icon::Home,
        fields: &[],
        is_for_company: true,
    },
    AddableKind {
        kind: "contact",
        title: "page-add-contact",
        icon: Icon::Phone,
        fields: &["name", "phone", "email", "birthday"],
        is_for_company: true,
    },
    AddableKind {
        kind: "identity",
        title: "page-add-identity",
        icon: Icon::Person,
        fields: &[
            "document_type",
            "document_number",
            "given_names",
            "family_name",
            "issued",
            "expires",
        ],
        is_for_company: false,
    },
    AddableKind {
        kind: "preference",
        title: "page-add-preference",
        icon: Icon::Settings,
        fields: &["name", "value", "note"],
        is_for_company: false,
    },
    AddableKind {
        kind: "document",
        title: "page-add-document",
        icon: Icon::Bill,
        fields: &["title", "category", "date", "expires", "amount", "currency"],
        is_for_company: true,
    },
];

pub fn routes() -> Routes {
    Routes::new()
        .get_post("/add", ask_new_record, add_record)
        .get_post("/set", show_value, set_value)
        .post("/set/again", set_corrected_values)
        .get_post("/remove", ask_to_remove, remove)
        .post("/me", set_own_details)
}

/// Writes the fields, if there are any, and redirects to a screen that says who got them.
async fn save(context: &PageContext, fields: &[(String, &str)], then: &str) -> PageResult {
    if fields.is_empty() {
        return Ok(redirect(then));
    }
    Ok(context.redirect_with_message(
        then,
        render_saved(&write_fields(context, fields, then).await?, fields),
    ))
}

/// Shows the sheet on which one value is changed, with its earlier versions.
async fn show_value(context: PageContext) -> PageResult {
    let Some(path) = context.query.non_empty("path") else {
        return Ok(redirect("/data"));
    };
    let found = context.list_first_page(ReadFields::new([path])).await?;
    let Some(field) = found.iter().find(|field| field.path == path) else {
        return Ok(redirect(record_path(path)));
    };

    let (kind, id, name) = split_path(path);
    if is_address_line(&context, path).await? {
        return Ok(redirect(addresses::path(&format!("{kind}/{id}"))));
    }

    let label = field_label(&locale(), kind, name);
    let versions = load_versions(&context, field).await?;
    let history = rows(versions.iter().map(|version| {
        Row::plain(bdi(&fields::format_field(&locale(), version)))
            .line(render_source(version))
            .end(muted_text(locale().when(&version.at).to_html()))
    }));

    let remove_link = link_to(removal_path(path), "page-remove");

    context.sheet(&label).show(html! {
        (headline(label.to_html()))
        @if field.r#type == Type::Bytes {
            (secondary_action_row_to(record_path(path), "page-first-back"))
        } @else {
            (render_value_form(&context, field).await?)
        }
        (Card::new("label-history").id("history").part(history).footer(remove_link))
    })
}

/// Whether the field at `path` is a line of an address.
async fn is_address_line(context: &PageContext, path: &str) -> Result<bool, PageError> {
    if !fields::is_of_address(path) {
        return Ok(false);
    }

    let (kind, id, _) = split_path(path);
    let record = format!("{kind}/{id}");
    let address = fields::address_in(&context.load_fields_or_empty(&record).await?);
    Ok(is_address(&record, &address))
}

/// Renders the form that changes a value, and says who gets the change.
async fn render_value_form(context: &PageContext, field: &FieldJson) -> Result<Html, PageError> {
    let following = OpenGrants::load_all(context).await?.following_changes();
    let line = render_who_gets_change(context, &following, &field.path);

    let text = editable_text(field);
    let is_long = text.len() > ONE_LINE_MAX || field.value.as_text().contains('\n');
    let leave = secondary_button_to(record_path(&field.path), "page-first-back");
    Ok(context.form(
        "/set",
        html! {
            (hidden_field("path", &field.path))
            @if is_long {
                (TextArea::new("value", "column-value", &text))
            } @else {
                (Field::text("value", "column-value", &text))
            }
            (decision(line, leave, main_button("page-save")))
        },
    ))
}

/// Says who gets a change of the value at `path`, given the grants that follow changes.
fn render_who_gets_change(context: &PageContext, following: &OpenGrants, path: &str) -> Html {
    let peers = Vec::from_iter(following.holders(path).iter().map(|(peer, _)| *peer));
    html! {
        @if !peers.is_empty() {
            (locale().say_about_peers("page-change-goes", &peers))
        } @else if context.is_company() {
            (say("page-change-goes-customers"))
        }
    }
}

/// A value as the reader would type it.
fn editable_text(field: &FieldJson) -> String {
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
    stored_text(field)
}

/// Names a value's source, such as "typed by you", "from contacts.vcf" or "from Clairval".
fn render_source(field: &FieldJson) -> Html {
    match field.source.as_str() {
        SOURCE_TYPED => say("page-source-typed"),
        source => say(msg!(
            "page-source-file",
            file = source.split_once(':').map_or(source, |(_, name)| name)
        )),
    }
}

async fn set_value(context: PageContext, sent: FormData) -> PageResult {
    match sent.non_empty("path") {
        Some(path) => write_value(&context, &sent, path, sent.value("value")).await,
        None => add_value(&context, &sent).await,
    }
}

/// Adds a value to a record. The typed name may stand for a field that has a value or is lent, as
/// "Mobile" does for the phone, so such a value is confirmed first.
async fn add_value(context: &PageContext, sent: &FormData) -> PageResult {
    let record = sent.value("record");
    let kind = split_path(record).0;
    let name = field_named(kind, sent.value("what"));
    let path = format!("{record}/{name}");
    let value = sent.value("is");

    let saved = context.load_fields_or_empty(record).await?;
    let replaced = saved.iter().find(|field| field.path == path);
    let following = OpenGrants::load_all(context).await?.following_changes();
    if replaced.is_none() && following.holders(&path).is_empty() {
        return write_value(context, sent, &path, value).await;
    }

    let label = field_label(&locale(), kind, &name);
    let line = render_who_gets_change(context, &following, &path);
    context.sheet(&label).show(html! {
        (headline(label.to_html()))
        @if let Some(field) = replaced {
            @let old = fields::format_field(&locale(), field);
            (Notice::warning(say(msg!("page-add-replaces", value = &old))))
        }
        (context.form("/set", html! {
            (hidden_field("path", &path))
            (hidden_field("what", sent.value("what")))
            (Field::text("value", "column-value", value))
            (confirm_or_leave(line, "page-save", record_path(&path)))
        }))
    })
}

/// Writes one value, under the label that was typed for it, if any.
async fn write_value(
    context: &PageContext,
    sent: &FormData,
    path: &str,
    value: &str,
) -> PageResult {
    let then = record_path(path);
    let full_name = full_name_after(context, path, value).await?;
    let fields = [(path.to_owned(), value)];
    let answer = write_labelled_fields(context, &fields, sent.non_empty("what"), &then).await?;
    if let Some((name_path, name)) = full_name {
        write_fields(context, &[(name_path, name.as_str())], &then).await?;
    }
    Ok(context.redirect_with_message(&then, render_saved(&answer, &fields)))
}

/// If `path` is a part of a contact's name, returns the path of the full name, which is its title,
/// and that name with `value` as the part. A lent name stays, since the form doesn't say who gets it.
async fn full_name_after(
    context: &PageContext,
    path: &str,
    value: &str,
) -> Result<Option<(String, String)>, PageError> {
    let ("contact", id, "given_name" | "family_name") = split_path(path) else {
        return Ok(None);
    };

    let name_path = format!("contact/{id}/name");
    let saved = context
        .load_fields_or_empty(&format!("contact/{id}"))
        .await?;
    let padded_text = |wanted: &str| {
        let field = saved.iter().find(|field| field.path == wanted)?;
        Some(format!(" {} ", stored_text(field)))
    };
    let (Some(name), Some(part)) = (padded_text(&name_path), padded_text(path)) else {
        return Ok(None);
    };

    let following = OpenGrants::load_all(context).await?.following_changes();
    if name.matches(&part).count() != 1 || !following.holders(&name_path).is_empty() {
        return Ok(None);
    }

    let renamed = name.replace(&part, &format!(" {value} "));
    Ok(Some((name_path, renamed.trim().to_owned())))
}

async fn set_corrected_values(context: PageContext, sent: FormData) -> PageResult {
    let fields = sent.filled_fields("");
    save(&context, &fields, &context.query.return_path()).await
}

/// Returns the schema's field with this label, or else a field name made from the words.
fn field_named(kind: &str, words: &str) -> String {
    let wanted = words.to_lowercase();
    let plain = derive_field_name(words);
    let known = fields::find_schema(kind).and_then(|schema| {
        let is_it = |name: &str| field_label(&locale(), kind, name).to_lowercase() == wanted;
        let labelled = schema
            .fields
            .iter()
            .find(|field| is_it(field.name.as_str()));
        labelled.or_else(|| {
            schema
                .fields
                .iter()
                .find(|field| field.also.contains(&plain))
        })
    });
    known.map_or(plain, |field| field.name.as_str().to_owned())
}

async fn ask_new_record(context: PageContext) -> PageResult {
    let kind = context.query.value("kind");
    if kind == ADDRESS_KIND {
        return Ok(redirect(addresses::path("")));
    }
    let Some(addable) = ADDABLE_KINDS.iter().find(|addable| addable.kind == kind) else {
        return ask_kind(&context);
    };

    let schema = fields::find_schema(kind);
    let fields = addable.fields.iter().filter_map(|name| {
        schema?
            .fields
            .iter()
            .find(|field| field.name.as_str() == *name)
    });
    context.sheet(addable.title).show(html! {
        (headline(addable.title))
        (context.form("/add", html! {
            (hidden_field("kind", kind))
            div.fields {
                @for field in fields {
                    @let name = field.name.as_str();
                    @let label = field_label(&locale(), kind, name).to_html();
                    @let is_date = field.value_type == Type::Date;
                    (Field::text(name, if is_date { with_hint(label, "page-date-example") } else { label }, ""))
                }
            }
            (submit_or("page-save", "/data", "page-not-now"))
        }))
    })
}

fn ask_kind(context: &PageContext) -> PageResult {
    let kinds = ADDABLE_KINDS
        .iter()
        .filter(|addable| addable.is_for_company || !context.is_company())
        .map(|addable| {
            Row::new(link_to(
                format!("/add?kind={}", addable.kind),
                addable.title,
            ))
            .icon(addable.icon)
        });
    context.sheet("page-add").show(html! {
        (back_link("/data", "page-place-data"))
        (headline("page-add-what"))
        (card(rows(kinds)))
    })
}

async fn add_record(context: PageContext, sent: FormData) -> PageResult {
    let kind = sent.value("kind");
    let mut typed = sent.filled_fields("");
    typed.retain(|(name, _)| name != "kind");
    let Some((_, first)) = typed.first() else {
        return Ok(context.redirect_with_message(format!("/add?kind={kind}"), "page-add-nothing"));
    };

    let record = format!("{kind}/{}", free_id(&context, kind, first).await?);
    let fields = Vec::from_iter(
        typed
            .iter()
            .map(|(name, value)| (format!("{record}/{name}"), *value)),
    );
    save(&context, &fields, &record_path(&record)).await
}

/// An unused record id, made from this text.
async fn free_id(context: &PageContext, kind: &str, like: &str) -> Result<String, PageError> {
    let base = derive_record_id(like);
    for number in 1..1_000 {
        let id = if number == 1 {
            base.clone()
        } else {
            format!("{base}-{number}")
        };
        let record = format!("{kind}/{id}");
        if record != ME
            && context
                .call_or_none(ReadFields::new([&record]))
                .await?
                .is_none()
        {
            return Ok(id);
        }
    }
    Ok(format!("{base}-{}", &random_token()[..8]))
}

async fn ask_to_remove(context: PageContext, sent: FormData) -> PageResult {
    let Some(path) = sent.non_empty("path") else {
        return Ok(redirect("/data"));
    };

    let lent = OpenGrants::load_all(&context).await?;
    let (kind, id, name) = split_path(path);
    let is_address = is_address_line(&context, path).await?;
    let what = if is_address {
        say_text("page-thing-address")
    } else if name.is_empty() {
        title_of(
            path,
            &context.list_first_page(ReadFields::new([path])).await?,
        )
    } else {
        field_label(&locale(), kind, name)
    };
    let record = format!("{kind}/{id}/");
    let holders = lent.holdings_matching(|selector| {
        selector_covers(selector, path) || (name.is_empty() && selector.starts_with(&record))
    });
    let holders = holders.iter().map(|holding| holding.peer.as_str());
    let mut holders = Vec::from_iter(holders.filter(|peer| lent.may_cover(peer, path)));
    let mut orders = Vec::new();
    let address = format!("{kind}/{id}");
    if kind == ADDRESS_KIND && (is_address || name.is_empty()) {
        let ending = Vec::from_iter(
            lent.grants
                .iter()
                .filter(|loan| loan.lends_saved_address(&address)),
        );
        holders = ending.iter().map(|loan| loan.peer.as_str()).collect();
        holders.dedup();
        orders.extend(
            ending
                .iter()
                .filter_map(|loan| Some((&loan.peer, loan.order_name()?))),
        );
    } else if is_address {
        holders = lent.address_holders(&address);
    }

    let effects = html! {
        @if !holders.is_empty() { (paragraph(say_about_peers("page-remove-told", &holders))) }
        @for (peer, order) in orders { (paragraph(msg!("address-removal-order", peer, order))) }
        @if context.is_company() { (paragraph("page-remove-customers")) }
        (devices::keeping(&context, path).await?)
        (context.section(Section::Removal).await?)
        (relay_backup::holding(&context).await)
    };
    let leave = secondary_button_to(record_path(path), "page-remove-not");

    context.sheet(&what).show(html! {
        (headline(msg!("page-remove-title", thing = &what)))
        (Card::untitled().padded(effects))
        (other_devices::also_lent(&context, &[path]).await?)
        (context.form("/remove", html! {
            (hidden_field("path", path))
            (decision("page-remove-gone", leave, main_button("page-remove")))
        }))
    })
}

async fn remove(context: PageContext, sent: FormData) -> PageResult {
    let path = sent.value("path");
    let mut removal = RemovePath::new(path);
    removal.whole_address = is_address_line(&context, path).await?;
    context.call(removal).await?;
    context.set_flash(success_text("page-removed"));
    let (kind, id, name) = split_path(path);
    let is_gone = context
        .try_call(ReadFields::new([&format!("{kind}/{id}")]))
        .await
        .is_err();
    Ok(redirect(if name.is_empty() || is_gone {
        kind_path(kind)
    } else {
        record_path(path)
    }))
}

/// Saves the person's own details from any form that asks for them. An address that was begun is
/// saved whole, or else comes back on a sheet of its own.
async fn set_own_details(mut context: PageContext, sent: FormData) -> PageResult {
    let has_address_form = !sent.values("street").is_empty();
    let has_address = has_address_form
        && ["street", "postcode", "city"]
            .iter()
            .any(|line| sent.has(line));
    let mut fields = sent.filled_fields(&format!("{ME}/"));
    fields.retain(|(path, _)| !has_address || !fields::is_of_address(path));
    let then = context.query.return_path();

    let form = AddressForm::from_form(&sent);
    let mut answer = None;
    let mut mistake = None;
    match form.read() {
        Ok(address) if has_address => {
            answer = Some(context.call(SetAddress::new(ME, address.to_map())).await?);
        }
        Err(sentence) if has_address => mistake = Some(sentence),
        _ => {}
    }
    if !fields.is_empty() {
        answer = Some(write_fields(&context, &fields, &then).await?);
    }
    if mistake.is_some() {
        context.flash = mistake;
        return addresses::show_form(&context, ME, &FormData::default(), &form.with_mistake())
            .await;
    }

    Ok(match answer {
        None => redirect(&then),
        Some(answer) if answer.deliveries.is_empty() => context.redirect_with_message(
            &then,
            html! { (success_text("page-details-kept")) (ambiguous_date_notes(&fields)) },
        ),
        Some(answer) => context.redirect_with_message(&then, render_saved(&answer, &fields)),
    })
}
