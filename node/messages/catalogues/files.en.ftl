## Originals of documents and answers

node-no-file = Allod does not have the original of this.
    .try = import the file again, or the export that ends in .zip
node-file-too-large = Allod keeps files of up to { $mebibytes } MiB, and this one is larger.
    .try = keep it in a folder of your own
node-file-unnamed = This file of an export belongs to nothing that you keep here.
    .try = allod import --me with the whole export

files-exported = { $count ->
    [one] { $count } original file is in it too, in the folder { $folder }.
   *[other] { $count } original files are in it too, in the folder { $folder }.
}
files-returned = { $count ->
    [one] { $count } original file is back in its place.
   *[other] { $count } original files are back in their places.
}
files-not-exported = The original files of your documents are not in it. To get them too: allod export --to all.zip
files-zip-needs-file = A ZIP file is not written to the screen.
    .try = allod export --to all.zip
page-files-export = Save the same without the original files of your documents (JSON)
