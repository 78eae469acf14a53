//! Publishes, makes, withdraws and lists a company's offers, and says who has received each.

use std::time::Duration;

use allod_api::{
    Items, OfferDelivery, OfferEnding, OfferPlaceJson, OwnChoiceJson, OwnOfferJson, QuoteInput,
    SellingJson, Time,
};
use allod_finance::offer::{self, Amount, Defaults};
use allod_handlers::server::{Api, Reply, bad_parameter};
use allod_protocol::{
    exchanges::offers::{
        CountFollowers, Ending, FollowerCounts, ListOffers, ListStandingOffers, OwnOfferView,
        PublishOffer, QuoteBoard, QuotePeer, ShowOffer, WithdrawOffer,
    },
    model::{
        id::RelationshipId,
        lookup::Lookup,
        relay::{OfferId, RelayUrl},
    },
    peer::{domain::ManageDomain, relays::ManageRelays},
    step::command::Page,
};
use allod_runtime::failure::{Failure, NodeRefusal};
use allod_shop::customers::roster::Names;
use allod_text::time_text::now;
use serde_json::Value;
use tokio::time::sleep;

use super::quote_requests::{self, OpenQuoteRequest, is_quote_request_closed, require_company};
use crate::selling::{
    board_sync,
    outbox::{self, Outbox},
};

/// The name of a quote that is only a price.
const DEFAULT_QUOTE_NAME: &str = "Offer";
/// A background job sends an offer to its followers. Publishing polls this many times, with this
/// pause, until one has it.
const FOLLOWER_POLLS: usize = 10;
const FOLLOWER_PAUSE: Duration = Duration::from_millis(100);

/// Who reads an answer.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Audience {
    Owner,
    /// A key of the gateway, which may have no right to a customer's name.
    Program,
}

/// Publishes the offer of this file, and waits briefly until somebody has it.
pub async fn publish(api: &Api, file: &Value, audience: Audience) -> Reply<OwnOfferJson> {
    require_company(api)?;
    let offer = offer::from_value(file, now(), &Defaults::default())?;
    let view = api.output(PublishOffer(offer)).await?;
    outbox::post_now(api, view.id).await;

    let mut json = show(api, view.id.into(), audience).await?;
    for _ in 0..FOLLOWER_POLLS {
        if json.state == OfferDelivery::Sent || json.followers == Some(0) {
            break;
        }
        sleep(FOLLOWER_PAUSE).await;
        json = show(api, view.id.into(), audience).await?;
    }
    Ok(json)
}

/// Withdraws the offer or quote whose id begins with `prefix`.
pub async fn withdraw(api: &Api, prefix: String, audience: Audience) -> Reply<OwnOfferJson> {
    require_company(api)?;
    let view = api.output(WithdrawOffer(prefix)).await?;
    outbox::post_now(api, view.id).await;
    show(api, view.id.into(), audience).await
}

/// Answers the quote request whose id begins with `prefix` with a quote.
pub async fn make_quote(
    api: &Api,
    prefix: &str,
    request: QuoteInput,
    audience: Audience,
) -> Reply<OwnOfferJson> {
    let OpenQuoteRequest {
        id: quote_request_id,
        need,
        from_customer: of_customer,
    } = quote_requests::resolve(api, prefix).await?;

    let category = need.category;
    let takes_terms = request.takes_terms;
    let defaults = Defaults {
        category: Some(category),
        areas: vec![need.area],
        ..Defaults::default()
    };
    let offer = offer::from_value(&to_offer_file(request)?, now(), &defaults)?;
    if offer.category != category {
        return Err(NodeRefusal::OtherCategory {
            offer: offer.category.as_str().to_owned(),
            quote_request: category.as_str().to_owned(),
        }
        .into());
    }

    if of_customer.is_some() {
        let quote_request = quote_request_id.into();
        let view = api
            .output(QuotePeer {
                quote_request,
                offer,
                takes_terms,
            })
            .await?;
        return show(api, view.id.into(), audience).await;
    }

    let not_open = || {
        Failure::from(NodeRefusal::QuoteRequestNotOpen {
            id: quote_request_id.to_full_string(),
        })
    };
    let quote_request = board_sync::fetch_quote_request(api, quote_request_id)
        .await?
        .ok_or_else(not_open)?;
    let id = api
        .output(QuoteBoard {
            quote_request,
            offer,
        })
        .await?
        .id;
    let refusal = outbox::post_now(api, id).await;

    let json = show(api, id.into(), audience).await?;
    if json.state == OfferDelivery::Unsent {
        return Err(refusal.unwrap_or_else(not_open));
    }
    Ok(json)
}

/// The offer's file that a quote stands for.
fn to_offer_file(quote: QuoteInput) -> Reply<Value> {
    let mut file = match (quote.price, quote.file) {
        (Some(text), None) => {
            let amount = Amount::parse(&text).ok_or_else(|| NodeRefusal::BadAmount {
                text: text.chars().take(64).collect(),
            })?;
            offer::single_payment_file(DEFAULT_QUOTE_NAME, &amount)
        }
        (None, Some(file)) => file,
        _ => {
            return Err(bad_parameter(
                "price",
                "or `file` is needed, and only one of them",
            ));
        }
    };

    let overrides = [
        ("name", quote.name.map(Value::from)),
        ("valid", quote.valid.map(Value::from)),
        ("asks", quote.asks.map(Value::from)),
    ];
    for (name, value) in overrides {
        if let (Some(members), Some(value)) = (file.as_object_mut(), value) {
            members.insert(name.to_owned(), value);
        }
    }
    Ok(file)
}

/// Shows an offer or a quote.
pub async fn show(api: &Api, offer: Lookup<OfferId>, audience: Audience) -> Reply<OwnOfferJson> {
    require_company(api)?;
    let view = api.output(ShowOffer(offer)).await?;
    let followers = if view.quote_request.is_none() {
        api.output(CountFollowers).await?
    } else {
        FollowerCounts::default()
    };

    let closed = is_quote_request_closed(api, &view).await?;
    let names = Names::load(api, choosers(std::slice::from_ref(&view))).await?;
    Ok(OwnOfferJson {
        closed,
        ..offer_json(api, view, &followers, &names, audience)
    })
}

/// A page of all offers and quotes, newest first.
pub async fn list(api: &Api, page: Page, audience: Audience) -> Reply<Items<OwnOfferJson>> {
    require_company(api)?;
    let listing = api.output(ListOffers(page)).await?;
    let followers = api.output(CountFollowers).await?;
    let names = Names::load(api, choosers(&listing.items)).await?;

    let mut items = Vec::new();
    for view in listing.items {
        let closed = is_quote_request_closed(api, &view).await?;
        items.push(OwnOfferJson {
            closed,
            ..offer_json(api, view, &followers, &names, audience)
        });
    }

    Ok(Items {
        items,
        next: listing.next,
    })
}

/// The standing offers, the markets and the counts with which the screens about selling begin.
pub async fn overview(api: &Api) -> Reply<SellingJson> {
    let quote_requests = quote_requests::count(api).await?;
    let standing = api.output(ListStandingOffers).await?;
    let followers = api.output(CountFollowers).await?;
    let relays = api.output(ManageRelays::List).await?;
    let domain = api.output(ManageDomain::Show).await?;
    let names = Names::load(api, choosers(&standing)).await?;

    Ok(SellingJson {
        standing: standing
            .into_iter()
            .map(|view| offer_json(api, view, &followers, &names, Audience::Owner))
            .collect(),
        followers: followers.total,
        has_domain: domain.is_some(),
        relays: relays
            .iter()
            .filter(|relay| !relay.sells.is_empty())
            .map(|relay| relay.url.to_string())
            .collect(),
        unanswered: quote_requests.unanswered,
        on_boards: quote_requests.on_boards,
    })
}

/// The customers who have chosen one of these offers.
fn choosers(offers: &[OwnOfferView]) -> Vec<RelationshipId> {
    offers
        .iter()
        .flat_map(|offer| &offer.chosen_by)
        .map(|choice| choice.person)
        .collect()
}

/// Whether a relay or a customer has the offer. Once it has ended, whether all have its withdrawal.
fn delivery_state(view: &OwnOfferView, followers: &FollowerCounts) -> OfferDelivery {
    let is_quote = view.quote_request.is_some();
    let is_chosen = !view.chosen_by.is_empty();
    if is_quote && view.person.is_some() {
        return sent_if(view.is_delivered || (view.ended.is_none() && is_chosen));
    }
    if is_quote && is_chosen {
        return OfferDelivery::Sent;
    }
    if is_quote && !quote_requests::can_be_chosen(view) {
        return OfferDelivery::Unsent;
    }

    let mut relays = view.relays.iter();
    match view.ended {
        Some(Ending::Expired) => OfferDelivery::Sent,
        Some(_) => {
            let follower_may_hold_it = followers.sent.contains(&view.id)
                || followers.behind.contains(&view.offer.category);
            sent_if(relays.all(|(_, is_posted)| *is_posted) && !follower_may_hold_it)
        }
        None => {
            let follower_has_it = followers.received.contains(&view.id);
            sent_if(relays.any(|(_, is_posted)| *is_posted) || follower_has_it)
        }
    }
}

fn sent_if(is_sent: bool) -> OfferDelivery {
    if is_sent {
        OfferDelivery::Sent
    } else {
        OfferDelivery::Queued
    }
}

/// For each relay of an offer, whether it has the offer, and why not.
fn describe_relays(outbox: &Outbox, view: &OwnOfferView) -> Vec<OfferPlaceJson> {
    let describe_relay = |(relay, is_posted): &(RelayUrl, bool)| {
        let problem = if *is_posted {
            None
        } else {
            outbox.blocking_error(view.id, relay)
        };
        OfferPlaceJson {
            problem: problem.map(str::to_owned),
            relay: relay.to_string(),
            state: sent_if(*is_posted).into(),
        }
    };
    view.relays.iter().map(describe_relay).collect()
}

/// Describes an offer or a quote. A program gets ids instead of the names of customers.
fn offer_json(
    api: &Api,
    view: OwnOfferView,
    followers: &FollowerCounts,
    names: &Names,
    audience: Audience,
) -> OwnOfferJson {
    let peer = match audience {
        Audience::Owner => view.peer.clone(),
        Audience::Program => view.person.map(|id| id.to_full_string()),
    };

    let mut chosen_by = Vec::new();
    let mut choices = Vec::new();
    for choice in &view.chosen_by {
        match audience {
            Audience::Owner => {
                chosen_by.push(choice.peer.clone());
                choices.push(OwnChoiceJson {
                    who: names.name_of(choice.person),
                    at: Time(choice.at),
                });
            }
            Audience::Program => chosen_by.push(choice.person.to_full_string()),
        }
    }

    let is_standing = view.quote_request.is_none() && view.ended.is_none();
    let follower_count = followers.by_category.get(&view.offer.category).copied();

    OwnOfferJson {
        offer: view.id.to_full_string(),
        name: view.offer.name.clone(),
        state: delivery_state(&view, followers).into(),
        ended: view.ended.map(|ending| OfferEnding::from(ending).into()),
        until: Time(view.offer.until),
        issued_ms: api.shard().map(|_| view.offer.issued.as_millis()),
        quote_request: view.quote_request.map(|id| id.to_full_string()),
        closed: false,
        peer,
        takes_terms: view.takes_terms,
        relays: describe_relays(&api.state::<Outbox>(), &view),
        followers: is_standing.then(|| follower_count.unwrap_or(0)),
        chosen_by,
        choices,
        file: offer::write(&view.offer),
    }
}
