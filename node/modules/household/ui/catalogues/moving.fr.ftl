moving-by-hand = Modifier votre adresse ici la change tout de suite, et suspend le déménagement.

## Planning, changing and cancelling.

moving-current = Adresse actuelle
moving-new = Nouvelle adresse
moving-day-hint = Votre adresse change à cette date, dès qu’Allod est ouvert et déverrouillé. Si c’est aujourd’hui ou avant, elle change tout de suite.
moving-followers = Qui recevra automatiquement votre nouvelle adresse
moving-followed = Mise à jour automatique
moving-confirm = Confirmer mon déménagement
moving-change = Modifier la date ou l’adresse
moving-again = Prévoir un autre déménagement
moving-cancel = Annuler mon déménagement
moving-announced = Déjà au courant du déménagement : { $names }. Votre liste vous rappellera de signaler ce changement.
moving-discards = Les lettres sur ce déménagement qui ne sont pas notées comme envoyées seront abandonnées.
moving-checklist = À prévenir
moving-to-tell = { $count } à prévenir
moving-needs = Ce qu’il leur faut
moving-landlord = Si c’est votre bailleur, le prévenir ne met pas fin au bail.
moving-state-untold = À prévenir
moving-state-draft = Lettre prête
moving-state-outdated = À reprévenir
moving-state-told = Fait
moving-was-told = Vous lui avez donné votre nouvelle adresse.
moving-address = Destinataire
moving-write = Écrire
moving-give-notice = Donner congé de votre logement
moving-send = Envoyer l’adresse
moving-told = C’est fait
moving-skip = Inutile
moving-done = Fait ({ $count })

## The terminal.

moving-ask = Enregistrer ce déménagement ?
moving-column-group = Groupe
moving-column-name = Nom
moving-how-plan = Pour prévoir votre déménagement : allod letter moving --street RUE --postcode CODE --city VILLE --on DATE
moving-how-write = Pour écrire à une entreprise : allod letter write ENTREPRISE rectify address
moving-how-tick = Si vous avez prévenu vous-même : allod letter moving --told QUI
moving-how-confirm = Pour confirmer : allod letter moving --confirm
help-letter-moving = Prévoir un déménagement, et montrer qui il reste à prévenir
help-letter-moving-street = Votre nouvelle rue, avec le numéro
help-letter-moving-postcode = Le nouveau code postal
help-letter-moving-city = La nouvelle ville
help-letter-moving-country = Le nouveau pays, si vous partez à l’étranger
help-letter-moving-on = La date du changement d’adresse ; la modifier abandonne les lettres non envoyées
help-letter-moving-confirm = Confirmer un déménagement en attente
help-letter-moving-told = Cocher une démarche que vous avez faite vous-même
help-letter-moving-skip = Cocher une démarche inutile
help-letter-moving-undo = Décocher une démarche
help-letter-moving-cancel = Annuler le déménagement et abandonner ses lettres non envoyées
help-letter-moving-extra = Votre nouvel appartement, bâtiment ou quartier
help-letter-moving-po-box = Votre nouvelle boîte postale
help-letter-moving-region = Votre nouvel État ou province, si la poste le demande
moving-number = Client nº { $number }
moving-contact = Contacter
moving-role = Son rôle pour vous
moving-others = Voir qui d’autre a peut-être votre adresse
moving-how-add = Pour ajouter une entreprise : allod company note ENTREPRISE address
moving-column-from-bill = D’après vos factures
