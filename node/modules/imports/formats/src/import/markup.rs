//! Parses XML, and the SGML of old bank files, into a flat list of elements.
//!
//! Entities that a document type declares are never expanded.

use quick_xml::{Reader, escape::resolve_predefined_entity, events::Event};

use super::{ImportError, limits::ELEMENTS_MAX};

/// An element, without its prefix.
pub(super) struct Element {
    pub(super) name: String,
    /// The text between its start tag and the next tag.
    pub(super) text: String,
    pub(super) line: u64,
    attributes: Vec<(String, String)>,
    /// The number of its descendants, or `None` if it is never closed.
    descendants: Option<usize>,
}

/// All elements of a text, in the order in which they begin.
pub(super) struct Document {
    elements: Vec<Element>,
    /// The line at which the text is malformed or truncated.
    pub(super) broken_at: Option<u64>,
}

/// An element followed by its descendants. It may be empty.
#[derive(Clone, Copy, Default)]
pub(super) struct Tree<'d>(&'d [Element]);

/// How many elements that SGML left open an end tag may skip to find its start tag.
const LEFT_OPEN_MAX: usize = 64;

impl Document {
    /// Parses as much as is well-formed. Fails only if there are more than [`ELEMENTS_MAX`]
    /// elements.
    pub(super) fn parse(text: &str) -> Result<Self, ImportError> {
        let mut reader = Reader::from_str(text);
        let config = reader.config_mut();
        config.check_end_names = false;
        config.allow_unmatched_ends = true;
        config.expand_empty_elements = true;
        config.allow_dangling_amp = true;

        let mut elements = Vec::<Element>::new();
        let mut open = Vec::<usize>::new();
        let mut line = 1;
        let mut counted_up_to = 0;
        let mut takes_text = false;

        loop {
            let offset = usize::try_from(reader.buffer_position())
                .unwrap_or(usize::MAX)
                .clamp(counted_up_to, text.len());
            line += text.as_bytes()[counted_up_to..offset]
                .iter()
                .filter(|byte| **byte == b'\n')
                .count() as u64;
            counted_up_to = offset;
            let content = match reader.read_event() {
                Ok(Event::Start(_)) if elements.len() == ELEMENTS_MAX => {
                    return Err(ImportError::TooManyRecords);
                }
                Ok(Event::Start(start)) => {
                    let attributes = start.attributes().map_while(Result::ok);
                    let attributes = attributes
                        .map(|attribute| {
                            (
                                attribute.key.as_ref().to_owned(),
                                attribute.value.into_owned(),
                            )
                        })
                        .collect();
                    let name = start.local_name().as_ref().to_owned();
                    open.push(elements.len());
                    elements.push(Element {
                        name,
                        text: String::new(),
                        line,
                        attributes,
                        descendants: None,
                    });
                    takes_text = true;
                    continue;
                }
                Ok(Event::End(end)) => {
                    let starts = |index: &usize| elements[*index].name == end.local_name().as_ref();
                    if let Some(back) = open.iter().rev().take(LEFT_OPEN_MAX).position(starts) {
                        let start = open.split_off(open.len() - back - 1)[0];
                        elements[start].descendants = Some(elements.len() - start - 1);
                    }
                    takes_text = false;
                    continue;
                }
                Ok(Event::Text(text)) => text.into_inner(),
                Ok(Event::CData(text)) => text.into_inner(),
                Ok(Event::GeneralRef(name)) => {
                    match (name.resolve_char_ref(), resolve_predefined_entity(&name)) {
                        (Ok(Some(letter)), _) => letter.to_string().into(),
                        (_, Some(letter)) => letter.into(),
                        _ => format!("&{};", &*name).into(),
                    }
                }
                Ok(Event::Eof) if open.is_empty() => {
                    return Ok(Self {
                        elements,
                        broken_at: None,
                    });
                }
                Ok(Event::Eof) | Err(_) => {
                    return Ok(Self {
                        elements,
                        broken_at: Some(line),
                    });
                }
                Ok(_) => continue,
            };

            if let Some(last) = elements.last_mut()
                && takes_text
            {
                last.text.push_str(content.trim_matches(['\r', '\n']));
            }
        }
    }

    pub(super) fn root(&self) -> Tree<'_> {
        Tree(&self.elements)
    }
}

impl<'d> Tree<'d> {
    /// The outermost elements with one of these names, at any depth. One that is never closed has
    /// no descendants.
    pub(super) fn find_all(self, names: &[&str]) -> Vec<Self> {
        let mut rest = self.0.get(1..).unwrap_or_default();
        let mut found = Vec::new();
        while let Some(index) = rest
            .iter()
            .position(|element| names.contains(&element.name.as_str()))
        {
            let (tree, after) =
                rest[index..].split_at(1 + rest[index].descendants.unwrap_or_default());
            found.push(Self(tree));
            rest = after;
        }
        found
    }

    /// The first element on a path such as `Acct/IBAN`. Other elements may lie between the named
    /// ones.
    pub(super) fn find(self, path: &str) -> Self {
        path.split('/').fold(self, |tree, name| {
            tree.find_all(&[name]).first().copied().unwrap_or_default()
        })
    }

    /// The first direct child with this name, or an empty tree.
    pub(super) fn child(self, name: &str) -> Self {
        self.children()
            .find(|child| child.name() == name)
            .unwrap_or_default()
    }

    pub(super) fn children(self) -> impl Iterator<Item = Self> {
        let mut rest = self.0.get(1..).unwrap_or_default();
        std::iter::from_fn(move || {
            let (tree, after) = rest.split_at(1 + rest.first()?.descendants.unwrap_or_default());
            rest = after;
            Some(Self(tree))
        })
    }

    /// The trimmed text between the element's start tag and the next tag. It is empty for an empty
    /// tree.
    pub(super) fn own_text(self) -> &'d str {
        self.0.first().map_or("", |element| element.text.trim())
    }

    /// The first text that is in the element on this path, or below it.
    pub(super) fn text_at(self, path: &str) -> &'d str {
        self.find(path)
            .leaves()
            .next()
            .map_or("", |leaf| leaf.text.trim())
    }

    /// The elements of this tree that hold a text, including its root.
    pub(super) fn leaves(self) -> impl Iterator<Item = &'d Element> {
        self.0
            .iter()
            .filter(|element| !element.text.trim().is_empty())
    }

    pub(super) fn attribute(self, name: &str) -> &'d str {
        let found = self
            .0
            .first()
            .and_then(|element| element.attributes.iter().find(|(key, _)| key == name));
        found.map_or("", |(_, value)| value)
    }

    pub(super) fn name(self) -> &'d str {
        self.0.first().map_or("", |element| &element.name)
    }

    pub(super) fn line(self) -> u64 {
        self.0.first().map_or(1, |element| element.line)
    }
}
