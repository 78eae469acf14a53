//! The terminal's side of cancelling a contract and of moving house.

use clap::{Args, ValueEnum};
use serde_json::json;

use crate::{
    api::json::{FieldJson, Text},
    cli::{CliError, Consent, Done, Session, answers, asking},
    client::Url,
    features::{
        companies::who::CompanyJson,
        rights::letters::{
            cancelling::{CancellingJson, NoticeRequest, country_of},
            contracts::{Kind, Medium, Notice},
            law::Law,
            moving::{Group, Role},
        },
    },
    messages::{Facts, plain},
};

#[derive(Args, Debug)]
pub struct NoticeOptions {
    #[arg(long)]
    kind: Option<Kind>,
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
        let known: CancellingJson = session.fetch(&Url::new("/v1/cancelling").part(who)).await?;
        let kind = match self.kind {
            Some(kind) => kind,
            None => ask_kind(session, &known, consent).await?,
        };
        let notice = Notice { kind, country: country_of(&known.country, law), ..Notice::default() };
        if !screen.is_json() && self.by.is_none() {
            for by in notice.instead() {
                let facts = Facts::none().text("peer", &known.company.company).text("who", who);
                screen.note(&screen.text(&format!("letter-instead-{}", by.word()), &facts));
                screen.note(&screen.text("letter-how-instead", &facts.text("kind", kind.word()).text("by", by.word())));
            }
            screen.note(&notice.rule_note(lang));
            if known.country.is_empty() && law.is_none() {
                screen.note(&screen.word("letter-how-country"));
            }
        }
        self.number =
            self.number.take().or(known.company.number.filter(|_| !kind.is_tenancy() && known.contracts.len() <= 1));
        if self.number.is_none() && text.is_empty() && self.by.is_none() && consent == Consent::Asked {
            let question = screen.word(if kind.is_tenancy() { "letter-home" } else { "letter-number" });
            self.number = Some(asking::line(format!("{question}{}", screen.word("label-colon"))).await?);
        }
        let [reason, price] = [&self.reason, &self.price].map(|typed| typed.clone().unwrap_or_default());
        Ok((NoticeRequest { kind, reason, price, by: self.by }, notice.paper_ways().is_none() && self.by.is_none()))
    }
}

/// A guess is never taken without an answer, since the wrong kind may give an invalid notice.
async fn ask_kind(session: &Session, known: &CancellingJson, consent: Consent) -> Done<Kind> {
    let screen = &session.screen;
    let guess = known.guess.map(Kind::word).unwrap_or_default();
    let facts = Facts::none().text("peer", &known.company.company).text("guess", &guess);
    if consent != Consent::Asked {
        return Err(CliError::usage("letter-needs-kind", facts));
    }
    for word in Kind::value_variants().iter().map(|kind| kind.word()) {
        screen.note(&format!("  {word:13} {}", screen.word(&format!("letter-kind-{word}"))));
    }
    loop {
        let typed = asking::line(format!("{} ", screen.text("letter-ask-kind", &facts))).await?;
        if let Ok(kind) = Kind::from_str(if typed.trim().is_empty() { &guess } else { typed.trim() }, true) {
            return Ok(kind);
        }
    }
}

/// Handles `rights moving`, which lists whom to tell, the most urgent first.
pub async fn moving(session: &Session) -> Done {
    let (screen, lang) = (&session.screen, session.screen.lang());
    let mut companies: Vec<CompanyJson> = answers::items(&session.get(&Url::new("/v1/companies")).await?)?;
    companies.retain(|company| company.holds.is_empty() || !company.holds.iter().all(|hold| hold.lent));
    // Without a country there is no such field, and the list is a general one.
    let country = session.client.get(&Url::new("/v1/fields").with("path", "contact/me/country")).await;
    let country: Vec<FieldJson> = answers::items(&country.unwrap_or_default())?;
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
            items.push(json!({ "role": Role::Public, "company": name, "needs": needs }));
            lines.push(format!("  - {name}{}{needs}", screen.word("label-colon")));
        }
    }
    if screen.is_json() {
        return screen.json(&json!({ "items": items }));
    }
    lines.push(screen.word("letter-how-moving"));
    screen.print(&lines.join("\n"))
}
