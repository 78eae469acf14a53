## Errors.

node-backup-folder = { $why ->
        [missing] Aucune sauvegarde ne peut être enregistrée : le dossier { $folder } est introuvable. Son disque est-il branché ?
        [full] Aucune sauvegarde ne peut être enregistrée : la place manque dans { $folder }.
        [forbidden] Aucune sauvegarde ne peut être enregistrée : Allod n’a pas le droit d’écrire dans { $folder }.
        [damaged] Aucune sauvegarde de { $folder } ne peut être restaurée. Allod en enregistre une nouvelle.
        [inside] { $folder } est dans le dossier d’Allod, et serait perdu avec lui.
       *[failed] La dernière sauvegarde n’a pas pu être enregistrée dans { $folder }.
    }
    .try = { $why ->
        [missing] branchez son disque, ou choisissez un dossier qui existe : allod backup schedule DOSSIER
       *[other] un dossier qui existe, de préférence sur un autre disque
    }

## Output.

doctor-backup-none = aucune sauvegarde n’a été faite sur cet ordinateur, et vos 24 mots seuls ne restaurent rien
    .try = allod backup schedule DOSSIER
