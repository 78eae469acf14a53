//! The modules of the program `allod`.

use allod_handlers::server::Logic;
use allod_shop::staff::port;

use crate::{demo, modules::Modules, process::page_of};

/// The four modules, and what joins them.
pub static ALL_MODULES: Modules = Modules {
    logic: &[
        &allod_imports::LOGIC,
        &allod_household::LOGIC,
        &allod_shop::LOGIC,
        &allod_market::LOGIC,
        &STAFF_PORT,
    ],
    interfaces: &[
        &allod_imports_ui::INTERFACE,
        &allod_household_ui::INTERFACE,
        &allod_shop_ui::INTERFACE,
        &allod_market_ui::INTERFACE,
        &demo::INTERFACE,
    ],
};

/// The port at which the shop's logic serves its page to employees.
static STAFF_PORT: Logic = Logic {
    routes: port::routes,
    start: Some(|api| {
        let page = page_of(api);
        port::start(
            api.clone(),
            Box::new(move || allod_shop_ui::staff_page::router(&page)),
        );
    }),
    ..Logic::NONE
};
