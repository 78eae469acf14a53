//! Reads and extends maud's [`Html`], which by itself can only be turned into a string.

use std::mem;

use maud::{Html, ToHtml};

/// What the screens need of [`Html`] in order to put parts together, and to leave out empty ones.
pub trait HtmlExt {
    /// Whether it has no markup and no text. This copies it.
    fn is_empty(&self) -> bool;

    /// A copy of its source, in which all text is escaped.
    fn source(&self) -> String;

    /// Appends `content`, which is escaped if it is a text.
    fn push(&mut self, content: impl ToHtml);
}

impl HtmlExt for Html {
    fn is_empty(&self) -> bool {
        self.source().is_empty()
    }

    fn source(&self) -> String {
        self.clone().into_string()
    }

    fn push(&mut self, content: impl ToHtml) {
        let mut source = mem::take(self).into_string();
        source.push_str(&content.to_html().into_string());
        *self = Self::from_already_escaped(source);
    }
}

#[cfg(test)]
mod tests {
    use maud::html;

    use super::*;

    #[test]
    fn a_pushed_text_is_escaped_and_pushed_markup_is_not() {
        let mut line = Html::default();
        assert!(line.is_empty());

        line.push(html! { b { "A&B" } });
        line.push("<script>");
        assert!(!line.is_empty());
        assert_eq!(line.source(), "<b>A&amp;B</b>&lt;script&gt;");
    }
}
