//! A wish at markets: its bytes, its boxes, and the quotes that come out of them.

use allod_crypto::{SecretKey, XWingSecret};

use super::{
    WishView,
    compared::{self, Blocked, from_market},
    row::{BoxRow, Held, Publication, Source, WishRow},
    view,
};
use crate::{
    model::{
        limits::{LABEL_MAX_BYTES, QUOTES_PER_SELLER_MAX},
        market::{
            Board, BoardKind, BoxAddress, BoxName, BoxSecret, ComputedAnswer, IntentId,
            MarketAccess, MarketUrl, NamedBy,
        },
        refusal::Refusal,
        value::Scalar,
    },
    peer::{markets, watch_event},
    step::{
        secret::StoredKey,
        task::Task,
        tx::{StepResult, Tx},
    },
    wire::post::{Inbox, Post, Wish},
};

/// The most quotes that a wish keeps from one market. Each has its own share, so that a liar
/// displaces no other's.
const QUOTES_MAX: usize = 100;

/// Makes a wish's post, for [`Errands`] to hand out. Publishing the same again changes nothing.
#[derive(Debug)]
pub struct Publish {
    pub wish: String,
    pub tells: Vec<(ComputedAnswer, Scalar)>,
    pub says: String,
    /// Those of our markets that may have it.
    pub markets: Vec<MarketUrl>,
}

impl Task for Publish {
    type Output = WishView;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<WishView> {
        let mut wish = WishRow::open(tx, &self.wish)?;
        let mut ours = markets::ours(tx)?;
        ours.retain(|market| self.markets.contains(&market.url));
        if ours.is_empty() {
            return Err(Refusal::NoMarketToUse {}.into());
        }

        let need = wish.need(tx.wall(), self.tells, &self.says)?;
        if let Some(earlier) = wish.published.as_ref()
            && wish.publication.is_some()
        {
            let is_same = (&earlier.tells, &earlier.says) == (&need.tells, &need.says);
            return if is_same {
                view(tx, wish)
            } else {
                Err(Refusal::WishIsOut {
                    id: wish.id.to_string(),
                }
                .into())
            };
        }

        let receiver = XWingSecret::generate(tx.rng);
        let seed = SecretKey::random(tx.rng);
        let address = |url: &MarketUrl| BoxAddress {
            market: url.clone(),
            name: BoxSecret::at(&seed, url).name(),
        };
        let boxes = ours.iter().map(|market| address(&market.url)).collect();
        let inbox = Inbox {
            receiver: receiver.public().to_vec(),
            boxes,
        };

        let row = |one: markets::Market| BoxRow {
            market: one.url,
            proxy: one.proxy,
            is_posted: false,
            cursor: None,
        };
        wish.publication = Some(Publication {
            receiver: StoredKey::from_bytes(&receiver.to_bytes()),
            box_seed: StoredKey::keep(&seed),
            post: Post::Wish(Wish {
                need: need.clone(),
                inbox,
            })
            .encode(),
            boxes: ours.into_iter().map(row).collect(),
        });
        wish.published = Some(need);
        wish.save(tx);
        view(tx, wish)
    }
}

/// A wish's box at one market.
#[derive(Clone, Debug)]
pub struct WishBox {
    pub wish: IntentId,
    pub market: MarketAccess,
    pub secret: BoxSecret,
    pub board: Board,
    /// The wish's bytes, which are the same at every market and every time.
    pub post: Vec<u8>,
    /// How far the box was read.
    pub cursor: Option<String>,
    pub state: BoxState,
}

/// What a box needs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BoxState {
    /// Open the box, post the wish, and report [`Report::Posted`].
    ToPost,
    /// Read it, and pass what it holds to [`TakeQuotes`].
    ToRead,
    /// Close it, and report [`Report::Closed`]. The wish has ended, or the market was removed.
    ToClose,
}

/// A choice that one of its seller's markets does not have yet. Post it, and report
/// [`Report::ChoicePosted`].
#[derive(Clone, Debug)]
pub struct ChoicePost {
    pub wish: IntentId,
    pub market: MarketAccess,
    pub to: BoxName,
    pub post: Vec<u8>,
}

/// Lists the work at markets. The watch events `intent_changed` and `choice_due` say that the
/// engine added some.
#[derive(Debug)]
pub struct Errands;

impl Task for Errands {
    type Output = (Vec<WishBox>, Vec<ChoicePost>);

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let ours = markets::ours(tx)?;
        let mut boxes = Vec::new();
        let mut choices = Vec::new();
        for wish in WishRow::all(tx)? {
            if let Some((publication, need)) =
                wish.publication.as_ref().zip(wish.published.as_ref())
            {
                boxes.extend(publication.boxes.iter().map(|one| {
                    let own = ours.iter().find(|market| market.url == one.market);
                    let proxy = own.map_or(&one.proxy, |market| &market.proxy).clone();
                    WishBox {
                        wish: wish.id,
                        market: MarketAccess {
                            url: one.market.clone(),
                            named_by: NamedBy::Us { proxy },
                        },
                        secret: BoxSecret::at(&publication.box_seed.key(), &one.market),
                        board: Board::of(BoardKind::Wishes, need.category, &need.area),
                        post: publication.post.clone(),
                        cursor: one.cursor.clone(),
                        state: match one.is_posted {
                            _ if own.is_none() || !wish.is_open(tx.wall()) => BoxState::ToClose,
                            true => BoxState::ToRead,
                            false => BoxState::ToPost,
                        },
                    }
                }));
            }
            if let Some(deal) = &wish.deal
                && let (Some(invited), Source::Market { inbox, .. }) =
                    (&deal.invited, &deal.offer.source)
            {
                let is_due =
                    |at: &MarketUrl| deal.route.theirs.contains(at) && !invited.posted.contains(at);
                choices.extend(
                    inbox
                        .boxes
                        .iter()
                        .filter(|one| is_due(&one.market))
                        .map(|one| {
                            let market = markets::access(&ours, &one.market);
                            ChoicePost {
                                wish: wish.id,
                                market,
                                to: one.name,
                                post: invited.post.clone(),
                            }
                        }),
                );
            }
        }
        Ok((boxes, choices))
    }
}

/// What a market answered about a wish. A report that comes too late changes nothing.
#[derive(Debug)]
pub enum Report {
    Posted(IntentId, MarketUrl),
    /// The market no longer knows the box, so the wish is to be posted again.
    Lost(IntentId, MarketUrl),
    Closed(IntentId, MarketUrl),
    /// With the [`Post::id`] of the choice.
    ChoicePosted(IntentId, MarketUrl, [u8; 16]),
}

impl Task for Report {
    type Output = ();

    const MAY_USE_RESERVE: bool = true;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<()> {
        let (Self::Posted(id, market)
        | Self::Lost(id, market)
        | Self::Closed(id, market)
        | Self::ChoicePosted(id, market, _)) = &self;
        let Some(mut wish) = WishRow::find(tx, *id)? else {
            return Ok(());
        };

        let boxes = wish
            .publication
            .as_mut()
            .map(|publication| &mut publication.boxes);
        match (&self, boxes) {
            (Self::ChoicePosted(.., post), _) => {
                let invited = wish.deal.as_mut().and_then(|deal| deal.invited.as_mut());
                if let Some(invited) = invited
                    .filter(|one| Post::id(&one.post) == *post && !one.posted.contains(market))
                {
                    invited.posted.push(market.clone());
                }
            }
            (Self::Closed(..), Some(boxes)) => boxes.retain(|one| one.market != *market),
            (_, Some(boxes)) => {
                for one in boxes.iter_mut().filter(|one| one.market == *market) {
                    one.is_posted = matches!(self, Self::Posted(..));
                    one.cursor.take_if(|_| !one.is_posted);
                }
            }
            (_, None) => {}
        }

        wish.publication
            .take_if(|publication| publication.boxes.is_empty());
        wish.save(tx);
        Ok(())
    }
}

/// Keeps the quotes among the posts of a wish's box, and how far it was read. The output is how
/// many are new.
///
/// Whatever does not open or verify, answers another wish, comes from a blocked domain, has ended,
/// is postdated or exceeds a limit is dropped. Quotes that have ended or were blocked since make
/// room.
#[derive(Debug)]
pub struct TakeQuotes {
    pub wish: IntentId,
    pub market: MarketUrl,
    /// A page at most, since each costs two signatures and a decapsulation.
    pub posts: Vec<Vec<u8>>,
    pub cursor: Option<String>,
}

impl Task for TakeQuotes {
    type Output = usize;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<usize> {
        let Some(mut wish) = WishRow::find(tx, self.wish)?.filter(|wish| wish.is_open(tx.wall()))
        else {
            return Ok(0);
        };
        let Some(publication) = &wish.publication else {
            return Ok(0);
        };

        let hash = Post::hash(&publication.post);
        let blocked = compared::blocked(tx)?;
        let mut kept = wish.offers(tx)?;
        let mut new = 0;
        let now = tx.wall();
        let counts = |held: &Held| {
            now < held.offer.until
                && held
                    .domain()
                    .is_some_and(|one| !Blocked::covers(&blocked, one))
        };
        let is_from_here = |held: &Held| matches!(&held.source, Source::Market { quoted_at: Some(at), .. } if *at == self.market);

        for bytes in &self.posts {
            let Ok(Post::Quote(quote)) = Post::read(bytes) else {
                continue;
            };

            // Only a market has checked the domain, so a forger's key must not use up the places of
            // the real one.
            let is_sellers = |held: &&Held| {
                let signer = (&quote.seller.domain, quote.seller.key);
                matches!(&held.source, Source::Market { seller, .. } if (&seller.domain, seller.key) == signer)
            };
            let counted = || kept.iter().filter(|held| counts(held));
            if quote.wish != hash
                || counted().filter(is_sellers).count() >= QUOTES_PER_SELLER_MAX
                || counted().filter(|held| is_from_here(held)).count() >= QUOTES_MAX
            {
                continue;
            }
            let Some(signed) = quote.open(XWingSecret::from_bytes(publication.receiver.bytes()))
            else {
                continue;
            };

            let held = from_market(signed, Some(self.market.clone()));
            let is_good = held.offer.category == wish.category
                && counts(&held)
                && !held.offer.is_postdated(now);
            if !is_good || kept.iter().any(|known| known.id == held.id) {
                continue;
            }

            if kept.iter().filter(|held| is_from_here(held)).count() >= QUOTES_MAX
                && let Some(spare) = kept
                    .iter()
                    .position(|held| is_from_here(held) && !counts(held))
            {
                tx.delete(&wish.offers_key().and(kept.swap_remove(spare).id.as_bytes()));
            }

            wish.keep(tx, &held);
            watch_event::at_home(tx, "offer_quoted", wish.id);
            kept.push(held);
            new += 1;
        }

        let cursor = self.cursor.filter(|cursor| cursor.len() <= LABEL_MAX_BYTES);
        let mut boxes = wish
            .publication
            .iter_mut()
            .flat_map(|publication| &mut publication.boxes);
        if let Some(one) = boxes.find(|one| one.market == self.market && one.cursor != cursor) {
            one.cursor = cursor;
            wish.save(tx);
        }
        Ok(new)
    }
}
