//! Shows an invitation, a counter code or a transfer as a QR code, in the terminal or in a file.

use std::{
    io::{self, Write},
    path::Path,
};

use allod_platform::{file, terminal::shows_utf8};
use allod_protocol::model::refusal::Code;
use allod_qr::{Margin, Paint, TooLong};
use unicode_width::UnicodeWidthStr;

use crate::terminal::{
    CliError, CliResult,
    error::AtPath,
    new_file::reject_home_file,
    screen::{has_colour, is_accessible, print_bytes, print_message, translate},
};

/// A QR code, and the files that hold it.
pub struct QrOutput<'a> {
    code: allod_qr::Code,
    png: Option<&'a Path>,
    svg: Option<&'a Path>,
}

impl<'a> QrOutput<'a> {
    /// Draws the QR code of a text, and writes it to the files that are named.
    pub fn create(text: &str, png: Option<&'a Path>, svg: Option<&'a Path>) -> CliResult<Self> {
        Self::write(allod_qr::Code::new(text), png, svg)
    }

    /// Works like [`Self::create`] for the code of a SEPA transfer.
    pub fn for_transfer(text: &str, png: Option<&'a Path>) -> CliResult<Self> {
        Self::write(allod_qr::Code::with_medium_correction(text), png, None)
    }

    fn write(
        code: Result<allod_qr::Code, TooLong>,
        png: Option<&'a Path>,
        svg: Option<&'a Path>,
    ) -> CliResult<Self> {
        let code = code.map_err(|_| CliError::failed(Code::Failed, "cli-code-too-long"))?;
        if let Some(file) = png {
            write_picture(file, &code.to_png())?;
        }
        if let Some(file) = svg {
            write_picture(file, code.to_svg().as_bytes())?;
        }
        Ok(Self { code, png, svg })
    }

    /// Prints `caption`, which ends with a line break, and then names the files. Without files it
    /// draws the code beside the caption, or prints the message `not_drawn` if the terminal can't
    /// show it. That message gets the fact `why`, which is `size` or `locale`.
    pub fn print(&self, mut caption: String, not_drawn: &str) -> CliResult {
        let code = &self.code;
        for file in [self.png, self.svg].into_iter().flatten() {
            caption += &translate(msg!("invite-picture", file = file.display()));
            caption.push('\n');
        }

        if self.png.is_some() || self.svg.is_some() || is_accessible() {
            return print_bytes(caption.as_bytes());
        }
        let Some((columns, rows)) = terminal_size::terminal_size_of(io::stdout()) else {
            return print_bytes(caption.as_bytes());
        };

        // In ASCII a code needs twice the columns and rows, which few windows have.
        if !shows_utf8() {
            print_bytes(caption.as_bytes())?;
            return print_message(msg!(not_drawn, why = "locale"));
        }

        let columns = usize::from(columns.0.max(1));
        let rows = usize::from(rows.0);
        // With both colours set, the code scans on any background. Without colour, the background
        // is a guess.
        let paint = if has_colour() {
            Paint::BlackOnWhite
        } else {
            Paint::Plain
        };

        // The code goes above the caption if both fit with the cursor's line. Otherwise it goes
        // below, and the caption may scroll away.
        let caption_rows: usize = caption
            .lines()
            .map(|line| line.width().div_ceil(columns).max(1))
            .sum();
        let fitting_margin = |rows_below: usize| {
            let free_rows = rows.saturating_sub(rows_below);
            [Margin::Standard, Margin::Narrow]
                .into_iter()
                .find(|margin| code.fits(*margin, columns, free_rows))
        };

        if let Some(margin) = fitting_margin(caption_rows + 1) {
            print_bytes(format!("{}{caption}", code.to_terminal_text(margin, paint)).as_bytes())
        } else if let Some(margin) = fitting_margin(1) {
            print_bytes(format!("{caption}{}", code.to_terminal_text(margin, paint)).as_bytes())
        } else {
            print_bytes(caption.as_bytes())?;
            print_message(msg!(not_drawn, why = "size"))
        }
    }
}

/// Writes a picture that only its owner can read, since an invitation holds a secret while it
/// lasts.
fn write_picture(path: &Path, bytes: &[u8]) -> CliResult {
    reject_home_file(path)?;
    let is_new = !path.exists();
    let write = || {
        let mut file = file::private().truncate(true).open(path)?;
        // An existing file may be readable by all, and so may a new one on Windows. A disk without
        // permissions, such as a memory stick, may refuse the change even for a new file.
        if let Err(error) = file::make_private(&file, path)
            && !is_new
        {
            return Err(error);
        }
        file.write_all(bytes)
    };
    write().at_path(path)
}
