## How far the statements go.

statements-as-of = au { $day }
statements-end = Vos relevés s’arrêtent au { $day }
statements-ends = Fin de vos relevés : { $days }
statements-none = Sans relevé, Allod ne voit pas ce que vous avez payé
duplicates-title = Des paiements comptent peut-être deux fois
duplicates-lead = Deux de vos fichiers semblent contenir les mêmes paiements
duplicates-check = Vérifier
duplicates-shared = { $one } et { $other } semblent avoir { $count ->
    [one] un paiement en commun :
   *[other] { $count } paiements en commun, par exemple
 } { $payee }, { $amount } le { $day }.
duplicates-next = Des paiements comptent peut-être deux fois. Pour vérifier : allod spending duplicates
duplicates-answer = Pour répondre : allod spending duplicates --same { $id }, ou --different { $id }
duplicates-none = Aucun paiement ne semble compter deux fois.
help-spending-duplicates = Vérifier les paiements que deux de vos fichiers semblent avoir en commun
help-spending-duplicates-same = Ces deux fichiers contiennent les mêmes paiements, à ne compter qu’une fois
help-spending-duplicates-different = Ces deux fichiers contiennent des paiements différents, tous à compter

## Watching a folder for one bank’s files.

node-no-example-statement = { $file } n’est pas un relevé bancaire de ce dossier qu’Allod sache lire.
    .try = allod import FICHIER, puis allod import folder add DOSSIER --like NOM
help-import-folder-add-like = Ne lire que les relevés d’une banque, comme le fichier de ce nom dans le dossier
