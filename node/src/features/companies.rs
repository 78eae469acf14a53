//! The register of companies that hold the person's data, with the evidence for each and the address for letters.

mod cache;
pub mod commands;
mod correct;
mod correction;
pub mod directory;
pub mod mail;
pub mod page;
mod paid;
pub mod recipient;
pub mod register;
pub mod routes;
pub mod stored;
pub mod things;
mod unknown;
mod unsubscribe;
pub mod who;

use crate::cli::notes::Notes;

super::commands! {
    Companies(commands::CompaniesArgs) => commands::companies,
        Notes::items::<who::CompanyJson>()
            .or::<routes::DirectoryJson>("find, update")
            .or::<correction::CorrectionJson>("corrections, undo")
            .or::<unsubscribe::UnsubscribeJson>("unsubscribe")
            .example("allod companies note 'Corner Shop' address");
}
