//! Named sets of clauses: the predefined sets, our own sets, a person's defaults, and the sets that
//! a company signs automatically.
//!
//! Our own sets are records of the kind `terms`, so they can be searched, exported and removed like
//! any other. Their names are never sent.

use crate::{
    model::{
        codec::Coded,
        id::RelationshipId,
        path::{FieldPath, Kind},
        purpose::Purpose,
        refusal::Refusal,
        sorting::CompactSort,
        value::{Scalar, Value},
    },
    peer::subject,
    record::{self, SOURCE_TYPED},
    sharing::clauses::{self, TermsText, are_same, is_within_limits},
    step::{
        command::Page,
        store::StoreResult,
        table::{Key, Table},
        task::Task,
        tx::{Note, StepResult, Tx},
    },
    wire::extras::{AcceptedTerms, Clause},
};

/// The set that matches the built-in agreement. Lending under it needs no signature.
pub const BUILT_IN: &str = "built-in";
/// The predefined sets, each with the keywords of its clauses. All but the first are named after
/// the codes of the IEEE 7012 roster.
pub const PREDEFINED: [(&str, &str); 4] = [
    (BUILT_IN, "purpose-only no-sharing drop-copy report-use"),
    (
        "SD-BASE-DP",
        "purpose-only no-sharing drop-copy report-use give-back",
    ),
    (
        "SD-BASE-A-DP",
        "analytics no-sharing drop-copy report-use give-back",
    ),
    (
        "SD-BASE-ATP-DP",
        "profiling no-sharing drop-copy report-use give-back tell-changes",
    ),
];
/// The scope of the default for every purpose.
pub const ALL: &str = "all";
/// The classes of purposes that can have a default of their own.
pub const CLASSES: [&str; 4] = ["everyday", "tailoring", "promotion", "studies"];
/// The record with one default for each scope.
pub(crate) const DEFAULTS: &str = "default";
/// The record with the sets that a company accepts.
pub const ACCEPTED: &str = "accepted";

/// Returns the one of [`CLASSES`] to which a purpose belongs. A person can choose default terms for
/// a whole class.
fn class_of(purpose: &Purpose) -> &'static str {
    match purpose.as_str() {
        "ServicePersonalisation" | "PersonalisedBenefits" | "ProvideProductRecommendations" => {
            "tailoring"
        }
        "DirectMarketing" | "TargetedAdvertising" | "SellDataToThirdParties" => "promotion",
        "ServiceUsageAnalytics" | "ResearchAndDevelopment" | "DataAltruism" => "studies",
        _ => "everyday",
    }
}

/// A set of clauses.
#[derive(Clone, Debug)]
pub struct ClauseSet {
    /// The code of a predefined set, or our own name for it.
    pub name: String,
    /// Its clauses, in a fixed order.
    pub clauses: Vec<Clause>,
}

/// Returns the path `terms/RECORD/FIELD`, or `None` if these names don't make a valid path.
fn terms_path(record: &str, field: &str) -> Option<FieldPath> {
    format!("terms/{record}/{}", field.to_ascii_lowercase())
        .parse()
        .ok()
}

/// Reads a text field of a record of the kind `terms`.
fn read_field(tx: &Tx<'_>, record: &str, field: &str) -> StoreResult<Option<String>> {
    let Some(path) = terms_path(record, field) else {
        return Ok(None);
    };
    Ok(
        record::current_value(tx, &path)?.and_then(|present| match &present.value {
            Value::Scalar(Scalar::Text(text)) => Some(text.clone()),
            _ => None,
        }),
    )
}

/// Writes a text into a field of a record of the kind `terms`, as if the user had typed it.
fn write_field(tx: &mut Tx<'_>, record: &str, field: &str, text: String) -> StepResult<()> {
    let path = terms_path(record, field).ok_or_else(|| Refusal::BadTermsName {
        name: record.to_owned(),
    })?;
    let value = Value::Scalar(Scalar::Text(text))
        .validated()
        .map_err(|_| Refusal::TermsTooLong {})?;
    record::write_field(tx, &path, value, SOURCE_TYPED).map(drop)
}

/// Finds the predefined set with this code, ignoring case.
pub(crate) fn predefined(name: &str) -> Option<ClauseSet> {
    let (name, words) = PREDEFINED
        .iter()
        .find(|(code, _)| code.eq_ignore_ascii_case(name))?;
    Some(ClauseSet {
        name: (*name).to_owned(),
        clauses: words.split(' ').filter_map(clauses::parse).collect(),
    })
}

/// Combines typed clauses and predefined sets. A later clause replaces an earlier one on its topic.
/// The result has a fixed order, so that the order identifies nobody.
fn compose<'t>(typed: impl Iterator<Item = &'t str>) -> Result<Vec<Clause>, Refusal> {
    let mut all: Vec<Clause> = Vec::new();
    for typed in typed {
        let new_clauses = if let Some(set) = predefined(typed) {
            set.clauses
        } else if let Some(clause) = clauses::parse(typed) {
            vec![clause]
        } else {
            return Err(Refusal::NoSuchClause {
                word: typed.to_owned(),
            });
        };

        for clause in new_clauses {
            let topic = clauses::topic(&clause.machine);
            all.retain(|earlier| {
                *earlier != clause && (topic.is_none() || clauses::topic(&earlier.machine) != topic)
            });
            all.push(clause);
        }
    }

    all.compact_sort_by_cached_key(|clause| {
        clauses::predefined_index(&clause.machine).unwrap_or(usize::MAX)
    });
    let text = TermsText {
        salt: [0; 16],
        clauses: all,
    };
    if is_within_limits(&text) {
        Ok(text.clauses)
    } else {
        Err(Refusal::TermsTooLong {})
    }
}

/// Finds the set of clauses with this name: a predefined one, or else one of our own. An own set
/// whose stored text does not parse counts as missing.
fn find(tx: &Tx<'_>, name: &str) -> StoreResult<Option<ClauseSet>> {
    let own = read_field(tx, name, "clauses")?.and_then(|typed| compose(typed.lines()).ok());
    Ok(predefined(name).or(own.map(|clauses| ClauseSet {
        name: name.to_owned(),
        clauses,
    })))
}

/// Loads the predefined or own set with this name, and refuses if there is none.
pub(crate) fn load(tx: &Tx<'_>, name: &str) -> StepResult<ClauseSet> {
    Ok(find(tx, name)?.ok_or_else(|| Refusal::NoSuchTerms {
        name: name.to_owned(),
    })?)
}

/// Whether the clauses with these machine-readable lines cover every topic of the built-in
/// agreement.
#[must_use]
pub fn covers_basics(machine_lines: &[&str]) -> bool {
    let (_, built_in_keywords) = PREDEFINED[0];
    let mut basics = built_in_keywords
        .split(' ')
        .filter_map(clauses::PredefinedClause::by_keyword);
    basics.all(|basic| {
        machine_lines
            .iter()
            .any(|line| clauses::topic(line) == Some(basic.topic))
    })
}

/// Makes a text of terms from clauses and a fresh random salt.
pub(crate) fn with_random_salt(tx: &mut Tx<'_>, clauses: Vec<Clause>) -> TermsText {
    let salt = tx.random_bytes();
    TermsText { salt, clauses }
}

/// The code of the predefined set that has exactly these clauses.
pub(crate) fn code_of(clauses: &[Clause]) -> Option<String> {
    PREDEFINED
        .iter()
        .filter_map(|(code, _)| predefined(code))
        .find(|set| are_same(&set.clauses, clauses))
        .map(|set| set.name)
}

/// Loads the predefined sets, followed by our own in the order of their names.
pub(crate) fn load_all(tx: &Tx<'_>) -> StepResult<Vec<ClauseSet>> {
    let kind = Kind::parse("terms").expect("a kind");
    let everything = Page {
        limit: usize::MAX,
        after: None,
    };
    let records = record::export(tx, Some(&kind), &everything)?.items;

    let mut own: Vec<&str> = records
        .iter()
        .map(|exported| exported.record.id.as_str())
        .collect();
    own.sort_unstable();
    let names = PREDEFINED.iter().map(|(code, _)| *code).chain(own);
    Ok(names
        .filter_map(|name| find(tx, name).transpose())
        .collect::<Result<_, _>>()?)
}

/// Loads the person's default set of clauses for a purpose: the one chosen for that purpose, else
/// for its class, else for all purposes, else the built-in set.
///
/// A default whose set was removed is an error, so that nothing is silently lent under weaker
/// terms.
pub(crate) fn default_for(tx: &Tx<'_>, purpose: &Purpose) -> StepResult<ClauseSet> {
    for scope in [purpose.as_str(), class_of(purpose), ALL] {
        if let Some(name) = read_field(tx, DEFAULTS, scope)? {
            return Ok(find(tx, &name)?.ok_or_else(|| Refusal::DefaultTermsGone {
                name,
                scope: scope.to_owned(),
            })?);
        }
    }
    load(tx, BUILT_IN)
}

/// Loads the sets that the company signs automatically.
pub(crate) fn load_accepted(tx: &Tx<'_>) -> StoreResult<Vec<ClauseSet>> {
    read_field(tx, ACCEPTED, "sets")?
        .unwrap_or_default()
        .lines()
        .filter_map(|name| find(tx, name).transpose())
        .collect()
}

/// Returns the codes of the predefined sets that our company signs automatically, as its profile
/// announces them. `None` if there are none, or in a person's home.
pub(crate) fn announced(tx: &Tx<'_>) -> StoreResult<Option<AcceptedTerms>> {
    let mut codes: Vec<String> = load_accepted(tx)?
        .iter()
        .filter_map(|set| code_of(&set.clauses))
        .collect();
    codes.sort();
    codes.dedup();
    Ok((!codes.is_empty() && subject::is_company(tx)?).then_some(AcceptedTerms(codes)))
}

impl Coded for AcceptedTerms {}

/// The key of the row with the sets that we last announced to this peer.
fn announced_key(peer: RelationshipId) -> Key {
    Key::table(Table::Terms).join(peer.as_bytes())
}

/// Whether the sets that we accept have changed since this peer got our profile.
pub(crate) fn needs_announcing(tx: &Tx<'_>, peer: RelationshipId) -> StoreResult<bool> {
    Ok(announced(tx)? != tx.get(&announced_key(peer))?)
}

/// Returns the sets that we accept, and records them as sent to this peer. The caller appends the
/// profile in the same step.
pub(crate) fn mark_announced(
    tx: &mut Tx<'_>,
    peer: RelationshipId,
) -> StoreResult<Option<AcceptedTerms>> {
    let accepted = announced(tx)?;
    match &accepted {
        Some(accepted) => tx.put(&announced_key(peer), accepted),
        None if tx.has(&announced_key(peer))? => tx.delete(&announced_key(peer)),
        None => {}
    }
    Ok(accepted)
}

/// A set, and what it is used for.
#[derive(Clone, Debug)]
pub struct SetView {
    /// The set.
    pub set: ClauseSet,
    /// The purposes and classes that it is the default for, or [`ALL`].
    pub default_for: Vec<String>,
    /// Whether the company signs it automatically.
    pub is_accepted: bool,
}

/// Operations on sets. Each returns the sets that it concerns.
#[derive(Debug)]
pub enum SetsTask {
    /// Lists all sets.
    List,
    /// Shows the set with this name.
    Show(String),
    /// Writes a set of our own. What was signed before stays as it is.
    New {
        /// The set's name.
        name: String,
        /// Keywords of clauses, codes of predefined sets, or sentences.
        clauses: Vec<String>,
        /// Whether it may overwrite a set of the same name.
        replace: bool,
    },
    /// Makes a set the default for a purpose, a class or [`ALL`].
    Default {
        /// The set's name.
        name: String,
        /// The purpose, the class or [`ALL`].
        scope: String,
    },
    /// Replaces the list of sets that the company signs automatically.
    Accept(Vec<String>),
}

impl Task for SetsTask {
    type Output = Vec<SetView>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Vec<SetView>> {
        let is_company = subject::is_company(tx)?;
        let sets = match self {
            Self::List => load_all(tx)?,
            Self::Show(name) => vec![load(tx, &name)?],
            Self::New {
                name,
                clauses,
                replace,
            } => vec![create(tx, name, &clauses, replace)?],
            Self::Default { .. } if is_company => return Err(Refusal::OnlyPeoplePropose {}.into()),
            Self::Default { name, scope } => {
                let scope = parse_scope(scope)?;
                let set = load(tx, &name)?;
                write_field(tx, DEFAULTS, &scope, set.name.clone())?;
                vec![set]
            }
            Self::Accept(_) if !is_company => return Err(Refusal::OnlyCompaniesAccept {}.into()),
            Self::Accept(names) => {
                for name in &names {
                    load(tx, name)?;
                }
                write_field(tx, ACCEPTED, "sets", names.join("\n"))?;
                tx.note(Note::ProfileChanged);
                load_accepted(tx)?
            }
        };

        let accepted = load_accepted(tx)?;
        let defaults = if is_company {
            Vec::new()
        } else {
            load_defaults(tx)?
        };

        let mut views = Vec::new();
        for set in sets {
            let scopes = defaults.iter().filter(|(name, _)| *name == set.name);
            views.push(SetView {
                default_for: scopes.map(|(_, scope)| scope.clone()).collect(),
                is_accepted: accepted.iter().any(|other| other.name == set.name),
                set,
            });
        }
        Ok(views)
    }
}

/// Validates and stores a set of our own.
fn create(
    tx: &mut Tx<'_>,
    name: String,
    clauses: &[String],
    replace: bool,
) -> StepResult<ClauseSet> {
    // These are the prefixes of the ids of proposals, signed agreements and asks.
    let looks_like_id = ["t-", "s-", "a-"]
        .iter()
        .any(|prefix| name.starts_with(prefix));
    let is_reserved = predefined(&name).is_some() || [DEFAULTS, ACCEPTED].contains(&name.as_str());
    if looks_like_id || is_reserved {
        return Err(Refusal::BadTermsName { name }.into());
    }
    if !replace && find(tx, &name)?.is_some() {
        return Err(Refusal::TermsExist { name }.into());
    }

    compose(clauses.iter().map(String::as_str))?;
    write_field(tx, &name, "clauses", clauses.join("\n"))?;
    load(tx, &name)
}

/// Normalises the scope of a default: a purpose, a class of purposes or [`ALL`].
fn parse_scope(scope: String) -> Result<String, Refusal> {
    match Purpose::parse(&scope) {
        Ok(purpose) => Ok(purpose.to_string()),
        Err(_) if scope == ALL || CLASSES.contains(&scope.as_str()) => Ok(scope),
        Err(nearest) => Err(Refusal::NoSuchScope {
            word: scope,
            nearest: nearest.join(", "),
        }),
    }
}

/// Loads the set of clauses that a person has chosen as the default for each scope: all purposes, a
/// class of them, or one. Each pair is the set's name and the scope.
fn load_defaults(tx: &Tx<'_>) -> StoreResult<Vec<(String, String)>> {
    let mut defaults = Vec::new();
    for scope in [ALL].into_iter().chain(CLASSES).chain(Purpose::all()) {
        match read_field(tx, DEFAULTS, scope)? {
            Some(name) => defaults.push((name, scope.to_owned())),
            None if scope == ALL => defaults.push((BUILT_IN.to_owned(), scope.to_owned())),
            None => {}
        }
    }
    Ok(defaults)
}
