## Erreurs.

bad-path = Un champ se nomme comme contact/me/email, en minuscules sans accents, et pas « { $path } ».
    .try = allod list
needs-field = { $path } est une fiche, et il faut ici un champ.
    .try = genre/id/champ, comme contact/me/email ; allod list montre les vôtres
bad-value = Ce qui est donné pour { $path } ne se lit pas comme { $expected ->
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
value-too-large = La valeur pour { $path } a { $bytes } octets ou plus, et le maximum est de 262 144.
    .try = plusieurs champs, ou un fichier plus petit
bad-shape = Les listes et les tables ne contiennent que des valeurs simples, 1 024 au plus ; ce qui est donné pour { $path } est autre chose.
    .try = un champ pour chaque liste de la liste
too-many-fields = { $record } a { $most } champs, le maximum pour une fiche.
    .try = une autre fiche
id-is-built-in = { $path } est l’id de la fiche elle-même : il existe dès le début, et personne ne l’écrit.
    .try = un autre nom pour le champ
no-record = Il n’y a pas de fiche { $record }.
    .try = allod list
no-field = { $record } n’a pas de champ « { $field } ».
    .try = { $has-nearest ->
        [yes] allod get { $record }/{ $nearest }
       *[no] allod list { $record }
    }
about-another = { $path } concerne { $about } : personne d’autre ne peut l’avoir.
    .try = allod grant { $about } { $path } --purpose FINALITÉ
about-us = Ce nœud est celui d’une personne : tout ce qu’il contient vous concerne. Seule une entreprise dit qui une fiche concerne.
    .try = la même chose sans --about
cli-too-much-at-once = Toutes les valeurs ensemble dépassent les { $most } octets d’une commande.
    .try = plusieurs commandes
cli-no-value = Il n’y a pas de valeur pour { $path }.
    .try = { $path }=VALEUR, ou la valeur sur l’entrée standard
cli-set-path = Un champ se nomme comme contact/me/street, et pas « { $typed } ».
    .try = allod set { $path }
cli-lines-and-paths = { $paths } chemins attendent une valeur, et l’entrée standard a { $lines } { $lines ->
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
me-next = Pour changer quelque chose : allod me --change
value-of-bytes = ({ $bytes } octets)
get-technical = { $count } { $count ->
    [one] détail technique n’est pas montré
   *[other] détails techniques ne sont pas montrés
 }. Pour tout voir, ajoutez --json.
set-done = { $count } { $count ->
    [one] champ écrit
   *[other] champs écrits
 }.
set-about = { $about ->
    [everybody] Ceci concerne tout le monde : tout client à qui vous le prêtez le reçoit.
    [nobody] Ceci ne concerne personne : un client ne le reçoit que si vous le prêtez par son propre nom, sans *.
   *[other] Ceci concerne { $about } : personne d’autre ne peut l’avoir.
 }
about-everybody = tout le monde
remove-preview = { $record } avec tous ses champs et leurs versions : { $fields }
remove-ask = Retirer { $record } et détruire ses clés ?
remove-done = { $count } { $count ->
    [one] champ retiré
   *[other] champs retirés
 }. Les sauvegardes faites avant contiennent encore ce qu’elles contenaient.
no-records = Il n’y a pas de fiches.
nothing-lent-here = Rien ne vous y est prêté.
no-versions = Il n’y a pas de versions.
source-typed = saisi ici
source-given-by = donné par { $name }
source-import-of = import de { $name }
fields-more = { $fields } et { $count } de plus
type-text = texte
type-integer = entier
type-decimal = décimal
type-boolean = booléen
type-date = date
type-instant = instant
type-bytes = octets
type-list = liste
type-map = table

## Événements et historique.

event-field-changed = { $has-peer ->
    [yes] { $peer } a changé { $path }
   *[no] { $path } a changé
 }

## Aide.

help-me = Demande votre nom, votre adresse, votre téléphone et votre courriel, ou les montre
help-me-change = Demander de nouveau, même ce qui est déjà là
help-set = Écrit des champs : tous ou aucun
help-set-about = Sur le nœud d’une entreprise : le seul contact qui peut recevoir la fiche, everybody (tout le monde) ou nobody (personne)
help-set-fields = CHEMIN[:TYPE]=VALEUR, CHEMIN=@FICHIER, ou CHEMIN seul (demande la valeur, ou lit l’entrée standard)
help-set-more = Une valeur dans un argument se voit dans la liste des processus et dans l’historique du shell : donnez CHEMIN seul et tapez la valeur, ou envoyez-la sur l’entrée standard. Un seul CHEMIN prend toute l’entrée, plusieurs en prennent une ligne chacun ; une dernière fin de ligne est enlevée. Une valeur qui commence par @ s’écrit avec deux. TYPE est text, integer, decimal, boolean, date, instant, bytes, list ou map ; sans lui, le schéma du genre décide, sinon le type présent du champ, sinon c’est du texte.
help-get = Ses propres valeurs, ou celles que prête une relation
help-get-purpose = La finalité de la lecture ; nécessaire si c’est prêté pour plusieurs finalités
help-get-reason = Quelques mots que verra la personne qui prête, par exemple « commande 7 »
help-get-more = Un champ seul est montré par sa valeur et rien d’autre.
help-list = Les fiches et leurs champs, sans valeurs
help-list-prefix = genre, ou genre/id
help-history = Toutes les versions d’un champ
help-remove = Retire un champ ou une fiche, détruit ses clés et prévient qui le suit
help-remove-more = Ce qui a été prêté avant peut rester en mémoire, et les sauvegardes faites avant le contiennent encore.
