//! The `devices` command, which links, lists and blocks the person's other devices, and asks one to
//! revoke a grant.

use allod_api::{BlockDevice, DeviceJson, LinkState, ListDevices, RevokeOnDevice};
use allod_messages::{delivery, for_shell};
use clap::Subcommand;

use crate::{
    pairing::link_device,
    terminal::{
        CliResult, Consent, Session,
        arguments::ListingArgs,
        formatting::describe_selectors,
        help_notes::HelpNotes,
        screen::{print, print_message, print_next_page_hint, translate},
    },
};

commands! {
    Devices(ListingArgs<Action>) => devices,
        HelpNotes::items::<DeviceJson>().example("allod devices add");
}

#[derive(Subcommand)]
pub enum Action {
    Add {
        code: Vec<String>,
        #[command(flatten)]
        consent: Consent,
    },
    Block {
        name: String,
    },
    Revoke {
        id: String,
    },
}

async fn devices(session: &Session, args: ListingArgs<Action>) -> CliResult {
    match args.action {
        Some(Action::Add { code, consent }) => link_device(session, code, consent).await,
        Some(Action::Block { name }) => {
            let blocked = session.call_or_print_json(BlockDevice { name }).await?;
            print_message(msg!("devices-blocked", peer = &blocked.device))?;
            print_message("devices-blocked-loans")
        }
        Some(Action::Revoke { id }) => {
            let requested = session
                .call_or_print_json(RevokeOnDevice { grant: id })
                .await?;
            print_message(msg!(requested.message_id(), peer = &requested.device))
        }
        None => {
            let mut pages = session.unpaged_listing(ListDevices::new(), &args.page);
            for device in pages.fetch_nonempty_or_end("devices-none").await? {
                print_device(&device)?;
            }
            print_next_page_hint(pages.next_cursor());
            Ok(())
        }
    }
}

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

/// Prints a device with its grants, and the details of which it has newer values.
fn print_device(device: &DeviceJson) -> CliResult {
    print_message(msg!(
        device.message_id(),
        peer = &device.device,
        when = device.last_seen
    ))?;

    let print_indented = |message| print(&format!("  {}", translate(message)));
    for grant in &device.loans {
        let id = if grant.taken_back {
            "devices-loan-taken-back"
        } else if device.state != LinkState::Linked {
            "devices-loan-blocked"
        } else if grant.requested {
            "devices-loan-requested"
        } else {
            "devices-loan"
        };
        print_indented(msg!(
            id,
            peer = &grant.peer,
            things = describe_selectors(&grant.selectors),
            id = &grant.grant
        ))?;
        if let Some(status) = delivery::device_grant_id(grant) {
            print_indented(status.into())?;
        }
    }

    if device.unlisted > 0 {
        print_indented(msg!("devices-unlisted", count = device.unlisted))?;
    }

    for detail in &device.newer {
        let line = format!("{} {}", detail.path, for_shell(&detail.value));
        print_indented(msg!(
            "devices-newer",
            things = describe_selectors(std::slice::from_ref(&detail.path)),
            line
        ))?;
    }
    Ok(())
}
