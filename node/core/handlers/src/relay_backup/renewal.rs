//! Checks, renews and deletes the backup at each relay.
//!
//! Every upload and deletion first asks the relay for its version, and names that as the expected
//! one. A version above our own is another device's, and is left alone. While a relay is chosen, its
//! backup is only ever replaced: if no new one fits, the old one stays.

use std::{collections::HashMap, sync::Mutex, time::Duration};

use allod_protocol::{
    model::{
        relay::{MailboxSecret, NamedBy, RelayAccess, RelayUrl},
        time::Timestamp,
    },
    operations::pruning::Originals,
    peer::relays::ManageRelays,
};
use allod_runtime::{
    relay::{
        client::{RelayClient, RelayError},
        json::{BACKUP_MAX_BYTES, BACKUP_ROOM_LIMITS, BackupVersion, ProblemCode},
    },
    system::locked,
};

use super::{
    plan::{BackupPlan, ConfirmedUpload, FilesLeftOut, Replica, Version},
    snapshot::{self, ChangeMarks},
    throttle::Throttle,
};
use crate::server::{Api, Reply};

/// A backup is renewed after this even if nothing has changed, since a relay removes old ones.
const RENEWED_AFTER: Duration = Duration::from_secs(30 * 86_400);
/// A node that keeps running asks its relays again after this.
const CHECKED_EVERY: Duration = Duration::from_secs(6 * 3_600);
/// Renewals for changes that the person did not make herself are throttled. On average they read
/// and upload one byte in this many milliseconds, which is 27 MiB a day. So a peer can neither use
/// up the 128 MiB that a relay allows her address, nor keep her engine busy with reading what it
/// has sent.
const PACE_MS_PER_BYTE: u64 = 3;
/// How often a backup for which a relay has no room is shortened further.
const SHORTENINGS_MAX: usize = 4;

/// What a relay's last answer showed about the backup there.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum RemoteState {
    /// It has our last upload.
    Ours,
    /// It has none, or an older one.
    Missing,
    /// It has a newer one from another device.
    Newer,
    Failing,
    /// It is one of her relays, and its program stores no backups.
    Unsupported,
}

/// What the routes share with the task. It is in memory alone, so each start knows nothing until a
/// relay has answered.
#[derive(Default)]
pub(super) struct RenewalState {
    /// Held during each change of the plan and each call to a relay.
    pub(super) lock: tokio::sync::Mutex<()>,
    remote_states: Mutex<HashMap<RelayUrl, (RemoteState, Timestamp)>>,
    pace: Throttle,
}

impl RenewalState {
    pub(super) fn remote_state(&self, relay: &RelayUrl) -> Option<RemoteState> {
        locked(&self.remote_states)
            .get(relay)
            .map(|(finding, _)| *finding)
    }

    pub(super) fn set_remote_state(&self, relay: &RelayUrl, finding: RemoteState, now: Timestamp) {
        locked(&self.remote_states).insert(relay.clone(), (finding, now));
    }

    pub(super) fn clear_remote_states(&self) {
        locked(&self.remote_states).clear();
    }

    /// How long a renewal must still wait if its only reason is a change that the person did not
    /// make herself. It is zero if one may start now.
    pub(super) fn throttled_for(&self, now: Timestamp) -> Duration {
        self.pace.remaining(now)
    }

    /// Returns what a relay last answered about the backup. Returns `None` if it must be asked
    /// again, because that answer is older than [`CHECKED_EVERY`] or the clock was set back.
    fn recent_remote_state(&self, relay: &RelayUrl, now: Timestamp) -> Option<RemoteState> {
        let (finding, at) = *locked(&self.remote_states).get(relay)?;
        if at <= now && now.since(at) < CHECKED_EVERY {
            Some(finding)
        } else {
            None
        }
    }

    /// Charges an upload of `size_bytes` to the throttle, which delays the next renewal for changes
    /// that the person did not make herself.
    fn throttle(&self, size_bytes: usize, now: Timestamp) {
        let cost = Duration::from_millis(size_bytes as u64 * PACE_MS_PER_BYTE);
        self.pace.charge(cost, now);
    }
}

/// The place of the person's backup at one relay.
pub(super) struct BackupSlot {
    pub(super) client: RelayClient,
    secret: MailboxSecret,
}

impl BackupSlot {
    /// Prepares the client for `relay`, with its proxy if it is one of ours, and derives the
    /// secret of the backup there from the vault's backup key. It does not contact the relay.
    pub(super) async fn open(api: &Api, relay: &RelayUrl) -> Reply<Self> {
        let own_relays = api.output(ManageRelays::List).await?;
        let own_relay = own_relays.into_iter().find(|own| own.url == *relay);
        let named_by = NamedBy::Us {
            proxy: own_relay.and_then(|own| own.proxy),
        };
        let client = api.relays().get(&RelayAccess {
            url: relay.clone(),
            named_by,
        });

        let url = relay.clone();
        let secret = api
            .step(move |tx| {
                Ok(MailboxSecret::for_backup(
                    &tx.snapshot().1.backup_key(),
                    &url,
                ))
            })
            .await?;
        Ok(Self { client, secret })
    }

    pub(super) async fn fetch_version(&self) -> Reply<Version> {
        let version = self.client.fetch_backup_version(&self.secret).await;
        version
            .map(Version::from)
            .map_err(|error| error.to_failure(self.client.url()))
    }

    /// Deletes the backup at the relay, if it still has the version `expected`.
    async fn delete(&self, expected: Version) -> Reply<()> {
        match self
            .client
            .delete_backup(&self.secret, expected.into())
            .await
        {
            // Such a relay has no route for backups.
            Err(RelayError::Refused {
                code: ProblemCode::NotFound,
                ..
            }) => Ok(()),
            deleted => deleted.map_err(|error| error.to_failure(self.client.url())),
        }
    }
}

/// Brings the backup at one relay up to date, if that is due. After a failure, the relay is
/// remembered as [`RemoteState::Failing`].
pub(super) async fn renew(api: &Api, plan: &mut BackupPlan, relay: &RelayUrl) -> Reply<()> {
    let outcome = check_and_renew(api, plan, relay).await;
    if outcome.is_err() {
        api.state::<RenewalState>()
            .set_remote_state(relay, RemoteState::Failing, api.now());
    }
    outcome
}

/// Asks a relay which backup it has, unless its recent answer leaves nothing to do, and uploads a
/// new one if ours is missing or a renewal is due. A newer backup from another device is left
/// alone.
///
/// A home that was too large is tried again only after a start, or after the person has changed
/// something herself.
async fn check_and_renew(api: &Api, plan: &mut BackupPlan, relay: &RelayUrl) -> Reply<()> {
    let work = api.state::<RenewalState>();
    let marks = ChangeMarks::load(api).await?;
    let replica = plan.replica_or_insert(relay).clone();
    let has_answered = matches!(
        work.remote_state(relay),
        Some(RemoteState::Ours | RemoteState::Missing)
    );
    let is_too_large = has_answered
        && replica
            .too_large
            .is_some_and(|known| !known.differ_by_own_change(marks));
    let is_due = !is_too_large && is_renewal_due(&replica, marks, &work, api.now());

    match work.recent_remote_state(relay, api.now()) {
        Some(RemoteState::Newer | RemoteState::Unsupported) => return Ok(()),
        Some(RemoteState::Ours) if !is_due => return Ok(()),
        Some(RemoteState::Missing) if is_too_large => return Ok(()),
        _ => {}
    }

    let slot = BackupSlot::open(api, relay).await?;
    let remote_version = slot.fetch_version().await?;
    if remote_version > replica.version {
        work.set_remote_state(relay, RemoteState::Newer, api.now());
        return Ok(());
    }

    let has_our_upload = replica.has_upload(remote_version);
    let needs_upload = !is_too_large && (is_due || !has_our_upload);

    // A relay that took nothing last time has not recovered just because it answers.
    let is_still_failing = needs_upload && work.remote_state(relay) == Some(RemoteState::Failing);
    if !is_still_failing {
        let remote_state = if has_our_upload {
            RemoteState::Ours
        } else {
            RemoteState::Missing
        };
        work.set_remote_state(relay, remote_state, api.now());
    }

    if needs_upload {
        upload(api, plan, &slot, remote_version, marks).await?;
    }
    Ok(())
}

/// Whether a new backup should be uploaded: there is none yet, the last attempt was too large, the
/// last one is old, or the home has changed since. `marks` describe the home now. The person's own
/// changes never wait for the throttle, and other changes do.
fn is_renewal_due(
    replica: &Replica,
    marks: ChangeMarks,
    work: &RenewalState,
    now: Timestamp,
) -> bool {
    let Some(stored) = &replica.stored else {
        return true;
    };
    let has_unthrottled_change = stored.marks != marks && work.throttled_for(now).is_zero();
    replica.too_large.is_some()
        || stored.marks.differ_by_own_change(marks)
        || now.since(stored.at) >= RENEWED_AFTER
        || has_unthrottled_change
}

/// Uploads a backup of this moment in place of the version `expected`. While the relay has no room
/// for it, smaller backups are tried, which leave out the original files and then some of what
/// peers have sent. If none fits, the replica is marked as too large.
///
/// `marks` are stored as the state of the home that the backup holds. If the home has changed since
/// they were read, that only causes one renewal too many.
async fn upload(
    api: &Api,
    plan: &mut BackupPlan,
    slot: &BackupSlot,
    expected: Version,
    marks: ChangeMarks,
) -> Reply<()> {
    let work = api.state::<RenewalState>();
    let relay = slot.client.url();
    let replica = plan.replica_or_insert(relay);
    let version = replica.version.next();
    let is_own_change = replica
        .stored
        .as_ref()
        .is_none_or(|stored| stored.marks.differ_by_own_change(marks));
    replica.version = version;
    replica.is_tentative = false;
    plan.save(api).await?;

    let at = api.now();
    let mut max_bytes = BACKUP_MAX_BYTES;
    let mut originals = Originals::ThatFit;
    let mut capacity_error = None;
    for _ in 0..=SHORTENINGS_MAX {
        let Some(backup) = snapshot::make_within(api, max_bytes, originals).await? else {
            break;
        };

        let size_bytes = backup.bytes.len();
        let sent = slot
            .client
            .put_backup(&slot.secret, expected.into(), version.into(), backup.bytes)
            .await;
        match sent {
            Ok(()) => {
                FilesLeftOut::note(api, relay, backup.files_left_out_from_bytes).await?;
                let replica = plan.replica_or_insert(relay);
                replica.stored = Some(ConfirmedUpload {
                    version,
                    at,
                    marks,
                    shortened: backup.shortened,
                });
                replica.too_large = None;
                plan.save(api).await?;
                work.set_remote_state(relay, RemoteState::Ours, api.now());
                if !is_own_change {
                    work.throttle(size_bytes.max(backup.read_bytes), api.now());
                }
                return Ok(());
            }
            Err(RelayError::Refused {
                code: ProblemCode::NotFound,
                ..
            }) if !plan.chosen.contains(relay) => {
                work.set_remote_state(relay, RemoteState::Unsupported, api.now());
                return Ok(());
            }
            // A proxy in front of the relay may take less than the relay would.
            Err(RelayError::Refused {
                code: ProblemCode::TooLarge,
                ..
            }) => {}
            Err(error) if is_out_of_capacity(&error) => capacity_error = Some(error),
            Err(error) => return Err(error.to_failure(relay)),
        }
        max_bytes = size_bytes - 1;
        originals = Originals::LeftOut;
    }
    if let Some(error) = capacity_error {
        return Err(error.to_failure(relay));
    }

    let replica = plan.replica_or_insert(relay);
    replica.too_large = Some(marks);
    let remote_state = if replica.has_upload(expected) {
        RemoteState::Ours
    } else {
        RemoteState::Missing
    };
    plan.save(api).await?;
    work.set_remote_state(relay, remote_state, api.now());
    Ok(())
}

/// Whether the relay refused a backup for lack of room, so that it might take a smaller one.
fn is_out_of_capacity(error: &RelayError) -> bool {
    match error {
        RelayError::Refused {
            limit: Some(name), ..
        } => BACKUP_ROOM_LIMITS.contains(&name.as_str()),
        _ => false,
    }
}

/// Deletes our backups at the relays that are not among `targets`. Another device's backup stays.
pub(super) async fn delete_leftovers(
    api: &Api,
    plan: &mut BackupPlan,
    targets: &[RelayUrl],
) -> Reply<()> {
    let mut outcome = Ok(());
    for replica in plan.leftovers(targets) {
        match delete_replica(api, &replica).await {
            Ok(()) => {
                FilesLeftOut::note(api, &replica.relay, None).await?;
                plan.replicas.retain(|other| other.relay != replica.relay);
                plan.save(api).await?;
            }
            Err(failure) => outcome = Err(failure),
        }
    }
    outcome
}

/// Deletes the backup at one relay, unless it is another device's. That is so if its version is
/// above ours, or if it is from an earlier era and our first upload there was never confirmed.
async fn delete_replica(api: &Api, replica: &Replica) -> Reply<()> {
    let slot = BackupSlot::open(api, &replica.relay).await?;
    let remote_version = slot.fetch_version().await?;

    let is_newer = remote_version > replica.version;
    let is_earlier = remote_version.era < replica.version.era
        && BackupVersion::from(remote_version) != BackupVersion::NONE;
    if is_newer || (replica.is_tentative && is_earlier) {
        return Ok(());
    }
    slot.delete(remote_version).await
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::relay_backup::throttle::{COST_MAX, SAVED_UP};

    #[test]
    fn changes_that_are_not_hers_use_a_third_of_what_a_relay_allows_in_a_day() {
        let work = RenewalState::default();
        let start = Timestamp::from_millis(1_795_507_200_820);
        let mut uploads = 0;
        for minute in 0..24 * 60 {
            let now = start.after(Duration::from_secs(60 * minute));
            if work.throttled_for(now).is_zero() {
                work.throttle(BACKUP_MAX_BYTES, now);
                uploads += 1;
            }
        }
        assert_eq!(uploads, 10);
    }

    #[test]
    fn a_home_that_peers_have_filled_is_renewed_for_them_once_a_day() {
        let work = RenewalState::default();
        let now = Timestamp::from_millis(1_795_507_200_820);
        work.throttle(1 << 30, now);
        assert_eq!(work.throttled_for(now), COST_MAX - SAVED_UP);
    }
}
