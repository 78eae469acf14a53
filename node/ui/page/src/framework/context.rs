//! The context that every screen receives.

use std::{sync::Arc, time::Duration};

use allod_api::Url;
use allod_client::Client;
use allod_protocol::{back_office::staff::Role, model::target::IS_PHONE_BUILD};
use axum::{
    extract::FromRequestParts,
    http::{HeaderMap, Method, Uri, request::Parts},
    response::{IntoResponse, Redirect, Response},
};
use maud::Html;

use super::{
    Page, document::no_session_screen, employee::Employee, form_data::FormData, host::PhoneHost,
    locked, parts::*,
};

/// The page asks for the passphrase after this long without a click.
pub const IDLE_MAX: Duration = Duration::from_mins(30);
/// The header that the script sets when it refreshes without a click.
pub const AUTO_REFRESH_HEADER: &str = "x-by-itself";

/// Request context of a signed-in user, which every screen receives.
pub struct PageContext {
    pub page: Page,
    /// The session's token, which each form must carry.
    pub token: String,
    /// The status message that the previous action left.
    pub flash: Option<Html>,
    headers: HeaderMap,
    /// The address of this screen. For a submitted form, it is that of Today.
    pub current_uri: Uri,
    pub query: FormData,
    /// This screen's own client. It calls with the employee's login.
    pub client: Client,
    /// Who has signed in. There is nobody on the page of the computer itself.
    pub employee: Option<Arc<Employee>>,
}

/// Whether a session may see screens now.
enum Access {
    Granted,
    NeedsPassphrase,
}

impl PageContext {
    /// Builds the context of a request, or returns `None` if it has no session. Also returns
    /// whether the session needs the passphrase first.
    fn from_session(page: &Page, parts: &Parts) -> Option<(Self, Access)> {
        let employee = parts.extensions.get::<Arc<Employee>>().cloned();
        let is_refresh = parts.headers.contains_key(AUTO_REFRESH_HEADER);
        let visit = match &employee {
            Some(employee) => employee.record_visit(is_refresh),
            None => page.host().record_visit(&parts.headers, is_refresh)?,
        };
        let access = if visit.needs_passphrase {
            Access::NeedsPassphrase
        } else {
            Access::Granted
        };

        let login = employee.as_ref().map(|employee| employee.login.clone());
        let client = page.client().clone().with_login(login);

        let uri = if parts.method == Method::GET {
            parts.uri.clone()
        } else {
            Uri::default()
        };
        let context = Self {
            page: page.clone(),
            token: visit.token,
            flash: visit.flash,
            headers: parts.headers.clone(),
            current_uri: uri,
            query: FormData::from_query(&parts.uri),
            client,
            employee,
        };
        Some((context, access))
    }

    /// Whether this is a company's page.
    #[inline]
    pub fn is_company(&self) -> bool {
        !IS_PHONE_BUILD && locale().for_company
    }

    /// Whether the user may serve customers, which anybody may but an employee with the role
    /// `View`.
    pub fn may_serve(&self) -> bool {
        self.employee
            .as_ref()
            .is_none_or(|employee| employee.role != Role::View)
    }

    /// Whether settings may be changed. A form that also does something else asks this before it
    /// changes one.
    pub fn is_owner(&self) -> bool {
        self.employee
            .as_ref()
            .is_none_or(|employee| employee.role == Role::Owner)
    }

    #[inline]
    pub fn is_phone(&self) -> bool {
        IS_PHONE_BUILD || self.page.host().phone().is_some()
    }

    /// The phone's app, for the screens that only it routes.
    ///
    /// # Panics
    /// If the page is not a phone's.
    pub fn phone(&self) -> &dyn PhoneHost {
        self.page
            .host()
            .phone()
            .expect("only a phone's app routes these screens")
    }

    /// Whether locking would protect anything. A shard has no vault of its own, and a phone has no
    /// passphrase.
    pub fn can_lock(&self) -> bool {
        !self.page.host().is_shard() && !self.is_phone()
    }

    /// Whether the script sent this request to refresh an open screen. Such a request must not
    /// count as a use.
    pub fn is_refresh(&self) -> bool {
        self.headers.contains_key(AUTO_REFRESH_HEADER)
    }

    /// Returns the path of the screen that asks for the passphrase and then comes back here.
    pub fn unlock_path(&self) -> String {
        Url::new("/open")
            .with_param("then", &self.current_uri.to_string())
            .as_str()
            .to_owned()
    }

    /// Awaits `work`, or returns `None` if it takes longer than `timeout`.
    pub async fn with_timeout<T>(
        &self,
        timeout: Duration,
        work: impl Future<Output = T>,
    ) -> Option<T> {
        self.page.environment().timeout(timeout, work).await
    }

    /// Stores a status message for the next screen.
    pub fn set_flash(&self, message: impl Phrase) {
        match &self.employee {
            Some(employee) => *locked(&employee.flash) = Some(message.markup()),
            None => self.page.host().set_flash(&self.headers, message.markup()),
        }
    }

    /// Unlocks the session after the passphrase was accepted.
    pub fn unlock_session(&self) {
        self.page.host().unlock_session(&self.headers);
    }
}

impl FromRequestParts<Page> for PageContext {
    type Rejection = Response;

    async fn from_request_parts(parts: &mut Parts, page: &Page) -> Result<Self, Response> {
        let (context, access) = Self::from_session(page, parts).ok_or_else(no_session_screen)?;
        match access {
            Access::Granted => Ok(context),
            Access::NeedsPassphrase => Err(Redirect::to(&context.unlock_path()).into_response()),
        }
    }
}

/// Request context of a session that may need the passphrase. Only the screen that asks for it uses
/// this.
pub struct MaybeLockedContext(pub PageContext);

impl FromRequestParts<Page> for MaybeLockedContext {
    type Rejection = Response;

    async fn from_request_parts(parts: &mut Parts, page: &Page) -> Result<Self, Response> {
        let (context, _) = PageContext::from_session(page, parts).ok_or_else(no_session_screen)?;
        Ok(Self(context))
    }
}
