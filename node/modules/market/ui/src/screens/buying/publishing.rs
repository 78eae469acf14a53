//! The screens that send a quote request to one company in the user's name, or with `public`
//! publish it on markets.
//!
//! The user first picks what goes along, and then sees all that would leave. Only the last button
//! sends it.

use allod_api::{
    AddCompany, CompanyJson, ComputedAnswerJson, IntoField, ListCompanies, ListComputedAnswers,
    PreviewQuoteRequest, PublishQuoteRequest, QuoteRequestChannel, QuoteRequestPreviewJson,
    SendQuoteRequest, ShowCompany, TellRequest, Text, company_letter_stem, to_texts,
};
use allod_client::ClientError;
use allod_export::letter_file;
use allod_messages::{Message, answers::describe_answer, letter_format, plain};
use allod_page::{
    computer::{
        amounts::date,
        filled_form::{FilledForm, Mistake},
        links::CONTRACTS_TAB,
    },
    framework::{Choice, FormData, PageContext, PageResult, bdi, marked, parts::*, redirect},
    terms::numbered,
};
use allod_protocol::{model::limits::QUOTE_REQUEST_ANSWERS_MAX, step::command::Delivery};
use axum::response::Response;
use itertools::{Itertools, chain};
use maud::{Html, ToHtml, html};
use serde_json::Value;

use super::parts::{
    join_relays, join_sentences, load_offers, pass_on, quote_request_path, relay_problems,
};
use crate::screens::category_name;

/// The controls of the first step, which the second passes on.
const PASSED_ON: [&str; 5] = ["public", "who", "other", "tell", "say"];

pub async fn show_form(context: PageContext, id: String, wanted: FormData) -> PageResult {
    // An address must not tick anything.
    let typed = FormData::from_pairs(&[
        ("public", wanted.value("public")),
        ("who", wanted.value("who")),
    ]);
    render_first_step(context, &id, &typed, None).await
}

async fn render_first_step(
    mut context: PageContext,
    id: &str,
    typed: &FormData,
    mistake: Option<Mistake>,
) -> PageResult {
    let comparison = load_offers(&context, id).await?;
    let is_public = typed.has("public");
    let mut answers = context.list_first_page(ListComputedAnswers::new()).await?;
    answers.retain(|answer| answer.value.is_some() && !answer.delicate);
    let companies = if is_public {
        Vec::new()
    } else {
        context.list_first_page(ListCompanies::new()).await?
    };
    let form = FilledForm::new(&mut context, typed, mistake);
    let (title, line) = if is_public {
        (
            "quote-requests-page-publish-title",
            "quote-requests-page-without-name",
        )
    } else {
        (
            "quote-requests-page-ask-title",
            "quote-requests-page-in-your-name",
        )
    };

    if is_public
        && comparison
            .relays
            .iter()
            .all(|relay| relay.problem.is_some())
    {
        let problems = relay_problems(&comparison.relays);
        let text = html! { (say("quote-requests-page-no-relay")) " " (join_sentences(&problems)) };
        return context.sheet(title).show(html! {
            (back_link(quote_request_path(id), bdi(&comparison.quote_request.text)))
            (headline(title))
            (card(empty_state(Icon::Shop, text, button_to("/settings/relays", "page-relays-add"))))
        });
    }

    let no = secondary_button_to(quote_request_path(id), "page-not-now");
    let yes = html! { button name="step" value="look" { (say("page-go-on")) } };
    context.sheet(title).show(html! {
        (heading(title, line))
        (context.form(quote_request_path(id).literal_segment("tell"), html! {
            (pass_on(typed, &["public"]))
            @if !is_public { (render_company_fields(&form, &companies)) }
            (render_answer_choices(typed, &answers))
            (form.text("say", "page-request-text"))
            (decision("quote-requests-page-look", no, yes))
        }))
    })
}

fn render_company_fields(form: &FilledForm<'_>, companies: &[CompanyJson]) -> Html {
    if companies.is_empty() {
        return form.text("other", "quote-requests-column-company");
    }

    let options = companies
        .iter()
        .map(|company| &company.who)
        .sorted_by_cached_key(|who| who.peer.is_none())
        .map(|who| {
            let id = if who.peer.is_some() {
                "quote-requests-page-who-connected"
            } else {
                "quote-requests-page-who-letter"
            };
            (
                who.handle.as_str(),
                say_text(msg!(id, peer = plain(&who.company))),
            )
        });
    let options = chain(
        [("", say_text("quote-requests-page-category-none"))],
        options,
    );
    html! {
        div.fields {
            (form.select("who", "quote-requests-column-company", options))
            (form.text("other", "quote-requests-page-who-other"))
        }
    }
}

fn render_answer_choices(typed: &FormData, answers: &[ComputedAnswerJson]) -> Html {
    if answers.is_empty() {
        return Html::default();
    }

    let choice = |index: usize, ComputedAnswerJson { path, value, .. }: &ComputedAnswerJson| {
        let (label, value) = describe_answer(lang(), path, value.as_ref().unwrap_or(&Value::Null));
        Choice::checkbox("tell", &format!("tell{index}"), path)
            .checked(typed.values("tell").contains(&path.as_str()))
            .detail(label, marked(value))
    };
    html! {
        fieldset {
            (legend(msg!("quote-requests-page-tell", count = QUOTE_REQUEST_ANSWERS_MAX)))
            div.card.asked { @for (index, answer) in answers.iter().enumerate() { (choice(index, answer)) } }
        }
    }
}

/// Takes the form of either step. `step` says which button was pressed.
pub async fn submit_step(context: PageContext, id: String, sent: FormData) -> PageResult {
    let is_public = sent.has("public");
    let other = if is_public {
        None
    } else {
        sent.non_empty("other")
    };
    let who = if is_public {
        None
    } else {
        other.or(sent.non_empty("who"))
    };
    let mistake = match sent.value("step") {
        "change" => None,
        _ if !is_public && who.is_none() => {
            Some(Mistake::at("other", "quote-requests-page-from-wrong"))
        }
        _ if sent.values("tell").len() > QUOTE_REQUEST_ANSWERS_MAX => {
            Some(Mistake::at("", "quote-requests-page-tell-wrong"))
        }
        _ => {
            // A letter goes only to a company of the user's list.
            if let Some(name) = other
                && let Ok(None) = context.try_call_or_none(ShowCompany::new(name)).await
            {
                context
                    .call_or_redirect(
                        AddCompany::new(name),
                        quote_request_path(&id).literal_segment("tell"),
                    )
                    .await?;
            }
            match send(&context, &id, &sent, who).await {
                Ok(screen) => return Ok(screen),
                Err(error) => Some(Mistake::refused(&context, &error)?),
            }
        }
    };
    render_first_step(context, &id, &sent, mistake).await
}

/// Shows what would leave, sends the quote request, or returns its letter in the format that the
/// form's `step` names.
async fn send(
    context: &PageContext,
    id: &str,
    sent: &FormData,
    who: Option<&str>,
) -> Result<Response, ClientError> {
    let home = quote_request_path(id);
    let step = sent.value("step");
    let body = TellRequest {
        tell: to_texts(sent.values("tell")),
        say: sent.non_empty("say").into_field(),
        who: who.into_field(),
        lang: lang().as_str().into_field(),
        digest: sent.non_empty("digest").into_field(),
    };
    if step == "look" {
        let preview = context.try_call(PreviewQuoteRequest::new(id, body)).await?;
        return Ok(render_preview(context, id, sent, &preview).await);
    }

    let Some(who) = who else {
        let quote_request = context.try_call(PublishQuoteRequest::new(id, body)).await?;
        if quote_request.relays.is_empty() {
            return Ok(redirect(&home));
        }
        let published = msg!(
            "quote-requests-page-published",
            relays = join_relays(&quote_request.relays)
        );
        return Ok(context.redirect_with_success(&home, published));
    };

    let sent = context.try_call(SendQuoteRequest::new(id, body)).await?;
    Ok(match (sent.letter, sent.deliveries.first()) {
        (Some(written), _) => letter_file::download(
            &written,
            &company_letter_stem("quote-request", who),
            step,
            &[],
        ),
        (None, Some(status)) if status.state == Delivery::Delivered => context
            .redirect_with_success(&home, say_about("quote-requests-page-sent", &status.peer)),
        (None, status) => context.redirect_with_message(
            &home,
            say_about(
                "quote-requests-page-sent-later",
                status.map_or(who, |status| &status.peer),
            ),
        ),
    })
}

/// Renders the second step, which shows all that would leave.
async fn render_preview(
    context: &PageContext,
    id: &str,
    sent: &FormData,
    preview: &QuoteRequestPreviewJson,
) -> Response {
    let to = preview.to.as_text();
    let form = |content: Html| {
        context.form(
            quote_request_path(id).literal_segment("tell"),
            html! {
                (no_default_button())
                (pass_on(sent, &PASSED_ON))
                (hidden_field("digest", &preview.digest))
                (content)
            },
        )
    };

    if let Some(letter) = &preview.letter {
        let who = sent.value_or("other", sent.value("who"));
        let is_guessed = context
            .call(ShowCompany::new(who))
            .await
            .is_ok_and(|company| company.who.guessed);
        let title = msg!("quote-requests-page-leaves-letter", peer = to);
        return context.screen(CONTRACTS_TAB, &title).response(html! {
            (back_link(quote_request_path(id), "quote-requests-column-offers"))
            (heading(title, "quote-requests-page-letter-lead"))
            @if is_guessed { (Notice::new(Icon::Warning, say_about("letter-guessed", to))) }
            (letter_format::markup(letter))
            (form(html! {
                div.actions {
                    button name="step" value="eml" { (say("letter-as-eml")) }
                    (value_button("step", "pdf", "letter-as-pdf"))
                    (value_button("step", "change", "page-change"))
                }
            }))
        });
    }

    let (title, button) = if preview.via == QuoteRequestChannel::Relay {
        (
            Message::from("quote-requests-ask-publish"),
            "quote-requests-page-publish",
        )
    } else {
        (msg!("quote-requests-ask-send", peer = to), "label-send")
    };
    let no = secondary_button_to(quote_request_path(id), "page-not-now");
    let yes = html! { button name="step" value="send" { (say(button)) } };

    context.sheet(&title).response(html! {
        (heading(title, describe_readers(preview)))
        (form(html! { (sent_values_card(preview)) (decision(describe_risks(preview), no, yes)) }))
    })
}

/// Says who can read the quote request.
fn describe_readers(preview: &QuoteRequestPreviewJson) -> Html {
    if preview.to.is_some() {
        return say("quote-requests-page-in-your-name");
    }

    let usable = preview
        .relays
        .iter()
        .filter(|usage| usage.problem.is_none());
    say(msg!(
        "quote-requests-page-readers",
        relays = join_relays(usable.map(|usage| &usage.relay))
    ))
}

/// All that leaves with the quote request.
fn sent_values_card(preview: &QuoteRequestPreviewJson) -> Card {
    let values = facts(html! {
        (fact("quote-requests-column-category", marked(category_name(&preview.category))))
        (fact("quote-requests-letter-area", marked(&preview.area)))
        (fact("quote-requests-last-day", marked(date(&preview.last_day))))
        @for (path, value) in &preview.tells {
            @let (label, value) = describe_answer(lang(), path, value);
            (fact(label.to_html(), marked(value)))
        }
        @if let Some(says) = &preview.says { (fact("quote-requests-sentence", marked(says))) }
    });
    let problems = relay_problems(&preview.relays);
    let what_stays = if preview.to.is_some() {
        "quote-requests-stays-peer"
    } else {
        "quote-requests-stays-relay"
    };

    Card::untitled()
        .part(values)
        .part(html! { @if !preview.clauses.is_empty() { (fold("terms-page", numbered(&preview.clauses))) } })
        .padded(html! { @if !problems.is_empty() { (footnote(join_sentences(&problems))) } })
        .footer(html! {
            span.hint { (say(what_stays)) }
            button.quiet name="step" value="change" { (say("page-change")) }
        })
}

/// What can't be undone once the quote request has left.
fn describe_risks(preview: &QuoteRequestPreviewJson) -> Html {
    html! {
        @if let Some(peer) = preview.to.as_deref() {
            @if !preview.published_at.is_empty() {
                (msg!("quote-requests-also-published", peer, relays = join_relays(&preview.published_at))) " "
            }
        } @else {
            (say("quote-requests-relay-sees")) " "
        }
        (say("quote-requests-page-stays-read"))
    }
}
