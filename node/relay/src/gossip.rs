//! Shares the boards with linked relays (`docs/protocol/relay.md` §26). A notice is a quote
//! request, an offer or the end of one, signed by its origin: the relay where it was posted.
//!
//!
//! gossipsub is the quick way, and promises nothing. The sure way is that each relay reads its
//! neighbours' notices after a cursor: on connecting, when they report news, and every few minutes.
//! A relay passes on all that it has stored, so both ways reach across several links.
//!
//! A relay subscribes only to the boards that it has, since all possible boards don't fit into one
//! gossipsub message.

mod driver;
mod intake;
mod link;
mod swarm;
#[cfg(test)]
mod tests;

use std::{collections::HashMap, io, net::TcpListener, sync::Arc, time::Duration};

use allod_core::relay::json;
use allod_platform::{file, home::WithPath};
use libp2p::Swarm;
use tokio::{
    sync::{Notify, mpsc},
    task::JoinSet,
    time::sleep,
};

use self::{
    driver::{Command, Driver},
    intake::SeenNotices,
    link::LinkTask,
    swarm::{Behaviour, Topics, parse_tcp_multiaddr, tcp_multiaddr},
};
use crate::{
    config::Config,
    context::Context,
    limits::{GOSSIP_WAITING, NOTICE_PACE, ROWS_A_PAGE},
    operator::{GOSSIP_LOCK, RelayError},
    refusal::{Refusal, RequestResult},
    store::Ledger,
};

/// How often the operator's list of links is read.
const FOLLOW_EVERY: Duration = Duration::from_millis(250);
/// The least time between two reports of news.
const NEWS_EVERY: Duration = Duration::from_millis(500);

/// The open port for linked relays, before anything is answered.
pub(crate) struct Gossip {
    swarm: Swarm<Behaviour>,
    topics: Topics,
    news: Arc<Notify>,
    /// The boards that had notices at the start, and the position of the last stored row then.
    initial_boards: (Vec<String>, i64),
    lock: std::fs::File,
    pub(crate) about: json::Gossip,
}

impl Gossip {
    /// Opens the port at `address`, and takes the lock that shows the operator's commands that
    /// gossip runs.
    pub(crate) fn listen(
        address: &str,
        config: &Config,
        ledger: &mut Ledger,
    ) -> Result<Self, RelayError> {
        let failed = |error| RelayError::Listen {
            address: address.to_owned(),
            error,
        };
        let socket = parse_tcp_multiaddr(address)
            .ok_or_else(|| RelayError::BadGossip(address.to_owned()))?;

        // libp2p would share a port that is taken. This also chooses one, if the port is 0.
        let free_socket = TcpListener::bind(socket)
            .and_then(|listener| listener.local_addr())
            .map_err(failed)?;
        let listen = tcp_multiaddr(free_socket);

        let topics = Topics::default();
        let swarm_failed = |why: String| failed(io::Error::other(why));
        let mut swarm = swarm::build_swarm(&ledger.key, topics.clone())
            .map_err(|error| swarm_failed(error.to_string()))?;
        swarm
            .listen_on(listen.clone())
            .map_err(|error| swarm_failed(error.to_string()))?;

        ledger.begin()?;
        let held = ledger.reset_links(&config.carried)?;
        ledger.commit()?;

        let path = config.home.join(GOSSIP_LOCK);
        let lock = file::private()
            .open(&path)
            .and_then(|file| file.lock().map(|()| file))
            .with_path(&path)?;
        let about = json::Gossip {
            address: listen.to_string(),
            key: swarm.local_peer_id().to_string(),
        };

        Ok(Self {
            swarm,
            topics,
            news: Arc::clone(&ledger.news),
            initial_boards: held,
            lock,
            about,
        })
    }

    /// Starts the tasks that run the swarm, the links and the announcements.
    pub(crate) fn spawn(self, context: &Arc<Context>, tasks: &mut JoinSet<()>) {
        let (driver, commands) = mpsc::channel(GOSSIP_WAITING);
        tasks.spawn(Driver::new(self.swarm, self.topics, Arc::clone(context)).run(commands));
        let following = supervise_links(Arc::clone(context), driver.clone());
        let announcing = Arc::clone(context);
        tasks.spawn(async move {
            let _lock = self.lock;
            tokio::select! {
                () = following => {}
                _ = announce_notices(&announcing, &driver, &self.news, self.initial_boards) => {}
            }
        });
    }
}

/// Keeps one task running for each linked relay that the operator has named, and restarts it when
/// the link is reset. It returns only if a task panics.
async fn supervise_links(context: Arc<Context>, driver: mpsc::Sender<Command>) {
    let mut tasks = JoinSet::new();
    let mut running = HashMap::new();
    let seen = Arc::<SeenNotices>::default();
    loop {
        if let Ok((configured, added)) = context.store.write(|ledger| ledger.poll_links()).await {
            running.retain(|url, task: &mut tokio::task::AbortHandle| {
                let is_unchanged = configured.contains(url) && !added.contains(url);
                if !is_unchanged {
                    task.abort();
                }
                is_unchanged
            });

            for url in added {
                // A ban may have been lifted, and the notices that it removed must be stored again.
                seen.clear();
                let link = LinkTask::new(
                    Arc::clone(&context),
                    url.clone(),
                    driver.clone(),
                    Arc::clone(&seen),
                );
                running.insert(url, tasks.spawn(link.run()));
            }
        }

        while let Some(outcome) = tasks.try_join_next() {
            if outcome.is_err_and(|error| error.is_panic()) {
                return;
            }
        }
        sleep(FOLLOW_EVERY).await;
    }
}

/// Waits for newly stored notices. It subscribes to their boards, publishes those that originate
/// here, and tells the linked relays to catch up. It begins with `boards` and the notices after the
/// position `after`, and returns only if the swarm's task is gone.
async fn announce_notices(
    context: &Context,
    driver: &mpsc::Sender<Command>,
    news: &Notify,
    (boards, mut after): (Vec<String>, i64),
) -> RequestResult<()> {
    let send =
        |command| async move { driver.send(command).await.map_err(|_| Refusal::Fault(None)) };
    for board in boards {
        send(Command::Share(board, None)).await?;
    }

    loop {
        news.notified().await;
        let stored = context
            .store
            .read(move |ledger| ledger.notices_after(after))
            .await
            .unwrap_or_default();
        if stored.len() == ROWS_A_PAGE {
            // A full page means that more rows wait.
            news.notify_one();
        }

        let published = stored
            .iter()
            .filter(|(.., own_notice)| own_notice.is_some())
            .count() as u32;
        for (sequence, board, own_notice) in stored {
            after = sequence;
            send(Command::Share(board, own_notice)).await?;
        }

        send(Command::News).await?;
        // We publish at half the rate at which other relays accept notices.
        sleep(NEWS_EVERY.max(2 * NOTICE_PACE * published)).await;
    }
}
