## Errors.

agent-unknown = Aucun assistant nommé « { $name } » n’est connecté.
    .try = allod assistant list
agent-name-taken = Le nom « { $name } » est déjà pris.
    .try = la même chose avec un autre nom
agent-too-many = Vous pouvez connecter { $most } assistants au plus.
    .try = allod assistant remove NOM
agent-terms = { $peer } est un assistant. Il n’emprunte que ce qu’il a demandé, sans copie, et pour 24 heures au plus.
    .try = laissez-le demander, puis : allod request answer DEMANDE
node-agent-gate = Il faut taper votre phrase de passe, pour qu’aucun assistant ne puisse le faire à votre place.
    .try = la même chose dans un terminal, ou sur la page : allod open
node-agent-unprotected = Choisissez d’abord une phrase de passe. Sans elle, un assistant pourrait tout lire sans demander.
    .try = allod passphrase
node-agent-file = Aucun assistant ne peut se connecter tant qu’Allod lit votre phrase de passe dans un fichier, car il pourrait le lire aussi.
    .try = retirez le fichier, puis relancez Allod (et réinstallez son service) sans --passphrase-file
node-agent-keyring = Aucun assistant ne peut se connecter tant que cet ordinateur garde votre phrase de passe. Décochez « Déverrouiller Allod à l’ouverture de ma session » dans les réglages.
    .try = allod open
node-agent-where = Indiquez l’entreprise qui fait tourner l’assistant, en { $most } caractères au plus.
    .try = la même chose avec --runs-at ENTREPRISE, ou --runs-at "cet ordinateur"
node-agent-keeps-passphrase = Il vous faut une phrase de passe tant qu’un assistant est connecté.
    .try = allod assistant remove NOM
node-vault-swapped = Le fichier de vos clés a été remplacé par un autre pendant qu’Allod tournait.
    .try = remettez votre propre fichier « vault », ou restaurez une sauvegarde : allod backup restore FICHIER

## The page.

agent-where = Où tourne-t-il ?
agent-label-regular = Paiements réguliers
agent-label-months = Dépenses et revenus par mois
agent-label-month = Dépenses par catégorie, { $month }
