//! Converts the engine's quote requests and choices to JSON, and decides which relays may be used
//! for a quote request.

use allod_api::{ChoiceJson, ChoiceState, QuoteRequestJson, RelayUseJson, Time};
use allod_handlers::{
    relays::own_relays,
    server::{Api, Reply, rows::short_digest},
};
use allod_messages::quotable;
use allod_protocol::{
    exchanges::quote_requests::{
        ChoicePost, DealFailure, DealState, DealView, ListRelayWork, MailboxState,
        QuoteRequestMailbox, QuoteRequestState, QuoteRequestView,
    },
    model::{refusal::Code, relay::RelayUrl},
    peer::domain::Standing,
    step::command::{self, PeerView},
};
use allod_runtime::{
    failure::{Failure, NodeRefusal},
    relay::client::RelayClient,
};
use allod_text::sender_names::registered_domain;
use serde::Serialize;

use super::{
    market_sync::{JobKind, JobSchedule, problem_code},
    ranking::highest_price,
    sellers::seller_label,
    switches::Switches,
};

/// One of the user's relays.
pub struct OwnRelay {
    pub json: RelayUseJson,
    /// It is `None` if a peer runs the relay, since that peer could link a network address to the
    /// user.
    pub client: Option<RelayClient>,
}

/// Whether a relay is under a peer's registered domain. An unverified claim does not count, or any
/// peer could exclude a relay.
fn hosts_relay(domain: &Standing, relay: &RelayUrl) -> bool {
    let relay_domain = registered_domain(relay.host());
    domain.checked.is_some()
        && relay_domain.is_some()
        && registered_domain(&domain.domain) == relay_domain
}

/// Describes a relay, with the problem `of_peer` if one of these peers runs it.
pub fn describe_relay(peers: &[PeerView], relay: &RelayUrl) -> RelayUseJson {
    let operator = peers.iter().find(|peer| {
        peer.domain
            .as_ref()
            .is_some_and(|domain| hosts_relay(domain, relay))
    });

    match operator {
        Some(operator) => RelayUseJson {
            peer: Some(operator.peer.clone()),
            ..RelayUseJson::new(relay, Some("of_peer"))
        },
        None => RelayUseJson::new(relay, None),
    }
}

/// Loads the user's relays, with a client for each that no peer runs.
pub async fn load_own_relays(api: &Api) -> Reply<Vec<OwnRelay>> {
    let clients = own_relays::clients(api).await?;
    let peers = api.output(command::Peers {}).await?;

    let mut own_relays = Vec::new();
    for (relay, client) in clients {
        let json = describe_relay(&peers, &relay.url);
        let client = json.peer.is_none().then_some(client);
        own_relays.push(OwnRelay { json, client });
    }
    Ok(own_relays)
}

/// Turns a failure into a usage error with the message `id`, which gets the same facts.
pub fn usage_error(id: &'static str, failure: impl Into<Failure>) -> Failure {
    Failure {
        id,
        code: Code::Usage,
        ..failure.into()
    }
}

/// A short digest of what a preview shows, in hexadecimal.
pub fn preview_digest(contents: &impl Serialize) -> String {
    let bytes = serde_json::to_vec(contents).expect("it is plain data");
    format!("{:016x}", short_digest(&bytes))
}

/// Refuses if the caller gave the digest of a preview, and it is not the current one.
pub fn require_same_digest(approved: Option<&str>, current: &str) -> Reply<()> {
    if approved.is_some_and(|approved| approved != current) {
        Err(NodeRefusal::PreviewChanged {}.into())
    } else {
        Ok(())
    }
}

/// Describes one quote request, as [`describe_quote_requests()`] does.
pub async fn describe_quote_request(
    api: &Api,
    quote_request: QuoteRequestView,
) -> Reply<QuoteRequestJson> {
    Ok(describe_quote_requests(api, vec![quote_request])
        .await?
        .remove(0))
}

/// Describes quote requests, each with its state at the relays, its choice and its switch.
pub async fn describe_quote_requests(
    api: &Api,
    quote_requests: Vec<QuoteRequestView>,
) -> Reply<Vec<QuoteRequestJson>> {
    let schedule = api.state::<JobSchedule>();
    let (mailboxes, unposted_choices) = api.output(ListRelayWork).await?;
    let switches = api.load_row::<Switches>().await?;

    let mut descriptions = Vec::new();
    for quote_request in quote_requests {
        let typed_choice = switches.describe_typed_choice(api, &quote_request).await?;
        let switch = switches.describe(api, &quote_request).await?;

        let mut json =
            describe_without_switch(quote_request, &schedule, &mailboxes, &unposted_choices);
        json.switch = switch;

        // To the engine, a quote request whose typed offer was chosen is only closed.
        if typed_choice.is_some() {
            json.state = QuoteRequestState::Chosen.into();
            json.choice = typed_choice;
        }
        descriptions.push(json);
    }
    Ok(descriptions)
}

/// Describes a quote request as the engine has it. `mailboxes` and `unposted_choices` are those of
/// all requests.
fn describe_without_switch(
    quote_request: QuoteRequestView,
    schedule: &JobSchedule,
    mailboxes: &[QuoteRequestMailbox],
    unposted_choices: &[ChoicePost],
) -> QuoteRequestJson {
    let posted_at = mailboxes
        .iter()
        .filter(|mailbox| {
            mailbox.quote_request == quote_request.id && mailbox.state != MailboxState::ToPost
        })
        .map(|mailbox| mailbox.relay.url.to_string())
        .collect();

    let mut waits_for = Vec::new();
    for (relay, is_posted) in &quote_request.relays {
        if !is_posted {
            let error = schedule.last_error(quote_request.id, relay, JobKind::Post);
            waits_for.push(RelayUseJson::new(relay, error.as_ref().map(problem_code)));
        }
    }

    let unposted_count = unposted_choices
        .iter()
        .filter(|choice| choice.quote_request == quote_request.id)
        .count();

    QuoteRequestJson {
        quote_request: quote_request.id.to_full_string(),
        category: quote_request.category.into(),
        area: quote_request
            .area
            .as_ref()
            .map(ToString::to_string)
            .unwrap_or_default(),
        until: Time(quote_request.until),
        state: quote_request.state.into(),
        max: highest_price(&quote_request).map(Into::into),
        relays: posted_at,
        waits_for,
        sent_to: quote_request
            .sent
            .iter()
            .map(|sent| sent.peer.clone())
            .collect(),
        choice: quote_request
            .deal
            .as_ref()
            .map(|deal| describe_choice(deal, unposted_count)),
        switch: None,
        terms: quote_request.terms,
        text: quote_request.text,
    }
}

/// Describes a choice that has yet to be posted at `unposted_count` relays.
fn describe_choice(deal: &DealView, unposted_count: usize) -> ChoiceJson {
    let is_posted_nowhere = unposted_count > 0 && unposted_count == deal.route.theirs.len();
    let (state, because) = match &deal.state {
        DealState::Lent(_) => (ChoiceState::Lent, None),
        DealState::AwaitsSeller if is_posted_nowhere => (ChoiceState::Queued, Some("unposted")),
        DealState::AwaitsSeller => (ChoiceState::Queued, Some("seller")),
        DealState::AwaitsTerms(_) => (ChoiceState::Queued, Some("terms")),
        DealState::Failed(failure) => (ChoiceState::Failed, Some(deal_failure_code(failure))),
    };
    let grant = match &deal.state {
        DealState::Lent(grants) => grants.first().map(|id| id.to_full_string()),
        _ => None,
    };

    ChoiceJson {
        offer: deal.offer.id.to_full_string(),
        state: state.into(),
        name: quotable(&deal.offer.offer.name),
        from: seller_label(&deal.offer.origin).to_owned(),
        peer: deal.peer.clone(),
        grant,
        because: because.map(str::to_owned),
    }
}

/// The value of [`ChoiceJson::because`] for a failed choice.
fn deal_failure_code(failure: &DealFailure) -> &'static str {
    match failure {
        DealFailure::Cancelled => ChoiceJson::CANCELLED,
        DealFailure::OfferEnded => "ended",
        DealFailure::TermsDeclined => "declined",
        DealFailure::SellerGone => "gone",
        DealFailure::CannotLend => "impossible",
        DealFailure::TimedOut => "late",
        DealFailure::Unproven => "unproven",
    }
}

#[cfg(test)]
mod tests {
    use allod_protocol::peer::domain::State;
    use allod_text::time_text::now;

    use super::*;

    #[test]
    fn only_a_domain_that_was_proven_shuts_a_relay_out() {
        let relay = RelayUrl::parse("https://www.relay.example").unwrap();
        let domain = "nope.relay.example".to_owned();
        let claimed = Standing {
            domain,
            key: [0; 32],
            state: State::Unchecked,
            checked: None,
            moved: None,
        };
        assert!(!hosts_relay(&claimed, &relay));
        assert!(hosts_relay(
            &Standing {
                state: State::Gone,
                checked: Some(now()),
                ..claimed
            },
            &relay
        ));
    }
}
