//! The frame around each screen, error screens, and small pieces of shared markup.

use allod_api::{ErrorBody, ErrorId, RELOCATION_UNDER_WAY};
use allod_client::ClientError;
use allod_messages::{
    Facts,
    failure::{error_json, http_status},
    locale::bdi,
};
use allod_protocol::{model::refusal::Code, peer::petname};
use allod_runtime::failure::Failure;
use axum::{
    http::{StatusCode, header::REFRESH},
    response::{IntoResponse, Redirect, Response},
};
use maud::{Html, html};

use super::{
    context::{IDLE_MAX, PageContext},
    document::{LOGO, html_document},
    employee::SIGN_OUT_PATH,
    navigation::{RELOCATION_PATH, company_path},
    page_error::{PageError, PageResult},
    parts::*,
    warning_span,
};

/// The places of the main navigation.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Tab {
    /// On a company's page, this is the counter.
    Today,
    /// On a company's page, this stands for Customers or Requests.
    Companies,
    /// On a company's page, this stands for Customers.
    Data,
    Customers,
    /// On a person's page, this stands for Companies.
    Messages,
    Requests,
    /// The place of a module: its path, the id of its name, and its icon.
    Added(&'static str, &'static str, Icon),
    Help,
    Settings,
    /// The results of the search, which are under none of the places.
    Search,
}

impl Tab {
    /// Its path, the id of its name, and its icon.
    const fn link(self) -> (&'static str, &'static str, Icon) {
        match self {
            Self::Today => ("/", "page-place-today", Icon::Home),
            Self::Companies => ("/companies", "page-place-companies", Icon::Shop),
            Self::Data => ("/data", "page-place-data", Icon::Person),
            Self::Customers => ("/customers", "page-place-customers", Icon::Person),
            Self::Messages => ("/messages", "threads-place", Icon::Message),
            Self::Requests => ("/requests", "label-requests", Icon::Clock),
            Self::Added(path, name, icon) => (path, name, icon),
            Self::Help => ("/help", "page-help", Icon::Question),
            Self::Search => ("/search", "page-search", Icon::Search),
            Self::Settings => ("/settings", "page-place-settings", Icon::Settings),
        }
    }
}

/// Renders the "not found" screen.
pub async fn not_found_screen(context: PageContext) -> Response {
    context
        .screen(Tab::Today, "page-nothing-there")
        .status(StatusCode::NOT_FOUND)
        .response(html! {
            (headline("page-nothing-there"))
            (action_row_to("/", "page-back-today"))
        })
}

/// A screen with its tab and title, which still needs its content.
#[must_use]
pub struct Screen<'c> {
    context: &'c PageContext,
    /// `None` for a sheet, which has no navigation.
    tab: Option<Tab>,
    title: String,
    status: StatusCode,
}

impl Screen<'_> {
    /// Sets the HTTP status, which is 200 otherwise.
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
    pub fn show(self, content: Html) -> PageResult {
        Ok(self.response(content))
    }

    /// Renders the screen: the navigation, the status message, and `content`.
    pub fn response(self, content: Html) -> Response {
        let context = self.context;
        // The script shows this message when the node no longer answers.
        let stopped_id = if locale().in_demo {
            "page-demo-ended"
        } else {
            "page-stopped"
        };

        let body = html! {
            @if let Some(tab) = self.tab { (self.rail(tab)) } @else { header.rail { (home_link()) } }
            main #page tabindex="-1" data-stopped=(say_text(stopped_id)) {
                @if let Some(message) = &context.flash { div.note #said role="status" { (message) } }
                (content)
            }
            script src="/page.js" {}
        };

        // This makes the browser leave the screen when the session times out, even with scripts
        // off. The counter's tablet goes back to the counter.
        let idle_path = match &context.employee {
            Some(employee) if employee.is_at_counter => "/".to_owned(),
            _ => context.unlock_path(),
        };
        let refresh = format!("{}; url={idle_path}", IDLE_MAX.as_secs() + 5);
        let class = if self.tab.is_some() { "frame" } else { "sheet" };
        let page = html_document(self.status, self.title, class, &body);
        ([(REFRESH, refresh)], page).into_response()
    }

    /// Renders the logo, the search, the places, and the button that signs out or locks.
    fn rail(&self, tab: Tab) -> Html {
        let context = self.context;
        let current_tab = self.current_tab(tab);
        let tab_item = |tab: Tab| {
            let (path, name, mut icon) = tab.link();
            if tab == Tab::Today && context.is_company() {
                icon = Icon::Scan;
            }
            html! { li { (nav_link(path, tab == current_tab, html! { (icon) span { (say(name)) } })) } }
        };
        let lock_item = |action: &str, text: Html| {
            html! { li { (context.post_form(action, html! { button { (Icon::Lock) span { (text) } } })) } }
        };

        html! {
            header.rail {
                (home_link())
                @if !context.is_phone() { (self.search()) }
                nav.places aria-label=(say_text("page-places")) {
                    ul { @for tab in self.places() { (tab_item(tab)) } }
                }
                ul.spare {
                    (tab_item(Tab::Help))
                    (tab_item(Tab::Settings))
                    @if let Some(employee) = &context.employee {
                        (lock_item(SIGN_OUT_PATH, say(msg!("page-sign-out", name = &employee.name))))
                    } @else if context.can_lock() {
                        (lock_item("/lock", say("page-lock")))
                    }
                }
            }
        }
    }

    /// The places of the main navigation.
    fn places(&self) -> Vec<Tab> {
        let context = self.context;
        let mut places = vec![Tab::Today];
        places.extend(
            context
                .page
                .modules()
                .flat_map(|module| module.tabs(context.is_company())),
        );
        if !context.lists_customers() {
            places.extend([Tab::Companies, Tab::Data]);
        }
        places
    }

    /// Renders the one search. A company's finds customers.
    fn search(&self) -> Html {
        let context = self.context;
        let (path, label) = if context.lists_customers() {
            ("/customers", say_text("page-search-customers"))
        } else {
            ("/search", say_text("page-search"))
        };
        let is_on_results = context.current_uri.path() == path;
        let words = if is_on_results {
            context.query.value("q")
        } else {
            ""
        };

        html! {
            form.search role="search" action=(path) {
                (Icon::Search)
                input type="search" name="q" value=(words) aria-label=(label) placeholder=(label);
            }
        }
    }

    /// The place to highlight. A screen that a person and a company share may stand under another
    /// place for each.
    fn current_tab(&self, tab: Tab) -> Tab {
        let is_company = self.context.lists_customers();
        let is_request = self.context.current_uri.path().starts_with("/requests");
        match tab {
            Tab::Companies if is_company && is_request => Tab::Requests,
            Tab::Companies | Tab::Data if is_company => Tab::Customers,
            Tab::Messages if !is_company => Tab::Companies,
            _ => tab,
        }
    }
}

fn home_link() -> Html {
    html! {
        a.brand href="/" aria-label=(say_text("page-home")) {
            (Html::from_already_escaped_const(LOGO)) span { "Allod" }
        }
    }
}

impl PageContext {
    /// Begins a screen with the main navigation.
    pub fn screen(&self, tab: Tab, title: impl Title) -> Screen<'_> {
        Screen {
            tab: Some(tab),
            ..self.sheet(title)
        }
    }

    /// Begins a sheet, which is a narrow screen for one decision. It has no navigation, so it must
    /// offer a way to say no or go back.
    pub fn sheet(&self, title: impl Title) -> Screen<'_> {
        Screen {
            context: self,
            tab: None,
            title: title.text(),
            status: StatusCode::OK,
        }
    }

    /// Returns a form's action, with the session's token that every change requires.
    #[must_use]
    pub fn form_action(&self, path: impl AsRef<str>) -> String {
        let path = path.as_ref();
        let separator = if path.contains('?') { '&' } else { '?' };
        format!("{path}{separator}token={}", self.token)
    }

    /// Redirects to a screen that begins with this status message.
    ///
    /// For a refresh, it only has the script reload. The person may have left that screen
    /// meanwhile, and the message would then appear on an unrelated one.
    pub fn redirect_with_message(&self, path: impl AsRef<str>, message: impl Phrase) -> Response {
        if self.is_refresh() {
            return StatusCode::RESET_CONTENT.into_response();
        }

        self.set_flash(message);
        redirect(path)
    }

    /// Redirects to the same screen under another address, and carries its status message along.
    pub fn redirect_keeping_message(&self, path: impl AsRef<str>) -> Response {
        if let Some(message) = &self.flash {
            self.set_flash(message.clone());
        }
        redirect(path)
    }

    /// Redirects to a screen that begins by saying what succeeded.
    pub fn redirect_with_success(&self, path: impl AsRef<str>, message: impl Phrase) -> Response {
        self.redirect_with_message(path, success_text(message))
    }

    /// The [`Self::error_screen`] of a failure that the page itself has met.
    pub fn failure_screen(&self, failure: &Failure) -> PageError {
        self.error_screen(&error_json(failure).into())
    }

    /// Renders an error screen that says what went wrong, what is safe, and what to do. If the node
    /// is locked, is moving or has no home yet, it redirects to the screen that resolves that.
    pub fn error_screen(&self, error: &ClientError) -> PageError {
        let (title, status) = match error {
            ClientError::Rejected(error) if error.code == Code::Locked => {
                return redirect(self.unlock_path()).into();
            }
            ClientError::Rejected(error)
                if error.id == RELOCATION_UNDER_WAY
                    && self.employee.is_none()
                    && self.current_uri.path() != RELOCATION_PATH =>
            {
                return redirect(RELOCATION_PATH).into();
            }
            ClientError::Rejected(error) => {
                let code = error.code.known().unwrap_or(Code::Failed);
                (rejection_title(&error.id, code), http_status(code))
            }
            ClientError::NotRunning if self.page.host().is_first_visit() => {
                return redirect("/first").into();
            }
            ClientError::NotRunning | ClientError::ConnectFailed(_) => {
                ("page-trouble-stopped", StatusCode::BAD_GATEWAY)
            }
            ClientError::TimedOut(_) | ClientError::Broken(_) => {
                ("page-trouble-silent", StatusCode::BAD_GATEWAY)
            }
        };

        let reason = match error {
            // The title is enough for something that is gone. The terminal's sentence would only
            // add ids.
            ClientError::Rejected(error) if error.code != Code::NotFound => {
                Some(self.error_text(error))
            }
            _ => None,
        };
        let content = html! {
            (headline(title))
            div role="alert" {
                (Notice::warning(html! {
                    @if let Some(reason) = reason { (bdi(&reason)) " " }
                    @if let Some(outcome) = outcome_message(error) { (say(outcome)) }
                }))
            }
            (action_row_to("/", "page-back-today"))
        };

        self.screen(Tab::Today, title)
            .status(status)
            .response(content)
            .into()
    }

    /// Returns the first of the terminal's two error lines, which says what happened.
    #[must_use]
    pub fn error_text(&self, error: &ErrorBody) -> String {
        let translated = locale().terminal_line(msg!(error.id, ..Facts::from_map(&error.facts)));
        translated.unwrap_or_else(|| error.message.clone())
    }

    /// The row by which a sheet says that taking back cancels the move, if Allod is moving.
    pub async fn cancelled_move_row(&self) -> Result<Option<Row>, PageError> {
        let status = self.load_brief_status().await?;
        let row = Row::new("relocation-cancels").badge(icon_badge(Tone::Ask, Icon::Warning));
        Ok(status.moving.then_some(row))
    }

    /// Returns why the node refused a form, to be shown beside it.
    ///
    /// # Errors
    /// The screen for any error that is not such a refusal.
    pub fn refusal_text(&self, error: &ClientError) -> Result<String, PageError> {
        match error {
            ClientError::Rejected(error) if is_refusal(error) => Ok(self.error_text(error)),
            error => Err(self.error_screen(error)),
        }
    }

    /// Redirects to a screen that begins by saying why the node refused.
    pub fn redirect_with_refusal(&self, path: impl AsRef<str>, error: &ClientError) -> PageError {
        match self.refusal_text(error) {
            Ok(reason) => self
                .redirect_with_message(path, warning_span(reason))
                .into(),
            Err(screen) => screen,
        }
    }
}

/// The id of the title for a request that the node rejected.
fn rejection_title(error_id: &str, code: Code) -> &'static str {
    match (error_id, code) {
        ("node-outcome-unknown", _) => "page-trouble-stopped",
        ("older-copy", _) => "page-trouble-refused",
        (_, Code::NotFound) => "page-trouble-gone",
        (_, Code::Unreachable) => "page-trouble-away",
        (_, Code::Damaged | Code::Forked) => "page-trouble-damaged",
        _ => "page-trouble-refused",
    }
}

/// The id of the sentence that says whether a failed request may have changed something.
fn outcome_message(error: &ClientError) -> Option<&'static str> {
    match error {
        ClientError::Rejected(error) if error.id == ErrorId::ImportCutShort => None,
        ClientError::Rejected(error) if may_have_changed(error) => Some("page-trouble-unsure"),
        ClientError::TimedOut(_) | ClientError::Broken(_) => Some("page-trouble-unsure"),
        _ => Some("page-trouble-safe"),
    }
}

/// Whether the node turned a request down and changed nothing, so that its form can be shown again.
pub fn is_refusal(error: &ErrorBody) -> bool {
    error.code != Code::Locked && !may_have_changed(error)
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
pub fn redirect(path: impl AsRef<str>) -> Response {
    Redirect::to(path.as_ref()).into_response()
}

/// A company's name as a link to its page.
pub fn company_page_link(peer: &str) -> Html {
    name_link(company_path(peer), peer)
}

/// A peer's name within a sentence. It is a link only on a person's page, since a customer's screen
/// is found by her id.
pub fn peer_mention(peer: &str) -> Html {
    if locale().for_company {
        bdi(&shown_name(peer))
    } else {
        company_page_link(peer)
    }
}

/// A petname as this page writes it where nothing else is known of the peer: "No. 4821" for a
/// company's `customer-4821`. No customer can give herself such a name.
pub fn shown_name(peer: &str) -> String {
    match petname::number_in(peer) {
        Some(number) if locale().for_company => {
            allod_messages::customers::short_number(&locale(), number)
        }
        _ => peer.to_owned(),
    }
}

/// Renders the message `id` with the list of these peers and their number.
pub fn say_about_peers(id: &str, peers: &[&str]) -> Html {
    let names = join_short_list(peers.iter().map(|peer| peer_mention(peer)));
    say(msg!(id, peers = names, count = peers.len()))
}

/// The link back to a company's page.
pub fn back_to_company(peer: &str) -> Html {
    back_link(company_path(peer), bdi(peer))
}
