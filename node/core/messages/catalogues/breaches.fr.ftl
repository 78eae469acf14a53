## Errors.

watching-bad-breach = Un signalement doit dire ce qui a fuité et ce qui s’est passé, et la fuite ne peut pas commencer dans le futur.
    .try = allod admin report-breach --help

## Output.

watching-things = Quelqu’un d’autre a peut-être { $things }.
watching-since = La fuite a commencé le { $day }.
watching-advice-messages = Méfiez-vous des appels et des messages dont l’auteur semble être { $peer }. Ne donnez ni code ni mot de passe.
watching-advice-bank = Prévenez votre banque, et cherchez dans vos relevés des paiements inconnus.
watching-advice-identity = Surveillez les contrats ouverts à votre nom. Si vous en trouvez un, portez plainte avec ce signalement.
watching-advice-others = Prévenez les personnes dont vous avez prêté les informations.
watching-done = Allod ne vous rappellera plus cette fuite. Le signalement reste dans votre historique.
watching-question = Vous avez utilisé mes données { $count } fois en { $month }, contre { $usual } par mois en temps normal. Quand, dans quel but, et qui les a reçues ?

## Events.

event-breach = { $peer } signale une fuite de données. Pour savoir que faire : allod company breach list

## The page.

page-leak-title = { $peer } signale une fuite de données
page-leak-ask = Demander
page-leak-report = Son signalement
page-leak-tag = Fuite de données
page-leak-see = Voir ce que vous pouvez faire
page-leak-loans = Les prêts concernés
page-leak-loan = Prêt du { $day }, { $purpose }
page-leak-do = Ce que vous pouvez faire
page-leak-stays = Cessez de prêter ces informations. Ce qui a fuité ne peut pas être repris.
page-leak-access = Découvrez ce qu’elle sait de vous.
page-leak-erase = Faites supprimer vos données.
page-leak-done = C’est réglé
page-why = Demander pourquoi à { $peer }
page-why-text = Votre question
page-why-how = Envoyée avec une demande d’accès à vos données. L’entreprise a un mois pour répondre.

## Help.

help-admin-report-breach = Signaler une fuite à toutes les personnes dont elle touche les prêts
help-admin-report-breach-selectors = Ce qui a fuité, par exemple contact/me/email
help-admin-report-breach-since = Le début de la fuite [sinon tous les prêts passés comptent]
help-admin-report-breach-text = Ce qui s’est passé, les risques, les mesures prises et qui contacter
help-admin-report-breach-dry-run = Montrer seulement qui est touché
help-company-breach = Voir les fuites de données que des entreprises ont signalées
help-company-breach-list = Montrer les fuites signalées par des entreprises, et ce que vous pouvez faire
help-company-breach-done = Marquer un signalement comme réglé
help-company-breach-done-id = L’identifiant du signalement
