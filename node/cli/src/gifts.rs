//! The commands `gifts`, `gifts accept` and `gifts refuse`.

use allod_api::{AcceptGift, GiftJson, ListGifts, RefuseGift, ShowGift, ShowPeer};
use allod_messages::{Message, for_shell};
use allod_protocol::step::command::Delivery;
use clap::Subcommand;

use crate::{
    peers::shown,
    terminal::{
        Consent, Done, PagingArgs, Row, Session,
        arguments::ListingArgs,
        notes::Notes,
        row::print_table,
        screen::{note, note_more, say, translate},
    },
};

commands! {
    Gifts(ListingArgs<Action>) => gifts,
        Notes::items::<GiftJson>().example("allod gifts accept 'Corner Shop' invoice");
}

#[derive(Subcommand)]
pub enum Action {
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

async fn gifts(session: &Session, args: ListingArgs<Action>) -> Done {
    match args.action {
        None => list(session, &args.page).await,
        Some(Action::Accept {
            peer,
            kind,
            consent,
        }) => accept(session, &peer, &kind, consent).await,
        Some(Action::Refuse { peer, kind }) => refuse(session, &peer, &kind).await,
    }
}

/// The message `id` with the facts of this gift.
fn message(id: &str, gift: &GiftJson) -> Message {
    msg!(
        id,
        peer = &gift.peer,
        name = for_shell(&gift.peer),
        kind = &gift.kind,
        count = gift.records
    )
}

async fn list(session: &Session, page: &PagingArgs) -> Done {
    let mut pages = session.list(ListGifts::new(), page);
    let gifts = pages.answer_or("gifts-none").await?;
    print_table(&gifts, gift_row)?;
    note_more(pages.rest());

    if let Some(gift) = gifts.iter().find(|gift| gift.waits()) {
        say(message("gifts-next", gift))?;
    }
    Ok(())
}

fn gift_row(gift: &GiftJson) -> Row {
    let state = if gift.accepted {
        "gifts-state-accepted"
    } else if gift.waits() {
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

async fn accept(session: &Session, peer: &str, kind: &str, consent: Consent) -> Done {
    let gift = session.call(ShowGift::new(peer, kind)).await?;
    if consent.is_asked() {
        let giver = session.call(ShowPeer::new(&gift.id)).await?;
        note(&format!(
            "{} {}",
            translate(message("gifts-came", &gift)),
            shown::unproven(&giver)
        ));
    }

    consent.confirm(message("gifts-ask", &gift)).await?;
    // The request uses the id of the giver that was shown, in case names change meanwhile.
    let gift = session.answer(AcceptGift::new(gift.id, kind)).await?;
    say(message("gifts-accepted", &gift))
}

async fn refuse(session: &Session, peer: &str, kind: &str) -> Done {
    let gift = session.answer(RefuseGift::new(peer, kind)).await?;
    say(message("gifts-refused", &gift))?;
    if let Some(status) = gift.told.first() {
        let id = if status.state == Delivery::Delivered {
            "give-back-told"
        } else {
            "give-back-queued"
        };
        say(message(id, &gift))?;
    }

    if gift.records > 0 {
        say(message("gifts-to-remove", &gift))
    } else {
        Ok(())
    }
}
