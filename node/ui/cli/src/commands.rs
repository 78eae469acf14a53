//! The core's tree of commands.
//!
//! The verbs of the main job stand at the top. All else is a noun with subcommands, as in
//! `allod backup list`. Each command's options and function are in its feature's module, and its
//! texts are in the catalogues, under `help-` and its words.

use allod_api::{
    AddressesJson, AgentJson, AgreementJson, AppJson, AskJson, AskedJson, BackupsJson, BreachJson,
    DeviceJson, DoctorJson, DoneJson, EntryJson, FieldJson, ForgottenJson, GaveBackJson, GiftJson,
    GrantJson, GrantedJson, InvitationJson, Items, MessageJson, OpenedJson, PeerJson,
    ProtectionJson, ReachJson, RecordJson, RelayJson, RelocationJson, RemovedJson,
    ReportedBreachJson, ResumedJson, RevokedJson, RuleJson, StatusJson, StoppedJson, TermsJson,
    ThreadJson, UsedJson, VaultJson, VerifiedJson, WrittenJson,
};

use crate::{
    Runnable, addresses, app_address, asks, assistants, backup, breaches, daily_backups, devices,
    domain, events, export, gifts, grants, log, node, pairing, peers, reach, records,
    relationships, relays, relocation, rights, rules, store,
    terminal::{
        CliResult, Session,
        arguments::{ActionArgs, NoArgs, OpenArgs, PassphraseFileArgs, ServiceAction, VerbOr},
        help_notes::HelpNotes,
        service,
    },
    terms, threads, today,
};

impl CliCommand {
    /// The passphrase option of a command that saves her data, which must also work from a
    /// read-only disk. Other commands have none.
    #[must_use]
    pub fn rescue_options(&self) -> Option<&PassphraseFileArgs> {
        match self {
            Self::Export(args) => Some(&args.rescue),
            Self::Backup(BackupCommand::Create(args)) => Some(&args.rescue),
            _ => None,
        }
    }
}

commands! {
    /// A command at the top: a verb of the main job, or a noun. The manual lists them in this
    /// order.
    CliCommand {
        Open(OpenArgs) => node::open::open, HelpNotes::json::<OpenedJson>();
        Init(node::InitArgs) => node::init,
            HelpNotes::keys(r#"{"node","name","phrase":[24 words],"home"}"#);
        Start(node::start::StartArgs) => node::start::start,
            HelpNotes::keys(r#"{"ready":true,"listen":[…],"socket","started","vault"}"#);
        Run(node::RunArgs) => node::run_by_program,
            HelpNotes::keys(r#"{"ready":true,"listen":[…],"announce"?:[…],"socket","gateway"?,"role"}"#);
        Stop(NoArgs) => node::stop::stop, HelpNotes::json::<StoppedJson>();
        Restart(PassphraseFileArgs) => node::start::restart, HelpNotes::json::<StatusJson>();
        Status(NoArgs) => node::status, HelpNotes::json::<StatusJson>().with_ask_reminder();
        Lock(NoArgs) => node::lock, HelpNotes::json::<VaultJson>();
        Unlock(node::UnlockArgs) => node::unlock,
            HelpNotes::json::<VaultJson>().with_ask_reminder();
        Doctor(node::DoctorArgs) => node::doctor, HelpNotes::json::<DoctorJson>();
        Service(ActionArgs<ServiceAction>) => service::service,
            HelpNotes::keys(r#"{"installed","running","file"}"#).example("allod service status");
        Pair(pairing::PairArgs) => pairing::pair,
            HelpNotes::keys(concat!(
                r#"{"invitation","expires"} if it invites, "#,
                r#"then {"peer","words":[6],"emoji":[7],"confirmed"}"#
            ));
        Set(records::set::SetArgs) => records::set::set,
            HelpNotes::json::<WrittenJson>().example("allod set contact/me/phone").with_ask_reminder();
        Get(records::get::GetArgs) => records::get::get,
            HelpNotes::items::<FieldJson>().example("allod get contact/me/phone").with_ask_reminder();
        Ask(asks::AskArgs) => asks::ask,
            HelpNotes::json::<AskedJson>().example("allod ask Ana contact/me/phone --purpose delivery");
        #[command(subcommand)]
        Request(RequestCommand) => RequestCommand::run,
            HelpNotes::group(RequestCommand::notes);
        Lend(grants::GrantArgs) => grants::grant,
            HelpNotes::json::<GrantedJson>()
                .example("allod lend 'Corner Shop' contact/me/phone --purpose delivery")
                .with_ask_reminder();
        Loans(VerbOr<grants::GrantsArgs, LoansCommand>) => loans,
            HelpNotes::items::<GrantJson>().example("allod loans").with_ask_reminder()
                .with_subcommands(LoansCommand::notes);
        // Receipts that people have saved name this word as the way to withdraw consent.
        #[command(alias = "revoke")]
        TakeBack(grants::revoke::RevokeArgs) => grants::revoke::revoke,
            HelpNotes::json::<RevokedJson>()
                .example("allod take-back 'Corner Shop' contact/me/phone")
                .with_ask_reminder();
        Log(VerbOr<log::LogArgs, LogCommand>) => log,
            HelpNotes::items::<EntryJson>().with_option::<VerifiedJson>("--verify")
                .with_subcommands(LogCommand::notes);
        Today(NoArgs) => today::today, HelpNotes::json::<today::TodayJson>();
        Export(export::ExportArgs) => export::export,
            HelpNotes::keys(
                concat!(
                    r#"{"allod","exported","records":[{"record","fields":{…},"about"?}]}; "#,
                    r#"--to: {"records","file","originals"?}"#
                )
            );
        #[command(subcommand)]
        Data(DataCommand) => DataCommand::run, HelpNotes::group(DataCommand::notes);
        #[command(subcommand)]
        Company(CompanyCommand) => CompanyCommand::run,
            HelpNotes::group(CompanyCommand::notes);
        #[command(subcommand)]
        Letter(rights::Action) => rights::rights, rights::notes();
        #[command(subcommand)]
        Peer(PeerCommand) => PeerCommand::run, HelpNotes::group(PeerCommand::notes);
        #[command(subcommand)]
        Message(MessageCommand) => MessageCommand::run,
            HelpNotes::group(MessageCommand::notes);
        #[command(subcommand)]
        Terms(TermsCommand) => TermsCommand::run, HelpNotes::group(TermsCommand::notes);
        #[command(subcommand)]
        Backup(BackupCommand) => BackupCommand::run,
            HelpNotes::group(BackupCommand::notes);
        #[command(subcommand)]
        Device(DeviceCommand) => DeviceCommand::run,
            HelpNotes::group(DeviceCommand::notes);
        Passphrase(backup::passphrase::PassphraseArgs) => backup::passphrase::passphrase,
            HelpNotes::json::<ProtectionJson>();
        Relay(relays::RelayArgs) => relays::relay,
            HelpNotes::items::<RelayJson>().example("allod relay add relay.example");
        #[command(subcommand)]
        Assistant(AssistantCommand) => AssistantCommand::run,
            HelpNotes::group(AssistantCommand::notes);
        #[command(subcommand)]
        Admin(AdminCommand) => AdminCommand::run, HelpNotes::group(AdminCommand::notes);
    }
}

commands! {
    /// Asks for grants, which the user reads as requests.
    RequestCommand {
        #[command(flatten)]
        Actions(asks::AsksAction) => asks::asks,
            HelpNotes::items::<AskJson>().example("allod request list");
        Answer(asks::AnswerArgs) => asks::answer,
            HelpNotes::json::<GrantedJson>().example("allod request list --in");
        Decline(asks::DeclineArgs) => asks::decline,
            HelpNotes::json::<DoneJson>().example("allod request list --in");
        #[command(subcommand)]
        Rule(rules::Action) => rules::rules,
            HelpNotes::items::<RuleJson>().example("allod request rule add refuse --purpose marketing");
    }
}

commands! {
    /// The subcommands of `loans`.
    LoansCommand {
        List(grants::GrantsArgs) => grants::grants,
            HelpNotes::items::<GrantJson>().with_ask_reminder();
        Show(grants::ShowArgs) => grants::show,
            HelpNotes::default().example("allod loans").with_ask_reminder();
        Used(grants::UsedArgs) => grants::used, HelpNotes::items::<UsedJson>().with_ask_reminder();
        Access(grants::access::AccessArgs) => grants::access::access,
            HelpNotes::items::<GrantJson>().example("allod loans access contact/me/phone").with_ask_reminder();
        Address(addresses::AddressesArgs) => addresses::addresses,
            HelpNotes::json::<AddressesJson>()
                .example("allod loans address 'Corner Shop' --use address/office");
        Receipt(terms::ReceiptArgs) => terms::receipt,
            HelpNotes::keys(concat!(
                r#"{"@context","@type","dct:identifier","dpv:hasProcess","#,
                r#""agreement","signatures",…}"#
            ))
                .example("allod loans receipt g-7f1k --format iso27560");
        GiveBack(grants::give_back::GiveBackArgs) => grants::give_back::give_back,
            HelpNotes::json::<GaveBackJson>().example("allod loans give-back g-27znhewh");
    }
}

commands! {
    /// The subcommands of `log`.
    LogCommand {
        Watch(events::WatchArgs) => events::watch,
            HelpNotes::keys(concat!(
                r#"{"event":"record_changed"|"record_removed"|"granted"|"revoked"|…,…}, "#,
                r#"one a line"#
            ));
    }
}

commands! {
    /// The node's own records.
    DataCommand {
        Me(records::me::MeArgs) => records::me::me, HelpNotes::items::<FieldJson>();
        List(records::get::ListArgs) => records::get::list,
            HelpNotes::items::<RecordJson>().with_ask_reminder();
        Search(records::search::SearchArgs) => records::search::search, records::search::notes();
        History(records::get::HistoryArgs) => records::get::history,
            HelpNotes::items::<FieldJson>().example("allod data history contact/me/phone");
        Remove(records::remove::RemoveArgs) => records::remove::remove,
            HelpNotes::json::<RemovedJson>().example("allod data remove contact/me/phone").with_ask_reminder();
        #[command(subcommand)]
        Gift(gifts::Action) => gifts::gifts,
            HelpNotes::items::<GiftJson>().example("allod data gift accept 'Corner Shop' invoice");
    }
}

commands! {
    /// What a person learns about companies.
    CompanyCommand {
        #[command(subcommand)]
        Breach(breaches::Action) => breaches::breaches, HelpNotes::items::<BreachJson>();
    }
}

commands! {
    /// Relationships, from the invitation to their end.
    PeerCommand {
        #[command(flatten)]
        Actions(peers::PeersAction) => peers::peers,
            HelpNotes::items::<PeerJson>().example("allod peer list").with_ask_reminder();
        Invite(pairing::InviteArgs) => pairing::invite,
            HelpNotes::keys(concat!(
                r#"{"invitation","link"?,"expires"}, "#,
                r#"{"peer","words":[6],"emoji":[7],"confirmed"}"#
            ));
        Accept(pairing::AcceptArgs) => pairing::accept,
            HelpNotes::keys(concat!(
                r#"{"peer","words":[6],"emoji":[7],"confirmed"}; "#,
                r#"--moved: {"peer","addresses"}; "#,
                "a company’s code or invitation: ",
                r#"{"person","name","number"?,"words"?,"state","delivery","grants"}"#
            ));
        #[command(subcommand)]
        Invitation(pairing::InvitationsAction) => pairing::invitations,
            HelpNotes::items::<InvitationJson>();
        Verify(domain::VerifyArgs) => domain::verify,
            HelpNotes::default().example("allod peer verify 'Corner Shop'");
        Sync(peers::SyncArgs) => peers::sync, HelpNotes::items::<PeerJson>().with_ask_reminder();
        Resume(relationships::ResumeArgs) => relationships::resume,
            HelpNotes::json::<ResumedJson>().example("allod peer resume 'Corner Shop'");
        Forget(relationships::ForgetArgs) => relationships::forget,
            HelpNotes::json::<ForgottenJson>().example("allod peer forget 'Corner Shop'");
    }
}

commands! {
    /// Messages between a person and a company.
    MessageCommand {
        Send(threads::MessageArgs) => threads::message,
            HelpNotes::json::<MessageJson>().example("allod message send Ana 'Your order is ready.'");
        #[command(flatten)]
        Actions(threads::Action) => threads::messages,
            HelpNotes::items::<ThreadJson>().with_option::<Items<MessageJson>>("PEER");
    }
}

commands! {
    /// The terms under which a person lends.
    TermsCommand {
        #[command(flatten)]
        Actions(terms::Action) => terms::terms,
            HelpNotes::items::<TermsJson>().example("allod terms new mine SD-BASE-DP no-ads");
        Agreements(terms::AgreementsArgs) => terms::agreements, HelpNotes::items::<AgreementJson>();
    }
}

commands! {
    /// Backups.
    BackupCommand {
        Create(backup::BackupArgs) => backup::backup,
            HelpNotes::keys(r#"{"file","bytes","records","at"}"#)
                .example("allod backup create allod.backup")
                .with_ask_reminder();
        Restore(backup::restore::RestoreArgs) => backup::restore::restore,
            HelpNotes::keys(r#"{"home","node","name","at","records","peers"}"#)
                .example("allod backup restore allod.backup");
        #[command(flatten)]
        Actions(daily_backups::Action) => daily_backups::backups,
            HelpNotes::json::<BackupsJson>().example("allod backup schedule /media/usb/allod");
    }
}

commands! {
    /// A person's devices.
    DeviceCommand {
        #[command(flatten)]
        Actions(devices::Action) => devices::devices,
            HelpNotes::items::<DeviceJson>().example("allod device add");
        Move(ActionArgs<relocation::Action>) => relocation::relocate,
            HelpNotes::json::<RelocationJson>().example("allod device move out");
    }
}

commands! {
    /// A person's assistants.
    AssistantCommand {
        #[command(flatten)]
        Actions(assistants::Action) => assistants::agent,
            HelpNotes::items::<AgentJson>()
                .with_option::<AgentJson>("add")
                .example("allod assistant add 'My assistant' --runs-at 'this machine'");
        Mcp(assistants::mcp::McpArgs) => assistants::mcp::mcp,
            HelpNotes::keys(r#"{"jsonrpc","id","result"}"#).example("allod assistant mcp 'My assistant'");
    }
}

commands! {
    /// What a company's owner sets up.
    AdminCommand {
        Reach(reach::ReachArgs) => reach::reach,
            HelpNotes::json::<ReachJson>().example("allod admin reach address shop.example:4001");
        App(app_address::AppArgs) => app_address::app,
            HelpNotes::json::<AppJson>().example("allod admin app https://app.example");
        ReportBreach(breaches::BreachArgs) => breaches::breach,
            HelpNotes::json::<ReportedBreachJson>().example(
                "allod admin report-breach contact/me/email --since 7d --text 'Our mailing list was copied.'"
            );
        Store(store::StoreArgs) => store::store,
            HelpNotes::keys(concat!(
                r#"move {"shard","rows"}; join {"shard"}; "#,
                r#"restored {"shard","other_shards":[]}; secret {"done"}"#
            ))
            .example("allod admin store move --url-file db.url --secret-file store.secret");
    }
}

async fn loans(session: &Session, args: VerbOr<grants::GrantsArgs, LoansCommand>) -> CliResult {
    match args.subcommand {
        Some(command) => LoansCommand::run(session, command).await,
        None => grants::grants(session, args.verb).await,
    }
}

async fn log(session: &Session, args: VerbOr<log::LogArgs, LogCommand>) -> CliResult {
    match args.subcommand {
        Some(command) => LogCommand::run(session, command).await,
        None => log::log(session, args.verb).await,
    }
}
