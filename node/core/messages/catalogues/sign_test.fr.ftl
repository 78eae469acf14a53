## The findings of "Test my sign". Each says the fix, since the page shows no advice.

check-app = application
check-relay = relais
sign-demo = La démonstration n’a ni application ni relais : il n’y a rien à tester.
sign-this-computer = { $host } fonctionne, mais seulement sur cet ordinateur. Aucun téléphone ne peut le joindre.
sign-no-such-host = Allod ne trouve pas { $host }. Vérifiez l’orthographe avant d’imprimer : quiconque achèterait ce nom recevrait vos clients.
    .try = allod admin app, ou allod relay list
sign-not-public = { $host } se trouve dans un réseau privé, hors de portée des autres téléphones. Utilisez une adresse publique.
    .try = allod admin app, ou allod relay list
sign-certificate = Les téléphones refuseront le certificat de { $host }. Il a peut-être expiré, ou porte un autre nom. Prévenez son responsable.
    .try = ouvrez son adresse dans un navigateur
sign-unanswered = { $host } n’a pas répondu. Vérifiez l’orthographe et votre connexion, ou contactez son responsable.
    .try = allod code test
sign-redirected = { $host } redirige vers une autre adresse. Saisissez plutôt celle-ci.
    .try = ouvrez https://{ $host } dans un navigateur, et regardez où cela mène
sign-status = { $url } a répondu { $status }. Vérifiez l’adresse, ou contactez son responsable.
    .try = ouvrez cette adresse dans un navigateur

sign-app-ok = { $host } fournit bien l’application.
sign-app-none = Vous n’avez pas indiqué l’adresse de l’application : l’appareil photo d’un téléphone n’ouvrira rien.
    .try = allod admin app https://app.example
sign-app-other = { $host } ne fournit pas l’application Allod. Vérifiez l’orthographe avant d’imprimer.
    .try = allod admin app https://app.example
sign-app-damaged = Sur { $host }, des fichiers de l’application sont incomplets ou modifiés. Son hébergeur doit la décompresser de nouveau, sans rien y ajouter.
    .try = envoyez à son hébergeur la page « Publish Allod » du manuel
sign-app-policy = { $host } ajoute un en-tête Content-Security-Policy, qui peut empêcher l’application de démarrer. Son hébergeur doit utiliser les réglages fournis avec Allod.
    .try = envoyez à son hébergeur la page « Publish Allod » du manuel
sign-app-types = { $host } envoie les fichiers de l’application avec de mauvais types, et les téléphones ne peuvent pas la lancer. Son hébergeur doit utiliser les réglages fournis avec Allod.
    .try = envoyez à son hébergeur la page « Publish Allod » du manuel
sign-app-uncompressed = { $host } envoie l’application sans compression : une première visite prend trois fois plus de temps. Son hébergeur doit utiliser les réglages fournis avec Allod.
    .try = envoyez à son hébergeur la page « Publish Allod » du manuel
sign-app-shared = { $host } partage son domaine avec votre site ou un relais, et vos clients verront un avertissement. Choisissez une application hébergée par un tiers indépendant.
    .try = allod admin app https://app.example

sign-relay-ok = Les téléphones peuvent vous joindre par { $host }.
sign-relay-none = Vous n’avez pas de relais, et les téléphones ne peuvent pas vous joindre autrement.
    .try = allod relay add relay.example
sign-relay-other = { $host } n’est pas un relais, ou porte une autre adresse. Vérifiez-la auprès de son responsable.
    .try = allod relay list
sign-relay-no-cors = Les téléphones n’ont pas le droit d’appeler { $host }. Son proxy doit transmettre les requêtes OPTIONS, sans ajouter d’en-tête CORS.
    .try = envoyez à son responsable la page « Use or run a relay » du manuel
sign-relay-read-only = Les téléphones ne peuvent rien envoyer par { $host }. Son proxy doit transmettre les requêtes POST, PUT et DELETE.
    .try = envoyez à son responsable la page « Use or run a relay » du manuel
sign-relay-no-secret = Les téléphones ne peuvent pas relever vos réponses sur { $host }. Son proxy doit transmettre l’en-tête « Authorization ».
    .try = envoyez à son responsable la page « Use or run a relay » du manuel
sign-relay-small-posts = Un message volumineux n’est pas parvenu à { $host }. Si cela se reproduit, son proxy doit accepter les requêtes de 5 Mo.
    .try = envoyez à son responsable la page « Use or run a relay » du manuel
sign-relay-no-card = { $host } n’a pas la demande de l’un de vos codes. Laissez Allod tourner, et refaites le test dans une minute.
    .try = allod code list
sign-code-without-relay = L’un de vos codes ne cite aucun de vos relais, et les téléphones ne peuvent pas l’utiliser. Retirez-le, et imprimez-en un nouveau.
    .try = allod code list

sign-site-ok = Les téléphones affichent { $site } comme votre site vérifié.
sign-site-none = Vos clients lisent « Non vérifié » tant que vous n’avez pas fait vérifier votre site.
sign-site-unanswered-since-change = { $site } n’a donné aucune réponse utilisable. Vos codes de comptoir sont refusés si son fichier n’a pas leur clé actuelle, et Allod ne l’y a pas vue.
    .try = ouvrez https://{ $site }/.well-known/allod.json dans un navigateur, et comparez avec allod admin domain
sign-site-unanswered = { $site } n’a donné aucune réponse utilisable en HTTPS à une adresse publique : vos clients lisent « Non vérifié ».
    .try = ouvrez https://{ $site }/.well-known/allod.json dans un navigateur

## Commands.

sign-test-found = { $count ->
    [one] Un problème empêche les téléphones d’utiliser normalement votre affiche.
   *[other] { $count } problèmes empêchent les téléphones d’utiliser normalement votre affiche.
    }
    .try = corrigez ce qui est indiqué ci-dessus, puis allod code test
sign-scan-it = Pour finir, scannez votre affiche imprimée avec un téléphone : Allod ne voit pas ce qui est sur le papier.
help-code-test = Appeler l’application, vos relais et votre site comme le ferait un téléphone, et dire quoi corriger

## The page.

sign-test = Tester mon affiche
sign-test-lead = Allod appelle l’application, vos relais et votre site comme le ferait un téléphone.
sign-part-app = Application
sign-part-relay = Relais
sign-part-site = Votre site
sign-works = Fonctionne
sign-fails = À corriger
sign-unverified = Non vérifié
sign-fix = Modifier
sign-make = Créer mon affiche

## What the publisher proposes.

proposed-title = Recommandé pour cette version
proposed-app = Application
proposed-relays = { $count ->
    [one] Relais
   *[other] Relais
    }
proposed-how = L’éditeur de cette version d’Allod les recommande. Allod ne les contacte qu’avec votre accord.
proposed-use = Les utiliser
proposed-other = Utiliser un autre relais
proposed-app-hint = Cette version d’Allod recommande { $app }. Pour l’utiliser : allod admin app --recommended
proposed-app-ask = Vos codes ouvriront { $app }, dont l’hébergeur pourrait lire ce que vos clients gardent dans l’application. L’utiliser ?
proposed-none = Cette version d’Allod n’en recommande pas : c’est à vous d’en indiquer.
    .try = allod relay add relay.example, ou allod admin app https://app.example
help-relay-add-recommended = Ajouter les relais que recommande l’éditeur de cette version
help-admin-app-recommended = Utiliser l’application que recommande l’éditeur de cette version
