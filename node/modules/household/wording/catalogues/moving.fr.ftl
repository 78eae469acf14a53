## Moving house: where the move stands.

moving-title-waiting = Vous déménagez le { $date }
moving-title-held = Votre déménagement est en attente
moving-title-moved = Votre adresse a changé
moving-title-done = Votre déménagement est terminé
moving-title-cancelled = Votre déménagement est annulé
moving-left = { $count ->
    [0] Vous n’avez plus personne à prévenir.
    [1] Il reste une démarche sur votre liste.
   *[other] Il reste { $count } démarches sur votre liste.
 }
moving-left-cancelled = { $count ->
    [0] Vous n’avez plus personne à prévenir.
    [1] Un organisme croit peut-être encore que vous déménagez.
   *[other] { $count } organismes croient peut-être encore que vous déménagez.
 }
moving-restored = Vous avez restauré une sauvegarde, et vos projets ont pu changer entre-temps. Votre adresse ne changera pas sans votre confirmation.
moving-edited = Votre adresse a été modifiée depuis que vous avez prévu ce déménagement. Allod ne la remplacera pas sans votre confirmation.
moving-effect = Votre adresse changera le { $date }, ou dès qu’Allod sera ensuite lancé et déverrouillé. D’ici là, la nouvelle n’est prêtée à personne et ne figure que dans les lettres qui annoncent le déménagement.
moving-effect-now = Le déménagement étant daté du { $date }, votre adresse changera dès votre confirmation.

## The checklist.

moving-my-bank = La banque de votre compte courant
moving-my-employer = Votre employeur ou votre caisse de retraite
moving-my-insurer = Votre assurance habitation
moving-my-energy = Vos fournisseurs d’énergie et d’eau
moving-is-untold = À prévenir.
moving-is-unaddressed = Pas encore de lettre : il manque le destinataire.
moving-is-draft = Votre lettre est prête à partir.
moving-is-outdated = Vous avez modifié la date ou l’adresse depuis votre annonce.
moving-is-misled = Vous avez annoncé votre déménagement. Signalez qu’il n’aura pas lieu.
moving-is-paused = Votre prêt est suspendu : la nouvelle adresse ne partira qu’une fois le prêt relancé.
moving-is-fixed = Votre prêt ne suit pas les changements : il contient toujours l’ancienne adresse.
moving-is-fixed-later = Votre prêt ne transmettra pas la nouvelle adresse. Vous pourrez l’envoyer après le déménagement.
moving-is-following = Votre prêt suit les changements d’adresse.
moving-is-sent = Vous avez envoyé votre nouvelle adresse.
moving-is-told = Vous avez fait la démarche vous-même.
moving-is-skipped = Vous avez indiqué que c’était inutile.
moving-switched = Votre ancien fournisseur peut envoyer une dernière facture. Prévenez aussi le nouveau.

## Errors.

moving-half-address = Indiquez la rue et la ville, ainsi que le code postal ou la région si ce pays en a.
    .try = allod letter moving --street RUE --postcode CODE --city VILLE --country PAYS --on DATE
moving-long-line = Chaque ligne de l’adresse peut compter jusqu’à { $most } octets.
    .try = une adresse plus courte
moving-needs-day = Indiquez la date de votre déménagement.
    .try = la même commande avec --on DATE
moving-of-company = Seul un particulier peut prévoir un déménagement.
    .try = allod data me --change
moving-already = Cette adresse est déjà la vôtre dans Allod : le changement ne peut être ni reporté ni annulé. Remettez d’abord l’ancienne.
    .try = allod data me --change
moving-none = Aucun déménagement n’est prévu.
    .try = allod letter moving
moving-on-hold = Votre déménagement est en attente. Confirmez-le ou annulez-le avant d’écrire au sujet de votre adresse.
    .try = allod letter moving
moving-not-listed = { $who } ne figure pas sur votre liste.
    .try = allod letter moving
moving-supply = Résiliez la fourniture et relevez le compteur le jour du départ.
moving-supply-guessed = Si c’est un fournisseur du logement, résiliez et relevez le compteur.
moving-supply-follows = L’adresse suit automatiquement, mais il reste à résilier la fourniture et à relever le compteur.
