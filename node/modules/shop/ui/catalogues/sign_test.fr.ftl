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
