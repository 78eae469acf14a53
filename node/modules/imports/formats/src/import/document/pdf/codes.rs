//! Draws pages of a PDF, and reads the QR codes on them that ask for a transfer.

use hayro::{
    PixmapSettings, RenderCache, RenderSettings, hayro_interpret::InterpreterSettings,
    hayro_syntax::Pdf, vello_cpu::color::palette::css::WHITE,
};

use crate::import::document::payment_part::PaymentPart;

/// The pixels of a page's longer side. On A4, a code of two centimetres then has three a module.
const SIDE_PIXELS: f32 = 2_200.0;

/// The requests on the first of these pages that has any. Pages count from 1.
pub(super) fn read(bytes: &[u8], page_numbers: &[u32]) -> Vec<PaymentPart> {
    let Ok(pdf) = Pdf::new(bytes.to_vec()) else {
        return Vec::new();
    };
    let cache = RenderCache::new();

    for number in page_numbers {
        let Some(page) = pdf.pages().get(*number as usize - 1) else {
            continue;
        };
        let (width, height) = page.render_dimensions();
        let scale = SIDE_PIXELS / width.max(height);
        let size = PixmapSettings {
            x_scale: scale,
            y_scale: scale,
            bg_color: WHITE,
        };
        let interpreting = InterpreterSettings::default();
        let drawn = hayro::render(
            page,
            &cache,
            &interpreting,
            &RenderSettings::default(),
            &size,
        );

        let pixels = drawn.data_as_u8_slice();
        let codes = allod_qr::read_page(drawn.width().into(), drawn.height().into(), pixels);
        let parts = Vec::from_iter(codes.iter().filter_map(|code| PaymentPart::from_code(code)));
        if !parts.is_empty() {
            return parts;
        }
    }
    Vec::new()
}
