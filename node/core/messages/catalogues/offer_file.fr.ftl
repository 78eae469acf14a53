## Le fichier d’une offre

node-bad-offer = { $fault ->
    [json] Le JSON de l’offre est incorrect à la ligne { $detail }
    [too-large] L’offre est trop longue
    [missing] Il manque « { $member } » dans l’offre
    [unknown] « { $member } » n’existe pas dans une offre
    [repeated] Dans l’offre, « { $member } » répète un élément précédent
    [no-amount] Dans l’offre, « { $member } » ne donne aucun montant
    [criterion] Personne ne pourrait remplir la condition « { $member } » de l’offre
    [object] L’offre, ou sa partie « { $member } », n’est pas un objet JSON
   *[other] Dans l’offre, « { $member } » est illisible
 }.
    .try = { $fault ->
        [json] y chercher une virgule, un crochet ou un guillemet qui manque
        [too-large] raccourcir ses textes et ses listes
        [missing] l’ajouter ; il faut toujours "name" et "price", et "rates" demande "kwh" et "zone"
        [repeated] le retirer
        [object] écrire son contenu entre accolades
        [list] écrire entre crochets une liste de { $detail } éléments au plus
        [text] écrire entre guillemets une seule ligne de { $detail } octets au plus
        [number] écrire un nombre comme "0.2016" : avec un point, sans signe, et six décimales au plus
        [integer] écrire un nombre entier comme 12
        [boolean] écrire true ou false
        [currency] écrire trois lettres comme "EUR"
        [no-amount] ajouter "once", "monthly" ou "kwh"
        [area] écrire un pays comme "FR", ou une zone comme "FR-69"
        [zone] écrire un fuseau horaire comme "Europe/Paris"
        [time] écrire une heure comme "22:00"
        [hours] écrire soit "from" et "to", soit "hours": "meter"
        [days] écrire des jours de 1 (lundi) à 7, comme [6, 7]
        [valid] écrire une durée comme "30d", ou une date dans l’année qui vient
        [keeps] écrire une durée comme "30d" ou "1y", de dix ans au plus
        [path] écrire une seule information qu’une personne peut prêter, comme "contact/me/name"
        [criterion] donner à un nombre un "min" qui ne dépasse pas son "max", et à toute autre réponse un "is"
       *[other] choisir parmi : { $detail }
     }
node-bad-amount = « { $text } » n’est pas un montant.
    .try = l’écrire avec un point et sa devise, comme "620.00 EUR"
