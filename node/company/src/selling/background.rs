//! The background task that reads boards, posts offers and takes choices at a company's markets.

use allod_app::{markets, server::Api};
use allod_core::system::wait_for_flag;
use futures::future::join_all;

use super::{choices, intents};
use crate::selling::{board_sync, outbox};

/// Works at a company's markets until the node stops. All begins anew when they change, and rests
/// while it is locked.
pub async fn keep_selling(api: Api) {
    if !api.is_company() || !board_sync::works_at_markets(&api) {
        return;
    }

    let mut changes = markets::own_markets::changes(&api);
    loop {
        changes.mark_unchanged();
        tokio::select! {
            () = work(&api) => {}
            _ = changes.changed() => {}
            () = wait_for_flag(api.stopping()) => return,
        }
    }
}

async fn work(api: &Api) {
    api.state::<outbox::Outbox>().forget();
    let Ok(mut ours) = markets::own_markets::clients(api).await else {
        intents::forget(api).await;
        api.state::<board_sync::BoardSync>().follow(&[]);
        // An unlock ends this pause. It passes by itself only if the engine was busy.
        return tokio::time::sleep(outbox::LOOK_EVERY).await;
    };

    ours.retain(|(market, _)| !market.sells.is_empty());
    api.state::<board_sync::BoardSync>().follow(&ours);
    let at_markets = ours.iter().map(|(_, client)| async {
        tokio::join!(
            board_sync::keep_following(api, client),
            choices::keep_taking(api, client)
        )
    });
    tokio::join!(join_all(at_markets), outbox::keep_posting(api));
}
