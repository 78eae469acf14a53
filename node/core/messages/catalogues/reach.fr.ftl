# Comment les clients joignent une entreprise depuis l’extérieur de son réseau.

help-admin-reach = Choisir l’adresse publique donnée aux clients de votre entreprise
help-admin-reach-router = Demander à votre box de rediriger le port d’Allod, tant qu’Allod est en marche
help-admin-reach-address = Donner à vos clients une adresse publique que vous avez mise en place
help-admin-reach-address-host = Un nom ou une adresse IP, avec le port vu par vos clients si ce n’est pas celui d’Allod
help-admin-reach-off = Cesser de donner cette adresse, et faire refermer le port par la box

reach-reached = Un client vous a joint de l’extérieur le { $at }.
reach-only-by-relay = Un client vous a joint par un relais le { $at }. Aucun n’est encore passé par votre adresse publique.
reach-not-yet = Aucun client ne vous a encore joint de l’extérieur. Pour faire l’essai, utilisez votre code de comptoir depuis un autre réseau.
reach-chosen = Vos clients reçoivent désormais l’adresse { $address }. Créez un nouveau code de comptoir pour qu’il la contienne.
reach-stopped = Cette adresse n’est plus donnée à vos clients. Les codes de comptoir qui la contiennent risquent de ne plus fonctionner.
reach-left-open = Votre box n’a pas confirmé la fermeture du port. La plupart le referment dans l’heure. Vous pouvez le vérifier dans ses réglages.

node-no-public-address = « { $address } » n’est pas une adresse publique. Indiquez un nom ou une adresse IP joignable depuis Internet, comme boutique.example ou boutique.example:4001. Si vous n’en avez pas, utilisez un relais.
    .try = allod admin reach address boutique.example:4001 ; ou allod relay add URL
node-not-forwarded = { $why ->
        [silent] Votre box n’a pas répondu : le port d’Allod n’est pas redirigé. Activez l’UPnP dans ses réglages, ou utilisez un relais.
        [no_public_address] Votre box n’a pas d’adresse publique : rediriger un port ne servirait à rien. Votre fournisseur d’accès partage sans doute une même adresse entre plusieurs abonnés (CGNAT), ou un second routeur se trouve devant le vôtre. Utilisez un relais, ou demandez-lui une adresse IPv4 publique.
        [not_listening] Allod n’accepte pas de connexions depuis le réseau de votre box : il n’y a aucun port à rediriger. Vérifiez ses réglages réseau.
        [port_taken] Votre box redirige déjà le port d’Allod vers un autre appareil. Retirez cette règle dans ses réglages, ou utilisez un relais.
       *[refused] Votre box a refusé de rediriger le port d’Allod. Autorisez l’UPnP pour cet ordinateur dans ses réglages, ou utilisez un relais.
    }
    .try = allod relay add URL ; ou, une fois cela réglé : allod admin reach router

## La page.

reach-title = Comment vos clients vous joignent
reach-other-ways = Autres moyens
reach-set-up = Régler
reach-nobody = Hors de votre réseau, vos clients ne peuvent ni vous joindre ni vous prévenir quand ils reprennent leurs informations.
reach-first-title = Comment vos clients vous joindront-ils ?
reach-relay = Passer par un relais (recommandé)
reach-relay-how = Indispensable pour vos clients sur téléphone. Demandez son adresse à quelqu’un de confiance.
reach-relay-second = Ajoutez un second relais. Si le seul que vous avez tombe en panne, vous ne saurez pas ce que vos clients reprennent.
reach-router = Faire rediriger le port par votre box
reach-router-how = N’importe qui sur internet pourra alors contacter Allod sur le port { $port }. Cette page et le reste de l’ordinateur restent fermés.
reach-router-moves = Si votre fournisseur d’accès change votre adresse, il faudra imprimer un nouveau code de comptoir.
reach-router-do = Oui, demander à ma box
reach-router-on = Votre box redirige { $address } vers cet ordinateur.
reach-address = Saisir une adresse publique
reach-address-how = Elle doit mener au port { $port } de cet ordinateur, en TCP et en UDP. Ajoutez le port s’il diffère : boutique.example:4001.
reach-address-label = Nom ou adresse IP publique
