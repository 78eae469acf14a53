demo-customer-failed = The made-up customer couldn’t be started: { $why }.
    .try = allod demo
demo-customer-runs =
    { $name } is a made-up customer, and has confirmed these words: { $words }
    To see your requests: allod --home { $home } request list
    To lend what you asked: allod --home { $home } request answer ASK --yes
    To stop: allod --home { $home } stop
help-demo-customer = Start a made-up customer who accepts your invitation and keeps running
help-demo-customer-invitation = Your invitation, which starts with ALLOD:
