//! A company's screens for its offers: the list, one offer, writing, changing and withdrawing.

mod draft;
mod form;
pub(crate) mod news;
mod wishes;

use allod_api::{
    ChosenOfferJson, ListOwnOffers, OfferDelivery, OwnOfferJson, PublishOffer, SellingJson,
    ShowOwnOffer, ShowSelling, Text, Url, WithdrawOffer,
};
use allod_formats::offer::facts;
use allod_messages::{
    answers,
    customers::{labels, purpose_name, time_element},
    fields, selling,
};
use allod_protocol::model::market::{Category, ComputedAnswer};
use maud::{Markup, Render, html};
use strum::IntoEnumIterator;

use self::{draft::Rest, form::Form};
use crate::{
    computer::{
        customers::link,
        offer_file::{Criterion, OfferFile},
        offer_form::Mistake,
    },
    framework::{
        Choice, FormData, LINES_PER_PAGE, PageContext, PageError, PageResult, Routes, Tab, bdi,
        not_found_screen, parts::*, redirect, sub_navigation, timestamp_of,
    },
};

const OFFERS: &str = "/shop/offers";
const WISHES: &str = "/shop/wishes";
const ALL: &str = "/shop/all-offers";

pub fn routes() -> Routes {
    Routes::new()
        .get(OFFERS, standing)
        .get(ALL, all)
        .get_post("/shop/offers/new", new, add)
        .get("/shop/offers/{id}", one)
        .get_post("/shop/offers/{id}/change", edit, change)
        .get_post("/shop/offers/{id}/withdraw", ask_to_withdraw, withdraw)
        .get(WISHES, wishes::list)
        .get_post("/shop/wishes/{id}", wishes::one, wishes::answer)
        .post("/shop/wishes/{id}/reuse", wishes::reuse)
}

fn places(here: &str) -> Markup {
    let all = [
        (OFFERS, "offers-place-standing"),
        (WISHES, "offers-place-wishes"),
        (ALL, "offers-place-all"),
    ];
    sub_navigation("offers-place", here, &all)
}

fn path(offer: &str) -> Url {
    Url::new(OFFERS).segment(offer)
}

async fn selling(context: &PageContext) -> Result<SellingJson, PageError> {
    if context.is_company() {
        context.call(ShowSelling::new()).await
    } else {
        Err(redirect("/").into())
    }
}

async fn fetch(context: &PageContext, id: &str) -> Result<OwnOfferJson, PageError> {
    context.call(ShowOwnOffer::new(id)).await
}

fn category_of(offer: &OwnOfferJson) -> Category {
    offer.file["category"]
        .as_str()
        .and_then(Category::parse)
        .unwrap_or(Category::Other)
}

async fn standing(context: PageContext) -> PageResult {
    let selling = selling(&context).await?;
    context.screen(Tab::Offers, "offers-place").show(html! {
        div.top {
            h1 { (msg!("offers-title", count = selling.standing.len())) }
            (places(OFFERS))
            (lead_line("offers-lead"))
            (action_row_to("/shop/offers/new", "offers-write"))
        }
        (ledger(selling.standing.iter().rev(), row))
        section.part {
            (subheading("offers-reach"))
            p { (msg!("offers-reach-followers", count = selling.followers)) }
            (markets(&selling))
        }
    })
}

/// Says at which markets the company sells, or what it needs for that.
fn markets(selling: &SellingJson) -> Markup {
    html! {
        @if selling.has_domain && !selling.markets.is_empty() {
            p { (msg!("offers-reach-markets", markets = join_all_names(&selling.markets))) }
        } @else {
            (paragraph("offers-reach-needs"))
            ol.terms {
                li { (link_to("/shop/domain", "offers-reach-domain")) }
                li { (link_to("/settings/markets", "offers-reach-market")) }
            }
        }
    }
}

fn row(offer: &OwnOfferJson) -> Markup {
    let lang = lang();
    html! {
        (titled_row(name_link(path(&offer.offer), &offer.name), html! {
                (selling::state_text(lang, offer))
                @if offer.ended.is_none() && !offer.closed && !offer.is_won() {
                    ", " (locale().until(timestamp_of(&offer.until)))
                }
            }))
        p { (selling::category(lang, category_of(offer).as_str())) " · " (selling::price(lang, &offer.file)) }
        @match (&offer.peer, &offer.intent) {
            (Some(peer), _) => (muted_paragraph(say_about("offers-for-customer", peer))),
            (None, Some(_)) => (muted_paragraph("offers-for-stranger")),
            (None, None) => {},
        }
        @if !offer.chosen_by.is_empty() {
            p { (success_text(msg!("offers-chosen-count", count = offer.chosen_by.len()))) }
        }
    }
}

/// The part of a customer's screen that names the offers which they chose.
pub fn chosen_by_customer(chosen: &[ChosenOfferJson]) -> Markup {
    html! {
        @if !chosen.is_empty() {
            section.part #chosen {
                (subheading(msg!("offers-customer-chose", count = chosen.len())))
                (ledger(chosen, |one| html! {
                    (titled_row(name_link(path(&one.offer), &one.name), locale().day(&one.at)))
                    p { (selling::price(lang(), &one.file)) }
                }))
                (paragraph("offers-chosen-next"))
            }
        }
    }
}

async fn all(context: PageContext, asked: FormData) -> PageResult {
    let page = context
        .call(
            ListOwnOffers::new()
                .limit(LINES_PER_PAGE)
                .after(asked.non_empty("after")),
        )
        .await?;
    context.screen(Tab::Offers, "offers-place-all").show(html! {
        div.top {
            h1 { (say(if page.items.is_empty() { "offers-all-none" } else { "offers-all-title" })) }
            (places(ALL))
            (muted_paragraph("offers-all-how"))
        }
        (ledger(&page.items, row))
        (more(Url::new(ALL), page.next))
    })
}

/// Links to the next page of a list, if there is one.
fn more(list: Url, next: Option<String>) -> Markup {
    html! {
        @if let Some(next) = next {
            p { a rel="next" href=(list.with_param("after", &next).as_str()) { (say("page-more")) } }
        }
    }
}

async fn one(context: PageContext, id: String) -> PageResult {
    let offer = fetch(&context, &id).await?;
    let here = || path(&offer.offer);
    let is_standing = offer.followers.is_some();
    let is_untried = offer
        .markets
        .iter()
        .any(|place| place.state == OfferDelivery::Queued && place.problem.is_none());
    context.screen(Tab::Offers, &offer.name).show(html! {
        @if is_standing { (back_link(OFFERS, "offers-place-standing")) }
        @else { (back_link(ALL, "offers-place-all")) }
        div.top {
            h1 { (bdi(&offer.name)) }
            p.lead.sentence { (selling::state_text(lang(), &offer)) }
            // No event says that a market has taken it, so the screen looks again by itself
            // meanwhile.
            div.tight data-wait[is_untried] {
                @for line in selling::delivery_sentences(lang(), &offer) { p { (line) } }
            }
        }
        @if !offer.choices.is_empty() {
            section.part {
                h2 { (msg!("offers-chosen-count", count = offer.choices.len())) }
                ul.happened {
                    @for choice in context.current_page(&offer.choices) {
                        li { (time_element(&locale(), choice.at)) p { (link(&choice.who)) } }
                    }
                }
                (context.pager(offer.choices.len()))
                p.small.soft { (say("offers-chosen-how")) }
            }
        }
        (content(&offer))
        @if offer.ended.is_none() {
            div.actions {
                @if is_standing { (button_to(here().literal_segment("change"), "offers-change")) }
                (link_to(here().literal_segment("withdraw"), "offers-withdraw"))
            }
        }
    })
}

/// All that an offer says.
fn content(offer: &OwnOfferJson) -> Markup {
    let file = OfferFile::of(offer);
    let asks = labels(&locale(), &file.asks);
    let purpose = purpose_name(&locale(), file.purpose.as_text());
    let span = form::span(file.keeps.as_text());
    html! {
        dl.record {
            (definition_row("offers-column-price", selling::price(lang(), &offer.file)))
            (definition_row("offers-form-areas", file.areas_text()))
            (definition_row("offers-form-valid", locale().day(&offer.until)))
            @for fact in facts::for_category(category_of(offer)) {
                @if let Some(value) = file.facts.get(&fact.name) {
                    (definition_row(fact.label(lang()).render(), bdi(&fields::format_untyped(&locale(), value))))
                }
            }
            (definition_row("offers-who-may", html! {
                @if offer.followers.is_none() { (paragraph("offers-only-wisher")) }
                @else if file.requires.is_empty() { (say("offers-no-criteria")) }
                @for one in &file.requires { p { (criterion(one)) } }
            }))
            (definition_row("offers-you-get", html! {
                @if asks.is_empty() { (say("offers-asks-nothing")) }
                @else { p { (asks.join(", ")) } (muted_paragraph(msg!("offers-kept-for", purpose, span))) }
            }))
            (definition_row("column-agreement", html! {
                @if offer.takes_terms { (say("offers-terms-theirs")) }
                @else if file.terms.is_empty() { (link_to("/shop/terms", "offers-terms-none")) }
                @else { (file.terms.join(", ")) }
            }))
        }
    }
}

fn criterion(one: &Criterion) -> Markup {
    let Some(answer) = ComputedAnswer::parse(&one.answer) else {
        return Markup::default();
    };

    let bounds = one
        .bounds()
        .map(|(bound, number)| (bound, fields::money(&locale(), &number.into())))
        .chain(
            one.is
                .iter()
                .map(|is| ("is", fields::format_untyped(&locale(), is))),
        )
        .map(|(bound, value)| msg!(format!("offers-bound-{bound}"), value));
    let label = answers::label(lang(), answer);
    let bounds = join_full_list(bounds);
    let unit = format!("offers-unit-{}", answers::id_suffix(answer));
    html! {
        (msg!("offers-criterion", label, bounds))
        @if locale().has(&unit) { " " span.hint { (say(&unit)) } }
    }
}

/// Asks for the category first, since each has a form of its own.
async fn new(context: PageContext, asked: FormData) -> PageResult {
    let selling = selling(&context).await?;
    if let Some(category) = Category::parse(asked.value("category")) {
        return writing(&context, None, category, &form::empty(&selling, ""), None);
    }

    context
        .question_screen(Tab::Offers, "offers-write")
        .show(html! {
            (back_link(OFFERS, "offers-place-standing"))
            form.part action="/shop/offers/new" {
                fieldset {
                    (title_legend("offers-which-category"))
                    @for word in Category::iter().map(Category::as_str) {
                        (Choice::radio("category", word, word).required(true)
                            .label(selling::category(lang(), word).render()))
                    }
                }
                (submit("offers-go-on"))
            }
        })
}

/// The form of a standing offer. `former` is the one that it changes.
fn writing(
    context: &PageContext,
    former: Option<&OwnOfferJson>,
    category: Category,
    sent: &FormData,
    wrong: Option<&Mistake>,
) -> PageResult {
    let form = Form {
        category,
        sent,
        rest: &rest_of(former),
        wrong,
        is_quote: false,
    };
    let (title, action) = match former {
        Some(former) => (
            "offers-change",
            path(&former.offer).literal_segment("change"),
        ),
        None => ("offers-write", path("new")),
    };

    context.question_screen(Tab::Offers, title).bad_request_if(wrong.is_some()).show(html! {
        (back_link(OFFERS, "offers-place-standing"))
        div.top { p.soft { (selling::category(lang(), category.as_str())) } h1 { (say(title)) } }
        (form.alert())
        form.stack method="post" action=(context.form_action(&action)) data-still {
            (hidden_field("category", category.as_str()))
            (form.controls())
            div.part {
                (paragraph(if former.is_some() { "offers-change-how" } else { "offers-publish-how" }))
                (submit("offers-publish"))
            }
        }
    })
}

fn rest_of(former: Option<&OwnOfferJson>) -> Rest {
    former
        .map(|former| draft::filled(category_of(former), OfferFile::of(former)).1)
        .unwrap_or_default()
}

async fn add(context: PageContext, sent: FormData) -> PageResult {
    let Some(category) = Category::parse(sent.value("category")) else {
        return Ok(not_found_screen(context).await);
    };
    publish(&context, None, category, &sent).await
}

async fn edit(context: PageContext, id: String) -> PageResult {
    let former = fetch(&context, &id).await?;
    let (sent, _) = draft::filled(category_of(&former), OfferFile::of(&former));
    writing(&context, Some(&former), category_of(&former), &sent, None)
}

async fn change(context: PageContext, id: String, sent: FormData) -> PageResult {
    let former = fetch(&context, &id).await?;
    publish(&context, Some(&former), category_of(&former), &sent).await
}

async fn publish(
    context: &PageContext,
    former: Option<&OwnOfferJson>,
    category: Category,
    sent: &FormData,
) -> PageResult {
    let name = sent.value("name");
    let again = |wrong| writing(context, former, category, sent, Some(&wrong));
    // The same name would replace another offer, which nobody expects of this form.
    let is_renamed = former.is_none_or(|former| former.name != name);
    if is_renamed
        && selling(context)
            .await?
            .standing
            .iter()
            .any(|other| other.name == name)
    {
        return again(Mistake::at("name", "offers-wrong-taken"));
    }

    let Some(file) = draft::file(category, sent, rest_of(former)) else {
        return again(form::mistake("hours", ""));
    };
    if file.areas.is_none() {
        return again(form::mistake("areas", ""));
    }

    let offer = match context.try_call(PublishOffer::new(file.to_json())).await {
        Ok(offer) => offer,
        Err(error) => return again(form::refused(context, &error)?),
    };
    if let Some(former) = former.filter(|former| is_renamed && former.followers.is_some()) {
        context.call(WithdrawOffer::new(&former.offer)).await?;
    }
    Ok(context.redirect_with_success(path(&offer.offer), "offers-saved"))
}

async fn ask_to_withdraw(context: PageContext, id: String) -> PageResult {
    let offer = fetch(&context, &id).await?;
    let here = path(&offer.offer);
    let is_strangers = offer.intent.is_some() && offer.peer.is_none();
    let how = if is_strangers {
        "offers-withdraw-quote-how"
    } else {
        "offers-withdraw-how"
    };
    context.question_screen(Tab::Offers, "offers-withdraw").show(html! {
        (back_link(&here, bdi(&offer.name)))
        (heading(msg!("offers-withdraw-title", name = &offer.name), how))
        (context.confirmation_form(path(&offer.offer).literal_segment("withdraw"), &[], "offers-withdraw", &here, "offers-keep"))
    })
}

async fn withdraw(context: PageContext, id: String) -> PageResult {
    context.call(WithdrawOffer::new(&id)).await?;
    Ok(context.redirect_with_success(path(&id), "offers-withdrawn-said"))
}
