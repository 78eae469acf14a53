## The passwords and other outside secrets that no backup holds.

secret-missing-lead = Une sauvegarde ne contient aucun mot de passe. Démarrez Allod, puis redonnez ceux-ci :
secret-missing-mirror = Le miroir a de nouveau besoin de l’URL de sa base. D’ici là, il garde ce que vos clients reprennent, et ils ne reçoivent aucune confirmation de suppression.
    .try = si l’ancien Allod est arrêté pour de bon : allod admin mirror set --url-file FICHIER
secret-missing-proxy = Le proxy du relais { $name } a de nouveau besoin de son identifiant et de son mot de passe. D’ici là, Allod ne contacte pas ce relais, et rien ne peut être repris par son intermédiaire.
    .try = allod relay login { $name }
secret-missing-mail = La boîte { $name } a de nouveau besoin de son mot de passe. D’ici là, Allod n’y lit et n’y envoie aucun e-mail.
    .try = allod mail add { $name }
secret-missing-webhook = Le webhook de { $name } a de nouveau besoin de son adresse, et recevra alors un nouveau secret. D’ici là, ce système n’est pas prévenu quand un client reprend un prêt.
    .try = allod admin system webhook { $name } --url URL
secret-missing-other = { $name } a de nouveau besoin d’un mot de passe.
    .try = allod doctor

## The page.

secret-needed = À ressaisir
