## Errors.

cli-unknown-event = "{ $event }" is not an event. There are: { $events }.
    .try = --until with one of these

## Output.

watch-begins = Watching. Ctrl-C ends it.

## Help.

help-watch = Events as they happen
help-watch-until = End at the first event of this name
