//! Screens on which a person lends to a company that did not ask, and sees their requests to it.
//!
//! The purpose is chosen first, because the terms depend on it and the user must see them before
//! lending.

use allod_api::{Lend, PeerJson, RequestJson, ShowDealings, ShowLoanTerms, TermsState, Url};
use allod_messages::delivery::Progress;
use allod_messages::{
    fields::{FieldGroup, ME, groups_of_fields, purpose, selectors_of, shortened},
    rights,
};
use allod_protocol::step::command::{GrantState, Mode};
use maud::{Markup, html};

use crate::{
    asks::follow_choice,
    domain::{checked, identity},
    framework::{
        Choice, FormData, PageContext, PageError, PageResult, Routes, Section, Tab,
        ask_form::PURPOSES, back_to_company, bdi, company_path, list_own_details, load_own_details,
        marked, parts::*, record_path, warning_span,
    },
    rights::new_request::request_path,
    terms,
};

/// The lengths of a loan that are offered, in days. The first is chosen beforehand.
const DAYS: [i64; 2] = [90, 365];

pub fn routes() -> Routes {
    Routes::new().get_post("/companies/{peer}/lend", choose, lend)
}

/// The screen that lends to the company with this id.
pub fn path(id: &str) -> String {
    Url::new("/companies")
        .segment(id)
        .literal_segment("lend")
        .as_str()
        .to_owned()
}

/// The part of a company's screen with the person's requests to it, and links to the usual new
/// ones.
pub async fn requests(
    context: &PageContext,
    peer: &PeerJson,
    mut all: Vec<RequestJson>,
) -> Result<Markup, PageError> {
    // A phone has no register, and knows only the requests to this peer.
    if all.is_empty() {
        all = context.call(ShowDealings::new(&peer.id)).await?.requests;
        all.retain(RequestJson::is_ours);
    }
    Ok(html! {
        section.part #requests {
            (crate::rights::sent(&all))
            h2 { (say_about("page-lend-requests", &peer.peer)) }
            div.actions {
                (secondary_button_to(request_path(&peer.id, "access"), "page-lend-see"))
                (secondary_button_to(rights::correct_path(&peer.peer, ME), "page-lend-correct"))
                (secondary_button_to(request_path(&peer.id, "erase"), "page-lend-erase"))
            }
            (link_line(Url::new("/requests/new").with_param("who", &peer.id), "page-register-other"))
        }
    })
}

async fn choose(context: PageContext, id: String, wanted: FormData) -> PageResult {
    let peer = checked(&context, &id).await?;
    if PURPOSES.contains(&wanted.value("purpose")) {
        return form(&context, &peer, &wanted, &[]).await;
    }

    context.question_screen(Tab::Companies, "page-lend-link").show(html! {
        (back_to_company(&peer.peer))
        form.stack action=(path(&peer.id)) {
            fieldset.part {
                (title_legend(say_about("page-lend-for", &peer.peer)))
                p { (say_about("page-lend-for-only", &peer.peer)) }
                (muted_paragraph(identity(&peer)))
                div.choices {
                    @for one in PURPOSES {
                        (Choice::radio("purpose", one, one).required(true).label(say(format!("purpose-{one}"))))
                    }
                }
            }
            (submit("page-go-on"))
        }
    })
}

/// The person's own details that the company does not have for this purpose, and those that it has.
async fn offered(
    context: &PageContext,
    peer: &PeerJson,
    purpose: &str,
) -> Result<(Vec<FieldGroup>, Vec<FieldGroup>), PageError> {
    let mut loans = context.load_given_grants(Some(&peer.id)).await?;
    loans.retain(|loan| {
        loan.state == GrantState::Active && loan.mode == Mode::Follow && loan.purpose == purpose
    });
    let details = load_own_details(context).await?;
    let (lent, new): (Vec<_>, Vec<_>) = details.iter().partition(|field| {
        loans
            .iter()
            .any(|loan| loan.selectors.contains(&field.path))
    });
    Ok((
        groups_of_fields(&locale(), new),
        groups_of_fields(&locale(), lent),
    ))
}

/// `ticked` comes only from the person's own form, so that no link can tick anything.
async fn form(
    context: &PageContext,
    peer: &PeerJson,
    sent: &FormData,
    ticked: &[&str],
) -> PageResult {
    let name = &peer.peer;
    let wanted = sent.value("purpose");
    let (things, lent) = offered(context, peer, wanted).await?;
    let under = context.call(ShowLoanTerms::new(&peer.id, wanted)).await?;
    context.question_screen(Tab::Companies, "page-lend-link").show(html! {
        (back_link(path(&peer.id), "page-lend-other-purpose"))
        div.top {
            h1 { (say_about("page-lend-title", name)) }
            (lead_line(msg!("page-lend-purpose", purpose = purpose(&locale(), wanted))))
            (muted_paragraph(identity(peer)))
            @if !lent.is_empty() {
                p { (msg!("page-lend-has", things = list_own_details(&selectors_of(&lent)))) }
            }
        }
        @if things.is_empty() {
            (link_line(record_path(ME), "page-lend-nothing"))
        } @else {
            (context.form(path(&peer.id), html! {
                (hidden_field("purpose", wanted))
                fieldset.part {
                    legend { (say_about("page-ask-exactly", name)) }
                    (paragraph("page-lend-tick"))
                    div.asked {
                        @for (place, thing) in things.iter().enumerate() { (item(place, thing, ticked)) }
                    }
                }
                (until(name, sent))
                (terms::going_with(&under, name, &[]))
                @if under.state == TermsState::Countered {
                    @if let Some(proposal) = &under.proposal {
                        (link_line(terms::path(proposal), say_about("terms-page-answer-do", name)))
                    }
                }
                (context.section(Section::BeforeLending(peer)).await?)
                (note("page-ask-cannot-undo", msg!("page-ask-may-remember", peer = name)))
                div.actions {
                    button.counts { (say("page-ask-lend")) }
                    (link_to(company_path(name), "page-not-now"))
                }
            }))
        }
    })
}

fn item(place: usize, thing: &FieldGroup, ticked: &[&str]) -> Markup {
    let id = format!("thing{place}");
    let value = thing.selectors.join(" ");
    let unticked = html! { (say("page-ask-stays")) @if thing.is_sensitive() { " " (say("page-ask-delicate")) } };
    let choice = Choice::checkbox("lend", &id, &value).checked(ticked.contains(&value.as_str()));
    choice.lendable_item(
        bdi(&thing.label),
        marked(bdi(&shortened(&thing.value))),
        unticked,
    )
}

fn until(name: &str, sent: &FormData) -> Markup {
    let days = DAYS.map(|days| locale().day_ahead(days));
    let first = days[0].to_string();
    let chosen = sent.value_or("until", &first);
    html! {
        fieldset.part {
            (legend("page-ask-until"))
            div.choices {
                @for (place, day) in days.into_iter().enumerate() {
                    @let value = day.to_string();
                    (Choice::radio("until", &format!("u{place}"), &value)
                        .checked(chosen == value)
                        .label(html! { b { (allod_messages::letter_format::long_date(day, lang())) } }))
                }
                (Choice::radio("until", "never", "never")
                    .checked(chosen == "never")
                    .label(bold("page-ask-until-taken")))
                div.choice {
                    input #other type="radio" name="until" value="day" checked[chosen == "day"];
                    div.field {
                        label for="other" { (bold("page-ask-until-other")) }
                        input type="date" name="day" min=(locale().day_ahead(0)) value=(sent.value("day"))
                            aria-label=(say_text("page-ask-until-which"));
                    }
                }
            }
            (follow_choice(name, !sent.has("until") || sent.has("follow")))
        }
    }
}

async fn lend(mut context: PageContext, id: String, sent: FormData) -> PageResult {
    let peer = context.load_peer(&id).await?;
    let selectors = sent.split_values("lend");
    // A day that was typed counts, also if its radio button was forgotten.
    let day = sent.value_or("day", sent.value("until"));
    let until = if day == "never" {
        None
    } else {
        locale().end_of_day(day)
    };
    let why = if selectors.is_empty() {
        failure_text("page-lend-nothing-ticked")
    } else if until.is_none() && day != "never" {
        failure_text("page-ask-no-day")
    } else {
        let mode = if sent.has("follow") {
            Mode::Follow
        } else {
            Mode::Once
        };
        let loan = Lend::new(&peer.id, selectors, sent.value("purpose"))
            .until(until)
            .mode(mode);
        match context.try_call(loan.terms(sent.non_empty("terms"))).await {
            Err(error) => warning_span(context.refusal_text(&error)?),
            Ok(lent) => {
                let things = list_own_details(&lent.selectors);
                let said = html! {
                    (success_text(msg!("page-lend-done", peer = &peer.peer, things)))
                    // A person's next screen shows the status as it is then.
                    @if let Some(told) = lent.told.first() {
                        @if context.is_company() { " " (Progress::from_reply(told).change_message(&peer.peer)) }
                    }
                };
                return Ok(context.redirect_with_message(company_path(&peer.peer), said));
            }
        }
    };
    context.flash = Some(why);
    form(&context, &peer, &sent, &sent.values("lend")).await
}
