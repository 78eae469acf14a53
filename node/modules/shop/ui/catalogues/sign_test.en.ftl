## Commands.

sign-test-found = { $count ->
    [one] One thing keeps phones from using your sign as they should.
   *[other] { $count } things keep phones from using your sign as they should.
    }
    .try = fix what is named above, then allod code test
sign-scan-it = Now scan your printed sign with a phone, since Allod can’t see what is on the paper.
help-code-test = Fetch the app, your relays and your website as a phone would, and say what to fix

## The page.

sign-test = Test my sign
sign-test-lead = Allod fetches the app, your relays and your website as a phone would.
sign-part-app = App
sign-part-relay = Relay
sign-part-site = Your website
sign-works = Works
sign-fails = Needs fixing
sign-unverified = Not verified
sign-fix = Change
sign-make = Make my sign
