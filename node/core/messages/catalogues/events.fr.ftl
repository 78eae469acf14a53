## Erreurs.

cli-unknown-event = L’événement « { $event } » n’existe pas. Au choix : { $events }.
    .try = --until avec l’un d’eux

## Affichage.

watch-begins = En attente d’événements. Ctrl-C pour arrêter.

## Aide.

help-log-watch = Afficher les événements en direct
help-log-watch-until = S’arrêter au premier événement de ce nom
