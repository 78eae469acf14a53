//! The `data remove` command, which removes a field at once, or a record after a preview and
//! confirmation.

use allod_api::{ListGrants, ListRecords, RemovePath};
use allod_protocol::model::{path::Path, postal::ADDRESS_KIND};
use clap::Args;

use crate::terminal::{
    CliResult, Consent, PagingArgs, Session,
    formatting::{print_delivery_statuses, safe_list},
    screen::{eprint_message, is_json, print_message},
};

#[derive(Args)]
pub struct RemoveArgs {
    path: String,
    #[command(flatten)]
    consent: Consent,
}

/// Removes a field or a record, and prints which holders were notified.
pub async fn remove(session: &Session, args: RemoveArgs) -> CliResult {
    if let Ok(Path::Record(record)) = args.path.parse() {
        confirm_removing_record(session, &record.to_string(), args.consent).await?;
    }

    let answer = session
        .call_or_print_json(RemovePath::new(args.path))
        .await?;
    print_message(msg!("remove-done", count = answer.removed))?;
    if let Some(day) = answer.backup_until {
        print_message(msg!("backups-hold", day))?;
    }
    print_delivery_statuses(&answer.deliveries)
}

/// Names the record's fields, and asks whether to remove it.
async fn confirm_removing_record(session: &Session, record: &str, consent: Consent) -> CliResult {
    if !consent.yes {
        let listed = session
            .call(ListRecords::new().prefix(record).limit(1))
            .await?;
        if consent.will_prompt() {
            let fields = listed
                .items
                .first()
                .map(|item| safe_list(&item.fields))
                .unwrap_or_default();
            eprint_message(msg!("remove-preview", record, fields));
        }
    }
    if consent.will_prompt() || (consent.yes && !is_json()) {
        name_ending_loans(session, record).await?;
    }
    consent.confirm(msg!("remove-ask", record)).await
}

/// Names the loans from which removing a saved address takes it back.
async fn name_ending_loans(session: &Session, record: &str) -> CliResult {
    if !record.starts_with(&format!("{ADDRESS_KIND}/")) {
        return Ok(());
    }

    let mut pages = session.paged_listing(ListGrants::new(), &PagingArgs::default());
    for loan in pages.fetch_all().await? {
        if !loan.lends_saved_address(record) {
            continue;
        }
        let peer = &loan.peer;
        eprint_message(match loan.order_name() {
            Some(order) => msg!("address-removal-order", peer, order),
            None => msg!("address-removal-loan", peer, grant = &loan.grant),
        });
    }
    Ok(())
}
