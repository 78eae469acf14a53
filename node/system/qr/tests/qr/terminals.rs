//! Tests that a code drawn in a terminal can be read from a screenshot.

use std::io::Cursor;

use allod_qr::{Code, Margin, Paint, read};
use image::{GrayImage, ImageFormat, Luma};

/// Invitations of 120, 160 and 250 bytes look like this.
fn invitations() -> [String; 3] {
    [120, 160, 250].map(|size: u8| {
        let payload: Vec<u8> = (0..size).map(|at| at.wrapping_mul(151) ^ 0x5a).collect();
        format!("ALLOD:{}", data_encoding::BASE32_NOPAD.encode(&payload))
    })
}

/// Size of a character and pixels between two lines.
#[derive(Clone, Copy, Debug)]
struct Font {
    width: u32,
    height: u32,
    line_gap: u32,
}

const FONTS: [Font; 4] = [
    Font {
        width: 8,
        height: 16,
        line_gap: 0,
    },
    Font {
        width: 9,
        height: 19,
        line_gap: 0,
    },
    Font {
        width: 7,
        height: 15,
        line_gap: 1,
    },
    Font {
        width: 10,
        height: 21,
        line_gap: 2,
    },
];

/// The terminal's own background.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Ground {
    Dark,
    Light,
}

/// Draws what a terminal of 90 columns would show, as a PNG file. Knows half blocks, the 256
/// colours used here, and no other sequence.
fn screenshot(text: &str, ground: Ground, font: Font) -> Vec<u8> {
    let (own_document, own_ink) = match ground {
        Ground::Dark => (30, 220),
        Ground::Light => (245, 20),
    };
    let lines: Vec<&str> = ["$ allod invite", ""]
        .into_iter()
        .chain(text.lines())
        .chain([""])
        .collect();
    let line_height = font.height + font.line_gap;
    let height = line_height * u32::try_from(lines.len()).unwrap();
    let mut screen = GrayImage::from_pixel(90 * font.width, height, Luma([own_document]));
    let mut document = own_document;
    let mut ink = own_ink;

    for (row, line) in (0..).zip(lines) {
        let mut characters = line.chars();
        let mut column = 0;
        while let Some(character) = characters.next() {
            if character == '\x1b' {
                let sequence: String = characters.by_ref().take_while(|end| *end != 'm').collect();
                (ink, document) = match sequence.as_str() {
                    "[38;5;16;48;5;231" => (0, 255),
                    "[0" => (own_ink, own_document),
                    other => panic!("the terminal does not know {other}"),
                };
                continue;
            }

            for (x, y) in (0..font.width).flat_map(|x| (0..font.height).map(move |y| (x, y))) {
                let upper = y < font.height / 2;
                let inked = match character {
                    '█' => true,
                    '▀' => upper,
                    '▄' => !upper,
                    ' ' => false,
                    _ => x % 3 == 1 && y % 4 == 1,
                };
                let x = column * font.width + x;
                let y = row * line_height + y;
                screen.put_pixel(x, y, Luma([if inked { ink } else { document }]));
            }
            column += 1;
        }
    }

    let mut file = Cursor::new(Vec::new());
    screen.write_to(&mut file, ImageFormat::Png).unwrap();
    file.into_inner()
}

fn read_from_the_terminal(paint: Paint, ground: Ground) {
    for text in invitations() {
        for margin in [Margin::Standard, Margin::Narrow] {
            let drawn = Code::new(&text).unwrap().to_terminal_text(margin, paint);
            for font in FONTS {
                let seen = read(&screenshot(&drawn, ground, font));
                assert_eq!(
                    seen.as_deref(),
                    Ok(&text),
                    "{paint:?} on {ground:?} with {font:?}, {margin:?}"
                );
            }
        }
    }
}

#[test]
fn the_coloured_code_is_read_from_a_dark_terminal() {
    read_from_the_terminal(Paint::BlackOnWhite, Ground::Dark);
}

#[test]
fn the_coloured_code_is_read_from_a_light_terminal() {
    read_from_the_terminal(Paint::BlackOnWhite, Ground::Light);
}

#[test]
fn the_plain_code_is_read_from_the_terminal_it_was_drawn_for() {
    read_from_the_terminal(Paint::Plain, Ground::Dark);
}

#[test]
fn a_plain_code_drawn_for_the_wrong_ground_is_read_as_a_negative() {
    read_from_the_terminal(Paint::Plain, Ground::Light);
}
