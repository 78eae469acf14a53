## Errors.

threads-empty = The message is empty.
    .try = allod message send --help
threads-too-many = You’ve sent { $peer } { $most } messages today, which is the limit.
    .try = write again tomorrow
threads-too-many-wait = { $most } messages are already waiting for { $peer }.
    .try = write again once they have been delivered

## The history.

log-message = sent a message
log-message-dropped = didn’t accept a message
page-kind-thread_message = Messages
page-label-thread_message-text = Text
page-label-thread_message-written_at = Written
page-label-thread_message-direction = Direction
page-label-thread_message-with = With

## The page.

threads-place = Messages
threads-lead = No messages yet. To write to a company, open its page.
threads-none = There are no messages yet.
threads-text = Your message
threads-text-how = To see or delete your data, send a request: it has a legal deadline.
threads-keep-open = Replies only arrive while Allod is open.
threads-cannot-write = You can’t write to { $peer } while your connection is paused or after it has ended.
threads-you = You
threads-received = Received
threads-waiting = { delivery-word-queued }
threads-relayed = { delivery-word-relayed }
threads-delivered = { delivery-word-delivered }
threads-not-delivered = Not delivered
threads-not-delivered-how = { $peer } wasn’t accepting your messages. Requests about data still arrive.
threads-unconfirmed = May not have been delivered
threads-beware = Never send anyone a password or your 24 words.
threads-older = Older
threads-awaits = Awaiting your answer
threads-is-muted = Muted
threads-settle = No answer needed
threads-settled = This message no longer awaits an answer.
threads-mute = Mute
threads-unmute = Unmute
threads-muted = { $peer } is muted, and will read “not delivered”. Leak reports, requests about data and their answers still arrive.
threads-unmuted = New messages from { $peer } will reach you again.
threads-wrote = Sent you a message
threads-read = Read
threads-await = { $count ->
        [one] One customer is waiting for an answer
       *[other] { $count } customers are waiting for an answer
    }
threads-await-more = More than { $count } customers are waiting for an answer
threads-uncollected = Not collected yet
threads-seen-later = They won’t see it until they open Allod.
threads-not-noticed = They may not have noticed it.
threads-unnoticed = A message may not have been noticed
threads-unnoticed-how = Not collected by { $names }. Try another way.
threads-muted-phone = { $peer } is muted, and will read “not delivered”. Its leak reports, requests and answers wait until you open Allod, without a notification.
threads-earlier = Earlier messages
