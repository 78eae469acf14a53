
# L’écran d’un client, pour une entreprise.

page-serve-title = { $count ->
        [0] { $peer } ne vous prête rien
        [one] { $peer } vous prête une information
       *[other] { $peer } vous prête { $count } informations
    }
page-company-since-shop = En relation depuis le { $since }. Dernières nouvelles : { $heard }.
page-serve-number = Numéro de client <b>{ $number }</b>.
page-serve-named = C’est vous qui avez saisi ce nom.
page-serve-resume = Continuer avec ce client
page-serve-requests = Ses demandes
page-serve-their-terms = Ses conditions
page-serve-lends = Ce qui vous est prêté
page-serve-no-end = jusqu’à sa reprise
page-serve-mode-follow = Les changements vous parviennent automatiquement.
page-serve-mode-once = Tel que c’était le jour du prêt.
page-serve-mode-reference = Vous n’en avez pas de copie : c’est lu chaque fois sur son ordinateur.
page-serve-unheard = Impossible à lire avant que l’ordinateur utilisé par { $peer } soit de nouveau en ligne.
page-serve-show-for = Pour le voir, dites à quoi cela vous sert
page-serve-show-why = Quelques mots, si vous voulez
page-serve-show-counts = L’afficher compte pour une utilisation. { $peer } la voit, avec l’usage choisi et ces mots.
page-serve-show = Afficher (compte pour une utilisation)
page-serve-values = Ce que vous prête { $peer }
page-serve-values-only = À n’utiliser que pour ceci : <b>{ $purpose }</b>.
page-serve-values-none = Rien n’est lisible pour cet usage en ce moment. Aucune utilisation n’a été comptée.
page-serve-values-counted = Cela compte pour une utilisation, et { $peer } le saura. Allod ne peut pas reprendre ce que vous recopiez d’ici : à la fin du prêt, ce sera à vous de le supprimer.
page-serve-values-as-of = Prêt sans suivi des changements ({ $day }) : { $things }.
page-serve-values-cut = Ce client prête plus que cet écran ne peut montrer.
page-serve-values-live = N’apparaît pas ici, faute de copie chez vous : { $things }.
page-serve-ended = Ce qui n’est plus prêté
page-serve-taken-back = Repris.
page-serve-given-back = Vous l’avez rendu.
page-serve-expired = Le prêt est arrivé à son terme.
page-serve-dropped = Allod n’en a plus de copie.
page-serve-dropping = Vous ne devez plus vous en servir. Allod n’a pas encore confirmé au client la suppression des copies.
page-serve-waits = <b>En attente : { $systems }.</b> Allod n’a plus sa propre copie. { $peer } ne l’apprendra que lorsque { $count ->
        [one] ce logiciel n’aura plus la sienne.
       *[other] ces logiciels n’auront plus les leurs.
    }
page-serve-asked = Ce que vous avez demandé
page-serve-ask-open = Pas encore de réponse.
page-serve-ask-granted = C’est oui.
page-serve-ask-partly = C’est oui pour une partie.
page-serve-ask-declined = C’est non.
page-serve-ask-withdrawn = Demande retirée.
page-serve-withdraw = Retirer la demande
page-serve-withdrawn = Vous avez retiré la demande.
page-serve-records = Vos fiches à son sujet
page-serve-records-more = Il y en a plus que ces { $count }. Les autres sont dans <a href="/data">vos fiches</a>.
page-serve-given = remis au client
page-serve-gives = Ce que vous lui donnez ou prêtez
page-serve-gift = Donné définitivement. Les ajouts et les changements concernés lui parviennent automatiquement.
page-serve-loan = Prêté. Vous pouvez le reprendre.
page-serve-refused = Ce client n’en veut plus.
page-serve-stop = Arrêter

page-serve-who = Qui est-ce ?
page-serve-by-code = { $peer } a utilisé le code de votre comptoir ou choisi une offre, ce que tout le monde peut faire. Ces six mots figurent aussi sur sa page, sous le nom de votre entreprise.
page-serve-shared = { $count ->
        [one] Un autre client a aussi ce numéro.
       *[other] { $count } autres clients ont aussi ce numéro.
    }
page-serve-link = Rattacher un numéro de client
page-serve-relink = Changer le numéro de client
page-serve-unlink = Retirer le numéro
page-serve-link-title = Qui est { $peer } parmi vos clients ?
page-serve-link-how = Tel qu’il figure dans votre fichier clients ou votre caisse. Le client ne le voit jamais.
page-serve-same = Sa page affiche les mêmes six mots
page-serve-same-how = Faites-les lire ou montrer par une personne dont vous savez que c’est bien ce client. Ne les lisez pas vous-même à voix haute.
page-serve-link-sure = Vérifiez de qui il s’agit
page-serve-link-gets = Chacun choisit le nom qu’il veut. Ce que vous classez sous ce numéro peut parvenir à { $peer }, par exemple en réponse à une demande d’accès.
page-serve-link-do = Rattacher ce numéro
page-serve-link-empty = Saisissez le numéro de client.
page-serve-link-compare = Rien n’a été rattaché. Comparez d’abord les six mots.
page-serve-linked = { $peer } a désormais le numéro de client { $number }.
page-serve-unlinked = { $peer } n’a plus de numéro de client. Les fiches à son sujet restent les siennes.
page-serve-end-loans = Tous les prêts entre vous et { $peer } prennent fin, et Allod supprime sa copie de ce qui vous était prêté.
page-serve-end-silence = Vous ne pourrez plus rien demander ni donner à { $peer }, à moins de vous relier à nouveau.
page-serve-end-records = Vos propres fiches sur { $peer } restent. Cette personne peut toujours demander à les voir, ou vous demander de les supprimer.

page-serve-ask = Demander quelque chose
page-serve-ask-title = Demander quelque chose à { $peer }
page-serve-ask-sent = { $peer } a reçu votre demande d’informations. Vous ne recevrez rien sans son accord.
page-serve-ask-queued = { $peer } recevra votre demande d’informations une fois joignable.
page-serve-all = Demander à tous vos clients
page-serve-all-count = Voir combien la recevraient
page-serve-all-confirm = { $count ->
        [0] Il n’y a personne à qui le demander
        [one] Le demander à un client ?
       *[other] Le demander à { $count } clients ?
    }
page-serve-all-then = Chacun décide pour soi. Les clients qui ont déjà dit non, ou repris ces informations, recevront de nouveau la demande. Vous ne pourrez la retirer que client par client.
page-serve-all-send = { $count ->
        [one] L’envoyer à un client
       *[other] L’envoyer à { $count } clients
    }
page-serve-all-last = Votre demande du { $day }
page-serve-all-running = Demandes envoyées jusqu’ici : { $count }. Vous pouvez quitter cette page : Allod continue, même après un redémarrage.
page-serve-all-stopped = Le disque était plein, et Allod s’est arrêté. Demandes envoyées jusque-là : { $count }. Faites de la place, puis renvoyez la même demande : personne ne la reçoit deux fois.

page-kind-invoice = Factures
page-label-invoice-number = Numéro de facture
page-label-invoice-date = Date
page-label-invoice-total = Total
page-label-invoice-currency = Devise
page-label-invoice-text = Objet
page-label-invoice-due = Échéance
page-label-invoice-vat = TVA
page-label-invoice-payable = Reste à payer
page-label-invoice-iban = Compte à créditer
page-label-invoice-refers_to = Facture précédente
page-label-invoice-lines = Lignes
page-label-invoice-file = Fichier d’origine
page-label-invoice-file_name = Nom du fichier
page-serve-invoice-total = TTC. Négatif pour un avoir.
page-serve-invoice-lines = Ajouter des lignes et la TVA
page-serve-invoice-line = Ligne { $number }
page-serve-invoice-name = Article
page-serve-invoice-quantity = Quantité
page-serve-invoice-net_amount = Total HT de la ligne
page-serve-invoice-vat_rate = Taux de TVA en %
page-serve-invoice-more = Acompte, rectification ou avoir
page-serve-invoice-paid = Déjà payé
page-serve-invoice-preceding = Le numéro de la facture que celle-ci remplace ou crédite.
page-serve-invoice-original = Un fichier PDF ou XML de 700 Ko au plus. C’est facultatif.
page-serve-invoice-bad-due_date = Choisissez l’échéance, ou laissez-la vide.
page-serve-invoice-bad-lines = Donnez à chaque ligne un article et un total HT, par exemple 12,50.
page-serve-invoice-bad-paid_amount = Écrivez le montant déjà payé comme un nombre, par exemple 12,50.
page-serve-invoice-bad-payment_account = Vérifiez l’IBAN : il contient une erreur.
page-serve-invoice-bad-preceding_invoice = Écrivez le numéro de la facture précédente en 40 caractères au plus.
page-serve-invoice-bad-note = Raccourcissez la description à 2 000 caractères.
page-serve-invoice-bad-original = Choisissez un fichier PDF ou XML de 700 Ko au plus.
page-serve-invoice-choose-again = Choisissez de nouveau le fichier.
page-serve-invoice = Remettre une facture
page-serve-invoice-title = Remettre une facture à { $peer }
page-serve-invoice-text = Ce qui a été acheté, et comment payer. C’est facultatif.
page-serve-invoice-keeps = { $peer } garde la facture définitivement. Ses modifications, et les autres factures que vous classerez à son nom, pourront aussi lui parvenir.
page-serve-invoice-do = Remettre la facture
page-serve-invoice-bad-number = Saisissez le numéro de la facture, en 40 caractères au plus.
page-serve-invoice-bad-issue_date = Choisissez la date de la facture.
page-serve-invoice-bad-total_with_vat = Écrivez le total TTC comme un nombre, par exemple 12,50. S’il y a des lignes, il doit leur correspondre, ou rester vide.
page-serve-invoice-bad-currency = Écrivez la devise en trois lettres, par exemple EUR.
node-invoice-exists = Vous avez déjà une facture { $number }. Rien n’a changé, et rien n’a été envoyé.
    .try = prenez le prochain numéro libre ; pour corriger une facture, indiquez-la comme facture précédente
page-serve-invoice-given = { $peer } a reçu la facture { $number }.
page-serve-invoice-queued = La facture { $number } est enregistrée. { $peer } la recevra une fois joignable.

# Les conditions, les fuites et le site d’une entreprise.

page-serve-terms = Les conditions de vos clients
page-serve-terms-title = { $count ->
        [0] Vous ne signez aucune condition d’avance
        [one] Vous signez d’avance un modèle de conditions
       *[other] Vous signez d’avance { $count } modèles de conditions
    }
page-serve-terms-lead = Certains clients ne prêtent qu’une fois leurs conditions signées. Allod signe aussitôt celles que vous acceptez ici. Pour les autres, il vous demande à chaque fois.
page-serve-terms-waiting = En attente de votre réponse
page-serve-terms-which = Lesquelles acceptez-vous ?
page-serve-terms-voice = Dans ces textes, c’est le client qui vous parle.
page-serve-terms-binding = Une signature engage votre entreprise. Si vous décochez un modèle plus tard, ce qui a été signé reste valable.
page-serve-terms-do = Accepter ce qui est coché

page-serve-leak = Signaler une fuite de données
page-serve-leak-lead = Allod prévient tous ceux qui vous ont prêté ces informations, même s’ils sont partis. Les clients qui ne les ont jamais prêtées par Allod ne sont pas prévenus.
page-serve-leak-what = Qu’est-ce qui a pu fuiter ?
page-serve-leak-everything = Toutes leurs coordonnées habituelles
page-serve-leak-other = Autre chose
page-serve-leak-other-how = Comme Allod l’écrit, par exemple transaction/*/amount. Séparez par des espaces.
page-serve-leak-since = Depuis quand ?
page-serve-leak-since-how = Si vous ne savez pas, n’écrivez rien. Tous ceux qui l’ont prêté un jour seront prévenus.
page-serve-leak-text = Que s’est-il passé ?
page-serve-leak-text-how = Dites ce qui peut en découler, ce que vous avez fait, et à qui s’adresser.
page-serve-leak-count = Voir combien seraient prévenus
page-serve-leak-confirm = { $count ->
        [0] Personne ne vous a prêté cela pendant cette période
        [one] Prévenir une personne ?
       *[other] Prévenir { $count } personnes ?
    }
page-serve-leak-final = Le signalement est signé. Il reste dans leur historique et dans le vôtre.
page-serve-leak-send = { $count ->
        [one] L’envoyer à une personne
       *[other] L’envoyer à { $count } personnes
    }
page-serve-leak-told = { $count ->
        [0] Votre signalement n’est encore parvenu à personne.
        [one] Votre signalement est parvenu à une personne.
       *[other] Votre signalement est parvenu à { $count } personnes.
    }
page-serve-leak-queued = { $count ->
        [one] Une personne le recevra une fois joignable. Prévenez-la aussi autrement.
       *[other] { $count } personnes le recevront une fois joignables. Prévenez-les aussi autrement.
    }
page-serve-leak-untold = Impossible de l’envoyer à { $peers }, dont la version d’Allod est trop ancienne. Utilisez un autre moyen.

page-serve-site = Faire vérifier votre site web
page-serve-site-lead = N’importe qui peut prendre le nom de votre entreprise. Grâce à un petit fichier sur votre site, vos clients voient que ce site confirme qui vous êtes.
page-serve-site-name = Votre site web
page-serve-site-name-how = Par exemple boutique.example. Vous devez pouvoir y déposer un fichier.
page-serve-site-warns = Tant que le fichier manque sur le site indiqué, vos clients peuvent voir un avertissement.
page-serve-site-is = Vous avez indiqué { $site }
page-serve-site-file = Enregistrez ce fichier
page-serve-site-download = Télécharger allod.json
page-serve-site-put = Déposez-le sur votre site, exactement à cette adresse
page-serve-site-put-how = La personne qui s’occupe de votre site saura le faire. Le fichier ne contient aucun secret. Il doit y rester, et l’adresse ne doit pas renvoyer vers une autre.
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

# Ce qu’une personne fait depuis l’écran d’une entreprise.

page-lend-link = Prêter quelque chose
page-lend-for = Pour quoi prêtez-vous à { $peer } ?
page-lend-for-only = { $peer } pourra s’en servir pour cela, et pour rien d’autre. Vous choisirez ensuite quoi prêter.
page-lend-other-purpose = Un autre usage
page-lend-title = Que prêtez-vous à { $peer } ?
page-lend-purpose = Cela ne doit servir que { $purpose }.
page-lend-has = Pour cet usage, l’entreprise a déjà { $things }.
page-lend-nothing = Il n’y a rien d’autre à prêter. Complétez vos coordonnées.
page-lend-tick = Cochez ce que vous prêtez. Seul ce qui est <mark>surligné</mark> est envoyé.
page-lend-nothing-ticked = Rien n’était coché, donc rien n’a été prêté.
page-lend-done = Vous avez prêté { $things } à { $peer }.
page-lend-requests = Écrire à { $peer } au sujet de vos données
page-lend-see = Voir ce qu’elle a
page-lend-correct = Faire corriger
page-lend-erase = Demander la suppression
page-used-kept = Conservé dans sa propre base ; ce qui y est lu n’est pas compté
page-happened-kept = { $peer } conserve { $things } dans sa propre base ; ce qui y est lu n’est pas compté.
page-company-unconfirmed = { $peer } sait que le prêt est terminé pour { $things }, mais n’a pas encore confirmé la suppression de ses copies.
