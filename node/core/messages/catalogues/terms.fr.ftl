## Errors.

terms-unknown = Il n’y a pas de conditions nommées { $name }.
    .try = allod terms list
terms-default-gone = Vous aviez choisi les conditions { $name }, mais elles n’existent plus. Rien n’a été prêté.
    .try = allod terms default SD-BASE-DP --for { $scope }
terms-no-clause = « { $word } » n’est ni une clause toute prête ni une phrase entière.
    .try = allod terms clauses
terms-no-scope = « { $word } » n’est pas un usage connu. Les plus proches sont : { $nearest }.
    .try = --for avec l’un d’eux, ou avec everyday, tailoring, promotion ou studies
terms-bad-name = Vos conditions ne peuvent pas s’appeler « { $name } ».
    .try = un autre nom sans espace, comme mes-conditions
terms-exist = Vous avez déjà des conditions nommées { $name }.
    .try = la même commande avec --replace
terms-too-long = Des conditions comptent de 1 à 64 clauses, avec au plus 2 Ko par phrase et 32 Ko en tout.
    .try = des clauses moins nombreuses ou plus courtes
terms-only-people = C’est la personne qui propose ses conditions. Une entreprise y répond, ou joint les siennes à une demande d’informations.
    .try = allod terms proposals
terms-only-companies = Seule une entreprise peut accepter des conditions d’avance, ou en joindre à une demande d’informations.
    .try = allod terms propose --help
terms-one-counter = Une seule contre-proposition est possible. Il reste à accepter ou à refuser.
    .try = allod terms show { $id }
terms-answered = Les conditions { $id } n’attendent plus de réponse.
    .try = allod terms show { $id }
terms-not-in-ask = La demande d’informations { $id } ne contient pas de conditions.
    .try = allod request show { $id }
terms-not-signed = { $peer } n’a pas signé vos conditions. Rien n’a été prêté.
    .try = allod terms propose { $peer } { $name }
terms-awaited = { $peer } doit encore signer vos conditions. Rien n’a été prêté : recommencez quand elles seront signées.
    .try = allod terms show { $id }
terms-differ = { $peer } veut d’autres conditions que les vôtres, et vous n’y avez pas répondu. Rien n’a été prêté.
    .try = allod terms show { $id }
terms-refused = { $peer } a refusé vos conditions. Rien n’a été prêté.
    .try = pour prêter aux conditions de base d’Allod, la même commande avec --terms built-in
terms-cannot-sign = { $peer } ne peut pas signer de conditions : son Allod est trop ancien, ou ce n’est pas une entreprise. Rien n’a été prêté.
    .try = pour prêter aux conditions de base d’Allod, la même commande avec --terms built-in
terms-agreement-gone = Les conditions signées de { $id } ne sont pas ici : il n’y a donc pas de reçu. Allod les garde cinq ans après leur fin.
    .try = allod terms agreements

## Sets and clauses.

terms-set-built-in = Les conditions de base d’Allod
terms-set-sd-base-dp = Seulement ce que j’ai demandé
terms-set-sd-base-a-dp = Cela, et mesurer leur service
terms-set-sd-base-atp-dp = Aussi le suivi et le profilage
terms-hint-built-in = Un seul usage, aucune transmission. Sans signature.
terms-hint-sd-base-dp = L’entreprise signe, et fournit vos données sur demande.
terms-hint-sd-base-a-dp = Elle peut utiliser vos informations pour ses statistiques.
terms-hint-sd-base-atp-dp = Elle peut vous suivre sur ses pages et établir votre profil.
terms-hint-software = Assuré par Allod
terms-hint-check = Vérifiable
terms-hint-promise = Une promesse
terms-clause-purpose-only = N’utilisez mes informations que pour l’usage convenu.
terms-clause-analytics = N’utilisez mes informations que pour l’usage convenu et pour mesurer votre propre service.
terms-clause-profiling = Utilisez mes informations pour l’usage convenu. Vous pouvez aussi mesurer votre service, me suivre sur vos propres pages et établir mon profil.
terms-clause-no-sharing = Ne transmettez mes informations à personne.
terms-clause-drop-copy = Quand je reprends mes informations ou que le prêt prend fin, supprimez votre copie et confirmez-le-moi.
terms-clause-report-use = Signalez-moi chaque utilisation de mes informations.
terms-clause-tell-changes = Prévenez-moi avant de changer l’usage de mes informations.
terms-clause-drop-after-90-days = Supprimez votre copie 90 jours après sa dernière utilisation.
terms-clause-no-ai-training = N’utilisez pas mes informations pour entraîner une IA.
terms-clause-human-decision = Faites examiner mon cas par une personne avant tout refus.

## Output.

terms-none = Il n’y en a pas.
terms-no-agreements = Personne n’a encore signé de conditions avec vous.
terms-more = Pour les lire : allod terms show SD-BASE-DP. Pour voir ce qui attend une réponse : allod terms proposals
terms-written = Enregistrées sous le nom { $name }. Ces conditions n’ont été envoyées à personne.
terms-weaker = Ces conditions remplacent celles de base d’Allod, et en omettent certaines. Pour toutes les garder, commencez votre liste de clauses par built-in.
terms-own-words = Deux entreprises qui comparent leurs conditions pourraient reconnaître une personne à une phrase qu’elle est seule à employer.
terms-chosen = Désormais, une entreprise signe ces conditions avant tout nouveau prêt. Ce que vous avez déjà prêté ne change pas.
terms-chosen-built-in = Désormais, vous prêtez aux conditions de base, sauf si une entreprise en a signé d’autres avec vous.
terms-accepting = Désormais, Allod signe ces conditions pour vous dès qu’on vous les propose : { $names }.
terms-is-proposed-out = { $peer } n’a pas encore répondu à vos conditions
terms-is-proposed-in = { $peer } vous demande de signer ses conditions
terms-is-countered-out = { $peer } veut d’autres conditions
terms-is-countered-in = { $peer } n’a pas encore répondu à votre contre-proposition
terms-is-declined-out = { $peer } a refusé vos conditions
terms-is-declined-in = Vous avez refusé les conditions proposées par { $peer }
terms-is-accepted = { $peer } et vous avez signé
terms-is-ended = Votre accord avec { $peer } a pris fin, et reste comme preuve
terms-is-lapsed = Les conditions avec { $peer } n’ont jamais été signées
terms-under-built-in = Ce sont les conditions de base d’Allod. { $peer } les reçoit avec chaque information, sans les signer.
terms-under-unsent = { $peer } doit d’abord signer vos conditions. Si ce n’est pas immédiat, rien ne part et vous pourrez prêter plus tard.
terms-under-announced = { $peer } accepte vos conditions, et les signe avant tout envoi.
terms-under-differs = { $peer } propose d’autres conditions que les vôtres.
terms-under-cannot-sign = { $peer } ne peut pas signer vos conditions : son Allod est trop ancien, ou ce n’est pas une entreprise.
terms-under-proposed = { $peer } n’a pas encore signé ces conditions. Vous pourrez prêter ensuite.
terms-under-countered = { $peer } a répondu à vos conditions par d’autres.
terms-under-accepted = { $peer } a signé ces conditions.
terms-under-declined = { $peer } a refusé ces conditions.
terms-until = Elles valent pour ce qui est prêté avant le { $day }.
terms-changes = Voici ce qui change par rapport à votre proposition :
terms-quoted = « { $text } »
terms-queued = { $peer } ne l’a pas encore reçu. Allod continue d’essayer.
terms-ended = terminé
terms-column-name = Nom

## Receipts.

receipt-title = Reçu du prêt { $id }
receipt-holder = Destinataire (selon ses dires) :
receipt-what = Quoi :
receipt-purpose = Pour : { $purpose }
receipt-mode = Comment :
receipt-from = Début :
receipt-until = Fin :
receipt-terms = Les conditions :
receipt-unsigned = Ce prêt suit les conditions de base d’Allod, que personne ne signe. Ce reçu est un relevé, et ne prouve rien à un tiers.
receipt-half-signed = Les deux parties ont signé les conditions, mais il manque la signature de l’une d’elles pour ce prêt.
receipt-domain = Une clé au nom de { $domain } a aussi signé. Cela ne dit qui a signé que si https://{ $domain }/.well-known/allod.json indique cette clé.
receipt-nobody = Aucune clé de domaine ne garantit ce reçu : personne ne peut donc dire qui a signé, car tout le monde peut créer des clés.
receipt-limits = La personne qui prête n’est connue que par une clé propre à cette relation. Ce reçu montre le début du prêt, sans dire s’il a été repris depuis.
receipt-how = Chaque signature est une signature Ed25519 de son message, le tout en hexadécimal. Le fichier docs/protocol/terms.md d’Allod explique comment comparer les messages aux conditions et au prêt.
receipt-kept = Jusqu’à la fin du prêt ou sa reprise.
receipt-kept-for-good = C’est un don, qui peut être conservé.
receipt-not-stated = Non précisé, sauf mention dans les conditions.
receipt-hash = Empreinte de l’accord :
receipt-text-hash = Empreinte du texte :
receipt-salt = Ses octets aléatoires :
receipt-by-person = La personne
receipt-by-company = L’entreprise
receipt-by-domain = Avec la clé de son domaine, l’entreprise
receipt-about-proffer = a proposé des conditions
receipt-about-counter = a fait une contre-proposition
receipt-about-accept = a accepté les conditions ci-dessus
receipt-about-decline = a refusé la contre-proposition
receipt-about-loan = a signé le prêt
receipt-key = Clé :
receipt-message = Message :
receipt-signature = Signature :

## Events and history.

event-terms-proposed = des conditions entre { $peer } et vous attendent une réponse ({ $id })
event-terms-countered = il y a une contre-proposition entre { $peer } et vous ({ $id })
event-terms-accepted = { $peer } et vous avez signé des conditions ({ $id })
event-terms-declined = des conditions entre { $peer } et vous ont été refusées ({ $id })
log-terms-proposed = conditions { $id } proposées
log-terms-countered = contre-proposition aux conditions { $id }
log-terms-accepted = conditions { $id } acceptées
log-terms-declined = une version des conditions { $id } refusée
log-terms-receipt = a signé le reçu d’un prêt

## Help.

help-terms = Afficher, rédiger, proposer ou accepter des conditions de prêt, et lister les accords
help-terms-list = Lister les conditions sous lesquelles vous pouvez prêter
help-terms-show = Montrer des conditions, clause par clause
help-terms-show-set = Un nom donné par allod terms list, ou l’identifiant d’une proposition, d’un accord ou d’une demande d’informations
help-terms-clauses = Lister les clauses toutes prêtes
help-terms-new = Rédiger vos propres conditions
help-terms-new-name = Un nom sans espace, que personne d’autre ne voit
help-terms-new-clauses = Des conditions toutes prêtes, un mot donné par allod terms clauses, "Une phrase", ou MOT="Une phrase à sa place" ; "anglais | français" donne les deux
help-terms-new-replace = Remplacer les conditions de ce nom ; ce qui est signé reste
help-terms-default = Choisir les conditions qu’une entreprise signe avant tout prêt
help-terms-default-set = Un nom donné par allod terms list
help-terms-default-scope = Seulement pour un usage, ou une famille d’usages : everyday, tailoring, promotion, studies
help-terms-propose = Signer des conditions et les envoyer à une entreprise, ou écrire une lettre
help-terms-propose-who = Le nom de l’entreprise
help-terms-propose-set = Un nom donné par allod terms list
help-terms-propose-to = Le fichier ou le dossier de la lettre, si l’entreprise n’a pas Allod
help-terms-proposals = Lister les propositions, et qui doit répondre
help-terms-answer = Répondre à une proposition, à une contre-proposition ou aux conditions d’une demande d’informations
help-terms-answer-proposal = L’identifiant de la proposition ou de la demande, ou son début
help-terms-answer-answer = accept (accepter), decline (refuser) ou counter (en proposer d’autres, une fois)
help-terms-answer-set = Les conditions que vous proposez à la place
help-terms-accept = Choisir les conditions que votre entreprise signe d’office
help-terms-accept-sets = Des noms donnés par allod terms list ; ils remplacent la liste précédente
help-terms-accept-none = Vider la liste
help-terms-agreements = Lister les conditions signées des deux côtés
help-loans-receipt = Afficher le reçu d’un prêt, vérifiable par un tiers
help-loans-receipt-format = text, ou iso27560 (JSON-LD) [par défaut : text]
help-ask-terms = Les conditions de votre entreprise, par leur nom dans allod terms list

## The page.

terms-page = Vos conditions
terms-page-wants-signature = Vous demande de signer des conditions
terms-page-wants-others = Veut d’autres conditions
terms-page-instead-of = La vôtre : { $text }
terms-page-is-your-turn = À vous
terms-page-is-lapsed = Jamais signées
terms-page-is-signed = Signées
terms-page-is-ended = Terminées
terms-page-is-declined = Refusées
terms-page-with = Conditions avec { $peer }
terms-page-from-now = Pour les nouveaux prêts seulement. Hors conditions de base, rien n’est prêté avant que l’entreprise signe.
terms-page-copies = Allod ne peut pas supprimer ce qu’une entreprise a enregistré ailleurs.
terms-page-signed-text = Texte que les entreprises signent
terms-page-agreements = Accords
terms-page-other = Pour certains usages, vous avez choisi « { $name } »
terms-page-choose = Changer de conditions
terms-page-propose = Demander à une entreprise de signer
terms-page-which-hint = Si elle n’a pas Allod, vous obtenez une lettre à envoyer.
terms-page-propose-do = Proposer mes conditions
terms-page-what = Quelles conditions voulez-vous ?
terms-page-more = Ajouter des conditions
terms-page-own = Écrire la vôtre
terms-page-own-label = Une phrase entière, avec vos mots
terms-page-sign = Signer
terms-page-machine = Les lignes pour les logiciels, signées elles aussi
terms-page-receipts = Reçus
terms-page-receipt-data = Pour les logiciels
terms-page-differs = { $count ->
    [0] { $peer } vous renvoie vos conditions sans changement
    [1] { $peer } veut changer vos conditions sur un point
   *[other] { $peer } veut changer vos conditions sur { $count } points
 }
terms-page-asks = L’entreprise demande { $things } { $purpose }.
terms-page-changed = Modifiée
terms-page-added = Ajoutée
terms-page-dropped = Retirée
terms-page-accept = Accepter sa version
terms-page-accept-hint = Pour cette entreprise seulement. Rien n’est encore prêté.
terms-page-decline = Maintenir les miennes
terms-page-decline-hint = Elle peut signer les vôtres ou refuser.
terms-page-no = Ne pas prêter
terms-page-no-hint = Elle apprend votre refus.
terms-page-answer-do = Répondre à { $peer }
terms-page-basic = Conditions de base d’Allod (non signées)
terms-page-anyway = Prêter plutôt aux conditions de base d’Allod
terms-page-held = Rien n’a été prêté, car { $peer } n’a pas signé vos conditions.
terms-page-waits = Rien n’est convenu tant que vous n’avez pas répondu.
terms-page-theirs = L’entreprise a ses propres conditions
terms-page-lending-accepts = En prêtant, vous les signez à la place des vôtres.
