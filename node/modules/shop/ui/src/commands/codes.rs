//! The `code` command, which makes, shows, tests, replaces and withdraws a company's counter codes.

use std::path::PathBuf;

use allod_api::{
    AddCode, CodeJson, CodeReach, CodeRisk, ListCodes, RemoveCode, ReplaceCodes, ShowDomain,
    TestSign, Text, Word, placeholder_id,
};
use allod_cli::{
    node::print_check,
    pairing::{PlannedAskArgs, qr_output::QrOutput},
    relays::warn_of_dead_codes,
    terminal::{
        CliError, CliResult, Consent, PagingArgs, Row, Session,
        formatting::{fit_cell, format_utc_day, safe_text, short_id},
        response,
        screen::{
            end_if_json, is_json, print_json, print_message, purpose_name, translate,
            translate_word,
        },
    },
};
use allod_protocol::model::{
    id::join_first_ids,
    refusal::{Code, Refusal},
};
use clap::{Args, Subcommand};
use serde_json::Value;

use crate::commands::review;

#[derive(Args)]
pub struct CodeArgs {
    #[command(subcommand)]
    action: Action,
    #[arg(long, value_name = "FILE", global = true)]
    png: Option<PathBuf>,
    #[arg(long, value_name = "FILE", global = true)]
    svg: Option<PathBuf>,
}

#[derive(Subcommand)]
enum Action {
    List(PagingArgs),
    Add {
        #[command(flatten)]
        request: Box<PlannedAskArgs>,
        #[arg(long, value_name = "MULTIADDR")]
        front: Vec<String>,
    },
    Show {
        code: Option<String>,
    },
    Test,
    Remove {
        code: String,
    },
    Replace {
        #[command(flatten)]
        consent: Consent,
    },
}

pub async fn code(session: &Session, args: CodeArgs) -> CliResult {
    run_action(session, args).await?;
    review::print_pending_codes(&review::fetch_pending(session).await)
}

async fn run_action(session: &Session, args: CodeArgs) -> CliResult {
    let answer = match &args.action {
        Action::Add { request, front } => {
            let request = AddCode::new().ask(request.to_planned_ask()?).front(front);
            session.call_raw(request).await?
        }
        Action::Show { code } => find_code(session, code.as_deref()).await?,
        Action::Remove { code } => {
            return session
                .call_and_report(RemoveCode::new(code), "code-removed")
                .await;
        }
        Action::Replace { consent } => return replace(session, consent).await,
        Action::Test => return test(session).await,
        Action::List(page) => return list(session, page).await,
    };
    show_code(session, &answer, &args).await
}

/// Prints a code as text and as a QR code, and says from where it works.
async fn show_code(session: &Session, answer: &Value, args: &CodeArgs) -> CliResult {
    let code: CodeJson = response::parse(answer)?;
    let text = safe_text(code.qr_text());
    let pictures = QrOutput::create(&text, args.png.as_deref(), args.svg.as_deref());
    if pictures.is_err() && matches!(args.action, Action::Add { .. }) {
        // Nobody has seen the new code, so it must not stay valid.
        session.call(RemoveCode::new(&code.id)).await?;
    }
    let pictures = pictures?;
    end_if_json(answer)?;

    // A code that a restore has disabled gets no instructions.
    let review = review::fetch_pending(session).await;
    if review.codes.iter().any(|disabled| disabled.code == code.id) {
        return pictures.print(format!("{text}\n"), "code-not-drawn");
    }

    let mut lines = vec![
        translate(msg!("code-how", id = &code.id)),
        translate(reach_sentence_id(&code.reach)),
    ];
    if let Some(risk) = &code.risk {
        lines.push(translate(risk_sentence_id(risk)));
    }
    if let Some(id) = code.phones_message_id() {
        lines.push(translate(id));
    }
    match code.app_host() {
        Some(app) => lines.push(translate(msg!("app-code-opens", app))),
        None => lines.push(translate("app-none")),
    }

    let caption = format!("{text}\n\n{}\n", lines.join("\n"));
    pictures.print(caption, "code-not-drawn")
}

fn reach_sentence_id(reach: &Word<CodeReach>) -> String {
    let id = match reach {
        Word::Known(CodeReach::Internet) => "code-reach-internet",
        Word::Known(CodeReach::Relay) => "code-reach-relay",
        Word::Known(CodeReach::Network) => "code-reach-network",
        Word::Known(CodeReach::Computer) => "code-reach-computer",
        Word::Known(CodeReach::Nowhere) => "code-reach-nowhere",
        Word::Unknown(word) => return placeholder_id("code-reach", word),
    };
    id.to_owned()
}

fn risk_sentence_id(risk: &Word<CodeRisk>) -> String {
    let id = match risk {
        Word::Known(CodeRisk::Unfiled) => "code-risk-unfiled",
        Word::Known(CodeRisk::Down) => "code-risk-down",
        Word::Known(CodeRisk::OneComputer) => "code-risk-one-computer",
        Word::Unknown(word) => return placeholder_id("code-risk", word),
    };
    id.to_owned()
}

/// Prints what a phone would find, and fails if something keeps it from using the sign.
async fn test(session: &Session) -> CliResult {
    let report = session.call(TestSign::new()).await?;
    if is_json() {
        print_json(&report)?;
    } else {
        report.checks.iter().try_for_each(print_check)?;
    }

    let count = report.checks.iter().filter(|check| !check.ok).count();
    if count > 0 {
        return Err(CliError::failed(
            Code::Failed,
            msg!("sign-test-found", count),
        ));
    }
    if is_json() {
        return Ok(());
    }
    print_message("sign-scan-it")
}

async fn list(session: &Session, page: &PagingArgs) -> CliResult {
    session
        .unpaged_listing(ListCodes::new(), page)
        .print("code-none", code_row)
        .await?;
    if is_json() {
        return Ok(());
    }

    let codes = session.call(ListCodes::new()).await?.items;
    warn_of_dead_codes(codes.iter().filter(|code| code.dead_for_phones))
}

async fn replace(session: &Session, consent: &Consent) -> CliResult {
    consent.confirm("code-replace-ask").await?;
    let codes = session.call_or_print_json(ReplaceCodes::new()).await?.items;
    for code in &codes {
        let Some(old) = &code.replaces else { continue };
        print_message(msg!(
            "code-replaces",
            new = short_id(&code.id),
            old = short_id(old)
        ))?;
    }

    print_message(if codes.iter().all(|code| code.checkout) {
        "code-replaced-none"
    } else {
        "code-replaced"
    })?;

    if codes.iter().any(|code| code.checkout) {
        return print_message("checkout-upload-again");
    }

    // The published file names the card key and the counter's mailboxes, which have changed.
    let Ok(own) = session.call(ShowDomain::new().unchecked(true)).await else {
        return Ok(());
    };
    print_message(msg!("code-replaced-publish", site = &own.domain))
}

/// Finds the code whose id has this prefix. Without a prefix, there must be only one code for the
/// counter.
async fn find_code(session: &Session, beginning: Option<&str>) -> CliResult<Value> {
    let mut codes = session.call(ListCodes::new()).await?.items;
    codes.retain(|code| beginning.map_or(!code.checkout, |prefix| code.id.starts_with(prefix)));
    let fits = join_first_ids(codes.iter().map(|code| code.id.clone()));

    match (&codes[..], beginning.map(str::to_owned)) {
        ([code], _) => response::to_json(code),
        ([], Some(id)) => Err(Refusal::NoSuchCode { id }.into()),
        (_, Some(beginning)) => Err(Refusal::Ambiguous { beginning, fits }.into()),
        ([], None) => Err(CliError::usage("code-none-to-draw")),
        ([newest, ..], None) => Err(CliError::usage(msg!(
            "code-which",
            id = short_id(&newest.id)
        ))),
    }
}

fn code_row(code: &CodeJson) -> Row {
    let mut asked = Vec::new();
    if code.checkout {
        asked.push(translate("checkout-code-asks"));
    } else if let Some(ask) = &code.ask {
        asked.extend(ask.selectors.iter().map(safe_text));
        for selector in &ask.optional {
            asked.push(translate(msg!("optional", selector)));
        }
    }

    let mut reach = translate_word(&code.reach, reach_label_id);
    if let Some(risk) = &code.risk {
        reach = format!("{reach}, {}", translate_word(risk, risk_label_id));
    }

    row! {
        "code-column-id" => short_id(&code.id),
        "column-since" => format_utc_day(&code.made),
        "code-column-asks" => fit_cell(&asked.join(", ")),
        "column-purpose" => code.ask.as_ref().map(|ask| purpose_name(ask.purpose.as_text())),
        "code-column-reach" => reach,
    }
}

const fn reach_label_id(reach: CodeReach) -> &'static str {
    match reach {
        CodeReach::Internet => "code-from-internet",
        CodeReach::Relay => "code-from-relay",
        CodeReach::Network => "code-from-network",
        CodeReach::Computer => "code-from-computer",
        CodeReach::Nowhere => "code-from-nowhere",
    }
}

const fn risk_label_id(risk: CodeRisk) -> &'static str {
    match risk {
        CodeRisk::Unfiled => "code-only-unfiled",
        CodeRisk::Down => "code-only-down",
        CodeRisk::OneComputer => "code-only-one-computer",
    }
}
