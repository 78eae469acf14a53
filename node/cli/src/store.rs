//! The `store` command, which moves a company's store to PostgreSQL and manages its shards. The
//! work happens in this process, since no node runs in the home.

use std::{num::ParseIntError, path::PathBuf};

use allod_client::shards::listed;
use allod_core::{computer::blocking, failure::NodeRefusal};
use allod_home::{
    config::PostgresSettings,
    database::{self, joining, moving::Move, new_secret, restoring::Unserved},
    vault_file::Key,
};
use clap::{Args, Subcommand};
use serde::Serialize;

use crate::terminal::{
    Consent, Done, Session,
    asking::{Source, passphrase_question},
    notes::Notes,
    screen::{end_if_json, remark, say},
};

commands! {
    Store(StoreArgs) => store,
        Notes::keys(concat!(
            r#"move {"shard","rows"}; join {"shard"}; "#,
            r#"restored {"shard","other_shards":[]}; secret {"done"}"#
        ))
        .example("allod store move --url-file db.url --secret-file store.secret");
}

#[derive(Args)]
pub struct StoreArgs {
    #[command(subcommand)]
    action: Action,
}

#[derive(Subcommand)]
enum Action {
    Move {
        #[command(flatten)]
        files: Files,
        #[arg(long, value_name = "FILE")]
        passphrase_file: Option<PathBuf>,
    },
    Join {
        #[command(flatten)]
        files: Files,
        #[arg(long, value_name = "N|new", value_parser = parse_shard_choice)]
        shard: ShardChoice,
    },
    Restored {
        #[command(flatten)]
        consent: Consent,
    },
    Secret {
        #[arg(long, value_name = "FILE")]
        new_file: PathBuf,
    },
}

#[derive(Args)]
struct Files {
    #[arg(long, value_name = "FILE")]
    url_file: PathBuf,
    #[arg(long, value_name = "FILE")]
    secret_file: PathBuf,
}

/// A shard's number, or none for a new one.
#[derive(Clone, Copy, Debug)]
struct ShardChoice(Option<u8>);

fn parse_shard_choice(text: &str) -> Result<ShardChoice, ParseIntError> {
    if text == "new" {
        return Ok(ShardChoice(None));
    }
    Ok(ShardChoice(Some(text.parse()?)))
}

async fn store(session: &Session, args: StoreArgs) -> Done {
    match args.action {
        Action::Move {
            files,
            passphrase_file,
        } => move_in(session, files, passphrase_file).await,
        Action::Join { files, shard } => join(session, files, shard).await,
        Action::Restored { consent } => restored(session, consent).await,
        Action::Secret { new_file } => replace_secret(session, new_file).await,
    }
}

/// Checks both files, and warns if other users can read one.
async fn checked(session: &Session, files: Files) -> Done<PostgresSettings> {
    let Files {
        url_file,
        secret_file,
    } = files;
    let home = session.home.clone();
    let files = blocking(move || database::lasting(&home, &url_file, &secret_file)).await?;
    for path in database::open_to_others(&files.url_file, &files.secret_file) {
        remark(msg!("store-file-open", path = path.display()));
    }
    Ok(files)
}

#[derive(Serialize)]
struct MovedJson {
    shard: u8,
    rows: u64,
}

async fn move_in(session: &Session, files: Files, passphrase_file: Option<PathBuf>) -> Done {
    let home = session.home.clone();
    let settings = checked(session, files).await?;
    let secret = settings.secret_file.display().to_string();
    let prepared = blocking(move || Move::prepare(&home, settings)).await?;

    let has_passphrase = prepared.needs_passphrase()?;
    let key = if has_passphrase {
        let source = Source::find(passphrase_file.as_deref())?;
        Key::Passphrase(source.read(passphrase_question(session)).await?)
    } else {
        Key::None
    };
    let rows = blocking(move || prepared.finish(&key)).await?;

    end_if_json(&MovedJson { shard: 0, rows })?;
    say(msg!("store-moved", rows))?;
    if has_passphrase {
        say("store-moved-passphrase")?;
    }

    say(msg!("store-moved-secret", secret))?;
    say("store-moved-next")
}

#[derive(Serialize)]
struct JoinedJson {
    shard: u8,
}

/// Makes this home the standby of an existing shard, or the writer of a new one.
async fn join(session: &Session, files: Files, ShardChoice(existing_shard): ShardChoice) -> Done {
    let home = session.home.clone();
    let files = checked(session, files).await?;
    let (shard, name) = blocking(move || joining::join(&home, &files, existing_shard)).await?;

    end_if_json(&JoinedJson { shard })?;
    say(msg!(
        "store-joined",
        shard,
        home = session.home.display(),
        name
    ))?;
    say(if existing_shard.is_some() {
        "store-joined-standby"
    } else {
        "store-joined-new"
    })
}

#[derive(Serialize)]
struct RestoredJson<'a> {
    shard: u64,
    other_shards: &'a [u8],
}

/// Puts a shard back into service after its database was restored from a backup.
async fn restored(session: &Session, consent: Consent) -> Done {
    let home = session.home.clone();
    let unserved = blocking(move || Unserved::find(&home)).await?;
    let shard = u64::from(unserved.number());
    if !unserved.is_noticed() {
        if consent.is_missing() {
            return Err(NodeRefusal::ShardNotBehind { shard }.into());
        }
        consent.confirm(msg!("store-restored-ask", shard)).await?;
    }

    let others = blocking(move || unserved.restore()).await?;
    end_if_json(&RestoredJson {
        shard,
        other_shards: &others,
    })?;
    for line in [
        "store-restored",
        "store-restored-pause",
        "store-restored-lost",
        "store-restored-systems",
    ] {
        say(msg!(line, shard))?;
    }

    if !others.is_empty() {
        say(msg!("store-restored-others", shards = listed(&others)))?;
    }
    say("store-restored-next")
}

async fn replace_secret(session: &Session, new_file: PathBuf) -> Done {
    let home = session.home.clone();
    let new = new_file.display().to_string();
    let old = blocking(move || new_secret::replace(&home, &new_file)).await?;
    end_if_json(&allod_api::DoneJson::done())?;
    say("store-secret-replaced")?;
    say(msg!("store-secret-next", new, old))
}
