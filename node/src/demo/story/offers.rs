//! Ana's quote request for electricity, and the two offers that she can compare with her tariff.

use std::path::Path;

use allod_api::{ComparisonJson, Items, QuoteRequestJson, to_texts};
use allod_cli::terminal::screen::translate;
use allod_protocol::model::postal;
use serde_json::{Value, json};

use super::{
    actors::Actor,
    household::ELECTRICITY,
    node::{DemoNode, DemoResult, ensure},
    progress::{DemoProgress, Step},
};

/// The basic terms, which Ana asks for and both suppliers accept.
const TERMS: &str = "SD-BASE-DP";

/// A price of electricity in euros, with the facts that are compared beside it.
struct Tariff {
    /// The id of the message that names it.
    name: &'static str,
    monthly: &'static str,
    kwh: &'static str,
    fixed_months: u32,
    renewable_percent: u32,
}

/// For her yearly use this comes to about twelve of her latest payments.
const CURRENT: Tariff = Tariff {
    name: "demo-tariff-current",
    monthly: "15.50",
    kwh: "0.2242",
    fixed_months: 12,
    renewable_percent: 20,
};
const YEARLY_USE_KWH: u32 = 3_400;

/// The cheaper offer comes first.
const OFFERS: [(Actor, Tariff); 2] = [
    (
        Actor::Lumen,
        Tariff {
            name: "demo-tariff-fixed",
            monthly: "14.00",
            kwh: "0.1890",
            fixed_months: 24,
            renewable_percent: 40,
        },
    ),
    (
        Actor::Brise,
        Tariff {
            name: "demo-tariff-green",
            monthly: "13.00",
            kwh: "0.2080",
            fixed_months: 12,
            renewable_percent: 100,
        },
    ),
];

/// Ana asks two suppliers for an offer, and both reply.
pub fn collect_offers(progress: &mut DemoProgress, folder: &Path) -> DemoResult {
    progress.begin(Step::Offers);
    let ana = DemoNode::new(Actor::Ana, folder);
    ana.set(vec![format!(
        "preference/energy/yearly_kwh={YEARLY_USE_KWH}"
    )])?;

    let title = translate("demo-quote-request");
    let request: QuoteRequestJson = ana.run_json(&[
        "quote",
        "add",
        &title,
        "--category",
        "energy",
        "--area",
        "FR",
        "--terms",
        TERMS,
    ])?;
    let current = ana.write_file("tariff.json", &CURRENT.to_json().to_string())?;
    ana.run(&[
        "offer",
        "add",
        &request.quote_request,
        "--from",
        ELECTRICITY,
        "--file",
        &current,
        "--current",
    ])?;

    for (actor, tariff) in &OFFERS {
        let supplier = DemoNode::new(*actor, folder);
        supplier.run(&["terms", "accept", TERMS])?;
        supplier.pair_with(&ana)?;
        ana.run(&[
            "quote",
            "send",
            &request.quote_request,
            &supplier.name,
            "--yes",
        ])?;
        make_offer(&supplier, tariff, &title)?;
    }

    let offers = ana.wait_for(
        &["offer", "list", &request.quote_request],
        |comparison: ComparisonJson| {
            let received: Vec<_> = comparison
                .items
                .into_iter()
                .filter(|offer| offer.from != ELECTRICITY)
                .collect();
            (received.len() == OFFERS.len()).then_some(received)
        },
    )?;
    let (cheaper_supplier, _) = &OFFERS[0];
    ensure(
        offers[0].peer == Some(cheaper_supplier.name()),
        "the cheaper offer is not the first",
    )
}

/// Waits for the quote request, checks that it lacks the title that Ana keeps to herself, and makes
/// the offer.
fn make_offer(supplier: &DemoNode, tariff: &Tariff, private_title: &str) -> DemoResult {
    let request = supplier.wait_for(&["quote", "received"], |quote_requests: Items<Value>| {
        quote_requests.items.into_iter().next()
    })?;
    ensure(
        !request.to_string().contains(private_title),
        "a company got the title of the quote request",
    )?;

    let mut asks = vec!["contact/me/name".to_owned()];
    asks.extend(to_texts(postal::own_selectors()));
    let mut offer = tariff.to_json();
    offer["asks"] = json!(asks);
    let file = supplier.write_file("offer.json", &offer.to_string())?;
    let id = request["quote_request"]
        .as_str()
        .ok_or("the quote request has no id")?;
    supplier.run(&["offer", "make", id, "--file", &file])
}

impl Tariff {
    /// The tariff as an offer's file has it.
    fn to_json(&self) -> Value {
        json!({
            "name": translate(self.name),
            "price": {"currency": "EUR", "monthly": self.monthly, "kwh": self.kwh},
            "facts": {
                "fixed_months": self.fixed_months,
                "renewable_percent": self.renewable_percent,
            },
        })
    }
}
