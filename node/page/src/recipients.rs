//! The parts of a person's screens that say who else gets a loan, and that taking back does not
//! reach them.

use allod_api::{GrantJson, RecipientJson};
use allod_messages::fields::groups_of_selectors;
use maud::{Markup, html};

use crate::{
    framework::{PageContext, mention_own, parts::*},
    rights::new::request_path,
};

/// Names all of these things. A list that ends in "and 3 more" could hide the one that matters.
fn things(selectors: &[String]) -> Markup {
    all_of(
        groups_of_selectors(&locale(), selectors)
            .iter()
            .map(|thing| mention_own(&thing.selectors)),
    )
}

pub fn names(all: &[RecipientJson]) -> Markup {
    all_names(all.iter().map(|one| &one.name))
}

/// On an ask, before the person says yes.
pub fn asked(peer: &str, all: &[RecipientJson]) -> Markup {
    html! {
        @if !all.is_empty() {
            section.note #recipients {
                (subheading("recipients-title"))
                @for one in all {
                    @let things = things(&one.selectors);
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
                            @let things = things(&one.passed);
                            (bold(msg!("recipients-gave", peer, things, name, day = one.passed_at))) " "
                        }
                        @if !rest.is_empty() { (msg!("recipients-unreported", peer, things = things(&rest), name)) " " }
                        (msg!("recipients-beyond", name, site))
                    }
                    // A phone writes no letters.
                    @if !context.is_phone() { (link_line(request_path(name, "erase"), msg!("recipients-write", name))) }
                }
            }
        }
    }
}
