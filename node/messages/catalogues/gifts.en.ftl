## Help.

help-gifts = Shows what companies have given you, and whether it counts as yours
help-gifts-more = You can list and read a gift straight away. It’s only included in your totals, your list of companies and allod query after you say yes, once for each company and kind. You don’t need to accept a reply to your own request. A company refuses any gift it hasn’t accepted in advance.
help-gifts-accept = Counts records of one kind from a company as yours, now and in future
help-gifts-accept-peer = Who it’s from
help-gifts-accept-kind = The kind of record, such as invoice or transaction
help-gifts-refuse = Keeps records of one kind from a company separate, and accepts no more
help-gifts-refuse-peer = Who it’s from
help-gifts-refuse-kind = The kind of record, such as invoice or transaction

## Output.

gifts-none = No gifts are waiting for you, and you haven’t accepted any.
gifts-column-from = From
gifts-column-kind = Kind
gifts-column-records = Records
gifts-column-state = Counts as yours
gifts-state-accepted = yes
gifts-state-waiting = not yet
gifts-state-refused = no
gifts-next = To see it: allod list { $kind }
    To count it as yours: allod gifts accept { $name } { $kind }
    To say no: allod gifts refuse { $name } { $kind }
gifts-came = { $peer } has given you { $count ->
        [0] no records
        [one] one record
       *[other] { $count } records
    } of kind { $kind }.
gifts-ask = Count these, and any more of this kind from { $peer }, as your own?
gifts-accepted = Records of kind { $kind } from { $peer } now count as yours. { $count ->
        [0] Nothing has arrived yet. Any gift that was refused earlier will need to be sent again.
        [one] There’s one record so far.
       *[other] There are { $count } records so far.
    }
gifts-refused = Records of kind { $kind } from { $peer } don’t count as yours.
gifts-to-remove = What you’ve already received is kept separate. To remove it, find its id with allod loans --held { $name }, then: allod give-back ID --remove
gifts-not-exported = Gifts you haven’t accepted were left out. This affects { $count ->
        [one] one record
       *[other] { $count } records
    }. To see them: allod gifts
import-skip-waiting-gift = is a gift that hadn’t been accepted when the file was created
import-skip-older-gift = came from a company; if it should count as yours, use allod import with --kind { $kind }

## The page.

page-gifts-gave = { $peer } gave you { $count ->
        [one] one record
       *[other] { $count } records
    }: { $kind }
page-gifts-billed = { $peer } sent you { $count ->
        [one] a bill
       *[other] { $count } bills
    }
page-gifts-if-yes-bills = <b>If you say yes,</b> these and any future ones will count as your bills. That doesn’t pay them, or mean that you agree with them.
page-gifts-notice = { $peer } gave you something
page-gifts-apart = None of it counts as yours until you say yes.
page-gifts-look = Review it
page-gifts-question = Count the “{ $kind }” records from { $peer } as yours?
page-gifts-is-accepted = The “{ $kind }” records from { $peer } count as yours
page-gifts-is-refused = The “{ $kind }” records from { $peer } don’t count as yours
page-gifts-came = { $count ->
        [0] Nothing has arrived so far.
        [one] One record has arrived. Allod can’t check that it’s accurate.
       *[other] { $count } records have arrived. Allod can’t check that they’re accurate.
    }
page-gifts-all = What you received
page-gifts-some = Some of them
page-gifts-value = { $label }: { $value }
page-gifts-if-yes = <b>If you say yes,</b> these and any future ones will be treated like your own records. Payments and readings will count towards your figures, and payees will be added to your list of companies.
page-gifts-if-no = <b>If you say no,</b> they’ll be kept separate, but you can still read them. { $peer } will be told to stop sending them, unless they come with something else you haven’t refused.
page-gifts-to-remove = To remove what you received, go to the company’s page.
page-gifts-yes = Yes, count them as mine
page-gifts-no = No, keep them separate
page-gifts-accepted = What { $peer } gives you under “{ $kind }” now counts as yours.
page-gifts-refused = What { $peer } gave you under “{ $kind }” will be kept separate.
