//! The history screen, which shows the logs of both sides as sentences.

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use allod_api::{
    EntryDirection, EntryJson, EntryName, ReadLatest, ShowUseTotals, Text, Time, to_texts,
};
use allod_messages::{
    HtmlExt,
    fields::{self, FieldGroup, as_strs},
    locale::{bdi, marked},
};
use allod_protocol::model::relay::ComputedAnswer;
use itertools::Itertools;
use maud::{Html, ToHtml, html};

use super::{
    Routes,
    context::PageContext,
    form::Field,
    form_data::FormData,
    frame::{Tab, back_to_company, peer_mention},
    navigation::company_path,
    overview::CACHED_ENTRIES_MAX,
    page_error::{PageError, PageResult},
    paging::LINES_PER_PAGE,
    parts::*,
};

/// How many details [`render_marks`] names.
const MARKS_SHOWN: usize = 8;

/// The route of the history screen.
pub fn routes() -> Routes {
    Routes::new().get("/happened", history_screen)
}

/// One line of the history.
pub struct HistoryEvent {
    pub at: Time,
    pub sentence: Html,
    /// Set if the line reports a use, so that older reports can be merged into it.
    report: Option<UseReport>,
}

impl HistoryEvent {
    /// Whether both say the same of one moment, as when two loans deliver one change of address.
    fn repeats(&self, other: &Self) -> bool {
        self.report.is_none()
            && self.at == other.at
            && self.sentence.source() == other.sentence.source()
    }
}

/// What a company reports to have used, in one report or in several merged ones.
struct UseReport {
    peer: String,
    selectors: Vec<String>,
    /// The selectors whose values it stores in its own database.
    retained: Vec<String>,
    is_download: bool,
    /// The time of the oldest report, if several were merged.
    since: Option<Time>,
}

impl UseReport {
    fn can_merge(&self, other: &Self) -> bool {
        self.peer == other.peer && self.is_download == other.is_download
    }

    /// Merges a report that was made earlier, at `older_at`, into this one.
    fn merge(&mut self, older: &Self, older_at: Time) {
        self.selectors = bounded_union(&self.selectors, &older.selectors);
        self.retained = bounded_union(&self.retained, &older.retained);
        self.since = Some(older_at);
    }

    /// Describes merged reports in one sentence. It gives no count, since one look can cause a
    /// report for each grant.
    fn describe_merged(&self, first_at: Time, last_at: Time) -> Html {
        let id = if self.is_download {
            "page-happened-downloaded"
        } else if self.selectors.is_empty() {
            "page-happened-used-unknown"
        } else if locale().local_date(first_at.0) == locale().local_date(last_at.0) {
            "page-happened-used"
        } else {
            "page-happened-used-since"
        };
        let sentence = msg!(
            id,
            peer = peer_mention(&self.peer),
            things = list_held_details(&self.selectors),
            count = 1_u64,
            day = first_at.0
        );

        html! {
            (sentence)
            @if !self.retained.is_empty() { " " (retained_sentence(&self.peer, &self.retained)) }
        }
    }
}

/// The selectors of both lists, each once, and at most a page of them.
fn bounded_union(first: &[String], second: &[String]) -> Vec<String> {
    first
        .iter()
        .chain(second)
        .unique()
        .take(LINES_PER_PAGE)
        .cloned()
        .collect()
}

/// Says that a company stores these details in its own database.
fn retained_sentence(peer: &str, selectors: &[impl AsRef<str>]) -> Html {
    say(msg!(
        "page-happened-kept",
        peer,
        things = list_held_details(selectors)
    ))
}

/// How many reports of one company are merged. Older ones are skipped.
const MERGED_REPORTS_MAX: usize = 32;

/// Loads at most `limit` of the newest events with one peer, or with all, newest first. All uses by
/// one company are one line, and so are its downloads.
pub async fn load_recent_events(
    context: &PageContext,
    peer: Option<&str>,
    limit: usize,
) -> Result<Vec<HistoryEvent>, PageError> {
    let entries = load_relevant_entries(context, peer).await?;
    let mut events = describe_merging_reports(&entries, limit);

    // A company's own page already shows unusual use beside its chart.
    let mut checked_peers: Vec<String> = peer.map(str::to_owned).into_iter().collect();
    for event in &mut events {
        let Some(report) = event.report.take() else {
            continue;
        };
        if let Some(since) = report.since {
            event.sentence = report.describe_merged(since, event.at);
        }

        if !checked_peers.contains(&report.peer) {
            let note = load_use_note(context, &report).await?;
            event.sentence = html! { (event.sentence) (note) };
            checked_peers.push(report.peer);
        }
    }
    Ok(events)
}

/// Loads the newest log entries with one peer, or with all but the person's own devices.
async fn load_relevant_entries(
    context: &PageContext,
    peer: Option<&str>,
) -> Result<Vec<Arc<EntryJson>>, PageError> {
    if peer.is_some() {
        return context.load_recent_entries(peer, LINES_PER_PAGE).await;
    }

    let overview = context.load_overview().await?;
    let is_device = |peer: &str| {
        overview
            .companies
            .get(peer)
            .is_some_and(|company| company.is_device)
    };
    let entries = overview
        .latest_entries
        .iter()
        .filter(|entry| !is_device(&entry.peer));
    Ok(entries.cloned().collect())
}

/// Turns entries, newest first, into at most `limit` events. A report of use is merged into a newer
/// one of the same company.
fn describe_merging_reports(entries: &[Arc<EntryJson>], limit: usize) -> Vec<HistoryEvent> {
    let mut events = Vec::<HistoryEvent>::new();
    let mut report_counts = BTreeMap::<&str, usize>::new();

    for entry in newest_first(entries.iter().map(Arc::as_ref)) {
        let is_report = entry.kind == EntryName::Used || entry.kind == EntryName::Read;
        let report_count = report_counts.get(entry.peer.as_str()).copied().unwrap_or(0);
        if is_report && report_count == MERGED_REPORTS_MAX {
            continue;
        }
        let Some(event) = describe_entry(entry) else {
            continue;
        };
        if events.last().is_some_and(|newer| newer.repeats(&event)) {
            continue;
        }

        // A full list still takes in the reports that directly follow it.
        let may_merge = event.report.is_some() && report_count > 0;
        if events.len() == limit && !may_merge {
            break;
        }
        if is_report {
            report_counts.insert(&entry.peer, report_count + 1);
        }

        let mut newer_reports = events.iter_mut().filter_map(|event| event.report.as_mut());
        if let Some(report) = &event.report
            && let Some(newer) = newer_reports.find(|newer| newer.can_merge(report))
        {
            newer.merge(report, event.at);
        } else if events.len() < limit {
            events.push(event);
        }
    }
    events
}

/// Renders what follows a report, which warns of unusual use and links to the company's chart. It
/// is empty for a single report of usual use.
async fn load_use_note(context: &PageContext, report: &UseReport) -> Result<Html, PageError> {
    let totals = context.call(ShowUseTotals::new(&report.peer)).await?;
    let exceeded_count = totals.exceeded_usual_count();
    if exceeded_count.is_none() && report.since.is_none() {
        return Ok(Html::default());
    }

    Ok(html! {
        " "
        @if exceeded_count.is_some() { (tag(Tone::Bad, "page-happened-unusual")) " " }
        (link_to(company_path(&report.peer) + "?used=open#used", "page-happened-why"))
    })
}

/// When the thing happened that an entry tells of. A use may be reported after the loan has ended.
fn time_of(entry: &EntryJson) -> Time {
    entry.used_at.unwrap_or(entry.at)
}

/// Puts entries that were written newest first into the order in which they happened.
fn newest_first<'e>(
    entries: impl Iterator<Item = &'e EntryJson>,
) -> impl Iterator<Item = &'e EntryJson> {
    entries.sorted_by_key(|entry| Reverse(time_of(entry)))
}

/// Describes a log entry in a sentence. Returns `None` for entries that only concern the nodes.
fn describe_entry(entry: &EntryJson) -> Option<HistoryEvent> {
    if let Some(event) = describe_order_use(entry) {
        return Some(event);
    }

    let id = message_id(entry)?;
    let downloaded = list_fact(entry, "downloaded");
    if !downloaded.is_empty() {
        return Some(describe_download(entry, downloaded));
    }

    let selectors = if entry.selectors.is_empty() {
        list_fact(entry, "selectors")
    } else {
        as_strs(&entry.selectors)
    };
    let is_use = matches!(
        id,
        "page-happened-used" | "page-happened-read" | "page-happened-kept"
    );
    // A home that was restored from an older backup receives uses of grants that it does not know.
    let id = if is_use && selectors.is_empty() {
        "page-happened-used-unknown"
    } else {
        id
    };

    let peer = &entry.peer;
    let retained = list_fact(entry, "kept");
    let sentence = html! {
        (main_sentence(id, entry, &selectors))
        @if let Some(recipients) = recipients_sentence(entry) { " " (recipients) }
        @if is_use && !retained.is_empty() { " " (retained_sentence(peer, &retained)) }
    };

    let is_mergeable = is_use && id != "page-happened-kept";
    let report = is_mergeable.then(|| UseReport {
        peer: peer.clone(),
        selectors: to_texts(selectors),
        retained: to_texts(retained),
        is_download: false,
        since: None,
    });
    Some(HistoryEvent {
        at: time_of(entry),
        sentence,
        report,
    })
}

/// Describes an entry in which a web shop reports what it did with an order's loan, if it is one.
fn describe_order_use(entry: &EntryJson) -> Option<HistoryEvent> {
    let id = match (entry.summary_of.id.as_str(), direction_of(entry)) {
        ("log-order-label", EntryDirection::Received) => "page-happened-order-label",
        ("log-order-passed", EntryDirection::Received) => "page-happened-order-passed",
        ("log-order-invoice", EntryDirection::Received) => "page-happened-order-invoice",
        _ => return None,
    };
    let sentence = say(msg!(
        id,
        peer = peer_mention(&entry.peer),
        order = text_fact(entry, "order"),
        names = text_fact(entry, "recipients")
    ));
    Some(HistoryEvent {
        at: time_of(entry),
        sentence,
        report: None,
    })
}

/// Describes an entry in which a company reports that it has downloaded these selectors.
fn describe_download(entry: &EntryJson, selectors: Vec<&str>) -> HistoryEvent {
    let sentence = say(msg!(
        "page-happened-downloaded",
        peer = peer_mention(&entry.peer),
        things = list_held_details(&selectors)
    ));
    let report = UseReport {
        peer: entry.peer.clone(),
        selectors: to_texts(selectors),
        retained: to_texts(list_fact(entry, "kept")),
        is_download: true,
        since: None,
    };
    HistoryEvent {
        at: time_of(entry),
        sentence,
        report: Some(report),
    }
}

/// The direction of an entry. One that this version does not know counts as received.
fn direction_of(entry: &EntryJson) -> EntryDirection {
    entry.direction.known().unwrap_or(EntryDirection::Received)
}

/// The id of the message that describes an entry, or `None` if the history leaves the entry out.
fn message_id(entry: &EntryJson) -> Option<&'static str> {
    use EntryDirection::{Received, Sent};

    let summary_id = entry.summary_of.id.as_str();
    let summary_id = summary_id.strip_suffix("-naming").unwrap_or(summary_id);
    let by_rule = text_fact(entry, "by") == "rule";

    let id = match (summary_id, direction_of(entry)) {
        ("log-passed", Received) => "page-happened-passed",
        ("log-used" | "log-used-and-kept", Received) => "page-happened-used",
        ("log-kept", Received) => "page-happened-kept",
        ("log-read", Received) => "page-happened-read",
        ("log-granted", Sent) if by_rule => "page-happened-rule-lent",
        ("log-granted", Sent) => "page-happened-lent",
        ("log-granted", Received) => "page-happened-lent-you",
        ("log-cells", Sent) if text_fact(entry, "changed") == "address" => "page-happened-moved",
        ("log-revoked", Sent) => "page-happened-taken-back",
        ("log-revoked", Received) => "page-happened-took-back",
        ("log-ended-by-restore", Sent) => "page-happened-ended-by-restore",
        ("log-ended-automatically", Sent) => "page-happened-ended-by-allod",
        ("log-ended-by-restore" | "log-ended-automatically" | "log-end-repeated", Received) => {
            "page-happened-loan-ended"
        }
        ("log-closed-by-restore", Sent) => "page-happened-closed-by-restore",
        ("log-closed-automatically", Sent) => "page-happened-closed-by-allod",
        ("log-closed-by-restore" | "log-closed-automatically" | "log-close-repeated", Received) => {
            "page-happened-closed"
        }
        ("log-order-ended", Sent) => "page-happened-order-ended",
        ("log-gift", Received) => "page-happened-gift",
        ("log-gift-stopped", Received) => "page-happened-gift-stopped",
        ("log-gift-refused", Sent) => "page-happened-gift-refused",
        ("log-gave-back", Sent) => "page-happened-you-gave-back",
        ("log-gave-back", Received) => "page-happened-gave-back",
        ("log-purged", Received) => "page-happened-dropped",
        ("log-asked", Received) => "page-happened-asked",
        ("log-declined", Sent) if by_rule => "page-happened-rule-said-no",
        ("log-declined", Sent) => "page-happened-said-no",
        ("log-declined", Received) => "page-happened-refused",
        ("log-withdrawn", Received) => "page-happened-withdrew",
        ("log-too-old", Received) => "page-happened-too-old",
        ("log-too-old", Sent) => "page-happened-too-new",
        ("log-dropped", Received) => "page-happened-ignored",
        ("log-breach", Received) => "page-happened-breach",
        ("log-paired", Received) => "page-happened-connected",
        ("log-closed", Sent) => "page-happened-ended",
        ("log-closed", Received) => "page-happened-ended-there",
        ("log-right-done" | "log-right-partly" | "log-right-refused", Received) => {
            "page-happened-answered"
        }
        (_, Sent) if entry.kind == EntryName::RightRequested => "page-happened-you-requested",
        (_, Received) if entry.kind == EntryName::RightRequested => "page-happened-requested",
        _ => return None,
    };
    Some(id)
}

/// Renders the message `id` with the facts of an entry about these selectors.
fn main_sentence(id: &str, entry: &EntryJson, selectors: &[&str]) -> Html {
    let purpose = match text_fact(entry, "purpose") {
        "" => Html::default(),
        purpose => fields::purpose(&locale(), purpose),
    };

    say(msg!(
        id,
        peer = peer_mention(&entry.peer),
        things = list_details_for(id, selectors),
        purpose,
        count = use_count(entry, selectors.len()),
        names = text_fact(entry, "recipients"),
        text = text_fact(entry, "text")
    ))
}

/// Names the recipients that our grant allows, or that a company's purge did not reach.
fn recipients_sentence(entry: &EntryJson) -> Option<Html> {
    let peer = &entry.peer;
    let names = text_fact(entry, "recipients");
    match (entry.summary_of.id.as_str(), direction_of(entry)) {
        ("log-granted-naming", EntryDirection::Sent) => {
            Some(say(msg!("page-happened-may-pass", peer, names)))
        }
        ("log-purged-naming", _) => Some(say(msg!("page-happened-not-reached", names))),
        _ => None,
    }
}

/// Lists the details behind these selectors, in the wording that the message `id` needs.
fn list_details_for(id: &str, selectors: &[&str]) -> Html {
    if selectors.is_empty() {
        return say("log-unlisted");
    }

    let is_column = |selector: &&str| matches!(fields::split_path(selector), (_, "*", _));
    match id {
        "page-happened-used"
        | "page-happened-read"
        | "page-happened-kept"
        | "page-happened-lent"
        | "page-happened-rule-lent" => list_held_details(selectors),
        "page-happened-took-back" => list_groups(selectors, name_as_theirs),
        "page-happened-lent-you" | "page-happened-you-gave-back" | "page-happened-loan-ended" => {
            list_peer_details(selectors)
        }
        // A standing gift names each column of a kind.
        "page-happened-gift" | "page-happened-gift-refused" | "page-happened-gift-stopped"
            if selectors.iter().all(is_column) =>
        {
            list_kinds(selectors)
        }
        _ => list_own_details(selectors),
    }
}

/// Lists the kinds of records that these selectors name.
fn list_kinds(selectors: &[&str]) -> Html {
    let mut kinds = BTreeSet::new();
    for selector in selectors {
        let (kind, _, _) = fields::split_path(selector);
        kinds.insert(kind);
    }
    join_short_list(kinds.into_iter().map(record_kind_name))
}

/// How many uses an entry reports, at least one. A report counts each field, but reading a whole
/// address is one use.
fn use_count(entry: &EntryJson, selector_count: usize) -> u64 {
    let field_reads = entry
        .summary_of
        .facts
        .get("count")
        .and_then(serde_json::Value::as_u64)
        .unwrap_or_default();
    let uses = field_reads / selector_count.max(1) as u64;
    uses.max(1)
}

/// A fact of an entry's summary as text, which is empty if the fact is missing.
fn text_fact<'e>(entry: &'e EntryJson, name: &str) -> &'e str {
    entry.summary_of.facts.get(name).map_or("", Text::as_text)
}

/// The items of a fact that is a list with commas.
fn list_fact<'e>(entry: &'e EntryJson, name: &str) -> Vec<&'e str> {
    text_fact(entry, name)
        .split(", ")
        .filter(|item| !item.is_empty())
        .collect()
}

/// Lists details that a company holds, highlighted, such as "your address and your name".
#[must_use]
pub fn list_held_details(selectors: &[impl AsRef<str>]) -> Html {
    list_groups(selectors, |group| marked(name_as_yours(group)))
}

/// Works like [`list_held_details`], without the highlight.
#[must_use]
pub fn list_own_details(selectors: &[impl AsRef<str>]) -> Html {
    list_groups(selectors, name_as_yours)
}

/// Lists details of the other side by their labels, such as "Phone and Address".
#[must_use]
pub fn list_peer_details(selectors: &[impl AsRef<str>]) -> Html {
    list_groups(selectors, |group| bdi(&group.label))
}

/// Groups selectors, such as the three of an address, and lists the groups by `name_of`.
fn list_groups(selectors: &[impl AsRef<str>], name_of: fn(&FieldGroup) -> Html) -> Html {
    let groups = fields::groups_of_selectors(&locale(), selectors);
    join_short_list(groups.iter().map(name_of))
}

/// Whether all fields of a group describe their owner, so that a possessive fits.
fn is_about_owner(group: &FieldGroup) -> bool {
    group
        .selectors
        .iter()
        .all(|selector| fields::is_own_detail(selector) || fields::is_only_for(selector))
}

/// Names a group of the reader's fields, such as "your address".
fn name_as_yours(group: &FieldGroup) -> Html {
    let computed = group
        .selectors
        .first()
        .and_then(|path| ComputedAnswer::parse(path));
    if let Some(answer) = computed {
        let label = allod_messages::answers::label(lang(), answer);
        say(msg!("answers-mention", label))
    } else if let Some(address) = fields::describe_saved_address(&locale(), &group.selectors) {
        bdi(&address)
    } else if let [path] = &group.selectors[..]
        && path.starts_with("address/")
        && path.ends_with("/recipient")
    {
        say("order-recipients-name")
    } else if is_about_owner(group) {
        fields::your_label(&locale(), &group.label).to_html()
    } else {
        bdi(&group.label)
    }
}

/// Names a group of a peer's fields, such as "their address".
fn name_as_theirs(group: &FieldGroup) -> Html {
    if is_about_owner(group) {
        bdi(&fields::their_label(&locale(), &group.label))
    } else {
        bdi(&group.label)
    }
}

/// Renders the labels of the details that a company holds as [`marks`], and counts the rest of a
/// long list.
#[must_use]
pub fn render_marks(selectors: &[impl AsRef<str>]) -> Html {
    let groups = fields::groups_of_selectors(&locale(), selectors);
    let mut labels: Vec<Html> = groups
        .iter()
        .take(MARKS_SHOWN)
        .map(|group| bdi(&group.label))
        .collect();
    if groups.len() > MARKS_SHOWN {
        labels.push(html! { "+" (groups.len() - MARKS_SHOWN) });
    }
    marks(labels)
}

/// Renders events as [`rows`], each with its time.
#[must_use]
pub fn render_events(events: &[HistoryEvent]) -> Html {
    rows(events.iter().map(|event| {
        Row::plain(event.sentence.clone())
            .line(html! { time datetime=(event.at) { (locale().when(&event.at)) } })
    }))
}

/// One page of the history.
struct HistoryPage {
    events: Vec<HistoryEvent>,
    /// How many lines the whole list has at least, for the links to other pages.
    line_count: usize,
}

impl HistoryPage {
    /// Loads the requested page of the logs with one peer, or with all.
    async fn load(context: &PageContext, peer: Option<&str>) -> Result<Self, PageError> {
        let skipped = context.page_offset();
        // One more entry tells whether there is a next page.
        let request = ReadLatest::new()
            .peer(peer)
            .skip(skipped)
            .limit(LINES_PER_PAGE + 1);
        let entries = context.list_first_page(request).await?;

        Ok(Self {
            events: newest_first(entries.iter().take(LINES_PER_PAGE))
                .filter_map(describe_entry)
                .dedup_by(HistoryEvent::repeats)
                .collect(),
            line_count: skipped + entries.len(),
        })
    }

    /// Returns a page of the entries whose sentence contains this lowercase text.
    fn search(entries: &[Arc<EntryJson>], text: &str, skipped: usize) -> Self {
        let escaped = text.to_html().into_string();
        let matches: Vec<HistoryEvent> = newest_first(entries.iter().map(Arc::as_ref))
            .filter_map(describe_entry)
            .dedup_by(HistoryEvent::repeats)
            .filter(|event| searchable_text(&event.sentence).contains(&escaped))
            .collect();

        Self {
            line_count: matches.len(),
            events: matches
                .into_iter()
                .skip(skipped)
                .take(LINES_PER_PAGE)
                .collect(),
        }
    }
}

/// Shows a page of the history by month. The query's `peer` filters it, and `q` searches the cached
/// newest entries instead.
async fn history_screen(context: PageContext, query: FormData) -> PageResult {
    let peer = query.non_empty("peer");
    let search = query.value("q").to_lowercase();
    let overview = context.load_overview().await?;
    let page = if search.is_empty() {
        HistoryPage::load(&context, peer).await?
    } else {
        HistoryPage::search(&overview.latest_entries, &search, context.page_offset())
    };

    let is_search_partial =
        !search.is_empty() && overview.latest_entries.len() == CACHED_ENTRIES_MAX;
    let month = |event: &HistoryEvent| locale().month(event.at.0);
    let menu = Menu::new("page-happened-short").link("/settings/check", "page-happened-same");

    context.screen(Tab::Today, "page-happened-short").show(html! {
        @match peer {
            Some(peer) => (back_to_company(peer)),
            None => (back_link("/", "page-place-today")),
        }
        (PageHeader::new("page-happened-short").menu(menu))
        @if peer.is_none() && !overview.latest_entries.is_empty() {
            form.inline action="/happened" {
                (Field::text("q", "page-happened-search-for", query.untrimmed("q")))
                (secondary_button("label-filter"))
            }
        }
        @if page.events.is_empty() { (card(empty_state(Icon::Clock, "page-happened-nothing", Html::default()))) }
        @for events in page.events.chunk_by(|event, next| month(event) == month(next)) {
            (Card::new(capitalised(&month(&events[0])).to_html()).part(render_events(events)))
        }
        (context.pager(page.line_count))
        @if is_search_partial { (footnote("page-happened-searched")) }
    })
}

/// Begins a text with a capital, which French months lack.
fn capitalised(text: &str) -> String {
    let mut letters = text.chars();
    let initial = letters.next().into_iter().flat_map(char::to_uppercase);
    initial.chain(letters).collect()
}

/// Returns the text of a sentence in lowercase, still escaped.
fn searchable_text(sentence: &Html) -> String {
    // Texts are escaped, so splitting at angle brackets alternates between text and tags.
    sentence
        .source()
        .split(['<', '>'])
        .step_by(2)
        .collect::<String>()
        .to_lowercase()
}
