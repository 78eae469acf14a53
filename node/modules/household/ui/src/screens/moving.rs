//! The one screen for moving house, which is a form until the move is planned and then its
//! checklist.

use allod_api::{
    ADDRESS_PATH, AddCompany, CancelMove, ID_PREFIX, MoveJson, MoveRole, MoveStage, MoveTaskJson,
    MoveTaskState as State, MoveTick, NoteCompany, PeerJson, PlanMove, ShowMove, SuggestionsJson,
    Text, TickMove,
};
use allod_client::ClientError;
use allod_household_wording::letters::moving;
use allod_messages::{
    fields::ME,
    rights::{correct_path, path},
};
use allod_page::{
    computer::links::source_link,
    framework::{
        Field, FormData, LINES_PER_PAGE, NewsContext, NewsItem, PageContext, PageError, PageResult,
        Rank, Routes, Tab, address::AddressForm, bdi, company_page_link, company_path, help::Topic,
        parse_choice, parts::*, redirect, revoke_path, timestamp_of, warning_span,
    },
    rights::new_request::request_path,
};
use allod_text::address::Address;
use itertools::Itertools;
use maud::{Html, ToHtml, html};

use super::bills::join_with_dots;

const PATH: &str = "/move";

pub fn routes() -> Routes {
    Routes::new().get_post("/move", show, submit_form)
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
    let open_count = view.open_tasks().count();
    let only_waits = view.stage == MoveStage::Waiting && open_count == 0;
    let rank = if only_waits { Rank::Ends } else { Rank::Waits };
    let line = if view.stage == MoveStage::Cancelled {
        &status
    } else {
        &title
    };

    let mut item = NewsItem::new(rank, "moving-title", PATH, line.clone())
        .icon(Icon::Truck)
        .cause(format!("{:?}", view.stage))
        .without_done_button();
    if open_count > 0 && !view.stage.is_on_hold() {
        item = item.tag(Tone::Plain, msg!("moving-to-tell", count = open_count));
    }

    // What is left after moving day has no deadline, and must not stand above a bill that has one.
    if let Some(day) = view.day
        && (!view.stage.has_moved() || day == view.today)
    {
        item = item.deadline(day.0);
    }
    if view.stage.is_on_hold() || view.stage.has_moved() {
        item = item.notification(title, status);
    }
    Ok(vec![item])
}

/// What stands below the person's own details, where the address can also be edited by hand.
pub async fn below_details(context: &PageContext) -> Result<Html, PageError> {
    let view = context.call(ShowMove::new().brief(true)).await?;
    let mut row = Row::new("moving-title").badge(icon_badge(Tone::Plain, Icon::Truck));
    if view.stage.is_pending() {
        row = row.line(moving::title(&view, lang()));
    }
    if view.stage == MoveStage::Waiting {
        row = row.line("moving-by-hand");
    }

    let action = row_link(PATH, "page-open", say("moving-title"));
    Ok(card(rows([row.action(action)])))
}

async fn show(context: PageContext) -> PageResult {
    show_move(&context, &FormData::default()).await
}

async fn submit_form(mut context: PageContext, sent: FormData) -> PageResult {
    let mut address = Address::default();
    if has_address(&sent) {
        match AddressForm::from_form(&sent).read() {
            Ok(typed) => address = typed,
            Err(mistake) => {
                context.flash = Some(mistake);
                return show_move(&context, &sent).await;
            }
        }
    }

    match apply_form(&context, &sent, &address).await {
        Ok(view) if view.stage == MoveStage::Cancelled && view.items.is_empty() => {
            Ok(context.redirect_with_success("/", moving::title(&view, lang())))
        }
        Ok(view) if sent.has("who") && view.open_tasks().next().is_some() => {
            Ok(redirect("/move#todo"))
        }
        Ok(_) => Ok(redirect(PATH)),
        Err(error) => {
            context.flash = Some(warning_span(context.refusal_text(&error)?));
            show_move(&context, &sent).await
        }
    }
}

async fn apply_form(
    context: &PageContext,
    sent: &FormData,
    address: &Address,
) -> Result<MoveJson, ClientError> {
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
            let plan = PlanMove::new()
                .address(address.to_map())
                .on(sent.value("on"));
            context.try_call(plan.lang(lang().as_str())).await
        }
    }
}

/// Shows the form or the checklist. `sent` is a form that was refused.
async fn show_move(context: &PageContext, sent: &FormData) -> PageResult {
    let view = context.call(ShowMove::new().lang(lang().as_str())).await?;
    let followers = load_followers_card(context, &view).await?;
    let stage = view.stage;

    if stage == MoveStage::Unplanned {
        let no = secondary_button_to("/", "page-not-now");
        return context.sheet("moving-title").show(html! {
            (PageHeader::new("moving-title").badge(icon_badge(Tone::Plain, Icon::Truck)))
            (card(render_addresses(&view)))
            (context.form(PATH, html! {
                (render_fields(&view, sent))
                (followers)
                (decision("moving-day-hint", no, main_button("page-save")))
            }))
        });
    }

    let addresses = Card::untitled()
        .part(render_addresses(&view))
        .part(render_change_folds(context, &view, sent))
        .footer(help_link(Topic::Letters));
    let content = if stage.is_on_hold() {
        let confirmation = context.part_form(
            PATH,
            html! {
                (hidden_field("do", "confirm"))
                (paragraph(moving::effect(&view, lang())))
                (submit("moving-confirm"))
            },
        );
        html! {
            (Notice::new(Icon::Clock, moving::status(&view)))
            (even_sides(addresses.to_html(), html! { (followers) (card(confirmation)) }))
        }
    } else {
        let checklist = render_checklist(context, &view, sent);
        sides(checklist, html! { (addresses) (followers) })
    };

    context.screen(Tab::Today, "moving-title").show(html! {
        (heading("moving-title", moving::title(&view, lang())))
        (content)
    })
}

fn render_addresses(view: &MoveJson) -> Html {
    let current = Address::from_fields(&view.current);
    let pending = Address::from_fields(&view.pending);
    facts(html! {
        @if !current.is_empty() { (fact("moving-current", bdi(&current.one_line(lang())))) }
        @if view.stage.is_pending() { (fact("moving-new", bdi(&pending.one_line(lang())))) }
    })
}

/// Whether this is the form with the address and the day.
fn has_address(sent: &FormData) -> bool {
    !sent.values("street").is_empty()
}

/// The fields for the new address and the day. `sent` is a form that was refused.
fn render_fields(view: &MoveJson, sent: &FormData) -> Html {
    let (form, day) = if has_address(sent) {
        let form = AddressForm::from_form(sent).with_mistake();
        (form, sent.value("on").to_owned())
    } else if view.stage.is_pending() {
        let form = AddressForm::new(&Address::from_fields(&view.pending));
        (form, view.day.map(String::from).unwrap_or_default())
    } else {
        let form = AddressForm::near(&Address::from_fields(&view.current));
        (form, String::new())
    };

    let lacks_day = has_address(sent) && day.is_empty() && form.read().is_ok();
    html! {
        fieldset.part {
            (legend("moving-new"))
            (form)
            (Field::date("on", "letter-move-day", &day).render_invalid_if(lacks_day))
        }
    }
}

/// Renders the folded forms that change and cancel a pending move, or plan the next one.
fn render_change_folds(context: &PageContext, view: &MoveJson, sent: &FormData) -> Html {
    let is_pending = view.stage.is_pending();
    let told = view.in_state(&[State::Sent, State::Told, State::Outdated]);
    let consequences = html! {
        @if is_pending && !told.is_empty() {
            p.small { (msg!("moving-announced", names = join_short_names(told.iter().map(|task| &task.company)))) }
        }
        @if !view.in_state(&[State::Draft]).is_empty() { p.small { (say("moving-discards")) } }
    };

    html! {
        details.fold open[has_address(sent)] {
            summary { (say(if is_pending { "moving-change" } else { "moving-again" })) }
            (context.part_form(PATH, html! {
                (render_fields(view, sent))
                p.small { (say("moving-day-hint")) }
                (consequences)
                (secondary_submit("page-save"))
            }))
        }
        @if is_pending {
            (context.folded_form("moving-cancel", PATH, "moving-cancel", html! {
                (hidden_field("do", "cancel"))
                (consequences)
            }))
        }
    }
}

/// A card with those whose loan follows the address, and after the move whether each has it.
async fn load_followers_card(context: &PageContext, view: &MoveJson) -> Result<Card, PageError> {
    let all = Vec::from_iter(
        view.items
            .iter()
            .filter(|task| task.follows)
            .map(|task| task.peer.as_text()),
    );
    if all.is_empty() || view.stage == MoveStage::Cancelled {
        return Ok(Card::untitled());
    }

    let names = context.current_page(&all);
    let pager = context.pager(all.len());
    if !view.stage.has_moved() {
        let take_back = match all[..] {
            [peer] => revoke_path(peer, &view.paths),
            _ => "/companies".to_owned(),
        };
        return Ok(Card::new("moving-followers")
            .part(rows(
                names.iter().map(|name| Row::new(company_page_link(name))),
            ))
            .padded(pager)
            .footer(link_to(take_back, "page-move-take-back")));
    }

    // No event reports that a company has received a value.
    let peers = allod_page::peers::views(context, names).await?;
    let is_on_its_way = peers
        .iter()
        .any(|peer| !has_received(peer) && peer.is_within_reach());
    let list = html! { div aria-live="polite" data-wait[is_on_its_way] { (rows(peers.iter().map(follower_row))) } };
    Ok(Card::new("moving-followed").part(list).padded(pager))
}

const fn has_received(peer: &PeerJson) -> bool {
    peer.due == 0 && peer.queued == 0
}

fn follower_row(peer: &PeerJson) -> Row {
    let row = Row::new(company_page_link(&peer.peer));
    if has_received(peer) {
        return row.tag(Tone::Good, "page-moved-has");
    }

    let row = row.tag(Tone::Ask, "label-waiting");
    if peer.is_within_reach() {
        return row;
    }
    let since = timestamp_of(&peer.last_seen).map(|at| locale().since(at));
    row.line(msg!("page-moved-away", since = since.unwrap_or_default()))
}

fn render_checklist(context: &PageContext, view: &MoveJson, sent: &FormData) -> Html {
    // Further lines move up as these are dealt with.
    let table = |tasks: &[&MoveTaskJson]| {
        let shown = tasks.iter().take(LINES_PER_PAGE);
        Table::new("moving-checklist", "moving-column-name")
            .state_column("page-status")
            .lines(shown.map(|task| task_line(context, view, task)))
    };
    let open = Vec::from_iter(view.open_tasks());
    let mut section = Card::with_count("moving-checklist", open.len())
        .id("todo")
        .part(table(&open));
    if open.is_empty() {
        section = section.part(empty_state(
            Icon::Check,
            moving::status(view),
            Html::default(),
        ));
    }
    if view.stage == MoveStage::Cancelled {
        return section.to_html();
    }

    section = section
        .part(render_needs_fold(&open))
        .part(render_add_fold(context, sent));

    let done = view.in_state(&[State::Sent, State::Told, State::Skipped]);
    if !done.is_empty() {
        let lines = done.iter().map(|task| task_line(context, view, task));
        let content = table(&[]).lines(lines);
        section = section.part(fold(msg!("moving-done", count = done.len()), content));
    }
    section.to_html()
}

/// Renders what these need to be told: each public body by itself, and companies by their group.
fn render_needs_fold(tasks: &[&MoveTaskJson]) -> Html {
    let texts = tasks.iter().map(|task| match &task.needs {
        Some(needs) => [task.company.clone(), needs.clone()],
        None => moving::role_texts(task.role, lang()),
    });
    let groups = texts
        .unique()
        .map(|[name, needs]| Row::new(bdi(&name)).line(needs.to_html()));
    html! { @if !tasks.is_empty() { (fold("moving-needs", rows(groups))) } }
}

fn render_add_fold(context: &PageContext, sent: &FormData) -> Html {
    let fields = html! {
        (hidden_field("do", "add"))
        (Field::text("company", "letter-company", sent.value("company")))
        (link_line("/companies?has=address", "moving-others"))
        (secondary_submit("page-add"))
    };
    let is_open = sent.value("do") == "add";
    form_fold(
        "page-register-add-do",
        is_open,
        context.part_form(PATH, fields),
    )
}

fn task_line(context: &PageContext, view: &MoveJson, task: &MoveTaskJson) -> TableLine {
    // A peer may have taken the name of another company.
    let is_namesake = task.id.starts_with("c-") && task.who.as_ref() == Some(&task.id);
    let name = if is_namesake {
        say_text(msg!("page-register-peer", name = &task.company))
    } else {
        task.company.clone()
    };
    let title = match (&task.peer, &task.who) {
        (Some(peer), _) => name_link(company_path(peer), &name),
        (None, Some(_)) => name_link(company_path(&task.id), &name),
        (None, None) => bdi(&name),
    };

    let line = TableLine::new(title)
        .line(describe_task(view, task))
        .line(
            task.suggested
                .as_ref()
                .map(describe_suggestions)
                .unwrap_or_default(),
        )
        .cell(render_state(task.state));
    add_actions(line, context, view, task, &name)
}

/// The line below a task's name: what is special about it, or else its group if that is sure.
fn describe_task(view: &MoveJson, task: &MoveTaskJson) -> Html {
    if view.stage != MoveStage::Cancelled && task.state.is_open() && task.switched {
        return say("moving-switched");
    }

    match task.state {
        State::Paused | State::Fixed if task.role == MoveRole::Energy => {
            html! { (say(moving::task_state_id(task, view.stage))) " " (say("moving-supply")) }
        }
        State::Outdated | State::Paused | State::Fixed => {
            say(moving::task_state_id(task, view.stage))
        }
        _ if task.role == MoveRole::Landlord => say("moving-landlord"),
        State::Untold | State::Unaddressed if task.role == MoveRole::Energy => {
            say(moving::supply_advice_id(task))
        }
        _ if task.role == MoveRole::Other || task.role_guessed || task.who.is_none() => {
            Html::default()
        }
        _ => {
            let [group, _] = moving::role_texts(task.role, lang());
            group.to_html()
        }
    }
}

/// What a letter would take from the company's bills. A bill that gives both values is
/// linked once.
fn describe_suggestions(suggested: &SuggestionsJson) -> Html {
    let number = suggested.number.as_ref();
    let recipient = suggested.recipient();
    let is_one_bill = number.map(|it| &it.document) == recipient.map(|it| &it.document);

    let mut parts = Vec::new();
    if let Some(number) = number {
        parts.push(say(msg!("moving-number", number = &number.value)));
        if !is_one_bill {
            parts.push(source_link(number));
        }
    }
    if let Some(recipient) = recipient {
        parts.push(bdi(&recipient.value.replace('\n', ", ")));
        parts.push(source_link(recipient));
    }
    join_with_dots(parts)
}

fn render_state(state: State) -> Html {
    match state {
        State::Sent | State::Told | State::Follows => tag(Tone::Good, "moving-state-told"),
        State::Skipped => tag(Tone::Plain, "moving-skip"),
        State::Draft => tag(Tone::Ask, "moving-state-draft"),
        State::Outdated => tag(Tone::Ask, "moving-state-outdated"),
        State::Untold | State::Unaddressed | State::Paused | State::Fixed => {
            tag(Tone::Plain, "moving-state-untold")
        }
    }
}

/// Adds a task's one action, and the menu with the others.
fn add_actions(
    line: TableLine,
    context: &PageContext,
    view: &MoveJson,
    task: &MoveTaskJson,
    name: &str,
) -> TableLine {
    let tick_form = |tick: &str, button: Html| {
        context.post_form(
            PATH,
            html! { (hidden_field("who", &task.id)) (hidden_field("tick", tick)) (button) },
        )
    };
    let can_tick = !matches!(task.state, State::Sent | State::Told | State::Skipped);

    let mut menu = Menu::new(bdi(name));
    let action = match next_step(view, task) {
        Some((link, text)) => {
            if can_tick {
                menu = menu.item(tick_form("told", main_button("moving-told")));
            }
            row_link(link, text, bdi(name))
        }
        None if can_tick => tick_form("told", row_button("moving-told", bdi(name))),
        None if task.state == State::Sent => Html::default(),
        None => tick_form("", row_button("page-undo", bdi(name))),
    };

    if can_tick {
        menu = menu.item(tick_form("skipped", main_button("moving-skip")));
    }
    if task.role == MoveRole::Landlord && task.who.is_some() && view.stage != MoveStage::Cancelled {
        menu = menu.link(request_path(&task.id, "cancel"), "moving-give-notice");
    }
    line.action(action).menu(menu)
}

/// The link to the next step that Allod can help with, and its text.
fn next_step(view: &MoveJson, task: &MoveTaskJson) -> Option<(String, &'static str)> {
    let request = |text: &'static str| task.request.as_deref().map(|id| (path(id), text));
    let is_notice = task.role != MoveRole::Other;
    match (task.state, task.peer.as_deref()) {
        (State::Told | State::Skipped, _) => None,
        (State::Draft, _) => request("letter-do-review"),
        (state, _) if state == State::Sent || view.stage == MoveStage::Cancelled => {
            request("page-open")
        }
        (State::Paused, Some(peer)) => Some((company_path(peer), "page-open")),
        // The seller of a typed offer has a company's id, though the register lacks it.
        _ if task.who.is_none() && !task.id.starts_with(ID_PREFIX) => None,
        (State::Untold, Some(peer)) if task.follows => Some((company_path(peer), "moving-contact")),
        (_, Some(peer)) if view.stage.has_moved() => Some((correct_path(peer, ME), "moving-send")),
        (State::Fixed, _) if !is_notice => None,
        (state, _) => {
            let who = if task.who.is_some() {
                &task.id
            } else {
                &task.company
            };
            let form = request_path(who, "rectify")
                .with_param("path", ADDRESS_PATH)
                .with_param("on", &String::from(view.day?))
                .with_optional_param("notice", is_notice.then_some("yes"))
                .with_optional_param("role", is_notice.then_some(task.role.word().as_str()));

            let suggested = task.suggested.as_ref().and_then(SuggestionsJson::recipient);
            let text = if state == State::Unaddressed && suggested.is_none() {
                "moving-address"
            } else {
                "moving-write"
            };
            Some((form.as_str().to_owned(), text))
        }
    }
}
