//! The daemon's log, which writes only this project's own lines to stderr.
//!
//! Libraries log addresses and peers, so their lines are filtered out at every level. Our own lines contain no value,
//! path, address or name. `ALLOD_LOG` sets the level: `off`, `error`, `warn`, `info` (the default), `debug` or `trace`.
//! Warnings that other nodes can cause are rate-limited by [`allod_core::log_limiter`].

use std::{
    env,
    io::{self, IsTerminal},
};

use tracing_subscriber::{
    Layer, Registry,
    filter::{LevelFilter, Targets},
    fmt::{self, MakeWriter},
    layer::SubscriberExt,
    util::SubscriberInitExt,
};

const LEVEL: &str = "ALLOD_LOG";
/// Lines are let through only from the crates whose names begin with this.
const OURS: &str = "allod";
/// The target of the engine's steps, which only `trace` shows. They are logged at the level `debug`, because the level
/// below it is not compiled: libraries have hundreds of such lines.
pub const STEPS: &str = "allod_steps";

/// Starts logging, unless it has been started already.
pub fn start() {
    let colours = io::stderr().is_terminal() && env::var_os("NO_COLOR").is_none_or(|value| value.is_empty());
    let layer = layer(io::stderr, level(env::var(LEVEL).ok().as_deref()), colours);
    let _ = tracing_subscriber::registry().with(layer).try_init();
}

fn level(word: Option<&str>) -> LevelFilter {
    match word.map(str::to_ascii_lowercase).as_deref() {
        Some("off") => LevelFilter::OFF,
        Some("error") => LevelFilter::ERROR,
        Some("warn") => LevelFilter::WARN,
        Some("debug") => LevelFilter::DEBUG,
        Some("trace") => LevelFilter::TRACE,
        _ => LevelFilter::INFO,
    }
}

fn layer<W>(writer: W, level: LevelFilter, colours: bool) -> impl Layer<Registry>
where
    W: for<'a> MakeWriter<'a> + Send + Sync + 'static,
{
    let steps = if level == LevelFilter::TRACE { level } else { LevelFilter::OFF };
    let ours = Targets::new().with_target(OURS, level).with_target(STEPS, steps);
    fmt::layer().with_writer(writer).with_ansi(colours).with_filter(ours)
}

#[cfg(test)]
mod tests {
    use std::sync::{Arc, Mutex};

    use allod_platform::isolation::{alone, is_alone};

    use super::*;

    #[derive(Clone, Default)]
    struct Written(Arc<Mutex<Vec<u8>>>);

    impl io::Write for Written {
        fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
            self.0.lock().unwrap().extend_from_slice(bytes);
            Ok(bytes.len())
        }

        fn flush(&mut self) -> io::Result<()> {
            Ok(())
        }
    }

    /// Returns what is logged at this level while `work` runs.
    fn said(level: LevelFilter, work: impl FnOnce()) -> String {
        let written = Written::default();
        let writer = written.clone();
        let subscriber = tracing_subscriber::registry().with(layer(move || writer.clone(), level, false));
        tracing::subscriber::with_default(subscriber, work);
        String::from_utf8(written.0.lock().unwrap().clone()).unwrap()
    }

    #[test]
    fn lines_of_libraries_are_not_let_through_at_any_level() {
        let text = said(LevelFilter::TRACE, || {
            tracing::error!(target: "libp2p_swarm", "dialled /ip4/192.0.2.1/tcp/1");
            tracing::error!(target: "quinn", "an address");
            tracing::debug!(target: "allod_daemon", "ours");
        });
        assert_eq!((text.lines().count(), text.contains("ours")), (1, true), "{text}");
    }

    #[test]
    fn only_the_level_trace_shows_the_steps_of_the_engine() {
        let shows = |level| said(level, || tracing::debug!(target: STEPS, "a step")).contains("a step");
        assert_eq!([LevelFilter::DEBUG, LevelFilter::TRACE].map(shows), [false, true]);
    }

    #[test]
    fn a_log_that_nobody_takes_ends_nothing() {
        if is_alone() {
            start();
            tracing::error!("nobody reads this");
            return;
        }
        let mut child = alone("exec 2>/dev/full", "logging::tests::a_log_that_nobody_takes_ends_nothing");
        let child = child.output().unwrap();
        let said = String::from_utf8_lossy(&child.stdout);
        assert!(child.status.success() && said.contains("1 passed"), "{said}");
    }

    #[test]
    fn a_level_that_is_none_is_the_usual_one() {
        assert_eq!(level(Some("DEBUG")), LevelFilter::DEBUG);
        assert_eq!((level(Some("libp2p=trace")), level(None)), (LevelFilter::INFO, LevelFilter::INFO));
    }
}
