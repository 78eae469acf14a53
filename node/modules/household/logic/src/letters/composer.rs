//! Composes a request, a reminder or a complaint from the templates of the law that applies.

use std::collections::BTreeMap;

use allod_api::{Day, Letter, LetterStanding, LetterStep, MoveRole, Proceeding, StepKind, Who};
use allod_handlers::records::sender::LetterSender;
use allod_household_wording::letters::{
    contracts,
    law::{self, LAWS},
    refusal::LetterRefusal,
    standing,
    wording::path_label,
};
use allod_messages::{Lang, letter_format::long_date};
use allod_text::address::{Address, Line};
use itertools::{Itertools, chain};

/// The limit for the person's own text in one step or reply, in characters. This is about two
/// pages.
const TEXT_MAX: usize = 8_000;

/// One change that a request for rectification asks for.
pub enum Correction {
    /// The field at `path` has this value.
    Value { path: String, value: String },
    /// The person has a new postal address. Each address is one line.
    Moved { new: String, old: Option<String> },
}

impl Correction {
    /// A change of address as a letter states it. The country is left out if it stays the same.
    pub fn moved(new: &Address, former: Option<&Address>, lang: Lang) -> Self {
        let is_same_country = former.is_none_or(|former| match new.country() {
            Some(country) => former.country() == Some(country),
            None => new.get(Line::Country) == former.get(Line::Country),
        });
        let write = |address: &Address| {
            let mut lines = address.lines(lang);
            if is_same_country && !address.get(Line::Country).is_empty() {
                lines.pop();
            }
            lines.join(", ")
        };

        Self::Moved {
            new: write(new),
            old: former.map(write),
        }
    }
}

/// Builds one letter, a paragraph at a time, from templates with `{name}` placeholders.
pub struct Composer<'c> {
    proceeding: &'c Proceeding,
    sender: &'c LetterSender,
    company: &'c Who,
    today: Day,
    lang: Lang,
    /// The tables in which a template is looked up, the most specific first.
    template_tables: Vec<&'static str>,
    /// The values of the placeholders.
    facts: BTreeMap<&'static str, String>,
    body: Vec<String>,
}

/// Which of the sender's contact details a letter shows.
struct ContactDetails {
    shows_address: bool,
    shows_email: bool,
}

/// What a reminder or a complaint holds against the company.
#[derive(Clone, Copy, PartialEq)]
enum Grievance {
    Refused,
    AnsweredPartly,
    /// There is no answer, and the law sets the deadline.
    Late,
    /// A reply arrived, but the person has not filed it as an answer.
    Unconfirmed,
    Unanswered,
}

impl Grievance {
    fn new(proceeding: &Proceeding, standing: &LetterStanding) -> Self {
        match proceeding.last_answer().map(|answer| answer.what) {
            Some(StepKind::Refused) => Self::Refused,
            Some(_) => Self::AnsweredPartly,
            None if standing.by_law => Self::Late,
            None if proceeding.has_unfiled_reply() => Self::Unconfirmed,
            None => Self::Unanswered,
        }
    }

    fn template_key(self) -> &'static str {
        match self {
            Self::Refused => "refused",
            Self::AnsweredPartly => "partly",
            Self::Late => "late",
            Self::Unconfirmed => "unconfirmed",
            Self::Unanswered => "unanswered",
        }
    }
}

impl<'c> Composer<'c> {
    /// Starts a letter about `proceeding` with its greeting.
    pub fn new(
        proceeding: &'c Proceeding,
        sender: &'c LetterSender,
        company: &'c Who,
        today: Day,
    ) -> Self {
        let company_name = company.legal_name.as_ref().unwrap_or(&company.company);
        let mut composer = Self {
            proceeding,
            sender,
            company,
            today,
            lang: Lang::from_locale(&proceeding.lang),
            template_tables: vec![proceeding.topic(), proceeding.family()],
            facts: BTreeMap::from([
                ("reference", proceeding.reference()),
                ("company", company_name.clone()),
            ]),
            body: Vec::new(),
        };

        // Other templates quote these.
        for key in ["title", "cite", "clock_cite"] {
            composer.facts.insert(key, composer.render(key));
        }

        composer.append("greeting");
        composer
    }

    /// Returns the name of the authority that handles a complaint.
    pub fn authority_name(&self) -> String {
        let authority = law::authority(
            self.proceeding.law,
            self.proceeding.governed_by(),
            &self.sender.country,
        );
        if authority.name.is_empty() {
            self.render("authority")
        } else {
            authority.name.clone()
        }
    }

    /// Composes the first letter. `has_address` means that the company is known to have the
    /// person's postal address.
    pub fn compose_request(mut self, corrections: &[Correction], has_address: bool) -> LetterStep {
        let proceeding = self.proceeding;
        let paths = &proceeding.paths;

        let scope_key = if paths.is_empty() {
            "everything"
        } else {
            "listed"
        };
        self.facts.insert("scope", self.render(scope_key));
        self.append_request_opening();

        if corrections.len() < paths.len() {
            let labels = paths
                .iter()
                .map(|path| path_label(path, self.lang))
                .join(", ");
            self.append_with_fact("paths", labels);
        }
        for correction in corrections {
            self.append_correction(correction);
        }
        if let Some(moving) = proceeding.move_notice() {
            self.append_with_fact("number", moving.number.clone());
            self.append(&moving.role.word());
        }

        self.append_with_fact("text", proceeding.text.clone());
        self.append("clock");

        let identification = format!("{} {}", self.render("identity"), self.render("reference"));
        self.body.push(identification.trim().to_owned());
        self.address_to_company(StepKind::Request, has_address)
    }

    /// Appends what the person requests and, for a cancellation, which contract it ends.
    fn append_request_opening(&mut self) {
        let Some(notice) = &self.proceeding.notice else {
            self.append("body");
            return;
        };

        if notice.reason.is_empty() {
            self.append("body");
        } else {
            self.facts.insert("reason", notice.reason.clone());
            self.append("shorter");
        }

        // A tenancy is identified by the home's address, and any other contract by its number.
        let key = if notice.kind.is_tenancy() {
            "home"
        } else {
            "number"
        };
        self.append_with_fact(key, notice.number.clone());
    }

    fn append_correction(&mut self, correction: &Correction) {
        match correction {
            Correction::Value { path, value } => {
                self.facts.insert("name", path_label(path, self.lang));
                self.append_with_fact("value", value.clone());
            }
            Correction::Moved { new, old } => {
                self.facts.insert("new", new.clone());
                if let Some(moving) = &self.proceeding.moving {
                    self.facts.insert("day", long_date(moving.day.0, self.lang));
                    self.append("moved_on");
                } else {
                    self.append("moved");
                }

                if let Some(old) = old {
                    self.facts.insert("old", old.clone());
                    self.append("moved_from");
                }
            }
        }
    }

    /// Composes a reminder, an escalation or a complaint.
    ///
    /// The person's `own_text` replaces Allod's list of what is missing. `may_be_named` allows the
    /// authority to tell the company who complains. `has_address` is as in [`Self::compose_request`].
    pub fn compose_follow_up(
        mut self,
        kind: StepKind,
        own_text: &str,
        may_be_named: bool,
        has_address: bool,
    ) -> LetterStep {
        let proceeding = self.proceeding;
        let standing = standing::compute(proceeding, self.today);
        let grievance = Grievance::new(proceeding, &standing);
        let is_complaint = kind == StepKind::Complaint;

        let tables: &[&str] = match kind {
            StepKind::Escalation => &["escalation", "reminder"],
            StepKind::Complaint => &["complaint"],
            _ => &["reminder"],
        };
        self.template_tables.splice(..0, tables.iter().copied());
        self.insert_date_facts(standing.due);

        if is_complaint {
            self.append_complaint_opening();
        }
        self.append_history(grievance);
        if let Some(answer) = proceeding.last_answer() {
            self.append_with_fact("ground", answer.ground.clone());
        }
        if grievance == Grievance::AnsweredPartly && own_text.is_empty() {
            self.append_missing_items(&standing.missing);
        }
        self.body.extend(paragraphs(own_text));

        let asks_for_advice = is_complaint && !self.render("advice").is_empty();
        self.append(if asks_for_advice { "advice" } else { "demand" });
        if !proceeding.is_about_contract() {
            self.append(if may_be_named { "named" } else { "unnamed" });
        }
        if !proceeding.enclosures(usize::MAX).is_empty() {
            self.append("enclosed");
        }

        if is_complaint {
            self.address_to_authority()
        } else {
            self.address_to_company(kind, has_address)
        }
    }

    /// Sets a fact for the day of each step that has happened, and for the old and the new
    /// deadline.
    fn insert_date_facts(&mut self, due: Day) {
        let proceeding = self.proceeding;
        let sent_step = |kind| proceeding.last_posted(kind).map(|posted| posted.sent);
        let request = sent_step(StepKind::Request);
        let extension = proceeding.last_step(StepKind::Extended);
        let holidays = law::holidays(proceeding.law);
        let new_deadline = LAWS.reminder.end(holidays, self.today, 0);

        let days = [
            ("sent", request.map(|step| step.on)),
            ("received", request.and_then(|step| step.received)),
            ("extended", extension.map(|step| step.on)),
            ("answered", proceeding.last_answer().map(|step| step.on)),
            (
                "reminded",
                sent_step(StepKind::Reminder).map(|step| step.on),
            ),
            (
                "escalated",
                sent_step(StepKind::Escalation).map(|step| step.on),
            ),
            ("due", Some(due)),
            ("until", Some(new_deadline)),
        ];
        for (name, day) in days {
            if let Some(day) = day {
                self.facts.insert(name, long_date(day.0, self.lang));
            }
        }
    }

    /// Appends the paragraph that tells the authority which company the complaint is about.
    fn append_complaint_opening(&mut self) {
        let Who { address, email, .. } = self.company;
        let company_address = chain!([&self.facts["company"]], address, email)
            .flat_map(|text| text.lines())
            .join(", ");
        self.facts.insert("company_address", company_address);
        self.append("complaint");
    }

    /// Appends one paragraph on what has happened so far. A step without a date is left out.
    fn append_history(&mut self, grievance: Grievance) {
        let grievance_key = grievance.template_key();
        let keys = [
            "asked",
            "received",
            "extended",
            grievance_key,
            "reminded",
            "escalated",
        ];
        let history = keys
            .into_iter()
            .filter(|&key| key == "asked" || key == grievance_key || self.facts.contains_key(key))
            .map(|key| self.render(key))
            .filter(|sentence| !sentence.is_empty())
            .join(" ");
        self.body.push(history);
    }

    /// Appends the legal questions and the fields that the company's answer leaves open.
    fn append_missing_items(&mut self, missing: &[String]) {
        let label = |item: &String| {
            law::find_text(self.proceeding.law, self.lang, &["question"], item)
                .unwrap_or_else(|| path_label(item, self.lang))
        };
        let labels = missing.iter().map(label).join(", ");
        self.append_with_fact("missing", labels);
    }

    /// Finishes a complaint. The authority gets all of the person's contact details.
    fn address_to_authority(self) -> LetterStep {
        let proceeding = self.proceeding;
        let authority = law::authority(
            proceeding.law,
            proceeding.governed_by(),
            &self.sender.country,
        );

        let step = LetterStep {
            what: StepKind::Complaint,
            address: authority.address.clone(),
            web: authority.web.clone(),
            ..LetterStep::default()
        };
        let details = ContactDetails {
            shows_address: true,
            shows_email: true,
        };
        let to = vec![proceeding.authority.clone()];
        self.finish(step, to, String::new(), details)
    }

    /// Finishes a letter to the company, with the person's name and one way to answer.
    ///
    /// It includes the postal address only if the company already has it or must answer by post. It
    /// never does so for an unconfirmed recipient, who may be a stranger.
    fn address_to_company(self, kind: StepKind, has_address: bool) -> LetterStep {
        let company = self.company;
        let answers_by_post = company.answers_by_post() && !self.sender.address.is_empty();
        let details = ContactDetails {
            shows_address: answers_by_post || (has_address && company.is_confirmed()),
            shows_email: !answers_by_post,
        };

        let mut to = vec![self.facts["company"].clone()];
        if self.is_for_a_department() {
            to.push(self.render("desk"));
        }

        let step = LetterStep {
            what: kind,
            address: company.address.clone().unwrap_or_default(),
            web: company.web.clone().unwrap_or_default(),
            guessed: company.guessed,
            ..LetterStep::default()
        };
        let email = company.email.clone().unwrap_or_default();
        self.finish(step, to, email, details)
    }

    /// Whether the address names a department. A landlord, an employer or a public body has no
    /// customer service.
    fn is_for_a_department(&self) -> bool {
        let notice = self.proceeding.notice.as_ref();
        if notice.is_some_and(|notice| notice.kind.is_tenancy()) {
            return false;
        }

        let role = self.proceeding.move_notice().map(|moving| moving.role);
        !matches!(
            role,
            Some(MoveRole::Employer | MoveRole::Landlord | MoveRole::Public)
        )
    }

    /// Closes the letter and puts it into `step`, whose postal address follows the lines of `to`.
    fn finish(
        mut self,
        step: LetterStep,
        mut to: Vec<String>,
        email: String,
        details: ContactDetails,
    ) -> LetterStep {
        self.append("closing");

        let sender = self.sender;
        let mut from = vec![sender.name.clone()];
        if details.shows_address {
            from.extend(sender.address.lines(self.lang));
        }
        if details.shows_email {
            from.extend(paragraphs(&sender.email));
        }
        to.extend(paragraphs(&step.address));

        let letter = Letter {
            lang: self.lang.as_str().to_owned(),
            from,
            to,
            email,
            dated: long_date(self.today.0, self.lang),
            subject: self.render("subject"),
            body: self.body,
            name: sender.name.clone(),
        };

        // The letter may cite a law that does not protect a resident of the person's country.
        let cites_law = self.proceeding.notice.is_none() && self.proceeding.move_notice().is_none();
        let foreign = cites_law
            && !sender.country.is_empty()
            && law::find_law(&sender.country, &sender.postcode).is_none();

        LetterStep {
            on: self.today,
            foreign,
            letter: Some(letter),
            ..step
        }
    }

    /// Appends the paragraphs of the template `key` to the body.
    fn append(&mut self, key: &str) {
        self.body.extend(paragraphs(&self.render(key)));
    }

    /// Appends the template `key` with the fact of the same name, unless that fact is empty.
    fn append_with_fact(&mut self, key: &'static str, fact: String) {
        if !fact.is_empty() {
            self.facts.insert(key, fact);
            self.append(key);
        }
    }

    /// Renders the template `key`. The rule for a cancelled contract overrides the law's template.
    /// The result is empty if this letter has no such part.
    fn render(&self, key: &str) -> String {
        let notice = self.proceeding.notice.as_ref();
        let template = notice
            .and_then(contracts::find_rule)
            .and_then(|rule| rule.text(self.lang, key))
            .or_else(|| law::find_text(self.proceeding.law, self.lang, &self.template_tables, key))
            .unwrap_or_default();
        fill_placeholders(&template, &self.facts)
    }
}

/// Replaces each `{name}` with its fact. Unknown placeholders and braces inside a fact are left as
/// they are.
fn fill_placeholders(template: &str, facts: &BTreeMap<&str, String>) -> String {
    let mut filled = String::new();
    for piece in template.split('{') {
        let Some((name, rest)) = piece.split_once('}') else {
            filled.push_str(piece);
            continue;
        };

        if let Some(fact) = facts.get(name) {
            filled.push_str(fact);
            filled.push_str(rest);
        } else {
            filled.push('{');
            filled.push_str(piece);
        }
    }
    filled
}

/// Returns the company with only the addresses to which the letter at step `index` may go.
pub fn recipient_for_letter(company: Who, proceeding: &Proceeding, index: usize) -> Who {
    if !proceeding.is_about_contract() {
        return company;
    }

    let company = company.with_contract_addresses();
    let must_be_on_paper = standing::paper_ways(proceeding, index).is_some();
    if must_be_on_paper {
        Who {
            email: None,
            web: None,
            claims: Vec::new(),
            ..company
        }
    } else {
        company
    }
}

/// Checks the length of the person's own texts for one step or reply.
///
/// # Errors
/// [`LetterRefusal::TooLong`] if together they have more than 8,000 characters.
pub fn check_text_length<'t>(texts: impl Iterator<Item = &'t String>) -> Result<(), LetterRefusal> {
    let length: usize = texts.map(|text| text.chars().count()).sum();
    if length > TEXT_MAX {
        Err(LetterRefusal::TooLong {
            most: TEXT_MAX as u64,
        })
    } else {
        Ok(())
    }
}

/// Splits a text into its non-empty lines, trimmed.
pub(super) fn paragraphs(text: &str) -> impl Iterator<Item = String> {
    text.lines()
        .map(str::trim)
        .filter(|line| !line.is_empty())
        .map(str::to_owned)
}
