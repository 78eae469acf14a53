//! What is stored of a quote request: its own row, and one for each offer that was typed in or came
//! from a market.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use crate::{
    exchanges::offers::PeerQuoteRequest,
    model::{
        codec::Coded,
        id::{GrantId, InvitationId, RelationshipId},
        limits::{
            QUOTE_REQUEST_ANSWERS_MAX, QUOTE_REQUEST_LIFETIME_MAX, QUOTE_REQUEST_SENTENCE_MAX_BYTES,
        },
        lookup::Lookup,
        path::{FieldPath, RecordPath},
        refusal::Refusal,
        relay::{Area, Category, ComputedAnswer, OfferId, Proxy, QuoteRequestId, RelayUrl},
        time::Timestamp,
        value::{Decimal, Scalar},
    },
    peer::{domain::DomainClaim, relationship::Relationship},
    sharing::terms::ProposalId,
    step::{
        deadline::{Deadline, QUOTE_REQUEST},
        job::Job,
        secret::StoredKey,
        store::StoreResult,
        table::{Key, Table},
        tx::{StepResult, Tx},
    },
    wire::{
        extras::{Clause, WithinLimits},
        header::Hash,
        offer::Offer,
        post::{Inbox, Need},
    },
};

/// How long a quote request is retained after its end.
pub(super) const RETENTION: Duration = Duration::from_secs(90 * 86_400);
/// The command that lists quote requests, which refusals mention.
const LIST_COMMAND: &str = "quote list";

/// A sum of money.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Amount {
    /// The number of currency units.
    pub value: Decimal,
    /// Three capitals (ISO 4217).
    pub currency: String,
}

/// The stored row of a person's quote request. It is created when the user adds the request, and
/// deleted [`RETENTION`] after the request has ended.
#[derive(Debug, Serialize, Deserialize)]
pub(super) struct QuoteRequestRow {
    pub(super) id: QuoteRequestId,
    pub(super) text: String,
    pub(super) category: Category,
    pub(super) area: Option<Area>,
    pub(super) price_max: Option<Amount>,
    pub(super) added: Timestamp,
    pub(super) until: Timestamp,
    pub(super) terms: Option<String>,
    pub(super) ended: Option<Timestamp>,
    pub(super) published: Option<Need>,
    /// The quote request's secrets and mailboxes. `None` before it is published, and once all its
    /// mailboxes are closed.
    pub(super) publication: Option<Publication>,
    /// The companies that it was sent to, each with the id under which that company knows it.
    pub(super) copies: Vec<(RelationshipId, QuoteRequestId)>,
    pub(super) deal: Option<Deal>,
}

impl Coded for QuoteRequestRow {}

/// A quote request at markets, with the secrets that serve it alone.
#[derive(Debug, Serialize, Deserialize)]
pub(super) struct Publication {
    /// The secret X-Wing key that opens the quotes.
    pub(super) receiver: StoredKey,
    pub(super) mailbox_seed: StoredKey,
    #[serde(with = "serde_bytes")]
    pub(super) post: Vec<u8>,
    pub(super) mailboxes: Vec<MailboxRow>,
}

/// The stored state of a quote request's mailbox at one relay.
#[derive(Debug, Serialize, Deserialize)]
pub(super) struct MailboxRow {
    pub(super) relay: RelayUrl,
    /// The relay's proxy at the time. The mailbox is closed through it if the relay is removed
    /// meanwhile.
    pub(super) proxy: Option<Proxy>,
    pub(super) is_posted: bool,
    pub(super) cursor: Option<String>,
}

/// An offer that the user can compare for a quote request, and where it came from.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) struct HeldOffer {
    pub(super) id: OfferId,
    pub(super) offer: Offer,
    pub(super) source: OfferSource,
}

impl Coded for HeldOffer {}

/// Where an offer came from.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) enum OfferSource {
    Typed {
        from: String,
        is_current: bool,
    },
    Peer {
        relationship: RelationshipId,
        id: OfferId,
        is_quote: bool,
        takes_quote_request_terms: bool,
    },
    Relay {
        seller: DomainClaim,
        inbox: Inbox,
        hash: Hash,
        is_quote: bool,
        quoted_at: Option<RelayUrl>,
    },
}

/// The relays through which a choice reaches a stranger. There are none once the user is connected
/// with the seller.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Route {
    /// Where the user's invitation has its mailboxes.
    pub ours: Vec<RelayUrl>,
    /// Where the choice is posted.
    pub theirs: Vec<RelayUrl>,
}

/// A choice. It holds the offer as the user saw it, so nothing that the seller says later changes
/// what is lent.
#[derive(Debug, Serialize, Deserialize)]
pub(super) struct Deal {
    pub(super) offer: HeldOffer,
    pub(super) at: Timestamp,
    pub(super) lends: Vec<FieldPath>,
    /// The record whose address the user saw among them.
    pub(super) address: RecordPath,
    /// The name of the terms that the user saw, and their text then.
    pub(super) terms: String,
    pub(super) clauses: Vec<Clause>,
    pub(super) route: Route,
    pub(super) state: DealState,
    /// The seller, once it was notified of the choice.
    pub(super) peer: Option<RelationshipId>,
    pub(super) invited: Option<SentInvitation>,
    /// How many invitations were used without leading to a relationship.
    pub(super) wasted_invitations: u8,
}

/// The invitation that is on its way to a stranger.
#[derive(Debug, Serialize, Deserialize)]
pub(super) struct SentInvitation {
    pub(super) id: InvitationId,
    pub(super) at: Timestamp,
    #[serde(with = "serde_bytes")]
    pub(super) post: Vec<u8>,
    /// The seller's relays that have it.
    pub(super) posted: Vec<RelayUrl>,
}

/// How far a choice has come.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum DealState {
    /// The seller has not connected yet, or may get no values for the moment.
    AwaitsSeller,
    /// The user's terms are proposed and not signed yet. The seller may have made a counter-offer.
    AwaitsTerms(ProposalId),
    /// Computed answers have a grant of their own, since they are lent once.
    Lent(Vec<GrantId>),
    /// Nothing was lent. The user can choose again while the quote request is open.
    Failed(DealFailure),
}

impl DealState {
    /// Whether the choice has neither led to a grant nor failed.
    #[must_use]
    pub fn is_waiting(&self) -> bool {
        matches!(self, Self::AwaitsSeller | Self::AwaitsTerms(_))
    }
}

/// Why a choice came to nothing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum DealFailure {
    /// The user cancelled it, closed the quote request or blocked the seller, or the home was
    /// restored from a backup.
    Cancelled,
    /// The offer expired while the choice waited.
    OfferEnded,
    /// The seller declined the user's terms.
    TermsDeclined,
    /// The relationship with the seller ended.
    SellerGone,
    /// Something that was to be lent was removed, the user's terms changed, or the seller's program
    /// is too old.
    CannotLend,
    /// It waited for three days, or for as long as the grant was to last.
    TimedOut,
    /// The seller connected, and then no longer showed the offer's domain key.
    Unproven,
}

impl QuoteRequestRow {
    fn key(id: QuoteRequestId) -> Key {
        Key::table(Table::QuoteRequests).join(id.as_bytes())
    }

    pub(super) fn find(tx: &Tx<'_>, id: QuoteRequestId) -> StoreResult<Option<Self>> {
        tx.get(&Self::key(id))
    }

    pub(super) fn load_all(tx: &Tx<'_>) -> StoreResult<Vec<Self>> {
        tx.scan_values(&Key::table(Table::QuoteRequests))
    }

    /// Finds the one quote request whose id has this prefix, and refuses if there is none or
    /// several.
    pub(super) fn find_by_prefix(tx: &Tx<'_>, id_prefix: &str) -> StepResult<Self> {
        let missing = || Refusal::NoSuchCase {
            id: id_prefix.to_owned(),
            verb: LIST_COMMAND.to_owned(),
        };
        let prefix = Key::table(Table::QuoteRequests)
            .join(&QuoteRequestId::parse_prefix(id_prefix).ok_or_else(missing)?);
        let mut matches = tx.scan_all::<Self>(&prefix)?;
        matches
            .retain(|(_, quote_request)| quote_request.id.to_full_string().starts_with(id_prefix));
        if matches.len() > 1 {
            return Err(Refusal::ambiguous(
                id_prefix,
                matches
                    .iter()
                    .map(|(_, quote_request)| quote_request.id.to_full_string()),
            )
            .into());
        }
        let (_, quote_request) = matches.pop().ok_or_else(missing)?;
        Ok(quote_request)
    }

    /// Finds a quote request by its id or by a prefix of it, and refuses if there is none.
    pub(super) fn look_up(tx: &Tx<'_>, wanted: &Lookup<QuoteRequestId>) -> StepResult<Self> {
        match wanted {
            Lookup::Id(id) => Self::find(tx, *id)?.ok_or_else(|| {
                let id = id.to_string();
                let verb = LIST_COMMAND.to_owned();
                Refusal::NoSuchCase { id, verb }.into()
            }),
            Lookup::Text(id_prefix) => Self::find_by_prefix(tx, id_prefix),
        }
    }

    /// Like [`Self::look_up`], but refuses a quote request that has ended or whose choice
    /// waits.
    pub(super) fn find_open(tx: &Tx<'_>, wanted: &Lookup<QuoteRequestId>) -> StepResult<Self> {
        let quote_request = Self::look_up(tx, wanted)?;
        let id = quote_request.id.to_string();
        if quote_request.has_waiting_choice() {
            return Err(Refusal::ChoiceWaits { id }.into());
        }

        if quote_request.is_open(tx.wall()) {
            Ok(quote_request)
        } else {
            Err(Refusal::CaseIsOver {
                id,
                verb: LIST_COMMAND.to_owned(),
            }
            .into())
        }
    }

    pub(super) fn save(&self, tx: &mut Tx<'_>) {
        tx.put(&Self::key(self.id), self);
    }

    pub(super) fn set_deadline(&self, tx: &mut Tx<'_>, at: Timestamp) {
        Deadline::without_relationship(QUOTE_REQUEST).schedule(tx, at, self.id);
    }

    /// Ends the quote request, notifies every company that it was sent to, and saves it. Its
    /// mailboxes are left for the node to close.
    pub(super) fn end(&mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        for copy in PeerQuoteRequest::load_open(tx, &std::mem::take(&mut self.copies))? {
            let peer = Relationship::load(tx, copy.relationship)?;
            copy.end(tx, &peer)?;
        }
        if self.ended.is_none() {
            self.ended = Some(tx.wall());
            self.set_deadline(tx, tx.wall().after(RETENTION));
        }
        self.save(tx);
        Ok(())
    }

    /// Deletes it with its offers.
    pub(super) fn remove(&self, tx: &mut Tx<'_>) -> StoreResult<()> {
        tx.delete_all(&self.offers_key())?;
        tx.delete(&Self::key(self.id));
        Job::schedule_reseal(tx, Self::key(self.id).bucket())
    }

    pub(super) fn is_open(&self, now: Timestamp) -> bool {
        self.ended.is_none() && now < self.until
    }

    pub(super) fn has_waiting_choice(&self) -> bool {
        self.deal
            .as_ref()
            .is_some_and(|deal| deal.state.is_waiting())
    }

    /// Whether an offer is for its category, and can be had in its area.
    pub(super) fn is_met_by(&self, offer: &Offer) -> bool {
        let is_offered_in = |area: &Area| {
            offer.areas.is_empty() || offer.areas.iter().any(|offered| offered.overlaps(area))
        };
        offer.category == self.category && self.area.as_ref().is_none_or(is_offered_in)
    }

    pub(super) fn offers_key(&self) -> Key {
        Key::table(Table::QuoteRequestOffers).join(self.id.as_bytes())
    }

    /// The offers that were typed in, and the quotes from markets.
    pub(super) fn load_offers(&self, tx: &Tx<'_>) -> StoreResult<Vec<HeldOffer>> {
        tx.scan_values(&self.offers_key())
    }

    pub(super) fn store_offer(&self, tx: &mut Tx<'_>, held: &HeldOffer) {
        tx.put(&self.offers_key().join(held.id.as_bytes()), held);
    }

    /// Refuses if the quote request is about to be sent again with other computed answers or
    /// another description than the first time.
    pub(super) fn require_same_need(&self, earlier: &Need, new: &Need) -> Result<(), Refusal> {
        if earlier.tells != new.tells || earlier.says != new.says {
            return Err(Refusal::QuoteRequestIsOut {
                id: self.id.to_string(),
            });
        }
        Ok(())
    }

    /// Builds the part of the quote request that markets or companies get: its category, area and
    /// last day, with these computed answers and this description on one line. Refuses a quote
    /// request without an area, and anything beyond the limits.
    pub(super) fn to_need(
        &self,
        now: Timestamp,
        mut answers: Vec<(ComputedAnswer, Scalar)>,
        description: &str,
    ) -> Result<Need, Refusal> {
        let area = self
            .area
            .clone()
            .ok_or(Refusal::QuoteRequestWithoutArea {})?;

        let lines: Vec<&str> = description
            .split(char::is_control)
            .filter(|line| !line.is_empty())
            .collect();
        let description = lines.join(" ").trim().to_owned();
        Refusal::check_length("text", &description, QUOTE_REQUEST_SENTENCE_MAX_BYTES)?;

        answers.sort_by_key(|(answer, _)| *answer);
        answers.dedup_by_key(|(answer, _)| *answer);

        let last_moment = self
            .until
            .before(Duration::from_millis(1))
            .min(now.after(QUOTE_REQUEST_LIFETIME_MAX));
        let last_day =
            u16::try_from(last_moment.day()).map_err(|_| Refusal::BadQuoteRequestEnd {})?;

        let need = Need {
            category: self.category,
            area,
            last_day,
            tells: answers,
            says: description,
        };
        if need.is_within_limits() {
            Ok(need)
        } else {
            Err(Refusal::BadTells {
                most: QUOTE_REQUEST_ANSWERS_MAX as u64,
            })
        }
    }
}
