//! The place of `import` among the commands.

use allod_api::{ImportJson, ImportedJson, UndoneJson};
use allod_cli::{
    Commands, Place, Runnable,
    terminal::{
        CliResult, Session,
        arguments::{PagingArgs, VerbOr},
        help_notes::HelpNotes,
    },
};

use crate::commands::{self, batch::ImportArgs};

pub static COMMANDS: [Commands; 1] = [Commands::new::<TopCommand>(Place::After("today"))];

commands! {
    /// The commands at the top.
    TopCommand {
        Import(VerbOr<ImportArgs, ImportCommand>) => import, notes().with_subcommands(ImportCommand::notes);
    }
}

commands! {
    /// The subcommands of `import`.
    ImportCommand {
        List(PagingArgs) => commands::imports, HelpNotes::items::<ImportJson>();
    }
}

/// The help notes of `import` itself.
#[must_use]
pub fn notes() -> HelpNotes {
    HelpNotes::json::<ImportedJson>()
        .with_option::<UndoneJson>("--undo")
        .example("allod import contacts.vcf")
        .with_ask_reminder()
}

async fn import(session: &Session, args: VerbOr<ImportArgs, ImportCommand>) -> CliResult {
    match args.subcommand {
        Some(command) => ImportCommand::run(session, command).await,
        None => commands::import(session, args.verb, async { Ok(()) }).await,
    }
}
