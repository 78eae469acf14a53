//! Grants: lending, taking back, and who has or used what.

pub mod access;
pub mod revoke;
pub mod routes;
pub mod verbs;

super::verbs! {
    Grant(verbs::GrantArgs) => verbs::grant,
    Grants(verbs::GrantsArgs) => verbs::grants,
    Used(verbs::UsedArgs) => verbs::used,
    Revoke(revoke::RevokeArgs) => revoke::revoke,
    Access(access::AccessArgs) => access::access,
}
