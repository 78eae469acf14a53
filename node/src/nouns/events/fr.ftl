## Erreurs.

cli-unknown-event = « { $event } » n’est pas un événement. Il y a : { $events }.
    .try = --until avec l’un d’eux

## Affichage.

watch-begins = En observation. Ctrl-C y met fin.

## Aide.

help-watch = Les événements au fil de l’eau
help-watch-until = Finir au premier événement de ce nom
