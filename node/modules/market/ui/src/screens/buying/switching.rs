//! The steps after a choice: the new company confirms, and then the old contract is ended.

use allod_api::{
    ChoiceJson, ComparisonJson, ContractJson, NoteSwitch, OldContractJson, QuoteRequestJson,
    ShowInsights, SwitchStage, Text, Url, Word, addressee_id,
};
use allod_household_wording::insights::figures::full_name;
use allod_messages::{plain, rights};
use allod_page::{
    computer::{amounts::money, links::payee_link},
    framework::{FormData, PageContext, PageError, PageResult, Select, bdi, parts::*},
    rights::new_request::request_path,
};
use allod_protocol::model::relay::Category;
use allod_text::names::key;
use itertools::{Itertools, chain};
use maud::{Html, ToHtml, html};

use super::parts::{action_path, chosen_seller, quote_request_path};
use crate::wording::buying;

/// The steps on a quote request's screen. There are none until a choice has gone through.
pub async fn load_card(
    context: &PageContext,
    comparison: &ComparisonJson,
) -> Result<Html, PageError> {
    let quote_request = &comparison.quote_request;
    if quote_request.is_waiting() {
        return Ok(Html::default());
    }
    let Some((choice, switch)) = quote_request.chosen().zip(quote_request.switch.as_ref()) else {
        return Ok(Html::default());
    };

    let steps = Steps {
        context,
        quote_request,
        choice,
        stage: switch.stage.known().unwrap_or(SwitchStage::Done),
        old: switch.replaces.as_ref(),
    };
    let mut card = Card::new("quote-requests-switch-title")
        .id("next")
        .part(rows(steps.rows()));
    if steps.stage != SwitchStage::Dropped {
        // Only a contract that its payments show can be replaced, and none replaces itself.
        let mut contracts = context.call(ShowInsights::new()).await?.contracts;
        contracts.retain(|contract| {
            contract.paid.is_some()
                && contract.chosen_for.as_ref() != Some(&quote_request.quote_request)
        });
        card = card.part(render_correction(
            context, comparison, &contracts, steps.old,
        ));
    }
    Ok(card.to_html())
}

/// A switch to the chosen offer, and how far it has come.
struct Steps<'s> {
    context: &'s PageContext,
    quote_request: &'s QuoteRequestJson,
    choice: &'s ChoiceJson,
    stage: SwitchStage,
    old: Option<&'s OldContractJson>,
}

impl Steps<'_> {
    fn rows(&self) -> Vec<Row> {
        let row = match self.stage {
            SwitchStage::Dropped => {
                Row::new("quote-requests-switch-dropped").action(self.undo_button())
            }
            SwitchStage::Done => self.done_row(),
            SwitchStage::Chosen | SwitchStage::Confirmed => {
                let ending = self.old.map(|old| self.old_contract_row(old));
                return chain([self.confirmation_row()], ending).collect();
            }
        };
        vec![row]
    }

    fn done_row(&self) -> Row {
        let row = Row::new("quote-requests-switch-done")
            .badge(icon_badge(Tone::Good, Icon::Check))
            .line(self.old.map(describe_old_contract).unwrap_or_default());
        row.action(
            self.old
                .and_then(cancellation_link)
                .unwrap_or_else(|| self.undo_button()),
        )
    }

    fn confirmation_row(&self) -> Row {
        let seller = chosen_seller(self.choice);
        if self.stage == SwitchStage::Confirmed {
            return Row::new(say_about("quote-requests-switch-confirmed", seller))
                .badge(icon_badge(Tone::Good, Icon::Check))
                .action(self.undo_button());
        }

        let give_up = self.stage_form(
            SwitchStage::Dropped,
            main_button("quote-requests-switch-drop"),
        );
        Row::new(say_about("quote-requests-switch-confirm", seller))
            .badge(icon_badge(Tone::Ask, Icon::Clock))
            .line(say_about(buying::next_step_id(self.choice), seller))
            .action(self.stage_button(SwitchStage::Confirmed, "quote-requests-switch-is-confirmed"))
            .menu(Menu::new(bdi(seller)).item(give_up))
    }

    fn old_contract_row(&self, old: &OldContractJson) -> Row {
        let mut row = Row::new("quote-requests-switch-end-old")
            .badge(icon_badge(Tone::Plain, Icon::Contract))
            .line(describe_old_contract(old));
        if let Some(link) = cancellation_link(old) {
            return row.action(link);
        }

        if self.stage == SwitchStage::Confirmed {
            row = row.action(self.stage_button(SwitchStage::Done, "quote-requests-switch-is-done"));
        } else {
            row = row.line(bold("quote-requests-switch-wait"));
        }
        row.line(self.who_ends_it_id(old))
            .menu(Menu::new(bdi(&old.company)).link(
                cancellation_letter_path(old),
                "quote-requests-switch-cancel",
            ))
    }

    /// The message that says who usually ends the old contract.
    fn who_ends_it_id(&self, old: &OldContractJson) -> &'static str {
        match self.quote_request.category.known() {
            _ if key(chosen_seller(self.choice)) == key(&old.company) => {
                "quote-requests-switch-ends-same"
            }
            Some(Category::Energy) => "quote-requests-switch-ends-energy",
            Some(Category::Phone) => "quote-requests-switch-ends-phone",
            Some(Category::Insurance) => "quote-requests-switch-ends-insurance",
            _ => "quote-requests-switch-ends-other",
        }
    }

    fn undo_button(&self) -> Html {
        self.stage_button(SwitchStage::Chosen, "quote-requests-switch-undo")
    }

    fn stage_button(&self, stage: SwitchStage, text: &'static str) -> Html {
        self.stage_form(stage, html! { button.quiet { (say(text)) } })
    }

    fn stage_form(&self, stage: SwitchStage, button: Html) -> Html {
        let action = action_path(self.quote_request, "switch");
        self.context.post_form(
            action,
            html! { (hidden_field("stage", stage.as_str())) (button) },
        )
    }
}

fn cancellation_letter_path(old: &OldContractJson) -> Url {
    // A peer may have taken the payee's name, so the payee is named by its id.
    let who = if old.record.is_some() {
        addressee_id("", &old.company)
    } else {
        old.company.clone()
    };
    request_path(&who, "cancel").with_optional_param("price", old.price.as_deref())
}

/// The link to the cancellation, if the user has written one.
fn cancellation_link(old: &OldContractJson) -> Option<Html> {
    let request = old.cancellation.as_ref()?;
    Some(row_link(
        rights::path(request),
        "quote-requests-switch-cancellation",
        bdi(&old.company),
    ))
}

fn describe_old_contract(old: &OldContractJson) -> Html {
    let contract = html! {
        @if let Some(price) = &old.price {
            (payee_link(&old.company)) " (" (money(price, old.currency.as_text())) ")"
        } @else {
            (bdi(&old.company))
        }
    };
    let is_guess = old.guessed && old.cancellation.is_none();
    say(msg!(
        if is_guess {
            "quote-requests-switch-old-guessed"
        } else {
            "quote-requests-switch-old"
        },
        contract
    ))
}

/// The form that says which contract is replaced. It is empty if there is none to pick.
fn render_correction(
    context: &PageContext,
    ComparisonJson {
        items,
        quote_request,
        ..
    }: &ComparisonJson,
    contracts: &[ContractJson],
    old: Option<&OldContractJson>,
) -> Html {
    let selected = old.map_or(OldContractJson::NONE, |old| {
        old.record.as_deref().unwrap_or(OldContractJson::CURRENT)
    });
    let is_paid = |name: &str| {
        selected != OldContractJson::CURRENT
            && contracts
                .iter()
                .any(|contract| key(&contract.group) == key(name))
    };
    let current = items
        .iter()
        .find(|offer| offer.current && !is_paid(&offer.from));
    if current.is_none() && contracts.is_empty() {
        return Html::default();
    }

    let paid = contracts.iter().sorted_by_key(|contract| {
        (
            contract.category != quote_request.category.as_str(),
            &contract.group,
        )
    });
    let describe = |contract: &ContractJson| {
        html! { (full_name(&locale(), contract)) ", " (money(&contract.value, &contract.unit)) }
    };
    let select = Select::new("replaces", "quote-requests-switch-which")
        .option(OldContractJson::NONE, "quote-requests-switch-none")
        .options(current.map(|offer| (OldContractJson::CURRENT, plain(&offer.from).to_html())))
        .options(paid.map(|contract| (&contract.record, describe(contract))))
        .selected(selected);

    let action = action_path(quote_request, "switch");
    context.folded_form(
        "quote-requests-switch-pick",
        action,
        "page-save",
        select.to_html(),
    )
}

pub async fn save(context: PageContext, id: String, sent: FormData) -> PageResult {
    let request = NoteSwitch::new(&id)
        .stage(sent.non_empty("stage").map(Word::parse))
        .replaces(sent.non_empty("replaces"));
    context
        .call_or_redirect(request, quote_request_path(&id))
        .await?;
    Ok(context.redirect_with_success(quote_request_path(&id), "page-saved"))
}
