# The form in which a company asks its customers for something.

page-asking-what-how = Customers can refuse any of them.
page-asking-answers = An answer instead, such as “18 or over”
page-asking-answers-how = The customer’s Allod works it out as of the first of the month. It isn’t proven or updated.
page-asking-is-needed = Required
page-asking-is-optional = Optional
page-asking-own = Something else, such as a door code
page-asking-own-name = Name of detail { $number }
page-asking-own-unnamed = Name your own detail in a few words, such as “Door code”.
page-kind-only_for = Details for one company
page-label-only_for-door_code = Door code
page-label-only_for-floor = Floor
page-label-only_for-delivery_instructions = Delivery instructions
page-asking-purpose = What’s it for?
page-asking-purpose-how = (its only allowed use)
page-asking-purpose-choose = Choose a purpose
page-asking-reason = Reason shown to the customer (optional)
page-asking-days = For how long?
page-asking-days-30 = 30 days
page-asking-days-365 = One year
page-asking-days-1095 = Three years
page-asking-days-0 = Until the customer takes it back
page-asking-no-thing = Choose at least one detail to ask for.
page-asking-no-purpose = Choose what you need it for.
page-asking-no-days = Choose how long you need it for.
