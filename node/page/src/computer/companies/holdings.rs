//! Shows which of the user's details a company holds, with each value and the evidence for it.

use allod_api::{
    CompanyJson, FieldJson, HoldJson, KnownBy, ReadFields, ReadHistory,
    data_categories::matches_query,
};
use allod_messages::fields::{ME, groups_of_fields, in_schema_order};
use maud::{Markup, Render, html};

use super::{in_sentence, label, move_status::Told};
use crate::framework::{
    Field, PageContext, PageError, bdi, company_path, marked, parts::*, timestamp_of,
};

/// The user's value when the company got it, and whether it has changed since.
async fn value_then(
    context: &PageContext,
    one: &CompanyJson,
    hold: &HoldJson,
    mine: &[FieldJson],
) -> Result<(String, bool), PageError> {
    if let Some(mail) = one.mail.first()
        && hold.by == KnownBy::Mail
        && hold.what == "email"
    {
        return Ok((mail.to.clone(), false));
    }

    let since = timestamp_of(&hold.since);
    let mut then = Vec::new();
    let mut is_former = false;
    for field in mine
        .iter()
        .filter(|field| matches_query(&hold.what, &field.path))
    {
        if field.version < 2 || timestamp_of(&field.at) <= since {
            then.push(field.clone());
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
        is_former |= version.is_some_and(|version| version.value != field.value);
        then.extend(version.cloned());
    }

    let thing = groups_of_fields(&locale(), &then).into_iter().next();
    Ok((
        thing.map(|thing| thing.value).unwrap_or_default(),
        is_former,
    ))
}

/// Renders each held thing with its value, the evidence, and buttons to confirm or deny it.
pub(super) async fn holdings(
    context: &PageContext,
    one: &CompanyJson,
    told: &Told,
) -> Result<Markup, PageError> {
    // Without own details there are no values to show.
    let mine = in_schema_order(&context.list_optional(ReadFields::new([ME])).await?);
    let action = format!("{}/note", company_path(&one.who.handle));
    Ok(html! {
        @if !one.holds.is_empty() {
            dl.record {
                @for hold in &one.holds {
                    @let (value, is_former) = value_then(context, one, hold, &mine).await?;
                    @let value = bdi(&if value.is_empty() { in_sentence(&hold.what) } else { value });
                    @let label = label(&hold.what);
                    div {
                        dt { @if label == hold.what { (say("page-register-other-thing")) } @else { (bdi(&label)) } }
                        dd.value { @if hold.sure { (marked(value)) } @else { (value) } }
                        dd.small.soft {
                            @let is_told = told.covers(&one.who.id, hold);
                            @if !(is_told && told.has_moved()) { (evidence(one, hold)) }
                            @if is_former { " " (say("page-register-former")) }
                            @if is_told { " " (link_to("/move", "moving-was-told")) }
                        }
                        @if !hold.sure || hold.by == KnownBy::Typed {
                            dd.small {
                                (context.actions_form(&action, html! {
                                    (hidden_field("what", &hold.what))
                                    @if is_former { input type="hidden" name="since" value=[hold.since.as_deref()]; }
                                    @if !hold.sure {
                                        button.plain { (with_screen_reader_text("page-register-yes", &label)) }
                                    }
                                    button.plain name="not" value="true" {
                                        (with_screen_reader_text("page-register-no", &label))
                                    }
                                }))
                            }
                        }
                    }
                }
            }
        }
        @let what = Field::text("what", msg!("page-register-note-what", name = &one.who.company), "");
        (context.drawer_form("page-register-note", &action, "page-register-note-do", what.render()))
    })
}

fn evidence(one: &CompanyJson, hold: &HoldJson) -> Markup {
    html! {
        @match (hold.by.known(), &one.bank) {
            (Some(KnownBy::Mail), _) if hold.what == "email" => {
                @for mail in one.mail.iter().take(3) {
                    @let count = mail.mails;
                    @let sender = &mail.sender;
                    (msg!("page-register-mails", count, sender, bills = mail.purchases)) " "
                    @if !mail.last.is_empty() {
                        (msg!("page-register-last", day = locale().day(&mail.last))) " "
                    }
                    @if !mail.proven { (say("page-register-unproven")) " " }
                }
            }
            (Some(KnownBy::Bank), Some(paid)) => {
                @let proof = if paid.salaries > 0 { "page-register-salary" } else { "page-register-debit" };
                (say(if hold.sure { proof } else { "page-register-unproven-by-bank" }))
            }
            _ => (say(if hold.sure { "page-register-you-noted" } else { "page-register-maybe" })),
        }
    }
}
