//! The screen on which the user chooses between a lent or typed value and a file's.

use allod_api::{RemovePath, SetFields, SetItemJson};
use allod_messages::fields;
use allod_page::framework::{
    Choice, FormData, PageContext, PageResult, locked, parts::*, redirect,
};
use itertools::Itertools;
use maud::{Html, html};
use serde_json::Value;

use super::{LastUpload, Outcome, forget_after_erasure, last_outcomes};

pub(super) const PATH: &str = "/import/held";

/// A value that a file would change though others have it, or the user typed it.
pub(super) struct HeldValue<'v> {
    path: &'v str,
    current: &'v Value,
    in_file: &'v Value,
    /// Who has it. Nobody may have a typed one.
    peers: Vec<&'v str>,
    file: &'v str,
}

/// Returns the values that wait for a choice, each field once. Records about another customer are
/// excluded, since no confirmation would change them.
pub(super) fn waiting_values(outcomes: &[Outcome]) -> Vec<HeldValue<'_>> {
    let mut values: Vec<HeldValue<'_>> = Vec::new();
    for outcome in outcomes {
        let held_back = outcome.read.iter().flat_map(|answer| &answer.held_back);
        for held in held_back.filter(|held| !held.about_other) {
            let path = held.path.as_str();
            let peer = held.peer.as_str();
            match values.iter_mut().find(|known| known.path == path) {
                Some(known) if peer.is_empty() || known.peers.contains(&peer) => {}
                Some(known) => known.peers.push(peer),
                None => values.push(HeldValue {
                    path,
                    current: &held.now,
                    in_file: &held.then,
                    peers: Vec::from_iter((!peer.is_empty()).then_some(peer)),
                    file: &outcome.name,
                }),
            }
        }
    }
    values
}

pub(super) async fn ask(context: PageContext) -> PageResult {
    forget_after_erasure(&context).await?;
    let outcomes = last_outcomes(&context);
    let values = waiting_values(&outcomes);
    if values.is_empty() {
        return Ok(redirect("/import"));
    }

    let answers = outcomes.iter().flat_map(|outcome| &outcome.read);
    let unlisted: u64 = answers.map(|answer| answer.held_back_more).sum();
    let later = secondary_button_to("/import/done", "page-ask-later");
    context.sheet("page-held-title").show(html! {
        (headline("page-held-title"))
        (context.form(PATH, html! {
            @for (place, value) in values.iter().enumerate() { (render_choices(place, value)) }
            @if unlisted > 0 { (footnote(msg!("import-and-more", count = unlisted))) }
            (decision("page-held-lead", later, main_button("page-save")))
        }))
    })
}

/// Renders the two values to choose from. The current one is preselected.
fn render_choices(place: usize, held: &HeldValue<'_>) -> Html {
    let locale = locale();
    let value = |value: &Value| marked_value(&fields::format_untyped(&locale, value));
    let is_lent = !held.peers.is_empty();
    let current = if is_lent {
        locale.say_about_peers("page-held-have", &held.peers)
    } else {
        say("page-held-own")
    };
    let in_file = html! {
        (msg!("page-source-file", file = held.file))
        @if is_lent { " · " (locale.say_about_peers("page-held-get", &held.peers)) }
    };

    html! {
        fieldset.asked {
            legend { (fields::selector_label(&locale, held.path)) }
            div.fields {
                (Choice::radio(held.path, &format!("a{place}"), "now")
                    .checked(true)
                    .detail(current, value(held.current)))
                (Choice::radio(held.path, &format!("b{place}"), "then").detail(in_file, value(held.in_file)))
            }
        }
    }
}

/// A value that was chosen from a file counts as typed by the user. All others stay as they are.
pub(super) async fn save(context: PageContext, sent: FormData) -> PageResult {
    forget_after_erasure(&context).await?;
    let outcomes = last_outcomes(&context);
    let mut chosen = waiting_values(&outcomes);
    chosen.retain(|held| sent.value(held.path) == "then");

    let (removed, changed): (Vec<_>, Vec<_>) =
        chosen.iter().partition(|held| held.in_file.is_null());
    if !changed.is_empty() {
        let items = changed
            .iter()
            .map(|held| SetItemJson::new(held.path, held.in_file.clone()))
            .collect_vec();
        context.call(SetFields::new(items)).await?;
    }
    for held in removed {
        context.call(RemovePath::new(held.path)).await?;
    }

    let upload = context.page.screen_state::<LastUpload>();
    for answer in locked(&upload.outcomes)
        .iter_mut()
        .flat_map(|outcome| &mut outcome.read)
    {
        answer.held_back.clear();
    }

    if !chosen.is_empty() && chosen.iter().all(|held| held.peers.is_empty()) {
        return Ok(context.redirect_with_success("/import/done", "page-saved"));
    }
    Ok(context.redirect_with_message("/import/done", msg!("page-held-kept", count = chosen.len())))
}
