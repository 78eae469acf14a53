## Erreurs.

no-such-import = Aucun fichier importé n’a l’identifiant { $id }.
    .try = allod import list
import-is-undone = Vous avez déjà annulé cet import le { $at }.
    .try = allod import list
node-no-own-card = { $cards ->
    [0] Il n’y a aucun contact dans ce fichier.
   *[other] Aucun des { $cards } contacts de ce fichier n’a votre nom, votre adresse e-mail ou votre téléphone.
 }
    .try = allod import FICHIER --me, avec un fichier qui ne contient que votre carte
node-several-own-cards = Plusieurs contacts de ce fichier pourraient être vous : { $fits }.
    .try = allod import FICHIER --me, avec un fichier qui ne contient que votre carte
node-import-too-large = Le fichier fait { $bytes } octets. Le maximum est de { $most }.
    .try = découper le fichier, puis importer les parties une à une
node-import-document-too-large = Le document fait { $bytes } octets. Le maximum est de { $most }.
    .try = le numériser de nouveau à une résolution plus basse, ou l’enregistrer en plusieurs parties
node-import-too-many-records = Le fichier contient plus de { $most } fiches.
    .try = découper le fichier, puis importer les parties une à une
node-file-stopped = Allod a renoncé à lire { $has-file ->
    [yes] { $file }
   *[no] ce fichier
 } : { $cause ->
    [memory] il demandait trop de mémoire
    [time] cela prenait trop de temps
    [output] il aurait produit bien trop de données pour sa taille
   *[crashed] la lecture a planté
 }.
    .try = { $cause ->
        [memory] télécharger le fichier pour une période plus courte, ou dans un autre format
        [output] télécharger le fichier pour une période plus courte, ou dans un autre format
       *[other] l’importer de nouveau ; en cas de nouvel échec, le télécharger dans un autre format
    }
node-reader-not-started = Allod n’a pas pu lancer le processus isolé dans lequel il lit les fichiers.
    .try = fermer quelques programmes et réessayer{ SYSTEM() ->
    [linux] {" "}; dans un conteneur, autoriser les filtres seccomp
   *[other] {""}
 }
node-import-item-too-large = L’élément { $item } du fichier est trop gros pour une fiche. Le maximum est de { $most } octets.
    .try = mettre les objets du fichier dans une seule liste, ou un par ligne
node-import-too-many-columns = Le tableau a { $columns } colonnes. Le maximum est de { $most }.
    .try = enlever les colonnes inutiles
node-import-unknown = Le fichier semble être { import-looks-like }. { $looks_like ->
    [gzip] Décompressez-le pour qu’Allod puisse le lire
    [tar] Décompressez-le pour qu’Allod puisse le lire
    [seven-zip] Décompressez-le pour qu’Allod puisse le lire
    [rar] Décompressez-le pour qu’Allod puisse le lire
    [compressed] Décompressez-le pour qu’Allod puisse le lire
    [markup-table] Enregistrez-le en .xlsx ou en CSV pour qu’Allod puisse le lire
    [old-office] Enregistrez-le en .xlsx, en CSV ou en PDF pour qu’Allod puisse le lire
   *[other] Allod ne sait pas le lire
 }.
    .try = { $looks_like ->
        [gzip] { import-try-unpack }
        [tar] { import-try-unpack }
        [seven-zip] { import-try-unpack }
        [rar] { import-try-unpack }
        [compressed] { import-try-unpack }
        [too-large] { import-try-unpack }
        [zip] décompresser une archive, enregistrer un classeur en .xlsx ou en CSV, et un autre document en PDF
        [old-office] l’ouvrir, puis l’enregistrer en .xlsx ou en CSV si c’est un classeur, sinon en PDF
        [markup-table] l’ouvrir dans un tableur, puis l’enregistrer en .xlsx ou en CSV
        [markup] l’obtenir en CSV ou en PDF ; un navigateur sait imprimer une page web en PDF
        [sqlite] exporter ses tables en CSV, puis les importer
        [picture] allod bill add FICHIER --company NOM --amount MONTANT --due DATE, si c’est une facture
        [empty] le télécharger ou l’exporter de nouveau
        [damaged] le télécharger de nouveau ; s’il est protégé, le décompresser ou l’enregistrer sans mot de passe
        [invitation] allod peer accept, avec le code que contient le fichier
        [plain-text] allod import FICHIER --format vcard|csv|json, si c’en est un
       *[other] obtenir les données dans un format qu’Allod sait lire : allod import --how
    }
import-try-unpack = le décompresser d’abord, puis importer son contenu
node-import-needs-kind = Que représentent les lignes de ce fichier { $format } ?
    .try = allod import FICHIER --kind contact, si ce sont des personnes ; sinon transaction, consumption, document…
node-import-no-header = La ligne { $line } devrait nommer les colonnes, mais « { $cell } » n’est pas un nom.
    .try = ajouter une première ligne qui nomme les colonnes, comme date;montant;description
node-import-unsure = Ce tableau n’a pas été importé : { $topic ->
    [kind] ce sont peut-être des paiements, mais Allod n’en est pas sûr
    [date] on ne voit pas quelle colonne donne la date
    [days] ses dates peuvent se lire de plusieurs façons
    [counterparty] on ne voit pas quelle colonne dit qui a été payé
    [amount] on ne voit pas quelle colonne donne le montant
    [credit] on ne voit pas dans quel sens va l’argent
    [direction] on ne voit pas quelles lignes sont des sorties ou des entrées
    [out] on ne voit pas quels mots désignent une dépense
    [signs] on ne voit pas dans quel sens va l’argent
    [credits] la colonne des sommes reçues contient un signe moins
    [decimal] on ne voit pas si les centimes suivent un point ou une virgule
    [unit] ses montants sont peut-être en centimes
    [fee] on ne voit pas si les montants comprennent les frais
    [currency] on ne voit pas quelle colonne donne la devise
    [supply] on ne voit pas si ces relevés concernent l’électricité, le gaz ou l’eau
    [values] ses nombres sont peut-être les index du compteur
    [measure] il n’indique pas l’unité de ses relevés
   *[other] vous avez demandé à le voir d’abord
 }.
    .try = allod import FICHIER --ask dans un terminal ; ou vérifiez sa description, enregistrez-la sous map.toml et ajoutez --map map.toml
node-import-no-column = Le tableau n’a pas de colonne « { $column } ».
    .try = le nom tel qu’il est écrit dans le fichier
node-import-bad-map = Le fichier donné avec --map est illisible : { $why }.
    .try = echo columns.amount = \"TITRE DE LA COLONNE\" > map.toml; allod import FICHIER --map map.toml
node-import-broken = Le JSON est abîmé à la ligne { $line }, colonne { $column } : { $fault ->
    [cut] il s’arrête au milieu
    [value] il manque une valeur
    [separator] il manque une virgule, un deux-points ou un crochet fermant
    [trailing-comma] il y a une virgule, et rien derrière
    [name] il manque un nom entre guillemets
    [number] un nombre est mal écrit
    [text] un texte est mal écrit
    [more] il y a encore quelque chose après sa fin
    [too-deep] il est imbriqué trop profondément
    [records] il manque une liste de fiches
   *[other] ce caractère est inattendu
 }.
    .try = l’exporter de nouveau depuis sa source ; ce fichier est abîmé ou coupé
node-import-newer = Cet export est en version { $version }, et votre Allod lit la version 1.
    .try = un Allod plus récent
node-import-nothing = { $has-skip ->
    [yes] Aucune fiche de ce fichier ne peut être importée{"\u202F"}; { import-where } : { $skip }
   *[no] Aucune fiche n’a été trouvée dans { import-looks-like }
 }.
    .try = ouvrir le fichier pour voir ce qu’il contient, ou nommer son format avec --format
node-import-contradicts = Rien n’a été importé : ce fichier contredit { $changed } des { $known } valeurs « { $field } » qu’Allod a déjà pour les mêmes fiches. Par exemple, { $now } deviendrait { $then }.
    .try = vérifiez que c’est le bon fichier ; pour remplacer ces valeurs, la même commande avec --yes
node-import-may-repeat = Ce fichier n’est pas encore importé : { $count ->
    [one] un de ses paiements ressemble à un paiement de { $file } :
   *[other] { $count } de ses paiements ressemblent à ceux de { $file }, par exemple
 } { $payee }, { $amount } le { $day }.
    .try = si ce sont les mêmes paiements, relancez la commande avec --same-payments true ; sinon, avec --same-payments false
import-progress = { $percent } % lus
import-where = { $place ->
    [line] ligne { $line }
    [item] élément { $item }
    [record] fiche { $item }
    [record-field] fiche { $item }, { $field }
    [about] concernant { $field }
    [row-of] la ligne pour { $field }
    [list] la liste « { $field } »
    [sheet] la feuille « { $field } »
    [others] autres mesures
   *[further-on] plus loin
 }
import-looks-like = { $looks_like ->
    [pdf] un PDF
    [zip] une archive ZIP ou un document de bureautique
    [gzip] une archive gzip
    [tar] une archive tar
    [seven-zip] une archive 7z
    [rar] une archive RAR
    [compressed] un fichier compressé avec bzip2, xz ou Zstandard
    [picture] une image
    [sqlite] une base SQLite
    [medical-record] un ECG ou un dossier médical de l’app Santé
    [old-office] un ancien document de bureautique
    [empty] un fichier vide
    [binary] des données binaires
    [mail] un fichier d’e-mails
    [damaged] une archive ou un classeur abîmé, ou protégé par un mot de passe
    [too-large] un fichier trop gros une fois décompressé
    [invitation] une invitation
    [markup] du XML ou du HTML
    [markup-table] un tableau en HTML ou en XML
    [plain-text] du texte simple
    [cut-cards] un fichier vCard sans une seule carte entière
    [no-cards] un fichier sans BEGIN:VCARD
    [no-rows] un tableau sans une seule ligne entière sous son en-tête
    [no-objects] du JSON sans un seul objet qui contienne une valeur
    [no-records] un export sans fiches
    [no-invoice] un fichier sans une facture entière avec son total
   *[other] autre chose
 }
import-skip-above-header = est au-dessus de la ligne qui nomme les colonnes
import-skip-header-again = nomme de nouveau les colonnes
import-skip-other-table = un autre tableau commence ici ; tout est ignoré jusqu’à la ligne { $last_line }. Pour l’importer, mettez-le dans un fichier à part
import-skip-units = donne les unités des colonnes
import-skip-total = est un total
import-skip-balance = donne un solde, et non une opération
import-skip-no-amount = n’a pas de montant
import-skip-undone = a été refusée ou annulée
import-skip-no-day = n’a pas de date ; ce n’est pas une ligne du tableau
import-skip-remark = est une remarque
import-skip-short-row = a { $cells } { $cells ->
    [one] cellule
   *[other] cellules
 } là où l’en-tête en a { $columns } ; celles qui manquent comptent comme vides
import-skip-stays-text = « { $column } » ne se lit ni comme un nombre ni comme une date, et reste du texte
import-skip-broken-letter = un caractère est abîmé ; le reste de la ligne a été lu
import-skip-balance-gap = le solde ne concorde pas avec la ligne précédente ; il manque peut-être une opération
import-skip-short-end = est plus courte que les paiements, et a été prise pour un solde
import-skip-reversal = n’a pas le même signe que les montants semblables, et compte donc comme une annulation
import-skip-balances-unrelated = les soldes ne concordent pas avec les montants ; il manque peut-être des opérations
import-skip-open-quote = un guillemet s’ouvre ici et ne se ferme jamais
import-skip-open-quotes = un guillemet s’ouvre ici et ne se ferme jamais ; tout est ignoré jusqu’à la ligne { $last_line }
import-skip-other-width = a { $cells } { $cells ->
    [one] cellule
   *[other] cellules
 } là où l’en-tête en a { $columns }
import-skip-too-many-fields = a { $fields } informations ; le maximum est de { $most }
import-skip-no-value = ne contient aucune valeur
import-skip-same-row = est la même qu’une ligne plus haut
import-skip-same-item = est le même qu’un élément plus haut
import-skip-same-card = la carte qui commence ici est la même qu’une autre plus haut
import-skip-value-too-large = « { $what } » dépasse ce que peut être une valeur (256 Kio, 1 024 éléments)
import-skip-no-object = est { $noun ->
    [null] null
    [boolean] true ou false
    [number] un nombre
    [text] un texte
    [array] une liste
   *[other] autre chose
 }, et non un objet
import-skip-other-list = { $count ->
    [one] contient 1 élément d’un autre type
   *[other] contient { $count } éléments d’un autre type
 } que « { $taken } », dont les éléments ont été lus
import-skip-no-record = n’a pas de « record » de la forme genre/id, ou pas de « fields »
import-skip-other-kind = est du genre { $kind }, et seul { $wanted } était demandé
import-skip-no-name = « { $text } » n’est pas un nom : a à z, puis a à z, 0 à 9, _ . -, 64 au plus
import-skip-own-id = le nom « id » est réservé
import-skip-no-type = « { $word } » n’est pas un type
import-skip-not-of-type = « { $text } » n’est pas une valeur du type { $expected }
import-skip-bad-shape = les listes et les tables ont jusqu’à { $most } valeurs simples, et les noms d’une table sont dans l’ordre
import-skip-card-cut-off = la carte qui commence ici est coupée : elle n’a pas de END:VCARD
import-skip-card-too-long = la carte qui commence ici a plus de { $most } propriétés
import-skip-empty-card = la carte qui commence ici est vide
import-skip-outside-cards = { $lines ->
    [one] est en dehors de toute carte
   *[other] { $lines } lignes à partir d’ici sont en dehors de toute carte
 }
import-skip-property-too-large = la propriété a { $bytes } octets ; le maximum est de { $most }
import-skip-no-colon = n’a pas de deux-points ; ce n’est pas une propriété
import-skip-unreadable = la valeur de la propriété { $property } est illisible
import-skip-record-full = { $property } : une fiche a { $most } informations au plus
import-skip-not-chosen = { $records } { $records ->
    [one] fiche laissée
   *[other] fiches laissées
 } de côté : un client ({ $id }) a pu choisir ce nom lui-même ; vérifiez qui il est, attribuez-lui son compte avec allod peer account, puis importez de nouveau le fichier
import-skip-several-peers = { $records } { $records ->
    [one] fiche laissée
   *[other] fiches laissées
 } de côté : cela désigne plusieurs clients ({ $fits }) ; ne le laissez qu’à l’un d’eux avec allod peer account ou allod peer rename, puis importez de nouveau le fichier
import-skip-erasure = un client vous l’a fait supprimer, mais le logiciel qui a créé ce fichier l’a encore : supprimez-la aussi là-bas ; pour l’importer quand même, ajoutez --allow { SHELL($record) }
import-skip-erasure-number = le client numéro { $number } vous a fait supprimer ses données, mais le logiciel qui a créé ce fichier les a encore : supprimez-les aussi là-bas ; pour les importer quand même, ajoutez --allow { SHELL($number) }
import-skip-about-other = retenue : { $about ->
    [nobody] cette fiche ne concerne personne
    [everybody] cette fiche concerne tout le monde
   *[other] cette fiche concerne { $about }
 }, et la ligne ne dit pas la même chose ; si la fiche est inexacte, corrigez-la avec allod set { SHELL($record) } --about, puis importez de nouveau le fichier
import-skip-no-peer = { $records } { $records ->
    [one] fiche laissée
   *[other] fiches laissées
 } de côté : aucun client n’a ce compte ou ce nom ; reliez-vous avec allod peer invite --account, puis importez de nouveau le fichier
import-skip-other-measure = { $count } { $count ->
    [one] entrée
   *[other] entrées
 } ; Allod ne lit que les pas, le sommeil, le poids et le pouls
import-skip-unreadable-samples = { $count } { $count ->
    [one] mesure
   *[other] mesures
 } dont Allod ne sait pas lire l’heure, la valeur ou l’unité
import-skip-export-full = l’export contient plus de mesures ou d’appareils qu’Allod n’en prend à la fois ; il n’a été lu que jusqu’ici
import-skip-more = { $count } de plus { $count ->
    [one] a été laissée
   *[other] ont été laissées
 } de côté pour des raisons semblables
import-skip-reserved = pourrait modifier vos règles, vos conditions, vos lettres ou vos corrections de paiements ; si ce fichier vient de vous, importez-le de nouveau avec allod import et --me ou --kind { $kind }
import-skip-origins = l’expéditeur ou la mention « payée » n’a pas été repris pour { $records } { $records ->
    [one] document
   *[other] documents
 } ; si cet export vient de vous, importez-le de nouveau comme le vôtre (--me)
import-skip-pending = n’est pas encore comptabilisée ; elle figurera dans un prochain fichier
import-skip-cut-off = le fichier est coupé ou abîmé à cet endroit
import-skip-other-thing = ouvre une partie qu’Allod ne lit pas ({ $what })
import-skip-no-zone = l’heure n’a pas de fuseau connu ; elle est gardée comme texte
import-skip-older-version = est une ancienne version ; celle de la ligne { $later_line } a été retenue
import-skip-batch-parts = un lot compte { $parts } opérations ; tout son montant est compté, mais seules les { $most } premières y sont détaillées
import-skip-unsigned-debits = est un débit sans signe moins, comme tous ceux du fichier ; ils comptent comme des sorties d’argent. Vérifiez les signes
import-skip-corrects = remplace ou annule l’opération « { $identifier } », absente de ce fichier ; si vous l’avez déjà, retirez-la
import-skip-between-readings = tombe entre deux relevés réguliers, qui couvrent déjà ce moment
import-skip-not-energy = n’est pas un relevé d’énergie ou d’eau
import-skip-column-not-counted = la colonne « { $column } » est conservée, mais ses nombres ne sont pas comptés
import-skip-other-meter = vient d’un autre compteur, qui mesure peut-être autre chose ; faites un fichier par compteur
import-skip-counter-fell = le compteur indique moins qu’avant ; cette ligne n’est pas comptée
import-skip-no-table = ne contient aucun tableau qu’Allod reconnaisse
export-done = { $count } { $count ->
    [one] fiche écrite
   *[other] fiches écrites
 } dans { $file }.
export-needs-kind = Un fichier CSV ne contient qu’une sorte de fiches.
    .try = allod export --format csv --kind transaction
export-no-day = { $path } n’a pas de date et n’est pas exporté.
export-nothing = Aucune de vos propres fiches ne correspond. Ce que d’autres vous prêtent est à eux, et n’est pas exporté.
no-imports = Vous n’avez encore importé aucun fichier.
help-export = Exporter vos fiches, sans ce qu’on vous prête
help-export-format = zip contient tout, json tout sauf les originaux, vcard les contacts, ics l’agenda, csv une sorte de fiches [par défaut : selon le nom du fichier, sinon json]
help-export-to = Écrire dans ce nouveau fichier, que personne d’autre ne pourra lire [par défaut : la sortie standard]
