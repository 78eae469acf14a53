//! The gateway's calls that invite a customer, follow the pairing, and ask.

use allod_api::{
    AskedJson, CustomerInvitedJson, GatewayAsk, GatewayConfirm, GatewayInvite, GatewayPairing,
    Invite, PairingJson,
};
use allod_app::{
    asks,
    pairing::routes::{invite as invite_customer, pairing_json, parse_planned_ask},
    server::{Api, Reply, bad_parameter, internal_failure},
};
use allod_core::limits::LONG_POLL;
use allod_formats::qr;
use allod_messages::failure::error_json;
use allod_protocol::{
    model::{id::InvitationId, refusal::Refusal},
    step::command::{self, PairingView, WordsComparison},
};
use axum::Extension;
use serde_json::json;
use tokio::time::timeout;

use super::{caller::person, idempotency::Repeated};
use crate::gateway_errors::advice::reword;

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

    let invited = invite_customer(
        api,
        Invite {
            expires_s,
            account,
            customer: Some(customer),
            ask,
            ..Invite::new()
        },
    )
    .await?;
    let svg = svg.then(|| picture(&invited.invitation)).transpose()?;
    Ok(CustomerInvitedJson { invited, svg })
}

/// The QR code of a text, without the XML declaration, so that it can stand inside a web page.
fn picture(text: &str) -> Reply<String> {
    let svg = qr::Code::new(text)
        .map_err(|_| internal_failure("qr"))?
        .to_svg();
    Ok(svg[svg.find("<svg").unwrap_or(0)..].to_owned())
}

/// Looks at the pairing of an invitation for a customer. Those that the company's people began
/// themselves, by accepting or inviting, are not found.
async fn look(api: &Api, id: &str) -> Reply<PairingView> {
    let id = InvitationId::parse(id).ok_or(Refusal::NoSuchPairing {})?;
    let view = api.output(command::Pairing { id }).await?;
    if view.customer.is_some() {
        Ok(view)
    } else {
        Err(Refusal::NoSuchPairing {}.into())
    }
}

/// A pairing with the customer's id in place of their name, which a key may have no right to.
fn unnamed(mut view: PairingView) -> Reply<PairingJson> {
    view.peer = view.person.map(|person| person.long());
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

pub async fn pairing(api: Api, GatewayPairing { id, seen }: GatewayPairing) -> Reply<PairingJson> {
    let view = look(&api, &id).await?;
    let Some(seen) = seen else {
        return unnamed(view);
    };

    match timeout(
        LONG_POLL,
        api.run(command::AwaitPairing { id: view.id, seen }),
    )
    .await
    {
        Ok(answer) => unnamed(answer?.0),
        Err(_) => unnamed(look(&api, &id).await?),
    }
}

pub async fn confirm(
    api: Api,
    repeated: Option<Extension<Repeated>>,
    request: GatewayConfirm,
) -> Reply<PairingJson> {
    let GatewayConfirm { id, body: request } = request;
    if repeated.is_some() {
        return unnamed(look(&api, &id).await?);
    }

    let words = if request.same {
        WordsComparison::Same
    } else {
        WordsComparison::Different
    };
    unnamed(
        api.output(command::Confirm {
            id: look(&api, &id).await?.id,
            words,
        })
        .await?,
    )
}

pub async fn ask(api: Api, request: GatewayAsk) -> Reply<AskedJson> {
    let ask = parse_planned_ask(request.body)?;
    asks::routes::send(&api, person(&api, request.person).await?.long(), *ask).await
}
