//! The register of companies: who has something of the person, how that is known, and where a letter goes.

mod country;
pub mod directory;
pub mod mail;
mod merge;
pub mod page;
mod paid;
pub mod recipient;
mod register;
pub mod routes;
mod stored;
pub mod things;
pub mod verbs;
pub mod who;

use crate::cli::notes::Notes;

super::verbs! {
    Companies(verbs::CompaniesArgs) => verbs::companies,
        Notes::items::<who::CompanyJson>().or::<routes::DirectoryJson>("find, update").example("allod companies note 'Corner Shop' address");
}
