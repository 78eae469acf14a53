//! Keeps a company's roster and its two indexes up to date in the background, so that no screen has
//! much to catch up with.

use std::time::Duration;

use allod_daemon::handle::as_long_work;
use allod_handlers::{
    index::{
        self,
        contacts::{self, Wait},
    },
    server::{Api, Reply},
};
use allod_protocol::model::refusal::Code;
use tokio::{sync::watch, time::sleep};

use super::{roster, search::lock_contacts, word_index};

/// The pause after a change, so that a customer's changes in quick succession are read once.
const FOLLOW_PAUSE: Duration = Duration::from_millis(250);
/// Screens never complete an index, so work that has failed is tried again after this long.
const RETRY_PAUSE: Duration = Duration::from_secs(5);
/// The index of all records is dropped if it is this large, and was not used for this long.
const UNUSED_INDEX_MAX_BYTES: u64 = 16 << 20;
const UNUSED_INDEX_KEPT_FOR: Duration = Duration::from_mins(5);

/// Runs until the node stops. It does nothing for a person.
pub async fn follow_forever(api: Api) {
    if !api.is_company() {
        return;
    }

    let changes = &api.event_buffer().changes;
    let following = async {
        tokio::join!(
            follow(changes.subscribe_feed(), || roster::catch_up(
                &api,
                Wait::ForAll
            )),
            follow(changes.subscribe_feed(), || word_index::lock(
                &api,
                Wait::ForAll
            )),
            follow(changes.subscribe_own_data(), || lock_contacts(
                &api,
                Wait::ForAll
            )),
            drop_unused_index(&api),
        );
    };
    api.until_stopped(as_long_work(following)).await;
}

/// Makes [`follow_forever`] go on, after the node was locked or retired.
pub fn wake(api: &Api) {
    let changes = &api.event_buffer().changes;
    changes.wake_feed();
    changes.wake_own_data();
}

/// Drops both indexes. The engine must be locked already, or they could be filled again.
pub async fn wipe(api: &Api) {
    word_index::wipe(api).await;
    contacts::wipe(api).await;
}

/// Does the `work` now, and after each change.
async fn follow<T, F: Future<Output = Reply<T>>>(
    mut changes: watch::Receiver<()>,
    work: impl Fn() -> F,
) {
    loop {
        let outcome = work().await.map(drop);
        if outcome.is_err_and(|failure| failure.code != Code::Locked) {
            sleep(RETRY_PAUSE).await;
        } else if changes.changed().await.is_ok() {
            sleep(FOLLOW_PAUSE).await;
        } else {
            return;
        }
    }
}

async fn drop_unused_index(api: &Api) {
    loop {
        sleep(UNUSED_INDEX_KEPT_FOR).await;
        index::wipe_if_unused(api, UNUSED_INDEX_MAX_BYTES).await;
    }
}
