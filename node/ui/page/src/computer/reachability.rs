//! The three ways in which customers reach a company, as a step of its setup and under
//! Settings.

use allod_api::{
    AddRelay, ListRelays, NodeReach, RelayJson, RouterState, SetApp, SetReach, ShowApp, StatusJson,
};
use allod_messages::{publisher::Proposals, reach::host_and_port};
use allod_protocol::model::relay::RelayUrl;
use axum::http::StatusCode;
use maud::{Html, ToHtml, html};

use super::app_address;
use crate::framework::{
    Field, FormData, PageContext, PageResult, Routes, Tab, bdi, document::bare_screen, parts::*,
    redirect, warning_span,
};

pub const IN_SETUP: &str = "/first/reach";
const IN_SETTINGS: &str = "/settings/reach";

pub fn routes() -> Routes {
    Routes::new()
        .get_post(IN_SETUP, show_in_setup, choose_in_setup)
        .get_post(IN_SETTINGS, show, choose)
}

/// Returns what Today says: a notice that customers can't reach the company, or else a line about
/// whether one has.
pub fn on_today(context: &PageContext, status: &StatusJson) -> (Option<Notice>, Html) {
    // All of a demo's customers are on this computer.
    if context.page.host().is_demo() {
        return (None, Html::default());
    }

    let problem = router_problem(status);
    if status.reach == NodeReach::None || problem.is_some() {
        let text = html! {
            @if !status.reachable {
                (say("customers-unreachable")) " "
            } @else if status.reach == NodeReach::None {
                (render_last_reached(status)) " "
            }
            @if let Some(problem) = problem { (problem) }
        };
        let notice = Notice::new(Icon::Warning, text).link(IN_SETTINGS, "reach-set-up");
        return (Some(notice), Html::default());
    }

    (None, footnote(render_last_reached(status)))
}

fn render_last_reached(status: &StatusJson) -> Html {
    match &status.outside {
        Some(outside) if status.reach != NodeReach::None => {
            say(msg!(outside.message_id(), at = outside.reached))
        }
        _ => say("reach-nobody"),
    }
}

fn router_problem(status: &StatusJson) -> Option<String> {
    let why = status.outside.as_ref()?.router_problem()?;
    locale().terminal_line(msg!("node-not-forwarded", why))
}

async fn show_in_setup(context: PageContext) -> PageResult {
    show_ways(&context, IN_SETUP, &FormData::default()).await
}

async fn show(context: PageContext) -> PageResult {
    show_ways(&context, IN_SETTINGS, &FormData::default()).await
}

async fn choose_in_setup(context: PageContext, sent: FormData) -> PageResult {
    apply(context, IN_SETUP, &sent).await
}

async fn choose(context: PageContext, sent: FormData) -> PageResult {
    apply(context, IN_SETTINGS, &sent).await
}

/// `typed` is what a refused form held.
async fn show_ways(context: &PageContext, here: &str, typed: &FormData) -> PageResult {
    let status = context.load_brief_status().await?;
    let Some(outside) = &status.outside else {
        return Ok(redirect("/settings"));
    };

    let ours = context.list_first_page(ListRelays::new()).await?;
    let address = host_and_port(&status.announce);
    let port = outside
        .port
        .map(|port| port.to_string())
        .unwrap_or_default();
    let ways = Ways {
        context,
        here,
        typed,
        port,
    };
    let is_by_router = outside.router != RouterState::Off;
    let proposals = Proposals::of_this_build();
    let relay = if ours.is_empty() && !proposals.relays.is_empty() {
        ways.render_proposals(&proposals)
    } else {
        ways.render_relay(&ours)
    };
    let others = Card::new("reach-other-ways")
        .part(ways.render_router(&status, is_by_router))
        .part(ways.render_address(if is_by_router {
            None
        } else {
            address.as_deref()
        }))
        .to_html();

    if here == IN_SETUP {
        let content = html! {
            (context.said_first())
            (heading("reach-first-title", msg!("page-first-step", number = 5_u64)))
            div.stack data-still { (relay) (others) }
            (footnote("restore-key-setup"))
            (secondary_action_row_to("/", "page-ask-later"))
        };
        return Ok(bare_screen(StatusCode::OK, "reach-first-title", &content));
    }

    context.screen(Tab::Settings, "reach-title").show(html! {
        (back_link("/settings", "page-place-settings"))
        (heading("reach-title", render_last_reached(&status)))
        div data-still { (even_sides(relay, others)) }
    })
}

/// What the forms of the three ways have in common.
struct Ways<'w> {
    context: &'w PageContext,
    /// The path that takes the forms.
    here: &'w str,
    /// What a refused form held.
    typed: &'w FormData,
    /// The port on which this computer listens.
    port: String,
}

impl Ways<'_> {
    /// Renders the publisher's app and relays with one button, and the form for another relay.
    fn render_proposals(&self, proposals: &Proposals) -> Html {
        let relays = join_all_names(proposals.relays.iter().map(RelayUrl::host));
        let count = proposals.relays.len();
        let agree = html! {
            (footnote("proposed-how"))
            (footnote("page-relays-sees"))
            div.actions { button name="way" value="proposed" { (say("proposed-use")) } }
        };
        let other = html! {
            (Field::text("relay", "page-relays-address", self.typed.value("relay")))
            div.actions { (value_button("way", "relay", "page-relays-do")) }
        };

        Card::new("proposed-title")
            .part(facts(html! {
                @if let Some(app) = &proposals.app { (fact("proposed-app", bdi(app.host()))) }
                (fact(msg!("proposed-relays", count), relays))
            }))
            .part(self.context.part_form(self.here, agree))
            .part(self.render_fold("proposed-other", self.typed.value("way") == "relay", other))
            .to_html()
    }

    fn render_relay(&self, ours: &[RelayJson]) -> Html {
        let relay_rows = ours.iter().map(|relay| {
            let row = Row::new(html! { (relay.relay) });
            if relay.online {
                row.tag(Tone::Good, "page-serve-on")
            } else {
                row.tag(Tone::Bad, "systems-webhook-failing")
            }
        });

        let mut card = Card::new("reach-relay").part(rows(relay_rows));
        if !ours.is_empty() {
            card = card.link("/settings/relays", "label-edit");
        }
        if ours.len() < 2 {
            card = card.part(self.context.part_form(self.here, html! {
                (paragraph(if ours.is_empty() { "reach-relay-how" } else { "reach-relay-second" }))
                (Field::text("relay", "page-relays-address", self.typed.value("relay")))
                (footnote("page-relays-sees"))
                div.actions { button name="way" value="relay" { (say("page-relays-do")) } }
            }));
        }
        card.to_html()
    }

    fn render_router(&self, status: &StatusJson, is_in_use: bool) -> Html {
        let form = html! {
            @if !is_in_use {
                (paragraph(msg!("reach-router-how", port = &self.port)))
            } @else if let Some(problem) = router_problem(status) {
                p.late { (problem) }
            } @else if let Some(address) = &host_and_port(&status.announce) {
                (paragraph(msg!("reach-router-on", address)))
            }
            (footnote("reach-router-moves"))
            div.actions {
                @if is_in_use {
                    (value_button("way", "off", "page-relays-remove"))
                } @else {
                    (value_button("way", "router", "reach-router-do"))
                }
            }
        };
        self.render_fold("reach-router", is_in_use, form)
    }

    /// `current` is the address that was entered before.
    fn render_address(&self, current: Option<&str>) -> Html {
        let address = self.typed.value_or("address", current.unwrap_or_default());
        let form = html! {
            (Field::text("address", "reach-address-label", address))
            (footnote(msg!("reach-address-how", port = &self.port)))
            div.actions {
                (value_button("way", "address", "label-use-this-address"))
                @if current.is_some() { (value_button("way", "off", "page-relays-remove")) }
            }
        };
        let is_open = current.is_some() || self.typed.value("way") == "address";
        self.render_fold("reach-address", is_open, form)
    }

    fn render_fold(&self, title: &'static str, is_open: bool, form: Html) -> Html {
        form_fold(title, is_open, self.context.part_form(self.here, form))
    }
}

/// Takes the publisher's relays, and its app unless the company has chosen one.
async fn use_proposals(context: PageContext, here: &str) -> PageResult {
    let proposals = Proposals::of_this_build();
    let mut has_app = context.call(ShowApp::new()).await?.url.is_some();
    if !has_app && let Some(app) = &proposals.app {
        context.call(SetApp::new(app.as_str())).await?;
        has_app = true;
    }

    // One relay that is down must not cost the company the others.
    let mut said = Vec::new();
    for relay in &proposals.relays {
        said.push(
            match context.try_call(AddRelay::new(relay.as_str())).await {
                Ok(_) => success_text(msg!("relays-added", relay = relay.as_str())),
                Err(error) => warning_span(context.refusal_text(&error)?),
            },
        );
    }

    let next = match here {
        IN_SETUP if has_app => app_address::AFTER_SETUP,
        IN_SETUP => app_address::IN_SETUP,
        _ => here,
    };
    Ok(context.redirect_with_message(next, html! { @for line in said { (line) " " } }))
}

async fn apply(mut context: PageContext, here: &str, sent: &FormData) -> PageResult {
    let request = match sent.value("way") {
        "proposed" => return use_proposals(context, here).await,
        "router" => Some(SetReach::new().router(true)),
        "address" => Some(SetReach::new().address(sent.value("address"))),
        "off" => Some(SetReach::new()),
        _ => None,
    };
    let outcome = match request {
        Some(request) => context.try_call(request).await.map(|answer| {
            html! {
                @match host_and_port(&answer.announce) {
                    Some(address) => (msg!("reach-chosen", address)),
                    None => (say("reach-stopped")),
                }
                @if answer.left_open { " " (failure_text("reach-left-open")) }
            }
        }),
        None => context
            .try_call(AddRelay::new(sent.value("relay")))
            .await
            .map(|_| {
                let relay = RelayUrl::parse(sent.value("relay"))
                    .map(|url| url.to_string())
                    .unwrap_or_default();
                success_text(msg!("relays-added", relay = &relay))
            }),
    };

    match outcome {
        Ok(said) => {
            let next = match here {
                // Phones reach a company only through a relay.
                IN_SETUP if sent.value("way") == "relay" => app_address::IN_SETUP,
                IN_SETUP => "/",
                _ => here,
            };
            Ok(context.redirect_with_message(next, said))
        }
        Err(error) => {
            context.flash = Some(warning_span(context.refusal_text(&error)?));
            show_ways(&context, here, sent).await
        }
    }
}
