//! The screen of one quote request: its offers side by side, the ways to get more, and how far a
//! choice has come.

use std::collections::HashSet;

use allod_api::{
    CompareOffers, ComparedJson, ComparisonJson, QuoteRequestJson, RelayUseJson, SetFields,
    SetItemJson, Url, YEARLY_KWH,
};
use allod_messages::HtmlExt;
use allod_page::{
    computer::links::CONTRACTS_TAB,
    framework::{FormData, PageContext, PageResult, bdi, company_path, help::Topic, parts::*},
};
use itertools::Itertools;
use maud::{Html, ToHtml, html};

use super::{
    monthly_chart,
    offer_card::offer_card,
    parts::{
        action_path, card_id, chosen_seller, failed_choice, join_relays, join_sentences,
        load_offers, quote_request_path, relay_problems, render_recipients, state_tag,
        still_listed_message,
    },
    sources, switching, usage, visits,
};
use crate::{screens::category_name, wording::buying};

/// Offers on one screen. They fill four lines of three.
const OFFERS_PER_PAGE: usize = 12;

pub async fn show(context: PageContext, id: String) -> PageResult {
    render_screen(context, id, None).await
}

/// Saves the yearly kWh, or shows the offers again with what was typed.
pub async fn save_yearly_kwh(mut context: PageContext, id: String, sent: FormData) -> PageResult {
    let Some(kwh) = usage::parse_kwh(sent.value("kwh")) else {
        context.flash = Some(failure_text("quote-requests-page-yearly-wrong"));
        return render_screen(context, id, Some(sent.value("kwh"))).await;
    };

    let item = SetItemJson::new(YEARLY_KWH, kwh.to_string());
    context.call(SetFields::new(vec![item])).await?;
    Ok(context.redirect_with_success(quote_request_path(&id), "page-saved"))
}

/// `wrong_kwh` is a yearly usage that was typed and could not be read.
async fn render_screen(context: PageContext, id: String, wrong_kwh: Option<&str>) -> PageResult {
    let mut comparison = load_offers(&context, &id).await?;
    // A relay sees each visit, so it is not asked when the screen refreshes itself or turns a page.
    let asks_relays = !context.is_refresh()
        && context.current_uri.query().is_none()
        && !comparison.relays.is_empty();
    if asks_relays {
        comparison = context.call(CompareOffers::new(&id)).await?;
    }

    let last_asked = visits::note(&context.page, &comparison, asks_relays);
    arrange(&mut comparison);
    let ComparisonJson {
        items,
        quote_request,
        ..
    } = &comparison;
    let shown = context.current_page(items);
    let shown = &shown[..shown.len().min(OFFERS_PER_PAGE)];
    let cheapest = cheapest_offer(items);

    let usage = usage::load_forms(&context, &comparison, wrong_kwh).await?;
    let companies_to_follow = sources::load_follow_form(&context, quote_request).await?;
    let next_steps = switching::load_card(&context, &comparison).await?;
    let can_publish = context.has_relay_or_company().await?;
    let details = details_card(&comparison, shown, &last_asked, usage.corrections);

    context.screen(CONTRACTS_TAB, &quote_request.text).show(html! {
        (back_link("/buy", "page-place-buy"))
        (render_header(quote_request))
        (render_notice(&context, quote_request))
        (next_steps)
        (usage.questions)
        @if shown.is_empty() {
            (card(empty_state(Icon::Offer, "quote-requests-page-no-offers", Html::default())))
        } @else {
            div.columns.compared {
                @for offer in shown {
                    (offer_card(&context, quote_request, shown, offer, cheapest == Some(&offer.offer)))
                }
            }
        }
        (context.pager_with_size(items.len(), OFFERS_PER_PAGE))
        (monthly_chart::render(&context, &comparison, shown).unwrap_or_default())
        @if quote_request.is_open() {
            (even_sides(
                more_offers_card(&comparison, can_publish).part(companies_to_follow).to_html(),
                details.to_html(),
            ))
        } @else {
            (details)
        }
    })
}

/// Puts the user's choice first and what can't be chosen last, and keeps the best of the offers
/// that say the same.
fn arrange(
    ComparisonJson {
        items,
        quote_request,
        ..
    }: &mut ComparisonJson,
) {
    items.sort_by_cached_key(|offer| {
        (
            !quote_request.has_chosen(offer),
            !offer.eligible,
            offer.is_against_terms(),
            offer.omits_kwh,
        )
    });
    let mut shown = HashSet::new();
    items.retain(|offer| shown.insert(card_id(offer)));
}

fn is_comparable(offer: &ComparedJson) -> bool {
    offer.eligible
        && offer.price.is_some()
        && !offer.other_currency
        && !offer.omits_kwh
        && !offer.is_against_terms()
}

/// The offer that is cheaper than all others which the user could have, if there are others.
fn cheapest_offer(items: &[ComparedJson]) -> Option<&String> {
    let comparable = items.iter().filter(|offer| is_comparable(offer));
    let (first, second) = comparable
        .sorted_by_key(|offer| Some(offer.price.as_ref()?.number))
        .next_tuple()?;
    (first.price != second.price).then_some(&first.offer)
}

fn render_header(quote_request: &QuoteRequestJson) -> PageHeader {
    let summary = html! {
        @if let Some(choice) = quote_request.chosen() {
            (say_about("quote-requests-page-chosen", chosen_seller(choice)))
        } @else {
            (category_name(quote_request.category.as_str()))
            @if quote_request.is_open() { ", " (locale().until(quote_request.until.known())) }
        }
        " " (state_tag(quote_request))
    };
    let mut header = PageHeader::new(bdi(&quote_request.text)).line(summary);

    if let Some(choice) = quote_request.chosen()
        && choice.grant.is_some()
        && let Some(peer) = &choice.peer
    {
        header = header.action(secondary_button_to(
            company_path(peer),
            "quote-requests-page-see-lent",
        ));
    }
    if quote_request.is_open() || quote_request.is_waiting() {
        let close_path = action_path(quote_request, "close");
        header = header.action(secondary_button_to(close_path, "quote-requests-page-close"));
    }
    header
}

/// Says what the quote request or its choice waits for, or why the choice failed. It is empty if
/// all is well.
fn render_notice(context: &PageContext, quote_request: &QuoteRequestJson) -> Html {
    let mut sentences = Vec::new();
    if let Some(choice) = &quote_request.choice
        && (choice.because.is_some()
            || quote_request.is_waiting()
            || failed_choice(quote_request).is_some())
    {
        sentences.extend(buying::choice_messages(choice));
    }
    if quote_request.is_open()
        && quote_request.relays.is_empty()
        && !quote_request.waits_for.is_empty()
    {
        sentences.push("quote-requests-queued".into());
    }
    sentences.extend(relay_problems(&quote_request.waits_for));
    sentences.extend(still_listed_message(quote_request));

    if sentences.is_empty() {
        return Html::default();
    }

    let text = join_sentences(&sentences);
    if failed_choice(quote_request).is_some() {
        return Notice::warning(text).to_html();
    }

    let cancel_path = action_path(quote_request, "cancel");
    let cancel_form = html! {
        @if quote_request.is_waiting() {
            form.actions data-wait method="post" action=(context.form_action(cancel_path)) {
                (link_to(quote_request_path(&quote_request.quote_request), "page-look-again"))
                button.quiet { (say("quote-requests-page-cancel")) }
            }
        }
    };
    Notice::new(Icon::Clock, text).action(cancel_form).to_html()
}

/// Who has the quote request, which relays were asked, and what the prices are based on.
fn details_card(
    comparison: &ComparisonJson,
    shown: &[ComparedJson],
    last_asked: &[RelayUseJson],
    usage_corrections: Html,
) -> Card {
    let ComparisonJson {
        quote_request,
        relays,
        blocked,
        ..
    } = comparison;
    let recipients = render_recipients(quote_request);
    let asked = Vec::from_iter(relays.iter().filter(|usage| usage.peer.is_none()));
    let problems = relay_problems(if relays.is_empty() { &[] } else { last_asked });
    let estimates = buying::estimate_reasons(shown);

    let listed = facts(html! {
        @if quote_request.is_open() {
            (fact(
                "quote-requests-column-sent",
                if recipients.is_empty() { say("quote-requests-page-nobody") } else { recipients },
            ))
        }
        @if !asked.is_empty() {
            @let hosts = join_relays(asked.iter().map(|usage| &usage.relay));
            (fact("page-relays-title", with_hint(hosts, "quote-requests-page-reads")))
        }
        (usage::readings_fact(comparison))
    });

    Card::new("label-details")
        .link(Topic::Quotes.path(), "page-help")
        .part(listed)
        .padded(html! {
            @if !problems.is_empty() { (footnote(join_sentences(&problems))) }
            @if *blocked > 0 { (footnote(link_to("/buy/sources", msg!("quote-requests-left-out", count = *blocked)))) }
        })
        .part(usage_corrections)
        .part(html! {
            @if !estimates.is_empty() { (fold("quote-requests-page-estimates", footnote(join_sentences(&estimates)))) }
        })
}

fn more_offers_card(
    ComparisonJson {
        items,
        quote_request,
        ..
    }: &ComparisonJson,
    can_publish: bool,
) -> Card {
    let path = |action| action_path(quote_request, action);
    let way = |url: Url, title: &'static str, icon: Icon| {
        Row::new(link_to(url, title)).badge(icon_badge(Tone::Plain, icon))
    };

    let mut ways = Vec::new();
    if items.iter().all(|offer| !offer.current) {
        let url = path("tariff").with_param("current", "yes");
        ways.push(way(url, "quote-requests-page-way-current", Icon::Bill));
    }
    ways.push(way(
        path("tariff"),
        "quote-requests-page-type-title",
        Icon::Plus,
    ));

    let ask = way(path("tell"), "quote-requests-page-ask-title", Icon::Mail);
    ways.push(ask.line("quote-requests-page-in-your-name"));

    if can_publish && quote_request.relays.is_empty() && quote_request.waits_for.is_empty() {
        let url = path("tell").with_param("public", "yes");
        let publish = way(url, "quote-requests-page-publish-title", Icon::Shop);
        ways.push(publish.line("quote-requests-page-without-name"));
    }

    Card::new("quote-requests-page-ways").part(rows(ways))
}
