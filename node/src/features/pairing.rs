//! Invitations, and the pairing of two nodes.

pub mod commands;
pub mod page;
pub mod pictures;
pub mod routes;
mod through_markets;

use allod_api::InvitationJson;

use crate::cli::notes::Notes;

super::commands! {
    Invite(commands::InviteArgs) => commands::invite,
        Notes::keys(r#"{"invitation","expires"}, {"peer","words":[6],"emoji":[7],"confirmed"}"#);
    Accept(commands::AcceptArgs) => commands::accept,
        Notes::keys(r#"{"peer","words":[6],"emoji":[7],"confirmed"}; --moved: {"peer","addresses"}"#);
    Invitations(commands::InvitationsArgs) => commands::invitations, Notes::items::<InvitationJson>();
}
