## Contracts

contracts-place = Contracts

## A company’s page

company-page-has = What it has
