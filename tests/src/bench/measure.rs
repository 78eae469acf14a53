//! Statistics that compare a measured time, the figure, with its baseline, the floor.
//!
//! Times from different moments do not compare, since the disk's speed and the machine's load vary.
//! A floor is what the primitives alone cost (a commit, a get and an open), measured right before
//! or after the figure in the same loop. The output has the median of each, the median of their
//! ratios, and in brackets the 10th and 90th percentiles.

use std::{fmt, time::Duration};

/// The median with the 10th and 90th percentiles.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Spread {
    pub low: f64,
    pub median: f64,
    pub high: f64,
}

impl Spread {
    /// Of at least one number.
    pub fn of(numbers: impl IntoIterator<Item = f64>) -> Spread {
        let mut sorted: Vec<f64> = numbers.into_iter().collect();
        sorted.sort_by(f64::total_cmp);
        let at = |share: f64| {
            let last = sorted.len().checked_sub(1).expect("something was measured");
            sorted[(share * last as f64).round() as usize]
        };
        Spread {
            low: at(0.1),
            median: at(0.5),
            high: at(0.9),
        }
    }
}

/// A figure beside its floor, both in the same unit.
#[derive(Clone, Copy, Debug)]
pub struct Comparison {
    pub figure: f64,
    pub floor: f64,
    pub ratio: f64,
}

impl Comparison {
    /// Of two single measurements.
    pub fn new(figure: f64, floor: f64) -> Self {
        Self {
            figure,
            floor,
            ratio: figure / floor,
        }
    }
}

/// Pairs of a floor and a figure, in seconds.
#[derive(Clone, Debug, Default)]
pub struct Series {
    pairs: Vec<(f64, f64)>,
}

impl Series {
    /// One iteration. `times` says how often the thing was done in it.
    pub fn push(&mut self, floor: Duration, figure: Duration, times: usize) {
        let each = |span: Duration| span.as_secs_f64() / times as f64;
        self.pairs.push((each(floor), each(figure)));
    }

    /// The floors.
    pub fn floor(&self) -> Spread {
        Spread::of(self.pairs.iter().map(|(floor, _)| *floor))
    }

    /// The figures.
    pub fn figure(&self) -> Spread {
        Spread::of(self.pairs.iter().map(|(_, figure)| *figure))
    }

    /// The ratio of figure to floor.
    pub fn ratio(&self) -> Spread {
        Spread::of(self.pairs.iter().map(|(floor, figure)| figure / floor))
    }

    /// The medians of the figures, the floors and the ratios.
    pub fn medians(&self) -> Comparison {
        Comparison {
            figure: self.figure().median,
            floor: self.floor().median,
            ratio: self.ratio().median,
        }
    }

    /// How many iterations there were.
    pub fn len(&self) -> usize {
        self.pairs.len()
    }

    /// Nothing was measured.
    pub fn is_empty(&self) -> bool {
        self.pairs.is_empty()
    }
}

/// Seconds as people read them.
pub struct Seconds(pub f64);

impl fmt::Display for Seconds {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (number, unit) = match self.0 {
            seconds if seconds < 1e-3 => (seconds * 1e6, "us"),
            seconds if seconds < 1.0 => (seconds * 1e3, "ms"),
            seconds => (seconds, "s"),
        };
        let digits = if number < 10.0 {
            2
        } else {
            usize::from(number < 100.0)
        };
        write!(f, "{number:.digits$} {unit}")
    }
}

/// Whether all goals were met.
pub fn verdict(goals: &[(f64, f64)]) -> &'static str {
    if goals.iter().all(|(measured, most)| measured <= most) {
        "met"
    } else {
        "missed"
    }
}

/// One line: a heading, then what was measured.
pub fn line(heading: &str, engine: &str, rest: fmt::Arguments<'_>) {
    println!("{heading:<44} {engine:<6} {rest}");
}

/// A series as one line.
pub fn print(heading: &str, engine: &str, series: &Series, goal: fmt::Arguments<'_>) {
    let floor = series.floor();
    let figure = series.figure();
    let ratio = series.ratio();
    line(
        heading,
        engine,
        format_args!(
            "{} [{}..{}]  floor {} [{}..{}]  ratio {:.2} [{:.2}..{:.2}]  n {}  {goal}",
            Seconds(figure.median),
            Seconds(figure.low),
            Seconds(figure.high),
            Seconds(floor.median),
            Seconds(floor.low),
            Seconds(floor.high),
            ratio.median,
            ratio.low,
            ratio.high,
            series.len(),
        ),
    );
}

/// Single figures as one line.
pub fn print_alone(heading: &str, engine: &str, figure: Spread, goal: fmt::Arguments<'_>) {
    line(
        heading,
        engine,
        format_args!(
            "{} [{}..{}]  {goal}",
            Seconds(figure.median),
            Seconds(figure.low),
            Seconds(figure.high)
        ),
    );
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ratios_are_taken_iteration_by_iteration_and_not_of_medians() {
        let mut series = Series::default();
        // The disk got ten times slower half way through: the ratio did not.
        for (floor, figure) in [(1, 2), (1, 2), (10, 20), (10, 20), (10, 20)] {
            series.push(
                Duration::from_millis(floor),
                Duration::from_millis(figure),
                1,
            );
        }
        assert_eq!(
            series.ratio(),
            Spread {
                low: 2.0,
                median: 2.0,
                high: 2.0
            }
        );
        assert_eq!(series.figure().low, 0.002);
    }

    #[test]
    fn what_is_done_many_times_is_divided_by_how_often() {
        let mut series = Series::default();
        series.push(Duration::from_millis(1), Duration::from_millis(3), 1_000);
        assert_eq!(Seconds(series.figure().median).to_string(), "3.00 us");
        assert_eq!(verdict(&[(1.4, 1.5), (3.1, 3.0)]), "missed");
        assert_eq!(verdict(&[(1.4, 1.5)]), "met");
    }
}
