//! What follows a choice: which contract it replaces, and how far the user has come with the
//! switch.
//!
//! The engine keeps a choice that a seller is told of. The choice of a typed offer is kept here,
//! since it only closes the wish. The row holds ids and no names, so it keeps nothing of a company
//! or a payment that is removed.

use std::collections::BTreeMap;

use allod_api::{
    ChoiceJson, ChoiceState, ContractJson, Day, NoteSwitch, OldContractJson, SwitchJson,
    SwitchStage, addressee_id,
};
use allod_app::{
    books::books,
    server::{
        Api, Reply, bad_parameter,
        rows::{SingletonRow, short_digest},
    },
};
use allod_finance::{Books, contracts::Contract};
use allod_messages::insights::decimal_text;
use allod_protocol::{
    exchanges::wishes::{self, ListWishOffers, Origin, ShowWish, WishState, WishView},
    model::{
        codec::Coded,
        market::{Category, OfferId, WishId},
        refusal::Refusal,
    },
    step::{table::Key, task::Task},
};
use serde::{Deserialize, Serialize};

use crate::{companies::lookup, letters::cancellations::Cancellation};

/// In these categories an offer usually replaces a contract. In the others it is more often a
/// purchase.
const REPLACING: [Category; 4] = [
    Category::Energy,
    Category::Phone,
    Category::Insurance,
    Category::Bank,
];
/// An old contract that is paid more than this many days after the choice has not ended.
const FINAL_BILL_DAYS: i64 = 45;

/// At most one switch for each wish that the engine keeps.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Switches(BTreeMap<WishId, Switch>);

impl Coded for Switches {}

impl SingletonRow for Switches {
    const NAME: &'static str = "wishes.switches";
}

#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
struct Switch {
    /// The chosen offer, if it was typed in.
    typed: Option<OfferId>,
    old: Option<Old>,
    is_guessed: bool,
    /// The word of the stage that the user last named, if any.
    stage: String,
}

#[derive(Clone, Copy, PartialEq, Serialize, Deserialize)]
enum Old {
    /// The contract that has the payment with this fingerprint. That outlasts a new name and a new
    /// price.
    Paid(u64),
    /// The offer that was typed in as the current one.
    Current,
}

impl Old {
    fn of(record: &str) -> Self {
        Self::Paid(short_digest(record.as_bytes()))
    }

    fn contract(self, books: &Books) -> Option<&Contract> {
        books
            .contracts
            .iter()
            .find(|contract| records(books, contract).any(|record| Self::of(record) == self))
    }
}

impl Switch {
    fn stage(&self) -> SwitchStage {
        SwitchStage::parse(&self.stage).unwrap_or(SwitchStage::Chosen)
    }
}

impl Switches {
    /// Drops the switch to a typed offer that was removed.
    pub fn forget_choice_of(&mut self, offer: OfferId) {
        self.0.retain(|_, switch| switch.typed != Some(offer));
    }

    /// The switch of a wish whose choice stands.
    fn of(&self, wish: &WishView) -> Option<Switch> {
        let switch = self.0.get(&wish.id).cloned().unwrap_or_default();
        (switch.typed.is_some() || wish.state == WishState::Chosen).then_some(switch)
    }

    /// The choice for this wish, if it is of a typed offer.
    pub async fn typed_choice(&self, api: &Api, wish: &WishView) -> Reply<Option<ChoiceJson>> {
        let Some(id) = self.of(wish).and_then(|switch| switch.typed) else {
            return Ok(None);
        };
        Ok(api
            .output(ListWishOffers(wish.id.long()))
            .await?
            .into_iter()
            .find_map(|view| match view.origin {
                Origin::Typed { from, .. } if view.id == id => Some(ChoiceJson {
                    offer: id.long(),
                    state: ChoiceState::Noted.into(),
                    name: view.offer.name,
                    from,
                    peer: None,
                    grant: None,
                    because: None,
                }),
                _ => None,
            }))
    }

    /// Describes the switch of a wish, if it has one.
    pub async fn describe(&self, api: &Api, wish: &WishView) -> Reply<Option<SwitchJson>> {
        let Some(switch) = self.of(wish) else {
            return Ok(None);
        };

        let (old, cancelled) = old_contract(api, wish, &switch).await?.unzip();
        let stage = match (switch.stage(), cancelled.flatten()) {
            (SwitchStage::Confirmed, sent) if sent.is_some() || old.is_none() => SwitchStage::Done,
            // Whoever cancelled before choosing still needs the new contract.
            (SwitchStage::Chosen, Some(sent))
                if wish.ended.is_some_and(|at| Day::from_timestamp(at) <= sent) =>
            {
                SwitchStage::Done
            }
            (stage, _) => stage,
        };

        Ok(Some(SwitchJson {
            stage: stage.into(),
            replaces: old,
        }))
    }
}

/// The ids of a contract's payments, newest first.
fn records<'b>(books: &'b Books, contract: &'b Contract) -> impl Iterator<Item = &'b str> {
    contract
        .payments
        .iter()
        .rev()
        .filter_map(|place| Some(&*books.payments.get(*place)?.record))
}

/// The name of the company that the user typed in as the current one, and its ids.
async fn current_company(api: &Api, wish: &WishView) -> Reply<Option<(String, Vec<String>)>> {
    for view in api.output(ListWishOffers(wish.id.long())).await? {
        if let Origin::Typed {
            from,
            is_current: true,
        } = view.origin
        {
            let ids = lookup::names(api, &from)
                .await
                .map_or_else(|_| vec![addressee_id("", &from)], |(_, ids)| ids);
            return Ok(Some((from, ids)));
        }
    }
    Ok(None)
}

/// The contract that is replaced, with the day on which it was cancelled. There is none once its
/// payments have stopped.
async fn old_contract(
    api: &Api,
    wish: &WishView,
    switch: &Switch,
) -> Reply<Option<(OldContractJson, Option<Day>)>> {
    let Some(old) = switch.old else {
        return Ok(None);
    };

    let books = books(api).await?;
    let cancellations = Cancellation::all(api, &books).await?;
    let mut json = OldContractJson {
        guessed: switch.is_guessed,
        ..OldContractJson::default()
    };
    let cancellation = if old == Old::Current {
        let Some((company, ids)) = current_company(api, wish).await? else {
            return Ok(None);
        };
        json.company = company;
        // An earlier cancellation was of another contract, since the user called this one current.
        cancellations
            .iter()
            .find(|one| one.went_to(&ids) && Day::from_timestamp(wish.added) <= one.sent)
    } else {
        let Some(contract) = old.contract(&books) else {
            return Ok(None);
        };
        json.company.clone_from(&contract.name);
        json.record = records(&books, contract).next().map(str::to_owned);
        json.price = Some(decimal_text(contract.price));
        json.currency = Some(contract.currency.clone());
        cancellations.iter().find(|one| one.ends(contract))
    };
    json.cancellation = cancellation.map(|one| one.request.clone());
    Ok(Some((json, cancellation.map(|one| one.sent))))
}

/// Picks the old contract among those with the current company, or else among those of the wish's
/// category.
async fn guess(api: &Api, wish: &WishView) -> Reply<Option<Old>> {
    let books = books(api).await?;
    let current = current_company(api, wish).await?;
    let is_alike = |contract: &Contract| contract.category == wish.category.as_str();
    let fitting = books.contracts.iter().filter(|contract| match &current {
        Some((_, ids)) => ids.contains(&addressee_id("", &contract.name)),
        None => REPLACING.contains(&wish.category) && is_alike(contract),
    });
    let likeliest = fitting.max_by_key(|one| {
        (
            is_alike(one),
            one.price_rise.map(|(_, since)| since),
            one.yearly_cost(),
        )
    });
    let paid = likeliest
        .and_then(|contract| records(&books, contract).next())
        .map(Old::of);
    Ok(paid.or(current.map(|_| Old::Current)))
}

/// Begins the switch for a choice that is being made. A `typed` offer is chosen by this, which
/// closes the wish.
pub async fn begin(api: &Api, wish: &WishView, typed: Option<OfferId>) -> Reply<()> {
    let id = wish.id;
    let old = guess(api, wish).await?;
    api.step(move |tx| {
        let kept = wishes::ListWishes.run(tx)?;
        let key = Key::meta(Switches::NAME);
        if kept.iter().any(|wish| {
            wish.id == id && matches!(wish.state, WishState::Chosen | WishState::Closed)
        }) {
            return Err(Refusal::CaseIsOver {
                id: id.to_string(),
                verb: "intent".to_owned(),
            }
            .into());
        }

        if typed.is_some() {
            wishes::CloseWish(id.long()).run(tx)?;
        }

        let mut all: Switches = tx.get(&key)?.unwrap_or_default();
        all.0.retain(|id, _| kept.iter().any(|wish| wish.id == *id));
        all.0.insert(
            id,
            Switch {
                typed,
                old,
                is_guessed: matches!(old, Some(Old::Paid(_))),
                stage: String::new(),
            },
        );
        tx.put(&key, &all);
        Ok(())
    })
    .await
}

/// Stores what the user says of a switch, and returns its wish.
pub async fn note(
    api: &Api,
    NoteSwitch {
        id,
        stage,
        replaces,
    }: NoteSwitch,
) -> Reply<WishView> {
    let wish = api.output(ShowWish(id)).await?;
    if api.load_row::<Switches>().await?.of(&wish).is_none() {
        return Err(bad_parameter(
            "id",
            "names a quote request without a chosen offer",
        ));
    }

    if stage.as_ref().is_some_and(|word| word.known().is_none()) {
        return Err(bad_parameter(
            "stage",
            "is not chosen, confirmed, done or dropped",
        ));
    }

    let old = match replaces.as_deref() {
        None | Some(OldContractJson::NONE) => None,
        Some(OldContractJson::CURRENT) => Some(Old::Current),
        Some(record) if Old::of(record).contract(&*books(api).await?).is_some() => {
            Some(Old::of(record))
        }
        Some(_) => return Err(bad_parameter("replaces", "names no contract")),
    };
    let id = wish.id;

    api.change_row(move |all: &mut Switches| {
        let switch = all.0.entry(id).or_default();
        if let Some(stage) = stage {
            switch.stage = stage.to_string();
        }
        if replaces.is_some() {
            switch.old = old;
            switch.is_guessed = false;
        }
    })
    .await?;
    Ok(wish)
}

/// Marks the contracts that chosen offers replace.
pub async fn mark_replaced(
    api: &Api,
    books: &Books,
    mut described: Vec<ContractJson>,
) -> Reply<Vec<ContractJson>> {
    let all = api.load_row::<Switches>().await?;
    if all.0.is_empty() {
        return Ok(described);
    }

    for wish in api.output(wishes::ListWishes).await?.iter().rev() {
        let Some(switch) = all
            .of(wish)
            .filter(|switch| switch.stage() != SwitchStage::Dropped)
        else {
            continue;
        };
        let Some(contract) = switch.old.and_then(|old| old.contract(books)) else {
            continue;
        };

        let last = records(books, contract).next();
        let Some(json) = described
            .iter_mut()
            .find(|json| Some(json.record.as_str()) == last)
        else {
            continue;
        };

        // A payment for a quarter or longer is a renewal, and never a final bill.
        let allowed = if json.months >= 3 { 0 } else { FINAL_BILL_DAYS };
        let paid_after_days = Day(contract.last_day)
            .days_since(Day::from_timestamp(wish.ended.unwrap_or(wish.added)));
        json.replaced_by = Some(wish.id.long());
        json.switched = switch.stage() == SwitchStage::Done && paid_after_days <= allowed;
        json.last_payment_ahead = json.switched && json.months == 1 && paid_after_days <= 0;
    }
    Ok(described)
}
