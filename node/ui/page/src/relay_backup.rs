//! The screen on which a person chooses a relay for her backup, and what other screens say about
//! that backup.

use allod_api::{
    ListPeers, ListRelays, RelayBackupJson, RelayBackupState, SetRelayBackup, ShowRelayBackup,
    StopRelayBackup, Text, Url,
};
use allod_client::ClientError;
use allod_protocol::step::command::PeerState;
use itertools::Itertools;
use maud::{Html, html};

use crate::{
    framework::{
        Choice, Field, FormData, NewsContext, NewsItem, PageContext, PageError, PageResult, Rank,
        Routes, bdi, parts::*, redirect,
    },
    recovery::SHEET,
};

/// The screen on which a relay is chosen. It then leads to the path in the parameter `then`, on a
/// phone by way of the recovery sheet.
pub const HERE: &str = "/settings/backup";

pub fn routes() -> Routes {
    Routes::new()
        .get_post(HERE, choice_sheet, set_relays)
        .post("/settings/backup/stop", stop)
}

/// Says in a few sentences how the backup stands.
fn state(backup: &RelayBackupJson) -> Html {
    html! {
        (describe_state(backup))
        @for relay in &backup.also { " " (msg!("relay-backup-also", relay)) }
        @if !backup.shortened.is_empty() {
            " " (msg!("relay-backup-shortened", peers = join_short_names(&backup.shortened)))
        }
        @if !backup.files_left_out.is_empty() {
            " " (msg!("relay-backup-without-files", files = join_short_names(&backup.files_left_out)))
        }
        @for relay in &backup.deleting { " " (failure_text(msg!("relay-backup-deleting", relay))) }
    }
}

/// Like [`state`], but its screen keeps looking while a check or a renewal is under way, since no
/// event reports their end.
pub fn live_state(backup: &RelayBackupJson) -> Html {
    let is_under_way = backup.is_healthy() && backup.state != RelayBackupState::Current;
    html! { span data-wait[is_under_way] { (state(backup)) } }
}

fn describe_state(backup: &RelayBackupJson) -> Html {
    html! {
        (msg!(backup.message_id(), relay = backup.relay.as_text()))
        @if let Some(at) = backup.outgrown_at() { " " (msg!("relay-backup-stays", day = at.0)) }
    }
}

async fn choice_sheet(context: PageContext) -> PageResult {
    let backup = context.call(ShowRelayBackup::new()).await?;
    let choices = load_relay_choices(&context, &backup).await?;

    let risk = if context.is_phone() {
        "relay-backup-risk-phone"
    } else {
        "relay-backup-risk"
    };
    context.sheet("relay-backup-question").show(html! {
        (back_link("/settings", "page-place-settings"))
        (heading("relay-backup-question", "relay-backup-lead"))
        (render_notice(&backup))
        form.stack method="post" action=(context.form_action(with_return_path(&context, HERE))) data-still {
            fieldset.stack {
                (legend("relay-backup-which"))
                div.fields { (choices) (Field::text("other", "relay-backup-other", "")) }
            }
            (confirm_or_leave(risk, "label-back-up", context.query.return_path()))
        }
        div.actions {
            (link_to("/settings#copies", "relay-backup-file"))
            @if backup.relay.is_some() {
                (context.post_form("/settings/backup/stop", secondary_button("relay-backup-stop")))
            }
        }
    })
}

/// Passes the parameter `then` on to another screen.
fn with_return_path(context: &PageContext, path: &str) -> Url {
    Url::new(path).with_param("then", &context.query.return_path())
}

/// Renders the notice with the backup's state, unless there never was one.
fn render_notice(backup: &RelayBackupJson) -> Html {
    html! {
        @if backup.state == RelayBackupState::Restored {
            (Notice::warning(html! { (state(backup)) " " (say("relay-backup-thief")) }))
        } @else if backup.state != RelayBackupState::Off || !backup.deleting.is_empty() {
            (Notice::new(Icon::Upload, state(backup)))
        }
    }
}

/// Renders a checkbox for each relay that the person or one of her companies uses.
async fn load_relay_choices(
    context: &PageContext,
    backup: &RelayBackupJson,
) -> Result<Html, PageError> {
    let mut peers = context.list_first_page(ListPeers::new()).await?;
    peers.retain(|peer| peer.state != PeerState::Closed);
    let own_relays = context.list_first_page(ListRelays::new()).await?;
    let own_relays = own_relays.into_iter().map(|own| own.relay).collect_vec();

    let in_use = backup
        .relay
        .iter()
        .chain(&backup.also)
        .chain(&own_relays)
        .collect_vec();
    let of_peers = peers.iter().flat_map(|peer| &peer.relays);
    let known = in_use
        .iter()
        .copied()
        .chain(of_peers)
        .unique()
        .collect_vec();
    let suggests_all = in_use.is_empty() && known.len() <= 2;

    let render_choice = |place: usize, relay: &String| {
        let chosen_by = peers
            .iter()
            .filter(|peer| !own_relays.contains(relay) && peer.relays.contains(relay))
            .map(|peer| &peer.peer)
            .collect_vec();
        let hint = html! {
            (say("relay-backup-unchecked"))
            @if !chosen_by.is_empty() { " " (msg!("relay-backup-named-by", peers = join_short_names(&chosen_by))) }
        };
        Choice::checkbox("relay", &format!("relay{place}"), relay)
            .checked(suggests_all || in_use.contains(&relay))
            .label_with_title(bdi(relay), hint)
    };
    Ok(html! { @for (place, relay) in known.iter().enumerate() { (render_choice(place, relay)) } })
}

async fn set_relays(context: PageContext, form: FormData) -> PageResult {
    let here = with_return_path(&context, HERE);
    let mut chosen = form
        .non_empty("other")
        .into_iter()
        .chain(form.values("relay"));
    let Some(relay) = chosen.next() else {
        return Ok(context.redirect_with_message(here, failure_text("relay-backup-none-chosen")));
    };

    let also = chosen.map(str::to_owned).collect_vec();
    let backup = context
        .call_or_redirect(SetRelayBackup::new(relay).also(also), here)
        .await?;
    if context.is_phone() {
        return Ok(redirect(with_return_path(&context, SHEET)));
    }

    let message = msg!("relay-backup-restore-how", relay = backup.relay.as_text());
    Ok(context.redirect_with_success(context.query.return_path(), message))
}

async fn stop(context: PageContext) -> PageResult {
    let backup = context.call(StopRelayBackup::new()).await?;
    let message = if backup.deleting.is_empty() {
        say("relay-backup-stopped")
    } else {
        state(&backup)
    };
    Ok(context.redirect_with_message("/settings", message))
}

/// Says what becomes of the backup when something is removed.
pub async fn holding(context: &PageContext) -> Html {
    let Ok(backup) = context.try_call(ShowRelayBackup::new()).await else {
        return Html::default();
    };

    let is_renewed = !matches!(
        backup.state.known(),
        Some(
            RelayBackupState::Restored | RelayBackupState::Superseded | RelayBackupState::TooLarge
        )
    );
    let id = if is_renewed {
        "relay-backup-replaced"
    } else {
        "relay-backup-holds"
    };
    html! { @if let Some(relay) = &backup.relay { (paragraph(msg!(id, relay))) } }
}

/// Returns a news item while the relay has a backup that differs from the home.
pub async fn news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    let backup = reader.call(ShowRelayBackup::new()).await?;
    let is_failing = !backup.is_healthy() && backup.relay.is_some();
    if !is_failing && backup.deleting.is_empty() {
        return Ok(Vec::new());
    }

    let (line, path) = match backup.state.known() {
        _ if !is_failing => ("relay-backup-news-deleting", HERE),
        Some(RelayBackupState::TooLarge) => ("relay-backup-news-too-large", "/settings#copies"),
        Some(RelayBackupState::Superseded) => ("relay-backup-news-superseded", HERE),
        _ => ("relay-backup-news-behind", HERE),
    };
    let line = match backup.outgrown_at() {
        Some(at) => say(msg!("relay-backup-news-outgrown", day = at.0)),
        None => say(line),
    };
    let item = NewsItem::new(Rank::Waits, "relay-backup-news", path, line)
        .icon(Icon::Upload)
        .action(path, "label-review")
        .without_done_button();
    Ok(vec![item])
}
