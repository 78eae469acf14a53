//! Ending a relationship, and resuming one after a restore. Both act on a peer and on all its grants.

pub mod routes;
pub mod verbs;

use self::routes::{ForgottenJson, ResumedJson};
use crate::cli::notes::Notes;

super::verbs! {
    Forget(verbs::ForgetArgs) => verbs::forget, Notes::json::<ForgottenJson>().example("allod forget 'Corner Shop'");
    Resume(verbs::ResumeArgs) => verbs::resume, Notes::json::<ResumedJson>().example("allod resume 'Corner Shop'");
}
