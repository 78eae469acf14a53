## Moving Allod to another device, in the terminal: errors.

cli-relocation-no-relay = Allod doesn’t know a relay to send your data through. Name one, or move it as a file.
    .try = allod device move out --relay URL
cli-relocation-code-typed = Don’t put the code in the command, where other programs can read it. Allod asks for it.
    .try = allod device move in
cli-relocation-not-staged = No data is waiting here to finish its move.
    .try = allod device move in

## Output.

relocation-ask-relay = Allod will stop working here and send all your data, sealed, through { $relay }. Once your new device has it, Allod removes it from here. Start the move?
relocation-ask-file = Allod will stop working here and seal all your data for the key { $key }. Does your new device show the same key?
relocation-ask-erase = Erase all your data on this computer? Only do this if Allod is running on your new device.
relocation-ask-discard = The move to this computer wasn’t finished. Erase the copy of your data that is here? Only do this if Allod is running on another device.
relocation-ask-code = The code from your old device:{" "}
relocation-state-preparing = Allod has stopped working here, and your data isn’t ready for your new device yet.
    .try = wait a moment, or: allod device move cancel
relocation-state-waiting = Allod has stopped working here, and is waiting for your new device.
relocation-state-file = Allod has stopped working here. Take the file to your new device.
    .try = once Allod is running there: allod device move erase; only if it never started there: allod device move cancel --force
relocation-state-silent = { $relay } isn’t responding. Allod will keep trying.
    .try = wait; only if Allod never started on your new device: allod device move cancel --force
relocation-state-arrived = Your new device has taken over.
    .try = when you’ve done the following: allod device move erase
relocation-state-erasing = Allod has moved to your new device. It will now stop and erase your data here.
relocation-code-how = On the new computer, type allod device move in and enter this code. On a phone, choose “Move from another device”. Don’t share it: anyone with this code can take all your data.
relocation-code-not-drawn = { $why ->
        [locale] To see a QR code too, type allod device move in a UTF-8 terminal.
       *[size] Make this window larger and type allod device move to see a QR code too.
    }
relocation-file-written = Allod has stopped working here. Take { $file } to your new device, and open it there with allod device move in FILE. Once Allod is running there, erase it here with: allod device move erase
relocation-key-written = This device’s key is { $key }. Take { $file } to your old device, and type there: allod device move out FILE --key KEYFILE
relocation-cancelled-for = Allod has cancelled your move to another device, in order to take this back. The move’s code no longer works.
    .try = to start the move again: allod device move out
relocation-arrived = { $name } has moved to { $home }, with all data and loans.
relocation-discarded = The copy on this computer has been removed.
relocation-arrived-company = Customers reach you through your relays, or at your old address if this computer takes it over. Set up your employees’ page and the gateway’s certificate again, if you use them.
relocation-arrived-next = Next, type allod start.

## Help.

help-device-move = Move Allod to another computer or phone without pausing anything
help-device-move-more = Type allod device move out on the old computer, then allod device move in and allod start on the new one. On its own, this command shows how far the move has got. Without a relay, or with more than 4 MiB of data, start with allod device move key on the new computer.
help-device-move-out = Stop working on this old computer, and show a code or save a file for the new one
help-device-move-out-file = The file to create, for a move without a relay
help-device-move-out-key = The file that allod device move key saved on the new computer
help-device-move-out-relay = The relay to send your sealed data through [default: one that you use already]
help-device-move-in = Receive your data on the new computer, with the code or the file
help-device-move-in-file = The file that allod device move out saved [default: ask for the code, or read it from stdin]
help-device-move-in-passphrase-file = Read the new passphrase from this file
help-device-move-in-no-passphrase = Don’t use a passphrase: anyone who can read the folder can read your data
help-device-move-in-force = Finish a move that the relay can’t confirm; only if Allod runs on no other device with this data
help-device-move-key = Save the key that a move by file needs; run this on the new computer
help-device-move-key-file = The file to create; it holds no secret
help-device-move-cancel = Let Allod work on this old computer again, unless the new device has taken over
help-device-move-cancel-force = Cancel even though that can’t be checked; only if Allod never started on the new device
help-device-move-erase = Erase your data on this computer once Allod is running on the other device
