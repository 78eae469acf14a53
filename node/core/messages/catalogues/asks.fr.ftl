## Erreurs.

no-such-ask = Aucune demande d’informations n’a l’identifiant { $id }.
    .try = allod request list
ask-is-over = La demande { $id } est déjà { $state ->
    [granted] acceptée
    [partly] acceptée en partie
    [declined] refusée
    [withdrawn] retirée
   *[other] close
 }.
    .try = allod request show { $id }
own-ask = C’est vous qui avez envoyé la demande { $id } : vous ne pouvez pas y répondre.
    .try = allod request withdraw { $id }
not-own-ask = La demande { $id } ne peut être retirée que par son auteur.
    .try = allod request decline { $id }
not-asked = Cette demande ne porte pas sur { $selector }.
    .try = allod request list --in
too-many-grants = Vous avez atteint pour l’instant le nombre maximal de prêts à { $peer }. Vous pouvez en faire de nouveaux chaque mois.
    .try = plus tard ; vos prêts en cours continuent, et vous pouvez les reprendre
too-many-asks = { $peer } a déjà { $most } demandes de votre part en attente. C’est le maximum.
    .try = allod request list --out
ask-everybody-busy = Allod envoie encore une demande à tous vos clients, et en est à { $count }.
    .try = la même commande dans une minute
ask-everybody-stopped = Le disque est plein : Allod s’est arrêté après avoir sollicité { $count } de vos clients.
    .try = faites de la place, puis recommencez : personne ne reçoit la demande deux fois
node-nothing-by-default = Rien n’a été prêté. Dans cette demande, tout est facultatif ou sensible. Nommez chaque information que vous prêtez : { $selectors }.
    .try = allod request answer { $ask } --only CHEMIN
node-may-be-impostor = Rien n’a été prêté, car { $peer } se fait peut-être passer pour un autre. Si vous avez confiance, nommez chaque information que vous prêtez.
    .try = allod request show { $ask }

## Affichage.

answer-who = { $peer } vous demande { $selectors }.
answer-reason = motif : « { $reason } »
answer-benefit = ce que vous y gagnez : « { $benefit } »
asks-wait = { $count } demandes d’informations attendent votre réponse : allod request list
optional = { $selector } (facultatif)
ask-sent = { $peer } a reçu votre demande ({ $ask }).
ask-queued = { $peer } n’a pas encore reçu votre demande { $ask }, et la recevra une fois joignable.
ask-everybody-counted = { $count ->
    [0] La demande ne serait envoyée à personne.
    [one] La demande serait envoyée à un client.
   *[other] La demande serait envoyée à { $count } clients.
 }
ask-everybody-done = { $count ->
    [0] La demande n’a été envoyée à personne.
    [one] La demande a été envoyée à un client. S’il est hors ligne, il la recevra plus tard.
   *[other] La demande a été envoyée à { $count } clients. Ceux qui sont hors ligne la recevront plus tard.
 }
ask-everybody-lending = { $count ->
    [one] Un client ne la reçoit pas : il vous prête déjà cela, ou la partie qu’il a choisie.
   *[other] { $count } clients ne la reçoivent pas : ils vous prêtent déjà cela, ou la partie qu’ils ont choisie.
 }
ask-everybody-waiting = { $count ->
    [one] Un client ne la reçoit pas : la même demande attend déjà sa réponse.
   *[other] { $count } clients ne la reçoivent pas : la même demande attend déjà leur réponse.
 }
ask-everybody-declined = { $count ->
    [one] Un client ne la reçoit pas : il a refusé une demande pour cette finalité.
   *[other] { $count } clients ne la reçoivent pas : ils ont refusé une demande pour cette finalité.
 }
ask-everybody-unable = { $count ->
    [one] Un client ne peut pas la recevoir pour l’instant, par exemple parce que la relation est en pause.
   *[other] { $count } clients ne peuvent pas la recevoir pour l’instant, par exemple parce que la relation est en pause.
 }
ask-everybody-confirm = Envoyer la demande ?
ask-everybody-goes-on = Allod l’envoie à un client après l’autre. Il continue si vous cessez d’attendre, et après un redémarrage.
ask-withdrawn = Vous avez retiré la demande { $ask }.
decline-done = Vous avez dit non à la demande { $ask }. Rien n’est prêté.
ask-alike = { $selector } est vide, mais vous avez « { $value } » dans { $there }. Pour le recopier pour { $peer } : allod set { $line }
would-leave = Voici ce que recevrait { $peer }.
asks-next = Pour le prêter : allod request answer { $ask }. Pour dire non : allod request decline { $ask }
no-value-yet = (à renseigner)
answer-left-out = { $selector } est encore vide et ne sera pas prêté.
no-asks = Il n’y a aucune demande d’informations.

## Événements et historique.

event-asked = { $peer } vous demande { $selectors } ({ $ask })
event-answered = { $peer } a répondu à { $ask }
event-declined = { $ask } est refusée ({ $peer })
event-withdrawn = { $peer } a retiré { $ask }
log-asked = a demandé { $selectors }, pour { $purpose }
log-declined = a dit non à { $ask }
log-withdrawn = a retiré { $ask }

## Aide.

help-ask = Demander des informations à une entreprise ou à une personne
help-ask-paths = Ce qui vous est nécessaire, comme contact/me/email ou transaction/*/amount
help-ask-optional = Une information facultative ; peut être répété
help-ask-benefit = Ce que vous offrez en échange
help-request-withdraw = Retirer une demande d’informations que vous avez envoyée
help-ask-everybody = Solliciter tous les clients de votre entreprise, sauf ceux qui prêtent déjà cela, ont déjà la demande ou ont refusé
help-ask-everybody-paths = Ce qu’il vous faut, par exemple contact/me/email
help-ask-everybody-optional = Une information facultative pour le client ; peut être répété
help-ask-everybody-benefit = Ce que le client reçoit en échange
help-ask-everybody-terms = Les conditions de votre entreprise, par leur nom dans allod terms list
help-ask-everybody-dry-run = Dire seulement combien de clients recevraient la demande
help-request = Lister, accepter, refuser ou retirer des demandes d’informations, ou fixer des règles
help-request-list = Lister les demandes d’informations reçues et envoyées
help-request-list-incoming = Seulement les demandes reçues
help-request-list-outgoing = Seulement les demandes envoyées
help-request-show = Afficher une demande d’informations et ce que vous prêteriez exactement
help-request-answer = Prêter ce qui est demandé, ou une partie
help-request-answer-only = Ne prêter que ceci ; peut être répété [par défaut : le nécessaire, et ce que vous acceptez en plus]
help-request-answer-until = Prêter jusqu’à une autre date que celle demandée
help-request-answer-more = Vous voyez les valeurs avant l’envoi. Sans --only, --yes ne prête que les informations nécessaires qui ne sont pas sensibles. Vous pouvez ajouter les autres ensuite avec --only.
help-request-decline = Dire non à une demande d’informations
