## Les réponses calculées.

help-data-short-answers = Montrer les réponses arrondies, comme « 18 ans ou plus », à prêter à la place de vos données
help-data-short-answers-more = Allod les calcule sur cet ordinateur, au premier du mois. Leurs chemins se lisent, se demandent et se prêtent comme les autres. Elles se prêtent une fois, personne ne les a prouvées, et qui en reçoit une ne voit pas ce qui a servi au calcul.
answers-fixed = envoyée ce mois-ci

answers-place = Réponses courtes
## Les réponses calculées.

answers-column-label = Sujet
answers-as-of = Elles sont calculées au { $day }, d’après les douze mois précédents, et personne ne les a prouvées. Une fois envoyé, un chiffre tiré de vos relevés reste le même pour tout le monde jusqu’à la fin du mois.
answers-for-companies = Vous pouvez les demander à un client. C’est son Allod qui les calcule, et personne ne les a prouvées.
answers-from-age-band = D’après votre date de naissance
answers-from-home-area = D’après votre pays et votre code postal
answers-from-energy-yearly = D’après vos relevés, ou la consommation saisie
answers-from-energy-night-share = D’après vos relevés horaires
answers-from-spend-monthly = D’après vos relevés bancaires
answers-page-lead = Prêtez « 18 ans ou plus » plutôt que votre date de naissance.
answers-page-holder = Prêté à { $peer } en { $month }
answers-page-lacks = Il manque { $missing ->
        [birthday] votre date de naissance, avec l’année
        [address] votre code postal ou votre pays
        [readings] 90 jours de relevés d’électricité sur les 12 derniers mois complets
        [hourly_readings] 90 jours de relevés horaires sur les 12 derniers mois complets
       *[statements] des relevés bancaires pour trois des 12 derniers mois complets
    }
answers-page-fill = Compléter
