//! The state of the connection with a company, and the sheets that rename it or end it.

use allod_api::{ForgetPeer, OptionalWord, PeerJson, RenamePeer, ResumeLoans, ResumePeer};
use allod_protocol::step::command::{NodeKind, PeerState};
use maud::{Html, html};

use crate::{
    framework::{
        FormData, OpenGrants, PageContext, PageError, PageResult, bdi, company_path, concerns,
        customer_names::petname_text, history::render_marks, parts::*, redirect,
    },
    peers::{self, Place, claims, undelivered_revocations},
    recipients, relays, resume,
};

/// Renders the one notice with all that is wrong with a connection. It is empty for an ordinary
/// one.
pub(super) async fn render_notice(
    context: &PageContext,
    peer: &PeerJson,
) -> Result<Html, PageError> {
    let state = if !resume::is_unreached(context, peer).await? {
        state_notice(context, peer)
    } else if !peer.doubts.is_empty() {
        // It has answered, and the notice of its doubt says what her loans wait for.
        None
    } else {
        let text = say_about("restore-unreached", &peer.peer);
        Some(Notice::new(Icon::Clock, text))
    };
    let notices = [
        undelivered_revocations::notice(peer),
        state,
        peers::doubt_notice(context, peer, Place::OwnPage),
        relays::offer(context, peer),
    ];
    Ok(html! {
        (Notice::render_joined(notices.into_iter().flatten()))
        @if peer.may_have_lost_us() { (link_line(claims::reconnect_path(peer), "page-again-ask")) }
    })
}

/// Returns the notice that a company is paused, frozen, gone, out of reach or misbehaving, unless
/// another notice explains that.
fn state_notice(context: &PageContext, peer: &PeerJson) -> Option<Notice> {
    if peer.state == PeerState::Paired && (peer.undelivered.is_some() || peer.may_be_restored()) {
        return None;
    }

    let name = &peer.peer;
    let ordinary_state = if !peer.is_out_of_reach() {
        concerns::describe_concerns(peer)
    } else {
        let since = locale().since(peer.last_seen.unwrap_or(peer.since).0);
        let paths = undelivered_revocations::describe_failed_paths(peer);
        Some(html! { (say(msg!("page-company-away", since))) (paths) })
    };
    let text = concerns::describe_state(peer, ordinary_state)?;

    let notice = if peer.state == PeerState::Frozen {
        Notice::warning(text)
    } else {
        Notice::new(Icon::Clock, text)
    };
    let may_have_moved = peer.kind.is(NodeKind::Company)
        && peer.last_problem.is_some()
        && peer.undelivered.is_none();
    Some(if peer.state == PeerState::Restored && !peer.away {
        let button = row_button("page-resume", bdi(name));
        notice.action(context.post_form(format!("{}/resume", company_path(name)), button))
    } else if may_have_moved {
        notice.link(
            undelivered_revocations::moved_path(name),
            "page-undelivered-new-code",
        )
    } else {
        notice
    })
}

pub(super) fn connection_fold(peer: &PeerJson) -> Html {
    let dates = facts(html! {
        (fact("page-company-connected-on", locale().day(&peer.since)))
        @if peer.last_seen.is_some() { (fact("page-company-heard", locale().when(&peer.last_seen))) }
    });
    fold(
        "page-company-connection",
        html! { (dates) (relays::way(peer)) (link_line("/terms", "terms-page")) },
    )
}

pub(super) async fn rename_sheet(context: PageContext, name: String) -> PageResult {
    let context = context.with_wording_for(&name).await;
    let peer = context.load_peer(&name).await?;
    let here = company_path(&name);
    let fields =
        html! { (peers::name_field(&peer)) (submit_or("page-save", &here, "page-not-now")) };

    context.sheet("page-company-rename").show(html! {
        (headline("page-company-rename"))
        (context.form(format!("{here}/name"), fields))
    })
}

pub(super) async fn rename(context: PageContext, name: String, sent: FormData) -> PageResult {
    // The field `chosen` starts empty, so even the present name in it was typed. The field `name`
    // starts filled in.
    let new_name = sent
        .non_empty("chosen")
        .unwrap_or_else(|| sent.value("name"));
    if new_name.is_empty() || sent.value("name") == name {
        return Ok(redirect(company_path(&name)));
    }

    context.call(RenamePeer::new(&name, new_name)).await?;
    Ok(context.redirect_with_success(company_path(new_name), say_about("page-renamed", new_name)))
}

pub(super) async fn resume(context: PageContext, name: String) -> PageResult {
    let here = company_path(&name);
    let is_restored = context.load_peer(&name).await?.state == PeerState::Restored;
    if is_restored && !context.is_company() {
        context.call(ResumeLoans::new([&name])).await?;
        return Ok(context.redirect_with_success(here, "restore-resumed"));
    }

    context.call(ResumePeer::new(&name)).await?;
    let peer = context.load_peer(&name).await?;
    Ok(context.redirect_with_success(here, say_about("page-resumed", &petname_text(&peer))))
}

pub(super) async fn disconnect_sheet(context: PageContext, name: String) -> PageResult {
    let context = context.with_wording_for(&name).await;
    let holding = OpenGrants::load_for_peer(&context, &name)
        .await?
        .by_company()
        .pop();
    let given = context.load_given_grants(Some(&name)).await?;
    let may_hold_more = context.load_peer(&name).await?.needs_sweep();

    let mut consequences = Vec::new();
    if holding.is_some() || may_hold_more {
        let title = if may_hold_more {
            "page-end-takes-unlisted"
        } else {
            "page-end-takes"
        };
        let details = holding
            .map(|holding| render_marks(&holding.selectors))
            .unwrap_or_default();
        let row = Row::plain(title)
            .below(details)
            .line(say_about("page-end-deletes", &name));
        consequences.push(row.icon(Icon::TakeBack));
    }
    consequences.extend([
        Row::plain(say_about("page-end-silence", &name)).icon(Icon::Message),
        Row::plain(say_about("page-end-lent-you", &name)).icon(Icon::Trash),
    ]);
    consequences.extend(context.cancelled_move_row().await?);

    let here = company_path(&name);
    let buttons = confirm_or_leave("page-end-what", "page-end-link", &here);
    context
        .sheet(msg!("page-end-title", peer = &name))
        .show(html! {
            (headline(say_about("page-end-title", &name)))
            (card(rows(consequences)))
            (recipients::reached(&context, &name, &given, &[]))
            (context.form(format!("{here}/end"), buttons))
        })
}

pub(super) async fn disconnect(context: PageContext, name: String) -> PageResult {
    context.call(ForgetPeer::new(&name)).await?;
    Ok(context.redirect_with_success("/companies", say_about("page-ended", &name)))
}
