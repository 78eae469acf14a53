letter-needs-kind = Indiquez le type de contrat : subscription (abonnement), phone (téléphone, internet), energy, insurance (auto, habitation), health (mutuelle), tenancy (location vide), furnished (meublé) ou other.{ $has-guess ->
    [yes] { " " }D’après vos paiements à { $peer }, Allod suppose : { $guess }.
   *[no] { "" }
 }
    .try = la même commande avec --kind TYPE
letter-none-written = Vous avez résilié ce contrat sans lettre.
    .try = allod letter show { $id }
letter-earlier-open = Votre demande du { $day } est toujours en cours : { $what }
letter-by-email = Par e-mail, à { $to }
letter-by-email-hint = Vérifiez que votre messagerie affiche tout le texte.
letter-by-post = Par la poste : { $to }
letter-by-post-hint = Vous imprimez la lettre et la signez. Un recommandé prouve la date de réception.
letter-by-form = { $has-to ->
    [yes] En ligne, sur { $to }
   *[no] Dans le formulaire de son site
 }
letter-by-form-hint = Vous copiez le texte et le collez dans le formulaire.
letter-by-registered = En recommandé avec avis de réception : { $to }
letter-by-registered-hint = Vous imprimez la lettre, la signez à la main et l’envoyez en recommandé. Gardez l’avis de réception, car le préavis court à partir de sa date.
letter-by-hand = En main propre, contre signature
letter-by-hand-hint = Vous l’imprimez en deux exemplaires et la signez. Faites dater et signer le vôtre à la remise.

## Résilier un contrat.

letter-cancel-title = Résilier chez { $peer } ?
letter-which-kind = Quel type de contrat chez { $peer } ?
letter-ask-kind = De quel type s’agit-il ?{ $has-guess ->
    [yes] { " " }[Allod suppose : { $guess }]
   *[no] { "" }
 }
letter-kind-subscription = Un abonnement ou une adhésion
letter-kind-phone = Téléphone ou internet
letter-kind-energy = Électricité ou gaz
letter-kind-insurance = Assurance auto ou habitation
letter-kind-health = Complémentaire santé
letter-kind-tenancy = La location d’un logement vide
letter-kind-furnished = La location d’un logement meublé
letter-kind-other = Autre chose
letter-other-kind = Un autre type de contrat
letter-which-price = Quel contrat ?
letter-rule = Ce que dit la loi
letter-rule-read = Lire le texte
letter-instead-title-button = Résilier plutôt sur son site
letter-instead-button = Si { $peer } permet de souscrire en ligne, la loi lui impose d’y proposer un bouton de résiliation. Cherchez sur son site ou dans son application, et gardez la confirmation.
letter-instead-title-insurer = Laisser plutôt un nouvel assureur résilier
letter-instead-insurer = Si votre contrat avec { $peer } a plus d’un an, donnez son numéro à votre nouvel assureur. Il le résilie et veille à ce que votre couverture ne s’interrompe pas.
letter-done-button = J’ai résilié en ligne aujourd’hui
letter-done-insurer = Mon nouvel assureur a résilié aujourd’hui
letter-number = Votre numéro de contrat ou de client
letter-home = L’adresse du logement que vous quittez
letter-home-hint = (l’ancienne, avec l’étage ou le numéro d’appartement)
letter-reason = Motif d’un préavis d’un mois
letter-reason-hint = (par exemple « zone tendue », avec justificatif ; sinon trois mois)
letter-direct-notice = { $peer } ne reçoit que votre résiliation et ce numéro.
letter-goes-to = Destinataire : { $to }
letter-contract-email = L’e-mail de son service client
letter-paper-address = L’adresse postale de votre bailleur
letter-ends-correct = Corriger la date de fin
letter-goes-on = Je garde le contrat
letter-goes-on-hint = Allod le compte de nouveau comme en cours. { $peer } n’en saura rien, et peut encore y mettre fin.
letter-next-send = Lettre prête à envoyer
letter-next-resume = Votre réponse est attendue
letter-next-remind = Toujours pas de réponse
letter-next-complain = Une plainte est prête ({ $to })
letter-next-inquire = Demandez où en est votre plainte ({ $to })
letter-next-reply = Réponse attendue d’ici le { $day }

## Le terminal.

letter-ask = Enregistrer cette lettre, pour l’envoyer vous-même ?
letter-written = Enregistré : { $files }
letter-column-from-arrival = Compté depuis la réception
letter-column-from-estimate = Compté depuis la réception probable
letter-column-from-sending = Compté depuis l’envoi
letter-column-confirm-by = Accusé de réception dû le
letter-column-extendable = Prolongeable jusqu’au
letter-column-complain-after = Plainte possible après le
letter-column-complain-to = Destinataire de la plainte
letter-column-update-by = Nouvelles attendues d’ici le
letter-column-end = Date de fin
letter-column-likely-end = Date de fin probable
letter-column-missing = Semble sans réponse
letter-column-records = Fiches importées
letter-how-send = Allod ne l’enverra pas. Une fois la lettre partie : allod letter sent { $id } --by email (ou post, ou form)
letter-how-post = Allod ne l’enverra pas. Une fois le recommandé parti : allod letter sent { $id } --by post
letter-how-instead = Une fois que c’est fait : allod letter write { SHELL($who) } cancel --kind { $kind } --by { $by }
letter-how-country = Pour avoir la règle de votre pays : allod set contact/me/country=PAYS
letter-how-return = La lettre ne donne pas votre adresse postale. Pour un envoi sur papier, ajoutez --return-address.
letter-how-resume = Une fois que vous avez répondu : allod letter resume { $id }
letter-how-remind = Pour écrire une relance : allod letter remind { $id }
letter-how-complain = Pour écrire une plainte : allod letter complain { $id }
letter-how-answer = Quand la réponse arrive : allod letter answer { $id } done --file FICHIER
help-letter-ends = Noter la date de fin d’un contrat que vous avez résilié
help-letter-ends-day = La date de fin
help-letter-sent = Noter que la dernière lettre est partie, ce qui fait courir son délai
help-letter-sent-on = Le jour de l’envoi [sinon aujourd’hui]
help-letter-sent-received = Le jour de la réception, si vous le connaissez
help-letter-sent-by = email, post, form (sur un site) ou hand (en main propre) ; pour un contrat, aussi button ou insurer
help-letter-remind = Écrire une relance quand la réponse tarde ou est incomplète
help-letter-remind-text = Ce qui manque, avec vos mots
help-letter-remind-to = { help-letter-write-to }
help-letter-complain = Écrire une plainte au destinataire prévu par la loi
help-letter-complain-text = Ce qui ne va pas, avec vos mots
help-letter-complain-to = { help-letter-write-to }
help-letter-complain-named = L’entreprise peut savoir qui se plaint
help-letter-pause = Suspendre le délai tant que l’entreprise vous attend (sauf en Californie)
help-letter-pause-on = Le jour de sa question [sinon aujourd’hui]
help-letter-resume = Faire repartir un délai suspendu
help-letter-resume-on = Le jour de votre réponse [sinon aujourd’hui]

## La page.

letter-their-email = Son adresse e-mail
letter-their-address = Ou son adresse postale
letter-your-name = Vos prénom et nom
letter-where-you-live = Le droit du lieu où vous vivez
letter-language = La langue de la lettre
letter-settings = Droit et langue
letter-needs-country = Choisir son pays pour obtenir une adresse
letter-sending = Envoi
letter-reference = Référence
letter-reply-due = Réponse due le
letter-reply-asked-by = Réponse demandée pour le
letter-end-unknown = Inconnue
letter-if-today = Si votre résiliation arrive aujourd’hui
letter-clock = Calcul du délai
letter-questions = Vos questions
letter-record-reply = Enregistrer une réponse
letter-answer-says = Que dit-elle ?
letter-do-review = Relire
letter-sender-verified = Expéditeur vérifié
letter-mail-twice = Elle peut arriver deux fois.
letter-title-request = Votre lettre
letter-title-reminder = Votre relance
letter-title-complaint = Votre plainte
letter-complaint-lead = Destinataire : { $authority }. Joignez vos preuves de réception et les réponses reçues.
letter-enclosed = Pièces jointes
letter-named = L’entreprise peut savoir qui je suis
letter-named-hint = Sans votre nom, il est difficile de l’interroger sur votre cas.
letter-update = Mettre la lettre à jour
letter-change = Modifier
letter-discard = Abandonner
letter-back = Votre demande
letter-read = Lire la lettre
letter-as-pdf = PDF
letter-as-eml = Brouillon d’e-mail
letter-as-txt = Texte brut
letter-send-now = Envoyez votre lettre
letter-copy = Texte
letter-copy-subject = Objet
letter-do-copy = Copier
letter-copied = Copié
letter-open-mail = L’ouvrir dans ma messagerie
letter-open-mail-enclosed = Seul le brouillon d’e-mail contient les pièces jointes.
letter-webmail = J’écris mes e-mails dans le navigateur
letter-return = Mettre mon adresse postale sur la lettre
letter-return-hint = Nécessaire pour une réponse par courrier. L’entreprise la connaîtra.
letter-no-return = Cette lettre n’a pas d’adresse d’expéditeur.
letter-drafts = { $count } lettres à envoyer
letter-when = Quand votre lettre est-elle partie ?
letter-sent-on = Envoyée le
letter-came-on = Date de réception, si vous la connaissez
letter-i-sent = Je l’ai envoyée
letter-days-left = { $days ->
    [0] C’est le dernier jour
    [1] Il reste un jour
   *[other] Il reste { $days } jours
 }
letter-do-remind = Relancer
letter-do-complain = Porter plainte
letter-do-calendar = Ajouter à mon agenda
letter-do-dates = Corriger les dates
letter-do-missing = Demander ce qui manque
letter-answer-file = Ses fichiers, ou une photo
letter-answer-on = Réponse reçue le
letter-answer-ground = Le motif donné, s’il y en a un
letter-it-answered = Ma demande est satisfaite
letter-it-partly = En partie seulement
letter-it-refused = Elle a refusé
letter-it-extended = Elle prolonge le délai
letter-upload-failed = Les fichiers sont trop gros ou ne sont pas arrivés en entier. Rien n’a été noté.
letter-compared = Réponse probable à { $found } sur { $count }
letter-question-found = Réponse trouvée
letter-question-open = Introuvable
letter-correct = Corriger cette liste
letter-correct-why = Allod ne cherche que des mots, et ne lit ni PDF ni image.
letter-which-day = À quelle date ?
letter-if-paused = Elle demande qui je suis, ou des précisions
letter-if-paused-hint = Si la question posée par { $peer } est justifiée, le délai est suspendu jusqu’à votre réponse.
letter-if-resumed = J’ai répondu à sa question
letter-if-withdrawn-hint = Allod cesse de compter les jours. { $peer } n’en saura rien et peut encore faire ce que votre lettre demande.
letter-close = Clore la demande
letter-move-day = La date de votre déménagement

## Sending through the email account.

help-letter-send = Montrer la lettre en attente, et l’envoyer depuis votre boîte mail
help-letter-send-from = La boîte mail qui envoie, si vous en avez plusieurs
help-letter-send-again = L’envoyer même si elle est peut-être déjà partie
letter-how-mail = Rien n’est encore parti. Pour l’envoyer depuis votre boîte mail : allod letter send { $id }
    Si vous l’envoyez vous-même : allod letter sent { $id } --by email (ou post, ou form)
letter-how-doubt = Pour l’envoyer de nouveau : allod letter send { $id } --again
    Si elle est arrivée : allod letter sent { $id } --by email --on { $on }
letter-how-reply = Si c’est la réponse : allod letter answer { $id } done --reply { $reply }
letter-mail-encloses = Cette copie l’accompagne, dans un PDF :
letter-mail-goes = Cet e-mail part à { $to }, depuis { $from }.
letter-mail-which = Cet e-mail part à { $to }. Depuis quelle boîte mail ?
letter-mail-ask = L’envoyer à { $to } maintenant ?
letter-mail-ask-again = L’envoyer de nouveau à { $to } ? Elle arrivera peut-être deux fois.
letter-mail-ask-same = Votre dernier e-mail à { $to } est revenu. L’envoyer de nouveau à la même adresse ?
letter-mail-do-again = Renvoyer
letter-mail-connect = Envoyer depuis ma messagerie
letter-mail-sent = Votre lettre est partie à { $to }. Une copie est dans vos messages envoyés.
letter-mail-sent-no-copy = Votre lettre est partie à { $to }. Allod la garde, mais n’a pas pu en mettre une copie dans vos messages envoyés.
letter-mail-refused = Votre messagerie n’a pas accepté la lettre pour { $address }. Vérifiez l’adresse, ou réessayez plus tard.
letter-mail-it-left = Je sais qu’elle est arrivée

## Replies.

letter-answer-which = Quel message répond à votre demande ?
letter-answer-elsewhere = Une réponse reçue autrement
letter-answer-imports = Ses pièces jointes seront importées dans vos données.
letter-own-do-other = Écrire à l’entreprise
letter-own-again = La réécrire
letter-own-to = Destinataire
letter-own-files = Pièces jointes, jusqu’à { $megabytes } Mo
letter-own-files-hint = Allod retire la position que l’appareil enregistre dans une photo.
letter-own-preview = Relire
letter-own-check = Relisez votre réponse
letter-own-not-to = Votre réponse part à l’adresse de votre lettre, et non à { $from }, car cet expéditeur n’est pas confirmé.
letter-own-yourself = L’envoyer vous-même
letter-own-send-it = Envoyez-la à { $to }.
letter-own-pdf-alone = Le PDF ne contient que votre message. Pour un envoi postal, imprimez aussi les pièces jointes.
letter-own-sent = Votre réponse est partie à { $to }. Une copie est dans vos messages envoyés.
letter-own-sent-no-copy = Votre réponse est partie à { $to }. Allod la garde, mais n’a pas pu en mettre une copie dans vos messages envoyés.
letter-own-confirm = Confirmer l’adresse

letter-replies = E-mails
letter-replies-full = Allod ne garde que quelques réponses par demande. Cherchez les suivantes dans votre boîte mail.
letter-reply-files = Pièces jointes : { $files }
letter-reply-read = Ce que dit le message
letter-reply-ask = Noter ce message comme la réponse, et importer ses pièces jointes ?
letter-reply-do-aside = Ce n’est pas la réponse
letter-news-reply = Réponse reçue le { $day }
letter-news-automatic = Réponse automatique le { $day }
letter-news-unsure = E-mail reçu le { $day }
letter-news-unfiled = L’e-mail reçu est-il la réponse ?
letter-news-to = Lettre à { $address }
letter-notice-reply = { $peer } a répondu à votre lettre
letter-notice-unsure = Un e-mail est arrivé au sujet de votre lettre à { $peer }
letter-number-on-bill = Votre facture indique le numéro de client { $value }. Pour la voir : allod bill show { $document }
letter-recipient-on-bill = Votre facture indique cette adresse : { $value }. Pour la voir : allod bill show { $document }
letter-recipient-ask = Écrire à cette adresse ?
