//! Rewrites a page as one stream that only draws text.
//!
//! `pdf-extract` parses pictures as if they were drawings, panics on colours that it does not know,
//! skips the operators `'` and `"`, and forgets where a form stands and which fonts are the form's
//! own. A flat page has none of these.

use std::{collections::HashMap, iter, ptr};

use pdf_extract::{
    Dictionary, Document, Object, ObjectId, Stream,
    content::{Content, Operation},
};

use crate::import::limits::PDF_DEPTH_MAX;

/// The operators that place or show text, and need no resource.
const TEXT_OPERATORS: [&str; 16] = [
    "BT", "ET", "q", "Q", "cm", "Tc", "Tw", "Tz", "TL", "Ts", "Tm", "Td", "TD", "T*", "Tj", "TJ",
];

/// The smallest QR code takes more rectangles and lines than this.
const CODE_STROKES_MIN: usize = 80;

/// Replaces a page's content by one stream that only draws its text, including that of its forms,
/// and its resources by the fonts for that. Returns whether what it left out may be a QR code, or
/// `None` if the page can't be read.
pub(super) fn flatten(document: &mut Document, page: ObjectId) -> Option<bool> {
    let parents = iter::successors(document.get_dictionary(page).ok(), |node| {
        child_dictionary(document, node, b"Parent")
    });
    let resources = parents
        .take(PDF_DEPTH_MAX)
        .find_map(|node| child_dictionary(document, node, b"Resources"))?;

    let mut flat = Flattener {
        document,
        operations: Vec::new(),
        fonts: Dictionary::new(),
        font_names: HashMap::new(),
        strokes: 0,
        has_square_picture: false,
    };
    flat.append_content(&document.get_page_content(page).ok()?, resources, 0);

    let has_text = flat
        .operations
        .iter()
        .any(|it| ["Tj", "TJ"].contains(&&*it.operator));
    let may_have_code = flat.has_square_picture || flat.strokes >= CODE_STROKES_MIN || !has_text;
    let Flattener {
        operations, fonts, ..
    } = flat;
    let content = document.add_object(Stream::new(
        Dictionary::new(),
        Content { operations }.encode().ok()?,
    ));

    let page = document.get_dictionary_mut(page).ok()?;
    page.set("Contents", content);
    page.set(
        "Resources",
        Dictionary::from_iter([("Font", Object::from(fonts))]),
    );
    page.set("MediaBox", vec![Object::Integer(0); 4]);
    page.remove(b"ArtBox");
    Some(may_have_code)
}

struct Flattener<'d> {
    document: &'d Document,
    operations: Vec<Operation>,
    /// The fonts of the page and of its forms, under new names.
    fonts: Dictionary,
    font_names: HashMap<*const Dictionary, String>,
    /// How many rectangles and lines were left out.
    strokes: usize,
    has_square_picture: bool,
}

impl<'d> Flattener<'d> {
    /// Appends the text operations of a content stream, whose fonts and forms are in `resources`.
    /// `depth` is the number of forms around it.
    fn append_content(&mut self, content: &[u8], resources: &'d Dictionary, depth: usize) {
        let Ok(content) = Content::decode(content) else {
            return;
        };
        for Operation { operator, operands } in content.operations {
            // `Tf` selects a font, and `Do` draws an XObject. `'` and `"` move to the next line and
            // show a text, as `T*` and `Tj` do.
            match (operator.as_str(), &operands[..]) {
                ("Tf", [name, size]) => {
                    if let Some(name) = self.register_font(resources, name) {
                        self.push("Tf", vec![name, size.clone()]);
                    }
                }
                ("Do", [name]) if depth < PDF_DEPTH_MAX => {
                    self.append_form(resources, name, depth);
                }
                ("'" | "\"", [.., text]) => {
                    self.push("T*", Vec::new());
                    self.push("Tj", vec![text.clone()]);
                }
                ("re" | "l", _) => self.strokes += 1,
                // A picture within the stream is seldom anything but a code.
                ("BI", _) => self.has_square_picture = true,
                (other, _) if TEXT_OPERATORS.contains(&other) => self.push(other, operands),
                _ => {}
            }
        }
    }

    /// Adds a font of `resources` to the flat page, and returns its name there.
    fn register_font(&mut self, resources: &'d Dictionary, name: &Object) -> Option<Object> {
        let fonts = child_dictionary(self.document, resources, b"Font")?;
        let font = child_dictionary(self.document, fonts, name.as_name().ok()?)?;
        let name = self
            .font_names
            .entry(ptr::from_ref(font))
            .or_insert_with(|| {
                let name = format!("F{}", self.fonts.len());
                self.fonts.set(name.as_str(), font.clone());
                name
            });
        Some(Object::Name(name.clone().into_bytes()))
    }

    /// Appends the content of a form XObject. Any other XObject, such as a picture, is left out.
    fn append_form(
        &mut self,
        resources: &'d Dictionary,
        name: &Object,
        depth: usize,
    ) -> Option<()> {
        let document = self.document;
        let form = child_dictionary(document, resources, b"XObject")?
            .get_deref(name.as_name().ok()?, document)
            .ok()?;
        let form = form.as_stream().ok()?;
        if form.dict.get(b"Subtype").and_then(Object::as_name).ok()? != b"Form" {
            self.has_square_picture |=
                form.dict.get(b"Width").ok() == form.dict.get(b"Height").ok();
            return None;
        }
        let content = form.get_plain_content().ok()?;

        // `q` and `Q` save and restore the graphics state, and `cm` applies the form's position.
        self.push("q", Vec::new());
        if let Ok(matrix) = form
            .dict
            .get_deref(b"Matrix", document)
            .and_then(Object::as_array)
        {
            self.push("cm", matrix.clone());
        }

        self.append_content(
            &content,
            child_dictionary(document, &form.dict, b"Resources").unwrap_or(resources),
            depth + 1,
        );
        self.push("Q", Vec::new());
        Some(())
    }

    fn push(&mut self, operator: &str, operands: Vec<Object>) {
        self.operations.push(Operation::new(operator, operands));
    }
}

fn child_dictionary<'d>(
    document: &'d Document,
    parent: &'d Dictionary,
    key: &[u8],
) -> Option<&'d Dictionary> {
    parent
        .get_deref(key, document)
        .and_then(Object::as_dict)
        .ok()
}
