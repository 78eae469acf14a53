## Transférer Allod sur un autre appareil, dans le terminal : erreurs.

cli-relocation-no-relay = Allod ne connaît aucun relais par lequel envoyer vos données. Indiquez-en un, ou transférez-les par fichier.
    .try = allod device move out --relay URL
cli-relocation-code-typed = Ne mettez pas le code dans la commande, où d’autres programmes peuvent le lire. Allod vous le demandera.
    .try = allod device move in
cli-relocation-not-staged = Aucune donnée n’attend ici la fin de son transfert.
    .try = allod device move in

## Sortie.

relocation-ask-relay = Allod va cesser de fonctionner ici et envoyer toutes vos données, scellées, par { $relay }. Il les effacera ici dès que votre nouvel appareil les aura. Lancer le transfert ?
relocation-ask-file = Allod va cesser de fonctionner ici et sceller toutes vos données pour la clé { $key }. Votre nouvel appareil affiche-t-il la même clé ?
relocation-ask-erase = Effacer toutes vos données de cet ordinateur ? Ne le faites que si Allod fonctionne sur votre nouvel appareil.
relocation-ask-discard = Le transfert vers cet ordinateur n’a pas abouti. Effacer la copie de vos données qui s’y trouve ? Ne le faites que si Allod fonctionne sur un autre appareil.
relocation-ask-code = Le code de votre ancien appareil :{" "}
relocation-state-preparing = Allod ne fonctionne plus ici, et vos données ne sont pas encore prêtes pour votre nouvel appareil.
    .try = patientez un instant, ou : allod device move cancel
relocation-state-waiting = Allod ne fonctionne plus ici et attend votre nouvel appareil.
relocation-state-file = Allod ne fonctionne plus ici. Apportez le fichier à votre nouvel appareil.
    .try = une fois Allod lancé là-bas : allod device move erase ; seulement s’il n’y a jamais démarré : allod device move cancel --force
relocation-state-silent = { $relay } ne répond pas. Allod continue d’essayer.
    .try = patientez ; seulement si Allod n’a jamais démarré sur votre nouvel appareil : allod device move cancel --force
relocation-state-arrived = Votre nouvel appareil a pris le relais.
    .try = quand vous aurez fait ce qui suit : allod device move erase
relocation-state-erasing = Allod a été transféré sur votre nouvel appareil. Il va s’arrêter et effacer vos données ici.
relocation-code-how = Sur le nouvel ordinateur, tapez allod device move in et saisissez ce code. Sur un téléphone, choisissez « Transférer depuis un autre appareil ». Ne le donnez à personne : ce code permet de prendre toutes vos données.
relocation-code-not-drawn = { $why ->
        [locale] Pour voir aussi un code QR, tapez allod device move dans un terminal en UTF-8.
       *[size] Agrandissez cette fenêtre et tapez allod device move pour voir aussi un code QR.
    }
relocation-file-written = Allod ne fonctionne plus ici. Apportez { $file } à votre nouvel appareil, et ouvrez-le avec allod device move in FICHIER. Une fois Allod lancé là-bas, effacez-le ici avec : allod device move erase
relocation-key-written = La clé de cet appareil est { $key }. Apportez { $file } à votre ancien appareil, et tapez-y : allod device move out FICHIER --key CLÉ
relocation-cancelled-for = Pour reprendre ce prêt, Allod a annulé votre transfert vers un autre appareil. Le code du transfert ne fonctionne plus.
    .try = pour relancer le transfert : allod device move out
relocation-arrived = Le transfert de { $name } vers { $home } est terminé, avec toutes les données et tous les prêts.
relocation-discarded = La copie qui se trouvait sur cet ordinateur a été retirée.
relocation-arrived-company = Vos clients vous joignent par vos relais, ou à votre ancienne adresse si cet ordinateur la reprend. Réglez de nouveau la page de vos employés et le certificat de la passerelle, si vous les utilisez.
relocation-arrived-next = Tapez ensuite allod start.

## Aide.

help-device-move = Transférer Allod sur un autre ordinateur ou un téléphone, sans rien mettre en pause
help-device-move-more = Tapez allod device move out sur l’ancien ordinateur, puis allod device move in et allod start sur le nouveau. Seule, cette commande montre où en est le transfert. Sans relais, ou avec plus de 4 Mio de données, commencez par allod device move key sur le nouvel ordinateur.
help-device-move-out = Arrêter Allod sur cet ancien ordinateur, et afficher un code ou enregistrer un fichier pour le nouveau
help-device-move-out-file = Le fichier à créer, pour un transfert sans relais
help-device-move-out-key = Le fichier enregistré par allod device move key sur le nouvel ordinateur
help-device-move-out-relay = Le relais par lequel envoyer vos données scellées [par défaut : un de ceux que vous utilisez]
help-device-move-in = Recevoir vos données sur le nouvel ordinateur, avec le code ou le fichier
help-device-move-in-file = Le fichier enregistré par allod device move out [par défaut : demander le code, ou le lire sur stdin]
help-device-move-in-passphrase-file = Lire la nouvelle phrase de passe dans ce fichier
help-device-move-in-no-passphrase = Ne pas utiliser de phrase de passe : qui peut lire le dossier peut lire vos données
help-device-move-in-force = Terminer un transfert que le relais ne peut pas confirmer ; seulement si Allod ne tourne sur aucun autre appareil avec ces données
help-device-move-key = Enregistrer la clé nécessaire à un transfert par fichier ; à lancer sur le nouvel ordinateur
help-device-move-key-file = Le fichier à créer ; il ne contient aucun secret
help-device-move-cancel = Remettre Allod en marche sur cet ancien ordinateur, sauf si le nouvel appareil l’a déjà remplacé
help-device-move-cancel-force = Annuler même sans pouvoir le vérifier ; seulement si Allod n’a jamais démarré sur le nouvel appareil
help-device-move-erase = Effacer vos données de cet ordinateur une fois Allod lancé sur l’autre appareil
