//! Timers and tasks, which tokio provides on a computer and the browser on a phone.

use std::{
    future::poll_fn,
    pin::{Pin, pin},
    task::Poll,
    time::Duration,
};

/// A future without a result, which may move to another thread.
pub type Task = Pin<Box<dyn Future<Output = ()> + Send>>;

/// Timers and tasks.
pub trait Scheduler: Send + Sync + 'static {
    /// Ends when this time has passed since the call.
    fn sleep(&self, time: Duration) -> Task;

    /// Starts a task that nobody waits for.
    fn spawn(&self, task: Task);
}

impl dyn Scheduler {
    /// The output of `work`, or `None` if it is not there within this time from the call.
    pub fn timeout<F: Future>(
        &self,
        timeout: Duration,
        work: F,
    ) -> impl Future<Output = Option<F::Output>> + use<F> {
        let mut elapsed = self.sleep(timeout);
        async move {
            let mut work = pin!(work);
            poll_fn(|context| match work.as_mut().poll(context) {
                Poll::Ready(output) => Poll::Ready(Some(output)),
                Poll::Pending => elapsed.as_mut().poll(context).map(|()| None),
            })
            .await
        }
    }
}

/// The timers and tasks of the caller's tokio runtime.
#[cfg(not(target_arch = "wasm32"))]
pub struct Tokio;

#[cfg(not(target_arch = "wasm32"))]
impl Scheduler for Tokio {
    fn sleep(&self, time: Duration) -> Task {
        Box::pin(tokio::time::sleep(time))
    }

    fn spawn(&self, task: Task) {
        tokio::spawn(task);
    }
}
