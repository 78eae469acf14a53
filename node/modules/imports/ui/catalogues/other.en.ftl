column-changed = Changed
column-files = Files
column-import = Id
column-new = Added
column-now = Now
column-then = Then
column-undone = Undone
column-where = Where
column-why = Why

## Recipes of `import --how`.

import-from-vdirsyncer = Import contacts and calendars automatically with vdirsyncer
import-how-vdirsyncer =
    Install vdirsyncer. It works with Nextcloud, iCloud, Fastmail and other CardDAV or CalDAV servers.
    In its settings, link your server, with read_only = true, to a storage of type filesystem in ~/Collected/contacts.
    Run it once, then schedule it to run every hour. Allod’s guide has the settings and the commands, in import.md.
    Type: allod import folder add ~/Collected
import-from-mbsync = Find companies in a copy of your emails with mbsync
import-how-mbsync =
    For most email accounts, allod mail add ADDRESS is simpler, and your provider then confirms who sent each bill.
    Otherwise, install isync (on Windows, in WSL). In ~/.mbsyncrc, set up a channel that only pulls your inbox into a Maildir in ~/Collected/mail.
    Run mbsync -a, then schedule it to run every hour.
    Type: allod import folder add ~/Collected
import-from-woob = Import your payments automatically with woob
import-how-woob =
    Install woob, and add your bank with woob bank. It’s a third-party program, and it will have your bank password. Check that your bank allows this.
    Find your account id with woob bank list.
    Each week, run: woob bank history ID -n 500 -f ofx > ~/Collected/bank.ofx
    Type: allod import folder add ~/Collected
companies-mail-read = { $count ->
    [one] Allod read { $count } email.
   *[other] Allod read { $count } emails.
 } It only keeps companies, their documents and replies to your letters.
companies-mail-documents = { $count ->
    [one] It found one new bill or other document.
   *[other] It found { $count } new bills and other documents.
 }
companies-mail-replies = { $count ->
    [one] It found one new email about your letters.
   *[other] It found { $count } new emails about your letters.
 }
companies-next-list = To see who has what: allod company list
companies-next-senders = To see your bills: allod bill list
import-from-mail = Get your emails, to find your bills and the companies that have your data
import-how-mail =
    Connect your email account, and skip the other steps. On the page, choose Connect an email account. In a terminal: allod mail add ADDRESS
    If you’d rather not, get a file. With Gmail, go to takeout.google.com. Select only Mail, and download the archive when it’s ready.
    With another provider, use an email program. In Thunderbird, use the INBOX file in your profile’s ImapMail folder. In Apple Mail, choose Export Mailbox.
    Import the file as it is. It can be any size.

## Help.

help-import-number = For a company: the column with your customer numbers. Rows are linked to the customers who have them, and the rest are imported unlinked
files-returned = { $count ->
    [one] { $count } original file has been restored.
   *[other] { $count } original files have been restored.
}

## Spending

insights-place = Spending
label-compare = Compare
page-mail-account-add = Connect an email account
paper-bill-add-this = Add as a bill
paper-bill-in-import = Allod doesn’t read photos. If this is a bill, add it with its company, amount and due date.
page-import-customers = If you import your customer list, everyone in it appears under <a href="/customers">Customers</a>.
page-held-kept-shop = { $count ->
        [0] Everything stays as it was.
        [one] The new value is kept, and customers have it.
       *[other] The { $count } new values are kept, and customers have them.
    }
