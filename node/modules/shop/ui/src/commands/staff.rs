//! The commands `admin staff`, which manages the logins to a company's page, and `admin audit`,
//! which lists what they and the API keys did.

use allod_api::{
    AddLogin, AuditJson, CloseStaffPage, ListAudit, ListStaff, LoginJson, OpenStaffPage,
    RemoveLogin, ShowStaffPage, StaffPageJson, Word, placeholder_id,
};
use allod_messages::Message;
use allod_protocol::{
    back_office::staff::Role,
    model::audit::{ActorKind, AuditAction},
};
use clap::{Args, Subcommand};
use strum::IntoEnumIterator;

use allod_cli::terminal::{
    CliResult, Row, Session,
    arguments::PagingArgs,
    formatting::{print_with_hint, short_id},
    screen::{is_json, lang, print, print_message, translate},
};

use crate::audit;

#[derive(Subcommand)]
pub enum Action {
    List(PagingArgs),
    Add {
        name: String,
        #[arg(
            long,
            value_parser = clap::builder::PossibleValuesParser::new(Role::iter().map(Role::as_str))
        )]
        role: String,
    },
    Remove {
        name: String,
    },
    Open {
        #[arg(long, value_name = "HOST:PORT")]
        address: Option<String>,
        #[arg(long)]
        behind_proxy: bool,
        #[arg(long)]
        single_sign_on: bool,
    },
    Close,
}

pub async fn staff(session: &Session, action: Action) -> CliResult {
    match action {
        Action::List(page) => {
            session
                .unpaged_listing(ListStaff::new(), &page)
                .print("staff-none", login_row)
                .await?;
            if is_json() {
                Ok(())
            } else {
                print_staff_page(session.call(ShowStaffPage::new()).await?)
            }
        }
        Action::Add { name, role } => {
            let added = session
                .call_or_print_json(AddLogin::new(name, Word::parse(&role)))
                .await?;
            print_message(msg!("staff-added", name = &added.name))?;
            print(&added.password)?;
            print_staff_page(session.call(ShowStaffPage::new()).await?)
        }
        Action::Remove { name } => {
            let removed = session.call_or_print_json(RemoveLogin::new(name)).await?;
            print_message(msg!("staff-removed", name = &removed.name))
        }
        Action::Open {
            address,
            behind_proxy,
            single_sign_on,
        } => {
            let request = OpenStaffPage {
                address,
                behind_proxy,
                single_sign_on,
            };
            print_staff_page(session.call_or_print_json(request).await?)
        }
        Action::Close => print_staff_page(session.call_or_print_json(CloseStaffPage::new()).await?),
    }
}

/// Prints whether the staff page is served, at which address, and how it is secured.
fn print_staff_page(page: StaffPageJson) -> CliResult {
    let Some(url) = &page.url else {
        return print_with_hint("staff-closed");
    };
    if page.failing {
        return print_with_hint(msg!("staff-failing", url));
    }

    match page.certificate {
        Some(certificate) => {
            print_message(msg!("staff-open", url))?;
            print_message(msg!("staff-certificate", url, until = certificate.until))?;
            print(&certificate.fingerprint)?;
        }
        None => print_message(msg!("staff-open-proxy", url))?,
    }

    let Some(secret) = page.proxy_secret else {
        return Ok(());
    };

    print_message("staff-proxy-secret")?;
    print(&secret)
}

fn login_row(login: &LoginJson) -> Row {
    row! {
        "staff-name" => login.name,
        "staff-role" => if login.off { translate("staff-off") } else { login.role.to_string() },
        "column-since" => login.since,
    }
}

#[derive(Args)]
pub struct AuditArgs {
    #[arg(long, value_name = "PEER")]
    customer: Option<String>,
    #[arg(long, value_name = "NAME")]
    by: Option<String>,
    #[command(flatten)]
    page: PagingArgs,
}

pub async fn audit(session: &Session, args: AuditArgs) -> CliResult {
    let request = ListAudit::new().customer(args.customer).by(args.by);
    session
        .paged_listing(request, &args.page)
        .print("audit-none", audit_row)
        .await
}

fn audit_row(entry: &AuditJson) -> Row {
    let actor = match &entry.by_id {
        Some(id) if entry.by_kind == ActorKind::Key => format!("{} ({})", entry.by, short_id(id)),
        _ => entry.by.clone(),
    };
    let subjects = audit::subjects(lang(), entry);
    let mut subjects = subjects.unwrap_or_else(|| entry.paths.clone());
    subjects.extend(audit::recipients(lang(), entry));
    row! {
        "audit-column-when" => entry.from,
        "audit-column-who" => actor,
        "audit-column-deed" => Message::from(action_id(&entry.deed)),
        "audit-column-customer" => entry.name,
        "column-what" => subjects,
        "audit-column-count" => entry.count,
    }
}

fn action_id(action: &Word<AuditAction>) -> String {
    match action {
        Word::Known(deed) => audit::deed_id(*deed).to_owned(),
        Word::Unknown(word) => placeholder_id("audit-deed", word),
    }
}
