//! Backups, restoring from them, and changing the passphrase.

pub mod passphrase;
pub mod restore;
pub mod routes;
pub mod verbs;

super::verbs! {
    Backup(verbs::BackupArgs) => verbs::backup,
    Restore(restore::RestoreArgs) => restore::restore,
    Passphrase(passphrase::PassphraseArgs) => passphrase::passphrase,
}
