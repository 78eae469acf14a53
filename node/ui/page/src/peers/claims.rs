//! The sheets on which she decides about a peer's restore: whether to believe a node that says that
//! it is the peer, and whether to connect again to a company that no longer answers.

use allod_api::{AcceptBackup, DeclineBackup, DoubtJson, ForgetPeer, PeerJson};
use maud::{Html, html};

use super::describe_doubt;
use crate::framework::{
    Field, FormData, PageContext, PageResult, Routes, company_path, customer_names::petname_text,
    customer_path, parts::*, redirect,
};

pub fn routes() -> Routes {
    Routes::new()
        .get_post("/companies/{peer}/restore", claim_sheet, decide)
        .get_post("/companies/{peer}/again", reconnect_sheet, reconnect)
}

/// The sheet that asks whether to believe a restore of this peer.
pub fn claim_path(peer: &PeerJson) -> String {
    company_path(&peer.peer) + "/restore"
}

/// The sheet that asks whether to connect again to this company.
pub fn reconnect_path(peer: &PeerJson) -> String {
    company_path(&peer.peer) + "/again"
}

fn peer_path(context: &PageContext, peer: &PeerJson) -> String {
    if context.is_company() {
        customer_path(&peer.id)
    } else {
        company_path(&peer.peer)
    }
}

async fn claim_sheet(context: PageContext, name: String) -> PageResult {
    let peer = context.load_peer(&name).await?;
    let Some(claim) = peer.open_claim() else {
        return Ok(redirect(peer_path(&context, &peer)));
    };

    let shown_name = petname_text(&peer);
    let no =
        html! { button.second name="answer" value="no" formnovalidate { (say("page-claim-no")) } };
    let yes = html! { button name="answer" value="yes" { (say("page-claim-yes")) } };
    let form = html! {
        (render_words_part(claim, &shown_name))
        (decision(say_about("page-claim-what", &shown_name), no, yes))
    };
    context
        .sheet(msg!("page-claim-title", peer = &shown_name))
        .show(html! {
            (headline(say_about("page-claim-title", &shown_name)))
            (paragraph(describe_doubt(&peer, claim)))
            (context.form(claim_path(&peer), form))
        })
}

/// Renders the claim's words to compare, or the field for them if the claim is contested. Words that
/// are only shown never count as typed, since the claim may be contested before she answers.
fn render_words_part(claim: &DoubtJson, name: &str) -> Html {
    if claim.id == DoubtJson::RESTORE_WAITS {
        return Html::default();
    }
    if claim.words.is_empty() {
        return html! {
            (paragraph(say_about("page-claim-ask-words", name)))
            (Field::text("words", "page-claim-words", ""))
        };
    }

    html! {
        (paragraph(say_about("page-claim-compare", name)))
        (word_list(&claim.words))
        (hidden_field("shown", claim.words.join(" ")))
    }
}

async fn decide(context: PageContext, name: String, sent: FormData) -> PageResult {
    let peer = context.load_peer(&name).await?;
    let message = if sent.value("answer") == "yes" {
        let request = AcceptBackup::new(&name)
            .words(sent.value("words"))
            .shown(sent.value("shown"));
        let answer = context.call_or_redirect(request, claim_path(&peer)).await?;
        if !answer.is_listed {
            let message = say_about("claim-unlisted", &petname_text(&peer));
            return Ok(context.redirect_with_message(claim_path(&peer), message));
        }
        "page-claim-accepted"
    } else {
        context.call(DeclineBackup::new(&name)).await?;
        "page-claim-declined"
    };

    let message = say_about(message, &petname_text(&peer));
    Ok(context.redirect_with_success(peer_path(&context, &peer), message))
}

async fn reconnect_sheet(context: PageContext, name: String) -> PageResult {
    let peer = context.load_peer(&name).await?;
    let buttons = confirm_or_leave(
        say_about("page-again-what", &name),
        "page-again-link",
        company_path(&name),
    );
    context
        .sheet(msg!("page-again-title", peer = &name))
        .show(html! {
            (headline(say_about("page-again-title", &name)))
            (paragraph(say_about("page-again-why", &name)))
            (Notice::warning(say_about("page-again-warning", &name)))
            (context.form(reconnect_path(&peer), buttons))
        })
}

/// Ends the relationship, so that the company's code makes a new one.
async fn reconnect(context: PageContext, name: String) -> PageResult {
    context.call(ForgetPeer::new(&name)).await?;
    Ok(context.redirect_with_success("/connect", say_about("page-again-scan", &name)))
}
