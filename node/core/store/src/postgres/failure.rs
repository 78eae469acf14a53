//! Turns the database's errors into the failures that reach users. None holds anything of the URL
//! or the secret.

use allod_runtime::failure::{Failure, NodeRefusal};

use super::{database::DatabaseError, fault::Fault, target::BadUrl};

impl From<Fault> for Failure {
    fn from(fault: Fault) -> Self {
        NodeRefusal::MirrorFailed {
            fault: fault.kind().to_owned(),
            sqlstate: fault.sqlstate().to_owned(),
        }
        .into()
    }
}

impl From<BadUrl> for Failure {
    fn from(fault: BadUrl) -> Self {
        NodeRefusal::DatabaseBadUrl {
            fault: fault.as_str().to_owned(),
        }
        .into()
    }
}

impl From<DatabaseError> for Failure {
    fn from(error: DatabaseError) -> Self {
        match error {
            DatabaseError::Fault(fault) => NodeRefusal::DatabaseFailed {
                fault: fault.kind().to_owned(),
                sqlstate: fault.sqlstate().to_owned(),
            },
            DatabaseError::NoStore => NodeRefusal::DatabaseEmpty {},
            DatabaseError::Version { found, wanted } => NodeRefusal::DatabaseVersion {
                found: found.to_string(),
                wanted: wanted.to_string(),
            },
            DatabaseError::Older => NodeRefusal::DatabaseOlder {},
            DatabaseError::Upgrade(error) => return error.into(),
            DatabaseError::WrongSecret => NodeRefusal::DatabaseWrongSecret {},
            DatabaseError::NoShard => NodeRefusal::NoShard {},
            DatabaseError::Damaged(column) => NodeRefusal::DatabaseDamaged {
                column: column.to_owned(),
            },
        }
        .into()
    }
}
