//! The background task that reads boards, posts offers and takes choices at a company's relays.

use allod_handlers::{relays::own_relays, server::Api};
use allod_runtime::system::wait_for_flag;
use futures::future::join_all;
use tokio::time::sleep;

use super::{choices, quote_requests};
use crate::selling::{board_sync, outbox};

/// Sells at a company's relays until the node stops. It restarts when they change, and pauses while
/// the node is locked.
pub async fn sell_forever(api: Api) {
    if !api.is_company() || !board_sync::works_at_relays(&api) {
        return;
    }

    let mut changes = own_relays::changes(&api);
    loop {
        changes.mark_unchanged();
        tokio::select! {
            () = work_at_relays(&api) => {}
            _ = changes.changed() => {}
            () = wait_for_flag(api.stopping()) => return,
        }
    }
}

/// Reads boards, takes choices and posts offers at the relays where the company sells.
async fn work_at_relays(api: &Api) {
    api.state::<outbox::Outbox>().clear();
    let Ok(mut clients) = own_relays::clients(api).await else {
        quote_requests::clear_cache(api).await;
        api.state::<board_sync::BoardSync>().follow(&[]);
        // An unlock cancels this pause. It runs to its end only if the engine was busy.
        sleep(outbox::POLL_INTERVAL).await;
        return;
    };

    clients.retain(|(relay, _)| !relay.sells.is_empty());
    api.state::<board_sync::BoardSync>().follow(&clients);
    let at_relays = clients.iter().map(|(_, client)| async {
        tokio::join!(
            board_sync::sync_forever(api, client),
            choices::take_choices_forever(api, client)
        )
    });
    tokio::join!(join_all(at_relays), outbox::post_forever(api));
}
