//! Domains: a company proves its own, and a person's node checks those of its companies.

pub mod check;
pub mod page;
pub mod routes;
pub mod verbs;

use self::routes::OwnDomainJson;
use crate::cli::notes::Notes;

super::verbs! {
    Domain(verbs::DomainArgs) => verbs::domain, Notes::json::<OwnDomainJson>().example("allod domain prove shop.example");
}
