//! Invitations, and the pairing of two nodes.

pub mod page;
pub mod routes;
pub mod verbs;

use self::routes::InvitationJson;
use crate::cli::notes::Notes;

super::verbs! {
    Invite(verbs::InviteArgs) => verbs::invite,
        Notes::keys(r#"{"invitation","expires"}, {"peer","words":[6],"emoji":[7],"confirmed"}"#);
    Accept(verbs::AcceptArgs) => verbs::accept,
        Notes::keys(r#"{"peer","words":[6],"emoji":[7],"confirmed"}; --moved: {"peer","addresses"}"#);
    Invitations(verbs::InvitationsArgs) => verbs::invitations, Notes::items::<InvitationJson>();
}
