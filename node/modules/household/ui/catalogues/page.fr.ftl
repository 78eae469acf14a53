page-total = Total
page-edit-details = Modifier toutes les informations

page-move-link = Je déménage
page-move-take-back = Reprenez d’abord votre adresse
page-moved-has = Reçue
page-moved-away = Injoignable { $since }. L’adresse partira à son retour, si cet ordinateur est allumé.
page-first-try = Vos paiements réguliers
page-first-try-file = Un relevé de votre banque
page-first-try-where = Sur le site de votre banque, cherchez « Exporter » ou « Télécharger », puis choisissez CSV ou OFX. Prenez autant de mois que possible.
page-first-try-skip = Passer
page-first-try-none = Allod ne peut lire aucun paiement dans ce fichier. Il lit les formats CSV, OFX, QIF et CAMT, mais pas les PDF.
page-first-try-later = Allod n’est pas sûr du sens de chaque colonne. Il vous le demandera après les prochaines étapes.
page-first-try-not-kept = Rien n’est enregistré avant le choix d’une phrase de passe et la copie de vos 24 mots.
page-first-try-keep = Enregistrer et continuer
page-first-try-other = Utiliser un autre fichier
page-first-try-kept = Votre relevé a été importé.
page-first-try-not-in = Votre relevé n’est pas encore importé.
