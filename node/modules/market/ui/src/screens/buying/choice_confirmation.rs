//! The question before a choice, with all that the company would learn.

use allod_api::{
    ChoicePreviewJson, ChoiceRequest, ChooseOffer, ErrorId, OfferSource, PreviewChoice, Text, Url,
    to_texts,
};
use allod_client::ClientError;
use allod_messages::{
    HtmlExt, answers,
    fields::{FieldGroup, groups_of_fields, is_own_address, purpose, selector_label},
    terms,
};
use allod_page::{
    asks::older_loans::OlderLoans,
    computer::links::not_computed,
    framework::{
        Field, FormData, PageContext, PageError, PageResult, address::AddressForm, as_strs, bdi,
        marked, parts::*, redirect,
    },
    terms::numbered,
};
use allod_protocol::model::relay::ComputedAnswer;
use allod_text::address::Address;
use maud::{Html, ToHtml, html};

use super::{
    offer_card::{render_criterion, render_origin, render_price, render_price_tags},
    parts::{join_relays, pass_on, quote_request_path, seller},
};

fn read_request(id: &str, sent: &FormData) -> ChoiceRequest {
    ChoiceRequest {
        quote_request: Some(id.to_owned()),
        terms: sent.non_empty("terms").map(str::to_owned),
        ..ChoiceRequest::default()
    }
}

/// Leads back to the quote request with the reason, in which things and terms have their names in
/// place of their codes.
fn redirect_with_reason(context: &PageContext, id: &str, mut error: ClientError) -> PageError {
    if let ClientError::Rejected(error) = &mut error {
        let is_about_terms = error.id == ErrorId::OfferAgainstTerms;
        for (fact, value) in &mut error.facts {
            let name = match (fact.as_str(), value.as_str()) {
                ("answer", Some(path)) => {
                    ComputedAnswer::parse(path).map(|answer| answers::label(lang(), answer))
                }
                ("path", Some(path)) => Some(selector_label(&locale(), path)),
                ("name", Some(code)) if is_about_terms => Some(terms::title(code, lang())),
                _ => None,
            };
            if let Some(name) = name {
                *value = say_text(msg!("quote-requests-quoted", text = name)).into();
            }
        }
    }
    context.redirect_with_refusal(quote_request_path(id), &error)
}

pub async fn ask(context: PageContext, id: String, wanted: FormData) -> PageResult {
    let request = PreviewChoice::new(wanted.value("offer"), read_request(&id, &wanted));
    let preview = context.try_call(request).await;
    let preview = preview.map_err(|error| redirect_with_reason(&context, &id, error))?;
    let offer = &preview.offer;
    let title = msg!("quote-requests-page-choose-title", peer = seller(offer));
    let origin = html! {
        (render_origin(offer))
        @if offer.via == OfferSource::Peer && offer.checked_by.is_none() {
            " " (say("quote-requests-page-unconfirmed"))
        }
    };

    context.sheet(&title).show(html! {
        // What the user agrees to must not change while they read it.
        div data-still { (heading(title, origin)) }
        (render_offer_card(&preview))
        (disclosure_card(&preview).part(render_terms(&preview, wanted.has("terms"))))
        (render_watchers(&preview))
        @if preview.missing.is_empty() {
            (render_choice_form(&context, &id, &wanted, &preview))
        } @else {
            (render_missing_form(&context, &id, &wanted, &preview))
        }
    })
}

fn render_offer_card(ChoicePreviewJson { offer, .. }: &ChoicePreviewJson) -> Html {
    card(facts(html! {
        @if offer.name != offer.from { (fact("quote-requests-column-offer", quoted(&offer.name))) }
        (fact(
            "quote-requests-page-first-year",
            html! { b { (render_price(offer)) } div { (render_price_tags(offer)) } },
        ))
    }))
}

/// All that the company would learn, what for and until when.
fn disclosure_card(preview: &ChoicePreviewJson) -> Card {
    let offer = &preview.offer;
    if offer.is_typed() {
        return Card::untitled().padded(paragraph(msg!(
            "quote-requests-typed-untold",
            from = seller(offer)
        )));
    }

    let (sensitive, ordinary): (Vec<_>, Vec<_>) = groups_of_fields(&locale(), &preview.values)
        .into_iter()
        .partition(FieldGroup::is_sensitive);
    let learned = facts(html! {
        @if offer.asks.is_empty() { (fact("quote-requests-page-row-learns", say("label-nothing"))) }
        @for detail in &ordinary { (fact(bdi(&detail.label), marked(&detail.value))) }
        @if let Some(name) = &preview.introduced_as { (fact("quote-requests-page-introduced", marked(bdi(name)))) }
        @if !offer.requires.is_empty() {
            (fact("quote-requests-page-learns-met", html! {
                @for requirement in &offer.requires { p { (marked(render_criterion(offer, requirement))) } }
            }))
        }
    });

    Card::new(say_about("quote-requests-page-goes", seller(offer)))
        .part(learned)
        .part(render_sensitive_choices(preview, &sensitive))
        .part(render_loan_facts(preview))
}

fn render_loan_facts(preview: &ChoicePreviewJson) -> Html {
    if preview.offer.asks.is_empty() {
        return Html::default();
    }

    // A computed answer is lent once, and any other detail is kept up to date.
    let gets_changes = preview
        .values
        .iter()
        .any(|field| ComputedAnswer::parse(&field.path).is_none());
    facts(html! {
        (fact("column-purpose", html! { div.sentence { (purpose(&locale(), &preview.offer.purpose)) } }))
        (fact("quote-requests-page-lent-until", html! {
            (locale().day(&preview.until))
            @if gets_changes { " " span.hint { (say("quote-requests-page-gets-changes")) } }
        }))
    })
}

/// What is sensitive, and is marked only once the user ticks it.
fn render_sensitive_choices(preview: &ChoicePreviewJson, details: &[FieldGroup]) -> Html {
    if details.is_empty() && preview.reveals.is_empty() {
        return Html::default();
    }

    html! {
        div.part.asked {
            @for (index, detail) in details.iter().enumerate() {
                @let label = html! { (bdi(&detail.label)) (say("label-colon")) (marked(&detail.value)) };
                @let selectors = detail.selectors.join(" ");
                (required_checkbox(
                    &format!("only{index}"),
                    Some(&selectors),
                    with_hint(label, "quote-requests-page-delicate"),
                ))
            }
            @for (index, requirement) in preview.reveals.iter().enumerate() {
                @let label = marked(render_criterion(&preview.offer, requirement));
                (required_checkbox(&format!("reveals{index}"), None, with_hint(label, "quote-requests-page-reveals")))
            }
        }
    }
}

/// A box that belongs to the form at the end of the sheet, and adds `selectors` to what is lent.
fn required_checkbox(id: &str, selectors: Option<&str>, label: Html) -> Html {
    html! {
        label.choice for=(id) {
            input type="checkbox" id=(id) form="choose" name=[selectors.and(Some("only"))] value=[selectors] required;
            span { (label) }
        }
    }
}

/// The terms of the loan. They are in sight if they are the company's instead of the user's.
fn render_terms(preview: &ChoicePreviewJson, are_theirs: bool) -> Html {
    if preview.clauses.is_empty() {
        return Html::default();
    }

    let clauses = numbered(&preview.clauses);
    if are_theirs {
        let warning = bold(say_about(
            "quote-requests-page-their-terms",
            seller(&preview.offer),
        ));
        html! { div.part { (paragraph(warning)) } (clauses) }
    } else {
        fold("terms-page", clauses)
    }
}

/// Warns of other companies that know the user, and whose relays the choice can't avoid.
fn render_watchers(preview: &ChoicePreviewJson) -> Html {
    if preview.watched.is_empty() {
        return Html::default();
    }

    let text = html! {
        @for usage in &preview.watched {
            (msg!("quote-requests-watched", relay = &usage.relay, peer = usage.peer.as_text())) " "
        }
    };
    Notice::warning(text).to_html()
}

fn render_choice_form(
    context: &PageContext,
    id: &str,
    wanted: &FormData,
    preview: &ChoicePreviewJson,
) -> Html {
    let offer = &preview.offer;
    let consequences = html! {
        (say("quote-requests-page-outside"))
        @if !offer.asks.is_empty() && !offer.is_typed() {
            " " (say_about("quote-requests-page-may-remember", seller(offer)))
        }
    };
    let no = secondary_button_to(quote_request_path(id), "page-not-now");

    html! {
        form.stack #choose method="post"
            action=(context.form_action(quote_request_path(id).literal_segment("choose"))) {
            (no_default_button())
            (pass_on(wanted, &["offer", "terms"]))
            (hidden_field("digest", &preview.digest))
            @if !preview.delicate.is_empty() {
                @for path in offer.asks.iter().filter(|path| !preview.delicate.contains(path)) {
                    (hidden_field("only", path))
                }
            }
            (OlderLoans(preview.older_loans.clone()).render(None))
            (render_connection_line(preview))
            (decision(consequences, no, main_button("label-choose")))
        }
    }
}

/// Says who sees the user's IP address when the choice leaves.
fn render_connection_line(preview: &ChoicePreviewJson) -> Html {
    let line = html! {
        @if let Some(site) = &preview.site { (msg!("quote-requests-page-asks-site", site)) " " }
        @if !preview.relays.is_empty() {
            (msg!("quote-requests-page-asks-relays", relays = join_relays(&preview.relays))) " "
        }
        @if preview.introduced_as.is_some() { (say_about("quote-requests-page-connects", seller(&preview.offer))) }
    };
    html! { @if !line.is_empty() { (footnote(line)) } }
}

/// The form for what is asked for and has no value yet. Saving it lends nothing.
fn render_missing_form(
    context: &PageContext,
    id: &str,
    wanted: &FormData,
    preview: &ChoicePreviewJson,
) -> Html {
    let missing = as_strs(&preview.missing);
    let (computed, typed): (Vec<&str>, Vec<&str>) = missing
        .iter()
        .partition(|path| ComputedAnswer::parse(path).is_some());
    let this_screen = quote_request_path(id)
        .literal_segment("choose")
        .with_param("offer", wanted.value("offer"))
        .with_optional_param("terms", wanted.non_empty("terms"));
    let no = secondary_button_to(quote_request_path(id), "page-not-now");

    // The address has a form of its own, which comes first.
    let lacks_address = is_own_address(&preview.offer.asks) && typed.contains(&"contact/me/street");
    let form =
        |action: &'static str, fields: Html| {
            let action = Url::new(action).with_param("then", this_screen.as_str());
            context.form(action, html! {
            fieldset { (legend("quote-requests-page-missing")) (fields) }
            (decision("quote-requests-page-missing-how", no.clone(), main_button("page-save")))
        })
        };

    html! {
        (not_computed(&computed))
        @if lacks_address {
            (form("/me", html! { (AddressForm::new(&Address::default())) }))
        } @else if typed.is_empty() {
            div.actions { (&no) }
        } @else {
            (form("/set/again", html! {
                div.fields {
                    @for path in typed { (Field::text(path, bdi(&selector_label(&locale(), path)), "")) }
                }
            }))
        }
    }
}

pub async fn choose(context: PageContext, id: String, sent: FormData) -> PageResult {
    let only = to_texts(
        sent.values("only")
            .into_iter()
            .flat_map(str::split_whitespace),
    );
    let only = if only.is_empty() { None } else { Some(only) };
    let body = ChoiceRequest {
        only,
        digest: Some(sent.value("digest").into()),
        end: to_texts(OlderLoans::ticked(&sent)),
        ..read_request(&id, &sent)
    };
    let chosen = context
        .try_call(ChooseOffer::new(sent.value("offer"), body))
        .await;
    chosen.map_err(|error| redirect_with_reason(&context, &id, error))?;
    Ok(redirect(quote_request_path(&id)))
}
