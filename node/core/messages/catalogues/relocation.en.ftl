## Moving Allod to another device: errors on the old one.

relocation-under-way = Allod is moving to another device. Here you can only look at your data, unless you cancel the move.
    .try = allod device move
relocation-none = Allod isn’t moving to another device.
    .try = allod device move out
relocation-over = Your new device has already taken over, so this can only be done there.
    .try = the same on your new device
node-relocation-not-cancelled = Nothing was taken back, because Allod is moving and couldn’t cancel the move. Take it back on your new device.
    .try = the same on your new device; if Allod isn’t running there: allod device move
node-relocation-of-shard = This company’s data is in PostgreSQL, so there’s nothing to move. The new machine only needs to join that database.
    .try = allod admin store join --help
node-relocation-by-login = Allod can only be moved from the computer that it runs on.
    .try = allod device move out
node-relocation-bad-key = This isn’t a key from your new device.
    .try = on the new device: allod device move key FILE
node-relocation-too-large = Your data is larger than the { $mib } MiB that a relay accepts. Nothing has changed. Move it as a file instead.
    .try = on the new device: allod device move key FILE
node-relocation-over-limit = { $relay } has reached one of its limits, and can’t take your data today. Nothing has changed. Move it as a file instead.
    .try = on the new device: allod device move key FILE
node-relocation-undecided = { $relay } no longer has your data, and can’t show whether your new device took it. Check that device.
    .try = if Allod runs there: allod device move erase; if it never started: allod device move cancel --force
node-relocation-by-file = Allod can’t tell whether your new device has used the file, so it hasn’t cancelled the move.
    .try = only if Allod never started there: allod device move cancel --force
node-relocation-not-arrived = Nothing shows that your new device has your data, so Allod is keeping it here.
    .try = allod device move
node-relocation-home-gone = The data in { $home } has moved to another device, and is no longer here.
    .try = Allod on your new device

## Errors on the new device.

node-relocation-bad-code = This isn’t a complete code for a move. It starts with “move:” and ends with a relay’s address.
    .try = copy it again from your old device
node-relocation-not-found = { $relay } has nothing under this code.
    .try = check the code, and that your old device still shows it
node-relocation-proxy-unusable = This code only works through the proxy { $proxy }, which this device can’t use. The relay wasn’t contacted.
    .try = cancel the move on your old device, and move your data as a file
node-relocation-proxy-login = The proxy { $proxy } needs your user name and password. Enter the code again, with those in place of USER:PASSWORD.
    .try = allod device move in
node-relocation-used = Another device has already used this code.
    .try = Allod on that device; if a copy was left here: allod device move erase
node-relocation-cancelled = This move was cancelled on your old device.
    .try = start a new move there, and enter its code with: allod device move in
node-relocation-outdated = You took something back on your old device during the move. Enter the code again to get the latest data.
    .try = allod device move in
node-relocation-unconfirmed = Your data is here, but { $relay } can’t confirm that your old device has stopped for good. Check that device.
    .try = only if Allod is gone from there: allod device move in --force
node-relocation-of-another = Different data is already waiting here to finish its move.
    .try = allod device move in, with the code of that move
node-relocation-unfinished = Your move was interrupted, and nothing is lost. Enter the code again, unless you’ve gone back to your old device.
    .try = allod device move in
node-relocation-staged = Your data is here, but the relay didn’t respond before the move was finished. Nothing is lost.
    .try = allod device move in
node-relocation-not-lost = Allod is keeping this copy, which may be the only one. The relay doesn’t show that the move was cancelled, or that another device took over.
    .try = allod device move in
node-relocation-of-company = A company can only move to a computer. Nothing has changed.
    .try = allod device move in
node-relocation-no-file = This isn’t the file of a move.
    .try = the file that allod device move out saved on your old device
node-relocation-other-key = This file was made for another device’s key, or has already been used.
    .try = the device and the folder that made the key
node-relocation-other-version = Your two devices run different versions of Allod. Nothing was moved.
    .try = the same version on both
node-relocation-damaged = Your data arrived incomplete or changed. Nothing was moved.
    .try = copy the file again, or cancel the move and start a new one
node-relocation-unread = The file couldn’t be read: { $detail }.
    .try = copy the file again

## Both the terminal and the page.

relocation-cancelled = The move has been cancelled. Allod is running here again.
relocation-proxy = Your new device will only contact the relay through your proxy { $proxy }, so that proxy must work there too. A phone can’t use it, and needs a file instead.
relocation-repeat = Your new device may not know what you took back from { $peers } during the move. Take it back there too.
relocation-state-unreachable = { $relay } isn’t responding. Allod will keep trying.

## The old device’s page.

relocation-setting = Move to another device
relocation-setting-how = For a new phone, computer or server
relocation-question = Move Allod to another device?
relocation-lead = Your data and loans go with you. Nothing is paused, and no one has to confirm.
relocation-iphone = Move to your Home Screen
relocation-iphone-lead = There, Allod keeps your data and can notify you. Your loans keep running.
relocation-through = Sent sealed through
relocation-other-way = Choose a relay or a file
relocation-relay = Relay’s address
relocation-key-file = Or the key from your new device
relocation-key-file-how = A file works without a relay, and for large amounts of data.
relocation-no-way = Enter a relay’s address, or choose the key from your new device.
relocation-line = Allod stops here, and erases itself once you’ve moved.
relocation-begin = Start the move
relocation-preparing = Preparing your move
relocation-code-title = Enter this code on your new device
relocation-code-how-page = Open Allod there, and choose “Move from another device”.
relocation-code = Your code
relocation-code-secret = Don’t share it. Anyone with this code can take all your data.
relocation-copy = Copy
relocation-copied = Copied
relocation-iphone-copy = Copy this code
relocation-iphone-add = Tap Share, then Add to Home Screen
relocation-iphone-paste = Open Allod from its icon, and paste the code
relocation-cancel = Cancel the move
relocation-file-title = Take this file to your new device
relocation-file-key = Check that it shows the same key: { $key }
relocation-take-back = Cancel the move and take back a loan
relocation-cancels = This cancels your move to another device
relocation-runs-there = Allod is running on my new device
relocation-erase-line = This erases all your data on this device, and can’t be undone.
relocation-erase = Erase it here
relocation-never-ran = Allod never started on my new device
relocation-force-line = If Allod does run on both devices, others will stop sharing with both.
relocation-force = Keep using this device
relocation-moved = Moved
relocation-erasing = Allod is now on your new device, and is erasing itself here.
relocation-gone = Allod has moved. Your data is no longer here.
relocation-gone-iphone = Allod has moved. Open it from its icon, and scan codes there.

## The new device’s page.

relocation-in = Move from another device
relocation-in-how = On your old device, open Settings and choose “Move to another device”.
relocation-in-own = Only use a code that your own device shows.
relocation-in-do = Move here
relocation-in-file = Use a file instead
relocation-in-key = Give this device’s key to your old one. Then choose the file that it saves.
relocation-in-key-is = This device’s key is { $key }.
relocation-in-key-save = Save the key
relocation-in-choose = The file from your old device
relocation-in-safari = Used Allod in Safari?
relocation-in-safari-how = In Safari, open Allod’s settings and choose “Move to your Home Screen”.
relocation-in-done = Allod has moved here, with all your data and loans.
relocation-in-done-iphone = From now on, scan codes inside Allod. The camera would open Safari.
relocation-staged = Your move isn’t finished
relocation-staged-how = Your data is here. Try again, unless you’ve gone back to your old device.
relocation-staged-again = Try again
relocation-staged-gone = Allod is gone from my old device
relocation-staged-force = Start here anyway
relocation-staged-kept = I still use Allod on another device
relocation-staged-remove = Remove this copy
