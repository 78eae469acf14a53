//! A reader for the fixed layouts of vaults, invitations and pairing messages.

/// Takes parts from the front of a byte string.
pub(crate) struct Reader<'a, E> {
    pub(crate) rest: &'a [u8],
    /// The error for bytes that are missing or left over.
    pub(crate) error: E,
}

impl<E: Clone> Reader<'_, E> {
    /// Reads the next `N` bytes.
    pub(crate) fn array<const N: usize>(&mut self) -> Result<[u8; N], E> {
        let (array, rest) = self.rest.split_first_chunk().ok_or(self.error.clone())?;
        self.rest = rest;
        Ok(*array)
    }

    /// Reads the next `length` bytes.
    pub(crate) fn bytes(&mut self, length: usize) -> Result<Vec<u8>, E> {
        Ok(self
            .rest
            .split_off(..length)
            .ok_or(self.error.clone())?
            .to_vec())
    }

    pub(crate) fn u8(&mut self) -> Result<u8, E> {
        self.array().map(|[byte]| byte)
    }

    /// Fails if any bytes are left.
    pub(crate) fn expect_end(&self) -> Result<(), E> {
        if self.rest.is_empty() {
            Ok(())
        } else {
            Err(self.error.clone())
        }
    }
}
