//! The fields and the calls that all forms for a new letter share.

use allod_api::{
    AddLetterStep, FieldJson, RequestJson, RequestState, RightWord, SentRequestJson, ShowCompany,
    ShowRight, StepKind, SuggestionsJson, Text, Who, WriteLetter,
};
use allod_client::ClientError;
use allod_page::framework::{
    Choice, Field, FormData, PageContext, labelled_control, own_detail, parts::*,
};
use maud::{Html, html};

use crate::screens::suggestions::Prefilled;

/// The email address and the postal address to fill in: those that the user confirmed, or else
/// those of a confirmed bill. Any other guess is left out, because submitting would confirm it.
pub fn addresses<'a>(
    chosen: &'a FormData,
    company: &'a Who,
    is_confirmed: bool,
    suggested: &'a SuggestionsJson,
) -> [Prefilled<'a>; 2] {
    let fields = [
        ("email", &company.email, &suggested.email),
        ("address", &company.address, &suggested.address),
    ];
    fields.map(|(name, noted, suggestion)| {
        let noted = if is_confirmed { noted.as_text() } else { "" };
        Prefilled::new(chosen, name, noted, suggestion.as_ref())
    })
}

/// Asks for the user's name, unless it is known.
pub fn render_name_field(chosen: &FormData, card: &[FieldJson]) -> Html {
    html! {
        @if own_detail(card, "name").is_empty() {
            (Field { autocomplete: "name", ..Field::text("name", "letter-your-name", chosen.value("name")) })
        }
    }
}

fn chosen_lang(sent: &FormData) -> &str {
    sent.value_or("lang", lang().as_str())
}

pub fn render_language_field(chosen: &FormData) -> Html {
    let select = html! {
        select #lang name="lang" {
            @for (tag, name) in [("en", "English"), ("fr", "Français")] {
                option value=(tag) lang=(tag) selected[tag == chosen_lang(chosen)] { (name) }
            }
        }
    };
    labelled_control("lang", &say("letter-language"), select)
}

/// Offers to put the user's postal address on the letter.
pub fn render_return_address(chosen: &FormData, card: &[FieldJson]) -> Html {
    let is_wanted = chosen.has("return");
    html! {
        @if card.iter().any(|field| field.path == "contact/me/street") {
            (Choice::checkbox("return", "return", "yes")
                .checked(is_wanted)
                .label(with_hint("letter-return", "letter-return-hint")))
        } @else if is_wanted {
            p.hint { (say("letter-no-address")) " " (link_to("/data/contact/me", "page-place-data")) }
        }
    }
}

/// A letter with what the form says about its language and its return address.
pub fn new_letter(who: &str, right: RightWord, sent: &FormData) -> WriteLetter {
    WriteLetter::new(who, right)
        .lang(chosen_lang(sent))
        .return_address(sent.has("return"))
}

/// Writes a letter, and closes the draft that it replaces. A letter that went out meanwhile stays.
pub async fn replace_draft(
    context: &PageContext,
    letter: WriteLetter,
    sent: &FormData,
) -> Result<SentRequestJson, ClientError> {
    let made = context.try_call(letter).await?;
    let draft = sent.value("draft");
    if find_draft(context, draft)
        .await?
        .is_some_and(|former| former.state == RequestState::Draft)
    {
        context
            .try_call(AddLetterStep::new(draft, StepKind::Withdrawn))
            .await?;
    }
    Ok(made)
}

pub async fn find_company(context: &PageContext, name: &str) -> Result<Option<Who>, ClientError> {
    Ok(context
        .try_call_or_none(ShowCompany::new(name))
        .await?
        .map(|company| company.who))
}

pub async fn find_draft(
    context: &PageContext,
    draft: &str,
) -> Result<Option<RequestJson>, ClientError> {
    if draft.is_empty() {
        Ok(None)
    } else {
        context.try_call_or_none(ShowRight::new(draft)).await
    }
}

/// Whether the form is for this right.
pub fn is_for(sent: &FormData, right: RightWord) -> bool {
    sent.value("right") == right.word()
}
