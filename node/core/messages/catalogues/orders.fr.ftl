# A person's orders at a web shop

order-title = Envoyer cette commande à cette adresse ?
order-recipient = Nom sur le colis
order-recipients-name = le nom du destinataire
order-no-recipient = Indiquez le nom à mettre sur le colis. Rien n’a encore été prêté.
order-not-home = Ce n’est pas mon domicile
order-reads = { $peer } la lit pour l’étiquette, { $until }.
order-carriers = { $count ->
    [one] { $names } la reçoit.
   *[other] { $names } peuvent la recevoir.
}
order-site-keeps = Le site ne garde qu’un code et { $town }.
order-site-keeps-town = Le site ne garde qu’un code, le code postal et la ville.
order-invoice = Une facture peut garder votre nom et votre adresse aussi longtemps que la loi fiscale l’exige.
order-follows = Si vous modifiez cette adresse avant la livraison, la boutique reçoit la nouvelle.
order-send = Envoyer ici
order-type-it = Revenir saisir l’adresse
order-other-tab = Retournez à l’onglet de la boutique, et saisissez-y votre adresse.
order-failed = Cette commande ne peut pas passer par Allod
order-not-ready = Allod a d’abord besoin de vous : il est en cours de transfert ou vient d’être restauré.
order-open-allod = Ouvrir Allod
order-other-home = Allod est-il sur votre écran d’accueil ?
order-other-home-how = Si oui, ouvrez-le par son icône, choisissez « Scanner un code » et collez le lien. Saisissez ensuite votre code colis chez le marchand.
order-other-home-yes = Oui, copier le lien
order-other-home-no = Non, c’est ma première fois
order-code = Votre code colis
order-copy = Copier le code
order-copied = Copié
order-type-only = Ne le saisissez que sur { $site }.
order-town = Ville à saisir
order-country = Pays
order-finish = Il vous reste à terminer votre commande sur le site.
order-back = Revenir sur { $site }
order-list = Vos commandes
order-only = Seulement ce qu’il faut pour vos commandes
order-ended-list = Dernières commandes terminées
order-lent = Prêt { $until }
order-no-label = Aucune étiquette n’a encore été faite.
order-correct = Corriger l’adresse
order-stranded = La boutique n’a pas cette adresse. Si vous attendez le colis, donnez-la-lui autrement.
order-read = Adresse lue pour la commande { $number }.
order-given = Adresse transmise à { $names } pour la commande { $number }.
order-invoiced = Votre adresse figure sur une facture.
order-ended = Prêt terminé le { $day }
order-taken-back = Prêt arrêté le { $day }
order-given-back = Prêt rendu le { $day }
order-cannot-send = { $peer } ne peut pas envoyer votre colis sans ces informations.
order-not-cancelled = Cela n’annule pas votre commande.
order-label-made = L’étiquette est déjà faite.
order-removed = Son Allod dit avoir supprimé votre adresse pour { $count ->
    [one] la commande
   *[other] les commandes
 } { $orders }.
order-take-back-title = Reprendre { $things } à { $peer } pour la commande { $order } ?
order-goes-on = { $peer } garde vos informations pour la commande { $order }.
order-site-still-keeps = Le site garde votre ville et ce que vous y avez saisi.
order-question = Avez-vous passé la commande { $number } chez { $peer } ?
order-question-line = Demande si vous avez passé la commande { $number }
order-question-why = Elle contient un de vos codes colis, déjà utilisé ou expiré.
order-question-risk = Si quelqu’un d’autre l’a passée, un oui pourrait lui montrer votre nom et votre adresse.
order-not-mine = Ce n’est pas ma commande
order-mine = C’est la mienne, envoyer ici
