# What an upgrade could not bring over. A note stays after its user has acted, so each is true then too.

check-upgrade = mise à jour
upgrade-notes = Après la mise à jour
upgrade-signs = Les affiches imprimées avant la mise à jour ne fonctionnent plus. Imprimez-en de nouvelles.
    .try = allod code list, puis allod code show ID --png code.png
upgrade-domain-file = Publiez de nouveau le fichier de votre site, si ce n’est pas fait depuis la mise à jour.
    .try = allod admin domain
upgrade-invitation = Une invitation d’avant la mise à jour ne fonctionne plus. Envoyez-en une nouvelle.
    .try = allod pair
upgrade-scan = Un code scanné avant la mise à jour n’a jamais joint son entreprise. Scannez-le de nouveau.
    .try = allod pair
upgrade-check-in = Votre dernier scan chez { $peer } avant la mise à jour n’a pas été envoyé. Scannez de nouveau son code.
    .try = allod pair
upgrade-earlier-address = { $peer } a déjà reçu une autre de vos adresses, que l’historique du prêt ne montre plus.
    .try = demandez son effacement : allod message send { $peer }
upgrade-address = Au prochain prêt d’une adresse à { $peer }, vérifiez laquelle est prêtée.
    .try = allod loans
upgrade-older-peer = { $peer } doit mettre Allod à jour. D’ici là, seules vos reprises lui parviennent.
    .try = demandez-lui de mettre Allod à jour
