# The help page. Each line of a text is a paragraph.

topic-lending = Prêter et reprendre
topic-lending-text =
    Seul ce qui est surligné est envoyé. Vous pouvez omettre même une information nécessaire, mais l’entreprise ne pourra peut-être pas vous servir.
    Elle ne peut utiliser vos informations que pour l’usage indiqué. Si vous les tenez à jour, elle reçoit vos changements jusqu’à la fin du prêt.
    Une information que l’entreprise nomme elle-même, comme un digicode, n’est enregistrée que pour elle.
    Quand vous reprenez un prêt, l’entreprise ne reçoit plus rien et doit supprimer sa copie. Vous n’avez que sa parole.
    Reprendre n’efface pas ce qu’elle a lu, téléchargé ou transmis. Allod ne vérifie pas à qui elle dit transmettre.

topic-verified = Ce que veut dire « vérifié »
topic-verified-text =
    N’importe qui peut prendre n’importe quel nom. « Non vérifié » signifie qu’aucun site ne confirme cette identité.
    Avec un site vérifié, Allod a contrôlé le site, pas le nom. Assurez-vous que c’est bien le site attendu.
    N’importe qui peut imprimer un code, ou en coller un sur un autre. En cas de doute, demandez en caisse.
    Six mots identiques montrent que personne n’intercepte la connexion. Un code imprimé s’en passe, mais vous pouvez les comparer plus tard.

topic-terms = Conditions
topic-terms-text =
    Chaque prêt a ses conditions. Celles de base d’Allod ne se signent pas. Toutes les autres doivent être signées par l’entreprise avant qu’elle ne reçoive quoi que ce soit.
    Allod assure une chose : dès que l’entreprise est prévenue, ou que son accès expire, la copie dans son Allod devient illisible. Ce qu’elle a enregistré ailleurs reste hors de portée.
    D’autres conditions se vérifient en interrogeant l’entreprise, que la loi oblige à répondre. Le reste, comme signaler chaque utilisation, repose sur sa parole.
    Si elle ne les respecte pas, reprenez tout, écrivez-lui et saisissez l’autorité de protection des données. Un reçu montre ce qui a été signé, sans vos informations. Des conditions signées gardent leur texte exact.

topic-app = Qui voit quoi
topic-app-text =
    Une entreprise ne voit que ce que vous lui prêtez ou lui écrivez. Vos autres données restent sur votre appareil.
    Un relais transporte messages et sauvegardes sans pouvoir les lire. Il voit votre adresse IP, quand vous êtes en ligne, qui vous contactez et la taille d’une sauvegarde. Il peut retarder ou perdre un message.
    Sur un téléphone, Allod vient d’un site web. Qui gère ce site peut modifier l’application, et pourrait alors tout y lire.
    Un appareil associé voit vos informations personnelles et vos prêts.
    Les notifications ne montrent jamais une information ni le texte d’un message. Masquer une ligne d’Aujourd’hui ne change rien d’autre.

topic-phone = Allod sur un téléphone
topic-phone-text =
    Vos informations sont gardées dans ce navigateur. Qui gère le site de l’application peut la modifier et les lire : ce ne doit pas être le site d’un commerce.
    Un téléphone passe toujours par un relais, un site qui transmet des messages scellés. Rien ne part ni n’arrive quand Allod est fermé.
    Ouvrez Allod au moins tous les 90 jours. Au-delà, les entreprises ne peuvent plus lire ce que vous tenez à jour, jusqu’à votre retour.
    Un navigateur peut effacer ses données : faites une sauvegarde. Sur iPhone, passez sur l’écran d’accueil depuis les réglages d’Allod.
    Seul le verrouillage du téléphone protège ce qu’Allod enregistre.

topic-bills = La lecture des factures
topic-bills-text =
    Allod lit les factures de votre boîte mail et de vos fichiers. Il n’en paie jamais.
    « À vérifier » signale qu’Allod a deviné ce qu’une relance ou un avoir change à une facture.
    Une facture est payée dès qu’un paiement de vos relevés lui correspond, ou que vous l’indiquez. Un retard peut donc venir d’un relevé manquant. « Anciennes » réunit les factures antérieures à vos relevés, jusqu’à votre réponse.
    N’importe qui peut envoyer une facture. Avec un nouvel expéditeur ou un nouveau compte bancaire, elle reste hors total avant votre confirmation.
    « Arnaque possible » signale un nom connu venu d’une autre adresse, un compte modifié ou une demande de virement inhabituelle. Allod ne repère pas toutes les arnaques.
    Tant que vous prêtez tous vos documents, ceux qui arrivent par e-mail attendent que vous les ajoutiez.

topic-figures = D’où viennent les chiffres
topic-figures-text =
    Allod les calcule sur cet ordinateur, d’après vos relevés et ce que vous avez accepté. Personne d’autre ne les voit.
    Les catégories, les remboursements et les virements vers vos comptes sont déduits des libellés, et peuvent être faux. Ouvrez un paiement pour le corriger. Un remboursement compte dans le mois où il arrive.
    Le mois moyen, en pointillé sur le graphique, ne tient pas compte du dernier mois.
    Les contrats et leurs dates sont estimés d’après les paiements réguliers. Un nouveau contrat apparaît après quelques paiements. Vérifiez le préavis dans votre contrat.
    L’énergie n’est comparée que sur les jours relevés les deux années.
    Les chiffres de santé sont sensibles : vous approuvez chacun avant de le prêter.

topic-companies = Comment les entreprises sont trouvées
topic-companies-text =
    Allod trouve les entreprises dans vos paiements et dans les en-têtes de vos e-mails. Tout se passe sur votre ordinateur, et aucune n’en est informée.
    Une entreprise qui vous écrit a votre e-mail. Celle qui vous prélève ou verse votre salaire a votre compte bancaire. « Peut-être » signifie que rien ne le prouve : ouvrez sa page pour répondre oui ou non.
    Payer par carte en caisse ne donne ni votre compte ni votre adresse. Ces commerces sont donc à part.
    Vous ne pouvez rien reprendre à une entreprise non reliée, mais vous pouvez lui écrire, et le RGPD l’oblige à répondre.
    Vos corrections l’emportent sur les suppositions d’Allod, y compris dans les imports suivants.

topic-letters = Demandes et lettres
topic-letters-text =
    Vous pouvez demander à toute entreprise de montrer, corriger ou supprimer vos données. En Europe, elle doit répondre sous un mois, gratuitement. Sinon, vous pouvez la relancer, puis saisir l’autorité de protection des données.
    Sur un ordinateur, Allod rédige une lettre pour une entreprise qui n’utilise pas Allod. Les passages surlignés vous concernent. Rien ne part sans vous. Le délai court de sa réception jusqu’à ce que vous enregistriez la réponse.
    La date de fin d’un contrat reste une estimation tant que l’entreprise ne l’a pas confirmée. Allod vous prévient si un relevé montre un paiement ultérieur. Ceci n’est pas un conseil juridique.
    Si vous prévoyez un déménagement, votre nouvelle adresse n’est prêtée à personne avant la date. La liste à prévenir vient de vos paiements.

topic-quotes = Devis et offres
topic-quotes-text =
    Les offres sont comparées sur cet ordinateur. Votre titre, votre prix maximal et vos relevés ne sont jamais envoyés. Le coût de l’énergie vient de votre consommation passée, qui peut changer.
    Un marché est hébergé par un relais, et tout le monde peut en tenir un : demandez une adresse à quelqu’un de confiance. Un marché ne fait qu’indiquer le site d’une offre. Allod le vérifie quand vous choisissez.
    Choisir prête ce que l’offre demande, jusqu’à la date de fin ou jusqu’à votre reprise. Une réponse arrondie est prêtée une seule fois. Les autres entreprises apprennent seulement que votre demande a pris fin.
    Si l’entreprise est hors ligne, Allod réessaie jusqu’à trois jours, et vous pouvez annuler tant que rien n’est prêté. Le contrat et le paiement se font hors d’Allod.

topic-imports = Imports et boîtes mail
topic-imports-text =
    Allod lit les fichiers sur cet ordinateur, et importer ne crée aucun prêt. Une valeur que d’autres ont ne change qu’après votre choix.
    Un import peut être annulé, sauf ce qui vient d’une boîte mail. Les relevés peuvent se chevaucher.
    Un dossier est lu automatiquement, et ses fichiers ne sont jamais modifiés. Les autres types de fichiers sont ignorés.
    Une boîte mail reliée apporte les factures et les réponses des entreprises. Un fichier d’e-mails importé montre seulement quelles entreprises vous écrivent : ni texte ni pièces jointes ne sont gardés.
    Avec une boîte mail ou vos téléchargements, des fichiers d’inconnus sont lus aussi. Réglages, Vérifier indique ce dont cet ordinateur ne vous protège pas.

topic-assistants = Assistants, règles et réponses courtes
topic-assistants-text =
    Un assistant emprunte pour une heure, ou jusqu’à 24 si vous le confirmez. Vous voyez chacune de ses lectures. La raison qu’il donne vient de lui, et Allod ne peut pas la vérifier.
    Tant qu’il est relié, Allod demande votre phrase de passe à l’ouverture de cette page, quand vous prêtez, et avant l’accès d’un autre programme.
    Une règle répond sans vous consulter. Elle ne reprête que ce que vous avez vous-même prêté à cette entreprise, et jamais rien de sensible. Ses prêts figurent dans Aujourd’hui.
    Une réponse courte, comme « 18 ans ou plus », est calculée d’après vos données le premier du mois. Elle est arrondie et sans preuve, et les données restent chez vous. Une fois envoyé, un chiffre tiré de vos relevés reste le même pour tous jusqu’à la fin du mois.

topic-customers = Les informations des clients
topic-customers-text =
    Afficher une information prêtée compte pour une utilisation par employé et par jour, et chaque téléchargement ou remise pour une autre. Le client en est informé.
    N’importe qui peut scanner votre code et prêter n’importe quel nom. Un nom surligné ou entre guillemets n’a été vérifié par personne. Comparez les six mots avant de rattacher un numéro de client.
    Allod ne copie jamais ce qui est prêté dans vos fiches : vos clients ne pourraient plus l’y reprendre. À la fin d’un prêt, Allod supprime sa copie. À vous de supprimer les vôtres ; le comptoir signale les téléchargements concernés.
    L’âge qu’un client vous prête n’est que sa parole, tant que vous n’avez pas vu sa pièce d’identité.
    Un code qui passe par un relais ne marche que si ce relais est en ligne.

topic-selling = Vos offres
topic-selling-text =
    Une offre pour tous part vers les clients qui vous suivent et vers vos marchés. Pour vendre sur un marché, faites vérifier votre site, puis ajoutez le relais qui l’héberge dans les Réglages.
    Chacun voit le coût de la première année, ce que vous demandez, et si vous acceptez ses conditions. Rien n’est prêté avant son choix. Sans prix du kWh, une offre d’énergie n’affiche aucune économie.
    Vous pouvez répondre trois fois à une demande de devis. Ses réponses sont arrondies et non prouvées : vérifiez ce qui compte avant de signer.
    Une offre terminée reste dans la liste au moins une semaine, ou un an si elle a été choisie.

topic-backups = Les sauvegardes et vos 24 mots
topic-backups-text =
    Une sauvegarde est un fichier contenant toutes vos données. Seuls vos 24 mots l’ouvrent, sur n’importe quel appareil.
    Les mots ne contiennent aucune donnée : si vous perdez cet appareil, il vous faut les deux. Ils déverrouillent aussi Allod si vous oubliez votre phrase de passe. Rangez le papier avec vos documents importants.
    Ce que vous supprimez reste dans les sauvegardes antérieures.
    Après une restauration, ne relancez pas Allod sur l’ancien appareil.
    Avec une phrase de passe, la page se ferme après 30 minutes d’inactivité, et Allod reste en marche. Une fois Allod verrouillé, personne ne peut vous joindre avant son déverrouillage.
