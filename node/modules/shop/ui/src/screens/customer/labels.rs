//! Screens on which a company links a customer to its own number, renames them, or disconnects.

use allod_api::{CheckCustomerNumber, ForgetPeer, PeerJson, RenamePeer, SetPeerCustomer, Text};
use allod_messages::customers::short_number;
use allod_page::{
    framework::{
        Choice, Field, FormData, PageContext, PageError, PageResult, Routes,
        customer_names::petname_text, customer_path, parts::*, redirect, warning_span,
    },
    peers::name_field,
};
use maud::{Html, html};

use super::{CONFIRMED, confirmation, load_customer, render_identity, subpath};

pub fn routes() -> Routes {
    Routes::new()
        .get_post("/customers/{id}/number", ask_number, link)
        .post("/customers/{id}/unlink", unlink)
        .post("/customers/{id}/name", rename)
        .get_post("/customers/{id}/end", ask_to_end, end)
}

/// Renders the disclosure of a customer's screen with the form for their name.
pub fn render_rename(context: &PageContext, peer: &PeerJson) -> Html {
    let path = subpath(peer, "name");
    context.folded_form("page-company-rename", path, "page-save", name_field(peer))
}

async fn ask_number(context: PageContext, id: String) -> PageResult {
    let peer = load_customer(&context, &id).await?;
    number_form(&context, &peer, peer.customer.as_text(), Html::default())
}

fn number_form(context: &PageContext, peer: &PeerJson, number: &str, question: Html) -> PageResult {
    let name = &petname_text(peer);
    context.sheet("page-serve-link").show(html! {
        (heading(say_about("page-serve-link-title", name), render_identity(peer)))
        (context.form(subpath(peer, "number"), html! {
            (Field::text("number", "page-serve-link-how", number))
            (question)
            @if peer.by_code { (render_comparison(peer)) }
            (decision(
                say_about("page-serve-link-gets", name),
                secondary_button_to(customer_path(&peer.id), "page-not-now"),
                main_button("customer-list-link"),
            ))
        }))
    })
}

/// Renders the check that a customer who came by a code is who the company takes them for. They
/// have six words only once they have used an invitation, and until then only a receipt's number.
fn render_comparison(peer: &PeerJson) -> Card {
    let same = Choice::checkbox("same", "same", "yes").required(true);
    if peer.words.is_empty() {
        let number = peer.number.map(|it| short_number(&locale(), it));
        let title = msg!(
            "page-serve-same-number",
            number = &number.unwrap_or_default()
        );
        return Card::untitled().part(same.label_with_title(title, "page-serve-same-number-how"));
    }

    Card::untitled()
        .padded(word_list(&peer.words))
        .part(same.label_with_title("page-serve-same", "page-serve-same-how"))
}

async fn link(mut context: PageContext, id: String, sent: FormData) -> PageResult {
    let peer = load_customer(&context, &id).await?;
    let number = sent.value("number");
    if !number.is_empty()
        && sent.value(CONFIRMED) != number
        && let Some(doubt) = find_doubt(&context, &peer, number).await?
    {
        context.flash = Some(failure_text(doubt));
        return number_form(&context, &peer, number, confirmation(number));
    }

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
    number_form(
        &context,
        &peer,
        number,
        hidden_field(CONFIRMED, sent.value(CONFIRMED)),
    )
}

/// Says why this number is probably not this customer's.
async fn find_doubt(
    context: &PageContext,
    peer: &PeerJson,
    number: &str,
) -> Result<Option<Html>, PageError> {
    let check = context.call(CheckCustomerNumber::new(number)).await?;
    if let Some(holder) = check.holder.filter(|holder| *holder != peer.id) {
        let holder = context.load_peer(&holder).await?;
        let peer = petname_text(&holder);
        let number = holder.customer.as_deref().unwrap_or(number);
        return Ok(Some(say(msg!("page-serve-link-taken", peer, number))));
    }
    if check.contacts > 1 {
        return Ok(Some(say(msg!(
            "page-serve-link-several",
            number,
            count = check.contacts
        ))));
    }
    Ok(check
        .listed_as
        .map(|listed| say(msg!("page-serve-link-similar", number, listed))))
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
