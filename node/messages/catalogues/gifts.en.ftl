## Help.

help-gifts = Shows what companies gave you, and whether it counts as yours
help-gifts-more = A gift can be listed and read at once. It enters your sums, your list of companies and allod query only after one yes for that company and kind. The answer to a request of yours needs none. A company refuses every gift that it has not accepted beforehand.
help-gifts-accept = Lets what a company gives of one kind count as yours, now and later
help-gifts-accept-peer = Who gives it
help-gifts-accept-kind = The kind of records, such as invoice or transaction
help-gifts-refuse = Keeps what a company gave of one kind apart, and takes no more
help-gifts-refuse-peer = Who gives it
help-gifts-refuse-kind = The kind of records, such as invoice or transaction

## Output.

gifts-none = No gift waits for you, and you have accepted none.
gifts-column-from = From
gifts-column-kind = Kind
gifts-column-records = Records
gifts-column-state = Counts as yours
gifts-state-accepted = yes
gifts-state-waiting = not yet
gifts-state-refused = no
gifts-next = To look at it: allod list { $kind }
    To let it count: allod gifts accept { $name } { $kind }
    To say no: allod gifts refuse { $name } { $kind }
gifts-came = { $peer } has given you { $count ->
        [0] no records
        [one] one record
       *[other] { $count } records
    } of the kind { $kind }.
gifts-ask = Count these, and all that { $peer } gives of this kind later, as your own?
gifts-accepted = What { $peer } gives of the kind { $kind } now counts as yours. { $count ->
        [0] Nothing has come yet. A gift that was refused before must be given again.
        [one] So far that is one record.
       *[other] So far that is { $count } records.
    }
gifts-refused = What { $peer } gives of the kind { $kind } does not count as yours.
gifts-to-remove = What has arrived stays apart. To remove it, find its id with allod grants --held { $name }, then: allod give-back ID --remove
gifts-not-exported = Gifts that you have not accepted are left out, in { $count ->
        [one] one record
       *[other] { $count } records
    }. To see them: allod gifts
import-skip-waiting-gift = is a gift that was not accepted when the file was made
import-skip-older-gift = came from a company; if it should count as yours, use allod import with --kind { $kind }

## The page.

page-gifts-gave = { $peer } gave you { $count ->
        [one] one record
       *[other] { $count } records
    }: { $kind }
page-gifts-notice = { $peer } gave you something
page-gifts-apart = Nothing of it counts as yours until you say yes.
page-gifts-look = Look and decide
page-gifts-question = Count the “{ $kind }” records from { $peer } as yours?
page-gifts-is-accepted = The “{ $kind }” records from { $peer } count as yours
page-gifts-is-refused = The “{ $kind }” records from { $peer } don’t count as yours
page-gifts-came = { $count ->
        [0] Nothing has come so far.
        [one] One record has come. Allod can’t check that it is true.
       *[other] { $count } records have come. Allod can’t check that they are true.
    }
page-gifts-all = What came
page-gifts-some = Some of them
page-gifts-value = { $label }: { $value }
page-gifts-if-yes = <b>If you say yes,</b> these and later ones are treated like your own records. Payments and readings enter your figures, and those who were paid enter your list of companies.
page-gifts-if-no = <b>If you say no,</b> they stay apart, where you can still read them. { $peer } is told to stop, unless they come together with something else that you have not refused.
page-gifts-to-remove = To remove what came, go to the company’s page.
page-gifts-yes = Yes, count them as mine
page-gifts-no = No, keep them apart
page-gifts-accepted = What { $peer } gives you under “{ $kind }” now counts as yours.
page-gifts-refused = What { $peer } gave you under “{ $kind }” stays apart.
