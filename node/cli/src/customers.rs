//! The commands `customers`, which lists, searches and downloads a company's customers, and `downloads`.

use std::{
    io::Write,
    path::{Path, PathBuf},
};

use allod_api::{
    CustomerFileJson, CustomerNameJson, DownloadCustomers, DownloadJson, DownloadRequest, ForgetDownload,
    ListCustomers, ListDownloads, ListedCustomerJson, ListedLoanJson, WrittenFileJson,
};
use allod_messages::{customers::labels, plain, things};
use allod_protocol::{model::market::ComputedAnswer, step::command::PeerState};
use clap::{Args, Subcommand};

use crate::terminal::{
    CliError, Done, Pages, PagingArgs, Row, Screen, Session, answers,
    arguments::ListingArgs,
    forms,
    joined::Joined,
    new_file::{ExistingFile, NewFile},
    notes::Notes,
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
    let (search, purpose) = (args.search, args.purpose.as_deref().map(forms::purpose).transpose()?);
    if let Some(to) = &args.csv {
        return write(session, to, search, purpose).await;
    }
    let empty = match (&search, &purpose) {
        (None, None) => "customers-empty",
        (Some(_), None) => "customers-empty-search",
        (_, Some(_)) => "customers-empty-purpose",
    };
    Pages::new(session, ListCustomers::new().search(search).purpose(purpose), &args.page).show(row, empty).await
}

async fn write(session: &Session, to: &Path, search: Option<String>, purpose: Option<String>) -> Done {
    let failed = |error| CliError::file(to, &error);
    // The file is begun first, so that nobody is told of a download that had nowhere to go.
    let mut file = NewFile::begin(to, ExistingFile::Kept)?;
    let name = std::path::absolute(to).map_err(failed)?.display().to_string();
    let done = if purpose.is_some() { "downloads-written-values" } else { "downloads-written-names" };
    let body = DownloadRequest { search, purpose, file: Some(name), lang: Some(session.lang().as_str().to_owned()) };
    let CustomerFileJson { recorded, csv } = session.call(DownloadCustomers { body }).await?;
    file.write_all(csv.as_bytes()).map_err(failed)?;
    file.finish()?;
    let (mut answer, missing) = (answers::to_json(&recorded)?, session.client.missing().all());
    if !missing.is_empty() {
        answer["missing"] = missing.into();
    }
    session.json_or_say(&answer, msg!(done, count = recorded.rows, file = to.display()))
}

fn name(screen: &Screen, who: &CustomerNameJson) -> String {
    let unchecked = || screen.text(msg!("customers-unchecked", name = &who.name));
    if who.self_named { unchecked() } else { plain(&who.name) }
}

fn row(screen: &Screen, one: &ListedCustomerJson) -> Row {
    let loan = |loan: &ListedLoanJson| {
        let locale = screen.locale();
        if loan.values.is_empty() {
            let things = plain(&labels(&locale, &loan.selectors).join(", "));
            return format!("{things} ({})", screen.purpose(&loan.purpose));
        }
        let values = loan.values.iter().map(|one| {
            let value = things::written(&locale, &one.selector, one.r#type.as_str(), &one.value);
            match ComputedAnswer::parse(&one.selector) {
                Some(_) => locale.text(msg!("answers-unproven-label", label = value)),
                None => value,
            }
        });
        let values = values.map(|value| things::shortened(&value)).joined(", ");
        match &loan.as_of {
            Some(at) => format!("{values} ({} {})", screen.text("customers-as-of"), screen.day(at)),
            None => values,
        }
    };
    let lends = if one.state == PeerState::Closed {
        screen.text("customers-closed")
    } else {
        one.lent.iter().map(loan).joined("; ")
    };
    row! {
        "customers-column-id" => forms::short(&one.who.person),
        "customers-column-name" => name(screen, &one.who),
        "customers-column-number" => one.who.customer,
        "customers-column-since" => screen.day(&one.since),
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
        let done = if is_complete { "downloads-forgotten" } else { "downloads-forgotten-partly" };
        return session.json_or_say(&answer, done);
    }
    let row = |screen: &Screen, one: &DownloadJson| {
        let names = one.delete_for.iter().map(|who| name(screen, who));
        let names = Vec::from_iter(names.chain(one.more.then(|| screen.text("customers-more"))));
        row! {
            "customers-column-id" => forms::short(&one.download),
            "column-at" => screen.time(&one.at),
            "downloads-column-rows" => one.rows.to_string(),
            "downloads-column-delete" => names.join(", "),
            "downloads-column-file" => one.file,
        }
    };
    Pages::whole(session, ListDownloads::new(), &args.page).show(row, "downloads-none").await
}
