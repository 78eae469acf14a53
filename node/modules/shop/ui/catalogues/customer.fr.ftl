# L’écran d’un client, pour une entreprise.

page-serve-resume = Continuer
page-serve-requests = Ses demandes
page-code-outdated = Périmé
page-code-local = Local seulement
page-code-untested = À tester
page-serve-invoice-bad-total = Saisissez le total comme un nombre, par exemple 12,50. Avec des lignes, il doit leur correspondre ou rester vide.
page-serve-invoice-bad-paid = Saisissez le montant déjà payé comme un nombre, par exemple 12,50.
page-serve-invoice-bad-date = Choisissez une date.
page-serve-invoice-due-early = L’échéance précède la date de la facture. Corrigez-la, ou cochez la case.
page-serve-invoice-overpaid = Le montant payé dépasse le total : vous devriez la différence. Corrigez-le, ou cochez la case.
page-serve-invoice-both-odd = L’échéance précède la date de la facture, et le montant payé dépasse le total. Corrigez-les, ou cochez la case.
page-serve-invoice-vat-rate = TVA en %
page-serve-invoice-net-amount = Total HT
page-serve-invoice-credit = Pour un avoir, saisissez un total négatif.
page-serve-all-halted = Interrompue
page-serve-all-sent = Terminée
page-serve-all-sending = En cours
page-serve-all-to = Envoyée à
page-serve-unreadable = Indisponible
page-serve-last-heard = Dernier contact
page-serve-account = Compte { $account }
page-serve-message = Message
page-serve-date = Date
page-serve-off = Désactivé
page-serve-their-terms = Ses conditions
page-serve-lends = Prêté
page-serve-no-end = jusqu’à reprise par le client
page-serve-mode-follow = Tenu à jour
page-serve-mode-once = Sans mise à jour
page-serve-mode-reference = Sans copie
page-serve-unheard = De nouveau lisible dès sa prochaine connexion.
page-serve-show-why = Note à son intention (facultatif)
page-serve-compare = Ajouter une note, ou comparer avec votre fiche
page-serve-values-only = À utiliser uniquement pour : <b>{ $purpose }</b>
page-serve-values-none = Rien à afficher pour l’instant. Aucune utilisation n’a été comptée.
page-serve-values-counted = { $peer } verra cette utilisation. Supprimez vos copies à la fin du prêt.
page-serve-values-as-of = À la date du { $day } : { $things }.
page-serve-values-cut = Ce client prête plus que cet écran ne peut montrer.
page-serve-values-live = N’apparaît pas ici, faute de copie chez vous : { $things }.
page-serve-ended = Ce qui n’est plus prêté
page-serve-taken-back = Repris
page-serve-given-back = Rendu
page-serve-dropped = Plus de copie
page-serve-dropping = Ne plus utiliser
page-serve-waits = <b>En attente de { $systems }.</b> Allod préviendra { $peer } quand il ne restera plus de copie.
page-serve-our-asks = Vos demandes
page-serve-ask-declined = Refusé
page-serve-withdrawn = Demande retirée.
page-serve-record-invoice = Facture
page-serve-records = Factures et fiches
page-serve-given = Remis
page-serve-gives = Vos envois
page-serve-gift = Donné pour de bon. Les ajouts et les modifications partent automatiquement.

page-serve-shared = { $count ->
        [one] Un autre client a aussi ce numéro.
       *[other] { $count } autres clients ont aussi ce numéro.
    }
page-serve-link = Rattacher un numéro de client
page-serve-relink = Changer le numéro de client
page-serve-unlink = Retirer le numéro
page-serve-link-title = Qui est { $peer } parmi vos clients ?
page-serve-link-how = Numéro dans votre caisse ou votre fichier
page-serve-same = Son écran montre les mêmes six mots
page-serve-same-how = Faites-les lire par la personne que vous savez être ce client. Ne les lisez pas vous-même.
page-serve-same-number = Son téléphone affiche { $number }
page-serve-same-number-how = Vérifiez-le avec la personne que vous savez être ce client. En son absence, ou si le numéro est partagé, envoyez-lui plutôt une invitation.
page-serve-link-gets = Chacun peut choisir n’importe quel nom. Tout ce que vous classez sous ce numéro pourra être envoyé à { $peer }.
page-serve-link-empty = Saisissez le numéro de client.
page-serve-link-several = Votre fichier clients a { $count } personnes sous le numéro { $number }, et ce client pourrait demander toutes leurs fiches. Corrigez le fichier, ou cochez la case.
page-serve-link-taken = { $peer } a déjà le numéro { $number }. Corrigez-le, ou cochez la case.
page-serve-link-similar = Votre fichier clients n’a pas de numéro { $number }, mais il a { $listed }. Corrigez-le, ou cochez la case.
page-serve-is-right = J’ai vérifié, et c’est exact
page-serve-link-compare = Rien n’a été rattaché. Comparez d’abord avec son écran.
page-serve-linked = { $peer } a désormais le numéro de client { $number }.
page-serve-unlinked = Numéro retiré. Vos fiches restent rattachées à { $peer }.
page-serve-end-loans = Tous les prêts prennent fin, et Allod supprime ce qui vous a été prêté.
page-serve-end-silence = Vous ne pourrez plus rien lui demander ni lui envoyer sans une nouvelle liaison.
page-serve-end-records = Vous gardez vos fiches. Cette personne peut encore demander à les voir ou à les faire supprimer.

page-serve-ask = Demander des informations
page-serve-ask-title = Demander des informations à { $peer }
page-serve-ask-sent = { $peer } a reçu votre demande.
page-serve-ask-queued = { $peer } recevra votre demande à sa prochaine connexion.
page-serve-all = Demander à tous les clients
page-serve-all-confirm = { $count ->
        [0] Il n’y a personne à qui le demander
        [one] Le demander à un client ?
       *[other] Le demander à { $count } clients ?
    }
page-serve-all-then = La demande part aussi à ceux qui ont refusé ou repris. Vous ne pourrez la retirer que client par client.
page-serve-all-last = Dernière demande
page-serve-all-running = Vous pouvez quitter cette page. Allod continue.
page-serve-all-stopped = Le disque était plein. Libérez de la place et renvoyez-la. Personne ne la recevra deux fois.

page-serve-invoice-total = Total TTC
page-serve-invoice-lines = Ajouter des lignes et la TVA
page-serve-invoice-line = Ligne { $number }
page-serve-invoice-name = Article
page-serve-invoice-quantity = Quantité
page-serve-invoice-more = Acompte, rectification ou avoir
page-serve-invoice-paid = Déjà payé
page-serve-invoice-preceding = Facture remplacée ou créditée
page-serve-invoice-original = PDF ou XML, 700 Ko au plus (facultatif)
page-serve-invoice-bad-lines = Donnez à chaque ligne un article et un total HT, par exemple 12,50.
page-serve-invoice-bad-note = Raccourcissez la description à 2 000 caractères.
page-serve-invoice-bad-original = Choisissez un fichier PDF ou XML de 700 Ko au plus.
page-serve-invoice-choose-again = Choisissez de nouveau le fichier.
page-serve-invoice = Remettre une facture
page-serve-invoice-title = Remettre une facture à { $peer }
page-serve-invoice-text = Description (facultatif)
page-serve-invoice-keeps = { $peer } la garde pour de bon. Ses modifications et ses autres factures pourront aussi lui être envoyées.
page-serve-invoice-bad-number = Saisissez le numéro de la facture, en 40 caractères au plus.
page-serve-invoice-bad-currency = Écrivez la devise en trois lettres, par exemple EUR.
page-serve-invoice-given = { $peer } a reçu la facture { $number }.
page-serve-invoice-queued = La facture { $number } est enregistrée. { $peer } la recevra une fois joignable.

# Les conditions, les fuites et le site d’une entreprise.

page-serve-terms = Conditions des clients
page-serve-terms-lead = Allod signe pour vous celles qui sont cochées. « Je » y désigne le client.
page-serve-terms-waiting = En attente de votre réponse
page-serve-terms-binding = La signature engage votre entreprise. Ce qui est signé reste valable si vous décochez ensuite.
page-serve-terms-do = Accepter ce qui est coché

page-serve-leak = Signaler une fuite de données
page-serve-leak-lead = Prévient tous ceux qui vous ont prêté ces informations par Allod, anciens clients compris, et personne d’autre.
page-serve-leak-what = Qu’est-ce qui a pu fuiter ?
page-serve-leak-everything = Toutes leurs coordonnées habituelles
page-serve-leak-other-how = Ses noms dans Allod, comme transaction/*/amount
page-serve-leak-since = Depuis quand ? (vide si vous l’ignorez)
page-serve-leak-text = Que s’est-il passé ?
page-serve-leak-text-how = Indiquez les risques, vos mesures et qui contacter.
page-serve-leak-confirm = { $count ->
        [0] Personne ne vous a prêté cela pendant cette période
        [one] Prévenir une personne ?
       *[other] Prévenir { $count } personnes ?
    }
page-serve-leak-final = Le signalement est signé et ne peut pas être retiré.
page-serve-leak-told = { $count ->
        [0] Votre signalement n’est encore parvenu à personne.
        [one] Votre signalement est parvenu à une personne.
       *[other] Votre signalement est parvenu à { $count } personnes.
    }
page-serve-leak-queued = { $count ->
        [one] Une personne le recevra une fois joignable. Prévenez-la aussi autrement.
       *[other] { $count } personnes le recevront une fois joignables. Prévenez-les aussi autrement.
    }
page-serve-leak-undelivered = Impossible de l’envoyer à { $peers }, dont la version d’Allod est trop ancienne. Utilisez un autre moyen.

page-serve-site = Faire vérifier votre site web
page-serve-site-lead = Montre à vos clients que ce nom est bien le vôtre.
page-serve-site-name = Votre site, comme boutique.example
page-serve-site-warns = Vos clients peuvent voir un avertissement tant que le fichier d’Allod manque sur le site.
page-serve-site-file = Enregistrez allod.json
page-serve-site-put = Déposez-le à cette adresse
page-serve-site-put-how = Il ne contient aucun secret. Il doit y rester, sans redirection.
page-serve-site-check = Vérifiez qu’il est en place
page-serve-site-check-do = Vérifier maintenant
page-serve-site-proven = { $site } confirme qui vous êtes. Vos clients le verront dès que leur Allod l’aura vérifié aussi.
page-serve-site-denied = { $site } ne confirme pas encore qui vous êtes : le fichier manque, ou ce n’est pas le bon.
page-serve-site-unchecked = { $site } n’a pas répondu en HTTPS. Relisez le nom, puis vérifiez à nouveau plus tard.
page-serve-site-other = Indiquer un autre site
page-serve-site-key = Remplacer la clé
page-serve-site-key-what = À faire si quelqu’un détient peut-être une de vos sauvegardes et vos 24 mots. Vos clients verront un avertissement jusqu’à la publication du nouveau fichier.
page-serve-site-remove = Retirer la preuve
page-serve-site-remove-what = Vos clients verront un avertissement jusqu’à ce que vous fassiez de nouveau vérifier un site.
