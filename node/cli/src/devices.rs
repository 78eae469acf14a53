//! The `devices` command, which links, lists and blocks the person's other devices, and asks one to
//! take a loan back.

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
    Devices(ListingArgs<Action>) => devices, Notes::items::<DeviceJson>().example("allod devices add");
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
            let asked = session.answer(RevokeOnDevice { grant: id }).await?;
            say(msg!(asked.message(), peer = &asked.device))
        }
        None => {
            let mut pages = session.list(ListDevices::new(), &args.page);
            pages
                .answer_or("devices-none")
                .await?
                .iter()
                .try_for_each(show)?;
            note_more(pages.rest());
            Ok(())
        }
    }
}

/// Names the loans of the same things that other devices have made. It asks for no passphrase, and
/// fails on nothing.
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
        for loan in device
            .loans
            .iter()
            .filter(|loan| !loan.taken_back && !loan.covering(paths).is_empty())
        {
            let things = name_things(&loan.covering(paths));
            say(msg!(
                "devices-also-lent",
                device = &device.device,
                things,
                peer = &loan.peer
            ))?;
        }
    }
    Ok(())
}

fn show(device: &DeviceJson) -> Done {
    say(msg!(
        device.message(),
        peer = &device.device,
        when = device.last_seen
    ))?;
    let indented = |message| print(&format!("  {}", translate(message)));
    for loan in &device.loans {
        let id = match device.state == LinkState::Linked {
            _ if loan.taken_back => "devices-loan-taken-back",
            true if loan.requested => "devices-loan-requested",
            true => "devices-loan",
            false => "devices-loan-blocked",
        };
        indented(msg!(
            id,
            peer = &loan.peer,
            things = name_things(&loan.selectors),
            id = &loan.grant
        ))?;
        if let Some(status) = delivery::on_device(loan) {
            indented(status.into())?;
        }
    }

    if device.unlisted > 0 {
        indented(msg!("devices-unlisted", count = device.unlisted))?;
    }

    for detail in &device.newer {
        let line = format!("{} {}", detail.path, for_shell(&detail.value));
        indented(msg!(
            "devices-newer",
            things = name_things(std::slice::from_ref(&detail.path)),
            line
        ))?;
    }
    Ok(())
}
