//! The quote requests that went to one company, and its offers.

use allod_api::{CompanyJson, CompareOffers, ComparedJson, ListQuoteRequests, Url};

use allod_page::framework::{PageContext, PageError, parts::*};

/// How many quote requests are searched for offers, since each has its prices worked out.
const COMPARED_MAX: usize = 10;

/// Whether it came from one of the company's peers, or the user typed it in. A seller's own words
/// prove nothing.
fn is_from(offer: &ComparedJson, company: &CompanyJson) -> bool {
    match &offer.peer {
        Some(peer) => company.peers.contains(peer),
        None => offer.is_typed() && company.is_called(&offer.from),
    }
}

/// Loads a row for each quote request in which the company has a part. It contacts no relay.
pub(super) async fn load_card(
    context: &PageContext,
    company: &CompanyJson,
) -> Result<Card, PageError> {
    let mut lines = Vec::new();
    let mut compared = 0;
    let is_its = |peer: &String| company.peers.contains(peer);
    let mut quote_requests = context.list_optional(ListQuoteRequests::new()).await?;
    quote_requests.sort_by_key(|quote_request| !quote_request.is_open());
    for quote_request in quote_requests {
        let mut offers = Vec::new();
        if (quote_request.is_open() || quote_request.chosen().is_some()) && compared < COMPARED_MAX
        {
            compared += 1;
            let found = context
                .call_optional(CompareOffers::new(&quote_request.quote_request).offline(true))
                .await?;
            offers = found.map(|found| found.items).unwrap_or_default();
            offers.retain(|offer| {
                !offer.current
                    && (quote_request.is_open() || quote_request.has_chosen(offer))
                    && is_from(offer, company)
            });
        }

        let state = match quote_request.chosen() {
            Some(choice) if !offers.is_empty() || choice.peer.iter().any(is_its) => {
                say("company-page-chosen")
            }
            _ if !offers.is_empty() => say(msg!("company-page-offered", count = offers.len())),
            _ if quote_request.sent_to.iter().any(is_its) => say("company-page-asked"),
            _ => continue,
        };

        let link = name_link(
            Url::new("/buy").segment(&quote_request.quote_request),
            &quote_request.text,
        );
        lines.push(Row::new(link).line(state));
    }
    Ok(Card::new("label-offers").part(rows(lines)))
}
