//! The shop's commands, and their places among the others.

mod checkout;
mod codes;
mod customers;
pub mod domain;
mod gateway;
mod mirror;
mod parcels;
pub mod recipients;
mod review;
mod staff;

use allod_api::{
    AddedKeyJson, AddedLoginJson, AddedSystemJson, AuditJson, ChangedWebhookJson, CheckoutJson,
    CodeJson, DownloadJson, KeyJson, ListedCustomerJson, LoginJson, MirrorJson, MirrorRemovedJson,
    OwnDomainJson, OwnRecipientJson, ParcelGivenBackJson, ParcelLabelJson, RemovedCheckoutJson,
    ReviewJson, StaffPageJson, SystemJson, WrittenFileJson,
};
use allod_cli::{
    Commands, Place,
    terminal::{arguments::ActionArgs, help_notes::HelpNotes},
};

pub static COMMANDS: [Commands; 4] = [
    Commands::new::<TopCommand>(Place::Before("admin")),
    Commands::new::<DomainCommand>(Place::Before("reach")).below("admin"),
    Commands::new::<StaffCommand>(Place::After("app")).below("admin"),
    Commands::new::<SystemsCommand>(Place::Before("store")).below("admin"),
];

commands! {
    /// The commands at the top.
    TopCommand {
        Code(codes::CodeArgs) => codes::code,
            HelpNotes::items::<CodeJson>()
                .example("allod code add --ask contact/me/email --purpose delivery --png code.png");
        Checkout(checkout::CheckoutArgs) => checkout::checkout,
            HelpNotes::json::<CheckoutJson>()
                .with_option::<CheckoutJson>("set")
                .with_option::<RemovedCheckoutJson>("remove")
                .example("allod checkout set https://shop.example/checkout/");
        Parcel(parcels::ParcelArgs) => parcels::parcel,
            HelpNotes::json::<ParcelLabelJson>()
                .with_option::<ParcelGivenBackJson>("--give-back")
                .example("allod parcel 7KQ4-M2XD-9FRT --order 1042 --for DPD");
        #[command(subcommand)]
        Customer(CustomerCommand) => CustomerCommand::run,
            HelpNotes::group(CustomerCommand::notes);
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
    /// The proof of a company's website.
    DomainCommand {
        Domain(ActionArgs<domain::Action>) => domain::domain,
            HelpNotes::json::<OwnDomainJson>().example("allod admin domain prove shop.example");
    }
}

commands! {
    /// Who sees customers' data.
    StaffCommand {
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
    }
}

commands! {
    /// A company's programs and databases.
    SystemsCommand {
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
    }
}
