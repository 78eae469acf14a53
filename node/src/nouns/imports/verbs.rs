//! `import`, `imports`: a file goes to the node as it is, and the node says what is new, what it left out, and what waits for a yes.

use allod_protocol::{id::SHOWN_LETTERS, refusal::Code};
use clap::Args;
use hyper::Method;
use serde_json::{Value, json};

use super::{
    batch::{Batch, ImportArgs},
    how,
};
use crate::{
    cli::{
        Session,
        arguments::Page,
        asking,
        ending::{Done, Ending, facts_of},
        forms,
        listing::{self, Listing, Paging},
        screen::{Screen, Table},
    },
    client::{Body, IMPORT_DEADLINE, Url},
    import::said,
    messages::{Facts, Lang, for_shell, plain},
};

/// Skipped parts shown to people; JSON has all.
const SKIPPED_SHOWN: usize = 20;
/// The same of what others have.
const HELD_BACK_SHOWN: usize = 20;
/// Names of records in one sentence.
const NAMES_SHOWN: usize = 3;

pub async fn import(session: &Session, args: ImportArgs) -> Done {
    if let Some(id) = &args.undo {
        return undo(session, id, &args).await;
    }
    let screen = &session.screen;
    if args.how {
        return how::show(screen, &args);
    }
    let mut batch = Batch::new(session, &args);
    let (mut all, failed) = batch.bring().await?;
    // People have read what is wrong with each.
    let failed = failed.map(|ending| Err(if screen.is_json() { ending } else { Ending::Reported(ending.exit()) }));
    if all["records"].is_null() {
        return failed.unwrap_or_else(|| Err(Ending::failed(Code::Invalid, "cli-import-no-file", Facts::none())));
    }
    let is_asked = !args.yes && !args.dry_run && asking::has_terminal() && has_held_back(&all);
    if !screen.is_json() {
        show(screen, &args, &all)?;
    }
    if is_asked && !held_back(session, &all, "import-would-reach").await? {
        screen.note(&screen.word("import-not-released"));
    } else if is_asked {
        for answer in batch.again_with_yes(all["import"].as_str()).await? {
            release(&mut all, &answer);
        }
        if !screen.is_json() {
            screen.say("import-released", &Facts::none())?;
        }
    } else if has_held_back(&all) {
        show_held_back(screen, &all, if args.dry_run { "import-would-reach" } else { "import-held-back" }, &args)?;
    }
    if screen.is_json() {
        screen.json(&all)?;
    }
    let skipped = all["skipped"].as_array().map_or(0, Vec::len) as u64;
    if let Some(failed) = failed {
        return failed;
    }
    if args.strict && skipped > 0 {
        return Err(Ending::failed(Code::Failed, "cli-import-skipped", Facts::none().number("count", skipped)));
    }
    if args.strict && has_held_back(&all) {
        return Err(Ending::failed(Code::Failed, "cli-import-held-back", Facts::none()));
    }
    Ok(())
}

/// What was held back came in after all.
fn release(all: &mut Value, answer: &Value) {
    all["held_back"] = json!([]);
    all["held_back_more"] = 0.into();
    for item in answer["brought"].as_array().into_iter().flatten() {
        let brought = all["brought"].as_array_mut().expect("the node lists them");
        if brought.iter().all(|known| known["record"] != item["record"]) {
            brought.push(item.clone());
            all["changed"] = (forms::number(&all["changed"]) + 1).into();
            all["unchanged"] = forms::number(&all["unchanged"]).saturating_sub(1).into();
        }
    }
}

fn has_held_back(answer: &Value) -> bool {
    answer["held_back"].as_array().is_some_and(|held| !held.is_empty())
}

/// Shows who would get what instead of what, and asks.
async fn held_back(session: &Session, answer: &Value, shown: &str) -> Done<bool> {
    let screen = &session.screen;
    screen.note(&reach(screen, answer, shown, ""));
    asking::confirm(session, "import-reach-ask", &peers(answer)).await
}

fn show_held_back(screen: &Screen, answer: &Value, id: &str, args: &ImportArgs) -> Done {
    if screen.is_json() {
        return Ok(());
    }
    screen.print(&reach(screen, answer, id, &typed_again(args)))
}

/// The same command, for a person to add an option to.
fn typed_again(args: &ImportArgs) -> String {
    let mut again = vec!["allod import".to_owned()];
    again.extend(args.file.iter().map(|path| for_shell(&plain(&path.display().to_string()))));
    again.extend(args.me.then(|| "--me".to_owned()));
    let map = args.map.as_ref().map(|path| path.display().to_string());
    for (option, word) in
        [("--kind", &args.kind), ("--format", &args.format), ("--map", &map), ("--about", &args.about)]
    {
        again.extend(word.iter().map(|word| format!("{option} {}", for_shell(&plain(word)))));
    }
    again.join(" ")
}

/// The names of those whom a change would reach.
fn peers(answer: &Value) -> Facts {
    let mut names: Vec<String> = listed(answer, "held_back").iter().map(|held| forms::text(&held["peer"])).collect();
    names.sort();
    names.dedup();
    Facts::none().number("count", names.len() as u64).text("peers", names.join(", "))
}

fn reach(screen: &Screen, answer: &Value, id: &str, again: &str) -> String {
    let held = listed(answer, "held_back");
    let row = |_: &Screen, held: &Value| {
        [
            forms::text(&held["path"]),
            forms::value(&held["now"]),
            forms::value(&held["then"]),
            forms::text(&held["peer"]),
        ]
    };
    let columns = ["column-path", "column-now", "column-then", "column-peer"];
    let table = listing::table(screen, &columns, &row, &held[..held.len().min(HELD_BACK_SHOWN)]);
    let more = (held.len().saturating_sub(HELD_BACK_SHOWN)) as u64 + forms::number(&answer["held_back_more"]);
    let facts = peers(answer).text("again", again);
    let mut lines = vec![screen.text(id, &facts), screen.draw(table)];
    if more > 0 {
        lines.push(screen.text("import-and-more", &Facts::none().number("count", more)));
    }
    lines.join("\n")
}

fn listed<'v>(answer: &'v Value, key: &str) -> &'v [Value] {
    answer[key].as_array().map_or(&[], Vec::as_slice)
}

/// Where and why, in the reader's language; in English where the catalogue lacks what a newer node says.
fn skipped_row(screen: &Screen, item: &Value) -> [String; 2] {
    let known = item["id"].as_str().filter(|id| screen.lang() != Lang::English && screen.has(id));
    let (place, why) = match known {
        Some(id) => said(screen.lang(), id, &facts_of(&item["facts"])),
        None => (forms::value(&item["where"]), forms::text(&item["why"])),
    };
    [item["file"].as_str().map_or(place.clone(), |file| format!("{}, {place}", plain(file))), why]
}

/// What came in and where it went, in the words of its kind.
fn show(screen: &Screen, args: &ImportArgs, answer: &Value) -> Done {
    let brought = listed(answer, "brought");
    let is_new = |item: &&Value| item["state"] == "new";
    let dry = args.dry_run;
    let counted = |key: &str| forms::number(&answer[key]);
    if answer["mails"].is_number() {
        screen.say("companies-mail-read", &Facts::none().number("count", counted("mails")))?;
    }
    for (id, count, items) in [
        (
            if dry { "import-would-add" } else { "import-added" },
            counted("new"),
            brought.iter().filter(is_new).collect::<Vec<_>>(),
        ),
        (
            if dry { "import-would-change" } else { "import-changed" },
            counted("changed"),
            brought.iter().filter(|item| !is_new(item)).collect(),
        ),
    ] {
        if count > 0 {
            let facts = Facts::none().number("count", count).text("kind", kind_of(&items));
            screen.say(id, &facts.text("names", names(screen, &items, count)))?;
        }
    }
    // What is held back counts as unchanged, and is said apart.
    let unchanged =
        if has_held_back(answer) { 0 } else { counted("unchanged").saturating_sub(counted("stay_removed")) };
    let is_all = u64::from(brought.is_empty());
    for (id, count) in [("import-unchanged", unchanged), ("import-stay-removed", counted("stay_removed"))] {
        if count > 0 {
            screen.say(id, &Facts::none().number("count", count).number("is_all", is_all))?;
        }
    }
    match brought {
        _ if args.dry_run => screen.say("import-dry", &Facts::none())?,
        _ if answer["format"] == "mail" => screen.say("companies-next-list", &Facts::none())?,
        [] => {}
        [only] => screen.say("import-look", &Facts::none().text("record", forms::text(&only["record"])))?,
        many => match kind_of(&many.iter().collect::<Vec<_>>()) {
            kind if kind.is_empty() => screen.say("import-look-at-all", &Facts::none())?,
            kind => screen.say("import-look-at-kind", &Facts::none().text("kind", kind))?,
        },
    }
    show_skipped(screen, args, answer)
}

/// The kind of all these records, if they have one in common.
fn kind_of(items: &[&Value]) -> String {
    let kind = |item: &Value| forms::text(&item["record"]).split('/').next().unwrap_or_default().to_owned();
    let first = items.first().map(|item| kind(item)).unwrap_or_default();
    if items.iter().all(|item| kind(item) == first) { first } else { String::new() }
}

/// What a person calls them, as far as one reads it.
fn names(screen: &Screen, items: &[&Value], count: u64) -> String {
    let named = items.iter().filter_map(|item| item["name"].as_str());
    let named: Vec<&str> =
        named.take(if count as usize > NAMES_SHOWN + 1 { NAMES_SHOWN } else { NAMES_SHOWN + 1 }).collect();
    let more = count - named.len() as u64;
    let names = named.join(", ");
    if named.is_empty() || more == 0 {
        return names;
    }
    screen.text("import-names-more", &Facts::none().text("names", names).number("count", more))
}

fn show_skipped(screen: &Screen, args: &ImportArgs, answer: &Value) -> Done {
    let skipped = listed(answer, "skipped");
    if skipped.is_empty() {
        return Ok(());
    }
    screen.say("import-left-out", &Facts::none().number("count", skipped.len() as u64))?;
    let shown = &skipped[..skipped.len().min(SKIPPED_SHOWN)];
    let table: Table = listing::table(screen, &["column-where", "column-why"], &skipped_row, shown);
    screen.table(table)?;
    if skipped.len() > shown.len() {
        let file = args.file.iter().map(|path| path.display().to_string()).next().unwrap_or_default();
        let facts = Facts::none()
            .number("count", (skipped.len() - shown.len()) as u64)
            .number("is_told", u64::from(args.kind.is_some()))
            .text("kind", args.kind.clone().unwrap_or_default())
            .text("file", file);
        screen.say("import-more-skipped", &facts)?;
    }
    Ok(())
}

#[derive(Args, Debug)]
pub struct ImportsArgs {
    #[command(flatten)]
    pub page: Page,
}

pub async fn imports(session: &Session, args: ImportsArgs) -> Done {
    let row = |screen: &Screen, import: &Value| {
        [
            short_id(&import["import"]),
            screen.time(&import["at"]),
            files_of(screen, import),
            forms::number(&import["new"]).to_string(),
            forms::number(&import["changed"]).to_string(),
            screen.time(&import["undone"]),
        ]
    };
    let columns = ["column-import", "column-at", "column-files", "column-new", "column-changed", "column-undone"];
    Listing { url: Url::new("/v1/imports"), paging: Paging::ByNode, columns, row: &row, empty: "no-imports" }
        .show(session, &args.page)
        .await
}

fn files_of(screen: &Screen, import: &Value) -> String {
    match listed(import, "files") {
        [] => String::new(),
        [one] => forms::text(one),
        [first, others @ ..] => {
            let facts = Facts::none().text("names", forms::text(first)).number("count", others.len() as u64);
            screen.text("import-names-more", &facts)
        }
    }
}

/// People see the beginning of an id.
fn short_id(id: &Value) -> String {
    forms::text(id).chars().take("n-".len() + SHOWN_LETTERS).collect()
}

async fn undo(session: &Session, id: &str, args: &ImportArgs) -> Done {
    let screen = &session.screen;
    let url = Url::new("/v1/imports").part(id).part("undo");
    let undone = async |yes| session.call(Method::POST, &url, Body::Json(json!({ "yes": yes })), IMPORT_DEADLINE).await;
    let mut answer = undone(args.yes).await?;
    if has_held_back(&answer) && !args.yes && asking::has_terminal() {
        if held_back(session, &answer, "import-undo-would-reach").await? {
            let more = undone(true).await?;
            for key in ["removed", "restored", "kept"] {
                answer[key] = (forms::number(&answer[key]) + forms::number(&more[key])).into();
            }
            for key in ["held_back", "held_back_more", "undone"] {
                answer[key] = more[key].clone();
            }
        }
    } else if has_held_back(&answer) && !screen.is_json() {
        screen.print(&reach(
            screen,
            &answer,
            "import-undo-held-back",
            &format!("allod import --undo {}", short_id(&answer["import"])),
        ))?;
    }
    if screen.is_json() {
        screen.json(&answer)?;
    } else {
        let mut is_any = false;
        for (id, key) in [("import-undone", "removed"), ("import-restored", "restored"), ("import-kept", "kept")] {
            let count = forms::number(&answer[key]);
            if count > 0 {
                is_any = true;
                screen.say(id, &Facts::none().number("count", count))?;
            }
        }
        if !is_any && !has_held_back(&answer) {
            screen.say("import-nothing-to-undo", &Facts::none())?;
        }
    }
    if args.strict && has_held_back(&answer) {
        return Err(Ending::failed(Code::Failed, "cli-import-held-back", Facts::none()));
    }
    Ok(())
}
