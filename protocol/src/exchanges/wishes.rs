//! A person's wishes, the offers that are compared for them, and the choice
//! (`docs/protocol/offers.md` §24).
//!
//! A wish stays at home until the user publishes it at markets or sends it to a company. Their own
//! text, highest price and typed-in offers never leave. The node judges prices and criteria, and
//! does all HTTP: it asks [`ListRelayWork`] what to do, and answers with [`RelayReport`] and
//! [`StoreQuotes`]. An offer is chosen with [`crate::step::command::ChooseOffer`].

mod comparison;
mod deal;
mod exported;
mod plan;
mod publication;
mod row;
mod sending;

use std::time::Duration;

pub use comparison::{
    AddOffer, BlockedDomains, ListWishOffers, OfferView, Origin, RemoveOffer, TermsFor,
};
pub(crate) use deal::{
    DealContext, cancel_choices_after_restore, choose, handle_closed, handle_due, recheck_choices,
    resend_choices,
};
pub(crate) use exported::add_to_export;
pub use plan::{Plan, PreviewChoice};
pub use publication::{
    ChoicePost, ListRelayWork, MailboxState, PublishWish, RelayReport, StoreQuotes, WishMailbox,
};
pub use row::{Amount, DealFailure, DealState, Route};
use row::{Deal, WishRow};
pub use sending::{DraftNeed, Follow, FollowView, ListFollowed, SendWish};
use strum::{EnumString, IntoStaticStr};

use crate::{
    exchanges::offers::PeerWish,
    model::{
        limits::{TEXT_MAX_BYTES, WISH_LIFETIME_MAX},
        path::FieldPath,
        refusal::Refusal,
        relay::{Area, Category, RelayUrl, WishId},
        time::Timestamp,
    },
    peer::{log, relationship::Relationship, subject},
    sharing::clauses::sets,
    step::{
        task::Task,
        tx::{StepResult, Tx},
    },
    wire::post::Need,
};

/// The most wishes that are open at once.
pub const OPEN_MAX: usize = 64;
/// The most wishes that are stored. The one that ended first is evicted.
const STORED_MAX: usize = 256;

/// How far a wish has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq, EnumString, IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
pub enum WishState {
    /// It has not left this home.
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
    /// Our own id for it.
    pub id: WishId,
    /// What the user wants, in their own words. It never leaves.
    pub text: String,
    /// What kind of thing is wanted.
    pub category: Category,
    /// Where it is wanted.
    pub area: Option<Area>,
    /// The user's highest price.
    pub price_max: Option<Amount>,
    /// When it was added.
    pub added: Timestamp,
    /// When it expires.
    pub until: Timestamp,
    /// The name of the user's terms for it. `None` means the default.
    pub terms: Option<String>,
    /// How far it has come.
    pub state: WishState,
    /// When it ended, if it did.
    pub ended: Option<Timestamp>,
    /// What was published.
    pub published: Option<Need>,
    /// The markets that it is for, each with whether it has the wish. Empty once the wish has
    /// ended.
    pub relays: Vec<(RelayUrl, bool)>,
    /// The companies at which it is open.
    pub sent: Vec<SentView>,
    /// The user's newest choice, also if it failed.
    pub deal: Option<DealView>,
}

/// A wish at one connected company.
#[derive(Clone, Debug)]
pub struct SentView {
    /// The company's petname.
    pub peer: String,
    /// What was sent to it.
    pub need: Need,
    /// Whether it has acknowledged the wish.
    pub has_arrived: bool,
}

/// A choice, and what has become of it.
#[derive(Clone, Debug)]
pub struct DealView {
    /// The offer as the user saw it.
    pub offer: OfferView,
    /// When the user chose it.
    pub at: Timestamp,
    /// The fields that are lent for it.
    pub lends: Vec<FieldPath>,
    /// The markets through which the seller is reached.
    pub route: Route,
    /// The seller's petname, once the user is connected with it.
    pub peer: Option<String>,
    /// How far it has come.
    pub state: DealState,
}

/// Builds the view of one of our wishes, and derives its state from its choice and from the markets
/// and companies that have received it.
fn to_view(tx: &Tx<'_>, wish: WishRow) -> StepResult<WishView> {
    let mut sent = Vec::new();
    for copy in PeerWish::load_open(tx, &wish.copies)? {
        let peer = Relationship::load(tx, copy.relationship)?;
        let own_log = log::load_own(tx, &peer)?;
        let has_arrived = copy
            .entry
            .is_none_or(|(log, sequence)| log != own_log.log || sequence <= own_log.acknowledged);
        sent.push(SentView {
            peer: peer.petname,
            need: copy.need,
            has_arrived,
        });
    }

    let relays = match &wish.publication {
        Some(publication) if wish.is_open(tx.wall()) => publication
            .mailboxes
            .iter()
            .map(|wish_mailbox| (wish_mailbox.relay.clone(), wish_mailbox.is_posted))
            .collect::<Vec<_>>(),
        _ => Vec::new(),
    };

    let state = match &wish.deal {
        Some(deal) if !matches!(deal.state, DealState::Failed(_)) => WishState::Chosen,
        _ if !wish.is_open(tx.wall()) => WishState::Closed,
        _ if relays.iter().any(|(_, is_posted)| *is_posted)
            || sent.iter().any(|sent| sent.has_arrived) =>
        {
            WishState::Published
        }
        _ if relays.is_empty() && sent.is_empty() => WishState::Private,
        _ => WishState::Queued,
    };

    let deal = match wish.deal {
        Some(deal) => Some(deal_view(tx, deal)?),
        None => None,
    };

    Ok(WishView {
        id: wish.id,
        text: wish.text,
        category: wish.category,
        area: wish.area,
        price_max: wish.price_max,
        added: wish.added,
        until: wish.until,
        terms: wish.terms,
        state,
        ended: wish.ended,
        published: wish.published,
        relays,
        sent,
        deal,
    })
}

/// Builds the view of the user's choice of an offer.
fn deal_view(tx: &Tx<'_>, deal: Deal) -> StepResult<DealView> {
    let peer = Relationship::find_optional(tx, deal.peer)?.map(|peer| peer.petname);
    let takes_terms = true;
    Ok(DealView {
        offer: deal.offer.into_view(tx, takes_terms)?,
        at: deal.at,
        lends: deal.lends,
        route: deal.route,
        peer,
        state: deal.state,
    })
}

/// Stores a new wish, which stays private until it is published or sent.
#[derive(Debug)]
pub struct AddWish {
    /// What the user wants, in their own words. It never leaves.
    pub text: String,
    /// What kind of thing is wanted.
    pub category: Category,
    /// It cannot leave without one.
    pub area: Option<Area>,
    /// The user's highest price. It never leaves.
    pub price_max: Option<Amount>,
    /// At most the end of the thirtieth day from now, and thirty days if it is left out.
    pub until: Option<Timestamp>,
    /// The name of the user's terms for it. `None` means the default.
    pub terms: Option<String>,
}

impl Task for AddWish {
    type Output = WishView;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<WishView> {
        let Self {
            text,
            category,
            area,
            price_max,
            until,
            terms,
        } = self;
        let now = tx.wall();
        if subject::is_company(tx)? {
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
            .map(|name| sets::load(tx, &name).map(|set| set.name))
            .transpose()?;
        reserve_slot(tx)?;

        let wish = WishRow {
            id: WishId::random(tx.rng),
            text,
            category,
            area,
            price_max,
            added: now,
            until,
            terms,
            ended: None,
            published: None,
            publication: None,
            copies: Vec::new(),
            deal: None,
        };
        wish.set_deadline(tx, until);
        wish.save(tx);
        to_view(tx, wish)
    }
}

/// Refuses if too many wishes are open, and evicts an ended one if too many are stored.
fn reserve_slot(tx: &mut Tx<'_>) -> StepResult<()> {
    let wishes = WishRow::load_all(tx)?;
    if wishes.iter().filter(|wish| wish.ended.is_none()).count() >= OPEN_MAX {
        return Err(Refusal::TooManyWishes {
            most: OPEN_MAX as u64,
        }
        .into());
    }

    if wishes.len() >= STORED_MAX {
        // A wish whose market mailbox still has to be closed is evicted last.
        let ended = wishes.iter().filter(|wish| wish.ended.is_some());
        if let Some(oldest) = ended.min_by_key(|wish| (wish.publication.is_some(), wish.ended)) {
            oldest.remove(tx)?;
        }
    }
    Ok(())
}

/// Lists all stored wishes, newest first.
#[derive(Debug)]
pub struct ListWishes;

impl Task for ListWishes {
    type Output = Vec<WishView>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Vec<WishView>> {
        let mut wishes = WishRow::load_all(tx)?;
        wishes.sort_by_key(|wish| std::cmp::Reverse(wish.added));
        wishes.into_iter().map(|wish| to_view(tx, wish)).collect()
    }
}

/// Shows the wish whose id begins like this.
#[derive(Debug)]
pub struct ShowWish(pub String);

impl Task for ShowWish {
    type Output = WishView;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<WishView> {
        to_view(tx, WishRow::find_by_prefix(tx, &self.0)?)
    }
}

/// Cancels a choice that still waits, and leaves its wish as it was. It is refused once something
/// is lent.
#[derive(Debug)]
pub struct CancelChoice(pub String);

impl Task for CancelChoice {
    type Output = WishView;

    const MAY_USE_RESERVE: bool = true;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<WishView> {
        let mut wish = WishRow::find_by_prefix(tx, &self.0)?;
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

        deal::fail_choice(tx, &mut wish, DealFailure::Cancelled)?;
        wish.save(tx);
        to_view(tx, wish)
    }
}

/// Ends a wish everywhere, and cancels a choice that still waits. Closing it again changes nothing.
#[derive(Debug)]
pub struct CloseWish(pub String);

impl Task for CloseWish {
    type Output = WishView;

    const MAY_USE_RESERVE: bool = true;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<WishView> {
        let mut wish = WishRow::find_by_prefix(tx, &self.0)?;
        deal::fail_choice(tx, &mut wish, DealFailure::Cancelled)?;
        wish.end(tx)?;
        to_view(tx, wish)
    }
}
