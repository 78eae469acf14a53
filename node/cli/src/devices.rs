//! The `devices` command, which links, lists and blocks the person's other devices, and asks one to
//! revoke a grant.

use allod_api::{BlockDevice, DeviceJson, LinkState, ListDevices, RevokeOnDevice};
use allod_messages::{delivery, for_shell};
use clap::Subcommand;

use crate::{
    pairing::link_device,
    terminal::{
        Consent, Done, Session,
        arguments::ListingArgs,
        forms::name_things,
        notes::Notes,
        screen::{note_more, print, say, translate},
    },
};

commands! {
    Devices(ListingArgs<Action>) => devices,
        Notes::items::<DeviceJson>().example("allod devices add");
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

async fn devices(session: &Session, args: ListingArgs<Action>) -> Done {
    match args.action {
        Some(Action::Add { code, consent }) => link_device(session, code, consent).await,
        Some(Action::Block { name }) => {
            let blocked = session.answer(BlockDevice { name }).await?;
            say(msg!("devices-blocked", peer = &blocked.device))?;
            say("devices-blocked-loans")
        }
        Some(Action::Revoke { id }) => {
            let requested = session.answer(RevokeOnDevice { grant: id }).await?;
            say(msg!(requested.message(), peer = &requested.device))
        }
        None => {
            let mut pages = session.list(ListDevices::new(), &args.page);
            for device in pages.answer_or("devices-none").await? {
                show(&device)?;
            }
            note_more(pages.rest());
            Ok(())
        }
    }
}

/// Prints the grants of these paths that other devices have made. It never asks for the passphrase,
/// and prints nothing if the node refuses the list.
pub async fn say_also_lent(session: &Session, paths: &[&str]) -> Done {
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

            say(msg!(
                "devices-also-lent",
                device = &device.device,
                things = name_things(&covered),
                peer = &grant.peer
            ))?;
        }
    }
    Ok(())
}

/// Prints a device with its grants, and the details of which it has newer values.
fn show(device: &DeviceJson) -> Done {
    say(msg!(
        device.message(),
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
            things = name_things(&grant.selectors),
            id = &grant.grant
        ))?;
        if let Some(status) = delivery::on_device(grant) {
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
            things = name_things(std::slice::from_ref(&detail.path)),
            line
        ))?;
    }
    Ok(())
}
