cli-table-unreadable = Allod ne trouve dans ce tableau aucune date ou aucun montant qu’il sache lire.
    .try = allod import FICHIER --kind document, si ce ne sont pas des paiements ; sinon indiquer date_format dans un fichier pour --map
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
import-more-skipped = Et { $count } de plus : allod import { SHELL($file) } { $is_told ->
    [0] {""}
   *[other] --kind { $kind }{" "}
 }--dry-run --json
import-where-why = { $place } : { $why }
import-other-documents = Allod n’a trouvé aucune facture dans { $count } PDF.
import-statement-as-csv = Pour les paiements d’un relevé, prenez son fichier CSV : allod import --how bank
import-erasure-row = Un client vous a fait supprimer ces données. Le logiciel qui a créé ce fichier les a encore : supprimez-les aussi là-bas.
import-erasure-anyway = Importer quand même
help-import-allow = Pour une entreprise : importer cette fiche, ou les lignes portant ce numéro de client, même si un client les a fait supprimer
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
