//! The warnings and errors of libraries, without their values.
//!
//! Libraries put peers, addresses, paths and whole messages into their warnings. So a line is made
//! only of what was compiled into the program: the module, the line number, and the text if it is a
//! constant. `tracing` does not tell whether a text is constant, so its events show only their
//! location.
//!
//! A stranger can provoke some warnings at will. Each location is therefore logged only when its
//! count doubles, so a billion warnings take 30 lines.

use std::{
    collections::BTreeMap,
    io::Write,
    sync::{Mutex, PoisonError},
};

use tracing::Event;
use tracing_subscriber::{
    Layer, Registry,
    filter::{LevelFilter, Targets},
    fmt::{
        MakeWriter,
        format::Writer,
        time::{FormatTime, SystemTime},
    },
    layer::Context,
};

use super::OWN_CRATE_PREFIX;

/// Writes what libraries report through `tracing` or `log`.
pub(super) struct LibraryLog<W> {
    writer: W,
    /// The occurrences by module and line. It is bounded by the number of log statements in the
    /// program.
    counts: Mutex<BTreeMap<(&'static str, u32), u64>>,
}

impl<W: for<'a> MakeWriter<'a> + Send + Sync + 'static> LibraryLog<W> {
    pub(super) fn new(writer: W) -> Self {
        Self {
            writer,
            counts: Mutex::default(),
        }
    }

    /// Receives the events of `tracing`.
    pub(super) fn into_layer(self, level: LevelFilter) -> impl Layer<Registry> {
        let level = level.min(LevelFilter::WARN);
        self.with_filter(
            Targets::new()
                .with_default(level)
                .with_target(OWN_CRATE_PREFIX, LevelFilter::OFF),
        )
    }

    /// Receives the records of `log`. Its bridge to `tracing` would hide which texts are constant.
    pub(super) fn install_as_logger(self, level: LevelFilter) {
        if log::set_logger(Box::leak(Box::new(self))).is_ok() {
            log::set_max_level(match level {
                LevelFilter::OFF => log::LevelFilter::Off,
                LevelFilter::ERROR => log::LevelFilter::Error,
                _ => log::LevelFilter::Warn,
            });
        }
    }

    /// Logs a library's warning or error at its 1st, 2nd, 4th and so on occurrence. It takes only
    /// static strings, so that no personal value can be passed.
    fn report(
        &self,
        level: &'static str,
        module: Option<&'static str>,
        line: Option<u32>,
        text: Option<&'static str>,
    ) {
        let module = module.unwrap_or("library");
        let line = line.unwrap_or_default();
        let times = self.increment(module, line);
        if !times.is_power_of_two() {
            return;
        }

        let mut time = String::new();
        let _ = SystemTime.format_time(&mut Writer::new(&mut time));
        let text = text.unwrap_or("(text withheld)");
        let entry = format!("{time} {level:>5} {module}:{line}: {text} times={times}\n");
        // A log that can't be written must not stop the node.
        let _ = self.writer.make_writer().write_all(entry.as_bytes());
    }

    /// Counts one more occurrence of the log statement at this place, and returns its total.
    fn increment(&self, module: &'static str, line: u32) -> u64 {
        let mut counts = self.counts.lock().unwrap_or_else(PoisonError::into_inner);
        let times = counts.entry((module, line)).or_default();
        *times += 1;
        *times
    }
}

impl<W: for<'a> MakeWriter<'a> + Send + Sync + 'static> Layer<Registry> for LibraryLog<W> {
    fn on_event(&self, event: &Event<'_>, _: Context<'_, Registry>) {
        let metadata = event.metadata();
        self.report(
            metadata.level().as_str(),
            metadata.module_path(),
            metadata.line(),
            None,
        );
    }
}

impl<W: for<'a> MakeWriter<'a> + Send + Sync + 'static> log::Log for LibraryLog<W> {
    fn enabled(&self, metadata: &log::Metadata<'_>) -> bool {
        metadata.level() <= log::max_level()
    }

    fn log(&self, record: &log::Record<'_>) {
        if log::Log::enabled(self, record.metadata()) {
            self.report(
                record.level().as_str(),
                record.module_path_static(),
                record.line(),
                record.args().as_str(),
            );
        }
    }

    fn flush(&self) {}
}
