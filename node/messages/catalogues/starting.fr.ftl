## What a large company’s screens say while its customers are being read after a start.

starting-title = Allod est encore en train de charger vos clients.
starting-today = En attendant, des éléments qui demandent votre attention peuvent manquer ici. Vos clients et vos programmes sont déjà servis.
starting-table = En attendant, des clients peuvent manquer dans cette liste et dans la recherche.
