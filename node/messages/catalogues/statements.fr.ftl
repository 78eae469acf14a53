## How far the statements go.

statements-as-of = au { $day }
statements-end = Vos relevés s’arrêtent au { $day }
statements-ends = Fin de vos relevés : { $days }
statements-none = Sans relevé, Allod ne voit pas ce que vous avez payé

## Watching a folder for one bank’s files.

node-no-example-statement = { $file } n’est pas un relevé bancaire de ce dossier qu’Allod sache lire.
    .try = allod import FICHIER, puis allod import folder add DOSSIER --like NOM
help-import-folder-add-like = Ne lire que les relevés d’une banque, comme le fichier de ce nom dans le dossier
