## Erreurs.

no-such-ask = Aucune demande n’a l’id { $id }.
    .try = allod asks
ask-is-over = La demande { $id } est déjà { $state ->
    [granted] accordée
    [partly] accordée en partie
    [declined] refusée
    [withdrawn] retirée
   *[other] close
 }.
    .try = allod asks show { $id }
own-ask = La demande { $id } est la vôtre ; c’est l’autre côté qui y répond.
    .try = allod ask withdraw { $id }
not-own-ask = La demande { $id } vient de l’autre côté, qui seul peut la retirer.
    .try = allod decline { $id }
not-asked = { $selector } n’est pas dans cette demande.
    .try = allod asks show DEMANDE
too-many-asks = { $peer } a { $most } demandes ouvertes de vous, le maximum à la fois.
    .try = allod asks --out
cli-ask-no-value = Il n’y a pas encore de valeur pour { $missing }, et ce qui n’est pas là ne se prête pas.
    .try = { $has-lent ->
        [yes] allod answer { $ask } { $lent }
       *[no] allod set { $path }
    }
cli-nothing-asked = Une demande nomme au moins un champ.
    .try = allod ask NOM contact/me/email --purpose FINALITÉ
cli-nothing-chosen = Rien de la demande { $ask } n’a été choisi.
    .try = allod decline { $ask }

## Affichage.

answer-optional-ask = Prêter aussi { $selector } ? C’est facultatif.
answer-who = { $peer } vous demande { $selectors }.
answer-reason = pourquoi : « { $reason } »
answer-benefit = ce que vous y gagnez : « { $benefit } »
asked-of-you = { $peer } vous demande { $count } { $count ->
    [one] information
   *[other] informations
 } : allod asks
asks-wait = { $count } demandes attendent votre réponse : allod asks
optional = { $selector } (facultatif)
ask-sent = { $peer } a reçu votre demande ({ $ask }).
ask-queued = { $peer } n’a pas encore reçu votre demande { $ask }, et la recevra dès son retour en ligne.
ask-withdrawn = La demande { $ask } est retirée.
decline-done = La demande { $ask } est refusée ; rien n’est prêté.
ask-alike = Il n’y a rien dans { $selector }, mais vous avez « { $value } » dans { $there }. Si { $peer } peut l’avoir : allod set { $line }
ask-alike-copy = { $peer } vous demande { $selector }, et vous n’y avez rien. Dans { $there }, vous avez « { $value } ». Le copier dans { $selector } ?
would-leave = Ceci partirait chez { $peer }.
asks-next = Pour le prêter : allod answer { $ask }. Pour refuser : allod decline { $ask }
asks-next-part = Pour prêter ce qu’il y a : allod answer { $ask } { $lent }. Pour refuser : allod decline { $ask }
no-value-yet = (pas encore de valeur)
answer-left-out = { $selector } reste de côté : pas encore de valeur.
no-asks = Il n’y a pas de demandes.
ask-direction-in = ils demandent
ask-direction-given = ils demandent
ask-direction-out = nous demandons
ask-direction-held = nous demandons
ask-state-open = ouverte
ask-state-granted = accordée
ask-state-partly = accordée en partie
ask-state-declined = refusée
ask-state-withdrawn = retirée

## Événements et historique.

event-asked = { $peer } demande { $selectors } ({ $ask })
event-answered = { $peer } a répondu à { $ask }
event-declined = { $ask } est refusée ({ $peer })
event-withdrawn = { $peer } a retiré { $ask }
log-asked = a demandé { $selectors }, pour { $purpose }
log-declined = a refusé { $ask }
log-withdrawn = a retiré { $ask }

## Aide.

help-ask = Demande des champs à une relation
help-ask-paths = Ce qui est requis : genre/id/champ ou genre/*/champ
help-ask-optional = Ce qui est bienvenu sans être requis ; peut être répété
help-ask-benefit = Ce que l’autre côté y gagne
help-ask-withdraw = Retire une demande
help-asks = Les demandes, dans les deux sens
help-asks-incoming = Celles qui sont arrivées ici
help-asks-outgoing = Les nôtres
help-asks-show = Une demande, avec les valeurs exactes qui partiraient
help-answer = Prête ce qui est demandé, ou une partie
help-answer-only = Prêter ceci ; peut être répété [sinon ce qui est requis, et ce à quoi vous dites oui]
help-answer-until = Y mettre fin plus tôt ou plus tard que demandé
help-answer-more = Les valeurs exactes sont montrées d’abord. --yes sans --only prête tout ce qui est demandé, les champs facultatifs aussi.
help-decline = Dit non à une demande
