//! The node itself: creating, running, locking and checking it.

mod open;
pub mod routes;
pub mod verbs;

use self::routes::{DoctorJson, OpenedJson, StatusJson, StoppedJson, VaultJson};
use crate::cli::{
    Session,
    arguments::{self, NoArgs},
    ending::Done,
    notes::Notes,
    service,
};

super::verbs! {
    Init(verbs::InitArgs) => verbs::init, Notes::keys(r#"{"node","name","phrase":[24 words],"home"}"#);
    Open(arguments::Open) => open::open, Notes::json::<OpenedJson>();
    Run(verbs::RunArgs) => started_apart, Notes::keys(r#"{"ready":true,"listen":[…],"announce"?:[…],"socket"}"#);
    Status(NoArgs) => verbs::status, Notes::json::<StatusJson>().reminding();
    Stop(NoArgs) => verbs::stop, Notes::json::<StoppedJson>();
    Lock(NoArgs) => verbs::lock, Notes::json::<VaultJson>();
    Unlock(verbs::UnlockArgs) => verbs::unlock, Notes::json::<VaultJson>().reminding();
    Service(arguments::Service) => service::service,
        Notes::keys(r#"{"installed","running","file"}"#).example("allod service status");
    Demo(verbs::DemoArgs) => started_apart, Notes::default();
    Doctor(verbs::DoctorArgs) => verbs::doctor, Notes::json::<DoctorJson>();
}

async fn started_apart<A>(_: &Session, _: A) -> Done {
    unreachable!("`program::start` runs these verbs itself, since they need threads of their own")
}
