//! Routes under `/v1/devices`, the pairings that link a device, and the task that keeps linked
//! devices up to date.
//!
//! Only the person's own request makes a pairing that of a device. No code and no peer can.

mod lost;

use std::{collections::VecDeque, sync::Mutex, time::Duration};

use allod_api::{
    BlockDevice, DeviceJson, DeviceRequestJson, Items, ListDevices, RevokeOnDevice, deliveries_json,
};
use allod_protocol::{
    exchanges::devices::{
        DeviceView, ListDevices as ListDevicesTask, MarkDevice, RequestRevocation, SyncDevices,
    },
    model::{id::InvitationId, refusal::Refusal},
    step::command::{self, WordsComparison},
};
use allod_runtime::{failure::NodeRefusal, limits::PAIRINGS_SHOWN_MAX, system::locked};

use self::lost::{EndedLoans, revoke_with_sheet};
use crate::server::{Api, Reply, Routes};

/// Changes that follow each other within this time reach a device as one.
const DEBOUNCE: Duration = Duration::from_millis(300);

/// The latest pairings that were begun to link a device. One that is forgotten here becomes an
/// ordinary pairing.
#[derive(Default)]
struct DevicePairings(Mutex<VecDeque<InvitationId>>);

pub fn routes() -> Routes {
    routes!(
        "devices",
        [devices, block_device, revoke_on_device, revoke_with_sheet]
    )
}

/// Handles `GET /v1/devices`.
async fn devices(api: Api, _: ListDevices) -> Reply<Items<DeviceJson>> {
    let mut devices = Items::<DeviceJson>::from(api.run(ListDevicesTask).await?);
    if !devices.items.is_empty() {
        let ended: EndedLoans = api.load_row().await?;
        for device in &mut devices.items {
            ended.apply_to(device);
        }
    }
    Ok(devices)
}

/// Refuses on a company's node, which has no devices.
pub(crate) fn require_person(api: &Api) -> Reply<()> {
    if api.is_company() {
        Err(NodeRefusal::DevicesOfCompany {}.into())
    } else {
        Ok(())
    }
}

/// Remembers that this pairing links a device.
pub(crate) fn register_device_pairing(api: &Api, pairing: InvitationId) {
    let pairings = api.state::<DevicePairings>();
    let mut pairings = locked(&pairings.0);
    pairings.truncate(PAIRINGS_SHOWN_MAX - 1);
    pairings.push_front(pairing);
}

pub(crate) fn is_device_pairing(api: &Api, pairing: InvitationId) -> bool {
    locked(&api.state::<DevicePairings>().0).contains(&pairing)
}

/// Marks `peer` as one of the person's own devices, after she has found the six words of the
/// pairing `id` equal. If the engine refuses, the pairing is ended as if the words had differed,
/// and the refusal is returned.
pub(crate) async fn mark_as_device(api: &Api, id: InvitationId, peer: String) -> Reply<()> {
    let marked = api.output(MarkDevice(peer)).await;
    if marked.is_err() {
        api.output(command::Confirm {
            id,
            words: WordsComparison::Different,
        })
        .await?;
    }
    marked
}

async fn find_device(api: &Api, name: &str) -> Reply<DeviceView> {
    let devices = api.output(ListDevicesTask).await?;
    let found = devices.into_iter().find(|device| device.name == name);
    Ok(found.ok_or_else(|| Refusal::NoSuchDevice {
        name: name.chars().take(64).collect(),
    })?)
}

/// Handles `POST /v1/devices/{name}/block`, which ends the relationship with a linked device.
/// Blocking a device twice is not an error.
async fn block_device(api: Api, BlockDevice { name }: BlockDevice) -> Reply<DeviceJson> {
    let device = find_device(&api, &name).await?;

    let forget = command::Forget {
        peer: device.id.into(),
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
    Ok(find_device(&api, &name).await.unwrap_or(device).into())
}

/// Handles `POST /v1/device-loans/{grant}/revoke`.
async fn revoke_on_device(
    api: Api,
    RevokeOnDevice { grant }: RevokeOnDevice,
) -> Reply<DeviceRequestJson> {
    let request = move || RequestRevocation(grant.clone());
    let ((device, deliveries), move_cancelled) =
        crate::relocation::take_back(&api, request).await?;
    Ok(DeviceRequestJson {
        device,
        deliveries: deliveries_json(deliveries),
        move_cancelled,
    })
}

/// Notifies linked devices of each change, until the node stops.
///
/// Notifying them wakes this task once more. It then finds nothing new, and writes nothing.
pub async fn sync_devices_forever(api: Api) {
    let mut changes = api.event_buffer().changes.subscribe_deliveries();
    let syncing = async {
        while !api.is_company() {
            // A locked node does nothing, and is woken when it is unlocked.
            // Syncing returns the devices whose link a restore or a conflict has ended.
            for ended in api.output(SyncDevices).await.unwrap_or_default() {
                let _ = api.output(command::Forget { peer: ended.into() }).await;
            }

            let _ = changes.changed().await;
            api.system().sleep(DEBOUNCE).await;
            changes.mark_unchanged();
        }
    };
    api.until_stopped(syncing).await;
}
