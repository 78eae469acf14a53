//! Sends a command that names an id to the shard that has it.
//!
//! The whole command runs there, since its later requests may use a name, and each shard has its
//! own names.

use allod_api::{FindShard, ListShards, ShardsJson};
use allod_cli::terminal::{CliError, CliResult, ExplainError, Session, screen::eprint_unless_json};
use allod_protocol::model::refusal::Code;
use allod_store::postgres::MARKS_FILE;
use clap::ArgMatches;

/// The arguments that can name a customer, or something of theirs.
const NAMING_ARGUMENTS: [&str; 11] = [
    "peer", "who", "old", "from", "about", "target", "request", "ask", "grant", "proposal", "id",
];
/// The beginnings of the ids that [`FindShard`] finds.
const ID_PREFIXES: [&str; 6] = ["c-", "r-", "a-", "g-", "t-", "s-"];
/// The commands that cover this node's shard only, unless they name an id.
const SINGLE_SHARD_COMMANDS: [&str; 18] = [
    "peer list",
    "peer show",
    "peer rename",
    "peer account",
    "peer customer",
    "loans",
    "loans list",
    "loans show",
    "loans used",
    "loans access",
    "request list",
    "request show",
    "terms agreements",
    "log",
    "log watch",
    "data list",
    "export",
    "import",
];

/// The names and ids in the arguments of a command and of its subcommands.
fn names_in_arguments(matches: &ArgMatches) -> Vec<&str> {
    let mut names = Vec::new();
    for argument in NAMING_ARGUMENTS {
        if let Ok(Some(values)) = matches.try_get_raw(argument) {
            names.extend(values.filter_map(|value| value.to_str()));
        }
    }
    if let Some((_, subcommand)) = matches.subcommand() {
        names.extend(names_in_arguments(subcommand));
    }
    names
}

/// In a company with several shards, pins the session to the shard that has the id which the
/// command names, or prints that the command covers this node's shard only. Returns whether the
/// command names a customer by name instead of by id. Only this node's shard is searched for a
/// name, so the caller can explain a "not found".
pub async fn select_shard(
    session: &Session,
    command: &str,
    matches: &ArgMatches,
) -> CliResult<bool> {
    let names = names_in_arguments(matches);
    let covers_one_shard = SINGLE_SHARD_COMMANDS.contains(&command);
    let depends_on_shard = covers_one_shard || !names.is_empty();
    // Only the home of a shard has `MARKS_FILE`.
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

    let is_id = |name: &str| ID_PREFIXES.iter().any(|prefix| name.starts_with(prefix));
    if let Some(id) = names.iter().find(|name| is_id(name)) {
        let found = session
            .client
            .with_fresh_scope()
            .call(FindShard::new(id))
            .await;
        if let Some(shard) = found.explain_error(session)?.shard {
            session.client.pin_to_shard(shard);
            if command.starts_with("letter") {
                eprint_unless_json(msg!("shards-records-of-one", shard, count = shards.len()));
            }
        }
        return Ok(false);
    }

    if covers_one_shard {
        eprint_unless_json(msg!("shards-only-this", shard, count = shards.len()));
        return Ok(false);
    }

    // Every id begins with a letter and a dash.
    Ok(names.iter().any(|name| name.get(1..2) != Some("-")))
}

/// Prints which shards an answer has left out. If a customer was looked up by name (`is_by_name`)
/// and not found, it also prints a note about names and shards.
pub fn explain_outcome(session: &Session, outcome: &CliResult, is_by_name: bool) {
    session.warn_of_missing_shards();
    if is_by_name
        && matches!(outcome, Err(CliError::Failed(failure)) if failure.code == Code::NotFound)
    {
        eprint_unless_json("shards-names");
    }
}
