## Errors.

domain-only-companies = Seule une entreprise peut faire vérifier son site web. Le vôtre permettrait aux entreprises de vous reconnaître.
    .try = allod peer verify --help
domain-bad = « { $name } » n’est pas un nom de site. Un nom avec des accents s’écrit sous sa forme xn--.
    .try = allod admin domain prove shop.example
domain-none = Vous n’avez indiqué aucun site.
    .try = allod admin domain prove --help

## Output.

domain-name = Son nom déclaré est { $name }.
domain-today = Son site est { $site }, vérifié aujourd’hui.
domain-proven = Son site est { $site }, vérifié le { $day }.
domain-stale = Son site est { $site }, non vérifié depuis le { $day }.
domain-denied = Attention : elle présente { $site } comme son site, mais ce site ne le confirme pas.
domain-gone = Attention : elle ne prouve plus que le site { $site } est le sien. La dernière preuve date du { $day }.
domain-silent = Le site qu’elle indique n’a pas répondu. Allod réessaiera.
domain-restore-awaited = Son site, { $site }, n’a pas confirmé cette restauration.
domain-restore-confirmed = { $peer } a restauré ses données à partir d’une sauvegarde. Son site, { $site }, l’a confirmé le { $at }.

## Events.

event-domain-named = { $peer } indique un site, qu’Allod va vérifier
event-peer-unreached = { $peer } est injoignable, et Allod cherche ses adresses sur { $id }
event-domain-gone = { $peer } ne prouve plus que le site { $id } est le sien
event-restore-signed = { $peer } annonce que le site { $id } confirmera sa restauration

## The page.

page-domain-name = Se présente comme « { $name } »
page-domain-line = { $site } ne confirme plus son identité
page-domain-verified = Site vérifié :
page-domain-unverified = Non vérifié
page-domain-lost = { $peer } ne prouve plus son identité
page-domain-notice = Aucun nouveau prêt ne lui est fait sans votre accord.
page-domain-again = Vérifier de nouveau

## Help.

help-admin = Gérer le domaine, le personnel, les clés de passerelle, les systèmes et la base de l’entreprise
help-peer-verify = Vérifier tout de suite le site d’une entreprise ; Allod le fait aussi chaque semaine
help-peer-verify-who = Le nom de l’entreprise
