use crate::import::document::{Category, Details, DocumentContent, guess};

fn shown(value: Option<impl ToString>) -> String {
    value.map_or("-".to_owned(), |value| value.to_string())
}

/// The author, reference, date, due day, amount and currency of a text.
fn said(text: &str) -> String {
    let DocumentContent {
        author,
        reference,
        date,
        due,
        amount,
        currency,
        is_exact,
        ..
    } = guess(text);
    assert!(!is_exact);

    [
        shown(author),
        shown(reference),
        shown(date),
        shown(due),
        shown(amount),
        shown(currency),
    ]
    .join("|")
}

#[test]
fn a_bill_is_read_in_six_languages() {
    for (text, expected) in [
        (
            "Bill to:\nQuillon Sails Ltd\nFenwick Oars Ltd\nInvoice #A-17\nOrder date:\t1 March 2026\n\
             Invoice date: March 3rd , 2026\nSubtotal\t£1,000.00\nTotal\t£1,200.00\nPay by 02/04/2026",
            "Fenwick Oars Ltd|A-17|2026-03-03|2026-04-02|1200|GBP",
        ),
        (
            "Ondelle SAS au capital de 90 000 €\nFacture n° 2026-041 du 1er février 2026\nTotal HT\t1 028,75 €\n\
             Total TTC\t1 234,50 €\nDate d’échéance : 15/02/26",
            "Ondelle SAS|2026-041|2026-02-01|2026-02-15|1234.5|EUR",
        ),
        (
            "Gießerei Größl GmbH · Am Fließ 2\nRechnung\nRechnungs-Nr.\tDatum\tLieferdatum\n\
             R/77\t05.03.2026\t01.03.2026\n\
             Gesamt\t4.200,00 kWh\nSumme\t1.190,00\tEUR\nZahlbar bis 19.03.2026",
            "Gießerei Größl GmbH|R/77|2026-03-05|2026-03-19|1190|EUR",
        ),
        (
            "Stand 01.01.2020\nKunde\tLieferung\nKnopf AG\nMietrechnung (380) Nr. 9 vom 05.03.2026\nBrutto\t104,00 €",
            "-|9|2026-03-05|-|104|EUR",
        ),
        (
            "Vandekerk B.V.\nFactuur datum\tFactuur\tVervaldatum\n8-9-2026\tVF12\t22-9-2026\nTotaal\t€ 60,-",
            "Vandekerk B.V.|VF12|2026-09-08|2026-09-22|60|EUR",
        ),
        (
            "Calderas Iker, S.L.\nNº de factura: F26/9\nFecha: 3 de marzo de 2026\nIVA\tTotal\n21,00 %\t121,00 €",
            "Calderas Iker, S.L.|F26/9|2026-03-03|-|121|EUR",
        ),
        (
            "Fattura n. 12 del 2026-03-04\nTotale\t900.00\nTotale documento\tCHF 810.00\nScadenza\t30-apr-26",
            "-|12|2026-03-04|2026-04-30|810|CHF",
        ),
    ] {
        assert_eq!(said(text), expected);
    }
}

#[test]
fn the_order_of_day_and_month_comes_from_another_day_or_from_the_currency() {
    let date = |more: &str| shown(guess(&format!("Invoice\nDate 03/04/2026\n{more}")).date);
    assert_eq!(date("Total €5.00"), "2026-04-03");
    assert_eq!(date("Total $5.00"), "2026-03-04");
    assert_eq!(date("Total $5.00\nAll prices in AUD"), "2026-04-03");
    assert_eq!(date("Total €5.00\nSent 03/20/2026"), "2026-03-04");
    assert_eq!(date("Total €5.00\nCall 01.02.30.44.55"), "2026-04-03");

    let other = |more: &str| guess(&format!("Invoice\nDate 03/04/2026\n{more}")).other_days;
    assert_eq!(shown(other("Total $5.00").unwrap().date), "2026-04-03");
    assert_eq!(other("Total €5.00"), None);
    assert_eq!(other("Total $5.00\nSent 03/20/2026"), None);
}

#[test]
fn credit_is_negative_and_other_documents_have_no_amount() {
    for text in [
        "Avoir\nTotal 9,90 €\nsur la facture n° 7",
        "Invoice\nTotal -€9.90",
        "Rechnung\nSumme\t€ -9,90",
        "Rechnung\nSumme\t9,90- EUR",
        "Gutschrift\nSumme\t9,90 €",
        "Facture n° 7\nTotal 9,90 €\nAutofacturation",
    ] {
        let credit = guess(text);
        assert_eq!(
            (credit.category, shown(credit.amount)),
            (Category::CreditNote, "-9.9".to_owned()),
            "{text}"
        );
    }
    assert_eq!(guess("Invoice\nTotal - 9.90").category, Category::Bill);

    for text in [
        "Relevé de compte\nFACTURE CARTE 12\nTotal\t80,00",
        "Invoice\nThank you",
        "Menu\nTotal 3.00",
        "Facture estimée\nTotal 316,00 €\nCe document n’est pas une facture.",
    ] {
        assert_eq!(
            guess(text),
            DocumentContent {
                text: text.to_owned(),
                ..DocumentContent::default()
            }
        );
    }
}

#[test]
fn only_a_statement_makes_a_bill_paid_or_collected() {
    let with = |more: &str| {
        guess(&format!(
            "Invoice\nTotal 9.90\nID DE98ZZZ09999999999\n{more}"
        ))
    };
    let open =
        with("Why not pay by direct debit?\nIBAN: DE02 1203 0000 0000 2020 51 BIC BYLADEM1001");
    assert_eq!(
        (open.direct_debit, open.payable, open.iban.as_deref()),
        (false, None, Some("DE02120300000000202051"))
    );
    assert_eq!(with("IBAN DE03 1203 0000 0000 2020 51").iban, None);

    let collected = with("It will be debited from DE02120300000000202051.");
    assert_eq!(
        (collected.direct_debit, collected.iban.as_deref()),
        (true, Some("DE02120300000000202051"))
    );

    let moved = with(
        "DE02120300000000202051 is closed, pay to de89 3704 0044 0532 0130 00\nDE02120300000000202051",
    );
    assert_eq!(
        moved.iban.as_deref(),
        Some("DE02120300000000202051, DE89370400440532013000")
    );
    assert_eq!(with("The goods are ours until paid in full.").payable, None);
    let paid = with("Amount due\t0.00");
    assert_eq!([shown(paid.amount), shown(paid.payable)], ["9.9", "0"]);
}

#[test]
fn what_is_left_to_pay_stands_beside_the_total_and_the_first_line_names_the_seller() {
    let text = "Énergie du Val\nFacture de régularisation du 21/12/2026 N° 33 118 402 771\nTotal TTC\t974,88 €\n\
        Déjà payé\t763,00 €\nReste à payer\t211,88 €";
    assert_eq!(
        said(text),
        "Énergie du Val|33 118 402 771|2026-12-21|-|974.88|EUR"
    );
    assert_eq!(shown(guess(text).payable), "211.88");
    assert_eq!(
        shown(guess("Facture\nTotal TTC\t700,00 €\nSolde en votre faveur\t63,00 €").payable),
        "-63"
    );

    let discounted =
        guess("Rechnung\nDatum 02.03.2026\nSumme 200,00 €\nInnerhalb 10 Tagen 2 % Skonto");
    assert_eq!(
        discounted
            .discounts
            .iter()
            .map(|(until, off)| format!("{until} {off}"))
            .collect::<String>(),
        "2026-03-12 4"
    );
}

#[test]
fn a_reminder_a_correction_and_a_credit_note_name_their_invoice() {
    let sort = |text: &str| {
        let DocumentContent {
            subtype,
            reference,
            refers_to,
            amount,
            ..
        } = guess(text);
        [
            shown(subtype.map(|it| it.as_str())),
            shown(reference),
            shown(refers_to),
            shown(amount),
        ]
        .join("|")
    };
    assert_eq!(
        sort("Relance\nNotre facture n° F-204 de 47,30 € reste impayée."),
        "reminder|F-204|-|47.3"
    );
    assert_eq!(
        sort("Facture rectificative n° F-210\nAnnule et remplace F-204\nTotal 40,00 €"),
        "correction|F-210|F-204|40"
    );
    assert_eq!(
        sort("Credit note C-7\nInvoice number F-204\nTotal €5.00"),
        "-|C-7|F-204|-5"
    );
    assert_eq!(
        sort("Facture n° F-204\nRappel de votre dernière facture\nTotal 40,00 €"),
        "-|F-204|-|40"
    );
}

#[test]
fn a_reminder_asks_for_the_sum_below_its_open_amount() {
    let asked = |text: &str| {
        let content = guess(text);
        shown(content.payable.or(content.amount))
    };
    let open = "Offener Betrag\t124,30 €";
    let sum = "Gesamtbetrag\t126,80 €";
    assert_eq!(
        asked(&format!("1. Mahnung\n{open}\nMahngebühr\t2,50 €\n{sum}")),
        "126.8"
    );
    assert_eq!(asked(&format!("1. Mahnung\n{sum}\n{open}")), "124.3");
    assert_eq!(asked(&format!("Rechnung\n{open}\n{sum}")), "124.3");
}

/// The category, subtype, heading, amount and due day of a text.
fn sort_and_amount(text: &str) -> String {
    let content = guess(text);
    [
        content.category.as_str().to_owned(),
        shown(content.subtype.map(|subtype| subtype.as_str())),
        shown(content.heading),
        shown(content.amount),
        shown(content.due),
    ]
    .join("|")
}

#[test]
fn a_schedule_a_payslip_a_quote_and_a_receipt_are_no_bills() {
    for (text, expected) in [
        (
            "Ondelle\nVotre échéancier\n05/04/2026\t79,00 €\n05/05/2026\t79,00 €\n05/06/2026\t80,00 €\n\
             Total\t238,00 €",
            "other|schedule|Votre échéancier|79|2026-04-05",
        ),
        (
            "Facture mensualisée\nÉchéancier\n05/04/2026\t05/05/2026\n79,00\t79,00\nTotal\t158,00 €\n\
             Ce document n'est pas une facture",
            "other|schedule|Échéancier|79|2026-04-05",
        ),
        (
            "Bulletin de paie - mars 2026\nNet à payer\t1 900,00 €",
            "other|payslip|Bulletin de paie - mars 2026|-|-",
        ),
        ("Devis n° 4\nTotal 90,00 €", "other|quote|Devis n° 4|90|-"),
        (
            "Pro forma invoice\nTotal €90.00",
            "other|pro_forma|Pro forma invoice|90|-",
        ),
        (
            "Quittance de loyer\nTotal 640,00 €",
            "other|receipt|Quittance de loyer|640|-",
        ),
        (
            "Évolution de votre tarif\nLe 1er mai 2026, votre abonnement passera de 9,00 € à 11,00 €.",
            "other|price_notice|Évolution de votre tarif|11|2026-05-01",
        ),
        (
            "Facture n° 8\nTotal 90,00 €\nÉchéancier\nCette page n’est pas une facture",
            "bill|-|-|90|-",
        ),
        ("Receipt\nTotal €90.00\nBalance due €30.00", "bill|-|-|90|-"),
    ] {
        assert_eq!(sort_and_amount(text), expected, "{text}");
    }
}

#[test]
fn a_due_day_comes_from_the_terms_and_never_from_a_discount() {
    let due = |terms: &str| {
        shown(
            guess(&format!(
                "Rechnung\nDatum 10.03.2026\nSumme 90,00 €\n{terms}"
            ))
            .due,
        )
    };
    assert_eq!(due("Zahlbar innerhalb 30 Tagen netto"), "2026-04-09");
    assert_eq!(due("Zahlbar bis 17.03.2026 mit 2 % Skonto"), "-");
    assert_eq!(due("Zahlbar sofort. Betrag dankend erhalten."), "-");
}

#[test]
fn an_insurers_notice_gives_its_price_its_debit_and_its_renewal() {
    let notice = guess(
        "Belvoir\nCS 90000\n79038 Niort cedex 9\nAvis d’échéance du 05/12/2026\nN° de sociétaire : 4 021 338 K\n\
         Ancienne cotisation\t561,80 €\nCotisation annuelle\t598,40 €\nElle sera prélevée le 11 janvier 2027.\n\
         Échéance principale : 01/01/2027\nana@post.example\tgestion@belvoir.example",
    );
    let Details {
        customer_number,
        author_address,
        author_email,
        renews_on,
        ..
    } = notice.details;

    assert!(notice.direct_debit && notice.category == Category::Bill);
    assert_eq!(
        [
            shown(notice.former_amount),
            shown(notice.amount),
            shown(notice.due),
            shown(renews_on),
            shown(customer_number),
            shown(author_address),
            shown(author_email),
        ]
        .join("|"),
        "561.8|598.4|2027-01-11|2027-01-01|4 021 338 K|CS 90000\n79038 Niort cedex 9|gestion@belvoir.example"
    );
}

#[test]
fn the_readers_own_address_is_not_the_issuers() {
    let address = |text: &str| shown(Details::guess(text, Some("Oars Ltd")).author_address);
    assert_eq!(
        address("Oars Ltd\nAna Martin\n3 rue Haute\n75011 Paris"),
        "-"
    );
    assert_eq!(
        address("Oars Ltd | 4 Dock Road | Bristol | BS1 4ZZ\nAna Martin"),
        "4 Dock Road\nBristol\nBS1 4ZZ"
    );
    assert_eq!(
        address("Ana Martin\n75011 Paris\nSiège social : 8 quai Vert, 69002 Lyon"),
        "8 quai Vert\n69002 Lyon"
    );
}

#[test]
fn only_the_use_of_a_whole_year_counts() {
    for (text, expected) in [
        ("Consommation annuelle : 3 420 kWh", "3420"),
        ("Jahresverbrauch\t2.900,50 kWh", "2900"),
        ("Du 21/12/2025 au 20/12/2026\nConsommation\t880 kWh", "880"),
        ("Du 21/11/2026 au 20/12/2026\nConsommation\t310 kWh", "-"),
        ("Annual price\t0.25 €/kWh", "-"),
    ] {
        assert_eq!(
            shown(Details::guess(text, None).yearly_kwh),
            expected,
            "{text}"
        );
    }
}

#[test]
fn a_total_is_found_beside_a_date_in_a_sentence_and_on_a_tax_bill() {
    for (text, expected) in [
        ("Invoice\nTotal due by Jan 20, 2027\t$112.40", "112.4"),
        ("Zahlungsaufforderung\nBitte zahlen Sie 55,08 EUR.", "55.08"),
        ("Real Estate Tax Bill\nTotal tax\t$5,120.40", "5120.4"),
        ("Invoice\nTotal tax\t$8.00\nTotal\t$108.00", "108"),
        ("Council Tax 2026/27\nAmount to pay\t£1,683.36", "1683.36"),
        (
            "Statement\nNew balance $900.00\nMinimum payment $35.00",
            "-",
        ),
        ("Statement date 03/04/2026\nTotal deposits $900.00", "-"),
    ] {
        assert_eq!(shown(guess(text).amount), expected, "{text}");
    }
}

#[test]
fn a_credit_notes_total_is_read_without_a_label_or_is_not_confirmed() {
    for text in [
        "Gutschrift\nNachlass\t50,00 €\nGutschriftsbetrag\t59,50 €",
        "Gutschrift\nGutschriftbetrag netto\t50,00 €\nGesamtbetrag\t59,50 €",
        "Credit note\nAmount credited\t£59.50",
    ] {
        assert_eq!(shown(guess(text).amount), "-59.5", "{text}");
    }

    let in_part = guess("Teilgutschrift\nRechnungsbetrag\t700,00 €\nErstattungsbetrag\t59,50 €");
    assert!(!in_part.is_amount_confirmed);

    let bill = guess("Invoice\nTotal\t£90.00\nCredit amount\t£5.00");
    assert_eq!(shown(bill.amount), "90");
}

#[test]
fn a_credit_note_without_a_readable_amount_still_names_its_bill() {
    let credit = guess("Gutschrift Nr. G-19\nzu Rechnung 2026-388\nNachlass wie besprochen");
    assert!(credit.lacks_credited_amount());
    assert_eq!(shown(credit.refers_to), "2026-388");
    assert_eq!(guess("Gutschrift Nr. G-19").category, Category::Other);
}

#[test]
fn an_account_in_credit_is_a_balance_and_a_credit_note_is_not() {
    let is_balance = |text| guess(text).subtype == Some(allod_api::Subtype::Balance);
    assert!(is_balance(
        "Your bill\nYour new balance is\t£12.80 in credit"
    ));
    assert!(is_balance(
        "Your bill\nTotal\t£90.00\nNew balance\t£12.80 CR"
    ));
    assert!(!is_balance("Your bill\nNew balance\t£12.80"));
    assert!(!is_balance(
        "Credit note\nTotal\t£12.80\nNew balance\t-£12.80"
    ));
}

#[test]
fn a_balance_that_goes_on_the_next_statement_is_not_due() {
    let is_due = |words: &str| {
        let bill = guess(&format!("Your bill\nYour new balance\t£61.10\n{words}"));
        bill.payable.or(bill.amount).unwrap().to_string() == "61.1"
    };
    assert!(!is_due(
        "Your monthly Direct Debit spreads the cost. We will carry this balance forward."
    ));
    assert!(is_due(
        "Balance carried forward\t£5.00\nYou pay by Direct Debit."
    ));
    assert!(is_due(
        "Your Direct Debit has ended. If you pay less, we will carry the balance forward."
    ));
}

#[test]
fn a_renewal_that_is_no_bill_and_lists_its_debits_is_a_schedule() {
    let renewal = guess(
        "Auto Renewal\nTotal premium\t$237.00\n\
         This is not a bill. Your premium is paid by automatic withdrawal.\n\
         10/14/2026\t$118.50\n11/14/2026\t$118.50",
    );
    assert_eq!(renewal.subtype, Some(allod_api::Subtype::Schedule));
    assert_eq!(shown(renewal.amount), "118.5");
}

#[test]
fn a_covering_letter_says_how_a_bill_is_paid_unless_the_bill_does() {
    let is_collected = |text| {
        let mut bill = guess(text);
        bill.add_covering_letter("We will collect it by Direct Debit on 4 May 2026.");
        bill.direct_debit
    };
    assert!(is_collected("Invoice\nTotal £90.00"));
    assert!(!is_collected("Invoice\nTotal £90.00\nPlease pay by 4 May."));
}
