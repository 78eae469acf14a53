## Help.

help-data-gift = Accept or refuse what companies have given you
help-data-gift-list = Show what companies have given you, and whether it counts as yours
help-data-gift-list-more = You can list and read a gift straight away. It’s only included in your totals, your list of companies and allod data query after you say yes, once for each company and kind. You don’t need to accept a reply to your own request. A company refuses any gift it hasn’t accepted in advance.
help-data-gift-accept = Count records of one kind from a company as yours, now and in future
help-data-gift-accept-peer = Who it’s from
help-data-gift-accept-kind = The kind of record, such as invoice or transaction
help-data-gift-refuse = Keep records of one kind from a company separate, and accept no more
help-data-gift-refuse-peer = Who it’s from
help-data-gift-refuse-kind = The kind of record, such as invoice or transaction

## Output.

gifts-none = No gifts are waiting for you, and you haven’t accepted any.
gifts-column-from = From
gifts-column-kind = Kind
gifts-column-records = Records
gifts-column-state = Counts as yours
gifts-state-accepted = yes
gifts-state-waiting = not yet
gifts-state-refused = no
gifts-next = To see it: allod data list { $kind }
    To count it as yours: allod data gift accept { $name } { $kind }
    To say no: allod data gift refuse { $name } { $kind }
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
gifts-to-remove = What you’ve already received is kept separate. To remove it, find its id with allod loans --held { $name }, then: allod loans give-back ID --remove
gifts-not-exported = Gifts you haven’t accepted were left out. This affects { $count ->
        [one] one record
       *[other] { $count } records
    }. To see them: allod data gift list
import-skip-waiting-gift = is a gift that hadn’t been accepted when the file was created
import-skip-older-gift = came from a company; if it should count as yours, use allod import with --kind { $kind }

## The page.

page-gifts-gave = { $bills ->
    [0] Sent { $count ->
        [one] one entry
       *[other] { $count } entries
    } under “{ $kind }”
   *[other] Sent you { $count ->
        [one] a bill
       *[other] { $count } bills
    }
 }
page-gifts-notice = { $peer } gave you something
page-gifts-apart = None of it counts as yours until you say yes.
page-gifts-question = { $bills ->
    [0] Accept “{ $kind }” entries from { $peer }?
   *[other] Accept bills from { $peer }?
 }
page-gifts-is-accepted = Accepted
page-gifts-is-refused = Kept separate
page-gifts-came = { $count } received
page-gifts-if-yes = { $bills ->
    [0] These and future ones count as yours, in your figures and companies.
   *[other] These and future ones join your bills. That doesn’t pay or approve them.
}
page-gifts-if-no = They stay separate. { $peer } is told to stop, unless they come with something you haven’t refused.
page-gifts-yes = Accept
page-gifts-accepted = { $bills ->
    [0] What { $peer } sends under “{ $kind }” now counts as yours.
   *[other] You’ve accepted bills from { $peer }.
 }
page-gifts-refused = { $bills ->
    [0] What { $peer } sent under “{ $kind }” will be kept separate.
   *[other] You’ve said no to bills from { $peer }.
 }
