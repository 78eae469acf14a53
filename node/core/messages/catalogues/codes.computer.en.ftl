code-dead-listed = Phones can no longer use { $codes }, because you’ve removed every relay in { $count ->
    [one] that code
   *[other] those codes
}. Add a relay, then print new codes: allod code add
code-not-drawn = { $why ->
        [locale] The QR code needs a UTF-8 terminal
       *[size] This window is too small for the QR code
    }: add --png FILE
help-any-code = The id of a counter code, or its first few characters
app-none = No app address is set, so a phone’s camera will open nothing. To set one: allod admin app URL
app-opens = Your codes and invitations open { $app }
app-print-again = Codes that you’ve already printed don’t change, so print them again.
app-page-title = App address
app-page-why = Your codes and invitations open Allod at this address. Without one, a phone’s camera opens nothing.
app-page-label = Where customers get Allod
app-page-trust = Use the one that other shops near you use, not your own site or your relay’s. Whoever provides the app could read what customers keep in it.
app-page-saved = Your codes and invitations now open this app.
help-admin-app = Show or set the address of the phone app that your codes and invitations open
help-admin-app-url = Where customers get Allod, such as https://app.example; choose an independent site
help-admin-app-remove = Remove the address; a phone’s camera then opens nothing
