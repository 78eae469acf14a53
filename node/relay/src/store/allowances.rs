//! The allowances that the operator has given to companies' keys.

use allod_runtime::relay::allowance_proof::AllowanceProof;
use rusqlite::params;

use super::ledger::Ledger;
use crate::{
    limits::Allowance,
    quota::{ClientAddress, Company},
    refusal::RequestResult,
};

impl Ledger {
    /// Gives a key an allowance, in place of the one that it had.
    pub(crate) fn allow(&self, key: &[u8; 32], allowance: Allowance) -> RequestResult<()> {
        let sql = "INSERT OR REPLACE INTO allowances VALUES (?, ?)";
        self.execute(sql, params![key, allowance.customers])?;
        Ok(())
    }

    /// Removes a key's allowance, and returns whether it had one.
    pub(crate) fn disallow(&self, key: &[u8; 32]) -> RequestResult<bool> {
        Ok(self.execute("DELETE FROM allowances WHERE key = ?", [key])? > 0)
    }

    pub(crate) fn allowances(&self) -> RequestResult<Vec<([u8; 32], Allowance)>> {
        let rows: Vec<([u8; 32], u32)> =
            self.query_rows("SELECT key, customers FROM allowances", [])?;
        let to_entry = |(key, customers)| (key, Allowance { customers });
        Ok(rows.into_iter().map(to_entry).collect())
    }

    /// Returns the company that the first valid proof of a key with an allowance shows. Any other
    /// caller counts as its `address`, and is refused nothing for a bad proof.
    pub(crate) fn identify(
        &mut self,
        proofs: Vec<AllowanceProof>,
        address: ClientAddress,
    ) -> RequestResult<ClientAddress> {
        for proof in proofs {
            let sql = "SELECT customers FROM allowances WHERE key = ?";
            let Some(customers) = self.query_value(sql, [proof.key])? else {
                continue;
            };

            let is_verified = self.verified_proofs.0.get(&proof.key) == Some(&proof);
            if proof.is_current(self.now().day()) && (is_verified || proof.is_signed_for(&self.url))
            {
                let company = Company::new(proof.key, Allowance { customers }, address);
                self.verified_proofs.0.insert(proof.key, proof);
                return Ok(ClientAddress::Company(company));
            }
        }
        Ok(address)
    }
}
