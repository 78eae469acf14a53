//! Reads the text of a QR code from the bytes of a PNG or JPEG file.
//!
//! The file is untrusted: its size is checked before decoding, and a panic in a decoder counts as
//! no code. The detector finds only dark codes on a light background, within a range of size and
//! sharpness. So each picture is also tried inverted (for screenshots of dark terminals), scaled,
//! blurred and sharpened. The budget counts pixels, not time, so every machine gets the same
//! result.

use std::io::Cursor;

use image::{
    DynamicImage, GrayImage, ImageDecoder, ImageReader, Limits,
    imageops::{self, FilterType},
};
use zeroize::Zeroizing;

use super::detect::{Detection, SearchBudget, catch_panic_silently};

/// The largest accepted file: twice a phone's largest JPEG.
pub const PICTURE_SIZE_MAX_BYTES: usize = 32 << 20;

/// Largest picture that is decoded, in pixels: a phone's 48 megapixels fit. A progressive JPEG of
/// this size takes half a gigabyte for a moment.
pub const PICTURE_PIXELS_MAX: u64 = 50_000_000;

/// Memory for decoding: the largest picture with four bytes a pixel.
const DECODING_MEMORY_MAX_BYTES: u64 = 4 * PICTURE_PIXELS_MAX;

/// The pixel budget of the search. It covers two tries of the largest picture, or all tries of one
/// with 12 megapixels.
const PIXELS_SEARCHED_MAX: u64 = 2 * PICTURE_PIXELS_MAX;

/// A picture is not enlarged beyond this: twice the sides of a screen of 1920 x 1080. Enlarging
/// takes 16 bytes a pixel.
const ENLARGED_PIXELS_MAX: u64 = 8_500_000;

/// This blur removes grain and keeps modules of 3 pixels.
const BLUR_RADIUS_PIXELS: f32 = 1.2;

/// The size of a module while a picture is sharpened. Of 400 distorted pictures, this size read the
/// most.
const SHARPENED_MODULE_PIXELS: f32 = 6.0;

/// Radius in modules and strength of each sharpening, found with the same 400 pictures.
const SHARPENINGS: [(f32, f32); 2] = [(0.5, 6.0), (0.6, 3.0)];

/// The shortest side that can hold a code, since the smallest code has 21 modules.
const SIDE_MIN_PIXELS: u32 = 21;

/// Why a picture gave no text.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, thiserror::Error, serde::Serialize, serde::Deserialize,
)]
pub enum ReadError {
    /// Neither PNG nor JPEG, or damaged beyond decoding.
    #[error("not a PNG or JPEG picture")]
    NotAPicture,
    /// The file is larger than [`PICTURE_SIZE_MAX_BYTES`].
    #[error("a file of {size_bytes} bytes is too large")]
    TooManyBytes { size_bytes: usize },
    /// The picture has more than [`PICTURE_PIXELS_MAX`] pixels; it was not decoded.
    #[error("a picture of {width} x {height} is too large")]
    TooLarge { width: u32, height: u32 },
    /// A picture in which no QR code was found.
    #[error("no QR code in a picture of {width} x {height}")]
    NoCode { width: u32, height: u32 },
}

/// Returns the text of the QR code in a PNG or JPEG file. Among several codes it prefers Allod's.
/// The text is wiped when it is dropped, since it may be a secret.
///
/// # Errors
/// A [`ReadError`] if the file is no picture, exceeds a limit, or shows no code.
pub fn read(file: &[u8]) -> Result<Zeroizing<String>, ReadError> {
    if file.len() > PICTURE_SIZE_MAX_BYTES {
        return Err(ReadError::TooManyBytes {
            size_bytes: file.len(),
        });
    }

    let picture = catch_panic_silently(|| decode(file)).unwrap_or(Err(ReadError::NotAPicture))?;
    let width = picture.width();
    let height = picture.height();
    let greys = catch_panic_silently(|| to_greyscale(picture)).unwrap_or_default();
    let mut budget = SearchBudget::new(PIXELS_SEARCHED_MAX);
    greys
        .iter()
        .find_map(|grey| Search::new(grey, &mut budget).try_all_variants())
        .or_else(|| budget.other_texts.into_iter().next())
        .ok_or(ReadError::NoCode { width, height })
}

/// Returns the texts of other programs' codes on a page that a program has drawn, and that is
/// therefore sharp. `rgba` has four bytes for each pixel, row by row.
#[must_use]
pub fn read_page(width: u32, height: u32, rgba: &[u8]) -> Vec<String> {
    let (pixels, _) = rgba.as_chunks::<4>();
    let greens = pixels.iter().map(|[_, green, ..]| *green).collect();

    let mut budget = SearchBudget::new(PIXELS_SEARCHED_MAX);
    if let Some(grey) = GrayImage::from_raw(width, height, greens) {
        budget.search(&grey);
    }
    let texts = budget.other_texts.iter();
    texts.map(|text| text.to_string()).collect()
}

/// Checks the dimensions in the header, then decodes the file.
fn decode(file: &[u8]) -> Result<DynamicImage, ReadError> {
    let mut limits = Limits::default();
    limits.max_alloc = Some(DECODING_MEMORY_MAX_BYTES);
    let mut reader = ImageReader::new(Cursor::new(file))
        .with_guessed_format()
        .map_err(|_| ReadError::NotAPicture)?;
    reader.limits(limits);
    let decoder = reader.into_decoder().map_err(|_| ReadError::NotAPicture)?;
    let (width, height) = decoder.dimensions();
    if u64::from(width) * u64::from(height) > PICTURE_PIXELS_MAX
        || decoder.total_bytes() > DECODING_MEMORY_MAX_BYTES
    {
        return Err(ReadError::TooLarge { width, height });
    }
    DynamicImage::from_decoder(decoder).map_err(|_| ReadError::NotAPicture)
}

/// Converts a picture to greyscale. One with transparency, as editors export codes, is laid on
/// white and on black.
fn to_greyscale(picture: DynamicImage) -> Vec<GrayImage> {
    if !picture.color().has_alpha() {
        return vec![picture.into_luma8()];
    }

    let picture = picture.into_luma_alpha8();
    let laid_on = |background: u32| {
        GrayImage::from_fn(picture.width(), picture.height(), |x, y| {
            let [grey, alpha] = picture.get_pixel(x, y).0.map(u32::from);
            let mixed = (grey * alpha + background * (255 - alpha)) / 255;
            image::Luma([u8::try_from(mixed).expect("a mean of two bytes is a byte")])
        })
    };
    vec![laid_on(255), laid_on(0)]
}

/// The search of one greyscale picture through its variants.
struct Search<'a> {
    grey: &'a GrayImage,
    budget: &'a mut SearchBudget,
    undecoded: Option<UndecodedCode>,
}

/// The first code that was found but could not be decoded.
#[derive(Clone, Copy)]
struct UndecodedCode {
    /// The size of its modules in the original picture.
    module_pixels: f32,
    polarity: Polarity,
}

#[derive(Clone, Copy, PartialEq)]
enum Polarity {
    Positive,
    Negative,
}

impl<'a> Search<'a> {
    fn new(grey: &'a GrayImage, budget: &'a mut SearchBudget) -> Self {
        Self {
            grey,
            budget,
            undecoded: None,
        }
    }

    /// Tries every variant of the picture, the likeliest first.
    fn try_all_variants(mut self) -> Option<Zeroizing<String>> {
        if self.grey.width().min(self.grey.height()) < SIDE_MIN_PIXELS {
            return None;
        }
        self.try_at_scale(1.0)
            .or_else(|| self.try_at_scale(0.5))
            .or_else(|| self.try_at_scale(2.0))
            .or_else(|| {
                self.try_both_polarities(&imageops::fast_blur(self.grey, BLUR_RADIUS_PIXELS), 1.0)
            })
            .or_else(|| self.try_at_scale(0.25))
            .or_else(|| self.try_at_scale(3.0))
            .or_else(|| self.try_sharpened())
    }

    fn try_at_scale(&mut self, scale: f32) -> Option<Zeroizing<String>> {
        if scale == 1.0 {
            return self.try_both_polarities(self.grey, scale);
        }
        self.try_both_polarities(&self.scaled(scale, FilterType::Triangle)?, scale)
    }

    /// Tries the picture and then its negative.
    fn try_both_polarities(&mut self, grey: &GrayImage, scale: f32) -> Option<Zeroizing<String>> {
        self.try_variant(grey, scale, Polarity::Positive)
            .or_else(|| self.try_variant(&negative(grey), scale, Polarity::Negative))
    }

    /// Retries a code that was found but not decoded, in a sharpened picture. In a blurred photo
    /// the finder patterns are still found, but the modules merge. The patterns give the module
    /// size, and so the radius for an unsharp mask.
    fn try_sharpened(&mut self) -> Option<Zeroizing<String>> {
        let UndecodedCode {
            module_pixels,
            polarity,
        } = self.undecoded?;
        let scale = SHARPENED_MODULE_PIXELS / module_pixels;
        let scaled = self.scaled(scale, FilterType::CatmullRom)?;
        SHARPENINGS
            .into_iter()
            .find_map(|(radius_modules, strength)| {
                let sharp =
                    unsharp_mask(&scaled, radius_modules * SHARPENED_MODULE_PIXELS, strength);
                match polarity {
                    Polarity::Positive => self.try_variant(&sharp, scale, polarity),
                    Polarity::Negative => self.try_variant(&negative(&sharp), scale, polarity),
                }
            })
    }

    /// Searches one variant, and remembers the first code that it finds but can't decode.
    fn try_variant(
        &mut self,
        grey: &GrayImage,
        scale: f32,
        polarity: Polarity,
    ) -> Option<Zeroizing<String>> {
        match self.budget.search(grey) {
            Detection::Text(text) => Some(text),
            Detection::Undecoded { module_pixels } => {
                self.undecoded.get_or_insert(UndecodedCode {
                    module_pixels: module_pixels / scale,
                    polarity,
                });
                None
            }
            Detection::Nothing => None,
        }
    }

    /// The picture in another size, unless that is too small to hold a code or too large to be
    /// worth it.
    fn scaled(&self, scale: f32, filter: FilterType) -> Option<GrayImage> {
        let side = |pixels: u32| (pixels as f32 * scale).ceil() as u32;
        let width = side(self.grey.width());
        let height = side(self.grey.height());
        let too_large = scale > 1.0 && u64::from(width) * u64::from(height) > ENLARGED_PIXELS_MAX;
        if too_large || width.min(height) < SIDE_MIN_PIXELS {
            return None;
        }

        // `thumbnail` averages whole pixels and needs no extra memory, which matters for large
        // pictures.
        Some(if scale < 1.0 {
            imageops::thumbnail(self.grey, width, height)
        } else {
            imageops::resize(self.grey, width, height, filter)
        })
    }
}

/// Sharpens a picture by amplifying its difference from a blurred copy.
fn unsharp_mask(grey: &GrayImage, radius_pixels: f32, strength: f32) -> GrayImage {
    let blurred = imageops::fast_blur(grey, radius_pixels);
    let mut sharp = grey.clone();
    for (pixel, blurred_pixel) in sharp.iter_mut().zip(blurred.iter()) {
        let here = f32::from(*pixel);
        let around = f32::from(*blurred_pixel);
        *pixel = (here + strength * (here - around)).clamp(0.0, 255.0) as u8;
    }
    sharp
}

fn negative(grey: &GrayImage) -> GrayImage {
    let mut negative = grey.clone();
    imageops::invert(&mut negative);
    negative
}
