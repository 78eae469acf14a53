## Erreurs.

lending-to-device = { $peer } est l’un de vos appareils, et vos appareils ne se prêtent rien.
    .try = allod device list
not-a-device = Ce code ne vient pas de l’un de vos appareils. Rien n’a été associé.
    .try = allod device add
no-such-device = Aucun de vos appareils ne s’appelle { $name }.
    .try = allod device list
no-such-device-loan = Aucun de vos appareils associés n’a de prêt avec l’identifiant { $id }.
    .try = allod device list
too-many-devices = Vous pouvez associer jusqu’à { $most } appareils. Bloquez d’abord un appareil que vous n’utilisez plus.
    .try = allod device block NOM
node-devices-of-company = Seule une personne peut associer des appareils.
    .try = allod peer invite

## Sorties.

devices-none = Vous n’avez associé aucun autre appareil. Pour associer votre téléphone, tapez : allod device add
devices-invite-how = Sur votre autre appareil, ouvrez Réglages, puis Appareils, et scannez ce code. Ou tapez-y : allod device add CODE
    Il est valable jusqu’au { $expires }.
devices-invite-not-drawn = { $why ->
        [locale] Le code QR demande un terminal en UTF-8
       *[size] Cette fenêtre est trop petite pour le code QR
    }. Pour en afficher un dans votre navigateur, tapez allod open, puis ouvrez Réglages et Appareils.
devices-warning = Ne continuez que si les deux appareils sont à vous et devant vous. L’autre verra vos coordonnées et à qui vous prêtez, et pourra reprendre vos prêts. Aucune entreprise ne vous demandera jamais de le faire.
devices-paired = Vous avez confirmé { $peer }. L’association sera faite dès qu’il aura aussi confirmé cet appareil.
devices-state-linked = { $peer } est associé. Dernier contact : { $when }.
devices-state-waiting = { $peer } n’est pas encore associé et ne reçoit rien. Si cela ne change pas, bloquez-le et recommencez depuis Appareils sur les deux.
devices-state-ended = { $peer } n’est plus associé. Il a bloqué cet appareil, ou l’un des deux a été restauré à partir d’une sauvegarde.
devices-blocked = { $peer } est bloqué. Il ne reçoit plus rien de cet appareil et ne peut rien reprendre.
devices-blocked-loans = Ses propres prêts continuent. Pour y mettre fin avec sa fiche de secours : allod device lost FICHIER
devices-loan = { $peer } a { $things }. Pour le reprendre : allod device revoke { $id }
devices-loan-requested = { $peer } a { $things }. Vous avez demandé à cet appareil de le reprendre.
devices-loan-blocked = { $peer } avait { $things } lors du dernier contact avec cet appareil.
devices-loan-taken-back = Cet appareil a repris { $things } à { $peer }, qui ne le sait pas encore.
devices-loan-unsent = { delivery-word-queued }. Ouvrez Allod sur cet appareil.
devices-loan-relayed = { delivery-word-relayed }.
devices-loan-end-relayed = { delivery-word-relayed }. Un relais peut perdre un message : rouvrez Allod sur cet appareil jusqu’à la confirmation.
devices-page-ending = Vous avez repris quelque chose sur un autre appareil, et ce n’est pas encore remis
devices-also-lent = { $device } prête aussi { $things } à { $peer }. Ce prêt est distinct : vous pouvez le reprendre dans Appareils.
devices-unlisted = { $count ->
        [one] Un prêt plus ancien n’est affiché que sur cet appareil-là.
       *[other] { $count } prêts plus anciens ne sont affichés que sur cet appareil-là.
    }
devices-newer = Il a une valeur plus récente pour { $things }. Pour l’utiliser ici aussi : allod set { $line }
devices-request-delivered = { $peer } a reçu votre demande et reprend le prêt.
devices-request-waits = Votre demande attend { $peer }. Le prêt continue jusqu’à ce qu’Allod y soit de nouveau ouvert.

## Événements et historique.

event-device = { $peer } a envoyé une mise à jour
log-device-marked = a accepté d’associer les deux appareils
log-device-state = a montré ses coordonnées et la liste de ses prêts
log-device-take-back = a demandé la reprise d’un prêt

## La page.

devices-page = Appareils
devices-page-lead = Associer votre téléphone et votre ordinateur
devices-page-keeps = Vos autres appareils gardent leurs propres informations. Retirez-la aussi là-bas.
devices-page-reached = Entreprises et appareils joignables maintenant
devices-page-link = Associer un appareil
devices-page-how = Des appareils associés voient les prêts l’un de l’autre et peuvent les reprendre. Chacun garde ses données et ses 24 mots.
devices-page-linked = Associé
devices-page-seen = Dernier contact : { $when }
devices-page-theirs = Scanner le code de l’autre appareil
devices-page-ours = Ou afficher celui de cet appareil
devices-relay = Un téléphone ne peut joindre cet ordinateur que par un relais.
devices-page-show-there = Montrez plutôt le code sur votre ordinateur. Pour en montrer un ici, ce téléphone a besoin de son propre relais.
devices-page-scan = Scannez ce code avec votre autre appareil
devices-page-until = Sur cet appareil-là, ouvrez Réglages, puis Appareils. Le code est valable jusqu’à { $time }. Laissez cette page ouverte.
devices-page-words = Votre autre appareil affiche-t-il les mêmes six mots ?
devices-page-computer = Ordinateur
devices-page-lent-from = Prêté depuis { $peer }
devices-page-none-here = Vous ne prêtez rien depuis cet appareil
devices-page-take-back-title = Reprendre { $things } à { $peer } ?
devices-page-take-back-how = Le prêt continue jusqu’à ce qu’Allod tourne sur { $device }. { $peer } peut se souvenir de ce qui a été lu.
devices-page-requested-before = Vous lui avez demandé de le reprendre avant le blocage. Vous ne saurez pas s’il l’a fait.
devices-page-block = Bloquer
devices-page-block-title = Bloquer { $peer } ?
devices-page-block-what = Il ne reçoit plus rien et ne peut plus rien reprendre. Qui le détient peut se souvenir de ce qu’il a affiché.
devices-page-newer = A des informations plus récentes sur vous
devices-page-changed = au lieu de { $ours }
devices-page-adopt-how = Les entreprises que vous tenez à jour les recevront aussi.
devices-page-adopt = Les utiliser ici aussi

## Aide.

help-device = Associer, lister ou bloquer vos autres appareils, ou transférer Allod sur un nouveau
help-device-list = Lister vos autres appareils et leurs prêts
help-device-add = Associer votre téléphone ou un autre ordinateur ; à lancer sur les deux
help-device-add-code = Le code qu’affiche l’autre appareil [par défaut : afficher un code]
help-device-block = Bloquer définitivement un appareil perdu
help-device-block-name = Son nom dans allod device list
help-device-revoke = Demander à un autre appareil de reprendre l’un de ses prêts
help-device-revoke-id = L’identifiant du prêt dans allod device list
devices-page-loans-go-on = Ses propres prêts continuent.
devices-page-block-next = Ses propres prêts continuent. Vous pourrez y mettre fin juste après, avec sa fiche de secours.
devices-lost-link = Téléphone perdu ? Mettez fin à ses prêts
devices-lost-title = Mettre fin aux prêts du téléphone perdu ?
devices-lost-lead = Utilisez la fiche de secours de ce téléphone. Elle n’est pas conservée ici.
devices-lost-line = Les prêts d’un téléphone restauré avec cette fiche prennent fin aussi. Ce que vous prêtez d’ici continue.
devices-lost-do = Mettre fin à ses prêts
devices-lost-no-sheet = Je n’ai pas de fiche
devices-lost-no-sheet-how = Écrivez à chaque entreprise. Ce qu’un téléphone tient à jour expire 90 jours après la dernière ouverture d’Allod. Les autres prêts vont à leur terme.
devices-lost-outcome = Les prêts du téléphone perdu
devices-lost-delivered = { delivery-word-delivered }. Tous les prêts à { $peer } ont pris fin.
devices-lost-relayed = { delivery-word-relayed } pour { $peer }. Un relais peut perdre un message : réutilisez la fiche plus tard pour vérifier.
devices-lost-queued = Non envoyé. Impossible de joindre { $peer } ou son relais.
devices-lost-unsent = Certains prêts n’ont pas pris fin, et Allod ne réessaiera pas de lui-même.
    .try = la même commande plus tard
devices-lost-again = Réessayer
devices-lost-coverage = La sauvegarde du téléphone date du { $day }, { $time }. Écrivez à toute entreprise rencontrée depuis.
devices-lost-backup = La sauvegarde du téléphone date du { $at }. Écrivez à toute entreprise rencontrée depuis.
help-device-lost = Mettre fin à tous les prêts d’un téléphone perdu, avec sa fiche de secours
help-device-lost-sheet = La fiche enregistrée [par défaut : demander ses 24 mots, ou lire stdin]
help-device-lost-relay = Le relais qui garde sa sauvegarde, si vous tapez les mots
