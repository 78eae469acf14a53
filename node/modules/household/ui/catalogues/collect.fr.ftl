## Output.

collect-added = Allod lit désormais les fichiers du dossier { $folder }, et ceux qui y arriveront. Il n’en modifie aucun, et ne change rien à ce que vous prêtez.{ SYSTEM() ->
    [windows] {" "}Sous Windows, un fichier qui réussirait à attaquer Allod pourrait lire vos autres fichiers et les envoyer ailleurs.
   *[other] {""}
 }
collect-removed = Allod ne lit plus { $folder }. Ce qui a déjà été importé reste dans vos données.
collect-none = Allod ne lit aucun dossier. Pour en ajouter un : allod import folder add DOSSIER
collect-unreadable = Impossible d’ouvrir { $folder } pour l’instant. Allod reprendra dès qu’il sera accessible.
collect-why-lent = { $file } est en attente, car il modifierait vos données, ou une entreprise en recevrait quelque chose.
collect-why-question = { $file } est en attente, car Allod a un doute sur la façon de le lire.
collect-by-hand = Pour l’importer quand même : allod import { SHELL($file) }
collect-why-memory = Allod a renoncé à lire { $file } : il demandait trop de mémoire.
collect-why-time = Allod a renoncé à lire { $file } : cela prenait trop de temps.
collect-why-output = Allod a renoncé à lire { $file } : il aurait produit trop de données.
collect-why-crashed = Allod a renoncé à lire { $file } : la lecture a planté.
collect-why-interrupted = Allod s’est arrêté pendant la lecture du fichier { $file }. Il peut en manquer tout ou partie.
collect-again = Allod ne réessaiera pas automatiquement. Si ce fichier est fiable : allod import folder retry { SHELL($file) }
collect-retried = Allod va relire { $file }. En cas de nouvel échec, le fichier reviendra dans la liste.
collect-folder = Dossier
collect-last = Dernier import
collect-records = Fiches

## The page.

page-collect-title = Dossiers
page-collect-lead = Allod importe les fichiers qui arrivent ici. Un site web peut en déposer dans Téléchargements : un relevé ou une facture attend donc votre accord.
page-collect-add = Ajouter un dossier
page-collect-unreadable = Indisponible
page-collect-empty = Allod peut importer automatiquement les nouveaux fichiers d’un dossier.
folders-mail = Votre logiciel de messagerie
page-collect-mail = Lire le dossier de ma messagerie
page-collect-which = Quel dossier Allod doit-il lire ?
page-collect-do = Lire ce dossier
page-collect-brought = { $count ->
    [0] Rien d’importé pour l’instant
    [one] Un élément importé, { $day }
   *[other] { $count } éléments importés, le dernier { $day }
 }
page-collect-by-hand = Importez-le vous-même, ou sortez-le du dossier.
page-collect-given-up = Si vous ne le reconnaissez pas, sortez-le du dossier.
page-collect-waits = { $count ->
    [one] Un fichier non importé
   *[other] { $count } fichiers non importés
 }

## Help.

help-import-folder = Lire chaque fichier qui arrive dans un dossier
help-import-folder-add = Lire les fichiers d’un dossier, puis chaque nouveau fichier tant qu’Allod est ouvert
help-import-folder-add-folder = N’importe quel dossier, comme vos téléchargements ou celui de votre messagerie
help-import-folder-list = Lister les dossiers, et les fichiers qui vous attendent
help-import-folder-remove = Arrêter de lire un dossier ; ce qui a été importé est conservé
help-import-folder-remove-folder = Un dossier affiché par allod import folder list
help-import-folder-retry = Relire un fichier qu’Allod avait renoncé à lire
help-import-folder-retry-file = Un fichier affiché par allod import folder list
