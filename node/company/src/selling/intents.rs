//! Lists the open wishes of customers and of boards as one list, in the order in which they came.
//!
//! Both kinds are numbered in memory. Of a customer's wish only what a filter needs is cached, so
//! that its answers are gone when the wish ends.

use std::{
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
        market::{Area, Category, WishId},
        refusal::Refusal,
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
    customers::roster,
    selling::{
        board_sync,
        board_sync::{BoardSync, EVENT},
    },
};

/// The customers' wishes that one step reads.
const READ_AT_ONCE: usize = 200;
/// A listing that waits looks at most this often, however fast wishes come that it does not want.
const LOOKS_APART: Duration = Duration::from_millis(100);

/// The open wishes of customers.
struct CustomerWishes {
    /// Tells the cursors of this cache from those of an earlier one.
    run: u64,
    /// The revision of the relationships at which it was read.
    revision: Option<u64>,
    wishes: BTreeMap<u64, WishSummary>,
}

impl Default for CustomerWishes {
    fn default() -> Self {
        Self {
            run: allod_platform::rng().next_u64(),
            revision: None,
            wishes: BTreeMap::new(),
        }
    }
}

struct WishSummary {
    id: WishId,
    category: Category,
    area: Area,
    until: Timestamp,
    is_answered: bool,
}

/// Where a wish came from.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Source {
    Customers,
    Markets,
}

/// Which wishes are listed.
pub struct IntentFilter {
    category: Option<Category>,
    area: Option<Area>,
    source: Option<Source>,
    page: Page,
    is_newest_first: bool,
}

impl IntentFilter {
    pub fn read(request: ListIntents) -> Result<Self, Failure> {
        let bad = |what: &str| NodeRefusal::BadSelling {
            what: what.to_owned(),
        };
        let category = request
            .category
            .map(|word| Category::parse(&word).ok_or_else(|| bad("category")));
        let area = request
            .area
            .map(|word| Area::parse(&word).ok_or_else(|| bad("area")));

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

    /// Whether this is the first page, of a listing that has wishes of markets.
    pub fn begins_with_markets(&self) -> bool {
        self.page.after.is_none() && self.source != Some(Source::Customers)
    }

    fn fits(&self, source: Source, category: Category, area: &Area) -> bool {
        self.source.is_none_or(|wanted| wanted == source)
            && self.category.is_none_or(|wanted| wanted == category)
            && self
                .area
                .as_ref()
                .is_none_or(|wanted| wanted.overlaps(area))
    }

    /// The number in the cursor, unless that is of an earlier run.
    fn after(&self, run: u64) -> Result<Option<u64>, Failure> {
        let Some(cursor) = &self.page.after else {
            return Ok(None);
        };

        let read = |(run, number): (&str, &str)| {
            Some((u64::from_str_radix(run, 16).ok()?, number.parse().ok()?))
        };
        let (of, number) = cursor
            .split_once('.')
            .and_then(read)
            .ok_or_else(|| bad_parameter("after", "is no cursor"))?;
        Ok((of == run).then_some(number))
    }
}

/// An open wish, of either kind.
pub struct OpenWish {
    pub id: WishId,
    pub need: Need,
    /// It is `None` for a wish on a board.
    pub of_customer: Option<PeerWishView>,
}

/// Refuses on a person's node.
pub fn only_companies(api: &Api) -> Result<(), Failure> {
    if api.is_company() {
        Ok(())
    } else {
        Err(NodeRefusal::OnlySellers {}.into())
    }
}

/// Drops the cache. The engine must be locked already.
pub async fn forget(api: &Api) {
    *api.state::<Mutex<CustomerWishes>>().lock().await = CustomerWishes::default();
}

/// The wishes of customers as they are now.
async fn sent(api: &Api) -> Result<OwnedMutexGuard<CustomerWishes>, Failure> {
    only_companies(api)?;
    let mut sent = api.state::<Mutex<CustomerWishes>>().lock_owned().await;
    let (revision, _) = api.event_buffer().changes.changed_since(None);
    if sent.revision == Some(revision) {
        return Ok(sent);
    }

    let mut open = Vec::new();
    let mut page = Page {
        limit: READ_AT_ONCE,
        after: None,
    };
    loop {
        let listing = api.output(ListPeerWishes(page.clone())).await?;
        open.extend(listing.items.into_iter().map(
            |PeerWishView {
                 id,
                 arrived,
                 need,
                 quotes,
                 ..
             }| {
                let until = need.until();
                let is_answered = !quotes.is_empty();
                (
                    arrived,
                    WishSummary {
                        id,
                        category: need.category,
                        area: need.area,
                        until,
                        is_answered,
                    },
                )
            },
        ));
        page.after = listing.next;
        if page.after.is_none() {
            break;
        }
    }

    open.sort_by_key(|(arrived, _)| *arrived);
    let numbers: HashMap<_, _> = sent
        .wishes
        .iter()
        .map(|(number, brief)| (brief.id, *number))
        .collect();
    let following = api.state::<BoardSync>();
    let number = |id| {
        numbers
            .get(&id)
            .copied()
            .unwrap_or_else(|| following.boards().next_number())
    };
    sent.wishes = open
        .into_iter()
        .map(|(_, brief)| (number(brief.id), brief))
        .collect();
    sent.revision = Some(revision);
    Ok(sent)
}

/// Counts the customers' wishes without a quote, and the wishes on boards.
pub async fn counts(api: &Api) -> Result<(usize, usize), Failure> {
    let sent = sent(api).await?;
    let now = now();
    let unanswered = sent
        .wishes
        .values()
        .filter(|brief| !brief.is_answered && now < brief.until)
        .count();
    Ok((unanswered, api.state::<BoardSync>().boards().wishes().len()))
}

/// One page of what is in memory. No market is asked.
pub async fn list(api: &Api, wanted: &IntentFilter) -> Result<IntentsJson, Failure> {
    let following = api.state::<BoardSync>();
    let sent = sent(api).await?;
    let (mut listing, shown) = select(&following, &sent, wanted)?;
    drop(sent);
    let mut open = Vec::new();
    for (id, need) in shown {
        open.extend(match need {
            Some(need) => Some(OpenWish {
                id,
                need,
                of_customer: None,
            }),
            None => of_customer(api, &id.long()).await?,
        });
    }

    listing.items = described(api, open).await?;
    Ok(listing)
}

type PageIds = Vec<(WishId, Option<Need>)>;

/// The page without its items, and their ids. Those of boards come with their need.
fn select(
    following: &BoardSync,
    sent: &CustomerWishes,
    wanted: &IntentFilter,
) -> Result<(IntentsJson, PageIds), Failure> {
    let behind = following.behind();
    let after = wanted.after(sent.run)?;
    let now = now();
    let boards = following.boards();
    let of_customers = (sent.wishes.iter())
        .filter(|(_, brief)| {
            now < brief.until && wanted.fits(Source::Customers, brief.category, &brief.area)
        })
        .map(|(number, brief)| (*number, brief.id, None));

    let of_boards = (boards
        .wishes()
        .iter()
        .map(|(number, heard)| (*number, heard.id, &heard.need)))
    .filter(|(.., need)| {
        now < need.until() && wanted.fits(Source::Markets, need.category, &need.area)
    })
    .map(|(number, id, need)| (number, id, Some(need)));
    let mut fitting = Vec::from_iter(of_customers.chain(of_boards));
    let found = fitting.len();

    let is_ahead = |number: u64, after: u64| {
        if wanted.is_newest_first {
            number < after
        } else {
            number > after
        }
    };
    fitting.retain(|(number, ..)| after.is_none_or(|after| is_ahead(*number, after)));
    fitting.sort_by_key(|(number, ..)| {
        if wanted.is_newest_first {
            u64::MAX - number
        } else {
            *number
        }
    });
    let cursor = |number: u64| format!("{:x}.{number}", sent.run);
    let next =
        (fitting.len() > wanted.page.limit).then(|| cursor(fitting[wanted.page.limit - 1].0));
    fitting.truncate(wanted.page.limit);

    let listing = IntentsJson {
        items: Vec::new(),
        cursor: next.clone().unwrap_or_else(|| cursor(boards.last_number())),
        next,
        found,
        behind: to_texts(&behind),
        cut: boards.is_cut(),
    };

    Ok((
        listing,
        fitting
            .into_iter()
            .map(|(_, id, need)| (id, need.cloned()))
            .collect(),
    ))
}

/// Like [`list`], but waits until a wish fits or the time has come.
pub async fn await_list(
    api: &Api,
    wanted: &IntentFilter,
    until: Instant,
) -> Result<IntentsJson, Failure> {
    let events = api.event_buffer();
    loop {
        let seen = events.newest_number();
        let listing = list(api, wanted).await?;
        let has_news = listing.items.is_empty()
            && listing.next.is_none()
            && tokio::select! {
                biased;
                () = sleep_until(until) => false,
                () = wait_for_flag(api.stopping()) => false,
                _ = events.wait_for(EVENT, seen) => true,
            };

        if !has_news {
            return Ok(listing);
        }
        sleep(LOOKS_APART).await;
    }
}

/// The open wish whose id begins like this. The markets are asked if it is not known.
pub async fn named(api: &Api, beginning: &str) -> Result<OpenWish, Failure> {
    only_companies(api)?;
    let known = async || {
        let sent = of_customer(api, beginning).await?;
        let following = api.state::<BoardSync>();
        let boards = following.boards();
        let heard = boards.named(beginning).take(8).map(|heard| OpenWish {
            id: heard.id,
            need: heard.need.clone(),
            of_customer: None,
        });
        Ok::<_, Failure>(Vec::from_iter(sent.into_iter().chain(heard)))
    };
    let mut fitting = known().await?;
    if fitting.is_empty() {
        board_sync::ask(api).await?;
        fitting = known().await?;
    }

    if fitting.len() > 1 {
        let fits = join_first_ids(fitting.iter().map(|open| open.id.long()));
        return Err(Refusal::Ambiguous {
            beginning: beginning.to_owned(),
            fits,
        }
        .into());
    }

    // Nothing is kept of a wish that has ended. A whole id was copied from a listing, so its wish
    // was open once.
    fitting.pop().ok_or_else(|| match WishId::parse(beginning) {
        Some(_) => NodeRefusal::WishNotOpen {
            id: beginning.to_owned(),
        }
        .into(),
        None => no_such_case(beginning, "intents"),
    })
}

/// The failure for an id that names nothing. `verb` is the command that lists what there is.
pub fn no_such_case(id: &str, verb: &str) -> Failure {
    Refusal::NoSuchCase {
        id: id.chars().take(64).collect(),
        verb: verb.to_owned(),
    }
    .into()
}

async fn of_customer(api: &Api, beginning: &str) -> Result<Option<OpenWish>, Failure> {
    let found = api.find(ShowPeerWish(beginning.to_owned())).await?;
    Ok(found.map(|wish| OpenWish {
        id: wish.id,
        need: wish.need.clone(),
        of_customer: Some(wish),
    }))
}

impl OpenWish {
    /// The wish without its customer and our quotes.
    fn as_posted(&self) -> IntentJson {
        let need = &self.need;
        let told = need.tells.iter().map(|(answer, value)| {
            (
                answer.as_str().to_owned(),
                to_json(&Value::Scalar(value.clone())),
            )
        });
        IntentJson {
            intent: self.id.long(),
            category: need.category.as_str().to_owned(),
            area: need.area.to_string(),
            until: Time(need.until()),
            tells: told.collect(),
            says: Some(quotable(&need.says)).filter(|says| !says.is_empty()),
            ..IntentJson::default()
        }
    }
}

/// Wishes with their customers and our quotes.
pub async fn described(api: &Api, open: Vec<OpenWish>) -> Result<Vec<IntentJson>, Failure> {
    let quotes = api
        .output(ListQuotesFor(open.iter().map(|open| open.id).collect()))
        .await?;
    let named = Vec::from_iter(
        open.iter()
            .filter_map(|open| Some(open.of_customer.as_ref()?.person)),
    );
    let roster = roster::knowing(api, named).await?;
    let describe = |(open, quotes): (OpenWish, Vec<_>)| {
        let mut json = open.as_posted();
        let left = if let Some(wish) = open.of_customer {
            json.who = Some(roster.who(wish.person));
            json.clauses = convert_all(&wish.terms);
            json.quotes = wish.quotes.iter().map(|id| id.long()).collect();
            json.terms = Some(wish.terms_code.unwrap_or_else(|| "own".to_owned()));
            json.peer = Some(wish.peer);
            json.accepts_terms = Some(wish.accepts_terms);
            wish.quotes_left
        } else {
            json.quotes = quotes
                .iter()
                .filter(|quote| can_be_chosen(quote))
                .map(|one| one.id.long())
                .collect();
            QUOTES_PER_SELLER_MAX.saturating_sub(quotes.len())
        };

        IntentJson {
            quotes_left: (left < QUOTES_PER_SELLER_MAX).then_some(left),
            ..json
        }
    };
    Ok(open.into_iter().zip(quotes).map(describe).collect())
}

/// Whether a stranger has this quote or will get it, and may choose it.
pub fn can_be_chosen(quote: &OwnOfferView) -> bool {
    quote.ended.is_none() && !quote.markets.is_empty()
}

/// Whether this is a running quote that was not chosen, and whose wish is no longer open.
pub async fn is_closed(api: &Api, quote: &OwnOfferView) -> Result<bool, Failure> {
    if quote.ended.is_some() || !quote.chosen_by.is_empty() {
        return Ok(false);
    }
    let Some(wish) = quote.wish else {
        return Ok(false);
    };
    if quote.person.is_some() {
        return Ok(of_customer(api, &wish.long()).await?.is_none());
    }
    Ok(can_be_chosen(quote)
        && api
            .state::<BoardSync>()
            .has_lost(wish, quote.offer.category))
}
