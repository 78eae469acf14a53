duplicates-title = Des paiements comptent peut-être deux fois
duplicates-lead = Deux de vos fichiers semblent contenir les mêmes paiements
duplicates-check = Vérifier
duplicates-next = Des paiements comptent peut-être deux fois. Pour vérifier : allod spending duplicates
duplicates-answer = Pour répondre : allod spending duplicates --same { $id }, ou --different { $id }
duplicates-none = Aucun paiement ne semble compter deux fois.
help-spending-duplicates = Vérifier les paiements que deux de vos fichiers semblent avoir en commun
help-spending-duplicates-same = Ces deux fichiers contiennent les mêmes paiements, à ne compter qu’une fois
help-spending-duplicates-different = Ces deux fichiers contiennent des paiements différents, tous à compter
help-import-folder-add-like = Ne lire que les relevés d’une banque, comme le fichier de ce nom dans le dossier
## How far the statements go.

statements-ask-first = Importez un relevé bancaire
statements-ask-newer = Importez un relevé plus récent
statements-import-next = Pour voir quelles factures sont payées, importez un relevé : allod import FICHIER
statements-label-end = Fin des relevés
statements-status-unknown = payée ou non ?
statements-was-due = { $amount }, échéance du { $day }
statements-overdue-on = Impayée au { $day }
statements-no-payment = Aucun dans vos relevés, qui s’arrêtent au { $day }
statements-not-covered = pas encore de relevé pour ce jour

## Direct debits that start or stop.

statements-debit-started = Premier prélèvement dans vos relevés : { $amount } le { $day }
statements-debit-stopped = Aucun prélèvement depuis le { $day }. Le suivant était attendu vers le { $missed }
statements-notice-started = Un nouveau prélèvement a commencé.
statements-notice-stopped = Un prélèvement semble s’être arrêté.

## Watching a folder for one bank’s files.

statements-offer = Récupérer vos prochains relevés dans { $folder } ?
statements-offer-how = Seulement les fichiers comme { $file }. Chacun ne compte qu’avec votre accord.
statements-offer-yes = Surveiller ce dossier
statements-offer-next = Allod peut récupérer les prochains relevés de cette banque : allod import folder add { SHELL($folder) } --like { SHELL($file) }
statements-watching = Allod guette désormais dans { $folder } les relevés comme { $file }. Il demandera votre accord pour chacun.
statements-only-like = Seulement les relevés comme { $files }
statements-column-like = Seulement comme
