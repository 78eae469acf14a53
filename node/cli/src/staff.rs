//! The commands `staff` and `audit`.

use allod_api::{
    AddLogin, AddedLoginJson, AuditJson, CloseStaffPage, ListAudit, ListStaff, LoginJson,
    OpenStaffPage, RemoveLogin, ShowStaffPage, StaffPageJson,
};
use allod_messages::Message;
use allod_protocol::{model::audit::ActorKind, sharing::staff::Role};
use clap::{Args, Subcommand};
use strum::IntoEnumIterator;

use crate::terminal::{
    Done, Row, Session,
    arguments::{ListingArgs, PagingArgs},
    forms::{say_with_try, short_form},
    notes::Notes,
    screen::{is_json, print, say, translate},
};

commands! {
    Staff(ListingArgs<Action>) => staff,
        Notes::items::<LoginJson>()
            .or::<AddedLoginJson>("add")
            .or::<StaffPageJson>("open")
            .example("allod staff add Lea --role serve");
    Audit(AuditArgs) => audit, Notes::items::<AuditJson>().example("allod audit --by Lea");
}

#[derive(Subcommand)]
pub enum Action {
    Add {
        name: String,
        #[arg(long, value_parser = clap::builder::PossibleValuesParser::new(Role::iter().map(Role::as_str)))]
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

async fn staff(session: &Session, args: ListingArgs<Action>) -> Done {
    match args.action {
        None => {
            session
                .list(ListStaff::new(), &args.page)
                .show("staff-none", login_row)
                .await?;
            if is_json() {
                Ok(())
            } else {
                show_page(session.call(ShowStaffPage::new()).await?)
            }
        }
        Some(Action::Add { name, role }) => {
            let added = session.answer(AddLogin { name, role }).await?;
            say(msg!("staff-added", name = &added.name))?;
            print(&added.password)?;
            show_page(session.call(ShowStaffPage::new()).await?)
        }
        Some(Action::Remove { name }) => {
            let removed = session.answer(RemoveLogin::new(name)).await?;
            say(msg!("staff-removed", name = &removed.name))
        }
        Some(Action::Open {
            address,
            behind_proxy,
            single_sign_on,
        }) => show_page(
            session
                .answer(OpenStaffPage {
                    address,
                    behind_proxy,
                    single_sign_on,
                })
                .await?,
        ),
        Some(Action::Close) => show_page(session.answer(CloseStaffPage::new()).await?),
    }
}

fn show_page(page: StaffPageJson) -> Done {
    let Some(url) = &page.url else {
        return say_with_try("staff-closed");
    };
    if page.failing {
        return say_with_try(msg!("staff-failing", url));
    }

    match page.certificate {
        Some(certificate) => {
            say(msg!("staff-open", url))?;
            say(msg!("staff-certificate", url, until = certificate.until))?;
            print(&certificate.fingerprint)?;
        }
        None => say(msg!("staff-open-proxy", url))?,
    }

    let Some(secret) = page.proxy_secret else {
        return Ok(());
    };

    say("staff-proxy-secret")?;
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

async fn audit(session: &Session, args: AuditArgs) -> Done {
    session
        .pages(
            ListAudit::new().customer(args.customer).by(args.by),
            &args.page,
        )
        .show("audit-none", audit_row)
        .await
}

fn audit_row(one: &AuditJson) -> Row {
    let key = if one.by_kind == ActorKind::Key {
        one.by_id.as_deref()
    } else {
        None
    };
    let subjects = allod_messages::audit::subjects(crate::terminal::screen::lang(), one);
    row! {
        "audit-column-when" => one.from,
        "audit-column-who" => key.map_or_else(|| one.by.clone(), |id| format!("{} ({})", one.by, short_form(id))),
        "audit-column-deed" => Message::from(format!("audit-deed-{}", one.deed)),
        "audit-column-customer" => one.name,
        "column-what" => subjects.unwrap_or_else(|| one.paths.clone()),
        "audit-column-count" => one.count,
    }
}
