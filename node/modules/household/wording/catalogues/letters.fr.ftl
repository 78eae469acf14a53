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
letter-over-allod = Cela ne vaut que pour les lettres, et cette demande est passée par Allod.
    .try = allod letter show { $id }
letter-warn-tenancy = Le logement doit être libéré au dernier jour, et le loyer est dû jusque-là. Si le bail a d’autres signataires, ce congé ne suffit peut-être pas à y mettre fin.
letter-warn-move-energy = Cette lettre met fin à la fourniture à votre ancienne adresse. Relevez les compteurs ce jour-là, et souscrivez un contrat pour le nouveau logement.
letter-company-first = Au Royaume-Uni, la plainte s’adresse d’abord à l’entreprise. Ensuite : { $authority }.
letter-foreign = Allod ne connaît pas le droit de votre pays. Celui que cite cette lettre ne s’applique peut-être ni à vous ni à { $peer }.
letter-guessed = Allod a deviné ce destinataire pour { $peer }. Vérifiez-le sur le site de l’entreprise, sinon vos coordonnées pourraient arriver chez un inconnu.
letter-earlier-sent = Vous avez déjà envoyé une demande de ce type à { $peer } le { $day } ({ $id }), et elle est toujours en cours. Une seconde aurait son propre délai.
letter-earlier-draft = Vous avez déjà écrit une demande de ce type à { $peer } le { $day } ({ $id }). Elle n’est pas encore envoyée.
letter-no-recipient = Allod n’a aucune adresse pour { $peer }. Regardez sur une facture, ou sur la page de son site consacrée aux données personnelles.
letter-law-note = Droit appliqué : { $law }, à jour au { $day }. Ceci n’est pas un conseil juridique.
letter-law-eu = Union européenne
letter-law-fr = France
letter-law-uk = Royaume-Uni
letter-law-california = Californie
letter-rule-source = Source : { $cite } (version lue : { $version }). Le texte a pu changer depuis. Ceci n’est pas un conseil juridique.
letter-unchecked = Allod n’a pas vérifié le droit de ce type de contrat là où vous vivez. Votre contrat indique le préavis et le mode d’envoi.
letter-unchecked-tenancy = Allod n’a pas vérifié le droit de la location là où vous vivez. Votre bail indique le préavis. Par prudence, envoyez une lettre signée, avec une preuve de réception.
letter-cites-nothing = La lettre ne cite aucun texte. Ceci n’est pas un conseil juridique.
letter-ends-if-today = Si votre résiliation arrive aujourd’hui, le contrat prendra sans doute fin le { $day }.
letter-ends-likely = La date de fin est sans doute le { $day }.
letter-ended-likely = Le contrat a sans doute pris fin le { $day }.
letter-ends-said = La date de fin est le { $day }.
letter-ends-unknown = Allod ne peut pas calculer la date de fin. Elle figure dans votre contrat ou dans la réponse.
letter-step-by-button = Vous avez résilié en ligne
letter-step-by-insurer = Votre nouvel assureur a résilié
letter-counted-received = Le délai court depuis le { $day }, jour de la réception.
letter-counted-sent = Le délai court depuis le { $day }, jour de l’envoi.
letter-counted-post = Le délai court à partir du { $day } : Allod compte { $post } jours pour la poste.
letter-confirm-by = { $peer } doit accuser réception au plus tard le { $day }.
letter-extendable = { $peer } peut prendre jusqu’au { $day } en vous disant pourquoi avant la date limite.
letter-pause-restarts = Si l’entreprise a demandé une preuve d’identité, le délai d’un mois repart de zéro : notez le jour où elle l’a reçue comme date de réception de votre lettre.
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
letter-mail-unknown = Le { $day }, Allod a commencé à l’envoyer à { $address }, sans recevoir de confirmation. Elle compte comme non envoyée, et ne repart que si vous le demandez.
letter-mail-bounced = Votre e-mail du { $day } n’a pas pu être remis à { $address }, et compte donc comme non envoyé. Vérifiez l’adresse, ou envoyez la lettre autrement.
letter-own-is-sent = Vous avez répondu à { $to }
letter-own-is-bounced = Votre réponse à { $to } n’a pas pu être remise
letter-own-is-in-doubt = Votre réponse à { $to } n’est peut-être pas partie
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
