## Errors.

threads-everybody = A message goes to one person at a time, and advertising needs their separate yes.
    .try = allod customers

## A company’s page.

threads-lead-shop = No messages yet. To write to a customer, open their page.
threads-text-how-shop = Write about an order or a question. Advertising needs the customer’s separate yes.

## Notifications.

threads-notice = { $peer } sent you a message
threads-notice-shop = A customer sent you a message
threads-notice-how = Open Allod to read it.
event-message = { $peer } sent a message. To read it: allod messages

## Output.

threads-sent-delivered = Your message was delivered to { $peer }.
threads-sent-waiting = { delivery-keep-open } Your message is waiting until { $peer } can receive it.
threads-sent-relayed = { delivery-word-relayed }. { $peer } hasn’t received your message yet.
threads-sent-not-delivered = Your message was not delivered to { $peer }.
threads-sent-unconfirmed = Your message may not have been delivered to { $peer }.
threads-to-unmute = { $peer } is muted. To change that: allod messages unmute { $name }

## Help.

help-message = Sends a short message to a company or a customer
help-message-peer = Who gets it
help-message-text = Plain text. A company needs a separate yes for advertising
help-messages = Shows your messages, and who is waiting for an answer
help-messages-peer = Show the messages with this company or customer
help-messages-mute = Refuses someone’s messages; leak reports and requests still arrive
help-messages-mute-peer = Who to mute
help-messages-unmute = Accepts someone’s messages again
help-messages-unmute-peer = Who is muted
help-messages-done = Marks someone’s message as needing no answer
help-messages-done-peer = Who wrote it
