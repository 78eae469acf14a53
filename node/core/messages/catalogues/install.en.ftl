## Installing the phone’s app, and its notifications.

push-news = Something new is waiting. Open Allod to see it.
push-reminder = Open Allod to keep your loans running.
install-title = Notifications
install-deaf = Messages arrive only when you open Allod.
install-offer-both = Install and get notified
install-icon = Allod on your home screen
install-do = Install
install-by-menu = In your browser’s menu, choose Install or Add to Home screen.
install-notify = Notify me
install-you = You see
install-you-see = That something is waiting, or a loan will soon lapse. Never who or what.
install-maker = Your browser’s maker learns
install-maker-learns = Which relays notify this phone, and when. A shop’s own relay gives that shop away.
install-relays = Relays learn
install-relays-learn = Who makes your browser, a lasting address for it, and when to remind you.
install-on = On
install-off = Off
install-is-on = Notifications are on.
install-is-off = Notifications are off.
install-stop = Turn off
install-done = Done
install-silent = Notifications through { $relays } couldn’t be set up. Allod will try again while it’s open.
install-unsupported = This browser can’t notify you. Open Allod to get your messages.
install-blocked = Your browser blocks Allod’s notifications. Allow them in its settings for this site, then come back.
install-iphone-before = Safari clears Allod after a week unused, and the installed app starts empty. Next, move your data there.
