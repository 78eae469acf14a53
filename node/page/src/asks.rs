//! Screens that show exactly what a company asks for, and let the person lend some or all of it, or
//! decline.

use allod_api::{
    AnswerAsk, AskDetailJson, AskJson, DeclineAsk, FieldJson, PeerJson, ShowAsk, ShowGrant, Text,
};
use allod_messages::{
    delivery::Progress,
    fields::{
        FieldGroup, filled_in_at, group_fields, is_column, purpose, selector_label, split_path,
        text_field,
    },
    purpose_id,
};
use allod_protocol::{
    model::limits::PREVIEW_MAX_VALUES,
    step::command::{AskState, Mode},
};
use itertools::Itertools;
use maud::{Markup, Render, html};

use crate::{
    domain::{identity, is_verified, load_unverified},
    framework::{
        Choice, Field, FormData, NewsItem, PageContext, PageError, PageResult, Rank,
        ReplaceableScreen, Routes, Section, Tab, TextArea, back_to_company, bdi, company_path,
        field_writing::{ambiguous_date_notes, write_fields},
        list_own_details, load_own_details, marked, news,
        parts::*,
        timestamp_of,
    },
    recipients, rules, terms,
};

/// How many items that need the person are shown at once. The rest are behind a link.
const NEEDS_SHOWN: usize = 3;
/// Further asks are only counted on Today.
pub const ITEMS_MAX: usize = 20;

/// The shorter loan that is offered beside the one that was asked for.
const SHORTER_DAYS: i64 = 90;

/// The value of the list of ends with which a person types a day of her own.
const OTHER_DAY: &str = "day";

pub fn routes() -> Routes {
    Routes::new()
        .get("/asks", list)
        .get_post("/asks/{id}", show, lend)
        .post("/asks/{id}/why", decline)
}

/// Returns the details asked for, with their values and whether they are required. Required and
/// optional fields are never grouped into one detail.
#[must_use]
pub fn requested_groups(ask: &AskJson, values: &[FieldJson]) -> Vec<(FieldGroup, bool)> {
    let mut groups = Vec::new();
    for is_required in [true, false] {
        let fields: Vec<_> = ask
            .selectors
            .iter()
            .filter(|asked| asked.required == is_required)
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
    split_path(selector).0 == "answer"
}

fn ask_path(id: &str) -> String {
    format!("/asks/{id}")
}

async fn list(context: PageContext) -> PageResult {
    let asks = context.load_open_asks().await?;
    let shown = context.current_page(&asks);
    let senders = shown.iter().map(|ask| ask.peer.as_str()).collect();
    let unverified = load_unverified(&context, senders).await?;

    let row = |ask: &AskJson| {
        let path = ask_path(&ask.ask);
        Row::new(name_link(&path, &ask.peer))
            .badge(letter_badge(&ask.peer))
            .line(summary(ask))
            .end(html! { @if unverified.contains(&ask.peer) { (unverified_tag()) } })
            .end(html! { span.hint { (locale().date(ask.at.0)) } })
            .action(row_link(&path, "label-review", bdi(&ask.peer)))
    };
    let content = if asks.is_empty() {
        empty_state(Icon::Check, "page-asks-none", Markup::default())
    } else {
        rows(shown.iter().map(row))
    };

    context.screen(Tab::Today, "page-asks-title").show(html! {
        (back_link("/", "page-place-today"))
        (headline("page-asks-title"))
        (context.one_shard_note("page-shards-asks"))
        (card(content))
        (context.pager(asks.len()))
    })
}

async fn show(context: PageContext, id: String) -> PageResult {
    show_question(context, id, None).await
}

/// Shows an ask. If its form comes back with a mistake, it is filled in as it was `sent`.
async fn show_question(context: PageContext, id: String, sent: Option<&FormData>) -> PageResult {
    let detail = context.call(ShowAsk::new(&id)).await?;
    let ask = &detail.ask;
    let peer = &ask.peer;
    let company = context.load_peer(peer).await?;
    let context = context.with_wording_for(peer).await;
    if ask.state != AskState::Open {
        return context.sheet("page-ask-over").show(html! {
            (back_to_company(peer))
            (PageHeader::new("page-ask-over").badge(icon_badge(Tone::Plain, Icon::Check)))
            (action_row_to("/", "page-back-today"))
        });
    }

    context
        .allow_replacement(ReplaceableScreen::Ask(&detail))
        .await?;
    if let Some(terms_first) = terms::before_ask(&detail) {
        return Ok(terms_first);
    }

    let form = html! {
        (no_default_button())
        (render_details(&context, &detail, sent).await?)
        (render_conditions(&detail, sent))
        (rules::flags(&detail.flags))
        (context.section(Section::BeforeLending(&company)).await?)
        (render_decision(&context, ask))
    };
    let title = msg!("page-lend-title", peer);
    context
        .sheet(&title)
        .bad_request_if(sent.is_some())
        .show(html! {
            (back_link("/", "page-ask-later"))
            (heading(title, render_asker(&company)))
            (context.form(ask_path(&id), form))
        })
}

/// Says what is known about who would get a loan.
pub fn render_asker(company: &PeerJson) -> Markup {
    html! {
        (identity(company))
        @if company.by_code && !is_verified(company) { " " (say("page-ask-by-code")) }
    }
}

/// Renders a checkbox for each detail, and what must be said about computed answers.
async fn render_details(
    context: &PageContext,
    detail: &AskDetailJson,
    sent: Option<&FormData>,
) -> Result<Markup, PageError> {
    let groups = requested_groups(&detail.ask, &detail.values);
    let own_details = load_own_details(context).await?;
    let selectors = || {
        detail
            .ask
            .selectors
            .iter()
            .map(|asked| asked.selector.as_str())
    };
    let has_fields = selectors().any(|selector| is_missing(detail, selector));
    let has_answers = detail
        .values
        .iter()
        .any(|value| is_computed_answer(&value.path));
    let uncomputed: Vec<&str> = selectors()
        .filter(|selector| is_computed_answer(selector))
        .filter(|selector| preview_of(selector, &detail.values).is_none())
        .collect();

    Ok(html! {
        fieldset.asked.fields[has_fields].card[!has_fields] {
            legend.unseen { (say("page-ask-details")) }
            @for (index, (group, is_required)) in groups.iter().enumerate() {
                @let requested = RequestedDetail { index, group, is_required: *is_required };
                (requested.render(detail, &own_details, sent))
            }
        }
        @if has_answers { (footnote("page-ask-answers")) }
        (context.section(Section::Uncomputed(&uncomputed)).await?)
    })
}

/// One of the details of an ask.
struct RequestedDetail<'g> {
    index: usize,
    group: &'g FieldGroup,
    is_required: bool,
}

impl RequestedDetail<'_> {
    /// Renders its checkbox, and fields for what it lacks. It starts ticked only if it is required
    /// and not sensitive, and if the person has typed, or will type, all that it would lend.
    fn render(
        &self,
        detail: &AskDetailJson,
        own_details: &[FieldJson],
        sent: Option<&FormData>,
    ) -> Markup {
        let group = self.group;
        let selectors = group.selectors.join(" ");
        let missing: Vec<&String> = group
            .selectors
            .iter()
            .filter(|selector| is_missing(detail, selector))
            .collect();
        let suggestion = |field: &str| similar_value(detail, own_details, field);

        let can_be_lent = !group.value.is_empty() || !missing.is_empty();
        let is_guessed = missing.iter().any(|field| !suggestion(field).is_empty());
        let is_ticked = match sent {
            Some(sent) => sent.values("lend").contains(&selectors.as_str()),
            None => self.is_required && can_be_lent && !is_guessed && !group.is_sensitive(),
        };

        let id = format!("thing{}", self.index);
        let choice = Choice::checkbox("lend", &id, &selectors).checked(is_ticked);
        let name =
            html! { (detail_name(group)) @if !self.is_required { " " (say("page-ask-choice")) } };

        html! {
            @if group.value.is_empty() && can_be_lent {
                (choice.label(name))
            } @else {
                (choice.detail(name, marked_value(&group.value)))
            }
            @if !missing.is_empty() {
                div.if-ticked {
                    @for field in missing {
                        @let typed = sent.map_or_else(|| suggestion(field), |sent| sent.value(field));
                        (Field::for_path(field, bdi(&selector_label(&locale(), field)), typed))
                    }
                }
            }
        }
    }
}

/// The name of a detail that can be lent, with a tag if it is sensitive.
pub fn detail_name(group: &FieldGroup) -> Markup {
    html! { (bdi(&group.label)) @if group.is_sensitive() { " " (tag(Tone::Plain, "page-ask-sensitive")) } }
}

/// Whether this is a single field without a value, which the person can type.
fn is_missing(detail: &AskDetailJson, selector: &str) -> bool {
    let has_value = detail
        .values
        .iter()
        .any(|value| is_value_of(selector, value));
    !is_computed_answer(selector) && !is_column(selector) && !has_value
}

/// A value that may be meant by a missing field, since it is stored under a similar name.
fn similar_value<'v>(
    detail: &'v AskDetailJson,
    own_details: &'v [FieldJson],
    field: &str,
) -> &'v str {
    let (kind, _, name) = split_path(field);
    let own_address = own_details
        .iter()
        .find(|own| kind == "address" && split_path(&own.path).2 == name);
    let alike = detail.alike.iter().find(|like| like.selector == field);
    alike
        .map(|like| &like.value)
        .or(own_address.map(|own| &own.value))
        .map_or("", Text::as_text)
}

/// Renders what the loan is for, who else gets it, when it ends, and its terms.
fn render_conditions(detail: &AskDetailJson, sent: Option<&FormData>) -> Markup {
    let ask = &detail.ask;
    let typed = |name| sent.map_or("", |sent| sent.value(name));
    let reason = ask.reason.as_text();
    let benefit = ask.benefit.as_text();
    let has_optional = ask.selectors.iter().any(|asked| !asked.required);

    let conditions = facts(html! {
        (purpose_fact(&ask.purpose))
        @if !reason.is_empty() { (fact("page-ask-their-reason", quote_stranger(reason))) }
        @if has_optional && !benefit.is_empty() { (fact("page-ask-benefit", quote_stranger(benefit))) }
        (recipients::passed_to_fact(&ask.recipients))
        (end_fact(offered_ends(ask), typed("until")))
    });
    let updates = match ask.mode.known() {
        Some(Mode::Follow) => follow_choice(sent.is_none_or(|sent| sent.has("follow"))),
        Some(Mode::Once) => html! { div.part { (footnote("page-ask-once")) } },
        _ => html! { div.part { (footnote("page-ask-reference")) } },
    };

    html! {
        (card(html! { (conditions) (other_day_field(typed("day"))) (updates) }))
        @if let Some(under) = &detail.under { (terms::going_with(under, &ask.peer, &ask.recipients)) }
    }
}

/// Quotes a company's sentence, which must not be able to end its own quotation.
fn quote_stranger(words: &str) -> Markup {
    quoted(&words.replace(['“', '”', '«', '»', '"'], "'"))
}

/// The fact that names a loan's purpose. A term that Allod does not know is shown as it is.
pub fn purpose_fact(term: &str) -> Markup {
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
pub fn end_fact(mut ends: Vec<(String, String)>, chosen: &str) -> Markup {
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
pub fn other_day_field(typed: &str) -> Markup {
    html! { div.part.if-day { (Field::date("day", "page-ask-until-which", typed)) } }
}

/// The checkbox that keeps a loan up to date.
pub fn follow_choice(is_checked: bool) -> Markup {
    Choice::checkbox("follow", "follow", "yes")
        .checked(is_checked)
        .label(html! { span.small { (say("page-ask-follow")) } })
}

/// Renders no and yes, and below them a place for the reason of a no.
fn render_decision(context: &PageContext, ask: &AskJson) -> Markup {
    // A phone is not there to be asked for a value.
    let is_impossible = ask.mode == Mode::Reference && context.is_phone();
    let line = if is_impossible {
        "page-ask-not-on-phone"
    } else {
        "page-lend-line"
    };

    let decline_action = context.form_action(format!("{}/why", ask_path(&ask.ask)));
    let no = html! { button.second formnovalidate formaction=(decline_action) { (say("label-say-no")) } };
    let yes = html! { button #lend disabled[is_impossible] { (say("page-ask-lend")) } };
    let reason =
        TextArea::new("why", msg!("page-no-why-how", peer = &ask.peer), "").max_length(1000);

    html! {
        (decision(line, no.clone(), yes))
        div #no { (fold("page-no-why", html! { (reason) (no) })) }
    }
}

async fn lend(mut context: PageContext, id: String, sent: FormData) -> PageResult {
    let mut selectors = sent.split_values("lend");
    if selectors.is_empty() {
        return ask_again(context, id, &sent, say("page-ask-nothing-ticked")).await;
    }

    let detail = context.call(ShowAsk::new(&id)).await?;
    let is_blank = |selector: &str| is_missing(&detail, selector) && !sent.has(selector);
    let ticked = sent.values("lend");
    if let Some(blank) = ticked
        .into_iter()
        .find(|group| group.split(' ').all(is_blank))
    {
        let things = list_own_details(&Vec::from_iter(blank.split(' ')));
        return ask_again(context, id, &sent, say(msg!("page-ask-blank", things))).await;
    }

    // A part of an address may stay empty. What is typed for a detail that is not ticked is not
    // saved either.
    selectors.retain(|selector| !is_blank(selector));
    let asker_id = context.load_peer(&detail.ask.peer).await?.id;
    let typed: Vec<_> = selectors
        .iter()
        .filter(|selector| is_missing(&detail, selector))
        .map(|selector| (filled_in_at(selector, &asker_id), sent.value(selector)))
        .collect();
    if !typed.is_empty() {
        write_fields(&context, &typed, &ask_path(&id)).await?;
    }

    // A day that could be taken for its month is shown as it was read, before it leaves.
    let date_notes = ambiguous_date_notes(&typed);
    if !date_notes.0.is_empty() {
        context.flash = Some(html! { (say("page-ask-check-date")) (date_notes) });
        return show_question(context, id, Some(&sent)).await;
    }

    let ask = detail.ask;
    let mut answer =
        AnswerAsk::new(&id).only(Vec::from_iter(selectors.into_iter().map(str::to_owned)));
    if let Some(until) = locale().end_of_day(chosen_end(&sent)) {
        answer = answer.until(until);
    } else if sent.value("until") == OTHER_DAY {
        return ask_again(context, id, &sent, say("page-ask-no-day")).await;
    }
    if ask.mode == Mode::Follow && !sent.has("follow") {
        answer = answer.mode(Mode::Once);
    }
    let Err(error) = context
        .try_call(answer.terms(sent.non_empty("terms")))
        .await
    else {
        return report_loan(context.with_wording_for(&ask.peer).await, &id).await;
    };

    let reason = bdi(&context.refusal_text(&error)?);
    if !sent.has("terms") && terms::holds_back(&context.call(ShowAsk::new(&id)).await?) {
        return Ok(
            context.redirect_with_message(ask_path(&id), say_about("terms-page-held", &ask.peer))
        );
    }
    ask_again(context, id, &sent, reason).await
}

/// The value that was chosen in an [`end_fact`], or the day that was typed below it.
pub fn chosen_end(sent: &FormData) -> &str {
    match sent.value("until") {
        OTHER_DAY => sent.value("day"),
        end => end,
    }
}

async fn ask_again(
    mut context: PageContext,
    id: String,
    sent: &FormData,
    reason: Markup,
) -> PageResult {
    context.flash = Some(failure_text(reason));
    show_question(context, id, Some(sent)).await
}

/// Leads to the company's page, which shows what it has, and says what was just lent.
async fn report_loan(context: PageContext, id: &str) -> PageResult {
    let ask = context.call(ShowAsk::new(id)).await?.ask;
    let mut grants = Vec::new();
    for grant in ask.answers_grant.iter().chain(&ask.grant) {
        grants.push(context.call(ShowGrant::new(grant).brief(true)).await?.grant);
    }
    let until = grants.last().and_then(|grant| timestamp_of(&grant.until));
    let selectors = Vec::from_iter(grants.iter().flat_map(|grant| grant.selectors.clone()));

    // A person's next screen shows the status as it is then.
    let undelivered = if context.is_company() {
        Progress::from_grants(&grants)
    } else {
        None
    };
    let peer = &ask.peer;
    let things = marked(list_own_details(&selectors));
    let message = html! {
        (success_text(msg!("page-lent-done", peer, things, until = locale().until(until))))
        @if let Some(progress) = undelivered { " " (progress.change_message(peer)) }
    };
    Ok(context.redirect_with_message(company_path(peer), message))
}

async fn decline(context: PageContext, id: String, sent: FormData) -> PageResult {
    context
        .call(DeclineAsk::new(id).reason(sent.non_empty("why")))
        .await?;
    Ok(context.redirect_with_success("/", "page-no-done"))
}

/// The first asks, and a link to all of them.
pub fn needs(asks: &[AskJson]) -> Markup {
    html! {
        (news::render_list(&ask_items(asks)[..asks.len().min(NEEDS_SHOWN)]))
        @if asks.len() > NEEDS_SHOWN { div.part { (render_link_to_all(asks)) } }
    }
}

/// Today's link to all asks, if one of them has no row in sight.
pub fn all_asks(asks: &[AskJson]) -> Markup {
    let has_one_each = asks.iter().map(|ask| &ask.peer).all_unique();
    html! { @if asks.len() > NEEDS_SHOWN || !has_one_each { (render_link_to_all(asks)) } }
}

fn render_link_to_all(asks: &[AskJson]) -> Markup {
    link_line("/asks", msg!("page-asks-all", count = asks.len()))
}

/// The asks as items of Today, where those of one sender share a row.
pub fn ask_items(asks: &[AskJson]) -> Vec<NewsItem> {
    let item = |ask: &AskJson| {
        let path = ask_path(&ask.ask);
        // The asker chose its dates, so none of them is a deadline.
        NewsItem::new(Rank::Asks, bdi(&ask.peer), &path, summary(ask))
            .sent_by(&ask.peer)
            .matter(format!("asks/{}", ask.peer))
            .icon(Icon::Question)
            .action(path, "label-review")
            .cause(&ask.ask)
    };
    news::interleave_by_sender(asks, |ask| &ask.peer)
        .into_iter()
        .take(ITEMS_MAX)
        .map(item)
        .collect()
}

/// Returns a line such as "Asks for 5 details to deliver your order".
fn summary(ask: &AskJson) -> Markup {
    let count = requested_groups(ask, &[]).len();
    msg!(
        "page-ask-summary",
        count,
        purpose = purpose(&locale(), &ask.purpose)
    )
    .render()
}
