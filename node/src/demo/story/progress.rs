//! The steps of the demo, and the output that announces them.

use allod_messages::Message;
use serde::Serialize;

use allod_cli::terminal::screen::{is_json, print, translate};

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
    Checkout,
}

impl Step {
    fn message_id(self) -> &'static str {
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
            Self::Checkout => "demo-checkout",
        }
    }
}

/// The steps that have begun.
#[derive(Default)]
pub struct DemoProgress {
    steps: Vec<Step>,
}

impl DemoProgress {
    /// Announces a step.
    pub fn begin(&mut self, step: Step) {
        self.steps.push(step);
        print_unless_json(&format!(
            "{}. {}",
            self.steps.len(),
            translate(step.message_id())
        ));
    }

    /// Prints a result of the current step.
    pub fn report(&self, result: impl Into<Message>) {
        print_unless_json(&format!("   {}", translate(result)));
    }

    /// The number of the current step, from 1.
    pub fn current_number(&self) -> usize {
        self.steps.len()
    }

    pub fn into_steps(self) -> Vec<Step> {
        self.steps
    }
}

fn print_unless_json(line: &str) {
    if !is_json() {
        // The checks go on if nobody reads, and the exit code reports their result.
        let _ = print(line);
    }
}
