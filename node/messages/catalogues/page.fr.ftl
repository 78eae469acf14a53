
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
page-no-end = jusqu’à ce que vous le repreniez
page-since = depuis le { $day }
page-since-time = depuis { $time } aujourd’hui
page-never = jamais
page-from = à { $peer }

page-skip = Aller au contenu
page-demo = <b>Ceci est une démonstration.</b> À la fin, Allod supprime tout ce que vous avez ajouté.
page-home = Allod, aujourd’hui
page-places = Rubriques
page-place-today = Aujourd’hui
page-place-data = Mes données
page-place-companies = Entreprises
page-place-settings = Réglages
page-lock = Verrouiller
page-sign-out = Déconnecter { $name }
page-go-on = Continuer
page-save = Enregistrer
page-search = Chercher
page-more = Page suivante
page-previous = Page précédente
page-check = Vérifier
page-stop = Arrêter
page-later = Plus tard
page-not-now = Pas maintenant
page-look-again = Actualiser
page-try-again = Réessayer
page-back-today = Retour à Aujourd’hui
page-back-company = Retour à { $peer }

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
page-try-now = Réessayer
page-trouble-safe = Tout est comme avant.
page-trouble-unsure = Si vous faisiez un changement, il a peut-être été enregistré, peut-être pas. Rouvrez Allod pour le vérifier.

page-kind-contact = Contacts
page-kind-address = Adresses
page-kind-identity = Papiers d’identité
page-kind-transaction = Argent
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
page-calls-itself = Elle se présente comme « { $name } » ; personne ne l’a vérifié.

page-today-title = { $part ->
        [evening] Bonsoir
       *[day] Bonjour
    }{ $named ->
        [0] {""}
       *[other] {" "}{ $name }
    }. { $count ->
        [0] { $news ->
            [0] Rien à traiter.
            [one] Une nouveauté.
           *[other] { $news } nouveautés.
        }
        [one] Un point à traiter.
       *[other] { $count } points à traiter.
    }
page-today-view = Voir
page-today-done = C’est fait
page-today-ignore = Ignorer
page-today-later = Plus tard
page-today-is-done = Ce point est retiré de la liste. Rien d’autre ne change.
page-today-is-put-off = Ce point reviendra le { $day }.
page-today-is-back = C’est annulé.
page-today-outdated = La page n’était plus à jour : rien n’a été reporté. Voici la liste du jour.
page-today-hidden = Points traités ou reportés ({ $count })
page-today-back-on = Revient le { $day }
page-today-removed = Retiré de la liste
page-today-put-back = Remettre dans la liste
page-today-more = En voir { $count } de plus
page-today-nothing-else = Rien d’autre à traiter cette semaine.
page-today-incomplete = Allod n’a pas encore lu toutes vos données : il y a peut-être autre chose.
page-company-asks = { $peer } vous demande { $count } { $count ->
        [one] information
       *[other] informations
    }
page-ask-why-short = C’est { $purpose }. { $needed ->
        [0] Tout est facultatif.
        [one] Une information serait nécessaire.
       *[other] { $needed } informations seraient nécessaires.
    }
page-ask-see = Voir la demande
page-asks-all = Voir les { $count }
page-asks-title = { $count ->
        [0] Personne ne vous demande rien
        [one] Une demande d’informations attend votre réponse
       *[other] { $count } demandes d’informations attendent votre réponse
    }
page-who-has-what = Qui a quoi
page-companies-none = Vous ne prêtez rien.
page-companies-unlisted = Cette copie de vos données ne connaît peut-être pas tous vos prêts
page-company-unlisted = { $peer } a peut-être des informations que cette copie ne connaît pas
page-has-unlisted = des prêts manquent peut-être ici
page-end-takes-unlisted = Vous reprenez tout, y compris les prêts que cette copie ne connaît pas.
page-all-companies = Les { $count } entreprises
page-moving = Vous déménagez ? <a href="/move">Changez d’adresse une seule fois</a> : Allod vous indique qui prévenir.
page-address-as-lent = Adresse au moment du prêt
page-begin-title = Bienvenue{ $named ->
        [0] {""}
       *[other] {" "}{ $name }
    }. Commencez par votre adresse.
page-begin-lead = Saisissez-la une seule fois. Elle reste sur cet appareil tant que vous ne la prêtez pas à une entreprise.
page-begin-keep = Enregistrer mon adresse
page-begin-other = Ou commencez autrement
page-now-title = Tout est prêt{ $named ->
        [0] {""}
       *[other] , { $name }
    }. Et maintenant ?
page-now-import = Importer un fichier
page-now-import-how = Dans un relevé de votre banque, Allod trouve ce qui se renouvelle et ce qui a augmenté. Il lit aussi vos contacts et vos e-mails, toujours sur cet ordinateur.
page-now-connect = Relier une entreprise
page-now-connect-how = Utilisez le code ou le lien Allod qu’elle vous a donné. La relier ne lui prête rien.
page-now-no-hurry = Rien ne presse. Les deux se trouvent aussi sous Mes données et Entreprises.

page-happened-short = Activité
page-happened-title = Toute l’activité
page-happened-same = Vous et chaque entreprise tenez la même liste. <a href="/settings/check">Vérifier qu’il ne manque rien</a>
page-happened-search = Chercher dans l’activité
page-happened-search-for = Une entreprise, une information
page-happened-searched = La recherche porte sur les lignes les plus récentes. La page de chaque entreprise a sa liste entière.
page-happened-nothing = Rien pour l’instant.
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

page-data-records = Fiches
page-data-import = Importer un fichier
page-data-search = Chercher dans toutes vos données
page-data-search-for = Un nom, une ville, un montant
page-data-reading = Allod lit encore vos données
page-data-reading-how = Il y en a beaucoup : cela peut prendre une minute. Tout le reste fonctionne en attendant.
page-about-me = À propos de moi
page-records = { $count } { $count ->
        [one] fiche
       *[other] fiches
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
        [0] aucun prêt
        [one] 1 entreprise en a une partie
       *[other] { $count } entreprises en ont une partie
    }
page-have = { $count ->
        [0] Aucun prêt
        [one] 1 entreprise l’a
       *[other] { $count } entreprises l’ont
    }
page-have-nobody = Vous ne la prêtez à personne, et Allod ne connaît aucune entreprise qui l’ait.
page-found-title = { $count ->
        [0] Aucun résultat pour « { $words } »
        [one] Un résultat pour « { $words } »
       *[other] { $count } résultats pour « { $words } »
    }
page-found-many = Les { $count } premiers résultats pour « { $words } »
page-found-not = Vous ne trouvez pas ? Essayez avec moins de lettres, ou <a href="/data">ajoutez-le</a>.
page-record-marked = Les entreprises ont ce qui est <mark>surligné</mark>.
page-change = Changer
page-change-it = Changer
page-change-goes = { $count ->
        [one] La nouvelle version sera envoyée à { $peers }.
       *[other] La nouvelle version sera envoyée à { $peers }.
    }
page-source-typed = Saisi par vous
page-source-file = Source : { $file }
page-saved = Enregistré.
page-saved-have = { told-word-delivered }. { $count ->
        [one] { $peers } a la nouvelle version.
       *[other] { $peers } ont la nouvelle version.
    }
page-not-kept = { $thing } : non enregistré
page-write-integer = Saisissez un nombre entier, comme 12.
page-write-decimal = Saisissez un nombre, par exemple 12,50 ou 1 250.
page-write-date = Saisissez le jour, le mois et l’année en entier, par exemple 17/03/1984 ou 17 mars 1984.
page-write-instant = Saisissez la date et l’heure ainsi : 17 mars 2026, 9 h 30.
page-date-example = Par exemple 17/03/1984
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
page-add = Ajouter quelque chose
page-add-what = Que voulez-vous ajouter ?
page-add-line = Ajouter une information
page-add-lead = Laissez vide ce que vous voulez. Cela reste sur cet appareil.
page-add-nothing = Remplissez au moins une ligne.
page-add-address = Une adresse
page-add-contact = Une personne
page-add-identity = Une pièce d’identité, comme un passeport
page-add-preference = Une préférence, comme une pointure
page-add-document = Autre chose
page-write-down = Valeur
page-remove = Supprimer
page-remove-record = Supprimer cette fiche
page-remove-title = Supprimer « { $thing } » ?
page-remove-gone = C’est définitif, anciennes versions comprises. Les sauvegardes déjà faites ne changent pas.
page-remove-told = { $count ->
        [one] { $peers } doit supprimer sa copie.
       *[other] { $peers } doivent supprimer leurs copies.
    }
page-remove-do = Supprimer
page-remove-not = Laisser
page-removed = Supprimé.

page-import-title = Importer un fichier
page-import-lead = Allod le lit sur cet ordinateur. Le fichier n’est envoyé à personne.
page-import-choose = Choisissez des fichiers, ou déposez-les ici
page-import-several = Plusieurs à la fois, ou une archive telle que vous l’avez reçue.
page-import-read = Importer
page-import-kind = Si Allod ne reconnaît pas votre fichier
page-import-kind-what = Que représentent les lignes ?
page-import-kind-self = Laisser Allod trouver
page-import-where = Où trouver ces fichiers
page-table-title = Comment lire { $file } ?
page-table-lead = Allod n’en est pas sûr, et n’a donc encore rien importé. Vous pourrez d’abord vérifier le résultat.
page-table-correct-lead = Rien ne change tant que vous n’avez pas vérifié le résultat et confirmé.
page-table-waits = { $file } attend votre réponse
page-table-answer = Indiquer comment le lire
page-table-cells = Le fichier commence ainsi
page-table-guess = Ce qu’Allod suppose
page-table-now = Comment Allod le lit pour l’instant
page-table-questions = Vos choix
page-table-others = Changer autre chose
page-table-show = Voir ce qui serait importé
page-table-more = Il reste un doute. Voyez les questions ci-dessous.
page-table-check = Ces paiements sont-ils exacts ?
page-table-no-payments = Ces lignes ne compteront pas comme des paiements
page-table-check-readings = Ces relevés sont-ils justes ?
page-import-replace = Remplacer mes valeurs par celles de ce fichier
page-table-remembers = Si vous dites oui, Allod importera { $file } et lira de la même façon le prochain fichier de ce format.
page-table-confirm = Oui, les importer
page-table-change = Non, modifier mes choix
page-table-read = Comment Allod l’a lu
page-table-read-as-before = Lu comme vous l’aviez indiqué pour un fichier précédent
page-table-correct = Ce n’est pas cela ? Indiquer comment lire ce fichier
page-import-passed-over = { $count ->
        [one] Un fichier de l’archive a été laissé de côté
       *[other] { $count } fichiers de l’archive ont été laissés de côté
    }
page-import-brought = Ce que vous avez importé
page-import-nothing = Rien n’a été importé depuis { $file }
page-import-new = { $count ->
        [0] Rien de nouveau dans ce fichier
        [one] Une nouvelle fiche
       *[other] { $count } nouvelles fiches
    }
page-import-files = { $read ->
        [one] { $read } fichier sur { $count } a été lu
       *[other] { $read } fichiers sur { $count } ont été lus
    }
page-import-only-here = Tout est enregistré sur cet ordinateur. Les entreprises ne reçoivent que ce que vous leur prêtez.
page-import-is-new = Nouveau
page-import-changed = Modifié
page-import-before = Inchangé
page-import-left-out = Laissé de côté ou à vérifier
page-import-held = { $count ->
        [one] Une valeur attend votre décision.
       *[other] { $count } valeurs attendent votre décision.
    }
page-import-held-how = Le fichier ne correspond pas à ce qu’ont les entreprises. Tant que vous n’avez pas choisi, rien ne change.
page-import-held-by = ({ $peer } l’a)
page-import-held-see = Comparer
page-import-unnamed = un fichier
page-held-title = Ce fichier changerait ce { $count ->
        [one] qu’a { $peers }
       *[other] qu’ont { $peers }
    }
page-held-lead = { $file } ne correspond pas à vos données. Choisissez ce qui est juste. Seul ce qui est surligné est gardé, et les changements sont envoyés aux entreprises.
page-held-now = Valeur actuelle
page-held-file = Dans { $file }
page-held-have = { $peers } { $count ->
        [one] l’a.
       *[other] l’ont.
    }
page-held-get = Serait aussi envoyé à { $peers }.
page-held-until = Tant que vous n’avez pas choisi, rien ne change.
page-held-keep = Garder ce qui est surligné
page-held-kept = { $count ->
        [0] Tout reste comme avant.
        [one] La nouvelle valeur est enregistrée. Les entreprises la recevront si elles sont joignables.
       *[other] Les { $count } nouvelles valeurs sont enregistrées. Les entreprises les recevront si elles sont joignables.
    }
page-undo-held = Des entreprises ont une partie de cela
page-undo-held-how = Tout le reste est annulé. Si vous annulez aussi ceci, les entreprises recevront les anciennes valeurs.
page-undo-held-do = Annuler cela aussi
page-import-pdf = C’est un relevé bancaire ? Récupérez-le au format CSV auprès de votre banque.
page-import-spending = Voir où va votre argent
page-import-see = Voir ce qui a été importé
page-import-more = Importer d’autres fichiers
page-undo = Annuler
page-undo-this = Annuler tout cet import
page-undo-title = Annuler cet import ({ $file }) ?
page-undo-when = Date de l’import : { $when }.
page-undo-new = { $count ->
        [0] Il n’a rien ajouté de nouveau.
        [one] La fiche qu’il a ajoutée sera retirée de Mes données.
       *[other] Les { $count } fiches qu’il a ajoutées seront retirées de Mes données.
    }
page-undo-changed = Ce qu’il a changé redevient comme avant.
page-undo-by-hand = Vos modifications faites depuis sont conservées.
page-undo-file = Le fichier lui-même reste où il est. Vous pouvez l’importer de nouveau.
page-undo-do = Annuler l’import
page-undo-leave = Laisser
page-undone = annulé
page-undone-now = L’import est annulé.

page-companies-all = Toutes
page-companies-search = Le nom d’une entreprise
page-companies-found = { $count ->
        [0] Aucune entreprise pour « { $words } »
        [one] Une entreprise pour « { $words } »
       *[other] { $count } entreprises pour « { $words } »
    }
page-companies-connect = Relier
page-companies-title = { $count ->
        [0] Vous ne prêtez rien à personne
        [one] Vous prêtez à une entreprise
       *[other] Vous prêtez à { $count } entreprises
    }
page-companies-empty = Une de vos entreprises montre un code ou un lien pour Allod ? Reliez-la, et c’est vous qui décidez de ce qu’elle reçoit.
page-things-until = { $count } { $count ->
        [one] information
       *[other] informations
    } { $until }
page-has-nothing = aucun prêt
page-company-used = Dernière utilisation : { $when }.
page-company-it-asks = { $count ->
        [one] Elle vous demande une information.
       *[other] Elle vous demande { $count } informations.
    }
page-company-away = <b>Injoignable { $since }.</b> Ce que vous changez attend ici et partira quand elle sera de nouveau joignable.
page-company-frozen = <b>{ $peer } et vous n’avez pas le même historique.</b> Plus rien n’est partagé avec elle.
page-company-paused = <b>Ce que vous prêtez à { $peer } est en pause</b> depuis que vos données ont été restaurées.
page-paused-see = Prêter de nouveau ou reprendre
page-company-pending = <b>Pas encore reliée :</b> elle n’a pas confirmé.
page-resume = Prêter de nouveau
page-untold-title = { $peer } ne sait pas encore que vous ne lui prêtez plus { $things }
page-untold-line = { $status } { $reading ->
    [until] Sa copie reste lisible { $until }.
    [over] Sa copie était lisible { $until }, et ce délai est passé.
   *[open] Sa copie reste lisible tant que le message ne lui est pas parvenu.
 }
page-untold-away = { told-keep-open } { $peer } est injoignable { $since }.
page-untold-do = Allod réessaie tant qu’il tourne. Vous pouvez aussi écrire à { $peer } de ne plus s’en servir. Si elle a déménagé, demandez-lui un nouveau code.
page-untold-do-wait = Allod réessaie tant qu’il tourne. Vous pouvez aussi écrire vous-même à { $peer }.
page-untold-do-market = { page-untold-do-wait } Si le marché reste en panne, demandez un nouveau code.
page-untold-title-copy = { $peer } n’a pas confirmé ici ne plus recevoir { $things }
page-untold-what = Ce que vous pouvez faire
page-untold-notice = { $peer } ne sait pas encore que vous avez repris quelque chose
page-untold-notice-then = Allod réessaie. Voyez ce que vous pouvez faire d’autre.
page-ended-early = L’horloge de cet appareil a pris de l’avance, ce qui a mis fin trop tôt à votre prêt de { $things } à { $peer }. Vous pouvez le prêter de nouveau.
page-relocated-link = { $peer } m’a donné un nouveau code
page-relocated-which = Est-ce une entreprise que vous connaissez, à une nouvelle adresse ?
page-relocated-which-how = Alors ne la reliez pas une seconde fois. Celles-ci sont injoignables en ce moment :
page-relocated-choose = C’est { $peer }, que je connais
page-relocated-title = Retrouver { $peer }
page-relocated-lead = Si { $peer } a déménagé, n’importe lequel de ses nouveaux codes dit à Allod où la trouver.
page-relocated-proof = Personne ne peut se faire passer pour { $peer }. Ce que vous avez prêté ou repris reste tel quel.
page-relocated-shows = L’auteur du code apprend que vous cherchez une entreprise que vous connaissez. Si ce n’est pas { $peer }, il n’apprend rien de ce que vous prêtez.
page-relocated-new-code = Demandez un nouveau code directement à { $peer }.
page-relocated-do = Oui, { $peer } m’a donné ce code
page-relocated-done = { $peer } a prouvé son identité à sa nouvelle adresse.
page-doubt-paused = { $peer } dit avoir restauré ses données à partir d’une sauvegarde. Au cas où cette sauvegarde aurait été volée, vos prêts sont en pause jusqu’au { $at }. Avant de dire oui, demandez confirmation à { $peer }.
page-doubt-backup-waits = Un ordinateur dit être { $peer }, restauré depuis une sauvegarde du { $at }. Demandez-lui confirmation avant de dire oui.
page-doubt-rival = Le { $at }, un deuxième ordinateur a dit être { $peer }, sans prendre sa place. Quelqu’un a peut-être une copie de ses données. Demandez à { $peer }. Si une copie a été volée, mettez fin à la relation, puis reliez-vous de nouveau.
page-doubt-rival-let-in = Le { $at }, deux ordinateurs disaient être { $peer }, et une sauvegarde restaurée a pris sa place depuis. Si vous ne faites rien, elle recevra ce que vous prêtez d’ici trois jours. Demandez à { $peer }.
page-doubt-contested = Deux ordinateurs disent être { $peer }. Plus rien n’est partagé, ni avec l’un ni avec l’autre. Mettez fin à la relation, puis reliez-vous de nouveau directement à { $peer }.
page-doubt-we-are-older = Vos données ici sont anciennes. { $peer } lit peut-être encore des prêts qui n’y figurent pas. Utilisez vos données plus récentes, ou reprenez tout.
page-doubt-we-are-replaced = { $peer } dit qu’un autre appareil a pris votre place avec une copie de vos données. Plus rien n’est partagé avec { $peer }. Prévenez { $peer }. Mettez fin à la relation des deux côtés, puis reliez-vous de nouveau.
page-doubt-we-are-contested = { $peer } a détecté deux appareils qui disent être vous, et ne partage plus rien avec eux. Arrêtez Allod sur votre ancien appareil. Mettez fin à la relation, puis reliez-vous de nouveau.
page-doubt-we-have-a-rival = Le { $at }, { $peer } a détecté un deuxième appareil qui disait être vous. Cet appareil a une copie de vos données. S’il est à vous, arrêtez Allod sur celui qui ne sert plus. Sinon, mettez fin à la relation, puis reliez-vous de nouveau.
page-doubt-we-are-paused = Comme vous avez restauré vos données, { $peer } ne vous prête rien jusqu’au { $at }. Attendez, ou dites à { $peer } que c’était bien vous.
page-doubt-publish = Si votre site était vérifié, y publier votre nouvelle clé lève la pause de tous les clients qui l’avaient vérifié.
page-doubt-we-are-connected = Un autre de vos appareils est encore relié à { $peer }, qui refuse donc celui-ci. Arrêtez Allod sur votre ancien appareil. S’il est déjà arrêté, prévenez { $peer }.
page-doubt-we-need-a-yes = { $peer } doit accepter cette sauvegarde de vos données : elle est très ancienne, a été restaurée trop souvent, ou sert ailleurs. Dites à { $peer } que c’était bien vous, et laissez Allod tourner.
page-doubt-yes = Oui, c’est bien { $peer }
page-doubt-accepted = Allod acceptera { $peer } à sa prochaine connexion.
page-doubt-end = Mettre fin à la relation
page-resumed = { $peer } l’a de nouveau.
page-company-title = { $count ->
        [0] Vous ne prêtez rien à { $peer }
        [one] { $peer } a une information sur vous
       *[other] { $peer } a { $count } informations sur vous
    }
page-company-why = { $until }, { $purposes }.
page-company-since = Reliée depuis le { $since }. Dernières nouvelles : { $heard }.
page-gifts-title = Ce qu’elle vous donne ou vous prête
page-held-lent = C’est un prêt : l’entreprise peut le reprendre.
page-gift-running = À vous pour de bon. Les mises à jour arrivent automatiquement.
page-gift-ended = Plus rien n’arrive.
page-gift-see = Voir dans vos données
page-gift-counts = Est-ce pris en compte ?
page-gift-remove = Supprimer
page-gift-remove-title = Supprimer ce que vous a donné { $peer } ?
page-gift-remove-what = Cela disparaît de cet appareil pour de bon. Ce que vous avez modifié vous-même reste.
page-refuse = Refuser
page-refuse-title = Refuser ce que vous donne { $peer } ?
page-refuse-what = L’entreprise est prévenue et vous n’en recevez plus. Vous pouvez garder ce que vous avez déjà, ou le supprimer pour de bon.
page-refuse-keep = Refuser et garder ce que j’ai
page-refuse-remove = Refuser et supprimer
page-give-back = Rendre
page-give-back-title = Rendre ceci à { $peer } ?
page-give-back-what = Vous n’y aurez plus accès, et l’entreprise sera prévenue.
page-gift-stays = Ce que vous avez donné reste à { $peer }. Seules les mises à jour s’arrêtent.
page-give-back-leave = Ne rien changer
page-happened-gift = { $peer } vous a donné quelque chose : { $things }.
page-happened-gift-stopped = { $peer } ne met plus à jour { $things }.
page-happened-gift-refused = Vous avez refusé ce que vous donnait { $peer } : { $things }.
page-happened-you-gave-back = Vous avez rendu { $things } à { $peer }.
page-happened-gave-back = { $peer } vous a rendu { $things }.
page-company-told = Ce qu’elle vous a communiqué
page-company-rename = Renommer l’entreprise
page-company-call = Comment voulez-vous l’appeler ?
page-renamed = Son nom est maintenant { $peer }.
page-used-title = { $count ->
        [one] Une utilisation en { $month }
       *[other] { $count } utilisations en { $month }
    }
page-used-month = { $count ->
        [0] Pas d’utilisation ce mois-ci
        [one] Une utilisation ce mois-ci
       *[other] { $count } utilisations ce mois-ci
    }
page-used-chart = Utilisations par mois
page-used-unusual = <b>Plus que d’habitude.</b> Jusqu’ici, c’était environ { $count } fois par mois.
page-used-counted = { $peer } fait ce décompte elle-même et le signe.
page-used-see = Voir quand et pourquoi
page-used-caption = Utilisations en { $month }
page-used-what = Information
page-used-for = Finalité
page-used-times = Fois
page-end-short = Mettre fin à la relation avec { $peer }
page-end-what = { $count ->
        [0] Elle ne peut plus rien vous demander.
       *[other] Vous reprenez tout, et elle ne peut plus rien vous demander.
    } Cela ne résilie aucun contrat : pour cela, écrivez à { $peer }.
page-end-link = Mettre fin à la relation
page-end-title = Mettre fin à la relation avec { $peer } ?
page-end-takes = { $count ->
        [0] Vous ne prêtez rien à { $peer } en ce moment.
        [one] Vous reprenez la seule information que détient { $peer }. Elle doit supprimer sa copie.
       *[other] Vous reprenez les { $count } informations que détient { $peer }. Elle doit supprimer ses copies.
    }
page-end-silence = { $peer } ne peut plus rien vous demander, sauf si vous la reliez de nouveau.
page-end-lent-you = Ce que vous a prêté { $peer } disparaît aussi. Vous gardez ce qui vous a été donné, comme les factures.
page-end-do = Mettre fin à la relation avec { $peer }
page-end-not = Rester en relation
page-ended = Vous n’êtes plus en relation avec { $peer }.

page-take-back = Reprendre
page-take-back-all = Tout reprendre
page-take-back-title = Reprendre { $things } à { $peer } ?
page-take-back-nothing-new = Dès maintenant, elle ne reçoit plus rien de nouveau.
page-take-back-drop = Elle doit supprimer sa copie et vous le dire. Vous verrez quand elle l’aura déclaré.
page-may-remember = Elle peut se souvenir de ce qu’elle a déjà lu.
page-take-back-keeps = { $peer } garde { $things }.
page-take-back-do = Reprendre
page-take-back-leave = Continuer à prêter
page-taken-title = Vous avez repris { $things }
page-taken-title-all = C’est repris
page-taken-you = Vous l’avez repris
page-taken-you-at = { $at }. Elle ne reçoit plus rien de nouveau.
page-taken-heard = { told-word-delivered } à { $peer }
page-taken-unheard = { $peer } ne le sait pas encore
page-taken-waiting = { $peer } n’a pas encore dit avoir supprimé sa copie
page-taken-dropped = { told-word-confirmed } : { $peer } dit avoir supprimé sa copie
page-taken-unlisted = Cette copie de vos données ne peut pas savoir si { $peer } détient encore ce qu’une autre copie a prêté
page-take-back-unlisted = Cela met aussi fin aux prêts faits depuis une autre copie de vos données, qui ne figurent pas ici.
page-take-back-all-title = Tout reprendre à { $peer } ?
page-taken-until = D’habitude en quelques minutes. Si elle ne répond pas, elle peut lire sa copie jusqu’au { $day }.

page-ask-title-plain = { $peer } vous demande des informations
page-ask-reason = Motif : « { $reason } »
page-ask-purpose = Elle demande cela { $purpose }.
page-ask-words = Vous avez comparé les six mots avec elle le { $day }.
page-ask-by-code = Liaison établie le { $day }, sans comparer les six mots.
page-ask-over = Cette demande n’attend plus de réponse
page-ask-exactly = Voici exactement ce que recevrait { $peer }
page-ask-untick = Décochez ce que vous ne voulez pas prêter. Seul ce qui est <mark>surligné</mark> sera envoyé.
page-ask-marked = Seul ce qui est <mark>surligné</mark> sera envoyé
page-ask-delicate = C’est une information sensible. Elle ne part que si vous la cochez vous-même.
page-ask-needed = nécessaire
page-ask-choice = facultatif
page-ask-stays-needed = <b>Reste chez vous.</b> { $peer } dit en avoir besoin.
page-ask-stays = <b>Reste chez vous</b> si vous ne le cochez pas.
page-ask-benefit = En échange, { $peer } propose : « { $benefit } ».
page-ask-until = Jusqu’à quand ?
page-ask-ends = Fin du prêt
page-ask-ends-taken = Quand je le reprends
page-ask-until-taken = Jusqu’à ce que je le reprenne
page-ask-until-other = Une autre date
page-ask-until-which = Choisissez une date
page-ask-no-day = Choisissez la date de fin du prêt.
page-ask-follow = Tenir à jour
page-ask-follow-how = { $peer } reçoit vos modifications.
page-ask-once = Elle le reçoit une fois, tel que c’est maintenant.
page-ask-reference = Elle n’en garde pas de copie : à chaque lecture, elle demande à cet ordinateur.
page-ask-cannot-undo = Ce qui est irréversible
page-ask-may-remember = Vous pouvez tout reprendre à tout moment, mais { $peer } peut se souvenir de ce qui a été lu.
page-ask-lend = Prêter ce qui est surligné
page-ask-no = Dire non
page-ask-later = Décider plus tard
page-ask-nothing-ticked = Rien n’était coché : rien n’est prêté. Cochez ce que vous voulez prêter, ou dites non.
page-ask-blank = Saisissez { $things } ou décochez la case. Rien n’a encore été prêté.
page-ask-check-date = Vérifiez la date avant de la prêter.
page-lent-done = Vous avez prêté { $things } à { $peer } { $until }.
page-lent-take-back = Reprendre quelque chose
page-no-learns = Tout reste chez vous. { $peer } apprend que vous avez dit non.
page-no-why = Voulez-vous dire pourquoi ?
page-no-why-how = C’est facultatif. Ce que vous écrivez ici sera envoyé à { $peer }.
page-no-do = Refuser cette demande
page-no-done = Vous avez dit non. Tout reste chez vous.

page-connect-title = Relier une entreprise
page-connect-lead = Relier une entreprise ne lui prête rien. Cela vous permet seulement de communiquer.
page-connect-theirs = L’entreprise vous montre un code
page-connect-where = Sur son site, sur une lettre ou au guichet.
page-connect-camera = Le scanner avec la caméra
page-connect-no-camera = La caméra n’est pas disponible. Autorisez-la dans votre navigateur, ou choisissez une image du code.
page-connect-picture = Prenez-le en photo, ou choisissez une image
page-connect-text = Ou collez son texte
page-connect-link = Un lien sur le site de l’entreprise mène directement à l’étape suivante.
page-connect-ours = Ou montrez-lui le vôtre
page-connect-ours-how = Une entreprise peut le scanner dans les deux minutes.
page-connect-reach = Laisser d’autres ordinateurs joindre celui-ci
page-connect-reach-how = Votre code en a besoin, et cela reste activé. Ils ne reçoivent rien si vous ne prêtez rien.
page-connect-show = Montrer mon code
page-connect-scan = Faites scanner ceci par l’entreprise
page-connect-until = Une entreprise peut le scanner jusqu’à { $time }. Laissez cette page ouverte.
page-connect-code = Code à scanner par l’entreprise
page-connect-as-text = L’envoyer comme texte
page-connect-wrong = Demandez un nouveau code à l’entreprise, ou saisissez celui-ci autrement.
page-connect-no-code = Il n’y a pas de code dans cette image.
page-connect-no-answer = L’entreprise ne répond pas. Cet appareil est-il en ligne ?
page-connect-not-a-code = Allod ne peut pas utiliser ce code. Il en manque peut-être une partie.
page-connect-calling = Recherche de l’entreprise
page-connect-calling-how = Cela prend quelques secondes.
page-connected = { $peer } est reliée. Rien n’est encore prêté.
page-connect-failed = Pas reliée
page-connect-nothing-lent = Aucune de vos informations n’a été prêtée.
page-connect-new-code = Demandez un nouveau code à l’entreprise, et regardez-le sur son propre écran.
page-connect-again = Essayer un nouveau code
page-connect-interrupted = Cette tentative de liaison a été interrompue. Scannez de nouveau le code.
page-words-title = { $peer } montre-t-elle les mêmes six mots ?
page-words-how = Regardez son écran, ou demandez qu’on vous les lise. Vous saurez ainsi que personne n’intercepte la liaison.
page-words-account = Vous allez relier le compte « { $account } ». Si ce n’est pas le vôtre, arrêtez-vous ici.
page-words-others = { $count ->
        [one] Quelqu’un d’autre a aussi essayé ce code.
       *[other] { $count } autres ont aussi essayé ce code.
    } Comparez les mots avec soin.
page-words-same = Oui, ce sont les mêmes
page-words-differ = Non, ils sont différents
page-words-stopped = Pas reliée. Vous avez bien fait.
page-words-stopped-why = <b>Les mots étaient différents : quelqu’un intercepte peut-être votre liaison avec l’entreprise.</b>
page-waiting-title = C’est à { $peer } de confirmer
page-waiting-how = Votre correspondant voit les mêmes six mots et les confirme de son côté.
page-waiting-you = Vous avez confirmé
page-waiting-them = { $peer } doit encore confirmer
page-waiting-open = Laissez cette page ouverte.
page-waiting-then = Reliée
page-waiting-nothing = Rien n’est encore prêté. Votre correspondant pourra ensuite vous demander quelque chose, et vous pourrez dire non.
page-link-title = Une entreprise veut se relier à vous

page-move-link = Je déménage
page-move-not-know = L’une d’elles ne doit pas la connaître ?
page-move-take-back = Reprenez d’abord votre adresse
page-moved-has = adresse reçue
page-moved-waits = en attente
page-moved-away = Injoignable { $since }. Elle ne recevra votre nouvelle adresse que si elle redevient joignable pendant que cet ordinateur est allumé.

page-settings-well = Tout va bien
page-settings-copy-first = Vous n’avez pas de sauvegarde récente
page-settings-doing = État d’Allod
page-settings-runs = Allod tourne sur cet appareil
page-settings-companies = Entreprises joignables maintenant
page-settings-online = { $online } sur { $count }
page-settings-copied = Dernière sauvegarde
page-settings-check = Tout vérifier maintenant
page-settings-in = Déverrouillage
page-checked-title = { $count ->
        [0] Vérifié à l’instant : tout va bien
        [one] Un point à vérifier
       *[other] { $count } points à vérifier
    }
page-checked-but-gaps = Vérifié à l’instant : vous n’avez rien à faire
page-checked-gaps = Ce dont ce système ne protège pas
page-checked-gaps-lead = Aucun réglage n’y change rien. N’importez que des fichiers dont vous connaissez l’origine : une boîte mail connectée ou vos téléchargements importent aussi ceux d’inconnus. Verrouillez Allod avant de lancer un programme douteux.
page-checked-well = OK
page-checked-others = { $count } vérifications de vos données, de cet appareil et de ce que vous prêtez
page-copy-title = Sauvegarder vos données
page-copy-what = Un seul fichier qui contient tout. Vos 24 mots l’ouvrent sur n’importe quel appareil.
page-copy-do = Sauvegarder
page-copy-days = Votre dernière sauvegarde date de { $count } jours.
page-copy-never = Vous n’avez pas encore de sauvegarde. Si cet appareil tombe en panne, tout sera perdu.
page-passphrase = Phrase de passe
page-passphrase-what = Elle déverrouille Allod sur cet appareil.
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
page-words-what = Ils déverrouillent Allod si vous oubliez la phrase de passe. Si vous perdez cet appareil, il vous faudra aussi une sauvegarde. Gardez le papier avec votre passeport.
page-words-check = Vérifier que vous les avez toujours
page-words-right = Les 24 mots sont justes.
page-lock-what = Cette page se ferme au bout de 30 minutes ; Allod continue de tourner. Si vous verrouillez Allod, les entreprises ne peuvent pas vous joindre tant que vous ne le déverrouillez pas.
page-lock-now = Verrouiller maintenant
page-language-use = Utiliser cette langue
page-leaving = Exporter vos données
page-leaving-what = Tout ce que vous avez ici, dans un fichier que d’autres programmes savent lire.
page-export-contacts = Enregistrer vos contacts pour un carnet d’adresses (vCard)
page-export-events = Enregistrer vos événements pour un agenda (iCalendar)
page-export-payments = Enregistrer vos paiements pour un tableur (CSV)
page-export-energy = Enregistrer vos relevés de compteur pour un tableur (CSV)
page-leaving-do = Tout exporter

page-open = Ouvrir
page-locked-title = Allod est verrouillé
page-locked-lead = Vos données sont verrouillées, et les entreprises ne peuvent pas vous joindre tant que vous ne les déverrouillez pas.
page-closed-title = Cette page s’est fermée
page-closed-lead = Allod tourne toujours. Rouvrez la page pour revoir vos données.
page-locked-wrong = Ce n’est pas la bonne phrase de passe. Les majuscules sont-elles verrouillées ?
page-locked-wrong-words = Ce ne sont pas les bons mots. Vérifiez leur orthographe et leur ordre.
page-forgotten = Oubliée ? Utilisez vos 24 mots

page-first-what = Vos données restent sur cet appareil. Vous les prêtez aux entreprises, et pouvez les reprendre. Ce qu’une entreprise a est <mark>surligné</mark>.
page-first-benefit = Donnez à Allod un relevé de votre banque, il vous montre :
page-first-gain-renews = ce qui se renouvelle bientôt
page-first-gain-dearer = ce qui a augmenté
page-first-gain-letters = la lettre pour résilier un contrat
page-first-try-offer = Envie de voir d’abord ?
page-first-try-do = Essayer avec mon relevé
page-first-try = Voyez ce que vous payez régulièrement
page-first-try-how = Dans un relevé, Allod trouve vos contrats, ce qu’ils coûtent et ce qui a augmenté. Le fichier reste sur cet ordinateur.
page-first-try-file = Un relevé de votre banque
page-first-try-where = Sur le site de votre banque, cherchez « Exporter » ou « Télécharger », puis choisissez CSV ou OFX. Prenez autant de mois que possible.
page-first-try-see = Voir ce qu’il contient
page-first-try-skip = Continuer sans fichier
page-first-try-none = Allod ne peut lire aucun paiement dans ce fichier. Il lit les formats CSV, OFX, QIF et CAMT, mais pas les PDF.
page-first-try-read = Il a lu { $count ->
        [one] une ligne
       *[other] { $count } lignes
    } de votre relevé, sur cet ordinateur.
page-first-try-no-contract = Allod a lu { $count ->
        [one] une ligne
       *[other] { $count } lignes
    }, sans trouver de contrat pour l’instant
page-first-try-unsure = Allod a une question sur ce fichier
page-first-try-later = Le sens de certaines colonnes n’est pas clair. Il vous le demandera juste après les prochaines étapes.
page-first-try-not-kept = Rien n’est encore enregistré
page-first-try-keep-how = Choisissez une phrase de passe et recopiez vos 24 mots. Allod garde alors ce fichier, vous prévient avant un renouvellement et rédige la lettre de résiliation.
page-first-try-keep = Enregistrer et continuer
page-first-try-other = Prendre un autre fichier, ou aucun
page-first-try-kept = Votre relevé est importé. Ses contrats et ses chiffres sont sous Mes données.
page-first-try-not-in = Votre relevé n’est pas encore importé.
page-first-language = Continuer en français
page-first-before = Vous aviez déjà Allod ?
page-first-use-words = Utilisez vos 24 mots
page-first-language-word = Langue
page-first-back = Retour
page-first-your-name = Votre nom
page-first-step = Étape { $number } sur 5
page-first-name = Comment vous appelez-vous ?
page-first-name-where = Comme sur votre courrier. Une entreprise le voit quand vous la reliez.
page-first-name-none = Saisissez votre nom. Il doit être court, et sans caractères comme /.
page-first-passphrase = Choisissez votre phrase de passe
page-first-passphrase-how = Quatre ou cinq mots que personne d’autre n’assemblerait. Ils déverrouillent Allod sur cet ordinateur.
page-restart-title = Quand cet ordinateur redémarre
page-restart-what = Allod reste verrouillé jusqu’à ce que vous tapiez votre phrase de passe. D’ici là, les entreprises ne peuvent pas vous joindre, et leurs demandes attendent.
page-keyring = Déverrouiller Allod à l’ouverture de ma session
page-keyring-means = Cet ordinateur garde alors votre phrase de passe avec vos autres mots de passe. Quiconque accède à votre ordinateur accède aussi à Allod. Vous pourrez changer d’avis.
page-keyring-opens = Allod se déverrouille à l’ouverture de votre session.
page-keyring-failed = Cet ordinateur n’a pas pu garder votre phrase de passe. Après un redémarrage, Allod reste verrouillé jusqu’à ce que vous la tapiez.
page-keyring-stays = Allod reste désormais verrouillé après un redémarrage, mais il n’a pas pu retirer votre phrase de passe. Retirez « Allod » des mots de passe de cet ordinateur.
page-notice-locked = Les entreprises ne peuvent pas vous joindre tant que vous ne le déverrouillez pas.
page-notice-asks = Rien n’est prêté sans votre accord.
page-notice-no-answer = Pas encore de réponse.
page-notice-ends = Un prêt à { $peer } se termine le { $day }
page-notice-ends-then = Vous n’avez rien à faire. Vous recevrez peut-être une nouvelle demande.
page-first-words = Recopiez ces 24 mots sur papier
page-first-words-why = Ils déverrouillent Allod si vous oubliez votre phrase de passe. Ils ne contiennent pas vos données : si vous perdez cet ordinateur, il vous faudra aussi une sauvegarde. Ils sont en anglais : recopiez-les lettre pour lettre.
page-first-words-once = Vous ne pourrez pas les revoir
page-first-words-care = Allod les montre jusqu’à ce que vous en ayez retapé trois, puis il les oublie. Quiconque les lit peut ouvrir tout ce que vous avez ici : ne les photographiez pas et ne les envoyez pas par e-mail.
page-first-words-done = Je les ai recopiés
page-first-words-again = Revoir les mots
page-first-check = Quels sont les mots { $one }, { $two } et { $three } ?
page-first-check-why = Pour vérifier que vous les avez bien recopiés.
page-first-check-wrong = <b>Au moins un des trois est faux.</b> Regardez votre papier, ou revoyez les mots.
page-first-check-right = <span class="best">Les trois sont justes.</span> Gardez le papier avec votre passeport.
page-first-word = Mot { $number }
page-first-details = Saisissez vos coordonnées une seule fois
page-first-details-why = Elles restent sur cet ordinateur tant que vous ne les prêtez pas. Laissez vide ce que vous voulez.
page-first-details-keep = Les enregistrer
page-field-name = Nom
page-field-street = Numéro et rue
page-field-postcode = Code postal
page-field-city = Ville
page-field-country = Pays
page-field-phone = Téléphone
page-field-email = E-mail
page-label-contact-birthday = Date de naissance
page-restore-title = Restaurer vos données
page-restore-lead = Il vous faut votre sauvegarde et vos 24 mots.
page-restore-file = Fichier de sauvegarde
page-restore-market = Ou l’adresse du marché qui la garde
page-restore-one = Choisissez soit un fichier de sauvegarde, soit l’adresse d’un marché.
page-restore-words = Vos 24 mots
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
help-open = Ouvre Allod dans le navigateur ; le prépare et le démarre au besoin
help-open-link = Ce que le site d’une entreprise vous a donné : web+allod:…
help-open-print = Afficher l’adresse au lieu de l’ouvrir
