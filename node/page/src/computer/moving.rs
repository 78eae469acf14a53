//! The one screen for moving house, which is a form until the move is planned and then its
//! checklist.

use allod_api::{
    ADDRESS_PATH, AddCompany, AddressLines, CancelMove, ChoiceState, ContractJson, FURTHER_LINES,
    ListContracts, ListWishes, MAIN_LINES, MoveJson, MoveRole, MoveStage, MoveTaskJson,
    MoveTaskState as State, MoveTick, NoteCompany, PeerJson, PlanMove, ShowMove, SwitchStage, Text,
    TickMove, address_line, addressee_id,
};
use allod_client::ClientError;
use allod_formats::payee::key;
use allod_messages::{
    fields::{ME, field_label},
    letters::moving,
    rights::{correct_path, path},
};
use itertools::chain;
use maud::{Markup, html};

use crate::{
    framework::{
        Field, FormData, LINES_PER_PAGE, NewsContext, NewsItem, PageContext, PageError, PageResult,
        Rank, Routes, Tab, bdi, company_page_link, company_path, parse_choice, parts::*, redirect,
        revoke_path, timestamp_of, warning_span,
    },
    rights::new_request::request_path,
    screens::today::address_fields,
};

const PATH: &str = "/move";

pub fn routes() -> Routes {
    Routes::new().get_post("/move", show, act)
}

/// The item that stays on Today until the move is done.
pub async fn news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    if matches!(
        reader.call(ShowMove::new().brief(true)).await?.stage,
        MoveStage::Unplanned | MoveStage::Done
    ) {
        return Ok(Vec::new());
    }

    let view = reader.call(ShowMove::new()).await?;
    if !view.stage.is_pending() && view.open_tasks().next().is_none() {
        return Ok(Vec::new());
    }

    let title = moving::title(&view, lang());
    let status = moving::status(&view);
    let only_waits = view.stage == MoveStage::Waiting && view.open_tasks().next().is_none();
    let mut item = NewsItem::new(
        if only_waits { Rank::Ends } else { Rank::Waits },
        title.clone(),
        PATH,
        status.clone(),
    )
    .action(
        PATH,
        if view.stage.is_on_hold() {
            "moving-review"
        } else {
            "moving-open"
        },
    )
    .cause(format!("{:?}", view.stage))
    .without_done_button();

    // What is left after moving day has no deadline, and must not stand above a bill that has one.
    if let Some(day) = view
        .day
        .filter(|day| !view.stage.has_moved() || *day == view.today)
    {
        item = item.deadline(day.0);
        if view.stage != MoveStage::Waiting && !view.stage.has_moved() {
            item = item.trailing_text(msg!("moving-planned-for", date = locale().date_text(day.0)));
        }
    }

    let is_news = view.stage.is_on_hold() || view.stage.has_moved();
    Ok(vec![if is_news {
        item.notification(title, status)
    } else {
        item
    }])
}

/// What stands below the person's own details, where the address can also be edited by hand.
pub async fn below_details(context: &PageContext) -> Result<Markup, PageError> {
    let view = context.call(ShowMove::new().brief(true)).await?;
    if !view.stage.is_pending() {
        return Ok(link_line(PATH, "page-move-link"));
    }
    let line = if view.stage.is_on_hold() {
        say(moving::status(&view))
    } else {
        say("moving-by-hand")
    };
    Ok(note(link_to(PATH, moving::title(&view, lang())), line))
}

async fn show(context: PageContext) -> PageResult {
    screen(&context, &FormData::default()).await
}

async fn act(mut context: PageContext, sent: FormData) -> PageResult {
    match change(&context, &sent).await {
        Ok(view) if view.stage == MoveStage::Cancelled && view.items.is_empty() => {
            Ok(context.redirect_with_success("/", moving::title(&view, lang())))
        }
        Ok(view) if sent.has("who") && view.open_tasks().next().is_some() => {
            Ok(redirect("/move#todo"))
        }
        Ok(_) => Ok(redirect(PATH)),
        Err(error) => {
            context.flash = Some(warning_span(context.refusal_text(&error)?));
            screen(&context, &sent).await
        }
    }
}

async fn change(context: &PageContext, sent: &FormData) -> Result<MoveJson, ClientError> {
    if let Some(who) = sent.non_empty("who") {
        let tick: Option<MoveTick> = sent.non_empty("tick").map(parse_choice).transpose()?;
        return context.try_call(TickMove::new(who).tick(tick)).await;
    }
    match sent.value("do") {
        "cancel" => context.try_call(CancelMove::new()).await,
        "confirm" => context.try_call(PlanMove::new()).await,
        "add" => {
            let id = context
                .try_call(AddCompany::new(sent.value("company")))
                .await?
                .who
                .id;
            context
                .try_call(NoteCompany::new(&id, [ADDRESS_PATH]))
                .await?;
            context.try_call(TickMove::new(id)).await
        }
        _ => {
            let lines = chain(MAIN_LINES, FURTHER_LINES)
                .map(|name| (name.to_owned(), sent.value(name).to_owned()));
            let plan = PlanMove::new()
                .address(AddressLines::from_iter(lines))
                .on(sent.value("on"));
            context.try_call(plan.lang(lang().as_str())).await
        }
    }
}

/// `sent` is a form that was refused.
async fn screen(context: &PageContext, sent: &FormData) -> PageResult {
    let view = context.call(ShowMove::new().lang(lang().as_str())).await?;
    let stage = view.stage;
    let followers = followers(context, &view).await?;
    let contracts = context.list_optional(ListContracts::new()).await?;
    let current = address_line(&view.current);
    let new_suppliers = new_suppliers(context, &view).await?;
    context.screen(Tab::Today, "moving-title").show(html! {
        div.top {
            h1 { (moving::title(&view, lang())) }
            @if stage != MoveStage::Unplanned { (lead_line(moving::status(&view))) }
        }
        @if !current.is_empty() || stage.is_pending() {
            dl.record {
                @if !current.is_empty() {
                    (definition_row("moving-current", html! { span.yours { (current) } }))
                }
                @if stage.is_pending() {
                    (definition_row("moving-new", html! { span.yours { (address_line(&view.pending)) } }))
                }
            }
        }
        @if stage == MoveStage::Unplanned {
            (context.form(PATH, html! {
                section.part { (subheading("moving-new")) (fields(&view, sent)) }
                (followers)
                (submit_or("moving-plan", "/", "page-not-now"))
            }))
        } @else if stage.is_on_hold() {
            (followers)
            (context.part_form(PATH, html! {
                (paragraph(moving::effect(&view, lang())))
                (hidden_field("do", "confirm"))
                (submit("moving-confirm"))
            }))
            (changes(context, &view, sent))
        } @else if stage == MoveStage::Waiting {
            (paragraph(moving::effect(&view, lang())))
            (changes(context, &view, sent))
            (followers)
            (new_suppliers)
            (checklist(context, &view, &contracts, sent))
        } @else {
            (followers)
            (new_suppliers)
            (checklist(context, &view, &contracts, sent))
            (changes(context, &view, sent))
        }
    })
}

/// Whether the form with the address came back.
fn is_back(sent: &FormData) -> bool {
    chain(MAIN_LINES, ["on"]).any(|name| sent.has(name))
}

/// The fields for the new address and the day. A further line is asked for if either address has
/// it.
fn fields(view: &MoveJson, sent: &FormData) -> Markup {
    let mut planned = view.pending.clone();
    if view.stage.is_pending()
        && let Some(day) = view.day
    {
        planned.insert("on".to_owned(), day.into());
    }

    if let Some(country) = view.current.get("country") {
        planned
            .entry("country".to_owned())
            .or_insert_with(|| country.clone());
    }

    let value = |name: &str| {
        if is_back(sent) {
            sent.value(name)
        } else {
            planned.get(name).map_or("", String::as_str)
        }
    };
    html! {
        (address_fields(MAIN_LINES.map(value)))
        @for name in FURTHER_LINES {
            @if view.current.contains_key(name) || planned.contains_key(name) {
                (Field::text(name, html! { (field_label(&locale(), "contact", name)) }, value(name)))
            }
        }
        (Field::date("on", with_hint("letter-move-day", "moving-day-hint"), value("on"))
            .render_invalid_if(is_back(sent) && !sent.has("on")))
    }
}

/// The folded forms that change and cancel a pending move, or plan the next one.
fn changes(context: &PageContext, view: &MoveJson, sent: &FormData) -> Markup {
    let is_pending = view.stage.is_pending();
    let told = view.in_state(&[State::Sent, State::Told, State::Outdated]);
    let consequences = html! {
        @if is_pending && !told.is_empty() {
            p.note { (msg!("moving-announced", names = join_short_names(told.iter().map(|task| &task.company)))) }
        }
        @if !view.in_state(&[State::Draft]).is_empty() { (paragraph("moving-discards")) }
    };
    html! {
        div.part {
            details open[is_back(sent)] {
                (summary_line(if is_pending { "moving-change" } else { "moving-again" }))
                (context.unfolded_form(PATH, html! {
                    (fields(view, sent))
                    (consequences)
                    (submit(if is_pending { "moving-save" } else { "moving-plan" }))
                }))
            }
            @if is_pending {
                (context.folded_form("moving-cancel", PATH, "moving-cancel", html! {
                    (hidden_field("do", "cancel"))
                    (paragraph("moving-cancel-how"))
                    (consequences)
                }))
            }
        }
    }
}

/// Lists those whose loan follows the address, and after the move whether each has received it.
async fn followers(context: &PageContext, view: &MoveJson) -> Result<Markup, PageError> {
    let all = Vec::from_iter(
        view.items
            .iter()
            .filter(|task| task.follows)
            .map(|task| task.peer.as_text()),
    );
    if all.is_empty() || view.stage == MoveStage::Cancelled {
        return Ok(html! {});
    }

    let names = context.current_page(&all);
    let has_moved = view.stage.has_moved();
    let peers = if has_moved {
        crate::peers::views(context, names).await?
    } else {
        Vec::new()
    };
    let has_it = |peer: &PeerJson| peer.due == 0 && peer.queued == 0;

    // No event reports that a company has received a value.
    let is_on_its_way = peers
        .iter()
        .any(|peer| !has_it(peer) && peer.is_within_reach());
    let take_back = if let [peer] = all[..] {
        revoke_path(peer, &view.paths)
    } else {
        "/companies".to_owned()
    };
    Ok(html! {
        section.part {
            (subheading(if has_moved { "moving-followed" } else { "moving-followers" }))
            ul.ledger.short aria-live="polite" data-wait[is_on_its_way] {
                @if !has_moved { @for name in names { li { div.row { (company_page_link(name)) } } } }
                @for peer in &peers {
                    li {
                        @let state = if has_it(peer) { success_text("page-moved-has") } else { say("page-moved-waits") };
                        (dated_row(company_page_link(&peer.peer), state))
                        @if !has_it(peer) && !peer.is_within_reach() {
                            @let since = timestamp_of(&peer.last_seen).map(|at| locale().since(at)).unwrap_or_default();
                            p { (msg!("page-moved-away", since)) }
                        }
                    }
                }
            }
            (context.pager(all.len()))
            @if !has_moved { p { (say("page-move-not-know")) " " (link_to(take_back, "page-move-take-back")) } }
        }
    })
}

/// Offers to add the companies that the person has switched to, which no payment may show yet.
async fn new_suppliers(context: &PageContext, view: &MoveJson) -> Result<Markup, PageError> {
    if !matches!(view.stage, MoveStage::Waiting | MoveStage::Moved) {
        return Ok(html! {});
    }

    let mut wishes = context.list_first_page(ListWishes::new()).await?;
    wishes.retain(|wish| {
        let is_confirmed = |stage| matches!(stage, SwitchStage::Confirmed | SwitchStage::Done);
        wish.switch.as_ref().is_some_and(|one| {
            one.replaces.is_some() && one.stage.known().is_some_and(is_confirmed)
        })
    });

    // A seller that runs Allod is connected, and is on the list if it has the address.
    let typed = wishes
        .iter()
        .filter_map(|wish| wish.chosen())
        .filter(|choice| choice.state == ChoiceState::Noted);
    let is_listed = |name: &str| {
        view.items
            .iter()
            .any(|task| key(&task.company) == key(name))
    };

    Ok(html! {
        @for choice in typed.filter(|choice| !is_listed(&choice.from)) {
            (context.part_form(PATH, html! {
                (hidden_field("do", "add"))
                (hidden_field("company", &choice.from))
                (paragraph(say_about("moving-new-supplier", &choice.from)))
                (secondary_submit("moving-add-do"))
            }))
        }
    })
}

fn checklist(
    context: &PageContext,
    view: &MoveJson,
    contracts: &[ContractJson],
    sent: &FormData,
) -> Markup {
    let is_cancelled = view.stage == MoveStage::Cancelled;
    // Further lines move up as these are dealt with.
    let open = Vec::from_iter(view.open_tasks().take(LINES_PER_PAGE));
    let optional = view.in_state(&[State::Optional]);
    let done = view.in_state(&[State::Sent, State::Told, State::Skipped]);
    let rows = |tasks: &[&MoveTaskJson]| {
        ledger(tasks, |task| {
            row(
                context,
                view,
                task,
                !is_cancelled && has_left(task, contracts),
            )
        })
    };

    html! {
        div.stack #todo {
            @for group in open.chunk_by(|one, next| one.role == next.role) {
                @let [title, needs] = moving::role_texts(group[0].role, lang());
                section.part { h2 { (title) } @if !is_cancelled { p.soft { (needs) } } (rows(group)) }
            }
            @if !is_cancelled {
                div.part {
                    @if open.iter().any(|task| task.who.is_some() && task.role != MoveRole::Other) {
                        (footnote("moving-guessed"))
                    }
                    details open[sent.value("do") == "add"] {
                        (summary_line("moving-add"))
                        (context.unfolded_form(PATH, html! {
                            (hidden_field("do", "add"))
                            (Field::text("company", "moving-add-name", sent.value("company")))
                            (secondary_submit("moving-add-do"))
                        }))
                    }
                    @if !optional.is_empty() {
                        (collapsible(msg!("moving-optional", count = optional.len()), html! {
                            (rows(&optional[..optional.len().min(LINES_PER_PAGE)]))
                            @if optional.len() > LINES_PER_PAGE { (link_line("/companies?has=address", "moving-optional-all")) }
                        }))
                    }
                    @if !done.is_empty() { (collapsible(msg!("moving-done", count = done.len()), rows(&done))) }
                }
            }
        }
    }
}

/// Whether a switch has ended the last contract with this company.
fn has_left(task: &MoveTaskJson, contracts: &[ContractJson]) -> bool {
    let is_its = |contract: &ContractJson| addressee_id("", &contract.group) == task.id;
    contracts.iter().any(|one| one.switched && is_its(one))
        && !contracts.iter().any(|one| one.is_running() && is_its(one))
}

fn row(context: &PageContext, view: &MoveJson, task: &MoveTaskJson, is_former: bool) -> Markup {
    // A peer may have taken the name of another company.
    let is_namesake = task.id.starts_with("c-") && task.who.as_ref() == Some(&task.id);
    let name = &if is_namesake {
        say_text(msg!("page-register-peer", name = &task.company))
    } else {
        task.company.clone()
    };
    let tick = |value: &str, text: &'static str| {
        html! { button.plain name="tick" value=(value) { (with_screen_reader_text(text, name)) } }
    };

    html! {
        div.row {
            b {
                @if let Some(peer) = &task.peer { (name_link(company_path(peer), name)) }
                @else if task.who.is_some() { (name_link(company_path(&task.id), name)) }
                @else { (bdi(name)) }
            }
        }
        @if is_former && task.state.is_open() { (paragraph("moving-switched")) }
        @if task.state != State::Untold { (paragraph(moving::task_state_id(task, view.stage))) }
        @else if let Some(needs) = &task.needs { p { (needs) } }
        @if task.role == MoveRole::Landlord && task.who.is_some() && view.stage != MoveStage::Cancelled {
            (link_line(request_path(&task.id, "cancel"), with_screen_reader_text("moving-give-notice", name)))
        }
        (context.actions_form(PATH, html! {
            (hidden_field("who", &task.id))
            @if let Some((link, text)) = action(view, task) { (secondary_button_to(link, with_screen_reader_text(text, name))) }
            @match task.state {
                State::Sent => {}
                State::Told | State::Skipped => (tick("", "moving-undo")),
                _ => { (tick("told", "moving-told")) (tick("skipped", "moving-skip")) }
            }
        }))
    }
}

/// The link to the next step that Allod can help with, and its text.
fn action(view: &MoveJson, task: &MoveTaskJson) -> Option<(String, &'static str)> {
    let request = |text: &'static str| task.request.as_deref().map(|id| (path(id), text));
    let is_notice = task.role != MoveRole::Other;
    match (task.state, task.peer.as_deref()) {
        (State::Told | State::Skipped, _) => None,
        (State::Draft, _) => request("moving-send-letter"),
        (state, _) if state == State::Sent || view.stage == MoveStage::Cancelled => {
            request("moving-see")
        }
        (State::Paused, Some(peer)) => Some((company_path(peer), "moving-resume")),
        _ if task.who.is_none() => None,
        (_, Some(peer)) if view.stage.has_moved() => Some((correct_path(peer, ME), "moving-send")),
        (State::Fixed, _) if !is_notice => None,
        (state, _) => {
            let form = request_path(&task.id, "rectify").with_param("path", ADDRESS_PATH);
            let form = form
                .with_param("on", &String::from(view.day?))
                .with_optional_param("notice", is_notice.then_some("yes"));
            Some((
                form.as_str().to_owned(),
                if state == State::Unaddressed {
                    "moving-address"
                } else {
                    "moving-write"
                },
            ))
        }
    }
}
