//! Domain proofs, which a company publishes and a person's node checks.

pub mod check;
pub mod commands;
pub mod page;
pub mod routes;

use allod_api::OwnDomainJson;

use crate::cli::notes::Notes;

super::commands! {
    Domain(commands::DomainArgs) => commands::domain,
        Notes::json::<OwnDomainJson>().example("allod domain prove shop.example");
}
