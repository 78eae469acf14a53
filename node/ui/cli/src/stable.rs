//! The commands that later versions keep, with their options, their exit codes and their JSON.
//!
//! Any other command is unstable. `docs/reference/compatibility.md` makes the promise.

use allod_api::{
    AddCode, AnswerAsk, CancelInvitations, DeclineAsk, ForgetPeer, GiveBack, Lend, ListAsks,
    ListCodes, ListGrants, ListInvitations, ListPeers, ListRecords, ListUses, Lock, Operation,
    ReadFields, ReadHistory, RemoveCode, RemovePath, RenamePeer, RevokeGrant, Route,
    ScheduleBackups, SendAsk, SetFields, ShowAsk, ShowBackups, ShowGrant, ShowPeer, ShowStatus,
    Stop, StopBackups, SyncPeers, Unlock, Watch, WithdrawAsk,
};

/// The stable commands whose `--json` is the answer of a stable operation, with that operation.
pub const PRINTING_AN_ANSWER: [(&str, Route); 35] = [
    ("status", ShowStatus::ROUTE),
    ("stop", Stop::ROUTE),
    ("lock", Lock::ROUTE),
    ("unlock", Unlock::ROUTE),
    ("peer invitation list", ListInvitations::ROUTE),
    ("peer invitation cancel", CancelInvitations::ROUTE),
    ("code add", AddCode::ROUTE),
    ("code list", ListCodes::ROUTE),
    ("code remove", RemoveCode::ROUTE),
    ("peer list", ListPeers::ROUTE),
    ("peer show", ShowPeer::ROUTE),
    ("peer rename", RenamePeer::ROUTE),
    ("peer sync", SyncPeers::ROUTE),
    ("peer forget", ForgetPeer::ROUTE),
    ("set", SetFields::ROUTE),
    ("get", ReadFields::ROUTE),
    ("data list", ListRecords::ROUTE),
    ("data history", ReadHistory::ROUTE),
    ("data remove", RemovePath::ROUTE),
    ("ask", SendAsk::ROUTE),
    ("request list", ListAsks::ROUTE),
    ("request show", ShowAsk::ROUTE),
    ("request answer", AnswerAsk::ROUTE),
    ("request decline", DeclineAsk::ROUTE),
    ("request withdraw", WithdrawAsk::ROUTE),
    ("lend", Lend::ROUTE),
    ("loans", ListGrants::ROUTE),
    ("loans list", ListGrants::ROUTE),
    ("loans show", ShowGrant::ROUTE),
    ("loans used", ListUses::ROUTE),
    ("loans give-back", GiveBack::ROUTE),
    ("take-back", RevokeGrant::ROUTE),
    ("backup list", ShowBackups::ROUTE),
    ("backup schedule", ScheduleBackups::ROUTE),
    ("backup stop", StopBackups::ROUTE),
];

/// The stable command that prints the events of a stable operation, one on each line.
pub const PRINTING_EVENTS: (&str, Route) = ("log watch", Watch::ROUTE);

/// The stable commands that no single operation answers, because they run without a node, write a
/// file or lead through a pairing. Their JSON has the keys that their help names.
pub const PRINTING_OWN_KEYS: [&str; 8] = [
    "init",
    "start",
    "run",
    "pair",
    "peer invite",
    "peer accept",
    "backup create",
    "backup restore",
];

/// The names of all stable commands, such as `peer list`.
pub fn names() -> impl Iterator<Item = &'static str> {
    let with_operation = PRINTING_AN_ANSWER.into_iter().chain([PRINTING_EVENTS]);
    with_operation
        .map(|(name, _)| name)
        .chain(PRINTING_OWN_KEYS)
}

/// Whether the command with these words is stable.
#[must_use]
pub fn is_stable(words: &[&str]) -> bool {
    let command = words.join(" ");
    names().any(|name| name == command)
}
