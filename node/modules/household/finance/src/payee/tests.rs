//! Invented labels in the shapes of real banks.

use super::*;

/// Each line is `[[TYPE|]COUNTERPARTY|]DESCRIPTION => NAME[,
/// CATEGORY]`. `?` marks a name that is no company's, and `-` stands for no payee.
fn check(lines: &str) {
    let wrong = lines.lines().filter_map(|line| {
        let (label, expected) = line.trim().split_once(" => ")?;
        let mut parts = label.rsplit('|');
        let [description, counterparty, typed] = [(); 3].map(|()| parts.next().unwrap_or_default());
        let guess = Guess::from_texts(&PaymentTexts {
            counterparty,
            description,
            types: vec![typed],
            ..PaymentTexts::default()
        });

        let name = |payee: Payee| {
            format!(
                "{}{}",
                if payee.is_company() { "" } else { "?" },
                payee.name
            )
        };
        let name = guess.payee.map_or("-".to_owned(), name);
        let found = if expected.contains(", ") {
            format!("{name}, {}", guess.category)
        } else {
            name
        };
        (found != expected).then(|| format!("{label} => {found}, and not {expected}\n"))
    });
    let wrong: String = wrong.collect();
    assert!(wrong.is_empty(), "\n{wrong}");
}

#[test]
fn a_bookshop_a_petrol_station_and_an_accounts_fee_are_not_mistaken() {
    check(
        "CB LIB COIFFET 21/11 => Lib Coiffet, shopping
        CARTE X1234 21/11 LIB MORVAN => Lib Morvan, shopping
        CB FACT 120326 => -
        CB AVOIR DARTY => Darty
        CB REMBOURSEMENT DARTY => Darty
        PRLV SEPA ONDELLE LIB FORFAIT => Ondelle
        CARTE X1234 21/11 TOTAL KERVIGNAC => TotalEnergies, transport
        CB TOTAL COIFFURE => Total Coiffure, care
        PAY||CLUB LLOYDS FEE => ?Club Lloyds Fee, bank
        BLUE REWARDS FEE => ?Blue Rewards Fee, bank
        AVON WATER DD => Avon Water
        AVON WATER D/D 4417 => Avon Water
        DD||ASHDOWN TENNIS CLUB FEE => Ashdown Tennis Club Fee",
    );
}

#[test]
fn french_labels_are_cut_by_their_banks_shape() {
    check(
        "PRLV SEPA SALLE OURCQ ECH/010227 ID EMETTEUR/FR12ZZZ => Salle Ourcq
        PAIEMENT PAR CARTE X1234 MONOPRIX 12/01 => Monoprix, groceries
        FACTURE CARTE DU 120127 SNCF CARTE 4974XXXX => SNCF, transport
        PAIEMENT CB CINELUNE DU 12/01 A NANTES - CARTE*1234 => Cinelune
        PRELEVEMENT EUROPEEN 0123 DE: EDF ID: FR47 => EDF, energy
        PAIEMENT CB 1203 NANTES CINELUNE CARTE 12345678 => Cinelune
        PAIEMENT PSC 1203 ST FARGEAU CINELUNE CARTE 12345678 => Cinelune
        PAIEMENT PSC 1203 VAUX SUR MER CINELUNE CARTE 12345678 => Cinelune
        PAIEMENT PSC 1203 PARIS 11 LE BISTROT BLEU CARTE 12345678 => Le Bistrot Bleu, restaurants
        PAIEMENT CB 1203 BOULOGNE BILL LIDL 2210 CARTE 12345678 => Lidl
        PAIEMENT CB 1203 35314369001 PAYPAL *SONORA PAYWEB1234 => Sonora
        120326 CB****1234 BOUCHERIE MOREL44NANTES => Boucherie Morel, groceries
        CARTE 120326 CB:*1234567 CINELUNE       44REZE => Cinelune
        CHECK|120326 CB****1234|JOEL MOREL     44REZE => Joel Morel
        120326 CB****1234|SUMUP  *CINELUNFR NANTES 9,00EUR 1 EURO = 1,000000 => Cinelun
        120326 CB****1234 CINELUNE DU PARFR NANTES 9,00EUR 1 EURO = 1,000000 => Cinelune
        FRAIS ACHAT LOINTAIN|X200 COMMISSION CB 120326 => ?Frais Achat Lointain, bank
        CB CINELUNE FACT 120326 => Cinelune
        ACHAT CB SARL CINELUNE 12.03.26 CARTE NUMERO 123 => Cinelune
        CARTE 12/03/26 44 CINELUNE CB*1234 => Cinelune
        CARTE X1234 12/03 CINELUNE NANTES => Cinelune
        CB CAFE DE PARIS 12/03 => Cafe De Paris, restaurants
        PAIEMENT PSC 1203 CLERMONT FERR L'ESCALE BLEUE CARTE 123 => L'Escale Bleue
        CB LE 17 12/03 => Le 17
        CB A LA BONNE HEURE => A La Bonne Heure
        CB SUMUP *JEAN MOREL => Jean Morel
        CB GRAND FRAIS => Grand Frais, groceries
        PRELEVEMENT DE ONDELLE REF : 12 ABONNEMENT => Ondelle
        PRLV SEPA ONDELLE ABONNEMENT MARS => Ondelle
        VIR SEPA EMIS /MOTIF LOYER MARS /BEN SCI LES TILLEULS => Sci Les Tilleuls, home
        VIR INST M PAUL MOREL CADEAU => ?Paul Morel, transfers
        VIR PERMANENT LOYER MARS => ?Loyer, home
        FRAIS TENUE DE COMPTE => ?Frais Tenue De Compte, bank
        COTISATION CARTE VISA PREMIER => ?Cotisation, bank
        ECHEANCE PRET 00123 => ?Echeance Pret, loans
        ECH PRET 00123 => ?Ech Pret, loans
        PRLV SEPA TOTALENERGIES => TotalEnergies, energy
        CARTE X12 RETRAIT DAB LYON => -, cash
        CHEQUE 123 => -, other
        CB NANTES 12/03 => -",
    );
}

#[test]
fn german_labels_name_the_shop_behind_a_processor() {
    check(
        "KARTENZAHLUNG|Backhaus Lenz//Kassel/DE|2026-03-12T08:10 Debitk.1 2028-12 => Backhaus Lenz, groceries
        Kartenzahlung Radwerk Au/Hauptstr. 4/Kassel/DE 2026-03-12T08:10:00 KFN 1 => Radwerk Au
        Lastschrift|VISA RADWERK AU|NR XXXX 1234 KASSEL DE KAUFUMSATZ 12.03 => Radwerk Au
        Radwerk.Lenz.GmbH/Kassel|VISA Debitkartenumsatz => Radwerk Lenz
        RADWERK SAGT DANKE 4411|ELV6512 12.03 => Radwerk
        DANKE, IHR LIDL//Kassel/DE| => Lidl, groceries
        Lastschrift|PayPal (Europe) S.a.r.l. et Cie., S.C.A.|10442/PP.1.PP/. Tonfeld, Ihr Einkauf bei Tonfeld => Tonfeld
        Lastschrift|PayPal Europe S.a.r.l.|10442 PP.1.PP ABBUCHUNG VOM PAYPAL-KONTO => PayPal, other
        Lastschrift|Klarna Bank AB|Purchase at Tonfeld => Tonfeld
        Adyen N.V.|Radwerk Au/Markt 1/Kassel/DE 2026-03-12T08:10:00 Folgenr.000 Verfalld.2028-12 => Radwerk Au
        Landesbank Nord|Radwerk Au//Kassel/DE 2026-03-12 => Radwerk Au
        Adyen N.V.|EREF+12MREF+34SVWZ+Bestellung 7ABWA+Tonfeld GmbH => Tonfeld
        Auftraggeber: Funkfeld Online AG Buchungstext: Kd-Nr. 12 Ref. 3 => Funkfeld Online
        Empfänger: Lena VogtKto/IBAN: DE00123 Buchungstext: Miete => ?Lena Vogt, home
        Lastschrift Funkfeld GmbH Kd 12 End-to-End-Ref.: 4 Mandatsref: 5|| => Funkfeld
        Überweisung|Stadtwerke Au|Abschlag => Stadtwerke Au, energy
        Lastschrift|Turnverein Au e.V.|Gebühren 2026 => Turnverein Au
        Vogt, Lena|Danke => ?Vogt Lena
        Überweisung|Müller|Danke => ?Müller, transfers
        BARGELDAUSZAHLUNG|Sparkasse Nord|GA NR0001 => -, cash
        ENTGELTABSCHLUSS||Entgeltabrechnung siehe Anlage => ?Entgeltabrechnung, bank
        Funkfeld Online//Kassel/DE Vorgang Zwei => Funkfeld Online
        Kd-Nr. 5512 Rechnung 7 => -
        EUR 12,00 => -",
    );
}

#[test]
fn british_labels_lose_their_codes_and_towns() {
    check(
        "CARD PAYMENT TO OAK & ASH,12.00 GBP, RATE 1.00/GBP ON 03-01-2027 => Oak & Ash
        OAK BOOKS             ON 12 MAR CPM => Oak Books
        DEB||OAK BOOKS CD 1234 => Oak Books
        POS||1234 12MAR26 C , OAK BOOKS , LEEDS GB => Oak Books
        OAK BOOKS LEEDS ))) => Oak Books
        *MOBI OAK BOOKS => Oak Books
        Zettle_*Oak Books Ltd => Oak Books
        DIRECT DEBIT PAYMENT TO O2 REF 77, MANDATE NO 0012 => O2, phone
        DD||DIRECT LINE INS => Direct Line, insurance
        DEB||CASH TRADERS => Cash Traders
        To Ann Lee => ?Ann Lee, transfers
        CARD FACTORY 123 => Card Factory
        BILL PAYMENT VIA FASTER PAYMENT TO J MILLER REFERENCE DINNER => ?J Miller, transfers
        SO||MRS A OKAFOR => ?A Okafor, transfers
        CPT||LNK OAK STREET CD 1234 => -, cash
        NON-STERLING TRANSACTION FEE => ?Non-Sterling, bank",
    );
}

#[test]
fn american_labels_lose_their_towns_and_states() {
    check(
        "PURCHASE AUTHORIZED ON 03/12 OAK BOOKS TINYVILLE OR S3861 CARD 1234 => Oak Books
        CHECKCARD 0312 OAK BOOKS SAN MARINO CA 24431 => Oak Books
        SQ *OAK BOOKS CEDAR FALLS IA => Oak Books
        TST* OAK GRILL - DOWNTOWN AUSTIN TX => Oak Grill, restaurants
        AplPay OAK BOOKS SAN FRANCISCOCA => Oak Books
        POS Withdrawal OAK BOOKS #14 12 MAIN ST => Oak Books
        DEBIT CARD PURCHASE  POS9876 OAK|DEBIT CARD PURCHASE  POS9876 OAK BOOKS #12 => Oak Books
        CASH||DIRECT DEBIT OAKNET => Oaknet, other
        OAK AND ASH PROVISIOCHICAGO|5512   GROCERY STORE => Oak And Ash Provisio, groceries
        7-ELEVEN 3312 DALLAS TX => 7-Eleven
        AMZN Mktp US*2K4AB7 Amzn.com/bill WA => Amazon, shopping
        OAKNET DES:BILLPAY ID:123 INDN:ANN LEE CO ID:99 PPD => Oaknet
        OAKNET           PAYMENT    PPD ID: 123 => Oaknet
        ORIG CO NAME:OAKNET ORIG ID:123 DESC DATE:0312 => Oaknet
        PAYPAL DES:INST XFER ID:SPOTIFY INDN:ANN LEE => Spotify
        PAYPAL *JOHN MILLER => ?John Miller
        CASH APP*JOHN MILLER 8770001234 CA => ?John Miller, transfers
        Zelle payment to Ann Lee 1234 => ?Ann Lee, transfers
        NON-OAK ATM WITHDRAW 123 03/12 => -, cash
        MONTHLY SERVICE FEE => ?Monthly Service Fee, bank
        ATM FEE => ?Atm Fee, bank
        Check Paid #558 => -, other
        Birthday present => ?Birthday present, other",
    );
}

#[test]
fn a_banks_own_words_are_no_company() {
    check(
        "Card||XPY 27, Oak Books LEEDS => Oak Books
        QRT 0312 000417 LIDL 2210 => Lidl, groceries
        JDK 1204 LEEDS GB => JDK
        PURCHASE - DOMESTIC, LITTLE ASHBY, OAK BOOKS => Oak Books
        IN  OAK PRINTING => Oak Printing, services
        RUNNING YOUR ACCOUNT - QUARTERLY FEE => ?Running Your, bank
        COURTESY ADJUSTMENT => ?Courtesy Adjustment
        SWEEP TO ACCOUNT => ?Sweep
        ASSURANCE HABITATION BQ1234567 => ?Assurance Habitation, insurance
        PRELVT SEPA RECU D/O CONFRERE PRLV SEPA ONDELLE => Ondelle
        GA NR00001234 BLZ12345678 1|12.03/09.10UHR AM MARKT => -, cash
        PAYPAL *PYPL PAYIN4 => PayPal
        OAK STORE #12 => Oak Store
        PAYPAL *Spaeter bezahlen => PayPal",
    );
}

#[test]
fn a_banks_phrase_goes_on_up_to_the_word_that_leads_to_the_name() {
    check(
        "PAYMENT BY AUTHORITY TO ZORVAL MOBILE 4410 => Zorval Mobile
        PAYMENT BY INSTRUCTION TO ZORVAL LANTERN 4410 => Zorval Lantern
        DIRECT DEBIT BY ARRANGEMENT TO OAKNET => Oaknet
        CARD PAYMENT FOOD TO ROAM => Food To Roam",
    );
}

#[test]
fn a_name_that_is_not_cut_cleanly_is_shown_but_is_no_company() {
    check(
        "POS QRT 0312 000417 OAK BOOKS => ?QRT
        CARD PAYMENT TO ABROAD, 4029350000, PAYPAL *SONORA => ?Abroad
        ZORVAT LIDL LEEDS GB => ?Zorvat Lidl
        ASSURANCE TROTTINETTE BQ1234567 => ?Assurance Trottinette, insurance
        KEEPING OPEN YOUR ACCOUNT => ?Keeping Open Your
        CB QRT 12/03 => QRT
        PRLV SEPA ASSURANCE MOREL => Assurance Morel, insurance
        OAK LANTERN => Oak Lantern",
    );
}

#[test]
fn a_name_that_may_be_a_persons_is_no_company() {
    check(
        "Oksana Wrobel| => ?Oksana Wrobel
        Wrobel Bakery| => Wrobel Bakery, groceries
        Lastschrift|Dr. Lena Vogt|Urlaub => ?Lena Vogt, transfers",
    );
}

#[test]
fn a_shop_is_told_from_the_brand_that_it_resembles() {
    check(
        "MARKET STREET INN => Market Street Inn, other
        WALGREEN 0412 => Walgreens, health
        DELIVEROOLUIGIS => Deliveroo, restaurants
        CB CHEZ ODETTE => Chez Odette, restaurants
        ACHAT CHEZ DECATHLON => Decathlon
        CB CINELUNE CLERMONT FERR => Cinelune
        Kartenzahlung|Lenz|Lenz Tankstelle 4//Kassel/DE => Lenz, transport",
    );
}

#[test]
fn payments_with_the_same_pattern_differ_only_in_numbers_and_references() {
    let pattern = |description| {
        let mut pattern = Vec::new();
        PaymentTexts {
            description,
            ..PaymentTexts::default()
        }
        .write_pattern(&mut pattern);
        pattern
    };
    assert_eq!(pattern("CB LIDL1234 12/03"), pattern("CB LIDL5678 14/04"));
    assert_eq!(pattern("AMZN*2K4AB7Z"), pattern("AMZN*R81XC0P"));
    assert_ne!(pattern("CB LIDL12X3"), pattern("CB ALDI12X3"));
    assert_ne!(pattern("CB LIDL1234"), pattern("CB ALDI1234"));
    assert_ne!(pattern("CB LE 17"), pattern("CB LE 18"));
}
