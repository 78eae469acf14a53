//! What the screens of other features need to know of the person's other devices.

use allod_api::{DeviceJson, LinkState, ListDevices};
use allod_messages::HtmlExt;
use maud::{Html, html};

use crate::framework::{PageContext, PageError, list_own_details, parts::*};

/// The list of devices, to which their pairings lead back.
pub const DEVICES: &str = "/devices";

/// Loads the devices, for a screen that a company has too. It has none.
pub async fn load_devices(context: &PageContext) -> Result<Vec<DeviceJson>, PageError> {
    if context.is_company() {
        Ok(Vec::new())
    } else {
        context.list_first_page(ListDevices::new()).await
    }
}

/// Loads the devices that are still linked.
pub async fn load_linked_devices(context: &PageContext) -> Result<Vec<DeviceJson>, PageError> {
    let mut devices = load_devices(context).await?;
    devices.retain(|device| device.state == LinkState::Linked);
    Ok(devices)
}

/// Renders a notice with the loans of the same things that other devices have made, which nothing
/// done here ends.
pub async fn also_lent(context: &PageContext, paths: &[&str]) -> Result<Html, PageError> {
    let devices = load_linked_devices(context).await?;
    let sentences = html! {
        @for device in &devices {
            @for loan in device.loans.iter().filter(|loan| !loan.taken_back && !loan.covering(paths).is_empty()) {
                @let things = list_own_details(&loan.covering(paths));
                (msg!("devices-also-lent", device = &device.device, things, peer = &loan.peer)) " "
            }
        }
    };
    Ok(
        html! { @if !sentences.is_empty() { (Notice::new(Icon::Phone, sentences).link(DEVICES, "devices-page")) } },
    )
}
