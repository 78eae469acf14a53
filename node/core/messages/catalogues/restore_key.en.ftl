# The key that a company publishes after a restore.

restore-key-init = If you ever have to restore a backup, each customer has to confirm that it’s you before you get anything from them. A website that you verified beforehand confirms it for all of them: allod admin domain prove --help
restore-key-setup = Next, verify your website in Settings. Without it, each customer has to confirm you after you restore a backup.
restore-key-why = After you restore a backup, each customer has to confirm it’s you. A site you verified beforehand does that for all of them.
restore-key-missing = This file has a new key that confirms your restore, and Allod hasn’t seen it on your website yet. Publish it in place of the old file to get your customers back, then check: allod admin domain
restore-key-upload = Your restore changed this file. Upload it again to get your customers back.
restore-key-old-file = { $site } still has the file from before your restore. Upload the new one. If you just did, your web host may need a few minutes.
restore-key-published = Your website confirms your restore. Customers who are online are back within ten minutes, and the others when they open Allod. Anyone who hadn’t verified this website before has to confirm you themselves.
