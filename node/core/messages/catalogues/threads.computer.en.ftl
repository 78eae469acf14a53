## Errors.

threads-everybody = A message goes to one person at a time, and advertising needs their separate yes.
    .try = allod customer list

## A company’s page.

threads-lead-shop = No messages yet. To write to a customer, open their page.
threads-text-how-shop = Write about an order or a question. Advertising needs the customer’s separate yes.

## Notifications.

threads-notice = { $peer } sent you a message
threads-notice-shop = A customer sent you a message
threads-notice-how = Open Allod to read it.
event-message = { $peer } sent a message. To read it: allod message list

## Output.

threads-sent-delivered = Your message was delivered to { $peer }.
threads-sent-waiting = { delivery-keep-open } Your message is waiting until { $peer } can receive it.
threads-sent-relayed = { delivery-word-relayed }. { $peer } hasn’t received your message yet.
threads-sent-not-delivered = Your message was not delivered to { $peer }.
threads-sent-unconfirmed = Your message may not have been delivered to { $peer }.
threads-to-unmute = { $peer } is muted. To change that: allod message unmute { $name }

## Help.

help-message = Send, read or mute messages between a company and its customers
help-message-send = Send a short message to a company or a customer
help-message-send-peer = Who gets it
help-message-send-text = Plain text. A company needs a separate yes for advertising
help-message-list = Show your messages, and who is waiting for an answer
help-message-list-peer = Show the messages with this company or customer
help-message-mute = Refuse someone’s messages; leak reports and requests still arrive
help-message-mute-peer = Who to mute
help-message-unmute = Accept someone’s messages again
help-message-unmute-peer = Who is muted
help-message-done = Mark someone’s message as needing no answer
help-message-done-peer = Who wrote it
