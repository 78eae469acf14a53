//! The frame around each screen, error screens, and small pieces of shared markup.

use allod_api::ErrorBody;
use allod_client::ClientError;
use allod_messages::{Facts, locale::bdi};
use allod_protocol::model::refusal::Code;
use axum::{
    http::{
        StatusCode, Uri,
        header::{CONTENT_TYPE, REFRESH},
    },
    response::{IntoResponse, Redirect, Response},
};
use maud::{Markup, PreEscaped, html};

use super::{
    context::{IDLE_MAX, PageContext},
    document::{LOGO, document},
    employee::SIGN_OUT,
    parts::*,
    places::company_path,
    shards::{AWAY, leading_to},
    warning_span,
};

/// How many tabs fit at the bottom of a narrow screen. The stylesheet shows one more at the top.
const TABS_AT_THE_THUMB: usize = 6;

/// The tabs of the main navigation.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Tab {
    Today,
    Contracts,
    Bills,
    Data,
    /// On a company's page, this stands for Customers or Requests.
    Companies,
    Customers,
    Offers,
    Requests,
    Buy,
    Settings,
}

/// A tab with its path and the id of its name.
pub type TabLink = (Tab, &'static str, &'static str);

impl Tab {
    pub const TODAY: TabLink = (Self::Today, "/", "page-place-today");
    pub const DATA: TabLink = (Self::Data, "/data", "page-place-data");
    pub const COMPANIES: TabLink = (Self::Companies, "/companies", "page-place-companies");
    pub const SETTINGS: TabLink = (Self::Settings, "/settings", "page-place-settings");
}

/// The response that is sent instead of a screen that failed or was handed over.
pub struct PageError(Box<Response>);

impl IntoResponse for PageError {
    fn into_response(self) -> Response {
        *self.0
    }
}

impl From<Response> for PageError {
    fn from(response: Response) -> Self {
        Self(Box::new(response))
    }
}

/// The return type of a screen's function.
pub type PageResult = Result<Response, PageError>;

/// Renders the "not found" screen.
pub async fn nothing_there(context: PageContext) -> Response {
    context
        .screen(Tab::Today, "page-nothing-there")
        .status(StatusCode::NOT_FOUND)
        .response(html! {
            (headline("page-nothing-there"))
            (action_to("/", "page-back-today"))
        })
}

/// A screen with its tab and title, which still needs its content.
#[must_use]
pub struct Screen<'c> {
    context: &'c PageContext,
    tab: Tab,
    title: String,
    class: &'static str,
    status: StatusCode,
}

impl Screen<'_> {
    pub fn status(self, status: StatusCode) -> Self {
        Self { status, ..self }
    }

    /// Gives a form's screen the status 400 if it shows a mistake.
    pub fn bad_request_if(self, is_wrong: bool) -> Self {
        if is_wrong {
            self.status(StatusCode::BAD_REQUEST)
        } else {
            self
        }
    }

    /// Renders the screen as the result of its function.
    pub fn show(self, content: Markup) -> PageResult {
        Ok(self.response(content))
    }

    pub fn response(self, content: Markup) -> Response {
        let context = self.context;
        let current = match self.tab {
            tab if !context.is_company() => tab,
            Tab::Companies if context.here.path().starts_with("/requests") => Tab::Requests,
            Tab::Companies => Tab::Customers,
            tab => tab,
        };
        let stopped = if locale().in_demo {
            "page-demo-ended"
        } else {
            "page-stopped"
        };
        let tabs = context.page.features().tabs(context.is_company());

        let body = html! {
            header.rail {
                a.brand href="/" aria-label=(say_text("page-home")) { (PreEscaped(LOGO)) "Allod" }
                nav.places aria-label=(say_text("page-places")) {
                    ul {
                        @for &(tab, path, id) in tabs {
                            li { (nav_link(path, tab == current, say(id))) }
                        }
                    }
                }
                @if let Some(&(tab, path, id)) = tabs.get(TABS_AT_THE_THUMB) {
                    span.spare { (nav_link(path, tab == current, say(id))) }
                }
                @if let Some(employee) = &context.employee {
                    @let text = html! { span { (msg!("page-sign-out", name = &employee.name)) } };
                    (context.post_button("lock", "plain", SIGN_OUT, text))
                } @else if context.can_lock() {
                    (context.post_button("lock", "plain", "/lock", "page-lock"))
                }
            }
            main #page tabindex="-1" data-stopped=(say_text(stopped)) {
                @if let Some(said) = &context.said { div.said #said role="status" { (said) } }
                (context.missing_note())
                (leading_to(context.shard, &content))
            }
            script src="/page.js" {}
        };

        // This makes the browser leave the screen when the session times out, even with scripts
        // off.
        let closes = format!("{}; url={}", IDLE_MAX.as_secs() + 5, context.opening());
        (
            [(REFRESH, closes)],
            document(self.status, self.title, self.class, &body),
        )
            .into_response()
    }
}

impl PageContext {
    /// Begins a screen with the main navigation.
    pub fn screen(&self, tab: Tab, title: impl Title) -> Screen<'_> {
        Screen {
            context: self,
            tab,
            title: title.text(),
            class: "frame",
            status: StatusCode::OK,
        }
    }

    /// Begins a screen that asks one thing. On a phone, the navigation is hidden.
    pub fn question(&self, tab: Tab, title: impl Title) -> Screen<'_> {
        Screen {
            class: "frame asking",
            ..self.screen(tab, title)
        }
    }

    /// Returns a form's action, with the session's token that every change requires.
    #[must_use]
    pub fn to(&self, path: impl AsRef<str>) -> String {
        let path = path.as_ref();
        format!(
            "{path}{}token={}",
            if path.contains('?') { '&' } else { '?' },
            self.token
        )
    }

    /// Redirects to a screen that begins with this sentence.
    ///
    /// A refresh only has the script load its screen again. That screen may have been left
    /// meanwhile, and the sentence would then wait for one that it is not about.
    pub fn tell(&self, path: impl AsRef<str>, said: impl Phrase) -> Response {
        if self.is_refresh() {
            return StatusCode::RESET_CONTENT.into_response();
        }
        self.say_next(said);
        go(path)
    }

    /// Redirects to the same screen under another address, and takes along what this one would have
    /// begun with.
    pub fn forward(&self, path: impl AsRef<str>) -> Response {
        self.said
            .iter()
            .for_each(|said| self.say_next(said.clone()));
        go(path)
    }

    /// Redirects to a screen that begins by saying what succeeded.
    pub fn done(&self, path: impl AsRef<str>, said: impl Phrase) -> Response {
        self.tell(path, succeeded(said))
    }

    /// Renders an error screen that says what went wrong, what is safe, and what to do.
    pub fn trouble(&self, error: &ClientError) -> PageError {
        let (id, status, why) = match error {
            ClientError::Rejected(error) if error.code == Code::Locked => {
                return go(self.opening()).into();
            }
            ClientError::Rejected(error) if error.id == AWAY => return self.shard_away(error),
            ClientError::Rejected(error) => {
                let code = error.code.known().unwrap_or(Code::Failed);
                let id = match code {
                    _ if error.id == "node-outcome-unknown" => "page-trouble-stopped",
                    _ if error.id == "older-copy" => "page-trouble-refused",
                    Code::NotFound => "page-trouble-gone",
                    Code::Unreachable => "page-trouble-away",
                    Code::Damaged | Code::Forked => "page-trouble-damaged",
                    _ => "page-trouble-refused",
                };

                // The title is enough for something that is gone. The terminal's sentence would
                // only add ids.
                (
                    id,
                    allod_messages::failure::http_status(code),
                    (code != Code::NotFound).then(|| self.reason(error)),
                )
            }
            ClientError::NotRunning if self.page.host().is_first_visit() => {
                return go("/first").into();
            }
            ClientError::NotRunning | ClientError::ConnectFailed(_) => {
                ("page-trouble-stopped", StatusCode::BAD_GATEWAY, None)
            }
            ClientError::TimedOut(_) | ClientError::Broken(_) => {
                ("page-trouble-silent", StatusCode::BAD_GATEWAY, None)
            }
        };

        let outcome = match error {
            ClientError::Rejected(error) if error.id == "node-import-cut-short" => None,
            ClientError::Rejected(error) if may_have_changed(error) => Some("page-trouble-unsure"),
            ClientError::TimedOut(_) | ClientError::Broken(_) => Some("page-trouble-unsure"),
            _ => Some("page-trouble-safe"),
        };
        let content = html! {
            (headline(id))
            div.note.bad role="alert" {
                @if let Some(why) = why { (bold_line(bdi(&why))) }
                @if let Some(outcome) = outcome { (paragraph(outcome)) }
            }
            (action_to("/", "page-back-today"))
        };

        self.screen(Tab::Today, id)
            .status(status)
            .response(content)
            .into()
    }

    /// Renders the screen of a customer whose shard does not answer. It looks again by itself.
    fn shard_away(&self, error: &ErrorBody) -> PageError {
        let shard = error.facts.get("shard").and_then(serde_json::Value::as_u64);
        let shards = Vec::from_iter(shard.and_then(|shard| u8::try_from(shard).ok()));
        let content = html! {
            (headline("page-shards-away"))
            div.note.bad role="alert" {
                p { (bold("page-shards-away-why")) " " (self.tell_operator(&shards)) }
                // The shard may have gone in the middle of a form.
                @if self.here == Uri::default() { (paragraph("page-shards-away-unsure")) }
            }
            (action_to("/customers", "customers-see"))
        };

        self.screen(Tab::Customers, "page-shards-away")
            .status(StatusCode::SERVICE_UNAVAILABLE)
            .response(content)
            .into()
    }

    /// Returns the first of the terminal's two error lines, which says what happened.
    #[must_use]
    pub fn reason(&self, error: &ErrorBody) -> String {
        let known = locale().terminal_line(msg!(error.id, ..Facts::from_map(&error.facts)));
        known.unwrap_or_else(|| error.message.clone())
    }

    /// Why the node refused a form, to be shown beside it. Any other error gets a screen of its
    /// own.
    pub fn refusal(&self, error: &ClientError) -> Result<String, PageError> {
        match error {
            ClientError::Rejected(error) if is_refusal(error) => Ok(self.reason(error)),
            error => Err(self.trouble(error)),
        }
    }

    /// Redirects to a screen that begins by saying why the node refused.
    pub fn refused(&self, path: impl AsRef<str>, error: &ClientError) -> PageError {
        self.refusal(error).map_or_else(
            |trouble| trouble,
            |why| self.tell(path, warning_span(why)).into(),
        )
    }
}

/// Whether the node turned a request down and changed nothing, so that its form can be shown again.
pub fn is_refusal(error: &ErrorBody) -> bool {
    error.code != Code::Locked && error.id != AWAY && !may_have_changed(error)
}

/// Whether the node failed in the middle of a request.
fn may_have_changed(error: &ErrorBody) -> bool {
    matches!(
        error.id.as_str(),
        "node-outcome-unknown"
            | "node-import-cut-short"
            | "node-engine-fault"
            | "node-stopping"
            | "damaged"
    )
}

/// Redirects to a screen.
pub fn go(path: impl AsRef<str>) -> Response {
    Redirect::to(path.as_ref()).into_response()
}

/// A row of a `dl.record` with a value that a company has or would get.
pub fn lent_row(label: &str, value: &str) -> Markup {
    html! { div { dt { (bdi(label)) } dd.value { mark { (value) } } } }
}

/// Renders a tally mark for each thing that a company has, up to eight.
pub fn tally(count: usize) -> Markup {
    html! { span.tally aria-hidden="true" { @for _ in 0..count.min(8) { i {} } } }
}

/// A company's name as a link to its page.
pub fn company(peer: &str) -> Markup {
    name_link(company_path(peer), peer)
}

/// A peer's name within a sentence. It is a link only for a person, since a name does not tell a
/// customer's shard.
pub fn mentioned(peer: &str) -> Markup {
    if locale().for_company {
        bdi(peer)
    } else {
        company(peer)
    }
}

/// A sentence that mentions several peers.
pub fn about_peers(id: &str, peers: &[&str]) -> Markup {
    say(msg!(
        id,
        peers = some_of(peers.iter().map(|peer| mentioned(peer))),
        count = peers.len()
    ))
}

/// The link back to a company's page.
pub fn back_to_company(peer: &str) -> Markup {
    back(company_path(peer), bdi(peer))
}

/// Serves the stylesheet, the script and the icon, which contain nothing personal.
pub async fn asset(uri: Uri) -> Response {
    let (kind, text) = match uri.path() {
        "/style.css" => ("text/css; charset=utf-8", include_str!("style.css")),
        "/page.js" => ("text/javascript; charset=utf-8", include_str!("page.js")),
        _ => ("image/svg+xml", include_str!("icon.svg")),
    };
    ([(CONTENT_TYPE, kind)], text).into_response()
}
