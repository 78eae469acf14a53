demo-customer-failed = Le client fictif n’a pas pu démarrer : { $why }.
    .try = allod demo
demo-customer-runs =
    { $name } est un client fictif, et a confirmé ces mots : { $words }
    Pour voir vos demandes : allod --home { $home } request list
    Pour prêter ce que vous demandez : allod --home { $home } request answer DEMANDE --yes
    Pour l’arrêter : allod --home { $home } stop
help-demo-customer = Lancer un client fictif, qui accepte votre invitation et reste en marche
help-demo-customer-invitation = Votre invitation, qui commence par ALLOD:
