## Errors.

rules-empty = Pour prêter, une règle doit nommer une entreprise. Pour refuser, il lui faut une entreprise, un but ou une information.
    .try = allod request rule add --help
rules-agent = { $peer } est un assistant, et aucune règle ne répond à un assistant.
    .try = allod request list --in
rules-nothing-lent = Une règle ne peut rien prêter à { $peer }. Elle ne prête que des informations précises, non sensibles, que vous avez prêtées vous-même à une entreprise sans les reprendre.
    .try = allod loans access { $peer }

## Output.

rules-none = Vous n’avez pas encore de règle.
rules-added = Allod suit désormais cette règle. Pour la supprimer : allod request rule remove { $id }
rules-waiting = { $peer } attend encore votre réponse à une demande d’informations que cette règle aurait refusée. Pour la refuser : allod request decline { $id }
rules-ended = La règle a été retirée. Ce qui est prêté reste prêté.
rules-kept = Allod ne vous rappellera plus ce prêt.
rules-limits = Elle ne reçoit que ce que vous lui avez prêté vous-même, dans le même but et pas plus longtemps. Elle ne reçoit jamais ainsi vos données de santé, vos papiers d’identité ni vos numéros de compte.
rules-lent = Votre règle a prêté { $things } à { $peer } ({ $when }).
rules-loan-over = Ce prêt est terminé.
rules-keep = Si cela vous convient : allod request rule keep { $id }
rules-refuses = Toujours non
rules-lends = Reçoit de nouveau
rules-anybody = n’importe qui
rules-stranger = Une entreprise qui n’est pas reliée ici
rules-anything = tout
rules-nothing = rien pour l’instant
rules-any-purpose = peu importe
rules-same-purpose = comme avant
rules-column-rule = Règle
rules-column-does = Réponse
rules-column-answered = Utilisations
rules-beyond-purpose = Elle demande plus que ce qu’il faut d’habitude dans ce but : { $things }.
rules-beyond-before = Elle demande plus que les autres fois : { $things }.

## Events.

event-rule-lent = Votre règle a de nouveau prêté à { $peer } ({ $id })
event-rule-refused = Votre règle a dit non à { $peer } ({ $id })

## The page.

page-rules = Vos règles
page-rules-lead = Les règles répondent aux entreprises sans vous consulter.
page-rules-lend-first = Vous pourrez ajouter ici une entreprise après lui avoir prêté.
page-rules-whoever = Quiconque demande { $what }
page-rules-when = { $peer }, quand elle demande { $what }
page-rules-something = quelque chose
page-rules-or = ou
page-rules-ads = pour de la publicité
page-rules-what-contacts = vos contacts
page-rules-what-identity = vos papiers d’identité
page-rules-what-account = vos comptes
page-rules-what-transaction = vos paiements
page-rules-gets = Reçoit { $things } à sa demande
page-rules-idle = Ne reçoit rien avant votre prochain prêt
page-rules-answered = { $count ->
        [0] Pas encore appliquée
        [one] Appliquée à { $peer } le { $day }
       *[other] Appliquée { $count } fois, en dernier à { $peer } le { $day }
    }
page-rules-add = Ajouter une règle
page-rules-who = Refuser à
page-rules-by-thing = Quiconque demande
page-rules-by-purpose = Quiconque demande quelque chose
page-rules-refuse-do = Toujours dire non
page-rules-lend-do = Prêter de nouveau sans me consulter
page-rules-waiting = A demandé avant cette règle, et attend toujours
page-rules-added = Allod suit désormais cette règle.
page-rules-lent = Votre règle a de nouveau prêté à { $peer }
page-rules-lent-what = Votre règle a prêté { $things } { $purpose }
page-rules-keep = Cela me convient
page-rules-notice = Vous pouvez reprendre ce prêt.
page-happened-rule-lent = Une de vos règles a prêté { $things } à { $peer } { $purpose }.
page-happened-rule-said-no = Une de vos règles a dit non à { $peer }.

## Help.

help-request-rule = Définir des règles qui répondent aux demandes sans vous consulter
help-request-rule-list = Montrer à qui vous dites toujours non, et qui reçoit de nouveau les mêmes informations
help-request-rule-add = Ajouter une règle, qui répond désormais sans vous consulter
help-request-rule-add-action = refuse (dire non) ou lend (prêter de nouveau ce que vous avez prêté vous-même)
help-request-rule-add-who = Le nom de l’entreprise [sinon n’importe qui, seulement pour refuser]
help-request-rule-add-purpose = Seulement dans ce but, par exemple marketing
help-request-rule-add-what = Seulement pour ces informations : contact/me/phone, transaction, ou "contact/*" pour vos contacts
help-request-rule-remove = Supprimer une règle
help-request-rule-remove-rule = L’identifiant de la règle
help-request-rule-keep = Approuver un prêt fait par une règle, pour ne plus le voir en tête
help-request-rule-keep-grant = L’identifiant du prêt
