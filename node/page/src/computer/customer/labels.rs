//! Screens on which a company links a customer to its own number, renames them, or disconnects.

use allod_api::{ForgetPeer, PeerJson, RenamePeer, SetPeerCustomer, Text};
use allod_protocol::step::command::PeerState;
use maud::{Markup, html};

use super::{back_to, below, open, who};
use crate::{
    framework::{
        Choice, Field, FormData, PageContext, PageResult, Routes, Tab, customer_path, parts::*,
        redirect, warning_span,
    },
    peers::name_field,
};

pub fn routes() -> Routes {
    Routes::new()
        .get_post("/customers/{id}/number", ask_number, link)
        .post("/customers/{id}/unlink", unlink)
        .post("/customers/{id}/name", rename)
        .get_post("/customers/{id}/end", ask_to_end, end)
}

fn words(peer: &PeerJson) -> Markup {
    html! {
        @if peer.by_code {
            p { (say_about("page-serve-by-code", &peer.peer)) }
            ol.words lang="en" { @for word in &peer.words { li { (word) } } }
        }
    }
}

/// The part of a customer's screen that says and changes who they are to the company.
pub fn section(context: &PageContext, peer: &PeerJson, sharing_number: u64) -> Markup {
    let name = &peer.peer;
    let link = if peer.customer.is_some() {
        "page-serve-relink"
    } else {
        "page-serve-link"
    };
    let has_content =
        context.is_owner() || peer.by_code || peer.customer.is_none() || sharing_number > 0;
    if !has_content {
        return Markup::default();
    }

    html! {
        section.part #who {
            (subheading("page-serve-who"))
            (words(peer))
            @if peer.customer.is_none() && !context.is_owner() { (muted_paragraph("staff-owner-links")) }
            @if sharing_number > 0 { p { (msg!("page-serve-shared", count = sharing_number)) } }
            div.actions {
                (secondary_button_to(below(peer, "number"), link))
                @if peer.customer.is_some() {
                    (context.post_button("", "second", below(peer, "unlink"), "page-serve-unlink"))
                }
            }
            (context.drawer_form("page-company-rename", below(peer, "name"), "page-save", name_field(peer)))
        }
        @if peer.state != PeerState::Closed && context.is_owner() {
            section.note {
                h2 { (say_about("page-end-short", name)) }
                p { (say_about("page-serve-end-loans", name)) }
                (link_line(below(peer, "end"), "page-end-link"))
            }
        }
    }
}

async fn ask_number(context: PageContext, id: String) -> PageResult {
    let peer = open(&context, &id).await?;
    number_form(&context, &peer, peer.customer.as_text())
}

fn number_form(context: &PageContext, peer: &PeerJson, number: &str) -> PageResult {
    let name = &peer.peer;
    let label = with_hint("peer-column-customer", "page-serve-link-how");
    context
        .question_screen(Tab::Customers, "page-serve-link")
        .show(html! {
            (back_to(peer))
            (heading(say_about("page-serve-link-title", name), who(peer)))
            (context.form(below(peer, "number"), html! {
                (Field::text("number", label, number))
                @if peer.by_code {
                    div.part {
                        (words(peer))
                        (Choice::checkbox("same", "same", "yes")
                            .required(true)
                            .label_with_title("page-serve-same", "page-serve-same-how"))
                    }
                }
                (note("page-serve-link-sure", msg!("page-serve-link-gets", peer = name)))
                (submit_or("page-serve-link-do", customer_path(&peer.id), "page-not-now"))
            }))
        })
}

async fn link(mut context: PageContext, id: String, sent: FormData) -> PageResult {
    let peer = open(&context, &id).await?;
    let number = sent.value("number");
    let why = if number.is_empty() {
        failure_text("page-serve-link-empty")
    } else if peer.by_code && sent.value("same") != "yes" {
        failure_text("page-serve-link-compare")
    } else if let Err(error) = context
        .try_call(SetPeerCustomer::new(&peer.id).customer(number))
        .await
    {
        warning_span(context.refusal_text(&error)?)
    } else {
        return Ok(context.redirect_with_success(
            customer_path(&peer.id),
            msg!("page-serve-linked", peer = &peer.peer, number),
        ));
    };
    context.flash = Some(why);
    number_form(&context, &peer, number)
}

async fn unlink(context: PageContext, id: String) -> PageResult {
    let peer = open(&context, &id).await?;
    context.call(SetPeerCustomer::new(&peer.id)).await?;
    Ok(context.redirect_with_success(
        customer_path(&peer.id),
        say_about("page-serve-unlinked", &peer.peer),
    ))
}

async fn rename(context: PageContext, id: String, sent: FormData) -> PageResult {
    let peer = open(&context, &id).await?;
    // The input `chosen` starts empty, so even the present name in it was typed. The input `name`
    // starts filled in.
    let here = customer_path(&peer.id);
    let to = sent.value_or("chosen", sent.value("name"));
    if to.is_empty() || sent.value("name") == peer.peer {
        return Ok(redirect(&here));
    }

    context
        .call_or_redirect(RenamePeer::new(&peer.id, to), &here)
        .await?;
    Ok(context.redirect_with_success(&here, say_about("page-renamed", to)))
}

async fn ask_to_end(context: PageContext, id: String) -> PageResult {
    let peer = open(&context, &id).await?;
    let name = &peer.peer;
    let yes = html! { span { (say_about("page-end-do", name)) } };
    let title = msg!("page-end-title", peer = name);
    context.question_screen(Tab::Customers, &title).show(html! {
        (back_to(&peer))
        (heading(title, who(&peer)))
        ul.terms {
            @for id in ["page-serve-end-loans", "page-serve-end-silence", "page-serve-end-records"] {
                (term_item(say_about(id, name)))
            }
        }
        (context.confirmation_form(below(&peer, "end"), &[], yes, customer_path(&peer.id), "page-end-not"))
    })
}

async fn end(context: PageContext, id: String) -> PageResult {
    let peer = open(&context, &id).await?;
    context.call(ForgetPeer::new(&peer.id)).await?;
    Ok(context.redirect_with_success("/customers", say_about("page-ended", &peer.peer)))
}
