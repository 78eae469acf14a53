# The key that a company publishes after a restore.

restore-key-init = If you ever have to restore a backup, your customers pause what they lend you for 72 hours. With a website that you verified beforehand, you can end that pause in minutes: allod domain prove --help
restore-key-setup = Next, verify your website in Settings. Without it, restoring a backup pauses customers’ loans for 72 hours.
restore-key-why = Restoring a backup pauses customers’ loans for 72 hours. A site you verified beforehand ends that in minutes.
restore-key-missing = This file has a new key that confirms your restore, and Allod hasn’t seen it on your website yet. Publish it in place of the old file to end your customers’ pause, then check: allod domain
restore-key-upload = Your restore changed this file. Upload it again to end your customers’ pause.
restore-key-old-file = { $site } still has the file from before your restore. Upload the new one. If you just did, your web host may need a few minutes.
restore-key-published = Your website confirms your restore. Customers who are online end their pause within ten minutes, and the others when they’re back. It still lasts 72 hours for anyone who hadn’t verified this website before, or who uses an older Allod.
