# The key that a company publishes after a restore.

restore-key-init = If you ever have to restore a backup, each customer has to confirm that it’s you before you get anything from them. A website that you verified beforehand confirms it for all of them: allod admin domain prove --help
restore-key-setup = Next, verify your website in Settings. Without it, each customer has to confirm you after you restore a backup.
