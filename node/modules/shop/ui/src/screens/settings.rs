//! The card of Settings that leads to a company's own screens.

use allod_page::{computer::app_address, framework::parts::*};
use maud::{Html, ToHtml};

use crate::screens::checkout;

/// The screens of a company's settings: each one's path, and the id of its name.
const COMPANY_SETTINGS: [(&str, &str); 9] = [
    (app_address::IN_SETTINGS, "app-page-title"),
    ("/staff", "staff-title"),
    ("/audit", "audit-title"),
    ("/systems", "systems-title"),
    ("/shop/terms", "page-serve-terms"),
    ("/shop/recipients", "page-settings-firm-recipients"),
    ("/shop/domain", "page-serve-site"),
    (checkout::HERE, "page-checkout"),
    ("/shop/leak", "page-serve-leak"),
];

pub fn render_card() -> Html {
    let links = COMPANY_SETTINGS.map(|(path, name)| Row::plain(link_to(path, name)));
    Card::new("page-settings-firm").part(rows(links)).to_html()
}
