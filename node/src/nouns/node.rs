//! The node itself: creating, running, locking and checking it.

pub mod routes;
pub mod verbs;

use crate::cli::{
    Session,
    arguments::{self, NoArgs},
    ending::Done,
    open, service,
};

super::verbs! {
    Init(verbs::InitArgs) => verbs::init,
    Open(arguments::Open) => open::open,
    Run(verbs::RunArgs) => started_apart,
    Status(NoArgs) => verbs::status,
    Stop(NoArgs) => verbs::stop,
    Lock(NoArgs) => verbs::lock,
    Unlock(verbs::UnlockArgs) => verbs::unlock,
    Service(arguments::Service) => service::service,
    Demo(verbs::DemoArgs) => started_apart,
    Doctor(verbs::DoctorArgs) => verbs::doctor,
}

async fn started_apart<A>(_: &Session, _: A) -> Done {
    unreachable!("`cli::start` runs these verbs itself, since they need threads of their own")
}
