//! The gateway's calls that invite a customer, follow the pairing, and ask.

use allod_api::{
    AskedJson, CustomerInvitedJson, GatewayAsk, GatewayConfirm, GatewayInvite, GatewayPairing,
    Invite, LONG_POLL, PairingJson,
};
use allod_handlers::{
    asks,
    pairing::routes::{confirm_words, invite as invite_customer, pairing_json, parse_planned_ask},
    server::{Api, Reply, bad_parameter, internal_failure},
};
use allod_messages::failure::error_json;
use allod_protocol::{
    model::{id::InvitationId, refusal::Refusal},
    step::command::{self, PairingView, WordsComparison},
};
use allod_qr::Code;
use axum::Extension;
use serde_json::json;
use tokio::time::timeout;

use super::{caller::find_customer, idempotency::RepeatedCall};
use crate::gateway_errors::advice::reword;

/// Makes an invitation for a customer number, with its QR code if the caller wants one.
pub async fn invite(api: Api, request: GatewayInvite) -> Reply<CustomerInvitedJson> {
    let GatewayInvite {
        customer,
        account,
        ask,
        expires_s,
        svg,
    } = request;
    if customer.trim().is_empty() {
        return Err(bad_parameter("customer", "is empty"));
    }
    if account.trim().is_empty() {
        return Err(bad_parameter("account", "is empty"));
    }

    let invitation = Invite {
        expires_s,
        account: Some(account),
        customer: Some(customer),
        ask,
        ..Invite::new()
    };
    let invited = invite_customer(api, invitation).await?;
    let svg = svg
        .then(|| inline_qr_svg(invited.link.as_ref().unwrap_or(&invited.invitation)))
        .transpose()?;
    Ok(CustomerInvitedJson { invited, svg })
}

/// The QR code of a text, without the XML declaration, so that it can stand inside a web page.
fn inline_qr_svg(text: &str) -> Reply<String> {
    let svg = Code::new(text)
        .map_err(|_| internal_failure("qr"))?
        .to_svg();
    let start = svg.find("<svg").unwrap_or(0);
    Ok(svg[start..].to_owned())
}

/// Loads the pairing of an invitation for a customer number. Pairings that the company's staff
/// began themselves, by accepting or inviting, are not found.
async fn load_customer_pairing(api: &Api, id: &str) -> Reply<PairingView> {
    let id = InvitationId::parse(id).ok_or(Refusal::NoSuchPairing {})?;
    let view = api.output(command::Pairing { id }).await?;
    if view.customer.is_some() {
        Ok(view)
    } else {
        Err(Refusal::NoSuchPairing {}.into())
    }
}

/// Describes a pairing with the customer's id instead of the name, to which a key may have no
/// right.
fn nameless_pairing_json(mut view: PairingView) -> Reply<PairingJson> {
    view.peer = view.person.map(|person| person.to_full_string());
    if let Some(Refusal::PairingUnheard { peer }) = &mut view.ended {
        *peer = view.customer.clone().unwrap_or_default();
    }

    let error = view.ended.clone().map(|refusal| {
        let mut error = error_json(&refusal.into()).error;
        reword(&mut error);
        json!(error)
    });
    Ok(PairingJson {
        error,
        ..pairing_json(view)
    })
}

/// Shows a pairing. With `seen`, it first waits up to [`LONG_POLL`] for the pairing to advance.
pub async fn pairing(api: Api, GatewayPairing { id, seen }: GatewayPairing) -> Reply<PairingJson> {
    let view = load_customer_pairing(&api, &id).await?;
    let Some(seen) = seen else {
        return nameless_pairing_json(view);
    };

    let advanced = api.run(command::AwaitPairing { id: view.id, seen });
    let view = match timeout(LONG_POLL, advanced).await {
        Ok(answer) => {
            let (view, _) = answer?;
            view
        }
        Err(_) => load_customer_pairing(&api, &id).await?,
    };
    nameless_pairing_json(view)
}

/// Confirms or rejects the words of a pairing. A repeated call only shows the pairing.
pub async fn confirm(
    api: Api,
    repeated: Option<Extension<RepeatedCall>>,
    request: GatewayConfirm,
) -> Reply<PairingJson> {
    let GatewayConfirm { id, body: request } = request;
    if repeated.is_some() {
        return nameless_pairing_json(load_customer_pairing(&api, &id).await?);
    }

    let words = if request.same {
        WordsComparison::Same
    } else {
        WordsComparison::Different
    };
    let id = load_customer_pairing(&api, &id).await?.id;
    let view = confirm_words(&api, id, words).await?;
    nameless_pairing_json(view)
}

/// Asks a customer for a grant.
pub async fn ask(api: Api, request: GatewayAsk) -> Reply<AskedJson> {
    let ask = parse_planned_ask(request.body)?;
    let customer = find_customer(&api, request.person).await?;
    asks::routes::send(&api, customer.into(), *ask, None).await
}
