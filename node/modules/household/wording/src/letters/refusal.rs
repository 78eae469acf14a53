//! The refusals of requests by letter.

allod_protocol::refusals! {
    /// Why a letter can't be written, or a step can't be noted.
    LetterRefusal:

    NoName { } = "letter-no-name", Usage;
    NoAddress { } = "letter-no-address", Usage;
    /// `sort` is `guess`, `claims` or `none`, and `found` has the addresses. `who` is what to type
    /// for the company. `about` is `data`, `contract`, or `paper` for a notice that needs a postal
    /// address.
    Unconfirmed { peer: Text, who: Text, sort: Text, found: Text, about: Text }
        = "letter-unconfirmed", Usage;
    NeedsText { right: Text } = "letter-needs-text", Usage;
    NeedsNumber { } = "letter-needs-number", Usage;
    NeedsDay { peer: Text } = "letter-needs-day", Usage;
    HalfAddress { } = "moving-half-address", Usage;
    LongLine { most: Number } = "moving-long-line", Usage;
    MoveNeedsDay { } = "moving-needs-day", Usage;
    MoveOfCompany { } = "moving-of-company", Usage;
    MovedAlready { } = "moving-already", Conflict;
    MoveOnHold { } = "moving-on-hold", Conflict;
    NoMove { } = "moving-none", Conflict;
    NotOnChecklist { who: Text } = "moving-not-listed", Usage;
    WhichContract { peer: Text, prices: Text } = "letter-which-contract", Usage;
    WrongWay { } = "letter-wrong-way", Usage;
    NoContract { id: Text } = "letter-no-contract", Usage;
    NeedsGround { } = "letter-needs-ground", Usage;
    TooLong { most: Number } = "letter-too-long", Usage;
    BadDay { text: Text } = "letter-bad-day", Usage;
    Future { } = "letter-future", Usage;
    OutOfOrder { id: Text } = "letter-out-of-order", Usage;
    NotSent { id: Text } = "letter-not-sent", Conflict;
    NotLate { id: Text, peer: Text } = "letter-not-late", Conflict;
    RemindFirst { id: Text } = "letter-remind-first", Conflict;
    NoPause { id: Text } = "letter-no-pause", Conflict;
    NotRunning { id: Text } = "letter-not-running", Conflict;
    NotPaused { id: Text } = "letter-not-paused", Conflict;
    NoExtension { id: Text } = "letter-no-extension", Conflict;
    OverAllod { id: Text } = "letter-over-allod", Usage;
    NothingToSend { id: Text } = "letter-nothing-to-send", Conflict;
    NoEmail { id: Text } = "letter-no-email", Usage;
    /// `on` is the day of the earlier attempt.
    MaybeSent { id: Text, on: Text } = "letter-maybe-sent", Conflict;
    Changed { id: Text } = "letter-changed", Conflict;
    /// `who` is what to type for the company, and `about` is `data` or `contract`.
    Rejected { to: Text, said: Text, who: Text, about: Text } = "letter-rejected", Rejected;
    TooManyMails { id: Text } = "letter-too-many-mails", Conflict;
    NoReply { id: Text } = "letter-no-reply", NotFound;
    NoAnswer { id: Text } = "letter-no-answer", Usage;
    FiledAlready { id: Text } = "letter-filed-already", Conflict;
    /// `who` is what to type for the company.
    GuessedRecipient { peer: Text, who: Text, to: Text } = "letter-own-guessed", Usage;
    WrongRecipient { id: Text } = "letter-own-wrong-recipient", Usage;
    EmptyReply { } = "letter-own-empty", Usage;
    ReplyChanged { } = "letter-own-changed", Conflict;
    TooManyReplies { } = "letter-own-too-many", Conflict;
    TooManyFiles { most: Number, megabytes: Number } = "letter-own-too-large", Usage;
    FileGone { } = "letter-own-file-gone", Conflict;
}

impl From<LetterRefusal> for allod_runtime::failure::Failure {
    fn from(refusal: LetterRefusal) -> Self {
        Self {
            id: refusal.id(),
            code: refusal.code(),
            facts: refusal.facts(),
            table: None,
        }
    }
}
