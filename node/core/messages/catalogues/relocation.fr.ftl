## Transférer Allod sur un autre appareil : erreurs sur l’ancien.

relocation-under-way = Allod est en cours de transfert vers un autre appareil. Ici, vous pouvez seulement consulter vos données, à moins d’annuler le transfert.
    .try = allod device move
relocation-none = Aucun transfert vers un autre appareil n’est en cours.
    .try = allod device move out
relocation-over = Votre nouvel appareil a déjà pris le relais : cela ne peut se faire que là-bas.
    .try = la même chose sur votre nouvel appareil
node-relocation-not-cancelled = Rien n’a été repris, car Allod est en cours de transfert et n’a pas pu l’annuler. Reprenez ce prêt sur votre nouvel appareil.
    .try = la même chose sur votre nouvel appareil ; si Allod n’y fonctionne pas : allod device move
node-relocation-of-shard = Les données de cette entreprise sont dans PostgreSQL : il n’y a rien à transférer. La nouvelle machine n’a qu’à rejoindre cette base.
    .try = allod admin store join --help
node-relocation-by-login = Allod ne se transfère que depuis l’ordinateur sur lequel il tourne.
    .try = allod device move out
node-relocation-bad-key = Ce n’est pas une clé de votre nouvel appareil.
    .try = sur le nouvel appareil : allod device move key FICHIER
node-relocation-too-large = Vos données dépassent les { $mib } Mio qu’un relais accepte. Rien n’a changé. Transférez-les plutôt par fichier.
    .try = sur le nouvel appareil : allod device move key FICHIER
node-relocation-over-limit = { $relay } a atteint une de ses limites, et ne peut pas prendre vos données aujourd’hui. Rien n’a changé. Transférez-les plutôt par fichier.
    .try = sur le nouvel appareil : allod device move key FICHIER
node-relocation-undecided = { $relay } n’a plus vos données et ne peut pas montrer si votre nouvel appareil les a reçues. Regardez sur cet appareil.
    .try = si Allod y tourne : allod device move erase ; s’il n’y a jamais démarré : allod device move cancel --force
node-relocation-by-file = Allod ne sait pas si votre nouvel appareil a utilisé le fichier. Il n’a donc pas annulé le transfert.
    .try = seulement si Allod n’y a jamais démarré : allod device move cancel --force
node-relocation-not-arrived = Rien ne montre que votre nouvel appareil a vos données. Allod les garde donc ici.
    .try = allod device move
node-relocation-home-gone = Les données de { $home } ont été transférées sur un autre appareil, et ne sont plus ici.
    .try = Allod sur votre nouvel appareil

## Erreurs sur le nouvel appareil.

node-relocation-bad-code = Ce n’est pas un code de transfert complet. Il commence par « move » et finit par l’adresse d’un relais.
    .try = copiez-le de nouveau depuis votre ancien appareil
node-relocation-not-found = { $relay } n’a rien sous ce code.
    .try = vérifiez le code, et que votre ancien appareil l’affiche toujours
node-relocation-proxy-unusable = Ce code ne fonctionne qu’à travers le proxy { $proxy }, que cet appareil ne peut pas utiliser. Le relais n’a pas été contacté.
    .try = annulez le transfert sur votre ancien appareil, et transférez vos données par fichier
node-relocation-proxy-login = Le proxy { $proxy } demande votre identifiant et votre mot de passe. Saisissez de nouveau le code, en les mettant à la place de USER:PASSWORD.
    .try = allod device move in
node-relocation-used = Un autre appareil a déjà utilisé ce code.
    .try = Allod sur cet appareil ; s’il reste une copie ici : allod device move erase
node-relocation-cancelled = Ce transfert a été annulé sur votre ancien appareil.
    .try = lancez-y un nouveau transfert, puis saisissez son code avec : allod device move in
node-relocation-outdated = Vous avez repris un prêt sur votre ancien appareil pendant le transfert. Saisissez de nouveau le code pour recevoir les données à jour.
    .try = allod device move in
node-relocation-unconfirmed = Vos données sont ici, mais { $relay } ne peut pas confirmer que votre ancien appareil s’est arrêté pour de bon. Regardez sur cet appareil.
    .try = seulement si Allod n’y est plus : allod device move in --force
node-relocation-of-another = D’autres données attendent déjà ici la fin de leur transfert.
    .try = allod device move in, avec le code de ce transfert
node-relocation-unfinished = Votre transfert a été interrompu, et rien n’est perdu. Saisissez de nouveau le code, sauf si vous avez repris votre ancien appareil.
    .try = allod device move in
node-relocation-staged = Vos données sont ici, mais le relais n’a pas répondu avant la fin du transfert. Rien n’est perdu.
    .try = allod device move in
node-relocation-not-lost = Allod garde cette copie, qui est peut-être la seule. Le relais n’indique ni que le transfert a été annulé, ni qu’un autre appareil l’a terminé.
    .try = allod device move in
node-relocation-of-company = Une entreprise ne se transfère que sur un ordinateur. Rien n’a changé.
    .try = allod device move in
node-relocation-no-file = Ce n’est pas un fichier de transfert.
    .try = le fichier enregistré par allod device move out sur votre ancien appareil
node-relocation-other-key = Ce fichier a été créé pour la clé d’un autre appareil, ou il a déjà servi.
    .try = l’appareil et le dossier qui ont créé la clé
node-relocation-other-version = Vos deux appareils n’ont pas la même version d’Allod. Rien n’a été transféré.
    .try = la même version sur les deux
node-relocation-damaged = Vos données sont arrivées incomplètes ou modifiées. Rien n’a été transféré.
    .try = copiez de nouveau le fichier, ou annulez le transfert et lancez-en un autre
node-relocation-unread = Impossible de lire le fichier : { $detail }.
    .try = copiez de nouveau le fichier

## Le terminal et la page.

relocation-cancelled = Le transfert est annulé. Allod fonctionne de nouveau ici.
relocation-proxy = Votre nouvel appareil ne contactera le relais qu’à travers votre proxy { $proxy }, qui doit donc y fonctionner aussi. Un téléphone ne peut pas l’utiliser : passez alors par un fichier.
relocation-repeat = Votre nouvel appareil ignore peut-être ce que vous avez repris à { $peers } pendant le transfert. Reprenez-le aussi là-bas.
relocation-state-unreachable = { $relay } ne répond pas. Allod continue d’essayer.

## La page de l’ancien appareil.

relocation-setting = Transférer sur un autre appareil
relocation-setting-how = Pour un nouveau téléphone, ordinateur ou serveur
relocation-question = Transférer Allod sur un autre appareil ?
relocation-lead = Vos données et vos prêts vous suivent. Rien n’est mis en pause, et personne n’a à confirmer.
relocation-iphone = Passer sur l’écran d’accueil
relocation-iphone-lead = Allod y garde vos données et peut vous prévenir. Vos prêts continuent.
relocation-through = Envoi scellé par
relocation-other-way = Choisir un relais ou un fichier
relocation-relay = Adresse du relais
relocation-key-file = Ou la clé de votre nouvel appareil
relocation-key-file-how = Un fichier se passe de relais, et convient aux données volumineuses.
relocation-no-way = Saisissez l’adresse d’un relais, ou choisissez la clé de votre nouvel appareil.
relocation-line = Allod s’arrête ici, puis s’efface une fois le transfert terminé.
relocation-begin = Lancer le transfert
relocation-preparing = Préparation du transfert
relocation-code-title = Saisissez ce code sur votre nouvel appareil
relocation-code-how-page = Ouvrez-y Allod et choisissez « Transférer depuis un autre appareil ».
relocation-code = Votre code
relocation-code-secret = Ne le donnez à personne. Ce code permet de prendre toutes vos données.
relocation-copy = Copier
relocation-copied = Copié
relocation-iphone-copy = Copiez ce code
relocation-iphone-add = Touchez Partager, puis Sur l’écran d’accueil
relocation-iphone-paste = Ouvrez Allod par son icône et collez le code
relocation-cancel = Annuler le transfert
relocation-file-title = Apportez ce fichier à votre nouvel appareil
relocation-file-key = Vérifiez qu’il affiche la même clé : { $key }
relocation-take-back = Annuler le transfert et reprendre un prêt
relocation-cancels = Cela annule votre transfert vers un autre appareil
relocation-runs-there = Allod fonctionne sur mon nouvel appareil
relocation-erase-line = Allod effacera toutes vos données de cet appareil, sans retour possible.
relocation-erase = Effacer ici
relocation-never-ran = Allod n’a jamais démarré sur mon nouvel appareil
relocation-force-line = Si Allod tourne quand même sur les deux appareils, les autres cesseront de partager avec les deux.
relocation-force = Garder cet appareil
relocation-moved = Transfert terminé
relocation-erasing = Allod est maintenant sur votre nouvel appareil, et s’efface d’ici.
relocation-gone = Allod a été transféré. Vos données ne sont plus ici.
relocation-gone-iphone = Allod a été transféré. Ouvrez-le par son icône, et scannez-y les codes.

## La page du nouvel appareil.

relocation-in = Transférer depuis un autre appareil
relocation-in-how = Sur votre ancien appareil, ouvrez Réglages et choisissez « Transférer sur un autre appareil ».
relocation-in-own = N’utilisez qu’un code affiché par votre propre appareil.
relocation-in-do = Transférer ici
relocation-in-file = Utiliser plutôt un fichier
relocation-in-key = Donnez la clé de cet appareil à l’ancien. Choisissez ensuite le fichier qu’il enregistre.
relocation-in-key-is = La clé de cet appareil est { $key }.
relocation-in-key-save = Enregistrer la clé
relocation-in-choose = Le fichier de votre ancien appareil
relocation-in-safari = Vous utilisiez Allod dans Safari ?
relocation-in-safari-how = Dans Safari, ouvrez les réglages d’Allod et choisissez « Passer sur l’écran d’accueil ».
relocation-in-done = Allod est maintenant ici, avec toutes vos données et tous vos prêts.
relocation-in-done-iphone = Désormais, scannez les codes dans Allod. L’appareil photo ouvrirait Safari.
relocation-staged = Votre transfert n’est pas terminé
relocation-staged-how = Vos données sont ici. Réessayez, sauf si vous avez repris votre ancien appareil.
relocation-staged-again = Réessayer
relocation-staged-gone = Allod n’est plus sur mon ancien appareil
relocation-staged-force = Démarrer ici quand même
relocation-staged-kept = J’utilise toujours Allod sur un autre appareil
relocation-staged-remove = Retirer cette copie
