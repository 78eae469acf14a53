//! The frames in which a sandbox child sends its records, and the node's checks of them.

use allod_platform::sandbox::Stopped;
use allod_protocol::model::{limits::FIELDS_PER_RECORD_MAX, value::Value};

use super::{Records, Words};
use crate::import::{
    Budget,
    limits::{HEAD_MAX_BYTES, RECORDS_MAX},
};

impl Records {
    /// Begins a list with the first frame of [`Self::frames`].
    pub(in crate::import) fn with_words(frame: &[u8]) -> Result<Self, Stopped> {
        Ok(Self {
            words: Words::decode(frame).ok_or(Stopped::Crashed)?,
            ..Self::default()
        })
    }

    /// Adds a record that a child sent, if it is one that a reader could have made within this
    /// budget.
    pub(in crate::import) fn push_checked(
        &mut self,
        frame: &[u8],
        budget: &mut Budget,
    ) -> Result<(), Stopped> {
        let mut rest = frame;
        let mut count = 0;
        let mut why = Stopped::Crashed;
        let mut item = self.words.take_head(&mut rest).ok_or(why)?;
        if frame.len() - rest.len() > HEAD_MAX_BYTES {
            return Err(Stopped::Output);
        }

        let check = |value: Value| {
            count += 1;
            if count > FIELDS_PER_RECORD_MAX {
                return None;
            }
            let value = value.checked().ok()?;
            if !budget.takes_value(&value) {
                why = Stopped::Output;
                return None;
            }
            Some(value)
        };
        item.fields = self.words.take_fields(&mut rest, check).ok_or(why)?;
        if item.fields.is_empty() || !rest.is_empty() {
            return Err(Stopped::Crashed);
        }
        if !budget.takes_record(&item) || self.len() == RECORDS_MAX {
            return Err(Stopped::Output);
        }

        self.rows.push(frame);
        Ok(())
    }

    /// The file's words, and then each record.
    pub(in crate::import) fn frames<E>(
        &self,
        frame: &mut dyn FnMut(&[u8]) -> Result<(), E>,
    ) -> Result<(), E> {
        frame(&self.words.encode())?;
        (0..self.len()).try_for_each(|index| frame(self.rows.get(index)))
    }
}
