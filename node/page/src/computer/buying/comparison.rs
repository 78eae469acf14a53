//! The screen of one wish: its offers side by side, the ways to get more, and how far a choice has
//! come.

use std::collections::HashSet;

use allod_api::{
    CompareOffers, ComparedJson, ComparisonJson, RelayUseJson, SetFields, SetItemJson, WishJson,
    YEARLY_KWH,
};
use allod_messages::buying;
use itertools::Itertools;
use maud::{Markup, Render, html};

use super::{
    monthly_chart,
    offer_card::offer_card,
    parts::{
        card_id, chosen_seller, failed_choice, join_relays, join_sentences, load_offers,
        relay_problems, render_recipients, state_tag, still_listed_message, wish_path,
    },
    sources, switching, usage, visits,
};
use crate::framework::{
    FormData, PageContext, PageResult, Tab, bdi, company_path, help::Topic, parts::*,
};

/// Offers on one screen. They fill four lines of three.
const OFFERS_PER_PAGE: usize = 12;

pub async fn show(context: PageContext, id: String) -> PageResult {
    render_screen(context, id, None).await
}

/// Saves the yearly kWh, or shows the offers again with what was typed.
pub async fn save_yearly_kwh(mut context: PageContext, id: String, sent: FormData) -> PageResult {
    let Some(kwh) = usage::parse_kwh(sent.value("kwh")) else {
        context.flash = Some(failure_text("wishes-page-yearly-wrong"));
        return render_screen(context, id, Some(sent.value("kwh"))).await;
    };

    let item = SetItemJson::new(YEARLY_KWH, kwh.to_string());
    context.call(SetFields::new(vec![item])).await?;
    Ok(context.redirect_with_success(wish_path(&id), "page-saved"))
}

/// `wrong_kwh` is a yearly usage that was typed and could not be read.
async fn render_screen(context: PageContext, id: String, wrong_kwh: Option<&str>) -> PageResult {
    let mut comparison = load_offers(&context, &id).await?;
    // A market sees each visit, so it is not asked when the screen refreshes itself or turns a
    // page.
    let asks_relays = !context.is_refresh()
        && context.current_uri.query().is_none()
        && !comparison.relays.is_empty();
    if asks_relays {
        comparison = context.call(CompareOffers::new(&id)).await?;
    }

    let last_asked = visits::note(&context.page, &comparison, asks_relays);
    arrange(&mut comparison);
    let ComparisonJson { items, wish, .. } = &comparison;
    let shown = context.current_page(items);
    let shown = &shown[..shown.len().min(OFFERS_PER_PAGE)];
    let cheapest = cheapest_offer(items);

    let usage = usage::load_forms(&context, &comparison, wrong_kwh).await?;
    let companies_to_follow = sources::load_follow_form(&context, wish).await?;
    let next_steps = switching::load_card(&context, &comparison).await?;
    let details = details_card(&comparison, shown, &last_asked, usage.corrections);

    context.screen(Tab::Contracts, &wish.text).show(html! {
        (back_link("/buy", "page-place-buy"))
        (render_header(wish))
        (render_notice(&context, wish))
        (next_steps)
        (usage.questions)
        @if shown.is_empty() {
            (card(empty_state(Icon::Offer, "wishes-page-no-offers", Markup::default())))
        } @else {
            div.columns.compared {
                @for offer in shown { (offer_card(&context, wish, shown, offer, cheapest == Some(&offer.offer))) }
            }
        }
        (context.pager_with_size(items.len(), OFFERS_PER_PAGE))
        (monthly_chart::render(&context, &comparison, shown).unwrap_or_default())
        @if wish.is_open() {
            (even_sides(more_offers_card(&comparison).part(companies_to_follow).render(), details.render()))
        } @else {
            (details)
        }
    })
}

/// Puts the user's choice first and what can't be chosen last, and keeps the best of the offers
/// that say the same.
fn arrange(ComparisonJson { items, wish, .. }: &mut ComparisonJson) {
    items.sort_by_cached_key(|offer| {
        (
            !wish.has_chosen(offer),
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

fn render_header(wish: &WishJson) -> PageHeader {
    let summary = html! {
        @if let Some(choice) = wish.chosen() {
            (say_about("wishes-page-chosen", chosen_seller(choice)))
        } @else {
            (buying::category(lang(), wish.category.as_str()))
            @if wish.is_open() { ", " (locale().until(wish.until.known())) }
        }
        " " (state_tag(wish))
    };
    let mut header = PageHeader::new(bdi(&wish.text)).line(summary);

    if let Some(choice) = wish.chosen()
        && choice.grant.is_some()
        && let Some(peer) = &choice.peer
    {
        header = header.action(secondary_button_to(
            company_path(peer),
            "wishes-page-see-lent",
        ));
    }
    if wish.is_open() || wish.is_waiting() {
        let close_path = wish_path(&wish.intent).literal_segment("close");
        header = header.action(secondary_button_to(close_path, "wishes-page-close"));
    }
    header
}

/// Says what the wish or its choice waits for, or why the choice failed. It is empty if all is
/// well.
fn render_notice(context: &PageContext, wish: &WishJson) -> Markup {
    let mut sentences = Vec::new();
    if let Some(choice) = &wish.choice
        && (choice.because.is_some() || wish.is_waiting() || failed_choice(wish).is_some())
    {
        sentences.extend(buying::choice_messages(choice));
    }
    if wish.is_open() && wish.relays.is_empty() && !wish.waits_for.is_empty() {
        sentences.push("wishes-queued".into());
    }
    sentences.extend(relay_problems(&wish.waits_for));
    sentences.extend(still_listed_message(wish));

    if sentences.is_empty() {
        return Markup::default();
    }

    let text = join_sentences(&sentences);
    if failed_choice(wish).is_some() {
        return Notice::warning(text).render();
    }

    let cancel_path = wish_path(&wish.intent).literal_segment("cancel");
    let cancel_form = html! {
        @if wish.is_waiting() {
            form.actions data-wait method="post" action=(context.form_action(cancel_path)) {
                (link_to(wish_path(&wish.intent), "page-look-again"))
                button.quiet { (say("wishes-page-cancel")) }
            }
        }
    };
    Notice::new(Icon::Clock, text).action(cancel_form).render()
}

/// Who has the wish, which markets were asked, and what the prices are based on.
fn details_card(
    comparison: &ComparisonJson,
    shown: &[ComparedJson],
    last_asked: &[RelayUseJson],
    usage_corrections: Markup,
) -> Card {
    let ComparisonJson {
        wish,
        relays,
        blocked,
        ..
    } = comparison;
    let recipients = render_recipients(wish);
    let asked = Vec::from_iter(relays.iter().filter(|usage| usage.peer.is_none()));
    let problems = relay_problems(if relays.is_empty() { &[] } else { last_asked });
    let estimates = buying::estimate_reasons(shown);

    let listed = facts(html! {
        @if wish.is_open() {
            (fact("wishes-column-sent", if recipients.0.is_empty() { say("wishes-page-nobody") } else { recipients }))
        }
        @if !asked.is_empty() {
            @let hosts = join_relays(asked.iter().map(|usage| &usage.relay));
            (fact("page-relays-title", with_hint(hosts, "wishes-page-reads")))
        }
        (usage::readings_fact(comparison))
    });

    Card::new("label-details")
        .link(Topic::Quotes.path(), "page-help")
        .part(listed)
        .padded(html! {
            @if !problems.is_empty() { (footnote(join_sentences(&problems))) }
            @if *blocked > 0 { (footnote(link_to("/buy/sources", msg!("wishes-left-out", count = *blocked)))) }
        })
        .part(usage_corrections)
        .part(html! {
            @if !estimates.is_empty() { (fold("wishes-page-estimates", footnote(join_sentences(&estimates)))) }
        })
}

fn more_offers_card(ComparisonJson { items, wish, .. }: &ComparisonJson) -> Card {
    let path = |action| wish_path(&wish.intent).literal_segment(action);
    let mut ways = Vec::new();

    if items.iter().all(|offer| !offer.current) {
        let link = link_to(
            path("tariff").with_param("current", "yes"),
            "wishes-page-way-current",
        );
        ways.push(Row::new(link).badge(icon_badge(Tone::Plain, Icon::Bill)));
    }
    let link = link_to(path("tariff"), "wishes-page-type-title");
    ways.push(Row::new(link).badge(icon_badge(Tone::Plain, Icon::Plus)));

    let link = link_to(path("tell"), "wishes-page-ask-title");
    let badge = icon_badge(Tone::Plain, Icon::Mail);
    ways.push(Row::new(link).badge(badge).line("wishes-page-in-your-name"));

    if wish.relays.is_empty() && wish.waits_for.is_empty() {
        let link = link_to(
            path("tell").with_param("public", "yes"),
            "wishes-page-publish-title",
        );
        let badge = icon_badge(Tone::Plain, Icon::Shop);
        ways.push(Row::new(link).badge(badge).line("wishes-page-without-name"));
    }
    Card::new("wishes-page-ways").part(rows(ways))
}
