//! Prepares a home whose store is in PostgreSQL, in the step that opens its engine.
//!
//! In earlier versions, the shards of one store copied their API keys, logins, systems and codes to
//! each other. So the first start of such a shard turns off what another one may have ended, until
//! the company has reviewed it.

use serde::{Deserialize, Serialize};

use crate::{
    model::codec::Coded,
    operations::review,
    peer::unreviewed::Unreviewed,
    step::{
        shard,
        store::StoreResult,
        table::{Key, Table},
        tx::Tx,
    },
};

/// A home's place in its store.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ShardPlace {
    /// The number of its shard.
    pub number: u8,
    /// If the store has several shards: how many changes they have published to each other.
    pub published_changes: Option<i64>,
}

/// How many of the published changes to one item this shard has applied.
#[derive(Serialize, Deserialize)]
struct VersionRow {
    name: String,
    version: i64,
}

impl Coded for VersionRow {}

/// Stores the shard's number, and separates it from the others if this is its first start alone.
pub(crate) fn prepare(tx: &mut Tx<'_>, place: ShardPlace) -> StoreResult<()> {
    if shard::load_number(tx)? != Some(place.number) {
        shard::save_number(tx, place.number);
    }

    if let Some(published) = place.published_changes
        && !shard::is_separated(tx)?
    {
        let is_behind = count_applied_changes(tx)? != published;
        suspend(tx, place.number, is_behind)?;
        shard::mark_separated(tx);
    }
    Ok(())
}

fn count_applied_changes(tx: &Tx<'_>) -> StoreResult<i64> {
    // The first change only said that shard 0 was ready, and no shard has a row for it.
    let rows = tx.scan_values::<VersionRow>(&Key::table(Table::Agreed))?;
    Ok(1 + rows.iter().map(|row| row.version).sum::<i64>())
}

/// Turns off what must be reviewed on this shard. One that `is_behind` has missed a change of
/// another, which may have added a system or withdrawn a code.
fn suspend(tx: &mut Tx<'_>, number: u8, is_behind: bool) -> StoreResult<()> {
    let is_first = number == 0;
    if is_first && !is_behind {
        return Ok(());
    }

    let mut unreviewed = Unreviewed::load_or_default(tx)?;
    unreviewed.ids.extend(review::list_keys_and_logins(tx)?);
    // A later shard's codes stay on, so that the loans which wait at a relay still arrive.
    if is_first {
        unreviewed.ids.extend(review::list_codes(tx)?);
    }
    unreviewed.systems |= is_behind;
    unreviewed.save(tx);
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        back_office::api_keys::{ApiKey, KeyId, Scope, SecretHash},
        engine::{Settings, fixtures::Ours},
        model::refusal::Refusal,
        operations::review::{ALL, Approve, List},
        peer::{
            domain::ManageDomain,
            pairing::code::{RemoveCode, ReplaceCodes},
            relationship::Side,
        },
        step::command::{AddCode, CodeAddresses, NodeKind, PeerState},
    };

    #[test]
    fn a_first_start_alone_turns_off_what_another_shard_may_have_ended() {
        for (number, published, expected) in [
            (0, None, (0, 0, false)),
            (0, Some(4), (0, 0, false)),
            (0, Some(5), (1, 1, true)),
            (1, Some(4), (1, 0, false)),
            (1, Some(5), (1, 0, true)),
        ] {
            let mut home = company();
            start(&mut home, number, published);
            assert_eq!(waiting(&mut home), expected, "{number} {published:?}");

            home.does(Approve(ALL.to_owned())).unwrap();
            start(&mut home, number, published);
            assert_eq!(waiting(&mut home), (0, 0, false));
        }
    }

    #[test]
    fn only_the_first_shard_changes_the_codes_or_the_domain() {
        for number in [0, 1] {
            let mut home = company();
            start(&mut home, number, Some(4));
            let code = "q-unknown".to_owned();
            let refusals = [
                home.does(add_code()).err(),
                home.does(RemoveCode { code }).err(),
                home.does(ReplaceCodes).err(),
                home.does(ManageDomain::Remove).err(),
            ];
            for refusal in refusals {
                assert_eq!(refusal == Some(Refusal::OnlyFirstShard {}), number == 1);
            }
        }
    }

    /// A company with a key and a code, which has applied three changes of other shards.
    fn company() -> Ours {
        let (mut home, _) = Ours::with(Side::Inviter, &["ana"], PeerState::Paired);
        home.begins_again_with(|tx| {
            let key = ApiKey {
                id: KeyId::random(tx.rng),
                name: "site".to_owned(),
                scopes: vec![Scope::Feed],
                system: None,
                until: None,
                last_use: None,
            };
            key.insert(tx, SecretHash::from_secret(b"secret")).unwrap();
        });
        home.does(add_code()).unwrap();

        let row = VersionRow {
            name: "domain/".to_owned(),
            version: 3,
        };
        home.begins_again_with(|tx| tx.put(&Key::table(Table::Agreed).join(&[7; 16]), &row));
        home
    }

    fn add_code() -> AddCode {
        let front = vec!["/dns/shop.example/tcp/4001".to_owned()];
        AddCode {
            ask: None,
            at: CodeAddresses::Front(front),
        }
    }

    fn start(home: &mut Ours, number: u8, published_changes: Option<i64>) {
        let place = ShardPlace {
            number,
            published_changes,
        };
        home.starts_again_with(Settings {
            shard: Some(place),
            ..Settings::new("ours", NodeKind::Company)
        });
    }

    /// How many keys and codes wait for the review, and whether the systems do.
    fn waiting(home: &mut Ours) -> (usize, usize, bool) {
        let review = home.does(List).unwrap().unwrap();
        (
            review.keys.len(),
            review.codes.len(),
            review.systems.is_some(),
        )
    }
}
