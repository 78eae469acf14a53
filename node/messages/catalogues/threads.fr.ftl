## Errors.

threads-empty = Le message est vide.
    .try = allod message --help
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
threads-lead = Pour écrire à une entreprise, ouvrez sa page. Elle n’a besoin ni de votre e-mail ni de votre téléphone.
threads-none = Il n’y a pas encore de message.
threads-title = Messages avec { $peer }
threads-text = Votre message
threads-text-how = Pour consulter ou faire supprimer vos données, faites plutôt une demande : elle a un délai légal.
threads-send = Envoyer
threads-cannot-write = Vous ne pouvez pas écrire à { $peer } si votre relation est en pause ou terminée.
threads-you = Vous
threads-received = Reçu
threads-waiting = { told-word-queued }
threads-kept = { told-word-kept }
threads-delivered = { told-word-delivered }
threads-not-delivered = Non remis
threads-not-delivered-how = « Non remis » signifie que { $peer } n’acceptait pas vos messages. Les demandes sur les données arrivent toujours.
threads-unconfirmed = Peut-être non remis
threads-beware = Les liens des messages ne sont pas cliquables. N’envoyez jamais un mot de passe ni vos 24 mots.
threads-older = Plus anciens
threads-awaits = Attend votre réponse
threads-is-muted = En sourdine
threads-settle = Pas besoin de répondre
threads-settled = Ce message n’attend plus de réponse.
threads-mute = Mettre { $peer } en sourdine
threads-unmute = Accepter de nouveau les messages de { $peer }
threads-muted = { $peer } est en sourdine, et lira « non remis ». Les signalements de fuite, les demandes sur les données et leurs réponses arrivent toujours.
threads-unmuted = Vous recevrez de nouveau les messages de { $peer }.
threads-wrote = { $peer } vous a envoyé un message
threads-read = Le lire
threads-await = { $count ->
        [one] Un client attend une réponse
       *[other] { $count } clients attendent une réponse
    }
threads-await-more = Plus de { $count } clients attendent une réponse
