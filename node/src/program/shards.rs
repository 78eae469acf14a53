//! Sends a command that names an id to the shard that has it.
//!
//! The whole command runs there, since its later requests may use a name, and each shard has its
//! own names.

use allod_api::{FindShard, ListShards, ShardsJson};
use allod_cli::terminal::{CliError, Done, Explained, Session, screen::remark};
use allod_protocol::model::refusal::Code;
use allod_store::postgres::MARKS_FILE;
use clap::ArgMatches;

/// The arguments that can name a customer, or something of theirs.
const NAMING: [&str; 11] = [
    "peer", "who", "old", "from", "about", "target", "request", "ask", "grant", "proposal", "id",
];
/// The beginnings of the ids that [`FindShard`] finds.
const FOUND: [&str; 6] = ["c-", "r-", "a-", "g-", "t-", "s-"];
/// The commands that cover this node's shard only, unless they name an id.
const OF_ONE_SHARD: [&str; 11] = [
    "peers",
    "loans",
    "asks",
    "used",
    "access",
    "agreements",
    "log",
    "watch",
    "list",
    "export",
    "import",
];

/// The names and ids in the arguments of a command and of its subcommands.
fn named(matches: &ArgMatches) -> Vec<&str> {
    let mut names = Vec::new();
    for argument in NAMING {
        if let Ok(Some(values)) = matches.try_get_raw(argument) {
            names.extend(values.filter_map(|value| value.to_str()));
        }
    }
    if let Some((_, subcommand)) = matches.subcommand() {
        names.extend(named(subcommand));
    }
    names
}

/// Keeps the session to the shard of the id that the command names, or says that it covers this
/// node's shard only. Returns whether it names a customer by something else, which only this node's
/// shard is asked for.
pub async fn before(session: &Session, matches: &ArgMatches) -> Done<bool> {
    let verb = matches.subcommand_name().unwrap_or_default();
    let names = named(matches);
    let covers_one_shard = OF_ONE_SHARD.contains(&verb);
    let depends_on_shard = covers_one_shard || !names.is_empty();
    if !depends_on_shard || !session.home.join(MARKS_FILE).exists() {
        return Ok(false);
    }

    // If the node does not answer this, the command meets the same failure, and reports it.
    let Ok(ShardsJson { shard, shards }) = session.client.call(ListShards::new()).await else {
        return Ok(false);
    };
    if shards.len() == 1 {
        return Ok(false);
    }

    let is_id = |name: &str| FOUND.iter().any(|prefix| name.starts_with(prefix));
    if let Some(id) = names.iter().find(|name| is_id(name)) {
        let found = session.client.afresh().call(FindShard::new(id)).await;
        if let Some(shard) = found.explained(session)?.shard {
            session.client.keep_to(shard);
            if verb == "rights" {
                remark(msg!("shards-records-of-one", shard, count = shards.len()));
            }
        }
        return Ok(false);
    }

    if covers_one_shard {
        remark(msg!("shards-only-this", shard, count = shards.len()));
        return Ok(false);
    }

    // Every id begins with a letter and a dash.
    Ok(names.iter().any(|name| name.get(1..2) != Some("-")))
}

/// Says which shards an answer has left out, or why a name may not have been found.
pub fn after(session: &Session, outcome: &Done, is_by_name: bool) {
    session.remark_missing();
    if is_by_name
        && matches!(outcome, Err(CliError::Failed(failure)) if failure.code == Code::NotFound)
    {
        remark("shards-names");
    }
}
