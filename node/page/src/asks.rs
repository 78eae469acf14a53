//! Screens that show exactly what a company asks for, and let the person lend some or all of it, or
//! decline.

use allod_api::{
    AnswerAsk, AskDetailJson, AskJson, DeclineAsk, FieldJson, ShowAsk, ShowGrant, Text,
};
use allod_messages::delivery::Progress;
use allod_messages::fields::{
    FieldGroup, filled_in_at, group_fields, is_column, is_only_for, purpose, selector_label,
    selectors_of, split_path, text_field,
};
use allod_protocol::{
    model::limits::PREVIEW_MAX_VALUES,
    step::command::{AskState, Mode},
};
use maud::{Markup, Render, html};

use crate::{
    domain::identity,
    framework::{
        Choice, Field, FormData, NewsItem, PageContext, PageResult, Rank, ReplaceableScreen,
        Routes, Section, Select, Tab, TextArea, back_to_company, bdi, company_path,
        field_writing::{ambiguous_date_notes, write_fields},
        list_own_details, load_own_details, marked, news,
        parts::*,
        peer_mention, tally_marks, timestamp_of,
    },
    terms,
};

/// How many items that need the person are shown at once. The rest are behind a link.
const NEEDS_SHOWN: usize = 3;
/// Further asks are only counted on Today.
pub const ITEMS_MAX: usize = 20;

/// The shorter loan that is offered beside the one that was asked for.
const SHORTER_DAYS: i64 = 90;

pub fn routes() -> Routes {
    Routes::new()
        .get("/asks", all)
        .get_post("/asks/{id}", one, lend)
        .post("/asks/{id}/why", decline)
}

/// Returns the things asked for, with their values and whether they are required. Required and
/// optional fields are never grouped into one thing.
#[must_use]
pub fn requested_groups(ask: &AskJson, values: &[FieldJson]) -> Vec<(FieldGroup, bool)> {
    let value = |selector: &str| {
        let mut found = values
            .iter()
            .filter(|value| value.selector.as_text() == selector || value.path == selector);
        if !is_column(selector) {
            return found.next().cloned();
        }

        let count = found.count();
        let id = if count < PREVIEW_MAX_VALUES {
            "page-column-values"
        } else {
            "page-column-many"
        };
        (count > 0).then(|| text_field(say_text(msg!(id, count))))
    };
    let mut things = Vec::new();

    for needed in [true, false] {
        let asked = ask.selectors.iter().filter(|each| each.required == needed);
        let values =
            Vec::from_iter(asked.map(|each| (each.selector.as_str(), value(&each.selector))));
        let gathered = group_fields(
            &locale(),
            values
                .iter()
                .map(|(selector, value)| (*selector, value.as_ref()))
                .collect(),
        );
        things.extend(gathered.into_iter().map(|thing| (thing, needed)));
    }
    things
}

async fn all(context: PageContext) -> PageResult {
    let asks = context.load_open_asks().await?;
    let title = msg!("page-asks-title", count = asks.len());
    context.screen(Tab::Companies, &title).show(html! {
        (back_link("/", "page-place-today"))
        (headline(title))
        (context.one_shard_note("page-shards-asks"))
        (ledger(context.current_page(&asks), |ask| {
            let end = html! { (tally_marks(requested_groups(ask, &[]).len())) (locale().moment(ask.at.0)) };
            titled_row(link_to(format!("/asks/{}", ask.ask), asks_title(ask)), end)
        }))
        (context.pager(asks.len()))
    })
}

async fn one(context: PageContext, id: String) -> PageResult {
    question(context, id, None).await
}

/// Shows an ask. If its form comes back with a mistake, it is filled in as it was `sent`.
async fn question(context: PageContext, id: String, sent: Option<&FormData>) -> PageResult {
    let detail = context.call(ShowAsk::new(&id)).await?;
    let ask = &detail.ask;
    let peer = &detail.ask.peer;
    let view = context.load_peer(peer).await?;
    let context = context.with_wording_for(peer).await;
    if ask.state != AskState::Open {
        return context
            .question_screen(Tab::Companies, "page-ask-over")
            .show(html! {
                (back_to_company(peer))
                (headline("page-ask-over"))
                (action_row_to("/", "page-back-today"))
            });
    }

    context
        .allow_replacement(ReplaceableScreen::Ask(&detail))
        .await?;
    if let Some(terms_first) = terms::before_ask(&detail) {
        return Ok(terms_first);
    }

    let things = requested_groups(ask, &detail.values);
    let is_answer = |selector: &str| split_path(selector).0 == "answer";
    let mut uncomputed = selectors_of(
        things
            .iter()
            .map(|(thing, _)| thing)
            .filter(|thing| thing.value.is_empty()),
    );
    uncomputed.retain(|selector| is_answer(selector));

    // A phone is not there to be asked.
    let is_impossible = ask.mode == Mode::Reference && context.is_phone();
    let mine = load_own_details(&context).await?;
    let how_connected = if view.by_code {
        "page-ask-by-code"
    } else {
        "page-ask-words"
    };
    context.question_screen(Tab::Companies, msg!("page-ask-title-plain", peer)).bad_request_if(sent.is_some()).show(html! {
        (back_link("/", "page-ask-later"))
        div.top.request {
            h1 { (msg!("page-company-asks", peer = peer_mention(peer), count = self::requested_groups(ask, &[]).len())) }
            p.lead {
                (msg!("page-ask-purpose", purpose = purpose(&locale(), &ask.purpose)))
                // A reason must not be able to end its own quotation.
                @let reason = ask.reason.as_text().replace(['“', '”', '«', '»', '"'], "'");
                @if !reason.is_empty() { " " (msg!("page-ask-reason", reason = &reason)) }
            }
            p.soft { (identity(&view)) " " (msg!(how_connected, day = locale().day(&view.since))) }
        }
        (crate::rules::flags(&detail.flags))
        (context.section(Section::Uncomputed(&uncomputed)).await?)
        (context.form(format!("/asks/{id}"), html! {
            fieldset.part {
                (legend("page-ask-marked"))
                div.asked {
                    @for (place, (thing, needed)) in things.iter().enumerate() {
                        (item(&detail, &mine, place, (thing, *needed), sent))
                    }
                }
                @let own = Vec::from_iter(ask.selectors.iter().map(|one| &one.selector).filter(|one| is_only_for(one)));
                @if !own.is_empty() { (muted_paragraph(msg!("page-ask-only-for", peer, things = list_own_details(&own)))) }
                @if detail.values.iter().any(|value| is_answer(&value.path)) {
                    (muted_paragraph("answers-leaving"))
                }
            }
            @if is_impossible { (untitled_note("reference-on-phone")) } @else { (until(ask, sent)) }
            (crate::recipients::asked(peer, &ask.recipients))
            (context.section(Section::BeforeLending(&view)).await?)
            @if let Some(under) = &detail.under { (terms::going_with(under, peer, &ask.recipients)) }
            (untitled_note(say_about("page-ask-may-remember", peer)))
            div.actions {
                button.counts disabled[is_impossible] { (say("page-ask-lend")) }
                (refusal(&context, &id, peer))
            }
        }))
    })
}

/// Renders the button that says no. It unfolds a place for her reason.
fn refusal(context: &PageContext, id: &str, peer: &str) -> Markup {
    html! {
        details #no {
            summary.button.second { (say("page-ask-no")) }
            div.opened {
                p { (say_about("page-no-learns", peer)) }
                (TextArea::new("why", with_hint("page-no-why", msg!("page-no-why-how", peer)), "").max_length(1000))
                button formnovalidate formaction=(context.form_action(format!("/asks/{id}/why"))) { (say("page-no-do")) }
            }
        }
    }
}

/// Renders a thing's checkbox, and fields for what it lacks. It starts ticked only if the thing is
/// required and not sensitive, and if the person has typed, or will type, all that it would lend.
fn item(
    detail: &AskDetailJson,
    mine: &[FieldJson],
    place: usize,
    (thing, needed): (&FieldGroup, bool),
    sent: Option<&FormData>,
) -> Markup {
    let ask = &detail.ask;
    let peer = &detail.ask.peer;
    let missing = Vec::from_iter(
        thing
            .selectors
            .iter()
            .filter(|selector| is_missing(detail, selector)),
    );
    let name = html! {
        (bdi(&thing.label)) " "
        @if needed { (bold("page-ask-needed")) } @else { span { (say("page-ask-choice")) } }
    };

    let unticked = html! {
        (say_about(if needed { "page-ask-stays-needed" } else { "page-ask-stays" }, peer))
        @if thing.is_sensitive() { " " (say("page-ask-delicate")) }
        @let benefit = ask.benefit.as_text();
        @if !needed && !benefit.is_empty() { " " (msg!("page-ask-benefit", peer, benefit)) }
    };
    let selectors = thing.selectors.join(" ");
    let has_value = !thing.value.is_empty() || !missing.is_empty();
    let is_guessed = missing
        .iter()
        .any(|field| !similar(detail, mine, field).is_empty());
    let starts_ticked = needed && has_value && !is_guessed && !thing.is_sensitive();
    let value = if thing.value.is_empty() && has_value {
        Markup::default()
    } else {
        marked_value(&thing.value)
    };

    html! {
        (Choice::checkbox("lend", &format!("thing{place}"), &selectors)
            .checked(sent.map_or(starts_ticked, |sent| sent.values("lend").contains(&selectors.as_str())))
            .lendable_item(name, value, unticked))
        @if !missing.is_empty() {
            div.missing {
                @for field in missing {
                    @let typed = sent.map_or_else(|| similar(detail, mine, field), |sent| sent.value(field));
                    (Field::for_path(field, bdi(&selector_label(&locale(), field)), typed))
                }
            }
        }
    }
}

/// Whether this is a single field without a value, which the person can type.
fn is_missing(detail: &AskDetailJson, selector: &str) -> bool {
    let has_value = detail
        .values
        .iter()
        .any(|value| value.selector.as_text() == selector || value.path == selector);
    split_path(selector).0 != "answer" && !is_column(selector) && !has_value
}

/// A value that may be meant by a missing field, since it is stored under a similar name.
fn similar<'v>(detail: &'v AskDetailJson, mine: &'v [FieldJson], field: &str) -> &'v str {
    let (kind, _, name) = split_path(field);
    let own_address = mine
        .iter()
        .find(|own| kind == "address" && split_path(&own.path).2 == name);
    let alike = detail.alike.iter().find(|like| like.selector == field);
    alike
        .map(|like| &like.value)
        .or(own_address.map(|own| &own.value))
        .map_or("", Text::as_text)
}

fn until(ask: &AskJson, sent: Option<&FormData>) -> Markup {
    let peer = &ask.peer;
    let asked = timestamp_of(&ask.until);
    let shorter = locale().day_ahead(SHORTER_DAYS).to_string();
    let shorter_at = locale().end_of_day(&shorter);
    let shorter_at = shorter_at.filter(|shorter| asked.is_none_or(|asked| *shorter < asked));
    let typed = |name| sent.map_or("", |sent| sent.value(name));
    let ends = Select::new("until", "page-ask-ends")
        .option(
            "",
            asked.map_or_else(
                || say("page-ask-ends-taken"),
                |asked| locale().date(asked).render(),
            ),
        )
        .options(shorter_at.map(|at| (&shorter, locale().date(at).render())))
        .option("day", "page-ask-until-other")
        .selected(typed("until"));

    html! {
        div.duration {
            (ends)
            (Field::date("day", "page-ask-until-which", typed("day")))
            @if ask.mode == Mode::Follow {
                (follow_choice(peer, sent.is_none_or(|sent| sent.has("follow"))))
            } @else {
                (muted_paragraph(if ask.mode == Mode::Once { "page-ask-once" } else { "page-ask-reference" }))
            }
        }
    }
}

/// The checkbox that keeps a loan up to date.
pub fn follow_choice(peer: &str, is_checked: bool) -> Markup {
    Choice::checkbox("follow", "follow", "yes")
        .checked(is_checked)
        .label_with_title("page-ask-follow", say_about("page-ask-follow-how", peer))
}

async fn lend(mut context: PageContext, id: String, sent: FormData) -> PageResult {
    let mut only = sent.split_values("lend");
    if only.is_empty() {
        return ask_again(context, id, &sent, say("page-ask-nothing-ticked")).await;
    }

    let detail = context.call(ShowAsk::new(&id)).await?;
    let is_blank = |selector: &str| is_missing(&detail, selector) && !sent.has(selector);
    if let Some(blank) = sent
        .values("lend")
        .into_iter()
        .find(|thing| thing.split(' ').all(is_blank))
    {
        let things = list_own_details(&Vec::from_iter(blank.split(' ')));
        return ask_again(context, id, &sent, say(msg!("page-ask-blank", things))).await;
    }

    // A part of an address may stay empty. What is typed for a thing that is not ticked is not
    // saved either.
    only.retain(|selector| !is_blank(selector));
    let asker = context.load_peer(&detail.ask.peer).await?.id;
    let typed = only.iter().filter(|selector| is_missing(&detail, selector));
    let typed = Vec::from_iter(
        typed.map(|selector| (filled_in_at(selector, &asker), sent.value(selector))),
    );
    if !typed.is_empty() {
        write_fields(&context, &typed, &format!("/asks/{id}")).await?;
    }

    // A day that could be taken for its month is shown as it was read, before it leaves.
    let dates = ambiguous_date_notes(&typed);
    if !dates.0.is_empty() {
        context.flash = Some(html! { (say("page-ask-check-date")) (dates) });
        return question(context, id, Some(&sent)).await;
    }

    let ask = detail.ask;
    let mut answer = AnswerAsk::new(&id).only(Vec::from_iter(only.into_iter().map(str::to_owned)));
    let day = sent.value(if sent.value("until") == "day" {
        "day"
    } else {
        "until"
    });
    if let Some(until) = locale().end_of_day(day) {
        answer = answer.until(until);
    } else if sent.value("until") == "day" {
        return ask_again(context, id, &sent, say("page-ask-no-day")).await;
    }
    if ask.mode == Mode::Follow && !sent.has("follow") {
        answer = answer.mode(Mode::Once);
    }
    let Err(error) = context
        .try_call(answer.terms(sent.non_empty("terms")))
        .await
    else {
        return lent(context.with_wording_for(&ask.peer).await, &id).await;
    };

    let why = bdi(&context.refusal_text(&error)?);
    if !sent.has("terms") && terms::holds_back(&context.call(ShowAsk::new(&id)).await?) {
        return Ok(context.redirect_with_message(
            format!("/asks/{id}"),
            say_about("terms-page-held", &ask.peer),
        ));
    }
    ask_again(context, id, &sent, why).await
}

async fn ask_again(
    mut context: PageContext,
    id: String,
    sent: &FormData,
    why: Markup,
) -> PageResult {
    context.flash = Some(failure_text(why));
    question(context, id, Some(sent)).await
}

/// Leads to the company's page, which shows what it has, and says what was just lent.
async fn lent(context: PageContext, id: &str) -> PageResult {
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
    let said = html! {
        (success_text(msg!("page-lent-done", peer, things, until = locale().until(until))))
        @if let Some(progress) = undelivered { " " (progress.change_message(peer)) }
    };
    Ok(context.redirect_with_message(company_path(peer), said))
}

async fn decline(context: PageContext, id: String, sent: FormData) -> PageResult {
    context
        .call(DeclineAsk::new(id).reason(sent.non_empty("why")))
        .await?;
    Ok(context.redirect_with_success("/", "page-no-done"))
}

/// The first asks, and a link to all of them.
pub fn needs(asks: &[AskJson]) -> Markup {
    html! { (news::render_list(&ask_items(asks)[..asks.len().min(NEEDS_SHOWN)])) (all_asks(asks)) }
}

pub fn all_asks(asks: &[AskJson]) -> Markup {
    html! {
        @if asks.len() > NEEDS_SHOWN {
            (link_line("/asks", msg!("page-asks-all", count = asks.len())))
        }
    }
}

pub fn ask_items(asks: &[AskJson]) -> Vec<NewsItem> {
    let item = |ask: &AskJson| {
        let path = format!("/asks/{}", ask.ask);
        let needed = requested_groups(ask, &[])
            .iter()
            .filter(|(_, needed)| *needed)
            .count();
        let why = msg!(
            "page-ask-why-short",
            needed,
            purpose = purpose(&locale(), &ask.purpose)
        );

        // The asker chose its dates, so none of them is a deadline.
        NewsItem::new(Rank::Asks, asks_title(ask), &path, why)
            .action(path, "page-ask-see")
            .cause(&ask.ask)
            .done_label("page-today-ignore")
    };
    news::interleave_by_sender(asks, |ask| &ask.peer)
        .into_iter()
        .take(ITEMS_MAX)
        .map(item)
        .collect()
}

/// Returns a title such as "Trois Ponts asks for 5 things about you".
fn asks_title(ask: &AskJson) -> Markup {
    say(msg!(
        "page-company-asks",
        peer = &ask.peer,
        count = requested_groups(ask, &[]).len()
    ))
}
