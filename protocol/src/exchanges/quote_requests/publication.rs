//! A quote request at markets: its bytes, its mailboxes, and the quotes that come out of them.

use allod_crypto::{SecretKey, XWingSecret};

use super::{
    QuoteRequestView,
    comparison::{self, BlockedDomains, from_signed_offer},
    row::{HeldOffer, MailboxRow, OfferSource, Publication, QuoteRequestRow},
    to_view,
};
use crate::{
    model::{
        limits::{LABEL_MAX_BYTES, QUOTES_PER_SELLER_MAX},
        lookup::Lookup,
        refusal::Refusal,
        relay::{
            Board, BoardKind, ComputedAnswer, MailboxAddress, MailboxName, MailboxSecret, NamedBy,
            QuoteRequestId, RelayAccess, RelayUrl,
        },
        time::Timestamp,
        value::Scalar,
    },
    peer::{
        relays::{self, Relay},
        watch_event,
    },
    step::{
        command::EventKind,
        secret::StoredKey,
        task::Task,
        tx::{StepResult, Tx},
    },
    wire::post::{Inbox, Need, Post, QuoteRequest, SellerSignature},
};

/// The most quotes that a quote request stores from one relay. Each relay has its own share, so
/// that a dishonest one displaces no other's quotes.
const QUOTES_MAX: usize = 100;

/// Makes a quote request's post, for [`ListRelayWork`] to list. Publishing the same again changes
/// nothing.
#[derive(Debug)]
pub struct PublishQuoteRequest {
    /// The quote request.
    pub quote_request: Lookup<QuoteRequestId>,
    /// The computed answers to reveal, with their values.
    pub tells: Vec<(ComputedAnswer, Scalar)>,
    /// The user's public description of the quote request.
    pub says: String,
    /// Those of our markets that may have it.
    pub relays: Vec<RelayUrl>,
}

impl Task for PublishQuoteRequest {
    type Output = QuoteRequestView;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<QuoteRequestView> {
        let mut quote_request = QuoteRequestRow::find_open(tx, &self.quote_request)?;
        let mut own_relays = relays::load_ours(tx)?;
        own_relays.retain(|relay| self.relays.contains(&relay.url));
        if own_relays.is_empty() {
            return Err(Refusal::NoRelayToUse {}.into());
        }

        let need = quote_request.to_need(tx.wall(), self.tells, &self.says)?;
        if let Some(earlier) = quote_request.published.as_ref()
            && quote_request.publication.is_some()
        {
            quote_request.require_same_need(earlier, &need)?;
            return to_view(tx, quote_request);
        }

        quote_request.publication = Some(Publication::new(tx, need.clone(), own_relays));
        quote_request.published = Some(need);
        quote_request.save(tx);
        to_view(tx, quote_request)
    }
}

impl Publication {
    /// Makes fresh secrets for a quote request, and its post with a mailbox at each of these
    /// relays.
    fn new(tx: &mut Tx<'_>, need: Need, relays: Vec<Relay>) -> Self {
        let receiver = XWingSecret::generate(tx.rng);
        let seed = SecretKey::random(tx.rng);

        let mut addresses = Vec::new();
        let mut mailboxes = Vec::new();
        for relay in relays {
            addresses.push(MailboxAddress {
                relay: relay.url.clone(),
                name: MailboxSecret::derive(&seed, &relay.url).name(),
            });
            mailboxes.push(MailboxRow {
                relay: relay.url,
                proxy: relay.proxy,
                is_posted: false,
                cursor: None,
            });
        }

        let inbox = Inbox {
            receiver: receiver.public().to_vec(),
            mailboxes: addresses,
        };
        Self {
            receiver: StoredKey::from_bytes(&receiver.to_bytes()),
            mailbox_seed: StoredKey::from_key(&seed),
            post: Post::QuoteRequest(QuoteRequest { need, inbox }).encode(),
            mailboxes,
        }
    }
}

/// A quote request's mailbox at one relay.
#[derive(Clone, Debug)]
pub struct QuoteRequestMailbox {
    /// The quote request that it belongs to.
    pub quote_request: QuoteRequestId,
    /// The relay, and how it is reached.
    pub relay: RelayAccess,
    /// What opens and reads the mailbox.
    pub secret: MailboxSecret,
    /// The board to which the quote request is posted.
    pub board: Board,
    /// The quote request's bytes, which are the same at every market and every time.
    pub post: Vec<u8>,
    /// How far the mailbox was read.
    pub cursor: Option<String>,
    /// What is to be done with it.
    pub state: MailboxState,
}

/// What a mailbox needs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MailboxState {
    /// Open the mailbox, post the quote request, and report [`RelayReport::Posted`].
    ToPost,
    /// Read it, and pass what it holds to [`StoreQuotes`].
    ToRead,
    /// Close it, and report [`RelayReport::Closed`]. The quote request has ended, or the relay was
    /// removed.
    ToClose,
}

/// A choice that one of its seller's relays does not have yet. Post it, and report
/// [`RelayReport::ChoicePosted`].
#[derive(Clone, Debug)]
pub struct ChoicePost {
    /// The quote request for which the offer was chosen.
    pub quote_request: QuoteRequestId,
    /// The seller's relay, and how it is reached.
    pub relay: RelayAccess,
    /// The seller's mailbox there.
    pub to: MailboxName,
    /// The sealed choice.
    pub post: Vec<u8>,
}

/// Lists the work at relays. The watch events `quote_request_changed` and `choice_due` say that the
/// engine added some.
#[derive(Debug)]
pub struct ListRelayWork;

impl Task for ListRelayWork {
    type Output = (Vec<QuoteRequestMailbox>, Vec<ChoicePost>);

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let own_relays = relays::load_with_logins(tx)?;
        let mut mailboxes = Vec::new();
        let mut choices = Vec::new();
        for quote_request in QuoteRequestRow::load_all(tx)? {
            mailboxes.extend(mailboxes_of(&quote_request, &own_relays, tx.wall()));
            choices.extend(unposted_choices(&quote_request, &own_relays));
        }

        // A mailbox at a relay that was removed has the proxy from its own row.
        for quote_request_mailbox in &mut mailboxes {
            relays::add_proxy_login(tx, &mut quote_request_mailbox.relay)?;
        }
        Ok((mailboxes, choices))
    }
}

/// Lists the mailboxes in which a published quote request receives quotes, one for each relay, each
/// with whether the node must now post the request, read the mailbox or close it.
fn mailboxes_of(
    quote_request: &QuoteRequestRow,
    own_relays: &[Relay],
    now: Timestamp,
) -> Vec<QuoteRequestMailbox> {
    let (Some(publication), Some(need)) = (&quote_request.publication, &quote_request.published)
    else {
        return Vec::new();
    };

    let mut mailboxes = Vec::new();
    for row in &publication.mailboxes {
        let own_relay = own_relays.iter().find(|relay| relay.url == row.relay);
        let proxy = own_relay.map_or(&row.proxy, |relay| &relay.proxy).clone();
        let state = if own_relay.is_none() || !quote_request.is_open(now) {
            MailboxState::ToClose
        } else if row.is_posted {
            MailboxState::ToRead
        } else {
            MailboxState::ToPost
        };

        mailboxes.push(QuoteRequestMailbox {
            quote_request: quote_request.id,
            relay: RelayAccess {
                url: row.relay.clone(),
                named_by: NamedBy::Us { proxy },
            },
            secret: MailboxSecret::derive(&publication.mailbox_seed.key(), &row.relay),
            board: Board::new(BoardKind::QuoteRequests, need.category, &need.area),
            post: publication.post.clone(),
            cursor: row.cursor.clone(),
            state,
        });
    }
    mailboxes
}

/// The posts that still have to carry the user's choice to the seller: one for each of the seller's
/// relays that does not have it yet.
fn unposted_choices(quote_request: &QuoteRequestRow, own_relays: &[Relay]) -> Vec<ChoicePost> {
    let Some(deal) = &quote_request.deal else {
        return Vec::new();
    };
    let (Some(invited), OfferSource::Relay { inbox, .. }) = (&deal.invited, &deal.offer.source)
    else {
        return Vec::new();
    };

    let mut posts = Vec::new();
    for address in &inbox.mailboxes {
        if deal.route.theirs.contains(&address.relay) && !invited.posted.contains(&address.relay) {
            posts.push(ChoicePost {
                quote_request: quote_request.id,
                relay: relays::access_for(own_relays, &address.relay),
                to: address.name,
                post: invited.post.clone(),
            });
        }
    }
    posts
}

/// What a relay answered about a quote request. A report that comes too late changes nothing.
#[derive(Debug)]
pub enum RelayReport {
    /// The relay has the quote request and its mailbox.
    Posted(QuoteRequestId, RelayUrl),
    /// The relay no longer knows the mailbox, so the quote request is to be posted again.
    Lost(QuoteRequestId, RelayUrl),
    /// The relay has closed the mailbox.
    Closed(QuoteRequestId, RelayUrl),
    /// The relay has the choice with this [`Post::id`].
    ChoicePosted(QuoteRequestId, RelayUrl, [u8; 16]),
}

impl Task for RelayReport {
    type Output = ();

    const MAY_USE_RESERVE: bool = true;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<()> {
        let (Self::Posted(id, relay)
        | Self::Lost(id, relay)
        | Self::Closed(id, relay)
        | Self::ChoicePosted(id, relay, _)) = &self;
        let Some(mut quote_request) = QuoteRequestRow::find(tx, *id)? else {
            return Ok(());
        };

        let mailboxes = quote_request
            .publication
            .as_mut()
            .map(|publication| &mut publication.mailboxes);
        match (&self, mailboxes) {
            (Self::ChoicePosted(.., post), _) => {
                let invited = quote_request
                    .deal
                    .as_mut()
                    .and_then(|deal| deal.invited.as_mut());
                if let Some(invited) = invited
                    && Post::id(&invited.post) == *post
                    && !invited.posted.contains(relay)
                {
                    invited.posted.push(relay.clone());
                }
            }
            (Self::Closed(..), Some(mailboxes)) => mailboxes.retain(|row| row.relay != *relay),
            (_, Some(mailboxes)) => {
                for row in mailboxes.iter_mut().filter(|row| row.relay == *relay) {
                    row.is_posted = matches!(self, Self::Posted(..));
                    if !row.is_posted {
                        row.cursor = None;
                    }
                }
            }
            (_, None) => {}
        }

        quote_request
            .publication
            .take_if(|publication| publication.mailboxes.is_empty());
        quote_request.save(tx);
        Ok(())
    }
}

/// Stores the quotes among the posts of a quote request's mailbox, and how far it was read. The
/// output is how many are new.
///
/// Whatever does not open or verify, answers another quote request, comes from a blocked domain,
/// has ended, is postdated or exceeds a limit is dropped. Quotes that have ended or were blocked
/// since are evicted for new ones.
#[derive(Debug)]
pub struct StoreQuotes {
    /// The quote request whose mailbox was read.
    pub quote_request: QuoteRequestId,
    /// The relay of that mailbox.
    pub relay: RelayUrl,
    /// A page at most, since each costs two signatures and a decapsulation.
    pub posts: Vec<Vec<u8>>,
    /// How far the mailbox was read.
    pub cursor: Option<String>,
}

impl Task for StoreQuotes {
    type Output = usize;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<usize> {
        let Some(mut quote_request) = QuoteRequestRow::find(tx, self.quote_request)?
            .filter(|quote_request| quote_request.is_open(tx.wall()))
        else {
            return Ok(0);
        };
        let Some(publication) = &quote_request.publication else {
            return Ok(0);
        };

        let hash = Post::hash(&publication.post);
        let blocked = comparison::load_blocked_domains(tx)?;
        let mut stored = quote_request.load_offers(tx)?;
        let mut new_count = 0;
        let now = tx.wall();
        let is_live = |held: &HeldOffer| {
            now < held.offer.until
                && held
                    .signing_domain()
                    .is_some_and(|domain| !BlockedDomains::covers(&blocked, domain))
        };
        let is_from_here = |held: &HeldOffer| held.was_quoted_at(&self.relay);

        for bytes in &self.posts {
            let Ok(Post::Quote(quote)) = Post::decode(bytes) else {
                continue;
            };

            // Only a relay has checked the domain, so a forger's key must not use up the share of
            // the real one.
            let live = || stored.iter().filter(|held| is_live(held));
            let from_seller = live()
                .filter(|held| held.is_signed_by(&quote.seller))
                .count();
            let from_relay_count = live().filter(|held| is_from_here(held)).count();
            if quote.quote_request != hash
                || from_seller >= QUOTES_PER_SELLER_MAX
                || from_relay_count >= QUOTES_MAX
            {
                continue;
            }
            let Some(signed) = quote.open(XWingSecret::from_bytes(publication.receiver.bytes()))
            else {
                continue;
            };

            let held = from_signed_offer(signed, Some(self.relay.clone()));
            let is_valid = held.offer.category == quote_request.category
                && is_live(&held)
                && !held.offer.is_postdated(now);
            if !is_valid || stored.iter().any(|known| known.id == held.id) {
                continue;
            }

            if stored.iter().filter(|held| is_from_here(held)).count() >= QUOTES_MAX
                && let Some(spare) = stored
                    .iter()
                    .position(|held| is_from_here(held) && !is_live(held))
            {
                let evicted = stored.swap_remove(spare);
                tx.delete(&quote_request.offers_key().join(evicted.id.as_bytes()));
            }

            quote_request.store_offer(tx, &held);
            watch_event::emit(tx, EventKind::OfferQuoted, quote_request.id);
            stored.push(held);
            new_count += 1;
        }

        let cursor = self.cursor.filter(|cursor| cursor.len() <= LABEL_MAX_BYTES);
        let mut mailboxes = quote_request
            .publication
            .iter_mut()
            .flat_map(|publication| &mut publication.mailboxes);
        if let Some(row) = mailboxes.find(|row| row.relay == self.relay && row.cursor != cursor) {
            row.cursor = cursor;
            quote_request.save(tx);
        }
        Ok(new_count)
    }
}

impl HeldOffer {
    fn was_quoted_at(&self, relay: &RelayUrl) -> bool {
        matches!(&self.source, OfferSource::Relay { quoted_at: Some(at), .. } if at == relay)
    }

    fn is_signed_by(&self, signer: &SellerSignature) -> bool {
        let OfferSource::Relay { seller, .. } = &self.source else {
            return false;
        };
        seller.domain == signer.domain && seller.key == signer.key
    }
}
