//! The sellers whose domains named their keys.

use std::time::Duration;

use allod_protocol::peer::domain::{Claim, Found};
use rusqlite::params;

use super::ledger::{Ledger, millis, registered};
use crate::{
    limits::{PROOF_FRESH, PROOF_STALE},
    refusal::{Answer, Refusal},
};

/// The pause before a site that did not answer is asked again.
const ASK_AGAIN: Duration = Duration::from_secs(3_600);
/// The condition that selects a seller's notices by its registered domain, domain and key.
const OF_SELLER: &str = "registered = ? AND domain = ? AND key = ?";

impl Ledger {
    pub(super) fn check_proven(&self, claim: &Claim) -> Answer<()> {
        let known = "SELECT count(*) FROM sellers WHERE domain = ? AND key = ?";
        let is_proven = self.number(known, params![claim.domain, claim.key])? > 0;
        if is_proven {
            Ok(())
        } else {
            Err(Refusal::Unproven(claim.clone()))
        }
    }

    /// Notes what a domain's file said. A seller that it denies, or whose site stays silent, loses
    /// its offers.
    pub(crate) fn note_proof(&self, claim: &Claim, found: Found) -> Answer<()> {
        let now = self.now();
        if found == Found::Named {
            let row = params![
                claim.domain,
                claim.key,
                millis(now),
                millis(now.after(PROOF_FRESH))
            ];
            return self
                .run("INSERT OR REPLACE INTO sellers VALUES (?, ?, ?, ?)", row)
                .map(drop);
        }

        let stale = if found == Found::NotNamed {
            i64::MAX
        } else {
            millis(now.before(PROOF_STALE))
        };
        let lost = params![claim.domain, claim.key, stale];
        if self.run(
            "DELETE FROM sellers WHERE domain = ? AND key = ? AND proven <= ?",
            lost,
        )? > 0
        {
            self.remove(
                OF_SELLER,
                params![registered(&claim.domain), claim.domain, claim.key],
            )?;
        }
        Ok(())
    }

    /// Some sellers that must be checked again. One without offers is forgotten instead, until it
    /// posts again.
    pub(crate) fn sellers_due(&self, most: i64) -> Answer<Vec<Claim>> {
        let now = self.now();
        let mut claims = Vec::new();
        let due = "SELECT domain, key FROM sellers WHERE due <= ? ORDER BY due LIMIT ?";
        for (domain, key) in self.rows::<(String, [u8; 32])>(due, [millis(now), most])? {
            let open = "rank % 2 = 0 AND signed IS NOT NULL AND until > ?";
            let offers = format!("SELECT count(*) FROM notices WHERE {open} AND {OF_SELLER}");
            if self.number(
                &offers,
                params![millis(now), registered(&domain), domain, key],
            )? == 0
            {
                self.run(
                    "DELETE FROM sellers WHERE domain = ? AND key = ?",
                    params![domain, key],
                )?;
            } else {
                let later = params![millis(now.after(ASK_AGAIN)), domain, key];
                self.run(
                    "UPDATE sellers SET due = ? WHERE domain = ? AND key = ?",
                    later,
                )?;
                claims.push(Claim { domain, key });
            }
        }
        Ok(claims)
    }
}
