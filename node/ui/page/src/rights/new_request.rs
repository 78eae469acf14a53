//! Screens on which the person chooses the company and the right for a new request.

use allod_api::{ADDRESS_PATH, PeerJson, RequestRight, RightWord, ShowPeer, Url};
use allod_messages::rights::{correct_path, path};
use axum::response::Response;
use maud::{Html, html};

use crate::{
    domain::identity,
    framework::{
        Choice, Field, FormData, PageContext, PageResult, TextArea, parse_choice, parts::*,
        redirect, warning_span,
    },
};

/// The rights that are offered first, each with the id of its hint.
const USUAL_RIGHTS: [(RightWord, &str); 3] = [
    (RightWord::Access, "letter-hint-access"),
    (RightWord::Rectify, "letter-hint-rectify"),
    (RightWord::Erase, "letter-hint-erase"),
];

/// The rights that are folded away.
const RARE_RIGHTS: [(RightWord, &str); 5] = [
    (RightWord::Object, "letter-hint-object"),
    (RightWord::Restrict, "letter-hint-restrict"),
    (RightWord::Port, "letter-hint-port"),
    (RightWord::Review, "letter-hint-review"),
    (RightWord::Undo, "letter-hint-undo"),
];

/// The screen that begins a request for this right.
pub fn request_path(who: &str, right: &str) -> Url {
    Url::new("/requests/new")
        .with_param("who", who)
        .with_param("right", right)
}

pub async fn choose_company(context: &PageContext) -> PageResult {
    let companies = context.addressees().await?;
    let known = context
        .current_page(&companies)
        .iter()
        .map(|(handle, name)| {
            let link = Url::new("/requests/new").with_param("who", handle);
            Row::new(name_link(link, name)).badge(letter_badge(name))
        });

    context.sheet("page-request-new").show(html! {
        (back_link("/requests", "label-requests"))
        (headline("page-request-who"))
        form.inline action="/requests/new" {
            (Field::text("who", "letter-company", ""))
            (main_button("page-go-on"))
        }
        (card(rows(known)))
        (context.pager(companies.len()))
    })
}

/// Asks which right a request uses. It goes to `peer`. Without one, `letter_fields` asks what a
/// letter needs.
pub fn choose_right(
    context: &PageContext,
    chosen: &FormData,
    [addressee, who]: [&str; 2],
    peer: Option<&PeerJson>,
    letter_fields: &Html,
) -> Response {
    let is_move =
        chosen.value("right") == RightWord::Rectify.word() && chosen.value("path") == ADDRESS_PATH;
    let (title, way_back) = if is_move {
        ("letter-move-tell", "/move")
    } else {
        ("page-request-what", "/requests")
    };
    let header =
        PageHeader::new(say_about(title, who)).line(peer.map(identity).unwrap_or_default());
    let own_words = TextArea::new("text", "letter-own-words", chosen.value("text"));

    let (line, send) = match peer {
        Some(_) => (say_about("letter-direct", who), "label-send"),
        None => (Html::default(), "letter-show"),
    };

    context.sheet("page-request-new").response(html! {
        (header)
        form.stack method="post" action=(context.form_action("/requests")) data-still {
            (no_default_button())
            (hidden_field("who", addressee))
            (hidden(chosen, &["draft", "path", "on"]))
            @if is_move { (hidden(chosen, &["right"])) } @else { (render_rights(context, chosen, addressee, peer)) }
            (own_words.rows(2).max_length(1000))
            (letter_fields)
            @if is_move { (peer.map(render_correction_link).unwrap_or_default()) }
            (confirm_or_leave(line, send, way_back))
        }
    })
}

/// Renders a choice for each right. Only the chosen one shows its hint.
fn render_rights(
    context: &PageContext,
    chosen: &FormData,
    addressee: &str,
    peer: Option<&PeerJson>,
) -> Html {
    let chosen_right = chosen.value_or("right", "access");
    let is_rare = RARE_RIGHTS
        .iter()
        .any(|(right, _)| right.word() == chosen_right);
    let choice = |(right, hint): (RightWord, &'static str)| {
        Choice::radio("right", right.word(), right.word())
            .checked(right.word() == chosen_right)
            .label(html! { (bold(right.subject_id())) " " span.hint.if-ticked { (say(hint)) } })
    };

    html! {
        fieldset.card aria-label=(say_text("rights-column-request")) {
            @for right in USUAL_RIGHTS { (choice(right)) }
            details.fold open[is_rare] {
                summary { (say("label-something-else")) }
                div.part {
                    div { @for right in RARE_RIGHTS { (choice(right)) } }
                    // A cancellation has its own questions, which only a computer asks.
                    @if !context.is_phone() { (link_line(request_path(addressee, "cancel"), "right-cancel")) }
                    @if let Some(peer) = peer { (render_correction_link(peer)) }
                }
            }
        }
    }
}

fn render_correction_link(peer: &PeerJson) -> Html {
    link_line(
        correct_path(&peer.peer, "contact/me"),
        "letter-send-details",
    )
}

/// Renders a hidden field for each of these values of a form.
pub fn hidden(chosen: &FormData, names: &[&str]) -> Html {
    html! { @for name in names { (hidden_field(name, chosen.value(name))) } }
}

/// Asks to which company a rights request goes, and then which right it uses.
pub async fn new_request(mut context: PageContext, form: FormData) -> PageResult {
    let Some(addressee) = form.non_empty("who") else {
        return choose_company(&context).await;
    };

    let peer = match context.try_call(ShowPeer::new(addressee)).await {
        Ok(peer) => peer,
        Err(error) => {
            context.flash = Some(warning_span(context.refusal_text(&error)?));
            return choose_company(&context).await;
        }
    };
    Ok(choose_right(
        &context,
        &form,
        [&peer.id, &peer.peer],
        Some(&peer),
        &Html::default(),
    ))
}

/// Sends a rights request and redirects to it. If the node refuses, shows the form with the reason.
pub async fn send_request(mut context: PageContext, form: FormData) -> PageResult {
    let right: RightWord =
        parse_choice(form.value("right")).map_err(|error| context.error_screen(&error))?;
    let request = RequestRight::new(form.value("who"), right).text(form.value("text"));

    match context.try_call(request).await {
        Ok(answer) => Ok(redirect(path(&answer.request.request))),
        Err(error) => {
            context.flash = Some(warning_span(context.refusal_text(&error)?));
            new_request(context, form).await
        }
    }
}
