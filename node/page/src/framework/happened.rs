//! The history screen, which shows the logs of both sides as sentences.

use std::collections::{BTreeMap, BTreeSet};

use allod_api::{EntryDirection, EntryJson, ReadLatest, ShowUseTotals, Text, Time, to_texts};
use allod_messages::{
    fields::{self, FieldGroup, as_strs},
    locale::{bdi, marked},
};
use allod_protocol::model::market::ComputedAnswer;
use itertools::Itertools;
use maud::{Markup, Render, html};

use super::{
    Routes,
    context::PageContext,
    form::search_form,
    form_data::FormData,
    frame::{PageError, PageResult, Tab, back_to_company, mentioned},
    overview::LATEST,
    paging::LINES,
    parts::*,
    places::company_path,
};

pub fn routes() -> Routes {
    Routes::new().get("/happened", all)
}

/// One thing that happened.
pub struct Event {
    pub at: Time,
    pub said: Markup,
    used: Option<Use>,
}

/// What a company reports to have used.
struct Use {
    peer: String,
    selectors: Vec<String>,
    /// What it keeps in its own database.
    kept: Vec<String>,
    is_download: bool,
    /// The time of the oldest report, if several are told as one.
    since: Option<Time>,
}

impl Use {
    fn add(&mut self, older: &Self, at: Time) {
        for (own, more) in [
            (&mut self.selectors, &older.selectors),
            (&mut self.kept, &older.kept),
        ] {
            *own = own
                .iter()
                .chain(more)
                .unique()
                .take(LINES)
                .cloned()
                .collect();
        }
        self.since = Some(at);
    }

    /// Tells several reports as one. It gives no count, since one look can cause a report for each
    /// loan.
    fn tell(&self, since: Time, last: Time) -> Markup {
        let peer = &self.peer;
        let things = mention(&self.selectors);
        let id = match self.is_download {
            true => "page-happened-downloaded",
            false if self.selectors.is_empty() => "page-happened-used-unknown",
            false if locale().local_date(since.0) == locale().local_date(last.0) => {
                "page-happened-used"
            }
            false => "page-happened-used-since",
        };

        html! {
            (msg!(id, peer = mentioned(peer), things, count = 1_u64, day = since.0))
            @if !self.kept.is_empty() { " " (msg!("page-happened-kept", peer, things = mention(&self.kept))) }
        }
    }
}

/// How many reports of one company are told as one line. Older ones are passed over.
const REPORTS_JOINED_MAX: usize = 32;

/// The newest things that happened, newest first. All uses by one company are one line, and so are
/// its downloads.
pub async fn of_late(
    context: &PageContext,
    peer: Option<&str>,
    most: usize,
) -> Result<Vec<Event>, PageError> {
    let entries = match peer {
        Some(_) => context.recent(peer, LINES).await?,
        None => {
            let overview = context.overview().await?;
            let is_of_device = |entry: &EntryJson| {
                overview
                    .companies
                    .get(&entry.peer)
                    .is_some_and(|it| it.is_device)
            };
            overview
                .latest
                .iter()
                .filter(|entry| !is_of_device(entry))
                .cloned()
                .collect()
        }
    };
    let mut shown = Vec::<Event>::new();
    let mut reports = BTreeMap::<&str, usize>::new();

    for entry in &entries {
        let is_report = matches!(entry.kind.as_str(), "Used" | "Read");
        let reports_told = reports.get(entry.peer.as_str()).copied().unwrap_or(0);
        if is_report && reports_told == REPORTS_JOINED_MAX {
            continue;
        }
        let Some(event) = tell(entry) else { continue };
        if shown.len() == most && (event.used.is_none() || reports_told == 0) {
            break;
        }
        if is_report {
            reports.insert(&entry.peer, reports_told + 1);
        }

        let mut newer = shown.iter_mut().filter_map(|event| event.used.as_mut());
        if let Some(used) = &event.used
            && let Some(newer) =
                newer.find(|newer| newer.peer == used.peer && newer.is_download == used.is_download)
        {
            newer.add(used, event.at);
        } else if shown.len() < most {
            shown.push(event);
        }
    }

    // A company's own page already shows unusual use beside its chart.
    let mut judged = Vec::from_iter(peer.map(str::to_owned));
    for event in &mut shown {
        let Some(used) = event.used.take() else {
            continue;
        };
        if let Some(since) = used.since {
            event.said = used.tell(since, event.at);
        }
        if judged.contains(&used.peer) {
            continue;
        }

        let usual = context
            .call(ShowUseTotals::new(&used.peer))
            .await?
            .exceeded_usual_count();
        if usual.is_some() || used.since.is_some() {
            event.said = html! {
                (event.said) br;
                span.small {
                    @if let Some(usual) = usual { (msg!("page-used-unusual", count = usual)) " " }
                    (link_to(company_path(&used.peer) + "#used", "page-used-see"))
                }
            };
        }
        judged.push(used.peer);
    }
    Ok(shown)
}

fn events(entries: &[std::sync::Arc<EntryJson>]) -> impl Iterator<Item = Event> {
    entries.iter().filter_map(|entry| tell(entry))
}

/// Describes a log entry in a sentence. Returns `None` for entries that only concern the nodes.
fn tell(entry: &EntryJson) -> Option<Event> {
    let ours = entry.direction == EntryDirection::Sent;
    let facts = &entry.summary_of.facts;
    let fact = |name: &str| facts.get(name).map_or("", Text::as_text);
    let by_rule = fact("by") == "rule";
    let line = entry.summary_of.id.as_str();
    let names = fact("recipients");
    let id = match (line.strip_suffix("-naming").unwrap_or(line), ours) {
        ("log-passed", false) => "page-happened-passed",
        ("log-used" | "log-used-and-kept", false) => "page-happened-used",
        ("log-kept", false) => "page-happened-kept",
        ("log-read", false) => "page-happened-read",
        ("log-granted", true) if by_rule => "page-happened-rule-lent",
        ("log-granted", true) => "page-happened-lent",
        ("log-granted", false) => "page-happened-lent-you",
        ("log-revoked", true) => "page-happened-taken-back",
        ("log-revoked", false) => "page-happened-took-back",
        ("log-gift", false) => "page-happened-gift",
        ("log-gift-stopped", false) => "page-happened-gift-stopped",
        ("log-gift-refused", true) => "page-happened-gift-refused",
        ("log-gave-back", true) => "page-happened-you-gave-back",
        ("log-gave-back", false) => "page-happened-gave-back",
        ("log-purged", false) => "page-happened-dropped",
        ("log-asked", false) => "page-happened-asked",
        ("log-declined", true) if by_rule => "page-happened-rule-said-no",
        ("log-declined", true) => "page-happened-said-no",
        ("log-declined", false) => "page-happened-refused",
        ("log-withdrawn", false) => "page-happened-withdrew",
        ("log-too-old", false) => "page-happened-too-old",
        ("log-too-old", true) => "page-happened-too-new",
        ("log-dropped", false) => "page-happened-ignored",
        ("log-breach", false) => "page-happened-breach",
        ("log-paired", false) => "page-happened-connected",
        ("log-closed", true) => "page-happened-ended",
        ("log-closed", false) => "page-happened-ended-there",
        ("log-right-done" | "log-right-partly" | "log-right-refused", false) => {
            "page-happened-answered"
        }
        (_, true) if entry.kind == "RightRequested" => "page-happened-you-requested",
        (_, false) if entry.kind == "RightRequested" => "page-happened-requested",
        _ => return None,
    };
    let listed = |name| Vec::from_iter(fact(name).split(", ").filter(|text| !text.is_empty()));
    let selectors = if entry.selectors.is_empty() {
        listed("selectors")
    } else {
        as_strs(&entry.selectors)
    };

    // An older copy of a home hears of uses under loans that it does not know.
    let is_use = matches!(
        id,
        "page-happened-used" | "page-happened-read" | "page-happened-kept"
    );
    let id = if is_use && selectors.is_empty() {
        "page-happened-used-unknown"
    } else {
        id
    };
    let is_held = is_use || matches!(id, "page-happened-lent" | "page-happened-rule-lent");

    let things = if selectors.is_empty() {
        say("log-unlisted")
    } else if is_held {
        mention(&selectors)
    } else if id == "page-happened-took-back" {
        list_things(&selectors, |thing| {
            if is_own(thing) {
                bdi(&fields::their_label(&locale(), &thing.label))
            } else {
                bdi(&thing.label)
            }
        })
    } else if matches!(id, "page-happened-lent-you" | "page-happened-you-gave-back") {
        mention_theirs(&selectors)
    } else if id == "page-happened-gift"
        && selectors
            .iter()
            .all(|selector| fields::split_path(selector).1 == "*")
    {
        // A standing gift names each column of a kind.
        let kinds = BTreeSet::from_iter(
            selectors
                .iter()
                .map(|selector| fields::split_path(selector).0),
        );
        some_of(
            kinds
                .into_iter()
                .map(|kind| bdi(&fields::kind_label(&locale(), kind))),
        )
    } else {
        mention_own(&selectors)
    };
    let purpose = format!("page-for-{}", fact("purpose"));
    let purpose = if locale().has(&purpose) {
        say_text(&purpose)
    } else {
        String::new()
    };

    // A report counts each field, but reading a whole address is one use.
    let count = (facts
        .get("count")
        .and_then(serde_json::Value::as_u64)
        .unwrap_or_default()
        / selectors.len().max(1) as u64)
        .max(1);
    let peer = &entry.peer;
    let kept = listed("kept");
    let downloaded = listed("downloaded");

    if !downloaded.is_empty() {
        let said = say(msg!(
            "page-happened-downloaded",
            peer = mentioned(peer),
            things = mention(&downloaded)
        ));
        let selectors = to_texts(downloaded);
        let used = Use {
            peer: peer.clone(),
            selectors,
            kept: to_texts(kept),
            is_download: true,
            since: None,
        };
        return Some(Event {
            at: entry.at,
            said,
            used: Some(used),
        });
    }

    let said = html! {
        (msg!(id, peer = mentioned(peer), things, purpose, count, names, text = fact("text")))
        @if line == "log-granted-naming" && ours { " " (msg!("page-happened-may-pass", peer, names)) }
        @if line == "log-purged-naming" { " " (msg!("page-happened-not-reached", names)) }
        @if is_use && !kept.is_empty() { " " (msg!("page-happened-kept", peer, things = mention(&kept))) }
    };
    let used = (is_use && id != "page-happened-kept").then(|| Use {
        peer: peer.clone(),
        selectors: to_texts(selectors),
        kept: to_texts(kept),
        is_download: false,
        since: None,
    });
    Some(Event {
        at: entry.at,
        said,
        used,
    })
}

/// Names things that a company has, highlighted, such as "your address and your name".
#[must_use]
pub fn mention(selectors: &[impl AsRef<str>]) -> Markup {
    list_things(selectors, |thing| marked(own_name(thing)))
}

/// Works like [`mention`], without the highlight.
#[must_use]
pub fn mention_own(selectors: &[impl AsRef<str>]) -> Markup {
    list_things(selectors, own_name)
}

/// Names the other side's things, such as "Phone and Address".
#[must_use]
pub fn mention_theirs(selectors: &[impl AsRef<str>]) -> Markup {
    list_things(selectors, |thing| bdi(&thing.label))
}

fn list_things(selectors: &[impl AsRef<str>], name: fn(&FieldGroup) -> Markup) -> Markup {
    some_of(
        fields::groups_of_selectors(&locale(), selectors)
            .iter()
            .map(name),
    )
}

fn is_own(thing: &FieldGroup) -> bool {
    thing
        .selectors
        .iter()
        .all(|selector| fields::is_own_detail(selector) || fields::is_only_for(selector))
}

fn own_name(thing: &FieldGroup) -> Markup {
    match thing
        .selectors
        .first()
        .and_then(|path| ComputedAnswer::parse(path))
    {
        Some(answer) => say(msg!(
            "answers-mention",
            label = allod_messages::answers::label(lang(), answer)
        )),
        None if is_own(thing) => fields::your_label(&locale(), &thing.label).render(),
        None => bdi(&thing.label),
    }
}

/// The list of what happened.
#[must_use]
pub fn list(events: &[Event]) -> Markup {
    html! {
        ul.happened {
            @for event in events { li { time datetime=(event.at) { (locale().when(&event.at)) } p { (event.said) } } }
        }
    }
}

async fn all(context: PageContext, asked: FormData) -> PageResult {
    let peer = asked.some("peer");
    let skipped = context.skipped();
    let overview = context.overview().await?;
    let words = asked.one("q").to_lowercase();
    let (shown, lines): (Vec<Event>, usize) = if !words.is_empty() {
        let escaped = words.render().0;
        let found = Vec::from_iter(
            events(&overview.latest).filter(|event| without_tags(&event.said).contains(&escaped)),
        );
        let lines = found.len();
        (found.into_iter().skip(skipped).take(LINES).collect(), lines)
    } else {
        let entries = context
            .items(ReadLatest::new().peer(peer).skip(skipped).limit(LINES + 1))
            .await?;
        (
            entries.iter().take(LINES).filter_map(tell).collect(),
            skipped + entries.len(),
        )
    };
    let month = |event: &Event| locale().month(event.at.0);

    context.screen(Tab::Today, "page-happened-title").show(html! {
        (peer.map_or_else(|| back("/", "page-place-today"), back_to_company))
        (heading("page-happened-title", "page-happened-same"))
        (search_form("/happened", ["page-happened-search", "page-happened-search-for"], asked.exact("q")))
        @if shown.is_empty() && words.is_empty() {
            (paragraph("page-happened-nothing"))
        } @else if shown.is_empty() {
            p { (msg!("page-found-title", count = 0_u64, words = asked.exact("q"))) }
        }
        @for of_month in shown.chunk_by(|one, next| month(one) == month(next)) {
            section.part { h2.sentence { (month(&of_month[0])) } (list(of_month)) }
        }
        (context.pager(lines))
        @if !words.is_empty() && overview.latest.len() == LATEST { (aside("page-happened-searched")) }
    })
}

/// Returns the text of a sentence in lowercase, still escaped.
fn without_tags(sentence: &Markup) -> String {
    sentence
        .0
        .split(['<', '>'])
        .step_by(2)
        .collect::<String>()
        .to_lowercase()
}
