//! Creating, running, locking and checking the node itself.

pub mod commands;
pub mod doctor;
mod open;
pub mod routes;

use allod_api::{DoctorJson, OpenedJson, StatusJson, StoppedJson, VaultJson};

use crate::cli::{
    Session,
    arguments::{self, NoArgs},
    error::Done,
    notes::Notes,
    service,
};

super::commands! {
    Init(commands::InitArgs) => commands::init, Notes::keys(r#"{"node","name","phrase":[24 words],"home"}"#);
    Open(arguments::Open) => open::open, Notes::json::<OpenedJson>();
    Run(commands::RunArgs) => started_apart,
        Notes::keys(r#"{"ready":true,"listen":[…],"announce"?:[…],"socket","gateway"?,"role"}"#);
    Status(NoArgs) => commands::status, Notes::json::<StatusJson>().reminding();
    Stop(NoArgs) => commands::stop, Notes::json::<StoppedJson>();
    Lock(NoArgs) => commands::lock, Notes::json::<VaultJson>();
    Unlock(commands::UnlockArgs) => commands::unlock, Notes::json::<VaultJson>().reminding();
    Service(arguments::Service) => service::service,
        Notes::keys(r#"{"installed","running","file"}"#).example("allod service status");
    Demo(commands::DemoArgs) => started_apart, Notes::keys(r#"customer {"home","name","words":[6]}"#);
    Doctor(commands::DoctorArgs) => commands::doctor, Notes::json::<DoctorJson>();
}

async fn started_apart<A>(_: &Session, _: A) -> Done {
    unreachable!("`program::start` runs these verbs itself, since they need threads of their own")
}
