column-per-year = Fois par an
column-days-compared = Jours comparés
column-chart = Graphique
label-correct-the-address = Corriger l’adresse
label-currency = Devise
label-details = Détails
label-stop-reading = Ne plus lire

## The parts of a company's systems.

rights-takes-no-file = Une réponse par Allod contient des fiches et n’accepte pas --file. Rien n’a été envoyé.
    .try = allod set document/NOM/file=@FICHIER --about CLIENT, puis la réponse sans --file
page-collect-lead-shop = Allod importe automatiquement ses tableaux, contacts et autres fichiers. Rien n’est envoyé aux clients par ce biais.
terms-page-letter-lead = Vérifiez l’adresse, puis envoyez-la vous-même. Seul un oui écrit en fait un accord.
## The command `today`.

today-bills = Factures à payer (allod bill show ID) :
today-bills-to-check = À contrôler, et hors de votre total (allod bill show ID) :
today-offered-bills = Entreprises dont vous n’avez pas encore accepté les factures (allod data gift list) :
today-contracts = Contrats bientôt renouvelés (allod contract show NOM) :
