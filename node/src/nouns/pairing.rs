//! Invitations, and the pairing of two nodes.

pub mod routes;
pub mod verbs;

super::verbs! {
    Invite(verbs::InviteArgs) => verbs::invite,
    Accept(verbs::AcceptArgs) => verbs::accept,
    Invitations(verbs::InvitationsArgs) => verbs::invitations,
}
