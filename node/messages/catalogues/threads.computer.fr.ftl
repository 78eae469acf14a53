## Errors.

threads-everybody = Un message s’adresse à une seule personne, et la publicité demande son accord distinct.
    .try = allod customers

## A company’s page.

threads-lead-shop = Aucun message. Pour écrire à un client, ouvrez sa page.
threads-text-how-shop = Écrivez au sujet d’une commande ou d’une question. La publicité demande l’accord distinct du client.

## Notifications.

threads-notice = { $peer } vous a envoyé un message
threads-notice-shop = Un client vous a envoyé un message
threads-notice-how = Ouvrez Allod pour le lire.
event-message = { $peer } a envoyé un message. Pour le lire : allod messages

## Output.

threads-sent-delivered = Votre message a été remis à { $peer }.
threads-sent-waiting = { delivery-keep-open } Votre message attend que { $peer } puisse le recevoir.
threads-sent-relayed = { delivery-word-relayed }. { $peer } n’a pas encore reçu votre message.
threads-sent-not-delivered = Votre message n’a pas été remis à { $peer }.
threads-sent-unconfirmed = Votre message n’a peut-être pas été remis à { $peer }.
threads-to-unmute = { $peer } est en sourdine. Pour changer cela : allod messages unmute { $name }

## Help.

help-message = Envoie un court message à une entreprise ou à un client
help-message-peer = Son destinataire
help-message-text = Du texte simple. Une entreprise a besoin d’un accord distinct pour la publicité
help-messages = Montre vos messages, et qui attend une réponse
help-messages-peer = Montrer les messages échangés avec cette entreprise ou ce client
help-messages-mute = Refuse les messages de quelqu’un, sauf signalements de fuite et demandes
help-messages-mute-peer = Qui mettre en sourdine
help-messages-unmute = Accepte de nouveau les messages de quelqu’un
help-messages-unmute-peer = Qui est en sourdine
help-messages-done = Indique que le message de quelqu’un n’attend pas de réponse
help-messages-done-peer = Qui l’a écrit
