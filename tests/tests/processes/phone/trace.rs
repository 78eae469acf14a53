//! Records in the browser when the app calls a relay, and when its screens appear.

use std::time::Duration;

use serde_json::Value;

use super::*;

/// It runs before the app in each document. All times count from the start of the navigation.
const RECORDER: &str = "
    window.trace = { calls: [] };
    const send = fetch;
    window.fetch = (url, options = {}) => {
      if (!String(url).includes('/v1/')) return send(url, options);
      const call = { method: options.method, path: new URL(url).pathname, began: performance.now() };
      const isPlain = ([name, value]) => name == 'content-type' && value.startsWith('text/plain');
      call.needs_preflight = !['GET', 'POST'].includes(call.method) || !options.headers.every(isPlain);
      trace.calls.push(call);
      return send(url, options).finally(() => (call.ended = performance.now()));
    };
    const screens = { sheet: '#early, #lend', engine: '#lend', receipt: '#receipt' };
    new MutationObserver(() => {
      for (const [name, selector] of Object.entries(screens)) {
        if (document.querySelector(selector)) trace[name] ??= performance.now();
      }
    }).observe(document, { childList: true, subtree: true });
    addEventListener('submit', () => (trace.tap = performance.now()), true);";

/// One visit, from a link to its receipt. Times are in milliseconds.
#[derive(Debug)]
pub struct Trace {
    calls: Vec<Call>,
    /// When she could read the request.
    sheet: f64,
    /// When she could lend.
    engine: f64,
    tap: f64,
    receipt: f64,
}

#[derive(Debug)]
struct Call {
    method: String,
    path: String,
    needs_preflight: bool,
    began: f64,
    ended: Option<f64>,
}

impl Trace {
    /// Has the browser record all later visits.
    pub fn begin(phone: &Browser) {
        run_before_app(phone, RECORDER);
    }

    /// Waits for the receipt, and returns what led to it.
    pub fn read(phone: &Browser) -> Self {
        phone.find("#receipt");
        let trace = phone.run_script("return trace");
        let time = |name| trace[name].as_f64().unwrap();
        let calls = trace["calls"].as_array().unwrap();

        Self {
            calls: calls.iter().map(Call::parse).collect(),
            sheet: time("sheet"),
            engine: time("engine"),
            tap: time("tap"),
            receipt: time("receipt"),
        }
    }

    /// The round trips to the relay before she could lend. Each call counts, also beside another.
    pub fn trips_to_sheet(&self) -> usize {
        let calls = self.calls.iter().filter(|call| call.began < self.engine);
        calls.map(Call::trips).sum()
    }

    /// The round trips in a row from her tap until the relay had her post, which the receipt waits
    /// for. A preflight counts, even if the browser has its answer from before.
    pub fn trips_to_receipt(&self) -> usize {
        let mut after_tap = self.calls.iter().filter(|call| call.began > self.tap);
        let post = after_tap.find(|call| call.is_post());
        self.trips_until(post.expect("her tap posts"))
    }

    /// The longest row of round trips after her tap that ends with this call.
    fn trips_until(&self, last: &Call) -> usize {
        let is_earlier = |call: &&Call| {
            call.began > self.tap && call.ended.is_some_and(|ended| ended <= last.began)
        };
        let earlier = self.calls.iter().filter(is_earlier);
        last.trips()
            + earlier
                .map(|call| self.trips_until(call))
                .max()
                .unwrap_or(0)
    }

    /// The counts and the times, as a sentence.
    pub fn summary(&self) -> String {
        let [sheet, engine, receipt] = [self.sheet, self.engine, self.receipt - self.tap]
            .map(|milliseconds| Duration::from_secs_f64(milliseconds / 1_000.0));
        format!(
            "From the link to the sheet: {sheet:.1?} and {} round trips. Lend works after \
             {engine:.1?}. From her tap to the receipt: {receipt:.1?} and {} round trips.",
            self.trips_to_sheet(),
            self.trips_to_receipt(),
        )
    }

    /// Fails unless each of her two waits took at most two round trips.
    #[track_caller]
    pub fn assert_few_trips(&self) {
        let trips = [self.trips_to_sheet(), self.trips_to_receipt()];
        assert!(
            trips.iter().all(|count| (1..=2).contains(count)),
            "{trips:?} in {self:#?}"
        );
    }
}

impl Call {
    fn parse(call: &Value) -> Self {
        Self {
            method: call["method"].as_str().unwrap().to_owned(),
            path: call["path"].as_str().unwrap().to_owned(),
            needs_preflight: call["needs_preflight"] == true,
            began: call["began"].as_f64().unwrap(),
            ended: call["ended"].as_f64(),
        }
    }

    /// Whether it leaves a message in a mailbox.
    fn is_post(&self) -> bool {
        let name = self.path.strip_prefix("/v1/mailboxes/");
        let is_name = |name: &str| name.bytes().all(|byte| byte.is_ascii_hexdigit());
        self.method == "POST" && name.is_some_and(is_name)
    }

    fn trips(&self) -> usize {
        1 + usize::from(self.needs_preflight)
    }
}
