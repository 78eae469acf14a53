## Contracts

contracts-place = Contrats

## A company’s page

company-page-has = Ce qu’elle sait de vous
