resume-ask-sure = Est-ce bien { $peer } ? Tout ce que vous lui prêtez lui sera envoyé.
resume-backup-done = Allod acceptera { $peer } à sa prochaine connexion.
resume-backup-declined = La sauvegarde restaurée de { $peer } ne reçoit rien.
resume-ask = Prêter de nouveau ces données à { $peer } ?
resume-done = { $count } { $count ->
    [one] prêt est relancé
   *[other] prêts sont relancés
 }.
resume-pause-ended = De votre côté, le partage avec { $peer } n’est plus en pause.
resume-when-heard = Vos prêts à { $peer } reprendront dès que votre restauration sera confirmée.
    .try = laissez Allod tourner ; pour savoir ce qui manque : allod peer show { $peer }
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
help-peer-resume-backup = Accepter une sauvegarde restaurée de ses données qui attend votre accord
help-peer-resume-words = Les six mots qu’affiche son Allod restauré ; nécessaires si un autre appareil se présente aussi en son nom
help-peer-resume-decline = Refuser plutôt sa sauvegarde restaurée
help-peer-resume = Relancer les prêts en pause, après avoir affiché ce qui serait envoyé
help-peer-resume-more = Une restauration met tous vos prêts en pause. Ceux que vous relancez reprennent quand leur destinataire a confirmé la restauration. Les anciens prêts d’une entreprise avec * sont aussi en pause : vérifiez les lignes de chaque client, et complétez avec allod set FICHE --about NOM.
help-peer-forget = Mettre fin à une relation et à tous les prêts entre vous
help-peer-forget-more = Le destinataire peut se souvenir de ce qu’il a déjà lu.
