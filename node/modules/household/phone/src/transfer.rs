//! The card that says how to pay a bill.

use allod_api::TransferJson;
use allod_messages::{accounts::transfer_fields, figures::parse_number};
use maud::{Html, ToHtml, html};

use allod_page::{
    framework::{PageContext, bdi, parts::*},
    pairing::render_svg,
};

/// Renders each value that a bank's form asks for, and the code that a banking app scans. A phone
/// can't scan its own screen, so it gets none.
pub fn render(context: &PageContext, transfer: &TransferJson) -> Html {
    let locale = locale();
    let amount = locale.money(parse_number(&transfer.amount), &transfer.currency);
    let typed_amount = transfer.amount.replace('.', lang().pick(".", ","));
    let payee = render_copyable(
        &say_text("documents-transfer-payee"),
        &transfer.payee,
        &transfer.payee,
    );
    let list = html! {
        (fact("documents-transfer-payee", payee))
        @for field in transfer_fields(transfer, &locale) {
            (fact(bdi(&field.label), render_copyable(&field.label, &field.printed, &field.value)))
        }
        (fact("documents-label-amount", render_copyable(&say_text("documents-label-amount"), &amount, &typed_amount)))
    };

    let mut card = Card::new("documents-transfer").id("pay").part(facts(list));
    if let Some(text) = &transfer.epc_code
        && !context.is_phone()
        && let Ok(code) = allod_qr::Code::with_medium_correction(text)
    {
        card = card.padded(html! {
            div.qr.narrow role="img" aria-label=(say_text("documents-transfer-code")) { (render_svg(&code)) }
            (footnote("documents-transfer-scan"))
        });
    }
    card.to_html()
}

/// Renders a value with a button that copies it. Without a script, the value can be selected.
fn render_copyable(label: &str, printed: &str, value: &str) -> Html {
    html! {
        span.copyable {
            (bdi(printed))
            button.quiet type="button" data-copy-value=(value)
                data-copied=(say_text("documents-copied")) aria-live="polite" {
                (with_screen_reader_text("documents-copy", bdi(label)))
            }
        }
    }
}
