//! The company's own contact record about a customer, alone or beside what they lend.
//!
//! Nothing here writes: a lent value in the company's record could no longer be taken back.

use allod_api::FieldJson;
use allod_messages::fields::{
    self, FieldGroup, ME, groups_of_fields, is_only_for, is_own_detail, shortened, split_path,
    text_field,
};
use allod_page::{
    computer::tabs::for_a_company,
    framework::{
        PageContext, PageResult, Routes, Tab, bdi, list_peer_details, not_found_screen, parts::*,
        record_path,
    },
};
use allod_protocol::sharing::gift::ID_PREFIX;
use allod_search::links::phone_key;
use itertools::Itertools;
use maud::{Html, ToHtml, html};

use super::group_into_details;

/// How many values of the record are shown. Its own screen has them all.
const VALUES_SHOWN: usize = 12;

pub fn routes() -> Routes {
    Routes::new().get("/customer-list/row/{id}", show_unconnected)
}

/// The screen of a customer who is only in a contact record. Every employee may open it, so it
/// shows no record that the table leaves out.
async fn show_unconnected(context: PageContext, id: String) -> PageResult {
    for_a_company(&context, "/")?;
    let record = format!("contact/{id}");
    let is_listed = record != ME && !id.starts_with(ID_PREFIX) && !id.contains('/');
    let contact = if is_listed {
        context.load_fields_or_empty(&record).await?
    } else {
        Vec::new()
    };
    if contact.first().is_none_or(|field| field.about.is_some()) {
        return Ok(not_found_screen(context).await);
    }

    let name = shortened(&own_value(&contact, &format!("{ME}/name")).unwrap_or(id));
    context.screen(Tab::Customers, &name).show(html! {
        (back_link("/customers", "page-place-customers"))
        (PageHeader::new(bdi(&name))
            .badge(letter_badge(&name))
            .line(tag(Tone::Plain, "customers-unconnected")))
        (even_sides(render_card(&contact, &[]), footnote("customer-record-unconnected")))
    })
}

/// Renders the record on the customer's screen. `lent` has the selectors of their running loans.
pub fn render_card(contact: &[FieldJson], lent: &[&String]) -> Html {
    let Some(first) = contact.first() else {
        return Html::default();
    };

    // Under this path, a label does not repeat whose record it is.
    let unnamed = |field: &FieldJson| FieldJson {
        path: format!("{ME}/{}", split_path(&field.path).2),
        ..field.clone()
    };
    let details = group_into_details(&contact.iter().map(unnamed).collect_vec());
    let also_lent = lent
        .iter()
        .filter(|selector| own_value(contact, selector).is_some())
        .unique()
        .collect_vec();

    Card::new("customers-column-record")
        .id("record")
        .link(record_path(&first.path), "label-edit")
        .part(facts(html! {
            @for detail in details.iter().take(VALUES_SHOWN) {
                (fact(bdi(&detail.label), bdi(&shortened(&detail.value))))
            }
        }))
        .footer(html! {
            @if !also_lent.is_empty() {
                (footnote(msg!("customer-record-may-differ", things = list_peer_details(&also_lent))))
            }
        })
        .to_html()
}

/// Renders what is lent beside the record, with a tag on each difference. The `details` are made of
/// the `lent` fields.
pub fn render_comparison(
    contact: &[FieldJson],
    details: &[FieldGroup],
    lent: &[FieldJson],
) -> Html {
    let lines = details.iter().map(|detail| {
        let line = TableLine::new(bdi(&detail.label)).cell(marked_value(&shortened(&detail.value)));
        let (own, differs) = compare_with_record(contact, detail, lent);
        let Some(own) = own else {
            return line;
        };

        let line = line.cell(bdi(&shortened(&own)));
        if differs {
            line.tag(Tone::Ask, "customer-record-differs")
        } else {
            line.tag(Tone::Plain, "customer-record-same")
        }
    });

    Table::new("page-serve-lends", "page-ask-details")
        .column("page-serve-lends")
        .column("customers-column-record")
        .state_column("page-status")
        .lines(lines)
        .to_html()
}

/// What the record has of a lent detail, and whether a part that both have differs.
fn compare_with_record(
    contact: &[FieldJson],
    detail: &FieldGroup,
    lent: &[FieldJson],
) -> (Option<String>, bool) {
    let mut own = Vec::new();
    let mut differs = false;
    for field in lent
        .iter()
        .filter(|field| detail.selectors.contains(&field.path))
    {
        let Some(value) = own_value(contact, &field.path) else {
            continue;
        };

        differs |= !is_same(
            split_path(&field.path).2,
            &value,
            &fields::format_field(&locale(), field),
        );
        own.push(FieldJson {
            path: field.path.clone(),
            ..text_field(value)
        });
    }

    (
        groups_of_fields(&locale(), &own).pop().map(|own| own.value),
        differs,
    )
}

/// The record's value for a path that a customer lends. A list often has a name in two columns.
fn own_value(contact: &[FieldJson], lent: &str) -> Option<String> {
    let value = |name: &str| {
        let field = contact
            .iter()
            .find(|field| split_path(&field.path).2 == name)?;
        Some(fields::format_field(&locale(), field)).filter(|value| !value.is_empty())
    };
    let joined = || {
        Some(
            ["given_name", "family_name"]
                .into_iter()
                .filter_map(value)
                .join(" "),
        )
    };

    match split_path(lent).2 {
        _ if !is_own_detail(lent) && !is_only_for(lent) => None,
        "name" => value("name")
            .or_else(joined)
            .filter(|name| !name.is_empty()),
        name => value(name),
    }
}

/// Whether two values of this field are the same, but for how they are written.
fn is_same(field: &str, one: &str, other: &str) -> bool {
    let words = |text: &str| {
        let words = text
            .split([' ', ',', '-'])
            .filter(|word| !word.is_empty())
            .map(str::to_lowercase);
        if field == "name" {
            words.sorted().collect_vec()
        } else {
            words.collect_vec()
        }
    };
    match field {
        "phone" if phone_key(one).is_some() => phone_key(one) == phone_key(other),
        "email" => one.trim().eq_ignore_ascii_case(other.trim()),
        _ => words(one) == words(other),
    }
}

#[cfg(test)]
mod tests {
    use super::is_same;

    #[test]
    fn the_way_a_value_is_written_is_no_difference() {
        assert!(
            is_same("phone", "06 12 34 56 78", "+33612345678")
                && is_same("name", "MARTIN, Anne", "Anne Martin")
        );
        assert!(is_same("street", "3, Rue des Lilas", "3 rue des Lilas"));
        assert!(
            !is_same("street", "1-3 rue Haute", "13 rue Haute") && !is_same("phone", "112", "114")
        );
        assert!(!is_same("email", "a-b@example.org", "a b@example.org"));
    }
}
