//! Long lists, shown fifty lines at a time. The address says how many lines are skipped.

use maud::{Markup, html};

use super::{context::PageContext, parts::*};

/// Lines of one page: with the longest names they stay below 100 KB.
pub const LINES: usize = 50;

impl PageContext {
    /// How many lines come before this page.
    pub fn skipped(&self) -> usize {
        self.query.one("skip").parse::<u32>().unwrap_or(0) as usize
    }

    /// The lines of this page.
    pub fn paged<'l, T>(&self, all: &'l [T]) -> &'l [T] {
        let rest = all.get(self.skipped()..).unwrap_or_default();
        &rest[..rest.len().min(LINES)]
    }

    /// Links to the pages before and after this one, in a list of at least so many lines.
    pub fn pager(&self, lines: usize) -> Markup {
        self.pager_by(lines, LINES)
    }

    /// The same for pages of `each` lines.
    pub fn pager_by(&self, lines: usize, each: usize) -> Markup {
        let skipped = self.skipped();
        let pairs = self
            .here
            .query()
            .into_iter()
            .flat_map(|query| query.split('&'));
        let others: String = pairs
            .filter(|pair| !pair.starts_with("skip="))
            .flat_map(|pair| [pair, "&"])
            .collect();

        html! {
            @if skipped > 0 || lines > each {
                p.actions {
                    @if skipped > 0 {
                        a rel="prev" href={ "?" (others) "skip=" (skipped.saturating_sub(each)) } {
                            (say("page-previous"))
                        }
                    }
                    @if skipped + each < lines {
                        a rel="next" href={ "?" (others) "skip=" (skipped + each) } { (say("page-more")) }
                    }
                }
            }
        }
    }
}
