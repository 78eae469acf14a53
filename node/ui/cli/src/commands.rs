//! The tree of commands.
//!
//! The verbs of the main job stand at the top. All else is a noun with subcommands, as in
//! `allod backup list`. Each command's options and function are in its feature's module, and its
//! texts are in the catalogues, under `help-` and its words.

use allod_api::{
    AcceptedDocumentsJson, AddedKeyJson, AddedLoginJson, AddedSystemJson, AddressesJson, AgentJson,
    AgreementJson, AppJson, AskJson, AskedJson, AuditJson, BackupsJson, BreachJson,
    ChangedWebhookJson, CheckoutJson, ChoiceJson, CodeJson, CollectedJson, CompanyJson,
    ComparedJson, ComputedAnswerJson, ContractJson, CorrectionJson, DeviceJson, DirectoryJson,
    DoctorJson, DocumentJson, DoneJson, DownloadJson, DuplicatesJson, EntryJson, FieldJson,
    ForgottenJson, FoundJson, GaveBackJson, GiftJson, GrantJson, GrantedJson, ImportJson,
    ImportedJson, InvitationJson, Items, KeyJson, ListedCustomerJson, LoginJson, MailAccountJson,
    MailQuestionsJson, MailSyncedJson, MessageJson, MirrorJson, MirrorRemovedJson, OpenedJson,
    OwedJson, OwnDomainJson, OwnOfferJson, OwnRecipientJson, PaymentJson, PeerJson, ProtectionJson,
    QuoteRequestJson, QuoteRequestSentJson, ReachJson, ReceivedQuoteRequestJson, RecordJson,
    RelayJson, RelocationJson, RemovedCheckoutJson, RemovedJson, ReportedBreachJson, RequestJson,
    ResumedJson, ReviewJson, RevokedJson, RuleJson, SavedFileJson, SenderJson, StaffPageJson,
    StatusJson, StoppedJson, SumJson, SystemJson, TermsJson, ThreadJson, UndoneJson,
    UnsubscribeJson, UpcomingJson, UsedJson, VaultJson, VerifiedJson, WrittenFileJson, WrittenJson,
};

use crate::{
    addresses, answers, app_address, asks, assistants, backup, bills, breaches, buying, checkout,
    codes, collect, companies, customers, daily_backups, devices, domain, events, gateway, gifts,
    grants, imports, insights, log, mail, mirror, node, pairing, parcels, payments, peers, reach,
    recipients, records, relationships, relays, relocation, review, rights, rules, selling, staff,
    store,
    terminal::{
        CliResult, Session,
        arguments::{
            ActionArgs, NoArgs, OpenArgs, PagingArgs, PassphraseFileArgs, ServiceAction, VerbOr,
        },
        help_notes::HelpNotes,
        service,
    },
    terms, threads, today,
};

/// Declares an enum of commands, each as `Name(its options) => its function, its notes;`. Clap's
/// attributes may stand before a name. The entry `Actions` is a feature's own enum, flattened.
macro_rules! commands {
    (
        $(#[$documentation:meta])*
        $name:ident {
            $($(#[$attribute:meta])* $command:ident($options:ty) => $run:path, $notes:expr;)+
        }
    ) => {
        $(#[$documentation])*
        #[derive(clap::Subcommand)]
        #[allow(clippy::large_enum_variant, reason = "a process parses one command")]
        pub enum $name {
            $($(#[$attribute])* $command($options),)+
        }

        impl $name {
            /// Runs the command's function.
            pub(crate) async fn run(session: &Session, command: Self) -> CliResult {
                let running = match command {
                    $(Self::$command(options) => {
                        futures::FutureExt::boxed_local($run(session, options))
                    })+
                };
                running.await
            }

            /// Returns the help notes of the command with these words. An unknown one has none.
            #[must_use]
            pub fn notes(words: &[&str]) -> HelpNotes {
                let Some((first, rest)) = words.split_first() else {
                    return HelpNotes::default();
                };
                let name = first.replace('-', "");
                $(if name.eq_ignore_ascii_case(stringify!($command)) {
                    return $notes.of_subcommand(rest);
                })+
                $(if stringify!($command) == "Actions" {
                    return $notes.of_subcommand(words);
                })+
                HelpNotes::default()
            }
        }
    };
}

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
        Demo(node::DemoArgs) => node::run_by_program,
            HelpNotes::keys(concat!(
                r#"{"steps","pages"?:{"ana","shop"},"homes"?,"next"}; "#,
                r#"customer: {"home","name","words":[6]}"#
            ));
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
        Import(VerbOr<imports::batch::ImportArgs, ImportCommand>) => import,
            HelpNotes::json::<ImportedJson>()
                .with_option::<UndoneJson>("--undo")
                .example("allod import contacts.vcf")
                .with_ask_reminder()
                .with_subcommands(ImportCommand::notes);
        Export(imports::export::ExportArgs) => imports::export::export,
            HelpNotes::keys(
                concat!(
                    r#"{"allod","exported","records":[{"record","fields":{…},"about"?}]}; "#,
                    r#"--to: {"records","file","originals"?}"#
                )
            );
        #[command(subcommand)]
        Data(DataCommand) => DataCommand::run, HelpNotes::group(DataCommand::notes);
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
        #[command(subcommand)]
        Company(CompanyCommand) => CompanyCommand::run,
            HelpNotes::group(CompanyCommand::notes);
        #[command(subcommand)]
        Letter(rights::Action) => rights::rights,
            HelpNotes::items::<RequestJson>().example("allod letter write 'Corner Shop' access");
        #[command(subcommand)]
        Peer(PeerCommand) => PeerCommand::run, HelpNotes::group(PeerCommand::notes);
        #[command(subcommand)]
        Message(MessageCommand) => MessageCommand::run,
            HelpNotes::group(MessageCommand::notes);
        #[command(subcommand)]
        Terms(TermsCommand) => TermsCommand::run, HelpNotes::group(TermsCommand::notes);
        #[command(subcommand)]
        Quote(QuoteCommand) => QuoteCommand::run, HelpNotes::group(QuoteCommand::notes);
        #[command(subcommand)]
        Offer(OfferCommand) => OfferCommand::run, HelpNotes::group(OfferCommand::notes);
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
        Code(codes::CodeArgs) => codes::code,
            HelpNotes::items::<CodeJson>()
                .example("allod code add --ask contact/me/email --purpose delivery --png code.png");
        Checkout(checkout::CheckoutArgs) => checkout::checkout,
            HelpNotes::json::<CheckoutJson>()
                .with_option::<CheckoutJson>("set")
                .with_option::<RemovedCheckoutJson>("remove")
                .example("allod checkout set https://shop.example/checkout/");
        Parcel(parcels::ParcelArgs) => parcels::parcel,
            HelpNotes::json::<allod_api::ParcelLabelJson>()
                .with_option::<allod_api::ParcelGivenBackJson>("--give-back")
                .example("allod parcel 7KQ4-M2XD-9FRT --order 1042 --for DPD");
        #[command(subcommand)]
        Customer(CustomerCommand) => CustomerCommand::run,
            HelpNotes::group(CustomerCommand::notes);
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
    /// The subcommands of `import`.
    ImportCommand {
        List(PagingArgs) => imports::imports, HelpNotes::items::<ImportJson>();
        #[command(subcommand)]
        Folder(collect::Action) => collect::collect,
            HelpNotes::items::<CollectedJson>().example("allod import folder add ~/Downloads");
    }
}

commands! {
    /// The node's own records.
    DataCommand {
        Me(records::me::MeArgs) => records::me::me, HelpNotes::items::<FieldJson>();
        List(records::get::ListArgs) => records::get::list,
            HelpNotes::items::<RecordJson>().with_ask_reminder();
        Search(insights::SearchArgs) => insights::search,
            HelpNotes::items::<FoundJson>().example("allod data search lyon");
        Query(insights::QueryArgs) => insights::query,
            HelpNotes::keys(r#"{"items":[{COLUMN:VALUE}],"next"?}"#)
                .example("allod data query 'SELECT name, city FROM contact'");
        History(records::get::HistoryArgs) => records::get::history,
            HelpNotes::items::<FieldJson>().example("allod data history contact/me/phone");
        Remove(records::remove::RemoveArgs) => records::remove::remove,
            HelpNotes::json::<RemovedJson>().example("allod data remove contact/me/phone").with_ask_reminder();
        ShortAnswers(NoArgs) => answers::answers, HelpNotes::items::<ComputedAnswerJson>();
        #[command(subcommand)]
        Gift(gifts::Action) => gifts::gifts,
            HelpNotes::items::<GiftJson>().example("allod data gift accept 'Corner Shop' invoice");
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
    /// A person's register of companies.
    CompanyCommand {
        #[command(flatten)]
        Actions(companies::Action) => companies::companies,
            HelpNotes::items::<CompanyJson>()
                .with_option::<DirectoryJson>("find, update")
                .with_option::<CorrectionJson>("corrections, undo")
                .with_option::<UnsubscribeJson>("unsubscribe")
                .example("allod company note 'Corner Shop' address");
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
            HelpNotes::items::<ThreadJson>().with_option::<allod_api::Items<MessageJson>>("PEER");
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
    /// A company's customers.
    CustomerCommand {
        List(customers::CustomersArgs) => customers::customers,
            HelpNotes::items::<ListedCustomerJson>().with_option::<WrittenFileJson>("--csv");
        #[command(subcommand)]
        Download(customers::Action) => customers::downloads,
            HelpNotes::items::<DownloadJson>().example("allod customer download gone d-27znhewh");
    }
}

commands! {
    /// What a company's owner sets up.
    AdminCommand {
        Domain(ActionArgs<domain::Action>) => domain::domain,
            HelpNotes::json::<OwnDomainJson>().example("allod admin domain prove shop.example");
        Reach(reach::ReachArgs) => reach::reach,
            HelpNotes::json::<ReachJson>().example("allod admin reach address shop.example:4001");
        App(app_address::AppArgs) => app_address::app,
            HelpNotes::json::<AppJson>().example("allod admin app https://app.example");
        #[command(subcommand)]
        Staff(staff::Action) => staff::staff,
            HelpNotes::items::<LoginJson>()
                .with_option::<AddedLoginJson>("add")
                .with_option::<StaffPageJson>("open")
                .example("allod admin staff add Lea --role serve");
        Audit(staff::AuditArgs) => staff::audit,
            HelpNotes::items::<AuditJson>().example("allod admin audit --by Lea");
        #[command(subcommand)]
        Recipient(recipients::Action) => recipients::recipients,
            HelpNotes::items::<OwnRecipientJson>().example(concat!(
                "allod admin recipient add DPD --site dpd.example ",
                "--purpose delivery --gets contact/me/name"
            ));
        ReportBreach(breaches::BreachArgs) => breaches::breach,
            HelpNotes::json::<ReportedBreachJson>().example(
                "allod admin report-breach contact/me/email --since 7d --text 'Our mailing list was copied.'"
            );
        Review(review::ReviewArgs) => review::review,
            HelpNotes::json::<ReviewJson>().example("allod admin review --approve all");
        #[command(subcommand)]
        Key(gateway::KeyAction) => gateway::keys,
            HelpNotes::items::<KeyJson>()
                .with_option::<AddedKeyJson>("add")
                .example("allod admin key add site --scope connect");
        #[command(subcommand)]
        System(gateway::SystemAction) => gateway::systems,
            HelpNotes::items::<SystemJson>()
                .with_option::<AddedSystemJson>("add")
                .with_option::<ChangedWebhookJson>("webhook")
                .example("allod admin system add crm");
        Mirror(ActionArgs<mirror::Action>) => mirror::mirror,
            HelpNotes::json::<MirrorJson>()
                .with_option::<MirrorRemovedJson>("remove")
                .example("allod admin mirror set --url-file db.url");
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

async fn import(
    session: &Session,
    args: VerbOr<imports::batch::ImportArgs, ImportCommand>,
) -> CliResult {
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
