//! The `data gift` command, which lists gifts, and accepts or refuses them.

use allod_api::{AcceptGift, GiftJson, ListGifts, RefuseGift, ShowGift};
use allod_messages::{Message, for_shell};
use allod_protocol::step::command::Delivery;
use clap::Subcommand;

use crate::{
    peers::descriptions,
    terminal::{
        CliResult, Consent, PagingArgs, Row, Session,
        row::print_table,
        screen::{eprint_line, print_message, print_next_page_hint, translate},
    },
};

#[derive(Subcommand)]
pub enum Action {
    List(PagingArgs),
    Accept {
        peer: String,
        kind: String,
        #[command(flatten)]
        consent: Consent,
    },
    Refuse {
        peer: String,
        kind: String,
    },
}

pub async fn gifts(session: &Session, action: Action) -> CliResult {
    match action {
        Action::List(page) => list(session, &page).await,
        Action::Accept {
            peer,
            kind,
            consent,
        } => accept(session, &peer, &kind, consent).await,
        Action::Refuse { peer, kind } => refuse(session, &peer, &kind).await,
    }
}

/// The message `id` with the facts of this gift.
fn gift_message(id: &str, gift: &GiftJson) -> Message {
    msg!(
        id,
        peer = &gift.peer,
        name = for_shell(&gift.peer),
        kind = &gift.kind,
        count = gift.records
    )
}

async fn list(session: &Session, page: &PagingArgs) -> CliResult {
    let mut pages = session.unpaged_listing(ListGifts::new(), page);
    let gifts = pages.fetch_nonempty_or_end("gifts-none").await?;
    print_table(&gifts, gift_row)?;
    print_next_page_hint(pages.next_cursor());

    if let Some(gift) = gifts.iter().find(|gift| gift.awaits_decision()) {
        print_message(gift_message("gifts-next", gift))?;
    }
    Ok(())
}

pub fn gift_row(gift: &GiftJson) -> Row {
    let state = if gift.accepted {
        "gifts-state-accepted"
    } else if gift.awaits_decision() {
        "gifts-state-waiting"
    } else {
        "gifts-state-refused"
    };
    row! {
        "gifts-column-from" => gift.peer,
        "gifts-column-kind" => gift.kind,
        "gifts-column-records" => gift.records,
        "gifts-column-state" => translate(state),
    }
}

async fn accept(session: &Session, peer: &str, kind: &str, consent: Consent) -> CliResult {
    let gift = session.call(ShowGift::new(peer, kind)).await?;
    if consent.will_prompt() {
        let giver = session.load_peer(&gift.id).await?;
        eprint_line(&format!(
            "{} {}",
            translate(gift_message("gifts-came", &gift)),
            descriptions::describe_identity(&giver)
        ));
    }

    consent.confirm(gift_message("gifts-ask", &gift)).await?;
    // The request uses the id of the giver that was shown, in case names change meanwhile.
    let gift = session
        .call_or_print_json(AcceptGift::new(gift.id, kind))
        .await?;
    print_message(gift_message("gifts-accepted", &gift))
}

async fn refuse(session: &Session, peer: &str, kind: &str) -> CliResult {
    let gift = session
        .call_or_print_json(RefuseGift::new(peer, kind))
        .await?;
    print_message(gift_message("gifts-refused", &gift))?;
    if let Some(status) = gift.deliveries.first() {
        let id = if status.state == Delivery::Delivered {
            "give-back-told"
        } else {
            "give-back-queued"
        };
        print_message(gift_message(id, &gift))?;
    }

    if gift.records > 0 {
        print_message(gift_message("gifts-to-remove", &gift))
    } else {
        Ok(())
    }
}
