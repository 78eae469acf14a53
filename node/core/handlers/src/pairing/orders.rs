//! What a preview and a check-in add at a web shop's checkout (`docs/protocol/checkout.md`).

use std::time::Duration;

use allod_api::{OrderAddressJson, OrderPreviewJson, RelayBackupState, ShowRelayBackup, town_of};
use allod_protocol::{
    exchanges::check_ins::TakeParcelCode,
    model::{postal, refusal::Refusal},
    operations::addresses::ListAddresses,
    step::command::{self, OwnCheckInView, PreviewView, Recipient},
};

use crate::{
    relay_backup,
    server::{Api, Reply},
};

/// How often a checkout looks whether its loan has left, and the pause after each look. Together
/// they stay well below the engine's `ORDER_PATIENCE`.
const LOOKS_MAX: usize = 120;
const LOOK_PAUSE: Duration = Duration::from_millis(100);
/// How often her first order at a shop looks for the shop's answer, which a shop that is off never sends.
const ANSWER_LOOKS_MAX: usize = 20;
/// How long an order waits for her backup.
const BACKUP_PATIENCE: Duration = Duration::from_secs(10);

/// Says what the website would keep of each of her addresses. `None` unless it is a checkout.
pub(super) async fn describe(api: &Api, preview: &PreviewView) -> Reply<Option<OrderPreviewJson>> {
    let Some(checkout) = &preview.checkout else {
        return Ok(None);
    };

    let list = ListAddresses {
        peer: None,
        purpose: None,
    };
    let (saved, _) = api.output(list).await?;
    let home = saved.iter().find(|saved| saved.record == postal::home());
    let town = home.map(|home| town_of(&home.lines).to_string());
    let addresses = saved.into_iter().map(|saved| OrderAddressJson {
        record: saved.record.to_string(),
        town: town_of(&saved.lines).to_string(),
        recipient: saved.recipient,
    });

    let mut recipients = preview.ask.iter().flat_map(|ask| &ask.recipients);
    Ok(Some(OrderPreviewJson {
        site: checkout.site().to_owned(),
        town,
        invoices: recipients.any(|recipient| recipient.name == Recipient::INVOICE),
        addresses: addresses.collect(),
        back_to_type: checkout.way_back(&[]),
    }))
}

/// Waits until the shop or a relay has the loan of a checkout, and returns the check-in with its
/// parcel code. Otherwise it takes the loan back, so that she can type her address instead.
pub(super) async fn wait_for_code(api: &Api, tapped: OwnCheckInView) -> Reply<OwnCheckInView> {
    let grant = tapped.grants.first().ok_or(Refusal::CheckoutNotSent {})?;
    for _ in 0..LOOKS_MAX {
        let take = TakeParcelCode {
            person: tapped.person,
            grant: grant.clone(),
        };
        let check_in = api.output(take).await?;
        if check_in.order.is_some() {
            api.system()
                .timeout(BACKUP_PATIENCE, back_up(api, &check_in))
                .await;
            return Ok(check_in);
        }
        api.system().sleep(LOOK_PAUSE).await;
    }

    // If this fails, the loan has ended already or the engine ends it in a moment.
    let grant = grant.clone();
    let _ = api.output(command::RevokeGrant { grant }).await;
    Err(Refusal::CheckoutNotSent {}.into())
}

/// Puts an order's loan into her relay backup, if she has one. A phone's app ends as soon as she is
/// back at the shop, and could not do that later.
async fn back_up(api: &Api, check_in: &OwnCheckInView) -> Reply<()> {
    let backup = relay_backup::relay_backup(api.clone(), ShowRelayBackup::new()).await?;
    if backup.state == RelayBackupState::Off {
        return Ok(());
    }

    // A restore has to end a loan whose backup lacks the shop's first answer.
    for _ in 0..ANSWER_LOOKS_MAX {
        let name = check_in.person.into();
        if api.output(command::Peer { name }).await?.number.is_some() {
            break;
        }
        api.system().sleep(LOOK_PAUSE).await;
    }
    relay_backup::renew_now(api).await;
    Ok(())
}
