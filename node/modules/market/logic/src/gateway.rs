//! The gateway's calls by which a pricing program reads quote requests and makes offers. They name
//! customers only by their ids.

use allod_api::{
    GatewayListOffers, GatewayListQuoteRequests, GatewayMakeQuote, GatewayPublishOffer,
    GatewayShowOffer, GatewayWithdrawOffer, Items, ListReceivedQuoteRequests, OwnOfferJson,
    ReceivedQuoteRequestsJson,
};
use allod_handlers::server::{Api, Reply, parse_page};
use allod_protocol::model::relay::{OfferId, QuoteRequestId};
use allod_runtime::failure::Failure;
use allod_shop::{
    feed_query::parse_wait,
    gateway::{caller::Caller, router::GatewayRoutes},
    gateway_errors::replace_peer,
};
use allod_shop_engine::api_keys::UseKey;
use tokio::time::Instant;

use crate::selling::{
    offers::{self, Audience},
    quote_requests::{self, QuoteRequestFilter, no_such_case},
};

/// The calls, which need the scope `offers`.
pub static ROUTES: GatewayRoutes = GatewayRoutes {
    scope: "offers",
    routes: || {
        routes!(
            "offers",
            [
                list_received_quote_requests,
                make_quote,
                list_offers,
                publish_offer,
                show_offer,
                withdraw_offer
            ]
        )
    },
};

/// Lists the open quote requests. If none matches, it waits for as long as the caller asks.
pub async fn list_received_quote_requests(
    api: Api,
    caller: Caller,
    request: GatewayListQuoteRequests,
) -> Reply<ReceivedQuoteRequestsJson> {
    let GatewayListQuoteRequests {
        category,
        area,
        from,
        limit,
        after,
        wait,
    } = request;
    let deadline = Instant::now() + parse_wait(wait)?;

    let filter = QuoteRequestFilter::parse(ListReceivedQuoteRequests {
        category,
        area,
        from,
        limit,
        after,
        ..ListReceivedQuoteRequests::new()
    })?;
    let mut listing = quote_requests::list_or_wait(&api, &filter, deadline).await?;

    // The key may have expired or been removed while the call waited.
    api.run(UseKey(caller.hash)).await?;

    for quote_request in &mut listing.items {
        quote_request.peer = quote_request.who.take().map(|name| name.person);
    }
    Ok(listing)
}

/// Answers the quote request that has this whole id with a quote.
pub async fn make_quote(
    api: Api,
    GatewayMakeQuote { id, body: request }: GatewayMakeQuote,
) -> Reply<OwnOfferJson> {
    QuoteRequestId::parse(&id).ok_or_else(|| no_such_case(&id, "quote received"))?;
    offers::make_quote(&api, &id, request, Audience::Program)
        .await
        .map_err(hide_customer_name)
}

/// Lists the company's offers and quotes.
pub async fn list_offers(api: Api, request: GatewayListOffers) -> Reply<Items<OwnOfferJson>> {
    let page = parse_page(request.limit, request.after)?;
    offers::list(&api, page, Audience::Program).await
}

/// Publishes a standing offer.
pub async fn publish_offer(
    api: Api,
    GatewayPublishOffer { body: file }: GatewayPublishOffer,
) -> Reply<OwnOfferJson> {
    offers::publish(&api, &file, Audience::Program).await
}

/// Shows the offer or quote that has this whole id.
pub async fn show_offer(
    api: Api,
    GatewayShowOffer { id }: GatewayShowOffer,
) -> Reply<OwnOfferJson> {
    OfferId::parse(&id).ok_or_else(|| no_such_case(&id, "offer sent"))?;
    offers::show(&api, id.into(), Audience::Program).await
}

/// Withdraws the offer or quote that has this whole id.
pub async fn withdraw_offer(
    api: Api,
    GatewayWithdrawOffer { id }: GatewayWithdrawOffer,
) -> Reply<OwnOfferJson> {
    OfferId::parse(&id).ok_or_else(|| no_such_case(&id, "offer sent"))?;
    offers::withdraw(&api, id, Audience::Program)
        .await
        .map_err(hide_customer_name)
}

/// Removes a customer's name from a failure. These paths hold no customer's id that the server
/// could put in its place.
fn hide_customer_name(mut failure: Failure) -> Failure {
    replace_peer(&mut failure, "this customer");
    failure
}

#[cfg(test)]
mod tests {
    use allod_shop::gateway::{
        openapi,
        router::{declared_routes, routes_by_scope},
    };

    use super::ROUTES;

    #[test]
    fn the_document_lists_the_words_of_each_state_and_the_members_of_each_body() {
        let entries = Vec::from_iter(
            routes_by_scope([&ROUTES])
                .into_iter()
                .flat_map(|(_, routes)| routes.entries),
        );
        let document = openapi::build_gateway_document(&entries);
        let mut states = 0;
        let resolved = |schema: &'_ serde_json::Value| match schema["$ref"].as_str() {
            Some(path) => document.pointer(&path[1..]).unwrap().clone(),
            None => schema.clone(),
        };
        for (name, schema) in document["components"]["schemas"].as_object().unwrap() {
            for state in ["state", "stage"]
                .iter()
                .filter_map(|member| schema["properties"].get(member))
            {
                assert!(state["x-extensible-enum"].is_array(), "{name}");
                states += 1;
            }
        }
        assert!(states > 5);

        for (path, methods) in document["paths"].as_object().unwrap() {
            for body in methods
                .as_object()
                .unwrap()
                .values()
                .filter_map(|operation| operation.get("requestBody"))
            {
                assert!(
                    resolved(&body["content"]["application/json"]["schema"])["properties"]
                        .is_object(),
                    "{path}"
                );
            }
        }

        let offer = document["components"]["schemas"]["OfferFile"]["properties"]
            .as_object()
            .unwrap();
        assert_eq!(offer.len(), allod_finance::offer::MEMBERS.len());
        assert!(
            allod_finance::offer::MEMBERS
                .iter()
                .all(|member| offer.contains_key(*member))
        );
    }

    #[test]
    fn each_operation_is_stable() {
        for route in declared_routes([&ROUTES]) {
            assert!(route.is_stable, "{} {}", route.method, route.path);
        }
    }
}
