//! The steps of the demo, and the output that announces them.

use allod_messages::Message;
use serde::Serialize;

use crate::terminal::screen::{is_json, print, translate};

/// A step that the demo checks.
#[derive(Clone, Copy, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Step {
    Pair,
    Ask,
    Lend,
    Change,
    TakeBack,
    Verify,
    Import,
    Offers,
    Counter,
}

impl Step {
    fn message(self) -> &'static str {
        match self {
            Self::Pair => "demo-pair",
            Self::Ask => "demo-ask",
            Self::Lend => "demo-lend",
            Self::Change => "demo-change",
            Self::TakeBack => "demo-take-back",
            Self::Verify => "demo-verify",
            Self::Import => "demo-import",
            Self::Offers => "demo-offers",
            Self::Counter => "demo-counter",
        }
    }
}

/// The steps that have begun.
#[derive(Default)]
pub struct Progress {
    steps: Vec<Step>,
}

impl Progress {
    /// Announces a step.
    pub fn begin(&mut self, step: Step) {
        self.steps.push(step);
        tell(&format!(
            "{}. {}",
            self.steps.len(),
            translate(step.message())
        ));
    }

    /// Prints a result of the current step.
    pub fn report(&self, result: impl Into<Message>) {
        tell(&format!("   {}", translate(result)));
    }

    /// The number of the current step, from 1.
    pub fn current(&self) -> usize {
        self.steps.len()
    }

    pub fn into_steps(self) -> Vec<Step> {
        self.steps
    }
}

fn tell(line: &str) {
    if !is_json() {
        // The checks go on if nobody reads, and the exit code reports their result.
        let _ = print(line);
    }
}
