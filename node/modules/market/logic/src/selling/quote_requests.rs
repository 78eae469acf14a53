//! Lists the open quote requests of customers and of boards as one list, in the order in which they
//! came.
//!
//! Both kinds are numbered in memory. For a customer's quote request, the cache holds only what a
//! filter needs, so that its answers are gone when the request ends.

use std::{
    cmp::Reverse,
    collections::{BTreeMap, HashMap},
    time::Duration,
};

use allod_api::{
    ListReceivedQuoteRequests, ReceivedQuoteRequestJson, ReceivedQuoteRequestsJson, Time,
    convert_all, to_texts,
};
use allod_handlers::server::{Api, Reply, bad_parameter, parse_page};
use allod_messages::quotable;
use allod_protocol::{
    exchanges::offers::{
        ListPeerQuoteRequests, ListQuotesFor, OwnOfferView, PeerQuoteRequestView,
        ShowPeerQuoteRequest,
    },
    model::{
        id::join_first_ids,
        limits::QUOTES_PER_SELLER_MAX,
        refusal::Refusal,
        relay::{Area, Category, QuoteRequestId},
        time::Timestamp,
        value::Value,
    },
    step::command::{EventKind, Page},
    wire::post::Need,
};
use allod_runtime::{
    failure::{Failure, NodeRefusal},
    system::wait_for_flag,
};
use allod_shop::customers::roster::Names;
use allod_text::{json::to_json, time_text::now};
use rand_core::Rng;
use tokio::{
    sync::{Mutex, OwnedMutexGuard},
    time::{Instant, sleep, sleep_until},
};

use crate::selling::{
    board_sync::{self, BoardSync},
    boards::Boards,
};

/// The customers' quote requests that one step reads.
const QUOTE_REQUESTS_PER_STEP: usize = 200;
/// A listing that waits is rebuilt at most this often, however fast quote requests arrive that
/// don't match.
const POLL_PAUSE: Duration = Duration::from_millis(100);

/// The open quote requests of customers.
struct CustomerQuoteRequests {
    /// A random number that distinguishes the cursors of this cache from those of an earlier one.
    epoch: u64,
    /// The revision of the relationships at which it was read.
    revision: Option<u64>,
    quote_requests: BTreeMap<u64, QuoteRequestSummary>,
}

impl Default for CustomerQuoteRequests {
    fn default() -> Self {
        Self {
            epoch: allod_platform::rng().next_u64(),
            revision: None,
            quote_requests: BTreeMap::new(),
        }
    }
}

/// What a filter needs to know of a customer's quote request.
struct QuoteRequestSummary {
    id: QuoteRequestId,
    category: Category,
    area: Area,
    until: Timestamp,
    is_answered: bool,
}

impl From<PeerQuoteRequestView> for QuoteRequestSummary {
    fn from(view: PeerQuoteRequestView) -> Self {
        Self {
            id: view.id,
            until: view.need.until(),
            category: view.need.category,
            area: view.need.area,
            is_answered: !view.quotes.is_empty(),
        }
    }
}

/// Where a quote request came from.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Source {
    Customers,
    Markets,
}

/// Which quote requests are listed.
pub struct QuoteRequestFilter {
    category: Option<Category>,
    area: Option<Area>,
    source: Option<Source>,
    page: Page,
    is_newest_first: bool,
}

impl QuoteRequestFilter {
    /// Checks the parameters of a listing.
    pub fn parse(request: ListReceivedQuoteRequests) -> Reply<Self> {
        let invalid = |what: &str| NodeRefusal::BadSelling {
            what: what.to_owned(),
        };
        let category = request
            .category
            .map(|text| Category::parse(&text).ok_or_else(|| invalid("category")));
        let area = request
            .area
            .map(|text| Area::parse(&text).ok_or_else(|| invalid("area")));

        Ok(Self {
            category: category.transpose()?,
            area: area.transpose()?,
            source: match request.from.as_deref() {
                None => None,
                Some("customers") => Some(Source::Customers),
                Some("markets") => Some(Source::Markets),
                Some(_) => return Err(bad_parameter("from", "is not customers or markets")),
            },
            page: parse_page(request.limit, request.after)?,
            is_newest_first: request.newest,
        })
    }

    /// Whether this is the first page of a listing that includes the quote requests at markets.
    pub fn begins_with_markets(&self) -> bool {
        self.page.after.is_none() && self.source != Some(Source::Customers)
    }

    fn matches(&self, source: Source, category: Category, area: &Area) -> bool {
        self.source.is_none_or(|required| required == source)
            && self.category.is_none_or(|required| required == category)
            && self
                .area
                .as_ref()
                .is_none_or(|required| required.overlaps(area))
    }

    /// The number in the cursor, which has the form `EPOCH.NUMBER`. A cursor of another epoch
    /// counts as none.
    fn parse_cursor(&self, epoch: u64) -> Reply<Option<u64>> {
        let Some(cursor) = &self.page.after else {
            return Ok(None);
        };

        let invalid = || bad_parameter("after", "is no cursor");
        let (cursor_epoch, number) = cursor.split_once('.').ok_or_else(invalid)?;
        let cursor_epoch = u64::from_str_radix(cursor_epoch, 16).map_err(|_| invalid())?;
        let number = number.parse().map_err(|_| invalid())?;
        Ok((cursor_epoch == epoch).then_some(number))
    }
}

/// An open quote request, of either kind.
pub struct OpenQuoteRequest {
    pub id: QuoteRequestId,
    pub need: Need,
    /// It is `None` for a quote request on a board.
    pub from_customer: Option<PeerQuoteRequestView>,
}

/// Refuses on a person's node.
pub fn require_company(api: &Api) -> Reply<()> {
    if api.is_company() {
        Ok(())
    } else {
        Err(NodeRefusal::OnlySellers {}.into())
    }
}

/// Drops the cache. The engine must be locked already.
pub async fn clear_cache(api: &Api) {
    *api.state::<Mutex<CustomerQuoteRequests>>().lock().await = CustomerQuoteRequests::default();
}

/// Brings the cache of customers' quote requests up to date, and locks it.
async fn lock_customer_quote_requests(api: &Api) -> Reply<OwnedMutexGuard<CustomerQuoteRequests>> {
    require_company(api)?;
    let mut cache = api
        .state::<Mutex<CustomerQuoteRequests>>()
        .lock_owned()
        .await;
    let (revision, _) = api.event_buffer().changes.changed_since(None);
    if cache.revision == Some(revision) {
        return Ok(cache);
    }

    let summaries = load_summaries(api).await?;

    // A quote request retains its number, so that cursors stay valid.
    let known_numbers: HashMap<_, _> = cache
        .quote_requests
        .iter()
        .map(|(number, summary)| (summary.id, *number))
        .collect();
    let sync = api.state::<BoardSync>();
    cache.quote_requests.clear();
    for summary in summaries {
        let number = match known_numbers.get(&summary.id) {
            Some(number) => *number,
            None => sync.boards().allocate_number(),
        };
        cache.quote_requests.insert(number, summary);
    }

    cache.revision = Some(revision);
    Ok(cache)
}

/// Reads all open quote requests of customers from the engine, in the order of their arrival.
async fn load_summaries(api: &Api) -> Reply<Vec<QuoteRequestSummary>> {
    let mut summaries = Vec::new();
    let mut page = Page {
        limit: QUOTE_REQUESTS_PER_STEP,
        after: None,
    };
    loop {
        let listing = api.output(ListPeerQuoteRequests(page.clone())).await?;
        for view in listing.items {
            summaries.push((view.arrived, QuoteRequestSummary::from(view)));
        }

        page.after = listing.next;
        if page.after.is_none() {
            break;
        }
    }

    summaries.sort_by_key(|(arrived, _)| *arrived);
    Ok(summaries.into_iter().map(|(_, summary)| summary).collect())
}

/// How many quote requests wait for the company.
pub struct QuoteRequestCounts {
    /// The customers' quote requests without a quote.
    pub unanswered: usize,
    pub on_boards: usize,
}

/// Counts the open quote requests.
pub async fn count(api: &Api) -> Reply<QuoteRequestCounts> {
    let cache = lock_customer_quote_requests(api).await?;
    let now = now();
    let unanswered = cache
        .quote_requests
        .values()
        .filter(|summary| !summary.is_answered && now < summary.until)
        .count();
    let on_boards = api.state::<BoardSync>().boards().quote_requests().len();
    Ok(QuoteRequestCounts {
        unanswered,
        on_boards,
    })
}

/// Lists one page of the cached quote requests. It calls no relay.
pub async fn list(api: &Api, filter: &QuoteRequestFilter) -> Reply<ReceivedQuoteRequestsJson> {
    let sync = api.state::<BoardSync>();
    let cache = lock_customer_quote_requests(api).await?;
    let (mut listing, selected) = select_page(&sync, &cache, filter)?;
    drop(cache);

    let mut quote_requests = Vec::new();
    for (id, board_need) in selected {
        match board_need {
            Some(need) => quote_requests.push(OpenQuoteRequest {
                id,
                need,
                from_customer: None,
            }),
            None => {
                quote_requests.extend(find_customer_quote_request(api, &id.to_full_string()).await?)
            }
        }
    }

    listing.items = describe_quote_requests(api, quote_requests).await?;
    Ok(listing)
}

/// The ids of the quote requests on a page. Those of boards come with their need.
type PageIds = Vec<(QuoteRequestId, Option<Need>)>;

/// A quote request that matches a filter.
struct Candidate<'a> {
    number: u64,
    id: QuoteRequestId,
    /// It is `None` for a customer's quote request, which only the engine has in full.
    need: Option<&'a Need>,
}

/// The open quote requests of both kinds that match a filter, on any page.
fn find_candidates<'a>(
    cache: &CustomerQuoteRequests,
    boards: &'a Boards,
    filter: &QuoteRequestFilter,
    now: Timestamp,
) -> Vec<Candidate<'a>> {
    let mut candidates = Vec::new();
    for (&number, quote_request) in &cache.quote_requests {
        if now < quote_request.until
            && filter.matches(
                Source::Customers,
                quote_request.category,
                &quote_request.area,
            )
        {
            candidates.push(Candidate {
                number,
                id: quote_request.id,
                need: None,
            });
        }
    }

    for (&number, quote_request) in boards.quote_requests() {
        let need = &quote_request.need;
        if now < need.until() && filter.matches(Source::Markets, need.category, &need.area) {
            candidates.push(Candidate {
                number,
                id: quote_request.id,
                need: Some(need),
            });
        }
    }
    candidates
}

/// Selects the quote requests of a page. Returns the page without its items, and their ids.
fn select_page(
    sync: &BoardSync,
    cache: &CustomerQuoteRequests,
    filter: &QuoteRequestFilter,
) -> Reply<(ReceivedQuoteRequestsJson, PageIds)> {
    let behind = sync.lagging_relays();
    let after = filter.parse_cursor(cache.epoch)?;
    let now = now();
    let boards = sync.boards();
    let mut candidates = find_candidates(cache, &boards, filter, now);
    let found = candidates.len();

    if filter.is_newest_first {
        candidates.retain(|quote_request| after.is_none_or(|after| quote_request.number < after));
        candidates.sort_by_key(|quote_request| Reverse(quote_request.number));
    } else {
        candidates.retain(|quote_request| after.is_none_or(|after| quote_request.number > after));
        candidates.sort_by_key(|quote_request| quote_request.number);
    }

    let limit = filter.page.limit;
    let cursor_at = |number: u64| format!("{:x}.{number}", cache.epoch);
    let next = (candidates.len() > limit).then(|| cursor_at(candidates[limit - 1].number));
    candidates.truncate(limit);

    let listing = ReceivedQuoteRequestsJson {
        items: Vec::new(),
        cursor: next
            .clone()
            .unwrap_or_else(|| cursor_at(boards.last_number())),
        next,
        found,
        behind: to_texts(&behind),
        cut: boards.is_truncated(),
    };
    let ids = candidates
        .into_iter()
        .map(|quote_request| (quote_request.id, quote_request.need.cloned()))
        .collect();
    Ok((listing, ids))
}

/// Like [`list`], but waits until a quote request matches or the deadline has passed.
pub async fn list_or_wait(
    api: &Api,
    filter: &QuoteRequestFilter,
    deadline: Instant,
) -> Reply<ReceivedQuoteRequestsJson> {
    let events = api.event_buffer();
    loop {
        let last_event = events.newest_number();
        let listing = list(api, filter).await?;
        let is_empty = listing.items.is_empty() && listing.next.is_none();
        let has_news = is_empty
            && tokio::select! {
                biased;
                () = sleep_until(deadline) => false,
                () = wait_for_flag(api.stopping()) => false,
                _ = events.wait_for(EventKind::QuoteRequest, last_event) => true,
            };

        if !has_news {
            return Ok(listing);
        }
        sleep(POLL_PAUSE).await;
    }
}

/// Finds the one open quote request whose id begins with `prefix`. The markets are read if none is
/// known.
///
/// # Errors
/// If no quote request or several have such an id.
pub async fn resolve(api: &Api, prefix: &str) -> Reply<OpenQuoteRequest> {
    require_company(api)?;
    let mut matches = find_known(api, prefix).await?;
    if matches.is_empty() {
        board_sync::sync_now(api).await?;
        matches = find_known(api, prefix).await?;
    }

    if matches.len() > 1 {
        let fits = join_first_ids(
            matches
                .iter()
                .map(|quote_request| quote_request.id.to_full_string()),
        );
        return Err(Refusal::Ambiguous {
            beginning: prefix.to_owned(),
            fits,
        }
        .into());
    }

    match matches.pop() {
        Some(quote_request) => Ok(quote_request),
        // Nothing is stored about a quote request that has ended. A whole id was copied from a
        // listing, so that request was open once.
        None if QuoteRequestId::parse(prefix).is_some() => {
            let id = prefix.to_owned();
            Err(NodeRefusal::QuoteRequestNotOpen { id }.into())
        }
        None => Err(no_such_case(prefix, "quote received")),
    }
}

/// The quote requests of customers and of the cached boards whose id begins with `prefix`.
async fn find_known(api: &Api, prefix: &str) -> Reply<Vec<OpenQuoteRequest>> {
    /// Enough to report an ambiguous prefix.
    const BOARD_MATCHES_MAX: usize = 8;

    let mut matches = Vec::new();
    matches.extend(find_customer_quote_request(api, prefix).await?);

    let sync = api.state::<BoardSync>();
    for quote_request in sync.boards().find_by_prefix(prefix).take(BOARD_MATCHES_MAX) {
        matches.push(OpenQuoteRequest {
            id: quote_request.id,
            need: quote_request.need.clone(),
            from_customer: None,
        });
    }
    Ok(matches)
}

/// The failure for an id that names nothing. `verb` is the command that lists what there is.
pub fn no_such_case(id: &str, verb: &str) -> Failure {
    Refusal::NoSuchCase {
        id: id.chars().take(64).collect(),
        verb: verb.to_owned(),
    }
    .into()
}

/// Finds the customer's open quote request whose id begins with `prefix`.
async fn find_customer_quote_request(api: &Api, prefix: &str) -> Reply<Option<OpenQuoteRequest>> {
    let found = api.find(ShowPeerQuoteRequest(prefix.to_owned())).await?;
    Ok(found.map(|quote_request| OpenQuoteRequest {
        id: quote_request.id,
        need: quote_request.need.clone(),
        from_customer: Some(quote_request),
    }))
}

impl OpenQuoteRequest {
    /// The quote request without its customer and our quotes.
    fn public_json(&self) -> ReceivedQuoteRequestJson {
        let need = &self.need;
        let answers = need.tells.iter().map(|(answer, value)| {
            let value = to_json(&Value::Scalar(value.clone()));
            (answer.as_str().to_owned(), value)
        });

        ReceivedQuoteRequestJson {
            quote_request: self.id.to_full_string(),
            category: need.category.as_str().to_owned(),
            area: need.area.to_string(),
            until: Time(need.until()),
            tells: answers.collect(),
            says: Some(quotable(&need.says)).filter(|says| !says.is_empty()),
            ..ReceivedQuoteRequestJson::default()
        }
    }

    /// The quote request with its customer and our quotes. `quotes` is used only for a request on a
    /// board, since a customer's comes with its own.
    fn into_json(self, quotes: &[OwnOfferView], names: &Names) -> ReceivedQuoteRequestJson {
        let mut json = self.public_json();
        let quotes_left = if let Some(quote_request) = self.from_customer {
            json.who = Some(names.name_of(quote_request.person));
            json.clauses = convert_all(&quote_request.terms);
            json.quotes = quote_request
                .quotes
                .iter()
                .map(|id| id.to_full_string())
                .collect();
            json.terms = Some(quote_request.terms_code.unwrap_or_else(|| "own".to_owned()));
            json.peer = Some(quote_request.peer);
            json.accepts_terms = Some(quote_request.accepts_terms);
            quote_request.quotes_left
        } else {
            json.quotes = quotes
                .iter()
                .filter(|quote| can_be_chosen(quote))
                .map(|quote| quote.id.to_full_string())
                .collect();
            QUOTES_PER_SELLER_MAX.saturating_sub(quotes.len())
        };

        json.quotes_left = (quotes_left < QUOTES_PER_SELLER_MAX).then_some(quotes_left);
        json
    }
}

/// Describes quote requests with their customers and our quotes.
pub async fn describe_quote_requests(
    api: &Api,
    quote_requests: Vec<OpenQuoteRequest>,
) -> Reply<Vec<ReceivedQuoteRequestJson>> {
    let ids = quote_requests
        .iter()
        .map(|quote_request| quote_request.id)
        .collect();
    let quotes = api.output(ListQuotesFor(ids)).await?;
    let customers = quote_requests
        .iter()
        .filter_map(|quote_request| quote_request.from_customer.as_ref())
        .map(|view| view.person)
        .collect();
    let names = Names::load(api, customers).await?;

    Ok(quote_requests
        .into_iter()
        .zip(quotes)
        .map(|(quote_request, quotes)| quote_request.into_json(&quotes, &names))
        .collect())
}

/// Whether a stranger has this quote or will get it, and may choose it.
pub fn can_be_chosen(quote: &OwnOfferView) -> bool {
    quote.ended.is_none() && !quote.relays.is_empty()
}

/// Whether this is a running quote that was not chosen, and whose quote request is no longer open.
pub async fn is_quote_request_closed(api: &Api, quote: &OwnOfferView) -> Reply<bool> {
    if quote.ended.is_some() || !quote.chosen_by.is_empty() {
        return Ok(false);
    }
    let Some(quote_request) = quote.quote_request else {
        return Ok(false);
    };

    if quote.person.is_some() {
        return Ok(
            find_customer_quote_request(api, &quote_request.to_full_string())
                .await?
                .is_none(),
        );
    }

    let sync = api.state::<BoardSync>();
    Ok(can_be_chosen(quote) && sync.is_quote_request_gone(quote_request, quote.offer.category))
}
