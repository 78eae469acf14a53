//! A person's wishes, the offers that are compared for them, and the choice (`docs/PROTOCOL.md`
//! §24).
//!
//! A wish stays at home until the user publishes it at markets or sends it to a company. Their own
//! text, highest price and typed-in offers never leave. The node judges prices and criteria, and
//! does all HTTP: it asks [`Errands`] what to do, and answers with [`Report`] and [`TakeQuotes`].
//! An offer is chosen with [`crate::step::command::ChooseOffer`].

mod compared;
mod deal;
mod exported;
mod plan;
mod publication;
mod row;
mod sending;

use std::time::Duration;

pub use compared::{AddOffer, Blocked, OfferView, Offers, Origin, RemoveOffer, TermsFor};
pub(crate) use deal::{Means, choose, closed, heard_from, repeat_choices, restored, tend};
pub(crate) use exported::add_to_export;
pub use plan::{Plan, Preview};
pub use publication::{BoxState, ChoicePost, Errands, Publish, Report, TakeQuotes, WishBox};
use row::WishRow;
pub use row::{Amount, DealState, Failure, Route};
pub use sending::{Draft, Follow, FollowView, Follows, SendTo};
use strum::{EnumString, IntoStaticStr};

use crate::{
    exchanges::offers::PeerWish,
    model::{
        limits::{TEXT_MAX_BYTES, WISH_LIFETIME_MAX},
        market::{Area, Category, IntentId, MarketUrl},
        path::FieldPath,
        refusal::Refusal,
        time::Timestamp,
    },
    peer::{about, log, relationship::Relationship},
    sharing::clauses::sets,
    step::{
        task::Task,
        tx::{StepError, StepResult, Tx},
    },
    wire::post::Need,
};

/// The most wishes that are open at once.
pub const OPEN_MAX: usize = 64;
/// The most wishes that are kept. The one that ended first makes room.
const KEPT_MAX: usize = 256;

/// How far a wish has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq, EnumString, IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
pub enum WishState {
    Private,
    /// It is to leave, and no market or company has it yet.
    Queued,
    /// A market or a company has it.
    Published,
    /// An offer is chosen. [`DealView::state`] says whether anything is lent yet.
    Chosen,
    /// It was closed, or its time is over.
    Closed,
}

impl WishState {
    /// The word on the command line and in JSON.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

/// A wish as its owner sees it.
#[derive(Clone, Debug)]
pub struct WishView {
    pub id: IntentId,
    pub text: String,
    pub category: Category,
    pub area: Option<Area>,
    /// The user's highest price.
    pub most: Option<Amount>,
    pub added: Timestamp,
    pub until: Timestamp,
    /// The name of the user's terms for it. `None` means the default.
    pub terms: Option<String>,
    pub state: WishState,
    pub ended: Option<Timestamp>,
    /// What was published.
    pub published: Option<Need>,
    /// The markets that it is for, each with whether it has the wish. Empty once the wish has
    /// ended.
    pub markets: Vec<(MarketUrl, bool)>,
    /// The companies at which it is open.
    pub sent: Vec<SentView>,
    /// The user's newest choice, also if it failed.
    pub deal: Option<DealView>,
}

/// A wish at one connected company.
#[derive(Clone, Debug)]
pub struct SentView {
    pub peer: String,
    pub need: Need,
    pub has_arrived: bool,
}

/// A choice, and what has become of it.
#[derive(Clone, Debug)]
pub struct DealView {
    /// The offer as the user saw it.
    pub offer: OfferView,
    pub at: Timestamp,
    pub lends: Vec<FieldPath>,
    pub route: Route,
    /// The seller's petname, once the user is connected with it.
    pub peer: Option<String>,
    pub state: DealState,
}

fn view(tx: &Tx<'_>, wish: WishRow) -> StepResult<WishView> {
    let mut sent = Vec::new();
    for one in PeerWish::copies(tx, &wish.copies)? {
        let peer = Relationship::load(tx, one.relationship)?;
        let own = log::own(tx, &peer)?;
        let has_arrived = one
            .entry
            .is_none_or(|(log, sequence)| log != own.log || sequence <= own.acknowledged);
        sent.push(SentView {
            peer: peer.petname,
            need: one.need,
            has_arrived,
        });
    }

    let markets = match &wish.publication {
        Some(publication) if wish.is_open(tx.wall()) => publication
            .boxes
            .iter()
            .map(|one| (one.market.clone(), one.is_posted))
            .collect::<Vec<_>>(),
        _ => Vec::new(),
    };

    let state = match &wish.deal {
        Some(deal) if !matches!(deal.state, DealState::Failed(_)) => WishState::Chosen,
        _ if !wish.is_open(tx.wall()) => WishState::Closed,
        _ if markets.iter().any(|(_, has)| *has) || sent.iter().any(|one| one.has_arrived) => {
            WishState::Published
        }
        _ if markets.is_empty() && sent.is_empty() => WishState::Private,
        _ => WishState::Queued,
    };

    let deal = wish.deal.map(|deal| {
        let peer = Relationship::find_optional(tx, deal.peer)?.map(|peer| peer.petname);
        let offer = deal.offer.view(tx, true)?;
        Ok::<_, StepError>(DealView {
            offer,
            at: deal.at,
            lends: deal.lends,
            route: deal.route,
            peer,
            state: deal.state,
        })
    });

    let WishRow {
        id,
        text,
        category,
        area,
        most,
        added,
        until,
        terms,
        ended,
        published,
        ..
    } = wish;
    let deal = deal.transpose()?;

    Ok(WishView {
        id,
        text,
        category,
        area,
        most,
        added,
        until,
        terms,
        state,
        ended,
        published,
        markets,
        sent,
        deal,
    })
}

/// Keeps a new wish at home.
#[derive(Debug)]
pub struct Add {
    pub text: String,
    pub category: Category,
    /// It cannot leave without one.
    pub area: Option<Area>,
    pub most: Option<Amount>,
    /// At most the end of the thirtieth day from now, and thirty days if it is left out.
    pub until: Option<Timestamp>,
    pub terms: Option<String>,
}

impl Task for Add {
    type Output = WishView;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<WishView> {
        let Self {
            text,
            category,
            area,
            most,
            until,
            terms,
        } = self;
        let now = tx.wall();
        if about::is_companys(tx)? {
            return Err(Refusal::OnlyPeopleWish {}.into());
        }

        Refusal::check_length("text", &text, TEXT_MAX_BYTES)?;
        if text.trim().is_empty() {
            return Err(Refusal::WishWithoutText {}.into());
        }

        let until = until.unwrap_or(now.after(WISH_LIFETIME_MAX));
        if until <= now || until.since(now) > WISH_LIFETIME_MAX + Duration::from_secs(86_400) {
            return Err(Refusal::BadWishEnd {}.into());
        }

        let terms = terms
            .map(|name| sets::named(tx, &name).map(|set| set.name))
            .transpose()?;
        let all = WishRow::all(tx)?;
        if all.iter().filter(|wish| wish.ended.is_none()).count() >= OPEN_MAX {
            return Err(Refusal::TooManyWishes {
                most: OPEN_MAX as u64,
            }
            .into());
        }

        if all.len() >= KEPT_MAX {
            // One whose box still has to be closed goes last.
            let ended = all.iter().filter(|wish| wish.ended.is_some());
            ended
                .min_by_key(|wish| (wish.publication.is_some(), wish.ended))
                .map(|old| old.remove(tx))
                .transpose()?;
        }

        let wish = WishRow {
            id: IntentId::random(tx.rng),
            text,
            category,
            area,
            most,
            added: now,
            until,
            terms,
            ended: None,
            published: None,
            publication: None,
            copies: Vec::new(),
            deal: None,
        };
        wish.wake_at(tx, until);
        wish.save(tx);
        view(tx, wish)
    }
}

/// Lists all wishes that are kept, newest first.
#[derive(Debug)]
pub struct List;

impl Task for List {
    type Output = Vec<WishView>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Vec<WishView>> {
        let mut all = WishRow::all(tx)?;
        all.sort_by_key(|wish| std::cmp::Reverse(wish.added));
        all.into_iter().map(|wish| view(tx, wish)).collect()
    }
}

/// Shows the wish whose id begins like this.
#[derive(Debug)]
pub struct Show(pub String);

impl Task for Show {
    type Output = WishView;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<WishView> {
        view(tx, WishRow::named(tx, &self.0)?)
    }
}

/// Cancels a choice that still waits, and leaves its wish as it was. It is refused once something
/// is lent.
#[derive(Debug)]
pub struct Cancel(pub String);

impl Task for Cancel {
    type Output = WishView;

    const MAY_USE_RESERVE: bool = true;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<WishView> {
        let mut wish = WishRow::named(tx, &self.0)?;
        if wish
            .deal
            .as_ref()
            .is_some_and(|deal| matches!(deal.state, DealState::Lent(_)))
        {
            return Err(Refusal::CaseIsOver {
                id: wish.id.to_string(),
                verb: "intent".to_owned(),
            }
            .into());
        }

        deal::give_up(tx, &mut wish, Failure::Cancelled)?;
        wish.save(tx);
        view(tx, wish)
    }
}

/// Ends a wish everywhere, and cancels a choice that still waits. Closing it again changes nothing.
#[derive(Debug)]
pub struct Close(pub String);

impl Task for Close {
    type Output = WishView;

    const MAY_USE_RESERVE: bool = true;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<WishView> {
        let mut wish = WishRow::named(tx, &self.0)?;
        deal::give_up(tx, &mut wish, Failure::Cancelled)?;
        wish.end(tx)?;
        view(tx, wish)
    }
}
