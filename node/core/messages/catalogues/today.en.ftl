today-requests = Requests for your details (allod request show ID):
today-letters = Customers’ requests to answer (allod letter show ID):
today-messages = Messages to answer (allod message list NAME):
today-nothing = No request, bill or renewal is waiting for you. The page also has news and reminders.
    .try = allod open
help-today = Show what is waiting for you: requests, bills to pay and renewals
