## Erreurs.

not-a-company = { $peer } n’est pas une entreprise, et ces demandes ne s’adressent qu’aux entreprises.
    .try = allod peers
cannot-extend = Le délai ne peut être prolongé qu’une fois, pendant le premier mois.
    .try = allod rights show { $id }
needs-ground = Vous devez dire pourquoi vous refusez, ne faites qu’une partie ou prenez plus de temps.
    .try = la même chose avec --ground TEXTE

## Affichage.

right-access = Dites-moi ce que vous savez de moi
right-erase = Supprimez ce que vous savez de moi
right-port = Remettez-moi mes données pour que je les emporte ailleurs
right-rectify = Corrigez ce que vous savez de moi
right-restrict = Gardez mes données, mais ne les utilisez plus pour l’instant
right-object = Je m’oppose à l’utilisation de mes données
right-review = Faites réexaminer votre décision automatique par une personne
right-cancel = Résiliez mon contrat
right-undo = Je renonce à mon achat
rights-only = Cela ne concerne que { $paths }.
rights-ask = Envoyer cette demande à { $peer } ?
rights-requested = { $peer } doit répondre au plus tard le { $day }. Pour suivre la demande : allod rights show { $id }
rights-withdrawn = Vous avez retiré votre demande à { $peer }.
rights-extended = Vous avez maintenant jusqu’au { $day } pour répondre à { $peer }.
rights-answered = Vous avez répondu à { $peer }. La réponse elle-même n’envoie et ne supprime aucune fiche.
rights-delivered = { $peer } a bien reçu votre message.
rights-queued = { $peer } n’a pas encore reçu votre message. Allod continue d’essayer.
rights-stuck = Rien ne parviendra à { $peer } tant que votre liaison n’est pas réparée.
    .try = allod doctor
rights-none = Il n’y a aucune demande.
rights-no-receipt = { $peer } n’a pas accusé réception. En attendant, le mois court depuis le jour de votre demande.
rights-late = Vous pouvez relancer { $peer }, ou porter plainte auprès de votre autorité de protection des données (en France, la CNIL).
rights-in-doubt = Quelqu’un d’autre utilise peut-être une copie des données de { $peer }. Vérifiez autrement qui fait la demande avant d’agir.
rights-how-access = Envoyez à { $peer } ce que vous avez (tant que la liaison existe : allod grant --mode give). Répondez ensuite : allod rights answer { $id } done
rights-how-erase = Supprimez ce que vous avez (allod remove, allod give-back et vos autres systèmes). Répondez ensuite : allod rights answer { $id } done
rights-how-port = Envoyez à { $peer } les données que cette personne vous a fournies. Répondez ensuite : allod rights answer { $id } done
rights-how-rectify = Corrigez les données et prévenez ceux à qui vous les avez transmises. Répondez ensuite : allod rights answer { $id } done
rights-how-restrict = Gardez les données et cessez de les utiliser dans tous vos systèmes. Répondez ensuite : allod rights answer { $id } done
rights-how-object = Cessez l’utilisation à laquelle { $peer } s’oppose. Pour la publicité, vous ne pouvez pas refuser. Répondez ensuite : allod rights answer { $id } done
rights-how-review = Faites réexaminer la décision par une personne, et donnez le résultat avec --text. Répondez ensuite : allod rights answer { $id } done
rights-how-cancel = Résiliez le contrat, et indiquez son dernier jour avec --text. Répondez ensuite : allod rights answer { $id } done
rights-how-undo = Annulez l’achat et remboursez-le. Répondez ensuite : allod rights answer { $id } done
rights-direction-in = reçue
rights-direction-out = envoyée
rights-state-waiting = en attente
rights-state-extended = délai prolongé
rights-state-overdue = en retard
rights-state-answered = traitée
rights-state-partly = traitée en partie
rights-state-refused = refusée
rights-state-withdrawn = retirée
rights-column-request = Demande
rights-column-due = Date limite
rights-column-asked = Envoyée
rights-column-received = Reçue
rights-column-extended = Prolongée
rights-column-paths = Limitée à
rights-column-text = Message
rights-column-ground = Motif
rights-column-passed = Transmise à

## Événements et historique.

event-right-requested = { $peer } vous a envoyé une demande sur ses données ({ $id })
event-right-received = { $peer } a reçu votre demande ({ $id })
event-right-extended = { $peer } a besoin de deux mois de plus pour votre demande ({ $id })
event-right-answered = une demande entre vous et { $peer } a reçu sa réponse ({ $id })
event-right-withdrawn = { $peer } a retiré une demande ({ $id })
event-right-overdue = une demande entre vous et { $peer } a dépassé sa date limite ({ $id })
log-right-access = a demandé à voir ses données
log-right-erase = a demandé la suppression de ses données
log-right-port = a demandé ses données pour les emporter ailleurs
log-right-rectify = a demandé la correction de ses données
log-right-restrict = a demandé de suspendre l’utilisation de ses données
log-right-object = a fait opposition à l’utilisation de ses données
log-right-review = a demandé qu’une personne réexamine une décision
log-right-cancel = a demandé la résiliation d’un contrat
log-right-undo = a renoncé à un achat
log-right-received = a accusé réception de la demande { $id }
log-right-extended = a besoin de deux mois de plus pour la demande { $id }
log-right-done = dit avoir traité la demande { $id }
log-right-partly = dit avoir traité en partie la demande { $id }
log-right-refused = a refusé la demande { $id }
log-right-withdrawn = dit que la demande { $id } est retirée
log-right-settled = dit que la demande { $id } a déjà reçu sa réponse

## Aide.

help-rights = Demande à une entreprise de montrer ou de supprimer ce qu’elle sait de vous
help-rights-incoming = Seulement les demandes reçues
help-rights-outgoing = Seulement vos propres demandes
help-rights-request = Envoie une demande, même à une entreprise que vous avez quittée
help-rights-request-who = Le nom de l’entreprise
help-rights-request-right = access (voir ce qu’elle a) ou erase (le faire supprimer)
help-rights-request-paths = Ce que la demande concerne [sinon tout]
help-rights-show = Montre une demande, sa date limite et sa réponse
help-rights-answer = Signe la réponse de l’entreprise, sans envoyer ni supprimer de fiches
help-rights-answer-outcome = done (fait), partly (en partie), refuse (refus) ou extend (deux mois de plus)
help-rights-answer-ground = Pourquoi vous refusez, gardez quelque chose ou prenez plus de temps
help-rights-answer-told = Un tiers à qui vous avez transmis la demande
help-rights-answer-text = Un message pour la personne
help-rights-request-text = Un message pour l’entreprise
help-rights-withdraw = Retire votre demande
help-any-request = L’identifiant d’une demande, ou son début

## La page.

page-requests = Vos demandes
page-requests-title = { $count ->
    [0] Vous n’attendez aucune réponse
    [1] Vous attendez une réponse
   *[other] Vous attendez { $count } réponses
 }
page-requests-none = Vous pouvez demander à une entreprise ce qu’elle sait de vous, ou de le supprimer, même après l’avoir quittée.
page-request-new = Faire une demande à une entreprise
page-request-who = À quelle entreprise vous adressez-vous ?
page-request-nobody = Reliez d’abord une entreprise
page-request-what = Que demandez-vous à { $peer } ?
page-request-law = Le droit européen l’oblige à répondre dans le mois, et c’est gratuit.
page-request-hint-access = D’où cela vient, et qui d’autre l’a.
page-request-hint-erase = Elle peut garder ce que la loi lui impose de garder, comme les factures.
page-request-text = Un message, si vous le souhaitez
page-request-send = Envoyer la demande
page-request-other = Une autre entreprise
page-request-is-waiting = { $peer } doit répondre au plus tard le { $day }
page-request-is-extended = { $peer } prend plus de temps et doit répondre au plus tard le { $day }
page-request-is-overdue = { $peer } aurait dû répondre au plus tard le { $day }
page-request-is-answered = { $peer } dit avoir fait ce que vous demandiez
page-request-is-partly = { $peer } dit avoir fait une partie de ce que vous demandiez
page-request-is-refused = { $peer } a refusé
page-request-is-withdrawn = Vous avez retiré votre demande à { $peer }
page-request-sent = Vous avez fait la demande
page-request-received = { $peer } l’a reçue, et son mois a commencé
page-request-longer = { $peer } a pris deux mois de plus
page-request-today = Aujourd’hui : pas encore de réponse
page-request-last-day = { $day } : dernier jour pour répondre
page-request-withdraw = Je n’en ai plus besoin
page-request-withdraw-what = { $peer } n’aura plus à répondre. Si vous redemandez, un nouveau mois commence.
page-request-withdraw-do = Retirer la demande
