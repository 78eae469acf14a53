//! RELAY and MAILBOXES: one relay under a million quote requests a day, and one that carries a
//! large shop.
//!
//! The relay is a process of its own, which is this program started again. It is the product's
//! relay, except that every seller's site says yes.

mod large_shop;
mod load;

use std::{net::TcpListener, path::PathBuf, process::Command, sync::Arc, time::Duration};

use allod_harness::{BackgroundCommand, relay::seller_key};
use allod_protocol::model::{relay::RelayUrl, time::Timestamp};
use allod_relay::{BoardFilter, Config, Internet, Outside, Relay};
use allod_runtime::domain_file::format_key;
use futures::{FutureExt, future::BoxFuture};

use super::{machine, node::Dir};

/// The first arguments that [`run`] takes.
pub const NAMES: [&str; 3] = ["RELAY", "MAILBOXES", CHILD];
const CHILD: &str = "child-relay";
const GOAL_MIB: f64 = 256.0;

/// Runs `RELAY [SECONDS [READERS]]` or `MAILBOXES [MAILBOXES]`.
///
/// # Errors
/// If the arguments are not these.
pub fn run(name: &str, arguments: &[String]) -> Result<(), String> {
    let number = |index: usize, usual: u32| {
        arguments.get(index).map_or(Ok(usual), |text| {
            text.parse().map_err(|_| format!("{text} is not a number"))
        })
    };
    let threads = tokio::runtime::Runtime::new().map_err(|error| error.to_string())?;
    if let (CHILD, [home, port]) = (name, arguments) {
        return threads.block_on(child(home.into(), port));
    }

    machine::print();
    if name == "RELAY" {
        threads.block_on(load::run(number(0, 60)?, number(1, 5_000)?));
    } else {
        threads.block_on(large_shop::run(number(0, 100_000)?));
    }
    Ok(())
}

async fn child(home: PathBuf, port: &str) -> Result<(), String> {
    let config = Config {
        home,
        url: url(port),
        listen: format!("127.0.0.1:{port}")
            .parse()
            .map_err(|_| "not a port")?,
        tls: allod_relay::Tls::Proxy,
        round: Duration::from_secs(1),
        size_max_bytes: 16 << 30,
        carried: BoardFilter::default(),
        metrics: None,
        push_services: Vec::new(),
    };

    let mut relay = Relay::start(config, Arc::new(ThisMachine))
        .await
        .map_err(|error| error.to_string())?;
    println!("ready");
    relay.failed().await;
    Err("the relay failed".to_owned())
}

/// The most memory that a relay's process has had.
fn peak_mib(relay: &BackgroundCommand) -> f64 {
    let peak =
        machine::field(&format!("/proc/{}/status", relay.id()), "VmHWM").expect("the relay runs");
    let kib = peak.trim_end_matches("kB").trim().parse::<f64>();
    kib.expect("a number of KiB") / 1_024.0
}

struct ThisMachine;

impl Outside for ThisMachine {
    fn now(&self) -> Timestamp {
        Internet.now()
    }

    fn fetch_domain_keys(&self, domain: String) -> BoxFuture<'static, Option<Vec<String>>> {
        std::future::ready(Some(vec![format_key(
            &seller_key(&domain).public().to_bytes(),
        )]))
        .boxed()
    }

    fn send_push(&self, push: allod_relay::Push) -> BoxFuture<'static, Option<u16>> {
        Internet.send_push(push)
    }
}

fn url(port: &str) -> RelayUrl {
    RelayUrl::parse(&format!("{port}.example")).expect("a port is a label")
}

/// A relay's home and address, which outlast its processes.
#[derive(Clone)]
struct Place {
    home: PathBuf,
    port: String,
    url: RelayUrl,
    address: String,
}

impl Place {
    /// Takes free ports below those that the system hands out, so that no caller has one while its
    /// relay is down.
    fn several(dir: &Dir, count: usize) -> Vec<Self> {
        let free = (20_000..30_000).filter(|port| TcpListener::bind(("127.0.0.1", *port)).is_ok());
        let place = |port: String| Self {
            home: dir.at(&port),
            url: url(&port),
            address: format!("127.0.0.1:{port}"),
            port,
        };
        free.take(count)
            .map(|port: u16| place(port.to_string()))
            .collect()
    }

    fn start(&self) -> BackgroundCommand {
        let mut command = Command::new(std::env::current_exe().expect("this program has a path"));
        let mut relay =
            BackgroundCommand::start(command.arg(CHILD).arg(&self.home).arg(&self.port));
        relay.wait_for_line("ready");
        relay
    }
}
