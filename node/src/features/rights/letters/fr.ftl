## Erreurs.

letter-no-name = Une lettre doit porter votre nom, et Allod ne le connaît pas encore.
    .try = allod me
letter-unconfirmed = Cette lettre contient vos informations : Allod ne l’écrit qu’à un destinataire que vous avez confirmé. { $sort ->
    [guess] Pour { $peer }, il n’a qu’une supposition : { $found }.
    [claims] Plusieurs expéditeurs signent { $peer } : { $found }.
   *[other] Il n’en a aucun pour { $peer }.
 }
    .try = vérifiez sur une facture, puis allod companies add { SHELL($who) } --email EMAIL (ou --address ADRESSE)
letter-no-address = Allod ne connaît pas encore votre rue et votre ville.
    .try = allod me
letter-needs-text = { $right ->
    [rectify] Dites ce qui est faux, et ce qui est exact.
    [restrict] Dites pourquoi : vos données sont fausses ou utilisées illégalement, elles vous servent en justice, ou vous avez fait opposition.
    [review] Dites de quelle décision il s’agit, et sa date.
    [cancel] Dites de quel contrat il s’agit, avec son numéro ou votre numéro de client.
   *[undo] Indiquez l’achat, le numéro de commande, et les dates de commande et de réception.
 }
    .try = la même commande avec --text TEXTE
letter-needs-ground = Notez le motif que l’entreprise a donné, ou qu’elle n’en a donné aucun.
    .try = la même commande avec --ground TEXTE
letter-too-long = Votre texte dépasse { $most } caractères.
    .try = la même commande avec un texte plus court
letter-bad-day = « { $text } » n’est pas une date.
    .try = une date comme 14/12/2026
letter-future = Cette date est dans le futur.
    .try = la même commande avec une date passée, ou celle du jour
letter-out-of-order = Cette date est antérieure à l’étape précédente.
    .try = allod rights show { $id }
letter-not-sent = Vous n’avez pas encore indiqué que la lettre est partie.
    .try = allod rights sent { $id }
letter-not-late = { $peer } a encore le temps de répondre.
    .try = allod rights show { $id }
letter-remind-first = Pour un contrat, il faut relancer l’entreprise avant de porter plainte.
    .try = allod rights remind { $id }
letter-no-pause = La loi ne prévoit pas de suspendre le délai de cette demande.
    .try = allod rights show { $id }
letter-not-running = Aucun délai ne court pour cette demande.
    .try = allod rights show { $id }
letter-not-paused = Le délai de cette demande n’est pas suspendu.
    .try = allod rights show { $id }
letter-no-extension = La date limite ne change pas. Une entreprise ne peut la repousser qu’une fois, si la loi le permet et si elle vous prévient avant.
    .try = si elle l’a fait à temps : allod rights answer { $id } extend --on DATE --ground TEXTE
node-import-foreign-export = Ce fichier pourrait modifier vos coordonnées ou vos règles : Allod ne l’accepte pas d’une entreprise.
    .try = allod import FICHIER --dry-run
node-import-would-leave = Des fiches de ce fichier ont été écartées, car un de vos prêts pourrait les transmettre. Vous pouvez ajouter le fichier vous-même.
    .try = allod import FICHIER --dry-run
letter-over-allod = Cela ne vaut que pour les lettres, et cette demande est passée par Allod.
    .try = allod rights show { $id }

## Avant l’envoi.

letter-too-old = { $peer } utilise une ancienne version d’Allod qui ne lit pas cette demande. La voici sous forme de lettre.
letter-warn-erase = Votre compte chez { $peer } peut cesser de fonctionner. Votre historique, vos points et ce que vous y gardez peuvent être perdus pour de bon. Si vous voulez une copie, demandez-la d’abord. Cela ne résilie aucun contrat.
letter-warn-cancel = Le service de { $peer } s’arrête au dernier jour du contrat, et vous payez jusque-là. Partir avant terme peut entraîner des frais. Pour l’énergie, une assurance ou un numéro de téléphone, souscrivez d’abord ailleurs. Certains contrats exigent un recommandé.
letter-warn-restrict = Les services de { $peer } qui ont besoin de vos données peuvent s’interrompre entre-temps.
letter-company-first = Au Royaume-Uni, la plainte s’adresse d’abord à l’entreprise. Ensuite : { $authority }.
letter-foreign = Allod ne connaît pas le droit de votre pays. Celui que cite cette lettre ne s’applique peut-être ni à vous ni à { $peer }.
letter-guessed = Allod a deviné ce destinataire. Vérifiez-le sur le site de { $peer }, sinon vos coordonnées pourraient arriver chez un inconnu.
letter-no-recipient = Allod n’a aucune adresse pour { $peer }. Regardez sur une facture, ou sur la page de son site consacrée aux données personnelles.
letter-law-note = Droit appliqué : { $law }, à jour au { $day }. Ceci n’est pas un conseil juridique.
letter-law-eu = Union européenne
letter-law-fr = France
letter-law-uk = Royaume-Uni
letter-law-california = Californie
letter-by-email = Par e-mail, à { $to }
letter-by-email-hint = Vous ouvrez le brouillon dans votre messagerie, et vous l’envoyez de là.
letter-by-post = Par la poste : { $to }
letter-by-post-hint = Vous imprimez la lettre et la signez. Un recommandé prouve la date de réception.
letter-by-form = { $has-to ->
    [yes] En ligne, sur { $to }
   *[no] Dans le formulaire de son site
 }
letter-by-form-hint = Vous copiez le texte et le collez dans le formulaire.

## Où en est une demande.

rights-state-draft = pas encore envoyée
rights-state-paused = délai suspendu
rights-state-complained = plainte envoyée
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
letter-pause-restarts = Si elle a demandé une preuve d’identité, son mois recommence : notez le jour où elle l’a reçue comme date de réception de votre lettre.
letter-next-send = Il vous reste une lettre à envoyer.
letter-next-resume = Le délai reprendra quand vous aurez répondu à { $peer }.
letter-next-remind = Sans réponse le { $day }, Allod prépare une relance.
letter-next-remind-now = Une relance est prête. À vous de décider si elle part.
letter-next-complain = Sans réponse le { $day }, l’étape suivante est une plainte ({ $to }).
letter-next-complain-now = Une plainte est prête ({ $to }). À vous de décider si elle part.
letter-next-inquire = Vous devriez savoir d’ici le { $day } où en est votre plainte ({ $to }).
letter-next-inquire-now = Vous deviez avoir des nouvelles de votre plainte pour le { $day }. Sinon, demandez-en ({ $to }).
letter-step-by = { $by ->
    [email] { " " }par e-mail
    [post] { " " }par la poste
    [form] { " " }par un formulaire en ligne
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
    [1] Une fiche a rejoint vos données.
   *[other] { $count } fiches ont rejoint vos données.
 }
letter-things = On y trouve notamment : { $things }.
letter-question-copy = Que savez-vous de moi ?
letter-question-purposes = À quoi cela vous sert-il ?
letter-question-source = D’où cela vient-il ?
letter-question-recipients = Qui d’autre l’a ?
letter-question-retention = Combien de temps le gardez-vous ?

## Le terminal.

letter-ask = Enregistrer cette lettre, pour l’envoyer vous-même ?
letter-written = Enregistré : { $files }
letter-not-found = Allod n’a rien trouvé sur ces points. Il ne cherche que des mots et ne lit ni PDF ni image, vérifiez donc vous-même :
letter-how-send = Allod n’envoie rien. Une fois la lettre partie : allod rights sent { $id } --by email (ou post, ou form)
letter-how-resume = Ensuite : allod rights resume { $id }
letter-how-remind = Pour la lire : allod rights remind { $id }
letter-how-complain = Pour lire la plainte : allod rights complain { $id }
letter-how-missing = Pour demander le reste : allod rights remind { $id } (--text pour dire vous-même ce qui manque)
letter-how-answer = Quand la réponse arrive : allod rights answer { $id } done --file FICHIER
letter-how-calendar = Pour votre agenda : allod rights show { $id } --to { $id }.ics
letter-how-move = { $sure ->
    [1] { $peer } a votre ancienne adresse.
   *[0] { $peer } a peut-être votre ancienne adresse.
 } Pour l’en informer : allod rights request { SHELL($who) } rectify address

## Aide.

help-rights-request-to = Où écrire la lettre : un dossier, ou un fichier .pdf, .eml ou .txt [sinon les trois, ici]
help-rights-request-law = Le droit de la lettre : eu, fr, uk ou california [sinon celui de votre pays]
help-rights-show-to = Enregistre la dernière lettre (.pdf, .eml, .txt) ou la date limite (.ics)
help-rights-answer-file = Un fichier reçu en réponse à votre lettre ; il est conservé et ajouté à vos données
help-rights-answer-on = Le jour où la réponse à votre lettre est arrivée [sinon aujourd’hui]
help-rights-sent = Note que la dernière lettre est partie, ce qui fait courir son délai
help-rights-sent-on = Le jour de l’envoi [sinon aujourd’hui]
help-rights-sent-received = Le jour de la réception, si vous le connaissez
help-rights-sent-by = email, post (la poste) ou form (un formulaire en ligne)
help-rights-remind = Écrit une relance quand la réponse tarde ou est incomplète
help-rights-remind-text = Ce qui manque, avec vos mots
help-rights-remind-to = { help-rights-request-to }
help-rights-complain = Écrit une plainte au destinataire prévu par la loi
help-rights-complain-text = Ce qui ne va pas, avec vos mots
help-rights-complain-to = { help-rights-request-to }
help-rights-complain-named = L’entreprise peut savoir qui se plaint
help-rights-pause = Suspend le délai tant que l’entreprise vous attend (sauf en Californie)
help-rights-pause-on = Le jour de sa question [sinon aujourd’hui]
help-rights-resume = Fait repartir un délai suspendu
help-rights-resume-on = Le jour de votre réponse [sinon aujourd’hui]

## La page.

letter-company = Le nom de l’entreprise
letter-company-hint = N’importe laquelle, même sans Allod.
letter-hint-access = D’où cela vient, et qui d’autre l’a.
letter-hint-rectify = Une ancienne adresse ou un nom mal écrit, par exemple. Dites plus bas ce qui est exact.
letter-hint-erase = Votre compte peut cesser de fonctionner, pour de bon. Elle peut garder ce que la loi lui impose de garder, comme les factures.
letter-hint-object = Pour la publicité, aucun motif n’est nécessaire. Pour un autre usage, dites plus bas lequel et pourquoi.
letter-hint-restrict = Le temps de régler un désaccord. Dites plus bas lequel.
letter-hint-port = Dans un fichier qu’une autre entreprise peut lire.
letter-hint-review = Un crédit refusé par un ordinateur, par exemple. Dites plus bas de quelle décision il s’agit.
letter-hint-cancel = Le service s’arrête au dernier jour du contrat, et vous payez jusque-là. Indiquez plus bas le numéro du contrat.
letter-hint-undo = En Europe, vous avez 14 jours pour la plupart des achats en ligne. Dites plus bas ce que vous avez acheté, et quand.
letter-or-contract = Ou s’agit-il d’un contrat ?
letter-own-words = Avec vos mots
letter-own-words-hint = L’entreprise le lira tel quel.
letter-direct = { $peer } utilise Allod et recevra la phrase choisie et vos mots, rien d’autre.
letter-send-details = Choisir des coordonnées à jour à envoyer à { $peer }
letter-where = Pour la lettre
letter-their-email = L’adresse e-mail de l’entreprise
letter-their-email-hint = Elle figure souvent sur la page de son site consacrée aux données personnelles.
letter-their-address = Ou son adresse postale
letter-your-name = Vos prénom et nom
letter-where-you-live = Le droit du lieu où vous vivez
letter-language = La langue de la lettre
letter-show = Voir la lettre
letter-title-request = Votre lettre à { $peer }
letter-title-reminder = Votre relance à { $peer }
letter-title-escalation = Votre plainte adressée à { $peer }
letter-title-complaint = Votre plainte contre { $peer }
letter-offer-reminder = Relancer { $peer } ?
letter-offer-escalation = Adresser une plainte à { $peer } ?
letter-offer-complaint = Porter plainte contre { $peer } ?
letter-lead = Ce qui est surligné vous concerne. La lettre ne dit que ce qu’il faut à { $peer } pour vous retrouver.
letter-complaint-lead = Destinataire : { $authority }. Joignez votre accusé de réception et les réponses de l’entreprise, si vous en avez.
letter-enclosed = { $count ->
    [1] Cette pièce est jointe
   *[other] Ces { $count } pièces sont jointes
 }
letter-named = L’entreprise peut savoir qui je suis
letter-named-hint = Sans votre nom, il est difficile de l’interroger sur votre cas.
letter-update = Mettre la lettre à jour
letter-how-out = Comment l’envoyez-vous ?
letter-get-ready = Préparer l’envoi
letter-change = La modifier
letter-discard = Je n’enverrai pas cette lettre
letter-back = Votre demande
letter-read = Lire la lettre
letter-as-pdf = Télécharger le PDF
letter-as-eml = Télécharger le brouillon d’e-mail
letter-as-txt = Télécharger le texte brut
letter-send-now = Votre lettre est prête, à vous de l’envoyer
letter-copy = Le texte à copier
letter-when = Quand votre lettre est-elle partie ?
letter-when-why = Allod compte les jours depuis sa réception et vous prévient à l’approche de la date limite.
letter-sent-on = Envoyée le
letter-came-on = Reçue le
letter-came-on-hint = Seulement si vous le savez. Sinon, Allod compte { $post } jours pour la poste.
letter-i-sent = Je l’ai envoyée
letter-days-left = { $days ->
    [0] C’est le dernier jour
    [1] Il reste un jour
   *[other] Il reste { $days } jours
 }
letter-days-late = { $days ->
    [1] Un jour de retard
   *[other] { $days } jours de retard
 }
letter-do-remind = Voir la relance
letter-do-complain = Voir la plainte
letter-do-calendar = Ajouter la date à mon agenda
letter-do-dates = Corriger la date d’envoi ou de réception
letter-do-missing = Demander ce qui manque
letter-do-erase = Demander la suppression
letter-enough = Cela me suffit
letter-did-it-answer = Avez-vous reçu une réponse ?
letter-answered-again = J’ai reçu une nouvelle réponse
letter-answer-file = Gardez sa réponse ici
letter-answer-file-hint = Une photo, ou les fichiers reçus.
letter-answer-on = Réponse reçue le
letter-answer-ground = Son motif
letter-answer-ground-hint = En cas de refus, de réponse partielle ou de délai prolongé.
letter-it-answered = Elle a répondu
letter-it-partly = En partie seulement
letter-it-refused = Elle a refusé
letter-it-extended = Elle prolonge le délai
letter-upload-failed = Les fichiers sont trop gros ou ne sont pas arrivés en entier. Rien n’a été noté.
letter-open-file = Télécharger le fichier
letter-compared = { $peer } a répondu à { $found } de vos { $count } questions
letter-question-found = réponse reçue
letter-question-open = rien trouvé
letter-correct = Allod peut se tromper. Corriger
letter-correct-which = À quelles questions a-t-elle répondu ?
letter-correct-why = Allod ne cherche que des mots, et ne lit ni PDF ni image.
letter-note-it = Le noter
letter-which-day = Quel jour ?
letter-if-paused = Elle demande qui je suis, ou des précisions
letter-if-paused-hint = Si la question de { $peer } est justifiée, le délai est suspendu jusqu’à votre réponse.
letter-if-resumed = J’ai répondu à sa question
letter-if-resumed-hint = Le délai reprend à partir de ce jour.
letter-if-withdrawn = Je n’en ai plus besoin
letter-if-withdrawn-hint = Allod cesse de compter les jours. { $peer } n’en saura rien et peut encore faire ce que votre lettre demande.
letter-close = Clore la demande
letter-list-closed = Traitées ou closes
letter-move-who = Celles-ci ne reçoivent pas automatiquement la nouvelle adresse. Leur écrire ?
letter-move-how = Vous aurez une lettre pour chacune, à relire puis à imprimer ou à envoyer par e-mail.
letter-move-has = Elle a votre adresse.
letter-move-may-have = Elle a peut-être votre adresse.
letter-privacy-mailbox = Cette adresse semble réservée aux questions sur les données, et ne suffit peut-être pas pour résilier. Votre contrat indique où écrire.
letter-move-ask-where = Allod vous demandera où envoyer la lettre.
letter-move-say-where = Dire où l’envoyer
letter-move-unaddressed = Pas encore de lettre. Votre nouvelle adresse ne part que vers un destinataire que vous avez confirmé.
letter-move-saved = Votre nouvelle adresse est enregistrée. Où envoyer les lettres ?
letter-move-ready = Votre lettre est prête. Rien n’est encore parti.
letter-move-sent = Vous lui avez envoyé votre nouvelle adresse.
letter-move-title = { $count ->
    [1] Votre nouvelle adresse est enregistrée, et une lettre l’annonce
   *[other] Votre nouvelle adresse est enregistrée, et { $count } lettres l’annoncent
 }
