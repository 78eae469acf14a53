//! The modules that a phone runs.

use allod_handlers::server::Logic;
use allod_interface::Interface;
use allod_page::{Phone, framework::Screens};

pub static LOGIC: [&Logic; 2] = [&allod_handlers::LOGIC, &allod_bills::LOGIC];
static INTERFACES: [&Interface; 1] = [&allod_household_phone::INTERFACE];

/// Makes the modules' sentences known, and returns all screens.
pub fn install() -> Vec<&'static dyn Screens> {
    for interface in INTERFACES {
        allod_messages::install(interface.catalogues);
    }
    allod_page::on_device(&Phone, INTERFACES.map(|interface| interface.screens))
}
