//! The screen "Test my sign", as the end of a company's setup and beside its codes.
//!
//! The test calls other hosts, so only a button or the setup's last answer starts it.

use allod_api::{CheckJson, TestSign};
use allod_messages::Facts;
use allod_page::{
    computer::{app_address, tabs::for_a_company},
    framework::{PageContext, PageResult, Routes, Tab, bdi, document::bare_screen, parts::*},
};
use axum::http::StatusCode;
use maud::{Html, html};

pub const HERE: &str = "/code/test";

pub fn routes() -> Routes {
    Routes::new()
        .get_post(HERE, show_untested, show_tested)
        .get(app_address::AFTER_SETUP, show_in_setup)
}

/// The button that starts the test.
pub fn render_button(context: &PageContext) -> Html {
    context.post_form(HERE, html! { button.second { (say("sign-test")) } })
}

async fn show_untested(context: PageContext) -> PageResult {
    for_a_company(&context, "/")?;
    show(&context, &Html::default())
}

async fn show_tested(context: PageContext) -> PageResult {
    for_a_company(&context, "/")?;
    let checks = context.call(TestSign::new()).await?.checks;
    let results = html! {
        (render_checks(&checks))
        @if checks.iter().all(|check| check.ok) { (footnote("sign-scan-it")) }
    };
    show(&context, &results)
}

fn show(context: &PageContext, results: &Html) -> PageResult {
    context.screen(Tab::Customers, "sign-test").show(html! {
        (back_link("/code", "page-place-code"))
        (heading("sign-test", "sign-test-lead"))
        div.stack data-still { (results) div.actions { (render_button(context)) } }
    })
}

async fn show_in_setup(context: PageContext) -> PageResult {
    for_a_company(&context, "/")?;
    let checks = context.call(TestSign::new()).await?.checks;
    let content = html! {
        (context.said_first())
        (heading("sign-test", "sign-test-lead"))
        div.stack data-still { (render_checks(&checks)) }
        div.actions {
            (secondary_button_to("/", "page-later"))
            (button_to("/code", "sign-make"))
        }
    };
    Ok(bare_screen(StatusCode::OK, "sign-test", &content))
}

fn render_checks(checks: &[CheckJson]) -> Html {
    html! { div #results role="status" { (card(rows(checks.iter().map(render_check)))) } }
}

fn render_check(check: &CheckJson) -> Row {
    let (title, settings) = match check.name.as_str() {
        "app" => ("sign-part-app", app_address::IN_SETTINGS),
        "relay" => ("sign-part-relay", "/settings/relays"),
        _ => ("sign-part-site", "/shop/domain"),
    };
    let finding = locale().terminal_line(msg!(check.id, ..Facts::from_map(&check.facts)));
    let row = Row::new(title).line(bdi(finding.as_ref().unwrap_or(&check.detail)));

    let fix = |path| row_link(path, "sign-fix", say(title));
    match check.id.as_str() {
        "sign-code-without-relay" => row.tag(Tone::Bad, "sign-fails").action(fix("/code")),
        "sign-site-none" => row
            .tag(Tone::Doubt, "sign-unverified")
            .action(fix(settings)),
        "sign-this-computer" | "sign-demo" => row.tag(Tone::Doubt, "page-code-local"),
        _ if check.ok => row.tag(Tone::Good, "sign-works"),
        _ => row.tag(Tone::Bad, "sign-fails").action(fix(settings)),
    }
}
