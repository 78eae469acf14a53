//! The register of companies that hold the person's data, with the evidence for each and the address for letters.

mod cache;
pub mod commands;
mod correct;
mod correction;
pub mod directory;
pub mod mail;
pub mod mailing_list;
pub mod page;
mod paid;
pub mod recipient;
pub mod register;
pub mod routes;
pub mod stored;
mod unknown;
mod unsubscribe;
pub mod who;

use allod_api::{CompanyJson, CorrectionJson, DirectoryJson, UnsubscribeJson};

use crate::cli::notes::Notes;

super::commands! {
    Companies(commands::CompaniesArgs) => commands::companies,
        Notes::items::<CompanyJson>()
            .or::<DirectoryJson>("find, update")
            .or::<CorrectionJson>("corrections, undo")
            .or::<UnsubscribeJson>("unsubscribe")
            .example("allod companies note 'Corner Shop' address");
}
