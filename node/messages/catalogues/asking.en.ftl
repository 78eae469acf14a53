
# The form in which a company asks its customers for something.

page-asking-what = What do you ask for?
page-asking-what-how = Ask only for what you will use. The customer decides about each thing, even one that you need.
page-asking-is-no = Not asked
page-asking-is-needed = Needed
page-asking-is-optional = Their choice
page-asking-purpose = What for?
page-asking-purpose-how = You may use it for this, and for nothing else.
page-asking-purpose-choose = Choose a purpose
page-asking-reason = Why, in your own words
page-asking-reason-how = You don’t have to. The customer reads this before answering.
page-asking-days = For how long?
page-asking-days-30 = 30 days
page-asking-days-365 = One year
page-asking-days-1095 = Three years
page-asking-days-0 = Until the customer takes it back
page-asking-no-thing = Choose at least one thing to ask for.
page-asking-no-purpose = Choose what you need it for.
page-asking-no-days = Choose for how long you need it.
