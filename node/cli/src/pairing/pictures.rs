//! Shows an invitation or a counter code as a QR code, in the terminal or in a file.

use std::{
    io::{self, Write},
    path::Path,
};

use allod_formats::qr;
use allod_platform::file;
use allod_protocol::model::refusal::Code;
use unicode_width::UnicodeWidthStr;

use crate::terminal::{
    CliError, Done,
    error::AtPath,
    new_file::confirm_not_ours,
    screen::{has_colour, is_accessible, print_bytes, say, translate},
};

/// A QR code, and the files that hold it.
pub struct Pictures<'a> {
    code: qr::Code,
    png: Option<&'a Path>,
    svg: Option<&'a Path>,
}

impl<'a> Pictures<'a> {
    /// Draws the QR code of a text, and writes it to the files that are named.
    pub fn of(text: &str, png: Option<&'a Path>, svg: Option<&'a Path>) -> Done<Self> {
        let code =
            qr::Code::of(text).map_err(|_| CliError::failed(Code::Failed, "cli-code-too-long"))?;
        if let Some(file) = png {
            write_picture(file, &code.png())?;
        }
        if let Some(file) = svg {
            write_picture(file, code.svg().as_bytes())?;
        }
        Ok(Self { code, png, svg })
    }

    /// Prints whole lines, and then names the files. Without files it draws the code, or says
    /// `too_small`.
    pub fn show(&self, mut said: String, too_small: &str) -> Done {
        let code = &self.code;
        for file in [self.png, self.svg].into_iter().flatten() {
            said.extend([
                &translate(msg!("invite-picture", file = file.display())),
                "\n",
            ]);
        }
        if self.png.is_some() || self.svg.is_some() || is_accessible() {
            return print_bytes(said.as_bytes());
        }
        let Some((columns, rows)) = terminal_size::terminal_size_of(io::stdout()) else {
            return print_bytes(said.as_bytes());
        };

        let columns = usize::from(columns.0.max(1));
        let rows = usize::from(rows.0);
        // With both colours set, the code scans on any background. Without colour, the background
        // is a guess.
        let paint = if has_colour() {
            qr::Paint::BlackOnWhite
        } else {
            qr::Paint::Plain
        };

        // The text below the code and the cursor's line need rows too.
        let below = 1 + said
            .lines()
            .map(|line| line.width().div_ceil(columns).max(1))
            .sum::<usize>();
        let is_whole = |margin, below| code.fits(margin, columns, rows.saturating_sub(below));
        let margins = [qr::Margin::Standard, qr::Margin::Narrow];
        if let Some(margin) = margins.into_iter().find(|margin| is_whole(*margin, below)) {
            print_bytes(format!("{}{said}", code.terminal(margin, paint)).as_bytes())
        } else if let Some(margin) = margins.into_iter().find(|margin| is_whole(*margin, 1)) {
            print_bytes(format!("{said}{}", code.terminal(margin, paint)).as_bytes())
        } else {
            print_bytes(said.as_bytes())?;
            say(too_small)
        }
    }
}

/// Writes a picture that only its owner can read, since an invitation holds a secret while it
/// lasts.
fn write_picture(path: &Path, bytes: &[u8]) -> Done {
    confirm_not_ours(path)?;
    let write = || {
        let mut file = file::private().truncate(true).open(path)?;
        // An existing file may be readable by all, and so may a new one on Windows.
        file::make_private(&file, path)?;
        file.write_all(bytes)
    };
    write().at_path(path)
}
