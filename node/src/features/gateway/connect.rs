//! The gateway's calls that invite a customer, follow the pairing, and ask.

use std::time::Duration;

use allod_core::{daemon::limits::LONG_POLL, failure::Failure};
use allod_formats::qr;
use allod_protocol::{
    model::{id::InvitationId, limits::INVITATION_LIFETIME, refusal::Refusal},
    step::command::{self, Asking, Delivery, Lending, PairingView, WordsAre},
};
use axum::Json;
use serde::{Deserialize, Serialize};
use tokio::time::timeout;
use utoipa::ToSchema;

use super::caller::person;
use crate::{
    api::{Api, Body, Parameters, PathPart, Reply, bad_parameter, internal, known_time},
    features::{
        asks::routes::AskedJson,
        pairing::routes::{ConfirmRequest, InvitedJson, PairingJson, PlannedAskJson, seen},
    },
};

/// What `POST /v1/invitations` takes.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CustomerInviteRequest {
    /// The company's own number for the customer, which is never sent: 128 bytes at most.
    customer: String,
    /// The label of the customer's account, which they see before they confirm.
    account: Option<String>,
    /// What is asked of them once both sides are paired.
    ask: Option<PlannedAskJson>,
    /// How long it is good, in seconds; 120 unless given.
    #[serde(default, deserialize_with = "allod_formats::json::integer")]
    expires_s: Option<u64>,
    /// Whether the answer has the QR code.
    #[serde(default)]
    svg: bool,
}

/// An invitation for one customer.
#[derive(Serialize, ToSchema)]
#[schema(as = Invited)]
pub struct CustomerInvitedJson {
    #[serde(flatten)]
    invited: InvitedJson,
    /// The QR code as an `<svg>` element, if it was asked for.
    #[serde(skip_serializing_if = "Option::is_none")]
    svg: Option<String>,
}

/// Opens an invitation for one customer. It works once, and 10,000 may be open on each shard. The emptiest
/// shard makes it.
#[utoipa::path(post, path = "/v1/invitations", request_body = CustomerInviteRequest,
    responses((status = 200, body = CustomerInvitedJson)))]
pub async fn invite(api: Api, Body(request): Body<CustomerInviteRequest>) -> Reply<CustomerInvitedJson> {
    let CustomerInviteRequest { customer, account, ask, expires_s, svg } = request;
    if customer.trim().is_empty() {
        return Err(bad_parameter("customer", "is empty").into());
    }
    let lifetime = expires_s.map_or(INVITATION_LIFETIME, Duration::from_secs);
    let (customer, ask) = (Some(customer), ask.map(PlannedAskJson::read).transpose()?);
    let ((id, invitation, expires), _) = api.run(command::InviteCustomer { lifetime, account, customer, ask }).await?;
    let svg = svg.then(|| picture(&invitation)).transpose()?;
    let invited = InvitedJson { id: id.long(), invitation, expires: known_time(expires) };
    Ok(Json(CustomerInvitedJson { invited, svg }))
}

/// The QR code of a text, without the XML declaration, so that it can stand inside a web page.
fn picture(text: &str) -> Result<String, Failure> {
    let svg = qr::Code::of(text).map_err(|_| internal("qr"))?.svg();
    Ok(svg[svg.find("<svg").unwrap_or(0)..].to_owned())
}

/// Looks at the pairing of an invitation for a customer. Those that the company's people began themselves, by
/// accepting or inviting, are not found.
async fn look(api: &Api, id: &str) -> Result<PairingView, Failure> {
    let id = InvitationId::whole(id).ok_or(Refusal::NoSuchPairing {})?;
    let (view, _) = api.run(command::Pairing { id }).await?;
    if view.customer.is_some() { Ok(view) } else { Err(Refusal::NoSuchPairing {}.into()) }
}

/// A pairing with the customer's id in place of their name, which a key may have no right to.
fn unnamed(mut view: PairingView) -> Reply<PairingJson> {
    view.peer = view.person.map(|person| person.long());
    if let Some(Refusal::PairingUnheard { peer }) = &mut view.ended {
        *peer = view.customer.clone().unwrap_or_default();
    }
    Ok(Json(view.into()))
}

/// How far a pairing is. With `seen` it waits until the pairing has gone past that stage, or for 25 seconds.
#[utoipa::path(get, path = "/v1/pairings/{id}", responses((status = 200, body = PairingJson)),
    params(("seen" = Option<String>, Query, description = "The `stage` of the last answer")))]
pub async fn pairing(api: Api, PathPart(id): PathPart, parameters: Parameters) -> Reply<PairingJson> {
    let (seen, view) = (seen(&parameters)?, look(&api, &id).await?);
    let Some(seen) = seen else { return unnamed(view) };
    match timeout(LONG_POLL, api.run(command::AwaitPairing { id: view.id, seen })).await {
        Ok(answer) => unnamed(answer?.0),
        Err(_) => unnamed(look(&api, &id).await?),
    }
}

/// Says whether the words are the same on both screens. Before there are words, `false` cancels the invitation.
#[utoipa::path(post, path = "/v1/pairings/{id}/confirm", request_body = ConfirmRequest,
    responses((status = 200, body = PairingJson)))]
pub async fn confirm(api: Api, PathPart(id): PathPart, Body(request): Body<ConfirmRequest>) -> Reply<PairingJson> {
    let words = if request.same { WordsAre::TheSame } else { WordsAre::Different };
    unnamed(api.run(command::Confirm { id: look(&api, &id).await?.id, words }).await?.0)
}

/// Asks a customer to lend.
#[utoipa::path(post, path = "/v1/people/{person}/asks", request_body = PlannedAskJson,
    responses((status = 200, body = AskedJson)))]
pub async fn ask(api: Api, PathPart(id): PathPart, Body(request): Body<PlannedAskJson>) -> Reply<AskedJson> {
    let Asking { required, optional, purpose, reason, benefit, until, lasts, mode, terms } = *request.read()?;
    let until = until.into_iter().chain(lasts.map(|lasts| api.node().clock().now().wall.after(lasts))).min();
    let lending = Lending { peer: person(&api, id).await?.long(), selectors: required, purpose, until, mode, terms };
    let (ask, told) = api.run(command::Ask { lending, optional, reason, benefit }).await?;
    let is_sent = told.first().is_some_and(|told| told.state == Delivery::Delivered);
    Ok(Json(AskedJson { ask, state: if is_sent { "sent" } else { "queued" }.into() }))
}
