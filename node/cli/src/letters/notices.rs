//! The part of the `rights` command that cancels a contract.

use allod_api::{
    CancellingJson, ContractKind, ContractNotice, Law, Medium, NoticeRequest, RequestRight,
    ShowCancelling, Text,
};
use allod_messages::letters::contracts::{self, country_of};
use clap::{Args, ValueEnum};

use crate::terminal::{
    CliError, CliResult, Consent, Session, prompt,
    screen::{eprint_line, eprint_message, is_json, labelled, lang, translate},
};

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
    /// Asks for the kind and the number unless they are known, and shows the rule. The answer's
    /// second half says whether a request over Allod would do.
    pub async fn ask(
        &mut self,
        session: &Session,
        RequestRight { who, text, .. }: &RequestRight,
        law: Option<Law>,
        consent: Consent,
    ) -> CliResult<(NoticeRequest, bool)> {
        let lang = lang();
        let known = session.call(ShowCancelling::new(who)).await?;
        let kind = match self.kind {
            Some(kind) => kind,
            None => ask_kind(&known, consent).await?,
        };
        let contract = ContractNotice {
            kind,
            country: country_of(&known.country, law),
            ..ContractNotice::default()
        };

        if !is_json() && self.by.is_none() {
            for by in contracts::ways_without_letter(&contract) {
                let facts = facts!(peer = &known.company.company, who);
                eprint_message(msg!(format!("letter-instead-{}", by.word()), ..facts));
                eprint_message(msg!(
                    "letter-how-instead",
                    kind = kind.word(),
                    by = by.word(),
                    ..facts
                ));
            }

            eprint_line(&contracts::rule_note(&contract, lang));
            if known.country.is_empty() && law.is_none() {
                eprint_message("letter-how-country");
            }
        }

        if self.number.is_none() && !kind.is_tenancy() && known.contracts.len() <= 1 {
            self.number = known.company.number;
        }

        if self.number.is_none() && text.is_empty() && self.by.is_none() && consent.will_prompt() {
            let question = translate(if kind.is_tenancy() {
                "letter-home"
            } else {
                "letter-number"
            });
            self.number = Some(prompt::ask_line(labelled(question, "")).await?);
        }

        let [reason, price] = [&self.reason, &self.price].map(|typed| typed.as_text().to_owned());
        Ok((
            NoticeRequest {
                kind,
                reason,
                price,
                by: self.by,
            },
            contracts::paper_ways(&contract).is_none() && self.by.is_none(),
        ))
    }
}

/// A guess is never taken without an answer, since the wrong kind may give an invalid notice.
async fn ask_kind(known: &CancellingJson, consent: Consent) -> CliResult<ContractKind> {
    let guess = known.guess.map(ContractKind::word).unwrap_or_default();
    let facts = facts!(peer = &known.company.company, guess = &guess);
    if !consent.will_prompt() {
        return Err(CliError::usage(msg!("letter-needs-kind", ..facts)));
    }

    for word in ContractKind::value_variants()
        .iter()
        .map(|kind| kind.word())
    {
        eprint_line(&format!(
            "  {word:13} {}",
            translate(format!("letter-kind-{word}"))
        ));
    }

    loop {
        let typed =
            prompt::ask_line(format!("{} ", translate(msg!("letter-ask-kind", ..facts)))).await?;
        if let Ok(kind) = ContractKind::from_str(
            if typed.trim().is_empty() {
                &guess
            } else {
                typed.trim()
            },
            true,
        ) {
            return Ok(kind);
        }
    }
}
