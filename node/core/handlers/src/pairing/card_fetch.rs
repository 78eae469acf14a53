//! Fetches the card of a code or an invitation, and the file of its company's domain
//! (`docs/protocol/counter-codes.md` §6.4).
//!
//! All sources are asked at once, so this takes one round trip. It takes two if the domain names a
//! newer key than the code, or if only the card names a domain. [`Scanned::open_card`] judges each
//! answer, and nothing here knows the engine or our relationships.

use std::{pin::pin, time::Duration};

use allod_protocol::{
    model::{limits::ACCEPT_WITHIN, refusal::Refusal},
    peer::pairing::{card_check::SiteKey, invitation::Scanned},
    wire::card::{Card, CardAddress},
};
use allod_runtime::{
    domain_file::PublishedFile,
    relay::client::RelayClient,
    system::{BoxFuture, Environment},
};
use futures::{StreamExt, stream::FuturesUnordered};

/// How long a site may take once the card has come. The request is then shown as not verified.
const SITE_WAIT_MAX: Duration = Duration::from_secs(3);
/// The time between the dials of two hosts, as RFC 8305 recommends it.
const DIAL_STAGGER: Duration = Duration::from_millis(250);
/// How long a relay's card waits for the company's own answer, which tells the engine where the
/// company is on the local network.
const DIRECT_HEAD_START: Duration = Duration::from_millis(400);
/// The pauses before a relay is asked again. The card of a code that was just made may still be on
/// its way there.
const NOT_FILED_PAUSES: [Duration; 2] = [Duration::from_millis(300), Duration::from_secs(1)];

/// The filed card as one source has sent it, or why it has not.
pub type SourceAnswer = Result<Vec<u8>, Refusal>;
/// Dials one host of the company for the card at an address.
pub type Dial<'a> = Box<dyn Fn(CardAddress) -> BoxFuture<'a, SourceAnswer> + Send + Sync + 'a>;

/// What was scanned, and who may be asked for its card.
pub struct CardFetch<'a> {
    pub environment: &'static dyn Environment,
    pub scanned: &'a Scanned,
    pub relays: Vec<RelayClient>,
    /// The company's hosts, in the order in which they are dialled.
    pub hosts: Vec<Dial<'a>>,
}

/// A card that is signed by the keys that were expected of it.
pub struct ValidCard {
    /// Its bytes as they came, for the engine.
    pub filed: Vec<u8>,
    pub card: Card,
}

impl CardFetch<'_> {
    /// Fetches the card, and the file of the domain that the code or else the card names.
    ///
    /// # Errors
    /// Why the code can't be used, or [`Refusal::NoPreview`] for an invitation without a card.
    pub async fn run(&self) -> Result<(ValidCard, PublishedFile), Refusal> {
        let fetching = async {
            match self.scanned.domain() {
                Some(domain) => self.fetch_with_site(domain).await,
                None => self.fetch_before_site().await,
            }
        };
        let fetched = self.environment.timeout(ACCEPT_WITHIN, fetching).await;
        let fetched = fetched.unwrap_or(Err(Refusal::CounterSilent {}));

        match self.scanned {
            // Its handshake tells what is wrong with it.
            Scanned::Invitation(_) => fetched.map_err(|_| Refusal::NoPreview {}),
            Scanned::Code(_) => fetched,
        }
    }

    /// Fetches the card under the printed key together with the file of the printed domain.
    async fn fetch_with_site(&self, domain: &str) -> Result<(ValidCard, PublishedFile), Refusal> {
        let mut printed = pin!(self.fetch_card(SiteKey::Unknown));
        let mut site = pin!(PublishedFile::fetch(self.environment, domain));
        let (early, file) = tokio::select! {
            card = &mut printed => {
                // Without a card, only the site can still lead to one.
                let file = match card {
                    Ok(_) => self.wait_briefly(site).await,
                    Err(_) => site.await,
                };
                (Some(card), file)
            }
            file = &mut site => (None, file),
        };

        let named = self.scanned.card_address(file.card_key())?;
        let card = if named != self.scanned.card_address(SiteKey::Unknown)? {
            let card = self.fetch_card(file.card_key()).await;
            card.map_err(|refusal| blame_site(refusal, domain))
        } else if let Some(card) = early {
            card
        } else {
            printed.await
        };
        Ok((card?, file))
    }

    /// Fetches the card, and then the file of the domain that it claims.
    async fn fetch_before_site(&self) -> Result<(ValidCard, PublishedFile), Refusal> {
        let valid = self.fetch_card(SiteKey::Unknown).await?;
        let file = match &valid.card.domain {
            Some(claim) => {
                let site = PublishedFile::fetch(self.environment, &claim.domain);
                self.wait_briefly(site).await
            }
            None => PublishedFile::UNANSWERED,
        };
        Ok((valid, file))
    }

    async fn wait_briefly(&self, site: impl Future<Output = PublishedFile>) -> PublishedFile {
        let file = self.environment.timeout(SITE_WAIT_MAX, site).await;
        file.unwrap_or(PublishedFile::UNANSWERED)
    }

    /// Asks all sources, and returns the first valid card. Only the company's signed word that the
    /// code is withdrawn ends the search before that.
    async fn fetch_card(&self, site: SiteKey) -> Result<ValidCard, Refusal> {
        let address = self.scanned.card_address(site)?;
        let mut dials = FuturesUnordered::new();
        for (turn, dial) in (0..).zip(&self.hosts) {
            dials.push(self.ask_host(dial, address, DIAL_STAGGER * turn));
        }
        let mut requests = FuturesUnordered::new();
        for relay in &self.relays {
            requests.push(self.ask_relay(relay, address));
        }

        let mut from_relay = None;
        let mut refusal = Refusal::CounterSilent {};
        let mut head_start: BoxFuture<'_, ()> = Box::pin(std::future::pending());
        while !dials.is_empty() || (from_relay.is_none() && !requests.is_empty()) {
            let (answer, is_direct) = tokio::select! {
                Some(answer) = dials.next() => (answer, true),
                Some(answer) = requests.next(), if from_relay.is_none() => (answer, false),
                () = &mut head_start => break,
            };

            match answer.and_then(|filed| self.open(filed, site)) {
                Ok(card) if is_direct => return Ok(card),
                Ok(card) => {
                    from_relay = Some(card);
                    head_start = self.environment.sleep(DIRECT_HEAD_START);
                }
                Err(withdrawn @ Refusal::CodeWithdrawn {}) => return Err(withdrawn),
                Err(other) => refusal = std::cmp::max_by_key(refusal, other, weight),
            }
        }
        from_relay.ok_or(refusal)
    }

    fn open(&self, filed: Vec<u8>, site: SiteKey) -> Result<ValidCard, Refusal> {
        let card = self.scanned.open_card(&filed, site)?;
        Ok(ValidCard { filed, card })
    }

    async fn ask_host(&self, dial: &Dial<'_>, card: CardAddress, delay: Duration) -> SourceAnswer {
        self.environment.sleep(delay).await;
        dial(card).await
    }

    async fn ask_relay(&self, relay: &RelayClient, card: CardAddress) -> SourceAnswer {
        let mut pauses = NOT_FILED_PAUSES.into_iter();
        loop {
            let answer = relay.fetch_card(card).await;
            if let Some(filed) = answer.map_err(|_| Refusal::CounterSilent {})? {
                return Ok(filed);
            }

            let pause = pauses.next().ok_or(Refusal::CodeUnknownThere {})?;
            self.environment.sleep(pause).await;
        }
    }
}

/// How much a refusal tells. Of those of all sources, the person reads the one that tells most.
fn weight(refusal: &Refusal) -> u8 {
    match refusal {
        Refusal::CounterSilent {} => 0,
        Refusal::CodeUnknownThere {} => 1,
        Refusal::CodeNotProved {} => 2,
        _ => 3,
    }
}

/// The refusal of a code whose site names a key under which the code has no card.
fn blame_site(refusal: Refusal, domain: &str) -> Refusal {
    match refusal {
        Refusal::CodeUnknownThere {} | Refusal::CodeNotProved {} => Refusal::CodeNotOfSite {
            site: domain.to_owned(),
        },
        other => other,
    }
}
