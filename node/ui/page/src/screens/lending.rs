//! Screens on which a person lends to a company that did not ask.
//!
//! The purpose is chosen first, because the terms depend on it and the user must see them before
//! lending.

use allod_api::{Lend, ListOlderLoans, PeerJson, ShowLoanTerms, TermsState, Url};
use allod_messages::{
    delivery::Progress,
    fields::{
        FieldGroup, ME, as_strs, groups_of_fields, in_schema_order, is_of_address,
        own_address_selectors, selectors_of, shortened, sources_of,
    },
    purpose_id,
};
use allod_protocol::step::command::{GrantState, Mode};
use maud::{Html, html};

use crate::{
    asks::{
        chosen_end, detail_name, end_fact, follow_choice,
        older_loans::OlderLoans,
        other_day_field, purpose_fact, render_asker,
        shown::{self, Shown},
    },
    domain::checked,
    framework::{
        Choice, FormData, PageContext, PageError, PageResult, Routes, Section,
        address::AddressChoice, ask_form::PURPOSES, bdi, company_path, list_held_details,
        list_own_details, load_own_details, marked, parts::*, record_path, warning_span,
    },
    terms,
};

/// The value of the list of ends for a loan that lasts until it is taken back.
const NO_END: &str = "never";
/// The lengths of a loan that are offered, in days. The first is chosen beforehand.
const DAYS: [i64; 2] = [90, 365];

pub fn routes() -> Routes {
    Routes::new().get_post("/companies/{peer}/lend", choose_purpose, lend)
}

/// The screen that lends to the company with this id.
pub fn path(id: &str) -> String {
    Url::new("/companies")
        .segment(id)
        .literal_segment("lend")
        .as_str()
        .to_owned()
}

async fn choose_purpose(context: PageContext, id: String, query: FormData) -> PageResult {
    let peer = checked(&context, &id).await?;
    if PURPOSES.contains(&query.value("purpose")) {
        return show_form(&context, &peer, &query, &[]).await;
    }

    let title = msg!("page-lend-for", peer = &peer.peer);
    context.sheet(&title).show(html! {
        (heading(title, render_asker(&peer)))
        form.stack action=(path(&peer.id)) {
            fieldset.card {
                legend.unseen { (say("page-ask-for")) }
                @for purpose in PURPOSES {
                    (Choice::radio("purpose", purpose, purpose).required(true).label(say(purpose_id(purpose))))
                }
            }
            (confirm_or_leave("page-lend-for-only", "page-go-on", company_path(&peer.peer)))
        }
    })
}

/// The person's own details that the company does not have for this purpose, and those that it has.
async fn load_lendable_and_lent(
    context: &PageContext,
    peer: &PeerJson,
    purpose: &str,
    address: &str,
) -> Result<(Vec<FieldGroup>, Vec<FieldGroup>), PageError> {
    let mut loans = context.load_given_grants(Some(&peer.id)).await?;
    loans.retain(|loan| {
        loan.state == GrantState::Active && loan.mode == Mode::Follow && loan.purpose == purpose
    });

    let details = load_own_details(context).await?;
    let mut paths = own_address_selectors();
    let others = details.iter().filter(|field| !is_of_address(&field.path));
    paths.extend(others.map(|field| field.path.clone()));
    let details = context
        .preview_with_address(&peer.id, &as_strs(&paths), Some(address))
        .await?;
    let details = in_schema_order(&details);

    let is_lent = |path: &String| loans.iter().any(|loan| loan.selectors.contains(path));
    let mut groups = groups_of_fields(&locale(), &details);
    for group in &mut groups {
        if group.selectors.len() > 1 && is_of_address(&group.selectors[0]) {
            group.selectors = own_address_selectors();
        }
    }
    Ok(groups
        .into_iter()
        .partition(|group| !group.selectors.iter().all(is_lent)))
}

/// `ticked` comes only from the person's own form, so that no link can tick anything.
async fn show_form(
    context: &PageContext,
    peer: &PeerJson,
    sent: &FormData,
    ticked: &[&str],
) -> PageResult {
    let name = &peer.peer;
    let purpose = sent.value("purpose");
    let choice = AddressChoice::load(context, Some(&peer.id), purpose).await?;
    let (lendable, lent) = load_lendable_and_lent(context, peer, purpose, choice.record()).await?;
    let older = load_older_loans(context, peer, sent, ticked).await?;
    let under = context.call(ShowLoanTerms::new(&peer.id, purpose)).await?;
    let no = secondary_button_to(company_path(name), "page-not-now");
    let yes = html! { button #lend { (say("page-ask-lend")) } };

    let title = msg!("page-lend-title", peer = name);
    context.sheet(&title).show(html! {
        (back_link(path(&peer.id), "page-lend-other-purpose"))
        (heading(title, render_asker(peer)))
        @if lendable.is_empty() {
            (card(empty_state(Icon::Person, "page-lend-nothing", button_to(record_path(ME), "page-add-line"))))
        } @else {
            (context.form(path(&peer.id), html! {
                (no_default_button())
                (hidden_field("purpose", purpose))
                (hidden_field("shown_address", choice.record()))
                (render_details(&lendable, ticked))
                (render_conditions(sent, &lent))
                (older.render(if ticked.is_empty() { None } else { Some(sent) }))
                (terms::going_with(&under, name, &[]))
                @if under.state == TermsState::Countered {
                    @if let Some(proposal) = &under.proposal {
                        (link_line(terms::path(proposal), say_about("terms-page-answer-do", name)))
                    }
                }
                (context.section(Section::BeforeLending(&peer.hosts())).await?)
                (decision("page-lend-line", no, yes))
            }))
        }
    })
}

fn chosen_mode(sent: &FormData) -> Mode {
    if sent.has("follow") {
        Mode::Follow
    } else {
        Mode::Once
    }
}

/// Loads the older loans that would outlast one of the `ticked` details.
async fn load_older_loans(
    context: &PageContext,
    peer: &PeerJson,
    sent: &FormData,
    ticked: &[&str],
) -> Result<OlderLoans, PageError> {
    if ticked.is_empty() {
        return Ok(OlderLoans::default());
    }

    let request = ListOlderLoans::new(&peer.id, sent.split_values("lend"), sent.value("purpose"))
        .until(locale().end_of_day(chosen_end(sent)))
        .mode(chosen_mode(sent))
        .address(sent.non_empty("shown_address"));
    OlderLoans::load(context, request).await
}

fn shown(group: &FieldGroup) -> Shown {
    Shown::new(&group.selectors.join(" "), &group.value)
}

/// Whether a ticked detail would lend something else than the form that was `sent` showed.
async fn has_changed(
    context: &PageContext,
    peer: &PeerJson,
    sent: &FormData,
) -> Result<bool, PageError> {
    let address = sent.value_or("shown_address", ME);
    let (lendable, _) =
        load_lendable_and_lent(context, peer, sent.value("purpose"), address).await?;
    let ticked = sent.values("lend");
    Ok(lendable.iter().any(|group| {
        ticked.contains(&group.selectors.join(" ").as_str()) && shown(group).differs_from(sent)
    }))
}

fn render_details(groups: &[FieldGroup], ticked: &[&str]) -> Html {
    html! {
        @for group in groups { (shown(group).render()) }
        fieldset.card.asked {
            legend.unseen { (say("page-ask-details")) }
            @for (index, group) in groups.iter().enumerate() {
                @let selectors = group.selectors.join(" ");
                (Choice::checkbox("lend", &format!("thing{index}"), &selectors)
                    .checked(ticked.contains(&selectors.as_str()))
                    .detail(detail_name(group), marked(bdi(&shortened(&group.value)))))
            }
        }
    }
}

/// Renders the purpose, what the company already has for it, and the choice of an end.
fn render_conditions(sent: &FormData, lent: &[FieldGroup]) -> Html {
    let mut ends = Vec::new();
    for days in DAYS {
        let day = locale().day_ahead(days);
        ends.push((day.to_string(), locale().date_text(day)));
    }
    ends.push((NO_END.to_owned(), say_text("page-ask-ends-taken")));

    card(html! {
        (facts(html! {
            (purpose_fact(sent.value("purpose")))
            @if !lent.is_empty() { (fact("page-lend-has", list_held_details(&selectors_of(lent)))) }
            (end_fact(ends, sent.value("until")))
        }))
        (other_day_field(sent.value("day")))
        (follow_choice(!sent.has("until") || sent.has("follow")))
    })
}

async fn lend(mut context: PageContext, id: String, sent: FormData) -> PageResult {
    let peer = context.load_peer(&id).await?;
    let selectors = sent.split_values("lend");
    let end = chosen_end(&sent);
    let until = locale().end_of_day(end);
    let older = load_older_loans(&context, &peer, &sent, &sent.values("lend")).await?;

    let mistake = if selectors.is_empty() {
        failure_text("page-ask-nothing-ticked")
    } else if until.is_none() && end != NO_END {
        failure_text("page-ask-no-day")
    } else if let Some(message) = older.find_unseen(&sent) {
        message
    } else if has_changed(&context, &peer, &sent).await? {
        shown::changed_message()
    } else {
        let loan = Lend::new(&peer.id, selectors, sent.value("purpose"))
            .address(sent.non_empty("shown_address"))
            .until(until)
            .mode(chosen_mode(&sent))
            .end(OlderLoans::ticked(&sent));
        match context.try_call(loan.terms(sent.non_empty("terms"))).await {
            Err(error) => warning_span(context.refusal_text(&error)?),
            Ok(lent) => {
                let sources = sources_of(&lent.selectors, lent.address.as_deref());
                let things = marked(list_own_details(&sources));
                let done = msg!(
                    "page-lent-done",
                    peer = &peer.peer,
                    things,
                    until = locale().until(until)
                );
                let message = html! {
                    (success_text(done))
                    // A person's next screen shows the status as it is then.
                    @if let Some(status) = lent.deliveries.first() {
                        @if context.is_company() { " " (Progress::from_reply(status).change_message(&peer.peer)) }
                    }
                };
                return Ok(context.redirect_with_message(company_path(&peer.peer), message));
            }
        }
    };

    context.flash = Some(mistake);
    show_form(&context, &peer, &sent, &sent.values("lend")).await
}
