## Erreurs.

code-only-companies = Seule une entreprise a un code de comptoir.
    .try = pour une invitation à usage unique : allod peer invite
only-first-shard = Seul l’Allod de la partition 0 accueille de nouveaux clients et modifie vos codes, votre page de commande ou votre site web. Celui-ci sert les clients qu’il a déjà.
    .try = la même commande sur la machine qui sert la partition 0
code-too-many = Vous avez déjà { $most } codes de comptoir. C’est le maximum.
    .try = allod code list, puis allod code remove avec un code qui ne sert plus
code-not-found = Vous n’avez pas de code de comptoir { $id }.
    .try = allod code list
code-withdrawn = L’entreprise a retiré ce code.
    .try = demander à l’entreprise son code actuel
code-unknown-there = Ce code ne mène nulle part. L’entreprise l’a peut-être désactivé ou remplacé.
    .try = demander à l’entreprise son code actuel
code-not-proved = La réponse à ce code n’est pas signée par l’entreprise qui l’a créé.
    .try = un autre réseau, ou demander à l’entreprise son code actuel
code-needs-check-in = Ceci est le code de comptoir d’une entreprise, et non une invitation.
    .try = allod peer accept avec le même code
opening-unanswered = { $peer } n’a pas encore répondu à votre premier scan. Cette invitation ne peut donc pas relier votre compte.
    .try = la même invitation, une fois que l’entreprise vous aura donné un numéro
card-key-unproven = { $peer } ne vous a pas confirmé que ce code est le sien. Rien n’a été prêté.
    .try = réessayer dans un instant ; si cela persiste, prévenir le personnel
opening-may-be-lost = { $peer } n’a jamais répondu à votre premier scan, et n’a pas confirmé que ce code est le sien. Rien de plus n’a été prêté.
    .try = demander au personnel ; si les codes ont été réimprimés : allod peer forget { $peer }, puis la même commande
card-expired = { $peer } n’a pas renouvelé ce code depuis trop longtemps. Rien n’a été envoyé.
    .try = réessayer quand l’Allod de l’entreprise aura été en ligne
code-outdated = { $peer } n’utilise plus ce code. Rien n’a été envoyé.
    .try = demander à l’entreprise son code actuel
code-not-of-site = { $site } ne confirme pas que ce code est le sien. Rien n’a été envoyé.
    .try = demander son code actuel à l’entreprise ; si c’est celui-ci, elle doit mettre son site à jour
checkout-unverified = Le site de la boutique ne confirme pas cette commande, ou n’a pas répondu. Rien n’a été envoyé.
    .try = retourner à la boutique et saisir votre adresse
checkout-needs-address = Il faut un nom et une adresse complète pour une commande. Rien n’a été envoyé.
    .try = prêter les deux, ou retourner à la boutique et saisir votre adresse
order-needs-address = Allod ne sait pas où va la commande { $order } : c’est à vous de choisir son adresse. Rien n’a été envoyé.
    .try = la même commande avec --address contact/me pour votre domicile, ou avec une adresse enregistrée
checkout-needs-recipient = Cette adresse n’a pas de nom de destinataire pour l’étiquette. Rien n’a été envoyé.
    .try = allod set { $record }/recipient NOM
checkout-terms-unsigned = { $peer } n’a pas signé vos conditions, et une commande ne peut pas attendre. Rien n’a été envoyé.
    .try = accepter les conditions de la boutique, ou y retourner et saisir votre adresse
checkout-not-sent = Votre adresse n’est pas parvenue à la boutique, et Allod l’a donc reprise. Elle ne partira pas plus tard.
    .try = réessayer, ou retourner à la boutique et saisir votre adresse
order-is-fixed = Ce prêt appartient à une commande, dont l’adresse ne peut pas être remplacée par une autre.
    .try = demander à la boutique de modifier ou d’annuler la commande
code-silent = Personne n’a répondu à l’adresse de ce code.
    .try = vérifier que cet ordinateur est en ligne ; s’il l’est, prévenir l’entreprise
code-busy = L’entreprise ne peut pas accueillir de nouveaux clients pour le moment.
    .try = réessayer plus tard, ou prévenir l’entreprise
code-no-phones = Les téléphones ne peuvent pas utiliser ce code. Il leur en faut un créé après l’ajout d’un relais.
code-dead-for-phones = Les téléphones ne peuvent plus utiliser ce code : vous avez retiré tous ses relais. Imprimez-en un nouveau.

## La page.

page-code-dead-now = Les téléphones ne peuvent plus utiliser le code de comptoir créé le { $day }. Imprimez-en un nouveau.
node-code-beyond-phones = Un code ne peut pas demander { $what }, car vos clients ne peuvent pas y répondre sur un téléphone.
    .try = la même commande sans cela, puis allod ask une fois le client relié
code-too-much-for-phones = Ce code demande une information qu’un téléphone ne peut pas fournir. Créez-en un nouveau.
app-page-none = Sans adresse d’application, l’appareil photo d’un téléphone n’ouvrira rien.
