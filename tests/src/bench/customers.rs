//! CUSTOMERS: what a company's daemon spends on one customer when it has 50, and when it has
//! 10,000.
//!
//! Real engines pair with a real daemon over loopback, lend five fields, and stay online, so most
//! of them have to visit. The figures are the daemon's processor time for one action after the
//! other, with all that it does in the background meanwhile. Each figure's floor is the same action
//! with 50 customers.

mod crowd;
pub mod shop;

use std::{
    ops::Range,
    path::{Path, PathBuf},
    time::{Duration, Instant},
};

use allod_harness::http::Http;
use serde_json::json;

use self::shop::Shop;
use super::{
    end_to_end::binary,
    measure::{Comparison, Seconds, Spread, line, print_alone, verdict},
    node::Dir,
};

/// The name that selects it.
pub const NAME: &str = "CUSTOMERS";
const USAGE: &str = "bench CUSTOMERS [--customers 200..] [--keep HOME] [--daemon PROGRAM]";

/// The customers at the second measurement, unless a number is given.
const MANY: usize = 10_000;
/// The customers at the first measurement, and how many act in each.
const FEW: usize = 50;
const ACTING: usize = 40;
/// How many act at the same time between the measurements.
pub const AT_ONCE: usize = 8;
/// The time that the daemon gets to finish what an action left it to do.
const AFTERMATH: Duration = Duration::from_millis(400);
const LOADS: usize = 15;

/// The most that an action should cost, in floors.
pub const GOAL_RATIO: f64 = 1.5;
/// The most memory that the daemon should need.
pub const GOAL_MIB: f64 = 256.0;
const GOAL_SCREEN_SECONDS: f64 = 0.05;

/// Measures and prints. With `--keep`, the daemon's home stays there. If it is there already, only
/// the screens are measured.
///
/// # Errors
/// A wrong option, or the first action that failed.
pub fn run(options: &[String]) -> Result<(), String> {
    let dir = Dir::new();
    let mut customers = MANY;
    let mut daemon = binary();
    let mut home = dir.at("shop");
    for option in options.chunks(2) {
        match (option[0].as_str(), option.get(1)) {
            ("--customers", Some(number)) => {
                customers = number
                    .parse()
                    .ok()
                    .filter(|number| *number >= 4 * FEW)
                    .ok_or(USAGE)?;
            }
            ("--keep", Some(path)) => home = PathBuf::from(path),
            ("--daemon", Some(path)) => daemon = Some(PathBuf::from(path)),
            _ => return Err(USAGE.to_owned()),
        }
    }

    let daemon = daemon.ok_or("no daemon beside this program: cargo xtask bench builds one")?;
    super::machine::print();
    let is_kept = home.join("config.toml").exists();
    let mut shop = Shop::open(&daemon, &home);
    if !is_kept {
        grow(&mut shop, customers)?;
    }

    screens(&mut shop, NAME)?;
    let peak = shop.peak_mib();
    line(
        "CUSTOMERS peak memory",
        "",
        format_args!(
            "{peak:.0} MiB  goal 256 MiB: {}",
            verdict(&[(peak, GOAL_MIB)])
        ),
    );

    // This comes last, since nobody drives the customers meanwhile.
    super::mirror::measure(&home, "");
    shop.node
        .stop()
        .map_err(|ended| format!("the daemon did not stop in order: {ended:?}"))
}

/// Measures and prints the actions alone, with so many customers. Returns the processor time of a
/// new customer who pairs and lends, and the daemon's peak in MiB.
///
/// # Errors
/// The first action that failed.
pub fn measure(daemon: &Path, customers: usize) -> Result<(Comparison, f64), String> {
    let dir = Dir::new();
    let mut shop = Shop::open(daemon, &dir.at("shop"));
    let joining = grow(&mut shop, customers)?;
    Ok((joining, shop.peak_mib()))
}

/// Prints what each action costs with few customers and with so many, and returns that of joining.
fn grow(shop: &mut Shop, customers: usize) -> Result<Comparison, String> {
    let began = Instant::now();
    fill(shop, FEW)?;
    let floors = costs(shop, 0..ACTING)?;
    for (name, floor) in &floors {
        line(
            &format!("CUSTOMERS {name}, {FEW}"),
            "",
            format_args!("{}", Seconds(*floor)),
        );
    }

    fill(shop, customers - ACTING)?;
    // Those who acted in the first measurement lend nothing any more.
    let lending = FEW + ACTING..shop.count();
    for first in lending.clone().step_by(AT_ONCE) {
        shop.change(first..lending.end.min(first + AT_ONCE))?;
        shop.check_city(first)?;
    }

    let figures = costs(shop, 0..ACTING)?;
    for ((name, figure), (_, floor)) in figures.into_iter().zip(floors) {
        let ratio = figure / floor;
        let met = verdict(&[(figure / floor, GOAL_RATIO)]);
        let heading = format!("CUSTOMERS {name}, {customers}");
        line(
            &heading,
            "",
            format_args!("{}  ratio {ratio:.2}  goal 1.5: {met}", Seconds(figure)),
        );
    }

    let idle = spent(shop, 0..1, |shop, _| {
        shop.crowd.run_for(Duration::from_secs(5) - AFTERMATH);
        Ok(())
    })?;
    line(
        "CUSTOMERS an idle second",
        "",
        format_args!("{}", Seconds(idle / 5.0)),
    );
    let status = shop.status()?;
    let in_vain = shop.crowd.calls_in_vain;
    let took = Seconds(began.elapsed().as_secs_f64());
    let paired = &status["peers"]["paired"];
    let online = &status["peers"]["online"];
    if *paired != customers || status["grants"]["held"] != customers - 2 * ACTING {
        return Err(format!(
            "the shop counts other customers or loans than there are: {status}"
        ));
    }

    let stored = status["store"]["bytes"].as_u64().unwrap_or_default() >> 20;
    let all = format!(
        "{paired} paired, {online} connected, {in_vain} calls tried again, {stored} MiB stored, {took}"
    );
    line("CUSTOMERS none failed", "", format_args!("{all}"));
    Ok(Comparison::new(figures[0].1, floors[0].1))
}

/// Lets customers join until there are so many.
///
/// # Errors
/// The first pairing or loan that failed.
pub fn fill(shop: &mut Shop, customers: usize) -> Result<(), String> {
    while shop.count() < customers {
        shop.join(AT_ONCE.min(customers - shop.count()))?;
    }
    Ok(())
}

/// The processor time of each action, in seconds. Some new customers join, move, get an invoice and
/// take back. The `visitors` move while they are not connected.
fn costs(shop: &mut Shop, visitors: Range<usize>) -> Result<[(&'static str, f64); 5], String> {
    let new = shop.count()..shop.count() + ACTING;
    let change = |shop: &mut Shop, customer| shop.change(customer..customer + 1);
    let visit = |shop: &mut Shop, customer| {
        shop.crowd
            .cut(customer)
            .and_then(|()| change(shop, customer))
    };

    // The sessions that are too many by now are not part of the first action.
    shop.crowd.run_for(Duration::from_secs(3));
    Ok([
        (
            "pair and lend",
            spent(shop, new.clone(), |shop, _| shop.join(1))?,
        ),
        ("change", spent(shop, new.clone(), change)?),
        ("invoice", spent(shop, new.clone(), Shop::give_invoice)?),
        ("revocation", spent(shop, new, Shop::revoke)?),
        ("visit with a change", spent(shop, visitors, visit)?),
    ])
}

/// The daemon's mean processor time for an action of each of these customers, in seconds.
fn spent(
    shop: &mut Shop,
    mut customers: Range<usize>,
    action: impl Fn(&mut Shop, usize) -> Result<(), String>,
) -> Result<f64, String> {
    let count = customers.len();
    let before = shop.processor_time();
    customers.try_for_each(|customer| action(shop, customer))?;
    shop.crowd.run_for(AFTERMATH);
    Ok((shop.processor_time() - before) / count as f64)
}

/// Prints how long the shop's screens take, under the name of a workload.
pub(super) fn screens(shop: &mut Shop, name: &str) -> Result<(), String> {
    let api = shop.node.api();
    let link = api
        .post("/v1/open", &json!({}))
        .map_err(|fault| format!("{fault:?}"))?;
    let customer = api
        .get("/v1/peers/Camille%20Martin", &[])
        .map_err(|fault| format!("{fault:?}"))?;
    let one = format!("/customers/{}", customer["id"].as_str().unwrap_or_default());
    let mut http = Http::from_login_link(link["url"].as_str().unwrap_or_default());
    let by_value = "/customers?purpose=delivery&q=77";

    let of_all = [
        "/v1/status",
        "/",
        "/activity",
        "/customers",
        "/customers?skip=5000",
        "/customers?q=bernard-7",
    ];

    let others = [
        "/messages",
        "/audit",
        "/asks",
        "/requests",
        "/downloads",
        "/shop/offers",
        "/code",
        "/settings",
    ];

    for path in of_all
        .into_iter()
        .chain(["/customers?purpose=delivery", by_value, &one])
        .chain(others)
    {
        let heading = format!(
            "{name} {}",
            if path == one { "/customers/{id}" } else { path }
        );
        let mut load = || {
            shop.crowd.run_for(Duration::from_millis(5));
            let began = Instant::now();
            let status = if path.starts_with("/v1/") {
                shop.status().map(|_| 200)?
            } else {
                http.get(path).status
            };
            Ok::<_, String>((status, began.elapsed().as_secs_f64()))
        };

        match load()? {
            (200, first) => {
                let times = (0..LOADS)
                    .map(|_| load().map(|(_, time)| time))
                    .collect::<Result<Vec<_>, _>>()?;
                let times = Spread::of(times);
                let met = verdict(&[(times.median, GOAL_SCREEN_SECONDS)]);
                print_alone(
                    &heading,
                    "",
                    times,
                    format_args!("first {}  goal 50 ms: {met}", Seconds(first)),
                );
            }
            (404, _) => line(&heading, "", format_args!("missing")),
            (status, _) => return Err(format!("{path} is answered with {status}")),
        }
    }
    Ok(())
}
