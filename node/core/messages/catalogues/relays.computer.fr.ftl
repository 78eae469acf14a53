## Erreurs.

relays-needs-area = --sell demande aussi --area, qui indique où vous vendez.
    .try = allod relay add { $relay } --sell { $sell } --area { $area }
relays-needs-sell = --area demande aussi --sell, qui indique ce que vous vendez.
    .try = allod relay add { $relay } --sell { $sell } --area { $area }
relays-no-login = Aucun terminal ne permet de demander l’identifiant et le mot de passe du proxy.
    .try = placez IDENTIFIANT:MOT_DE_PASSE dans un fichier, puis : allod relay login { $relay } --login-file FICHIER

## Sortie.

relays-sees-proxy = Le relais voit l’adresse IP de votre proxy, quand vous êtes en ligne et avec quelles adresses vous échangez. Il ne peut pas lire ce que vous prêtez.
relays-add-ask = Contacter { $relay }, et l’utiliser désormais ?
relays-none-own = Vous n’avez ajouté aucun relais vous-même. Pour en ajouter un : allod relay add URL
relays-needs-login = mot de passe du proxy à ressaisir
relays-ask-login = Accès à { $proxy }, sous la forme IDENTIFIANT:MOT_DE_PASSE :
relays-proxy-kept = Il garde son proxy, { $proxy }. Pour le contacter directement, ajoutez-le avec --no-proxy.
relays-column-relay = Relais
relays-column-state = En ce moment
relays-column-sells = Vous vendez
relays-column-areas = Où
relays-column-proxy = Proxy
relays-column-shared = Relais en commun
relays-accept-names = À défaut de liaison directe, cette invitation passe par { $count ->
    [one] le relais { $relays }. Il voit
   *[other] les relais { $relays }. Ils voient
 } votre adresse IP et les moments où vous échangez, mais pas ce que vous prêtez.
relays-accept-ask = Continuer ?

## Ce qui se vend sur un relais, et ses pannes.

relays-column-allowance = Quota (clients)
