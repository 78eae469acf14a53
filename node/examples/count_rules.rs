//! A module that adds an operation, a command and a page, in a program that lists only it.

use std::process::ExitCode;

use allod_api::operations;
use allod_cli::{
    Commands, Place, commands,
    terminal::{
        CliResult, Session, arguments::NoArgs, help_notes::HelpNotes, screen::print_message,
    },
};
use allod_handlers::{
    routes,
    server::{Api, Logic, Reply},
};
use allod_interface::Interface;
use allod_messages::{Catalogue, msg};
use allod_node::Modules;
use allod_page::framework::{PageContext, PageResult, Routes, Screens, Tab, parts::headline};
use allod_protocol::exchanges::rules::ListRules;

operations! {
    /// Counts the rules.
    GET "/v1/rule-count" CountRules -> usize;
}

static LOGIC: Logic = Logic {
    routes: || routes!("rules", [count_rules]),
    ..Logic::NONE
};

/// The type of a handler's last argument decides its route.
async fn count_rules(api: Api, _: CountRules) -> Reply<usize> {
    let (rules, _) = api.output(ListRules).await?;
    Ok(rules.len())
}

static INTERFACE: Interface = Interface {
    screens: &RuleScreens,
    commands: &[Commands::new::<RuleCommand>(Place::After("rule")).below("request")],
    catalogues: &[Catalogue {
        english: "rule-count = Rules: { $count }\nhelp-request-count = Count your rules\n",
        french: "rule-count = Règles : { $count }\nhelp-request-count = Compter vos règles\n",
    }],
    ..Interface::NONE
};

commands! {
    RuleCommand { Count(NoArgs) => print_count, HelpNotes::default(); }
}

async fn print_count(session: &Session, _: NoArgs) -> CliResult {
    // With `--json`, this prints the answer and ends the command.
    let count = session.call_or_print_json(CountRules::new()).await?;
    print_message(msg!("rule-count", count))
}

struct RuleScreens;

impl Screens for RuleScreens {
    fn routes(&self) -> Routes {
        Routes::new().get("/rule-count", show_count)
    }
}

async fn show_count(context: PageContext) -> PageResult {
    let count = context.call(CountRules::new()).await?;
    let screen = context.screen(Tab::Companies, "page-rules");
    screen.show(headline(msg!("rule-count", count)))
}

fn main() -> ExitCode {
    static MODULES: Modules = Modules {
        logic: &[&LOGIC],
        interfaces: &[&INTERFACE],
    };
    allod_node::program::main(&MODULES)
}
