## Errors.

cli-ask-no-value = You need to fill in { $missing } before you can lend it.
    .try = { $has-lent ->
        [yes] allod request answer { $ask } { $lent }
       *[no] allod set { $path }
    }
cli-nothing-asked = Name at least one detail to ask for.
    .try = allod ask NAME contact/me/email --purpose PURPOSE
cli-nothing-chosen = You didn’t choose anything from request { $ask }.
    .try = allod request decline { $ask }
answer-may-be-impostor = Nothing was lent, because { $peer } may be posing as someone else. If you trust it, name each detail with --only.
    .try = allod request show { $ask }

## Output.

answer-optional-ask = Lend { $selector } too? It’s optional.
answer-delicate-ask = { $selector } is sensitive. Lend it anyway?
answer-delicate-left-out = { $selector } is sensitive, so it stays with you. It’s only lent if you name it with --only.
answer-add-left-out = { $peer } also needs { $selectors }. To lend that too: allod request answer { $ask } { $options }
answer-lend-left-out = { $peer } also needs { $selectors }. Sensitive details are only lent if you name them: allod lend { $arguments }
asked-of-you = { $peer } asks for { $count } { $count ->
    [one] detail
   *[other] details
 }: allod request list
ask-alike-copy = { $peer } asks for { $selector }, which is empty. You have "{ $value }" at { $there }. Copy it to { $selector }?
asks-next-part = To lend what you have: allod request answer { $ask } { $lent }. To say no: allod request decline { $ask }
ask-direction-in = to you
ask-direction-out = from you
ask-state-open = open
ask-state-granted = accepted
ask-state-partly = partly accepted
ask-state-declined = declined
ask-state-withdrawn = withdrawn
