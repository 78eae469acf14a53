//! Shows which of the person's details a company holds, with each value and the evidence for it.

use allod_api::{CompanyJson, FieldJson, HoldJson, KnownBy, PaidJson, ReadFields, ReadHistory, things::answers};
use allod_formats::time_text::parse_rfc3339;
use allod_messages::things::{ME, in_order, of_fields};
use maud::{Markup, Render, html};

use super::{in_sentence, label};
use crate::framework::{Field, Locale, PageContext, PageError, bdi, charges_path, company_path, marked, time};

/// The person's value when the company got it, and whether it has changed since.
async fn value_then(
    context: &PageContext,
    one: &CompanyJson,
    hold: &HoldJson,
    mine: &[FieldJson],
) -> Result<(String, bool), PageError> {
    if let Some(mail) = one.mail.first().filter(|_| hold.by == KnownBy::Mail && hold.what == "email") {
        return Ok((mail.to.clone(), false));
    }
    let (since, mut then, mut is_former) = (hold.since.as_deref().and_then(parse_rfc3339), Vec::new(), false);
    for field in mine {
        if !answers(&hold.what, &field.path) {
            continue;
        }
        if field.version < 2 || time(&field.at) <= since {
            then.push(field.clone());
            continue;
        }
        let mut versions = context.items_if_any(ReadHistory::new(&field.path).limit(1000)).await?;
        versions.sort_by_key(|version| version.version);
        // The company may be older than anything that the person typed into Allod.
        let version = versions.iter().rfind(|version| time(&version.at) <= since).or(versions.first());
        is_former |= version.is_some_and(|version| version.value != field.value);
        then.extend(version.cloned());
    }
    let thing = of_fields(&context.locale, &then).into_iter().next();
    Ok((thing.map(|thing| thing.value).unwrap_or_default(), is_former))
}

/// Renders each held thing with its value, the evidence, and buttons to confirm or deny it.
pub(super) async fn holdings(context: &PageContext, one: &CompanyJson) -> Result<Markup, PageError> {
    // Without own details there are no values to show.
    let mine = in_order(&context.items_if_any(ReadFields::new([ME])).await?);
    let (locale, name) = (&context.locale, &one.who.company);
    let mut values = Vec::new();
    for hold in &one.holds {
        values.push(value_then(context, one, hold, &mine).await?);
    }
    let action = format!("{}/note", company_path(&one.who.handle));
    Ok(html! {
        @if !one.holds.is_empty() {
            dl.record {
                @for (hold, (value, is_former)) in one.holds.iter().zip(values) {
                    @let value = if value.is_empty() { in_sentence(locale, &hold.what) } else { value };
                    @let label = label(locale, &hold.what);
                    div {
                        dt {
                            @if label == hold.what {
                                (locale.say("page-register-other-thing"))
                            } @else {
                                (bdi(&label))
                            }
                        }
                        dd.value { @if hold.sure { (marked(bdi(&value))) } @else { (bdi(&value)) } }
                        dd.small.soft {
                            (evidence(locale, one, hold)) @if is_former { " " (locale.say("page-register-former")) }
                        }
                        @if !hold.sure || hold.by == KnownBy::Typed {
                            dd.small {
                                form.actions method="post" action=(context.to(&action)) {
                                    input type="hidden" name="what" value=(hold.what);
                                    @if is_former { input type="hidden" name="since" value=[hold.since.as_deref()]; }
                                    @if !hold.sure {
                                        button.plain { (locale.say("page-register-yes")) span.unseen { " " (label) } }
                                    }
                                    button.plain name="not" value="true" {
                                        (locale.say("page-register-no")) span.unseen { " " (label) }
                                    }
                                }
                            }
                        }
                    }
                }
            }
        }
        @let what = Field::text("what", locale.say(msg!("page-register-note-what", name)), "");
        (context.drawer(locale.say("page-register-note"), &action, "page-register-note-do", what.render()))
    })
}

fn evidence(locale: &Locale, one: &CompanyJson, hold: &HoldJson) -> Markup {
    let charges = |paid: &PaidJson| {
        html! {
            @if paid.payments > 0 {
                (locale.link(charges_path(&paid.name), "page-register-charges"))
            }
        }
    };
    html! {
        @match (hold.by.known(), &one.bank) {
            (Some(KnownBy::Mail), _) if hold.what == "email" => {
                @for mail in one.mail.iter().take(3) {
                    @let (count, sender) = (mail.mails, &mail.sender);
                    (locale.say(msg!("page-register-mails", count, sender, bills = mail.purchases))) " "
                    @if !mail.last.is_empty() {
                        (locale.say(msg!("page-register-last", day = locale.day(&mail.last)))) " "
                    }
                    @if !mail.proven { (locale.say("page-register-unproven")) " " }
                }
            }
            (Some(KnownBy::Bank), Some(paid)) if hold.sure => {
                (locale.say(if paid.salaries > 0 { "page-register-salary" } else { "page-register-debit" })) " "
                (charges(paid))
            }
            (Some(KnownBy::Bank), Some(paid)) => { (locale.say("page-register-unproven-by-bank")) " " (charges(paid)) }
            _ => (locale.say(if hold.sure { "page-register-you-noted" } else { "page-register-maybe" })),
        }
    }
}
