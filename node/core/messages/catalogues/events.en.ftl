## Errors.

cli-unknown-event = "{ $event }" isn’t an event. The events are: { $events }.
    .try = --until with one of these

## Output.

watch-begins = Watching. Press Ctrl-C to stop.

## Help.

help-log-watch = Show events as they happen
help-log-watch-until = Stop at the first event with this name
