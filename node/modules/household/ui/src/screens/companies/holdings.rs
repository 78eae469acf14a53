//! Shows which of the user's details a company holds, with each value and the evidence for it.

use allod_api::{CompanyJson, HoldJson, KnownBy, MoveNotice, NoteCompany, OptionalWord, OrText};
use allod_messages::fields::{groups_of_fields, in_schema_order};
use allod_page::framework::{
    Field, FormData, PageContext, PageResult, bdi, company_path, marked, parts::*, redirect,
};
use maud::{Html, ToHtml, html};

use super::details::detail_label;

/// How many of a company's senders are named as evidence.
const SENDERS_SHOWN: usize = 3;

/// The card with each detail that a company holds, and the form that notes another. The company
/// must have been loaded with its values.
pub(super) fn holdings_card(
    context: &PageContext,
    title: &'static str,
    company: &CompanyJson,
) -> Card {
    let held = company
        .holds
        .iter()
        .map(|hold| holding_row(company, hold).menu(holding_menu(context, company, hold)));

    let mut card = Card::new(title).part(rows(held));
    if company.holds.is_empty() {
        let text = if company.shop {
            "page-register-shop-lead"
        } else {
            "page-register-unknown"
        };
        card = card.padded(footnote(text));
    }
    let field = Field::text("what", "page-register-add-has", "").to_html();
    card.part(context.folded_form("page-add-line", note_path(company), "page-save", field))
}

fn note_path(company: &CompanyJson) -> String {
    format!("{}/note", company_path(&company.who.handle))
}

/// The email address at which a company's mail arrives, if this hold stands for it.
fn mailed_address<'c>(company: &'c CompanyJson, hold: &HoldJson) -> Option<&'c str> {
    let sender = company.mail.first().filter(|_| hold.is_email_from_mail())?;
    Some(&sender.to)
}

/// The value that a company has, as people read it. It is empty if Allod doesn't know it.
fn value_text(company: &CompanyJson, hold: &HoldJson) -> String {
    if let Some(address) = mailed_address(company, hold) {
        return address.to_owned();
    }
    let groups = groups_of_fields(&locale(), &in_schema_order(&hold.values));
    let first = groups.into_iter().next();
    first.map(|group| group.value).unwrap_or_default()
}

/// Whether the value that is shown is no longer the person's.
fn is_former(company: &CompanyJson, hold: &HoldJson) -> bool {
    hold.changed && mailed_address(company, hold).is_none()
}

fn holding_row(company: &CompanyJson, hold: &HoldJson) -> Row {
    let value = value_text(company, hold);
    let label = detail_label(&hold.what);
    let highlight = |text: &str| {
        if hold.sure {
            marked(bdi(text))
        } else {
            bdi(text)
        }
    };
    let mut row = if value.is_empty() {
        Row::plain(highlight(&label))
    } else {
        Row::labelled(bdi(&label), highlight(&value))
    };
    if !hold.sure {
        row = row.tag(Tone::Doubt, "page-having-maybe");
    }

    let is_from_move = hold.move_notice.is(MoveNotice::Moved);
    if hold.is_email_from_mail() || (hold.sure && !is_from_move) {
        row = row.below(render_evidence(company, hold));
    }
    if hold.move_notice.is_some() {
        row = row.line(link_to("/move", "moving-was-told"));
    }
    if is_former(company, hold) {
        row = row.tag(Tone::Plain, "page-register-former");
    }
    row
}

/// Renders the lines that say how Allod knows that a company has a detail.
fn render_evidence(company: &CompanyJson, hold: &HoldJson) -> Html {
    if hold.is_email_from_mail() {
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
        (Some(KnownBy::Bill), _) => "page-register-printed",
        _ => "page-register-you-noted",
    };
    html! { span.hint { (say(source)) } }
}

/// Renders the menu that confirms or denies a guess, or withdraws a note. Evidence has none.
fn holding_menu(context: &PageContext, company: &CompanyJson, hold: &HoldJson) -> Menu {
    let item = |button: Html| {
        context.post_form(note_path(company), html! {
            (hidden_field("what", &hold.what))
            @if is_former(company, hold) { input type="hidden" name="since" value=[hold.since.as_deref()]; }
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
