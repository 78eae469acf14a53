//! The parts of the `rights` command that cancel a contract and list whom to tell of a move.

use allod_api::{
    CancellingJson, CompanyJson, ContractKind, ContractNotice, Law, ListCompanies, Medium, MoveRole, NoticeRequest,
    ReadFields, ShowCancelling, Text,
};
use allod_messages::{
    letters::{
        contracts::{self, country_of},
        moving::Group,
    },
    plain,
};
use clap::{Args, ValueEnum};
use serde_json::json;

use crate::terminal::{CliError, Consent, Done, Session, asking};

#[derive(Args, Debug)]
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
    /// Asks for the kind and the number unless they are known, and shows the rule. The answer's second half says
    /// whether a request over Allod would do.
    pub async fn ask(
        &mut self,
        session: &Session,
        (who, text): (&str, &str),
        law: Option<Law>,
        consent: Consent,
    ) -> Done<(NoticeRequest, bool)> {
        let (screen, lang) = (&session.screen, session.screen.lang());
        let known = session.call(ShowCancelling::new(who)).await?;
        let kind = match self.kind {
            Some(kind) => kind,
            None => ask_kind(session, &known, consent).await?,
        };
        let notice = ContractNotice { kind, country: country_of(&known.country, law), ..ContractNotice::default() };
        if !screen.is_json() && self.by.is_none() {
            for by in contracts::instead(&notice) {
                let facts = facts!(peer = &known.company.company, who);
                screen.note(&screen.text(msg!(format!("letter-instead-{}", by.word()), ..facts)));
                screen.note(&screen.text(msg!("letter-how-instead", kind = kind.word(), by = by.word(), ..facts)));
            }
            screen.note(&contracts::rule_note(&notice, lang));
            if known.country.is_empty() && law.is_none() {
                screen.note(&screen.text("letter-how-country"));
            }
        }
        self.number =
            self.number.take().or(known.company.number.filter(|_| !kind.is_tenancy() && known.contracts.len() <= 1));
        if self.number.is_none() && text.is_empty() && self.by.is_none() && consent == Consent::Asked {
            let question = screen.text(if kind.is_tenancy() { "letter-home" } else { "letter-number" });
            self.number = Some(asking::line(format!("{question}{}", screen.text("label-colon"))).await?);
        }
        let [reason, price] = [&self.reason, &self.price].map(|typed| typed.clone().unwrap_or_default());
        Ok((
            NoticeRequest { kind, reason, price, by: self.by },
            contracts::paper_ways(&notice).is_none() && self.by.is_none(),
        ))
    }
}

/// A guess is never taken without an answer, since the wrong kind may give an invalid notice.
async fn ask_kind(session: &Session, known: &CancellingJson, consent: Consent) -> Done<ContractKind> {
    let screen = &session.screen;
    let guess = known.guess.map(ContractKind::word).unwrap_or_default();
    let facts = facts!(peer = &known.company.company, guess = &guess);
    if consent != Consent::Asked {
        return Err(CliError::usage(msg!("letter-needs-kind", ..facts)));
    }
    for word in ContractKind::value_variants().iter().map(|kind| kind.word()) {
        screen.note(&format!("  {word:13} {}", screen.text(format!("letter-kind-{word}"))));
    }
    loop {
        let typed = asking::line(format!("{} ", screen.text(msg!("letter-ask-kind", ..facts)))).await?;
        if let Ok(kind) = ContractKind::from_str(if typed.trim().is_empty() { &guess } else { typed.trim() }, true) {
            return Ok(kind);
        }
    }
}

/// Handles `rights moving`, which lists whom to tell, the most urgent first.
pub async fn moving(session: &Session) -> Done {
    let (screen, lang) = (&session.screen, session.screen.lang());
    let mut companies = session.call(ListCompanies::new()).await?.items;
    companies.retain(|company| company.holds.is_empty() || !company.holds.iter().all(|hold| hold.lent));
    // Without a country there is no such field, and the list is a general one.
    let country = session.call(ReadFields::new(["contact/me/country"])).await;
    let country = country.map(|fields| fields.items).unwrap_or_default();
    let groups = Group::all(companies, country.first().map_or("", |field| field.value.as_text()), lang);
    let (mut items, mut lines) = (Vec::new(), Vec::new());
    for group in &groups {
        let [title, needs] = group.texts(lang);
        lines.extend([title, format!("  {needs}")]);
        for CompanyJson { who, .. } in &group.companies {
            items.push(json!({ "role": group.role, "company": who.company, "who": who.handle }));
            lines.push(format!("  - {}", plain(&who.handle)));
        }
        for [name, needs] in &group.bodies {
            items.push(json!({ "role": MoveRole::Public, "company": name, "needs": needs }));
            lines.push(format!("  - {name}{}{needs}", screen.text("label-colon")));
        }
    }
    if screen.is_json() {
        return screen.json(&json!({ "items": items }));
    }
    lines.push(screen.text("letter-how-moving"));
    screen.print(&lines.join("\n"))
}
