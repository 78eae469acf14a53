page-now-import-how = Un relevé bancaire révèle vos contrats et leurs hausses.

page-import-lead = Les fichiers sont lus sur cet ordinateur, et ne sont envoyés à personne.
page-import-choose = Choisissez des fichiers ou une archive, ou déposez-les ici
page-import-others = { $count ->
    [one] un autre
   *[other] { $count } autres
 }
page-import-companies = Entreprises trouvées
page-import-health = Santé
page-import-kind-self = Laisser Allod trouver
page-import-where = Où trouver ces fichiers
page-table-title = Comment lire { $file } ?
page-table-lead = Rien ne change avant que vous ayez vérifié le résultat.
page-table-answer = Indiquer comment le lire
page-table-cells = Le fichier commence ainsi
page-table-questions = Vos choix
page-table-others = Changer autre chose
page-table-show = Voir l’aperçu
page-table-more = Il reste un doute. Voyez les questions ci-dessous.
page-table-check = Ces paiements sont-ils exacts ?
page-table-no-payments = Ces lignes ne compteront pas comme des paiements
page-table-check-readings = Ces relevés sont-ils justes ?
page-import-replace = Remplacer mes valeurs par celles de ce fichier
page-table-remembers = Le prochain fichier de ce format sera lu de la même façon.
page-table-read = Comment Allod le lit
page-table-read-as-before = Lu comme vous l’aviez indiqué pour un fichier précédent
page-table-correct = Le lire autrement
page-import-passed-over = { $count ->
        [one] Un fichier de l’archive a été laissé de côté
       *[other] { $count } fichiers de l’archive ont été laissés de côté
    }
page-import-brought = Imports récents
page-import-nothing = Rien n’a été importé
page-import-new = { $count ->
    [0] Rien de nouveau
    [one] Un nouvel élément
   *[other] { $count } nouveaux éléments
 }
page-import-files = { $read ->
        [one] { $read } fichier sur { $count } a été lu
       *[other] { $read } fichiers sur { $count } ont été lus
    }
page-import-is-new = Nouveau
page-import-changed = Modifié
page-import-before = Inchangé
page-import-left-out = Laissé de côté ou à vérifier
page-import-held = { $count ->
    [one] Une valeur diffère de celle que vous avez saisie ou prêtée. Elle reste en place jusqu’à votre choix.
   *[other] { $count } valeurs diffèrent de celles que vous avez saisies ou prêtées. Elles restent en place jusqu’à votre choix.
 }
page-import-unnamed = un fichier
page-held-title = Quelle valeur garder ?
page-held-lead = Seules les valeurs surlignées sont gardées. Les changements sont envoyés à ceux qui les ont.
page-held-have = Actuelle · { $peers } { $count ->
    [one] l’a.
   *[other] l’ont.
 }
page-held-own = Actuelle
page-held-get = Serait aussi envoyé à { $peers }.
page-held-kept = { $count ->
        [0] Tout reste comme avant.
        [one] La nouvelle valeur est enregistrée. Les entreprises la recevront si elles sont joignables.
       *[other] Les { $count } nouvelles valeurs sont enregistrées. Les entreprises les recevront si elles sont joignables.
    }
page-undo-held = Annuler aussi ce que d’autres ont ?
page-undo-held-how = Tout le reste est annulé. Ceux qui ont ces informations recevraient de nouveau les anciennes valeurs.
page-undo-held-do = Annuler cela aussi
page-import-pdf = C’est un relevé bancaire ? Récupérez-le au format CSV auprès de votre banque.
page-undo-title = Annuler cet import ({ $file }) ?
page-undo-when = Importé
page-undo-new = Éléments à supprimer
page-undo-changed = Éléments à rétablir
page-undo-by-hand = Vos modifications depuis sont conservées, et le fichier aussi.
page-undo-do = Annuler l’import
page-undone = Annulé
page-undone-now = L’import est annulé.
