//! The `device` command, which links, lists and blocks the person's other devices, and asks one to
//! revoke a grant.

use std::path::PathBuf;

use allod_api::{
    BlockDevice, DeviceJson, LinkState, ListDevices, RevokeOnDevice, RevokeWithSheet, Secret,
};
use allod_messages::{delivery, for_shell};
use allod_protocol::model::refusal::Code;
use clap::Subcommand;

use crate::{
    pairing::link_device,
    relay_server::parse_relay_url,
    terminal::{
        CliError, CliResult, Consent, Session,
        arguments::PagingArgs,
        formatting::{describe_selectors, print_with_hint},
        prompt,
        screen::{print, print_message, print_next_page_hint, translate},
    },
};

#[derive(Subcommand)]
pub enum Action {
    List(PagingArgs),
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
    Lost {
        sheet: Option<PathBuf>,
        #[arg(long, value_name = "URL")]
        relay: Option<String>,
    },
}

pub async fn devices(session: &Session, action: Action) -> CliResult {
    match action {
        Action::Add { code, consent } => link_device(session, code, consent).await,
        Action::Block { name } => {
            let blocked = session.call_or_print_json(BlockDevice { name }).await?;
            print_message(msg!("devices-blocked", peer = &blocked.device))?;
            print_message("devices-blocked-loans")
        }
        Action::Lost { sheet, relay } => end_lost_loans(session, sheet, relay).await,
        Action::Revoke { id } => {
            let requested = session
                .call_or_print_json(RevokeOnDevice { grant: id })
                .await?;
            if requested.move_cancelled {
                print_with_hint("relocation-cancelled-for")?;
            }
            print_message(msg!(requested.message_id(), peer = &requested.device))
        }
        Action::List(page) => {
            let mut pages = session.unpaged_listing(ListDevices::new(), &page);
            for device in pages.fetch_nonempty_or_end("devices-none").await? {
                print_device(&device)?;
            }
            print_next_page_hint(pages.next_cursor());
            Ok(())
        }
    }
}

/// Ends a lost phone's loans with its recovery sheet, or with its 24 words and a relay.
async fn end_lost_loans(
    session: &Session,
    sheet: Option<PathBuf>,
    relay: Option<String>,
) -> CliResult {
    let mut text = prompt::read_recovery_phrase(sheet.as_deref()).await?;
    if let Some(relay) = relay {
        text.push(' ');
        text.push_str(parse_relay_url(&relay)?.as_str());
    }

    let revocation = session
        .call_or_print_json(RevokeWithSheet::new(Secret::new(&text)))
        .await?;
    for company in &revocation.companies {
        print_message(msg!(company.message_id(), peer = &company.peer))?;
        if let Some(cause) = delivery::failing_relays_message(company) {
            print_message(cause)?;
        }
    }
    print_message(msg!("devices-lost-backup", at = revocation.backup_at))?;
    if revocation.is_sent() {
        Ok(())
    } else {
        Err(CliError::failed(Code::Unreachable, "devices-lost-unsent"))
    }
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
        if grant.ended_with_sheet {
            print_indented(msg!("devices-lost-relayed", peer = &grant.peer))?;
            continue;
        }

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
