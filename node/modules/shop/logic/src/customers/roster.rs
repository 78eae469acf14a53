//! Keeps the stored roster up to date, and reads names and lists from it.

use std::collections::{HashMap, HashSet};

use allod_api::CustomerNameJson;
use allod_handlers::{
    index::contacts::{SCREEN_WAITS_FOR, Wait},
    server::{Api, Reply},
};
use allod_protocol::{
    back_office::feed::Activity,
    model::{id::RelationshipId, purpose::Purpose},
    operations::roster::{self, List, Position, Profile, Progress, Totals, Update},
    step::{
        command::Command,
        tx::{StepResult, Tx},
    },
};
use allod_runtime::system::downcast_answer;
use itertools::Itertools;

/// The steps for which a screen waits in a company that is larger than [`SCREEN_WAITS_FOR`].
const SCREEN_STEPS_MAX: usize = 2;
/// The profiles that are read in one step, and the listings.
const PROFILES_PER_STEP: usize = 250;
const LISTINGS_PER_STEP: usize = 2_000;

/// Brings the roster up to date, and returns whether it is. Only a screen may get a no: after an
/// update or a restore of a large company, or on a full disk.
///
/// # Errors
/// If the node is locked or belongs to a person.
pub async fn catch_up(api: &Api, wait: Wait) -> Reply<bool> {
    let mut steps = 0;
    loop {
        // The rows are no act of the employee or the program whose request happens to come next.
        let progress: Progress = match api.system().run_erased(Update.into_any()).await {
            Ok(answer) => downcast_answer(answer)?.0,
            Err(failure) if wait == Wait::ForAll => return Err(failure),
            Err(_) => return api.step(|tx| Totals::load(tx)).await.map(|_| false),
        };

        steps += 1;
        let has_waited = steps >= SCREEN_STEPS_MAX && progress.customers > SCREEN_WAITS_FOR;
        if progress.is_current || wait == Wait::ForScreen && has_waited {
            return Ok(progress.is_current);
        }
    }
}

/// The list of those who lend for a purpose, or without one, of all customers.
pub fn list_for(tx: &Tx<'_>, purpose: Option<&Purpose>) -> List {
    purpose.map_or(List::ALL, |it| List::lending_for(tx, it.as_str()))
}

/// The purposes that any customer lends for.
pub fn load_purposes(tx: &mut Tx<'_>) -> StepResult<Vec<String>> {
    let totals = Totals::load(tx)?;
    let lent_for = Purpose::all().filter(|it| totals.count(List::lending_for(tx, it)) > 0);
    Ok(lent_for.map(str::to_owned).collect())
}

/// How many customers lend for a purpose, or without one, have ever connected.
pub async fn count(api: &Api, purpose: Option<Purpose>) -> Reply<usize> {
    let count = move |tx: &mut Tx<'_>| Ok(Totals::load(tx)?.count(list_for(tx, purpose.as_ref())));
    api.step(count).await
}

/// Up to `limit` of those customers, the most recently active first. They begin `skip` rows after
/// the position `after`.
pub async fn page(
    api: &Api,
    purpose: Option<&Purpose>,
    mut after: Option<Position>,
    mut skip: usize,
    limit: usize,
) -> Reply<Vec<Position>> {
    let scan = |after, limit| {
        let purpose = purpose.cloned();
        api.step(move |tx| {
            Ok(roster::scan(
                tx,
                list_for(tx, purpose.as_ref()),
                after,
                limit,
            )?)
        })
    };

    while skip > 0 {
        let skipped = scan(after, skip.min(LISTINGS_PER_STEP)).await?;
        let Some(last) = skipped.last() else {
            return Ok(Vec::new());
        };
        after = Some(*last);
        skip -= skipped.len();
    }
    scan(after, limit).await
}

/// All those customers in the same order, each once, whatever they do meanwhile.
pub async fn all(api: &Api, purpose: Option<&Purpose>) -> Reply<Vec<RelationshipId>> {
    let mut positions = Vec::new();
    let mut after = None;
    loop {
        let purpose = purpose.cloned();
        let scan = move |tx: &mut Tx<'_>| {
            let list = list_for(tx, purpose.as_ref());
            Ok(roster::scan_by_id(tx, list, after, LISTINGS_PER_STEP)?)
        };
        let page = api.step(scan).await?;
        positions.extend(page.iter().filter_map(|(_, position)| *position));
        let Some((last, _)) = page.get(LISTINGS_PER_STEP - 1) else {
            positions.sort_unstable();
            return Ok(positions.into_iter().map(|it| it.person).collect());
        };
        after = Some(*last);
    }
}

/// Reads the profiles of these customers, in their order.
pub async fn load_profiles(api: &Api, people: &[RelationshipId]) -> Reply<Vec<Profile>> {
    let mut profiles = Vec::new();
    for people in people.chunks(PROFILES_PER_STEP) {
        let people = people.to_vec();
        let load = move |tx: &mut Tx<'_>| Ok(roster::load_profiles(tx, &people)?);
        profiles.extend(api.step(load).await?);
    }
    Ok(profiles)
}

/// The names and numbers of some customers, and what each did last.
pub struct Names {
    profiles: HashMap<RelationshipId, Profile>,
    /// Those whose short number another customer has too.
    sharing: HashSet<RelationshipId>,
}

impl Names {
    /// Reads them for these people.
    ///
    /// # Errors
    /// If the node is locked or belongs to a person.
    pub async fn load(api: &Api, people: Vec<RelationshipId>) -> Reply<Self> {
        catch_up(api, Wait::ForScreen).await?;
        let profiles = load_profiles(api, &people.into_iter().unique().collect_vec()).await?;

        let mut sharing = HashSet::new();
        for profiles in profiles.chunks(PROFILES_PER_STEP) {
            let numbers = profiles.iter();
            let numbers = numbers.filter_map(|it| Some((it.short_number?, it.person)));
            let numbers = numbers.collect_vec();
            let filter = move |tx: &mut Tx<'_>| Ok(roster::filter_sharing(tx, &numbers)?);
            sharing.extend(api.step(filter).await?);
        }
        Ok(Self {
            profiles: profiles.into_iter().map(|it| (it.person, it)).collect(),
            sharing,
        })
    }

    /// The name and number of a customer. One whose relationship was erased is named by the short id.
    pub fn name_of(&self, id: RelationshipId) -> CustomerNameJson {
        let profile = self.profiles.get(&id);
        let name = profile.and_then(|it| it.name.clone());
        CustomerNameJson {
            person: id.to_full_string(),
            name: name.unwrap_or_else(|| id.short()),
            self_named: profile.is_some_and(|it| !it.is_named && it.shown_number.is_none()),
            shown_number: profile.and_then(|it| it.shown_number.clone()),
            number: profile.and_then(|it| it.short_number),
            shares_number: self.sharing.contains(&id),
            customer: profile.and_then(|it| it.customer.clone()),
        }
    }

    /// What a customer did last.
    pub fn last_activity(&self, id: RelationshipId) -> Option<&Activity> {
        self.profiles.get(&id)?.last_activity.as_ref()
    }
}
