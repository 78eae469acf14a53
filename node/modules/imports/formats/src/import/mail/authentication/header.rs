//! Parses one `Authentication-Results` header (RFC 8601 §2.2).
//!
//! A provider repeats text that the sender chose, such as a signature's domain or the envelope's
//! address, and may not quote it. So a header is read whole or not at all, and these things count as
//! malformed, since only such text produces them:
//!
//! - a comment that touches the value before it, as in `header.d=bank.example(.evil.example)`;
//! - a bracket between quotation marks in a comment, which is how an address would end it early;
//! - a property that occurs twice in one result;
//! - the rest of a name behind a semicolon, as in `header.i=@bank.example;.evil.example`.
//!
//! Large providers depart from the grammar in harmless ways, which are accepted: the server's name
//! may be missing or repeated, a property may lack its type, a value may hold punctuation or be
//! empty, and a semicolon may end the header.

use std::collections::BTreeMap;

/// A well-formed header, in lower case and without its comments.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ResultsHeader {
    /// The name of the server that claims to have written it. Microsoft gives none.
    pub server: Option<String>,
    pub results: Vec<MethodResult>,
}

/// What one check found, such as `dkim=pass header.d=shop.example`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MethodResult {
    pub method: String,
    pub result: String,
    /// The values by their names, such as `header.d`, without quotation marks.
    pub properties: BTreeMap<String, String>,
    /// Where it begins in the header's value, in bytes.
    pub offset: usize,
}

/// What Amazon writes after its result for SPF, as if each were a check.
const SPF_DETAILS: [&str; 3] = ["client-ip", "envelope-from", "helo"];

impl ResultsHeader {
    /// Parses a header's unfolded value. Returns `None` if any part of it is malformed.
    #[must_use]
    pub fn parse(value: &str) -> Option<Self> {
        let value = value.to_ascii_lowercase();
        let mut cursor = Cursor(&value);
        let mut header = Self {
            server: cursor.server_name(),
            results: Vec::new(),
        };

        let mut repeated_name = header.server.clone();
        loop {
            cursor.skip_blanks()?;
            if cursor.0.is_empty() {
                return Some(header);
            }
            if cursor.eat(';') {
                continue;
            }

            let Some(word) = cursor.server_name() else {
                let result = cursor.method_result(value.len() - cursor.0.len())?;
                if result.result.contains(['.', '@']) && !header.expects_spf_detail(&result) {
                    return None;
                }
                header.results.push(result);
                continue;
            };

            // Microsoft may name its server after each result, beginning with that for SPF.
            if repeated_name.is_none() && matches!(&*header.results, [spf] if spf.method == "spf") {
                repeated_name = Some(word);
            } else if word != "none" && repeated_name.as_ref() != Some(&word) {
                return None;
            }
        }
    }

    /// Whether `next` is a detail of the check of SPF that the results so far end with.
    fn expects_spf_detail(&self, next: &MethodResult) -> bool {
        let is_detail = |result: &MethodResult| SPF_DETAILS.contains(&result.method.as_str());
        let last_check = self.results.iter().rfind(|result| !is_detail(result));
        is_detail(next) && last_check.is_some_and(|check| check.method == "spf")
    }
}

/// The unread rest of a header. A method that returns `None` has met something malformed.
#[derive(Clone, Copy)]
struct Cursor<'t>(&'t str);

impl<'t> Cursor<'t> {
    /// Reads a name with an optional version, if these are all that precedes the next semicolon.
    /// Otherwise it reads nothing.
    fn server_name(&mut self) -> Option<String> {
        let mut ahead = *self;
        ahead.skip_blanks()?;
        let name = if ahead.0.starts_with('"') {
            ahead.quoted_string()?
        } else {
            let name = ahead.take_while(|letter| is_bare(letter) && letter != '=');
            name.to_owned()
        };

        ahead.skip_blanks()?;
        ahead.take_while(|letter| letter.is_ascii_digit());
        ahead.skip_blanks()?;
        if name.is_empty() || !ahead.is_at_end_of_result() {
            return None;
        }

        *self = ahead;
        Some(name)
    }

    /// Reads `method[/version]=result` and its properties, which begin at `offset`.
    fn method_result(&mut self, offset: usize) -> Option<MethodResult> {
        let method = self.keyword()?.to_owned();
        if self.eat('/') {
            self.keyword()?;
        }
        self.equals_sign()?;
        let result = self.take_while(is_bare).to_owned();

        let mut properties = BTreeMap::new();
        loop {
            self.skip_blanks()?;
            if self.is_at_end_of_result() {
                return Some(MethodResult {
                    method,
                    result,
                    properties,
                    offset,
                });
            }

            let name = self.property_name()?;
            self.equals_sign()?;
            if properties.insert(name, self.value()?).is_some() {
                return None;
            }
        }
    }

    fn property_name(&mut self) -> Option<String> {
        let mut name = self.keyword()?.to_owned();
        while self.eat('.') {
            name.push('.');
            name.push_str(self.keyword()?);
        }
        Some(name)
    }

    /// Reads a property's value: a bare word, a quoted string, or an address whose local part is
    /// quoted. A blank or a semicolon must follow.
    fn value(&mut self) -> Option<String> {
        let mut value = String::new();
        let is_quoted = self.0.starts_with('"');
        if is_quoted {
            value = self.quoted_string()?;
        }
        if !is_quoted || self.0.starts_with('@') {
            value.push_str(self.take_while(is_bare));
        }

        let is_complete = self.is_at_end_of_result() || self.0.starts_with(is_blank);
        is_complete.then_some(value)
    }

    fn quoted_string(&mut self) -> Option<String> {
        let mut letters = self.0.strip_prefix('"')?.chars();
        let mut text = String::new();
        loop {
            match letters.next()? {
                '"' => break,
                '\\' => text.push(letters.next()?),
                letter => text.push(letter),
            }
        }
        self.0 = letters.as_str();
        Some(text)
    }

    /// Reads a keyword, and the blanks on both sides of it.
    fn keyword(&mut self) -> Option<&'t str> {
        self.skip_blanks()?;
        let keyword =
            self.take_while(|letter| letter.is_ascii_alphanumeric() || "-_".contains(letter));
        self.skip_blanks()?;
        (!keyword.is_empty()).then_some(keyword)
    }

    fn equals_sign(&mut self) -> Option<()> {
        if !self.eat('=') {
            return None;
        }
        self.skip_blanks()
    }

    /// Skips blanks and comments.
    fn skip_blanks(&mut self) -> Option<()> {
        self.take_while(is_blank);
        while self.eat('(') {
            self.skip_rest_of_comment()?;
            self.take_while(is_blank);
        }
        Some(())
    }

    /// Skips to the end of a comment that has just begun, with those nested in it.
    fn skip_rest_of_comment(&mut self) -> Option<()> {
        let mut letters = self.0.chars();
        let mut depth = 1_usize;
        let mut is_quoted = false;
        while depth > 0 {
            match letters.next()? {
                '\\' => {
                    letters.next()?;
                }
                '"' => is_quoted = !is_quoted,
                '(' | ')' if is_quoted => return None,
                '(' => depth += 1,
                ')' => depth -= 1,
                _ => {}
            }
        }
        self.0 = letters.as_str();
        Some(())
    }

    fn is_at_end_of_result(self) -> bool {
        self.0.is_empty() || self.0.starts_with(';')
    }

    /// Reads this letter if it comes next, and returns whether it did.
    fn eat(&mut self, letter: char) -> bool {
        let rest = self.0.strip_prefix(letter);
        self.0 = rest.unwrap_or(self.0);
        rest.is_some()
    }

    fn take_while(&mut self, is_wanted: impl Fn(char) -> bool) -> &'t str {
        let end = self.0.find(|letter| !is_wanted(letter));
        let (taken, rest) = self.0.split_at(end.unwrap_or(self.0.len()));
        self.0 = rest;
        taken
    }
}

const fn is_blank(letter: char) -> bool {
    matches!(letter, ' ' | '\t')
}

/// Whether a letter may stand in a value that is not quoted.
fn is_bare(letter: char) -> bool {
    !is_blank(letter) && !letter.is_control() && !";()\"\\".contains(letter)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn comments_may_stand_wherever_blanks_may_and_quotes_hide_what_they_hold() {
        let header = ResultsHeader::parse(concat!(
            r#"(a) "MX.example" (b (c\))) 1; DKIM (d) / 1 (e) = (f) Pass reason="x; \"y\"" "#,
            r#"header (g) . (h) i = (i) "a b"@shop.example"#,
        ));
        let properties = [("reason", r#"x; "y""#), ("header.i", "a b@shop.example")];
        let expected = ResultsHeader {
            server: Some("mx.example".to_owned()),
            results: vec![MethodResult {
                method: "dkim".to_owned(),
                result: "pass".to_owned(),
                properties: properties
                    .map(|(name, value)| (name.to_owned(), value.to_owned()))
                    .into(),
                offset: 30,
            }],
        };
        assert_eq!(header, Some(expected));
    }

    #[test]
    fn a_header_without_results_or_without_a_server_is_well_formed() {
        let none = ResultsHeader::parse("mx.example; none").unwrap();
        assert!(none.server.is_some() && none.results.is_empty());

        let nameless = ResultsHeader::parse("spf=pass; dkim=none;").unwrap();
        assert_eq!((nameless.server, nameless.results.len()), (None, 2));
    }
}
