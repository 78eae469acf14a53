## Help.

help-data-gift = Accepter ou refuser ce que des entreprises vous ont donné
help-data-gift-list = Montrer ce que des entreprises vous ont donné, et si c’est pris en compte
help-data-gift-list-more = Ce qu’on vous donne se lit tout de suite. Cela n’entre dans vos totaux, dans votre liste d’entreprises et dans allod data query qu’après un oui, pour cette entreprise et cette sorte de fiches. La réponse à une de vos demandes n’en a pas besoin. Une entreprise refuse tout ce qu’elle n’a pas accepté d’avance.
help-data-gift-accept = Prendre en compte une sorte de fiches qu’une entreprise vous donne, maintenant et par la suite
help-data-gift-accept-peer = Qui les donne
help-data-gift-accept-kind = La sorte de fiches, par exemple invoice ou transaction
help-data-gift-refuse = Laisser à part une sorte de fiches qu’une entreprise vous a données, et ne plus en accepter
help-data-gift-refuse-peer = Qui les donne
help-data-gift-refuse-kind = La sorte de fiches, par exemple invoice ou transaction

## Output.

gifts-none = Rien n’attend votre accord, et vous n’avez encore rien accepté.
gifts-column-from = De
gifts-column-kind = Sorte
gifts-column-records = Fiches
gifts-column-state = Pris en compte
gifts-state-accepted = oui
gifts-state-waiting = pas encore
gifts-state-refused = non
gifts-next = Pour les voir : allod data list { $kind }
    Pour les prendre en compte : allod data gift accept { $name } { $kind }
    Pour dire non : allod data gift refuse { $name } { $kind }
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
gifts-to-remove = Ce qui est arrivé reste à part. Pour le retirer, cherchez son identifiant avec allod loans --held { $name }, puis : allod loans give-back ID --remove
gifts-not-exported = Ce qu’on vous a donné et que vous n’avez pas accepté n’est pas exporté ({ $count ->
        [one] une fiche
       *[other] { $count } fiches
    }). Pour le voir : allod data gift list
import-skip-waiting-gift = vient d’une entreprise, et n’avait pas votre accord quand le fichier a été créé
import-skip-older-gift = vient d’une entreprise ; pour en tenir compte, utilisez allod import avec --kind { $kind }

## The page.

page-gifts-gave = { $bills ->
    [0] A envoyé { $count ->
        [one] une fiche
       *[other] { $count } fiches
    } « { $kind } »
   *[other] Vous a envoyé { $count ->
        [one] une facture
       *[other] { $count } factures
    }
 }
page-gifts-notice = { $peer } vous a donné quelque chose
page-gifts-apart = Rien n’est pris en compte sans votre accord.
page-gifts-question = { $bills ->
    [0] Accepter les fiches « { $kind } » de { $peer } ?
   *[other] Accepter les factures de { $peer } ?
 }
page-gifts-is-accepted = Accepté
page-gifts-is-refused = Gardé à part
page-gifts-came = Reçu : { $count }
page-gifts-if-yes = { $bills ->
    [0] Ces envois et les suivants comptent dans vos chiffres et vos entreprises.
   *[other] Celles-ci et les suivantes rejoignent vos factures, sans être payées ni approuvées.
}
page-gifts-if-no = Tout reste à part. { $peer } doit arrêter, sauf si l’envoi contient autre chose que vous n’avez pas refusé.
page-gifts-yes = Accepter
page-gifts-accepted = { $bills ->
    [0] Ce que { $peer } envoie sous « { $kind } » compte désormais comme à vous.
   *[other] Vous avez accepté les factures de { $peer }.
 }
page-gifts-refused = { $bills ->
    [0] Ce que { $peer } a envoyé sous « { $kind } » restera à part.
   *[other] Vous avez refusé les factures de { $peer }.
 }
