address-other-for-carrier = Une autre adresse a été prêtée pour { $name }. Son étiquette peut différer de celle affichée ici.
# Les fiches d’une entreprise sur ses clients, à côté de ce qu’ils prêtent.

customers-column-record = Votre fiche
customers-unconnected = Non relié
customers-in-allod = Dans Allod : { $name }
downloads-form-connected = Les clients qui ne se sont jamais reliés ne figurent pas dans le fichier.
label-withdraw = Retirer
relays-lost-title = Messages perdus
relays-lost-relay = Relais
relays-lost-lead = Ces clients ont peut-être repris leurs informations. Ne les utilisez pas avant d’avoir de leurs nouvelles.
relays-check-silent = Un relais ne répond pas
relays-check-lost = Un relais a perdu des messages
relays-check-single = Ajoutez un second relais
relays-check-codes = Imprimez un nouveau code de comptoir
relays-check-certificate = Vérifiez le certificat de la passerelle
restore-key-why = Après une restauration, chaque client doit confirmer que c’est vous. Un site vérifié au préalable le fait pour tous.
restore-key-missing = Ce fichier contient une nouvelle clé qui confirme votre restauration, et Allod ne l’a pas encore vue sur votre site. Publiez-le à la place de l’ancien pour retrouver vos clients, puis vérifiez : allod admin domain
restore-key-upload = La restauration a changé ce fichier. Déposez-le à nouveau pour retrouver vos clients.
restore-key-old-file = { $site } présente encore le fichier d’avant votre restauration. Publiez le nouveau. Si vous venez de le faire, votre hébergeur peut avoir besoin de quelques minutes.
restore-key-published = Votre site confirme votre restauration. Les clients en ligne reviennent dans les dix minutes, et les autres quand ils ouvrent Allod. Ceux qui n’avaient pas vérifié ce site auparavant doivent le confirmer eux-mêmes.
secret-page-title = À ressaisir
secret-page-enter = Ressaisir
secret-page-mirror = Son URL est à ressaisir. Les suppressions attendent d’ici là.
secret-page-mirror-how = Si votre ancien Allod est arrêté pour de bon, placez l’URL dans un fichier et tapez : allod admin mirror set --url-file FICHIER
secret-page-proxy = Allod le contactera une fois le mot de passe du proxy ressaisi
secret-page-mail = Allod la lira une fois son mot de passe ressaisi
secret-page-webhook = Allod le préviendra une fois l’adresse du webhook ressaisie
secret-page-webhook-how = Les sauvegardes ne contiennent ni son adresse ni son secret. Ressaisissez l’adresse pour recevoir un nouveau secret.
page-settings-firm = Votre entreprise
## Starting, stopping and restarting a node on a computer.

starting-title = Allod est encore en train de charger vos clients.
starting-today = En attendant, des éléments qui demandent votre attention peuvent manquer ici. Vos clients et vos programmes sont déjà servis.
starting-table = En attendant, des clients peuvent manquer dans cette liste et dans la recherche.
