//! The household's commands, and their places among the others.

mod answers;
mod bills;
mod collect;
mod companies;
mod insights;
mod letters;
mod mail;
mod payments;
mod requests;
mod today;

use allod_api::{
    AcceptedDocumentsJson, CollectedJson, CompanyJson, ComputedAnswerJson, ContractJson,
    CorrectionJson, DirectoryJson, DocumentJson, DuplicatesJson, Items, MailAccountJson,
    MailQuestionsJson, MailSyncedJson, OwedJson, PaymentJson, SavedFileJson, SenderJson, SumJson,
    UnsubscribeJson, UpcomingJson,
};
use allod_cli::{
    Commands, Place, Runnable,
    records::search,
    rights,
    terminal::{
        CliResult, Session,
        arguments::{NoArgs, VerbOr},
        help_notes::HelpNotes,
    },
};
use allod_imports_ui::commands::batch::ImportArgs;

pub static COMMANDS: [Commands; 5] = [
    Commands::new::<TopCommand>(Place::After("data")),
    Commands::new::<SearchCommand>(Place::After("search")).below("data"),
    Commands::new::<AnswersCommand>(Place::After("remove")).below("data"),
    Commands::new::<CompanyCommand>(Place::Before("breach")).below("company"),
    Commands::new::<LetterCommand>(Place::After("withdraw")).below("letter"),
];

commands! {
    /// The commands at the top. The first two say more than those that they replace.
    TopCommand {
        Today(NoArgs) => today::today, HelpNotes::json::<today::TodayJson>();
        Import(VerbOr<ImportArgs, ImportCommand>) => import,
            allod_imports_ui::tree::notes().with_subcommands(ImportCommand::notes);
        #[command(subcommand)]
        Mail(mail::MailAction) => mail::mail,
            HelpNotes::items::<MailAccountJson>()
                .with_option::<Items<MailSyncedJson>>("sync")
                .with_option::<MailQuestionsJson>("questions")
                .example("allod mail add ana@post.example");
        #[command(subcommand)]
        Bill(bills::Action) => bills::documents,
            HelpNotes::items::<DocumentJson>()
                .with_option::<SavedFileJson>("save")
                .with_option::<OwedJson>("owed, earlier, statement")
                .with_option::<UpcomingJson>("upcoming")
                .with_option::<AcceptedDocumentsJson>("accept")
                .with_option::<SenderJson>("sender")
                .with_option::<allod_api::TransferJson>("transfer")
                .example("allod bill list --due");
        #[command(subcommand)]
        Contract(insights::contract::Action) => insights::contract::contract,
            HelpNotes::items::<ContractJson>()
                .with_option::<ContractJson>("show, correct")
                .example("allod contract correct Macif --renews 2031-04-01 --notice '2 months'");
        Spending(VerbOr<insights::InsightsArgs, SpendingCommand>) => spending,
            HelpNotes::items::<SumJson>()
                .with_subcommands(SpendingCommand::notes);
    }
}

commands! {
    /// The subcommands of `import`.
    ImportCommand {
        #[command(flatten)]
        Actions(allod_imports_ui::tree::ImportCommand) => Runnable::run,
            HelpNotes::group(allod_imports_ui::tree::ImportCommand::notes);
        #[command(subcommand)]
        Folder(collect::Action) => collect::collect,
            HelpNotes::items::<CollectedJson>().example("allod import folder add ~/Downloads");
    }
}

commands! {
    /// The subcommands of `spending`.
    SpendingCommand {
        Show(insights::InsightsArgs) => insights::insights, HelpNotes::items::<SumJson>();
        Payments(payments::PaymentsArgs) => payments::payments,
            HelpNotes::items::<PaymentJson>()
                .example("allod spending payments --category groceries --since 30d");
        Duplicates(insights::duplicates::DuplicatesArgs) => insights::duplicates::duplicates,
            HelpNotes::items::<DuplicatesJson>();
    }
}

commands! {
    /// The searches below `data`.
    SearchCommand {
        Search(search::SearchArgs) => insights::search, search::notes();
        Query(insights::QueryArgs) => insights::query,
            HelpNotes::keys(r#"{"items":[{COLUMN:VALUE}],"next"?}"#)
                .example("allod data query 'SELECT name, city FROM contact'");
    }
}

commands! {
    /// The computed answers below `data`.
    AnswersCommand {
        ShortAnswers(NoArgs) => answers::answers, HelpNotes::items::<ComputedAnswerJson>();
    }
}

commands! {
    /// A person's register of companies.
    CompanyCommand {
        #[command(flatten)]
        Actions(companies::Action) => companies::companies,
            HelpNotes::items::<CompanyJson>()
                .with_option::<DirectoryJson>("find, update")
                .with_option::<CorrectionJson>("corrections, undo")
                .with_option::<UnsubscribeJson>("unsubscribe")
                .example("allod company note 'Corner Shop' address");
    }
}

commands! {
    /// Requests to companies, which may also go by letter.
    LetterCommand {
        #[command(flatten)]
        Actions(requests::Action) => requests::run, rights::notes();
    }
}

async fn import(session: &Session, args: VerbOr<ImportArgs, ImportCommand>) -> CliResult {
    match args.subcommand {
        Some(command) => ImportCommand::run(session, command).await,
        None => insights::import(session, args.verb).await,
    }
}

async fn spending(
    session: &Session,
    args: VerbOr<insights::InsightsArgs, SpendingCommand>,
) -> CliResult {
    match args.subcommand {
        Some(command) => SpendingCommand::run(session, command).await,
        None => insights::insights(session, args.verb).await,
    }
}
