## What a large company’s screens say while its customers are being read after a start.

starting-title = Allod est encore en train de charger vos clients.
starting-today = En attendant, des éléments qui demandent votre attention peuvent manquer ici. Vos clients et vos programmes sont déjà servis.
starting-table = En attendant, des clients peuvent manquer dans cette liste et dans la recherche.

node-passphrase-not-given = Les données dans { $home } sont protégées par une phrase de passe, et aucune n’a été fournie.
    .try = le même démarrage, avec la phrase de passe
node-phrase-not-kept = Allod n’a pas été installé, car les 24 mots n’ont pas pu être enregistrés : { $detail }.
    .try = le même démarrage, qui crée de nouveaux mots
