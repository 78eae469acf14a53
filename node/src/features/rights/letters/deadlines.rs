//! Reports a request's state and deadlines as sentences, news items, notifications and calendar events.

use std::time::Duration;

use allod_formats::time_text::{now, parse_rfc3339};

use super::{
    calendar::Day,
    compose::label,
    contracts::Medium,
    law::{LAWS, Law},
    mail::{Kind, Match, Outcome, Reply},
    proceeding::{LetterJson, Step, What},
};
use crate::{
    client::{ClientError, Url},
    features::{
        companies::recipient::is_privacy_mailbox,
        rights::{json::RequestJson, right::RightWord, shown::path},
    },
    messages::{Facts, Lang, Messages},
    page::{
        Locale, bdi,
        news::{Item, NEAR, Rank, Reader},
    },
};

/// For how long an automatic reply is news.
const AUTOMATIC_NEWS_DAYS: i64 = 7;

impl LetterJson {
    /// A sentence about this request and a day. The terminal and the page use the same ones.
    pub fn say(&self, lang: Lang, id: &str, day: Day) -> String {
        Messages::of(lang).text(id, &self.facts(lang, day))
    }

    pub fn facts(&self, lang: Lang, day: Day) -> Facts {
        Facts::none()
            .text("peer", &self.proceeding.who)
            .text("id", self.proceeding.reference())
            .text("authority", &self.proceeding.authority)
            .text("to", &self.standing.next_to)
            .text("day", day.long(lang))
            .number("days", day.since(self.standing.today).unsigned_abs())
            .number("post", LAWS.post_days.unsigned_abs())
    }

    /// The state in one line.
    pub fn title(&self, lang: Lang) -> String {
        let id = match self.standing.state.as_str() {
            _ if self.proceeding.is_in_doubt() => "letter-is-in-doubt".to_owned(),
            _ if self.proceeding.mishap().is_some() => "letter-is-bounced".to_owned(),
            "waiting" | "overdue" if !self.standing.by_law => "letter-is-asked".to_owned(),
            state @ ("draft" | "paused" | "complained" | "answered" | "partly" | "withdrawn" | "cancelled") => {
                format!("letter-is-{state}")
            }
            state => format!("page-request-is-{state}"),
        };
        self.say(lang, &id, self.standing.due)
    }

    /// What is asked, in a few words.
    pub fn subject(&self, lang: Lang) -> String {
        let is_move = self.proceeding.move_notice().is_some();
        Messages::of(lang).word(&if is_move {
            "letter-move-subject".to_owned()
        } else {
            self.proceeding.right.message("right")
        })
    }

    /// When the contract ends, if this is a cancellation that still counts.
    pub fn ending(&self, lang: Lang) -> Option<String> {
        let (proceeding, state) = (&self.proceeding, self.standing.state.as_str());
        if proceeding.right != RightWord::Cancel || ["withdrawn", "refused"].contains(&state) {
            return None;
        }
        Some(match proceeding.last_day(self.standing.today) {
            None => Messages::of(lang).word("letter-ends-unknown"),
            Some(day) if state == "draft" => self.say(lang, "letter-ends-if-today", day),
            Some(day) if proceeding.said_end().is_some() => self.say(lang, "letter-ends-said", day),
            Some(day) => self.say(lang, "letter-ends-likely", day),
        })
    }

    /// Whether the day of the next step has passed.
    pub fn is_time(&self) -> bool {
        self.standing.today > self.standing.next_on
    }

    /// What the person can do next, and from when.
    pub fn advice(&self, lang: Lang) -> Option<String> {
        let (next, now) = (&self.standing.next, if self.is_time() { "-now" } else { "" });
        (!next.is_empty()).then(|| self.say(lang, &format!("letter-next-{next}{now}"), self.standing.next_on))
    }

    /// How the deadline is counted, while the clock runs.
    pub fn clock_notes(&self, lang: Lang) -> Vec<String> {
        let standing = &self.standing;
        if standing.state == "paused" && self.proceeding.law == Law::Uk {
            return vec![self.say(lang, "letter-pause-restarts", standing.today)];
        }
        let counted = format!("letter-counted-{}", standing.counted_from);
        let notes = [
            (counted.as_str(), Some(standing.start)),
            ("letter-confirm-by", standing.confirm_by.filter(|day| *day >= standing.today)),
            ("letter-extendable", standing.extendable_to.filter(|_| !self.is_time())),
        ];
        let notes = notes.into_iter().filter(|_| standing.next == "remind");
        notes.filter_map(|(id, day)| Some(self.say(lang, id, day?))).collect()
    }

    /// Returns the steps in the order in which they were noted, each as a day, a sentence and the step's index.
    pub fn history(&self, lang: Lang) -> Vec<(Day, String, Option<usize>)> {
        let (mut lines, posted) = (Vec::new(), self.proceeding.posted());
        for (place, step) in self.proceeding.steps.iter().enumerate() {
            let id = format!("letter-step-{}", step.what.word());
            if let Some(sent) = posted.iter().find(|posted| posted.place == place).map(|posted| posted.sent) {
                let facts = self.facts(lang, sent.on).text("by", sent.by.map_or("", Medium::word));
                let id =
                    sent.by.filter(|by| by.needs_no_letter()).map_or(id, |by| format!("letter-step-by-{}", by.word()));
                lines.push((sent.on, Messages::of(lang).text(&id, &facts), Some(place)));
                lines.extend(sent.received.map(|day| (day, self.say(lang, "letter-step-arrived", day), None)));
            } else if !step.what.is_letter() && !matches!(step.what, What::Sent | What::Checked | What::Bounced) {
                lines.push((step.on, self.say(lang, &id, step.on), Some(place)));
            }
        }
        lines
    }

    /// What the person must know before a letter goes out.
    pub fn warnings(&self, lang: Lang, step: &Step) -> Vec<String> {
        let (messages, proceeding) = (Messages::of(lang), &self.proceeding);
        let is_unreachable = step.address.is_empty() && step.letter.iter().all(|letter| letter.email.is_empty());
        let is_misplaced =
            proceeding.family() == "contract" && step.letter.iter().any(|letter| is_privacy_mailbox(&letter.email));
        let consequence = match proceeding.move_notice() {
            Some(moving) => format!("letter-warn-move-{}", moving.role.word()),
            None if proceeding.notice.as_ref().is_some_and(|notice| notice.kind.is_tenancy()) => {
                "letter-warn-tenancy".to_owned()
            }
            None => format!("letter-warn-{}", proceeding.topic()),
        };
        let ids = [
            (step.what == What::Request && messages.has(&consequence), consequence.as_str()),
            (step.what == What::Escalation, "letter-company-first"),
            (step.foreign, "letter-foreign"),
            (step.guessed, "letter-guessed"),
            (is_misplaced, "letter-privacy-mailbox"),
            (is_unreachable && step.what != What::Complaint, "letter-no-recipient"),
        ];
        let tables = [proceeding.topic(), proceeding.family()];
        let legal = match step.what {
            What::Request => proceeding.law.text(lang, &tables, "warning"),
            What::Complaint => proceeding.law.text(lang, &tables, "complaint_warning"),
            _ => None,
        };
        ids.into_iter()
            .filter(|(applies, _)| *applies)
            .map(|(_, id)| self.say(lang, id, step.on))
            .chain(legal)
            .chain(self.ending(lang).filter(|_| step.what == What::Request))
            .collect()
    }

    /// Why a letter that Allod tried to send still waits.
    pub fn mishap_note(&self, lang: Lang) -> Option<String> {
        let mailing = self.proceeding.mishap()?;
        let id = if mailing.outcome == Outcome::Unknown { "letter-mail-unknown" } else { "letter-mail-bounced" };
        Some(Messages::of(lang).text(id, &self.facts(lang, mailing.day()).text("address", &mailing.to)))
    }

    /// What a reply is, and the address that it gives as its sender.
    pub fn reply_title(&self, lang: Lang, reply: &Reply) -> String {
        let id = match reply.kind {
            Kind::Bounce => "letter-reply-is-bounce",
            _ if reply.delayed => "letter-reply-is-delay",
            Kind::Automatic => "letter-reply-is-automatic",
            Kind::Reply => "letter-reply-is-reply",
        };
        Messages::of(lang).text(id, &Facts::none().text("from", &reply.from).text("address", &reply.undelivered_to))
    }

    /// How far a reply can be trusted, and what became of it.
    pub fn reply_notes(&self, lang: Lang, reply: &Reply) -> Vec<String> {
        let (is_filed, is_unsure) = (self.proceeding.has_filed(reply), !reply.sure && reply.may_answer());
        let notes = [
            (reply.sure && reply.may_answer(), "letter-reply-sure"),
            (is_unsure && reply.matched_by == Match::Thread, "letter-reply-unsure-thread"),
            (is_unsure && reply.matched_by == Match::Reference, "letter-reply-unsure-reference"),
            (reply.cut, "letter-reply-cut"),
            (is_filed, "letter-reply-filed"),
            (reply.aside && !is_filed, "letter-reply-aside"),
        ];
        let resent = self.proceeding.resent(reply).map(|mailing| {
            let facts = self.facts(lang, mailing.day()).text("address", &mailing.to);
            Messages::of(lang).text("letter-reply-resent", &facts)
        });
        let notes = notes.into_iter().filter(|(applies, _)| *applies);
        notes.map(|(_, id)| self.say(lang, id, reply.day())).chain(resent).collect()
    }

    /// Whether some further replies would not be kept.
    pub fn is_full(&self) -> bool {
        self.proceeding.replies.iter().any(|reply| !self.proceeding.has_room_for(reply))
    }

    /// Which law the letters follow, and how old Allod's knowledge of it is.
    pub fn law_note(&self, lang: Lang) -> String {
        if let Some(notice) = &self.proceeding.notice {
            return notice.source_note(lang);
        } else if self.proceeding.move_notice().is_some() {
            return Messages::of(lang).word("letter-cites-nothing");
        }
        let law = Messages::of(lang).word(&format!("letter-law-{}", self.proceeding.law.word()));
        Messages::of(lang).text("letter-law-note", &self.facts(lang, LAWS.as_of).text("law", law))
    }

    /// The next deadline as an iCalendar event with an alarm. A later one replaces it in the calendar.
    pub fn ics(&self, lang: Lang) -> Option<Vec<u8>> {
        let day =
            Some(self.standing.next_on).filter(|_| !["", "send", "resume"].contains(&self.standing.next.as_str()))?;
        let compact = |day: Day| String::from(day).replace('-', "");
        let summary = self.say(lang, "letter-event", day).replace('\\', "\\\\").replace(';', "\\;").replace(',', "\\,");
        // Fifteen characters always fit into the 75 bytes of a line.
        let summary: Vec<String> = summary.chars().collect::<Vec<_>>().chunks(15).map(String::from_iter).collect();
        let (summary, uid, sequence) = (summary.join("\n "), &self.proceeding.request, self.proceeding.steps.len());
        let (stamp, start, end) = (compact(self.standing.today), compact(day), compact(day.plus(1)));
        let event = format!(
            "BEGIN:VCALENDAR\nVERSION:2.0\nPRODID:-//Allod//Requests//EN\nBEGIN:VEVENT\nUID:{uid}\n\
             SEQUENCE:{sequence}\n\
             DTSTAMP:{stamp}T000000Z\nDTSTART;VALUE=DATE:{start}\nDTEND;VALUE=DATE:{end}\nSUMMARY:{summary}\n\
             BEGIN:VALARM\nACTION:DISPLAY\nDESCRIPTION:{summary}\nTRIGGER:-P2DT15H\n\
             END:VALARM\nEND:VEVENT\nEND:VCALENDAR\n"
        );
        Some(event.replace('\n', "\r\n").into_bytes())
    }
}

/// One of a request's questions, or a path that it names, in the reader's words.
pub fn question(lang: Lang, asked: &str) -> String {
    let (messages, id) = (Messages::of(lang), format!("letter-question-{asked}"));
    if messages.has(&id) { messages.word(&id) } else { label(asked, lang) }
}

/// The news of the most telling reply that the person has not dealt with.
fn reply_news(locale: &Locale, view: &LetterJson) -> Option<Item> {
    let (proceeding, lang) = (&view.proceeding, locale.lang());
    // Some help desks mark a clerk's answer as automatic, so those are mentioned too, for a while.
    let is_news = |reply: &&Reply| {
        let is_fresh = view.standing.today.since(reply.day()) <= AUTOMATIC_NEWS_DAYS;
        let is_automatic = reply.kind == Kind::Automatic && reply.may_answer() && !reply.aside;
        let is_awaited = view.standing.next == "remind" && !proceeding.has_filed(reply);
        proceeding.is_open(reply) || (is_automatic && is_fresh && is_awaited)
    };
    let open = proceeding.arrived().into_iter().filter(is_news);
    let reply = open.max_by_key(|reply| (reply.kind == Kind::Reply, reply.sure))?;
    let id = match reply.kind {
        _ if !reply.sure => "letter-news-unsure",
        Kind::Reply => "letter-news-reply",
        _ => "letter-news-automatic",
    };
    let (rank, line) = match reply.kind {
        Kind::Reply => (
            // A stranger must not push a bill out of sight.
            if reply.is_doubtful() { Rank::Waits } else { Rank::Mail },
            if view.standing.next == "remind" { "letter-news-running" } else { "letter-news-read" },
        ),
        _ => (Rank::NewCompany, "letter-news-stands"),
    };
    let (title, line) = (view.say(lang, id, reply.day()), view.say(lang, line, reply.day()));
    let link = format!("{}#replies", path(&proceeding.request));
    let item = Item::new(rank, maud::html! { (title) }, link, maud::html! { (line) });
    Some(if reply.kind == Kind::Reply { item.notice(title, line) } else { item })
}

/// Returns news items for replies, for the answers that companies owe and for the letters that wait.
pub async fn news(reader: &Reader) -> Result<Vec<Item>, ClientError> {
    let mut requests: Vec<RequestJson> = reader.all(&Url::new("/v1/rights").with("direction", "out")).await?;
    requests.sort_by_key(|request| request.next.as_ref().map(|next| next.on.clone()));
    let (locale, now) = (&reader.locale, now());
    let is_unsent = |request: &RequestJson| {
        request.letter.as_ref().is_some_and(|view| view.standing.next == "send" && view.proceeding.mishap().is_none())
    };
    let unsent: Vec<&RequestJson> = requests.iter().filter(|request| is_unsent(request)).collect();
    // Several drafts share one line, so that they do not bury the news.
    let drafts = (unsent.len() > 1).then(|| {
        let names: Vec<_> = unsent.iter().map(|request| bdi(&request.who)).collect();
        let title = locale.say("letter-drafts", [("count", unsent.len().into())]);
        Item::new(Rank::Waits, title, "/requests".to_owned(), maud::html! { (locale.some_of(&names)) "." })
    });
    let item = |request: &RequestJson, has_mail: bool| {
        let next = request.next.as_ref()?;
        let (on, letter) = (parse_rfc3339(&next.on)?, request.letter.as_ref());
        let is_late = letter.map_or(on < now, LetterJson::is_time);
        let rank = match next.what.as_str() {
            "send" | "resume" => Rank::Waits,
            // An authority reports directly to the person, who has nothing to note here. Once late, it is shown for a
            // month.
            "inquire" if !is_late || on.after(Duration::from_secs(30 * 86_400)) < now => return None,
            _ if is_late => Rank::Overdue,
            _ if on < now.after(NEAR) => Rank::Due,
            _ => Rank::Ends,
        };
        let title = crate::features::rights::shown::standing(locale, request);
        if let Some(note) = letter.and_then(|letter| letter.mishap_note(locale.lang())) {
            let item =
                Item::new(Rank::Overdue, maud::html! { (title) }, path(&request.request), maud::html! { (note) });
            return Some(item.notice(title, locale.text("letter-next-send", [])));
        }
        let line = letter.filter(|_| is_late || next.what != "remind").and_then(|letter| letter.advice(locale.lang()));
        let silence = if has_mail { "letter-news-unfiled" } else { "page-notice-no-answer" };
        let line = line.unwrap_or_else(|| locale.text(silence, []));
        let item = Item::new(rank, maud::html! { (title) }, path(&request.request), maud::html! { (line) });
        // A title is notified only once, so the steps after a reminder need their own titles.
        Some(match rank {
            Rank::Overdue if next.what != "remind" => item.notice(line, title),
            Rank::Overdue if letter.is_some() => item.notice(title, line),
            Rank::Due if next.what == "remind" => item.notice(title, line),
            _ => item,
        })
    };
    let news = |request: &RequestJson| {
        let reply = request.letter.as_ref().and_then(|view| reply_news(locale, view));
        let own = item(request, reply.is_some()).filter(|_| unsent.len() < 2 || !is_unsent(request));
        // A reply takes the place of a far deadline. A near or late one stays in sight whatever mail comes.
        [own.filter(|own| reply.is_none() || own.rank != Rank::Ends), reply]
    };
    Ok(requests.iter().flat_map(news).flatten().chain(drafts).collect())
}
