resume-ask-sure = Est-ce bien { $peer } ? Tout ce que vous lui prêtez lui sera envoyé.
resume-backup-done = Allod acceptera { $peer } à sa prochaine connexion.
resume-ask = Prêter de nouveau ces données à { $peer } ?
resume-done = { $count } { $count ->
    [one] prêt est relancé
   *[other] prêts sont relancés
 }.
resume-pause-ended = De votre côté, le partage avec { $peer } n’est plus en pause.
resume-still-paused = { $peer } a aussi restauré une sauvegarde, et ne reçoit rien avant la fin de sa pause.
    .try = si { $peer } vous le confirme : allod resume { $peer }
forget-ask = Mettre fin à votre relation avec { $peer }, et à tous les prêts entre vous ?
forget-told = { $peer } est au courant.
forget-readable = Tant que le message n’est pas parvenu à { $peer }, sa copie de ce que vous prêtiez reste lisible{ $has-until ->
    [yes] , jusqu’au { $until } au plus tard.
   *[no] .
 }
forget-done = Vous et { $peer } n’êtes plus en relation.{ $count ->
    [0] {""}
   *[other] {" "}Ce que vous prêtiez est repris.
 }
help-resume-backup = Accepter une sauvegarde restaurée de ses données qui attend votre accord
help-resume = Relance les prêts en pause, après avoir affiché ce qui serait envoyé
help-resume-more = Une restauration met tous vos prêts en pause. Vous pouvez les relancer dès que leur destinataire a été en ligne. Les anciens prêts d’une entreprise avec * sont aussi en pause : vérifiez les lignes de chaque client, et complétez avec allod set FICHE --about NOM.
help-forget = Met fin à une relation et à tous les prêts entre vous
help-forget-more = Le destinataire peut se souvenir de ce qu’il a déjà lu.
