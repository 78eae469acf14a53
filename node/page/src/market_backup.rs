//! The screen on which a person chooses a market for her backup, and what other screens say about
//! that backup.

use allod_api::{
    ListMarkets, ListPeers, MarketBackupJson, MarketBackupState, SetMarketBackup, ShowMarketBackup,
    StopMarketBackup, Text,
};
use allod_client::ClientError;
use allod_core::http_client::host_of;
use allod_protocol::step::command::PeerState;
use itertools::Itertools;
use maud::{Markup, Render, html};

use crate::framework::{
    Choice, Field, FormData, NewsContext, NewsItem, PageContext, PageResult, Rank,
    ReplaceableScreen, Routes, Tab, parts::*, warning_span,
};

pub const HERE: &str = "/settings/backup";

pub fn routes() -> Routes {
    Routes::new()
        .get_post(HERE, choose, set)
        .post("/settings/backup/stop", stop)
}

/// Says how the backup stands.
pub fn state(kept: &MarketBackupJson) -> Markup {
    html! {
        p { (msg!(kept.message_id(), market = kept.market.as_text(), kept = u64::from(kept.last.is_some()))) }
        @for market in &kept.also { (paragraph(msg!("market-backup-also", market))) }
        @if !kept.shortened.is_empty() {
            (paragraph(msg!("market-backup-shortened", peers = join_short_names(kept.shortened.iter().collect_vec()))))
        }
        @for market in &kept.deleting { (warning_line(msg!("market-backup-deleting", market))) }
    }
}

async fn choose(context: PageContext) -> PageResult {
    context
        .allow_replacement(ReplaceableScreen::NeedsRecoveryPhrase(HERE))
        .await?;
    let kept = context.call(ShowMarketBackup::new()).await?;
    let mut peers = context.list_first_page(ListPeers::new()).await?;
    peers.retain(|peer| peer.state != PeerState::Closed);
    let ours = context
        .list_first_page(ListMarkets::new())
        .await?
        .into_iter()
        .map(|one| one.market)
        .collect_vec();

    let in_use = kept
        .market
        .iter()
        .chain(&kept.also)
        .chain(&ours)
        .collect_vec();
    let known = in_use
        .iter()
        .copied()
        .chain(peers.iter().flat_map(|peer| &peer.markets))
        .unique();
    let known = known.collect_vec();

    let option = |(place, market): (usize, &String)| {
        let users = peers
            .iter()
            .filter(|peer| !ours.contains(market) && peer.markets.contains(market));
        let users = users.map(|peer| &peer.peer).collect_vec();
        let hint = html! {
            (msg!("market-backup-who", host = host_of(market).unwrap_or_default()))
            @if !users.is_empty() { " " (msg!("market-backup-named-by", peers = join_short_names(&users))) }
        };
        Choice::checkbox("market", &format!("market{place}"), market)
            .checked(in_use.contains(&market) || in_use.is_empty() && known.len() <= 2)
            .label_with_title(market.render(), hint)
    };

    context.question_screen(Tab::Settings, "market-backup-title").show(html! {
        (back_link("/settings", "page-place-settings"))
        (heading("market-backup-title", "market-backup-lead"))
        @if kept.state != MarketBackupState::Off || !kept.deleting.is_empty() { div.note { (state(&kept)) } }
        @if kept.state == MarketBackupState::Restored { (warning_line("market-backup-thief")) }
        form.stack method="post" action=(context.form_action(HERE)) data-still {
            fieldset.part {
                (legend("market-backup-which"))
                div.choices { @for known in known.iter().copied().enumerate() { (option(known)) } }
                (Field::text("other", with_hint("market-backup-other", "market-backup-other-who"), ""))
            }
            (untitled_note("market-backup-words"))
            (submit_or("market-backup-do", "/", "page-not-now"))
        }
        @if kept.market.is_some() {
            (context.post_button("actions", "second", "/settings/backup/stop", "market-backup-stop"))
        }
        (link_line("/settings#copies", "market-backup-file"))
    })
}

async fn set(context: PageContext, sent: FormData) -> PageResult {
    context
        .allow_replacement(ReplaceableScreen::NeedsRecoveryPhrase(HERE))
        .await?;
    let mut chosen = sent
        .non_empty("other")
        .into_iter()
        .chain(sent.values("market"));
    let Some(market) = chosen.next() else {
        return Ok(
            context.redirect_with_message(HERE, warning_span(say("market-backup-none-chosen")))
        );
    };

    let also = chosen.map(str::to_owned).collect_vec();
    let kept = context
        .call_or_redirect(SetMarketBackup::new(market).also(also), HERE)
        .await?;
    Ok(context.redirect_with_success(
        "/",
        msg!("market-backup-restore-how", market = kept.market.as_text()),
    ))
}

async fn stop(context: PageContext) -> PageResult {
    let kept = context.call(StopMarketBackup::new()).await?;
    Ok(context.redirect_with_message(
        "/settings",
        if kept.deleting.is_empty() {
            say("market-backup-stopped")
        } else {
            state(&kept)
        },
    ))
}

/// Says what becomes of the backup when something is removed.
pub async fn holding(context: &PageContext) -> Markup {
    let Ok(kept) = context.try_call(ShowMarketBackup::new()).await else {
        return Markup::default();
    };

    let is_renewed = !matches!(
        kept.state.known(),
        Some(MarketBackupState::Restored | MarketBackupState::Superseded)
    );
    let id = if is_renewed {
        "market-backup-replaced"
    } else {
        "market-backup-holds"
    };
    html! { @if let Some(market) = &kept.market { (term_item(msg!(id, market))) } }
}

/// Returns a news item while the market has a backup that differs from the home.
pub async fn news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    let kept = reader.call(ShowMarketBackup::new()).await?;
    let is_well = kept.deleting.is_empty() && (kept.is_healthy() || kept.market.is_none());
    let (path, action) = match kept.state.known() {
        Some(MarketBackupState::TooLarge) => ("/settings#copies", "market-backup-file"),
        _ => (HERE, "market-backup-see"),
    };
    let market = kept.market.as_text();
    let line = match kept.deleting.first() {
        Some(market) if kept.is_healthy() || kept.market.is_none() => {
            msg!("market-backup-deleting", market)
        }
        _ => msg!(
            kept.message_id(),
            market,
            kept = u64::from(kept.last.is_some())
        ),
    };

    let item = || {
        NewsItem::new(Rank::Waits, "market-backup-news", path, line)
            .action(path, action)
            .without_done_button()
    };
    Ok(Vec::from_iter((!is_well).then(item)))
}
