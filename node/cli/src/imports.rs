//! Importing files, undoing an import, and exporting. The file readers are in [`allod_formats::import`].

pub(crate) mod batch;
mod export;
mod how;
pub(crate) mod queue;
mod table_map;

use allod_api::{
    BroughtJson, BroughtState, HeldBackJson, ImportJson, ImportedFileState, ImportedJson, ListImports,
    SUMMED_RECORDS_MAX, SkippedJson, UndoImport,
};
use allod_client::IMPORT_DEADLINE;
use allod_messages::{Facts, Lang, for_shell, plain};
use allod_protocol::model::{id::ImportId, refusal::Code};

use self::batch::{Batch, ImportArgs};
use crate::terminal::{CliError, Done, Pages, PagingArgs, Row, Screen, Session, asking, forms, notes::Notes};

commands! {
    Imports(PagingArgs) => imports, Notes::items::<ImportJson>();
    Export(export::ExportArgs) => export::export,
        Notes::keys(
            concat!(
                r#"{"allod","exported","records":[{"record","fields":{…},"about"?}]}; "#,
                r#"--to: {"records","file","originals"?}"#
            )
        );
}

/// How many skipped parts text output shows. JSON lists all.
const SKIPPED_SHOWN: usize = 20;
/// How many held-back values text output shows.
const HELD_BACK_SHOWN: usize = 20;
/// Names of records in one sentence.
const NAMES_SHOWN: usize = 3;

pub async fn import(session: &Session, args: ImportArgs, after_payments: impl Future<Output = Done>) -> Done {
    if let Some(id) = &args.undo {
        return undo(session, id, &args).await;
    }
    if args.how {
        return how::show(session, &args);
    }
    let mut batch = Batch::new(session, &args);
    let (all, failed) = batch.bring().await?;
    // Without `--json`, each failure was printed already.
    let failed = failed.map(|ending| Err(if session.is_json() { ending } else { CliError::Reported(ending.exit()) }));
    let Some(mut all) = all else {
        return failed.unwrap_or_else(|| Err(CliError::failed(Code::Invalid, "cli-import-no-file")));
    };
    if !session.is_json() {
        show(session, &args, &all)?;
        if let Some(count) = all.numbered {
            session.say(msg!("customer-list-numbered", count))?;
        }
        if all.has_payments() && !args.dry_run && all.records <= SUMMED_RECORDS_MAX {
            after_payments.await?;
        }
    }
    // No confirmation can release these, so there is no prompt. They were listed with the skipped parts.
    let about_others: Vec<HeldBackJson> = all.held_back.extract_if(.., |held| held.about_other).collect();
    let is_asked = !args.yes && !args.dry_run && asking::has_terminal() && !all.held_back.is_empty();
    if is_asked && !agrees(session, &all.held_back, all.held_back_more, "import-would-reach").await? {
        session.notice("import-not-released");
    } else if is_asked {
        for answer in batch.again_with_yes(all.import.as_deref()).await? {
            release(&mut all, answer.brought);
        }
        if !session.is_json() {
            session.say("import-released")?;
        }
    } else if !all.held_back.is_empty() && !session.is_json() {
        let id = if args.dry_run { "import-would-reach" } else { "import-held-back" };
        session.print(&reach(session, &all.held_back, all.held_back_more, id, &typed_again(&args)))?;
    }
    all.held_back.extend(about_others);
    if session.is_json() {
        session.print_json(&all)?;
    }
    let skipped = all.skipped.len();
    if let Some(failed) = failed {
        return failed;
    }
    if args.strict && skipped > 0 {
        return Err(CliError::failed(Code::Failed, msg!("cli-import-skipped", count = skipped)));
    }
    if args.strict && !all.held_back.is_empty() {
        return Err(CliError::failed(Code::Failed, "cli-import-held-back"));
    }
    Ok(())
}

/// Counts the records that were held back at first and imported after confirmation.
fn release(all: &mut ImportedJson, released: Vec<BroughtJson>) {
    (all.held_back, all.held_back_more) = (Vec::new(), 0);
    for item in released {
        if all.brought.iter().all(|known| known.record != item.record) {
            all.brought.push(item);
            all.changed += 1;
            all.unchanged = all.unchanged.saturating_sub(1);
        }
    }
}

/// Shows which peers would get other values, and asks.
async fn agrees(session: &Session, held: &[HeldBackJson], more: u64, heading: &str) -> Done<bool> {
    session.note(&reach(session, held, more, heading, ""));
    session.confirm(msg!("import-reach-ask", ..peers(held))).await
}

/// Rebuilds the command line, so that a hint can add an option to it.
fn typed_again(args: &ImportArgs) -> String {
    let mut again = vec!["allod import".to_owned()];
    again.extend(args.file.iter().map(|path| for_shell(&plain(&path.display().to_string()))));
    again.extend(args.me.then(|| "--me".to_owned()));
    let map = args.map.as_ref().map(|path| path.display().to_string());
    for (option, word) in [
        ("--kind", &args.kind),
        ("--format", &args.format),
        ("--map", &map),
        ("--about", &args.about),
        ("--number", &args.number),
    ] {
        again.extend(word.iter().map(|word| format!("{option} {}", for_shell(&plain(word)))));
    }
    again.join(" ")
}

/// The names of those whom a change would reach.
fn peers(held: &[HeldBackJson]) -> Facts {
    let mut names: Vec<String> = held.iter().map(|held| forms::text(&held.peer)).collect();
    names.sort();
    names.dedup();
    facts!(count = names.len(), peers = names.join(", "))
}

fn reach(screen: &Screen, held: &[HeldBackJson], more: u64, id: &str, again: &str) -> String {
    let row = |_: &Screen, held: &HeldBackJson| {
        row! {
            "column-path" => held.path,
            "column-now" => forms::value(&held.now),
            "column-then" => forms::value(&held.then),
            "column-peer" => held.peer,
        }
    };
    let table = screen.tabulate(held.iter().take(HELD_BACK_SHOWN), row);
    let more = (held.len().saturating_sub(HELD_BACK_SHOWN)) as u64 + more;
    let mut lines = vec![screen.text(msg!(id, again, ..peers(held))), screen.draw(table)];
    if more > 0 {
        lines.push(screen.text(msg!("import-and-more", count = more)));
    }
    lines.join("\n")
}

/// Returns where and why a part was skipped, in the reader's language. Messages that only a newer node knows stay in
/// English.
fn skipped_row(screen: &Screen, item: &SkippedJson) -> Row {
    let (place, why) = match screen.lang() != Lang::English && screen.has(&item.id) {
        true => allod_messages::skipped(screen.lang(), &item.id, &Facts::of_map(&item.facts)),
        false => (item.r#where.clone(), item.why.clone()),
    };
    row! {
        "column-where" => item.file.as_ref().map_or(place.clone(), |file| format!("{}, {place}", plain(file))),
        "column-why" => forms::short(&why),
    }
}

/// Prints what was imported and where to find it.
fn show(screen: &Screen, args: &ImportArgs, answer: &ImportedJson) -> Done {
    let brought = &answer.brought[..];
    if let Some(mails) = answer.mails {
        screen.say(msg!("companies-mail-read", count = mails))?;
    }
    let added = if args.dry_run { "import-would-add" } else { "import-added" };
    let changed = if args.dry_run { "import-would-change" } else { "import-changed" };
    let (new, old): (Vec<_>, Vec<_>) = brought.iter().partition(|item| item.state == BroughtState::New);
    for (id, count, items) in [(added, answer.new, new), (changed, answer.changed, old)] {
        if count > 0 {
            screen.say(msg!(id, names = names(screen, &items, count), count, kind = kind_of(&items)))?;
        }
    }
    // Held-back records count as unchanged, but are reported separately.
    let unchanged = if answer.held_back.is_empty() { answer.unchanged.saturating_sub(answer.stay_removed) } else { 0 };
    let is_all = u64::from(brought.is_empty());
    for (id, count) in [("import-unchanged", unchanged), ("import-stay-removed", answer.stay_removed)] {
        if count > 0 {
            screen.say(msg!(id, count, is_all))?;
        }
    }
    if let Some(count) = answer.originals.filter(|_| !args.dry_run) {
        screen.say(msg!("files-returned", count))?;
    }
    if let Some(count) = answer.other_papers.filter(|_| answer.new > 0) {
        screen.say(msg!("import-other-papers", count))?;
    }
    match brought {
        _ if args.dry_run => screen.say("import-dry")?,
        _ if answer.format == "mail" => screen.say("companies-next-list")?,
        _ if answer.is_health() => screen.say("import-look-at-health")?,
        [] => {}
        [only] => screen.say(msg!("import-look", record = forms::text(&only.record)))?,
        many => match kind_of(&many.iter().collect::<Vec<_>>()) {
            kind if kind.is_empty() => screen.say("import-look-at-all")?,
            kind => screen.say(msg!("import-look-at-kind", kind))?,
        },
    }
    show_tables(screen, args, answer)?;
    show_skipped(screen, args, answer)
}

/// Prints how tables were read without a prompt, and how to correct that. For a single table, it shows the first
/// payments.
fn show_tables(screen: &Screen, args: &ImportArgs, answer: &ImportedJson) -> Done {
    let any_read = answer.files.iter().any(|file| file.state == ImportedFileState::Read && file.table.is_some());
    let is_shown = args.ask || answer.new + answer.changed == 0;
    match &answer.table {
        _ if is_shown => return Ok(()),
        Some(table) if !table.rows.is_empty() => {
            let heading = if table.remembered { "table-read-as-before" } else { "table-read" };
            screen.print(&table_map::payments(screen, table, heading))?;
        }
        None if any_read => {}
        _ => return Ok(()),
    }
    screen.say(msg!("table-correct", again = typed_again(args)))
}

/// The kind of all these records, if they have one in common.
fn kind_of(items: &[&BroughtJson]) -> String {
    let kind = |item: &BroughtJson| forms::text(&item.record).split('/').next().unwrap_or_default().to_owned();
    let first = items.first().map(|item| kind(item)).unwrap_or_default();
    if items.iter().all(|item| kind(item) == first) { first } else { String::new() }
}

/// The names of the first few records, and the number of the others.
fn names(screen: &Screen, items: &[&BroughtJson], count: u64) -> String {
    let named = items.iter().filter_map(|item| item.name.as_deref());
    let named: Vec<&str> =
        named.take(if count as usize > NAMES_SHOWN + 1 { NAMES_SHOWN } else { NAMES_SHOWN + 1 }).collect();
    let more = count - named.len() as u64;
    let names = named.join(", ");
    if named.is_empty() || more == 0 {
        return names;
    }
    screen.text(msg!("import-names-more", names, count = more))
}

fn show_skipped(screen: &Screen, args: &ImportArgs, answer: &ImportedJson) -> Done {
    let skipped = &answer.skipped;
    if skipped.is_empty() {
        return Ok(());
    }
    screen.say(msg!("import-left-out", count = skipped.len()))?;
    let shown = &skipped[..skipped.len().min(SKIPPED_SHOWN)];
    screen.print_table(shown, skipped_row)?;
    if skipped.len() > shown.len() {
        let file = args.file.iter().map(|path| path.display().to_string()).next().unwrap_or_default();
        let (is_told, kind) = (u64::from(args.kind.is_some()), args.kind.as_deref().unwrap_or_default());
        screen.say(msg!("import-more-skipped", count = skipped.len() - shown.len(), is_told, kind, file))?;
    }
    Ok(())
}

async fn imports(session: &Session, page: PagingArgs) -> Done {
    let row = |screen: &Screen, import: &ImportJson| {
        row! {
            "column-import" => forms::short(&import.import),
            "column-at" => screen.time(&import.at),
            "column-files" => files_of(screen, import),
            "column-new" => import.new.to_string(),
            "column-changed" => import.changed.to_string(),
            "column-undone" => screen.time(&import.undone),
        }
    };
    Pages::new(session, ListImports::new(), &page).show(row, "no-imports").await
}

fn files_of(screen: &Screen, import: &ImportJson) -> String {
    if let Some(what) = &import.from_mailbox {
        return screen.text(msg!("import-mailed", what));
    }
    match &import.files[..] {
        [] => String::new(),
        [one] => forms::text(one),
        [first, others @ ..] => {
            screen.text(msg!("import-names-more", names = forms::text(first), count = others.len()))
        }
    }
}

/// What the mailboxes brought, if the id names such an import that is not undone yet.
async fn mailed(session: &Session, id: &str) -> Done<Option<String>> {
    let (Some(beginning), mut after) = (ImportId::beginning(id), None) else { return Ok(None) };
    let is_named = |one: &ImportJson| ImportId::beginning(&one.import).is_some_and(|id| id.starts_with(&beginning));
    loop {
        let page = session.call(ListImports { limit: Some(1_000), after }).await?;
        after = page.next;
        let found = page.items.into_iter().find(is_named);
        if found.is_some() || after.is_none() {
            return Ok(found.filter(|one| one.undone.is_none()).and_then(|one| one.from_mailbox));
        }
    }
}

async fn undo(session: &Session, id: &str, args: &ImportArgs) -> Done {
    let mailed = mailed(session, id).await?;
    if let Some(what) = mailed.as_ref().filter(|_| !args.yes) {
        session.remark(msg!("import-mailed-for-good", what));
        session.confirm_or_end(asking::consent(false), msg!("import-mailed-ask", what)).await?;
    }
    let undone = |yes: bool| session.call_within(UndoImport::new(id).yes(yes), IMPORT_DEADLINE);
    let mut answer = undone(args.yes).await?;
    let is_held = !answer.held_back.is_empty();
    if is_held && !args.yes && asking::has_terminal() {
        if agrees(session, &answer.held_back, answer.held_back_more, "import-undo-would-reach").await? {
            let first = std::mem::replace(&mut answer, undone(true).await?);
            answer.removed += first.removed;
            answer.restored += first.restored;
            answer.kept += first.kept;
        }
    } else if is_held && !session.is_json() {
        let again = format!("allod import --undo {}", forms::short(&answer.import.import));
        session.print(&reach(session, &answer.held_back, answer.held_back_more, "import-undo-held-back", &again))?;
    }
    let gone = if mailed.is_some() { "import-mailed-undone" } else { "import-undone" };
    let mut counts = vec![(gone, answer.removed), ("import-restored", answer.restored), ("import-kept", answer.kept)];
    counts.retain(|(_, count)| *count > 0);
    if session.is_json() {
        session.print_json(&answer)?;
    } else if counts.is_empty() && answer.held_back.is_empty() {
        session.say("import-nothing-to-undo")?;
    } else {
        counts.into_iter().try_for_each(|(id, count)| session.say(msg!(id, count)))?;
    }
    if args.strict && !answer.held_back.is_empty() {
        return Err(CliError::failed(Code::Failed, "cli-import-held-back"));
    }
    Ok(())
}
