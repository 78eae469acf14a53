//! Tracks the switch that follows a choice: which contract the chosen offer replaces, and how far
//! the user has come.
//!
//! The engine stores a choice of which a seller is notified. The choice of a typed offer is stored
//! here, since it only closes the quote request. The row holds ids and no names, so nothing remains
//! in it of a company or a payment that is removed.

use std::collections::BTreeMap;

use allod_api::{
    ChoiceJson, ChoiceState, Day, NoteSwitch, OldContractJson, SwitchJson, SwitchStage,
    addressee_id,
};
use allod_finance::{Books, contracts::Contract};
use allod_handlers::server::{
    Api, Reply, bad_parameter,
    rows::{SingletonRow, short_digest},
};
use allod_household::{
    collected_statements::believed_books,
    companies::lookup,
    insights::contracts::offers::{ChosenOffer, FIRST_PAYMENT_DAYS},
    letters::cancellations::Cancellation,
};
use allod_household_wording::insights::decimal_text;
use allod_protocol::{
    exchanges::quote_requests::{
        self, DealState, ListQuoteRequestOffers, OfferView, Origin, QuoteRequestState,
        QuoteRequestView, ShowQuoteRequest,
    },
    model::{
        codec::Coded,
        refusal::Refusal,
        relay::{Category, OfferId, QuoteRequestId},
    },
    step::{command, table::Key, task::Task},
    wire::offer::Price,
};
use allod_text::rhythm::Rhythm;
use rust_decimal::Decimal;
use serde::{Deserialize, Serialize};

use super::{can_choose, ranking::Ranker, sellers::seller_label};

/// In these categories an offer usually replaces a contract. In the others it is more often a
/// purchase.
const CONTRACT_CATEGORIES: [Category; 4] = [
    Category::Energy,
    Category::Phone,
    Category::Insurance,
    Category::Bank,
];
/// The stored switches, at most one for each quote request that the engine has.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Switches(BTreeMap<QuoteRequestId, Switch>);

impl Coded for Switches {}

impl SingletonRow for Switches {
    const NAME: &'static str = "quote_requests.switches";
}

/// The change from an old contract to the offer that was chosen for a quote request.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
struct Switch {
    /// The chosen offer, if it was typed in.
    typed: Option<OfferId>,
    /// The contract that the offer replaces.
    old: Option<ReplacedContract>,
    /// Whether Allod guessed `old`, and the user has not set it.
    is_guessed: bool,
    /// The name of the stage that the user last set. It is empty until they set one.
    stage: String,
}

/// Identifies the contract that a chosen offer replaces.
#[derive(Clone, Copy, PartialEq, Serialize, Deserialize)]
enum ReplacedContract {
    /// The contract with the payment whose record id has this digest. That stays true when the
    /// contract's name or price changes.
    Paid(u64),
    /// The offer that was typed in as the current one.
    Current,
}

impl ReplacedContract {
    fn from_payment(record_id: &str) -> Self {
        Self::Paid(short_digest(record_id.as_bytes()))
    }

    fn find_in(self, books: &Books) -> Option<&Contract> {
        books.contracts.iter().find(|contract| {
            payment_ids_newest_first(books, contract).any(|id| Self::from_payment(id) == self)
        })
    }
}

impl Switch {
    fn stage(&self) -> SwitchStage {
        SwitchStage::parse(&self.stage).unwrap_or(SwitchStage::Chosen)
    }
}

impl Switches {
    /// Drops the switch to a typed offer that was removed.
    pub fn remove_for_typed_offer(&mut self, offer: OfferId) {
        self.0.retain(|_, switch| switch.typed != Some(offer));
    }

    /// Returns the switch of a quote request, or `None` if no offer is chosen for it.
    fn for_quote_request(&self, quote_request: &QuoteRequestView) -> Option<Switch> {
        let switch = self.0.get(&quote_request.id).cloned().unwrap_or_default();
        let is_chosen = switch.typed.is_some() || quote_request.state == QuoteRequestState::Chosen;
        is_chosen.then_some(switch)
    }

    /// Describes the choice for this quote request, if it is of a typed offer.
    pub async fn describe_typed_choice(
        &self,
        api: &Api,
        quote_request: &QuoteRequestView,
    ) -> Reply<Option<ChoiceJson>> {
        let Some(id) = self
            .for_quote_request(quote_request)
            .and_then(|switch| switch.typed)
        else {
            return Ok(None);
        };

        for view in api
            .output(ListQuoteRequestOffers(quote_request.id.into()))
            .await?
        {
            if view.id == id
                && let Origin::Typed { from, .. } = view.origin
            {
                return Ok(Some(ChoiceJson {
                    offer: id.to_full_string(),
                    state: ChoiceState::Noted.into(),
                    name: view.offer.name,
                    from,
                    peer: None,
                    grant: None,
                    because: None,
                }));
            }
        }
        Ok(None)
    }

    /// Describes the switch of a quote request, if it has one. It counts as done once the old
    /// contract is cancelled, whether or not the user has marked it so.
    pub async fn describe(
        &self,
        api: &Api,
        quote_request: &QuoteRequestView,
    ) -> Reply<Option<SwitchJson>> {
        let Some(switch) = self.for_quote_request(quote_request) else {
            return Ok(None);
        };

        let old = load_old_contract(api, quote_request, &switch).await?;
        let cancelled_on = old.as_ref().and_then(|old| old.cancelled_on);
        let is_done = match switch.stage() {
            SwitchStage::Confirmed => old.is_none() || cancelled_on.is_some(),
            // A user who cancelled before choosing still needs the new contract.
            SwitchStage::Chosen => match (quote_request.ended, cancelled_on) {
                (Some(chosen_at), Some(cancelled_on)) => {
                    Day::from_timestamp(chosen_at) <= cancelled_on
                }
                _ => false,
            },
            _ => false,
        };

        let stage = if is_done {
            SwitchStage::Done
        } else {
            switch.stage()
        };
        Ok(Some(SwitchJson {
            stage: stage.into(),
            replaces: old.map(|old| old.json),
        }))
    }
}

/// The record ids of a contract's payments.
fn payment_ids_newest_first<'b>(
    books: &'b Books,
    contract: &'b Contract,
) -> impl Iterator<Item = &'b str> {
    contract
        .payments
        .iter()
        .rev()
        .filter_map(|index| books.payments.get(*index))
        .map(|payment| &*payment.record)
}

/// The company whose offer the user typed in as their current contract.
struct CurrentCompany {
    name: String,
    ids: Vec<String>,
}

async fn find_current_company(
    api: &Api,
    quote_request: &QuoteRequestView,
) -> Reply<Option<CurrentCompany>> {
    for view in api
        .output(ListQuoteRequestOffers(quote_request.id.into()))
        .await?
    {
        if let Origin::Typed {
            from: name,
            is_current: true,
        } = view.origin
        {
            // A company that is not in the register has the id that its name gives it.
            let ids = match lookup::find_name_and_ids(api, &name).await {
                Ok((_, ids)) => ids,
                Err(_) => vec![addressee_id("", &name)],
            };
            return Ok(Some(CurrentCompany { name, ids }));
        }
    }
    Ok(None)
}

/// What is known about the contract that a switch replaces.
struct OldContract {
    json: OldContractJson,
    cancelled_on: Option<Day>,
}

/// Loads the contract that a switch replaces. There is none once its payments have stopped.
async fn load_old_contract(
    api: &Api,
    quote_request: &QuoteRequestView,
    switch: &Switch,
) -> Reply<Option<OldContract>> {
    let Some(replaced) = switch.old else {
        return Ok(None);
    };

    let books = believed_books(api).await?;
    let cancellations = Cancellation::load_all(api, &books).await?;
    let mut json = OldContractJson {
        guessed: switch.is_guessed,
        ..OldContractJson::default()
    };

    let cancellation = if replaced == ReplacedContract::Current {
        let Some(company) = find_current_company(api, quote_request).await? else {
            return Ok(None);
        };
        json.company = company.name;

        // An earlier cancellation was of another contract, since the user called this one current.
        let quote_request_added_on = Day::from_timestamp(quote_request.added);
        cancellations.iter().find(|cancellation| {
            cancellation.was_sent_to(&company.ids) && quote_request_added_on <= cancellation.sent_on
        })
    } else {
        let Some(contract) = replaced.find_in(&books) else {
            return Ok(None);
        };
        json.company.clone_from(&contract.name);
        json.record = payment_ids_newest_first(&books, contract)
            .next()
            .map(str::to_owned);
        json.price = Some(decimal_text(contract.price));
        json.currency = Some(contract.currency.clone());

        cancellations
            .iter()
            .find(|cancellation| cancellation.ends_contract(contract))
    };

    json.cancellation = cancellation.map(|cancellation| cancellation.request.clone());
    Ok(Some(OldContract {
        json,
        cancelled_on: cancellation.map(|cancellation| cancellation.sent_on),
    }))
}

/// Guesses the replaced contract among those with the current company, or else among those of the
/// quote request's category.
async fn guess_replaced_contract(
    api: &Api,
    quote_request: &QuoteRequestView,
) -> Reply<Option<ReplacedContract>> {
    let books = believed_books(api).await?;
    let current_company = find_current_company(api, quote_request).await?;

    let has_quote_request_category =
        |contract: &Contract| contract.category == quote_request.category.as_str();
    let candidates = books
        .contracts
        .iter()
        .filter(|contract| match &current_company {
            Some(company) => company.ids.contains(&addressee_id("", &contract.name)),
            None => {
                CONTRACT_CATEGORIES.contains(&quote_request.category)
                    && has_quote_request_category(contract)
            }
        });

    // The likeliest reasons to switch are a recent price rise, and then a high cost.
    let likeliest = candidates.max_by_key(|contract| {
        let price_rose_on = contract.price_rise.map(|(_, since)| since);
        (
            has_quote_request_category(contract),
            price_rose_on,
            contract.yearly_cost(),
        )
    });

    let last_payment =
        likeliest.and_then(|contract| payment_ids_newest_first(&books, contract).next());
    Ok(match last_payment {
        Some(id) => Some(ReplacedContract::from_payment(id)),
        None if current_company.is_some() => Some(ReplacedContract::Current),
        None => None,
    })
}

/// Stores a new switch for a choice that is being made. With a `typed_offer`, this is the choice
/// itself, and closes the quote request.
///
/// # Errors
/// [`Refusal::CaseIsOver`] if the quote request is closed, or an offer is already chosen.
pub async fn begin_switch(
    api: &Api,
    quote_request: &QuoteRequestView,
    typed_offer: Option<OfferId>,
) -> Reply<()> {
    let id = quote_request.id;
    let old = guess_replaced_contract(api, quote_request).await?;
    let switch = Switch {
        typed: typed_offer,
        old,
        is_guessed: matches!(old, Some(ReplacedContract::Paid(_))),
        stage: String::new(),
    };

    api.step(move |tx| {
        let all_quote_requests = quote_requests::ListQuoteRequests.run(tx)?;
        let is_over = all_quote_requests
            .iter()
            .any(|quote_request| quote_request.id == id && !can_choose(quote_request));
        if is_over {
            return Err(Refusal::CaseIsOver {
                id: id.to_string(),
                verb: "quote list".to_owned(),
            }
            .into());
        }

        if typed_offer.is_some() {
            quote_requests::CloseQuoteRequest(id.into()).run(tx)?;
        }

        // The switches of quote requests that the engine has dropped are removed on the way.
        let key = Key::meta(Switches::NAME);
        let mut switches: Switches = tx.get(&key)?.unwrap_or_default();
        switches.0.retain(|id, _| {
            all_quote_requests
                .iter()
                .any(|quote_request| quote_request.id == *id)
        });
        switches.0.insert(id, switch);
        tx.put(&key, &switches);
        Ok(())
    })
    .await
}

/// Stores the stage or the replaced contract that the user sets for a switch, and returns its quote
/// request.
pub async fn update_switch(api: &Api, request: NoteSwitch) -> Reply<QuoteRequestView> {
    let NoteSwitch {
        id,
        stage,
        replaces,
    } = request;
    let quote_request = api.output(ShowQuoteRequest(id.into())).await?;
    if api
        .load_row::<Switches>()
        .await?
        .for_quote_request(&quote_request)
        .is_none()
    {
        return Err(bad_parameter(
            "id",
            "names a quote request without a chosen offer",
        ));
    }

    if stage.as_ref().is_some_and(|stage| stage.known().is_none()) {
        return Err(bad_parameter(
            "stage",
            "is not chosen, confirmed, done or dropped",
        ));
    }

    let old = match replaces.as_deref() {
        None | Some(OldContractJson::NONE) => None,
        Some(OldContractJson::CURRENT) => Some(ReplacedContract::Current),
        Some(payment_id) => {
            let books = believed_books(api).await?;
            let replaced = ReplacedContract::from_payment(payment_id);
            if replaced.find_in(&books).is_none() {
                return Err(bad_parameter("replaces", "names no contract"));
            }
            Some(replaced)
        }
    };

    let id = quote_request.id;
    api.change_row(move |switches: &mut Switches| {
        let switch = switches.0.entry(id).or_default();
        if let Some(stage) = stage {
            switch.stage = stage.to_string();
        }
        if replaces.is_some() {
            switch.old = old;
            switch.is_guessed = false;
        }
    })
    .await?;
    Ok(quote_request)
}

/// Loads the chosen offers, the oldest first.
pub async fn load_chosen_offers(api: &Api, books: &Books) -> Reply<Vec<ChosenOffer>> {
    let switches = api.load_row::<Switches>().await?;
    if switches.0.is_empty() {
        return Ok(Vec::new());
    }

    let mut chosen = Vec::new();
    for quote_request in api
        .output(quote_requests::ListQuoteRequests)
        .await?
        .iter()
        .rev()
    {
        let Some(switch) = switches.for_quote_request(quote_request) else {
            continue;
        };
        let stage = match switch.stage() {
            SwitchStage::Dropped => continue,
            SwitchStage::Done => SwitchStage::Done,
            open => {
                let described = switches.describe(api, quote_request).await?;
                described.and_then(|it| it.stage.known()).unwrap_or(open)
            }
        };
        let Some(view) = find_chosen_offer(api, quote_request, &switch).await? else {
            continue;
        };

        let chosen_on = Day::from_timestamp(quote_request.ended.unwrap_or(quote_request.added));
        let price = &view.offer.price;
        let rhythm = rhythm_of(price, quote_request.category);
        let replaced = switch.old.and_then(|old| old.find_in(books));
        let replaces = replaced.and_then(|old| {
            let mut contracts = books.contracts.iter();
            contracts.position(|contract| contract.payments == old.payments)
        });

        chosen.push(ChosenOffer {
            quote_request: quote_request.id.to_full_string(),
            category: quote_request.category,
            chosen_on: chosen_on.date(),
            stage,
            seller: seller_label(&view.origin).to_owned(),
            is_typed: switch.typed.is_some(),
            peer_id: find_seller_id(api, quote_request).await,
            currency: price.currency.clone(),
            rhythm,
            price: price_one_payment(api, quote_request, price, chosen_on).await?,
            replaces,
        });
    }
    Ok(chosen)
}

/// Finds the offer that was chosen for a quote request, unless the choice has failed.
async fn find_chosen_offer(
    api: &Api,
    quote_request: &QuoteRequestView,
    switch: &Switch,
) -> Reply<Option<OfferView>> {
    if let Some(id) = switch.typed {
        let offers = api
            .output(ListQuoteRequestOffers(quote_request.id.into()))
            .await?;
        return Ok(offers.into_iter().find(|view| view.id == id));
    }

    Ok(match &quote_request.deal {
        Some(deal) if !matches!(deal.state, DealState::Failed(_)) => Some(deal.offer.clone()),
        _ => None,
    })
}

/// The `c-` id of the seller that was chosen for a quote request, if it is connected.
async fn find_seller_id(api: &Api, quote_request: &QuoteRequestView) -> Option<String> {
    let name = quote_request.deal.as_ref()?.peer.clone()?;
    let peer = api.output(command::Peer { name: name.into() }).await.ok()?;
    Some(peer.id.to_full_string())
}

/// Whether a price has a monthly fee or a price per kWh.
fn is_paid_monthly(price: &Price) -> bool {
    price.kwh.is_some() || price.monthly.millionths() != Some(0)
}

/// How often a price is paid. One sum for insurance or the like is a year's, and otherwise it is
/// for a purchase.
fn rhythm_of(price: &Price, category: Category) -> Option<Rhythm> {
    if is_paid_monthly(price) {
        Some(Rhythm::Months(1))
    } else if CONTRACT_CATEGORIES.contains(&category) {
        Some(Rhythm::Months(12))
    } else {
        None
    }
}

/// What one payment would be, without the one-off fee of a monthly price.
async fn price_one_payment(
    api: &Api,
    quote_request: &QuoteRequestView,
    price: &Price,
    chosen_on: Day,
) -> Reply<Option<Decimal>> {
    let to_decimal = |units: i128, scale: u32| Decimal::try_from_i128_with_scale(units, scale).ok();

    if price.kwh.is_none() {
        let amount = if is_paid_monthly(price) {
            price.monthly
        } else {
            price.once
        };
        let amount = amount.millionths().and_then(|units| to_decimal(units, 6));
        return Ok(amount.map(|amount| amount.round_dp(2)));
    }
    // Pricing reads a year of usage, and by now the payments tell the price.
    if Day::from_timestamp(api.now()).days_since(chosen_on) > 2 * FIRST_PAYMENT_DAYS {
        return Ok(None);
    }

    let cost = Ranker::load(api, quote_request)
        .await?
        .compute_cost(price)
        .ok();
    let yearly = cost.and_then(|cost| to_decimal(cost.fees_cents + cost.energy_cents, 2));
    Ok(yearly.map(|yearly| (yearly / Decimal::from(12)).round_dp(2)))
}
