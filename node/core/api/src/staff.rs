//! A company's employees, the page on which they sign in, and the record of who looked.

use allod_protocol::{
    back_office::{
        api_keys::KeyId,
        staff::{Login, Role},
    },
    model::audit::{ActorKind, AuditAction, AuditLineView, LoginId},
};

use crate::{Items, Secret, Time, Word};

/// The header of a request that the page makes for an employee. It holds the id of the login.
pub const LOGIN_HEADER: &str = "allod-login";

operations! {
    /// The logins of the company's employees.
    GET "/v1/staff" ListStaff -> Items<LoginJson>;

    /// Adds a login, with a random password.
    POST "/v1/staff" AddLogin(
        name: String,
        /// `owner`, `serve` or `view`.
        #[schema(value_type = String)]
        role: Word<Role>,
    ) -> AddedLoginJson;

    /// Ends a login at once.
    POST "/v1/staff/{name}/remove" RemoveLogin[name] -> LoginJson;

    /// Checks a login by its password, or else by the secret of the company's proxy. It begins no
    /// session.
    POST "/v1/staff/check" CheckLogin(name: String) {
        #[schema(value_type = Option<String>)]
        password: Option<Secret>,
        #[schema(value_type = Option<String>)]
        proxy_secret: Option<Secret>,
    } -> LoginJson;

    /// Whether this node's page is open to employees, and where.
    GET "/v1/staff-page" ShowStaffPage -> StaffPageJson;

    /// Opens this node's page to employees. It replaces an earlier address, and signs everybody
    /// out.
    POST "/v1/staff-page" OpenStaffPage {
        /// `HOST:PORT`. The default is port 8443, at this computer's address in its network or on
        /// loopback.
        address: Option<String>,
        /// Whether it is served without TLS, on loopback, for a proxy.
        behind_proxy: bool,
        /// Whether a proxy may name a login. The answer then has a new secret for it.
        single_sign_on: bool,
    } -> StaffPageJson;

    /// Closes this node's page to employees.
    POST "/v1/staff-page/close" CloseStaffPage -> StaffPageJson;

    /// Who read, downloaded or answered what in the last year, newest first.
    GET "/v1/audit" ListAudit {
        /// A customer's name, number or id.
        customer: Option<String>,
        /// The name of a login or of a key, also of a removed one, or `computer`.
        by: Option<String>,
        limit: Option<usize>,
        after: Option<String>,
    } -> Items<AuditJson>;

    /// Records an act of a login that reaches no other operation, such as a screen that its role
    /// does not allow.
    POST "/v1/audit" AuditAttempt(
        /// What was done or tried, in at most 128 bytes.
        operation: String,
    ) {
        refused: bool,
    } -> crate::DoneJson;
}

json_structs! {
    /// An employee's login.
    #[derive(PartialEq)]
    pub struct LoginJson from login: Login {
        login: String = login.id.to_full_string(),
        name: String,
        /// `owner`, `serve` or `view`.
        role: Word<Role> as String,
        since: Time,
        /// Whether it waits for the review after a restore.
        off?: bool = false,
    }

    /// A new login.
    pub struct AddedLoginJson {
        name: String,
        /// It is shown this once. Only its hash is kept.
        password: String,
    }

    /// The page for employees.
    #[derive(Clone, Default)]
    pub struct StaffPageJson {
        /// Its address. It is absent while the page is closed to employees.
        url?: Option<String>,
        /// Whether it should be open, and its port can't be opened now.
        failing?: bool,
        single_sign_on?: bool,
        /// The certificate that a tablet has to trust. It is absent behind a proxy.
        certificate?: Option<StaffCertificateJson>,
        /// What the proxy sends in the header `allod-proxy-secret`. It is shown this once.
        proxy_secret?: Option<String>,
    }

    /// A certificate that vouches for the page's address alone.
    #[derive(Clone)]
    pub struct StaffCertificateJson {
        pem: String,
        /// Its SHA-256, in hexadecimal.
        fingerprint: String,
        until: Time,
    }

    /// Deeds of one sort, by one employee or key and about one customer.
    pub struct AuditJson {
        /// The cursor of the line.
        line: String,
        /// The name of the login or the key, or `computer`.
        by: String,
        /// `login`, `key` or `computer`, which is the node's own terminal and page.
        by_kind: Word<ActorKind> as String,
        /// The id of the login or the key.
        by_id?: Option<String>,
        /// `opened`, `read`, `downloaded`, `passed`, `wrote`, `numbered`, `searched`, `checked`,
        /// `answered` or `exported`. For a login also `viewed`, `gave`, `renamed`, `asked`,
        /// `connected`, `disconnected`, `changed` or `refused`.
        deed: Word<AuditAction> as String,
        /// The customer's id. An export has none.
        person?: Option<String>,
        name?: Option<String>,
        /// For a customer who came without a name: the number to show in place of `name`, such as
        /// `4821`, or `4821-2` if an earlier customer has it too.
        shown_number?: Option<String>,
        purpose?: Option<String>,
        /// Up to twelve of the paths that were read, the records that were given, or the operations
        /// that were called.
        paths: Vec<String>,
        /// With `passed`: those to whom the values were handed over.
        recipients?: Vec<String>,
        count: u64,
        from: Time,
        to: Time,
    }
}

impl From<AuditLineView> for AuditJson {
    fn from(view: AuditLineView) -> Self {
        let AuditLineView {
            cursor,
            actor,
            customer,
            shown_number,
            line,
        } = view;
        let (person, name) = customer
            .map(|(id, name)| (id.to_full_string(), name))
            .unzip();
        Self {
            line: cursor,
            by: actor.listed_name().to_owned(),
            by_kind: actor.kind.into(),
            by_id: match actor.kind {
                ActorKind::Computer => None,
                ActorKind::Login => Some(LoginId::from_bytes(actor.id).to_full_string()),
                ActorKind::Key => Some(KeyId::from_bytes(actor.id).to_full_string()),
            },
            deed: line.deed.into(),
            person,
            name,
            shown_number,
            paths: line.subjects().cloned().collect(),
            recipients: line.recipients().map(str::to_owned).collect(),
            purpose: line.purpose.map(|purpose| purpose.to_string()),
            count: line.count,
            from: Time(line.from),
            to: Time(line.to),
        }
    }
}
