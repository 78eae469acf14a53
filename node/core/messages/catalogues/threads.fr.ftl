## Errors.

threads-empty = Le message est vide.
    .try = allod message send --help
threads-too-many = Vous avez envoyé { $most } messages à { $peer } aujourd’hui, et c’est la limite.
    .try = écrivez de nouveau demain
threads-too-many-wait = { $most } messages attendent déjà d’être remis à { $peer }.
    .try = écrivez de nouveau quand ils auront été remis

## The history.

log-message = a envoyé un message
log-message-dropped = n’a pas accepté un message
page-kind-thread_message = Messages
page-label-thread_message-text = Texte
page-label-thread_message-written_at = Écrit le
page-label-thread_message-direction = Sens
page-label-thread_message-with = Avec

## The page.

threads-place = Messages
threads-lead = Aucun message. Pour écrire à une entreprise, ouvrez sa page.
threads-none = Il n’y a pas encore de message.
threads-text = Votre message
threads-text-how = Pour consulter ou supprimer vos données, faites une demande : elle a un délai légal.
threads-keep-open = Les réponses n’arrivent que si Allod est ouvert.
threads-cannot-write = Vous ne pouvez pas écrire à { $peer } si votre relation est en pause ou terminée.
threads-you = Vous
threads-received = Reçu
threads-waiting = { delivery-word-queued }
threads-relayed = { delivery-word-relayed }
threads-delivered = { delivery-word-delivered }
threads-not-delivered = Non remis
threads-not-delivered-how = { $peer } n’acceptait pas vos messages. Les demandes sur les données arrivent toujours.
threads-unconfirmed = Peut-être non remis
threads-beware = N’envoyez jamais un mot de passe ni vos 24 mots.
threads-older = Plus anciens
threads-awaits = Attend votre réponse
threads-is-muted = En sourdine
threads-settle = Pas besoin de répondre
threads-settled = Ce message n’attend plus de réponse.
threads-mute = Mettre en sourdine
threads-unmute = Retirer la sourdine
threads-muted = { $peer } est en sourdine, et lira « non remis ». Les signalements de fuite, les demandes sur les données et leurs réponses arrivent toujours.
threads-unmuted = Vous recevrez de nouveau les messages de { $peer }.
threads-wrote = Vous a écrit
threads-read = Lire
threads-await = { $count ->
        [one] Un client attend une réponse
       *[other] { $count } clients attendent une réponse
    }
threads-await-more = Plus de { $count } clients attendent une réponse
threads-uncollected = Pas encore relevé
threads-seen-later = Cette personne ne le verra qu’en ouvrant Allod.
threads-not-noticed = Il est peut-être passé inaperçu.
threads-unnoticed = Un message est peut-être passé inaperçu
threads-unnoticed-how = Non relevé par { $names }. Essayez un autre moyen.
threads-muted-phone = { $peer } est en sourdine et lira « non remis ». Ses signalements de fuite, demandes et réponses attendront que vous ouvriez Allod, sans notification.
threads-earlier = Messages précédents
