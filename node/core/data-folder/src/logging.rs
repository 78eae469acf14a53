//! The daemon's log, which goes to stderr.
//!
//! No line contains a value, path, address or name. Libraries do log those, so their warnings and
//! errors are redacted, and their other lines are dropped.
//!
//! `ALLOD_LOG` sets the level: `off`, `error`, `warn`, `info` (the default), `debug` or `trace`.
//! Warnings that other nodes can cause are rate-limited by [`allod_runtime::log_limiter`].

mod libraries;

use std::{
    env,
    io::{self, IsTerminal},
};

use tracing_subscriber::{
    Layer, Registry,
    filter::{LevelFilter, Targets},
    fmt::{self, MakeWriter},
    layer::SubscriberExt,
};

use self::libraries::LibraryLog;

const LEVEL_VARIABLE: &str = "ALLOD_LOG";
/// Lines are written in full only from the crates whose names begin with this.
const OWN_CRATE_PREFIX: &str = "allod";

/// Starts logging, unless it has been started already.
pub fn start() {
    let colours =
        io::stderr().is_terminal() && env::var_os("NO_COLOR").is_none_or(|value| value.is_empty());
    let level = parse_level(env::var(LEVEL_VARIABLE).ok().as_deref());
    let subscriber = tracing_subscriber::registry().with(build_layer(io::stderr, level, colours));
    if tracing::subscriber::set_global_default(subscriber).is_ok() {
        LibraryLog::new(io::stderr).install_as_logger(level);
    }
}

fn parse_level(name: Option<&str>) -> LevelFilter {
    match name.map(str::to_ascii_lowercase).as_deref() {
        Some("off") => LevelFilter::OFF,
        Some("error") => LevelFilter::ERROR,
        Some("warn") => LevelFilter::WARN,
        Some("debug") => LevelFilter::DEBUG,
        Some("trace") => LevelFilter::TRACE,
        _ => LevelFilter::INFO,
    }
}

/// Builds the logging layer, which writes our own crates' lines in full, and only redacted warnings
/// and errors of libraries.
fn build_layer<W>(writer: W, level: LevelFilter, colours: bool) -> impl Layer<Registry>
where
    W: for<'a> MakeWriter<'a> + Clone + Send + Sync + 'static,
{
    let ours = Targets::new().with_target(OWN_CRATE_PREFIX, level);
    let libraries = LibraryLog::new(writer.clone()).into_layer(level);
    let own_lines = fmt::layer()
        .with_writer(writer)
        .with_ansi(colours)
        .with_filter(ours);
    // `and_then` would apply the level of the libraries to both.
    vec![own_lines.boxed(), libraries.boxed()]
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
        let subscriber =
            tracing_subscriber::registry().with(build_layer(move || writer.clone(), level, false));
        tracing::subscriber::with_default(subscriber, work);
        String::from_utf8(written.0.lock().unwrap().clone()).unwrap()
    }

    #[test]
    fn a_warning_of_a_library_shows_its_place_and_none_of_its_values() {
        let text = said(LevelFilter::TRACE, || {
            let _span =
                tracing::error_span!(target: "libp2p_swarm", "dial", peer = "canary").entered();
            tracing::error!(target: "libp2p_swarm", "dialled canary");
            tracing::warn!(target: "quinn", address = "canary");
            tracing::info!(target: "quinn", "canary");
            tracing::trace!(target: "allod_daemon", "ours");
        });
        assert_eq!(text.lines().count(), 3, "{text}");
        assert_eq!(text.matches(module_path!()).count(), 2, "{text}");
        assert!(text.contains("ours") && !text.contains("canary"), "{text}");
    }

    #[test]
    fn the_level_also_applies_to_libraries() {
        let lines = |level| {
            said(level, || tracing::warn!(target: "quinn", "a warning"))
                .lines()
                .count()
        };
        assert_eq!(
            [LevelFilter::OFF, LevelFilter::ERROR, LevelFilter::WARN].map(lines),
            [0, 0, 1]
        );
    }

    #[test]
    fn a_flood_of_warnings_takes_few_lines_and_hides_no_other() {
        let text = said(LevelFilter::INFO, || {
            for _ in 0..10_000 {
                tracing::warn!(target: "quinn", "provoked");
            }
            tracing::error!(target: "quinn", "another");
        });
        assert_eq!(text.matches("WARN").count(), 14, "{text}");
        assert!(
            text.contains("times=8192") && text.contains("ERROR"),
            "{text}"
        );
    }

    #[test]
    fn a_line_from_the_log_crate_keeps_its_text_only_if_that_is_constant() {
        if is_alone() {
            start();
            let value = String::from("canary");
            log::warn!("a constant text");
            log::error!(target: value.as_str(), "cannot open {value}");
            log::info!("canary");
            return;
        }

        let name =
            "logging::tests::a_line_from_the_log_crate_keeps_its_text_only_if_that_is_constant";
        let child = alone("export ALLOD_LOG=trace", name).output().unwrap();
        let text = String::from_utf8_lossy(&child.stderr);
        assert!(
            text.contains("a constant text") && text.contains("ERROR"),
            "{text}"
        );
        assert!(!text.contains("canary"), "{text}");
    }

    #[test]
    fn a_log_that_nobody_takes_ends_nothing() {
        if is_alone() {
            start();
            tracing::error!("nobody reads this");
            return;
        }

        let mut child = alone(
            "exec 2>/dev/full",
            "logging::tests::a_log_that_nobody_takes_ends_nothing",
        );
        let child = child.output().unwrap();
        let said = String::from_utf8_lossy(&child.stdout);
        assert!(
            child.status.success() && said.contains("1 passed"),
            "{said}"
        );
    }

    #[test]
    fn a_level_that_is_none_is_the_usual_one() {
        assert_eq!(parse_level(Some("DEBUG")), LevelFilter::DEBUG);
        assert_eq!(
            (parse_level(Some("libp2p=trace")), parse_level(None)),
            (LevelFilter::INFO, LevelFilter::INFO)
        );
    }
}
