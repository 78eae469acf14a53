//! Lays letters out on A4 and writes them as a PDF with an embedded font. All lengths are in
//! points.

use std::{
    collections::{BTreeMap, BTreeSet},
    io::Write,
    sync::LazyLock,
};

use allod_text::untrusted::plain;
use flate2::{Compression, write::ZlibEncoder};
use pdf_writer::{
    Content, Filter, Name, Pdf, Rect, Ref, Str, TextStr,
    types::{CidFontType, FontFlags, SystemInfo, TextRenderingMode, UnicodeCmap},
};
use subsetter::GlyphRemapper;
use ttf_parser::{Face, GlyphId};
use unicode_normalization::UnicodeNormalization;

use super::Letter;

static FACE: LazyLock<Face<'static>> =
    LazyLock::new(|| Face::parse(dejavu::sans::regular(), 0).expect("the font is built in"));
const FONT_NAME: Name<'static> = Name(b"ALLODA+DejaVuSans");
const IDENTITY: SystemInfo<'static> = SystemInfo {
    registry: Str(b"Adobe"),
    ordering: Str(b"Identity"),
    supplement: 0,
};

const WIDTH: f32 = 595.0;
const HEIGHT: f32 = 842.0;
const MARGIN: f32 = 62.0;
const FONT_SIZE: f32 = 9.5;
const LINE_HEIGHT: f32 = 13.0;
/// The recipient shows through an envelope's right-hand window, 110 mm from the left and 52 mm from
/// the top.
const WINDOW_LEFT: f32 = 312.0;
const WINDOW_TOP: f32 = HEIGHT - 148.0;

/// The glyph of a character. Right-to-left scripts get none, since this layout would print their
/// words backwards.
fn glyph(letter: char) -> Option<GlyphId> {
    let is_right_to_left =
        matches!(letter, '\u{590}'..='\u{8ff}' | '\u{fb1d}'..='\u{fdff}' | '\u{fe70}'..='\u{fefe}');
    if is_right_to_left {
        return None;
    }
    FACE.glyph_index(letter)
}

/// The characters of a text that can't be printed.
pub fn unprintable_characters(text: &str) -> String {
    let unprintable = text
        .nfc()
        .filter(|letter| !letter.is_whitespace() && glyph(*letter).is_none());
    unprintable.collect::<BTreeSet<_>>().into_iter().collect()
}

/// The text with each character that the font lacks replaced by its number.
fn printable(text: &str) -> String {
    let shown = |letter: char| match glyph(letter) {
        Some(_) => letter.to_string(),
        None if letter.is_whitespace() => " ".to_owned(),
        None => format!("[U+{:04X}]", u32::from(letter)),
    };
    plain(text).nfc().map(shown).collect()
}

/// Font units as thousandths of the font's size.
fn scaled(units: impl Into<f32>) -> f32 {
    units.into() * 1000.0 / f32::from(FACE.units_per_em())
}

/// The width of a character, in thousandths of the font's size.
fn advance(letter: char) -> f32 {
    scaled(
        glyph(letter)
            .and_then(|glyph| FACE.glyph_hor_advance(glyph))
            .unwrap_or_default(),
    )
}

/// Splits off what fits into one line. It breaks at a space, or inside a word that is longer than
/// the line.
fn split_first_line(text: &str, max_width: f32) -> (&str, &str) {
    let mut width = 0.0;
    for (index, letter) in text.char_indices() {
        width += advance(letter) * FONT_SIZE / 1000.0;
        if width > max_width {
            let (line, rest) = text.split_at(text[..index].rfind(' ').unwrap_or(index));
            return (line, rest.trim_start());
        }
    }
    (text, "")
}

/// The pages that are laid out so far.
#[derive(Default)]
struct Layout {
    pages: Vec<Content>,
    /// The vertical position of the next line.
    y: f32,
    /// Numbers the glyphs that were used, for the part of the font that goes into the file.
    subset: GlyphRemapper,
    /// The character behind each of these numbers.
    glyphs: BTreeMap<u16, char>,
}

impl Layout {
    /// Lays out one letter from a new page: sender, recipient in the envelope's window, date,
    /// subject, body and signature.
    fn add_letter(&mut self, letter: &Letter) {
        let regular = TextRenderingMode::Fill;
        self.new_page();
        for line in &letter.from {
            self.add_paragraph(line, MARGIN, regular);
        }

        self.y = self.y.min(WINDOW_TOP);
        for line in &letter.to {
            self.add_paragraph(line, WINDOW_LEFT, regular);
        }
        self.y -= 2.0 * LINE_HEIGHT;
        self.add_paragraph(&letter.dated, WINDOW_LEFT, regular);
        self.y -= LINE_HEIGHT;

        // An outline makes the subject bold without a second font.
        self.add_paragraph(&letter.subject, MARGIN, TextRenderingMode::FillStroke);
        let mut paragraphs = letter.paragraphs().peekable();
        while let Some(lines) = paragraphs.next() {
            self.y -= LINE_HEIGHT / 2.0;
            // The signature stays with the closing.
            if paragraphs.peek().is_none() && self.y < MARGIN + 3.0 * LINE_HEIGHT {
                self.new_page();
            }
            for line in lines {
                self.add_paragraph(line, MARGIN, regular);
            }
        }

        self.y -= 2.0 * LINE_HEIGHT;
        self.add_paragraph(&letter.name, MARGIN, regular);
    }

    fn new_page(&mut self) {
        self.pages.push(Content::new());
        self.y = HEIGHT - MARGIN;
    }

    /// Writes a text from `left` to the right margin, on as many lines as it needs. The further
    /// lines of a list item are indented.
    fn add_paragraph(&mut self, text: &str, left: f32, mode: TextRenderingMode) {
        let text = printable(text);
        let indent = if text.starts_with("– ") {
            (advance('–') + advance(' ')) * FONT_SIZE / 1000.0
        } else {
            0.0
        };

        let mut rest = text.as_str();
        let mut x = left;
        while !rest.is_empty() {
            if self.y < MARGIN {
                self.new_page();
            }

            let (line, after) = split_first_line(rest, WIDTH - MARGIN - x);
            let mut codes = Vec::new();
            for letter in line.chars() {
                let code = self.subset.remap(glyph(letter).unwrap_or_default().0);
                self.glyphs.insert(code, letter);
                codes.extend(code.to_be_bytes());
            }

            let page = self.pages.last_mut().expect("a letter begins with a page");
            page.set_line_width(0.35)
                .begin_text()
                .set_font(Name(b"F"), FONT_SIZE)
                .set_text_rendering_mode(mode);
            page.next_line(x, self.y).show(Str(&codes)).end_text();

            rest = after;
            x = left + indent;
            self.y -= LINE_HEIGHT;
        }
    }
}

/// Writes letters as one PDF, each beginning on a new page.
pub fn write(letters: &[Letter]) -> Vec<u8> {
    let mut sheets = Layout::default();
    for letter in letters {
        sheets.add_letter(letter);
    }

    let mut pdf = Pdf::new();
    let mut next = Ref::new(1);
    let tree = next.bump();
    let font = embed_font(&mut pdf, &mut next, &sheets);
    let (lang, title) = letters
        .first()
        .map(|first| (first.lang.as_str(), first.subject.as_str()))
        .unwrap_or_default();
    pdf.catalog(next.bump()).pages(tree).lang(TextStr(lang));
    pdf.document_info(next.bump()).title(TextStr(title));

    let mut pages = Vec::new();
    for content in sheets.pages {
        let id = next.bump();
        let stream = next.bump();
        pdf.stream(stream, &deflated(&content.finish()))
            .filter(Filter::FlateDecode);
        let mut page = pdf.page(id);
        page.parent(tree)
            .media_box(Rect::new(0.0, 0.0, WIDTH, HEIGHT))
            .contents(stream);
        page.resources().fonts().pair(Name(b"F"), font);
        pages.push(id);
    }

    pdf.pages(tree).count(pages.len() as i32).kids(pages);
    pdf.finish()
}

/// Embeds the used glyphs, with a table back to characters so that a reader can copy and search the
/// text. `next` is the next free object number. Returns the font's reference.
fn embed_font(pdf: &mut Pdf, next: &mut Ref, sheets: &Layout) -> Ref {
    let font = next.bump();
    let descendant = next.bump();
    let descriptor = next.bump();
    let file = next.bump();
    let table = next.bump();

    pdf.type0_font(font)
        .base_font(FONT_NAME)
        .encoding_predefined(Name(b"Identity-H"))
        .descendant_font(descendant)
        .to_unicode(table);

    let mut characters = UnicodeCmap::new(Name(b"Custom"), IDENTITY);
    {
        let mut descendant = pdf.cid_font(descendant);
        descendant
            .subtype(CidFontType::Type2)
            .base_font(FONT_NAME)
            .system_info(IDENTITY)
            .font_descriptor(descriptor);
        let mut widths = descendant
            .cid_to_gid_map_predefined(Name(b"Identity"))
            .widths();
        for (glyph, letter) in &sheets.glyphs {
            widths.consecutive(*glyph, [advance(*letter)]);
            characters.pair(*glyph, *letter);
        }
    }
    pdf.stream(table, &characters.finish());

    let bounds = FACE.global_bounding_box();
    pdf.font_descriptor(descriptor)
        .name(FONT_NAME)
        .flags(FontFlags::SYMBOLIC)
        .bbox(Rect::new(
            scaled(bounds.x_min),
            scaled(bounds.y_min),
            scaled(bounds.x_max),
            scaled(bounds.y_max),
        ))
        .italic_angle(0.0)
        .ascent(scaled(FACE.ascender()))
        .descent(scaled(FACE.descender()))
        .cap_height(scaled(FACE.capital_height().unwrap_or(FACE.ascender())))
        .stem_v(80.0)
        .font_file2(file);

    let subset = subsetter::subset(dejavu::sans::regular(), 0, &sheets.subset)
        .expect("the glyphs are this font's own");
    pdf.stream(file, &deflated(&subset))
        .filter(Filter::FlateDecode)
        .pair(Name(b"Length1"), subset.len() as i32);
    font
}

fn deflated(bytes: &[u8]) -> Vec<u8> {
    let mut encoder = ZlibEncoder::new(Vec::new(), Compression::default());
    encoder
        .write_all(bytes)
        .and_then(|()| encoder.finish())
        .expect("writing to memory does not fail")
}
