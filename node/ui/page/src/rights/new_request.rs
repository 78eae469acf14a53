//! Screens on which the person chooses the company and the right for a new request.

use allod_api::{ADDRESS_PATH, PeerJson, RightWord, Url};
use allod_messages::rights::correct_path;
use axum::response::Response;
use maud::{Html, html};

use crate::{
    domain::identity,
    framework::{Choice, Field, FormData, PageContext, PageResult, TextArea, parts::*},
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
    let companies = context.page.features().addressees(context).await?;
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
    let no = secondary_button_to(way_back, "page-not-now");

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
            (decision(line, no, main_button(send)))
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
