//! Draws a QR code as terminal text, PNG or SVG.
//!
//! The quiet zone has the standard's 4 modules, or 2 if the terminal is too small. In a terminal,
//! two rows of modules share one line of half blocks. Both colours are set where that is allowed,
//! because a dark terminal's own colours give a negative, which many phones can't read. A code must
//! never be wrapped or cut, so callers check [`Code::fits`] first and offer a picture otherwise.

use std::{fmt, io::Cursor};

use image::{ImageFormat, Luma};
use qrcode::{Color, EcLevel, QrCode, render::svg};

/// The side of a module in a PNG. 57 modules and the quiet zone make 520 pixels, which a chat shows
/// without scaling.
const PNG_MODULE_PIXELS: u32 = 8;

/// Black on white from the fixed part of the 256 colours, since themes change only the first 16.
const BLACK_ON_WHITE: &str = "\x1b[38;5;16;48;5;231m";
const RESET: &str = "\x1b[0m";

/// A QR code. It may encode a secret, so `Debug` prints only its size.
pub struct Code(QrCode);

/// How a terminal is painted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Paint {
    /// With ANSI colours, which work on any background.
    BlackOnWhite,
    /// Without colour, for a dark background. On a light one it is a negative, which our own reader
    /// accepts.
    Plain,
}

/// The width of the quiet zone in a terminal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Margin {
    /// The four modules that the standard asks for.
    Standard,
    /// Two modules, which are still enough for phones and for our own reader.
    Narrow,
}

impl Margin {
    const fn modules(self) -> usize {
        match self {
            Self::Standard => 4,
            Self::Narrow => 2,
        }
    }
}

/// The text is longer than the largest QR code holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{size_bytes} bytes are more than a QR code holds")]
pub struct TooLong {
    pub size_bytes: usize,
}

impl Code {
    /// Makes the smallest code for the text, with as much error correction as fits into that size.
    ///
    /// # Errors
    /// [`TooLong`] beyond 4,296 characters of Base32, or fewer of other text.
    pub fn new(text: &str) -> Result<Self, TooLong> {
        let smallest =
            QrCode::with_error_correction_level(text, EcLevel::L).map_err(|_| TooLong {
                size_bytes: text.len(),
            })?;
        let stronger = [EcLevel::H, EcLevel::Q, EcLevel::M]
            .into_iter()
            .find_map(|level| QrCode::with_version(text, smallest.version(), level).ok());
        Ok(Self(stronger.unwrap_or(smallest)))
    }

    /// Draws a text with the error correction level M, which the code of a SEPA transfer requires.
    ///
    /// # Errors
    /// [`TooLong`] beyond 2,331 bytes.
    pub fn with_medium_correction(text: &str) -> Result<Self, TooLong> {
        let size_bytes = text.len();
        QrCode::with_error_correction_level(text, EcLevel::M)
            .map(Self)
            .map_err(|_| TooLong { size_bytes })
    }

    /// Whether a terminal of this size shows the whole code at once, with its quiet zone.
    pub fn fits(&self, margin: Margin, columns: usize, rows: usize) -> bool {
        let side = self.side_modules(margin);
        side <= columns && side.div_ceil(2) <= rows
    }

    /// Lines of half blocks, each ended by a line feed.
    pub fn to_terminal_text(&self, margin: Margin, paint: Paint) -> String {
        // On a dark background, the characters are the light modules.
        let (before, after, inked) = match paint {
            Paint::BlackOnWhite => (BLACK_ON_WHITE, RESET, Color::Dark),
            Paint::Plain => ("", "", Color::Light),
        };
        let side = self.side_modules(margin);
        let mut drawn = String::new();
        for upper in (0..side).step_by(2) {
            drawn.push_str(before);
            for column in 0..side {
                let top = self.module(margin, column, upper) == inked;
                let bottom = self.module(margin, column, upper + 1) == inked;
                drawn.push(match (top, bottom) {
                    (true, true) => '█',
                    (true, false) => '▀',
                    (false, true) => '▄',
                    (false, false) => ' ',
                });
            }

            drawn.push_str(after);
            drawn.push('\n');
        }
        drawn
    }

    /// A PNG file, black on white.
    pub fn to_png(&self) -> Vec<u8> {
        let picture = self
            .0
            .render::<Luma<u8>>()
            .quiet_zone(true)
            .module_dimensions(PNG_MODULE_PIXELS, PNG_MODULE_PIXELS)
            .build();
        let mut file = Cursor::new(Vec::new());
        picture
            .write_to(&mut file, ImageFormat::Png)
            .expect("a vector takes every byte and grey of eight bits is a PNG colour");
        file.into_inner()
    }

    /// An SVG file, black on white.
    pub fn to_svg(&self) -> String {
        self.0
            .render::<svg::Color>()
            .quiet_zone(true)
            .dark_color(svg::Color("#000000"))
            .light_color(svg::Color("#ffffff"))
            .build()
    }

    /// The rows of modules with the quiet zone, in which `#` is dark and a space is light.
    pub fn to_rows(&self) -> Vec<String> {
        let side = self.side_modules(Margin::Standard);
        let draw = |column, row| self.module(Margin::Standard, column, row).select('#', ' ');
        (0..side)
            .map(|row| (0..side).map(|column| draw(column, row)).collect())
            .collect()
    }

    /// Modules on a side, quiet zone included.
    fn side_modules(&self, margin: Margin) -> usize {
        self.0.width() + 2 * margin.modules()
    }

    /// The module at a position that includes the quiet zone. Everything outside the code is light.
    fn module(&self, margin: Margin, column: usize, row: usize) -> Color {
        let inside = |position: usize| {
            position
                .checked_sub(margin.modules())
                .filter(|position| *position < self.0.width())
        };
        match (inside(column), inside(row)) {
            (Some(column), Some(row)) => self.0[(column, row)],
            _ => Color::Light,
        }
    }
}

impl fmt::Debug for Code {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Code({} modules)", self.0.width())
    }
}

#[cfg(test)]
mod tests {
    use allod_crypto::pairing::Invitation;
    use allod_platform::rng;
    use allod_protocol::model::address::parse_multiaddr;
    use image::{GenericImageView, GrayImage};

    use super::*;
    use crate::read;

    /// Invitations of 120, 160 and 250 bytes look like this.
    fn invitations() -> [String; 3] {
        [120, 160, 250].map(|size: u8| {
            let payload: Vec<u8> = (0..size).map(|at| at.wrapping_mul(151) ^ 0x5a).collect();
            format!("ALLOD:{}", data_encoding::BASE32_NOPAD.encode(&payload))
        })
    }

    #[test]
    fn the_plain_code_holds_no_sequence() {
        let code = Code::new("ALLOD:A").unwrap();
        let drawn = code.to_terminal_text(Margin::Standard, Paint::Plain);
        assert!(drawn.chars().all(|shown| "█▀▄ \n".contains(shown)));
    }

    #[test]
    fn every_coloured_line_ends_in_the_terminals_own_colours() {
        let drawn = Code::new("ALLOD:A")
            .unwrap()
            .to_terminal_text(Margin::Standard, Paint::BlackOnWhite);
        for line in drawn.lines() {
            assert!(line.starts_with(BLACK_ON_WHITE) && line.ends_with(RESET));
        }
    }

    #[test]
    fn the_terminal_size_is_that_of_what_is_drawn() {
        for text in invitations() {
            let code = Code::new(&text).unwrap();
            for margin in [Margin::Standard, Margin::Narrow] {
                let drawn = code.to_terminal_text(margin, Paint::Plain);
                let columns = code.side_modules(margin);
                let rows = drawn.lines().count();
                assert!(code.fits(margin, columns, rows) && !code.fits(margin, columns, rows - 1));
                assert!(drawn.lines().all(|line| line.chars().count() == columns));
            }
        }
    }

    #[test]
    fn four_light_modules_lie_around_the_code() {
        let code = Code::new("ALLOD:A").unwrap();
        let side = code.side_modules(Margin::Standard);
        for along in 0..side {
            for edge in [0, 1, 2, 3, side - 4, side - 3, side - 2, side - 1] {
                assert_eq!(code.module(Margin::Standard, along, edge), Color::Light);
                assert_eq!(code.module(Margin::Standard, edge, along), Color::Light);
            }
        }
        assert_eq!(code.module(Margin::Standard, 4, 4), Color::Dark);
    }

    /// What `invite` shows with so many IPv4 addresses.
    fn invitation(addresses: usize) -> String {
        let addresses = [
            "/ip4/192.168.1.10/udp/40001/quic-v1",
            "/ip4/192.168.1.10/tcp/40001",
        ][..addresses]
            .iter();
        let addresses: Vec<_> = addresses
            .map(|address| parse_multiaddr(address).unwrap())
            .collect();
        Invitation::new([0x5a; 32], addresses, 1_800_000_000, &mut rng())
            .unwrap()
            .to_text()
            .to_string()
    }

    #[test]
    fn an_invitation_with_one_or_two_addresses_fits_a_window_of_80_columns_and_24_rows_above_its_cursor()
     {
        let sizes = [1, 2].map(|addresses| {
            let code = Code::new(&invitation(addresses)).unwrap();
            assert!(code.fits(Margin::Narrow, 80, 23));
            [Margin::Standard, Margin::Narrow]
                .map(|margin| code.to_terminal_text(margin, Paint::Plain).lines().count())
        });
        assert_eq!(sizes, [[23, 21], [25, 23]]);
    }

    #[test]
    fn a_code_does_not_fit_a_window_that_is_too_small() {
        let code = Code::new(&invitations()[1]).unwrap();
        for (columns, rows, fit) in [
            (56, 60, false),
            (40, 10, false),
            (57, 28, false),
            (57, 29, true),
        ] {
            assert_eq!(
                code.fits(Margin::Standard, columns, rows),
                fit,
                "{columns} columns, {rows} rows"
            );
        }
    }

    #[test]
    fn a_png_gives_back_its_text() {
        for text in invitations() {
            assert_eq!(
                read(&Code::new(&text).unwrap().to_png()).as_deref(),
                Ok(&text)
            );
        }
    }

    #[test]
    fn an_svg_gives_back_its_text() {
        for text in invitations() {
            let svg = Code::new(&text).unwrap().to_svg();
            assert_eq!(read(&rasterised(&svg)).as_deref(), Ok(&text));
        }
    }

    /// Draws the rectangles of the black path.
    fn rasterised(svg: &str) -> Vec<u8> {
        let between = |before: &str, after: &str| {
            let start = svg.find(before).expect("the part is there") + before.len();
            &svg[start..start + svg[start..].find(after).unwrap()]
        };
        let side: u32 = between("viewBox=\"0 0 ", " ").parse().unwrap();
        let mut picture = GrayImage::from_pixel(side, side, Luma([255]));
        for rectangle in between("#000000\" d=\"", "\"").split('M').skip(1) {
            let numbers: Vec<u32> = rectangle
                .split(|other: char| !other.is_ascii_digit())
                .filter_map(|number| number.parse().ok())
                .collect();
            let [left, top, width, height] = numbers[..4] else {
                panic!("{rectangle}");
            };

            for (x, y) in
                (left..left + width).flat_map(|x| (top..top + height).map(move |y| (x, y)))
            {
                picture.put_pixel(x, y, Luma([0]));
            }
        }

        let mut file = Cursor::new(Vec::new());
        picture.write_to(&mut file, ImageFormat::Png).unwrap();
        file.into_inner()
    }

    #[test]
    fn a_png_is_as_large_as_promised() {
        let code = Code::new(&invitations()[1]).unwrap();
        let picture = image::load_from_memory(&code.to_png()).unwrap();
        let side = PNG_MODULE_PIXELS * u32::try_from(code.side_modules(Margin::Standard)).unwrap();
        assert_eq!(picture.dimensions(), (side, side));
    }

    #[test]
    fn more_correction_is_taken_where_it_costs_no_room() {
        for text in invitations() {
            let code = Code::new(&text).unwrap().0;
            let smallest = QrCode::with_error_correction_level(&text, EcLevel::L).unwrap();
            assert_eq!(code.version(), smallest.version());
        }
        assert_eq!(
            Code::new("ALLOD:A").unwrap().0.error_correction_level(),
            EcLevel::H
        );
    }

    #[test]
    fn the_largest_code_is_4296_characters() {
        assert!(Code::new(&"A".repeat(4_296)).is_ok());
        assert_eq!(
            Code::new(&"A".repeat(4_297)).unwrap_err(),
            TooLong { size_bytes: 4_297 }
        );
    }

    #[test]
    fn a_code_does_not_tell_its_text_in_debug() {
        assert_eq!(
            format!("{:?}", Code::new("ALLOD:A").unwrap()),
            "Code(21 modules)"
        );
    }
}
