## Erreurs.

cli-ask-no-value = Avant de prêter, il vous faut renseigner { $missing }.
    .try = { $has-lent ->
        [yes] allod request answer { $ask } { $lent }
       *[no] allod set { $path }
    }
cli-nothing-asked = Indiquez au moins une information à demander.
    .try = allod ask NOM contact/me/email --purpose FINALITÉ
cli-nothing-chosen = Vous n’avez rien choisi dans la demande { $ask }.
    .try = allod request decline { $ask }
answer-may-be-impostor = Rien n’a été prêté, car { $peer } se fait peut-être passer pour un autre. Si vous avez confiance, nommez chaque information avec --only.
    .try = allod request show { $ask }

## Affichage.

answer-optional-ask = Prêter aussi { $selector } ? C’est facultatif.
answer-delicate-ask = { $selector } est une information sensible. La prêter quand même ?
answer-delicate-left-out = { $selector } est une information sensible et reste chez vous. Elle n’est prêtée que si vous la nommez avec --only.
answer-add-left-out = { $peer } a aussi besoin de { $selectors }. Pour prêter cela aussi : allod request answer { $ask } { $options }
answer-lend-left-out = { $peer } a aussi besoin de { $selectors }. Une information sensible n’est prêtée que si vous la nommez : allod lend { $arguments }
asked-of-you = { $peer } vous demande { $count } { $count ->
    [one] information
   *[other] informations
 } : allod request list
ask-alike-copy = { $peer } vous demande { $selector }, et vous n’y avez rien. Dans { $there }, vous avez « { $value } ». Le copier dans { $selector } ?
asks-next-part = Pour prêter ce que vous avez : allod request answer { $ask } { $lent }. Pour dire non : allod request decline { $ask }
ask-direction-in = reçue
ask-direction-out = envoyée
ask-state-open = en attente
ask-state-granted = acceptée
ask-state-partly = acceptée en partie
ask-state-declined = refusée
ask-state-withdrawn = retirée
