//! How long a large company takes to serve after a start, a handover and a crash.

use std::{
    mem, thread,
    time::{Duration, Instant},
};

use allod_harness::http::Http;
use serde_json::json;

use super::{
    company::gateway_of,
    large::{LOOK_EVERY, Large, get, since},
    lookups::print_label,
    say,
};
use crate::{
    bench::measure::{Seconds, verdict},
    real::{api::Api, process::Node},
};

const GOAL_SECONDS: f64 = 5.0;
const SERVED_WITHIN: Duration = Duration::from_mins(2);
/// The customers who take back after the start, the handover and the crash.
pub(super) const REVOKING: [usize; 3] = [0, 1, 2];

/// Restarts the writer, and waits until it has read all that it keeps in memory.
pub(super) fn start(large: &mut Large<'_>) -> Result<(), String> {
    large.stop()?;
    large.started = Instant::now();
    large.shop.node.must_start();
    serve(large, "start", REVOKING[0])?;

    let api = large.api();
    let began = large.started;
    let longest = large.longest_wait(|| {
        let status = get(&api, "/v1/status", &[])?;
        say("start, until status counts", &since(began).to_string());
        let news = get(&api, "/v1/customers/news", &[])?;
        if status["grants"]["held"] != news["lending"] {
            return Err(format!("{status} differs from {news}"));
        }
        get(&api, "/v1/customers", &[("search", "nobody")]).map(drop)
    })?;
    let node = Seconds(large.shop.processor_time());
    let text = format!("{}, node {node}; longest read {longest}", since(began));
    say("start, until a search is complete", &text);
    large.say_memory("memory after the start");
    Ok(())
}

/// Lets a standby take over twice: from a writer that is stopped, and from one that is killed.
pub(super) fn take_over(large: &mut Large<'_>) -> Result<(), String> {
    let mut writer = replace_by_standby(large);
    let stopped = writer.stop();
    stopped.map_err(|ended| format!("the writer did not stop in order: {ended:?}"))?;
    serve(large, "standby, after stop", REVOKING[1])?;

    replace_by_standby(large).kill();
    serve(large, "standby, after kill -9", REVOKING[2])
}

/// Starts a standby that takes the writer's address, as behind a load balancer. Returns the writer.
fn replace_by_standby(large: &mut Large<'_>) -> Node {
    let mut standby = large.company.join("0");
    standby.listen.clone_from(&large.shop.node.listen);
    standby.run_with.push("--standby".to_owned());
    standby.must_start();
    large.gateway = gateway_of(&standby);
    large.shop.crowd.run_for(Duration::from_secs(2));
    large.started = Instant::now();
    mem::replace(&mut large.shop.node, standby)
}

/// Prints when the new writer gives a label, shows its first screens and confirms a revocation.
fn serve(large: &mut Large<'_>, heading: &str, revoking: usize) -> Result<(), String> {
    let api = large.api();
    let began = large.started;
    while print_label(&api, 7).is_err() {
        if began.elapsed() > SERVED_WITHIN {
            return Err(format!("{heading}: there is no label"));
        }
        large.shop.crowd.run_for(LOOK_EVERY);
    }
    let label = since(began);

    let (revoked, screens) = thread::scope(|scope| {
        let screens = scope.spawn(|| show_screens(&api).map(|()| since(began)));
        large.shop.revoke(revoking)?;
        Ok::<_, String>((since(began), screens.join().expect("it only returns")?))
    })?;
    let met = verdict(&[(revoked.0.max(screens.0), GOAL_SECONDS)]);
    let text = format!(
        "a label after {label}, Today and Customers {screens}, a revocation {revoked}  \
            goal {GOAL_SECONDS} s: {met}"
    );
    say(heading, &text);
    Ok(())
}

fn show_screens(api: &Api) -> Result<(), String> {
    let link = api
        .post("/v1/open", &json!({}))
        .map_err(|fault| format!("{fault:?}"))?;
    let mut http = Http::from_login_link(link["url"].as_str().unwrap_or_default());
    for path in ["/", "/customers"] {
        if http.get(path).status != 200 {
            return Err(format!("the page does not show {path}"));
        }
    }
    Ok(())
}
