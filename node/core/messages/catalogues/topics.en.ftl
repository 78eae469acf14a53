# The help page. Each line of a text is a paragraph.

topic-lending = Lending and taking back
topic-lending-text =
    Only what’s marked is sent. You can leave out even a required detail, but the company may then be unable to help.
    It may use your details only for the purpose shown. If you keep them updated, it gets your changes until the loan ends.
    A detail that a company names itself, such as a door code, is saved for that company alone.
    When you take details back, the company gets nothing new and must delete its copy. That it has done so is its own word.
    Taking back doesn’t reach what it has read, downloaded or passed on. Allod doesn’t check who it says it passes details to.

topic-verified = What “verified” means
topic-verified-text =
    Anyone can use any name. “Not verified” means that no website confirms who this is.
    With a verified site, Allod has checked the website, not the name. Make sure it’s the site you expect.
    Anyone can print a code, or stick one over another. If in doubt, ask the staff whether it’s theirs.
    Matching six words show that no one is intercepting the connection. A printed code skips them, but you can still compare them later.

topic-terms = Terms
topic-terms-text =
    Every loan comes with terms. Allod’s basic terms need no signature. Any others must be signed by the company before it gets anything.
    Allod enforces one thing: once the company is told, or its access expires, the copy in its Allod can’t be opened. What it saved elsewhere is out of reach.
    You can check other terms by asking the company, which by law must tell you what it does with your details. The rest, such as reporting each use, is its promise.
    If it breaks the terms, take everything back, write to it, and complain to the data protection authority. A receipt shows what you both signed, without your details. Signed terms keep their exact wording.

topic-app = Who sees what
topic-app-text =
    A company sees only what you lend or write to it. Your other data stays on your device.
    A relay carries messages and backups, and can’t read them. It sees your IP address, when you’re online, who you contact and a backup’s size. It can delay or lose a message.
    On a phone, Allod comes from a website. Whoever runs it can change the app, and could then read everything in it.
    A linked device sees your own details and your loans.
    Notifications never show a detail or the text of a message. Hiding a row on Today changes nothing else.

topic-phone = Allod on a phone
topic-phone-text =
    Your details are kept in this browser. Whoever runs the app’s site can change the app and read them, so it shouldn’t be a shop’s site.
    A phone always talks through a relay, a website that passes on sealed messages. Nothing is sent or received while Allod is closed.
    Open Allod at least every 90 days. After that, companies can’t read what you keep updated until you’re back.
    A browser can clear its data, so make a backup. On an iPhone, move Allod to your Home Screen in Settings.
    Only your phone’s screen lock protects what Allod stores.

topic-bills = How bills are read
topic-bills-text =
    Allod reads bills from your email account and your files. It never pays one.
    “Unchecked” means that Allod guessed how a reminder or a credit note changes a bill.
    A bill is paid once a payment in your statements fits it, or you mark it. So an overdue bill may only need a newer statement. Bills from before your statements wait under “Older” for one answer.
    Anyone can send a bill. One from a new sender, or with a new bank account, is in no total until you confirm it.
    “Possible scam” means a known name from another address, a changed bank account, or a sudden demand for a transfer. Allod doesn’t catch every scam.
    While you lend all your documents, new emailed ones wait until you add them.

topic-figures = Where figures come from
topic-figures-text =
    Allod works these out on this computer, from your statements and what you accepted. No one else sees them.
    Categories, refunds and transfers to your own accounts are guessed from your bank’s descriptions, and can be wrong. Open a payment to correct it. A refund is deducted in the month it arrives.
    The average month, the chart’s dotted line, leaves out the newest month.
    Contracts and their dates are estimated from regular payments. A new one appears after a few payments. Check your contract for its notice period.
    Energy compares only the days with readings in both years.
    Health figures are sensitive: you approve each one separately before it’s lent.

topic-companies = How companies are found
topic-companies-text =
    Allod finds companies in your payments and in the headers of your emails. This happens on your computer, and no company is told.
    A company that emails you has your email address. One that takes direct debits or pays your salary has your bank account. “Maybe” means that there’s no proof: open the company to say yes or no.
    Paying by card at a till gives a shop neither your account nor your address, so such shops stand apart.
    You can’t take details back from a company that isn’t connected, but you can write to it, and under the GDPR it must reply.
    Your corrections override Allod’s guesses, also in later imports.

topic-letters = Requests and letters
topic-letters-text =
    You can ask any company to show, correct or delete your data. In Europe it must reply within one month, free of charge. If it doesn’t, you can remind it, then complain to your data protection authority.
    On a computer, Allod writes a letter to a company that doesn’t use Allod. The marked parts are about you. Nothing leaves until you send it. The deadline runs from its arrival, until you record the reply.
    A contract’s end date is an estimate until the company confirms it. Allod tells you if a statement shows a later payment. This is not legal advice.
    When you plan a move, nobody is lent your new address before the date. The checklist comes from your payments.

topic-quotes = Quotes and offers
topic-quotes-text =
    Offers are compared on this computer. Your title, maximum price and readings are never sent. Energy costs come from past usage, and next year may differ.
    A market is hosted by a relay. Anyone can run one, so get its address from someone you trust. A market only claims which website an offer is from. Allod checks that when you choose.
    Choosing lends what the offer asks for, until its end date or until you take it back. Rounded answers are lent once. Other companies only learn that your request has ended.
    If the company is offline, Allod tries for up to three days, and you can cancel until something is lent. The contract and payment happen outside Allod.

topic-imports = Imports and email accounts
topic-imports-text =
    Allod reads files on this computer, and importing never lends anything new. A value that others have only changes once you choose.
    You can undo an import, except what an email account brought. Statements may overlap.
    A folder is read automatically, and its files are never changed. Other kinds of files are left alone.
    A connected email account brings in bills and companies’ replies. An imported mail file only shows which companies write to you: its text and attachments aren’t kept.
    With an email account or your downloads, strangers’ files are read too. Settings, Check says what this computer can’t protect you from.

topic-assistants = Assistants, rules and short answers
topic-assistants-text =
    An assistant borrows for an hour, or up to 24 if you confirm. You see each time it reads. The reason that it gives is its own, and Allod can’t check it.
    While one is connected, Allod asks for your passphrase when you open this page, when you lend, and before another program gets access.
    A rule answers without asking you. It only lends again what you lent that company yourself, and never anything sensitive. Its loans appear on Today.
    A short answer, such as “18 or over”, is worked out from your data on the first of the month. It’s rounded and not proven, and the data stays with you. Once sent, a figure from your statements stays the same for everyone until the month ends.

topic-customers = Customers’ details
topic-customers-text =
    Showing a lent detail counts as one use for each employee and day, and each download or handover as another. The customer is told.
    Anyone can scan your code and lend any name. Nobody has checked a highlighted or quoted name. Compare the six words before you link a customer number.
    Allod never copies lent details into your own records, since customers couldn’t take them back from there. When a loan ends, Allod deletes its copy. You must delete yours, and the counter names any download concerned.
    What customers lend about their age is only their word, until you check their ID.
    A code that uses a relay works only while that relay is online.

topic-selling = Your offers
topic-selling-text =
    A public offer goes to customers who follow you, and to your markets. To sell at a market, verify your website, then add the relay that hosts it in Settings.
    People see the first year’s cost, what you ask for, and whether you accept their terms. They lend nothing until they choose. Without a price per kWh, an energy offer shows no saving.
    You can reply three times to a quote request. Its answers are rounded and not proven, so check what matters before you sign.
    An offer that has ended stays listed for at least a week, or a year if it was chosen.

topic-backups = Backups and your 24 words
topic-backups-text =
    A backup is one file with all your data. Only your 24 words open it, on any device.
    The words contain no data, so if you lose this device you need both. They also unlock Allod if you forget your passphrase. Keep the paper with your important documents.
    What you remove stays in backups that were made before.
    After restoring, don’t start Allod on the old device again.
    With a passphrase, the page closes after 30 minutes without use, and Allod keeps running. Once you lock Allod, nobody can reach you until you unlock it.
