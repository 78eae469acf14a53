//! The command `relay install`, which starts a relay as a service of Debian's package, waits for its
//! certificate, and tests it.
//!
//! A first installation that gets no certificate is undone, since a home keeps its name for good
//! and that may be mistyped. A later one keeps the operator's options. It changes the authority
//! if it names one, and changes it back if that gives no certificate.

use std::{
    fs, io,
    net::{Ipv6Addr, TcpListener},
    path::Path,
    time::Duration,
};

use allod_platform::{
    home::{own_user, replace_file},
    service::RELAY,
};
use allod_protocol::model::{address::is_domain, refusal::Code, relay::RelayUrl};
use allod_relay::{LETS_ENCRYPT, certificate_problem, has_certificate};
use allod_runtime::{
    computer::web,
    failure::Failure,
    http_client::{Reach, host_of},
    relay::json::RelayInfo,
};
use clap::Args;
use serde::Serialize;
use tokio::time::{Instant, sleep};

use crate::terminal::{
    CliError, CliResult, Consent,
    screen::{eprint_unless_json, print_json_or_message},
};

/// An order gives up after less than this.
const CERTIFICATE_WAIT: Duration = Duration::from_mins(4);
const LOOK_PAUSE: Duration = Duration::from_millis(250);
const TEST_TIMEOUT: Duration = Duration::from_secs(15);
const ANSWER_MAX_BYTES: u64 = 64 * 1_024;

#[derive(Args)]
pub struct InstallArgs {
    name: String,
    #[arg(long, value_name = "URL", num_args = 0..=1, default_missing_value = LETS_ENCRYPT)]
    acme: Option<String>,
    #[command(flatten)]
    consent: Consent,
}

#[derive(Serialize)]
struct InstalledJson<'a> {
    url: &'a str,
}

pub async fn install(args: InstallArgs) -> CliResult {
    let url = parse_name(&args.name)?;
    let directory = args.acme.as_deref().unwrap_or(LETS_ENCRYPT);
    let authority = parse_authority(directory)?;
    if !RELAY.is_installed() {
        return Err(CliError::failed(Code::Failed, "relay-install-no-service"));
    }
    if own_user().0 != "0" {
        let message = msg!("relay-install-not-root", name = url.host());
        return Err(CliError::failed(Code::Failed, message));
    }

    let question = msg!("relay-install-ask", name = url.host(), authority);
    match fs::read_to_string(RELAY.options_file) {
        Ok(options) => {
            require_same_name(&url, &options)?;
            let former = find_directory(&options);
            if args.acme.is_none() || former == Some(directory) {
                start(&url, former).await?;
            } else {
                let changed = with_directory(&options, directory).ok_or_else(|| {
                    let message = msg!("relay-install-own-options", file = RELAY.options_file);
                    CliError::failed(Code::Conflict, message)
                })?;
                args.consent.confirm(question).await?;
                change_options(&url, &options, &changed).await?;
            }
        }
        Err(error) if error.kind() == io::ErrorKind::NotFound => {
            args.consent.confirm(question).await?;
            start_first(&url, directory).await?;
        }
        Err(error) => return Err(Failure::io(Path::new(RELAY.options_file), &error).into()),
    }

    test(&url).await?;
    print_json_or_message(
        &InstalledJson { url: url.as_str() },
        msg!("relay-install-done", name = url.host()),
    )
}

/// An authority checks only a domain, and only on the port of HTTPS.
fn parse_name(typed: &str) -> CliResult<RelayUrl> {
    let is_plain = |url: &RelayUrl| {
        is_domain(url.host()) && url.as_str().strip_prefix("https://") == Some(url.host())
    };
    RelayUrl::parse(typed)
        .filter(is_plain)
        .ok_or_else(|| CliError::usage(msg!("relay-install-bad-name", name = typed)))
}

/// The host of an ACME directory. Its URL goes into a file of settings, so it must be plain.
pub fn parse_authority(directory: &str) -> CliResult<String> {
    let is_plain = |letter: char| letter.is_ascii_alphanumeric() || "-._~:/".contains(letter);
    let is_plain_https = directory.starts_with("https://") && directory.chars().all(is_plain);
    match host_of(directory) {
        Some(host) if is_plain_https => Ok(host),
        _ => Err(CliError::usage(msg!(
            "relay-server-bad-acme",
            name = directory
        ))),
    }
}

async fn start_first(url: &RelayUrl, directory: &str) -> CliResult {
    let had_home = Path::new(RELAY.home).exists();
    let has_ipv6 = TcpListener::bind((Ipv6Addr::UNSPECIFIED, 0)).is_ok();
    let options = write_options(url, directory, has_ipv6);
    save_options(&options)?;

    let outcome = start(url, Some(directory)).await;
    if outcome.is_err() {
        // The error that counts is the first one.
        let _ = RELAY.disable_and_stop();
        let _ = fs::remove_file(RELAY.options_file);
        if !had_home {
            let _ = fs::remove_dir_all(RELAY.home);
        }
    }
    outcome
}

/// Starts the relay with other options, or else again with the former ones.
async fn change_options(url: &RelayUrl, former: &str, changed: &str) -> CliResult {
    save_options(changed)?;
    let outcome = start(url, find_directory(changed)).await;
    if outcome.is_err() {
        // The error that counts is the first one.
        let _ = save_options(former);
        let _ = RELAY.enable_and_restart();
    }
    outcome
}

fn save_options(options: &str) -> CliResult {
    let path = Path::new(RELAY.options_file);
    Ok(replace_file(path, options.as_bytes()).map_err(|error| Failure::io(path, &error))?)
}

fn require_same_name(url: &RelayUrl, options: &str) -> CliResult {
    if words_of(options).any(|word| word == url.as_str()) {
        return Ok(());
    }
    let message = msg!("relay-install-other", file = RELAY.options_file);
    Err(CliError::failed(Code::Conflict, message))
}

/// The words in a file of options, outside its comments.
fn words_of(options: &str) -> impl Iterator<Item = &str> {
    options
        .lines()
        .filter(|line| !line.trim_start().starts_with('#'))
        .flat_map(|line| line.split(['"', '\'', '=', ' ', '\t', '\\']))
        .filter(|word| !word.is_empty())
}

/// The ACME directory that these options name, if the relay orders its certificate.
fn find_directory(options: &str) -> Option<&str> {
    let mut words = words_of(options).skip_while(|word| *word != "--acme");
    words.next()?;
    Some(
        words
            .next()
            .filter(|word| word.starts_with("https:"))
            .unwrap_or(LETS_ENCRYPT),
    )
}

/// The same options with another ACME directory. `None` if they order no certificate.
fn with_directory(options: &str, directory: &str) -> Option<String> {
    let former = find_directory(options)?;
    let change = |line: &str| {
        if line.trim_start().starts_with('#') {
            line.to_owned()
        } else if words_of(options).any(|word| word == former) {
            line.replacen(former, directory, 1)
        } else {
            line.replacen("--acme", &format!("--acme {directory}"), 1)
        }
    };
    Some(options.split_inclusive('\n').map(change).collect())
}

fn write_options(url: &RelayUrl, directory: &str, has_ipv6: bool) -> String {
    let listen = if has_ipv6 { "[::]:443" } else { "0.0.0.0:443" };
    format!(
        "# The options of `allod relay serve`. After a change: systemctl restart allod-relay\n\
         OPTIONS=\"--url {url} --listen {listen} --acme {directory}\"\n"
    )
}

/// Starts the service, and waits for a certificate from `directory` if there is one.
async fn start(url: &RelayUrl, directory: Option<&str>) -> CliResult {
    if RELAY.enable_and_restart().is_err() {
        let why = RELAY.last_error_lines();
        let message = msg!("relay-install-not-started", why);
        return Err(CliError::failed(Code::Failed, message));
    }
    let Some(directory) = directory else {
        return Ok(());
    };

    eprint_unless_json("relay-install-waiting");
    let home = Path::new(RELAY.home);
    let deadline = Instant::now() + CERTIFICATE_WAIT;
    while !has_certificate(home, directory) {
        if let Some(why) = certificate_problem(home) {
            let message = msg!("relay-install-no-certificate", name = url.host(), why);
            return Err(CliError::failed(Code::Failed, message));
        }
        if Instant::now() >= deadline {
            return Err(CliError::failed(Code::Failed, "relay-install-too-slow"));
        }
        sleep(LOOK_PAUSE).await;
    }
    Ok(())
}

/// Calls the relay by its name, as others will.
async fn test(url: &RelayUrl) -> CliResult {
    let get = async |path: &str| {
        let url = format!("{url}{path}");
        web::get(&url, ANSWER_MAX_BYTES, TEST_TIMEOUT, Reach::Any).await
    };
    let info = get("/v1/relay").await.unwrap_or_default();
    let info = serde_json::from_slice::<RelayInfo>(&info);

    if info.is_ok_and(|info| info.url == url.as_str()) && get("/ready").await.is_ok() {
        return Ok(());
    }
    let message = msg!("relay-install-test-failed", name = url.host());
    Err(CliError::failed(Code::Unreachable, message))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn another_authority_replaces_the_former_and_all_other_options_stay() {
        const OTHER: &str = "https://ca.example/dir";
        let file = |options: &str| {
            format!(
                "# Without --acme, name a certificate.\nOPTIONS=\"--url https://a.example {options}\"\n"
            )
        };
        for (before, directory, after) in [
            (
                "--acme https://trial.example/d",
                "https://trial.example/d",
                format!("--acme {OTHER}"),
            ),
            (
                "--acme=https://trial.example/d -v",
                "https://trial.example/d",
                format!("--acme={OTHER} -v"),
            ),
            (
                "--acme --market",
                LETS_ENCRYPT,
                format!("--acme {OTHER} --market"),
            ),
            ("--acme", LETS_ENCRYPT, format!("--acme {OTHER}")),
        ] {
            assert_eq!(find_directory(&file(before)), Some(directory));
            assert_eq!(with_directory(&file(before), OTHER), Some(file(&after)));
        }
        assert_eq!(with_directory(&file("--tls-cert own.pem"), OTHER), None);
    }

    #[test]
    fn only_a_plain_name_and_a_plain_directory_reach_the_settings() {
        assert_eq!(
            parse_name("Relay.Example").unwrap().as_str(),
            "https://relay.example"
        );
        for typed in [
            "",
            "192.0.2.1",
            "relay.example:8443",
            "http://localhost",
            "a b.example",
        ] {
            assert!(parse_name(typed).is_err(), "{typed}");
        }

        assert_eq!(
            parse_authority("https://ca.example:14000/dir").unwrap(),
            "ca.example"
        );
        for typed in [
            "ca.example",
            "http://ca.example/",
            "https://ca.example/\"$x",
        ] {
            assert!(parse_authority(typed).is_err(), "{typed}");
        }
    }
}
