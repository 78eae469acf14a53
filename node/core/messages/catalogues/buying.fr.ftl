## Errors.

node-quote-requests-bad-category = Les catégories sont energy, phone, insurance, bank, home, moving, vehicles, travel, shopping et other.
    .try = nommez-en une, par exemple --category energy
node-quote-requests-bad-area = Allod doit connaître votre zone : un pays comme FR, ou un département comme FR-69.
    .try = ajoutez --area FR, avec votre pays
node-quote-requests-refused = Votre demande de devis n’a pas été publiée : { $problem ->
        [limit] { $relay } l’a refusée, car l’une de ses limites est atteinte.
       *[refused] { $relay } l’a refusée.
    }
    .try = réessayez demain, ou ajoutez un autre relais qui héberge un marché : allod relay add URL
node-quote-requests-preview-changed = Ce qui partirait a changé depuis que vous l’avez vu, et n’a donc pas été envoyé.
    .try = recommencez, et regardez ce qui partirait maintenant
node-quote-requests-fits-several = L’offre { $id } convient à plusieurs de vos demandes de devis.
    .try = allod offer accept { $id } --quote-request { $quote_request }
node-quote-requests-not-eligible = Vous ne pouvez pas choisir cette offre, car son critère { $answer } n’est pas rempli. L’entreprise n’en sait rien.
    .try = allod offer list { $quote_request }
node-quote-requests-asks-missing = Cette offre demande { $path }, qu’Allod n’a pas. L’entreprise n’en sait rien.
    .try = { $how ->
        [computed] allod data short-answers
       *[typed] allod set { $path }
    }
node-quote-requests-offer-gone = Cette offre a été retirée ou remplacée. L’entreprise n’en sait rien.
    .try = allod offer list { $quote_request }
node-quote-requests-seller-denied = Le site { $domain } ne confirme pas que cette offre est la sienne. Votre choix n’a donc pas été envoyé.
    .try = choisissez une autre offre ; pour masquer celle-ci : allod offer block { $domain }
node-quote-requests-seller-silent = Le site { $domain } n’a pas répondu, et Allod ne peut pas savoir si cette offre est la sienne. Votre choix n’a pas été envoyé.
    .try = vérifiez votre connexion, puis réessayez
node-quote-requests-choice-failed = Votre choix n’a pas abouti, et rien n’a été prêté : { $why ->
        [declined] { $from } a refusé vos conditions.
        [ended] l’offre faite par { $from } a pris fin.
       *[other] il n’a pas pu être conclu avec { $from }.
    }
    .try = allod quote list
quote-requests-price-missing = Il faut le prix de l’offre, ou un fichier qui le contient.
    .try = ajoutez --price "620,00 EUR", ou --file FICHIER
node-quote-requests-not-blocked = { $domain } n’est pas dans votre liste de sites bloqués.
    .try = allod offer blocked
help-any-quote-request = L’identifiant de la demande de devis, ou ses premières lettres
help-any-tell = Une réponse calculée à joindre, comme answer/energy/yearly ; trois au plus
help-any-say = Une phrase que les entreprises pourront lire
