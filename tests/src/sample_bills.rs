//! Makes small bills and hostile PDFs.

use std::io::Write;

use flate2::{Compression, write::ZlibEncoder};

const FONT: &str =
    "/Font<</F<</Type/Font/Subtype/Type1/BaseFont/Helvetica/Encoding/WinAnsiEncoding>>>>";

/// A bill, which can be written in each format. An empty text is left out.
#[derive(Clone, Default)]
pub struct Invoice {
    pub seller: String,
    pub reference: String,
    /// The days are written as `2026-03-05`.
    pub date: String,
    pub due: String,
    /// The total with tax, which a credit note states without a minus.
    pub total: String,
    pub payable: String,
    pub currency: String,
    pub iban: String,
    pub is_credit: bool,
    /// The number of the invoice that it replaces or credits. Only CII has it.
    pub refers_to: String,
    /// The terms of payment, likewise.
    pub terms: String,
    pub direct_debit: bool,
}

impl Invoice {
    /// A bill in euros.
    pub fn new(seller: &str, reference: &str, date: &str, total: &str) -> Self {
        let [seller, reference, date, total, currency] =
            [seller, reference, date, total, "EUR"].map(str::to_owned);
        Self {
            seller,
            reference,
            date,
            total,
            currency,
            ..Self::default()
        }
    }

    pub fn cii(&self) -> Vec<u8> {
        let day = |name: &str, day: &str| {
            element(&format!("{name}/DateTimeString"), &day.replace('-', ""))
        };
        let head = [
            element("ID", &self.reference),
            element(
                "TypeCode",
                if self.is_credit {
                    "381"
                } else if self.refers_to.is_empty() {
                    "380"
                } else {
                    "384"
                },
            ),
            day("IssueDateTime", &self.date),
        ];

        let means = element("TypeCode", self.means())
            + &element("PayeePartyCreditorFinancialAccount/IBANID", &self.iban);
        let sums =
            element("GrandTotalAmount", &self.total) + &element("DuePayableAmount", &self.payable);
        let settlement = [
            element("InvoiceCurrencyCode", &self.currency),
            element("SpecifiedTradeSettlementPaymentMeans", &means),
            day("SpecifiedTradePaymentTerms/DueDateDateTime", &self.due),
            element("SpecifiedTradePaymentTerms/Description", &self.terms),
            element("SpecifiedTradeSettlementHeaderMonetarySummation", &sums),
            element(
                "InvoiceReferencedDocument/IssuerAssignedID",
                &self.refers_to,
            ),
        ];

        let trade = [
            element(
                "IncludedSupplyChainTradeLineItem/SpecifiedTradeProduct/Name",
                "Marmalade",
            ),
            element(
                "ApplicableHeaderTradeAgreement/SellerTradeParty/Name",
                &self.seller.replace('&', "&amp;"),
            ),
            element("ApplicableHeaderTradeSettlement", &settlement.concat()),
        ];

        let body = element("ExchangedDocument", &head.concat())
            + &element("SupplyChainTradeTransaction", &trade.concat());
        xml(
            "CrossIndustryInvoice",
            "urn:un:unece:uncefact:data:standard:CrossIndustryInvoice:100",
            &body,
        )
    }

    pub fn ubl(&self) -> Vec<u8> {
        let means = [
            element("PaymentMeansCode", self.means()),
            element("PaymentDueDate", &self.due),
            element("PayeeFinancialAccount/ID", &self.iban),
        ];
        let sums =
            element("TaxInclusiveAmount", &self.total) + &element("PayableAmount", &self.payable);
        let seller = self.seller.replace('&', "&amp;");
        let body = [
            element("ID", &self.reference),
            element("IssueDate", &self.date),
            element("DocumentCurrencyCode", &self.currency),
            element(
                "AccountingSupplierParty/Party/PartyLegalEntity/RegistrationName",
                &seller,
            ),
            element("PaymentMeans", &means.concat()),
            element("LegalMonetaryTotal", &sums),
            element("InvoiceLine/Item/Name", "Marmalade"),
        ];

        let root = if self.is_credit {
            "CreditNote"
        } else {
            "Invoice"
        };
        xml(
            root,
            &format!("urn:oasis:names:specification:ubl:schema:xsd:{root}-2"),
            &body.concat(),
        )
    }

    /// A PDF that carries the XML.
    pub fn factur_x(&self) -> Vec<u8> {
        self.printed(&[&self.cii()])
    }

    /// A PDF that only prints the bill. Its seller is found if the name ends in a legal form, such
    /// as `Ltd`.
    pub fn plain_pdf(&self) -> Vec<u8> {
        self.printed(&[])
    }

    /// A PDF that prints the bill and carries these files.
    pub fn printed(&self, attached: &[&[u8]]) -> Vec<u8> {
        let line = |label: &str, value: &str| {
            if value.is_empty() {
                String::new()
            } else {
                format!("{label}\t{value}")
            }
        };
        let lines = [
            self.seller.clone(),
            (if self.is_credit {
                "Credit note"
            } else {
                "Invoice"
            })
            .to_owned(),
            line("Invoice number", &self.reference),
            line("Invoice date", &self.date),
            line("Due date", &self.due),
            "Marmalade".to_owned(),
            line("Total", &format!("{} {}", self.total, self.currency)),
            line("Amount due", &self.payable),
            line("IBAN", &self.iban),
            (if self.direct_debit {
                "The amount will be debited from your account."
            } else {
                ""
            })
            .to_owned(),
        ];

        page(
            stream("", &drawn(&lines.each_ref().map(String::as_str))),
            attached,
        )
    }

    fn means(&self) -> &'static str {
        if self.direct_debit { "59" } else { "58" }
    }
}

/// One page with these lines, in Latin-1 and `€`. A tab starts the next column.
pub fn pdf(lines: &[&str]) -> Vec<u8> {
    page(stream("", &drawn(lines)), &[])
}

/// A PDF that carries this file, and whose page unpacks to 2 GiB.
pub fn bomb(attached: &[&[u8]]) -> Vec<u8> {
    let blanks = vec![b' '; 1 << 20];
    let mut packer = ZlibEncoder::new(Vec::new(), Compression::best());
    let [first, further] = [(); 2].map(|()| {
        packer
            .write_all(&blanks)
            .and_then(|()| packer.flush())
            .expect("nothing fails in memory");
        std::mem::take(packer.get_mut())
    });

    page(
        stream(
            "/Filter/FlateDecode",
            &[first, further.repeat(2_047)].concat(),
        ),
        attached,
    )
}

/// Files that defeat a PDF parser, with their names. The last two use up the memory and the time of
/// their reader.
pub fn hostile() -> Vec<(&'static str, Vec<u8>)> {
    let form = |content: &[u8]| page(stream("/Subtype/Form/BBox[0 0 9 9]", content), &[]);
    let circle = [
        "<</Type/Catalog/Pages 2 0 R>>",
        "<</Type/Pages/Kids[3 0 R]/Parent 3 0 R>>",
        "<</Type/Page/Parent 2 0 R>>",
    ];
    vec![
        ("draws-itself.pdf", form(b"/X Do")),
        ("circle-of-parents.pdf", objects(&circle.map(Vec::from))),
        ("no-font.pdf", form(b"BT (Invoice) Tj ET")),
        ("cut-off.pdf", pdf(&["Invoice"])[..200].to_vec()),
        ("bomb.pdf", bomb(&[])),
        ("nested-forms.pdf", form(&b"/X Do ".repeat(20))),
    ]
}

/// A PDF of these objects, which are numbered from 1. The first is its catalogue.
pub fn objects(objects: &[Vec<u8>]) -> Vec<u8> {
    let mut file = b"%PDF-1.4\n".to_vec();
    let mut table = String::new();
    let count = objects.len() + 1;
    for (number, object) in (1..).zip(objects) {
        table += &format!("{:010} 00000 n \n", file.len());
        file.extend(
            [
                format!("{number} 0 obj\n").as_bytes(),
                object,
                b"\nendobj\n",
            ]
            .concat(),
        );
    }

    let end = format!(
        "trailer<</Size {count}/Root 1 0 R>>\nstartxref\n{}\n%%EOF\n",
        file.len()
    );
    [
        file,
        format!("xref\n0 {count}\n0000000000 65535 f \n{table}{end}").into_bytes(),
    ]
    .concat()
}

/// A stream object with these further entries.
pub fn stream(entries: &str, content: &[u8]) -> Vec<u8> {
    [
        format!("<<{entries}/Length {}>>stream\n", content.len()).as_bytes(),
        content,
        b"\nendstream",
    ]
    .concat()
}

/// A PDF of one page. Its content is also the form `/X`.
fn page(content: Vec<u8>, attached: &[&[u8]]) -> Vec<u8> {
    let file =
        |number| format!("({number})<</Type/Filespec/F({number}.dat)/EF<</F {number} 0 R>>>>");
    let names: String = (5..5 + attached.len()).map(file).collect();
    let resources = format!("/Resources<<{FONT}/XObject<</X 4 0 R>>>>");
    let mut all = vec![
        format!("<</Type/Catalog/Pages 2 0 R/Names<</EmbeddedFiles<</Names[{names}]>>>>>>")
            .into_bytes(),
        b"<</Type/Pages/Kids[3 0 R]/Count 1>>".to_vec(),
        format!("<</Type/Page/Parent 2 0 R/MediaBox[0 0 595 842]/Contents 4 0 R{resources}>>")
            .into_bytes(),
        content,
    ];

    all.extend(
        attached
            .iter()
            .map(|file| stream("/Type/EmbeddedFile", file)),
    );
    objects(&all)
}

/// Draws the lines from the last to the first, so that only their places tell their order.
fn drawn(lines: &[&str]) -> Vec<u8> {
    let byte = |letter: char| {
        format!(
            "{:02x}",
            if letter == '€' {
                0x80
            } else {
                u8::try_from(letter).unwrap_or(b'?')
            }
        )
    };
    let mut content = String::new();

    for (row, line) in lines.iter().enumerate().rev() {
        for (column, cell) in line.split('\t').enumerate() {
            let left = 40 + 170 * column;
            let height = 800 - 14 * row;
            let hex = cell.chars().map(byte).collect::<String>();
            content += &format!("BT /F 10 Tf {left} {height} Td <{hex}> Tj ET\n");
        }
    }
    content.into_bytes()
}

/// Nested elements such as `Party/Name` around a content, or nothing if that is empty.
fn element(path: &str, content: &str) -> String {
    let wrap = |inner: String, name| {
        if inner.is_empty() {
            inner
        } else {
            format!("<{name}>{inner}</{name}>")
        }
    };
    path.rsplit('/').fold(content.to_owned(), wrap)
}

fn xml(root: &str, namespace: &str, body: &str) -> Vec<u8> {
    format!(
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<{root} xmlns=\"{namespace}\">{body}</{root}>"
    )
    .into_bytes()
}
