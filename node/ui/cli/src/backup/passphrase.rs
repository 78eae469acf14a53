//! The `passphrase` command, which changes or removes the vault's passphrase.
//!
//! It needs the old passphrase or the recovery phrase, and checks that against the vault's file
//! before it asks for a new passphrase. A running node makes the change itself. Otherwise this
//! process does, which needs the recovery phrase.

use std::path::PathBuf;

use allod_api::{ChangePassphrase, ProtectionJson, Request, Secret, VaultProtection};
use allod_client::ClientError;
use allod_crypto::ProtectionKind;
use allod_data_folder::{
    config::Settings,
    reset_with_phrase,
    vault_file::{VaultFile, VaultSecret},
};
use allod_runtime::failure::NodeRefusal;
use clap::Args;
use tokio::task::spawn_blocking;

use crate::terminal::{
    CliResult, ExplainError, Session,
    prompt::{self, PassphraseSource, passphrase_question},
    response,
    screen::print_json_or_message,
};

/// Refuses a wrong key at once. The node reports any other problem with the vault.
async fn reject_wrong_key(session: &Session, key: VaultSecret) -> CliResult {
    const WRONG: [&str; 2] = ["node-wrong-passphrase", "node-wrong-phrase"];
    let vault = VaultFile::for_home(&session.home);
    let outcome = spawn_blocking(move || vault.unlock(&key).map(drop)).await;
    match outcome {
        Ok(Err(failure)) if WRONG.contains(&failure.id) => Err(failure.into()),
        _ => Ok(()),
    }
}

#[derive(Args)]
pub struct PassphraseArgs {
    #[arg(long)]
    from_phrase: bool,
    #[arg(long, value_name = "FILE", conflicts_with = "from_phrase")]
    passphrase_file: Option<PathBuf>,
    #[arg(long, value_name = "FILE")]
    new_passphrase_file: Option<PathBuf>,
    #[arg(long, conflicts_with = "new_passphrase_file")]
    no_passphrase: bool,
}

/// Changes or removes the passphrase.
pub async fn passphrase(session: &Session, args: PassphraseArgs) -> CliResult {
    if Settings::load_shard_number(&session.home).is_some() {
        return Err(NodeRefusal::VaultInDatabase {}.into());
    }

    let mut request = ChangePassphrase::new();
    // Check that the new passphrase has a source before the person types anything.
    let new_source = PassphraseSource::find_new(
        args.no_passphrase,
        args.new_passphrase_file.as_deref(),
        "--new-passphrase-file",
    )?;
    let mut phrase = None;
    if args.from_phrase {
        let entered = prompt::read_recovery_phrase(None).await?;
        reject_wrong_key(session, VaultSecret::Phrase(entered.clone())).await?;
        request.phrase = Some(Secret::new(entered.trim()));
        phrase = Some(entered);
    } else {
        request.old = read_old_passphrase(session, args.passphrase_file.as_deref()).await?;
    }

    let new = prompt::read_new_passphrase(new_source.as_ref()).await?;
    request.next = new.as_ref().map(|new| Secret::new(new));

    let client = session
        .client
        .with_passphrase_from_file(matches!(new_source, Some(PassphraseSource::File(_))));

    let answer = match (client.call(request.to_call().untyped()).await, &phrase) {
        (Err(ClientError::NotRunning), Some(phrase)) => {
            reset_with_phrase(
                &session.home,
                phrase.clone(),
                new.as_ref(),
                &mut allod_platform::rng(),
            )?;
            let protection = if args.no_passphrase {
                VaultProtection::None
            } else {
                VaultProtection::Passphrase
            };
            response::to_json(&ProtectionJson {
                protection: protection.into(),
            })?
        }
        (outcome, _) => outcome.explain_error(session)?,
    };

    let done = if args.no_passphrase {
        "passphrase-removed"
    } else {
        "passphrase-changed"
    };
    print_json_or_message(&answer, done)
}

/// Reads the current passphrase and checks it against the vault. Returns `None` if the vault has
/// none or none can be read, and the node then decides.
async fn read_old_passphrase(
    session: &Session,
    file: Option<&std::path::Path>,
) -> CliResult<Option<Secret>> {
    let vault = VaultFile::for_home(&session.home).read();
    if vault.is_ok_and(|vault| vault.protection() == ProtectionKind::None) {
        return Ok(None);
    }

    let source = match PassphraseSource::find(file) {
        Ok(source) => source,
        Err(_) if file.is_none() => return Ok(None),
        Err(error) => return Err(error),
    };
    let old = source.read(passphrase_question(session)).await?;
    if old.is_empty() {
        return Ok(None);
    }

    reject_wrong_key(session, VaultSecret::Passphrase(old.clone())).await?;
    Ok(Some(Secret::new(&old)))
}
