
# The form in which a company asks its customers for something.

page-asking-what = What do you want to ask for?
page-asking-what-how = Only ask for what you’ll use. The customer can say no to any detail, even a required one.
page-asking-is-no = Don’t ask
page-asking-is-needed = Required
page-asking-is-optional = Optional
page-asking-own = Ask for something else, such as a door code
page-asking-own-how = Each customer types the answer for you alone. A name that isn’t suggested loses its accents.
page-asking-own-name = Name of detail { $number }
page-asking-own-unnamed = Name your own detail in a few words, such as “Door code”.
page-ask-only-for = { $things }: Allod lends what you type here only to { $peer }. Another company that asks the same starts with an empty box.
page-kind-only_for = Details for one company
page-label-only_for-door_code = Door code
page-label-only_for-floor = Floor
page-label-only_for-delivery_instructions = Delivery instructions
page-asking-purpose = What’s it for?
page-asking-purpose-how = You may only use it for this purpose.
page-asking-purpose-choose = Choose a purpose
page-asking-reason = Your reason, in your own words
page-asking-reason-how = This is optional. The customer sees it before responding.
page-asking-days = For how long?
page-asking-days-30 = 30 days
page-asking-days-365 = One year
page-asking-days-1095 = Three years
page-asking-days-0 = Until the customer takes it back
page-asking-no-thing = Choose at least one detail to ask for.
page-asking-no-purpose = Choose what you need it for.
page-asking-no-days = Choose how long you need it for.
