## Help.

help-gifts = Montre ce que des entreprises vous ont donné, et si c’est pris en compte
help-gifts-more = Ce qu’on vous donne se lit tout de suite. Cela n’entre dans vos totaux, dans votre liste d’entreprises et dans allod query qu’après un oui, pour cette entreprise et cette sorte de fiches. La réponse à une de vos demandes n’en a pas besoin. Une entreprise refuse tout ce qu’elle n’a pas accepté d’avance.
help-gifts-accept = Prend en compte une sorte de fiches qu’une entreprise vous donne, maintenant et par la suite
help-gifts-accept-peer = Qui les donne
help-gifts-accept-kind = La sorte de fiches, par exemple invoice ou transaction
help-gifts-refuse = Laisse à part une sorte de fiches qu’une entreprise vous a données, et n’en prend plus
help-gifts-refuse-peer = Qui les donne
help-gifts-refuse-kind = La sorte de fiches, par exemple invoice ou transaction

## Output.

gifts-none = Rien n’attend votre accord, et vous n’avez encore rien accepté.
gifts-column-from = De
gifts-column-kind = Sorte
gifts-column-records = Fiches
gifts-column-state = Pris en compte
gifts-state-accepted = oui
gifts-state-waiting = pas encore
gifts-state-refused = non
gifts-next = Pour les voir : allod list { $kind }
    Pour les prendre en compte : allod gifts accept { $name } { $kind }
    Pour dire non : allod gifts refuse { $name } { $kind }
gifts-came = { $count ->
        [0] { $peer } ne vous a encore donné aucune fiche
        [one] { $peer } vous a donné une fiche
       *[other] { $peer } vous a donné { $count } fiches
    } de la sorte { $kind }.
gifts-ask = Traiter comme les vôtres toutes les fiches de cette sorte que vous donne { $peer }, même plus tard ?
gifts-accepted = Les fiches { $kind } que vous donne { $peer } comptent désormais comme les vôtres. { $count ->
        [0] Rien n’est encore arrivé. Ce qui a été refusé auparavant doit être redonné.
        [one] Il y en a une pour l’instant.
       *[other] Il y en a { $count } pour l’instant.
    }
gifts-refused = Les fiches { $kind } que vous donne { $peer } ne sont pas prises en compte.
gifts-to-remove = Ce qui est arrivé reste à part. Pour le retirer, cherchez son identifiant avec allod loans --held { $name }, puis : allod give-back ID --remove
gifts-not-exported = Ce qu’on vous a donné et que vous n’avez pas accepté n’est pas exporté ({ $count ->
        [one] une fiche
       *[other] { $count } fiches
    }). Pour le voir : allod gifts
import-skip-waiting-gift = vient d’une entreprise, et n’avait pas votre accord quand le fichier a été créé
import-skip-older-gift = vient d’une entreprise ; pour en tenir compte, utilisez allod import avec --kind { $kind }

## The page.

page-gifts-gave = { $peer } vous a donné { $count ->
        [one] une fiche
       *[other] { $count } fiches
    } : { $kind }
page-gifts-billed = { $peer } vous a envoyé { $count ->
        [one] une facture
       *[other] { $count } factures
    }
page-gifts-if-yes-bills = <b>Si vous dites oui,</b> ces factures et les suivantes comptent parmi les vôtres. Cela ne les paie pas, et ne veut pas dire que vous les acceptez.
page-gifts-notice = { $peer } vous a donné quelque chose
page-gifts-apart = Rien n’est pris en compte sans votre accord.
page-gifts-look = Voir et décider
page-gifts-question = Prendre en compte les fiches « { $kind } » données par { $peer } ?
page-gifts-is-accepted = Les fiches « { $kind } » données par { $peer } sont prises en compte
page-gifts-is-refused = Les fiches « { $kind } » données par { $peer } ne sont pas prises en compte
page-gifts-came = { $count ->
        [0] Rien n’est encore arrivé.
        [one] Une fiche est arrivée. Allod ne peut pas vérifier qu’elle est exacte.
       *[other] { $count } fiches sont arrivées. Allod ne peut pas vérifier qu’elles sont exactes.
    }
page-gifts-all = Ce que vous avez reçu
page-gifts-some = En voici quelques-unes
page-gifts-value = { $label } : { $value }
page-gifts-if-yes = <b>Si vous dites oui,</b> ces fiches et les suivantes sont traitées comme les vôtres. Les paiements et les relevés entrent dans vos chiffres, et les bénéficiaires dans votre liste d’entreprises.
page-gifts-if-no = <b>Si vous dites non,</b> elles restent à part, et vous pouvez toujours les lire. Allod dit à { $peer } d’arrêter, sauf si elles arrivent avec autre chose que vous n’avez pas refusé.
page-gifts-to-remove = Pour les supprimer, allez sur la page de l’entreprise.
page-gifts-yes = Oui, en tenir compte
page-gifts-no = Non, les laisser à part
page-gifts-accepted = Les fiches « { $kind } » données par { $peer } sont désormais prises en compte.
page-gifts-refused = Les fiches « { $kind } » données par { $peer } restent à part.
