answers-are-computed = Ce qui se trouve sous « answer » est calculé par Allod. On ne peut ni l’écrire, ni l’importer, ni le retirer.
    .try = allod data short-answers
answers-by-name = Les réponses calculées se demandent et se prêtent une par une, sans *.
    .try = allod data short-answers
answers-once = Une réponse calculée se prête une fois, telle qu’elle est ce mois-ci.
    .try = retirez --mode, ou utilisez --mode once
answers-of-persons = Une entreprise n’a pas de réponses calculées à elle.
    .try = allod ask CLIENT answer/age/over-18 --purpose AgeVerification
answers-unknown = Aucune réponse calculée ne s’appelle { $path }.
    .try = allod data short-answers
answers-not-computed = La réponse { $path } n’a pas encore été calculée.
    .try = allod get { $path }
node-answer-lacks = Pour { $path }, il faut { $missing ->
        [birthday] votre date de naissance, avec l’année.
        [address] votre code postal, et votre pays, par son nom ou ses deux lettres.
        [readings] des relevés d’électricité sur 90 jours des douze mois qui précèdent celui-ci.
        [hourly_readings] des relevés d’électricité à l’heure ou plus fins, sur 90 jours des douze mois qui précèdent celui-ci.
       *[statements] des relevés bancaires pour trois des douze mois qui précèdent celui-ci.
    }
    .try = { $missing ->
        [birthday] allod set contact/me/birthday
        [address] allod set contact/me/postcode contact/me/country
        [statements] téléchargez-les chez votre banque, puis : allod import FICHIER
       *[readings] téléchargez-les chez votre fournisseur ou votre gestionnaire de réseau, puis : allod import FICHIER
    }
import-skip-computed = passerait pour des réponses calculées, que seul Allod produit

source-computed = calculé, sans preuve
answers-leaving = Une réponse est calculée d’après vos propres données, sans preuve. Ces données ne partent pas. Une fois prêté, un chiffre tiré de vos relevés reste le même pour tout le monde jusqu’à la fin du mois.
answers-held = L’Allod de la personne a calculé cette réponse d’après ce qu’elle a saisi ou importé, au premier du mois où elle l’a prêtée. Personne ne l’a prouvée.

answers-unproven-label = { $label } (calculé, sans preuve)
answers-mention = une réponse courte ({ $label })
answers-label-age-over-18 = Majorité
answers-label-age-band = Tranche d’âge
answers-label-home-area = Zone du domicile
answers-label-energy-yearly = Électricité consommée
answers-label-energy-night-share = Électricité consommée la nuit
answers-label-spend-monthly = Dépenses
answers-label-income-monthly = Revenus

answers-adult = 18 ans ou plus
answers-minor = Moins de 18 ans
answers-band = De { $number } à { $last } ans
answers-band-last = { $number } ans ou plus
answers-area = { $country }, code postal commençant par { $start }
answers-yearly = Environ { $number } kWh par an
answers-yearly-least = Moins de { $number } kWh par an
answers-yearly-most = Environ { $number } kWh par an, ou plus
answers-night = Environ { $number } % entre 22 h et 6 h
answers-night-least = Moins de { $number } % entre 22 h et 6 h
answers-monthly = { $has-currency ->
        [yes] Environ { $before }{ $number }{ $after } par mois
       *[no] Environ { $number } par mois, dans une monnaie inconnue
    }
answers-monthly-least = { $has-currency ->
        [yes] Moins de { $before }{ $number }{ $after } par mois
       *[no] Moins de { $number } par mois, dans une monnaie inconnue
    }
answers-monthly-most = { $has-currency ->
        [yes] Environ { $before }{ $number }{ $after } par mois, ou plus
       *[no] Environ { $number } par mois ou plus, dans une monnaie inconnue
    }
