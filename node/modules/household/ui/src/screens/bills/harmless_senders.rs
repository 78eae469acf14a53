//! The one list that says yes to all senders whose bills fit the person's payments.

use allod_api::{ConfirmHarmlessSenders, ListSenders, SenderJson};
use allod_household_wording::senders::question;
use allod_page::framework::{
    Choice, FormData, PageContext, PageResult, Routes, call_with_index, parts::*,
};
use maud::{Html, html};

use super::bill::{LIST_PATH, show_below_list};

const PATH: &str = "/harmless-senders";
/// The most senders of one answer. Any further ones are listed afterwards.
const LISTED_MAX: usize = 100;

pub fn routes() -> Routes {
    Routes::new().get_post(PATH, show, confirm)
}

/// Builds the row that leads to the list.
pub fn build_row(senders: &[&SenderJson]) -> Row {
    let title = say(msg!("senders-harmless", count = senders.len()));
    let names = senders.iter().map(|sender| &sender.company);
    Row::new(link_to(PATH, title.clone()))
        .badge(icon_badge(Tone::Ask, Icon::Question))
        .line(join_short_names(names))
        .action(row_link(PATH, "senders-answer", title))
}

async fn show(context: PageContext) -> PageResult {
    let mut senders = call_with_index(&context, ListSenders::new()).await?.items;
    senders.retain(|sender| sender.harmless);
    senders.truncate(LISTED_MAX);
    if senders.is_empty() {
        return Ok(context.redirect_keeping_message(LIST_PATH));
    }

    let choices = html! { @for sender in &senders { (render_choice(sender)) } };
    let list = Card::untitled().padded(choice_group("senders-harmless-which", choices));
    let no = secondary_button_to(LIST_PATH, "senders-harmless-later");
    let yes = main_button("senders-harmless-yes");
    let fields =
        html! { (no_default_button()) (list) (decision("senders-harmless-undo", no, yes)) };

    show_below_list(
        &context,
        "senders-new",
        html! {
            (headline(msg!("senders-harmless", count = senders.len())))
            (context.form(PATH, fields))
        },
    )
}

fn render_choice(sender: &SenderJson) -> Html {
    let id = format!("sender-{}", sender.id);
    let evidence = msg!(
        "senders-payments",
        name = &sender.company,
        count = sender.payments
    );
    Choice::checkbox("version", &id, &sender.version)
        .checked(true)
        .label_with_title(question(sender), evidence)
}

async fn confirm(context: PageContext, form: FormData) -> PageResult {
    let versions = form.values("version");
    let ticked = versions.len();
    let request = ConfirmHarmlessSenders::new(versions);
    let count = context.call(request).await?.items.len();

    let message = html! {
        (success_text(msg!("senders-harmless-done", count)))
        @if count < ticked { (failure_text("senders-harmless-changed")) }
    };
    Ok(context.redirect_with_message(LIST_PATH, message))
}
