## Originals of documents and answers

node-no-file = Allod doesn’t have the original file for this.
    .try = import the file again, or the export that ends in .zip
node-file-too-large = Allod keeps files of up to { $mebibytes } MiB, and this one is larger.
    .try = keep it in one of your own folders
node-file-unnamed = This file from an export doesn’t belong to any of your records here.
    .try = allod import --me with the whole export

files-exported = { $count ->
    [one] { $count } original file is included too, in the folder { $folder }.
   *[other] { $count } original files are included too, in the folder { $folder }.
}
files-not-exported = The original files of your documents aren’t included. To include them: allod export --to all.zip
files-zip-needs-file = A ZIP file can’t be shown on screen.
    .try = allod export --to all.zip
page-files-export = Everything but original files (JSON)
node-not-a-photo = This file isn’t a photo or a PDF.
    .try = a JPEG, PNG, WebP, HEIC or PDF file
node-bill-known = This file is already one of your bills.
    .try = allod bill show { $id }
