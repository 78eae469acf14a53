//! Screens on which a company links a customer to its own number, renames them, or disconnects.

use allod_api::{ForgetPeer, PeerJson, RenamePeer, SetPeerCustomer, Text};
use maud::{Markup, html};

use super::{load_customer, render_identity, subpath};
use crate::{
    framework::{
        Choice, Field, FormData, PageContext, PageResult, Routes, customer_names::petname_text,
        customer_path, parts::*, redirect, warning_span,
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

/// Renders the six words that the customer's receipt shows too.
pub fn render_words(peer: &PeerJson) -> Markup {
    html! {
        ol.words lang="en" aria-label=(say_text("page-serve-words")) {
            @for word in &peer.receipt_words { li { (word) } }
        }
    }
}

/// Renders the disclosures of a customer's screen with their six words and the form for their name.
pub fn render_folds(context: &PageContext, peer: &PeerJson) -> Markup {
    html! {
        @if peer.by_code {
            (fold("page-serve-words", html! { (render_words(peer)) (footnote("page-serve-by-code")) }))
        }
        (context.folded_form("page-company-rename", subpath(peer, "name"), "page-save", name_field(peer)))
    }
}

async fn ask_number(context: PageContext, id: String) -> PageResult {
    let peer = load_customer(&context, &id).await?;
    number_form(&context, &peer, peer.customer.as_text())
}

fn number_form(context: &PageContext, peer: &PeerJson, number: &str) -> PageResult {
    let name = &petname_text(peer);
    context.sheet("page-serve-link").show(html! {
        (heading(say_about("page-serve-link-title", name), render_identity(peer)))
        (context.form(subpath(peer, "number"), html! {
            (Field::text("number", "page-serve-link-how", number))
            @if peer.by_code {
                (Card::untitled().padded(render_words(peer)).part(
                    Choice::checkbox("same", "same", "yes")
                        .required(true)
                        .label_with_title("page-serve-same", "page-serve-same-how")
                ))
            }
            (decision(
                say_about("page-serve-link-gets", name),
                secondary_button_to(customer_path(&peer.id), "page-not-now"),
                main_button("customer-list-link"),
            ))
        }))
    })
}

async fn link(mut context: PageContext, id: String, sent: FormData) -> PageResult {
    let peer = load_customer(&context, &id).await?;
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
            msg!("page-serve-linked", peer = &petname_text(&peer), number),
        ));
    };
    context.flash = Some(why);
    number_form(&context, &peer, number)
}

async fn unlink(context: PageContext, id: String) -> PageResult {
    let peer = load_customer(&context, &id).await?;
    context.call(SetPeerCustomer::new(&peer.id)).await?;
    Ok(context.redirect_with_success(
        customer_path(&peer.id),
        say_about("page-serve-unlinked", &petname_text(&peer)),
    ))
}

async fn rename(context: PageContext, id: String, sent: FormData) -> PageResult {
    let peer = load_customer(&context, &id).await?;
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
    let peer = load_customer(&context, &id).await?;
    let title = msg!("page-end-title", peer = &petname_text(&peer));
    let consequences = [
        (Icon::TakeBack, "page-serve-end-loans"),
        (Icon::Message, "page-serve-end-silence"),
        (Icon::Bill, "page-serve-end-records"),
    ]
    .map(|(icon, text)| Row::plain(text).badge(icon_badge(Tone::Plain, icon)));
    let back = customer_path(&peer.id);

    context.sheet(&title).show(html! {
        (heading(title, render_identity(&peer)))
        (card(rows(consequences)))
        (context.confirmation_form(subpath(&peer, "end"), &[], "page-end-link", back, "page-not-now"))
    })
}

async fn end(context: PageContext, id: String) -> PageResult {
    let peer = load_customer(&context, &id).await?;
    context.call(ForgetPeer::new(&peer.id)).await?;
    Ok(context.redirect_with_success("/customers", say_about("page-ended", &petname_text(&peer))))
}
