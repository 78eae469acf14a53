//! Scenarios that run against whole nodes in the simulator.

mod scenarios {
    mod accepting;
    mod alike;
    mod answering;
    mod asking;
    mod asking_everybody;
    mod assistants;
    mod calling;
    mod clocks;
    mod companies;
    mod copied;
    mod counter;
    mod crashing;
    mod customers;
    mod downloading;
    mod feed;
    mod finding;
    mod giving;
    mod giving_back;
    mod going_on;
    mod hostile;
    mod importing;
    mod inviting;
    mod keeping;
    mod lending;
    mod lines;
    mod lives;
    mod lying;
    mod once;
    mod overstepping;
    mod pairing;
    mod parts;
    mod promises;
    mod purposes;
    mod put_back;
    mod reading;
    mod removing;
    mod restoring;
    mod revoking;
    mod rights;
    mod rules;
    mod stolen_backup;
    mod terms;
    mod versions;
    mod visits;
}
