//! Ending a relationship, and resuming one after a restore. Both act on a peer and on all its grants.

pub mod commands;
pub mod dealings;
pub mod routes;

use allod_api::{ForgottenJson, ResumedJson};

use crate::cli::notes::Notes;

super::commands! {
    Forget(commands::ForgetArgs) => commands::forget,
        Notes::json::<ForgottenJson>().example("allod forget 'Corner Shop'");
    Resume(commands::ResumeArgs) => commands::resume,
        Notes::json::<ResumedJson>().example("allod resume 'Corner Shop'");
}
