## Originaux des documents et des réponses

node-no-file = Allod n’en a pas l’original.
    .try = importer de nouveau le fichier, ou l’export qui se termine par .zip
node-file-too-large = Allod garde les fichiers jusqu’à { $mebibytes } Mio, et celui-ci est plus grand.
    .try = le garder dans un de vos dossiers
node-file-unnamed = Ce fichier d’un export ne correspond à rien de ce que vous gardez ici.
    .try = allod import --me avec l’export entier

files-exported = { $count ->
    [one] { $count } original s’y trouve aussi, dans le dossier { $folder }.
   *[other] { $count } originaux s’y trouvent aussi, dans le dossier { $folder }.
}
files-not-exported = Les originaux de vos documents n’y sont pas. Pour les avoir aussi : allod export --to tout.zip
files-zip-needs-file = Un fichier ZIP ne s’affiche pas à l’écran.
    .try = allod export --to tout.zip
page-files-export = Tout sauf les fichiers d’origine (JSON)
node-not-a-photo = Ce fichier n’est ni une photo ni un PDF.
    .try = un fichier JPEG, PNG, WebP, HEIC ou PDF
node-bill-known = Ce fichier fait déjà partie de vos factures.
    .try = allod bill show { $id }
