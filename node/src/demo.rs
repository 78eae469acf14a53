//! `allod demo`: its [`story`], its shop's website, and the [`fence`] around its nodes.

pub mod fence;
pub mod shop;
pub mod story;
pub mod web;

use allod_cli::{Commands, Place, node::run_by_program, terminal::help_notes::HelpNotes};
use allod_interface::Interface;
use clap::{Args, Subcommand};

#[derive(Args)]
pub struct DemoArgs {
    #[arg(long)]
    pub keep: bool,
    #[command(subcommand)]
    pub action: Option<DemoAction>,
}

#[derive(Subcommand)]
pub enum DemoAction {
    Customer {
        invitation: String,
    },
    /// What `demo` starts to run its nodes.
    #[command(hide = true)]
    Host,
}

commands! {
    /// The command, which [`crate::program`] runs itself.
    DemoCommand {
        Demo(DemoArgs) => run_by_program,
            HelpNotes::keys(concat!(
                r#"{"steps","pages"?:{"ana","shop"},"homes"?,"next"}; "#,
                r#"customer: {"home","name","words":[6]}"#
            ));
    }
}

/// The demo, which needs all four modules.
pub static INTERFACE: Interface = Interface {
    commands: &[Commands::new::<DemoCommand>(Place::Before("open"))],
    catalogues: &[catalogue!["demo", "other"]],
    ..Interface::NONE
};
