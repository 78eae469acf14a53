//! The routes by which a company files and withdraws its cards and deletes openings, and a scanner
//! fetches a card.

use allod_protocol::{
    model::{limits::FILED_CARD_MAX_BYTES, relay::MailboxName},
    wire::card::{CardAddress, FiledCard},
};
use allod_runtime::relay::json::{MAILBOXES_PER_CALL_MAX, Opened, WithdrawCardsRequest, from_hex};
use hyper::body::Incoming;
use serde_json::json;

use super::{BodyKind, MeteredBody, Server};
use crate::{
    limits::READ_MAX_BYTES,
    quota::ClientAddress,
    refusal::{Refusal, RequestResult},
    store::Caller,
};

impl Server {
    /// Files the card in a body, for a caller who has shown the secret of `mailbox`. An older
    /// company names no `counter`, and the first one that it shows counts.
    pub(super) async fn put_card(
        &self,
        mailbox: MailboxName,
        counter: Option<MailboxName>,
        body: Incoming,
        caller: Caller,
    ) -> RequestResult<MeteredBody> {
        let from = caller.address;
        let body = self.receive_body(body, FILED_CARD_MAX_BYTES, from).await?;
        let filed = FiledCard::verify(&body.bytes).ok_or(Refusal::Malformed(
            "The body is not a card that the key of its address has signed.",
        ))?;

        let counter = counter.or(caller.counters.first().copied());
        let created = self
            .context
            .store
            .write(move |ledger| {
                ledger.file_card(mailbox, counter, &caller, &filed.filing, body.as_ref())
            })
            .await?;
        self.json_body(&Opened { created }, from)
    }

    /// Withdraws the cards that a lost node has filed under the caller's counters.
    pub(super) async fn withdraw_cards(
        &self,
        body: Incoming,
        caller: Caller,
    ) -> RequestResult<MeteredBody> {
        const MALFORMED: Refusal =
            Refusal::Malformed("The body is not a mailbox with names of codes.");

        let from = caller.address;
        let body = self.receive_body(body, READ_MAX_BYTES, from).await?;
        let request: WithdrawCardsRequest =
            serde_json::from_slice(&body.bytes).map_err(|_| MALFORMED)?;
        if request.codes.len() > MAILBOXES_PER_CALL_MAX {
            return Err(Refusal::TooLarge);
        }
        if caller.counters.is_empty() {
            return Err(Refusal::Forbidden);
        }
        let kept = from_hex(&request.keep).map(MailboxName).ok_or(MALFORMED)?;
        let codes: Option<Vec<[u8; 16]>> =
            request.codes.iter().map(|name| from_hex(name)).collect();
        let codes = codes.ok_or(MALFORMED)?;

        let permit = self.read_slots.acquire(from).await?;
        let writing = self.context.store.write(move |ledger| {
            let _permit = permit;
            ledger.withdraw_lost_cards(&caller.counters, kept, &codes)
        });
        writing.await?;
        self.json_body(&json!({}), from)
    }

    /// Answers with one card that is filed under `KEY/NAME`. No limit of an address applies, since
    /// a neighbour could use that up.
    pub(super) async fn get_card(
        &self,
        path: &str,
        from: ClientAddress,
    ) -> RequestResult<MeteredBody> {
        let address = parse_card_address(path).ok_or(Refusal::Malformed(
            "A card's key is 64 hexadecimal digits, and its name 32.",
        ))?;
        let bytes = self
            .read_fairly(from, move |ledger| ledger.choose_card(address))
            .await?;
        Ok(MeteredBody {
            bytes,
            shares: Vec::new(),
            kind: BodyKind::Raw,
        })
    }

    /// Deletes one opening from a mailbox whose secret the caller has shown.
    pub(super) async fn delete_opening(
        &self,
        mailbox: MailboxName,
        id: &str,
        from: ClientAddress,
    ) -> RequestResult<MeteredBody> {
        let id = from_hex(id).ok_or(Refusal::Malformed("A post's id is 32 hexadecimal digits."))?;
        self.context
            .store
            .write(move |ledger| ledger.delete_opening(mailbox, id))
            .await?;
        self.json_body(&json!({}), from)
    }
}

fn parse_card_address(path: &str) -> Option<CardAddress> {
    let (key, name) = path.split_once('/')?;
    Some(CardAddress {
        key: from_hex(key)?,
        name: from_hex(name)?,
    })
}
