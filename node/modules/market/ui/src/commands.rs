//! The market's commands, and their place among the others.

mod buying;
mod selling;

use allod_api::{
    ChoiceJson, ComparedJson, OwnOfferJson, QuoteRequestJson, QuoteRequestSentJson,
    ReceivedQuoteRequestJson,
};
use allod_cli::{
    Commands, Place,
    terminal::{arguments::PagingArgs, help_notes::HelpNotes},
};

pub static COMMANDS: [Commands; 1] = [Commands::new::<TopCommand>(Place::After("terms"))];

commands! {
    /// The commands at the top.
    TopCommand {
        #[command(subcommand)]
        Quote(QuoteCommand) => QuoteCommand::run, HelpNotes::group(QuoteCommand::notes);
        #[command(subcommand)]
        Offer(OfferCommand) => OfferCommand::run, HelpNotes::group(OfferCommand::notes);
    }
}

commands! {
    /// Quote requests.
    QuoteCommand {
        #[command(flatten)]
        Actions(buying::quote_request::Action) => buying::quote_request::quote_request,
            HelpNotes::json::<QuoteRequestJson>()
                .with_option::<QuoteRequestSentJson>("send")
                .example("allod quote add 'Cheaper electricity' --category energy --area FR");
        Received(selling::QuoteRequestsArgs) => selling::quote_requests,
            HelpNotes::items::<ReceivedQuoteRequestJson>();
    }
}

commands! {
    /// Offers, for those who choose them and those who make them.
    OfferCommand {
        #[command(flatten)]
        Actions(buying::offer::Action) => buying::offer::offer,
            HelpNotes::items::<ComparedJson>().with_option::<ChoiceJson>("accept");
        Sent(PagingArgs) => selling::offers, HelpNotes::items::<OwnOfferJson>();
    }
}
