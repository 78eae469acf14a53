## Watching a folder for one bank’s files.

node-no-example-statement = { $file } n’est pas un relevé bancaire de ce dossier qu’Allod sache lire.
    .try = allod import FICHIER, puis allod import folder add DOSSIER --like NOM
