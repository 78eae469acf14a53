//! Publishes, makes, withdraws and lists a company's offers, and says who has received each.

use std::time::Duration;

use allod_api::{
    Items, OfferDelivery, OfferEnding, OfferPlaceJson, OwnChoiceJson, OwnOfferJson, QuoteRequest,
    SellingJson, Time,
};
use allod_app::server::{Api, bad_parameter};
use allod_core::failure::{Failure, NodeRefusal};
use allod_formats::{
    offer::{self, Amount, Defaults},
    time_text::now,
};
use allod_protocol::{
    exchanges::offers::{
        CountFollowers, Ending, FollowerCounts, ListOffers, ListStandingOffers, OwnOfferView,
        PublishOffer, QuoteBoard, QuotePeer, ShowOffer, WithdrawOffer,
    },
    peer::{domain::ManageDomain, markets::ManageMarkets},
    step::command::Page,
};
use serde_json::Value;
use tokio::time::sleep;

use super::{
    intents,
    intents::{OpenWish, only_companies},
};
use crate::{
    customers::roster::{self, Roster},
    selling::{board_sync, outbox, outbox::Outbox},
    shards::HasShards,
};

/// The name of a quote that is only a price.
const PLAIN_NAME: &str = "Offer";
/// Followers are told by a job. Publishing looks this often whether one has the offer, with this
/// pause.
const FOLLOWER_LOOKS: usize = 10;
const FOLLOWER_PAUSE: Duration = Duration::from_millis(100);

/// Who reads an answer.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Reader {
    Owner,
    /// A key of the gateway, which may have no right to a customer's name.
    Program,
}

/// Publishes the offer of this file.
pub async fn publish(api: &Api, file: &Value, reader: Reader) -> Result<OwnOfferJson, Failure> {
    only_companies(api)?;
    let view = api
        .output(PublishOffer(offer::from_value(
            file,
            now(),
            &Defaults::default(),
        )?))
        .await?;
    outbox::post_now(api, view.id).await;
    let mut shown = show(api, &view.id.long(), reader).await?;

    for _ in 0..FOLLOWER_LOOKS {
        if shown.state == OfferDelivery::Sent || shown.followers == Some(0) {
            break;
        }
        sleep(FOLLOWER_PAUSE).await;
        shown = show(api, &shown.offer, reader).await?;
    }
    Ok(shown)
}

/// Withdraws the offer or quote whose id begins like this.
pub async fn withdraw(
    api: &Api,
    beginning: String,
    reader: Reader,
) -> Result<OwnOfferJson, Failure> {
    only_companies(api)?;
    let view = api.output(WithdrawOffer(beginning)).await?;
    outbox::post_now(api, view.id).await;
    show(api, &view.id.long(), reader).await
}

/// Answers the wish whose id begins like this.
pub async fn quote(
    api: &Api,
    wish: &str,
    request: QuoteRequest,
    reader: Reader,
) -> Result<OwnOfferJson, Failure> {
    let OpenWish {
        id: wish_id,
        need,
        of_customer,
    } = intents::named(api, wish).await?;
    let category = need.category;
    let takes_terms = request.takes_terms;
    let defaults = Defaults {
        category: Some(category),
        areas: vec![need.area],
        ..Defaults::default()
    };
    let offer = offer::from_value(&file_of(request)?, now(), &defaults)?;
    if offer.category != category {
        let [offer, wish] = [offer.category, category].map(|category| category.as_str().to_owned());
        return Err(NodeRefusal::OtherCategory { offer, wish }.into());
    }

    if of_customer.is_some() {
        let id = api
            .output(QuotePeer {
                wish: wish_id.long(),
                offer,
                takes_terms,
            })
            .await?
            .id;
        return show(api, &id.long(), reader).await;
    }

    let over = || Failure::from(NodeRefusal::WishNotOpen { id: wish_id.long() });
    let wish = board_sync::whole(api, wish_id).await?.ok_or_else(over)?;
    let id = api.output(QuoteBoard { wish, offer }).await?.id;
    let refusal = outbox::post_now(api, id).await;
    let shown = show(api, &id.long(), reader).await?;
    if shown.state == OfferDelivery::Unsent {
        Err(refusal.unwrap_or_else(over))
    } else {
        Ok(shown)
    }
}

/// The offer's file that a quote stands for.
fn file_of(quote: QuoteRequest) -> Result<Value, Failure> {
    let mut file = match (quote.price, quote.file) {
        (Some(text), None) => {
            let bad = || NodeRefusal::BadAmount {
                text: text.chars().take(64).collect(),
            };
            offer::single_payment_file(PLAIN_NAME, &Amount::parse(&text).ok_or_else(bad)?)
        }
        (None, Some(file)) => file,
        _ => {
            return Err(bad_parameter(
                "price",
                "or `file` is needed, and only one of them",
            ));
        }
    };

    let given = [
        ("name", quote.name.map(Value::from)),
        ("valid", quote.valid.map(Value::from)),
        ("asks", quote.asks.map(Value::from)),
    ];
    for (name, value) in given {
        if let (Some(members), Some(value)) = (file.as_object_mut(), value) {
            members.insert(name.to_owned(), value);
        }
    }
    Ok(file)
}

/// The offer or quote whose id begins like this.
pub async fn show(api: &Api, beginning: &str, reader: Reader) -> Result<OwnOfferJson, Failure> {
    only_companies(api)?;
    let view = api.output(ShowOffer(beginning.to_owned())).await?;
    let followers = if view.wish.is_none() {
        api.output(CountFollowers).await?
    } else {
        FollowerCounts::default()
    };
    let closed = intents::is_closed(api, &view).await?;
    let roster = roster::knowing(api, choosers(std::slice::from_ref(&view))).await?;
    Ok(OwnOfferJson {
        closed,
        ..describe(api, view, &followers, &roster, reader)
    })
}

/// A page of all offers and quotes, newest first.
pub async fn list(api: &Api, page: Page, reader: Reader) -> Result<Items<OwnOfferJson>, Failure> {
    only_companies(api)?;
    let listing = api.output(ListOffers(page)).await?;
    let followers = api.output(CountFollowers).await?;
    let roster = roster::knowing(api, choosers(&listing.items)).await?;
    let mut items = Vec::new();
    for view in listing.items {
        let closed = intents::is_closed(api, &view).await?;
        items.push(OwnOfferJson {
            closed,
            ..describe(api, view, &followers, &roster, reader)
        });
    }

    Ok(Items {
        items,
        next: listing.next,
    })
}

/// What the company's screens begin with.
pub async fn selling(api: &Api) -> Result<SellingJson, Failure> {
    let (unanswered, on_boards) = intents::counts(api).await?;
    let standing = api.output(ListStandingOffers).await?;
    let followers = api.output(CountFollowers).await?;
    let markets = api.output(ManageMarkets::List).await?;
    let domain = api.output(ManageDomain::Show).await?;
    let roster = roster::knowing(api, choosers(&standing)).await?;
    Ok(SellingJson {
        standing: standing
            .into_iter()
            .map(|view| describe(api, view, &followers, &roster, Reader::Owner))
            .collect(),
        followers: followers.total,
        has_domain: domain.is_some(),
        markets: markets
            .iter()
            .filter(|one| !one.sells.is_empty())
            .map(|one| one.url.to_string())
            .collect(),
        unanswered,
        on_boards,
    })
}

/// The customers who have chosen one of these offers.
fn choosers(offers: &[OwnOfferView]) -> Vec<allod_protocol::model::id::RelationshipId> {
    offers
        .iter()
        .flat_map(|offer| &offer.chosen_by)
        .map(|by| by.person)
        .collect()
}

/// Whether a market or a customer has the offer. Once it has ended, whether all have its
/// withdrawal.
fn state(view: &OwnOfferView, followers: &FollowerCounts) -> OfferDelivery {
    let at_markets = || view.markets.iter().map(|(_, has)| *has);
    let is_sent = match (view.wish, view.person, view.ended) {
        (Some(_), Some(_), ended) => {
            view.is_delivered || ended.is_none() && !view.chosen_by.is_empty()
        }
        (Some(_), None, _) if !view.chosen_by.is_empty() => true,
        (Some(_), None, _) if !intents::can_be_chosen(view) => return OfferDelivery::Unsent,
        (.., Some(Ending::Expired)) => true,
        (.., Some(_)) => {
            let may_be_held = followers.sent.contains(&view.id)
                || followers.behind.contains(&view.offer.category);
            at_markets().all(|has| has) && !may_be_held
        }
        (.., None) => at_markets().any(|has| has) || followers.received.contains(&view.id),
    };

    if is_sent {
        OfferDelivery::Sent
    } else {
        OfferDelivery::Queued
    }
}

fn describe(
    api: &Api,
    view: OwnOfferView,
    followers: &FollowerCounts,
    roster: &Roster,
    reader: Reader,
) -> OwnOfferJson {
    let outbox = api.state::<Outbox>();
    let place = |(market, has): &(_, bool)| OfferPlaceJson {
        problem: if *has {
            None
        } else {
            outbox.problem(view.id, market).map(str::to_owned)
        },
        market: market.to_string(),
        state: if *has {
            OfferDelivery::Sent
        } else {
            OfferDelivery::Queued
        }
        .into(),
    };
    let is_owner = reader == Reader::Owner;
    let is_standing = view.wish.is_none() && view.ended.is_none();
    let named: &[_] = if is_owner { &view.chosen_by } else { &[] };

    OwnOfferJson {
        offer: view.id.long(),
        name: view.offer.name.clone(),
        state: state(&view, followers).into(),
        ended: view.ended.map(|ending| OfferEnding::from(ending).into()),
        until: Time(view.offer.until),
        issued_ms: api.shards().map(|_| view.offer.issued.as_millis()),
        intent: view.wish.map(|id| id.long()),
        closed: false,
        peer: if is_owner {
            view.peer.clone()
        } else {
            view.person.map(|id| id.long())
        },
        takes_terms: view.takes_terms,
        markets: view.markets.iter().map(place).collect(),
        followers: is_standing.then(|| {
            followers
                .by_category
                .get(&view.offer.category)
                .copied()
                .unwrap_or(0)
        }),
        chosen_by: view
            .chosen_by
            .iter()
            .map(|by| {
                if is_owner {
                    by.peer.clone()
                } else {
                    by.person.long()
                }
            })
            .collect(),
        choices: named
            .iter()
            .map(|by| OwnChoiceJson {
                who: roster.who(by.person),
                at: Time(by.at),
            })
            .collect(),
        file: offer::write(&view.offer),
    }
}
