//! The steps after a choice: the new company confirms, and then the old contract is ended.

use allod_api::{
    ChoiceJson, ComparisonJson, ContractJson, NoteSwitch, OldContractJson, ShowInsights,
    SwitchStage, Text, WishJson, Word, addressee_id,
};
use allod_formats::payee::key;
use allod_messages::{buying, insights::figures::full_name, plain, rights};
use allod_protocol::model::market::Category;
use itertools::Itertools;
use itertools::chain;
use maud::{Markup, html};

use super::parts::{chosen_seller, path};
use crate::{
    computer::{insights::amounts::money, offer_form::select, tabs::payee_link},
    framework::{FormData, PageContext, PageError, PageResult, bdi, parts::*},
    rights::new_request::request_path,
};

/// The steps on a wish's screen. There are none until a choice has gone through.
pub async fn section(
    context: &PageContext,
    comparison: &ComparisonJson,
) -> Result<Markup, PageError> {
    let wish = &comparison.wish;
    if wish.is_waiting() {
        return Ok(Markup::default());
    }
    let Some((choice, switch)) = wish.chosen().zip(wish.switch.as_ref()) else {
        return Ok(Markup::default());
    };

    let contracts = context.call(ShowInsights::new()).await?.contracts;
    let stage = switch.stage.known().unwrap_or(SwitchStage::Done);
    let old = switch.replaces.as_ref();
    let peer = chosen_seller(choice);
    let is_cancelled = old.is_some_and(|old| old.cancellation.is_some());
    let buttons =
        |content| context.actions_form(path(&wish.intent).literal_segment("switch"), content);
    let button = |to: SwitchStage, id: &str| value_button("stage", to.as_str(), say(id));
    let undo = html! { button.plain name="stage" value=(SwitchStage::Chosen.as_str()) { (say("wishes-switch-undo")) } };
    let which = html! { (old_contract(old)) (correction(context, comparison, &contracts, old)) };

    Ok(html! {
        section.part #next {
            @match stage {
                SwitchStage::Dropped => { (subheading("wishes-switch-dropped")) (buttons(undo)) },
                SwitchStage::Done => {
                    (subheading("wishes-switch-done"))
                    (which)
                    @if !is_cancelled { (buttons(undo)) }
                },
                SwitchStage::Chosen | SwitchStage::Confirmed => {
                    @let is_confirmed = stage == SwitchStage::Confirmed;
                    (subheading("wishes-switch-title"))
                    ol.way {
                        li.now[is_confirmed].ahead[!is_confirmed] {
                            div.tight {
                                @if is_confirmed {
                                    (bold_line(say_about("wishes-switch-confirmed", peer)))
                                    (buttons(undo))
                                } @else {
                                    (bold_line(say_about("wishes-switch-confirm", peer)))
                                    (paragraph(say_about(buying::next_step_id(choice), peer)))
                                    (buttons(html! {
                                        (button(SwitchStage::Confirmed, "wishes-switch-is-confirmed"))
                                        (button(SwitchStage::Dropped, "wishes-switch-drop"))
                                    }))
                                }
                            }
                        }
                        @if let Some(old) = old {
                            li.ahead {
                                div.tight {
                                    (bold_line("wishes-switch-end-old"))
                                    (which)
                                    @if !is_cancelled {
                                        p {
                                            @if !is_confirmed { (say("wishes-switch-wait")) " " }
                                            (say(how_it_ends(wish, choice, old)))
                                        }
                                        (buttons(html! {
                                            @if is_confirmed { (button(SwitchStage::Done, "wishes-switch-is-done")) }
                                            (cancel(old, is_confirmed))
                                        }))
                                    }
                                }
                            }
                        }
                    }
                    @if old.is_none() { (which) }
                },
            }
        }
    })
}

/// The message that says who usually ends the old contract.
pub fn how_it_ends(wish: &WishJson, choice: &ChoiceJson, old: &OldContractJson) -> &'static str {
    match wish.category.known() {
        _ if key(chosen_seller(choice)) == key(&old.company) => "wishes-switch-ends-same",
        Some(Category::Energy) => "wishes-switch-ends-energy",
        Some(Category::Phone) => "wishes-switch-ends-phone",
        Some(Category::Insurance) => "wishes-switch-ends-insurance",
        _ => "wishes-switch-ends-other",
    }
}

/// Leads to the cancellation letter. It becomes a button only once the new contract is confirmed.
fn cancel(old: &OldContractJson, is_confirmed: bool) -> Markup {
    // A peer may have taken the payee's name, so the payee is named by its id.
    let who = if old.record.is_some() {
        addressee_id("", &old.company)
    } else {
        old.company.clone()
    };
    let letter = request_path(&who, "cancel").with_optional_param("price", old.price.as_deref());
    let text = "wishes-switch-cancel";
    if is_confirmed {
        secondary_button_to(letter, text)
    } else {
        link_to(letter, text)
    }
}

fn old_contract(old: Option<&OldContractJson>) -> Markup {
    let Some(old) = old else {
        return Markup::default();
    };

    let contract = html! {
        @if let Some(price) = &old.price {
            (payee_link(&old.company)) " (" (money(price, old.currency.as_text())) ")"
        } @else {
            (bdi(&old.company))
        }
    };
    let is_guess = old.guessed && old.cancellation.is_none();
    html! {
        p { (msg!(if is_guess { "wishes-switch-old-guessed" } else { "wishes-switch-old" }, contract)) }
        @if let Some(request) = &old.cancellation { (link_line(rights::path(request), "wishes-switch-cancellation")) }
    }
}

/// The form that says which contract is replaced. It is empty if there is none to pick.
fn correction(
    context: &PageContext,
    ComparisonJson { items, wish, .. }: &ComparisonJson,
    contracts: &[ContractJson],
    old: Option<&OldContractJson>,
) -> Markup {
    let now = old.map_or(OldContractJson::NONE, |old| {
        old.record.as_deref().unwrap_or(OldContractJson::CURRENT)
    });
    let is_paid = |name: &str| {
        now != OldContractJson::CURRENT && contracts.iter().any(|one| key(&one.group) == key(name))
    };
    let current = items
        .iter()
        .find(|offer| offer.current && !is_paid(&offer.from));
    let paid = contracts
        .iter()
        .sorted_by_key(|one| (one.category != wish.category.as_str(), &one.group));

    let named = |one: &ContractJson| {
        format!(
            "{}, {}",
            full_name(&locale(), one),
            money(&one.value, &one.unit)
        )
    };
    let options = Vec::from_iter(chain!(
        [(OldContractJson::NONE, say_text("wishes-switch-none"))],
        current.map(|offer| (OldContractJson::CURRENT, plain(&offer.from))),
        paid.map(|one| (one.record.as_str(), named(one))),
    ));

    let form = context.unfolded_form(
        path(&wish.intent).literal_segment("switch"),
        html! {
            (select(&FormData::from_pairs(&[("replaces", now)]), "replaces", say("wishes-switch-which"), &options, false))
            (secondary_submit("page-save"))
        },
    );
    let summary = if old.is_some() {
        "wishes-switch-correct"
    } else {
        "wishes-switch-pick"
    };
    html! { @if options.len() > 1 { details { (summary_line(summary)) (form) } } }
}

pub async fn note(context: PageContext, id: String, sent: FormData) -> PageResult {
    let request = NoteSwitch::new(&id)
        .stage(sent.non_empty("stage").map(Word::parse))
        .replaces(sent.non_empty("replaces"));
    context.call_or_redirect(request, path(&id)).await?;
    Ok(context.redirect_with_success(path(&id), "page-saved"))
}
