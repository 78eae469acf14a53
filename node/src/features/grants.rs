//! Grants: lending, taking back, and who has or used what.

pub mod access;
pub mod commands;
pub mod gift_page;
pub mod give_back;
pub mod page;
pub mod revoke;
pub mod routes;

use allod_api::{GaveBackJson, GrantJson, GrantedJson, RevokedJson, UsedJson};

use crate::cli::notes::Notes;

super::commands! {
    Grant(commands::GrantArgs) => commands::grant,
        Notes::json::<GrantedJson>()
            .example("allod grant 'Corner Shop' contact/me/phone --purpose delivery")
            .reminding();
    Grants(commands::GrantsArgs) => commands::grants, Notes::items::<GrantJson>().example("allod grants").reminding();
    Used(commands::UsedArgs) => commands::used, Notes::items::<UsedJson>().reminding();
    Revoke(revoke::RevokeArgs) => revoke::revoke,
        Notes::json::<RevokedJson>().example("allod revoke 'Corner Shop' contact/me/phone").reminding();
    GiveBack(give_back::GiveBackArgs) => give_back::give_back,
        Notes::json::<GaveBackJson>().example("allod give-back g-27znhewh");
    Access(access::AccessArgs) => access::access,
        Notes::items::<GrantJson>().example("allod access contact/me/phone").reminding();
}
