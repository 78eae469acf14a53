//! The cards that wait to be filed at relays.
//!
//! A relay orders the filings of one address by their times, which may be equal. A card that
//! arrived after its withdrawal would then revive the code, so those of one address go in turn.

use allod_protocol::{
    model::{
        codec::Coded,
        id::OutboundId,
        relay::{MailboxName, RelayAccess, RelayUrl},
    },
    step::{effect::OwnMailbox, event::Event},
    wire::card::{CardAddress, FiledCard},
};

use super::{
    limits::{CONCURRENT_FILINGS_MAX, FILINGS_MAX},
    messages::{Call, Output},
};

/// The filings that are on their way or wait, oldest first.
#[derive(Default)]
pub struct Filings(Vec<Filing>);

struct Filing {
    outbound_id: OutboundId,
    mailbox: OwnMailbox,
    counter: Option<MailboxName>,
    address: CardAddress,
    /// Its bytes, until it is sent.
    unsent: Option<Vec<u8>>,
}

impl Filings {
    /// Queues a card. The engine later gets `PostStored` or `Failed` for `outbound_id`.
    pub fn push(
        &mut self,
        outbound_id: OutboundId,
        mailbox: OwnMailbox,
        counter: Option<MailboxName>,
        card: Vec<u8>,
        out: &mut Output,
    ) {
        let filed = FiledCard::decode(&card).ok();
        let Some(filed) = filed.filter(|_| self.0.len() < FILINGS_MAX) else {
            out.events.push_back(Event::Failed { outbound_id });
            return;
        };

        let relay = mailbox.relay.url.clone();
        self.0.push(Filing {
            outbound_id,
            mailbox,
            counter,
            address: filed.filing.address,
            unsent: Some(card),
        });
        self.start_next(&relay, out);
    }

    /// Tells the engine how a filing has ended, and starts the next one at its relay.
    pub fn on_filed(
        &mut self,
        relay: &RelayUrl,
        outbound_id: OutboundId,
        is_stored: bool,
        out: &mut Output,
    ) {
        self.0.retain(|filing| filing.outbound_id != outbound_id);
        out.events.push_back(if is_stored {
            Event::PostStored { outbound_id }
        } else {
            Event::Failed { outbound_id }
        });
        self.start_next(relay, out);
    }

    /// Has the filings that wait for a relay take this new way to it.
    pub fn reroute(&mut self, relay: &RelayAccess) {
        for filing in &mut self.0 {
            if filing.mailbox.relay.url == relay.url {
                filing.mailbox.relay = relay.clone();
            }
        }
    }

    /// Sends the oldest filing of each address at a relay, for the first few addresses.
    fn start_next(&mut self, relay: &RelayUrl, out: &mut Output) {
        let is_here = |filing: &Filing| filing.mailbox.relay.url == *relay;
        let running = self
            .0
            .iter()
            .filter(|filing| is_here(filing) && filing.unsent.is_none());
        let mut busy = Vec::from_iter(running.map(|filing| filing.address));

        for filing in self.0.iter_mut().filter(|filing| is_here(filing)) {
            if busy.len() >= CONCURRENT_FILINGS_MAX {
                return;
            }
            if !busy.contains(&filing.address)
                && let Some(card) = filing.unsent.take()
            {
                busy.push(filing.address);
                let call = Call::FileCard {
                    outbound_id: filing.outbound_id,
                    secret: filing.mailbox.secret.clone(),
                    counter: filing.counter,
                    card,
                };
                out.calls.push((filing.mailbox.relay.clone(), call));
            }
        }
    }
}
