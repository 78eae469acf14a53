## The recovery sheet, restoring with it, resuming loans, and starting again.

node-sheet-without-relay = Saisissez l’adresse du relais qui garde la sauvegarde. La fiche de secours d’un téléphone l’indique.
    .try = la même commande avec --relay URL
node-not-another-device = Ce n’est pas la fiche d’un autre de vos appareils : rien n’a été repris.
    .try = la fiche de secours du téléphone perdu
restore-sheet = Votre fiche de secours
restore-sheet-file-title = Fiche de secours Allod
restore-sheet-off = Ne la gardez pas sur ce téléphone
restore-sheet-off-how = Imprimez-la, ou rangez-la sur votre ordinateur. Quiconque l’a peut lire vos données et se faire passer pour vous.
restore-sheet-relay = Relais
restore-sheet-no-relay = Aucun relais ne garde votre sauvegarde : il vous faut aussi son fichier.
restore-sheet-where = Ne saisissez ces mots que sur { $host }, en tapant vous-même cette adresse, ou dans Allod sur votre ordinateur. Jamais après un code ou un lien.
restore-words-where = Ne les tapez que dans Allod, sur votre propre ordinateur. Aucune entreprise, aucun site, aucun code n’en a besoin.
restore-sheet-print = Imprimer
restore-sheet-copy = Copier
restore-sheet-copied = Copié
restore-sheet-done = J’ai ma fiche
restore-sheet-missing = Enregistrez-la ou imprimez-la. Sans elle, votre sauvegarde ne s’ouvre pas.
restore-check-host = Vous êtes sur <b>{ $host }</b>. Vérifiez que votre fiche indique ce site.
restore-not-after-code = Pas après un code. Fermez cette page, puis ouvrez Allod par son icône ou tapez vous-même son adresse.
restore-choose = Choisissez votre fiche de secours enregistrée
restore-text = Ou collez-la, ou tapez ses 24 mots
restore-relay = Son relais, si vous avez tapé les mots
restore-no-sheet = Choisissez votre fiche de secours, collez-la ou tapez ses 24 mots.
restore-from-file = Ma sauvegarde est un fichier
restore-file-again = Choisissez de nouveau le fichier.
restore-renew = Continuer à sauvegarder sur ce relais
restore-renew-how = Décochez si quelqu’un peut déverrouiller votre ancien téléphone : il lirait vos nouvelles sauvegardes.
restore-resume-title = Relancer vos prêts ?
restore-resume-line = Chaque prêt attend ensuite que l’entreprise confirme que c’est vous, ou trois jours. Vous pouvez reprendre tout de suite.
restore-loans-unknown = Ce sont les prêts de votre sauvegarde. Les plus récents n’y figurent pas, et un prêt repris depuis peut y figurer encore.
restore-resume-all = Tout relancer
restore-resumed = Vous avez choisi de relancer vos prêts.
restore-waiting = En attente
restore-unreached = { $peer } n’a pas répondu depuis votre restauration. Vos prêts attendent qu’Allod joigne cette entreprise et qu’elle confirme que c’est vous.
restore-not-yet = Vous ne pouvez pas encore prêter à { $peer }
restore-message-held = Une sauvegarde a été restaurée. Il partira vers son nouvel appareil une fois cela confirmé.
restore-again = Repartir de zéro
restore-again-title = Retirer vos données et repartir de zéro ?
restore-again-restore-title = Retirer vos données d’ici, puis restaurer une sauvegarde ?
restore-again-lost = Ce que perd ce téléphone
restore-again-data = { $count ->
    [0] Les informations que vous avez saisies ici.
    [one] Vos informations, vos messages, vos factures et votre lien avec une entreprise.
   *[other] Vos informations, vos messages, vos factures et vos liens avec { $count } entreprises.
}
restore-again-loans = Prêts qui continueraient
restore-again-no-take-back = Vous ne pourriez plus les reprendre ensuite. Reprenez-les ou sauvegardez d’abord.
restore-again-with-sheet = Votre sauvegarde reste au relais. Seule votre fiche de secours permet de la retrouver.
restore-again-for-good = C’est irréversible.
restore-again-do = Retirer mes données
