answers-asking = Ask for a short answer instead
quote-requests-relay-of-peer = { $relay } was skipped because it’s part of { $peer }’s website, and { $peer } knows you. Any quote request already there will stay, and Allod will collect replies until you close it.
quote-requests-relay-unreachable = { $relay } didn’t respond.
quote-requests-relay-refused = { $relay } refused.
quote-requests-relay-limit = { $relay } refused because one of its limits has been reached.
