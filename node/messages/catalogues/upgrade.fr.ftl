# What an upgrade could not bring over.

check-upgrade = mise à jour
upgrade-notes = Après la mise à jour
upgrade-signs = Vos affiches imprimées ne fonctionnent plus. Imprimez-en de nouvelles.
    .try = allod code list, puis allod code show ID --png code.png
upgrade-domain-file = Le fichier de votre site n’est plus à jour. Publiez-le de nouveau.
    .try = allod admin domain
upgrade-invitation = Une invitation inutilisée ne fonctionne plus. Envoyez-en une nouvelle.
    .try = allod pair
upgrade-scan = Un code que vous avez scanné n’a jamais joint son entreprise. Scannez-le de nouveau.
    .try = allod pair
upgrade-check-in = Vos informations n’ont pas été envoyées à { $peer }. Scannez de nouveau son code.
    .try = allod pair
upgrade-restore = { $peer } a restauré une sauvegarde, sans votre confirmation. Demandez-lui de la restaurer de nouveau.
    .try = comparez les six mots ensemble avant d’accepter
upgrade-address = Au prochain prêt d’une adresse à { $peer }, vérifiez laquelle est prêtée.
    .try = allod loans
