//! The parts of a person's screens that say who else gets a loan, and that taking back does not
//! reach them.

use allod_api::{GrantJson, RecipientJson};
use allod_messages::fields::groups_of_selectors;
use maud::{Markup, html};

use crate::{
    framework::{PageContext, list_own_details, parts::*},
    rights::new_request::request_path,
};

/// Names all of these things. A list that ends in "and 3 more" could hide the one that matters.
fn list_all_details(selectors: &[String]) -> Markup {
    join_full_list(
        groups_of_selectors(&locale(), selectors)
            .iter()
            .map(|thing| list_own_details(&thing.selectors)),
    )
}

pub fn names(all: &[RecipientJson]) -> Markup {
    join_all_names(all.iter().map(|one| &one.name))
}

/// On an ask, before the person says yes.
pub fn asked(peer: &str, all: &[RecipientJson]) -> Markup {
    html! {
        @if !all.is_empty() {
            section.note #recipients {
                (subheading("recipients-title"))
                @for one in all {
                    @let things = list_all_details(&one.selectors);
                    (bold_line(msg!("recipients-would-get", peer, things, name = &one.name, site = &one.site)))
                }
                p { (msg!("recipients-only-lent", peer, names = names(all))) }
            }
        }
    }
}

/// Says what these loans allow and have handed over. An empty `only` stands for all that they lend.
pub fn reached<'g>(
    context: &PageContext,
    peer: &str,
    loans: impl IntoIterator<Item = &'g GrantJson>,
    only: &[&str],
) -> Markup {
    let all = RecipientJson::merge_all(loans.into_iter().flat_map(|loan| &loan.recipients));
    let is_wanted = |selector: &str| only.is_empty() || only.contains(&selector);
    let all = Vec::from_iter(
        all.into_iter()
            .filter_map(|one| one.restricted_to(is_wanted)),
    );
    html! {
        @if !all.is_empty() {
            section.note #recipients {
                (subheading("recipients-title"))
                @for one in &all {
                    @let name = &one.name;
                    @let site = &one.site;
                    @let rest = one.unreported();
                    p {
                        @if !one.passed.is_empty() {
                            @let things = list_all_details(&one.passed);
                            (bold(msg!("recipients-gave", peer, things, name, day = one.passed_at))) " "
                        }
                        @if !rest.is_empty() { (msg!("recipients-unreported", peer, things = list_all_details(&rest), name)) " " }
                        (msg!("recipients-beyond", name, site))
                    }
                    // A phone writes no letters.
                    @if !context.is_phone() { (link_line(request_path(name, "erase"), msg!("recipients-write", name))) }
                }
            }
        }
    }
}
