//! Chooses the sentence that says how far a grant, a change or a revocation has come, for every
//! interface.
//!
//! Each begins with one of four statuses: not sent yet, waiting at the relay, delivered or
//! confirmed. The engine derives them (`docs/protocol/core.md` §15.5), and a word that this release
//! does not know counts as not sent.

use allod_api::{
    DeliveryJson, DeviceLoanJson, GrantJson, PeerJson, SweptCompanyJson,
    UndeliveredRevocationsJson, Word,
};
use allod_protocol::step::command::{Delivery, DeliveryObstacle, GrantState, PurgeState};

use crate::Message;

/// The messages that name several peers at once. Each of the others is about one, and has advice.
pub const GROUPED: [&str; 4] = [
    "delivery-delivered",
    "delivery-kept",
    "delivery-unanswered",
    "delivery-offline",
];

/// The sentence about what waits for the login of a relay's proxy.
const LOGIN_ID: &str = "delivery-login";

/// The delivery status of a grant, a change or a revocation, and what delays it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Progress {
    pub delivery: Delivery,
    pub because: Option<DeliveryObstacle>,
    /// The relays that are at fault, if any are.
    failing_relays: Vec<String>,
    /// The relays whose proxy lacks its login.
    needs_login: Vec<String>,
}

impl Progress {
    /// The progress that the reply to a command reports for one peer.
    #[must_use]
    pub fn from_reply(status: &DeliveryJson) -> Self {
        Self {
            delivery: status.state.known().unwrap_or(Delivery::Queued),
            because: status.because.as_ref().and_then(Word::known),
            failing_relays: status.failing_relays.clone(),
            needs_login: status.needs_login.clone(),
        }
    }

    /// The progress of the revocations that a peer has not received.
    #[must_use]
    pub fn from_undelivered(undelivered: &UndeliveredRevocationsJson) -> Self {
        let because = if undelivered.paused {
            Some(DeliveryObstacle::Paused)
        } else if !undelivered.failing_relays.is_empty() {
            Some(DeliveryObstacle::Relay)
        } else if undelivered.superseded {
            Some(DeliveryObstacle::OlderCopy)
        } else {
            None
        };
        Self {
            delivery: known_or_queued(undelivered.delivery.as_ref()),
            because,
            failing_relays: undelivered.failing_relays.clone(),
            needs_login: undelivered.needs_login.clone(),
        }
    }

    /// The progress of the active grant that has come least far, if any of these is not delivered.
    #[must_use]
    pub fn from_grants<'g>(grants: impl IntoIterator<Item = &'g GrantJson>) -> Option<Self> {
        // While a purge is awaited, a grant's status is that of its end.
        let active = grants
            .into_iter()
            .filter(|grant| grant.state == GrantState::Active);
        let active = active.filter(|grant| grant.purge != PurgeState::Awaited);
        let delivery = active
            .filter_map(|grant| grant.delivery.as_ref()?.known())
            .min()?;
        if delivery < Delivery::Delivered {
            Some(Self {
                delivery,
                because: None,
                failing_relays: Vec::new(),
                needs_login: Vec::new(),
            })
        } else {
            None
        }
    }

    /// The progress of the least advanced revocation among these grants of one peer. A pending
    /// revocation of everything is included, since it also covers grants that this copy of the home
    /// does not know.
    #[must_use]
    pub fn from_revocations(grants: &[GrantJson], peer: &PeerJson) -> Self {
        let undelivered = peer.undelivered.as_ref();
        let unlisted = undelivered
            .filter(|undelivered| undelivered.everything)
            .map(|undelivered| Self::from_undelivered(undelivered).delivery);
        let delivery = grants
            .iter()
            .map(revocation_delivery)
            .chain(unlisted)
            .min()
            .unwrap_or(Delivery::Delivered);

        let progress = match undelivered.map(Self::from_undelivered) {
            Some(cause) => Self { delivery, ..cause },
            None => Self {
                delivery,
                because: None,
                failing_relays: Vec::new(),
                needs_login: Vec::new(),
            },
        };
        progress.with_peer_state(peer)
    }

    /// Replaces the cause of the delay if the peer's present state shows one: it may have been
    /// restored, or it is online and has not answered.
    #[must_use]
    pub fn with_peer_state(self, peer: &PeerJson) -> Self {
        let because = if peer.may_be_restored() {
            Some(DeliveryObstacle::Paused)
        } else if peer.online {
            Some(DeliveryObstacle::Unanswered)
        } else {
            self.because
        };
        Self { because, ..self }
    }

    /// Whether nothing more is known than that the peer was not reached.
    #[must_use]
    pub fn is_unreached(&self) -> bool {
        self.delivery == Delivery::Queued
            && matches!(self.because, None | Some(DeliveryObstacle::Offline))
            && !self.waits_for_login()
    }

    /// Whether it can't leave until she enters the login of a relay's proxy.
    #[must_use]
    pub fn waits_for_login(&self) -> bool {
        !self.needs_login.is_empty() && self.lacks_route()
    }

    /// Whether it has not left, and no connection to the peer could carry it. No pause stops a
    /// revocation, so the state of the relays then matters most.
    fn lacks_route(&self) -> bool {
        self.delivery == Delivery::Queued && self.because != Some(DeliveryObstacle::Unanswered)
    }

    /// Whether no relay has taken it, and nothing else can carry it.
    fn waits_for_relay(&self) -> bool {
        !self.failing_relays.is_empty() && self.lacks_route()
    }

    /// Whether another copy of this home may collect the answer to a revocation that waits at a
    /// relay.
    #[must_use]
    pub fn may_go_to_copy(&self) -> bool {
        self.delivery == Delivery::Relayed && self.because == Some(DeliveryObstacle::OlderCopy)
    }

    /// The id of the message about revocations that have not arrived. Its advice fits what holds
    /// them up.
    #[must_use]
    pub fn undelivered_id(&self) -> &'static str {
        match self.because {
            _ if self.may_go_to_copy() => "peer-undelivered-copy",
            _ if self.waits_for_login() => "peer-undelivered-login",
            _ if self.waits_for_relay() => "peer-undelivered-relay",
            Some(DeliveryObstacle::Relay) => "peer-undelivered-relay",
            Some(DeliveryObstacle::Paused) => "peer-undelivered-paused",
            Some(DeliveryObstacle::Unanswered) => "peer-undelivered-online",
            _ => "peer-undelivered",
        }
    }

    /// The id of the sentence about a loan or a change. It takes the facts that
    /// [`Self::change_message`] gives.
    #[must_use]
    pub fn change_id(&self) -> &'static str {
        match (self.delivery, self.because) {
            (Delivery::Delivered | Delivery::Confirmed, _) => "delivery-delivered",
            (Delivery::Relayed, _) => "delivery-kept",
            (
                Delivery::Queued,
                None | Some(DeliveryObstacle::Offline | DeliveryObstacle::Relay),
            ) if self.waits_for_login() => LOGIN_ID,
            (Delivery::Queued, None | Some(DeliveryObstacle::Offline)) => "delivery-offline",
            (Delivery::Queued, Some(DeliveryObstacle::Unanswered)) => "delivery-unanswered",
            (Delivery::Queued, Some(DeliveryObstacle::Relay)) => "delivery-relay",
            (Delivery::Queued, Some(DeliveryObstacle::Suspended)) => "delivery-suspended",
            (Delivery::Queued, Some(DeliveryObstacle::Paused)) => "delivery-paused",
            (Delivery::Queued, Some(DeliveryObstacle::PausedThere)) => "delivery-paused-there",
            (Delivery::Queued, Some(DeliveryObstacle::Contested)) => "delivery-contested",
            (Delivery::Queued, Some(DeliveryObstacle::OlderCopy)) => "delivery-older-copy",
            (Delivery::Queued, Some(DeliveryObstacle::Forked)) => "delivery-forked",
        }
    }

    /// The sentence about a loan, a change or a request to one peer.
    #[must_use]
    pub fn change_message(&self, peer: &str) -> Message {
        self.message(self.change_id(), peer)
    }

    /// The sentence about a revocation, which no state of the relationship stops.
    #[must_use]
    pub fn revocation_message(&self, peer: &str) -> Message {
        let id = match (self.delivery, self.because) {
            (Delivery::Confirmed, _) => "revoke-purge-confirmed",
            (Delivery::Delivered, _) => "revoke-heard",
            _ if self.may_go_to_copy() => "revoke-relayed-copy",
            (Delivery::Relayed, Some(DeliveryObstacle::Relay)) => "revoke-relayed-failing",
            (Delivery::Relayed, _) => "revoke-relayed",
            _ if self.waits_for_login() => LOGIN_ID,
            _ if self.waits_for_relay() => "delivery-relay",
            (Delivery::Queued, Some(DeliveryObstacle::Paused)) => "revoke-doubted",
            (Delivery::Queued, Some(DeliveryObstacle::Relay | DeliveryObstacle::Unanswered)) => {
                self.change_id()
            }
            (Delivery::Queued, _) => "revoke-away",
        };
        self.message(id, peer)
    }

    /// The message `id`, with the relays that it is about.
    fn message(&self, id: &str, peer: &str) -> Message {
        if id == LOGIN_ID {
            message_about_peer(id, peer, &self.needs_login[..1])
        } else {
            message_about_peer(id, peer, &self.failing_relays)
        }
    }
}

/// The id of the sentence about a loan of another device, or about its end, unless that is
/// delivered.
#[must_use]
pub fn device_grant_id(loan: &DeviceLoanJson) -> Option<&'static str> {
    match loan.delivery.as_ref()?.known()? {
        Delivery::Queued => Some("devices-loan-unsent"),
        Delivery::Relayed if loan.taken_back => Some("devices-loan-end-relayed"),
        Delivery::Relayed => Some("devices-loan-relayed"),
        Delivery::Delivered | Delivery::Confirmed => None,
    }
}

/// The sentence that names the relays which did not take a lost device's revocation, if any.
#[must_use]
pub fn failing_relays_message(company: &SweptCompanyJson) -> Option<Message> {
    let relays = &company.failing_relays;
    (!relays.is_empty())
        .then(|| message_about_peer("delivery-failing-relays", &company.peer, relays))
}

/// The delivery status of this grant's revocation. Nothing is on its way for a grant that still
/// runs whole.
fn revocation_delivery(grant: &GrantJson) -> Delivery {
    match &grant.end_delivery {
        None if grant.is_open() => Delivery::Delivered,
        delivery => known_or_queued(delivery.as_ref()),
    }
}

fn known_or_queued(delivery: Option<&Word<Delivery>>) -> Delivery {
    delivery.and_then(Word::known).unwrap_or(Delivery::Queued)
}

/// Builds a delivery message about one peer. It also sets `peers` and `count`, since some of these
/// messages can name several.
fn message_about_peer(id: &str, peer: &str, relays: &[String]) -> Message {
    msg!(
        id,
        peer,
        peers = peer,
        count = 1_u64,
        relay = relays.join(", "),
        relay_count = relays.len()
    )
}

#[cfg(test)]
mod tests {
    use serde_json::json;
    use strum::IntoEnumIterator;

    use super::*;
    use crate::{Lang, Messages};

    fn progress(
        delivery: Delivery,
        because: Option<DeliveryObstacle>,
        relays: &[&str],
    ) -> Progress {
        Progress {
            delivery,
            because,
            failing_relays: allod_api::to_texts(relays),
            needs_login: Vec::new(),
        }
    }

    #[test]
    fn a_revocation_begins_with_its_status_whatever_holds_it_up() {
        for messages in Lang::iter().map(Messages::of) {
            for delivery in Delivery::iter() {
                let status = messages.text(format!("delivery-word-{}", delivery.as_str()));
                for because in DeliveryObstacle::iter().map(Some).chain([None]) {
                    let said =
                        messages.text(progress(delivery, because, &[]).revocation_message("shop"));
                    assert!(
                        said.starts_with(&status) && !said.contains('{'),
                        "{because:?}: {said}"
                    );
                }
            }
        }
    }

    #[test]
    fn a_relay_that_takes_nothing_is_named_as_the_cause() {
        let progress = progress(
            Delivery::Queued,
            Some(DeliveryObstacle::Relay),
            &["https://one.example"],
        );
        let said = Messages::of(Lang::English).text(progress.revocation_message("shop"));
        assert!(
            said.contains("https://one.example, which doesn’t have it yet"),
            "{said}"
        );
    }

    #[test]
    fn a_relay_that_fails_while_a_revocation_waits_there_is_named() {
        let progress = progress(
            Delivery::Relayed,
            Some(DeliveryObstacle::Relay),
            &["https://one.example"],
        );
        let said = Messages::of(Lang::English).text(progress.revocation_message("shop"));
        assert!(
            said.contains("but Allod can’t use https://one.example"),
            "{said}"
        );
    }

    #[test]
    fn no_pause_hides_a_relay_that_is_down_or_lacks_its_login() {
        let say = |progress: &Progress| {
            Messages::of(Lang::English).text(progress.revocation_message("shop"))
        };
        for because in DeliveryObstacle::iter().filter(|it| *it != DeliveryObstacle::Unanswered) {
            let mut progress = progress(Delivery::Queued, Some(because), &["one"]);
            assert!(
                say(&progress).contains("one, which doesn’t have it yet"),
                "{because:?}"
            );

            progress.needs_login = vec!["one".to_owned()];
            let said = say(&progress);
            assert!(
                said.contains("password") && !said.contains("open"),
                "{said}"
            );
            assert_eq!(progress.undelivered_id(), "peer-undelivered-login");
        }
    }

    #[test]
    fn several_relays_are_named_in_the_plural() {
        let progress = progress(
            Delivery::Queued,
            Some(DeliveryObstacle::Relay),
            &["one", "two"],
        );
        for (lang, words) in [
            (Lang::English, "one, two, which don’t"),
            (Lang::French, "ne l’ont pas"),
        ] {
            let said = Messages::of(lang).text(progress.revocation_message("shop"));
            assert!(said.contains(words), "{said}");
        }
    }

    #[test]
    fn the_advice_about_a_revocation_that_has_not_arrived_fits_its_cause() {
        for (cause, value, wanted) in [
            ("everything", json!(true), "allod peer accept --moved shop"),
            ("failing_relays", json!(["one"]), "allod relay follow shop"),
            ("paused", json!(true), "allod peer resume shop --backup"),
            ("superseded", json!(true), "allod stop"),
        ] {
            let undelivered = json!({
                "selectors": [],
                "delivery": "relayed",
                "since": "2027-01-01T00:00:00Z",
                "readable_until": null,
                (cause): value,
            });
            let id = Progress::from_undelivered(&serde_json::from_value(undelivered).unwrap())
                .undelivered_id();
            for messages in Lang::iter().map(Messages::of) {
                let message = msg!(
                    id,
                    peer = "shop",
                    things = "x",
                    status = "y",
                    reading = "open",
                    until = ""
                );
                let (what, advice) = messages.two_lines(message);
                assert!(
                    advice.contains(wanted) && !what.contains('{'),
                    "{cause}: {what} {advice}"
                );
            }
        }
    }

    #[test]
    fn an_older_copy_is_told_that_the_newer_one_may_get_its_confirmation() {
        let progress = progress(Delivery::Relayed, Some(DeliveryObstacle::OlderCopy), &[]);
        let said = Messages::of(Lang::English).text(progress.revocation_message("shop"));
        assert!(said.contains("another copy"), "{said}");
    }
}
