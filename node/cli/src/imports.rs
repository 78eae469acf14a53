//! Importing files, undoing an import, and exporting. The file readers are in
//! [`allod_formats::import`].

pub(crate) mod batch;
mod export;
mod how;
pub(crate) mod queue;
mod table_map;

use allod_api::{
    BroughtJson, BroughtState, HeldBackJson, ImportJson, ImportedFileState, ImportedJson,
    ListImports, SUMMED_RECORDS_MAX, SkippedJson, Text, UndoImport, value_text,
};
use allod_client::IMPORT_DEADLINE;
use allod_messages::{Facts, Lang, for_shell, plain};
use allod_protocol::model::{id::ImportId, refusal::Code};
use itertools::Itertools;

use self::batch::{Batch, ImportArgs};
use crate::terminal::{
    CliError, Consent, Done, PagingArgs, Row, Session,
    asking::{self, ask_yes_no},
    forms::{safe_text, short_form},
    notes::Notes,
    row::{print_table, tabulate},
    screen::{
        draw, has_message, is_json, lang, note, notice, print, print_json, remark, say, translate,
    },
};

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

/// Runs the `import` command. `after_payments` prints a summary, and is awaited only if payments
/// were imported.
pub async fn import(
    session: &Session,
    args: ImportArgs,
    after_payments: impl Future<Output = Done>,
) -> Done {
    if let Some(id) = &args.undo {
        return undo(session, id, &args).await;
    }
    if args.how {
        return how::show(&args);
    }

    let mut batch = Batch::new(session, &args);
    let batch::BatchOutcome {
        totals,
        first_failure,
    } = batch.bring().await?;
    let outcome = match first_failure {
        None => Ok(()),
        Some(error) if is_json() => Err(error),
        // Without `--json`, each failure was printed already.
        Some(error) => Err(CliError::Reported(error.exit())),
    };
    let Some(mut totals) = totals else {
        outcome?;
        return Err(CliError::failed(Code::Invalid, "cli-import-no-file"));
    };

    if !is_json() {
        show(&args, &totals)?;
        if let Some(count) = totals.numbered {
            say(msg!("customer-list-numbered", count))?;
        }
        if totals.has_payments() && !args.dry_run && totals.records <= SUMMED_RECORDS_MAX {
            after_payments.await?;
        }
    }

    // No confirmation can release these, so there is no prompt. They were listed with the skipped
    // parts.
    let about_others: Vec<HeldBackJson> = totals
        .held_back
        .extract_if(.., |held| held.about_other)
        .collect();
    if !totals.held_back.is_empty() {
        resolve_held_back(&batch, &args, &mut totals).await?;
    }

    totals.held_back.extend(about_others);
    if is_json() {
        print_json(&totals)?;
    }

    let skipped = totals.skipped.len();
    outcome?;
    if args.strict && skipped > 0 {
        return Err(CliError::failed(
            Code::Failed,
            msg!("cli-import-skipped", count = skipped),
        ));
    }
    if args.strict && !totals.held_back.is_empty() {
        return Err(CliError::failed(Code::Failed, "cli-import-held-back"));
    }
    Ok(())
}

/// Handles the values that were not imported because the change would reach a peer. At a terminal
/// it asks whether to import them, and otherwise it says how to.
async fn resolve_held_back(
    batch: &Batch<'_>,
    args: &ImportArgs,
    totals: &mut ImportedJson,
) -> Done {
    let should_prompt = !args.yes && !args.dry_run && asking::has_terminal();
    if !should_prompt {
        if !is_json() {
            let id = if args.dry_run {
                "import-would-reach"
            } else {
                "import-held-back"
            };
            let command = typed_again(args);
            print(&reach(
                &totals.held_back,
                totals.held_back_more,
                id,
                &command,
            ))?;
        }
        return Ok(());
    }

    if !agrees(
        &totals.held_back,
        totals.held_back_more,
        "import-would-reach",
    )
    .await?
    {
        notice("import-not-released");
        return Ok(());
    }

    for answer in batch.again_with_yes(totals.import.as_deref()).await? {
        release(totals, answer.brought);
    }
    if !is_json() {
        say("import-released")?;
    }
    Ok(())
}

/// Counts the records that were held back at first and imported after confirmation.
fn release(totals: &mut ImportedJson, released: Vec<BroughtJson>) {
    totals.held_back = Vec::new();
    totals.held_back_more = 0;
    for item in released {
        if totals
            .brought
            .iter()
            .all(|known| known.record != item.record)
        {
            totals.brought.push(item);
            totals.changed += 1;
            totals.unchanged = totals.unchanged.saturating_sub(1);
        }
    }
}

/// Shows which peers would get other values, and asks.
async fn agrees(held: &[HeldBackJson], more: u64, heading: &str) -> Done<bool> {
    note(&reach(held, more, heading, ""));
    ask_yes_no(msg!("import-reach-ask", ..peers(held))).await
}

/// Rebuilds the command line, so that a hint can add an option to it.
fn typed_again(args: &ImportArgs) -> String {
    let mut parts = vec!["allod import".to_owned()];
    for path in &args.file {
        parts.push(for_shell(&plain(&path.display().to_string())));
    }
    if args.me {
        parts.push("--me".to_owned());
    }

    let map = args.map.as_ref().map(|path| path.display().to_string());
    for (option, value) in [
        ("--kind", &args.kind),
        ("--format", &args.format),
        ("--map", &map),
        ("--about", &args.about),
        ("--number", &args.number),
    ] {
        if let Some(value) = value {
            parts.push(format!("{option} {}", for_shell(&plain(value))));
        }
    }
    parts.join(" ")
}

/// The names of those whom a change would reach.
fn peers(held: &[HeldBackJson]) -> Facts {
    let names = held
        .iter()
        .map(|held| plain(&held.peer))
        .sorted()
        .dedup()
        .collect_vec();
    facts!(count = names.len(), peers = names.join(", "))
}

/// Renders the held-back changes as a table below the message `id`, which may suggest the command
/// line `again`. `more` counts the changes that the node did not list.
fn reach(held: &[HeldBackJson], more: u64, id: &str, again: &str) -> String {
    let table = tabulate(held.iter().take(HELD_BACK_SHOWN), |held| {
        row! {
            "column-path" => held.path,
            "column-now" => value_text(&held.now),
            "column-then" => value_text(&held.then),
            "column-peer" => held.peer,
        }
    });

    let more = (held.len().saturating_sub(HELD_BACK_SHOWN)) as u64 + more;
    let mut lines = vec![translate(msg!(id, again, ..peers(held))), draw(table)];
    if more > 0 {
        lines.push(translate(msg!("import-and-more", count = more)));
    }
    lines.join("\n")
}

/// Returns where and why a part was skipped, in the reader's language. Messages that only a newer
/// node knows stay in English.
fn skipped_row(item: &SkippedJson) -> Row {
    let (location, why) = if lang() != Lang::English && has_message(&item.id) {
        allod_messages::skipped(lang(), &item.id, &Facts::of_map(&item.facts))
    } else {
        (item.r#where.clone(), item.why.clone())
    };
    row! {
        "column-where" => item.file.iter().chain([&location]).join(", "),
        "column-why" => short_form(&why),
    }
}

/// Prints what was imported and where to find it.
fn show(args: &ImportArgs, answer: &ImportedJson) -> Done {
    print_counts(args, answer)?;
    print_next_step(args, answer)?;
    show_tables(args, answer)?;
    show_skipped(args, answer)
}

/// Prints how many records were added, changed and left as they were.
fn print_counts(args: &ImportArgs, answer: &ImportedJson) -> Done {
    let records = &answer.brought;
    if let Some(mails) = answer.mails {
        say(msg!("companies-mail-read", count = mails))?;
    }

    let added = if args.dry_run {
        "import-would-add"
    } else {
        "import-added"
    };
    let changed = if args.dry_run {
        "import-would-change"
    } else {
        "import-changed"
    };
    let (new, old): (Vec<_>, Vec<_>) = records
        .iter()
        .partition(|item| item.state == BroughtState::New);

    for (id, count, items) in [(added, answer.new, new), (changed, answer.changed, old)] {
        if count > 0 {
            say(msg!(
                id,
                names = names(&items, count),
                count,
                kind = kind_of(&items)
            ))?;
        }
    }

    // Held-back records count as unchanged, but are reported separately.
    let unchanged = if answer.held_back.is_empty() {
        answer.unchanged.saturating_sub(answer.stay_removed)
    } else {
        0
    };
    let is_all = u64::from(records.is_empty());
    for (id, count) in [
        ("import-unchanged", unchanged),
        ("import-stay-removed", answer.stay_removed),
    ] {
        if count > 0 {
            say(msg!(id, count, is_all))?;
        }
    }

    if let Some(count) = answer.originals
        && !args.dry_run
    {
        say(msg!("files-returned", count))?;
    }

    if let Some(count) = answer.other_papers
        && answer.new > 0
    {
        say(msg!("import-other-papers", count))?;
    }
    Ok(())
}

/// Suggests the command that shows what was imported.
fn print_next_step(args: &ImportArgs, answer: &ImportedJson) -> Done {
    if args.dry_run {
        return say("import-dry");
    }
    if answer.format == "mail" {
        return say("companies-next-list");
    }
    if answer.is_health() {
        return say("import-look-at-health");
    }

    match &answer.brought[..] {
        [] => Ok(()),
        [only] => say(msg!("import-look", record = &only.record)),
        many => {
            let kind = kind_of(&many.iter().collect_vec());
            if kind.is_empty() {
                say("import-look-at-all")
            } else {
                say(msg!("import-look-at-kind", kind))
            }
        }
    }
}

/// Prints how tables were read without a prompt, and how to correct that. For a single table, it
/// shows the first payments.
fn show_tables(args: &ImportArgs, answer: &ImportedJson) -> Done {
    // With `--ask` the person has seen the rows already.
    if args.ask || answer.new + answer.changed == 0 {
        return Ok(());
    }

    let has_read_table = answer
        .files
        .iter()
        .any(|file| file.state == ImportedFileState::Read && file.table.is_some());
    match &answer.table {
        Some(table) if table.has_preview() => {
            let heading = if table.remembered {
                "table-read-as-before"
            } else {
                "table-read"
            };
            print(&table_map::preview(table, heading))?;
        }
        None if has_read_table => {}
        _ => return Ok(()),
    }
    say(msg!("table-correct", again = typed_again(args)))
}

/// The kind of all these records, if they have one in common.
fn kind_of(items: &[&BroughtJson]) -> String {
    let mut kinds = items
        .iter()
        .map(|item| plain(item.record.split('/').next().unwrap_or_default()));
    kinds.all_equal_value().unwrap_or_default()
}

/// The names of the first few records, and the number of the others.
fn names(items: &[&BroughtJson], count: u64) -> String {
    // A single further name is shown rather than counted.
    let limit = if count as usize > NAMES_SHOWN + 1 {
        NAMES_SHOWN
    } else {
        NAMES_SHOWN + 1
    };
    let shown = items
        .iter()
        .filter_map(|item| item.name.as_deref())
        .take(limit)
        .collect_vec();

    let more = count - shown.len() as u64;
    let names = shown.join(", ");
    if shown.is_empty() || more == 0 {
        return names;
    }
    translate(msg!("import-names-more", names, count = more))
}

fn show_skipped(args: &ImportArgs, answer: &ImportedJson) -> Done {
    let skipped = &answer.skipped;
    if skipped.is_empty() {
        return Ok(());
    }

    say(msg!("import-left-out", count = skipped.len()))?;
    print_table(skipped.iter().take(SKIPPED_SHOWN), skipped_row)?;
    if skipped.len() > SKIPPED_SHOWN {
        let file = args
            .file
            .first()
            .map(|path| path.display().to_string())
            .unwrap_or_default();
        let has_kind = u64::from(args.kind.is_some());
        let kind = args.kind.as_text();
        say(msg!(
            "import-more-skipped",
            count = skipped.len() - SKIPPED_SHOWN,
            is_told = has_kind,
            kind,
            file
        ))?;
    }
    Ok(())
}

async fn imports(session: &Session, page: PagingArgs) -> Done {
    session
        .pages(ListImports::new(), &page)
        .show("no-imports", |import| {
            row! {
                "column-import" => short_form(&import.import),
                "column-at" => import.at,
                "column-files" => files_of(import),
                "column-new" => import.new,
                "column-changed" => import.changed,
                "column-undone" => import.undone,
            }
        })
        .await
}

fn files_of(import: &ImportJson) -> String {
    if let Some(what) = &import.from_mailbox {
        return translate(msg!("import-mailed", what));
    }
    match &import.files[..] {
        [] => String::new(),
        [only] => safe_text(only),
        [first, others @ ..] => translate(msg!(
            "import-names-more",
            names = first,
            count = others.len()
        )),
    }
}

/// If `id` names an import from the mail accounts that is not undone yet, returns what it imported.
async fn mailed(session: &Session, id: &str) -> Done<Option<String>> {
    let Some(prefix) = ImportId::beginning(id) else {
        return Ok(None);
    };

    let mut after = None;
    let has_prefix = |import: &ImportJson| {
        ImportId::beginning(&import.import).is_some_and(|id| id.starts_with(&prefix))
    };
    loop {
        let page = session
            .call(ListImports {
                limit: Some(1_000),
                after,
            })
            .await?;
        after = page.next;
        let found = page.items.into_iter().find(has_prefix);
        if found.is_some() || after.is_none() {
            return Ok(found
                .filter(|import| import.undone.is_none())
                .and_then(|import| import.from_mailbox));
        }
    }
}

async fn undo(session: &Session, id: &str, args: &ImportArgs) -> Done {
    let mail_import = mailed(session, id).await?;
    if let Some(what) = mail_import.as_ref()
        && !args.yes
    {
        remark(msg!("import-mailed-for-good", what));
        Consent::default()
            .confirm(msg!("import-mailed-ask", what))
            .await?;
    }

    let mut answer = send_undo(session, UndoImport::new(id).yes(args.yes)).await?;
    let is_held = !answer.held_back.is_empty();
    if is_held && !args.yes && asking::has_terminal() {
        let heading = "import-undo-would-reach";
        if agrees(&answer.held_back, answer.held_back_more, heading).await? {
            let second = send_undo(session, UndoImport::new(id).yes(true)).await?;
            let first = std::mem::replace(&mut answer, second);
            answer.removed += first.removed;
            answer.restored += first.restored;
            answer.kept += first.kept;
        }
    } else if is_held && !is_json() {
        let again = format!("allod import --undo {}", short_form(&answer.import.import));
        print(&reach(
            &answer.held_back,
            answer.held_back_more,
            "import-undo-held-back",
            &again,
        ))?;
    }

    let removed_id = if mail_import.is_some() {
        "import-mailed-undone"
    } else {
        "import-undone"
    };
    let mut counts = vec![
        (removed_id, answer.removed),
        ("import-restored", answer.restored),
        ("import-kept", answer.kept),
    ];
    counts.retain(|(_, count)| *count > 0);

    if is_json() {
        print_json(&answer)?;
    } else if counts.is_empty() && answer.held_back.is_empty() {
        say("import-nothing-to-undo")?;
    } else {
        for (id, count) in counts {
            say(msg!(id, count))?;
        }
    }

    if args.strict && !answer.held_back.is_empty() {
        return Err(CliError::failed(Code::Failed, "cli-import-held-back"));
    }
    Ok(())
}

async fn send_undo(
    session: &Session,
    request: UndoImport,
) -> Done<<UndoImport as allod_api::Request>::Answer> {
    session.call_within(request, IMPORT_DEADLINE).await
}
