//! Screens that show exactly what a company asks for, and let the person lend some or all of it, or decline.

use allod_api::{AnswerAsk, AskDetailJson, AskJson, DeclineAsk, FieldJson, ShowAsk, ShowGrant, Text};
use allod_messages::things::{Thing, gather, parts, purpose, selectors_of, text_field};
use allod_protocol::step::command::{AskState, Mode};
use axum::Router;
use maud::{Markup, Render, html};

use crate::{
    framework::{
        Choice, Field, FormData, Handover, Item, Locale, Page, PageContext, PageResult, Rank, Section, Tab, back, bdi,
        company_path, get, get_post, go, lent_row, marked, mention_own, own_details, post, take_back_path, tally,
        texts, time,
    },
    terms,
};

/// How many items that need the person are shown at once. The rest are behind a link.
pub const NEEDS_SHOWN: usize = 3;

/// The shorter loan that is offered beside the one that was asked for.
const SHORTER_DAYS: i64 = 90;

pub fn routes() -> Router<Page> {
    Router::new()
        .route("/asks", get(all))
        .route("/asks/{id}", get_post(one, lend))
        .route("/asks/{id}/no", get_post(ask_why, say_no))
        .route("/asks/{id}/why", post(say_why))
        .route("/asks/{id}/lent", get(lent))
}

/// Returns the things asked for, with their values and whether they are required. Required and optional fields are
/// never grouped into one thing.
#[must_use]
pub fn things(locale: &Locale, ask: &AskJson, values: &[FieldJson]) -> Vec<(Thing, bool)> {
    let value = |selector: &str| {
        let mut found = values.iter().filter(|value| value.selector.as_text() == selector || value.path == selector);
        if !selector.contains("/*/") {
            return found.next().cloned();
        }
        let count = found.count();
        let id = if count < allod_protocol::model::limits::PREVIEW_MAX_VALUES {
            "page-column-values"
        } else {
            "page-column-many"
        };
        (count > 0).then(|| text_field(locale.text(msg!(id, count))))
    };
    let mut things = Vec::new();
    for needed in [true, false] {
        let asked = ask.selectors.iter().filter(|each| each.required == needed);
        let asked: Vec<&str> = asked.map(|each| each.selector.as_str()).collect();
        let values: Vec<_> = asked.iter().copied().map(value).collect();
        let gathered = gather(locale, asked.into_iter().zip(values.iter().map(Option::as_ref)).collect());
        things.extend(gathered.into_iter().map(|thing| (thing, needed)));
    }
    things
}

async fn all(context: PageContext) -> PageResult {
    let (asks, locale) = (context.overview().await?.asks.clone(), &context.locale);
    let content = html! {
        (back("/", locale.say("page-place-today")))
        div.top { h1 { (locale.say(msg!("page-asks-title", count = asks.len()))) } }
        (context.one_shard_note("page-shards-asks"))
        ul.ledger {
            @for ask in context.paged(&asks) {
                li {
                    div.row {
                        h2.name { a href={ "/asks/" (ask.ask) } { (asks_title(locale, ask)) } }
                        p.end.until {
                            (tally(things(locale, ask, &[]).len()))
                            (locale.moment(ask.at.0))
                        }
                    }
                }
            }
        }
        (context.pager(asks.len()))
    };
    Ok(context.screen(Tab::Companies, &locale.text(msg!("page-asks-title", count = asks.len())), &content))
}

async fn one(context: PageContext, id: String) -> PageResult {
    let detail = context.call(ShowAsk::new(&id)).await?;
    let (ask, peer) = (&detail.ask, &detail.ask.peer);
    let view = context.peer(peer).await?;
    let context = context.about(peer).await;
    let locale = &context.locale;
    if ask.state != AskState::Open {
        let content = html! {
            (back(&company_path(peer), bdi(peer)))
            div.top { h1 { (locale.say("page-ask-over")) } }
            div.actions { a.button href="/" { (locale.say("page-back-today")) } }
        };
        return Ok(context.question(Tab::Companies, &locale.text("page-ask-over"), &content));
    }
    context.hand_over(Handover::Ask(&detail)).await?;
    if let Some(terms_first) = terms::before_ask(&detail) {
        return Ok(terms_first);
    }
    let things = things(locale, ask, &detail.values);
    let missing = selectors_of(things.iter().map(|(thing, _)| thing).filter(|thing| thing.value.is_empty()));
    let is_answer = |selector: &str| parts(selector).0 == "answer";
    let (uncomputed, missing): (Vec<_>, Vec<_>) = missing.into_iter().partition(|selector| is_answer(selector));
    let mine = own_details(&context).await?;
    let connected = locale.day(&view.since);
    let content = html! {
        (back("/", locale.say("page-place-today")))
        div.top {
            h1 { (asks_title(locale, ask)) }
            p.lead {
                (locale.say(msg!("page-ask-purpose", purpose = purpose(locale, &ask.purpose))))
                @if let Some(reason) = ask.reason.as_deref().filter(|reason| !reason.is_empty()) {
                    br; (locale.say(msg!("page-ask-reason", reason)))
                }
            }
            p.soft {
                (crate::domain::identity(locale, &view)) " "
                @let how = if view.by_code { "page-ask-by-code" } else { "page-ask-words" };
                (locale.say(msg!(how, day = connected)))
            }
        }
        (crate::rules::flags(locale, &detail.flags))
        (write_down(&context, &id, missing, &detail, &mine))
        (context.section(Section::Uncomputed(&uncomputed)).await?)
        form.stack method="post" action=(context.to(&format!("/asks/{id}"))) {
            fieldset.part {
                legend { (locale.about("page-ask-exactly", peer)) }
                p { (locale.say("page-ask-untick")) }
                div.asked {
                    @for (place, (thing, needed)) in things.iter().enumerate() {
                        (item(locale, ask, peer, place, thing, *needed))
                    }
                }
                @if detail.values.iter().any(|value| is_answer(&value.path)) {
                    p.soft { (locale.say("answers-leaving")) }
                }
            }
            (until(locale, ask, peer))
            (terms::in_ask(locale, &detail))
            (locale.note("page-ask-cannot-undo", msg!("page-ask-may-remember", peer)))
            div.actions {
                button.counts { (locale.say("page-ask-lend")) }
                button.second formnovalidate formaction=(context.to(&format!("/asks/{id}/no"))) {
                    (locale.say("page-ask-no"))
                }
                (locale.link("/", "page-ask-later"))
            }
        }
    };
    Ok(context.question(Tab::Companies, &locale.text(msg!("page-ask-title-plain", peer)), &content))
}

/// Renders a thing's checkbox. It is ticked only if the thing is required, has a value and is not delicate.
fn item(locale: &Locale, ask: &AskJson, peer: &str, place: usize, thing: &Thing, needed: bool) -> Markup {
    let id = format!("thing{place}");
    html! {
        div.item {
            input type="checkbox" id=(id) name="lend" value=(thing.selectors.join(" "))
                checked[needed && !thing.is_delicate() && !thing.value.is_empty()];
            label for=(id) {
                span.what {
                    (bdi(&thing.label)) " "
                    @if needed {
                        b { (locale.say("page-ask-needed")) }
                    } @else {
                        span { (locale.say("page-ask-choice")) }
                    }
                }
                " "
                span.value {
                    @if thing.value.is_empty() {
                        span.soft { (locale.say("page-value-none")) }
                    } @else {
                        (marked(&thing.value))
                    }
                }
                " "
                span.stays {
                    @if needed {
                        (locale.about("page-ask-stays-needed", peer))
                    } @else {
                        (locale.say("page-ask-stays"))
                    }
                    @if thing.is_delicate() { " " (locale.say("page-ask-delicate")) }
                    @if let Some(benefit) = ask.benefit.as_deref().filter(|benefit| !needed && !benefit.is_empty()) {
                        " " (locale.say(msg!("page-ask-benefit", peer, benefit)))
                    }
                }
            }
        }
    }
}

/// Renders a form for requested fields that have no value yet. Saving it lends nothing. A similar value that is stored
/// under another name is filled in.
fn write_down(
    context: &PageContext,
    id: &str,
    mut fields: Vec<&str>,
    detail: &AskDetailJson,
    mine: &[FieldJson],
) -> Markup {
    let locale = &context.locale;
    fields.retain(|selector| !selector.contains("/*/"));
    if fields.is_empty() {
        return html! {};
    }
    let is_needed = |field: &&str| detail.ask.selectors.iter().any(|asked| asked.selector == *field && asked.required);
    let like = |field: &str| {
        let (kind, _, name) = parts(field);
        let own_address = || mine.iter().find(|own| kind == "address" && parts(&own.path).2 == name);
        let alike = detail.alike.iter().find(|like| like.selector == field);
        alike.map(|like| &like.value).or_else(|| Some(&own_address()?.value))
    };
    html! {
        details open[fields.iter().any(is_needed)] {
            summary { span { (locale.say(msg!("page-ask-missing", things = mention_own(locale, &fields)))) } }
            form.opened method="post" action=(context.to(&format!("/set/again?then=/asks/{id}"))) {
                @for field in fields {
                    @let value = like(field).map_or("", Text::as_text);
                    (Field::text(field, bdi(&allod_messages::things::selector_label(locale, field)), value))
                }
                (locale.submit("page-keep"))
            }
        }
    }
}

fn until(locale: &Locale, ask: &AskJson, peer: &str) -> Markup {
    let asked = time(&ask.until);
    let shorter = locale.day_ahead(SHORTER_DAYS).to_string();
    let shorter_at = locale.end_of_day(&shorter).and_then(|end| time(&end));
    html! {
        fieldset.part {
            legend { (locale.say("page-ask-until")) }
            div.choices {
                @let usual = Choice::new("radio", "until", "u1", "").checked(true);
                @if let Some(asked) = asked {
                    (usual.titled(locale.date(asked).render(), locale.about("page-ask-until-asked", peer)))
                } @else {
                    (usual.label(html! { b { (locale.say("page-ask-until-taken")) } }))
                }
                @if let Some(at) = shorter_at.filter(|shorter| asked.is_none_or(|asked| *shorter < asked)) {
                    (Choice::new("radio", "until", "u2", &shorter)
                        .titled(locale.date(at).render(), locale.say("page-ask-until-shorter")))
                }
                div.choice {
                    input type="radio" name="until" id="u3" value="day";
                    div.field {
                        label for="u3" { b { (locale.say("page-ask-until-other")) } }
                        input type="date" name="day" min=(locale.day_ahead(0).to_string())
                            aria-label=(locale.text("page-ask-until-which"));
                    }
                }
            }
            @if ask.mode == Mode::Follow {
                (Choice::new("checkbox", "follow", "follow", "yes")
                    .checked(true)
                    .titled(locale.say("page-ask-follow"), locale.about("page-ask-follow-how", peer)))
            } @else if ask.mode == Mode::Once {
                p.soft { (locale.say("page-ask-once")) }
            } @else {
                p.soft { (locale.say("page-ask-reference")) }
            }
        }
    }
}

async fn lend(context: PageContext, id: String, sent: FormData) -> PageResult {
    let only: Vec<&str> = sent.all("lend").into_iter().flat_map(|selectors| selectors.split(' ')).collect();
    if only.is_empty() {
        return Ok(context.tell(&format!("/asks/{id}"), context.locale.say("page-ask-nothing-ticked")));
    }
    let ask = context.call(ShowAsk::new(&id)).await?.ask;
    let mut answer = AnswerAsk::new(&id).only(Vec::from_iter(only.into_iter().map(str::to_owned)));
    // A day that was typed counts, also if its radio button was forgotten.
    let day = sent.some("day").unwrap_or(sent.one("until"));
    if let Some(until) = context.locale.end_of_day(day) {
        answer.until = Some(until);
    } else if sent.one("until") == "day" {
        return Ok(context.tell(&format!("/asks/{id}"), context.locale.say("page-ask-no-day")));
    }
    if ask.mode == Mode::Follow && sent.one("follow").is_empty() {
        answer.mode = Some("once".to_owned());
    }
    if let Err(trouble) = context.call(answer.terms(sent.some("terms"))).await {
        if !sent.one("terms").is_empty() || !terms::holds_back(&context.call(ShowAsk::new(&id)).await?) {
            return Err(trouble);
        }
        return Ok(context.tell(&format!("/asks/{id}"), context.locale.about("terms-page-held", &ask.peer)));
    }
    Ok(go(&format!("/asks/{id}/lent")))
}

async fn lent(context: PageContext, id: String) -> PageResult {
    let ask = context.call(ShowAsk::new(&id)).await?.ask;
    let Some(grant) = &ask.grant else { return Ok(go(&format!("/asks/{id}"))) };
    let grant = context.call(ShowGrant::new(grant)).await?.grant;
    let answers = match &ask.answers_grant {
        Some(answers) => Some(context.call(ShowGrant::new(answers)).await?.grant),
        None => None,
    };
    let selectors = Vec::from_iter([&grant].into_iter().chain(&answers).flat_map(|one| texts(&one.selectors)));
    let peer = &ask.peer;
    let values = context.preview(peer, &selectors).await?;
    let context = context.about(peer).await;
    let locale = &context.locale;
    let is_lent = |thing: &Thing| thing.selectors.iter().any(|selector| selectors.contains(&selector.as_str()));
    let (lent, stayed): (Vec<_>, Vec<_>) =
        things(locale, &ask, &values).into_iter().map(|(thing, _)| thing).partition(is_lent);
    let (stayed, count, has_it) = (selectors_of(&stayed), lent.len(), grant.last_delivery.is_some());
    let content = html! {
        div.top {
            h1 { (locale.say(msg!("page-lent-title", peer, until = locale.until(time(&grant.until))))) }
            p.lead aria-live="polite" {
                (locale.say(msg!(if has_it { "page-lent-has" } else { "page-lent-waits" }, peer, count)))
            }
        }
        dl.record { @for thing in &lent { (lent_row(&thing.label, &thing.value)) } }
        p {
            @if !stayed.is_empty() {
                (locale.say(msg!("page-lent-stayed", things = mention_own(locale, &stayed)))) " "
            }
            (locale.say("page-lent-see"))
        }
        div.actions {
            a.button href="/" { (locale.say("page-back-today")) }
            (locale.link(take_back_path(peer, &[]), "page-lent-take-back"))
        }
    };
    Ok(context.question(Tab::Companies, peer, &content))
}

async fn say_no(_context: PageContext, id: String) -> PageResult {
    Ok(go(&format!("/asks/{id}/no")))
}

/// Before declining, the person may give a reason.
async fn ask_why(context: PageContext, id: String) -> PageResult {
    let ask = context.call(ShowAsk::new(&id)).await?.ask;
    let (locale, peer) = (&context.locale, &ask.peer);
    let content = html! {
        (back(&format!("/asks/{id}"), locale.say("page-ask-back")))
        (locale.heading(msg!("page-no-title", peer), msg!("page-no-learns", peer)))
        form.part method="post" action=(context.to(&format!("/asks/{id}/why"))) {
            div.field {
                label for="why" {
                    (locale.say("page-no-why")) " " span.hint { (locale.about("page-no-why-how", peer)) }
                }
                textarea #why name="why" maxlength="1000" {}
            }
            div.actions {
                button { (locale.say("page-ask-no")) } a href={ "/asks/" (id) } { (locale.say("page-ask-later")) }
            }
        }
    };
    Ok(context.question(Tab::Companies, &locale.text("page-ask-no"), &content))
}

async fn say_why(context: PageContext, id: String, sent: FormData) -> PageResult {
    context.call(DeclineAsk::new(id).reason(sent.some("why"))).await?;
    Ok(context.done("/", context.locale.say("page-no-done")))
}

/// The first asks, and a link to all of them.
pub fn needs(locale: &Locale, asks: &[AskJson]) -> Markup {
    html! { ul.needs { @for item in ask_items(locale, asks) { (item) } } (all_asks(locale, asks)) }
}

pub fn all_asks(locale: &Locale, asks: &[AskJson]) -> Markup {
    html! {
        @if asks.len() > NEEDS_SHOWN {
            p { (locale.link("/asks", msg!("page-asks-all", count = asks.len()))) }
        }
    }
}

pub fn ask_items(locale: &Locale, asks: &[AskJson]) -> Vec<Item> {
    let item = |(place, ask): (usize, &AskJson)| {
        let path = format!("/asks/{}", ask.ask);
        let needed = things(locale, ask, &[]).iter().filter(|(_, needed)| *needed).count();
        let why = locale.say(msg!("page-ask-why-short", needed, purpose = purpose(locale, &ask.purpose)));
        let item = Item::new(Rank::Asks, asks_title(locale, ask), path.clone(), why);
        if place == 0 { item.actions(html! { a.button href=(path) { (locale.say("page-ask-see")) } }) } else { item }
    };
    asks.iter().take(NEEDS_SHOWN).enumerate().map(item).collect()
}

/// Returns a title such as "Trois Ponts asks for 5 things about you".
#[must_use]
pub fn asks_title(locale: &Locale, ask: &AskJson) -> Markup {
    let count = things(locale, ask, &[]).len();
    locale.say(msg!("page-company-asks", peer = &ask.peer, count))
}
