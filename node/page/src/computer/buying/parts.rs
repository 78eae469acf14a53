//! What the screens for buying share: their addresses, the names of sellers, and forms with their errors.

use allod_api::{ChoiceState, CompareOffers, ComparedJson, ComparisonJson, MarketUseJson, OfferSource, Url, WishJson};
use allod_client::ClientError;
use allod_formats::text::registered_domain;
use allod_messages::{plain, typed};
use allod_protocol::model::value::{Decimal, Type};
use maud::{Markup, Render, html};

use crate::framework::{Field, FormData, Locale, PageContext, PageError, bdi, indexed, late, texts};

/// The screen of a wish.
pub fn path(id: &str) -> Url {
    Url::new("/buy").part(id)
}

/// The offers that are here already. It contacts no market.
pub async fn offers_here(context: &PageContext, id: &str) -> Result<ComparisonJson, PageError> {
    indexed(context, CompareOffers::new(id).offline(true)).await
}

/// An id that an offer shares with those that say the same.
pub fn card_id(offer: &ComparedJson) -> String {
    offer.same_as.as_ref().unwrap_or(&offer.offer).clone()
}

/// Says who has the wish, or how it ended.
pub fn standing(locale: &Locale, wish: &WishJson) -> Markup {
    let markets = facts!(markets = markets(locale, &wish.markets));
    html! {
        @if let Some(choice) = &wish.choice {
            @let parts = facts!(from = &choice.from, name = &choice.name);
            @if !choice.is_cancelled() {
                @let state = locale.say(msg!(format!("wishes-chose-{}", choice.state), ..parts));
                span.late[choice.state == ChoiceState::Failed] { (state) } " "
            }
            @if let Some(why) = &choice.because { (locale.say(msg!(format!("wishes-choice-{why}"), ..parts))) " " }
        }
        @if !wish.is_open() && wish.chosen().is_none() {
            (locale.say("wishes-closed")) " "
        }
        @if !wish.is_open() {
            @if !wish.markets.is_empty() && !wish.is_waiting() { (locale.say(msg!("wishes-closing", ..markets))) }
        } @else {
            @if !wish.sent_to.is_empty() { (locale.about_all("wishes-page-asked", &texts(&wish.sent_to))) " " }
            @if !wish.markets.is_empty() {
                (locale.say(msg!("wishes-page-public", ..markets)))
            } @else if !wish.waits_for.is_empty() {
                (locale.say("wishes-queued"))
            } @else if wish.sent_to.is_empty() && wish.choice.is_none() {
                (locale.say("wishes-page-private"))
            }
        }
    }
}

pub fn markets<'m>(locale: &Locale, urls: impl IntoIterator<Item = &'m String>) -> Markup {
    locale.list(&Vec::from_iter(urls.into_iter().map(|url| bdi(url.trim_start_matches("https://")))))
}

/// One sentence for each market that has a problem.
pub fn problems(locale: &Locale, all: &[MarketUseJson]) -> Markup {
    html! {
        @for one in all {
            @if let Some(problem) = &one.problem {
                @let peer = one.peer.as_deref().unwrap_or_default();
                @let parts = facts!(market = markets(locale, [&one.market]), peer);
                p { (locale.say(msg!(format!("wishes-market-{}", problem.replace('_', "-")), ..parts))) }
            }
        }
    }
}

/// The name of an offer's company. A stranger is called by its registered domain, so that
/// `bank.example.thief.example` does not read as the bank's.
pub fn seller(offer: &ComparedJson) -> &str {
    match &offer.peer {
        Some(peer) => peer,
        None if offer.via == OfferSource::Market => registered_domain(&offer.from).unwrap_or(&offer.from),
        None => &offer.from,
    }
}

/// Tells an offer from the others of its company.
pub fn title(offer: &ComparedJson) -> String {
    let from = seller(offer);
    plain(&if [from, &offer.from].contains(&offer.name.as_str()) {
        from.to_owned()
    } else {
        format!("{from}, {}", offer.name)
    })
}

/// Reads a price that was typed with a comma or a point. `1,200` is never read with three decimals where two are the
/// most, and `0,201` never as thousands.
pub fn typed_price(locale: &Locale, text: &str, decimals_max: usize) -> Option<String> {
    let text = text.trim_matches(|sign: char| sign.is_whitespace() || "€£$".contains(sign));
    let fits = |digits: &String| {
        Decimal::parse(digits).is_some_and(allod_protocol::wire::offer::is_amount)
            && digits.split_once('.').is_none_or(|(_, decimals)| decimals.len() <= decimals_max)
    };
    let grouped = || typed::written(Type::Decimal, text, locale.lang());
    Some(text.replace(',', ".")).filter(fits).or_else(|| grouped().filter(fits))
}

/// Reads a currency's three letters in either case.
pub fn typed_currency(text: &str) -> Option<String> {
    (text.len() == 3 && text.bytes().all(|byte| byte.is_ascii_alphabetic())).then(|| text.to_ascii_uppercase())
}

/// The currency that a form begins with, where nothing else tells.
pub fn usual_currency(area: &str) -> &'static str {
    match area.get(..2) {
        Some("GB") => "GBP",
        Some("US") => "USD",
        Some("CH") => "CHF",
        Some("CA") => "CAD",
        _ => "EUR",
    }
}

/// What is wrong with a form.
pub struct Mistake {
    /// The name of the control, or nothing if it is about the whole form.
    name: &'static str,
    said: Markup,
}

impl Mistake {
    pub fn of(locale: &Locale, name: &'static str, id: &str) -> Self {
        Self { name, said: locale.say(id) }
    }

    /// Why the node refused the form. Any other error gets a screen of its own.
    pub fn refused(context: &PageContext, error: &ClientError) -> Result<Self, PageError> {
        Ok(Self { name: "", said: bdi(&context.refusal(error)?) })
    }
}

/// A form with what was typed into it.
pub struct Form<'f> {
    locale: &'f Locale,
    pub typed: &'f FormData,
    wrong: &'static str,
}

impl<'f> Form<'f> {
    /// The screen then begins with the mistake.
    pub fn new(context: &'f mut PageContext, typed: &'f FormData, mistake: Option<Mistake>) -> (&'f PageContext, Self) {
        let wrong = mistake.as_ref().map_or("", |mistake| mistake.name);
        context.said = mistake.map(|mistake| late(mistake.said)).or(context.said.take());
        (context, Self { locale: &context.locale, typed, wrong })
    }

    /// The message `id` with its hint, if it has one.
    pub fn label(&self, id: &str) -> Markup {
        let hint = format!("{id}-hint");
        html! { (self.locale.say(id)) @if self.locale.has(&hint) { " " span.hint { (self.locale.say(&hint)) } } }
    }

    pub fn text(&self, name: &str, id: &str) -> Markup {
        self.input("text", name, id)
    }

    pub fn input(&self, kind: &str, name: &str, id: &str) -> Markup {
        Field { kind, ..Field::text(name, self.label(id), self.typed.one(name)) }.checked(self.wrong == name)
    }

    /// A list to choose from, of values with their labels.
    pub fn select(&self, name: &str, id: &str, options: Vec<(&str, String)>) -> Markup {
        let is_wrong = self.wrong == name;
        html! {
            div.field {
                label for=(name) { (self.label(id)) }
                select id=(name) name=(name) autofocus[is_wrong] aria-invalid=[is_wrong.then_some("true")]
                    aria-describedby=[is_wrong.then_some("said")]
                {
                    @for (value, label) in options {
                        option value=(value) selected[value == self.typed.one(name)] { (label.render()) }
                    }
                }
            }
        }
    }

    /// Passes these values on to the next step.
    pub fn hidden(&self, names: &[&str]) -> Markup {
        html! {
            @for name in names {
                @for value in self.typed.all(name) { input type="hidden" name=(name) value=(value); }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use allod_messages::Lang;

    use super::*;

    #[test]
    fn a_price_is_typed_with_a_comma_or_a_point_and_never_read_a_thousand_times_off() {
        for (lang, text, decimals, expected) in [
            (Lang::English, "12,50", 2, Some("12.50")),
            (Lang::English, "€1,200", 2, Some("1200")),
            (Lang::English, "0,201", 6, Some("0.201")),
            (Lang::English, "0,201", 2, None),
            (Lang::French, "1 200,5 €", 2, Some("1200.5")),
            (Lang::French, "0.2016", 6, Some("0.2016")),
            (Lang::French, "1.200", 2, None),
            (Lang::French, "-3", 2, None),
        ] {
            assert_eq!(typed_price(&Locale::new(lang), text, decimals).as_deref(), expected, "{text}");
        }
    }
}
