## Errors.

agent-no-values = You haven’t saved any of the details { $peer } asks for.
    .try = allod request show { $ask }
agent-not-mcp = This command is meant to be run by your assistant, and the input it received wasn’t MCP.
    .try = allod assistant show NAME

## Output.

agent-none = No assistant is connected.
    .try = allod assistant add "My assistant" --runs-at "this machine"
agent-added = { $peer } can now ask you for details. Nothing has been lent yet.
agent-added-gate = From now on, Allod will ask for your passphrase every time, except for status, stop, lock, request decline and take-back. Never type it into a chat.
agent-runs-here = It runs on this computer.
agent-runs-there = What it reads goes to { $company }, the company that runs it.
agent-see-reads = What it read this week: allod loans used { $quoted } --since 7d
agent-lines-files = For Claude Desktop (claude_desktop_config.json), Cursor or LM Studio (mcp.json):
agent-lines-code = For VS Code (.vscode/mcp.json):
agent-lines-terminal = For Claude Code or Codex, run the matching command once:
agent-lines-restart = Once you’ve saved these lines, close your assistant and open it again.
agent-sandbox = If it runs in a sandbox, it only needs the folder containing { $socket }
agent-remove-ask = Disconnect { $peer } and take back everything it has?
agent-removed = { $peer } is disconnected. It can no longer ask or read.
agent-would-get = This is exactly what { $peer } would be able to read, until { $until }:
agent-quoted = “{ $reason }”
agent-own-words = These are its own words. Allod can’t check them.
agent-longer-ask = Lend to { $peer } for more than an hour, until { $until }?
agent-longer-needs-terminal = To lend to an assistant for more than an hour, you need to confirm at a terminal.
    .try = the same command with --until 1h
agent-lent = { $peer } can read this until { $until }. To end it sooner: allod take-back { $quoted }
agent-revoke-ask = Take back everything you’re lending to { $peer }?
agent-status = An assistant is connected, so most commands ask for your passphrase.

## The page.

agent-yours = Your assistant
agent-my = My assistant
agent-connect = Connect an assistant
agent-connect-lead = It asks like a company, and only sees what you lend.
agent-not-yet = You can’t connect an assistant yet
agent-here = On this computer
agent-here-means = What it reads stays here, unless it sends it on.
agent-there = At a company
agent-there-means = What it reads goes to that company. Most assistants work this way.
agent-whose = Which company?
agent-more-often = Allod will ask for your passphrase more often, so that no program can say yes for you.
agent-wrong = That isn’t your passphrase. Is Caps Lock on?
agent-door = Enter your passphrase
agent-door-why = An assistant is connected, so Allod needs to check it’s really you.
agent-keyring-means = Assistants can’t connect while this is on.
agent-lines = Copy these lines into your assistant
agent-lines-lead = They go in its settings file, and hold no password.
agent-lines-where = Where is that file?
agent-lines-where-is = In Claude Desktop, open Settings, Developer, Edit Config. In LM Studio, open Program, Install, Edit mcp.json. For Cursor, it’s .cursor/mcp.json in your home folder. If the file isn’t empty, only add the 4 lines starting at “allod”, with a comma between the entries.
agent-lines-typed = If it runs in a terminal
agent-lines-again = Setup lines
agent-waiting = Waiting for { $peer }
agent-connected = Connected
agent-connected-then = Ask it something, and it will ask you for the details it needs.
agent-asks-for = Asks for { $count ->
        [one] 1 detail
       *[other] { $count } details
    }
agent-summary-regular = Regular payments as of { $day }, guessed from the imported payments, most expensive first:
agent-summary-months = Spending and income for the last 24 months as of { $day }, from the imported payments. A month may be incomplete, and payments that look like transfers between the person’s own accounts are left out:
agent-summary-month = Spending in { $month } as of { $day }, from the imported payments. The month may be incomplete, and categories may be guessed:
agent-summary-none = None found.
agent-summary-more = and { $count } more.
agent-summary-sums = { $month } spent { $spent }, received { $earned }
agent-summary-weekly = “{ $name }” { $amount } { $every ->
        [1] a week
       *[other] every { $every } weeks
    }, next { $day }
agent-summary-paused = “{ $name }” { $amount } a month, { $every } times a year, next { $day }
agent-summary-monthly = “{ $name }” { $amount } { $every ->
        [1] a month
        [12] a year
       *[other] every { $every } months
    }, next { $day }
agent-missing = Not saved, so not sent
agent-why = It says
agent-passphrase = Passphrase (only to lend)
agent-hour = { $minutes ->
        [60] An hour
        [1] A minute
       *[other] { $minutes } minutes
    }, until { $until }
agent-tonight = Until tonight
agent-as-asked = Until { $until }, as requested
agent-tomorrow = { $clock } tomorrow
agent-keeps-here = It may keep what it has read.
agent-keeps-there = { $company } may keep what it has read.
agent-go-on = You’ve lent it. Tell your assistant to continue.
agent-read = { $count ->
        [0] Nothing
        [one] 1 detail
       *[other] { $count } details
    } read in 7 days
agent-has = { $count ->
        [0] Nothing lent
        [one] 1 detail until { $until }
       *[other] { $count } details until { $until } at the latest
    }
agent-read-count = { $count ->
        [0] Not read
        [one] Read once
       *[other] Read { $count } times
    }
agent-holdings = What it has
agent-taken-back = You took everything back.
agent-days = Activity
agent-did-read = It read { $things } ({ $count ->
        [one] once
       *[other] { $count } reads
    }).
agent-was-refused = It asked for { $things }. You said no.
agent-end = Disconnect { $peer }?
agent-end-means = Its loans end now, and it can’t ask again.
agent-end-do = Disconnect

## Help.

help-assistant = Connect, list or remove AI assistants, which borrow your details like a company
help-assistant-add = Connect an assistant and print the lines for its settings
help-assistant-add-name = What you call it
help-assistant-add-runs-at = The company that runs its model, or "this machine"
help-assistant-list = List your assistants
help-assistant-show = Print the lines for its settings again
help-assistant-show-name = The name of the assistant
help-assistant-remove = Disconnect an assistant and take back everything it has
help-assistant-remove-name = The name of the assistant
help-assistant-mcp = Run the MCP server; your assistant starts this command by itself
help-assistant-mcp-name = The name you gave the assistant
help-assistant-mcp-socket = Its socket, if a sandbox puts it somewhere else
help-loans-used-since = Only since this time: a date, or a duration such as 7d
