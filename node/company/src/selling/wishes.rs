//! Lists the open wishes of customers and of boards as one list, in the order in which they came.
//!
//! Both kinds are numbered in memory. Of a customer's wish only what a filter needs is cached, so
//! that its answers are gone when the wish ends.

use std::{
    cmp::Reverse,
    collections::{BTreeMap, HashMap},
    time::Duration,
};

use allod_api::{IntentJson, IntentsJson, ListIntents, Time, convert_all, to_texts};
use allod_app::server::{Api, bad_parameter, parse_page};
use allod_core::{
    failure::{Failure, NodeRefusal},
    system::wait_for_flag,
};
use allod_formats::{json::to_json, time_text::now};
use allod_messages::quotable;
use allod_protocol::{
    exchanges::offers::{ListPeerWishes, ListQuotesFor, OwnOfferView, PeerWishView, ShowPeerWish},
    model::{
        id::join_first_ids,
        limits::QUOTES_PER_SELLER_MAX,
        refusal::Refusal,
        relay::{Area, Category, WishId},
        time::Timestamp,
        value::Value,
    },
    step::command::Page,
    wire::post::Need,
};
use rand_core::Rng;
use tokio::{
    sync::{Mutex, OwnedMutexGuard},
    time::{Instant, sleep, sleep_until},
};

use crate::{
    customers::roster::{self, Roster},
    selling::{
        board_sync,
        board_sync::{BoardSync, WISH_EVENT},
        boards::Boards,
    },
};

/// The customers' wishes that one step reads.
const WISHES_PER_STEP: usize = 200;
/// A listing that waits is rebuilt at most this often, however fast wishes arrive that don't match.
const POLL_PAUSE: Duration = Duration::from_millis(100);

/// The open wishes of customers.
struct CustomerWishes {
    /// A random number that distinguishes the cursors of this cache from those of an earlier one.
    epoch: u64,
    /// The revision of the relationships at which it was read.
    revision: Option<u64>,
    wishes: BTreeMap<u64, WishSummary>,
}

impl Default for CustomerWishes {
    fn default() -> Self {
        Self {
            epoch: allod_platform::rng().next_u64(),
            revision: None,
            wishes: BTreeMap::new(),
        }
    }
}

/// What a filter needs to know of a customer's wish.
struct WishSummary {
    id: WishId,
    category: Category,
    area: Area,
    until: Timestamp,
    is_answered: bool,
}

impl From<PeerWishView> for WishSummary {
    fn from(view: PeerWishView) -> Self {
        Self {
            id: view.id,
            until: view.need.until(),
            category: view.need.category,
            area: view.need.area,
            is_answered: !view.quotes.is_empty(),
        }
    }
}

/// Where a wish came from.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Source {
    Customers,
    Relays,
}

/// Which wishes are listed.
pub struct WishFilter {
    category: Option<Category>,
    area: Option<Area>,
    source: Option<Source>,
    page: Page,
    is_newest_first: bool,
}

impl WishFilter {
    /// Checks the parameters of a listing.
    pub fn parse(request: ListIntents) -> Result<Self, Failure> {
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
                Some("relays") => Some(Source::Relays),
                Some(_) => return Err(bad_parameter("from", "is not customers or relays")),
            },
            page: parse_page(request.limit, request.after)?,
            is_newest_first: request.newest,
        })
    }

    /// Whether this is the first page of a listing that includes the wishes at markets.
    pub fn begins_with_relays(&self) -> bool {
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
    fn parse_cursor(&self, epoch: u64) -> Result<Option<u64>, Failure> {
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

/// An open wish, of either kind.
pub struct OpenWish {
    pub id: WishId,
    pub need: Need,
    /// It is `None` for a wish on a board.
    pub from_customer: Option<PeerWishView>,
}

/// Refuses on a person's node.
pub fn require_company(api: &Api) -> Result<(), Failure> {
    if api.is_company() {
        Ok(())
    } else {
        Err(NodeRefusal::OnlySellers {}.into())
    }
}

/// Drops the cache. The engine must be locked already.
pub async fn clear_cache(api: &Api) {
    *api.state::<Mutex<CustomerWishes>>().lock().await = CustomerWishes::default();
}

/// Brings the cache of customers' wishes up to date, and locks it.
async fn lock_customer_wishes(api: &Api) -> Result<OwnedMutexGuard<CustomerWishes>, Failure> {
    require_company(api)?;
    let mut cache = api.state::<Mutex<CustomerWishes>>().lock_owned().await;
    let (revision, _) = api.event_buffer().changes.changed_since(None);
    if cache.revision == Some(revision) {
        return Ok(cache);
    }

    let summaries = load_summaries(api).await?;

    // A wish retains its number, so that cursors stay valid.
    let known_numbers: HashMap<_, _> = cache
        .wishes
        .iter()
        .map(|(number, summary)| (summary.id, *number))
        .collect();
    let sync = api.state::<BoardSync>();
    cache.wishes.clear();
    for summary in summaries {
        let number = match known_numbers.get(&summary.id) {
            Some(number) => *number,
            None => sync.boards().allocate_number(),
        };
        cache.wishes.insert(number, summary);
    }

    cache.revision = Some(revision);
    Ok(cache)
}

/// Reads all open wishes of customers from the engine, in the order of their arrival.
async fn load_summaries(api: &Api) -> Result<Vec<WishSummary>, Failure> {
    let mut summaries = Vec::new();
    let mut page = Page {
        limit: WISHES_PER_STEP,
        after: None,
    };
    loop {
        let listing = api.output(ListPeerWishes(page.clone())).await?;
        for view in listing.items {
            summaries.push((view.arrived, WishSummary::from(view)));
        }

        page.after = listing.next;
        if page.after.is_none() {
            break;
        }
    }

    summaries.sort_by_key(|(arrived, _)| *arrived);
    Ok(summaries.into_iter().map(|(_, summary)| summary).collect())
}

/// How many wishes wait for the company.
pub struct WishCounts {
    /// The customers' wishes without a quote.
    pub unanswered: usize,
    pub on_boards: usize,
}

/// Counts the open wishes.
pub async fn count(api: &Api) -> Result<WishCounts, Failure> {
    let cache = lock_customer_wishes(api).await?;
    let now = now();
    let unanswered = cache
        .wishes
        .values()
        .filter(|summary| !summary.is_answered && now < summary.until)
        .count();
    let on_boards = api.state::<BoardSync>().boards().wishes().len();
    Ok(WishCounts {
        unanswered,
        on_boards,
    })
}

/// Lists one page of the cached wishes. It calls no market.
pub async fn list(api: &Api, filter: &WishFilter) -> Result<IntentsJson, Failure> {
    let sync = api.state::<BoardSync>();
    let cache = lock_customer_wishes(api).await?;
    let (mut listing, selected) = select_page(&sync, &cache, filter)?;
    drop(cache);

    let mut wishes = Vec::new();
    for (id, board_need) in selected {
        match board_need {
            Some(need) => wishes.push(OpenWish {
                id,
                need,
                from_customer: None,
            }),
            None => wishes.extend(find_customer_wish(api, &id.to_full_string()).await?),
        }
    }

    listing.items = describe_wishes(api, wishes).await?;
    Ok(listing)
}

/// The ids of the wishes on a page. Those of boards come with their need.
type PageIds = Vec<(WishId, Option<Need>)>;

/// A wish that matches a filter.
struct Candidate<'a> {
    number: u64,
    id: WishId,
    /// It is `None` for a customer's wish, which only the engine has in full.
    need: Option<&'a Need>,
}

/// The open wishes of both kinds that match a filter, on any page.
fn find_candidates<'a>(
    cache: &CustomerWishes,
    boards: &'a Boards,
    filter: &WishFilter,
    now: Timestamp,
) -> Vec<Candidate<'a>> {
    let mut candidates = Vec::new();
    for (&number, wish) in &cache.wishes {
        if now < wish.until && filter.matches(Source::Customers, wish.category, &wish.area) {
            candidates.push(Candidate {
                number,
                id: wish.id,
                need: None,
            });
        }
    }

    for (&number, wish) in boards.wishes() {
        let need = &wish.need;
        if now < need.until() && filter.matches(Source::Relays, need.category, &need.area) {
            candidates.push(Candidate {
                number,
                id: wish.id,
                need: Some(need),
            });
        }
    }
    candidates
}

/// Selects the wishes of a page. Returns the page without its items, and their ids.
fn select_page(
    sync: &BoardSync,
    cache: &CustomerWishes,
    filter: &WishFilter,
) -> Result<(IntentsJson, PageIds), Failure> {
    let behind = sync.lagging_relays();
    let after = filter.parse_cursor(cache.epoch)?;
    let now = now();
    let boards = sync.boards();
    let mut candidates = find_candidates(cache, &boards, filter, now);
    let found = candidates.len();

    if filter.is_newest_first {
        candidates.retain(|wish| after.is_none_or(|after| wish.number < after));
        candidates.sort_by_key(|wish| Reverse(wish.number));
    } else {
        candidates.retain(|wish| after.is_none_or(|after| wish.number > after));
        candidates.sort_by_key(|wish| wish.number);
    }

    let limit = filter.page.limit;
    let cursor_at = |number: u64| format!("{:x}.{number}", cache.epoch);
    let next = (candidates.len() > limit).then(|| cursor_at(candidates[limit - 1].number));
    candidates.truncate(limit);

    let listing = IntentsJson {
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
        .map(|wish| (wish.id, wish.need.cloned()))
        .collect();
    Ok((listing, ids))
}

/// Like [`list`], but waits until a wish matches or the deadline has passed.
pub async fn list_or_wait(
    api: &Api,
    filter: &WishFilter,
    deadline: Instant,
) -> Result<IntentsJson, Failure> {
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
                _ = events.wait_for(WISH_EVENT, last_event) => true,
            };

        if !has_news {
            return Ok(listing);
        }
        sleep(POLL_PAUSE).await;
    }
}

/// Finds the one open wish whose id begins with `prefix`. The markets are read if none is known.
///
/// # Errors
/// If no wish or several have such an id.
pub async fn resolve(api: &Api, prefix: &str) -> Result<OpenWish, Failure> {
    require_company(api)?;
    let mut matches = find_known(api, prefix).await?;
    if matches.is_empty() {
        board_sync::sync_now(api).await?;
        matches = find_known(api, prefix).await?;
    }

    if matches.len() > 1 {
        let fits = join_first_ids(matches.iter().map(|wish| wish.id.to_full_string()));
        return Err(Refusal::Ambiguous {
            beginning: prefix.to_owned(),
            fits,
        }
        .into());
    }

    match matches.pop() {
        Some(wish) => Ok(wish),
        // Nothing is stored of a wish that has ended. A whole id was copied from a listing, so its
        // wish was open once.
        None if WishId::parse(prefix).is_some() => {
            let id = prefix.to_owned();
            Err(NodeRefusal::WishNotOpen { id }.into())
        }
        None => Err(no_such_case(prefix, "intents")),
    }
}

/// The wishes of customers and of the cached boards whose id begins with `prefix`.
async fn find_known(api: &Api, prefix: &str) -> Result<Vec<OpenWish>, Failure> {
    /// Enough to report an ambiguous prefix.
    const BOARD_MATCHES_MAX: usize = 8;

    let mut matches = Vec::new();
    matches.extend(find_customer_wish(api, prefix).await?);

    let sync = api.state::<BoardSync>();
    for wish in sync.boards().find_by_prefix(prefix).take(BOARD_MATCHES_MAX) {
        matches.push(OpenWish {
            id: wish.id,
            need: wish.need.clone(),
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

/// Finds the customer's open wish whose id begins with `prefix`.
async fn find_customer_wish(api: &Api, prefix: &str) -> Result<Option<OpenWish>, Failure> {
    let found = api.find(ShowPeerWish(prefix.to_owned())).await?;
    Ok(found.map(|wish| OpenWish {
        id: wish.id,
        need: wish.need.clone(),
        from_customer: Some(wish),
    }))
}

impl OpenWish {
    /// The wish without its customer and our quotes.
    fn public_json(&self) -> IntentJson {
        let need = &self.need;
        let answers = need.tells.iter().map(|(answer, value)| {
            let value = to_json(&Value::Scalar(value.clone()));
            (answer.as_str().to_owned(), value)
        });

        IntentJson {
            intent: self.id.to_full_string(),
            category: need.category.as_str().to_owned(),
            area: need.area.to_string(),
            until: Time(need.until()),
            tells: answers.collect(),
            says: Some(quotable(&need.says)).filter(|says| !says.is_empty()),
            ..IntentJson::default()
        }
    }

    /// The wish with its customer and our quotes. `quotes` is used only for a wish on a board,
    /// since a customer's comes with its own.
    fn into_json(self, quotes: &[OwnOfferView], roster: &Roster) -> IntentJson {
        let mut json = self.public_json();
        let quotes_left = if let Some(wish) = self.from_customer {
            json.who = Some(roster.name_of(wish.person));
            json.clauses = convert_all(&wish.terms);
            json.quotes = wish.quotes.iter().map(|id| id.to_full_string()).collect();
            json.terms = Some(wish.terms_code.unwrap_or_else(|| "own".to_owned()));
            json.peer = Some(wish.peer);
            json.accepts_terms = Some(wish.accepts_terms);
            wish.quotes_left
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

/// Describes wishes with their customers and our quotes.
pub async fn describe_wishes(api: &Api, wishes: Vec<OpenWish>) -> Result<Vec<IntentJson>, Failure> {
    let ids = wishes.iter().map(|wish| wish.id).collect();
    let quotes = api.output(ListQuotesFor(ids)).await?;
    let customers = wishes
        .iter()
        .filter_map(|wish| wish.from_customer.as_ref())
        .map(|view| view.person)
        .collect();
    let roster = roster::lock_including(api, customers).await?;

    Ok(wishes
        .into_iter()
        .zip(quotes)
        .map(|(wish, quotes)| wish.into_json(&quotes, &roster))
        .collect())
}

/// Whether a stranger has this quote or will get it, and may choose it.
pub fn can_be_chosen(quote: &OwnOfferView) -> bool {
    quote.ended.is_none() && !quote.relays.is_empty()
}

/// Whether this is a running quote that was not chosen, and whose wish is no longer open.
pub async fn is_wish_closed(api: &Api, quote: &OwnOfferView) -> Result<bool, Failure> {
    if quote.ended.is_some() || !quote.chosen_by.is_empty() {
        return Ok(false);
    }
    let Some(wish) = quote.wish else {
        return Ok(false);
    };

    if quote.person.is_some() {
        return Ok(find_customer_wish(api, &wish.to_full_string())
            .await?
            .is_none());
    }

    let sync = api.state::<BoardSync>();
    Ok(can_be_chosen(quote) && sync.is_wish_gone(wish, quote.offer.category))
}
