//! The sellers whose domains named their keys.

use std::time::Duration;

use allod_protocol::peer::domain::{CheckResult, DomainClaim};
use rusqlite::params;

use super::ledger::{Ledger, registered_name, to_sql_millis};
use crate::{
    limits::{PROOF_FRESH, PROOF_STALE},
    refusal::{Refusal, RequestResult},
};

/// The pause before a site that did not answer is asked again.
const ASK_AGAIN: Duration = Duration::from_secs(3_600);
/// The condition that selects a seller's notices by its registered domain, domain and key.
const OF_SELLER: &str = "registered = ? AND domain = ? AND key = ?";

impl Ledger {
    /// Refuses a seller whose domain is not known to name its key.
    pub(super) fn check_proven(&self, claim: &DomainClaim) -> RequestResult<()> {
        let sql = "SELECT count(*) FROM sellers WHERE domain = ? AND key = ?";
        let is_proven = self.query_number(sql, params![claim.domain, claim.key])? > 0;
        if is_proven {
            Ok(())
        } else {
            Err(Refusal::Unproven(claim.clone()))
        }
    }

    /// Stores the result of checking a seller's key at its domain. The seller loses its verified
    /// state and its offers if the domain's file does not name the key, or if the site has not
    /// answered for `PROOF_STALE`.
    pub(crate) fn record_proof(
        &self,
        claim: &DomainClaim,
        found: CheckResult,
    ) -> RequestResult<()> {
        let now = self.now();
        if found == CheckResult::Named {
            let row = params![
                claim.domain,
                claim.key,
                to_sql_millis(now),
                to_sql_millis(now.after(PROOF_FRESH))
            ];
            self.execute("INSERT OR REPLACE INTO sellers VALUES (?, ?, ?, ?)", row)?;
            return Ok(());
        }

        // A denial ends any proof, and silence only a stale one.
        let proven_before = if found == CheckResult::NotNamed {
            i64::MAX
        } else {
            to_sql_millis(now.before(PROOF_STALE))
        };
        let sql = "DELETE FROM sellers WHERE domain = ? AND key = ? AND proven <= ?";
        let is_removed = self.execute(sql, params![claim.domain, claim.key, proven_before])? > 0;
        if is_removed {
            self.remove_notices(
                OF_SELLER,
                params![registered_name(&claim.domain), claim.domain, claim.key],
            )?;
        }
        Ok(())
    }

    /// Returns up to `limit` sellers whose keys must be checked again, and postpones their next
    /// check. A seller without open offers is deleted instead, and is checked when it posts again.
    pub(crate) fn take_due_sellers(&self, limit: i64) -> RequestResult<Vec<DomainClaim>> {
        let now = self.now();
        let sql = "SELECT domain, key FROM sellers WHERE due <= ? ORDER BY due LIMIT ?";
        let due: Vec<(String, [u8; 32])> = self.query_rows(sql, [to_sql_millis(now), limit])?;

        let is_open = "rank % 2 = 0 AND signed IS NOT NULL AND until > ?";
        let count_offers = format!("SELECT count(*) FROM notices WHERE {is_open} AND {OF_SELLER}");
        let mut claims = Vec::new();
        for (domain, key) in due {
            let seller = params![to_sql_millis(now), registered_name(&domain), domain, key];
            if self.query_number(&count_offers, seller)? == 0 {
                let sql = "DELETE FROM sellers WHERE domain = ? AND key = ?";
                self.execute(sql, params![domain, key])?;
            } else {
                let sql = "UPDATE sellers SET due = ? WHERE domain = ? AND key = ?";
                self.execute(
                    sql,
                    params![to_sql_millis(now.after(ASK_AGAIN)), domain, key],
                )?;
                claims.push(DomainClaim { domain, key });
            }
        }
        Ok(claims)
    }
}
