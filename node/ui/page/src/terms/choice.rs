//! The sheet on which the person chooses her default terms.

use allod_api::{AddTerms, ClauseJson, ListTerms, SetDefaultTerms, TermsJson};
use allod_messages::terms::title;
use allod_protocol::sharing::terms::{clauses::PredefinedClause, sets};
use itertools::Itertools;
use maud::{Html, html};

use super::{
    clauses::{enforcement_tag, everyday_sentence},
    find_default,
};
use crate::framework::{
    Choice, FormData, PageContext, PageResult, bdi, labelled_control, parts::*,
};

/// The name of the set that is put together on the page.
const CHOSEN: &str = "my-terms";
/// The clauses that the page offers on top of a predefined set.
const EXTRAS: [&str; 4] = [
    "no-ads",
    "drop-after-90-days",
    "no-ai-training",
    "human-decision",
];

fn has_clause(clauses: &[ClauseJson], keyword: &str) -> bool {
    clauses.iter().any(|clause| clause.clause == keyword)
}

pub(super) async fn choice_screen(context: PageContext) -> PageResult {
    let sets = context.list_first_page(ListTerms::new()).await?;
    let current = find_default(&sets).map_or(&[][..], |set| &set.clauses);
    let predefined = &sets[..sets::PREDEFINED.len().min(sets.len())];
    let base = predefined.iter().rfind(|set| {
        set.clauses
            .iter()
            .all(|clause| has_clause(current, &clause.clause))
    });

    let fields = html! {
        (no_default_button())
        fieldset.card aria-label=(say_text("terms-page")) {
            @for set in predefined {
                (Choice::radio("set", &set.terms, &set.terms)
                    .checked(base.is_some_and(|base| base.terms == set.terms))
                    .required(true)
                    .label_with_title(bdi(&title(&set.terms, lang())), describe_set(set)))
            }
        }
        (Card::untitled().part(extra_clauses_fold(current, base)).part(own_clauses_fold(current)))
        (confirm_or_leave("terms-page-from-now", "page-save", "/terms"))
    };
    context.sheet("terms-page-what").show(html! {
        (headline("terms-page-what"))
        (context.form("/terms/choose", fields))
    })
}

fn describe_set(set: &TermsJson) -> Html {
    let id = match set.terms.as_str() {
        sets::BUILT_IN => "terms-hint-built-in",
        "SD-BASE-DP" => "terms-hint-sd-base-dp",
        "SD-BASE-A-DP" => "terms-hint-sd-base-a-dp",
        "SD-BASE-ATP-DP" => "terms-hint-sd-base-atp-dp",
        _ => return Html::default(),
    };
    say(id)
}

/// Renders the predefined clauses that can be added to `base`. Those that were added in the
/// terminal are offered too, or this form would drop them unseen.
fn extra_clauses_fold(current: &[ClauseJson], base: Option<&TermsJson>) -> Html {
    let base_clauses = base.map_or(&[][..], |set| &set.clauses);
    let added = current
        .iter()
        .map(|clause| clause.clause.as_str())
        .filter(|keyword| !has_clause(base_clauses, keyword));
    let offered = EXTRAS
        .into_iter()
        .chain(added)
        .unique()
        .filter_map(PredefinedClause::by_keyword)
        .collect_vec();

    let content = html! {
        @for extra in &offered {
            @let clause = ClauseJson::from(&extra.to_clause());
            (Choice::checkbox("clause", extra.keyword, extra.keyword)
                .checked(has_clause(current, extra.keyword))
                .label(html! { (everyday_sentence(&clause)) " " (enforcement_tag(&clause)) }))
        }
    };
    let has_extra = offered
        .iter()
        .any(|extra| has_clause(current, extra.keyword));
    fold_open_if("terms-page-more", has_extra, content)
}

/// Renders a field for each clause in the person's own words, and an empty one.
fn own_clauses_fold(current: &[ClauseJson]) -> Html {
    let own = current
        .iter()
        .filter(|clause| clause.is_own())
        .map(|clause| clause.sentences.values().join(" | "))
        .collect_vec();

    let content = html! {
        @for (index, text) in own.iter().map(String::as_str).chain([""]).enumerate() {
            @let id = format!("own{index}");
            (labelled_control(&id, &say("terms-page-own-label"), html! {
                input id=(id) name="clause" value=(text) maxlength="500" pattern=r".*\S +\S.*";
            }))
        }
        (footnote("terms-own-words"))
    };
    fold_open_if("terms-page-own", !own.is_empty(), content)
}

pub(super) async fn save(context: PageContext, sent: FormData) -> PageResult {
    let mut clauses = vec![sent.value("set")];
    clauses.extend(
        sent.values("clause")
            .into_iter()
            .map(str::trim)
            .filter(|clause| !clause.is_empty()),
    );

    let name = if let [predefined] = clauses[..] {
        predefined
    } else {
        context
            .call(AddTerms::new(CHOSEN, clauses).replace(true))
            .await?;
        CHOSEN
    };
    context.call(SetDefaultTerms::new(name)).await?;

    let message = if name == sets::BUILT_IN {
        "terms-chosen-built-in"
    } else {
        "terms-chosen"
    };
    Ok(context.redirect_with_success("/terms", message))
}
