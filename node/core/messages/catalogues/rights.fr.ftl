## Erreurs.

not-a-company = { $peer } n’est pas une entreprise, et ces demandes ne s’adressent qu’aux entreprises.
    .try = allod peer list
right-is-open = Vous avez déjà envoyé cette demande à { $peer }, sous { $id }, et sa réponse n’est pas arrivée. Rien n’a été envoyé.
    .try = allod letter show { $id }
cannot-extend = Le délai ne peut être prolongé qu’une fois, pendant le premier mois, et jamais pour un contrat ou un achat.
    .try = allod letter show { $id }
needs-ground = Vous devez dire pourquoi vous refusez, ne faites qu’une partie ou prenez plus de temps.
    .try = la même commande avec --ground TEXTE

## Affichage.

right-access = Dites-moi ce que vous savez de moi
right-erase = Supprimez ce que vous savez de moi
right-port = Remettez-moi mes données pour que je les emporte ailleurs
right-rectify = Corrigez ce que vous savez de moi
right-restrict = Gardez mes données, mais ne les utilisez plus pour l’instant
right-object = Je m’oppose à l’utilisation de mes données
right-review = Faites réexaminer votre décision automatique par une personne
right-cancel = Résiliez mon contrat
right-undo = Je renonce à mon achat
rights-only = Cela concerne seulement { $paths }.
rights-ask = Envoyer cette demande à { $peer } ?
rights-requested = { $peer } doit répondre au plus tard le { $day }. Pour suivre la demande : allod letter show { $id }
rights-forgotten = Vous avez coupé le lien avec { $peer } : son nom ne suffit pas pour lui envoyer vos nouvelles informations.
    .try = allod company list, pour trouver la bonne entreprise ; ou la même commande avec { $id }, si c’est bien celle-ci
rights-withdrawn = Vous avez retiré votre demande à { $peer }.
rights-extended = Vous avez maintenant jusqu’au { $day } pour répondre à { $peer }.
rights-answered = Vous avez répondu à { $peer }.
rights-delivered = { $peer } a bien reçu votre message.
rights-stuck = Rien ne parviendra à { $peer } tant que votre relation n’est pas rétablie.
    .try = allod doctor
rights-none = Il n’y a aucune demande.
rights-late = Vous pouvez relancer { $peer }, ou porter plainte auprès de votre autorité de protection des données (en France, la CNIL).
rights-in-doubt = Quelqu’un d’autre utilise peut-être une copie des données appartenant à { $peer }. Vérifiez autrement qui fait la demande avant d’agir.
rights-state-waiting = en attente
rights-state-extended = délai prolongé
rights-state-answered = traitée
rights-state-partly = traitée en partie
rights-state-refused = refusée
rights-state-withdrawn = retirée
rights-state-cancelled = contrat résilié
rights-state-complained = plainte envoyée
rights-state-paused = délai suspendu
rights-state-bounced = non distribuée
rights-state-draft = pas encore envoyée
rights-column-request = Demande
rights-column-due = Date limite
rights-column-asked = Envoyée
rights-column-paths = Limitée à
rights-column-text = Message
rights-column-ground = Motif
rights-column-passed = Demande transmise à

## Réponses par Allod.

rights-nothing-to-keep = Rien ne correspond à { $path } pour cette personne. Rien n’a donc été fait.
    .try = allod letter show { $id }
rights-keep-what = Une réponse partielle doit dire ce que vous gardez. Rien n’a donc été fait.
    .try = choisissez ce que vous gardez, ou indiquez-le avec --keep. Pour voir les choix : allod letter show { $id }
erasure-make-backup = Faites une sauvegarde maintenant, et rangez-la avec les précédentes. Sinon, une restauration fera revenir ces données.
rights-keeps-only-partly = Vous ne pouvez écarter des fiches que si vous en remettez, supprimez ou corrigez une partie.
    .try = allod letter answer { $id } partly --keep CHEMIN --ground TEXTE
rights-takes-no-answer = { $peer } a utilisé un Allod plus ancien, qui ne peut pas recevoir de fiches avec une réponse.
    .try = envoyez-les avec allod lend --mode give, puis : allod letter answer { $id } done --by-hand
rights-asker-in-doubt = Allod ne peut pas s’assurer pour l’instant que l’auteur de cette demande est bien { $peer }. Rien n’a été modifié.
    .try = allod doctor ; après la restauration d’une sauvegarde, attendez trois jours. Ou vérifiez qui demande, faites-le vous-même et ajoutez --by-hand
rights-corrections-missing = Les valeurs corrigées par { $peer } ne sont pas arrivées.
    .try = allod letter show { $id }
rights-heading = { $heading } :
rights-list-given = Ce qui a été remis
rights-list-gone = Ce que l’entreprise dit avoir supprimé
rights-connection-stays = L’Allod de l’entreprise garde l’historique des échanges, sans les valeurs. Il garde le nom de la relation et son numéro de client tant qu’elle dure, ou que d’autres données sont conservées.
rights-mind-invoices = La loi peut vous obliger à garder les factures. Dans ce cas, répondez en partie seulement, et conservez-les.
rights-list-corrected = Ce qui a été corrigé
rights-list-kept = Ce qui est conservé
rights-list-withheld = Ce qui n’a pas été remis
rights-list-unchanged = Ce qui n’a pas été corrigé
rights-list-nothing = Rien dans Allod.
rights-would-access = Ce que remet une réponse complète
rights-would-erase = Ce qu’une réponse complète supprime définitivement
rights-would-rectify = Ce que corrige une réponse complète
rights-tally = { $kind } : { $count ->
    [one] { $count } fiche
   *[other] { $count } fiches
 } ({ $what })
rights-kept-until = Cela est conservé jusqu’au { $until }.
rights-kept-no-end = La réponse ne dit pas jusqu’à quand cela est conservé.
rights-column-old = Vous avez
rights-column-new = Valeur correcte
rights-not-found = pas de correspondance claire : à corriger vous-même
rights-concluded = { $peer } a déduit : { $thing } = { $value }. Ses critères : « { $criteria } »
rights-yours = Ces fiches sont désormais à vous. Pour en voir : allod data list { $kind }
rights-data-coming = Les données envoyées par { $peer } sont encore en route. Si vous venez de restaurer une sauvegarde, cela prend trois jours.
rights-data-ready = Les données restent ici jusqu’à leur récupération par { $peer }.
rights-data-held = Allod retient les données tant qu’il ne peut pas identifier { $peer } avec certitude. Après la restauration d’une sauvegarde, cela dure trois jours.
rights-data-lost = Une partie des données n’est jamais arrivée. Il faut une nouvelle demande pour les renvoyer.
event-right-data-arrived = les données envoyées par { $peer } sont arrivées ({ $id })
event-right-data-lost = des données envoyées par { $peer } ne sont pas arrivées ({ $id })
log-right-fetch = attend les données de la demande { $id }
log-right-part = a envoyé des données pour la demande { $id }
log-right-part-gone = n’a plus les données de la demande { $id }
help-letter-answer-keep = Avec partly : un type, une fiche ou une information à écarter [pour une suppression : toutes vos propres fiches]
help-letter-answer-until = Avec partly : jusqu’à quand vous le conservez
help-letter-answer-by-hand = Vous l’avez fait vous-même : Allod ne fait que signer la réponse
help-letter-lend = Prêter à une autre entreprise ce qu’une réponse a apporté
help-letter-lend-paths = Seulement ce type, cette fiche ou cette information [sinon tout ce qui n’est pas sensible]
page-kind-lent_copy = Copies de ce que vous avez prêté
page-kind-former_value = Anciennes valeurs
page-kind-quote_request = Demandes de devis
page-kind-followed_offers = Offres suivies
page-kind-chosen_offer = Offres choisies
page-kind-quote = Offres reçues
page-label-quote_request-answers = Réponses calculées
page-label-quote_request-area = Zone
page-label-quote_request-category = Catégorie
page-label-quote_request-description = Description
page-label-quote_request-open_until = Ouverte jusqu’au
page-label-quote_request-received_at = Reçue le
page-label-quote-made_at = Établi le
page-label-chosen_offer-offer = Offre
page-label-chosen_offer-chosen_at = Choisie le
page-label-followed_offers-categories = Catégories
page-label-quote-name = Nom
page-label-quote-open_until = Valable jusqu’au
page-kind-company_log = Historique de la relation
page-label-former_value-of = Information
page-label-former_value-value = Ancienne valeur
page-label-former_value-since = Enregistrée le
page-label-lent_copy-copy_of = Copie de
page-label-lent_copy-lent_for = Prêté pour
page-label-company_log-known_as = Votre nom pour l’entreprise
page-label-company_log-calls_itself = Le nom que vous avez donné
page-label-company_log-addresses = Adresses réseau
page-label-company_log-lines = Journal
page-answer-count = Nombre
page-answer-proof = Preuve gardée jusqu’au
page-answer-lend-line = Elle reçoit une fois ce qui est surligné, et peut se souvenir de ce qu’elle a lu.
page-answer-concluded = Ce que { $peer } a conclu
page-answer-criteria = Ses critères :
page-answer-has = Ce que détient { $peer }
page-answer-yours = Enregistré dans Mes données
page-answer-wrong = Corriger
page-answer-lend = Prêter à une autre entreprise
page-answer-erase = Demander la suppression
page-answer-its-word = C’est la parole de { $peer }. Allod ne voit pas ses autres systèmes.
page-answer-more = et { $count } de plus
page-answer-tick-one = Rien n’est parti. Cochez au moins une information.
page-answer-lend-title = Prêter ce que { $peer } vous a remis ?
page-answer-lend-nobody = Aucune autre entreprise n’est reliée.
page-answer-lend-done = Vous avez prêté { $count ->
    [one] une information
   *[other] { $count } informations
 } à { $peer }.
page-correct-title = Que doit corriger { $peer } ?
page-correct-first = C’est faux ici aussi ? Corrigez d’abord
page-correct-keeps = { $peer } garde ce qui est surligné. Vous ne pourrez pas le reprendre.
page-happened-you-requested = Vous avez envoyé une demande à { $peer }.
page-happened-requested = { $peer } vous a envoyé une <a href="/requests/received">demande</a>.
page-happened-answered = { $peer } a répondu à <a href="/requests">votre demande</a>.
page-answer-their-id = Référence de l’entreprise
page-answer-criteria-of = { $thing } : critères
page-queue-title = { $count ->
    [0] Aucune demande n’attend votre réponse
    [one] Une demande attend votre réponse
   *[other] { $count } demandes attendent votre réponse
 }
page-queue-answer = Votre réponse
page-queue-elsewhere = Allod s’en charge pour les données liées à ce client. Vos autres systèmes restent à votre charge.
page-queue-only-words = Faites-le dans vos propres systèmes, puis répondez ici.
page-queue-done = Oui, en entier
page-queue-partly = En partie seulement
page-queue-extend = Il nous faut deux mois de plus
page-queue-keep = Ce que vous excluez, si c’est en partie
page-queue-until = Jusqu’à quand le conservez-vous ?
page-queue-ground = Votre motif, sauf si vous acceptez tout
page-queue-told = Tiers prévenus, séparés par des virgules
page-queue-owners = Seule la personne responsable peut répondre.
page-queue-by-hand = Nous l’avons fait nous-mêmes. Allod ne fait que signer la réponse.
page-queue-final = C’est définitif : ce que vous supprimez est perdu, et ce qui est remis appartient au client.
page-queue-send = Signer et envoyer

## Records that are not linked.

rights-includes-nothing = Vous ne pouvez inclure des fiches que si vous en remettez ou en supprimez. Rien n’a été fait.
    .try = allod letter answer { $id } sans --include
rights-probable = Laissées de côté, bien qu’elles concernent peut-être cette personne (supposition)
rights-probable-more = Au moins { $count } de plus pourraient correspondre. Faites une recherche pour les trouver.
rights-included = Vous rattachez ces fiches à cette personne, et la réponse les couvre aussi
rights-left-out = La réponse a laissé ces fiches de côté, bien qu’elles concernent peut-être cette personne (supposition)
rights-same-number = Même numéro de client,
rights-same-email = Même e-mail,
rights-same-phone = Même téléphone,
rights-same-name-and-postcode = Même nom et même code postal,
rights-same-name = Même nom,
rights-same-part-of-name = Une partie du nom est la même,
rights-by-own-word = sur la seule parole de cette personne.
rights-by-our-records = d’après ce que vous avez noté sur cette personne.
help-letter-answer-include = Une fiche sans client qui concerne cette personne. Aucune autre n’est jamais incluse
page-probable-title = D’autres données sur ce client ?
page-probable-goes = Ce que vous cochez est lié à ce client et disparaît aussi. Le reste ne lui est pas signalé.
page-probable-given = Ce que vous cochez est lié à ce client et remis aussi, avec les anciennes valeurs pour une demande de copie. Le reste ne lui est pas signalé.
page-probable-search = Nom, e-mail ou numéro
page-probable-no-other = Aucun autre résultat.
page-probable-new = Rien n’a été envoyé : il y a des résultats que vous n’avez pas encore vus. Vérifiez-les, puis signez.
page-probable-left = { $count ->
    [one] La réponse a laissé de côté une fiche qui concerne peut-être cette personne.
   *[other] La réponse a laissé de côté { $count } fiches qui concernent peut-être cette personne.
 }
page-queue-earlier = Précédentes
page-queue-open = À traiter
page-queue-none = Aucune demande n’attend votre réponse.
page-queue-closed-on = Close le
page-queue-further = Message et autres options
page-probable-own-word = N’importe qui peut donner un nom ou une adresse. Vérifiez d’abord, par exemple en écrivant à l’adresse que vous avez.
page-queue-no-earlier = Aucune demande précédente.
page-queue-number = Numéro client
page-queue-unidentified = Sans lien avec vos propres fiches : il faudra peut-être demander de qui il s’agit.
page-queue-customer = Client

## The parts of a company's systems.

rights-parts-missing = La réponse attend encore une part ({ $systems }). Rien n’a été envoyé.
    .try = de nouveau quand cette part sera arrivée ; allod letter show { $id } montre celles qui le sont
rights-owes-no-part = { $name } a été ajouté sans --rights et ne participe donc pas aux réponses.
    .try = allod admin system list
rights-part-no-records = Seule une réponse à access ou à port contient des fiches. Cette part n’a pas été acceptée.
    .try = la même part sans "records"
rights-part-page = La page { $page } de cette part est arrivée avant la page { $next }. Elle n’a pas été acceptée.
    .try = les pages dans l’ordre, à partir de la page 1
rights-part-too-large = Cette part est trop grande. Elle peut compter 32 pages de 1 000 fiches et 512 Kio chacune, avec en tout 32 catégories et 512 noms de valeurs.
    .try = des pages plus petites, chacune avec "page":N, et avec "more":true sauf la dernière
rights-part-record-twice = Cette part contient deux fois { $record }. Elle n’a pas été acceptée.
    .try = une seule entrée par fiche
rights-part-keeps-badly = Pour conserver { $kind }, une part doit donner un motif, et sa date de fin ne doit pas être passée.
    .try = la même chose avec "ground", et avec un "until" à venir ou sans lui
rights-systems = Les autres systèmes de l’entreprise
rights-system-nothing = { $system } n’a rien pour cette demande.
rights-system-given = { $system } remet { $count ->
    [one] { $count } fiche
   *[other] { $count } fiches
 } ({ $kind }).
rights-system-gone = { $system } dit avoir retiré { $count ->
    [one] { $count } fiche
   *[other] { $count } fiches
 } ({ $kind }).
rights-system-keeps = { $system } conserve { $count ->
    [one] { $count } fiche
   *[other] { $count } fiches
 } ({ $kind }) jusqu’au { $until }. Son motif : « { $ground } »
rights-system-keeps-no-end = { $system } conserve { $count ->
    [one] { $count } fiche
   *[other] { $count } fiches
 } ({ $kind }), sans dire jusqu’à quand. Son motif : « { $ground } »
rights-system-waits = { $system } n’a pas encore donné sa part. La réponse l’attend.
rights-system-makes-partial = Un système conserve quelque chose : la réponse dira donc que la demande n’est satisfaite qu’en partie.
rights-list-given-back = Ce qui a été rendu, et se trouve peut-être encore dans les systèmes de l’entreprise
rights-copies-remain = { $peer } n’a pas encore confirmé que toutes ses copies de ce que vous avez prêté ont disparu.
rights-copies-remain-here = Un de vos systèmes a peut-être encore une copie de ce qu’a prêté { $peer }. Cette personne le voit aussi, jusqu’à ce que tous vos systèmes aient confirmé.

## Événements et historique.

event-right-requested = { $peer } vous a envoyé une demande sur ses données ({ $id })
event-right-received = { $peer } a reçu votre demande ({ $id })
event-right-extended = { $peer } a besoin de deux mois de plus pour votre demande ({ $id })
event-right-answered = une demande entre vous et { $peer } a reçu sa réponse ({ $id })
event-right-withdrawn = { $peer } a retiré une demande ({ $id })
event-right-overdue = une demande entre vous et { $peer } a dépassé sa date limite ({ $id })
log-right-access = a demandé à voir ses données
log-right-erase = a demandé la suppression de ses données
log-right-port = a demandé ses données pour les emporter ailleurs
log-right-rectify = a demandé la correction de ses données
log-right-restrict = a demandé de suspendre l’utilisation de ses données
log-right-object = a fait opposition à l’utilisation de ses données
log-right-review = a demandé qu’une personne réexamine une décision
log-right-cancel = a demandé la résiliation d’un contrat
log-right-undo = a renoncé à un achat
log-right-received = a accusé réception de la demande { $id }
log-right-extended = a besoin de deux mois de plus pour la demande { $id }
log-right-done = dit avoir traité la demande { $id }
log-right-partly = dit avoir traité en partie la demande { $id }
log-right-refused = a refusé la demande { $id }
log-right-withdrawn = dit que la demande { $id } est retirée
log-right-settled = dit que la demande { $id } a déjà reçu sa réponse

## Aide.

help-letter = Écrire, lister ou traiter des lettres pour voir ou supprimer des données, ou résilier
help-letter-list = Lister vos demandes aux entreprises, ou celles de vos clients
help-letter-list-incoming = Seulement les demandes reçues
help-letter-list-outgoing = Seulement vos propres demandes
help-letter-write = Envoyer une demande par Allod, ou en faire une lettre à envoyer vous-même
help-letter-write-who = Le nom de l’entreprise
help-letter-write-right = access (voir), port (emporter), rectify (corriger), erase (supprimer), restrict (limiter), object (s’opposer), review (réexamen humain), cancel (résilier) ou undo (se rétracter)
help-letter-write-paths = Ce que la demande concerne [sinon tout] ; « rectify address » annonce un déménagement
help-letter-show = Montrer une demande, sa date limite et sa réponse
help-letter-answer = Classer la réponse à votre lettre ; pour une entreprise, remettre, supprimer ou corriger les fiches, et signer la réponse
help-letter-answer-outcome = done (fait), partly (en partie), refuse (refus) ou extend (deux mois de plus)
help-letter-answer-ground = Pourquoi vous refusez, gardez quelque chose ou prenez plus de temps
help-letter-answer-told = Un tiers à qui vous avez transmis la demande
help-letter-answer-text = Un message pour la personne
help-letter-write-text = Un message pour l’entreprise
help-letter-withdraw = Retirer votre demande
help-any-request = L’identifiant d’une demande, ou son début

## La page.

request-topic-access = Copie des données
request-topic-erase = Suppression des données
request-topic-port = Transfert des données
request-topic-rectify = Correction
request-topic-restrict = Suspension de l’utilisation
request-topic-object = Opposition
request-topic-review = Réexamen d’une décision
request-topic-cancel = Résiliation
request-topic-undo = Rétractation
request-topic-move = Nouvelle adresse
request-deadline = Échéance
request-due = Pour le { $day }
request-days-late = { $days ->
    [one] 1 jour de retard
   *[other] { $days } jours de retard
 }
request-maybe-unsent = Envoi incertain
request-see-company = Voir l’entreprise
page-request-no-receipt = { $peer } n’a pas confirmé l’avoir reçue.
page-requests-none = Demandez à une entreprise quelles données elle a sur vous, ou de les supprimer.
page-request-new = Nouvelle demande
page-request-who = Quelle entreprise ?
page-request-what = Que demandez-vous à { $peer } ?
page-request-text = Message (facultatif)
page-request-is-waiting = { $peer } doit répondre au plus tard le { $day }
page-request-is-extended = { $peer } prend plus de temps et doit répondre au plus tard le { $day }
page-request-is-overdue = { $peer } aurait dû répondre au plus tard le { $day }
page-request-is-answered = { $peer } dit avoir fait ce que vous demandiez
page-request-is-partly = { $peer } dit avoir fait une partie de ce que vous demandiez
page-request-is-refused = { $peer } a refusé
page-request-is-withdrawn = Vous avez retiré votre demande à { $peer }
page-request-sent = Vous avez fait la demande
page-request-received = { $peer } l’a reçue
page-request-longer = { $peer } a pris deux mois de plus
page-request-withdraw = Je n’en ai plus besoin
page-request-withdraw-what = { $peer } n’aura plus à répondre. Si vous redemandez, un nouveau délai d’un mois commence.
page-request-withdraw-do = Retirer la demande

## Les écrans communs aux demandes et aux lettres.

letter-too-old = { $peer } utilise une ancienne version d’Allod qui ne lit pas cette demande. La voici sous forme de lettre.
letter-company = Le nom de l’entreprise
letter-hint-access = D’où cela vient, et qui d’autre l’a.
letter-hint-rectify = Indiquez ci-dessous les bonnes informations.
letter-hint-erase = Votre compte peut cesser de fonctionner, pour de bon. L’entreprise peut garder ce que la loi lui impose de garder, comme les factures.
letter-hint-object = Pour la publicité, aucun motif n’est nécessaire. Pour un autre usage, dites plus bas lequel et pourquoi.
letter-hint-restrict = Le temps de régler un désaccord. Dites plus bas lequel.
letter-hint-port = Dans un fichier qu’une autre entreprise peut lire.
letter-hint-review = Un crédit refusé par un ordinateur, par exemple. Dites plus bas de quelle décision il s’agit.
letter-hint-undo = En Europe, vous avez 14 jours pour la plupart des achats en ligne. Dites plus bas ce que vous avez acheté, et quand.
letter-own-words = Avec vos propres mots
letter-direct = { $peer } ne reçoit que la phrase choisie et vos propres mots.
letter-send-details = Envoyer des informations à jour
letter-show = Voir la lettre
letter-move-tell = Prévenir { $peer } de votre déménagement ?
moving-title = Déménagement
