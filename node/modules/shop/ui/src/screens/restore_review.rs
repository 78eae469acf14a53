//! The screen of the review after a restore, and its news, which also asks for the secrets that no
//! backup holds.

use allod_api::{
    ApproveReview, CustomersBackJson, ErrorId, MissingSecret, MissingSecretJson, RemoveCode,
    RemoveKey, RemoveLogin, Request, ReviewJson, ShowDomain, ShowReview,
};
use allod_client::ClientError;
use allod_messages::Message;
use allod_page::framework::{
    FormData, NewsContext, NewsItem, PageContext, PageResult, Rank, Routes, Tab, bdi, parts::*,
};
use allod_protocol::{
    back_office::api_keys::KeyId,
    operations::review::{ALL, GIFTS, SYSTEMS},
};
use maud::{Html, ToHtml, html};

use crate::screens::checkout;

const HERE: &str = "/review";
const SITE: &str = "/shop/domain";

pub fn routes() -> Routes {
    Routes::new().get_post(HERE, show, approve)
}

pub async fn news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    let waiting = reader.call(ShowReview::new()).await?;
    let mut items = Vec::new();
    if !waiting.is_empty() {
        items.push(
            NewsItem::new(Rank::Overdue, "review-title", HERE, "review-held")
                .icon(Icon::Warning)
                .without_done_button(),
        );
    }
    for secret in &waiting.missing_secrets {
        let request = SecretRequest::new(secret);
        items.push(
            NewsItem::new(Rank::Overdue, request.title, request.path, request.line)
                .icon(Icon::Warning)
                .action(request.path, "secret-page-enter")
                .without_done_button(),
        );
    }

    // A checkout's files include the one that proves the site, so one item asks for both.
    let upload = if locale().for_company {
        checkout::upload_news(reader).await
    } else {
        None
    };
    let asks_for_upload = upload.is_some();
    items.extend(upload);

    let Some(customers) = waiting.customers.filter(|customers| customers.away > 0) else {
        if !asks_for_upload {
            items.extend(stopped_codes_news(reader).await);
        }
        return Ok(items);
    };

    let key = NewKey::of(reader).await?;
    if key == NewKey::Unpublished && !asks_for_upload {
        items.push(
            NewsItem::new(Rank::Overdue, "review-publish", SITE, "review-publish-why")
                .icon(Icon::Upload)
                .without_done_button(),
        );
    }

    // Some customers never come back, so the owner can hide this until the next restore.
    let count = NewsItem::new(
        Rank::Waits,
        "page-place-customers",
        HERE,
        count_of(&customers),
    )
    .icon(Icon::Person);
    items.push(count.cause(customers.restored.0.as_millis()));
    Ok(items)
}

/// Asks for the upload of our site's file, if customers can't use our codes without it.
async fn stopped_codes_news(reader: &NewsContext) -> Option<NewsItem> {
    if !locale().for_company {
        return None;
    }
    let own = reader.call(ShowDomain::new().unchecked(true)).await.ok()?;
    let why = msg!("domain-own-stops-codes", site = &own.domain);
    let item = NewsItem::new(Rank::Overdue, "review-publish", SITE, why);
    own.lacks_card_key
        .then(|| item.icon(Icon::Upload).without_done_button())
}

/// How the page asks for a missing secret.
struct SecretRequest {
    title: Html,
    line: &'static str,
    /// The screen that takes it, or says how to give it.
    path: &'static str,
}

impl SecretRequest {
    fn new(secret: &MissingSecretJson) -> Self {
        let name = bdi(&secret.name);
        let (title, line, path) = match secret.kind.known() {
            Some(MissingSecret::Mirror) => (say("review-page-mirror"), "secret-page-mirror", HERE),
            Some(MissingSecret::Proxy) => (name, "secret-page-proxy", "/settings/relays"),
            Some(MissingSecret::Mail) => (name, "secret-page-mail", "/mail"),
            Some(MissingSecret::Webhook) => (name, "secret-page-webhook", "/systems"),
            None => (name, "secret-needed", HERE),
        };
        Self { title, line, path }
    }

    /// Its row in the review. The mirror has no screen, so its row says what to type.
    fn to_row(secret: &MissingSecretJson) -> Row {
        let request = Self::new(secret);
        let row = Row::new(request.title.clone()).line(request.line);
        match secret.kind.known() {
            Some(MissingSecret::Mirror) => row.line("secret-page-mirror-how"),
            Some(_) => row.action(row_link(request.path, "secret-page-enter", request.title)),
            None => row,
        }
    }
}

/// Renders the card of the secrets to enter again, which is empty if there are none.
fn render_missing_secrets(secrets: &[MissingSecretJson]) -> Html {
    let secret_rows = rows(secrets.iter().map(SecretRequest::to_row));
    Card::new("secret-page-title").part(secret_rows).to_html()
}

/// Where the key stands that ends the customers' pause.
#[derive(Clone, Copy, PartialEq, Eq)]
enum NewKey {
    /// The company has no web site, or the restore is long past.
    Absent,
    Unpublished,
    Published,
}

impl NewKey {
    async fn of(reader: &NewsContext) -> Result<Self, ClientError> {
        let key = match reader.call(ShowDomain::new().unchecked(true)).await {
            Err(ClientError::Rejected(error)) if error.id == ErrorId::NoDomain => None,
            other => other?.restore,
        };
        Ok(match key {
            None => Self::Absent,
            Some(key) if key.is_published => Self::Published,
            Some(_) => Self::Unpublished,
        })
    }

    /// When the other customers will be back.
    fn outlook(self) -> &'static str {
        if self == Self::Published {
            "review-back-soon"
        } else {
            "review-back-later"
        }
    }
}

fn count_of(customers: &CustomersBackJson) -> Message {
    msg!(
        "review-page-back",
        back = customers.back,
        count = customers.back + customers.away
    )
}

/// Renders how many customers are back, and what brings back the others.
fn render_progress(customers: &CustomersBackJson, key: NewKey) -> Html {
    let mut card = Card::new("page-place-customers").padded(paragraph(bold(count_of(customers))));
    if customers.away > 0 {
        card = card.padded(html! {
            (footnote(key.outlook()))
            (footnote("review-phones"))
            (footnote("review-back-by-hand"))
            @if key == NewKey::Unpublished { (secondary_action_row_to(SITE, "review-publish")) }
        });
    }
    card.to_html()
}

async fn show(context: PageContext) -> PageResult {
    let waiting = context.call(ShowReview::new()).await?;
    let key = NewKey::of(&NewsContext::for_screen(&context))
        .await
        .map_err(|error| context.error_screen(&error))?;

    let main = if waiting.is_empty() && !waiting.missing_secrets.is_empty() {
        Html::default()
    } else if waiting.is_empty() {
        card(empty_state(
            Icon::Check,
            "review-done",
            button_to("/", "page-back-today"),
        ))
    } else {
        let approve_all = context.post_form(HERE, value_button("id", ALL, "review-page-all"));
        Card::new("review-held")
            .part(rows(waiting_rows(&context, &waiting)))
            .footer(html! { (footnote("review-page-all-how")) (approve_all) })
            .to_html()
    };
    let progress = html! { @if let Some(customers) = &waiting.customers { (render_progress(customers, key)) } };

    context.screen(Tab::Today, "review-title").show(html! {
        @if waiting.is_empty() {
            (headline("review-title"))
        } @else {
            (heading("review-title", "review-why"))
            (Notice::new(Icon::Warning, "review-erasures"))
        }
        @for relay in &waiting.relays_with_old_codes {
            (Notice::new(Icon::Warning, msg!("review-old-codes", relay = relay)))
        }
        (sides(html! { (render_missing_secrets(&waiting.missing_secrets)) (main) }, progress))
    })
}

/// A row for each thing that is on hold, with what to check before it is approved.
fn waiting_rows(context: &PageContext, waiting: &ReviewJson) -> Vec<Row> {
    let held = |title: Html, advice: Message, id: &str, removal: Option<(&str, &str)>| {
        let action = if id == SYSTEMS {
            "review-page-complete"
        } else {
            "review-page-turn-on"
        };
        let approve = html! { (hidden_field("id", id)) (row_button(action, &title)) };

        let mut menu = Menu::new(title.clone());
        if let Some((name, value)) = removal {
            let remove = html! { (hidden_field(name, value)) (main_button("page-remove")) };
            menu = menu.item(context.post_form(HERE, remove));
        }
        Row::new(title)
            .line(advice)
            .action(context.post_form(HERE, approve))
            .menu(menu)
    };

    let mut rows = Vec::new();
    if let Some(systems) = &waiting.systems {
        let advice = msg!(
            "review-page-systems-how",
            count = systems.len(),
            systems = join_all_names(systems)
        );
        rows.push(held(say("review-page-systems"), advice, SYSTEMS, None));
    }
    for key in &waiting.keys {
        let title = say(msg!("audit-key", name = &key.name));
        let advice = msg!("review-page-key-how", scopes = key.scopes.join(", "));
        rows.push(held(title, advice, &key.key, Some(("remove", &key.key))));
    }
    for login in &waiting.logins {
        let advice = "review-page-login-how".into();
        rows.push(held(
            bdi(&login.name),
            advice,
            &login.login,
            Some(("login", &login.name)),
        ));
    }
    for code in &waiting.codes {
        let title = say(msg!(
            "review-page-code",
            made = locale().moment(code.made.0)
        ));
        let advice = "review-page-code-how".into();
        rows.push(held(
            title,
            advice,
            &code.code,
            Some(("remove", &code.code)),
        ));
    }
    if waiting.gifts {
        rows.push(held(
            say("review-page-gifts"),
            "review-page-gifts-how".into(),
            GIFTS,
            None,
        ));
    }
    rows
}

/// Fetches the notice that some counter codes are off since a restore, if any are.
pub async fn load_codes_notice(context: &PageContext) -> Html {
    let waiting = context
        .try_call(ShowReview::new())
        .await
        .unwrap_or_default();
    html! {
        @if !waiting.codes.is_empty() { (Notice::warning("review-page-codes-off").link(HERE, "review-title")) }
    }
}

async fn approve(context: PageContext, sent: FormData) -> PageResult {
    let (request, done) = match sent.non_empty("remove") {
        Some(key) if key.starts_with(KeyId::PREFIX) => {
            (RemoveKey::new(key).to_call().untyped(), "page-removed")
        }
        Some(code) => (RemoveCode::new(code).to_call().untyped(), "page-removed"),
        None if sent.has("login") => (
            RemoveLogin::new(sent.value("login")).to_call().untyped(),
            "page-removed",
        ),
        None => (
            ApproveReview::new(sent.value("id")).to_call().untyped(),
            "review-page-approved",
        ),
    };
    context.call_or_redirect(request, HERE).await?;
    Ok(context.redirect_with_success(HERE, done))
}
