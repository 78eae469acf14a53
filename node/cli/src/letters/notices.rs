//! The parts of the `rights` command that cancel a contract and list whom to tell of a move.

use allod_api::{
    CancellingJson, CompanyJson, ContractKind, ContractNotice, Items, Law, ListCompanies, Medium, MoveRole,
    NoticeRequest, ReadFields, RequestRight, ShowCancelling, Text,
};
use allod_messages::{
    letters::{
        contracts::{self, country_of},
        moving::Group,
    },
    plain,
};
use clap::{Args, ValueEnum};
use serde::Serialize;

use crate::terminal::{
    CliError, Consent, Done, Session, asking,
    screen::{end_if_json, is_json, labelled, lang, note, notice, print, translate},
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
    /// Asks for the kind and the number unless they are known, and shows the rule. The answer's second half says
    /// whether a request over Allod would do.
    pub async fn ask(
        &mut self,
        session: &Session,
        RequestRight { who, text, .. }: &RequestRight,
        law: Option<Law>,
        consent: Consent,
    ) -> Done<(NoticeRequest, bool)> {
        let lang = lang();
        let known = session.call(ShowCancelling::new(who)).await?;
        let kind = match self.kind {
            Some(kind) => kind,
            None => ask_kind(&known, consent).await?,
        };
        let contract = ContractNotice { kind, country: country_of(&known.country, law), ..ContractNotice::default() };
        if !is_json() && self.by.is_none() {
            for by in contracts::instead(&contract) {
                let facts = facts!(peer = &known.company.company, who);
                notice(msg!(format!("letter-instead-{}", by.word()), ..facts));
                notice(msg!("letter-how-instead", kind = kind.word(), by = by.word(), ..facts));
            }
            note(&contracts::rule_note(&contract, lang));
            if known.country.is_empty() && law.is_none() {
                notice("letter-how-country");
            }
        }
        self.number =
            self.number.take().or(known.company.number.filter(|_| !kind.is_tenancy() && known.contracts.len() <= 1));
        if self.number.is_none() && text.is_empty() && self.by.is_none() && consent.is_asked() {
            let question = translate(if kind.is_tenancy() { "letter-home" } else { "letter-number" });
            self.number = Some(asking::line(labelled(question, "")).await?);
        }
        let [reason, price] = [&self.reason, &self.price].map(|typed| typed.as_text().to_owned());
        Ok((
            NoticeRequest { kind, reason, price, by: self.by },
            contracts::paper_ways(&contract).is_none() && self.by.is_none(),
        ))
    }
}

/// A guess is never taken without an answer, since the wrong kind may give an invalid notice.
async fn ask_kind(known: &CancellingJson, consent: Consent) -> Done<ContractKind> {
    let guess = known.guess.map(ContractKind::word).unwrap_or_default();
    let facts = facts!(peer = &known.company.company, guess = &guess);
    if !consent.is_asked() {
        return Err(CliError::usage(msg!("letter-needs-kind", ..facts)));
    }
    for word in ContractKind::value_variants().iter().map(|kind| kind.word()) {
        note(&format!("  {word:13} {}", translate(format!("letter-kind-{word}"))));
    }
    loop {
        let typed = asking::line(format!("{} ", translate(msg!("letter-ask-kind", ..facts)))).await?;
        if let Ok(kind) = ContractKind::from_str(if typed.trim().is_empty() { &guess } else { typed.trim() }, true) {
            return Ok(kind);
        }
    }
}

/// A company or a public body that is to be told of a move.
#[derive(Serialize)]
struct RecipientJson<'a> {
    role: MoveRole,
    company: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    who: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    needs: Option<&'a str>,
}

/// Handles `rights moving`, which lists whom to tell, the most urgent first.
pub async fn moving(session: &Session) -> Done {
    let lang = lang();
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
            items.push(RecipientJson { role: group.role, company: &who.company, who: Some(&who.handle), needs: None });
            lines.push(format!("  - {}", plain(&who.handle)));
        }
        for [name, needs] in &group.bodies {
            items.push(RecipientJson { role: MoveRole::Public, company: name, who: None, needs: Some(needs) });
            lines.push(format!("  - {}", labelled(name, needs)));
        }
    }
    end_if_json(&Items::from_iter(items))?;
    lines.push(translate("letter-how-moving"));
    print(&lines.join("\n"))
}
