//! The screen on which a company sets up its web shop's checkout: it names the page, publishes the
//! files or the plugin, and checks them.

use allod_api::{CheckoutJson, ErrorId, RemoveCheckout, SetCheckout, ShowCheckout, SiteFileJson};
use allod_client::ClientError;
use allod_messages::letter_format::attachment;
use allod_page::{
    computer::{app_address, tabs::for_a_company},
    framework::{
        Choice, Field, FormData, NewsContext, NewsItem, PageContext, PageResult, Rank, Routes,
        Select, Tab, bdi, not_found_screen, parts::*, warning_span,
    },
};
use maud::{Html, ToHtml, html};

use crate::wordpress_plugin;

pub const HERE: &str = "/shop/checkout";
const PLUGIN_NAME: &str = "allod-checkout.zip";
pub const DAY_S: u64 = 86_400;
/// The lengths of a loan that the form offers, in days.
const OFFERED_DAYS: [u64; 5] = [7, 14, 30, 60, 90];
const USUAL_DAYS: u64 = 30;

pub fn routes() -> Routes {
    Routes::new()
        .get_post(HERE, show, save)
        .get("/shop/checkout/files/{name}", download)
        .post("/shop/checkout/check", check)
        .post("/shop/checkout/remove", remove)
}

/// The item on Today, if the website lacks the current files or the checkout has lost something
/// that it needs.
pub async fn upload_news(reader: &NewsContext) -> Option<NewsItem> {
    const BROKEN: [ErrorId; 3] = [
        ErrorId::CheckoutNeedsApp,
        ErrorId::CheckoutOtherSite,
        ErrorId::CheckoutOutdated,
    ];

    let item = |name, line| NewsItem::new(Rank::Overdue, name, HERE, line).without_done_button();
    match reader.call(ShowCheckout::new().unchecked(true)).await {
        Ok(checkout) if checkout.needs_upload => {
            Some(item("page-checkout-upload", "page-checkout-upload-why").icon(Icon::Upload))
        }
        Err(error) if BROKEN.iter().any(|id| has_id(&error, *id)) => {
            Some(item("page-checkout", "page-checkout-broken").icon(Icon::Warning))
        }
        _ => None,
    }
}

/// What the form holds.
struct Draft<'d> {
    page: &'d str,
    lasts_s: u64,
    has_invoices: bool,
}

impl<'d> Draft<'d> {
    fn from_form(sent: &'d FormData) -> Self {
        Self {
            page: sent.value("page"),
            lasts_s: sent.value("lasts").parse().unwrap_or(USUAL_DAYS * DAY_S),
            has_invoices: sent.has("invoices"),
        }
    }

    fn from_checkout(checkout: &'d CheckoutJson) -> Self {
        Self {
            page: &checkout.page,
            lasts_s: checkout.lasts_s,
            has_invoices: checkout.invoices,
        }
    }
}

async fn show(context: PageContext) -> PageResult {
    show_screen(&context, &FormData::default(), None).await
}

/// `refusal` says why the form in `sent` was refused.
async fn show_screen(
    context: &PageContext,
    sent: &FormData,
    refusal: Option<&ClientError>,
) -> PageResult {
    for_a_company(context, "/")?;
    let shown = context.try_call(ShowCheckout::new().unchecked(true)).await;
    let obstacle = shown
        .as_ref()
        .err()
        .filter(|error| !has_id(error, ErrorId::NoCheckout));

    let notice = match (refusal.or(obstacle), &shown) {
        (Some(error), _) => explain(context.refusal_text(error)?, error).to_html(),
        (None, Ok(checkout)) if checkout.needs_upload && context.flash.is_none() => {
            Notice::new(Icon::Upload, "page-checkout-upload-why").to_html()
        }
        (None, _) => Html::default(),
    };
    let draft = match &shown {
        Ok(checkout) if refusal.is_none() => Draft::from_checkout(checkout),
        _ => Draft::from_form(sent),
    };
    let is_page_wrong = refusal.is_some_and(|error| has_id(error, ErrorId::CheckoutBadPage));
    let form = |button| render_form(context, &draft, is_page_wrong, button);

    let screen = context.screen(Tab::Settings, "page-checkout");
    screen.bad_request_if(refusal.is_some()).show(html! {
        (back_link("/settings", "page-place-settings"))
        (heading("page-checkout", "page-checkout-lead"))
        div.stack data-still {
            (notice)
            @if let Ok(checkout) = &shown {
                (sides(render_steps(context, checkout), card(html! {
                    (render_facts(checkout))
                    (fold_open_if("page-checkout-change", refusal.is_some(), form(secondary_submit("page-save"))))
                    (render_removal(context))
                })))
            } @else {
                (card(html! {
                    (form(submit("page-go-on")))
                    @if obstacle.is_some() { (render_removal(context)) }
                }))
            }
        }
    })
}

fn has_id(error: &ClientError, id: ErrorId) -> bool {
    matches!(error, ClientError::Rejected(error) if error.id == id)
}

/// The notice for a refusal, with a link to the screen that mends it.
fn explain(reason: String, error: &ClientError) -> Notice {
    let notice = Notice::warning(bdi(&reason));
    if has_id(error, ErrorId::CheckoutNeedsApp) {
        notice.link(app_address::IN_SETTINGS, "app-page-set")
    } else if has_id(error, ErrorId::CheckoutNeedsRelay) {
        notice.link("/settings/relays", "page-checkout-add-relay")
    } else if has_id(error, ErrorId::CheckoutOtherSite) {
        notice.link("/shop/domain", "page-serve-site-other")
    } else {
        notice
    }
}

pub fn describe_duration(seconds: u64) -> Html {
    say(msg!("page-code-days", count = seconds.div_ceil(DAY_S)))
}

fn render_form(
    context: &PageContext,
    draft: &Draft<'_>,
    is_page_wrong: bool,
    button: Html,
) -> Html {
    let mut offered = Vec::from(OFFERED_DAYS.map(|days| days * DAY_S));
    if let Err(place) = offered.binary_search(&draft.lasts_s) {
        offered.insert(place, draft.lasts_s);
    }
    let durations = offered
        .into_iter()
        .map(|seconds| (seconds, describe_duration(seconds)));

    context.part_form(
        HERE,
        html! {
            (Field::text("page", "page-checkout-page-how", draft.page).render_invalid_if(is_page_wrong))
            (Select::new("lasts", "page-checkout-lasts").options(durations).selected(draft.lasts_s))
            (Choice::checkbox("invoices", "invoices", "yes")
                .checked(draft.has_invoices)
                .label("page-checkout-invoices-how"))
            (button)
        },
    )
}

fn render_facts(checkout: &CheckoutJson) -> Html {
    let carriers = if checkout.carriers.is_empty() {
        link_to("/shop/recipients", "page-checkout-add-carrier")
    } else {
        link_to("/shop/recipients", join_all_names(&checkout.carriers))
    };
    let invoices = if checkout.invoices {
        "page-checkout-invoices-named"
    } else {
        "page-checkout-invoices-unnamed"
    };

    // The card beside this one has the host as its title.
    let origin = format!("https://{}", checkout.site);
    let path = checkout.page.trim_start_matches(&origin);

    facts(html! {
        (fact("page-checkout-page", bdi(path)))
        (fact("page-checkout-lasts", describe_duration(checkout.lasts_s)))
        (fact("page-checkout-carriers", carriers))
        (fact("page-checkout-invoices", say(invoices)))
    })
}

fn render_removal(context: &PageContext) -> Html {
    context.folded_form(
        "page-checkout-remove",
        "/shop/checkout/remove",
        "page-checkout-remove",
        footnote("page-checkout-remove-what"),
    )
}

fn download_link(name: &str) -> Html {
    html! { a.button.quiet href={ (HERE) "/files/" (name) } download { (name) } }
}

/// Renders the steps that publish the files, and the plugin that takes the place of the first two.
fn render_steps(context: &PageContext, checkout: &CheckoutJson) -> Html {
    let (served, for_apache): (Vec<&SiteFileJson>, Vec<_>) =
        checkout.files.iter().partition(|file| file.url.is_some());

    let check = context.post_form(
        "/shop/checkout/check",
        main_button("page-serve-site-check-do"),
    );
    let mut checking = Row::new("page-checkout-check").badge(letter_badge("3"));
    if !checkout.needs_upload {
        checking = checking.tag(Tone::Good, "page-checkout-in-place");
    }
    let steps = [
        Row::new("page-checkout-put")
            .badge(letter_badge("1"))
            .below(html! { p.code { (bdi(&format!("https://{}/.well-known/", checkout.site))) } })
            .line("page-checkout-put-how")
            .action(html! { @for file in served { (download_link(&file.name)) } }),
        Row::new("page-checkout-tag")
            .badge(letter_badge("2"))
            .below(html! { p.code { (checkout.tag) } }),
        checking.action(check),
    ];
    let headers = html! {
        (footnote("page-checkout-headers-how"))
        @for file in for_apache { pre.code { (file.text) } }
    };

    html! {
        (Card::new(bdi(&checkout.site))
            .part(rows(steps))
            .part(fold("page-checkout-headers", headers)))
        (Card::new("page-checkout-wordpress").padded(html! {
            (footnote("page-checkout-wordpress-how"))
            div.actions { (download_link(PLUGIN_NAME)) }
        }))
    }
}

async fn save(context: PageContext, sent: FormData) -> PageResult {
    let draft = Draft::from_form(&sent);
    let request = SetCheckout::new(draft.page)
        .lasts_s(draft.lasts_s)
        .invoices(draft.has_invoices);

    match context.try_call(request).await {
        Ok(checkout) if checkout.needs_upload => {
            Ok(context.redirect_with_success(HERE, "page-checkout-saved-upload"))
        }
        Ok(_) => Ok(context.redirect_with_success(HERE, "page-checkout-saved")),
        Err(error) => show_screen(&context, &sent, Some(&error)).await,
    }
}

async fn download(context: PageContext, name: String) -> PageResult {
    let request = ShowCheckout::new().unchecked(true);
    let checkout = context.call_or_redirect(request, HERE).await?;

    if name == PLUGIN_NAME {
        let archive = wordpress_plugin::pack(&checkout.files);
        return Ok(attachment(PLUGIN_NAME, "application/zip", archive));
    }
    match checkout.files.into_iter().find(|file| file.name == name) {
        Some(file) => Ok(attachment(&name, "application/octet-stream", file.text)),
        None => Ok(not_found_screen(context).await),
    }
}

async fn check(context: PageContext) -> PageResult {
    let checkout = context.call_or_redirect(ShowCheckout::new(), HERE).await?;
    Ok(match checkout.first_problem() {
        Some((id, url)) => context.redirect_with_message(HERE, warning_span(msg!(id, url))),
        None => {
            context.redirect_with_success(HERE, msg!("checkout-published", site = &checkout.site))
        }
    })
}

async fn remove(context: PageContext) -> PageResult {
    context
        .call_or_redirect(RemoveCheckout::new(), HERE)
        .await?;
    Ok(context.redirect_with_success(HERE, "checkout-removed"))
}
