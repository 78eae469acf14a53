//! The form in which a person answers a request: the details, what she types for those that she
//! lacks, and the conditions.
//!
//! An open ask and the preview of a code share it. Each puts its own buttons below.

use allod_api::{
    AskDetailJson, AskJson, FieldJson, ListOlderLoans, NamesakeJson, TermsState, Text,
};
use allod_messages::{
    HtmlExt,
    fields::{
        FieldGroup, address_around, filled_in_at, group_fields, is_column, is_incomplete_address,
        is_own_address, selector_label, split_path, text_field,
    },
    purpose_id,
};
use allod_protocol::{
    model::{limits::PREVIEW_MAX_VALUES, path::Selector, postal::ADDRESS_KIND, time::Timestamp},
    step::command::{AskState, Mode},
};
use maud::{Html, html};

use super::{
    older_loans::OlderLoans,
    shown::{self, Shown},
};
use crate::{
    framework::{
        Choice, Field, FormData, PageContext, PageError, Section, Topic,
        address::{AddressChoice, incomplete_tag},
        bdi,
        field_writing::{ambiguous_date_notes, find_mistake, write_fields},
        lapse, list_own_details, load_own_details,
        parts::*,
        timestamp_of,
    },
    recipients, rules, terms,
};

/// The shorter loan that is offered beside the one that was asked for.
const SHORTER_DAYS: i64 = 90;

/// The value of the list of ends with which a person types a day of her own.
const OTHER_DAY: &str = "day";

/// The name of the list of leases, whose values are seconds.
const LEASE: &str = "lease";
/// The leases that are offered beside the one that an answer gets by itself.
const LEASES_DAYS: [u64; 3] = [7, 30, 90];
const DAY_S: u64 = 86_400;

/// The name of the checkboxes. Each value is the selectors of one detail.
const TICKED: &str = "lend";
/// The name of the hidden fields that stand for the required details which she has to type.
const IF_TYPED: &str = "typed";

/// The form for one request.
pub struct LoanForm<'f> {
    context: &'f PageContext,
    detail: &'f AskDetailJson,
    groups: Vec<(FieldGroup, bool)>,
    own_details: Vec<FieldJson>,
    address: AddressChoice,
    /// The company, if it is connected.
    peer: Option<String>,
}

/// What the person has chosen to lend.
pub struct Loan {
    pub selectors: Vec<String>,
    /// The record of the address that she chose, if she lends one.
    pub address: Option<String>,
    /// `None` stands for what was asked, here and in `mode`.
    pub until: Option<Timestamp>,
    pub mode: Option<Mode>,
    /// `None` if the form offers no choice.
    pub lease_s: Option<u64>,
    /// The ids of the older loans that she ends with it.
    pub ending: Vec<String>,
}

impl<'f> LoanForm<'f> {
    /// Loads the form for a request of this `peer`, or of a company that is not connected yet.
    pub async fn load(
        context: &'f PageContext,
        detail: &'f AskDetailJson,
        peer: Option<&str>,
    ) -> Result<Self, PageError> {
        Ok(Self {
            context,
            detail,
            peer: peer.map(str::to_owned),
            groups: requested_groups(&detail.ask, &detail.values),
            own_details: load_own_details(context).await?,
            address: AddressChoice::load(context, peer, &detail.ask.purpose).await?,
        })
    }

    /// Renders all that comes before the buttons. A form that comes back with a mistake is filled in
    /// as it was `sent`.
    pub async fn render(&self, sent: Option<&FormData>) -> Result<Html, PageError> {
        let asked = self.detail.ask.selectors.iter();
        let selectors = Vec::from_iter(asked.map(|asked| asked.selector.clone()));
        let address = sent.and_then(|sent| self.address.find_chosen(sent));
        let older = self.load_older_loans(&selectors, address, sent).await?;

        Ok(html! {
            (no_default_button())
            (self.render_details(sent).await?)
            (self.render_conditions(sent))
            (older.render(sent))
            (rules::flags(&self.detail.flags))
        })
    }

    /// Renders the line that could change her mind, `no`, and the button that lends.
    pub fn render_decision(&self, no: Html) -> Html {
        // A phone is not there to be asked for a value.
        let is_impossible = self.context.is_phone() && self.detail.ask.mode == Mode::Reference;
        let line = if is_impossible {
            "page-ask-not-on-phone"
        } else {
            lend_line(self.context)
        };

        let yes = html! { button #lend disabled[is_impossible] { (say("page-ask-lend")) } };
        decision(line, no, yes)
    }

    /// Reads the form, and saves what was typed for the details that are lent. `person` is the id of
    /// the relationship, and `here` the path of the form.
    ///
    /// The inner error is the message with which the form must be shown again.
    pub async fn save(
        &self,
        sent: &FormData,
        person: &str,
        here: &str,
    ) -> Result<Result<Loan, Html>, PageError> {
        let until = locale().end_of_day(chosen_end(sent));
        if until.is_none() && sent.value("until") == OTHER_DAY {
            return Ok(Err(failure_text("page-ask-no-day")));
        }
        let chosen = match self.chosen_details(sent) {
            Ok(chosen) if chosen.is_empty() => {
                return Ok(Err(failure_text("page-ask-nothing-ticked")));
            }
            Ok(chosen) => chosen,
            Err(mistake) => return Ok(Err(failure_text(mistake))),
        };

        // The engine says why a request that is over can't be answered.
        let is_open = self.detail.ask.state == AskState::Open;
        if is_open && chosen.iter().any(|detail| self.has_changed(detail, sent)) {
            return Ok(Err(shown::changed_message()));
        }

        let mut address = None;
        let mut selectors = Vec::new();
        let mut typed = Vec::new();
        for detail in chosen {
            if is_own_address(&detail) {
                match self.address.save(self.context, sent).await? {
                    Ok(record) => address = Some(record),
                    Err(mistake) => return Ok(Err(mistake)),
                }
                selectors.extend(detail);
                continue;
            }

            for selector in detail {
                if self.is_blank(&selector, sent) {
                    continue;
                }
                if self.is_missing(&selector) {
                    typed.push((filled_in_at(&selector, person), sent.value(&selector)));
                }
                selectors.push(selector);
            }
        }
        if !typed.is_empty() {
            write_fields(self.context, &typed, here).await?;
        }

        // A day that could be taken for its month is shown as it was read, before it leaves.
        let date_notes = ambiguous_date_notes(&typed);
        if !date_notes.is_empty() {
            return Ok(Err(html! { (say("page-ask-check-date")) (date_notes) }));
        }

        let older = self
            .load_older_loans(&selectors, address.as_deref(), Some(sent))
            .await?;
        if let Some(message) = older.find_unseen(sent) {
            return Ok(Err(message));
        }

        Ok(Ok(Loan {
            selectors,
            address,
            until,
            mode: self.chosen_mode(sent),
            lease_s: sent.value(LEASE).parse().ok(),
            ending: OlderLoans::ticked(sent)
                .into_iter()
                .map(str::to_owned)
                .collect(),
        }))
    }

    /// Whether she has neither ticked nor filled in any detail.
    pub fn is_left_empty(&self, sent: &FormData) -> bool {
        self.chosen_details(sent)
            .is_ok_and(|chosen| chosen.is_empty())
    }

    /// The mode that she has chosen, if it is not the one that was asked for.
    fn chosen_mode(&self, sent: &FormData) -> Option<Mode> {
        let is_once = self.detail.ask.mode == Mode::Follow && !sent.has("follow");
        is_once.then_some(Mode::Once)
    }

    /// Loads the older loans that would outlast one of these selectors and this address, with the
    /// end and the mode that were `sent` or asked for.
    async fn load_older_loans(
        &self,
        selectors: &[String],
        address: Option<&str>,
        sent: Option<&FormData>,
    ) -> Result<OlderLoans, PageError> {
        let Some(peer) = &self.peer else {
            return Ok(OlderLoans::default());
        };

        let ask = &self.detail.ask;
        let until = sent.and_then(|sent| locale().end_of_day(chosen_end(sent)));
        let mode = sent.and_then(|sent| self.chosen_mode(sent));
        let request = ListOlderLoans::new(peer, selectors, &ask.purpose)
            .until(until.or(timestamp_of(&ask.until)))
            .mode(mode.or(ask.mode.known()))
            .address(address);
        OlderLoans::load(self.context, request).await
    }

    /// The selectors of each detail that is ticked or filled in. The error says why that is no loan.
    fn chosen_details(&self, sent: &FormData) -> Result<Vec<Vec<String>>, Html> {
        let chosen = ticked_details(sent);
        if let Some(blank) = chosen.iter().find(|detail| self.is_empty(detail, sent)) {
            let things = list_own_details(blank);
            return Err(say(msg!("page-ask-blank", things)));
        }

        let mut fields = chosen.iter().flatten();
        match fields.find_map(|field| find_mistake(field, sent.value(field))) {
            Some(mistake) => Err(say(mistake)),
            None => Ok(chosen),
        }
    }

    fn is_empty(&self, detail: &[String], sent: &FormData) -> bool {
        if is_own_address(detail) {
            self.address.is_left_blank(sent)
        } else {
            detail.iter().all(|selector| self.is_blank(selector, sent))
        }
    }

    /// The first field of a chosen detail that is empty or can't be right. An address marks its own.
    fn find_wrong_field(&self, sent: &FormData) -> Option<String> {
        let chosen = ticked_details(sent);
        let blank = chosen.iter().find(|detail| self.is_empty(detail, sent));
        let is_wrong = |field: &&String| find_mistake(field, sent.value(field)).is_some();
        let wrong = chosen.iter().flatten().find(is_wrong);
        blank.and_then(|detail| detail.first()).or(wrong).cloned()
    }

    /// What the form shows of one selector. For a line of her address, that is all her addresses.
    fn shown(&self, selector: &str, detail: &[String]) -> Shown {
        if is_own_address(detail) {
            return Shown::new(ADDRESS_KIND, self.address.contents());
        }

        let values = self.detail.values.iter();
        let lent = values.filter(|value| is_value_of(selector, value));
        let contents = lent.map(|lent| (&lent.path, lent.value.to_string()));
        Shown::new(selector, Vec::from_iter(contents))
    }

    /// Whether this detail would lend something else than the form that was `sent` showed.
    fn has_changed(&self, detail: &[String], sent: &FormData) -> bool {
        let mut selectors = detail.iter();
        selectors.any(|selector| self.shown(selector, detail).differs_from(sent))
    }

    /// Renders the hidden fields that record what the form shows.
    fn render_shown(&self) -> Html {
        html! {
            @for (group, _) in &self.groups {
                @for selector in &group.selectors { (self.shown(selector, &group.selectors).render()) }
            }
        }
    }

    /// Whether this is a single field without a value, which the person can type.
    fn is_missing(&self, selector: &str) -> bool {
        let mut values = self.detail.values.iter();
        let has_value = values.any(|value| is_value_of(selector, value));
        !is_computed_answer(selector) && !is_column(selector) && !has_value
    }

    fn is_blank(&self, selector: &str, sent: &FormData) -> bool {
        self.is_missing(selector) && !sent.has(selector)
    }

    /// The selectors of a detail that get a field of their own. An address has its form instead.
    fn missing_fields<'g>(&self, group: &'g FieldGroup) -> Vec<&'g String> {
        if is_own_address(&group.selectors) {
            return Vec::new();
        }
        let selectors = group.selectors.iter();
        selectors.filter(|field| self.is_missing(field)).collect()
    }

    /// Whether the person has to type all of this detail.
    fn is_all_missing(&self, group: &FieldGroup) -> bool {
        if is_own_address(&group.selectors) {
            self.address.is_empty()
        } else {
            self.missing_fields(group).len() == group.selectors.len()
        }
    }

    /// A value that may be meant by a missing field, since it is stored under a similar name.
    fn similar_value(&self, field: &str) -> &str {
        let (kind, _, name) = split_path(field);
        let own_address = self
            .own_details
            .iter()
            .find(|own| kind == ADDRESS_KIND && split_path(&own.path).2 == name);
        let alike = self.detail.alike.iter().find(|like| like.selector == field);
        alike
            .map(|like| &like.value)
            .or(own_address.map(|own| &own.value))
            .map_or("", Text::as_text)
    }

    /// Renders each detail, and what must be said about computed answers.
    pub async fn render_details(&self, sent: Option<&FormData>) -> Result<Html, PageError> {
        let values = &self.detail.values;
        let has_fields = self
            .groups
            .iter()
            .any(|(group, is_required)| *is_required && self.is_all_missing(group));
        let has_answers = values.iter().any(|value| is_computed_answer(&value.path));
        let asked = self.detail.ask.selectors.iter();
        let uncomputed: Vec<&str> = asked
            .map(|asked| asked.selector.as_str())
            .filter(|selector| is_computed_answer(selector))
            .filter(|selector| preview_of(selector, values).is_none())
            .collect();

        Ok(html! {
            (self.render_shown())
            fieldset.asked.fields[has_fields].card[!has_fields] {
                legend.unseen { (say("page-ask-details")) }
                @for index in 0..self.groups.len() { (self.render_detail(index, sent)) }
            }
            @if has_answers { (footnote("page-ask-answers")) }
            (self.context.section(Section::Uncomputed(&uncomputed)).await?)
        })
    }

    /// Renders a detail's checkbox, and fields for what it lacks. It starts ticked only if it is
    /// required and not sensitive, and if the person has typed, or will type, all that it would
    /// lend. If she has none of a required detail yet, typing takes the place of the tick, for a
    /// sensitive one too. A form that comes back has the checkbox, so that she can lend without it.
    fn render_detail(&self, index: usize, sent: Option<&FormData>) -> Html {
        let (group, is_required) = &self.groups[index];
        let selectors = group.selectors.join(" ");
        let is_address = is_own_address(&group.selectors);
        let missing = self.missing_fields(group);
        let is_guessed = missing
            .iter()
            .any(|field| !self.similar_value(field).is_empty());
        let is_left_out = sent.is_some_and(|sent| self.is_empty(&group.selectors, sent));
        let has_none = group.value.is_empty() && self.is_all_missing(group);
        let is_typed_only = *is_required && !is_guessed && has_none && !is_left_out;
        let fields = html! {
            @if is_address { (self.render_address(&group.selectors, sent)) }
            @for field in &missing {
                @let typed = sent.map_or_else(|| self.similar_value(field), |sent| sent.value(field));
                // Without a checkbox above it, the field has the tag itself.
                @let label = with_sensitive_tag(selector_name(field), is_typed_only && group.is_sensitive());
                @let is_wrong = sent.is_some_and(|sent| self.find_wrong_field(sent).as_ref() == Some(*field));
                (Field::for_path(field, label, typed).render_invalid_if(is_wrong))
            }
        };

        let has_fields = !fields.is_empty();
        let can_be_lent = has_fields || !group.value.is_empty();
        let is_expected = *is_required && can_be_lent && !is_guessed;
        if is_typed_only && has_fields {
            return html! { (fields) (hidden_field(IF_TYPED, &selectors)) };
        }

        let is_ticked = match sent {
            Some(sent) => [TICKED, IF_TYPED]
                .iter()
                .any(|name| sent.values(name).contains(&selectors.as_str())),
            None => is_expected && !group.is_sensitive() && !self.detail.may_be_impostor(),
        };
        let id = format!("thing{index}");
        let choice = Choice::checkbox(TICKED, &id, &selectors).checked(is_ticked);
        let name = html! { (detail_name(group)) @if !is_required { " " (say("page-ask-choice")) } };

        html! {
            @if is_address || (group.value.is_empty() && can_be_lent) {
                (choice.label(name))
            } @else {
                (choice.detail(name, marked_value(&group.value)))
            }
            @if has_fields { div.if-ticked { (fields) } }
        }
    }

    /// Renders the choice of an address, of which `lines` are lent. A request of another program
    /// may lack some, and then those that it has are named.
    fn render_address(&self, lines: &[String], sent: Option<&FormData>) -> Html {
        let label = |line: &String| selector_label(&locale(), line);
        let labels = Vec::from_iter(lines.iter().map(label)).join(", ");
        html! {
            (self.address.render_lines(lines, sent))
            @if is_incomplete_address(lines) { p.hint { (incomplete_tag()) " " (labels) } }
        }
    }

    /// Renders the choice of a lease, of which `chosen` was sent. The preview of a code has none.
    fn render_lease(&self, chosen: &str) -> Html {
        let Some(default_s) = self.detail.answer_lease_s else {
            return Html::default();
        };
        let others = LEASES_DAYS.into_iter().map(|days| days * DAY_S);
        let offered = [default_s]
            .into_iter()
            .chain(others.filter(|other| *other != default_s));

        let select = html! {
            select #lease name=(LEASE) {
                @for lease_s in offered {
                    option value=(lease_s) selected[lease_s.to_string() == chosen] {
                        (say_text(msg!("ask-lease-days", days = lease_s / DAY_S)))
                    }
                }
            }
        };
        fact(html! { label for="lease" { (say("ask-lease")) } }, select)
    }

    /// Renders what the loan is for, who else gets it, when it ends, and its terms.
    fn render_conditions(&self, sent: Option<&FormData>) -> Html {
        let ask = &self.detail.ask;
        let typed = |name| sent.map_or("", |sent| sent.value(name));
        let reason = ask.reason.as_text();
        let benefit = ask.benefit.as_text();
        let has_optional = ask.selectors.iter().any(|asked| !asked.required);

        // A lease that the company proposes is in plain sight, and her own default is folded away.
        let lease = self.render_lease(typed(LEASE));
        let is_proposed = ask.lease_s.is_some();

        let conditions = facts(html! {
            (purpose_fact(&ask.purpose))
            @if !reason.is_empty() { (fact("page-ask-their-reason", quote_stranger(reason))) }
            @if has_optional && !benefit.is_empty() { (fact("page-ask-benefit", quote_stranger(benefit))) }
            (recipients::passed_to_fact(&ask.recipients))
            @if is_proposed { (lease) }
            (end_fact(offered_ends(ask), typed("until")))
        });
        let updates = match ask.mode.known() {
            Some(Mode::Follow) => follow_choice(sent.is_none_or(|sent| sent.has("follow"))),
            Some(Mode::Once) => html! { div.part { (footnote("page-ask-once")) } },
            _ => html! { div.part { (footnote("page-ask-reference")) } },
        };

        let under = self.detail.under.as_ref();
        let basic = under.filter(|under| under.state == TermsState::BuiltIn);
        let lapses = lapse::line_for_lender(self.context, timestamp_of(&self.detail.lapses));
        let risks = html! {
            (footnote("page-ask-only-marked"))
            @if !is_proposed && !lease.is_empty() { (facts(html! { (lease) })) }
            @if !lapses.is_empty() { p { (lapses) } }
            @if let Some(basic) = basic { (terms::basic_clauses(basic, &ask.recipients)) }
            p.hint { (help_link(Topic::Verified)) " · " (help_link(Topic::WhoSeesWhat)) }
        };
        html! {
            (card(html! { (conditions) (other_day_field(typed("day"))) (updates) (fold("page-ask-risks", risks)) }))
            @if basic.is_none() && let Some(under) = under { (terms::going_with(under, &ask.peer, &ask.recipients)) }
        }
    }
}

/// The selectors of each detail that a form has ticked, or has her type.
fn ticked_details(sent: &FormData) -> Vec<Vec<String>> {
    let split = |detail: &str| Vec::from_iter(detail.split(' ').map(str::to_owned));
    let ticked = [TICKED, IF_TYPED].map(|name| sent.values(name));
    ticked.into_iter().flatten().map(split).collect()
}

/// The id of the line above a button that lends. A browser that has not promised to keep its storage
/// may be a private tab, which no page can find out.
pub fn lend_line(context: &PageContext) -> &'static str {
    match context.page.host().phone() {
        None => "page-lend-line",
        Some(phone) if phone.browser().is_lasting => "phone-lend-line",
        Some(_) => "phone-lend-line-private",
    }
}

/// Returns the details asked for, with their values and whether they are required. The person's
/// address is one detail, which is required if one of its lines is. Other required and optional
/// fields are never grouped.
#[must_use]
pub fn requested_groups(ask: &AskJson, values: &[FieldJson]) -> Vec<(FieldGroup, bool)> {
    let all = Vec::from_iter(ask.selectors.iter().map(|asked| asked.selector.as_str()));
    let mut required = Vec::new();
    for asked in ask.selectors.iter().filter(|asked| asked.required) {
        let address = address_around(&asked.selector, &all);
        if is_own_address(&address) {
            required.extend(address);
        } else {
            required.push(asked.selector.clone());
        }
    }

    let mut groups = Vec::new();
    for is_required in [true, false] {
        let fields: Vec<_> = ask
            .selectors
            .iter()
            .filter(|asked| required.contains(&asked.selector) == is_required)
            .map(|asked| (asked.selector.as_str(), preview_of(&asked.selector, values)))
            .collect();
        let fields = fields
            .iter()
            .map(|(selector, value)| (*selector, value.as_ref()));

        for group in group_fields(&locale(), fields.collect()) {
            groups.push((group, is_required));
        }
    }
    groups
}

/// The value that a selector would lend. That of a column is the number of its values.
fn preview_of(selector: &str, values: &[FieldJson]) -> Option<FieldJson> {
    let mut found = values.iter().filter(|value| is_value_of(selector, value));
    if !is_column(selector) {
        return found.next().cloned();
    }

    let count = found.count();
    let id = match count {
        0 => return None,
        _ if count < PREVIEW_MAX_VALUES => "page-column-values",
        _ => "page-column-many",
    };
    Some(text_field(say_text(msg!(id, count))))
}

fn is_value_of(selector: &str, value: &FieldJson) -> bool {
    value.selector.as_text() == selector || value.path == selector
}

fn is_computed_answer(selector: &str) -> bool {
    selector
        .parse::<Selector>()
        .is_ok_and(|selector| selector.kind().is_computed())
}

/// Warns if a newcomer's name is, or resembles, that of a company that the person knows.
pub fn render_namesake(namesake: Option<&NamesakeJson>) -> Html {
    let Some(namesake) = namesake else {
        return Html::default();
    };
    let id = if namesake.same_name {
        "page-check-in-namesake"
    } else {
        "page-check-in-similar"
    };
    html! { (Notice::warning(say_about(id, &namesake.peer))) }
}

/// The name of a detail that can be lent, with a tag if it is sensitive.
pub fn detail_name(group: &FieldGroup) -> Html {
    with_sensitive_tag(bdi(&group.label), group.is_sensitive())
}

/// The name of a detail, followed by a tag if the detail is sensitive.
pub fn with_sensitive_tag(name: Html, is_sensitive: bool) -> Html {
    html! { (name) @if is_sensitive { " " (tag(Tone::Plain, "page-ask-sensitive")) } }
}

/// Quotes a company's sentence, which must not be able to end its own quotation.
fn quote_stranger(words: &str) -> Html {
    quoted(&words.replace(['“', '”', '«', '»', '"'], "'"))
}

/// The fact that names a loan's purpose. A term that Allod does not know is shown as it is.
pub fn purpose_fact(term: &str) -> Html {
    let label = locale().find(&purpose_id(term));
    fact("page-ask-for", bdi(label.as_deref().unwrap_or(term)))
}

/// The ends that are offered for an ask, each as its value in the form and its text. The empty
/// value stands for the end that was asked for.
fn offered_ends(ask: &AskJson) -> Vec<(String, String)> {
    let asked = timestamp_of(&ask.until);
    let asked_text =
        asked.map_or_else(|| say_text("page-ask-ends-taken"), |end| locale().date(end));
    let mut ends = vec![(String::new(), asked_text)];

    let shorter_day = locale().day_ahead(SHORTER_DAYS).to_string();
    if let Some(shorter) = locale().end_of_day(&shorter_day)
        && asked.is_none_or(|asked| shorter < asked)
    {
        ends.push((shorter_day, locale().date(shorter)));
    }
    ends
}

/// The fact in which a person chooses one of these ends, or another day. It must be the last fact,
/// and [`other_day_field`] must follow the list.
pub fn end_fact(mut ends: Vec<(String, String)>, chosen: &str) -> Html {
    ends.push((OTHER_DAY.to_owned(), say_text("page-ask-until-other")));
    let select = html! {
        select #until name="until" {
            @for (value, text) in &ends { option value=(value) selected[value == chosen] { (text) } }
        }
    };
    fact(
        html! { label for="until" { (say("page-ask-ends")) } },
        select,
    )
}

/// The field for a loan's last day, which shows once "Another date" is chosen.
pub fn other_day_field(typed: &str) -> Html {
    html! { div.part.if-day { (Field::date("day", "page-ask-until-which", typed)) } }
}

/// The checkbox that keeps a loan up to date.
pub fn follow_choice(is_checked: bool) -> Html {
    Choice::checkbox("follow", "follow", "yes")
        .checked(is_checked)
        .label(html! { span.small { (say("page-ask-follow")) } })
}

/// The value that was chosen in an [`end_fact`], or the day that was typed below it.
pub fn chosen_end(sent: &FormData) -> &str {
    match sent.value("until") {
        OTHER_DAY => sent.value("day"),
        end => end,
    }
}
