//! Screens on which the user explains an ambiguous table's columns, previews its payments, and
//! confirms.

use allod_api::{
    ImportFile, Text, UndoImport,
    table::{Topic, Understood},
};
use allod_page::framework::{
    Choice, FormData, PageContext, PageResult, bdi, labelled_control, locked, parts::*, redirect,
    warning_span,
};
use axum::body::Bytes;
use maud::{Html, ToHtml, html};

use super::{LastUpload, Outcome, Table, import_file, import_of, last_outcomes, next_of};
use crate::{
    wording as imports,
    wording::{CellContent, Question, is_payments, map_of},
};

pub(super) fn path(place: usize) -> String {
    format!("/import/table/{place}")
}

/// Returns the table at this index in the last upload. A form must name the same file, since
/// another tab may have uploaded others.
fn table_at(
    context: &PageContext,
    place: &str,
    sent: Option<&FormData>,
) -> Option<(usize, Outcome, Table)> {
    let place: usize = place.parse().ok()?;
    let outcome = last_outcomes(context).into_iter().nth(place)?;
    let table = outcome.table.clone()?;
    let is_it = |sent: &FormData| {
        sent.value("file") == outcome.name.trim()
            && sent
                .value("map")
                .lines()
                .eq(table.understood.map.trim().lines())
    };
    sent.is_none_or(is_it).then_some((place, outcome, table))
}

pub(super) fn keep(context: &PageContext, place: usize, outcome: Outcome) {
    if let Some(known) = locked(&context.page.screen_state::<LastUpload>().outcomes).get_mut(place)
    {
        *known = outcome;
    }
}

/// Renders the first payments, or the totals of the readings, as they would be imported.
pub(super) fn render_preview(table: &Understood) -> Html {
    if !table.readings.is_empty() {
        let totals = imports::describe_readings(table, lang());
        return rows(totals.iter().map(|total| Row::plain(total.to_html())));
    }

    let payments = table.rows.iter().map(|payment| {
        let [day, payee, amount] = imports::describe_payment(payment, lang());
        Row::new(bdi(&payee))
            .line(day.to_html())
            .end(bold(amount.to_html()))
    });
    html! {
        (rows(payments))
        div.part { (footnote(imports::describe_counts(table, lang()).to_html())) }
    }
}

/// Renders the first rows as they are in the file.
fn render_cells(table: &Understood) -> Html {
    let columns = || {
        table.columns.iter().enumerate().filter(|(_, column)| {
            CellContent::parse(&column.holds) != Some(CellContent::Nothing)
                || !column.values.is_empty()
        })
    };
    html! {
        div.cells tabindex="0" role="region" aria-label=(say_text("page-table-cells")) {
            table {
                thead {
                    tr {
                        @for (index, column) in columns() {
                            th scope="col" { (bdi(&imports::column_name(index, column, lang()))) }
                        }
                    }
                }
                tbody {
                    @for row in 0..table.columns.first().map_or(0, |column| column.cells.len()) {
                        tr {
                            @for (_, column) in columns() {
                                td { (bdi(column.cells.get(row).map_or("", String::as_str))) }
                            }
                        }
                    }
                }
            }
        }
    }
}

/// A guess at a column is preselected, since the payments show whether it is right. A guess at
/// anything else is not.
fn render_question(question: &Question, table: &Understood) -> Html {
    let key = question.topic.key();
    let is_open = table.unsure.contains(&question.topic);
    if question.is_column() || question.topic == Topic::Kind {
        let select = html! {
            select id=(key) name=(key) {
                @for (value, label) in &question.options {
                    option value=(value) selected[question.chosen.contains(value)] { (label) }
                }
            }
        };
        return labelled_control(&key, &question.text.to_html(), select);
    }

    let is_several = question.topic == Topic::Out;
    // A column may answer the question about signs instead.
    let is_required = !is_several && question.topic != Topic::Signs;
    html! { fieldset.choices {
        legend { (question.text) }
        @for (place, (value, label)) in question.options.iter().enumerate() {
            (Choice::new(if is_several { "checkbox" } else { "radio" }, &key, &format!("{key}{place}"), value)
                .checked(question.chosen.contains(value) && (is_several || !is_open))
                .required(is_required)
                .label(bdi(label)))
        }
    } }
}

pub(super) async fn ask(context: PageContext, place: String) -> PageResult {
    let Some((
        place,
        outcome,
        Table {
            understood: table, ..
        },
    )) = table_at(&context, &place, None)
    else {
        return Ok(redirect("/import"));
    };

    let all = imports::questions(&table, lang());
    let (open, others): (Vec<_>, Vec<_>) = all
        .iter()
        .partition(|question| table.unsure.is_empty() || table.unsure.contains(&question.topic));
    let questions = context.part_form(path(place), html! {
        (hidden_field("file", &outcome.name))
        (hidden_field("map", &table.map))
        @for question in &open { (render_question(question, &table)) }
        @if !others.is_empty() {
            (fold("page-table-others", html! { @for question in &others { (render_question(question, &table)) } }))
        }
        (submit_or("page-table-show", "/import/done", "page-ask-later"))
    });
    let mut preview = Card::new("page-table-read");
    if table.has_preview() {
        preview = preview.part(render_preview(&table));
    }

    context.screen(context.import_tab(), "label-import").show(html! {
        (back_link("/import/done", "label-import"))
        (heading(msg!("page-table-title", file = &outcome.name), "page-table-lead"))
        (Card::new("page-table-cells").part(render_cells(&table)))
        (even_sides(Card::new("page-table-questions").part(questions).to_html(), preview.to_html()))
    })
}

/// Reads the file with the answers, without importing it.
pub(super) async fn answer(context: PageContext, place: String, sent: FormData) -> PageResult {
    let Some((
        place,
        outcome,
        Table {
            bytes,
            understood: table,
        },
    )) = table_at(&context, &place, Some(&sent))
    else {
        return Ok(redirect("/import/done"));
    };

    let mut map = map_of(&table);
    for question in imports::questions(&table, lang()) {
        let answers = sent.values(&question.topic.key());
        if table.unsure.contains(&question.topic) || answers != question.chosen {
            imports::apply_answer(&table, &mut map, question.topic, &answers);
        }
    }

    let map = map.to_text(&[]);
    let request = ImportFile::new().map(&map).ask(true).dry_run(true);
    let read = import_file(&context, request, outcome.name.clone(), bytes.clone()).await?;
    if read.read.is_ok() {
        // A file that is no table has no rows to show.
        return import_again(&context, place, outcome, bytes, &map).await;
    }

    let here = path(place);
    let Some(table) = read.table else {
        return Ok(
            context.redirect_with_message(&here, warning_span(read.read.err().unwrap_or_default()))
        );
    };

    let is_sure = table.understood.unsure.is_empty();
    keep(
        &context,
        place,
        Outcome {
            table: Some(table),
            ..outcome
        },
    );

    Ok(if is_sure {
        redirect(format!("{here}/check"))
    } else {
        context.redirect_with_message(&here, "page-table-more")
    })
}

pub(super) async fn check(context: PageContext, place: String) -> PageResult {
    let found =
        table_at(&context, &place, None).filter(|(_, _, table)| table.understood.unsure.is_empty());
    let Some((
        place,
        outcome,
        Table {
            understood: table, ..
        },
    )) = found
    else {
        return Ok(redirect("/import/done"));
    };

    let here = path(place);
    let has_payments = is_payments(&map_of(&table));
    let other = if table.readings.is_empty() {
        "page-table-no-payments"
    } else {
        "page-table-check-readings"
    };
    let title = if has_payments {
        "page-table-check"
    } else {
        other
    };

    context.sheet("label-import").show(html! {
        (heading(title, bdi(&outcome.name)))
        @if has_payments || table.has_preview() { (card(render_preview(&table))) }
        (context.form(format!("{here}/check"), html! {
            (hidden_field("file", &outcome.name))
            (hidden_field("map", &table.map))
            @let change = secondary_button_to(&here, "page-change");
            (decision("page-table-remembers", change, main_button("label-import")))
        }))
    })
}

pub(super) async fn confirm(context: PageContext, place: String, sent: FormData) -> PageResult {
    let found = table_at(&context, &place, Some(&sent))
        .filter(|(_, _, table)| table.understood.unsure.is_empty());
    let Some((place, outcome, table)) = found else {
        return Ok(redirect("/import/done"));
    };
    import_again(&context, place, outcome, table.bytes, &table.understood.map).await
}

/// Imports the file again, by this map. If it was imported alone, that import is undone first, so
/// that no wrong value remains. If it came with other files, its records are changed in place.
async fn import_again(
    context: &PageContext,
    place: usize,
    outcome: Outcome,
    bytes: Bytes,
    map: &str,
) -> PageResult {
    let outcomes = last_outcomes(context);
    let is_alone = outcomes
        .iter()
        .filter(|outcome| outcome.read.is_ok())
        .count()
        == 1;
    let request = match &outcome.read {
        Ok(answer) if is_alone && import_of(&outcomes).is_some() => {
            context
                .call(UndoImport::new(answer.import.as_text()))
                .await?;
            ImportFile::new()
        }
        // She is correcting what this very file wrote.
        Ok(_) => next_of(&outcomes).replace(true),
        Err(_) => next_of(&outcomes),
    };

    let read = import_file(context, request.map(map), outcome.name, bytes).await?;
    keep(
        context,
        place,
        Outcome {
            is_packed: outcome.is_packed,
            ..read
        },
    );
    Ok(redirect("/import/done"))
}
