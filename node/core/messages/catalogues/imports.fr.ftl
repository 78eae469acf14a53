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
cli-table-unreadable = Allod ne trouve dans ce tableau aucune date ou aucun montant qu’il sache lire.
    .try = allod import FICHIER --kind document, si ce ne sont pas des paiements ; sinon indiquer date_format dans un fichier pour --map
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
cli-file-too-large = { $path } est trop gros. Le maximum est de { $mebibytes } Mio.
    .try = découper le fichier, puis importer les parties une à une
cli-import-held-back = Les informations que vous avez saisies ou que vous prêtez n’ont pas été modifiées.
    .try = la même commande avec --yes
cli-import-skipped = { $count } { $count ->
    [one] partie a été ignorée
   *[other] parties ont été ignorées
 }, ce que --strict interdit.
    .try = sans --strict, pour continuer sans elles

## Affichage.

table-unsure = Allod ne sait pas bien comment lire { $file }, et n’en a encore rien importé.
table-asked = Le fichier { $file } ne sera pas importé sans votre accord.
table-cells = Le fichier commence ainsi :
table-head-number = Colonne
table-head-title = Titre
table-head-row = Ligne { $number }
table-column = Colonne { $number }
table-no-column = Aucune
table-guess = Voici ce qu’Allod suppose :
table-would-come = Voici ce qui serait importé :
table-read = Allod a lu le tableau ainsi :
table-read-as-before = Allod a lu le tableau comme vous l’aviez indiqué pour un précédent :
table-correct = Si un tableau a été mal lu : { $again } --ask
table-map = Cette description dit la même chose. Les lignes avec # ? sont des suppositions, suivies des autres réponses :
table-paid = vous avez payé { $amount }
table-received = vous avez reçu { $amount }
table-no-day = sans date
table-no-amount = sans montant
table-counts = Le fichier entier compte { $paid ->
    [one] { $paid } sortie
   *[other] { $paid } sorties
 } d’argent et { $received ->
    [one] { $received } entrée
   *[other] { $received } entrées
 }.
table-type-number = Tapez son numéro
table-type-numbers = Tapez leurs numéros, ou 0 pour aucun
table-does-not-fit = La plupart des lignes ne se lisent pas ainsi.
table-confirm = Les importer ainsi ? Tapez o pour oui, c pour corriger, n pour non :
table-ask-kind = Que représentent les lignes ?
table-answers-kind =
    Des paiements
    Des contacts
    Des relevés de compteur
    Des mesures
    Autre chose
table-ask-date = Quelle colonne donne la date du paiement ?
table-ask-days = Dans quel ordre les dates sont-elles écrites ?
table-answers-days =
    Le jour d’abord : 03/04 est le 3 avril
    Le mois d’abord : 03/04 est le 4 mars
    L’année d’abord : 26/03/04 est le 4 mars 2026
table-ask-counterparty = Quelle colonne dit à qui va l’argent, ou de qui il vient ?
table-ask-amount = Quelle colonne donne le montant ? S’il y en a deux, choisissez celle des dépenses.
table-ask-credit = L’argent reçu a-t-il sa propre colonne ?
table-ask-direction = Une colonne indique-t-elle, par un mot ou une lettre, le sens du paiement ?
table-ask-out = Lesquels désignent une dépense ?
table-ask-signs = Quels montants avez-vous payés ?
table-answers-signs =
    Ceux qui ont un signe moins. Les autres ont été reçus.
    Ceux sans signe moins, comme sur bien des relevés de carte. Les autres ont été reçus.
table-ask-credits = Que veut dire un signe moins dans la colonne de l’argent reçu ?
table-answers-credits =
    Rien : j’ai bien reçu cet argent.
    La banque a repris cet argent.
table-ask-decimal = Quel signe précède les centimes ?
table-answers-decimal =
    Un point : 1,234 fait plus de mille
    Une virgule : 1.234 fait plus de mille
table-ask-unit = Les montants sont-ils en centimes ?
table-answers-unit =
    Non : 420 vaut 420,00
    Oui : 420 vaut 4,20
table-ask-fee = Le montant comprend-il les frais ?
table-answers-fee =
    Oui, ils sont compris.
    Non, j’ai payé les frais en plus.
table-ask-currency = Quelle colonne donne la devise de ce montant ?
table-ask-reading-date = Quelle colonne donne la date de chaque relevé ?
table-ask-reading-amount = Quelle colonne donne les relevés ?
table-ask-reading-direction = Une colonne dit-elle si l’énergie a été consommée ou injectée ?
table-ask-reading-out = Lesquels désignent l’énergie consommée ? Les autres comptent comme injectés.
table-ask-supply = Que mesurent ces relevés ?
table-answers-supply = 
    L’électricité consommée
    L’électricité injectée
    Le gaz
    L’eau
table-ask-values = Que représente chaque nombre ?
table-answers-values = 
    La consommation de la période
    L’index du compteur
table-ask-measure = Dans quelle unité sont les relevés ?
table-answers-measure = 
    kWh
    Wh
    Mètres cubes
    Litres
    Puissance moyenne en kW
    Puissance moyenne en W
table-readings = { $what }{ $guesses ->
    [0] {""}
   *[other] {" "}(deviné, car le fichier ne le dit pas)
 } : { $amount } { $days ->
    [1] le { $from }
   *[other] du { $from } au { $to }
 }
node-import-contradicts = Rien n’a été importé : ce fichier contredit { $changed } des { $known } valeurs « { $field } » qu’Allod a déjà pour les mêmes fiches. Par exemple, { $now } deviendrait { $then }.
    .try = vérifiez que c’est le bon fichier ; pour remplacer ces valeurs, la même commande avec --yes
node-import-may-repeat = Ce fichier n’est pas encore importé : { $count ->
    [one] un de ses paiements ressemble à un paiement de { $file } :
   *[other] { $count } de ses paiements ressemblent à ceux de { $file }, par exemple
 } { $payee }, { $amount } le { $day }.
    .try = si ce sont les mêmes paiements, relancez la commande avec --same-payments true ; sinon, avec --same-payments false
import-own-ask = Cet export vient-il de vous ?
import-own-lead = Ne dites oui que si vous avez créé ce fichier. Il pourra alors définir vos informations, vos règles et vos conditions, et marquer des factures comme payées.
import-own-yes = Oui, c’est le mien
import-own-no = Non, ne pas les reprendre
import-replace-ask = Les remplacer par les valeurs de ce fichier ?
import-same-ask = S’agit-il des mêmes paiements, sur le même compte ?
import-same-yes = Ce sont les mêmes, ne les compter qu’une fois
import-same-no = Ce sont d’autres paiements, tout compter
import-things = { $count } { $kind ->
    [company] { $count ->
        [one] entreprise
       *[other] entreprises
     }
    [contact] { $count ->
        [one] contact
       *[other] contacts
     }
    [transaction] { $count ->
        [one] opération
       *[other] opérations
     }
    [consumption] { $count ->
        [one] relevé
       *[other] relevés
     }
    [document] { $count ->
        [one] document
       *[other] documents
     }
    [event] { $count ->
        [one] événement
       *[other] événements
     }
    [order] { $count ->
        [one] achat
       *[other] achats
     }
   *[other] { $count ->
        [one] fiche
       *[other] fiches
     }
 }
import-added = { $count } { $kind ->
    [company] { $count ->
        [one] entreprise ajoutée
       *[other] entreprises ajoutées
     }
    [contact] { $count ->
        [one] contact ajouté
       *[other] contacts ajoutés
     }
    [transaction] { $count ->
        [one] opération ajoutée
       *[other] opérations ajoutées
     }
    [consumption] { $count ->
        [one] relevé ajouté
       *[other] relevés ajoutés
     }
    [document] { $count ->
        [one] document ajouté
       *[other] documents ajoutés
     }
    [event] { $count ->
        [one] événement ajouté
       *[other] événements ajoutés
     }
    [order] { $count ->
        [one] achat ajouté
       *[other] achats ajoutés
     }
   *[other] { $count ->
        [one] fiche ajoutée
       *[other] fiches ajoutées
     }
 }{ $has-names ->
    [yes] {" "}: { $names }
   *[no] {""}
 }.
import-changed = { $count } { $kind ->
    [company] { $count ->
        [one] entreprise mise à jour
       *[other] entreprises mises à jour
     }
    [contact] { $count ->
        [one] contact modifié
       *[other] contacts modifiés
     }
    [transaction] { $count ->
        [one] opération modifiée
       *[other] opérations modifiées
     }
    [consumption] { $count ->
        [one] relevé modifié
       *[other] relevés modifiés
     }
    [document] { $count ->
        [one] document modifié
       *[other] documents modifiés
     }
    [event] { $count ->
        [one] événement modifié
       *[other] événements modifiés
     }
    [order] { $count ->
        [one] achat modifié
       *[other] achats modifiés
     }
   *[other] { $count ->
        [one] fiche modifiée
       *[other] fiches modifiées
     }
 }{ $has-names ->
    [yes] {" "}: { $names }
   *[no] {""}
 }.
import-would-add = À ajouter : { import-things }{ $has-names ->
    [yes] {" "}({ $names })
   *[no] {""}
 }.
import-would-change = À modifier : { import-things }{ $has-names ->
    [yes] {" "}({ $names })
   *[no] {""}
 }.
import-names-more = { $names } et { $count } { $count ->
    [one] autre
   *[other] autres
 }
import-unchanged = { $is_all ->
    [1] Rien de nouveau : { $count ->
        [one] la seule fiche de ce fichier était déjà là.
       *[other] les { $count } fiches de ce fichier étaient déjà là.
     }
   *[0] { $count ->
        [one] 1 autre était déjà là.
       *[other] { $count } autres étaient déjà là.
     }
 }
import-stay-removed = { $count } { $count ->
    [one] fiche que vous avez retirée reste absente.
   *[other] fiches que vous avez retirées restent absentes.
 }
import-dry = Rien n’a été enregistré.
import-look = Pour voir la fiche : allod get { SHELL($record) }
import-look-at-kind = Pour voir les fiches : allod data list { $kind }
import-look-at-health = Pour voir vos journées : allod spending steps --by day (les pas), ou sleep (sommeil), weight (poids), pulse (pouls)
import-look-at-all = Pour voir les fiches : allod data list
import-left-out = { $count } { $count ->
    [one] passage laissé de côté ou à vérifier :
   *[other] passages laissés de côté ou à vérifier :
 }
import-would-reach = Cela changerait les informations que { $count ->
    [one] détient
   *[other] détiennent
 } { $peers } :
import-undo-would-reach = Annuler cet import changerait les informations que { $count ->
    [one] détient
   *[other] détiennent
 } { $peers } :
import-reach-ask = Si vous dites oui, { $peers } { $count ->
    [one] recevra
   *[other] recevront
 } les nouvelles valeurs. Les changer ?
import-held-back = Ces valeurs restent comme avant, car { $peers } les { $count ->
    [one] a
   *[other] ont
 }. Pour les changer aussi : { $again } --yes
import-own-held-back = Ces valeurs restent comme avant, car ce sont les vôtres. Pour les remplacer : { $again } --yes
import-would-replace-own = Cela remplacerait vos propres valeurs :
import-undo-held-back = Ces valeurs restent, car { $peers } les { $count ->
    [one] a
   *[other] ont
 }. Pour les annuler aussi : { $again } --yes
import-and-more = Et { $count } de plus.
import-not-released = Elles restent comme avant.
import-released = C’est modifié.
import-undone = { $count } { $count ->
    [one] fiche ajoutée par ce fichier a été retirée.
   *[other] fiches ajoutées par ce fichier ont été retirées.
 }
import-restored = { $count } { $count ->
    [one] fiche est de nouveau comme avant.
   *[other] fiches sont de nouveau comme avant.
 }
import-kept = { $count } { $count ->
    [one] fiche reste, parce qu’elle a changé depuis ou qu’un autre import la contient aussi.
   *[other] fiches restent, parce qu’elles ont changé depuis ou qu’un autre import les contient aussi.
 }
import-mailed = { $what ->
    [bills] factures de votre boîte mail
   *[other] entreprises de votre boîte mail
 }
import-mailed-ask = { $what ->
    [bills] Retirer toutes les factures et tous les documents venus de votre boîte mail ?
   *[other] Retirer toutes les entreprises venues de votre boîte mail ?
 }
import-mailed-for-good = { $what ->
    [bills] Les factures et documents de votre boîte mail ne reviendront pas. Vos e-mails restent dans votre messagerie.
   *[other] Les entreprises de votre boîte mail ne reviendront pas, sauf si elles vous écrivent de nouveau. Vos e-mails restent dans votre messagerie.
 }
import-mailed-undone = { $count } { $count ->
    [one] fiche venue de votre boîte mail a été retirée.
   *[other] fiches venues de votre boîte mail ont été retirées.
 }
import-nothing-to-undo = Cet import n’avait rien changé ; il n’y a rien à annuler.
import-progress = { $percent } % lus
import-more-skipped = Et { $count } de plus : allod import { SHELL($file) } { $is_told ->
    [0] {""}
   *[other] --kind { $kind }{" "}
 }--dry-run --json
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
import-where-why = { $place } : { $why }
import-other-documents = Allod n’a trouvé aucune facture dans { $count } PDF.
import-statement-as-csv = Pour les paiements d’un relevé, prenez son fichier CSV : allod import --how bank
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
import-erasure-row = Un client vous a fait supprimer ces données. Le logiciel qui a créé ce fichier les a encore : supprimez-les aussi là-bas.
import-erasure-anyway = Importer quand même
help-import-allow = Pour une entreprise : importer cette fiche, ou les lignes portant ce numéro de client, même si un client les a fait supprimer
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
import-file-read = { $name } : { $count ->
    [one] { $count } fiche lue
   *[other] { $count } fiches lues
 }.
cli-import-no-file = Allod n’y a trouvé aucun fichier qu’il sache lire.
    .try = allod import --how
import-then = Tapez ensuite : allod import FICHIER
import-from-bank = Récupérer vos opérations à la banque
import-how-bank =
    Connectez-vous au site de votre banque. Tapez l’adresse vous-même. Allod ne demande jamais vos codes bancaires.
    Choisissez votre compte, puis « Télécharger les opérations ». Le lien est en général en haut ou en bas de la liste.
    Choisissez CSV et la période la plus longue. OFX, QIF, MT940, CAMT et Excel (.xlsx) conviennent aussi, mais pas le PDF.
    Recommencez quand Allod le demande, dans le même format. Les fichiers peuvent se recouper, et Allod peut les récupérer dans Téléchargements.
import-from-contacts = Récupérer les contacts de votre téléphone
import-how-contacts =
    Ouvrez Contacts et choisissez Exporter. Sur un iPhone, ouvrez Listes et gardez le doigt sur Tous les contacts.
    Choisissez vCard. Le fichier se termine par .vcf. Le CSV de Google convient aussi.
    Copiez le fichier sur cet ordinateur. Vous pouvez aussi le télécharger sur contacts.google.com ou icloud.com.
import-from-energy = Récupérer votre consommation d’électricité
import-how-energy =
    Connectez-vous au site de votre fournisseur. En France, Enedis a vos relevés quel que soit le fournisseur.
    Ouvrez votre consommation et choisissez Télécharger. En Amérique du Nord, cherchez le Green Button.
    Gardez le fichier tel quel. Enedis donne un classeur, EDF une archive et Octopus un tableau.
import-from-calendar = Récupérer votre agenda
import-how-calendar =
    Ouvrez votre agenda sur un ordinateur. La plupart des téléphones ne savent pas l’exporter.
    Choisissez Exporter. C’est dans Paramètres chez Google, dans Fichier chez Apple et Outlook.
    Gardez le fichier tel quel. Il se termine par .ics ou .zip.
import-from-health = Récupérer vos pas, votre sommeil, votre poids et votre pouls dans Santé d’Apple
import-how-health =
    Sur votre iPhone, ouvrez l’app Santé. Touchez votre photo en haut, puis Exporter toutes les données Santé.
    Envoyez l’archive sur cet ordinateur. Avec AirDrop ou un câble, elle ne passe par aucune autre entreprise.
    Importez l’archive telle quelle. Sa taille n’a pas d’importance, et la suivante met vos journées à jour.
import-from-orders = Récupérer vos commandes chez Amazon
import-how-orders =
    Ouvrez Votre compte, puis Demander vos données. Choisissez Vos commandes.
    Confirmez l’e-mail qu’Amazon vous envoie. Le fichier est prêt en quelques heures ou quelques jours.
    Téléchargez l’archive. Inutile de la décompresser.
export-done = { $count } { $count ->
    [one] fiche écrite
   *[other] fiches écrites
 } dans { $file }.
export-needs-kind = Un fichier CSV ne contient qu’une sorte de fiches.
    .try = allod export --format csv --kind transaction
export-no-day = { $path } n’a pas de date et n’est pas exporté.
export-nothing = Aucune de vos propres fiches ne correspond. Ce que d’autres vous prêtent est à eux, et n’est pas exporté.
no-imports = Vous n’avez encore importé aucun fichier.

## Aide.

help-import = Importer des fichiers, lister ou annuler des imports, ou surveiller un dossier
help-import-file = Fichiers, dossiers ou archives ZIP : relevés bancaires, contacts, compteurs, agendas, commandes, tableaux, JSON
help-import-me = Le fichier est votre propre carte, ou votre propre export avec vos règles et vos factures payées
help-import-dry-run = Montrer ce qui se passerait, sans rien enregistrer
help-import-strict = Sortir avec le code 1 si quelque chose a été laissé de côté ou retenu
help-import-undo = Annuler un import, sauf ce qui a changé depuis ; allod import list donne les identifiants
help-import-yes = Changer aussi les informations saisies ou prêtées, et remplacer les valeurs que le fichier contredit
help-import-same-payments = Indiquer si les paiements qui ressemblent à ceux d’un autre fichier sont les mêmes
help-import-more = Importer de nouveau un fichier ne crée pas de doublons. Allod demande votre accord avant de modifier une information saisie ou prêtée. Sans terminal, il la laisse telle quelle et la signale dans held_back. Ajoutez --yes pour la modifier.
help-import-list = Lister les fichiers importés, du plus récent au plus ancien
help-import-format = Le lire dans ce format, par exemple csv ou ofx [par défaut : détection automatique]
help-import-how = Dire où trouver ces fichiers : bank, contacts, energy, calendar, orders, health ou mail
help-import-kind = Créer des fiches de cette catégorie
help-import-map = Lire le sens des colonnes dans ce fichier, et le retenir pour les tableaux semblables
help-import-ask = Montrer comment un tableau de paiements ou de relevés est lu, et me laisser le corriger d’abord
help-import-about = La colonne qui désigne le client de chaque ligne : son numéro de client, son compte, un nom saisi par vous ou son identifiant
help-export = Exporter vos fiches, sans ce qu’on vous prête
help-export-format = zip contient tout, json tout sauf les originaux, vcard les contacts, ics l’agenda, csv une sorte de fiches [par défaut : selon le nom du fichier, sinon json]
help-export-to = Écrire dans ce nouveau fichier, que personne d’autre ne pourra lire [par défaut : la sortie standard]
