//! The wording of a move and its checklist, which the page and the terminal share.

use std::{collections::BTreeMap, sync::LazyLock};

use allod_api::{MoveJson, MoveRole, MoveStage, MoveTaskJson, MoveTaskState};
use allod_runtime::country;
use serde::Deserialize;

use allod_messages::{Lang, Message, Messages, letter_format::long_date, typeset};

/// The name of a public body and what it needs, in each language.
#[derive(Deserialize)]
struct PublicBody {
    en: [String; 2],
    fr: [String; 2],
    without: Option<ShorterName>,
}

/// The name of a group of public bodies without one that has a task of its own.
#[derive(Deserialize)]
struct ShorterName {
    /// A word of that one's name.
    body: String,
    en: String,
    fr: String,
}

static BODIES: LazyLock<BTreeMap<String, Vec<PublicBody>>> = data!("moving.toml");

/// The public bodies of a country, each with what it needs. Their names leave out a body that is
/// among the `listed` companies.
pub fn public_bodies(lives_in: &str, listed: &[String], lang: Lang) -> Vec<[String; 2]> {
    let bodies = country::find_code(lives_in)
        .and_then(|code| BODIES.get(code))
        .unwrap_or(&BODIES["any"]);
    bodies
        .iter()
        .map(|body| {
            let mut texts = lang.pick(&body.en, &body.fr).each_ref();
            let mut words = listed.iter().flat_map(|name| name.split(' '));
            if let Some(shorter) = &body.without
                && words.any(|word| word.eq_ignore_ascii_case(&shorter.body))
            {
                texts[0] = lang.pick(&shorter.en, &shorter.fr);
            }
            texts.map(|text| typeset(lang, text))
        })
        .collect()
}

/// The heading for the companies with this role in a move, such as banks, and a text about what
/// they need to be told.
pub fn role_texts(role: MoveRole, lang: Lang) -> [String; 2] {
    let ids = match role {
        MoveRole::Bank => ["letter-move-role-bank", "letter-move-needs-bank"],
        MoveRole::Employer => ["letter-move-role-employer", "letter-move-needs-employer"],
        MoveRole::Insurer => ["letter-move-role-insurer", "letter-move-needs-insurer"],
        MoveRole::Energy => ["letter-move-role-energy", "letter-move-needs-energy"],
        MoveRole::Public => ["letter-move-role-public", "letter-move-needs-public"],
        MoveRole::Landlord => ["letter-move-role-landlord", "letter-move-needs-landlord"],
        MoveRole::Phone => ["letter-move-role-phone", "letter-move-needs-phone"],
        MoveRole::Supplier => ["letter-move-role-supplier", "letter-move-needs-supplier"],
        MoveRole::Other => ["letter-move-role-other", "letter-move-needs-other"],
    };
    ids.map(|id| Messages::of(lang).text(id))
}

fn moving_day_text(view: &MoveJson, lang: Lang) -> String {
    view.day
        .map(|day| long_date(day.0, lang))
        .unwrap_or_default()
}

/// Where the move stands, in a few words.
pub fn title(view: &MoveJson, lang: Lang) -> Message {
    match view.stage {
        MoveStage::Unplanned => "moving-title".into(),
        MoveStage::Waiting => msg!("moving-title-waiting", date = moving_day_text(view, lang)),
        MoveStage::Restored | MoveStage::Edited => "moving-title-held".into(),
        MoveStage::Done if view.open_tasks().next().is_none() => "moving-title-done".into(),
        MoveStage::Moved | MoveStage::Done => "moving-title-moved".into(),
        MoveStage::Cancelled => "moving-title-cancelled".into(),
    }
}

/// Why the move is on hold, or else how much is left to do.
pub fn status(view: &MoveJson) -> Message {
    let count = view.open_tasks().count();
    match view.stage {
        MoveStage::Restored => "moving-restored".into(),
        MoveStage::Edited => "moving-edited".into(),
        MoveStage::Cancelled => msg!("moving-left-cancelled", count),
        _ => msg!("moving-left", count),
    }
}

/// When the new address takes effect.
pub fn effect(view: &MoveJson, lang: Lang) -> Message {
    let date = moving_day_text(view, lang);
    if view.is_due() {
        msg!("moving-effect-now", date)
    } else {
        msg!("moving-effect", date)
    }
}

/// The id of the message that says what a supplier of energy or water needs besides the address.
pub fn supply_advice_id(task: &MoveTaskJson) -> &'static str {
    if task.switched {
        "moving-switched"
    } else if task.follows {
        "moving-supply-follows"
    } else if task.role_guessed {
        "moving-supply-guessed"
    } else {
        "moving-supply"
    }
}

/// The id of the message about the state of one task on the moving checklist.
pub fn task_state_id(task: &MoveTaskJson, stage: MoveStage) -> &'static str {
    match task.state {
        MoveTaskState::Untold if task.role == MoveRole::Energy => supply_advice_id(task),
        MoveTaskState::Untold => "moving-is-untold",
        MoveTaskState::Unaddressed => "moving-is-unaddressed",
        MoveTaskState::Draft => "moving-is-draft",
        MoveTaskState::Outdated if stage == MoveStage::Cancelled => "moving-is-misled",
        MoveTaskState::Outdated => "moving-is-outdated",
        MoveTaskState::Paused => "moving-is-paused",
        MoveTaskState::Fixed if stage.has_moved() => "moving-is-fixed",
        MoveTaskState::Fixed => "moving-is-fixed-later",
        MoveTaskState::Follows => "moving-is-following",
        MoveTaskState::Sent => "moving-is-sent",
        MoveTaskState::Told => "moving-is-told",
        MoveTaskState::Skipped => "moving-is-skipped",
    }
}
