//! The context that every screen receives.

use std::{sync::Arc, time::Duration};

use allod_api::Url;
use allod_client::Client;
use allod_protocol::sharing::staff::Role;
use axum::{
    extract::FromRequestParts,
    http::{HeaderMap, Method, Uri, request::Parts},
    response::{IntoResponse, Redirect, Response},
};
use maud::Markup;

use super::{
    Page,
    document::come_in_first,
    employee::Employee,
    form_data::FormData,
    host::{PhoneHost, Visit},
    locked,
    parts::*,
    shards::{OnShard, on_shard},
};

/// The page asks for the passphrase after this long without a click.
pub const IDLE_MAX: Duration = Duration::from_secs(30 * 60);
/// The header that the script sets when it refreshes without a click.
pub const BY_ITSELF: &str = "x-by-itself";

/// Request context of a signed-in user, which every screen receives.
pub struct PageContext {
    pub page: Page,
    pub token: String,
    /// The status message that the previous action left.
    pub said: Option<Markup>,
    headers: HeaderMap,
    /// The address of this screen. For a submitted form, it is that of Today.
    pub here: Uri,
    pub query: FormData,
    /// The shard that the address names.
    pub shard: Option<u8>,
    /// This screen's own client. It keeps to that shard, and knows which shards were missing.
    pub client: Client,
    /// Who has signed in. There is nobody on the page of the computer itself.
    pub employee: Option<Arc<Employee>>,
}

impl PageContext {
    fn find(page: &Page, parts: &Parts) -> Option<(Self, bool)> {
        let headers = &parts.headers;
        let employee = parts.extensions.get::<Arc<Employee>>().cloned();
        let is_refresh = headers.contains_key(BY_ITSELF);
        let Visit {
            token,
            said,
            is_asleep,
        } = match &employee {
            Some(one) => Visit {
                token: one.token.clone(),
                said: locked(&one.said).take_if(|_| !is_refresh),
                is_asleep: false,
            },
            None => page.host().visit(headers, is_refresh)?,
        };

        let here = if parts.method == Method::GET {
            parts.uri.clone()
        } else {
            Uri::default()
        };
        let query = FormData::of_query(&parts.uri);
        let shard = parts.extensions.get().map(|OnShard(shard)| *shard);
        let client = page.client().with_fresh_scope();
        let client = client.with_login(employee.as_ref().map(|one| one.login.clone()));
        shard
            .into_iter()
            .for_each(|shard| client.pin_to_shard(shard));
        let page = page.clone();
        let headers = headers.clone();

        Some((
            Self {
                page,
                query,
                token,
                said,
                headers,
                here,
                shard,
                client,
                employee,
            },
            is_asleep,
        ))
    }

    /// Whether this is a company's page.
    pub fn is_company(&self) -> bool {
        locale().for_company
    }

    /// Whether this is anybody but an employee who only looks.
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

    pub fn is_phone(&self) -> bool {
        self.page.host().phone().is_some()
    }

    /// The phone's app, for the screens that only it routes.
    pub fn phone(&self) -> &dyn PhoneHost {
        self.page
            .host()
            .phone()
            .expect("only a phone's app routes these screens")
    }

    /// Whether locking would protect anything. A shard has no vault of its own, and a phone may
    /// have no passphrase.
    pub fn can_lock(&self) -> bool {
        !self.page.host().is_of_shard() && (!self.is_phone() || self.page.host().is_protected())
    }

    /// Whether the script asks, to refresh a screen that is open. Such a request must not count as
    /// a use.
    pub fn is_refresh(&self) -> bool {
        self.headers.contains_key(BY_ITSELF)
    }

    /// Returns the path of the screen that asks for the passphrase and then comes back here.
    pub fn opening(&self) -> String {
        Url::new("/open")
            .with_param("then", &on_shard(self.shard, &self.here.to_string()))
            .as_str()
            .to_owned()
    }

    /// Returns `None` if the work takes longer than a person should wait.
    pub async fn within<T>(&self, deadline: Duration, work: impl Future<Output = T>) -> Option<T> {
        self.client.environment().timeout(deadline, work).await
    }

    /// Stores a status message for the next screen.
    pub fn say_next(&self, said: impl Phrase) {
        match &self.employee {
            Some(employee) => *locked(&employee.said) = Some(said.markup()),
            None => self.page.host().say_next(&self.headers, said.markup()),
        }
    }

    /// Unlocks the session after the passphrase was accepted.
    pub fn wake(&self) {
        self.page.host().wake(&self.headers);
    }
}

impl FromRequestParts<Page> for PageContext {
    type Rejection = Response;

    async fn from_request_parts(parts: &mut Parts, page: &Page) -> Result<Self, Response> {
        match Self::find(page, parts) {
            None => Err(come_in_first()),
            Some((context, true)) => Err(Redirect::to(&context.opening()).into_response()),
            Some((context, false)) => context.settled(&parts.uri).await,
        }
    }
}

/// Request context of a session that may need the passphrase. Only the screen that asks for it uses
/// this.
pub struct Sleeper(pub PageContext);

impl FromRequestParts<Page> for Sleeper {
    type Rejection = Response;

    async fn from_request_parts(parts: &mut Parts, page: &Page) -> Result<Self, Response> {
        PageContext::find(page, parts)
            .map(|(context, _)| Self(context))
            .ok_or_else(come_in_first)
    }
}
