//! Shows which of the user's details a company holds, with each value and the evidence for it.

use allod_api::{
    CompanyJson, FieldJson, HoldJson, KnownBy, NoteCompany, OrText, ReadFields, ReadHistory,
    data_categories::matches_query,
};
use allod_messages::fields::{ME, groups_of_fields, in_schema_order};
use maud::{Markup, Render, html};

use super::{details::detail_label, move_status::MoveNotices};
use crate::framework::{
    Field, FormData, PageContext, PageError, PageResult, bdi, company_path, marked, parts::*,
    redirect, timestamp_of,
};

/// How many of a company's senders are named as evidence.
const SENDERS_SHOWN: usize = 3;

/// The user's value at the time when a company got it.
struct HeldValue {
    /// It is empty if Allod doesn't know the value.
    text: String,
    has_changed: bool,
}

/// Loads the card with each detail that a company holds, and the form that notes another.
pub(super) async fn load_holdings_card(
    context: &PageContext,
    title: &'static str,
    company: &CompanyJson,
    move_notices: &MoveNotices,
) -> Result<Card, PageError> {
    let own_fields = in_schema_order(&context.list_optional(ReadFields::new([ME])).await?);
    let mut held = Vec::new();
    for hold in &company.holds {
        let value = load_held_value(context, company, hold, &own_fields).await?;
        let row = holding_row(company, hold, &value, move_notices);
        held.push(row.menu(holding_menu(context, company, hold, &value)));
    }

    let mut card = Card::new(title).part(rows(held));
    if company.holds.is_empty() {
        let text = if company.shop {
            "page-register-shop-lead"
        } else {
            "page-register-unknown"
        };
        card = card.padded(footnote(text));
    }
    let field = Field::text("what", "page-register-add-has", "").render();
    Ok(card.part(context.folded_form("page-add-line", note_path(company), "page-save", field)))
}

fn note_path(company: &CompanyJson) -> String {
    format!("{}/note", company_path(&company.who.handle))
}

async fn load_held_value(
    context: &PageContext,
    company: &CompanyJson,
    hold: &HoldJson,
    own_fields: &[FieldJson],
) -> Result<HeldValue, PageError> {
    if let Some(sender) = company.mail.first()
        && is_email_from_mail(hold)
    {
        return Ok(HeldValue {
            text: sender.to.clone(),
            has_changed: false,
        });
    }

    let since = timestamp_of(&hold.since);
    let mut fields_then = Vec::new();
    let mut has_changed = false;
    for field in own_fields
        .iter()
        .filter(|field| matches_query(&hold.what, &field.path))
    {
        if field.version < 2 || timestamp_of(&field.at) <= since {
            fields_then.push(field.clone());
            continue;
        }

        let mut versions = context
            .list_optional(ReadHistory::new(&field.path).limit(1000))
            .await?;
        versions.sort_by_key(|version| version.version);

        // The company may be older than anything that the user typed into Allod.
        let version = versions
            .iter()
            .rfind(|version| timestamp_of(&version.at) <= since)
            .or(versions.first());
        has_changed |= version.is_some_and(|version| version.value != field.value);
        fields_then.extend(version.cloned());
    }

    let group = groups_of_fields(&locale(), &fields_then).into_iter().next();
    Ok(HeldValue {
        text: group.map(|group| group.value).unwrap_or_default(),
        has_changed,
    })
}

fn is_email_from_mail(hold: &HoldJson) -> bool {
    hold.by == KnownBy::Mail && hold.what == "email"
}

fn holding_row(
    company: &CompanyJson,
    hold: &HoldJson,
    value: &HeldValue,
    move_notices: &MoveNotices,
) -> Row {
    let label = detail_label(&hold.what);
    let highlight = |text: &str| {
        if hold.sure {
            marked(bdi(text))
        } else {
            bdi(text)
        }
    };
    let mut row = if value.text.is_empty() {
        Row::plain(highlight(&label))
    } else {
        Row::labelled(bdi(&label), highlight(&value.text))
    };
    if !hold.sure {
        row = row.tag(Tone::Doubt, "page-having-maybe");
    }

    let was_told = move_notices.covers(&company.who.id, hold);
    let is_from_move = was_told && move_notices.has_moved();
    if is_email_from_mail(hold) || (hold.sure && !is_from_move) {
        row = row.below(render_evidence(company, hold));
    }
    if was_told {
        row = row.line(link_to("/move", "moving-was-told"));
    }
    if value.has_changed {
        row = row.tag(Tone::Plain, "page-register-former");
    }
    row
}

/// Renders the lines that say how Allod knows that a company has a detail.
fn render_evidence(company: &CompanyJson, hold: &HoldJson) -> Markup {
    if is_email_from_mail(hold) {
        return html! {
            @for sender in company.mail.iter().take(SENDERS_SHOWN) {
                span.hint {
                    (msg!("page-register-mails", count = sender.mails, sender = &sender.sender))
                    @if !sender.proven { " · " (say("page-register-unproven")) }
                }
            }
        };
    }

    let source = match (hold.by.known(), &company.bank) {
        (Some(KnownBy::Bank), Some(paid)) if paid.salaries > 0 => "page-register-salary",
        (Some(KnownBy::Bank), Some(_)) => "page-register-debit",
        _ => "page-register-you-noted",
    };
    html! { span.hint { (say(source)) } }
}

/// Renders the menu that confirms or denies a guess, or withdraws a note. Evidence has none.
fn holding_menu(
    context: &PageContext,
    company: &CompanyJson,
    hold: &HoldJson,
    value: &HeldValue,
) -> Menu {
    let item = |button: Markup| {
        context.post_form(note_path(company), html! {
            (hidden_field("what", &hold.what))
            @if value.has_changed { input type="hidden" name="since" value=[hold.since.as_deref()]; }
            (button)
        })
    };

    let mut menu = Menu::new(bdi(&detail_label(&hold.what)));
    if !hold.sure {
        menu = menu.item(item(main_button("page-register-yes")));
    }
    if !hold.sure || hold.by == KnownBy::Typed {
        menu = menu.item(item(value_button("not", "true", "page-register-no")));
    }
    menu
}

pub(super) async fn add_note(context: PageContext, name: String, sent: FormData) -> PageResult {
    let Some(what) = sent.non_empty("what") else {
        return Ok(redirect(company_path(&name)));
    };

    let since = sent
        .non_empty("since")
        .map(|text| OrText::Text(text.to_owned()));
    let note = NoteCompany::new(&name, [what])
        .not(sent.value("not") == "true")
        .since(since);
    let company = context.call(note).await?.who;

    let message = msg!("companies-noted", name = &company.company);
    Ok(context.redirect_with_success(company_path(&company.peer.unwrap_or(name)), message))
}
