## Erreurs.

letter-no-name = Une lettre doit porter votre nom, et Allod ne le connaît pas encore.
    .try = allod data me
letter-unconfirmed = Cette lettre contient vos informations : Allod ne l’écrit qu’à un destinataire que vous avez confirmé. { $sort ->
    [guess] Pour { $peer }, il n’a qu’une supposition : { $found }.
    [claims] Plusieurs expéditeurs signent { $peer } : { $found }.
   *[other] Il n’en a aucun pour { $peer } qui convienne à cette lettre.
 }
    .try = vérifiez sur une facture, puis allod company add { $who } { $about ->
        [paper] --contract-address ADRESSE
        [contract] --contract-email EMAIL (ou --contract-address ADRESSE)
       *[other] --email EMAIL (ou --address ADRESSE)
    }
letter-no-address = Allod ne connaît pas encore votre rue et votre ville.
    .try = allod data me
letter-needs-text = { $right ->
    [rectify] Dites ce qui est faux, et ce qui est exact.
    [restrict] Dites pourquoi : vos données sont fausses ou utilisées illégalement, elles vous servent en justice, ou vous avez fait opposition.
    [review] Dites de quelle décision il s’agit, et sa date.
   *[undo] Indiquez l’achat, le numéro de commande, et les dates de commande et de réception.
 }
    .try = la même commande avec --text TEXTE
letter-needs-kind = Indiquez le type de contrat : subscription (abonnement), phone (téléphone, internet), energy, insurance (auto, habitation), health (mutuelle), tenancy (location vide), furnished (meublé) ou other.{ $has-guess ->
    [yes] { " " }D’après vos paiements à { $peer }, Allod suppose : { $guess }.
   *[no] { "" }
 }
    .try = la même commande avec --kind TYPE
letter-needs-number = Indiquez le numéro du contrat ou votre numéro de client. Pour un bail, indiquez l’adresse du logement.
    .try = la même commande avec --number TEXTE
letter-needs-day = { $peer } a besoin de la date de votre déménagement.
    .try = la même commande avec --on DATE
letter-which-contract = Vous payez plusieurs contrats à { $peer } : { $prices }. Dites duquel il s’agit.
    .try = la même commande avec --price MONTANT
letter-wrong-way = Ce mode d’envoi ne vaut pas pour cette lettre. Un congé de location doit partir sur papier.
    .try = la même commande avec --by post, une fois le recommandé envoyé
letter-no-contract = Cette demande ne résilie aucun contrat.
    .try = allod letter show { $id }
letter-none-written = Vous avez résilié ce contrat sans lettre.
    .try = allod letter show { $id }
letter-needs-ground = Notez le motif que l’entreprise a donné, ou qu’elle n’en a donné aucun.
    .try = la même commande avec --ground TEXTE
letter-too-long = Votre texte dépasse { $most } caractères.
    .try = la même commande avec un texte plus court
letter-bad-day = « { $text } » n’est pas une date.
    .try = une date comme 14/12/2026
letter-future = Cette date est dans le futur.
    .try = la même commande avec une date passée, ou celle du jour
letter-out-of-order = Cette date est antérieure à l’étape précédente.
    .try = allod letter show { $id }
letter-not-sent = Vous n’avez pas encore indiqué que la lettre est partie.
    .try = allod letter sent { $id }
letter-not-late = { $peer } a encore le temps de répondre.
    .try = allod letter show { $id }
letter-remind-first = Pour un contrat, il faut relancer l’entreprise avant de porter plainte.
    .try = allod letter remind { $id }
letter-no-pause = La loi ne prévoit pas de suspendre le délai de cette demande.
    .try = allod letter show { $id }
letter-not-running = Aucun délai ne court pour cette demande.
    .try = allod letter show { $id }
letter-not-paused = Le délai de cette demande n’est pas suspendu.
    .try = allod letter show { $id }
letter-no-extension = La date limite ne change pas. Une entreprise ne peut la repousser qu’une fois, si la loi le permet et si elle vous prévient avant.
    .try = si elle l’a fait à temps : allod letter answer { $id } extend --on DATE --ground TEXTE
node-import-foreign-export = Ce fichier pourrait modifier vos coordonnées ou vos règles : Allod ne l’accepte pas d’une entreprise.
    .try = allod import FICHIER --dry-run
node-import-would-leave = Des fiches de ce fichier ont été écartées, car un de vos prêts pourrait les transmettre. Vous pouvez importer le fichier vous-même.
    .try = allod import FICHIER --dry-run
letter-over-allod = Cela ne vaut que pour les lettres, et cette demande est passée par Allod.
    .try = allod letter show { $id }

## Avant l’envoi.

letter-warn-erase = Votre compte chez { $peer } peut cesser de fonctionner. Votre historique, vos points et ce que vous y gardez peuvent être perdus pour de bon. Si vous voulez une copie, demandez-la d’abord. Cela ne résilie aucun contrat.
letter-warn-cancel = Le service s’arrête au dernier jour du contrat avec { $peer }, et vous payez jusque-là. Partir avant terme peut entraîner des frais. Pour l’énergie, une assurance ou un numéro de téléphone, souscrivez d’abord ailleurs.
letter-warn-tenancy = Le logement doit être libéré au dernier jour, et le loyer est dû jusque-là. Si le bail a d’autres signataires, ce congé ne suffit peut-être pas à y mettre fin.
letter-warn-move-energy = Cette lettre met fin à la fourniture à votre ancienne adresse. Relevez les compteurs ce jour-là, et souscrivez un contrat pour le nouveau logement.
letter-warn-restrict = Les services fournis par { $peer } qui ont besoin de vos données peuvent s’interrompre entre-temps.
letter-company-first = Au Royaume-Uni, la plainte s’adresse d’abord à l’entreprise. Ensuite : { $authority }.
letter-foreign = Allod ne connaît pas le droit de votre pays. Celui que cite cette lettre ne s’applique peut-être ni à vous ni à { $peer }.
letter-guessed = Allod a deviné ce destinataire pour { $peer }. Vérifiez-le sur le site de l’entreprise, sinon vos coordonnées pourraient arriver chez un inconnu.
letter-earlier-sent = Vous avez déjà envoyé une demande de ce type à { $peer } le { $day } ({ $id }), et elle est toujours en cours. Une seconde aurait son propre délai.
letter-earlier-draft = Vous avez déjà écrit une demande de ce type à { $peer } le { $day } ({ $id }). Elle n’est pas encore envoyée.
letter-earlier-open = Votre demande du { $day } est toujours en cours : { $what }
letter-no-recipient = Allod n’a aucune adresse pour { $peer }. Regardez sur une facture, ou sur la page de son site consacrée aux données personnelles.
letter-law-note = Droit appliqué : { $law }, à jour au { $day }. Ceci n’est pas un conseil juridique.
letter-law-eu = Union européenne
letter-law-fr = France
letter-law-uk = Royaume-Uni
letter-law-california = Californie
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
letter-rule-source = Source : { $cite } (version lue : { $version }). Le texte a pu changer depuis. Ceci n’est pas un conseil juridique.
letter-rule-read = Lire le texte
letter-unchecked = Allod n’a pas vérifié le droit de ce type de contrat là où vous vivez. Votre contrat indique le préavis et le mode d’envoi.
letter-unchecked-tenancy = Allod n’a pas vérifié le droit de la location là où vous vivez. Votre bail indique le préavis. Par prudence, envoyez une lettre signée, avec une preuve de réception.
letter-cites-nothing = La lettre ne cite aucun texte. Ceci n’est pas un conseil juridique.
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
letter-ends-if-today = Si votre résiliation arrive aujourd’hui, le contrat prendra sans doute fin le { $day }.
letter-ends-likely = La date de fin est sans doute le { $day }.
letter-ended-likely = Le contrat a sans doute pris fin le { $day }.
letter-ends-said = La date de fin est le { $day }.
letter-ends-unknown = Allod ne peut pas calculer la date de fin. Elle figure dans votre contrat ou dans la réponse.
letter-ends-correct = Corriger la date de fin
letter-goes-on = Je garde le contrat
letter-goes-on-hint = Allod le compte de nouveau comme en cours. { $peer } n’en saura rien, et peut encore y mettre fin.
letter-is-cancelled = Vous avez résilié votre contrat avec { $peer }
letter-step-by-button = Vous avez résilié en ligne
letter-step-by-insurer = Votre nouvel assureur a résilié

## Où en est une demande.

rights-state-doubtful = peut-être pas partie
letter-is-draft = Votre lettre à { $peer } est prête
letter-is-asked = Vous avez demandé à { $peer } de répondre au plus tard le { $day }
letter-is-paused = { $peer } attend votre réponse, et son délai est suspendu
letter-is-complained = Vous avez porté plainte contre { $peer }
letter-is-answered = { $peer } a répondu
letter-is-partly = { $peer } a répondu en partie
letter-is-withdrawn = Vous avez clos votre demande à { $peer }
letter-counted-received = Le délai court depuis le { $day }, jour de la réception.
letter-counted-sent = Le délai court depuis le { $day }, jour de l’envoi.
letter-counted-post = Le délai court à partir du { $day } : Allod compte { $post } jours pour la poste.
letter-confirm-by = { $peer } doit accuser réception au plus tard le { $day }.
letter-extendable = { $peer } peut prendre jusqu’au { $day } en vous disant pourquoi avant la date limite.
letter-pause-restarts = Si l’entreprise a demandé une preuve d’identité, le délai d’un mois repart de zéro : notez le jour où elle l’a reçue comme date de réception de votre lettre.
letter-next-send = Lettre prête à envoyer
letter-next-resume = Votre réponse est attendue
letter-next-remind = Toujours pas de réponse
letter-next-complain = Une plainte est prête ({ $to })
letter-next-inquire = Demandez où en est votre plainte ({ $to })
letter-next-reply = Réponse attendue d’ici le { $day }
letter-step-by = { $by ->
    [email] { " " }par e-mail
    [post] { " " }par la poste
    [form] { " " }par un formulaire en ligne
    [hand] { " " }en main propre
   *[other] { "" }
 }
letter-step-request = Vous avez envoyé la lettre{ letter-step-by }
letter-step-reminder = Vous avez envoyé une relance{ letter-step-by }
letter-step-escalation = Vous avez adressé une plainte à { $peer }{ letter-step-by }
letter-step-complaint = Vous avez porté plainte{ letter-step-by } ({ $authority })
letter-step-arrived = Votre courrier est arrivé
letter-step-paused = { $peer } a demandé des précisions, ce qui suspend le délai
letter-step-resumed = Vous avez répondu, et le délai a repris
letter-step-extended = { $peer } a prolongé le délai
letter-step-answered = Sa réponse est arrivée
letter-step-partly = Une partie de sa réponse est arrivée
letter-step-refused = Son refus est arrivé
letter-step-withdrawn = Vous avez clos la demande. Allod ne prévient pas { $peer }
letter-event = { $to } : dernier jour pour répondre ({ $id })
letter-file = { $has-kept ->
    [yes] Le fichier { $name } est conservé.
   *[no] Le fichier { $name } est trop gros pour Allod : conservez-le vous-même.
 } { $count ->
    [0] Allod n’en a tiré aucune fiche.
    [1] Une fiche a été importée.
   *[other] { $count } fiches ont été importées.
 }
letter-question-copy = Que savez-vous de moi ?
letter-question-purposes = À quoi cela vous sert-il ?
letter-question-source = D’où cela vient-il ?
letter-question-recipients = Qui d’autre l’a ?
letter-question-retention = Combien de temps le gardez-vous ?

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
help-letter-ends = Noter la date de fin d’un contrat que vous avez résilié
help-letter-ends-day = La date de fin
help-letter-show-to = Enregistrer la dernière lettre (.pdf, .eml, .txt) ou la date limite (.ics)
help-letter-answer-file = Un fichier reçu en réponse à votre lettre ; il est conservé et importé
help-letter-answer-on = Le jour où la réponse à votre lettre est arrivée [sinon aujourd’hui]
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
letter-move-subject = Notez ma nouvelle adresse
letter-move-role-bank = Votre banque et vos crédits
letter-move-needs-bank = Il leur faut la date, et souvent un justificatif de domicile.
letter-move-role-employer = Votre employeur
letter-move-needs-employer = Il lui faut la date, pour vos bulletins de paie.
letter-move-role-insurer = Vos assureurs
letter-move-needs-insurer = Il leur faut la date et le numéro du contrat. Assurez le nouveau logement avant d’en recevoir les clés, et demandez s’ils exigent un recommandé.
letter-move-role-energy = Énergie et eau
letter-move-needs-energy = Il leur faut la date, votre numéro de client et les relevés de compteur de ce jour. La lettre met fin à la fourniture à l’ancienne adresse.
letter-move-role-public = Les organismes publics
letter-move-needs-public = La plupart permettent de faire le changement dans votre compte en ligne.
letter-move-role-landlord = Votre bailleur
letter-move-needs-landlord = Il lui faut la nouvelle adresse pour rendre le dépôt de garantie. Cela ne met pas fin au bail, qui demande un congé à part.
letter-move-role-phone = Téléphone et internet
letter-move-needs-phone = Il leur faut la date et votre numéro de client. Transférer une ligne peut prendre des semaines.
letter-move-role-supplier = Les autres contrats
letter-move-needs-supplier = Il leur faut la date et votre numéro de client.
letter-move-role-other = Les autres
letter-move-needs-other = Inutile de donner la nouvelle adresse aux entreprises auxquelles vous ne faites plus appel.
letter-privacy-mailbox = Cette adresse semble réservée aux questions sur les données, et ne suffit peut-être pas pour résilier. Votre contrat indique où écrire.

## Errors of sending and of replies.

letter-nothing-to-send = Aucune lettre de cette demande n’attend d’être envoyée.
    .try = allod letter show { $id }
letter-no-email = Cette lettre ne peut pas partir par e-mail : elle doit être sur papier, ou n’a pas d’adresse e-mail qu’Allod puisse utiliser.
    .try = enregistrez-la et envoyez-la vous-même : allod letter show { $id } --to lettre.pdf
letter-maybe-sent = Allod a déjà essayé d’envoyer cette lettre, et ne sait pas si elle est partie. Rien n’a été envoyé cette fois.
    .try = allod letter send { $id } --again (ou, si elle est arrivée : allod letter sent { $id } --by email --on { $on })
letter-changed = Depuis que vous avez vu la lettre, elle ou son destinataire a changé, ou Allod a essayé de l’envoyer. Rien n’a été envoyé cette fois.
    .try = allod letter send { $id }
letter-rejected = Rien n’a été envoyé. Votre messagerie a refusé la lettre pour { $to }, en disant : « { $said } ».
    .try = réessayez plus tard, ou corrigez l’adresse : allod company add { $who } { $about ->
        [contract] --contract-email
       *[other] --email
    } ADRESSE
letter-too-many-mails = Allod a envoyé pour cette demande autant d’e-mails qu’il peut en suivre.
    .try = enregistrez la lettre et envoyez-la vous-même : allod letter show { $id } --to lettre.eml
letter-no-reply = Cette réponse n’existe pas pour cette demande.
    .try = allod letter show { $id }
letter-no-answer = Ce message est un avis d’un serveur de messagerie, et ne peut donc pas être noté comme réponse.
    .try = allod letter show { $id }
letter-filed-already = Vous avez déjà noté cette réponse.
    .try = allod letter show { $id }

## Sending through the email account.

help-letter-send = Montrer la lettre en attente, et l’envoyer depuis votre boîte mail
help-letter-send-from = La boîte mail qui envoie, si vous en avez plusieurs
help-letter-send-again = L’envoyer même si elle est peut-être déjà partie
help-letter-answer-reply = Le message qui est la réponse, tel que le nomme allod letter show ; ses pièces jointes sont importées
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
letter-is-in-doubt = Votre lettre à { $peer } n’est peut-être pas partie
letter-is-bounced = Votre lettre à { $peer } est revenue
letter-mail-unknown = Le { $day }, Allod a commencé à l’envoyer à { $address }, sans recevoir de confirmation. Elle compte comme non envoyée, et ne repart que si vous le demandez.
letter-mail-bounced = Votre e-mail du { $day } n’a pas pu être remis à { $address }, et compte donc comme non envoyé. Vérifiez l’adresse, ou envoyez la lettre autrement.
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
letter-own-is-sent = Vous avez répondu à { $to }
letter-own-is-bounced = Votre réponse à { $to } n’a pas pu être remise
letter-own-is-in-doubt = Votre réponse à { $to } n’est peut-être pas partie
letter-own-confirm = Confirmer l’adresse
letter-own-guessed = Votre lettre est partie à { $to }, une adresse qu’Allod a devinée. Avant de répondre, vérifiez qu’elle appartient à { $peer }.
    .try = si c’est le cas : allod company add { $who } --email ADRESSE (ou --address)
letter-own-wrong-recipient = Une réponse ne peut partir qu’à l’adresse de votre lettre, ou à un expéditeur confirmé de cette entreprise.
    .try = allod letter show { $id }
letter-own-empty = Il faut un message ou une pièce jointe.
    .try = écrivez un message, ou joignez un fichier
letter-own-changed = Cette réponse ou sa demande a changé depuis votre relecture. Rien n’a été envoyé cette fois.
    .try = relisez-la, puis envoyez-la
letter-own-too-many = Allod ne peut plus garder d’autres réponses de votre part pour cette demande. Vous pouvez répondre depuis votre messagerie.
    .try = gardez la référence dans l’objet, pour qu’Allod trouve la suite
letter-own-too-large = Vous pouvez joindre au plus { $most } fichiers, et { $megabytes } Mo en tout.
    .try = des fichiers moins nombreux ou plus petits
letter-own-file-gone = Une pièce jointe n’est plus disponible, et rien n’a donc été envoyé.
    .try = joignez de nouveau vos fichiers

letter-replies = E-mails
letter-replies-full = Allod ne garde que quelques réponses par demande. Cherchez les suivantes dans votre boîte mail.
letter-reply-is-reply = Une réponse{ $has-from ->
    [yes] { " " }envoyée par { $from }
   *[no] { "" }
 }
letter-reply-is-automatic = Une réponse automatique{ $has-from ->
    [yes] { " " }envoyée par { $from }
   *[no] { "" }
 }
letter-reply-is-bounce = Votre e-mail à { $address } est revenu
letter-reply-resent = La lettre est repartie le { $day }, à { $address }.
letter-reply-is-delay = Un serveur de messagerie dit qu’il essaie encore de remettre votre lettre
letter-reply-sure = Votre messagerie confirme qu’elle vient du domaine auquel vous avez écrit.
letter-reply-unsure-thread = Elle répond à votre e-mail, mais rien ne confirme que son auteur est { $peer }.
letter-reply-unsure-reference = Elle cite votre référence, mais rien ne confirme que son auteur est { $peer }. Vérifiez avant d’envoyer des documents ou d’ouvrir ses pièces jointes.
letter-reply-cut = Allod n’a pas pu tout garder. Le message entier est dans votre boîte mail.
letter-reply-filed = Vous l’avez notée comme réponse.
letter-reply-aside = Vous avez dit que ce n’est pas la réponse.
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
letter-from-bill = D’après votre facture { $peer } du { $day }
letter-from-undated-bill = D’après votre facture { $peer }
letter-number-on-bill = Votre facture indique le numéro de client { $value }. Pour la voir : allod bill show { $document }
letter-recipient-on-bill = Votre facture indique cette adresse : { $value }. Pour la voir : allod bill show { $document }
letter-recipient-ask = Écrire à cette adresse ?
letter-from-document = D’après votre document { $peer } du { $day }
