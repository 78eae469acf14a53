//! The frames in which a sandbox child sends its records, and the node's checks of them.

use allod_platform::sandbox::Stopped;
use allod_protocol::model::{limits::FIELDS_PER_RECORD_MAX, value::Value};

use super::{Dictionary, Records};
use crate::import::{
    Budget,
    limits::{HEAD_MAX_BYTES, RECORDS_MAX},
};

impl Records {
    /// Begins a list with the first frame of [`Self::send_frames`].
    pub(in crate::import) fn from_dictionary_frame(frame: &[u8]) -> Result<Self, Stopped> {
        Ok(Self {
            dictionary: Dictionary::decode(frame).ok_or(Stopped::Crashed)?,
            ..Self::default()
        })
    }

    /// Adds an encoded record that a sandboxed child sent, and charges it to `budget`. Fails with
    /// `Stopped::Crashed` if no reader could have made it, and with `Stopped::Output` if it exceeds
    /// the budget or a limit on size.
    pub(in crate::import) fn push_checked(
        &mut self,
        frame: &[u8],
        budget: &mut Budget,
    ) -> Result<(), Stopped> {
        let mut rest = frame;
        let mut field_count = 0;
        let mut cause = Stopped::Crashed;
        let mut item = self.dictionary.take_head(&mut rest).ok_or(cause)?;
        if frame.len() - rest.len() > HEAD_MAX_BYTES {
            return Err(Stopped::Output);
        }

        let check = |value: Value| {
            field_count += 1;
            if field_count > FIELDS_PER_RECORD_MAX {
                return None;
            }
            let value = value.validated().ok()?;
            if !budget.charge_value(&value) {
                cause = Stopped::Output;
                return None;
            }
            Some(value)
        };
        item.fields = self.dictionary.take_fields(&mut rest, check).ok_or(cause)?;
        if item.fields.is_empty() || !rest.is_empty() {
            return Err(Stopped::Crashed);
        }
        if !budget.charge_record(&item) || self.len() == RECORDS_MAX {
            return Err(Stopped::Output);
        }

        self.rows.push(frame);
        Ok(())
    }

    /// Passes the dictionary to `send` as one frame, and then each encoded record as another.
    pub(in crate::import) fn send_frames<E>(
        &self,
        send: &mut dyn FnMut(&[u8]) -> Result<(), E>,
    ) -> Result<(), E> {
        send(&self.dictionary.encode())?;
        (0..self.len()).try_for_each(|index| send(self.rows.get(index)))
    }
}
