//! Long lists, shown fifty lines at a time. The address says how many lines are skipped.

use maud::{Html, html};

use super::{context::PageContext, parts::*};

/// The lines of one page. With the longest names, they stay below 100 KB.
pub const LINES_PER_PAGE: usize = 50;

impl PageContext {
    /// How many lines come before this page.
    pub fn page_offset(&self) -> usize {
        self.query.value("skip").parse::<u32>().unwrap_or(0) as usize
    }

    /// Returns the part of a list that this page shows.
    pub fn current_page<'l, T>(&self, lines: &'l [T]) -> &'l [T] {
        let rest = lines.get(self.page_offset()..).unwrap_or_default();
        &rest[..rest.len().min(LINES_PER_PAGE)]
    }

    /// Renders links to the pages before and after this one, in a list of at least `line_count`
    /// lines.
    pub fn pager(&self, line_count: usize) -> Html {
        self.pager_with_size(line_count, LINES_PER_PAGE)
    }

    /// Works like [`Self::pager`], for pages of `page_size` lines.
    pub fn pager_with_size(&self, line_count: usize, page_size: usize) -> Html {
        let offset = self.page_offset();
        html! {
            @if offset > 0 || line_count > page_size {
                p.actions {
                    @if offset > 0 {
                        @let previous = offset.saturating_sub(page_size);
                        a.button.quiet rel="prev" href=(self.query_for_offset(previous)) {
                            (say("page-previous"))
                        }
                    }
                    @if offset + page_size < line_count {
                        a.button.quiet rel="next" href=(self.query_for_offset(offset + page_size)) {
                            (say("page-more"))
                        }
                    }
                }
            }
        }
    }

    /// The query of this screen, with its `?`, changed to skip `offset` lines.
    fn query_for_offset(&self, offset: usize) -> String {
        let mut other_pairs = String::new();
        if let Some(query) = self.current_uri.query() {
            for pair in query.split('&').filter(|pair| !pair.starts_with("skip=")) {
                other_pairs.push_str(pair);
                other_pairs.push('&');
            }
        }
        format!("?{other_pairs}skip={offset}")
    }
}
