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
