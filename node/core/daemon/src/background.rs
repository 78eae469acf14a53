//! Low-priority threads for work that strangers can cause. Under load, the owner's commands come
//! first.

use std::io;

use allod_platform::process;
use tokio::runtime::{Builder, Handle, Runtime};

/// With two threads, one connection's long task does not block the others.
const THREADS: usize = 2;

/// A runtime on low-priority threads, which end when this is dropped.
#[derive(Debug)]
pub struct Background(Option<Runtime>);

impl Background {
    /// Starts the threads.
    ///
    /// # Errors
    /// If the system can't create the runtime.
    pub fn start() -> io::Result<Self> {
        let runtime = Builder::new_multi_thread()
            .worker_threads(THREADS)
            .thread_name("background")
            .on_thread_start(process::lower_priority)
            .enable_all()
            .build()?;
        Ok(Self(Some(runtime)))
    }

    /// The runtime for low-priority tasks.
    #[must_use]
    pub fn handle(&self) -> &Handle {
        self.0
            .as_ref()
            .expect("it is there until this is dropped")
            .handle()
    }
}

impl Drop for Background {
    fn drop(&mut self) {
        // This may be dropped inside an async task, which must not block.
        if let Some(runtime) = self.0.take() {
            runtime.shutdown_background();
        }
    }
}

#[cfg(test)]
mod tests {
    use allod_platform::process::niceness;

    use super::*;

    #[tokio::test]
    async fn what_runs_in_the_background_gives_way_and_nothing_else_does() {
        let before = niceness();
        let background = Background::start().unwrap();
        // 19 is the highest niceness, so it can't be raised further.
        assert_eq!(
            background
                .handle()
                .spawn(async { niceness() })
                .await
                .unwrap()
                > before,
            before < 19
        );
        assert_eq!(niceness(), before);
    }
}
