//! Backups, restoring from them, and changing the passphrase.

pub mod commands;
pub mod passphrase;
pub mod restore;
pub mod routes;

use allod_api::ProtectionJson;

use crate::cli::notes::Notes;

super::commands! {
    Backup(commands::BackupArgs) => commands::backup,
        Notes::keys(r#"{"file","bytes","records","at"}"#).example("allod backup allod.backup").reminding();
    Restore(restore::RestoreArgs) => restore::restore,
        Notes::keys(r#"{"home","node","name","at","records","peers"}"#).example("allod restore allod.backup");
    Passphrase(passphrase::PassphraseArgs) => passphrase::passphrase, Notes::json::<ProtectionJson>();
}
