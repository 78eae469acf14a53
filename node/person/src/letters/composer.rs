//! Composes a request, a reminder or a complaint from the texts of its law.

use std::collections::BTreeMap;

use allod_api::{Day, Letter, LetterStep, MoveRole, Proceeding, StepKind, Who};
use allod_app::records::sender::LetterSender;
use allod_messages::{
    Lang,
    letter_format::long_date,
    letters::{contracts, law, law::LAWS, refusal::LetterRefusal, standing, wording::path_label},
};
use itertools::{Itertools, chain};

/// What a rectification tells the company.
pub enum Correction {
    Value { path: String, value: String },
    Moved { new: String, old: Option<String> },
}

/// Writes one letter.
pub struct Composer<'c> {
    proceeding: &'c Proceeding,
    sender: &'c LetterSender,
    company: &'c Who,
    today: Day,
    lang: Lang,
    tables: Vec<&'static str>,
    facts: BTreeMap<&'static str, String>,
    body: Vec<String>,
}

impl<'c> Composer<'c> {
    pub fn new(
        proceeding: &'c Proceeding,
        sender: &'c LetterSender,
        company: &'c Who,
        today: Day,
    ) -> Self {
        let tables = vec![proceeding.topic(), proceeding.family()];
        let name = company
            .legal_name
            .clone()
            .unwrap_or_else(|| company.company.clone());
        let facts = BTreeMap::from([("reference", proceeding.reference()), ("company", name)]);
        let lang = Lang::from_locale(&proceeding.lang);
        let mut new = Self {
            proceeding,
            sender,
            company,
            today,
            lang,
            tables,
            facts,
            body: Vec::new(),
        };

        for key in ["title", "cite", "clock_cite"] {
            new.facts.insert(key, new.text(key));
        }

        new.add("greeting");
        new
    }

    /// Returns the name of the authority that hears a complaint.
    pub fn authority(&self) -> String {
        let name = &law::authority(
            self.proceeding.law,
            self.proceeding.governed_by(),
            &self.sender.country,
        )
        .name;
        if name.is_empty() {
            self.text("authority")
        } else {
            name.clone()
        }
    }

    /// Composes the first letter. `has_address` means that the company is known to have the
    /// person's postal address.
    pub fn request(mut self, corrections: &[Correction], has_address: bool) -> LetterStep {
        let Proceeding {
            paths,
            text,
            notice,
            moving,
            ..
        } = self.proceeding;
        self.facts.insert(
            "scope",
            self.text(if paths.is_empty() {
                "everything"
            } else {
                "listed"
            }),
        );

        match notice.as_ref().filter(|notice| !notice.reason.is_empty()) {
            Some(notice) => {
                self.facts.insert("reason", notice.reason.clone());
                self.add("shorter");
            }
            None => self.add("body"),
        }

        if let Some(notice) = notice {
            self.add_with(
                if notice.kind.is_tenancy() {
                    "home"
                } else {
                    "number"
                },
                notice.number.clone(),
            );
        }

        if corrections.len() < paths.len() {
            self.add_with(
                "paths",
                paths
                    .iter()
                    .map(|path| path_label(path, self.lang))
                    .join(", "),
            );
        }

        for correction in corrections {
            match correction {
                Correction::Value { path, value } => {
                    self.facts.insert("name", path_label(path, self.lang));
                    self.add_with("value", value.clone());
                }
                Correction::Moved { new, old } => {
                    self.facts.insert("new", new.clone());
                    self.facts.extend(
                        moving
                            .as_ref()
                            .map(|moving| ("day", long_date(moving.day.0, self.lang))),
                    );
                    self.add(if moving.is_some() {
                        "moved_on"
                    } else {
                        "moved"
                    });
                    if let Some(old) = old {
                        self.facts.insert("old", old.clone());
                        self.add("moved_from");
                    }
                }
            }
        }

        if let Some(moving) = self.proceeding.move_notice() {
            self.add_with("number", moving.number.clone());
            self.add(&moving.role.word());
        }

        self.add_with("text", text.clone());
        self.add("clock");
        self.body.push(
            format!("{} {}", self.text("identity"), self.text("reference"))
                .trim()
                .to_owned(),
        );
        self.for_company(StepKind::Request, has_address)
    }

    /// Composes a reminder or a complaint. The person's `text` replaces Allod's list of what is
    /// missing.
    pub fn follow_up(
        mut self,
        what: StepKind,
        text: &str,
        is_named: bool,
        has_address: bool,
    ) -> LetterStep {
        let proceeding = self.proceeding;
        let lang = self.lang;
        let standing = standing::compute(proceeding, self.today);
        let is_complaint = what == StepKind::Complaint;
        if what == StepKind::Escalation {
            self.tables.splice(..0, ["escalation", "reminder"]);
        } else {
            self.tables.insert(
                0,
                if is_complaint {
                    "complaint"
                } else {
                    "reminder"
                },
            );
        }

        let sent = |what| proceeding.last_posted(what).map(|posted| posted.sent);
        let days = [
            ("sent", sent(StepKind::Request).map(|step| step.on)),
            (
                "received",
                sent(StepKind::Request).and_then(|step| step.received),
            ),
            (
                "extended",
                proceeding.last_step(StepKind::Extended).map(|step| step.on),
            ),
            ("answered", proceeding.last_answer().map(|step| step.on)),
            ("reminded", sent(StepKind::Reminder).map(|step| step.on)),
            ("escalated", sent(StepKind::Escalation).map(|step| step.on)),
            ("due", Some(standing.due)),
            (
                "until",
                Some(
                    LAWS.reminder
                        .end(law::holidays(proceeding.law), self.today, 0),
                ),
            ),
        ];

        self.facts.extend(
            days.into_iter()
                .filter_map(|(name, day)| Some((name, long_date(day?.0, lang)))),
        );
        if is_complaint {
            let Who { address, email, .. } = self.company;
            let lines = chain!([&self.facts["company"]], address, email)
                .flat_map(|text| text.lines())
                .join(", ");
            self.facts.insert("company_address", lines);
            self.add("complaint");
        }

        let trouble = match proceeding.last_answer().map(|answer| answer.what) {
            Some(StepKind::Refused) => "refused",
            Some(_) => "partly",
            None if standing.by_law => "late",
            None if proceeding.has_unfiled_reply() => "unconfirmed",
            None => "unanswered",
        };
        let story = [
            "asked",
            "received",
            "extended",
            trouble,
            "reminded",
            "escalated",
        ]
        .into_iter();

        let story =
            story.filter(|key| ["asked", trouble].contains(key) || self.facts.contains_key(key));
        let story = story
            .map(|key| self.text(key))
            .filter(|text| !text.is_empty())
            .join(" ");
        self.body.push(story);
        self.add_with(
            "ground",
            proceeding
                .last_answer()
                .map(|answer| answer.ground.clone())
                .unwrap_or_default(),
        );

        if trouble == "partly" && text.is_empty() {
            let named = |asked: &String| {
                law::find_text(proceeding.law, lang, &["question"], asked)
                    .unwrap_or(path_label(asked, lang))
            };
            self.add_with("missing", standing.missing.iter().map(named).join(", "));
        }

        self.body.extend(paragraphs(text));
        self.add(if is_complaint && !self.text("advice").is_empty() {
            "advice"
        } else {
            "demand"
        });
        if !proceeding.is_about_contract() {
            self.add(if is_named { "named" } else { "unnamed" });
        }
        if !proceeding.enclosures(usize::MAX).is_empty() {
            self.add("enclosed");
        }
        if !is_complaint {
            return self.for_company(what, has_address);
        }

        let authority = law::authority(
            proceeding.law,
            proceeding.governed_by(),
            &self.sender.country,
        );
        let step = LetterStep {
            what,
            address: authority.address.clone(),
            web: authority.web.clone(),
            ..LetterStep::default()
        };

        self.finish(
            step,
            vec![proceeding.authority.clone()],
            String::new(),
            (true, true),
        )
    }

    /// Addresses the letter to the company, with the person's name and one way to answer. It
    /// includes the postal address only if the company already has it or must answer by post. It
    /// never does so for an unconfirmed recipient, who may be a stranger.
    fn for_company(self, what: StepKind, has_address: bool) -> LetterStep {
        let Who {
            email,
            address,
            web,
            guessed,
            ..
        } = self.company.clone();
        let is_by_post = self.company.answers_by_post() && !self.sender.address.is_empty();
        let shows = (
            is_by_post || (has_address && self.company.is_confirmed()),
            !is_by_post,
        );
        let address = address.unwrap_or_default();
        let web = web.unwrap_or_default();
        let is_tenancy = self
            .proceeding
            .notice
            .as_ref()
            .is_some_and(|notice| notice.kind.is_tenancy());
        let role = self.proceeding.move_notice().map(|moving| moving.role);
        let has_desk = !is_tenancy
            && !matches!(
                role,
                Some(MoveRole::Employer | MoveRole::Landlord | MoveRole::Public)
            );
        let mut to = vec![self.facts["company"].clone()];
        if has_desk {
            to.push(self.text("desk"));
        }

        self.finish(
            LetterStep {
                what,
                address,
                web,
                guessed,
                ..LetterStep::default()
            },
            to,
            email.unwrap_or_default(),
            shows,
        )
    }

    fn finish(
        mut self,
        step: LetterStep,
        mut to: Vec<String>,
        email: String,
        (shows_address, shows_email): (bool, bool),
    ) -> LetterStep {
        self.add("closing");
        let sender = self.sender;
        let mut from = vec![sender.name.clone()];
        if shows_address {
            from.extend(sender.address.clone());
        }
        if shows_email {
            from.extend(paragraphs(&sender.email));
        }

        to.extend(paragraphs(&step.address));
        let lang = self.lang.as_str().to_owned();
        let dated = long_date(self.today.0, self.lang);
        let subject = self.text("subject");
        let letter = Letter {
            lang,
            from,
            to,
            email,
            dated,
            subject,
            body: self.body,
            name: sender.name.clone(),
        };

        let cites_its_law =
            self.proceeding.notice.is_none() && self.proceeding.move_notice().is_none();
        let foreign = cites_its_law
            && !sender.country.is_empty()
            && law::find_law(&sender.country, &sender.postcode).is_none();
        LetterStep {
            on: self.today,
            foreign,
            letter: Some(letter),
            ..step
        }
    }

    fn add(&mut self, key: &str) {
        self.body.extend(paragraphs(&self.text(key)));
    }

    /// Adds a text with the fact of the same name, unless that is empty.
    fn add_with(&mut self, key: &'static str, fact: String) {
        if !fact.is_empty() {
            self.facts.insert(key, fact);
            self.add(key);
        }
    }

    /// Fills a template with its facts. The result is empty if this letter has no such part. Braces
    /// inside a fact are kept.
    fn text(&self, key: &str) -> String {
        let of_rule = self
            .proceeding
            .notice
            .as_ref()
            .and_then(contracts::find_rule)
            .and_then(|rule| rule.text(self.lang, key));
        let template = of_rule
            .or_else(|| law::find_text(self.proceeding.law, self.lang, &self.tables, key))
            .unwrap_or_default();

        let filled = template
            .split('{')
            .map(|piece| match piece.split_once('}') {
                Some((name, rest)) => self
                    .facts
                    .get(name)
                    .map_or_else(|| format!("{{{piece}"), |fact| format!("{fact}{rest}")),
                None => piece.to_owned(),
            });
        filled.collect()
    }
}

/// The company with the addresses that serve for the letter at this index.
pub fn recipient(company: Who, proceeding: &Proceeding, place: usize) -> Who {
    match standing::paper_ways(proceeding, place) {
        _ if !proceeding.is_about_contract() => company,
        None => company.with_contract_addresses(),
        Some(_) => Who {
            email: None,
            web: None,
            claims: Vec::new(),
            ..company.with_contract_addresses()
        },
    }
}

/// The limit for the person's own text in one step or reply, in characters. This is about two
/// pages.
const TEXT_MAX: usize = 8_000;

pub fn within_limits<'t>(texts: impl Iterator<Item = &'t String>) -> Result<(), LetterRefusal> {
    let length: usize = texts.map(|text| text.chars().count()).sum();
    if length > TEXT_MAX {
        Err(LetterRefusal::TooLong {
            most: TEXT_MAX as u64,
        })
    } else {
        Ok(())
    }
}

pub(super) fn paragraphs(text: &str) -> impl Iterator<Item = String> {
    text.lines()
        .map(str::trim)
        .filter(|line| !line.is_empty())
        .map(str::to_owned)
}
