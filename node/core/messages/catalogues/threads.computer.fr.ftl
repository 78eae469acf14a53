## Errors.

threads-everybody = Un message s’adresse à une seule personne, et la publicité demande son accord distinct.
    .try = allod customer list

## A company’s page.

threads-lead-shop = Aucun message. Pour écrire à un client, ouvrez sa page.
threads-text-how-shop = Écrivez au sujet d’une commande ou d’une question. La publicité demande l’accord distinct du client.

## Notifications.

threads-notice = { $peer } vous a envoyé un message
threads-notice-shop = Un client vous a envoyé un message
threads-notice-how = Ouvrez Allod pour le lire.
event-message = { $peer } a envoyé un message. Pour le lire : allod message list

## Output.

threads-sent-delivered = Votre message a été remis à { $peer }.
threads-sent-waiting = { delivery-keep-open } Votre message attend que { $peer } puisse le recevoir.
threads-sent-relayed = { delivery-word-relayed }. { $peer } n’a pas encore reçu votre message.
threads-sent-not-delivered = Votre message n’a pas été remis à { $peer }.
threads-sent-unconfirmed = Votre message n’a peut-être pas été remis à { $peer }.
threads-to-unmute = { $peer } est en sourdine. Pour changer cela : allod message unmute { $name }

## Help.

help-message = Envoyer, lire ou refuser des messages entre une entreprise et ses clients
help-message-send = Envoyer un court message à une entreprise ou à un client
help-message-send-peer = Son destinataire
help-message-send-text = Du texte simple. Une entreprise a besoin d’un accord distinct pour la publicité
help-message-list = Montrer vos messages, et qui attend une réponse
help-message-list-peer = Montrer les messages échangés avec cette entreprise ou ce client
help-message-mute = Refuser les messages de quelqu’un, sauf signalements de fuite et demandes
help-message-mute-peer = Qui mettre en sourdine
help-message-unmute = Accepter de nouveau les messages de quelqu’un
help-message-unmute-peer = Qui est en sourdine
help-message-done = Indiquer que le message de quelqu’un n’attend pas de réponse
help-message-done-peer = Qui l’a écrit
