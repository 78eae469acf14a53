//! The `device move` command, which takes a node to another device.
//!
//! `out`, `cancel` and `erase` call the old device's node. `key` and `in` work in this process,
//! since no node runs on the new device yet.

use std::{
    fs::File,
    io::{self, BufReader, IsTerminal, Write},
    path::{Path, PathBuf},
};

use allod_api::{
    BeginRelocation, CancelRelocation, DoneJson, DownloadRelocation, EraseRelocated,
    RelocationJson, RelocationState, Request, Secret, ShowRelocation, Text,
};
use allod_client::IMPORT_DEADLINE;
use allod_crypto::ProtectionKind;
use allod_data_folder::{
    config::Settings,
    init,
    relocation::{self, Destination},
    vault_file::VaultFile,
};
use allod_protocol::{
    model::refusal::Code,
    operations::relocation::{MoveCode, MoveKey},
};
use allod_runtime::{
    computer::blocking,
    failure::{Failure, NodeRefusal},
    kind::ConfiguredKind,
    relocation::arrival::parse_code,
};
use clap::{Args, Subcommand};
use serde::Serialize;

use crate::{
    files,
    pairing::qr_output::QrOutput,
    relay_server::parse_relay_url,
    terminal::{
        CliError, CliResult, Consent, ExplainError, Session,
        arguments::{ActionArgs, NewPassphraseArgs},
        error::AtPath,
        formatting::print_with_hint,
        new_file::{IfExists, NewFile},
        prompt::{self, PassphraseSource},
        screen::{end_if_json, print_message, print_paragraph, translate},
    },
};

/// The most that is read of a code or a key, which is far more than either takes.
const TEXT_MAX_BYTES: usize = 4_096;

#[derive(Subcommand)]
pub enum Action {
    Out(OutArgs),
    In(InArgs),
    Key {
        file: PathBuf,
    },
    Cancel {
        #[arg(long)]
        force: bool,
    },
    Erase {
        #[command(flatten)]
        consent: Consent,
    },
}

#[derive(Args)]
pub struct OutArgs {
    #[arg(requires = "key")]
    file: Option<PathBuf>,
    #[arg(long, value_name = "FILE", requires = "file")]
    key: Option<PathBuf>,
    #[arg(long, value_name = "URL", conflicts_with = "file")]
    relay: Option<String>,
    #[arg(long, value_name = "FILE")]
    passphrase_file: Option<PathBuf>,
    #[command(flatten)]
    consent: Consent,
}

#[derive(Args)]
pub struct InArgs {
    file: Option<PathBuf>,
    #[command(flatten)]
    passphrase: NewPassphraseArgs,
    #[arg(long, conflicts_with_all = ["file", "passphrase_file", "no_passphrase"])]
    force: bool,
}

#[derive(Serialize)]
struct KeyJson<'a> {
    file: &'a str,
    key: &'a str,
}

#[derive(Serialize)]
struct ArrivedJson<'a> {
    home: &'a str,
    node: &'a str,
    name: &'a str,
}

pub async fn relocate(session: &Session, args: ActionArgs<Action>) -> CliResult {
    match args.action {
        None => print_state(&session.call_or_print_json(ShowRelocation::new()).await?),
        Some(Action::Out(args)) => match (&args.file, &args.key) {
            (Some(file), Some(key)) => leave_by_file(session, &args, file, key).await,
            _ => leave_by_relay(session, &args).await,
        },
        Some(Action::In(args)) => arrive(session, args).await,
        Some(Action::Key { file }) => write_key(session, &file),
        Some(Action::Cancel { force }) => {
            let request = CancelRelocation::new().force(force);
            session
                .call_and_report(request, "relocation-cancelled")
                .await
        }
        Some(Action::Erase { consent }) => erase(session, consent).await,
    }
}

async fn leave_by_relay(session: &Session, args: &OutArgs) -> CliResult {
    let present = session.call(ShowRelocation::new()).await?;
    if present.code.is_some() {
        end_if_json(&present)?;
        return print_state(&present);
    }

    let relay = args.relay.clone().or(present.relay);
    let relay = relay.ok_or_else(|| CliError::usage("cli-relocation-no-relay"))?;
    let relay = parse_relay_url(&relay)?.to_string();
    args.consent
        .confirm(msg!("relocation-ask-relay", relay = &relay))
        .await?;

    let request = BeginRelocation::new()
        .relay(relay)
        .passphrase(read_passphrase(session, args).await?);
    // A slow line needs minutes for the largest copy.
    let begun = session
        .call_within(request.to_call(), IMPORT_DEADLINE)
        .await?;
    end_if_json(&begun)?;
    print_state(&begun)
}

/// Retires the home, unless it is retired for this key already, and writes its file.
async fn leave_by_file(
    session: &Session,
    args: &OutArgs,
    destination: &Path,
    key_file: &Path,
) -> CliResult {
    let text = files::read_at_most(key_file, TEXT_MAX_BYTES as u64)?;
    let key =
        MoveKey::parse(&String::from_utf8_lossy(&text)).ok_or(NodeRefusal::RelocationBadKey {})?;
    let fingerprint = key.fingerprint();
    let file = NewFile::create(destination, IfExists::Fail)?;

    let present = session.call(ShowRelocation::new()).await?;
    if present.key.as_ref() != Some(&fingerprint) {
        args.consent
            .confirm(msg!("relocation-ask-file", key = &fingerprint))
            .await?;
        let request = BeginRelocation::new()
            .key(key.to_text())
            .passphrase(read_passphrase(session, args).await?);
        session.call(request).await?;
    }

    let download = session.client.download(DownloadRelocation::new()).await;
    files::write_download(session, download.explain_error(session)?, file, destination).await?;
    session.call_or_print_json(ShowRelocation::new()).await?;
    print_message(msg!(
        "relocation-file-written",
        file = destination.display()
    ))
}

/// Reads the home's passphrase, if it has one.
async fn read_passphrase(session: &Session, args: &OutArgs) -> CliResult<Option<Secret>> {
    let vault = VaultFile::for_home(&session.home).read();
    // The node says why a home without a vault file can't move.
    if !vault.is_ok_and(|vault| vault.protection() == ProtectionKind::Passphrase) {
        return Ok(None);
    }

    let source = PassphraseSource::find(args.passphrase_file.as_deref())?;
    let passphrase = source.read(prompt::passphrase_question(session)).await?;
    Ok(Some(Secret::new(&passphrase)))
}

async fn erase(session: &Session, consent: Consent) -> CliResult {
    if relocation::is_staged(&session.home) {
        consent.confirm("relocation-ask-discard").await?;
        relocation::discard_staged(&session.home).await?;
        end_if_json(&DoneJson::done())?;
        return print_message("relocation-discarded");
    }

    let present = session.call(ShowRelocation::new()).await?;
    if present.state != RelocationState::Off {
        consent.preview(&Vec::from_iter(describe_repeats(&present)))?;
        consent.confirm("relocation-ask-erase").await?;
    }
    print_state(
        &session
            .call_or_print_json(EraseRelocated::new().force(true))
            .await?,
    )
}

fn print_state(relocation: &RelocationJson) -> CliResult {
    let relay = relocation.relay.as_text();
    match relocation.state.known() {
        Some(RelocationState::Off) | None => print_with_hint("relocation-none"),
        Some(RelocationState::Preparing) => print_with_hint("relocation-state-preparing"),
        Some(RelocationState::Waiting) => print_message("relocation-state-waiting"),
        Some(RelocationState::Unreachable) => {
            print_with_hint(msg!("relocation-state-silent", relay))
        }
        Some(RelocationState::Unconfirmed) => {
            return print_with_hint(msg!("node-relocation-undecided", relay));
        }
        Some(RelocationState::File) => print_with_hint("relocation-state-file"),
        Some(RelocationState::Arrived) => print_with_hint("relocation-state-arrived"),
        Some(RelocationState::Erasing) => print_message("relocation-state-erasing"),
    }?;

    if let Some(code) = &relocation.code {
        let caption = format!("\n{code}\n\n{}\n", translate("relocation-code-how"));
        QrOutput::create(code, None, None)?.print(caption, "relocation-code-not-drawn")?;
    }
    if let Some(proxy) = &relocation.proxy {
        print_message(msg!("relocation-proxy", proxy))?;
    }
    if let Some(repeats) = describe_repeats(relocation) {
        crate::terminal::screen::print(&repeats)?;
    }
    Ok(())
}

fn describe_repeats(relocation: &RelocationJson) -> Option<String> {
    if relocation.repeat.is_empty() {
        return None;
    }
    Some(translate(msg!(
        "relocation-repeat",
        peers = relocation.repeat.join(", ")
    )))
}

fn write_key(session: &Session, destination: &Path) -> CliResult {
    let mut file = NewFile::create(destination, IfExists::Fail)?;
    let key = relocation::offer_key(&session.home)?;
    file.write_all(key.to_text().as_bytes())
        .at_path(destination)?;
    file.finish()?;

    let file = destination.display().to_string();
    let key = key.fingerprint();
    end_if_json(&KeyJson {
        file: &file,
        key: &key,
    })?;
    print_message(msg!("relocation-key-written", file, key))
}

async fn arrive(session: &Session, args: InArgs) -> CliResult {
    let home = &session.home;
    if args.force {
        if !relocation::is_staged(home) {
            return Err(CliError::failed(
                Code::Conflict,
                "cli-relocation-not-staged",
            ));
        }
        relocation::force_arrival(home).await?;
        return print_arrival(home);
    }

    // All that can be checked is checked before the first prompt.
    let source = args.passphrase.source()?;
    let destination = async || -> CliResult<Destination> {
        let passphrase = prompt::read_new_passphrase(source.as_ref()).await?;
        Ok(Destination::new(home.clone(), passphrase)?)
    };

    if let Some(path) = &args.file {
        // An argument shows in the list of processes, and a code would also be repeated below.
        if MoveCode::parse(&path.to_string_lossy()).is_some() {
            return Err(CliError::usage("cli-relocation-code-typed"));
        }
        init::require_available(home)?;
        let file = BufReader::new(File::open(path).at_path(path)?);
        let destination = destination().await?;
        blocking(move || destination.read_file(file)).await?;
    } else {
        relocation::require_available(home)?;
        let code = read_code().await?;
        let received = destination().await?.receive(&code).await;
        received.map_err(|failure| explain_staged(home, failure))?;
    }
    print_arrival(home)
}

/// Reads the code from the terminal, or from a piped stdin.
async fn read_code() -> CliResult<MoveCode> {
    let text = if io::stdin().is_terminal() {
        prompt::ask_line(translate("relocation-ask-code"))
            .await?
            .into()
    } else {
        prompt::read_secret(io::stdin().lock(), TEXT_MAX_BYTES)?
    };
    Ok(parse_code(&text)?)
}

/// Says that the data is here already, if only the relay's answer is missing.
fn explain_staged(home: &Path, failure: Failure) -> CliError {
    if failure.code == Code::Unreachable && relocation::is_staged(home) {
        return Failure::from(NodeRefusal::RelocationStaged {}).into();
    }
    failure.into()
}

fn print_arrival(home: &Path) -> CliResult {
    let settings = Settings::load(home)?;
    let home = home.display().to_string();
    end_if_json(&ArrivedJson {
        home: &home,
        node: &settings.node,
        name: &settings.name,
    })?;

    print_message(msg!("relocation-arrived", name = &settings.name, home))?;
    if settings.kind == ConfiguredKind::Company {
        print_paragraph("relocation-arrived-company")?;
    }
    print_paragraph("relocation-arrived-next")
}
