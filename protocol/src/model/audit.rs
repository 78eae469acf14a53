//! The types of a company's audit log: who acted, and what they did with a customer's data.

use serde::{Deserialize, Serialize};
use strum::{EnumString, IntoStaticStr};

use crate::model::{
    id::{RelationshipId, id},
    purpose::Purpose,
    time::Timestamp,
};

id!(
    /// One login of an employee. A name that is added again gets another.
    LoginId,
    "e-"
);

/// How somebody reached the node.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, EnumString, IntoStaticStr,
)]
#[strum(serialize_all = "snake_case")]
pub enum ActorKind {
    /// By the control socket or the page on the node's own computer, which have no logins.
    #[default]
    Computer,
    /// By an employee's login.
    Login,
    /// By an API key, through the gateway.
    Key,
}

impl ActorKind {
    /// The word on the command line and in JSON.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

/// The kind of action that an audit line records.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, EnumString, IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
pub enum AuditAction {
    /// An employee opened the customer's screen, which shows the company's own records.
    Opened,
    /// Lent values or the customer's messages were read, or a use of values was reported.
    Read,
    /// Lent values were downloaded to a file.
    Downloaded,
    /// A rights request was answered, or a system gave its part of the answer.
    Answered,
    /// An export or a backup was made. It concerns no single customer.
    Exported,
    /// Lent values were passed to a recipient that their grant names.
    Passed,
    /// A message was sent to the customer.
    Wrote,
    /// The customer's number was set or removed, which decides whose the company's records are.
    Numbered,
    /// Lent values were searched. It concerns no single customer.
    Searched,
    /// The result of a check of the customer's age was recorded.
    Checked,
    /// An employee saw the company's own records, in a list, a search or on their own screen.
    Viewed,
    /// An employee gave the customer an invoice or another record.
    Gave,
    /// An employee changed the name by which the company knows the customer.
    Renamed,
    /// An employee asked the customer for details.
    Asked,
    /// An employee made, accepted or answered an invitation.
    Connected,
    /// An employee ended the relationship.
    Disconnected,
    /// An employee changed anything else. The line names the operation.
    Changed,
    /// An employee tried an operation or a screen that their role does not allow. The line names
    /// it.
    Refused,
}

impl AuditAction {
    /// Whether the action only means that a screen was shown. Such an action is recorded only for
    /// employees, and once an hour, since an open screen refreshes by itself.
    #[must_use]
    pub(crate) fn is_screen_view(self) -> bool {
        matches!(self, Self::Opened | Self::Viewed)
    }

    /// The word on the command line and in JSON.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

/// Who gives a command. The default is the node's own computer.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Actor {
    /// How the actor reached the node.
    pub kind: ActorKind,
    /// The id of the login or API key. It is all zeros for the node's own computer.
    pub id: [u8; 16],
    /// The name of the login or API key.
    pub name: String,
    /// The name of the operation that a login has called, such as `mute_peer`.
    #[serde(skip)]
    pub operation: Option<&'static str>,
}

impl Actor {
    /// An employee. The engine looks the name up, and refuses the command if the login is gone.
    #[must_use]
    pub fn login(id: LoginId) -> Self {
        Self {
            kind: ActorKind::Login,
            id: id.into(),
            ..Self::default()
        }
    }

    /// The id of its login, if it is an employee.
    #[must_use]
    pub fn login_id(&self) -> Option<LoginId> {
        (self.kind == ActorKind::Login).then(|| self.id.into())
    }

    /// The name under which the audit log lists this actor: that of the login or API key, or
    /// `computer`.
    #[must_use]
    pub fn listed_name(&self) -> &str {
        if self.kind == ActorKind::Computer {
            self.kind.as_str()
        } else {
            &self.name
        }
    }
}

/// One line of the audit log: actions of one kind, by one actor and about one customer. It holds no
/// field's value.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AuditLine {
    /// What was done.
    pub deed: AuditAction,
    /// When it was first done.
    pub from: Timestamp,
    /// When it was last done.
    pub to: Timestamp,
    /// How often it was done.
    pub count: u64,
    /// It is absent if none was named, or if the line stands for several.
    pub purpose: Option<Purpose>,
    /// The first of the paths that were read, of the records that were given, or of the operations
    /// that were called. A handover also names its recipient here, so that stored lines keep their
    /// form.
    pub paths: Vec<String>,
}

impl AuditLine {
    /// What a recipient's name begins with in [`Self::paths`]. No path has a space in its kind.
    const RECIPIENT_PREFIX: &str = "to ";

    /// The item of [`Self::paths`] that names this recipient.
    pub(crate) fn name_recipient(name: &str) -> String {
        format!("{}{name}", Self::RECIPIENT_PREFIX)
    }

    /// Those to whom values were handed over. Only old lines that were merged have several.
    pub fn recipients(&self) -> impl Iterator<Item = &str> {
        self.paths
            .iter()
            .filter_map(|path| path.strip_prefix(Self::RECIPIENT_PREFIX))
    }

    /// The items of [`Self::paths`] that name no recipient.
    pub fn subjects(&self) -> impl Iterator<Item = &String> {
        self.paths
            .iter()
            .filter(|path| !path.starts_with(Self::RECIPIENT_PREFIX))
    }
}

/// A line as it is listed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AuditLineView {
    /// Its position in the listing, with the newest first.
    pub cursor: String,
    /// Who acted.
    pub actor: Actor,
    /// The customer's id and name.
    pub customer: Option<(RelationshipId, String)>,
    /// What a company shows in place of the petname, for a customer who came without a name.
    pub shown_number: Option<String>,
    /// What they did.
    pub line: AuditLine,
}

/// The changes to the audit log that one step has collected.
#[derive(Debug, Default)]
pub(crate) struct PendingAudit {
    /// It is set only while a company's node runs a command.
    pub actor: Option<Actor>,
    pub lines: Vec<(RelationshipId, AuditLine)>,
    /// The customers whose earlier lines are to be erased.
    pub erased: Vec<RelationshipId>,
}
