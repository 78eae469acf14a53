//! Screens on which a company links a customer to its own number, renames them, or disconnects.

use allod_api::{ForgetPeer, PeerJson, RenamePeer, SetPeerCustomer, Text};
use allod_protocol::step::command::PeerState;
use axum::Router;
use maud::{Markup, html};

use super::{back_to, below, open, who};
use crate::{
    framework::{
        Choice, Field, FormData, Locale, Page, PageContext, PageResult, Tab, customer_path, get_post, go, late, post,
    },
    peers::name_field,
};

pub fn routes() -> Router<Page> {
    Router::new()
        .route("/customers/{id}/number", get_post(ask_number, link))
        .route("/customers/{id}/unlink", post(unlink))
        .route("/customers/{id}/name", post(rename))
        .route("/customers/{id}/end", get_post(end_first, end))
}

fn words(locale: &Locale, peer: &PeerJson) -> Markup {
    html! {
        @if peer.by_code {
            p { (locale.about("page-serve-by-code", &peer.peer)) }
            ol.words lang="en" { @for word in &peer.words { li { (word) } } }
        }
    }
}

/// The part of a customer's screen that says and changes who they are to the company.
pub fn section(context: &PageContext, peer: &PeerJson, sharing_number: u64) -> Markup {
    let (locale, name) = (&context.locale, &peer.peer);
    let new_name = name_field(locale, peer);
    html! {
        section.part #who {
            h2 { (locale.say("page-serve-who")) }
            (words(locale, peer))
            @if sharing_number > 0 { p { (locale.say(msg!("page-serve-shared", count = sharing_number))) } }
            div.actions {
                a.button.second href=(below(peer, "number")) {
                    (locale.say(if peer.customer.is_some() { "page-serve-relink" } else { "page-serve-link" }))
                }
                @if peer.customer.is_some() {
                    form method="post" action=(context.to(&below(peer, "unlink"))) {
                        button.second { (locale.say("page-serve-unlink")) }
                    }
                }
            }
            (context.drawer(locale.say("page-company-rename"), &below(peer, "name"), "page-save", new_name))
        }
        @if peer.state != PeerState::Closed {
            section.note {
                h2 { (locale.about("page-end-short", name)) }
                p { (locale.about("page-serve-end-loans", name)) }
                p { (locale.link(below(peer, "end"), "page-end-link")) }
            }
        }
    }
}

async fn ask_number(mut context: PageContext, id: String) -> PageResult {
    let peer = open(&mut context, &id).await?;
    number_form(&context, &peer, peer.customer.as_text())
}

fn number_form(context: &PageContext, peer: &PeerJson, number: &str) -> PageResult {
    let (locale, name) = (&context.locale, &peer.peer);
    let label = locale.hinted("peer-column-customer", "page-serve-link-how");
    let content = html! {
        (back_to(peer))
        div.top { h1 { (locale.about("page-serve-link-title", name)) } p.lead { (who(locale, peer)) } }
        form.stack method="post" action=(context.to(&below(peer, "number"))) {
            (Field::text("number", label, number))
            @if peer.by_code {
                div.part {
                    (words(locale, peer))
                    (Choice::new("checkbox", "same", "same", "yes")
                        .required(true)
                        .titled(locale.say("page-serve-same"), locale.say("page-serve-same-how")))
                }
            }
            (locale.note("page-serve-link-sure", msg!("page-serve-link-gets", peer = name)))
            (locale.submit_or("page-serve-link-do", customer_path(&peer.id), "page-not-now"))
        }
    };
    Ok(context.question(Tab::Customers, &locale.text("page-serve-link"), &content))
}

async fn link(mut context: PageContext, id: String, sent: FormData) -> PageResult {
    let (peer, number) = (open(&mut context, &id).await?, sent.one("number"));
    let why = if number.is_empty() {
        late(context.locale.say("page-serve-link-empty"))
    } else if peer.by_code && sent.one("same") != "yes" {
        late(context.locale.say("page-serve-link-compare"))
    } else if let Err(error) = context.try_call(SetPeerCustomer::new(&peer.id).customer(number)).await {
        late(context.refusal(&error)?)
    } else {
        let said = context.locale.say(msg!("page-serve-linked", peer = &peer.peer, number));
        return Ok(context.done(&customer_path(&peer.id), said));
    };
    context.said = Some(why);
    number_form(&context, &peer, number)
}

async fn unlink(mut context: PageContext, id: String) -> PageResult {
    let peer = open(&mut context, &id).await?;
    context.call(SetPeerCustomer::new(&peer.id)).await?;
    Ok(context.done(&customer_path(&peer.id), context.locale.about("page-serve-unlinked", &peer.peer)))
}

async fn rename(mut context: PageContext, id: String, sent: FormData) -> PageResult {
    let peer = open(&mut context, &id).await?;
    // The input `chosen` starts empty, so even the present name in it was typed. The input `name` starts filled in.
    let (here, to) = (customer_path(&peer.id), sent.some("chosen").unwrap_or_else(|| sent.one("name")));
    if to.is_empty() || sent.one("name") == peer.peer {
        return Ok(go(&here));
    }
    let renamed = context.try_call(RenamePeer::new(&peer.id, to)).await;
    renamed.map_err(|error| context.refused(&here, &error))?;
    Ok(context.done(&here, context.locale.about("page-renamed", to)))
}

async fn end_first(mut context: PageContext, id: String) -> PageResult {
    let peer = open(&mut context, &id).await?;
    let (locale, name) = (&context.locale, &peer.peer);
    let yes = html! { span { (locale.about("page-end-do", name)) } };
    let content = html! {
        (back_to(&peer))
        div.top { h1 { (locale.about("page-end-title", name)) } p.lead { (who(locale, &peer)) } }
        ul.terms {
            @for id in ["page-serve-end-loans", "page-serve-end-silence", "page-serve-end-records"] {
                li { span { (locale.about(id, name)) } }
            }
        }
        (context.confirm(&below(&peer, "end"), &[], yes, &customer_path(&peer.id), "page-end-not"))
    };
    Ok(context.question(Tab::Customers, &locale.text(msg!("page-end-title", peer = name)), &content))
}

async fn end(mut context: PageContext, id: String) -> PageResult {
    let peer = open(&mut context, &id).await?;
    context.call(ForgetPeer::new(&peer.id)).await?;
    Ok(context.done("/customers", context.locale.about("page-ended", &peer.peer)))
}
