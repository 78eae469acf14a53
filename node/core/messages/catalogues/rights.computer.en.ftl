## Output.

rights-answer-ask = This can’t be undone. Reply to { $peer } now?
rights-answer-but = You’re replying in part, leaving out: { $paths }
rights-answer-keeps-own = You’re replying in part, and keeping all your own records.
rights-no-receipt = { $peer } hasn’t confirmed receiving your request. Until it does, the month runs from the date you asked.
rights-how-access = First import what your other systems hold about { $peer } (allod import --about). Then hand it over: allod letter answer { $id } done
rights-how-erase = Delete it from your other systems too. Then: allod letter answer { $id } done (or: partly --keep PATH --ground TEXT --until TIME)
rights-how-port = First import what your other systems hold about { $peer } (allod import --about). Then hand it over: allod letter answer { $id } done
rights-how-rectify = Correct your other systems too, and tell everyone who got the data from you. Then: allod letter answer { $id } done --told NAME
rights-how-restrict = Keep the data, and stop using it in all your systems. Then reply: allod letter answer { $id } done
rights-how-object = Stop the use that { $peer } objects to. If it’s advertising, you can’t refuse. Then reply: allod letter answer { $id } done
rights-how-review = Have a person look at the decision again, and give the result with --text. Then reply: allod letter answer { $id } done
rights-how-cancel = Cancel the contract, and give the end date with --text. Then reply: allod letter answer { $id } done
rights-how-undo = Cancel the purchase and refund it. Then reply: allod letter answer { $id } done
rights-direction-in = to you
rights-direction-out = from you
rights-state-overdue = late
rights-column-received = Received
rights-column-extended = Extended

## Answers over Allod.

rights-nothing-to-lend = The reply to this request didn’t include anything like that to lend.
    .try = allod letter show { $id }
rights-not-told = { $peer }’s Allod no longer reads requests. Contact the company another way.
rights-would-port = What a full reply hands over
rights-tally-lent = { $kind }: { $count ->
    [one] one lent copy
   *[other] { $count } lent copies
 } ({ $what })
rights-yours-lend = To lend them to another company: allod letter lend { $id } NAME --purpose PURPOSE
rights-lend-delicate = These are sensitive, and stay with you unless you name them: { $paths }
rights-proof-until = This request is kept here as proof until { $until }.

## Records that are not linked.

rights-probable-how = To include one, add --include RECORD to the reply. To find others: allod data search WORDS
rights-own-word-warning = Anyone can give any name, or lend any address, to get another customer’s record or have it removed. Check before you take their word for it: for example, write to the address in the record.
