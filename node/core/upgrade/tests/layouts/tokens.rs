//! Rust source as tokens, without comments and formatting.
//!
//! A syntax tree would hide what is inside macros, and takes too long to build in a debug build.

use proc_macro2::{Delimiter, TokenStream, TokenTree};

/// A word, a literal, a sign, or an opening bracket with all that it encloses.
#[derive(Clone)]
pub struct Token {
    pub text: String,
    pub inner: Vec<Token>,
}

pub fn lex(source: &str) -> Vec<Token> {
    convert(source.parse().expect("the source compiles"))
}

/// The text of the token at `index`, or nothing beyond the end.
pub fn at(tokens: &[Token], index: usize) -> &str {
    tokens.get(index).map_or("", |token| &token.text)
}

pub fn position(tokens: &[Token], text: &str) -> Option<usize> {
    tokens.iter().position(|token| token.text == text)
}

pub fn is_word(text: &str) -> bool {
    text.starts_with(char::is_alphabetic) && !text.ends_with(['"', '\''])
}

pub fn closing(bracket: &str) -> Option<&'static str> {
    match bracket {
        "(" => Some(")"),
        "[" => Some("]"),
        "{" => Some("}"),
        _ => None,
    }
}

/// The texts of all tokens, with those inside brackets.
pub fn flatten(tokens: &[Token]) -> Vec<String> {
    let mut words = Vec::new();
    for token in tokens {
        words.push(token.text.clone());
        words.extend(flatten(&token.inner));
        words.extend(closing(&token.text).map(str::to_owned));
    }
    words
}

/// Splits a list at the commas that are outside `<>`.
pub fn split_list(tokens: &[Token]) -> impl Iterator<Item = &[Token]> {
    let mut depth = 0_usize;
    let parts = tokens.split(move |token| {
        match token.text.as_str() {
            "<" => depth += 1,
            ">" => depth = depth.saturating_sub(1),
            _ => {}
        }
        token.text == "," && depth == 0
    });
    parts.filter(|part| !part.is_empty())
}

/// Splits an item or a field into the contents of its attributes, and what follows its visibility.
pub fn split_attributes(mut tokens: &[Token]) -> (Vec<&[Token]>, &[Token]) {
    let mut attributes = Vec::new();
    while at(tokens, 0) == "#" {
        let bracket = position(tokens, "[").expect("an attribute has brackets");
        attributes.push(tokens[bracket].inner.as_slice());
        tokens = &tokens[bracket + 1..];
    }

    if at(tokens, 0) == "pub" {
        let is_restricted = matches!(at(&tokens[1].inner, 0), "crate" | "super" | "in");
        tokens = &tokens[1 + usize::from(is_restricted)..];
    }
    (attributes, tokens)
}

/// Whether one of the attributes is `cfg(test)` or `cfg(all(test, ..))`.
pub fn is_test(attributes: &[&[Token]]) -> bool {
    attributes.iter().any(|attribute| {
        at(attribute, 0) == "cfg" && {
            let condition = flatten(&attribute[1].inner).concat();
            condition == "test" || condition.starts_with("all(test,")
        }
    })
}

/// Splits the body of a module or of an `impl` into its items.
pub fn split_items(mut tokens: &[Token]) -> Vec<&[Token]> {
    let mut items = Vec::new();
    while !tokens.is_empty() {
        let (_, rest) = split_attributes(tokens);
        let ends_at_brace = !matches!(
            (at(rest, 0), at(rest, 2)),
            ("use" | "type" | "static", _) | ("const", ":")
        );
        let is_last = |token: &Token| token.text == ";" || ends_at_brace && token.text == "{";
        let last = tokens.iter().position(is_last).unwrap_or(tokens.len() - 1);
        items.extend(tokens.split_off(..=last));
    }
    items
}

/// Joins words into a line, from which [`lex`] reads the same words.
pub fn join(words: &[String]) -> String {
    let mut line = String::new();
    let mut previous = "";
    for word in words {
        let is_call = matches!(word.as_str(), "(" | "<" | "!") && is_word(previous);
        let follows = matches!(
            word.as_str(),
            "," | ":" | "::" | ";" | "." | "?" | ")" | "]" | ">"
        );
        let is_open = matches!(
            previous,
            "" | "(" | "[" | "<" | "." | "::" | "&" | "#" | "!" | "'"
        );
        if !(is_call || follows || is_open) {
            line.push(' ');
        }
        line.push_str(word);
        previous = word;
    }
    line
}

fn convert(stream: TokenStream) -> Vec<Token> {
    let mut tokens: Vec<Token> = Vec::new();
    for tree in stream {
        let (text, inner) = match tree {
            TokenTree::Group(group) => {
                let bracket = match group.delimiter() {
                    Delimiter::Brace => "{",
                    Delimiter::Bracket => "[",
                    _ => "(",
                };
                let stream = group.stream();
                // The stream is copied while the group shares it.
                drop(group);
                (bracket.to_owned(), convert(stream))
            }
            other => (other.to_string(), Vec::new()),
        };

        if text == "[" && at(&inner, 0) == "doc" && at(&inner, 1) == "=" {
            tokens.pop_if(|last| last.text == "!");
            tokens.pop();
        } else if text == ":"
            && let Some(last) = tokens.last_mut()
            && last.text == ":"
        {
            last.text.push(':');
        } else {
            tokens.push(Token { text, inner });
        }
    }

    // rustfmt adds this comma when it wraps a list.
    tokens.pop_if(|last| last.text == ",");
    tokens
}
