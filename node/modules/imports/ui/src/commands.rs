//! Importing files, and undoing an import. The file readers are in
//! [`allod_formats::import`].

pub mod batch;
mod instructions;
pub mod queue;
mod table_map;

use allod_api::{
    BroughtJson, BroughtState, HeldBackJson, ImportJson, ImportedFileState, ImportedJson,
    ListImports, SUMMED_RECORDS_MAX, SkippedJson, Text, UndoImport, value_text,
};
use allod_cli::terminal::{
    CliError, CliResult, Consent, PagingArgs, Row, Session,
    formatting::{safe_text, short_id},
    prompt::{self, ask_yes_no},
    row::{print_table, tabulate},
    screen::{
        eprint_line, eprint_message, eprint_unless_json, has_message, is_json, lang, print,
        print_json, print_message, render_table, translate,
    },
};
use allod_client::IMPORT_DEADLINE;
use allod_messages::{Facts, Lang, describe_skipped, for_shell, plain};
use allod_protocol::model::{id::ImportId, refusal::Code};
use itertools::Itertools;

use self::batch::{ImportArgs, ImportBatch};
use crate::wording::describe_omissions;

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
    after_payments: impl Future<Output = CliResult>,
) -> CliResult {
    if let Some(id) = &args.undo {
        return undo(session, id, &args).await;
    }
    if args.how {
        return instructions::print_instructions(&args);
    }

    let mut batch = ImportBatch::new(session, &args);
    let batch::BatchOutcome {
        totals,
        first_failure,
    } = batch.import_all().await?;
    let outcome = match first_failure {
        None => Ok(()),
        Some(error) if is_json() => Err(error),
        // Without `--json`, each failure was printed already.
        Some(error) => Err(CliError::Reported(error.exit_code())),
    };
    let Some(mut totals) = totals else {
        outcome?;
        return Err(CliError::failed(Code::Invalid, "cli-import-no-file"));
    };

    if !is_json() {
        print_summary(&args, &totals)?;
        if let Some(count) = totals.numbered {
            print_message(msg!("customer-list-numbered", count))?;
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

/// Handles the values that were not imported because they are lent or typed. At a terminal it asks
/// whether to import them, and otherwise it says how to.
async fn resolve_held_back(
    batch: &ImportBatch<'_>,
    args: &ImportArgs,
    totals: &mut ImportedJson,
) -> CliResult {
    let should_prompt = !args.yes && !args.dry_run && prompt::has_terminal();
    if !should_prompt {
        if !is_json() {
            let id = if args.dry_run {
                "import-would-reach"
            } else {
                "import-held-back"
            };
            let command = rebuild_command_line(args);
            print(&render_held_back(
                &totals.held_back,
                totals.held_back_more,
                id,
                &command,
            ))?;
        }
        return Ok(());
    }

    if !confirm_held_back(
        &totals.held_back,
        totals.held_back_more,
        "import-would-reach",
    )
    .await?
    {
        eprint_message("import-not-released");
        return Ok(());
    }

    for answer in batch.resend_held_back(totals.import.as_deref()).await? {
        count_released(totals, answer.brought);
    }
    if !is_json() {
        print_message("import-released")?;
    }
    Ok(())
}

/// Counts the records that were held back at first and imported after confirmation.
fn count_released(totals: &mut ImportedJson, released: Vec<BroughtJson>) {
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

/// Shows which values would change, and for which peers, and asks.
async fn confirm_held_back(held: &[HeldBackJson], more: u64, heading: &str) -> CliResult<bool> {
    eprint_line(&render_held_back(held, more, heading, ""));
    if held.iter().all(|held| held.peer.is_empty()) {
        return ask_yes_no("import-replace-ask").await;
    }
    ask_yes_no(msg!("import-reach-ask", ..affected_peer_facts(held))).await
}

/// Rebuilds the command line, so that a hint can add an option to it.
fn rebuild_command_line(args: &ImportArgs) -> String {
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
fn affected_peer_facts(held: &[HeldBackJson]) -> Facts {
    let names = held
        .iter()
        .filter(|held| !held.peer.is_empty())
        .map(|held| plain(&held.peer))
        .sorted()
        .dedup()
        .collect_vec();
    facts!(count = names.len(), peers = names.join(", "))
}

/// Renders the held-back changes: the lent values as a table below the message `id`, and then those
/// that are only the person's own. The messages may suggest the command line `again`. `more` counts
/// the changes that the node did not list.
fn render_held_back(held: &[HeldBackJson], mut more: u64, id: &str, again: &str) -> String {
    let own_id = if id == "import-held-back" {
        "import-own-held-back"
    } else {
        "import-would-replace-own"
    };
    let (own, lent): (Vec<&HeldBackJson>, Vec<&HeldBackJson>) =
        held.iter().partition(|held| held.peer.is_empty());

    let mut lines = Vec::new();
    for (id, changes) in [(id, lent), (own_id, own)] {
        if changes.is_empty() {
            continue;
        }

        more += changes.len().saturating_sub(HELD_BACK_SHOWN) as u64;
        let shown = changes.into_iter().take(HELD_BACK_SHOWN);
        lines.push(translate(msg!(id, again, ..affected_peer_facts(held))));
        lines.push(render_table(tabulate(shown, held_back_row)));
    }

    if more > 0 {
        lines.push(translate(msg!("import-and-more", count = more)));
    }
    lines.join("\n")
}

fn held_back_row(held: &HeldBackJson) -> Row {
    let mut row: Row = row! {
        "column-path" => held.path,
        "column-now" => value_text(&held.now),
        "column-then" => value_text(&held.then),
    };
    if !held.peer.is_empty() {
        row.extend(row! { "column-peer" => held.peer });
    }
    row
}

/// Returns where and why a part was skipped, in the reader's language. Messages that only a newer
/// node knows stay in English.
fn skipped_row(item: &SkippedJson) -> Row {
    let (location, why) = if lang() != Lang::English && has_message(&item.id) {
        describe_skipped(lang(), &item.id, &Facts::from_map(&item.facts))
    } else {
        (item.r#where.clone(), item.why.clone())
    };
    row! {
        "column-where" => item.file.iter().chain([&location]).join(", "),
        "column-why" => short_id(&why),
    }
}

/// Prints what was imported and where to find it.
fn print_summary(args: &ImportArgs, answer: &ImportedJson) -> CliResult {
    print_counts(args, answer)?;
    print_next_step(args, answer)?;
    print_table_interpretation(args, answer)?;
    print_skipped(args, answer)
}

/// Prints how many records were added, changed and left as they were.
fn print_counts(args: &ImportArgs, answer: &ImportedJson) -> CliResult {
    let records = &answer.brought;
    if let Some(mails) = answer.mails {
        print_message(msg!("companies-mail-read", count = mails))?;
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
            print_message(msg!(
                id,
                names = summarize_names(&items, count),
                count,
                kind = common_kind(&items)
            ))?;
        }
    }

    let count = answer.already_known();
    if count > 0 {
        let is_all = u64::from(records.is_empty());
        print_message(msg!("import-unchanged", count, is_all))?;
    }

    if let Some(count) = answer.originals
        && !args.dry_run
    {
        print_message(msg!("files-returned", count))?;
    }

    if let Some(count) = answer.mail_documents.filter(|count| *count > 0) {
        print_message(msg!("companies-mail-documents", count))?;
    }
    if let Some(count) = answer.mail_replies.filter(|count| *count > 0) {
        print_message(msg!("companies-mail-replies", count))?;
    }

    for sentence in describe_omissions(answer) {
        print_message(sentence)?;
    }
    if answer.other_documents.is_some() && answer.new > 0 {
        print_message("import-statement-as-csv")?;
    }
    Ok(())
}

/// Suggests the command that shows what was imported.
fn print_next_step(args: &ImportArgs, answer: &ImportedJson) -> CliResult {
    if args.dry_run {
        return print_message("import-dry");
    }
    if answer.mail_documents > Some(0) {
        return print_message("companies-next-senders");
    }
    if answer.is_mail() {
        return print_message("companies-next-list");
    }
    if answer.is_health() {
        return print_message("import-look-at-health");
    }

    match &answer.brought[..] {
        [] => Ok(()),
        [only] => print_message(msg!("import-look", record = &only.record)),
        many => {
            let kind = common_kind(&many.iter().collect_vec());
            if kind.is_empty() {
                print_message("import-look-at-all")
            } else {
                print_message(msg!("import-look-at-kind", kind))
            }
        }
    }
}

/// Prints how tables were read without a prompt, and how to correct that. For a single table, it
/// shows the first payments.
fn print_table_interpretation(args: &ImportArgs, answer: &ImportedJson) -> CliResult {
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
            print(&table_map::render_preview(table, heading))?;
        }
        None if has_read_table => {}
        _ => return Ok(()),
    }
    print_message(msg!("table-correct", again = rebuild_command_line(args)))
}

/// The kind of all these records, if they have one in common.
fn common_kind(items: &[&BroughtJson]) -> String {
    let mut kinds = items
        .iter()
        .map(|item| plain(item.record.split('/').next().unwrap_or_default()));
    kinds.all_equal_value().unwrap_or_default()
}

/// The names of the first few records, and the number of the others.
fn summarize_names(items: &[&BroughtJson], count: u64) -> String {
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

fn print_skipped(args: &ImportArgs, answer: &ImportedJson) -> CliResult {
    let skipped = &answer.skipped;
    if skipped.is_empty() {
        return Ok(());
    }

    print_message(msg!("import-left-out", count = skipped.len()))?;
    print_table(skipped.iter().take(SKIPPED_SHOWN), skipped_row)?;
    if skipped.len() > SKIPPED_SHOWN {
        let file = args
            .file
            .first()
            .map(|path| path.display().to_string())
            .unwrap_or_default();
        let has_kind = u64::from(args.kind.is_some());
        let kind = args.kind.as_text();
        print_message(msg!(
            "import-more-skipped",
            count = skipped.len() - SKIPPED_SHOWN,
            is_told = has_kind,
            kind,
            file
        ))?;
    }
    Ok(())
}

pub async fn imports(session: &Session, page: PagingArgs) -> CliResult {
    session
        .paged_listing(ListImports::new(), &page)
        .print("no-imports", |import| {
            row! {
                "column-import" => short_id(&import.import),
                "column-at" => import.at,
                "column-files" => describe_source(import),
                "column-new" => import.new,
                "column-changed" => import.changed,
                "column-undone" => import.undone,
            }
        })
        .await
}

fn describe_source(import: &ImportJson) -> String {
    if let Some(what) = &import.from_mail_account {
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
async fn find_mail_import(session: &Session, id: &str) -> CliResult<Option<String>> {
    let Some(prefix) = ImportId::parse_prefix(id) else {
        return Ok(None);
    };

    let mut after = None;
    let has_prefix = |import: &ImportJson| {
        ImportId::parse_prefix(&import.import).is_some_and(|id| id.starts_with(&prefix))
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
                .and_then(|import| import.from_mail_account));
        }
    }
}

async fn undo(session: &Session, id: &str, args: &ImportArgs) -> CliResult {
    let mail_import = find_mail_import(session, id).await?;
    if let Some(what) = mail_import.as_ref()
        && !args.yes
    {
        eprint_unless_json(msg!("import-mailed-for-good", what));
        Consent::default()
            .confirm(msg!("import-mailed-ask", what))
            .await?;
    }

    let send = |yes: bool| session.call_within(UndoImport::new(id).yes(yes), IMPORT_DEADLINE);
    let mut answer = send(args.yes).await?;
    let is_held = !answer.held_back.is_empty();
    if is_held && !args.yes && prompt::has_terminal() {
        let heading = "import-undo-would-reach";
        if confirm_held_back(&answer.held_back, answer.held_back_more, heading).await? {
            let second = send(true).await?;
            let first = std::mem::replace(&mut answer, second);
            answer.removed += first.removed;
            answer.restored += first.restored;
            answer.kept += first.kept;
        }
    } else if is_held && !is_json() {
        let again = format!("allod import --undo {}", short_id(&answer.import.import));
        print(&render_held_back(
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
        print_message("import-nothing-to-undo")?;
    } else {
        for (id, count) in counts {
            print_message(msg!(id, count))?;
        }
    }

    if args.strict && !answer.held_back.is_empty() {
        return Err(CliError::failed(Code::Failed, "cli-import-held-back"));
    }
    Ok(())
}
