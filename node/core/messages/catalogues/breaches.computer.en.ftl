## Output.

watching-touched = { $count ->
        [0] No one lent you these details during that period, so no one was told.
        [one] The leak affects one person.
       *[other] The leak affects { $count } people.
    }
watching-ask = { $count ->
        [one] Send “{ $text }” to one person?
       *[other] Send “{ $text }” to { $count } people?
    }
watching-told = Your report has reached { $peers }.
watching-queued = It hasn’t reached { $peers } yet. Allod will keep trying, but tell them another way too.
watching-undelivered = Nothing was sent to { $peers }.
watching-authority = Allod doesn’t notify your data protection authority. You may have to do this within 72 hours of finding out about the leak.
watching-none = No company has reported a data leak.
watching-reported = { $peer } reported a data leak ({ $when }): “{ $text }”
watching-loans = Loans affected: { $loans }
watching-take-back = To take it back: { $line }
watching-access = To ask what data it holds on you: allod letter write { $name } access
watching-erase = To ask it to delete that data: allod letter write { $name } erase
watching-close = When you’ve dealt with it: allod company breach done { $id }
watching-unusual = More than usual: { $peer } used your details { $count } times in { $month }. The usual number is { $usual } a month.
watching-ask-why = To ask why: { $line }
