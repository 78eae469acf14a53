//! The commands `customer list`, which lists, searches and downloads a company's customers, and
//! `customer download`.

use std::{
    io::Write,
    path::{Path, PathBuf},
};

use allod_api::{
    CustomerFileJson, CustomerNameJson, DownloadCustomers, DownloadJson, DownloadRequest,
    ForgetDownload, LentValueJson, ListCustomers, ListDownloads, ListedCustomerJson,
    ListedLoanJson, OptionalWord, value_text,
};
use allod_messages::{
    customers::{labels, recorded_name},
    fields, plain,
};
use allod_protocol::{model::relay::ComputedAnswer, step::command::PeerState};
use allod_text::address::{Address, Line};
use clap::{Args, Subcommand};
use itertools::Itertools;

use allod_cli::{
    files::absolute_path,
    terminal::{
        CliResult, PagingArgs, Row, Session,
        error::AtPath,
        formatting::{format_utc_day, parse_purpose, short_id},
        new_file::{IfExists, NewFile},
        screen::{eprint_message, lang, locale, print_json_or_message, purpose_name, translate},
    },
};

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

pub async fn customers(session: &Session, args: CustomersArgs) -> CliResult {
    let search = args.search;
    let purpose = args.purpose.as_deref().map(parse_purpose).transpose()?;
    let purpose = purpose.map(|purpose| purpose.to_string());
    if let Some(destination) = &args.csv {
        return download_csv(session, destination, search, purpose).await;
    }

    let empty_id = match (&search, &purpose) {
        (None, None) => "customers-empty",
        (Some(_), None) => "customers-empty-search",
        (_, Some(_)) => "customers-empty-purpose",
    };
    let request = ListCustomers::new().search(search).purpose(purpose);
    session
        .paged_listing(request, &args.page)
        .print(empty_id, customer_row)
        .await
}

/// Downloads the customers to a CSV file. With a purpose it includes the values lent for that.
async fn download_csv(
    session: &Session,
    destination: &Path,
    search: Option<String>,
    purpose: Option<String>,
) -> CliResult {
    // The file is created first, so that no customer is notified of a download that can't be saved.
    let mut file = NewFile::create(destination, IfExists::Fail)?;
    let name = absolute_path(destination)?;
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
    file.write_all(csv.as_bytes()).at_path(destination)?;
    file.finish()?;

    if csv
        .split([',', ';', '\r', '\n'])
        .any(has_leading_zero_or_plus)
    {
        eprint_message("downloads-zeros");
    }

    print_json_or_message(
        &recorded,
        msg!(done, count = recorded.rows, file = destination.display()),
    )
}

/// Whether a spreadsheet would read the cell as a number and drop its first character.
fn has_leading_zero_or_plus(cell: &str) -> bool {
    match cell.strip_prefix(['0', '+']) {
        Some(rest) => !rest.is_empty() && rest.bytes().all(|byte| byte.is_ascii_digit()),
        None => false,
    }
}

/// A customer's name, marked if the customer chose it, or if it is a number that another has too.
fn display_name(customer: &CustomerNameJson) -> String {
    if customer.self_named {
        translate(msg!("customers-unchecked", name = &customer.name))
    } else if customer.shares_number && customer.shown_number.is_some() {
        translate(msg!("customers-shares-number", name = &customer.name))
    } else {
        plain(&customer.name)
    }
}

/// Describes a grant by its values, or by its selectors and purpose if the listing has no values.
fn describe_grant(grant: &ListedLoanJson) -> String {
    if grant.values.is_empty() {
        let selectors = plain(&labels(locale(), &grant.selectors).join(", "));
        return format!("{selectors} ({})", purpose_name(&grant.purpose));
    }

    let is_home_line = |field: &&LentValueJson| {
        let (_, _, name) = fields::split_path(&field.selector);
        fields::is_own_detail(&field.selector) && Line::parse(name).is_some()
    };
    let (lines, others): (Vec<_>, Vec<_>) = grant.values.iter().partition(is_home_line);
    let lines = lines
        .into_iter()
        .map(|field| (&field.selector, plain(&value_text(&field.value))));
    let address = Address::from_fields(lines).lines(locale().lang());

    let mut values = Vec::new();
    for field in others {
        let mut value = fields::format_value(
            locale(),
            &field.selector,
            field.r#type.as_str(),
            &field.value,
        );
        if ComputedAnswer::parse(&field.selector).is_some() {
            value = locale().text(msg!("answers-unproven-label", label = value));
        }
        values.push(fields::shortened(&value));
    }

    values.extend(address.iter().map(|line| fields::shortened(line)));

    let values = values.join(", ");
    match &grant.as_of {
        Some(at) => format!(
            "{values} ({} {})",
            translate("customers-as-of"),
            format_utc_day(at)
        ),
        None => values,
    }
}

fn customer_row(customer: &ListedCustomerJson) -> Row {
    let lends = if customer.state.is(PeerState::Closed) {
        translate("customers-closed")
    } else if customer.paused {
        translate("customers-paused")
    } else {
        let lent = customer.lent.iter().map(|grant| {
            let is_incomplete = fields::is_incomplete_address(&grant.selectors)
                && customer.has_incomplete_address(&grant.purpose);
            if is_incomplete {
                format!(
                    "{}, {}",
                    describe_grant(grant),
                    translate("address-incomplete")
                )
            } else {
                describe_grant(grant)
            }
        });
        let lapsed = customer.lapsed.iter().map(|grant| {
            format!(
                "{}, {}",
                describe_grant(grant),
                translate("grant-state-lapsed")
            )
        });
        lent.chain(lapsed).join("; ")
    };
    let connected = if customer.connected {
        "page-yes"
    } else {
        "page-no"
    };
    let record = customer.contact.as_ref().map(|contact| &contact.record);

    row! {
        "customers-column-id" => short_id(&customer.who.person),
        "customers-column-name" => recorded_name(customer).unwrap_or_else(|| display_name(&customer.who)),
        "customers-column-number" => customer.who.customer,
        "customers-column-connected" => translate(connected),
        "customers-column-since" => format_utc_day(&customer.since),
        "customers-column-record" => record,
        "customers-column-lends" => lends,
    }
}

#[derive(Subcommand)]
pub enum Action {
    List(PagingArgs),
    Gone { download: String },
}

pub async fn downloads(session: &Session, action: Action) -> CliResult {
    let page = match action {
        Action::List(page) => page,
        Action::Gone { download } => {
            return session
                .call_and_report(ForgetDownload::new(download), "downloads-forgotten")
                .await;
        }
    };

    session
        .unpaged_listing(ListDownloads::new(), &page)
        .print("downloads-none", download_row)
        .await
}

fn download_row(download: &DownloadJson) -> Row {
    let mut names = download.delete_for.iter().map(display_name).collect_vec();
    if download.more {
        names.push(translate("customers-more"));
    }

    row! {
        "customers-column-id" => short_id(&download.download),
        "column-at" => download.at,
        "downloads-column-rows" => download.rows,
        "downloads-column-delete" => names,
        "downloads-column-file" => download.file,
    }
}
