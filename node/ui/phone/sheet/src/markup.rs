//! The HTML of the early sheet.
//!
//! It has the classes and the fields' names of the app's own sheet. So little moves when that
//! replaces it, and the shell can carry over what was typed.

use allod_protocol::model::{
    path::Selector,
    postal::{self, Line},
};
use allod_text::{address::Country, lang::Lang};
use maud::{Html, html};

use crate::{request::Request, texts};

const OWN_DETAILS: &str = "contact/me/";

/// A request as one person sees it.
pub struct Sheet {
    pub request: Request,
    pub lang: Lang,
    /// The region in the browser's language, which is the first choice of a country.
    pub region: String,
    /// Only a newcomer gets fields. Anybody else may have her details saved, or lent already.
    pub is_first_visit: bool,
    /// A shop's page has opened the app in this browser, so saying no leads back there.
    pub is_from_checkout: bool,
}

/// What the person can type as one.
struct Detail {
    /// Its selectors, separated by spaces.
    selectors: String,
    label: &'static str,
    fields: Html,
    is_required: bool,
}

impl Sheet {
    pub fn render(&self) -> Html {
        let purpose = self.request.asked.purpose.as_str();
        let purpose = texts::message(self.lang, &format!("purpose-{purpose}")).unwrap_or(purpose);
        let status = if self.is_first_visit {
            "phone-sheet-loading"
        } else {
            "phone-sheet-opening"
        };

        let no = if self.is_from_checkout {
            "order-type-it"
        } else {
            "label-say-no"
        };
        let is_order = self.request.is_checkout;
        let yes = if is_order {
            "order-send"
        } else {
            "page-ask-lend"
        };

        html! {
            main #early {
                @if self.is_first_visit && !is_order {
                    p.hint.centred { (self.say("phone-welcome-line")) br; (self.say("phone-scan-there")) }
                }
                header.top { div { h1 { (self.render_title()) } p.hint { (self.render_identity()) } } }
                form.stack {
                    @if self.is_first_visit { (self.render_details()) }
                    @if !is_order {
                        section.card {
                            dl.facts { div { dt { (self.say("page-ask-for")) } dd { bdi { (purpose) } } } }
                        }
                    }
                    div.decide {
                        p role="status" { (self.say(status)) }
                        div.actions {
                            button.second #no type="button" { (self.say(no)) }
                            button disabled { (self.say(yes)) }
                        }
                    }
                }
            }
        }
    }

    fn say(&self, id: &str) -> &'static str {
        texts::message(self.lang, id).expect("`build.rs` lists each id")
    }

    /// The question depends on what she has lent already, so only a newcomer is asked it.
    fn render_title(&self) -> Html {
        if self.request.is_checkout {
            return html! { (self.say("order-title")) };
        }

        let around = self.say("page-lend-title").split_once("{ $peer }");
        let (before, after) = around.filter(|_| self.is_first_visit).unwrap_or_default();
        html! { (before) bdi { (self.request.name) } (after) }
    }

    fn render_identity(&self) -> Html {
        html! {
            @if self.request.is_checkout { bdi { (self.request.name) } " " }
            @if let Some(site) = &self.request.site {
                span.tag.good {
                    svg.icon viewBox="0 0 24 24" aria-hidden="true" { path d="M5 12.5l4.5 4.5L19 7.5" {} }
                    span.unseen { (self.say("page-domain-verified")) " " }
                    bdi { (site) }
                }
            } @else {
                span.tag.doubt { (self.say("page-domain-unverified")) } " " (self.say("page-ask-by-code"))
            }
        }
    }

    /// Renders the details in the app's order, required ones first.
    fn render_details(&self) -> Html {
        let (mut details, has_more) = self.details();
        let optional = Vec::from_iter(details.extract_if(.., |detail| !detail.is_required));

        html! {
            @if !details.is_empty() || !optional.is_empty() {
                fieldset.asked.fields[!details.is_empty()].card[details.is_empty()] {
                    legend.unseen { (self.say("page-ask-details")) }
                    @for detail in &details { (detail.fields) }
                    @for detail in &optional {
                        label.choice {
                            input type="checkbox" name="lend" value=(detail.selectors);
                            span { (detail.label) " " (self.say("page-ask-choice")) }
                        }
                        div.if-ticked { (detail.fields) }
                    }
                }
            }
            @if has_more { p.hint { (self.say("phone-sheet-more")) } }
        }
    }

    /// The person's own texts that are asked for, and whether anything else is.
    fn details(&self) -> (Vec<Detail>, bool) {
        let asked = &self.request.asked;
        let all = || asked.required.iter().chain(&asked.optional);
        let is_of_address = |selector: &&Selector| {
            postal::selects_home_line(selector) && postal::is_in_named_address(selector, all())
        };
        let lines = Vec::from_iter(all().filter(is_of_address));

        let mut details = Vec::new();
        let mut has_more = false;
        for selector in all() {
            let is_required = asked.required.contains(selector);
            if lines.first() == Some(&selector) {
                details.push(self.address(&lines, is_required));
            } else if !lines.contains(&selector) {
                let detail = self.own_text(selector, is_required);
                has_more |= detail.is_none();
                details.extend(detail);
            }
        }
        (details, has_more)
    }

    fn own_text(&self, selector: &Selector, is_required: bool) -> Option<Detail> {
        let path = selector.to_string();
        let field = path.strip_prefix(OWN_DETAILS)?;
        let label = if self.request.is_checkout && field == "name" {
            self.say("order-recipient")
        } else {
            texts::label(self.lang, field)?
        };
        let (input_type, autocomplete) = match field {
            "name" => ("text", "name"),
            "given_name" => ("text", "given-name"),
            "family_name" => ("text", "family-name"),
            "email" => ("email", "email"),
            "phone" => ("tel", "tel"),
            _ => ("text", "off"),
        };

        Some(Detail {
            fields: render_field(&path, label, input_type, autocomplete),
            selectors: path,
            label,
            is_required,
        })
    }

    fn address(&self, lines: &[&Selector], is_required: bool) -> Detail {
        let line = |line: Line, id, autocomplete| {
            render_field(line.name(), self.say(id), "text", autocomplete)
        };
        let fields = html! {
            div.fields.address {
                (self.render_country())
                (line(Line::Street, "page-field-street", "address-line1"))
                (line(Line::Extra, "address-extra", "address-line2"))
                div.pair {
                    (line(Line::Postcode, "page-field-postcode", "postal-code"))
                    (line(Line::City, "page-field-city", "address-level2"))
                }
                (line(Line::Region, "address-region", "address-level1"))
            }
        };

        Detail {
            selectors: Vec::from_iter(lines.iter().map(ToString::to_string)).join(" "),
            label: self.say("page-thing-address"),
            fields,
            is_required,
        }
    }

    /// The style sheet hides the lines that the chosen country lacks, by its option's classes.
    fn render_country(&self) -> Html {
        html! {
            label.field {
                span { (self.say("page-field-country")) }
                select name="country" autocomplete="country" {
                    option value="" {}
                    @for country in Country::sorted(self.lang) {
                        option.no-postcode[!country.uses(Line::Postcode)].no-region[!country.uses(Line::Region)]
                            value=(country.code) selected[country.code.eq_ignore_ascii_case(&self.region)] {
                            (country.name(self.lang))
                        }
                    }
                }
            }
        }
    }
}

fn render_field(name: &str, label: &str, input_type: &str, autocomplete: &str) -> Html {
    html! {
        label.field for=(name) {
            span { (label) }
            input type=(input_type) id=(name) name=(name) autocomplete=(autocomplete) placeholder=" ";
        }
    }
}
