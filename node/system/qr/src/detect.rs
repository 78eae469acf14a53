//! Searches one greyscale picture for a code, with bounded work.
//!
//! rxing's own entry point tries every triple of finder patterns, so a small file that is tiled
//! with them takes minutes. This module calls its steps one by one and limits each. A panic counts
//! as no result.

use std::{
    cell::Cell,
    panic::{self, AssertUnwindSafe},
    sync::Once,
};

use image::GrayImage;
use rxing::{
    Binarizer, Luma8Source, Point,
    common::{BitMatrix, DetectorRXingResult, HybridBinarizer, cpp_essentials::ConcentricPattern},
    qrcode::cpp_port::{
        decoder::Decode,
        detector::{FindFinderPatterns, FinderPatternSet, GenerateFinderPatternSets, SampleQR},
    },
};
use zeroize::Zeroizing;

/// The number of rows that are searched for finder patterns at once. The time is quadratic in the
/// patterns found.
const BAND_ROWS: u32 = 768;

/// The overlap of two bands. A larger finder pattern on their border is found at a smaller scale.
const BAND_OVERLAP_ROWS: u32 = 256;

/// A picture with more finder patterns is given up. Grainy photos have some dozens.
const PATTERNS_MAX: usize = 1_000;

/// Triples of finder patterns that are tried for one file. Each costs about 50 microseconds.
const CANDIDATES_MAX: usize = 20_000;

/// After another program's code, the search goes on only among this many finder patterns, since
/// each round arranges them anew. That is fifty codes.
const REGROUPED_PATTERNS_MAX: usize = 150;
/// Each of Allod's codes has more letters than this after its prefix, and no word has as many.
const ENCODED_LETTERS_MIN: usize = 32;

/// Side of a finder pattern, by the standard.
const FINDER_PATTERN_MODULES: f32 = 7.0;

/// What the search of one picture found.
pub(super) enum Detection {
    /// The text of one of Allod's codes.
    Text(Zeroizing<String>),
    /// Three finder patterns are arranged like a code, but it could not be decoded.
    Undecoded {
        module_pixels: f32,
    },
    Nothing,
}

/// The remaining budget for one picture file, and what its search has passed over.
pub(super) struct SearchBudget {
    pixels_left: u64,
    candidates_left: usize,
    /// The texts of the codes that are not Allod's, in the order in which they were found.
    pub(super) other_texts: Vec<Zeroizing<String>>,
}

impl SearchBudget {
    pub(super) fn new(pixels_left: u64) -> Self {
        Self {
            pixels_left,
            candidates_left: CANDIDATES_MAX,
            other_texts: Vec::new(),
        }
    }

    /// Searches for a dark code on a light background. A picture that exceeds the budget is not
    /// searched.
    pub(super) fn search(&mut self, grey: &GrayImage) -> Detection {
        let pixels = u64::from(grey.width()) * u64::from(grey.height());
        let Some(pixels_left) = self.pixels_left.checked_sub(pixels) else {
            return Detection::Nothing;
        };
        self.pixels_left = pixels_left;
        catch_panic_silently(|| self.try_candidates(grey))
            .flatten()
            .unwrap_or(Detection::Nothing)
    }

    /// Converts the picture to black and white, and tries to decode each triple of finder patterns,
    /// as far as the budget allows. The patterns of another program's code are set aside, so that
    /// they hide no other triple. Returns `None` if there is no triple left, or there are too many
    /// patterns.
    fn try_candidates(&mut self, grey: &GrayImage) -> Option<Detection> {
        let source =
            Luma8Source::new_with_slice(grey.as_raw(), grey.width(), grey.height()).ok()?;
        let binarizer = HybridBinarizer::new(source);
        let modules = binarizer.get_black_matrix().ok()?;
        let mut patterns = find_finder_patterns(modules)?;

        loop {
            let candidates = GenerateFinderPatternSets(&mut patterns);
            let Some((corners, text)) = self.decode_first(modules, &candidates) else {
                let likeliest = candidates.first()?;
                let sides = likeliest.bl.size + likeliest.tl.size + likeliest.tr.size;
                return Some(Detection::Undecoded {
                    module_pixels: sides as f32 / (3.0 * FINDER_PATTERN_MODULES),
                });
            };
            if is_allod_code(&text) {
                return Some(Detection::Text(text));
            }

            self.other_texts.push(text);
            if patterns.len() > REGROUPED_PATTERNS_MAX {
                return None;
            }
            patterns.retain(|pattern| ![corners.bl, corners.tl, corners.tr].contains(pattern));
        }
    }

    /// Returns the first candidate that decodes, with its text.
    fn decode_first(
        &mut self,
        modules: &BitMatrix,
        candidates: &[FinderPatternSet],
    ) -> Option<(FinderPatternSet, Zeroizing<String>)> {
        for candidate in candidates {
            self.candidates_left = self.candidates_left.checked_sub(1)?;
            let decode = || {
                let sampled = SampleQR(modules, candidate).ok()?;
                let decoded = Decode(sampled.getBits()).ok()?;
                decoded.isValid().then(|| Zeroizing::new(decoded.text()))
            };
            if let Some(text) = catch_panic_silently(decode).flatten() {
                return Some((*candidate, text));
            }
        }
        None
    }
}

/// Whether a text looks like an invitation or a counter code, alone or in a link, or like the code
/// of a move.
fn is_allod_code(text: &str) -> bool {
    let text = Zeroizing::new(text.to_ascii_uppercase());
    let is_encoded = |rest: &str| {
        let letters = rest.bytes().take_while(u8::is_ascii_alphanumeric);
        letters.count() >= ENCODED_LETTERS_MIN
    };
    text.starts_with("MOVE:")
        || ["ALLOD:", "ALLOD%3A"]
            .into_iter()
            .any(|prefix| text.split(prefix).skip(1).any(is_encoded))
}

/// Finds the finder patterns (the squares in three corners of a QR code) of a picture, in
/// overlapping bands of rows. Returns `None` if there are too many.
fn find_finder_patterns(modules: &BitMatrix) -> Option<Vec<ConcentricPattern>> {
    let height = modules.height();
    let mut patterns: Vec<ConcentricPattern> = Vec::new();
    let mut top = 0;
    loop {
        let rows = BAND_ROWS.min(height - top);
        for mut pattern in FindFinderPatterns(&copy_band(modules, top, rows)?, true, 0) {
            pattern.p.y += top as f32;
            let seen_before =
                |old: &ConcentricPattern| Point::distance(old.p, pattern.p) < old.size as f32 / 2.0;
            if !patterns.iter().any(seen_before) {
                patterns.push(pattern);
            }
            if patterns.len() > PATTERNS_MAX {
                return None;
            }
        }

        if top + rows == height {
            return Some(patterns);
        }
        top += BAND_ROWS - BAND_OVERLAP_ROWS;
    }
}

/// Copies some rows of a picture. rxing's own `crop` is correct only if it starts at the first row.
fn copy_band(modules: &BitMatrix, top: u32, rows: u32) -> Option<BitMatrix> {
    let mut band = BitMatrix::new(modules.width(), rows).ok()?;
    for row in 0..rows {
        band.setRow(row, &modules.getRow(top + row));
    }
    Some(band)
}

thread_local! {
    static PANIC_IS_CAUGHT: Cell<bool> = const { Cell::new(false) };
}

/// Runs a decoder. A panic gives `None` and prints nothing, since a strange picture is no fault of
/// this program.
pub(super) fn catch_panic_silently<T>(decoder: impl FnOnce() -> T) -> Option<T> {
    static HOOK: Once = Once::new();
    HOOK.call_once(|| {
        let previous_hook = panic::take_hook();
        panic::set_hook(Box::new(move |panic| {
            if !PANIC_IS_CAUGHT.get() {
                previous_hook(panic);
            }
        }));
    });

    let was_caught = PANIC_IS_CAUGHT.replace(true);
    let outcome = panic::catch_unwind(AssertUnwindSafe(decoder));
    PANIC_IS_CAUGHT.set(was_caught);
    outcome.ok()
}

#[cfg(test)]
mod tests {
    use image::Luma;

    use super::*;
    use crate::Code;

    /// A picture tiled with finder patterns of one pixel a module.
    fn tiled(width: u32, height: u32) -> GrayImage {
        let from_centre = |place: u32| (place % 9).abs_diff(4);
        GrayImage::from_fn(width, height, |x, y| {
            let event_buffer = from_centre(x).max(from_centre(y));
            Luma([if event_buffer == 2 || event_buffer == 4 {
                255
            } else {
                0
            }])
        })
    }

    /// The shortest text that passes for one of Allod's codes, in the smallest picture.
    const SHORTEST: &str = "MOVE:A";

    fn drawn(text: &str) -> GrayImage {
        let file = Code::new(text).unwrap().to_png();
        image::load_from_memory(&file).unwrap().into_luma8()
    }

    fn modules(grey: &GrayImage) -> BitMatrix {
        let source =
            Luma8Source::new_with_slice(grey.as_raw(), grey.width(), grey.height()).unwrap();
        HybridBinarizer::new(source)
            .get_black_matrix()
            .unwrap()
            .clone()
    }

    #[test]
    fn a_picture_tiled_with_finder_patterns_is_given_up_at_once() {
        assert!(
            find_finder_patterns(&modules(&tiled(270, 270))).is_some_and(|found| found.len() > 800)
        );
        assert_eq!(find_finder_patterns(&modules(&tiled(360, 360))), None);
        // Trying every triple of this picture would take days.
        let mut effort = SearchBudget::new(u64::MAX);
        assert!(matches!(
            effort.search(&tiled(4_000, 3_000)),
            Detection::Nothing
        ));
        assert_eq!(
            effort.candidates_left, CANDIDATES_MAX,
            "no triple was tried"
        );
    }

    #[test]
    fn all_looks_together_try_no_more_candidates_than_allowed() {
        let mut effort = SearchBudget::new(u64::MAX);
        let tiles = tiled(270, 270);
        assert!(matches!(effort.search(&tiles), Detection::Undecoded { .. }));
        assert!(effort.candidates_left < CANDIDATES_MAX);
        effort.candidates_left = 0;
        assert!(matches!(
            effort.search(&drawn(SHORTEST)),
            Detection::Undecoded { .. }
        ));
    }

    #[test]
    fn a_picture_beyond_what_is_left_is_not_looked_at() {
        let code = drawn(SHORTEST);
        let pixels = u64::from(code.width() * code.height());
        let mut effort = SearchBudget::new(2 * pixels - 1);
        assert!(matches!(effort.search(&code), Detection::Text(_)));
        assert!(matches!(effort.search(&code), Detection::Nothing));
    }

    #[test]
    fn a_code_on_the_border_of_two_bands_is_read() {
        for top in (300..1_200).step_by(60) {
            let mut wall = GrayImage::from_pixel(300, 1_500, Luma([230]));
            image::imageops::replace(&mut wall, &drawn(SHORTEST), 20, top);
            let mut effort = SearchBudget::new(u64::MAX);
            assert!(
                matches!(effort.search(&wall), Detection::Text(text) if *text == SHORTEST),
                "at {top}"
            );
        }
    }

    #[test]
    fn the_size_of_unread_modules_is_told() {
        // Erase a central square of a third of the side. That exceeds the error correction, and
        // spares the finder patterns.
        let mut code = drawn(&"A".repeat(250));
        let third = code.width() / 3;
        let white = Luma([255]);
        for (x, y) in (0..third).flat_map(|x| (0..third).map(move |y| (x, y))) {
            code.put_pixel(third + x, third + y, white);
        }

        let mut effort = SearchBudget::new(u64::MAX);
        let Detection::Undecoded { module_pixels } = effort.search(&code) else {
            panic!("the code was read, or its finder patterns were not seen");
        };
        assert!((7.0..9.0).contains(&module_pixels), "{module_pixels}");
    }

    #[test]
    fn a_panic_of_the_decoder_is_nothing_and_the_next_outside_it_is_heard() {
        let outer = catch_panic_silently(|| {
            assert_eq!(catch_panic_silently(|| -> u8 { panic!("inside") }), None);
            assert!(PANIC_IS_CAUGHT.get());
            7
        });
        assert_eq!(outer, Some(7));
        assert!(!PANIC_IS_CAUGHT.get());
    }
}
