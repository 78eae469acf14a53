## Erreurs.

demo-failed = La démonstration s’est arrêtée à l’étape { $step } : { $why }
    .try = allod demo
demo-no-folder = La démonstration ne peut pas créer ses fichiers dans { $folder } : { $why }.
    .try = TMPDIR=~ allod demo
demo-folder-too-long = La démonstration ne peut pas créer ses fichiers dans { $folder } : ce chemin est trop long.
    .try = TMPDIR=/tmp allod demo
demo-broke-off = La démonstration s’est arrêtée de façon inattendue.
    .try = allod demo

## Les étapes.

demo-title = Cette démonstration met en scène des personnes et des entreprises fictives, et vérifie chaque étape.
demo-pair = Ben scanne le code QR d’une boutique.
demo-words = Tous deux voient les mêmes six mots : { $words }
demo-ask = La boutique lui demande son adresse et, s’il le veut, son téléphone.
demo-lend = Ben ne prête que son adresse.
demo-reads = La boutique lit : { $address }
demo-change = Ben déménage.
demo-take-back = Ben reprend son adresse, puis déménage encore.
demo-purged = La boutique ne reçoit plus rien, et dit avoir supprimé sa copie.
demo-verify = Chacun en garde un historique complet et signé.
demo-import = Ana importe un an de paiements et ses factures, puis écrit à une entreprise.
demo-offers = Elle demande un devis à deux fournisseurs d’électricité, qui répondent.
demo-counter = Elle scanne le code du comptoir. La demande de la boutique l’attend.
demo-checkout = La boutique ajoute Allod à la page de commande de son site.

## La fin.

demo-your-turn = À vous. Ouvrez ces liens :
demo-page-ana = La page d’Ana :
demo-page-shop = La page de la boutique :
demo-page-web-shop = Le site de la boutique :
demo-try-lend = Sur la page d’Ana, ouvrez la demande de la boutique, et choisissez Prêter.
demo-try-see = Sur la page de la boutique, ouvrez le dernier client en attente pour voir son adresse.
demo-try-take-back = Sur la page d’Ana, ouvrez la boutique, et choisissez Tout reprendre. Son adresse disparaît de la page de la boutique.
demo-try-order = Sur le site, choisissez Utiliser Allod, et commandez. Voyez ce que le site a enregistré, puis collez le code sur la page de la boutique.
demo-stays = Appuyez sur Ctrl-C pour arrêter la démonstration et supprimer ses données.
demo-stopped = La démonstration est terminée, car l’un de ses Allod a été arrêté.
demo-kept = Pour arrêter la démonstration et supprimer ses données : { $stop }
demo-ended = Tout a fonctionné. Pour essayer dans votre navigateur : allod demo --keep

## Le monde fictif.

demo-shop = Épicerie du Coin
demo-reason = Nous livrons à vélo le mardi et le vendredi.
demo-quote-request = Une électricité moins chère
demo-tariff-current = Tarif de base
demo-tariff-fixed = Prix fixe deux ans
demo-tariff-green = Tout vert

## La boutique en ligne.

demo-web-banner = <b>Ceci est une démonstration.</b> Vous êtes Ana, sur un site fictif. Rien n’est payé ni expédié.
demo-web-checkout = Votre commande
demo-web-product = Panier de fruits, livré
demo-web-price = 24,00 €
demo-web-name = Nom
demo-web-street = Rue
demo-web-postcode = Code postal
demo-web-city = Ville
demo-web-country = Pays
demo-web-order = Commander
demo-web-opening = Ouverture de l’Allod d’Ana…
demo-web-stored = Tout ce que ce site a enregistré
demo-web-paste = Préparez maintenant le colis. Copiez la rue ci-dessous, et collez-la au comptoir de la boutique avec le numéro de commande { $order }.
demo-web-typed = Vous avez saisi cette adresse, et le site la garde. Commandez de nouveau avec Allod pour voir la différence.
demo-web-order-number = Commande { $order }
demo-web-again = Autre commande
demo-web-counter = Ouvrir le comptoir

## Aide.

help-demo = Essayer Allod avec un foyer et une boutique fictifs
help-demo-keep = Laisser la démonstration tourner en arrière-plan
help-demo-more = Dans un terminal, la démonstration donne des liens vers la page d’Ana, celle de la boutique et son site, puis tourne jusqu’à Ctrl-C. Sans terminal, ou avec --json, elle vérifie seulement chaque étape. Elle n’ouvre jamais vos propres données.
help-demo-host = Faire tourner les personnes et les entreprises d’une démonstration
