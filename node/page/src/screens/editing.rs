//! Screens that add, change and remove the user's own values.

use allod_api::{ReadFields, RemovePath, WrittenJson};
use allod_messages::delivery::{GROUPED, Progress};
use allod_messages::fields::{self, ME, field_label, split_path};
use allod_protocol::model::value::Type;
use maud::{Markup, Render, html};

use super::data::{ADDED, title_of};
use crate::framework::{
    Field, FormData, OpenGrants, PageContext, PageError, PageResult, Routes, Section, Tab,
    field_writing::{ambiguous_date_notes, write_fields, write_labelled_fields},
    parts::*,
    record_path, redirect, say_about_peers, selector_covers,
};

/// How many companies get a sentence of their own about why a change is withheld.
const WITHHELD_SHOWN: usize = 10;

pub fn routes() -> Routes {
    Routes::new()
        .get_post("/add", add, added)
        .post("/set", set)
        .post("/set/again", set_again)
        .get_post("/remove", remove_first, remove)
        .post("/me", me)
}

/// Renders a confirmation such as "Saved. Clairval has the new one."
#[must_use]
fn saved(answer: &WrittenJson, fields: &[(String, &str)]) -> Markup {
    let sentence = |id, shown| {
        let told = answer
            .told
            .iter()
            .filter(|told| Progress::from_reply(told).change_id() == id);
        let peers = Vec::from_iter(told.map(|told| told.peer.as_str()));
        html! { @if !peers.is_empty() { " " (say_about_peers(shown, &peers)) } }
    };

    let withheld = answer
        .told
        .iter()
        .filter(|told| !GROUPED.contains(&Progress::from_reply(told).change_id()));
    html! {
        (success_text("page-saved"))
        @for id in GROUPED { (sentence(id, if id == "told-delivered" { "page-saved-have" } else { id })) }
        @for told in withheld.take(WITHHELD_SHOWN) { " " (Progress::from_reply(told).change_message(&told.peer)) }
        (ambiguous_date_notes(fields))
    }
}

/// Writes the fields, if there are any, and redirects to a screen that says who got them.
async fn save(context: &PageContext, fields: &[(String, &str)], then: &str) -> PageResult {
    if fields.is_empty() {
        return Ok(redirect(then));
    }
    Ok(context.redirect_with_message(
        then,
        saved(&write_fields(context, fields, then).await?, fields),
    ))
}

async fn set(context: PageContext, sent: FormData) -> PageResult {
    let record = sent.value("record");
    let (path, value) = match sent.non_empty("path") {
        Some(path) => (path.to_owned(), sent.value("value")),
        None => (
            format!(
                "{record}/{}",
                field_named(split_path(record).0, sent.value("what"))
            ),
            sent.value("is"),
        ),
    };
    let then = record_path(&path);
    let fields = [(path, value)];
    let answer = write_labelled_fields(&context, &fields, sent.non_empty("what"), &then).await?;
    Ok(context.redirect_with_message(&then, saved(&answer, &fields)))
}

async fn set_again(context: PageContext, sent: FormData) -> PageResult {
    let fields = sent.filled_fields("");
    let then = context.query.return_path();
    if fields.is_empty() {
        Ok(redirect(then))
    } else {
        save(&context, &fields, &then).await
    }
}

/// Returns the schema's field with this label, or else a field name made from the words.
fn field_named(kind: &str, words: &str) -> String {
    let wanted = words.to_lowercase();
    let plain = allod_formats::import::derive_field_name(words);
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

async fn add(context: PageContext, sent: FormData) -> PageResult {
    let Some((kind, asked)) = ADDED
        .into_iter()
        .find(|(kind, _)| *kind == sent.value("kind"))
    else {
        return Ok(redirect("/data"));
    };

    let schema = fields::find_schema(kind);
    let fields = asked.iter().filter_map(|name| {
        schema?
            .fields
            .iter()
            .find(|field| field.name.as_str() == *name)
    });
    let title = say_text(format!("page-add-{kind}"));
    context.question_screen(Tab::Data, &title).show(html! {
        (back_link("/data", "page-place-data"))
        (context.form("/add", html! {
            (hidden_field("kind", kind))
            div.part {
                (heading(title.render(), "page-add-lead"))
                @for field in fields {
                    @let name = field.name.as_str();
                    @let label = field_label(&locale(), kind, name).render();
                    @let is_date = field.value_type == Type::Date;
                    (Field::text(name, if is_date { with_hint(label, "page-date-example") } else { label }, ""))
                }
            }
            (submit_or("page-save", "/data", "page-not-now"))
        }))
    })
}

async fn added(context: PageContext, sent: FormData) -> PageResult {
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
    let base = allod_formats::import::derive_record_id(like);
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
    Ok(format!("{base}-{}", &crate::framework::random_token()[..8]))
}

async fn remove_first(context: PageContext, sent: FormData) -> PageResult {
    let Some(path) = sent.non_empty("path") else {
        return Ok(redirect("/data"));
    };

    let lent = OpenGrants::load_all(&context).await?;
    let (kind, id, name) = split_path(path);
    let what = if name.is_empty() {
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
    let holders = Vec::from_iter(holders.filter(|peer| lent.may_cover(peer, path)));

    context.question_screen(Tab::Data, &what).show(html! {
        (back_link(record_path(path), "page-place-data"))
        (headline(msg!("page-remove-title", thing = &what)))
        ul.terms {
            (term_item("page-remove-gone"))
            (context.section(Section::Removal).await?)
            (crate::market_backup::holding(&context).await)
            (crate::devices::keeping(&context, path).await?)
            @if context.is_company() { (term_item("page-remove-customers")) }
            @if !holders.is_empty() { (term_item(say_about_peers("page-remove-told", &holders))) }
        }
        (crate::devices::also_lent(&context, &[path]).await?)
        (context.confirmation_form("/remove", &[("path", path)], "page-remove-do", record_path(path), "page-remove-not"))
    })
}

async fn remove(context: PageContext, sent: FormData) -> PageResult {
    let path = sent.value("path");
    context.call(RemovePath::new(path)).await?;
    context.set_flash(success_text("page-removed"));
    let (kind, id, name) = split_path(path);
    let is_gone = context
        .try_call(ReadFields::new([&format!("{kind}/{id}")]))
        .await
        .is_err();
    Ok(redirect(if name.is_empty() || is_gone {
        format!("/data/{kind}")
    } else {
        record_path(path)
    }))
}

/// Saves the person's own details from any form that asks for them.
async fn me(context: PageContext, sent: FormData) -> PageResult {
    let fields = sent.filled_fields(&format!("{ME}/"));
    let then = context.query.return_path();
    if fields.is_empty() {
        return Ok(redirect(&then));
    }

    let answer = write_fields(&context, &fields, &then).await?;
    Ok(match answer.told[..] {
        [] => context.redirect_with_message(
            &then,
            html! { (success_text("page-details-kept")) (ambiguous_date_notes(&fields)) },
        ),
        _ => context.redirect_with_message(&then, saved(&answer, &fields)),
    })
}
