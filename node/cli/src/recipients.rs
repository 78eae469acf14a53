//! The `recipients` command, `get --for`, and the lines with which other commands say who else gets
//! a loan.

use allod_api::{
    AddRecipient, AskJson, ListRecipients, OwnRecipientJson, PassOn, RecipientJson,
    RemoveRecipient, value_text,
};
use allod_messages::plain;
use clap::{Args, Subcommand};
use itertools::Itertools;

use crate::terminal::{
    Done, Session,
    arguments::ListingArgs,
    forms::{name_things, typed_purpose},
    notes::Notes,
    row::print_table,
    screen::{purpose_name, translate},
};

commands! {
    Recipients(ListingArgs<Action>) => recipients,
        Notes::items::<OwnRecipientJson>()
            .example("allod recipients add DPD --site dpd.example --purpose delivery --gets contact/me/name");
}

#[derive(Subcommand)]
pub enum Action {
    // The usual usage has the name last, where `--gets` would take it.
    #[command(
        override_usage = "allod recipients add <NAME> --site <HOST> --purpose <PURPOSE> --gets <SELECTOR>..."
    )]
    Add(AddArgs),
    Remove {
        name: String,
    },
}

#[derive(Args)]
pub struct AddArgs {
    name: String,
    #[arg(long, value_name = "HOST")]
    site: String,
    #[arg(long)]
    purpose: String,
    #[arg(long, value_name = "SELECTOR", required = true, num_args = 1..)]
    gets: Vec<String>,
}

async fn recipients(session: &Session, args: ListingArgs<Action>) -> Done {
    let row = |one: &OwnRecipientJson| {
        row! {
            "recipients-column-name" => one.name,
            "recipients-column-site" => one.site,
            "column-purpose" => purpose_name(&one.purpose),
            "recipients-column-gets" => one.gets,
        }
    };
    match args.action {
        None => {
            session
                .list(ListRecipients::new(), &args.page)
                .show("recipients-none", row)
                .await
        }
        Some(Action::Add(AddArgs {
            name,
            site,
            purpose,
            gets,
        })) => {
            let new = AddRecipient::new(&name, site, typed_purpose(&purpose)?, gets);
            session.order(new, msg!("recipients-added", name)).await
        }
        Some(Action::Remove { name }) => {
            session
                .order(
                    RemoveRecipient::new(&name),
                    msg!("recipients-removed", name),
                )
                .await
        }
    }
}

/// Prints what a recipient may get. The lender is told that it was handed over.
pub async fn pass_on(session: &Session, request: PassOn) -> Done {
    let values = session.answer(request).await?.values;
    print_table(
        &values,
        |one| row! { "column-path" => one.path, "column-value" => value_text(&one.value) },
    )
}

pub fn names(all: &[RecipientJson]) -> String {
    all.iter().map(|one| plain(&one.name)).join(", ")
}

/// Who else would get what is asked for, and what that means for the terms.
pub fn asked(
    AskJson {
        peer, recipients, ..
    }: &AskJson,
) -> Vec<String> {
    let mut lines = Vec::from_iter(recipients.iter().map(|one| {
        let things = name_things(&one.selectors);
        translate(msg!(
            "recipients-would-get",
            peer,
            things,
            name = &one.name,
            site = &one.site
        ))
    }));

    if !lines.is_empty() {
        lines.push(translate(msg!(
            "recipients-exception",
            peer,
            names = names(recipients)
        )));
        lines.push(translate(msg!(
            "recipients-only-lent",
            peer,
            names = names(recipients)
        )));
    }
    lines
}

/// What the recipients of our loans may get and were handed, and that taking back does not reach
/// them.
pub fn reached<'r>(peer: &str, all: impl IntoIterator<Item = &'r RecipientJson>) -> Vec<String> {
    let mut lines = Vec::new();
    for one in RecipientJson::merged(all) {
        let name = &one.name;
        let rest = one.unreported();
        if !one.passed.is_empty() {
            let things = name_things(&one.passed);
            lines.push(translate(msg!(
                "recipients-gave",
                peer,
                things,
                name,
                day = one.passed_at
            )));
        }

        if !rest.is_empty() {
            lines.push(translate(msg!(
                "recipients-unreported",
                peer,
                things = name_things(&rest),
                name
            )));
        }
        lines.push(translate(msg!("recipients-beyond", name, site = &one.site)));
    }
    lines
}

/// Whom a company has to tell of an erasure or a correction.
pub fn to_tell(all: &[RecipientJson]) -> Option<String> {
    let line = |RecipientJson {
                    name,
                    site,
                    passed,
                    passed_at,
                    ..
                }: &RecipientJson| {
        translate(msg!(
            "recipients-to-tell",
            name,
            site,
            things = name_things(passed),
            day = *passed_at
        ))
    };
    (!all.is_empty()).then(|| {
        all.iter()
            .map(line)
            .chain([translate("recipients-told-how")])
            .join("\n")
    })
}
