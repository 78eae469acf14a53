## Errors.

node-no-company = Aucune entreprise de votre liste ne s’appelle « { $name } ».
    .try = allod company list, ou allod company add { $name }
node-bad-company-detail = { $what ->
    [name] Il faut un nom à cette entreprise, de 200 caractères au plus.
    [contract] Le nom d’un contrat compte 60 caractères au plus.
    [thing] Dites ce qu’elle a en quelques mots, 200 caractères au plus.
    [email] Ce n’est pas une adresse e-mail comme dpo@example.com.
    [web] Ce n’est pas une adresse web comme https://example.com/contact.
   *[other] Cette adresse est trop longue.
 }
    .try = allod company --help
node-company-connected = { $name } reste sur votre liste tant que votre relation dure.
    .try = allod peer forget { $name }
node-several-companies = { $sort ->
    [both] « { $name } » désigne deux entrées : { $other } est l’entreprise de votre liste, et { $peer } une relation du même nom. N’importe qui peut utiliser ce nom : Allod les garde séparées.
   *[other] « { $name } » désigne plusieurs entrées : { $fits }.
 }
    .try = tapez { $other } ou { $peer } à la place du nom. Si c’est la même entreprise : allod company merge { $peer } { $other }
node-same-company = C’est déjà une seule entreprise : { $name }.
    .try = allod company list
node-merges-no-company = { $name } ne se présente pas comme une entreprise : la fusion est donc impossible.
    .try = allod peer rename { $name } NOM
node-not-merged = Vous n’avez rien corrigé sur { $name } : il n’y a rien à annuler.
    .try = allod company corrections
node-list-not-fetched = Impossible de télécharger la liste depuis { $from } : { $fault ->
    [status] le site ne la fournit pas.
    [redirected] le site renvoie vers un autre.
    [too-large] elle est trop grande.
   *[other] le site est injoignable.
 }
    .try = téléchargez-la dans votre navigateur, puis allod company update --from FICHIER
node-not-a-list = Allod ne reconnaît dans { $from } ni la liste de datenanfragen.de ni celle de la CNIL.
    .try = allod company update
companies-by-salary = { $count } { $count ->
    [one] salaire
   *[other] salaires
 }
companies-company = Entreprise
companies-has = Elle a
companies-by-mail = { $count } { $count ->
    [one] e-mail
   *[other] e-mails
 }
companies-by-bank = { $count } { $count ->
    [one] paiement
   *[other] paiements
 }

## The page.

page-kind-company = Entreprises
page-register-other = Autre demande
page-having-may = { $count ->
    [one] 1 entreprise l’a peut-être
   *[other] { $count } entreprises l’ont peut-être
 }
page-having-earlier = { $count ->
    [one] 1 entreprise en a peut-être une ancienne version
   *[other] { $count } entreprises en ont peut-être une ancienne version
 }

## Newsletters.

node-not-unsubscribed = { $host } n’a pas confirmé votre désabonnement : { $fault ->
    [status] il a refusé la demande.
    [redirected] il renvoie vers une autre page, qu’Allod ne suit pas.
    [not-allowed] ce n’est pas un site public, Allod ne l’a donc pas contacté.
   *[other] il est injoignable.
 }
    .try = réessayez plus tard, ou opposez-vous par lettre : allod letter write "{ $name }" object
