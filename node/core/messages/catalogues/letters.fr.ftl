node-import-foreign-export = Ce fichier pourrait modifier vos coordonnées ou vos règles : Allod ne l’accepte pas d’une entreprise.
    .try = allod import FICHIER --dry-run
node-import-would-leave = Des fiches de ce fichier ont été écartées, car un de vos prêts pourrait les transmettre. Vous pouvez importer le fichier vous-même.
    .try = allod import FICHIER --dry-run

## Avant l’envoi.

letter-warn-erase = Votre compte chez { $peer } peut cesser de fonctionner. Votre historique, vos points et ce que vous y gardez peuvent être perdus pour de bon. Si vous voulez une copie, demandez-la d’abord. Cela ne résilie aucun contrat.
letter-warn-cancel = Le service s’arrête au dernier jour du contrat avec { $peer }, et vous payez jusque-là. Partir avant terme peut entraîner des frais. Pour l’énergie, une assurance ou un numéro de téléphone, souscrivez d’abord ailleurs.
letter-warn-restrict = Les services fournis par { $peer } qui ont besoin de vos données peuvent s’interrompre entre-temps.
letter-is-cancelled = Vous avez résilié votre contrat avec { $peer }

## Où en est une demande.

rights-state-doubtful = peut-être pas partie
letter-is-draft = Votre lettre à { $peer } est prête
letter-is-asked = Vous avez demandé à { $peer } de répondre au plus tard le { $day }
letter-is-paused = { $peer } attend votre réponse, et son délai est suspendu
letter-is-complained = Vous avez porté plainte contre { $peer }
letter-is-answered = { $peer } a répondu
letter-is-partly = { $peer } a répondu en partie
letter-is-withdrawn = Vous avez clos votre demande à { $peer }
letter-how-move = { $sure ->
    [1] { $peer } a votre ancienne adresse.
   *[0] { $peer } a peut-être votre ancienne adresse.
 } Pour l’en informer : allod letter write { SHELL($who) } rectify address --on DATE

## Aide.

help-letter-write-to = Où écrire la lettre : un dossier, ou un fichier .pdf, .eml ou .txt [sinon les trois, ici]
help-letter-write-law = Le droit de la lettre : eu, fr, uk ou california [sinon celui de votre pays]
help-letter-write-return-address = Mettre votre adresse postale sur la lettre
help-letter-write-kind = Ce que vous résiliez : subscription (abonnement), phone, energy, insurance (auto, habitation), health (mutuelle), tenancy (location vide), furnished (meublé) ou other [sinon Allod le demande]
help-letter-write-number = Votre numéro de contrat ou de client, qu’Allod retient ; pour un bail, l’adresse du logement
help-letter-write-reason = Le motif d’un préavis réduit pour votre bail
help-letter-write-price = Le montant d’un paiement, si vous y avez plusieurs contrats
help-letter-write-by = Vous avez résilié sans lettre : button (en ligne) ou insurer (par votre nouvel assureur)
help-letter-write-on = Le jour de votre déménagement, ou de la résiliation sans lettre
help-letter-show-to = Enregistrer la dernière lettre (.pdf, .eml, .txt) ou la date limite (.ics)
help-letter-answer-file = Un fichier reçu en réponse à votre lettre ; il est conservé et importé
help-letter-answer-on = Le jour où la réponse à votre lettre est arrivée [sinon aujourd’hui]
letter-move-subject = Notez ma nouvelle adresse
help-letter-answer-reply = Le message qui est la réponse, tel que le nomme allod letter show ; ses pièces jointes sont importées
letter-is-in-doubt = Votre lettre à { $peer } n’est peut-être pas partie
letter-is-bounced = Votre lettre à { $peer } est revenue
letter-from-bill = D’après votre facture { $peer } du { $day }
letter-from-undated-bill = D’après votre facture { $peer }
letter-from-document = D’après votre document { $peer } du { $day }
