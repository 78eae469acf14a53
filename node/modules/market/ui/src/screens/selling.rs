//! A company's screens for its offers: the lists, one offer, writing, changing and withdrawing.

mod draft;
mod form;
pub(crate) mod news;
mod quote_requests;

use allod_api::{
    ChosenOfferJson, ListOwnOffers, OfferDelivery, OwnOfferJson, PublishOffer, SellingJson,
    ShowOwnOffer, ShowSelling, Text, Url, WithdrawOffer,
};
use allod_finance::offer::facts::for_category;
use allod_messages::{
    answers,
    customers::{labels, purpose_name, time_element},
    fields,
};
use allod_page::{
    computer::filled_form::{FilledForm, Mistake, capitalised_tag, duration_text},
    framework::{
        Choice, FormData, LINES_PER_PAGE, PageContext, PageError, PageResult, Routes, bdi,
        customer_names::link, help::Topic, not_found_screen, parts::*, peer_mention, redirect,
    },
};
use allod_protocol::model::relay::{Category, ComputedAnswer};
use maud::{Html, ToHtml, html};
use strum::IntoEnumIterator;

use self::{draft::Rest, form::OfferForm};
use crate::{
    screens::{
        OFFERS_TAB, category_name,
        offer_file::{Criterion, OfferFile},
    },
    wording::selling,
};

const OFFERS_PATH: &str = "/shop/offers";
const NEW_OFFER_PATH: &str = "/shop/offers/new";
const QUOTE_REQUESTS_PATH: &str = "/shop/quote-requests";
const ALL_OFFERS_PATH: &str = "/shop/all-offers";

/// The node stops counting followers here.
const FOLLOWERS_COUNTED_MAX: u64 = 10_000;
/// The node lists at most this many customers who chose an offer.
const CHOICES_LISTED_MAX: usize = 1_000;

pub fn routes() -> Routes {
    Routes::new()
        .get(OFFERS_PATH, show_standing_offers)
        .get(ALL_OFFERS_PATH, show_all_offers)
        .get_post(NEW_OFFER_PATH, show_new_form, add)
        .get("/shop/offers/{id}", show_offer)
        .get_post("/shop/offers/{id}/change", show_change_form, change)
        .get_post("/shop/offers/{id}/withdraw", ask_to_withdraw, withdraw)
        .get(QUOTE_REQUESTS_PATH, quote_requests::show_list)
        .get_post(
            "/shop/quote-requests/{id}",
            quote_requests::show,
            quote_requests::answer,
        )
        .post("/shop/quote-requests/{id}/reuse", quote_requests::reuse)
}

/// The header and the tabs that the three lists share.
fn render_top(current_path: &str) -> Html {
    let links = [
        (OFFERS_PATH, "offers-place-standing"),
        (QUOTE_REQUESTS_PATH, "offers-place-quote-requests"),
        (ALL_OFFERS_PATH, "offers-place-all"),
    ];
    html! {
        (PageHeader::new("label-offers").action(button_to(NEW_OFFER_PATH, "offers-write")))
        (tabs("label-offers", current_path, links))
    }
}

fn offer_path(offer: &str) -> Url {
    Url::new(OFFERS_PATH).segment(offer)
}

async fn load_selling(context: &PageContext) -> Result<SellingJson, PageError> {
    if context.is_company() {
        context.call(ShowSelling::new()).await
    } else {
        Err(redirect("/").into())
    }
}

async fn load_offer(context: &PageContext, id: &str) -> Result<OwnOfferJson, PageError> {
    context.call(ShowOwnOffer::new(id)).await
}

fn category_of(offer: &OwnOfferJson) -> Category {
    offer.file["category"]
        .as_str()
        .and_then(Category::parse)
        .unwrap_or(Category::Other)
}

async fn show_standing_offers(context: PageContext) -> PageResult {
    let selling = load_selling(&context).await?;
    context.screen(OFFERS_TAB, "label-offers").show(html! {
        (render_top(OFFERS_PATH))
        (card(render_offers(selling.standing.iter().rev())))
        (reach_card(&selling))
    })
}

/// Who can see the company's offers, and what it still needs to sell at a market.
fn reach_card(selling: &SellingJson) -> Card {
    let relays = if !selling.has_domain {
        link_to("/shop/domain", "offers-reach-domain")
    } else if selling.relays.is_empty() {
        link_to("/settings/relays", "page-relays-add")
    } else {
        join_all_names(&selling.relays)
    };
    let followers =
        html! { (selling.followers) @if selling.followers >= FOLLOWERS_COUNTED_MAX { "+" } };

    Card::new("offers-reach")
        .link(Topic::Selling.path(), "page-help")
        .part(facts(html! {
            (fact("offers-reach-followers", followers))
            (fact("page-relays-title", relays))
        }))
}

/// A table of offers, or an empty state.
fn render_offers<'o>(offers: impl ExactSizeIterator<Item = &'o OwnOfferJson>) -> Html {
    if offers.len() == 0 {
        return empty_state(Icon::Offer, "offers-empty", Html::default());
    }

    Table::new("label-offers", "offers-column-offer")
        .column("offers-column-price")
        .column("column-expires")
        .column("offers-column-chosen")
        .state_column("page-status")
        .lines(offers.map(offer_line))
        .to_html()
}

fn offer_line(offer: &OwnOfferJson) -> TableLine {
    let is_running = offer.ended.is_none() && !offer.closed && !offer.is_won();
    let audience = match (&offer.peer, &offer.quote_request) {
        (Some(peer), _) => say(msg!("offers-for-customer", peer = peer_mention(peer))),
        (None, Some(_)) => say("offers-for-stranger"),
        (None, None) => category_name(category_of(offer).as_str()).to_html(),
    };
    let choices = offer.chosen_by.len();

    TableLine::new(name_link(offer_path(&offer.offer), &offer.name))
        .line(audience)
        .cell(selling::price(lang(), &offer.file))
        .cell(html! { @if is_running { (locale().day(&offer.until)) } })
        .cell(html! { @if choices > 0 { (render_choice_count(choices)) } })
        .cell(state_tag(offer))
}

fn render_choice_count(count: usize) -> Html {
    html! { (count) @if count >= CHOICES_LISTED_MAX { "+" } }
}

fn state_tag(offer: &OwnOfferJson) -> Html {
    let tone = match offer.state.known() {
        _ if offer.ended.is_some() || offer.closed => Tone::Plain,
        _ if offer.is_won() => Tone::Good,
        Some(OfferDelivery::Queued) => Tone::Ask,
        Some(OfferDelivery::Unsent) => Tone::Bad,
        Some(OfferDelivery::Sent) | None => Tone::Plain,
    };
    capitalised_tag(tone, selling::state_text(lang(), offer).to_html())
}

/// The card of a customer's screen that names the offers which they chose.
pub fn chosen_by_customer(chosen: &[ChosenOfferJson]) -> Html {
    if chosen.is_empty() {
        return Html::default();
    }

    let row = |choice: &ChosenOfferJson| {
        Row::new(name_link(offer_path(&choice.offer), &choice.name))
            .line(selling::price(lang(), &choice.file).to_html())
            .end(locale().day(&choice.at))
    };
    Card::new(msg!("offers-customer-chose", count = chosen.len()))
        .id("chosen")
        .part(rows(chosen.iter().map(row)))
        .footer(footnote("offers-chosen-next"))
        .to_html()
}

async fn show_all_offers(context: PageContext, asked: FormData) -> PageResult {
    let request = ListOwnOffers::new()
        .limit(LINES_PER_PAGE)
        .after(asked.non_empty("after"));
    let page = context.call(request).await?;

    context.screen(OFFERS_TAB, "offers-place-all").show(html! {
        (render_top(ALL_OFFERS_PATH))
        (card(render_offers(page.items.iter())))
        (next_page_link(Url::new(ALL_OFFERS_PATH), page.next))
    })
}

/// Links to the next page of a list, if there is one.
fn next_page_link(list: Url, next: Option<String>) -> Html {
    html! {
        @if let Some(next) = next {
            p { a rel="next" href=(list.with_param("after", &next).as_str()) { (say("page-more")) } }
        }
    }
}

async fn show_offer(context: PageContext, id: String) -> PageResult {
    let offer = load_offer(&context, &id).await?;
    let is_standing = offer.followers.is_some();
    let path = |action| offer_path(&offer.offer).literal_segment(action);

    let summary = html! { (category_name(category_of(&offer).as_str())) " " (state_tag(&offer)) };
    let mut header = PageHeader::new(bdi(&offer.name)).line(summary);
    if offer.ended.is_none() {
        if is_standing {
            header = header.action(button_to(path("change"), "page-change"));
        }
        header = header.action(secondary_button_to(path("withdraw"), "label-withdraw"));
    }

    context.screen(OFFERS_TAB, &offer.name).show(html! {
        (back_link(if is_standing { OFFERS_PATH } else { ALL_OFFERS_PATH }, "label-offers"))
        (header)
        (sides(
            html! { (render_choices(&context, &offer)) (card(render_offer_facts(&offer))) },
            delivery_card(&offer).to_html(),
        ))
    })
}

/// Which relays and customers have the offer.
fn delivery_card(offer: &OwnOfferJson) -> Card {
    let sentences = selling::delivery_sentences(lang(), offer);
    // No event says that a relay has taken it, so the screen looks again by itself meanwhile.
    let is_untried = offer
        .relays
        .iter()
        .any(|place| place.state == OfferDelivery::Queued && place.problem.is_none());

    Card::new("quote-requests-column-sent").part(html! {
        @if !sentences.is_empty() {
            div.part.small data-wait[is_untried] { @for sentence in sentences { p { (sentence) } } }
        }
    })
}

/// The customers who chose the offer.
fn render_choices(context: &PageContext, offer: &OwnOfferJson) -> Html {
    if offer.choices.is_empty() {
        return Html::default();
    }

    let count = tag(Tone::Plain, render_choice_count(offer.choices.len()));
    let customers = context
        .current_page(&offer.choices)
        .iter()
        .map(|choice| Row::new(link(&choice.who)).end(time_element(&locale(), choice.at)));
    let choices = Card::new(html! { (say("offers-column-chosen")) " " (count) })
        .part(rows(customers))
        .footer(footnote("offers-chosen-next"));
    html! { (choices) (context.pager(offer.choices.len())) }
}

/// All that an offer says.
fn render_offer_facts(offer: &OwnOfferJson) -> Html {
    let file = OfferFile::of(offer);
    let asks = labels(&locale(), &file.asks);
    let purpose = purpose_name(&locale(), file.purpose.as_text());
    let span = duration_text(file.keeps.as_text());

    facts(html! {
        (fact("offers-column-price", selling::price(lang(), &offer.file)))
        (fact("offers-form-areas", file.areas_text()))
        (fact("column-expires", locale().day(&offer.until)))
        @for kind in for_category(category_of(offer)) {
            @if let Some(value) = file.facts.get(&kind.name) {
                (fact(kind.label(lang()).to_html(), bdi(&fields::format_untyped(&locale(), value))))
            }
        }
        (fact("offers-who-may", html! {
            @if offer.followers.is_none() { (paragraph("offers-only-requester")) }
            @else if file.requires.is_empty() { (say("offers-no-criteria")) }
            @for criterion in &file.requires { p { (render_criterion(criterion)) } }
        }))
        (fact("offers-you-get", html! {
            @if asks.is_empty() { (say("label-nothing")) }
            @else { (with_hint(asks.join(", ").to_html(), msg!("offers-kept-for", purpose, span))) }
        }))
        (fact("offers-quote-request-terms", html! {
            @if offer.takes_terms { (say("offers-terms-theirs")) }
            @else if file.terms.is_empty() { (link_to("/shop/terms", "offers-terms-none")) }
            @else { (file.terms.join(", ")) }
        }))
    })
}

fn render_criterion(criterion: &Criterion) -> Html {
    let Some(answer) = ComputedAnswer::parse(&criterion.answer) else {
        return Html::default();
    };

    let mut bounds = Vec::new();
    for (id, bound) in [
        ("quote-requests-needs-min", &criterion.min),
        ("quote-requests-needs-max", &criterion.max),
    ] {
        if let Some(number) = bound {
            bounds.push(say(msg!(
                id,
                number = fields::money(&locale(), &number.as_str().into())
            )));
        }
    }
    if let Some(value) = &criterion.is {
        bounds.push(bdi(&fields::format_untyped(&locale(), value)));
    }

    html! {
        (answers::label(lang(), answer)) (say("label-colon")) (join_full_list(bounds))
        @if let Some(id) = form::unit_id(answer) { " " span.hint { (say(id)) } }
    }
}

/// Asks for the category first, since each has a form of its own.
async fn show_new_form(context: PageContext, asked: FormData) -> PageResult {
    let selling = load_selling(&context).await?;
    if let Some(category) = Category::parse(asked.value("category")) {
        return render_form(
            context,
            None,
            category,
            &form::initial_values(&selling, ""),
            None,
        );
    }

    context.sheet("offers-write").show(html! {
        (headline("offers-which-category"))
        form.stack action=(NEW_OFFER_PATH) {
            fieldset.card {
                legend.unseen { (say("quote-requests-column-category")) }
                @for word in Category::iter().map(Category::as_str) {
                    (Choice::radio("category", word, word).required(true)
                        .label(category_name(word).to_html()))
                }
            }
            (submit_or("page-go-on", OFFERS_PATH, "page-not-now"))
        }
    })
}

/// Renders the form of a standing offer. `former` is the one that it changes.
fn render_form(
    mut context: PageContext,
    former: Option<&OwnOfferJson>,
    category: Category,
    typed: &FormData,
    mistake: Option<Mistake>,
) -> PageResult {
    let form = OfferForm {
        category,
        filled: FilledForm::new(&mut context, typed, mistake),
        rest: &rest_of(former),
        is_quote: false,
    };
    let (title, action, consequence) = match former {
        Some(former) => (
            "offers-change",
            offer_path(&former.offer).literal_segment("change"),
            "offers-change-how",
        ),
        None => (
            "offers-write",
            Url::new(NEW_OFFER_PATH),
            "offers-publish-how",
        ),
    };
    let no = secondary_button_to(OFFERS_PATH, "page-not-now");

    context
        .sheet(title)
        .bad_request_if(form.filled.has_mistake())
        .show(html! {
            (heading(title, category_name(category.as_str()).to_html()))
            form.stack method="post" action=(context.form_action(&action)) data-still {
                (no_default_button())
                (hidden_field("category", category.as_str()))
                (form)
                (decision(consequence, no, main_button("quote-requests-page-publish")))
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
    publish(context, None, category, &sent).await
}

async fn show_change_form(context: PageContext, id: String) -> PageResult {
    let former = load_offer(&context, &id).await?;
    let (typed, _) = draft::filled(category_of(&former), OfferFile::of(&former));
    render_form(context, Some(&former), category_of(&former), &typed, None)
}

async fn change(context: PageContext, id: String, sent: FormData) -> PageResult {
    let former = load_offer(&context, &id).await?;
    publish(context, Some(&former), category_of(&former), &sent).await
}

async fn publish(
    context: PageContext,
    former: Option<&OwnOfferJson>,
    category: Category,
    sent: &FormData,
) -> PageResult {
    let name = sent.value("name");
    let show_again = |context, mistake| render_form(context, former, category, sent, Some(mistake));

    // The same name would replace another offer, which nobody expects of this form.
    let is_renamed = former.is_none_or(|former| former.name != name);
    if is_renamed
        && load_selling(&context)
            .await?
            .standing
            .iter()
            .any(|other| other.name == name)
    {
        return show_again(context, Mistake::at("name", "offers-wrong-taken"));
    }

    let Some(file) = draft::file(category, sent, rest_of(former)) else {
        return show_again(
            context,
            Mistake::at("hours", "quote-requests-page-hours-wrong"),
        );
    };
    if file.areas.is_none() {
        return show_again(context, Mistake::at("areas", "offers-wrong-areas"));
    }

    let offer = match context.try_call(PublishOffer::new(file.to_json())).await {
        Ok(offer) => offer,
        Err(error) => {
            let mistake = form::mistake_of_refusal(&context, &error)?;
            return show_again(context, mistake);
        }
    };
    if let Some(former) = former
        && is_renamed
        && former.followers.is_some()
    {
        context.call(WithdrawOffer::new(&former.offer)).await?;
    }
    Ok(context.redirect_with_success(offer_path(&offer.offer), "page-saved"))
}

async fn ask_to_withdraw(context: PageContext, id: String) -> PageResult {
    let offer = load_offer(&context, &id).await?;
    let is_for_stranger = offer.quote_request.is_some() && offer.peer.is_none();
    let consequence = if is_for_stranger {
        "offers-withdrawal-unsent"
    } else {
        "offers-withdraw-how"
    };
    let no = secondary_button_to(offer_path(&offer.offer), "page-not-now");
    let buttons = decision(consequence, no, main_button("label-withdraw"));

    context.sheet("label-withdraw").show(html! {
        (headline(msg!("offers-withdraw-title", name = &offer.name)))
        (context.form(offer_path(&offer.offer).literal_segment("withdraw"), buttons))
    })
}

async fn withdraw(context: PageContext, id: String) -> PageResult {
    context.call(WithdrawOffer::new(&id)).await?;
    Ok(context.redirect_with_success(offer_path(&id), "offers-withdrawn-said"))
}
