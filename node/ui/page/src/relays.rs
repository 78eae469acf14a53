//! The screen under Settings that lists, adds and removes relays, and what other screens say about
//! them.

use allod_api::{
    AcceptedRelayJson, AddRelay, FollowRelays, ListAcceptedRelays, ListCodes, ListPeers,
    ListRelays, PeerJson, RelayJson, RemoveAcceptedRelay, RemoveRelay, ShowStatus, Text, Word,
};
use allod_messages::{HtmlExt, publisher::Proposals, relays};
use allod_protocol::{
    model::relay::{Category, RelayUrl},
    step::command::Via,
};
use futures::FutureExt;
use maud::{Html, ToHtml, html};
use strum::IntoEnumIterator;

use crate::{
    framework::{
        Choice, Field, FormData, LINES_PER_PAGE, NewsItem, PageContext, PageError, PageResult,
        Rank, Routes, Tab, bdi, company_path, parts::*, warning_span,
    },
    peers,
};

const HERE: &str = "/settings/relays";

/// Reading so many relationships takes half of the time that a screen has.
const PEERS_READ_MAX: u64 = 500;

pub fn routes() -> Routes {
    Routes::new()
        .get_post(HERE, list, add)
        .post("/settings/relays/remove", remove)
        .post("/settings/relays/login", log_in)
        .post("/settings/relays/ask-again", ask_again)
        .post("/companies/{peer}/relays", follow)
}

/// The entry on the Settings screen. `reach` is the word of `status`, or `phone`.
pub fn setting(reach: &str) -> Html {
    let state = match reach {
        "phone" => "relays-reach-phone",
        "direct" => "relays-reach-direct",
        "relay" => "relays-reach-relay",
        _ => "relays-reach-none",
    };
    let row = Row::new("page-relays-title")
        .icon(Icon::Shop)
        .line(state)
        .action(row_link(HERE, "page-open", say("page-relays-title")));
    card(rows([row]))
}

/// Tells somebody whom others can't reach that a relay would help.
pub fn suggestion(why: impl Phrase) -> Html {
    html! { (why.markup()) " " (link_to(HERE, "page-relays-link")) }
}

/// Says which way a connection takes, or what it lacks.
pub fn way(peer: &PeerJson) -> Html {
    html! {
        @match peer.via.as_ref().and_then(Word::known) {
            Some(Via::Direct) => (footnote("page-relays-via-direct")),
            Some(Via::Relay) => (footnote("page-relays-via-relay")),
            None => @if peer.needs_relay && peer.offered_relays.is_empty() {
                (footnote(suggestion("page-relays-between")))
            },
        }
    }
}

/// The notice that offers the relays which a company has newly named, if they are worth following.
pub fn offer(context: &PageContext, peer: &PeerJson) -> Option<Notice> {
    if peer.offered_relays.is_empty() {
        return None;
    }

    // The form holds the addresses that were shown, so that the company can't change them before
    // the tap.
    let form = html! {
        @for relay in &peer.offered_relays { (hidden_field("relay", relay)) }
        (row_button("relays-follow", bdi(&peer.peer)))
    };
    let notice = Notice::new(
        Icon::Mail,
        html! { (say("relays-offered-why")) " " (say("page-relays-sees")) },
    )
    .title(offer_title(peer))
    .action(context.post_form(format!("{}/relays", company_path(&peer.peer)), form));
    Some(notice)
}

/// The same as items of Today.
pub async fn offers(context: &PageContext) -> Result<Vec<NewsItem>, PageError> {
    let overview = context.load_overview().await?;
    let naming = overview
        .companies
        .iter()
        .filter(|(_, company)| company.has_other_relays);
    let names = Vec::from_iter(naming.map(|(name, _)| name.as_str()).take(LINES_PER_PAGE));
    let peers = peers::views(context, &names).await?;

    let item = |peer: &PeerJson| {
        let path = company_path(&peer.peer);
        NewsItem::new(Rank::Waits, bdi(&peer.peer), &path, offer_title(peer))
            .sent_by(&peer.peer)
            .icon(Icon::Mail)
            .action(path, "label-review")
            // It comes back once a revocation depends on it.
            .cause(format!(
                "{:?} {}",
                peer.offered_relays,
                peer.undelivered.is_some()
            ))
    };
    Ok(peers
        .iter()
        .filter(|peer| !peer.offered_relays.is_empty())
        .map(item)
        .collect())
}

fn offer_title(peer: &PeerJson) -> Html {
    say(msg!(
        "relays-offered",
        relay = join_all_names(&peer.offered_relays)
    ))
}

async fn follow(context: PageContext, name: String, sent: FormData) -> PageResult {
    let mut relays = sent.values("relay");
    let peer = context
        .call_or_redirect(
            FollowRelays::new(&name, relays.clone()),
            company_path(&name),
        )
        .await?;

    relays.retain(|relay| peer.other_relays.iter().all(|left_out| left_out != relay));
    let relay = join_all_names(&relays);
    Ok(context.redirect_with_success(
        company_path(&name),
        msg!("relays-followed", peer = &name, relay),
    ))
}

/// The query's `relay` only fills the form.
async fn list(context: PageContext, given: FormData) -> PageResult {
    let relays = context.list_first_page(ListRelays::new()).await?;
    // Finding the relays that others have named takes reading every relationship.
    let counts = if context.is_company() {
        context.call(ShowStatus::new()).await?.peers
    } else {
        None
    };
    let is_large = counts.is_some_and(|peers| peers.paired > PEERS_READ_MAX);
    let peers = if is_large {
        Vec::new()
    } else {
        context.list_first_page(ListPeers::new()).await?
    };
    let by_invitation = relays::named_by_invitations(&relays, &peers);

    let own_rows = relays.iter().map(|relay| relay_row(&context, relay));
    let invited_rows = by_invitation.iter().map(|(relay, names)| {
        Row::new(relay.to_html()).icon(Icon::Mail).line(msg!(
            "page-relays-by-invitation",
            peers = join_short_list(names)
        ))
    });
    let all_rows = rows(own_rows.chain(invited_rows));
    let list = if all_rows.is_empty() {
        empty_state(Icon::Mail, "page-relays-none", Html::default())
    } else {
        all_rows
    };
    let line = if context.is_phone() {
        "relays-reach-phone"
    } else {
        "page-relays-lead"
    };

    let accepted = load_accepted_card(&context).await?;
    let ours = html! { (login_cards(&context, &relays)) (card(list)) (accepted) };
    context
        .screen(Tab::Settings, "page-relays-title")
        .show(html! {
            (back_link("/settings", "page-place-settings"))
            (heading("page-relays-title", line))
            @if context.is_company() && relays.len() < 2 { (Notice::new(Icon::Mail, "relays-two")) }
            (even_sides(ours, render_add_form(&context, &given, relays.is_empty())))
        })
}

/// Loads the card with the relays that a code may name without a further question.
async fn load_accepted_card(context: &PageContext) -> Result<Card, PageError> {
    let mut accepted = Vec::new();
    if !context.is_company() {
        accepted = context.list_first_page(ListAcceptedRelays::new()).await?;
    }

    let row = |AcceptedRelayJson { relay }: &AcceptedRelayJson| {
        let button = row_button("page-relays-ask-again", bdi(relay));
        let form = html! { (hidden_field("relay", relay)) (button) };
        Row::new(bdi(relay)).action(context.post_form("/settings/relays/ask-again", form))
    };
    Ok(Card::new("page-relays-accepted").part(rows(accepted.iter().map(row))))
}

async fn ask_again(context: PageContext, sent: FormData) -> PageResult {
    let request = RemoveAcceptedRelay::new(sent.value("relay"));
    context.call_or_redirect(request, HERE).await?;
    Ok(context.redirect_with_success(HERE, "page-relays-will-ask"))
}

fn relay_row(context: &PageContext, relay: &RelayJson) -> Row {
    let remove =
        html! { (hidden_field("relay", &relay.relay)) (main_button("page-relays-remove")) };
    let menu =
        Menu::new(bdi(&relay.relay)).item(context.post_form("/settings/relays/remove", remove));
    let mut row = Row::new(bdi(&relay.relay)).icon(Icon::Mail);

    if !relay.sells.is_empty() {
        let things = join_full_list(relay.sells.iter().map(category_name));
        row = row.line(msg!(
            "page-relays-sells",
            things,
            areas = relay.areas.join(", ").to_html()
        ));
    }
    if let Some(proxy) = &relay.proxy {
        row = row.line(msg!("page-relays-through", proxy));
    }

    if let Some(count) = relay.allowance {
        row = row.line(msg!("page-relays-allowance", count));
    }

    row = row.menu(menu);
    if relay.needs_login {
        row.tag(Tone::Bad, "secret-needed")
    } else if relay.online {
        row.tag(Tone::Good, "page-relays-online")
    } else {
        row.tag(Tone::Bad, "page-relays-offline")
    }
}

/// Asks for the login of each proxy that has lacked it since a restore.
fn login_cards(context: &PageContext, relays: &[RelayJson]) -> Html {
    let waiting = relays.iter().filter(|relay| relay.needs_login);
    html! {
        @for relay in waiting {
            // Each relay has this form, and a label finds its control by the name.
            @let name = login_field_name(&relay.relay);
            @let login = Field { input_type: "password", ..Field::text(&name, "page-relays-login", "") };
            (Card::new(bdi(&relay.relay)).part(context.part_form("/settings/relays/login", html! {
                (hidden_field("relay", &relay.relay))
                (footnote(msg!("page-relays-login-why", proxy = relay.proxy.as_text())))
                (login)
                (footnote("page-relays-login-how"))
                (secondary_submit("page-save"))
            })))
        }
    }
}

fn login_field_name(relay: &str) -> String {
    format!(
        "login-{}",
        relay.replace(|letter: char| !letter.is_ascii_alphanumeric(), "-")
    )
}

async fn log_in(context: PageContext, sent: FormData) -> PageResult {
    let relay = sent.value("relay");
    let login = sent.value(&login_field_name(relay));
    let ours = context.list_first_page(ListRelays::new()).await?;
    let known = ours.into_iter().find(|known| known.relay == relay);
    let request = known.and_then(|known| known.with_proxy_login(login));
    let Some(request) = request else {
        return Ok(context.redirect_with_message(HERE, msg!("relays-no-proxy", relay)));
    };

    context.call_or_redirect(request, HERE).await?;
    Ok(context.redirect_with_success(HERE, msg!("relays-logged-in", relay)))
}

fn category_name(word: impl std::fmt::Display) -> Html {
    allod_messages::relays::category(lang(), &word.to_string()).to_html()
}

/// The proxy is never filled in again, since it may hold a password.
fn render_add_form(context: &PageContext, given: &FormData, is_first_relay: bool) -> Html {
    let proxy = Field::text("proxy", "page-relays-proxy-address", "");
    let form = html! {
        form.part method="post" action=(context.form_action(HERE)) data-still {
            (Field::text("relay", "page-relays-address", given.value("relay")))
            @if is_first_relay {
                @for relay in Proposals::of_this_build().relays {
                    (footnote(msg!("relays-suggested", relay = relay.as_str())))
                }
            } @else {
                (footnote("page-relays-replaces"))
            }
            div {
                @if context.is_company() { (render_selling_fields(given)) }
                @if !context.is_phone() {
                    (fold("page-relays-proxy", html! { (proxy) (footnote("page-relays-proxy-how")) }))
                }
            }
            (footnote("page-relays-sees"))
            (submit("page-relays-do"))
        }
    };
    Card::new("page-relays-add").part(form).to_html()
}

fn render_selling_fields(given: &FormData) -> Html {
    let sells = given.values("sells");
    let categories = html! {
        @for word in Category::iter().map(Category::as_str) {
            (Choice::checkbox("sells", &format!("sells-{word}"), word)
                .checked(sells.contains(&word))
                .label(category_name(word)))
        }
    };

    let content = html! {
        (footnote("page-relays-selling-needs"))
        (choice_group("page-relays-what", categories))
        (Field::text("areas", "page-relays-where", given.value("areas")))
    };
    fold_open_if("page-relays-selling", !sells.is_empty(), content)
}

async fn add(mut context: PageContext, sent: FormData) -> PageResult {
    let areas: Vec<_> = sent
        .value("areas")
        .split([',', ' '])
        .filter(|area| !area.is_empty())
        .collect();
    let relay = sent.value("relay");
    let sells = sent.values("sells");
    let proxy = sent.non_empty("proxy");
    if let Err(error) = context
        .try_call(AddRelay::new(relay).sells(sells).areas(areas).proxy(proxy))
        .await
    {
        let lost_proxy = proxy
            .map(|_| say("page-relays-proxy-again"))
            .unwrap_or_default();
        context.flash = Some(warning_span(
            html! { (context.refusal_text(&error)?) " " (lost_proxy) },
        ));
        return list(context, sent).await;
    }

    let relay = RelayUrl::parse(relay)
        .map(|url| url.to_string())
        .unwrap_or_default();
    Ok(context.redirect_with_success(HERE, msg!("relays-added", relay = &relay)))
}

async fn remove(context: PageContext, sent: FormData) -> PageResult {
    let relay = sent.value("relay");
    // Afterwards nothing tells what the relay was used for.
    let ours = context.list_first_page(ListRelays::new()).await?;
    let peers = context.list_first_page(ListPeers::new()).await?;
    let given = context.load_given_grants(None).await?;
    let codes = if context.lists_customers() {
        context.list_first_page(ListCodes::new()).boxed().await?
    } else {
        Vec::new()
    };
    context
        .call_or_redirect(RemoveRelay::new(relay), HERE)
        .await?;

    let after = context.list_first_page(ListPeers::new()).await?;
    let still_read = relays::peers_still_read(&after, relay);
    let unheard = relays::unheard(&after, relay);
    let cut_off = relays::peers_cut_off(&peers, &after, relay);
    let holders = relays::holders(&cut_off, &peers, &given);
    let said = html! {
        (msg!("relays-removed", relay))
        @if !still_read.is_empty() { " " (msg!("relays-still-read", peers = join_short_list(&still_read))) }
        @if !unheard.is_empty() { " " (warning_span(msg!("relays-unheard", peers = join_short_list(&unheard)))) }
        @if !cut_off.is_empty() { " " (msg!("relays-cut-off", peers = join_short_list(&cut_off))) }
        @if !holders.is_empty() { " " (warning_span(msg!("relays-cut-off-lent", peers = join_short_list(&holders)))) }
        @for code in relays::codes_only_at(&codes, relay) {
            " " (warning_span(msg!("page-code-dead-now", day = locale().day(&code.made))))
        }
        @if relays::sells_at(&ours, relay) { " " (say("relays-removed-selling")) }
    };
    Ok(context.redirect_with_message(HERE, said))
}

/// A relay as screens name it, which is its URL without the usual `https://`.
pub fn relay_name(url: &str) -> &str {
    url.strip_prefix("https://").unwrap_or(url)
}
