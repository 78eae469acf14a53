//! The part of the `letter` command that cancels a contract.

use allod_api::{
    CancellingJson, ContractKind, ContractNotice, Law, Medium, NoticeRequest, RequestRight,
    ShowCancelling, Text,
};
use allod_cli::terminal::{
    CliError, CliResult, Consent, Session, prompt,
    screen::{eprint_line, eprint_message, is_json, labelled, lang, translate},
};
use allod_household_wording::letters::contracts::{self, country_of};
use clap::{Args, ValueEnum};

use super::suggestions;
use crate::labels::kind_name;

#[derive(Args)]
pub struct NoticeOptions {
    #[arg(long)]
    kind: Option<ContractKind>,
    #[arg(long)]
    pub number: Option<String>,
    #[arg(long, value_name = "TEXT")]
    reason: Option<String>,
    #[arg(long, value_name = "AMOUNT")]
    price: Option<String>,
    #[arg(long, value_name = "WAY")]
    by: Option<Medium>,
    #[arg(long, value_name = "DATE")]
    pub on: Option<String>,
}

impl NoticeOptions {
    /// Asks for the kind and the number unless they are known, and shows the legal rule. Returns
    /// the notice, and whether it may go over Allod.
    pub async fn complete(
        &mut self,
        session: &Session,
        request: &RequestRight,
        law: Option<Law>,
        consent: Consent,
    ) -> CliResult<(NoticeRequest, bool)> {
        let known = session.call(ShowCancelling::new(&request.who)).await?;
        let kind = match self.kind {
            Some(kind) => kind,
            None => ask_kind(&known, consent).await?,
        };
        let contract = ContractNotice {
            kind,
            country: country_of(&known.country, law),
            ..ContractNotice::default()
        };

        // With `--by`, the person reports a notice that is given already.
        let needs_letter = self.by.is_none();
        if needs_letter && !is_json() {
            eprint_ways_without_letter(&contract, &known.company.company, &request.who);
            eprint_line(&contracts::rule_note(&contract, lang()));
            if known.country.is_empty() && law.is_none() {
                eprint_message("letter-how-country");
            }
        }

        if self.number.is_none() && !kind.is_tenancy() && known.contracts.len() <= 1 {
            self.number = known.company.number;
            if self.number.is_none() && needs_letter {
                self.number = suggestions::find_number(session, &request.who).await?;
            }
        }
        let is_unidentified = self.number.is_none() && request.text.is_empty();
        if is_unidentified && needs_letter && consent.will_prompt() {
            let question = if kind.is_tenancy() {
                "letter-home"
            } else {
                "letter-number"
            };
            self.number = Some(prompt::ask_line(labelled(translate(question), "")).await?);
        }

        let notice = NoticeRequest {
            kind,
            reason: self.reason.as_text().to_owned(),
            price: self.price.as_text().to_owned(),
            by: self.by,
        };
        let may_go_direct = needs_letter && contracts::paper_ways(&contract).is_none();
        Ok((notice, may_go_direct))
    }
}

/// Names the ways to cancel that the law provides besides a letter. `who` is the company as the
/// person typed it.
fn eprint_ways_without_letter(contract: &ContractNotice, company: &str, who: &str) {
    for medium in contracts::ways_without_letter(contract) {
        match medium {
            Medium::Button => eprint_message(msg!("letter-instead-button", peer = company)),
            Medium::Insurer => eprint_message(msg!("letter-instead-insurer", peer = company)),
            Medium::Email | Medium::Post | Medium::Form | Medium::Hand => continue,
        }
        let kind = contract.kind.word();
        eprint_message(msg!("letter-how-instead", who, kind, by = medium.word()));
    }
}

/// Asks which kind of contract it is. A guess is never taken without an answer, since the wrong
/// kind may give an invalid notice.
async fn ask_kind(known: &CancellingJson, consent: Consent) -> CliResult<ContractKind> {
    let guess = known.guess.map(ContractKind::word).unwrap_or_default();
    let facts = facts!(peer = &known.company.company, guess = &guess);
    if !consent.will_prompt() {
        return Err(CliError::usage(msg!("letter-needs-kind", ..facts)));
    }

    for kind in ContractKind::value_variants() {
        eprint_line(&format!(
            "  {:13} {}",
            kind.word(),
            translate(kind_name(*kind))
        ));
    }

    let question = translate(msg!("letter-ask-kind", ..facts));
    loop {
        let typed = prompt::ask_line(format!("{question} ")).await?;
        let word = match typed.trim() {
            "" => guess.as_str(),
            word => word,
        };
        let ignore_case = true;
        if let Ok(kind) = ContractKind::from_str(word, ignore_case) {
            return Ok(kind);
        }
    }
}
