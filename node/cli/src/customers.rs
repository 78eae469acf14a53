//! The commands `customers`, which lists, searches and downloads a company's customers, and
//! `downloads`.

use std::{
    io::Write,
    path::{Path, PathBuf},
};

use allod_api::{
    CustomerFileJson, CustomerNameJson, DownloadCustomers, DownloadJson, DownloadRequest,
    ForgetDownload, ListCustomers, ListDownloads, ListedCustomerJson, ListedLoanJson, OptionalWord,
    WrittenFileJson,
};
use allod_messages::{
    customers::{labels, recorded_name},
    plain, things,
};
use allod_protocol::{model::market::ComputedAnswer, step::command::PeerState};
use clap::{Args, Subcommand};
use itertools::Itertools;

use crate::{
    files::absolute,
    terminal::{
        Done, PagingArgs, Row, Session, answers,
        arguments::ListingArgs,
        error::AtPath,
        forms::{short_form, typed_purpose, utc_day},
        new_file::{ExistingFile, NewFile},
        notes::Notes,
        screen::{json_or_say, lang, locale, purpose_name, translate},
    },
};

commands! {
    Customers(CustomersArgs) => customers,
        Notes::items::<ListedCustomerJson>().or::<WrittenFileJson>("--csv");
    Downloads(ListingArgs<Action>) => downloads,
        Notes::items::<DownloadJson>().example("allod downloads gone d-27znhewh");
}

#[derive(Args)]
pub struct CustomersArgs {
    #[arg(long, value_name = "WORDS")]
    search: Option<String>,
    #[arg(long)]
    purpose: Option<String>,
    #[arg(long, value_name = "FILE", conflicts_with_all = ["limit", "after"])]
    csv: Option<PathBuf>,
    #[command(flatten)]
    page: PagingArgs,
}

async fn customers(session: &Session, args: CustomersArgs) -> Done {
    let search = args.search;
    let purpose = args.purpose.as_deref().map(typed_purpose).transpose()?;
    if let Some(to) = &args.csv {
        return write(session, to, search, purpose).await;
    }

    let empty = match (&search, &purpose) {
        (None, None) => "customers-empty",
        (Some(_), None) => "customers-empty-search",
        (_, Some(_)) => "customers-empty-purpose",
    };
    session
        .pages(
            ListCustomers::new().search(search).purpose(purpose),
            &args.page,
        )
        .show(empty, row)
        .await
}

async fn write(
    session: &Session,
    to: &Path,
    search: Option<String>,
    purpose: Option<String>,
) -> Done {
    // The file is begun first, so that nobody is told of a download that had nowhere to go.
    let mut file = NewFile::begin(to, ExistingFile::Kept)?;
    let name = absolute(to)?;
    let done = if purpose.is_some() {
        "downloads-written-values"
    } else {
        "downloads-written-names"
    };
    let body = DownloadRequest {
        search,
        purpose,
        file: Some(name),
        lang: Some(lang().as_str().to_owned()),
    };
    let CustomerFileJson { recorded, csv } = session.call(DownloadCustomers { body }).await?;
    file.write_all(csv.as_bytes()).at_path(to)?;
    file.finish()?;
    let mut answer = answers::to_json(&recorded)?;
    let missing = session.client.missing().all();
    if !missing.is_empty() {
        answer["missing"] = missing.into();
    }

    let loses_a_sign = |cell: &str| {
        cell.starts_with(['0', '+'])
            && cell.len() > 1
            && cell[1..].bytes().all(|byte| byte.is_ascii_digit())
    };
    if csv.split([',', ';', '\r', '\n']).any(loses_a_sign) {
        crate::terminal::screen::notice("downloads-zeros");
    }

    json_or_say(
        &answer,
        msg!(done, count = recorded.rows, file = to.display()),
    )
}

fn name(who: &CustomerNameJson) -> String {
    if who.self_named {
        translate(msg!("customers-unchecked", name = &who.name))
    } else {
        plain(&who.name)
    }
}

fn row(one: &ListedCustomerJson) -> Row {
    let loan = |loan: &ListedLoanJson| {
        if loan.values.is_empty() {
            let things = plain(&labels(locale(), &loan.selectors).join(", "));
            return format!("{things} ({})", purpose_name(&loan.purpose));
        }

        let values = loan.values.iter().map(|one| {
            let value = things::written(locale(), &one.selector, one.r#type.as_str(), &one.value);
            match ComputedAnswer::parse(&one.selector) {
                Some(_) => locale().text(msg!("answers-unproven-label", label = value)),
                None => value,
            }
        });
        let values = values.map(|value| things::shortened(&value)).join(", ");
        match &loan.as_of {
            Some(at) => format!(
                "{values} ({} {})",
                translate("customers-as-of"),
                utc_day(at)
            ),
            None => values,
        }
    };

    let lends = if one.state.is(PeerState::Closed) {
        translate("customers-closed")
    } else if one.paused {
        translate("customers-paused")
    } else {
        one.lent.iter().map(loan).join("; ")
    };
    row! {
        "customers-column-id" => short_form(&one.who.person),
        "customers-column-name" => recorded_name(one).unwrap_or_else(|| name(&one.who)),
        "customers-column-number" => one.who.customer,
        "customers-column-connected" => translate(if one.connected { "page-yes" } else { "page-no" }),
        "customers-column-since" => utc_day(&one.since),
        "customers-column-record" => one.contact.as_ref().map(|contact| &contact.record),
        "customers-column-lends" => lends,
    }
}

#[derive(Subcommand)]
pub enum Action {
    Gone { download: String },
}

async fn downloads(session: &Session, args: ListingArgs<Action>) -> Done {
    if let Some(Action::Gone { download }) = args.action {
        let answer = session.json(ForgetDownload::new(download)).await?;
        let is_complete = session.client.missing().take().is_empty();
        let done = if is_complete {
            "downloads-forgotten"
        } else {
            "downloads-forgotten-partly"
        };
        return json_or_say(&answer, done);
    }
    session
        .list(ListDownloads::new(), &args.page)
        .show("downloads-none", |one| {
            let mut names = one.delete_for.iter().map(name).collect_vec();
            if one.more {
                names.push(translate("customers-more"));
            }

            row! {
                "customers-column-id" => short_form(&one.download),
                "column-at" => one.at,
                "downloads-column-rows" => one.rows,
                "downloads-column-delete" => names,
                "downloads-column-file" => one.file,
            }
        })
        .await
}
