//! Tests of pictures that other programs made, and of damaged or hostile ones.

use std::{
    fs,
    io::Cursor,
    path::{Path, PathBuf},
};

use allod_qr::{Code, PICTURE_PIXELS_MAX, PICTURE_SIZE_MAX_BYTES, ReadError, read};
use image::{ExtendedColorType, GrayImage, ImageEncoder, ImageFormat, Luma, imageops};

fn pictures() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../tests/pictures")
}

/// The name and bytes of each picture whose name `wanted` accepts, sorted by name.
fn pictures_named(wanted: impl Fn(&str) -> bool) -> Vec<(String, Vec<u8>)> {
    let mut found: Vec<_> = fs::read_dir(pictures())
        .expect("the pictures are beside the crates")
        .map(|entry| entry.unwrap().path())
        .filter(|path| {
            path.extension()
                .is_some_and(|end| end == "png" || end == "jpg")
        })
        .map(|path| {
            (
                path.file_name().unwrap().to_string_lossy().into_owned(),
                path,
            )
        })
        .filter(|(name, _)| wanted(name))
        .map(|(name, path)| (name, fs::read(path).unwrap()))
        .collect();
    found.sort();
    found
}

fn holds_an_invitation(name: &str) -> bool {
    !name.starts_with("other-") && !name.starts_with("none-")
}

/// The text of a picture made elsewhere; its size is the last number of the picture's name.
fn expected(name: &str) -> String {
    let size = name.rsplit(['-', '.']).nth(1).unwrap();
    let text = fs::read_to_string(pictures().join(format!("invitation-{size}.txt"))).unwrap();
    text.trim_end().to_owned()
}

fn png(grey: &GrayImage) -> Vec<u8> {
    let mut file = Cursor::new(Vec::new());
    grey.write_to(&mut file, ImageFormat::Png).unwrap();
    file.into_inner()
}

/// Numbers that are the same in each run (xorshift).
fn numbers(seed: u64) -> impl FnMut() -> u64 {
    let mut state = seed;
    move || {
        state ^= state << 13;
        state ^= state >> 7;
        state ^= state << 17;
        state
    }
}

#[test]
fn every_picture_made_by_other_programs_is_read() {
    let pictures = pictures_named(holds_an_invitation);
    assert!(pictures.len() >= 40, "only {} pictures", pictures.len());
    let missed: Vec<_> = pictures
        .iter()
        .filter_map(|(name, file)| match read(file) {
            Ok(text) => (*text != expected(name)).then(|| format!("{name}: another text")),
            Err(why) => Some(format!("{name}: {why}")),
        })
        .collect();
    assert!(
        missed.is_empty(),
        "{} of {}: {missed:#?}",
        missed.len(),
        pictures.len()
    );
}

#[test]
fn a_code_that_is_no_invitation_gives_its_text() {
    let pictures = pictures_named(|name| name.starts_with("other-"));
    assert_eq!(pictures.len(), 1);
    assert_eq!(
        *read(&pictures[0].1).unwrap(),
        "https://example.org/menu?table=12"
    );
}

#[test]
fn allods_code_is_found_wherever_it_stands_among_others() {
    let drawn = |text: &str| {
        let file = Code::new(text).unwrap().to_png();
        image::load_from_memory(&file).unwrap().into_luma8()
    };
    let wifi = drawn("WIFI:T:WPA;S:Allod:guests;P:welcome;;");
    let ours = [
        "ALLOD:MFRGGZDFMZTWQ2LKNNWG23TPOBYXE43U",
        "https://app.example/#ALLOD%3AMFRGGZDFMZTWQ2LKNNWG23TPOBYXE43U",
        "move:mfrg-gzdf@relay.example",
    ];

    for (place, text) in (0..9).zip(ours.into_iter().cycle()) {
        let mut code = drawn(text);
        // A light code on a dark ground shows only in a later variant than its neighbours.
        if place % 2 == 1 {
            imageops::invert(&mut code);
        }

        let mut poster = GrayImage::from_pixel(1_200, 1_200, Luma([255]));
        for cell in 0..9 {
            let shown = if cell == place { &code } else { &wifi };
            imageops::replace(&mut poster, shown, cell % 3 * 400, cell / 3 * 400);
        }
        assert_eq!(*read(&png(&poster)).unwrap(), text, "at {place}");
    }
}

#[test]
fn a_picture_without_a_code_gives_its_size() {
    let sizes: Vec<_> = pictures_named(|name| name.starts_with("none-"))
        .iter()
        .map(|(_, file)| read(file).unwrap_err())
        .collect();
    assert_eq!(
        sizes,
        [
            ReadError::NoCode {
                width: 640,
                height: 480
            },
            ReadError::NoCode {
                width: 640,
                height: 51
            },
        ]
    );
}

#[test]
fn other_files_are_no_pictures() {
    for file in [
        &b""[..],
        b"ALLOD:MFRGGZDF",
        b"%PDF-1.7\n",
        b"GIF89a\x01\x00\x01\x00\x00\x00\x00;",
        b"\x89PNG\r\n\x1a\n",
        b"\xff\xd8\xff\xe0",
    ] {
        assert_eq!(read(file), Err(ReadError::NotAPicture));
    }
}

#[test]
fn a_file_beyond_the_cap_is_not_looked_at() {
    let mut file = Code::new("ALLOD:A").unwrap().to_png();
    file.resize(PICTURE_SIZE_MAX_BYTES, 0);
    assert_eq!(*read(&file).unwrap(), "ALLOD:A");
    file.push(0);
    let size_bytes = PICTURE_SIZE_MAX_BYTES + 1;
    assert_eq!(read(&file), Err(ReadError::TooManyBytes { size_bytes }));
}

#[test]
fn a_small_file_that_claims_a_huge_picture_is_refused_by_its_header() {
    // 65,000 x 65,000 in 16-bit colour would be 25 GB.
    let claim = |width: u32, height: u32| {
        let mut header = b"IHDR".to_vec();
        header.extend(width.to_be_bytes());
        header.extend(height.to_be_bytes());
        header.extend([16, 6, 0, 0, 0]);
        let mut file = b"\x89PNG\r\n\x1a\n\x00\x00\x00\x0d".to_vec();
        file.extend(&header);
        file.extend(crc32(&header).to_be_bytes());
        file.extend(b"\x00\x00\x00\x00IDAT");
        file.extend(crc32(b"IDAT").to_be_bytes());
        file
    };
    // The last is within the pixel limit but over the memory limit, since each pixel takes eight
    // bytes.
    for (width, height) in [(65_000, 65_000), (8_001, 6_250), (8_000, 6_250)] {
        assert_eq!(
            read(&claim(width, height)),
            Err(ReadError::TooLarge { width, height })
        );
    }
}

#[test]
fn a_jpeg_that_claims_a_huge_picture_is_refused_by_its_header() {
    let mut file = Vec::new();
    let encoder = image::codecs::jpeg::JpegEncoder::new(&mut file);
    let small = GrayImage::from_pixel(64, 64, Luma([255]));
    encoder
        .write_image(&small, 64, 64, ExtendedColorType::L8)
        .unwrap();
    let frame = file
        .windows(2)
        .position(|marker| marker == [0xff, 0xc0])
        .unwrap();
    let claimed = 65_000_u16.to_be_bytes();
    file[frame + 5..frame + 7].copy_from_slice(&claimed);
    file[frame + 7..frame + 9].copy_from_slice(&claimed);
    let width = 65_000;
    let height = 65_000;
    assert_eq!(read(&file), Err(ReadError::TooLarge { width, height }));
}

fn crc32(bytes: &[u8]) -> u32 {
    !bytes.iter().fold(!0_u32, |sum, byte| {
        (0..8).fold(sum ^ u32::from(*byte), |sum, _| {
            (sum >> 1) ^ (0xEDB8_8320 * (sum & 1))
        })
    })
}

#[test]
fn the_largest_picture_is_read_and_its_search_ends() {
    let width = 8_000;
    let height = 6_250;
    assert_eq!(u64::from(width) * u64::from(height), PICTURE_PIXELS_MAX);
    let mut wall = GrayImage::from_pixel(width, height, Luma([200]));
    assert_eq!(read(&png(&wall)), Err(ReadError::NoCode { width, height }));
    let code = image::load_from_memory(&Code::new("ALLOD:A").unwrap().to_png()).unwrap();
    imageops::replace(&mut wall, &code.into_luma8(), 5_000, 4_000);
    assert_eq!(*read(&png(&wall)).unwrap(), "ALLOD:A");
}

#[test]
fn a_picture_of_one_pixel_holds_nothing() {
    let none = Err(ReadError::NoCode {
        width: 1,
        height: 1,
    });
    assert_eq!(read(&png(&GrayImage::new(1, 1))), none);
}

#[test]
fn cut_off_files_give_the_right_text_or_an_error() {
    for (name, file) in pictures_named(|name| ["angle-15-120.png", "blur-160.jpg"].contains(&name))
    {
        for end in (0..file.len()).step_by(97) {
            if let Ok(text) = read(&file[..end]) {
                assert_eq!(*text, expected(&name), "{name} cut at {end}");
            }
        }
    }
}

#[test]
fn damaged_files_never_panic() {
    let mut number = numbers(0x0a11_0d01);
    for (_, file) in pictures_named(file_is_small) {
        for _ in 0..40 {
            let mut damaged = file.clone();
            for _ in 0..=number() % 8 {
                let at = number() as usize % damaged.len();
                damaged[at] = number() as u8;
            }
            let _ = read(&damaged);
        }
    }
}

fn file_is_small(name: &str) -> bool {
    ["jpeg-40-160.jpg", "scaled-0.6-120.png", "colours-160.png"].contains(&name)
}

#[test]
fn random_bytes_never_panic() {
    let mut number = numbers(0x0a11_0d02);
    let headers: [&[u8]; 3] = [b"", b"\x89PNG\r\n\x1a\n", b"\xff\xd8\xff\xe0\x00\x10JFIF\0"];
    for round in 0..600 {
        let mut file = headers[round % 3].to_vec();
        file.extend((0..number() % 2_000).map(|_| number() as u8));
        assert!(read(&file).is_err());
    }
}

#[test]
fn codes_with_random_damage_give_the_right_text_or_none() {
    // Whole modules are turned over, so that the decoder goes past its finder patterns and into its
    // error correction.
    let mut number = numbers(0x0a11_0d03);
    let text = expected("invitation-160.png");
    let drawn = image::load_from_memory(&Code::new(&text).unwrap().to_png())
        .unwrap()
        .into_luma8();
    let side = drawn.width() / 8;
    let mut read_well = 0;
    for round in 0..120 {
        let mut picture = drawn.clone();
        for _ in 0..round {
            let x = number() as u32 % side * 8;
            let y = number() as u32 % side * 8;
            for (dx, dy) in (0..64).map(|i| (i % 8, i / 8)) {
                picture.get_pixel_mut(x + dx, y + dy).0[0] ^= 255;
            }
        }

        match read(&png(&picture)) {
            Ok(found) => {
                assert_eq!(*found, text, "after {round} modules");
                read_well += 1;
            }
            Err(why) => assert!(matches!(why, ReadError::NoCode { .. }), "{why}"),
        }
    }
    assert!(read_well > 0 && read_well < 120, "{read_well} were read");
}

#[test]
fn colour_of_every_depth_is_read() {
    let code = image::load_from_memory(&Code::new("ALLOD:A").unwrap().to_png()).unwrap();
    let width = code.width();
    let height = code.height();
    for (bytes, colour) in [
        (code.to_rgb8().into_raw(), ExtendedColorType::Rgb8),
        (code.to_rgba8().into_raw(), ExtendedColorType::Rgba8),
        (code.to_luma_alpha8().into_raw(), ExtendedColorType::La8),
    ] {
        let mut file = Vec::new();
        image::codecs::png::PngEncoder::new(&mut file)
            .write_image(&bytes, width, height, colour)
            .unwrap();
        assert_eq!(*read(&file).unwrap(), "ALLOD:A", "{colour:?}");
    }
}
