//! The register of companies that hold the person's data, with the evidence for each and the address for letters.

pub mod commands;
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
pub mod who;

use crate::cli::notes::Notes;

super::commands! {
    Companies(commands::CompaniesArgs) => commands::companies,
        Notes::items::<who::CompanyJson>()
            .or::<routes::DirectoryJson>("find, update")
            .example("allod companies note 'Corner Shop' address");
}
