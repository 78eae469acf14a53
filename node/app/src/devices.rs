//! Routes under `/v1/devices`, the pairings that link a device, and the task that keeps linked
//! devices up to date.
//!
//! Only the person's own request makes a pairing that of a device. No code and no peer can.

use std::{collections::VecDeque, sync::Mutex, time::Duration};

use allod_api::{BlockDevice, DeviceJson, DeviceRequestJson, ListDevices, RevokeOnDevice, told};
use allod_core::{failure::NodeRefusal, limits::PAIRINGS_SHOWN_MAX, system::locked};
use allod_protocol::{
    exchanges::devices::{AskToTakeBack, DeviceView, List, Mark, Tend},
    model::{id::InvitationId, refusal::Refusal},
    step::command::{self, WordsAre},
};

use crate::server::{Api, Reply, Routes};

/// Changes that follow each other within this time reach a device as one.
const SETTLES_IN: Duration = Duration::from_millis(300);

/// The latest pairings that were begun to link a device. One that is forgotten here becomes an
/// ordinary pairing.
#[derive(Default)]
struct Begun(Mutex<VecDeque<InvitationId>>);

pub fn routes() -> Routes {
    routes!(
        "devices",
        [
            devices = |ListDevices {}| Ok(List),
            block_device,
            revoke_on_device
        ]
    )
}

/// Refuses on a company's node, which has no devices.
pub(crate) fn check_person(api: &Api) -> Reply<()> {
    if api.is_company() {
        Err(NodeRefusal::DevicesOfCompany {}.into())
    } else {
        Ok(())
    }
}

/// Remembers that this pairing links a device.
pub(crate) fn begin(api: &Api, pairing: InvitationId) {
    let pairings = api.kept::<Begun>();
    let mut pairings = locked(&pairings.0);
    pairings.truncate(PAIRINGS_SHOWN_MAX - 1);
    pairings.push_front(pairing);
}

pub(crate) fn is_begun(api: &Api, pairing: InvitationId) -> bool {
    locked(&api.kept::<Begun>().0).contains(&pairing)
}

/// Marks the peer of a pairing whose words the person has just found equal. If it can't be a
/// device, the pairing ends.
pub(crate) async fn mark(api: &Api, id: InvitationId, peer: String) -> Reply<()> {
    let marked = api.output(Mark(peer)).await;
    if marked.is_err() {
        api.output(command::Confirm {
            id,
            words: WordsAre::Different,
        })
        .await?;
    }
    marked
}

async fn named(api: &Api, name: &str) -> Reply<DeviceView> {
    let devices = api.output(List).await?;
    let found = devices.into_iter().find(|device| device.name == name);
    Ok(found.ok_or_else(|| Refusal::NoSuchDevice {
        name: name.chars().take(64).collect(),
    })?)
}

/// Handles `POST /v1/devices/{name}/block`.
async fn block_device(api: Api, BlockDevice { name }: BlockDevice) -> Reply<DeviceJson> {
    let device = named(&api, &name).await?;

    let forget = command::Forget {
        peer: device.id.long(),
    };
    let already_closed = Refusal::PeerClosed {
        peer: String::new(),
    };
    if let Err(failure) = api.output(forget).await
        && failure.id != already_closed.id()
    {
        return Err(failure);
    }

    // A pairing that was not confirmed on both sides leaves no row.
    Ok(named(&api, &name).await.unwrap_or(device).into())
}

/// Handles `POST /v1/device-loans/{grant}/revoke`.
async fn revoke_on_device(
    api: Api,
    RevokeOnDevice { grant }: RevokeOnDevice,
) -> Reply<DeviceRequestJson> {
    let (device, deliveries) = api.run(AskToTakeBack(grant)).await?;
    Ok(DeviceRequestJson {
        device,
        told: told(deliveries),
    })
}

/// Notifies linked devices of each change, until the node stops.
///
/// Notifying them wakes this task once more. It then finds nothing new, and writes nothing.
pub async fn keep_up(api: Api) {
    let mut changes = api.event_buffer().changes.deliveries();
    let syncing = async {
        while !api.is_company() {
            // A locked node does nothing, and is woken when it is unlocked.
            for ended in api.output(Tend).await.unwrap_or_default() {
                let _ = api.output(command::Forget { peer: ended.long() }).await;
            }

            let _ = changes.changed().await;
            api.system().sleep(SETTLES_IN).await;
            changes.mark_unchanged();
        }
    };
    api.until_stopped(syncing).await;
}
