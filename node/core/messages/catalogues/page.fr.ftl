# La page. Une phrase peut contenir <b> et <mark> ; ce qu'on y met est échappé.

page-months = janvier|février|mars|avril|mai|juin|juillet|août|septembre|octobre|novembre|décembre
page-weekdays = Lundi|Mardi|Mercredi|Jeudi|Vendredi|Samedi|Dimanche
page-today-word = Aujourd’hui
page-yesterday-word = Hier
page-and = et
page-others = { $count } autres
page-yes = oui
page-no = non
page-until = jusqu’au <b>{ $day }</b>
page-until-time = jusqu’à <b>{ $time } aujourd’hui</b>
page-until-some = certaines { $until }, d’autres plus longtemps
page-no-end = jusqu’à ce que vous le repreniez
page-since = depuis le { $day }
page-since-time = depuis { $time } aujourd’hui

page-skip = Aller au contenu
page-demo = <b>Ceci est une démonstration.</b> À la fin, Allod supprime tout ce que vous avez ajouté.
page-home = Allod, aujourd’hui
page-places = Rubriques
page-place-today = Aujourd’hui
page-place-data = Mes données
page-place-companies = Entreprises
page-place-settings = Réglages
page-help = Aide
page-lock = Verrouiller
page-sign-out = Déconnecter { $name }
page-go-on = Continuer
page-save = Enregistrer
page-search = Chercher
page-status = État
page-see-all = Tout voir
page-actions = Actions
page-menu-more = Plus :
page-search-customers = Chercher
page-more = Page suivante
page-previous = Page précédente
page-check = Vérifier
page-stop = Arrêter
page-later = Plus tard
page-not-now = Pas maintenant
page-look-again = Actualiser
page-try-again = Réessayer
page-back-today = Retour à Aujourd’hui

page-come-in = Ouvrez Allod depuis son icône
page-come-in-how = Choisissez Allod dans le menu de votre ordinateur, ou tapez ceci dans un terminal :
page-nothing-there = Page introuvable
page-stopped = Allod s’est arrêté. Rien n’est perdu. Ouvrez-le de nouveau.
page-demo-ended = La démonstration est terminée.
page-trouble-stopped = Allod s’est arrêté
page-trouble-silent = Allod ne répond pas
page-trouble-gone = Ce n’est plus ici
page-trouble-away = L’entreprise est injoignable pour l’instant
page-trouble-damaged = Une partie de vos données est endommagée, ou diffère de celles de votre correspondant
page-trouble-refused = Allod n’a pas pu le faire
page-standby = Cet Allod est en réserve
page-standby-lead = Une autre machine sert ces clients : ouvrez la page là-bas. Si elle s’arrête ou tombe en panne, celle-ci prend le relais automatiquement.
page-database-awaited = Allod attend la base de données
page-database-awaited-lead = Rien ne peut être affiché ni modifié tant que la base ne répond pas. Allod reprendra ensuite automatiquement.
page-shard-left = Cet Allod s’arrête
page-shard-left-lead = Il ne sert plus ces clients. Ouvrez la page sur la machine qui les sert désormais.
page-trouble-safe = Tout est comme avant.
page-trouble-unsure = Si vous faisiez un changement, il a peut-être été enregistré, peut-être pas. Rouvrez Allod pour le vérifier.

page-kind-contact = Contacts
page-kind-address = Adresses
page-kind-identity = Papiers d’identité
page-kind-transaction = Paiements
page-kind-consumption = Énergie
page-kind-event = Agenda
page-kind-order = Commandes
page-kind-document = Documents
page-kind-preference = Préférences
page-kind-account = Comptes
page-kind-measurement = Mesures
page-kind-request = Vos lettres
page-kind-answer_file = Réponses des entreprises
page-kind-answer = Réponses calculées
page-kind-intent = Vos demandes de devis

page-for-RequestedServiceProvision = pour vous fournir ce que vous avez demandé
page-for-DeliveryOfGoods = pour livrer votre commande
page-for-PaymentManagement = pour gérer votre paiement
page-for-CustomerCare = pour répondre à vos questions
page-for-CustomerOrderManagement = pour traiter votre commande
page-for-CustomerClaimsManagement = pour traiter votre réclamation
page-for-IdentityVerification = pour vérifier qui vous êtes
page-for-AgeVerification = pour vérifier votre âge
page-for-FraudPreventionAndDetection = pour éviter la fraude
page-for-LegalCompliance = pour respecter la loi
page-for-ServicePersonalisation = pour personnaliser son service
page-for-PersonalisedBenefits = pour vous proposer des avantages
page-for-ProvideProductRecommendations = pour vous recommander des produits
page-for-ServiceUsageAnalytics = pour mesurer l’usage de son service
page-for-DirectMarketing = pour vous envoyer de la publicité
page-for-TargetedAdvertising = pour vous montrer de la publicité ciblée
page-for-SellDataToThirdParties = pour vendre vos données à d’autres
page-for-ResearchAndDevelopment = pour la recherche
page-for-DataAltruism = pour le bien commun
page-for-VendorSelectionAssessment = pour vous faire une offre
page-for-RightsFulfilment = pour répondre à une demande de votre part

page-your = votre { $thing }
page-their = { $thing }
page-thing-address = Adresse
page-thing-exists = Son existence
page-thing-of = { $thing } ({ $record })
page-thing-all = { $thing }, pour tout : { $kind }
page-value-none = rien pour l’instant
page-column-values = { $count } { $count ->
        [one] valeur
       *[other] valeurs
    }
page-column-all = toutes
page-column-many = toutes : { $count } valeurs ou plus
page-file-size = un fichier de { $kib } Ko

page-today-view = Voir
page-today-scan = Scanner un code
page-today-dismiss = Masquer
page-today-nothing = Rien à faire
page-today-to-do = À faire
page-today-later = Me le rappeler plus tard
page-today-is-back = C’est annulé.
page-today-outdated = Cette page n’était plus à jour. Rien n’a été reporté.
page-today-hidden = Masqués ({ $count })
page-today-back-on = Revient le { $day }
page-today-removed = Masqué
page-today-put-back = Remettre
page-today-more = En voir { $count } de plus
page-asks-all = Voir les { $count } demandes d’informations
page-today-incomplete = Allod n’a pas encore lu toutes vos données : il y a peut-être autre chose.
page-company-asks = { $peer } vous demande { $count } { $count ->
        [one] information
       *[other] informations
    }
page-ask-summary = Demande { $count } { $count ->
    [one] information
   *[other] informations
    } { $purpose }
page-asks-title = Demandes d’informations
page-asks-none = Personne ne vous demande rien.
page-who-has-what = Qui a quoi
page-companies-none = Vous ne prêtez rien.
page-companies-unlisted = Cette copie de vos données ne connaît peut-être pas tous vos prêts.
page-has-unlisted = Des prêts peuvent manquer ici
page-end-takes-unlisted = Vous reprenez tout, même les prêts absents d’ici
page-moving = Vous déménagez ? <a href="/move">Changer d’adresse</a>
page-address-as-lent = Adresse au moment du prêt
page-begin-title = Votre adresse
page-begin-lead = Elle reste sur cet appareil tant que vous ne la prêtez pas.
page-now-title = Pour commencer
page-now-start = Commencer
page-now-connect = Relier une entreprise
page-now-connect-how = Avec son code ou son lien. Rien n’est encore prêté.

page-happened-short = Activité
page-happened-same = Vérifier que rien ne manque
page-happened-search-for = Entreprise ou information
page-happened-searched = La recherche ne porte que sur l’activité récente.
page-happened-why = Voir pourquoi
page-happened-unusual = Plus que d’habitude
page-happened-nothing = Rien à afficher
page-happened-used = { $peer } a utilisé { $things }{ $count ->
        [one] {""}
       *[other] {" "}{ $count } fois
    }.
page-happened-used-unknown = { $peer } a utilisé une information qui ne figure pas ici.
page-happened-used-since = { $peer } a utilisé { $things } plusieurs fois depuis le { $day }.
page-happened-read = { $peer } a lu { $things }.
page-happened-lent = Vous avez prêté { $things } à { $peer } { $purpose }.
page-happened-lent-you = { $peer } vous a communiqué quelque chose : { $things }.
page-happened-taken-back = Vous avez repris { $things } à { $peer }.
page-happened-took-back = { $peer } a repris son prêt : { $things }.
page-happened-dropped = { $peer } dit avoir supprimé sa copie de { $things }.
page-happened-asked = { $peer } a demandé { $things } { $purpose }.
page-happened-said-no = Vous avez dit non à { $peer }.
page-happened-refused = { $peer } vous a dit non.
page-happened-withdrew = { $peer } a retiré sa demande d’informations.
page-happened-connected = Vous avez relié { $peer }.
page-happened-too-old = { $peer } doit mettre Allod à jour pour lire un de vos messages.
page-happened-too-new = { $peer } a envoyé un message qui nécessite une version plus récente d’Allod. Mettez Allod à jour pour le voir.
page-happened-ignored = { $peer } a reçu un de vos messages, mais n’y donnera pas suite.
page-happened-breach = { $peer } signale une fuite de données : « { $text } »
page-happened-ended = Vous avez mis fin à la relation avec { $peer }.
page-happened-ended-there = { $peer } a mis fin à votre relation.
page-happened-ended-by-restore = Après une restauration, Allod a dû cesser de prêter { $things } à { $peer }.
page-happened-ended-by-allod = Allod a cessé de prêter { $things } à { $peer }.
page-happened-loan-ended = Un prêt entre vous et { $peer } a pris fin : { $things }.
page-happened-closed-by-restore = Allod a dû se déconnecter de { $peer }, car votre sauvegarde précède sa première réponse. Scannez son code pour prêter de nouveau.
page-happened-closed-by-allod = Allod a mis fin à un lien avec { $peer } qui ne pouvait plus fonctionner.
page-happened-closed = Le lien avec { $peer } a pris fin.

page-data-records = Fiches
page-data-search = Chercher dans les données de l’entreprise
page-data-reading = Allod lit encore vos données
page-data-reading-how = Il y en a beaucoup : cela peut prendre une minute. Tout le reste fonctionne en attendant.
page-about-me = À propos de moi
page-records = { $count ->
    [one] { $count } élément
   *[other] { $count } éléments
 }
page-records-transaction = { $count ->
        [one] 1 paiement
       *[other] { $count } paiements
    }
page-records-contact = { $count ->
        [one] 1 personne
       *[other] { $count } personnes
    }
page-records-consumption = { $count ->
    [one] 1 relevé
   *[other] { $count } relevés
}
page-have-some = { $count ->
    [one] Chez { $count } entreprise
   *[other] Chez { $count } entreprises
 }
page-have = { $count ->
        [0] Aucun prêt
        [one] 1 entreprise l’a
       *[other] { $count } entreprises l’ont
    }
page-found-many = Il y a peut-être d’autres résultats. Ajoutez un mot pour préciser.
page-found-not = Aucun résultat. Essayez avec moins de lettres.
page-change = Changer
page-change-goes = La nouvelle version sera envoyée à { $peers }.
page-source-typed = Saisi par vous
page-source-file = Source : { $file }
page-saved = Enregistré.
page-saved-have = { delivery-word-delivered }. { $count ->
        [one] { $peers } a la nouvelle version.
       *[other] { $peers } ont la nouvelle version.
    }
page-not-kept = { $thing } : non enregistré
page-write-integer = Saisissez un nombre entier, comme 12.
page-write-decimal = Saisissez un nombre, par exemple 12,50 ou 1 250.
page-write-email = Saisissez l’adresse e-mail entière, par exemple ana@example.org.
page-write-phone = Saisissez le numéro de téléphone en chiffres, par exemple 06 39 98 12 34.
page-write-date = Saisissez le jour, le mois et l’année en entier, par exemple 17/03/1984 ou 17 mars 1984.
page-write-instant = Saisissez la date et l’heure ainsi : 17 mars 2026, 9 h 30.
page-date-example = (par exemple 17/03/1984)
page-date-read = Pour { $typed }, Allod a retenu le { $day }.
page-add-birthday = Ajouter votre date de naissance
page-technical = Informations techniques
page-their-labels = Intitulés de l’entreprise
page-thing-type = { $thing } (type)
page-reading-drawn = Consommé
page-reading-fed-in = Injecté
page-reading-generated = Production
page-reading-measured = Mesuré
page-reading-estimated = Estimé
page-details-kept = Vos coordonnées sont enregistrées sur cet appareil.
page-add = Ajouter
page-add-what = Que voulez-vous ajouter ?
page-add-line = Ajouter une information
page-add-replaces = Cela remplace « { $value } ». Pour garder les deux, ajoutez la nouvelle information sous un autre nom.
page-add-nothing = Remplissez au moins une ligne.
page-add-address = Une adresse
page-add-contact = Une personne
page-add-identity = Une pièce d’identité
page-add-preference = Une préférence
page-add-document = Un autre document
page-take-back-from = Reprendre à { $peer }
page-remove = Supprimer
page-remove-title = Supprimer « { $thing } » ?
page-remove-gone = La suppression est définitive, versions précédentes comprises. Les sauvegardes existantes ne changent pas.
page-remove-told = { $count ->
        [one] { $peers } doit supprimer sa copie.
       *[other] { $peers } doivent supprimer leurs copies.
    }
page-remove-not = Laisser
page-removed = Supprimé.
page-undo = Annuler

page-companies-all = Toutes
page-companies-empty = Aucune entreprise pour l’instant.
page-end-deletes = { $peer } doit supprimer ses copies, mais peut se souvenir de ce qui a été lu.
page-company-heard = Dernier contact
page-company-connected-on = Depuis le
page-company-connection = Conditions et connexion
page-company-is-away = Injoignable
page-company-has-concerns = À examiner
page-company-is-pending = Non confirmée
page-company-is-paused = En pause
page-company-is-frozen = Bloquée
page-companies-connected = Reliées
page-companies-no-match = Aucune entreprise trouvée.
page-has-nothing = Aucun prêt
page-company-used = Dernière utilisation : { $when }
page-company-it-asks = Demande en attente
page-company-away = <b>Injoignable { $since }.</b> Vos changements partiront plus tard.
page-company-frozen = <b>{ $peer } et vous n’avez pas le même historique.</b> Plus rien n’est partagé.
page-company-paused = <b>Le partage avec { $peer } est en pause</b> depuis que vos données ont été restaurées.
page-company-unheard = <b>La liaison avec { $peer } n’a pas repris depuis la restauration de vos données.</b> En attendant, le partage est en pause.
page-company-pending = <b>Pas encore en relation :</b> { $peer } n’a pas confirmé.
page-resume = Prêter de nouveau
page-undelivered-title = { $peer } ne sait pas encore que vous ne lui prêtez plus { $things }
page-undelivered-login = Saisir le mot de passe
page-undelivered-new-code = Saisir un nouveau code
page-undelivered-line = { $reading ->
    [until] Sa copie reste lisible { $until }.
    [over] Sa copie était lisible { $until }.
   *[open] Sa copie reste lisible.
}
page-undelivered-away = { delivery-keep-open } { $peer } est injoignable { $since }.
page-undelivered-do = Vous pouvez aussi écrire à { $peer } de votre côté.
page-undelivered-title-copy = { $peer } n’a pas confirmé ici ne plus recevoir { $things }
page-undelivered-notice = { $peer } ne sait pas encore que vous avez repris quelque chose
page-undelivered-notice-then = Allod réessaie. Voyez ce que vous pouvez faire d’autre.
page-ended-early = L’horloge de cet appareil a pris de l’avance, ce qui a mis fin trop tôt à votre prêt de { $things } à { $peer }. Vous pouvez le prêter de nouveau.
page-relocated-which = Est-ce l’une d’elles, à une nouvelle adresse ?
page-relocated-choose = Retrouver
page-relocated-title = Retrouver { $peer } ?
page-relocated-lead = Saisissez l’un de ses nouveaux codes. Vos prêts ne changent pas.
page-relocated-shows = L’auteur du code saura que vous cherchez une entreprise connue. Personne d’autre que { $peer } ne peut répondre.
page-relocated-done = { $peer } a prouvé son identité à sa nouvelle adresse.
page-doubt-paused = { $peer } dit avoir restauré une sauvegarde. Sauf objection de son ancien appareil, le nouveau le remplacera le { $at }.
page-doubt-backup-waits = { $peer } dit avoir restauré une sauvegarde. Vous l’a-t-on annoncé ? Sans confirmation, la copie restaurée ne reçoit rien.
page-doubt-home-runs = Quelqu’un a restauré une sauvegarde de { $peer } le { $at }, mais l’ancien appareil fonctionne toujours. La copie restaurée ne reçoit rien.
page-doubt-twice = Une sauvegarde de { $peer } a été restaurée plusieurs fois. Aucune de ces copies ne reçoit rien.
page-doubt-declined = Vous avez refusé une sauvegarde restaurée de { $peer }. Elle ne reçoit rien.
page-doubt-loans-ended = Vos prêts à { $peer } ont pris fin, car chacun de vous a restauré une sauvegarde. Prêtez de nouveau ce que vous souhaitez.
page-doubt-rival = Le { $at }, un deuxième ordinateur a dit être { $peer }, sans prendre sa place. Quelqu’un a peut-être une copie de ses données. Demandez à { $peer }. Si une copie a été volée, mettez fin à la relation, puis reliez-vous de nouveau.
page-doubt-contested = Deux ordinateurs disent être { $peer }. Plus rien n’est partagé, ni avec l’un ni avec l’autre. Mettez fin à la relation, puis reliez-vous de nouveau directement à { $peer }.
page-doubt-we-are-older = Vos données ici sont anciennes. { $peer } lit peut-être encore des prêts qui n’y figurent pas. Utilisez vos données plus récentes, ou reprenez tout.
page-doubt-we-are-replaced = { $peer } dit qu’un autre appareil a pris votre place avec une copie de vos données. Plus rien n’est partagé avec { $peer }. Prévenez { $peer }. Mettez fin à la relation des deux côtés, puis reliez-vous de nouveau.
page-doubt-we-are-contested = { $peer } a détecté deux appareils qui disent être vous, et ne partage plus rien avec eux. Arrêtez Allod sur votre ancien appareil. Mettez fin à la relation, puis reliez-vous de nouveau.
page-doubt-we-have-a-rival = Quelqu’un a une copie de vos données. Elle s’est présentée en votre nom à { $peer }, comme vous l’avez appris le { $at }. Si elle est à vous, arrêtez Allod sur l’appareil qui ne sert plus. Sinon, prévenez { $peer }, ou mettez fin à la relation et reliez-vous de nouveau.
page-doubt-we-are-paused = En attente jusqu’au { $at }, sauf si { $peer } confirme que c’est vous. Des prêts plus récents que votre sauvegarde courent peut-être encore.
page-doubt-we-need-a-yes = { $peer } doit confirmer que c’est vous. Des prêts plus récents que votre sauvegarde courent peut-être encore.
page-doubt-we-need-words = { $peer } doute que ce soit vous, et demande vos six mots. Des prêts plus récents que votre sauvegarde courent peut-être encore.
page-doubt-words = Vos six mots : <b>{ $words }</b>
page-paused-line = Vos prêts sont en pause depuis la restauration
page-doubt-tag = Relation à vérifier
page-claim-title = Est-ce bien { $peer } ?
page-claim-compare = Posez la question à { $peer }. Son Allod affiche ces six mots :
page-claim-ask-words = Si { $peer } a bien restauré une sauvegarde, demandez-lui les six mots qu’affiche son Allod.
page-claim-words = Six mots
page-claim-what = Un voleur peut aussi restaurer cette sauvegarde. Si vous acceptez, cette copie reçoit tout ce que vous prêtez à { $peer }.
page-claim-no = Refuser
page-claim-yes = Oui, confirmer
page-claim-accepted = Vous avez confirmé { $peer }. Tout reprend à la prochaine connexion de son Allod.
page-claim-declined = Vous avez refusé. La copie restaurée de { $peer } ne reçoit rien.
page-again-ask = Pas de réponse. Se relier de nouveau ?
page-again-title = Se relier de nouveau à { $peer } ?
page-again-why = { $peer } est peut-être simplement hors ligne. Si cette entreprise a restauré une sauvegarde antérieure à votre relation, elle ne vous connaît plus.
page-again-warning = Posez d’abord la question à { $peer }. Un voleur de sa sauvegarde peut vous montrer le même code, et se faire passer pour elle.
page-again-what = Tout ce que vous prêtez à { $peer } est repris. Renvoyez ensuite vos demandes en cours.
page-again-link = Se relier de nouveau
page-again-scan = L’ancienne relation a pris fin. Scannez maintenant le code de { $peer }.
page-resumed = { $peer } l’a de nouveau.
page-company-why = { $until }, { $purposes }.
page-gifts-title = Reçu en don ou en prêt
page-held-lent = En prêt chez vous
page-gift-running = À vous, avec les mises à jour
page-gift-ended = Plus de mises à jour
page-gift-see = Voir dans Mes données
page-gift-counts = Est-ce pris en compte ?
page-gift-remove-title = Supprimer ce que vous a donné { $peer } ?
page-gift-remove-what = Cela disparaît de cet appareil pour de bon. Ce que vous avez modifié vous-même reste.
page-refuse = Refuser
page-refuse-title = Refuser ce que vous donne { $peer } ?
page-refuse-what = L’entreprise sera prévenue, et vous ne recevrez plus rien.
page-refuse-remove = Supprimer aussi ce que j’ai reçu, définitivement
page-give-back = Rendre
page-give-back-title = Rendre ceci à { $peer } ?
page-give-back-what = Vous n’y aurez plus accès, et l’entreprise sera prévenue.
page-gift-stays = Ce que vous avez donné reste à { $peer }. Seules les mises à jour s’arrêtent.
page-happened-gift = { $peer } vous a donné quelque chose : { $things }.
page-happened-gift-stopped = { $peer } ne met plus à jour { $things }.
page-happened-gift-refused = Vous avez refusé ce que vous donnait { $peer } : { $things }.
page-happened-you-gave-back = Vous avez rendu { $things } à { $peer }.
page-happened-gave-back = { $peer } vous a rendu { $things }.
page-company-told = Partagé avec vous
page-company-rename = Renommer
page-company-call = Comment voulez-vous l’appeler ?
page-renamed = Son nom est maintenant { $peer }.
page-used-title = { $count ->
    [one] 1 utilisation en { $month }
   *[other] { $count } utilisations en { $month }
 }
page-used-month = { $count ->
    [one] 1 utilisation ce mois-ci
   *[other] { $count } utilisations ce mois-ci
 }
page-used-chart = Utilisations par mois
page-used-unusual = <b>Plus que d’habitude.</b> Jusqu’ici, c’était environ { $count } fois par mois.
page-used-counted = Ces chiffres reposent sur ses déclarations.
page-used-what = Information
page-used-for = Finalité
page-used-times = Fois
page-end-what = Cela ne résilie aucun contrat.
page-end-link = Mettre fin à la relation
page-end-title = Mettre fin à la relation avec { $peer } ?
page-end-takes = Vous reprenez tout
page-end-silence = { $peer } ne peut plus rien vous demander.
page-end-lent-you = Ce que { $peer } vous a prêté est retiré. Vous gardez ce qui a été donné, comme les factures.
page-ended = Vous n’êtes plus en relation avec { $peer }.

page-take-back = Reprendre
page-take-back-all = Tout reprendre
page-take-back-title = Reprendre { $things } à { $peer } ?
page-take-back-nothing-new = Mais plus rien n’est envoyé.
page-take-back-drop = Elle doit supprimer sa copie
page-take-back-remembers = Ce qui a été lu peut rester en mémoire
page-take-back-remembers-person = Cette personne peut se souvenir de ce qu’elle a lu
page-take-back-drop-then = Vous verrez quand ce sera confirmé.
page-take-back-keeps = { $peer } garde { $things }.
page-take-back-leave = Laisser en prêt
page-taken-title = Prêt repris
page-taken-done = Terminé
page-taken-you = Vous l’avez repris
page-taken-heard = { delivery-word-delivered } à { $peer }
page-taken-unheard = { $peer } ne le sait pas encore
page-taken-waiting = En attente : { $peer } doit confirmer la suppression
page-taken-dropped = { $peer } dit avoir supprimé sa copie
page-taken-unlisted = Allod ne peut pas savoir ici si { $peer } a encore sa copie
page-take-back-unlisted = Les prêts faits depuis une autre copie de vos données prennent fin aussi
page-take-back-all-title = Tout reprendre à { $peer } ?
page-taken-until = Sans réponse, elle peut lire sa copie jusqu’au { $day }.

page-ask-by-code = Un code peut être un faux.
page-ask-details = Informations
page-ask-for = Pour
page-lend-line = Vous pourrez reprendre ce prêt. Ce qui a été lu ou transmis le reste.
page-ask-not-on-phone = Ce prêt est impossible depuis un téléphone. Il faut un ordinateur qui reste allumé.
page-ask-answers = Seule la réponse est envoyée, pas les données dont elle vient. Elle n’est pas prouvée.
page-ask-sensitive = Sensible
page-ask-their-reason = Motif
page-ask-over = Cette demande est close
page-ask-choice = (facultatif)
page-ask-benefit = En échange
page-ask-ends = Fin
page-ask-ends-taken = Quand je le reprends
page-ask-until-other = Une autre date
page-ask-until-which = Dernier jour
page-ask-no-day = Choisissez la date de fin du prêt.
page-ask-follow = Tenir ces informations à jour
page-ask-once = Elle le reçoit une fois, tel que c’est maintenant.
page-ask-reference = Aucune copie n’est gardée. Chaque consultation passe par cet ordinateur.
page-ask-lend = Prêter
page-ask-later = Décider plus tard
page-ask-nothing-ticked = Rien n’a été prêté. Cochez ce que vous voulez prêter.
page-ask-blank = Saisissez { $things } ou décochez la case. Rien n’a encore été prêté.
page-ask-changed = Vos informations ont changé depuis l’ouverture de cette page. Vérifiez-les avant de les prêter.
page-ask-check-date = Vérifiez la date avant de la prêter.
page-lent-done = Vous avez prêté { $things } à { $peer } { $until }.
page-no-why = Refuser en donnant un motif
page-no-why-how = Votre motif, pour { $peer }
page-no-done = Vous avez dit non. Tout reste chez vous.

page-connect-title = Relier une entreprise
page-connect-title-shop = Relier un client
page-connect-lead = Se relier ne prête rien.
page-connect-theirs = Leur code
page-connect-camera = Scanner avec la caméra
page-connect-no-camera = La caméra n’est pas disponible. Autorisez-la dans votre navigateur, ou choisissez une image du code.
page-connect-picture = Photo du code
page-connect-text = Ou collez son texte
page-connect-ours = Votre code
page-connect-ours-how = Un seul usage, deux minutes
page-connect-reach = Laisser d’autres ordinateurs joindre celui-ci
page-connect-reach-how = Votre code en a besoin. Cela ne prête rien mais reste activé, et un Wi-Fi public pourrait reconnaître cet ordinateur.
page-connect-show = Montrer mon code
page-connect-until = Valable une fois, jusqu’à { $time }. Gardez cette page ouverte.
page-connect-as-text = L’envoyer comme texte
page-connect-no-code = Il n’y a pas de code dans cette image.
page-connect-no-answer = L’entreprise ne répond pas. Cet appareil est-il en ligne ?
page-connect-not-a-code = Allod ne peut pas utiliser ce code. Il en manque peut-être une partie.
page-connect-calling = Recherche de l’entreprise
page-connected = { $peer } est reliée. Rien n’est encore prêté.
page-connect-failed = Liaison non établie
page-connect-nothing-lent = Rien n’a été prêté.
page-connect-new-code = Prenez un nouveau code sur l’écran de l’entreprise.
page-connect-interrupted = Cette tentative de liaison a été interrompue. Scannez de nouveau le code.
page-words-title = { $peer } montre-t-elle les mêmes six mots ?
page-words-how = Regardez l’autre écran, ou faites-vous lire les mots.
page-words-account = Vous allez relier le compte « { $account } ». Si ce n’est pas le vôtre, arrêtez-vous ici.
page-words-others = { $count ->
        [one] Quelqu’un d’autre a aussi essayé ce code.
       *[other] { $count } autres ont aussi essayé ce code.
    } Comparez les mots avec soin.
page-words-same = Ils sont identiques
page-words-differ = Ils sont différents
page-words-stopped-why = Les mots étaient différents : quelqu’un intercepte peut-être la connexion.
page-waiting-title = En attente : { $peer } doit confirmer
page-waiting-open = Laissez cette page ouverte.
page-link-title = Une entreprise veut se relier à vous

page-settings-doing = Cet appareil
page-settings-runs = Allod est en marche
page-settings-companies = Entreprises joignables
page-settings-online = { $online } sur { $count }
page-settings-copied = Dernière sauvegarde
page-settings-in = Déverrouillage
page-checked-title = Vérifications
page-checked-gaps = Ce dont ce système ne protège pas
page-checked-gaps-lead = Aucun réglage n’y change rien. N’importez que des fichiers dont vous connaissez l’origine : une boîte mail connectée ou vos téléchargements importent aussi ceux d’inconnus. Verrouillez Allod avant de lancer un programme douteux.
page-checked-others = { $count } vérifications réussies
page-copy-title = Sauvegardes
page-copy-do = Sauvegarder
page-copy-words-first = Gardez d’abord vos 24 mots
page-passphrase-change = Changer de phrase de passe
page-copy-needed = À sauvegarder
page-settings-at-relay = Sauvegarde sur un relais
page-settings-off = Désactivées
page-copy-never = Aucune sauvegarde pour l’instant
page-passphrase = Phrase de passe
page-passphrase-now = Phrase de passe actuelle
page-passphrase-new = Nouvelle phrase de passe
page-passphrase-set = Choisir une phrase de passe
page-passphrase-again = Retapez-la
page-passphrase-none = Saisissez une phrase de passe.
page-passphrase-weak = Cette phrase de passe est trop facile à deviner. Il faut au moins dix caractères, de préférence plusieurs mots, et pas un mot de passe courant.
page-passphrase-suggestion = Besoin d’une idée ? Ces mots anglais tirés au hasard conviennent :
page-passphrase-differs = Les deux phrases de passe sont différentes. Saisissez-les de nouveau.
page-passphrase-changed = Votre phrase de passe a été modifiée.
page-passphrase-is-set = Votre phrase de passe est enregistrée.
page-words-word = Vos 24 mots
page-words-check = Vérifier vos 24 mots
page-words-right = Les 24 mots sont justes.
page-leaving = Exporter vos données
page-leaving-what = Pour d’autres logiciels. Quiconque a ces fichiers peut les lire.
page-export-contacts = Contacts (vCard)
page-export-events = Événements (iCalendar)
page-export-payments = Paiements (CSV)
page-export-energy = Relevés de compteur (CSV)
page-leaving-do = Tout (ZIP)

page-open = Ouvrir
page-locked-title = Allod est verrouillé
page-locked-lead = Les entreprises ne peuvent pas vous joindre avant son déverrouillage.
page-closed-title = Cette page s’est fermée
page-closed-lead = Allod est toujours en marche.
page-locked-wrong = Ce n’est pas la bonne phrase de passe. Les majuscules sont-elles verrouillées ?
page-locked-wrong-words = Ce ne sont pas les bons mots. Vérifiez leur orthographe et leur ordre.
page-forgotten = Oubliée ? Utilisez vos 24 mots

page-first-what = Vos données restent sur cet appareil. Vous les prêtez aux entreprises, et pouvez les reprendre. Ce qu’une entreprise a est <mark>surligné</mark>.
page-first-benefit = Vos factures, contrats et informations au même endroit
page-first-try-do = Essayer d’abord avec un relevé bancaire
page-first-language = Continuer en français
page-first-before = Vous aviez déjà Allod ?
page-first-use-words = Restaurer une sauvegarde
page-first-language-word = Langue
page-first-back = Retour
page-first-step = Étape { $number } sur 5
page-first-name = Comment vous appelez-vous ?
page-first-name-where = Comme sur votre courrier. Une entreprise le voit quand vous la reliez.
page-first-name-none = Saisissez votre nom.
page-first-passphrase = Choisissez votre phrase de passe
page-restart-title = Quand cet ordinateur redémarre
page-restart-what = Sinon, les entreprises ne peuvent pas vous joindre avant la saisie de votre phrase de passe.
page-keyring = Déverrouiller Allod à l’ouverture de ma session
page-keyring-means = Cet ordinateur garde votre phrase de passe : quiconque y accède peut donc ouvrir Allod.
page-keyring-failed = Cet ordinateur n’a pas pu garder votre phrase de passe. Après un redémarrage, Allod reste verrouillé jusqu’à ce que vous la tapiez.
page-keyring-stays = Allod reste désormais verrouillé après un redémarrage, mais il n’a pas pu retirer votre phrase de passe. Retirez « Allod » des mots de passe de cet ordinateur.
page-notice-locked = Les entreprises ne peuvent pas vous joindre tant que vous ne le déverrouillez pas.
page-notice-asks = Rien n’est prêté sans votre accord.
page-notice-ends = Un prêt à { $peer } se termine le { $day }
page-notice-ends-then = Vous n’avez rien à faire. Vous recevrez peut-être une nouvelle demande.
page-first-words = Recopiez ces 24 mots sur papier
page-first-words-why = Ils déverrouillent Allod si vous oubliez votre phrase de passe. Ils ne contiennent pas vos données : si vous perdez cet ordinateur, il vous faudra aussi une sauvegarde. Ils sont en anglais : recopiez-les lettre pour lettre.
page-first-words-once = Vous ne pourrez pas les revoir
page-first-words-care = Allod les montre jusqu’à ce que vous en ayez retapé trois, puis il les oublie. Quiconque les lit peut ouvrir tout ce que vous avez ici : ne les photographiez pas et ne les envoyez pas par e-mail.
page-first-words-done = Je les ai recopiés
page-first-words-again = Revoir les mots
page-first-check = Quels sont les mots { $one }, { $two } et { $three } ?
page-first-check-wrong = <b>Au moins un des trois est faux.</b> Regardez votre papier, ou revoyez les mots.
page-first-check-right = <span class="done">Les trois sont justes.</span> Gardez le papier avec votre passeport.
page-first-word = Mot { $number }
page-first-details = Vos informations
page-first-details-why = Tout est facultatif. Elles restent sur cet ordinateur tant que vous ne les prêtez pas.
page-field-street = Numéro et rue
page-field-postcode = Code postal
page-field-city = Ville
page-field-country = Pays
page-field-email = E-mail
page-label-contact-birthday = Date de naissance
page-restore-title = Restaurer vos données
page-restore-file = Fichier de sauvegarde
page-restore-file-how = Choisissez le fichier le plus récent de votre dossier de sauvegardes. Vous taperez ensuite vos 24 mots.
page-restore-unread = Ce fichier n’a pas pu être lu. S’il est très volumineux, tapez dans un terminal : allod backup restore FICHIER
page-restore-words-how = Tapez les 24 mots notés à l’installation, pour ouvrir { $file }.
page-restore-at-relay = Ma sauvegarde est sur un relais
page-restore-relay = L’adresse du relais
page-restore-sheet = J’ai la fiche de secours de mon téléphone
page-restore-passphrase = Une phrase de passe pour cet ordinateur
page-restore-do = Restaurer
page-restored = Vos données ont été restaurées. Ne lancez plus Allod sur l’ancien appareil.
page-restored-at = La sauvegarde date du { $day }, { $time }. Ce que vous avez modifié ensuite n’y figure pas.

open-done = Allod s’ouvre dans votre navigateur.
open-failed-how = Redémarrez l’ordinateur, puis réessayez. Dans un terminal, « allod open » dit pourquoi.
open-no-browser = Il lui faut un navigateur, comme Firefox ou Chromium.
open-by-hand = Ouvrez cette adresse sur cet ordinateur en moins d’une minute, dans Firefox, Chrome, Chromium, Edge ou Brave. Safari ne peut pas l’ouvrir.
cli-open-failed = Allod n’a pas pu être lancé.
    .try = allod run
help-open = Ouvrir Allod dans le navigateur, après l’avoir préparé et démarré au besoin
help-open-link = Ce que le site d’une entreprise vous a donné : web+allod:…
help-open-print = Afficher l’adresse au lieu de l’ouvrir
page-ask-risks = Conditions et risques
page-ask-only-marked = Seul ce qui est surligné est envoyé. Vous pouvez tout omettre, mais on ne pourra peut-être pas vous servir.
page-learn-more = En savoir plus
page-happened-moved = Vous avez envoyé votre nouvelle adresse à { $peer }.
