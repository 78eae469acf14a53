//! The commands of a relay's operator: `relay install`, `serve`, `allow`, `ban`, `restored` and
//! `moved`.

use std::{io::ErrorKind, net::SocketAddr, path::PathBuf, sync::Arc, time::Duration};

use allod_api::Items;
use allod_data_folder::logging;
use allod_platform::{
    home::HomeError,
    process, service,
    signals::{ShutdownCause, Signals},
};
use allod_protocol::model::{
    address::is_domain,
    refusal::Code,
    relay::{Area, Category, QuoteRequestId, RelayUrl},
};
use allod_relay::{
    Allowance, Ban, BoardFilter, Config, Internet, LETS_ENCRYPT, Operator, PushService, Relay,
    RelayError, Tls,
    limits::{CUSTOMERS_MAX, ROUND_MAX},
};
use allod_runtime::{
    computer::tls::Certificate,
    domain_file::format_key,
    failure::{Failure, NodeRefusal},
    relay::json::from_hex,
};
use clap::{Args, Subcommand};
use itertools::Itertools;
use serde::Serialize;

use crate::{
    relay_install::{self, InstallArgs, parse_authority},
    terminal::{
        CliError, CliResult, Session,
        formatting::parse_duration_option,
        screen::{end_if_json, print_json_or_message, print_lines, print_message},
    },
};

#[derive(Subcommand)]
pub enum OperatorCommand {
    Install(InstallArgs),
    Serve(Box<ServeArgs>),
    Allow {
        key: Option<String>,
        #[arg(long, value_name = "N", requires = "key")]
        #[arg(value_parser = clap::value_parser!(u32).range(1..=i64::from(CUSTOMERS_MAX)))]
        customers: Option<u32>,
        #[arg(long, requires = "key", conflicts_with = "customers")]
        undo: bool,
    },
    Ban {
        #[arg(value_name = "DOMAIN|REQUEST")]
        what: Option<String>,
        #[arg(long, requires = "what")]
        undo: bool,
    },
    Restored,
    Moved,
}

#[derive(Args)]
pub struct ServeArgs {
    #[arg(long)]
    url: String,
    #[arg(long, value_name = "IP:PORT")]
    listen: SocketAddr,
    #[arg(long, value_name = "URL", conflicts_with = "tls_cert")]
    #[arg(num_args = 0..=1, default_missing_value = LETS_ENCRYPT)]
    acme: Option<String>,
    #[arg(long, value_name = "FILE", requires = "tls_key")]
    tls_cert: Option<PathBuf>,
    #[arg(long, value_name = "FILE", requires = "tls_cert")]
    tls_key: Option<PathBuf>,
    #[arg(long, value_name = "T", default_value = "10m")]
    round: String,
    #[arg(long, value_name = "MIB", default_value_t = 16_384)]
    #[arg(value_parser = clap::value_parser!(u32).range(1..))]
    size: u32,
    #[arg(long, value_name = "IP:PORT")]
    metrics: Option<SocketAddr>,
    #[arg(long, value_name = "URL", value_delimiter = ',')]
    push_service: Vec<String>,
    #[arg(long, conflicts_with = "push_service")]
    no_push: bool,
    #[arg(long, value_delimiter = ',')]
    country: Vec<String>,
    #[arg(long, value_delimiter = ',')]
    category: Vec<String>,
}

/// Runs an operator's command on the relay in the session's home.
pub async fn run(session: &Session, command: OperatorCommand) -> CliResult {
    let to_cli = |error| relay_error_to_cli(session, error);
    let open = || Operator::open(&session.home).map_err(to_cli);
    match command {
        OperatorCommand::Install(args) => relay_install::install(args).await,
        OperatorCommand::Serve(args) => serve(session, build_config(session, *args)?).await,
        OperatorCommand::Allow {
            key: Some(key),
            customers,
            undo,
        } => {
            let key = parse_company_key(&key)?;
            match customers {
                Some(customers) => {
                    let allowance = Allowance { customers };
                    open()?.allow(&key, allowance).map_err(to_cli)?;
                    let answer = AllowanceJson::new(&key, allowance);
                    print_json_or_message(&answer, msg!("relay-server-allowed", count = customers))
                }
                None if undo => end_allowance(session, &mut open()?, &key),
                None => Err(CliError::usage("relay-server-needs-customers")),
            }
        }
        OperatorCommand::Allow { key: None, .. } => {
            list_allowances(&open()?.allowances().map_err(to_cli)?)
        }
        OperatorCommand::Ban {
            what: Some(target),
            undo,
        } => {
            let mut operator = open()?;
            let target = parse_ban(session, &operator, &target)?;
            if undo {
                lift_ban(session, &mut operator, &target)
            } else {
                add_ban(session, &mut operator, &target)
            }
        }
        OperatorCommand::Ban { what: None, .. } => list_bans(&open()?.bans().map_err(to_cli)?),
        OperatorCommand::Restored => {
            let mailboxes = open()?.restored().map_err(to_cli)?;
            print_json_or_message(&RestoredJson { mailboxes }, "relay-server-restored")
        }
        OperatorCommand::Moved => {
            open()?.moved().map_err(to_cli)?;
            print_json_or_message(&MovedJson { moved: true }, "relay-server-moved")
        }
    }
}

#[derive(Serialize)]
struct RestoredJson {
    mailboxes: u64,
}

#[derive(Serialize)]
struct MovedJson {
    moved: bool,
}

fn build_config(session: &Session, args: ServeArgs) -> CliResult<Config> {
    let is_valid = |round: &Duration| (Duration::from_secs(1)..=ROUND_MAX).contains(round);
    let round = parse_duration_option("--round", Some(&args.round))?.filter(is_valid);
    if args.tls_key.is_some() || args.acme.is_some() {
        // The certificate's key must not reach a core dump.
        process::protect_memory().map_err(CliError::internal)?;
    }

    let tls = match (args.acme, args.tls_cert.zip(args.tls_key)) {
        (Some(directory), _) => {
            parse_authority(&directory)?;
            Tls::Acme { directory }
        }
        (None, Some((chain, key))) => Tls::Files(Certificate::load(chain, key)?),
        (None, None) => Tls::Proxy,
    };

    Ok(Config {
        home: session.home.clone(),
        url: RelayUrl::parse(&args.url)
            .ok_or_else(|| CliError::usage(msg!("relay-server-bad-url", name = &args.url)))?,
        listen: args.listen,
        tls,
        round: round.ok_or_else(|| CliError::usage("relay-server-bad-round"))?,
        size_max_bytes: u64::from(args.size) << 20,
        carried: BoardFilter {
            countries: args
                .country
                .iter()
                .map(|text| parse_country(text))
                .try_collect()?,
            categories: args
                .category
                .iter()
                .map(|text| parse_category(text))
                .try_collect()?,
        },
        metrics: args.metrics,
        push_services: if args.push_service.is_empty() && !args.no_push {
            PushService::of_browsers()
        } else {
            args.push_service
                .iter()
                .map(|text| parse_push_service(text))
                .try_collect()?
        },
    })
}

fn parse_push_service(text: &str) -> CliResult<PushService> {
    PushService::parse(text)
        .ok_or_else(|| CliError::usage(msg!("relay-server-bad-push-service", name = text)))
}

fn parse_country(text: &str) -> CliResult<Area> {
    match Area::parse(text) {
        Some(area) if area == area.country() => Ok(area),
        _ => Err(CliError::usage(msg!(
            "relay-server-bad-country",
            name = text
        ))),
    }
}

fn parse_category(text: &str) -> CliResult<Category> {
    Category::parse(text)
        .ok_or_else(|| CliError::usage(msg!("relay-server-bad-category", name = text)))
}

#[derive(Serialize)]
struct ReadyJson<'a> {
    ready: bool,
    url: &'a str,
    listen: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    metrics: Option<SocketAddr>,
}

/// Runs the relay until a signal stops it or one of its tasks fails.
async fn serve(session: &Session, config: Config) -> CliResult {
    logging::start();
    // From here on a panic goes to the log, with its location.
    drop(std::panic::take_hook());

    let url = config.url.to_string();
    let tls = config.tls.clone();
    let reload = async move || {
        if let Tls::Files(certificate) = &tls {
            certificate.reload("relay").await;
        }
    };
    let stop_signal = Signals::listen()
        .and_then(|signals| signals.wait_for_server_shutdown(reload))
        .map_err(CliError::internal)?;

    let mut relay = Relay::start(config, Arc::new(Internet))
        .await
        .map_err(|error| relay_error_to_cli(session, error))?;
    let listen = relay.address().to_string();

    let ready = ReadyJson {
        ready: true,
        url: &url,
        listen: &listen,
        metrics: relay.metrics_address(),
    };

    let id = if relay.lacks_certificate() {
        "relay-server-awaits-certificate"
    } else {
        "relay-server-ready"
    };

    // A closed stdout is no reason to stop.
    let _ = print_json_or_message(&ready, msg!(id, address = &listen, name = &url));
    service::report_ready();

    let farewell = tokio::select! {
        farewell = stop_signal => Some(farewell),
        () = relay.failed() => None,
    };

    service::report_stopping();
    relay.stop().await;
    match farewell {
        Some(ShutdownCause::Interrupted) => Err(CliError::Interrupted),
        Some(ShutdownCause::Requested | ShutdownCause::Terminated) => Ok(()),
        None => Err(CliError::internal("a part of the relay ended")),
    }
}

#[derive(Serialize)]
struct AllowanceJson {
    key: String,
    customers: u32,
}

impl AllowanceJson {
    fn new(key: &[u8; 32], allowance: Allowance) -> Self {
        Self {
            key: format_key(key),
            customers: allowance.customers,
        }
    }
}

/// Parses a company's key, as `allod relay list` shows it on that company's node.
fn parse_company_key(typed: &str) -> CliResult<[u8; 32]> {
    let key = typed.trim().to_ascii_lowercase();
    from_hex(key.strip_prefix("ed25519:").unwrap_or(&key))
        .ok_or_else(|| CliError::usage(msg!("relay-server-bad-key", name = typed)))
}

fn end_allowance(session: &Session, operator: &mut Operator, key: &[u8; 32]) -> CliResult {
    let had_one = operator
        .disallow(key)
        .map_err(|error| relay_error_to_cli(session, error))?;
    if !had_one {
        return Err(CliError::failed(
            Code::NotFound,
            "relay-server-no-such-allowance",
        ));
    }

    let answer = AllowanceJson::new(key, Allowance { customers: 0 });
    print_json_or_message(&answer, "relay-server-disallowed")
}

fn list_allowances(allowances: &[([u8; 32], Allowance)]) -> CliResult {
    let items: Items<_> = allowances
        .iter()
        .map(|(key, allowance)| AllowanceJson::new(key, *allowance))
        .collect();
    end_if_json(&items)?;

    if allowances.is_empty() {
        return print_message("relay-server-no-allowances");
    }
    for AllowanceJson { key, customers } in &items.items {
        print_message(msg!(
            "relay-server-allowance",
            count = *customers,
            name = key
        ))?;
    }
    Ok(())
}

#[derive(Serialize)]
struct BanJson<'a> {
    banned: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    removed: Option<usize>,
}

#[derive(Serialize)]
struct LiftedJson<'a> {
    lifted: &'a str,
}

/// Parses what is to be banned: a domain, or the id of a quote request, whole or its beginning.
fn parse_ban(session: &Session, operator: &Operator, typed: &str) -> CliResult<Ban> {
    let typed = typed.to_ascii_lowercase();
    if is_domain(&typed) {
        return Ok(Ban::Domain(typed));
    }
    if let Some(id) = QuoteRequestId::parse(&typed).or_else(|| parse_hex_id(&typed)) {
        return Ok(Ban::QuoteRequest(id));
    }
    if !typed.starts_with(QuoteRequestId::PREFIX) {
        return Err(CliError::usage(msg!("relay-server-bad-ban", name = typed)));
    }

    let matches = operator
        .find_quote_requests_by_prefix(&typed)
        .map_err(|error| relay_error_to_cli(session, error))?;
    match matches[..] {
        [id] => Ok(Ban::QuoteRequest(id)),
        _ => Err(CliError::failed(
            Code::NotFound,
            msg!("relay-server-no-such-quote-request", name = typed),
        )),
    }
}

fn add_ban(session: &Session, operator: &mut Operator, ban: &Ban) -> CliResult {
    let name = ban.to_string();
    let removed = operator
        .ban(ban)
        .map_err(|error| relay_error_to_cli(session, error))?;

    let answer = BanJson {
        banned: &name,
        removed: Some(removed),
    };
    print_json_or_message(
        &answer,
        msg!("relay-server-banned", count = removed, name = &name),
    )
}

fn lift_ban(session: &Session, operator: &mut Operator, ban: &Ban) -> CliResult {
    let name = ban.to_string();
    let was_banned = operator
        .lift_ban(ban)
        .map_err(|error| relay_error_to_cli(session, error))?;
    if !was_banned {
        return Err(CliError::failed(
            Code::NotFound,
            msg!("relay-server-no-such-ban", name),
        ));
    }

    print_json_or_message(
        &LiftedJson { lifted: &name },
        msg!("relay-server-lifted", name = &name),
    )
}

/// Reads an id as a board lists it.
fn parse_hex_id(hex: &str) -> Option<QuoteRequestId> {
    let bytes = data_encoding::HEXLOWER.decode(hex.as_bytes()).ok()?;
    Some(QuoteRequestId::from_bytes(bytes.try_into().ok()?))
}

fn list_bans(bans: &[String]) -> CliResult {
    let items: Items<_> = bans
        .iter()
        .map(|banned| BanJson {
            banned,
            removed: None,
        })
        .collect();
    end_if_json(&items)?;

    if bans.is_empty() {
        print_message("relay-server-no-bans")
    } else {
        print_lines(bans)
    }
}

/// Parses a relay's URL into its canonical form, so that a prompt names what will be contacted.
pub fn parse_relay_url(typed: &str) -> CliResult<RelayUrl> {
    RelayUrl::parse(typed).ok_or_else(|| NodeRefusal::BadRelay {}.into())
}

fn relay_error_to_cli(session: &Session, error: RelayError) -> CliError {
    let home = session.home.display();
    let (code, message) = match error {
        RelayError::Home(HomeError::InUse { .. }) => {
            (Code::Conflict, msg!("relay-server-running", home))
        }
        RelayError::Home(error) => return Failure::from(error).into(),
        RelayError::NodeHome => (Code::Conflict, msg!("relay-server-other-home", home)),
        RelayError::NoRelay => (Code::NotFound, msg!("relay-server-no-home", home)),
        RelayError::OtherUrl(url) => (
            Code::Conflict,
            msg!("relay-server-other-url", home, name = url.as_str()),
        ),
        RelayError::OtherFormat => (Code::Failed, msg!("relay-server-other-format", home)),
        RelayError::Database(why) => (Code::Failed, msg!("relay-server-database", home, why)),
        RelayError::Listen { address, error } if error.kind() == ErrorKind::AddrInUse => (
            Code::Conflict,
            msg!("relay-server-port-taken", name = address),
        ),
        RelayError::Listen { address, error } => (
            Code::Failed,
            msg!(
                "relay-server-not-listening",
                name = address,
                why = error.to_string()
            ),
        ),
    };
    CliError::failed(code, message)
}
