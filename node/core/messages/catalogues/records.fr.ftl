## Erreurs.

bad-path = « { $path } » n’est pas un chemin. Écrivez-le comme contact/me/email, en minuscules et sans accents.
    .try = allod data list
needs-field = { $path } est une fiche entière. Indiquez une de ses informations.
    .try = un chemin comme contact/me/email ; allod data list montre les vôtres
bad-value = La valeur de { $path } doit être { $expected ->
    [text] un texte
    [integer] un nombre entier
    [decimal] un nombre décimal
    [boolean] oui ou non
    [date] une date
    [instant] un instant
    [bytes] du Base64
    [list] une liste
    [map] une table
   *[other] { $expected }
 }.
    .try = { $expected ->
        [integer] des chiffres seuls, par exemple 42
        [decimal] par exemple 1234,50
        [boolean] oui ou non
        [date] jour/mois/année, par exemple 31/12/2026
        [instant] RFC 3339, par exemple 2026-12-31T18:00:00Z
        [bytes] { $path }:bytes=@FICHIER
        [list] une liste JSON, par exemple ["a","b"]
        [map] un objet JSON, par exemple {"{"}"a":"b"{"}"}
       *[other] un autre TYPE : { $path }:TYPE=VALEUR
    }
unknown-type = « { $word } » n’est pas un type de valeur.
    .try = text, integer, decimal, boolean, date, instant, bytes, list ou map
value-too-large = La valeur de { $path } fait au moins { $bytes } octets. Le maximum est de 262 144.
    .try = un fichier plus petit, ou découper la valeur
bad-shape = La valeur de { $path } ne convient pas : une liste ou une table contient au plus 1 024 valeurs simples.
    .try = un chemin distinct pour chaque sous-liste
too-many-fields = { $record } contient déjà { $most } informations. C’est le maximum pour une fiche.
    .try = une autre fiche
id-is-built-in = { $path } est l’identifiant de la fiche et ne peut pas être modifié.
    .try = un autre nom
no-record = Il n’y a pas de fiche { $record }.
    .try = allod data list
no-field = { $record } ne contient pas d’information « { $field } ».
    .try = { $has-nearest ->
        [yes] allod get { $record }/{ $nearest }
       *[no] allod data list { $record }
    }
about-another = { $path } concerne { $about } : personne d’autre ne peut l’avoir.
    .try = allod lend { $about } { $path } --purpose FINALITÉ
about-taken = { $record } concerne { $about } : rien n’a été enregistré.
    .try = un autre identifiant pour la nouvelle fiche ; ou, pour transmettre tout son contenu : allod set { $record } --about { $name }
about-unknown = Aucun client n’a « { $name } » pour compte, ni pour nom saisi par vous.
    .try = allod peer list
about-not-chosen = Le client a pu choisir lui-même le nom « { $name } » : cela ne dit pas qui il est.{ $has-account ->
    [yes] {" "}Son compte est { $account }.
   *[no] {""}
 } Indiquez son compte ou son identifiant, { $id }. Ou vérifiez qui il est, puis attribuez-lui son compte.
    .try = allod peer account { $id } COMPTE
about-several = « { $name } » désigne plusieurs clients, actuels ou anciens : { $fits }. Indiquez un identifiant, ou ne laissez ce compte ou ce nom qu’à l’un d’eux.
    .try = allod peer show { $id }
about-us = --about est réservé aux entreprises. Toutes vos fiches vous concernent.
    .try = la même commande sans --about
cli-too-much-at-once = Ces valeurs sont trop grosses pour une seule commande. Le maximum est de { $most } octets.
    .try = plusieurs commandes
cli-no-value = Vous n’avez pas donné de valeur pour { $path }.
    .try = { $path }=VALEUR, ou la valeur sur l’entrée standard
cli-set-path = « { $typed } » n’est pas un chemin. Écrivez-le comme contact/me/street.
    .try = allod set { $path }
cli-lines-and-paths = { $paths } chemins attendent une valeur, mais l’entrée standard a { $lines } { $lines ->
    [one] ligne
   *[other] lignes
 }.
    .try = une ligne par chemin

## Affichage.

set-usual-path = D’habitude, cela se trouve dans { $path }. Pour l’avoir aussi là : allod set { $path }
me-begins = Voici ce que les entreprises demandent le plus. Tout reste sur cet ordinateur tant que vous ne le prêtez pas. Appuyez sur Entrée pour laisser une réponse telle quelle.
me-ask = { $label } :{" "}
me-ask-again = { $label } [{ $value }] :{" "}
me-nothing = Rien n’est encore noté sur vous. Pour noter votre nom : allod set contact/me/name
me-lacking = Pas encore noté : { $details }.
me-next = Pour changer quelque chose : allod data me --change
value-of-bytes = ({ $bytes } octets)
get-technical = { $count } { $count ->
    [one] détail technique n’est pas montré
   *[other] détails techniques ne sont pas montrés
 }. Pour tout voir, ajoutez --json.
set-done = { $count } { $count ->
    [one] information enregistrée
   *[other] informations enregistrées
 }.
set-concluded = C’est marqué comme une déduction. La personne la reçoit avec vos critères si elle demande ce que vous savez d’elle.
concluded-about-whom = Une déduction demande des critères, et { $record } doit être la fiche d’une entreprise sur un seul client.
    .try = la même chose avec --about NOM --concluded TEXTE
set-about = { $about ->
    [everybody] Ceci concerne tout le monde : tout client à qui vous le prêtez le reçoit.
    [nobody] Ceci ne concerne personne : un client ne le reçoit que si vous le prêtez par son propre nom, sans *.
   *[other] Ceci concerne { $about } : personne d’autre ne peut l’avoir.
 }
about-everybody = tout le monde
remove-preview = Tout le contenu de { $record } sera retiré, anciennes versions comprises : { $fields }
remove-ask = Retirer définitivement { $record } ?
remove-done = { $count } { $count ->
    [one] information retirée
   *[other] informations retirées
 }. Les sauvegardes déjà faites ne changent pas.
no-records = Il n’y a pas de fiches.
nothing-lent-here = On ne vous prête rien à cet endroit.
no-versions = Il n’y a pas de versions.
source-typed = saisi ici
source-given-by = donné par { $name }
source-import-of = fichier { $name }
fields-more = { $fields } et { $count } de plus
type-text = texte
type-integer = nombre entier
type-decimal = décimal
type-boolean = oui ou non
type-date = date
type-instant = instant
type-bytes = octets
type-list = liste
type-map = table

## Événements et historique.

event-record-changed = { $has-peer ->
    [yes] de { $peer } : { $record } a changé ({ $fields })
   *[no] { $record } a changé{ $has-fields ->
        [yes] {" "}({ $fields })
       *[no] {""}
    }
 }
event-record-removed = { $has-peer ->
    [yes] de { $peer } : { $record } n’est plus disponible
   *[no] { $record } a été retiré
 }
event-kind-changed = { $has-peer ->
    [yes] de { $peer } : de nombreuses fiches { $kind } ont changé
   *[no] de nombreuses fiches { $kind } ont changé
 }
event-missed = des événements ont pu être manqués

## Aide.

help-data-me = Demander votre nom, votre adresse, votre téléphone et votre e-mail, ou les montrer
help-data-me-change = Demander de nouveau, même ce qui est déjà là
help-set = Enregistrer une ou plusieurs informations
help-set-concluded = Pour une entreprise : vous avez déduit ces valeurs sur le client, selon ces critères
help-set-about = Pour une entreprise : le seul client qui peut recevoir la fiche (son numéro, compte ou identifiant, ou un nom saisi par vous), everybody (tous) ou nobody (aucun)
help-set-fields = CHEMIN[:TYPE]=VALEUR, CHEMIN=@FICHIER, ou CHEMIN seul (demande la valeur, ou lit l’entrée standard)
help-set-more = Tout est enregistré, ou rien. Une valeur dans un argument se voit dans la liste des processus et dans l’historique du shell : donnez CHEMIN seul et tapez la valeur, ou envoyez-la sur l’entrée standard. Un seul CHEMIN prend toute l’entrée, plusieurs en prennent une ligne chacun ; une dernière fin de ligne est enlevée. Une valeur qui commence par @ s’écrit avec deux. TYPE est text, integer, decimal, boolean, date, instant, bytes, list ou map ; sans lui, Allod prend le type habituel de ce chemin, à défaut celui de la valeur actuelle, à défaut text.
help-get = Afficher vos informations, ou celles qu’on vous prête
help-get-purpose = La finalité de la lecture ; nécessaire si c’est prêté pour plusieurs finalités
help-get-reason = Quelques mots que verra la personne qui prête, par exemple « commande 7 »
help-get-more = Si vous ne demandez qu’une information, seule sa valeur s’affiche.
help-data = Lister, chercher ou retirer vos fiches, voir leur historique, ou accepter des dons
help-data-list = Lister les fiches et leur contenu, sans les valeurs
help-data-list-prefix = Une catégorie comme contact, ou une fiche comme contact/me
help-data-history = Afficher toutes les versions d’une information
help-data-remove = Retirer définitivement une information ou une fiche, et prévenir ses destinataires
help-data-remove-more = Ceux à qui vous l’avez prêtée peuvent s’en souvenir. Elle reste aussi dans les sauvegardes déjà faites.
