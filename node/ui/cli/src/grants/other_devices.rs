//! Tells of the grants that the person's other devices have made.

use allod_api::{LinkState, ListDevices};

use crate::terminal::{CliResult, Session, formatting::describe_selectors, screen::print_message};

/// Prints the grants of these paths that other devices have made. It never asks for the passphrase,
/// and prints nothing if the node refuses the list.
pub async fn print_grants_of_other_devices(session: &Session, paths: &[&str]) -> CliResult {
    let devices = session
        .client
        .call(ListDevices::new())
        .await
        .map(|listed| listed.items)
        .unwrap_or_default();

    for device in devices
        .iter()
        .filter(|device| device.state == LinkState::Linked)
    {
        for grant in &device.loans {
            let covered = grant.covering(paths);
            if grant.taken_back || covered.is_empty() {
                continue;
            }

            print_message(msg!(
                "devices-also-lent",
                device = &device.device,
                things = describe_selectors(&covered),
                peer = &grant.peer
            ))?;
        }
    }
    Ok(())
}
