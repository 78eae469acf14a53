## Errors.

agent-no-values = { $peer } ne demande que des informations que vous n’avez pas enregistrées.
    .try = allod request show { $ask }
agent-not-mcp = Cette commande sert au programme de votre assistant, et ce qu’elle a reçu n’est pas du MCP.
    .try = allod assistant show NOM

## Output.

agent-none = Aucun assistant n’est connecté.
    .try = allod assistant add "Mon assistant" --runs-at "cet ordinateur"
agent-added = { $peer } peut maintenant vous demander des informations. Rien n’est encore prêté.
agent-added-gate = Désormais, Allod demande votre phrase de passe à chaque fois, sauf pour status, stop, lock, request decline et take-back. Ne la tapez jamais dans une conversation.
agent-runs-here = Il tourne sur cet ordinateur.
agent-runs-there = Ce qu’il lit part chez { $company }, l’entreprise qui le fait tourner.
agent-see-reads = Ce qu’il a lu cette semaine : allod loans used { $quoted } --since 7d
agent-lines-files = Pour Claude Desktop (claude_desktop_config.json), Cursor ou LM Studio (mcp.json) :
agent-lines-code = Pour VS Code (.vscode/mcp.json) :
agent-lines-terminal = Pour Claude Code ou Codex, tapez une fois sa ligne :
agent-lines-restart = Fermez votre assistant et rouvrez-le après avoir enregistré les lignes.
agent-sandbox = S’il tourne dans un bac à sable, il ne lui faut que le dossier contenant { $socket }
agent-remove-ask = Déconnecter { $peer } et lui reprendre tout ce qu’il a ?
agent-removed = { $peer } est déconnecté. Il ne peut plus rien demander ni lire.
agent-would-get = { $peer } pourrait lire exactement ceci (fin : { $until }) :
agent-quoted = « { $reason } »
agent-own-words = Ce sont ses propres mots. Allod ne peut pas les vérifier.
agent-longer-ask = Prêter à { $peer } pour plus d’une heure (fin : { $until }) ?
agent-longer-needs-terminal = Pour prêter à un assistant pendant plus d’une heure, il faut confirmer dans un terminal.
    .try = la même commande avec --until 1h
agent-lent = { $peer } peut maintenant lire (fin : { $until }). Pour arrêter plus tôt : allod take-back { $quoted }
agent-revoke-ask = Reprendre tout ce que vous prêtez à { $peer } ?
agent-status = Un assistant est connecté : la plupart des commandes demandent votre phrase de passe.

## The page.

agent-yours = Votre assistant
agent-my = Mon assistant
agent-connect = Connecter un assistant
agent-connect-lead = Il demande comme une entreprise, et ne voit que ce que vous prêtez.
agent-not-yet = Vous ne pouvez pas encore connecter d’assistant
agent-here = Sur cet ordinateur
agent-here-means = Ce qu’il lit reste ici, sauf s’il l’envoie ailleurs.
agent-there = Chez une entreprise
agent-there-means = Ce qu’il lit part chez cette entreprise. C’est le cas de la plupart des assistants.
agent-whose = Quelle entreprise ?
agent-more-often = Allod demandera plus souvent votre phrase de passe, pour qu’aucun programme ne dise oui à votre place.
agent-wrong = Ce n’est pas votre phrase de passe. Les majuscules sont-elles verrouillées ?
agent-door = Tapez votre phrase de passe
agent-door-why = Un assistant est connecté : Allod vérifie donc que c’est bien vous qui ouvrez cette page.
agent-keyring-means = Tant que cette case est cochée, aucun assistant ne peut se connecter.
agent-lines = Copiez ces lignes dans votre assistant
agent-lines-lead = Elles vont dans son fichier de réglages, et ne contiennent aucun mot de passe.
agent-lines-where = Où est ce fichier ?
agent-lines-where-is = Dans Claude Desktop, ouvrez Paramètres, Développeur, Modifier la configuration. Dans LM Studio, ouvrez Program, Install, Edit mcp.json. Pour Cursor, c’est .cursor/mcp.json dans votre dossier personnel. S’il contient déjà quelque chose, ajoutez seulement les 4 lignes à partir de « allod », avec une virgule entre les entrées.
agent-lines-typed = Il tourne dans un terminal
agent-lines-again = Lignes de réglage
agent-waiting = Allod attend { $peer }
agent-connected = Connecté
agent-connected-then = Posez-lui une question : il vous demandera ce qu’il lui faut.
agent-asks-for = Demande { $count ->
        [one] { $count } information
       *[other] { $count } informations
    }
agent-summary-regular = Paiements réguliers au { $day }, devinés d’après les paiements importés, les plus chers d’abord :
agent-summary-months = Dépenses et revenus des 24 derniers mois au { $day }, d’après les paiements importés. Un mois peut être incomplet, et les virements qui semblent internes sont écartés :
agent-summary-month = Dépenses du mois { $month } au { $day }, d’après les paiements importés. Le mois peut être incomplet, et les catégories devinées :
agent-summary-none = Rien n’a été trouvé.
agent-summary-more = et { $count } de plus.
agent-summary-sums = { $month } dépensé { $spent }, reçu { $earned }
agent-summary-weekly = « { $name } » { $amount } { $every ->
        [1] par semaine
       *[other] toutes les { $every } semaines
    }, prochain le { $day }
agent-summary-paused = « { $name } » { $amount } par mois, { $every } fois par an, prochain le { $day }
agent-summary-monthly = « { $name } » { $amount } { $every ->
        [1] par mois
        [12] par an
       *[other] tous les { $every } mois
    }, prochain le { $day }
agent-missing = Non renseigné, donc non envoyé
agent-why = Il dit
agent-passphrase = Phrase de passe (seulement pour prêter)
agent-hour = { $minutes ->
        [60] Une heure
        [1] Une minute
       *[other] { $minutes } minutes
    }, jusqu’à { $until }
agent-tonight = Jusqu’à ce soir
agent-as-asked = Jusqu’à { $until }, comme il le souhaite
agent-tomorrow = demain { $clock }
agent-keeps-here = Il peut garder ce qu’il a lu.
agent-keeps-there = { $company } peut garder ce qu’il a lu.
agent-go-on = C’est prêté. Dites à votre assistant de continuer.
agent-read = { $count ->
        [0] Rien de lu
        [one] 1 information lue
       *[other] { $count } informations lues
    } en 7 jours
agent-has = { $count ->
        [0] Rien de prêté
        [one] 1 information jusqu’à { $until }
       *[other] { $count } informations jusqu’à { $until } au plus tard
    }
agent-read-count = { $count ->
        [0] Aucune lecture
        [one] 1 lecture
       *[other] { $count } lectures
    }
agent-holdings = Ce qu’il a
agent-taken-back = Vous avez tout repris.
agent-days = Activité
agent-did-read = Il a lu { $things } ({ $count ->
        [one] une fois
       *[other] { $count } lectures
    }).
agent-was-refused = Il a demandé { $things }. Vous avez dit non.
agent-end = Déconnecter { $peer } ?
agent-end-means = Ses prêts prennent fin, et il ne pourra plus rien demander.
agent-end-do = Déconnecter

## Help.

help-assistant = Connecter, lister ou retirer des assistants IA, qui empruntent comme une entreprise
help-assistant-add = Connecter un assistant et afficher les lignes pour ses réglages
help-assistant-add-name = Le nom que vous lui donnez
help-assistant-add-runs-at = L’entreprise qui fait tourner son modèle, ou « cet ordinateur »
help-assistant-list = Lister vos assistants
help-assistant-show = Afficher à nouveau les lignes pour ses réglages
help-assistant-show-name = Le nom de l’assistant
help-assistant-remove = Déconnecter un assistant et lui reprendre tout
help-assistant-remove-name = Le nom de l’assistant
help-assistant-mcp = Lancer le serveur MCP ; votre assistant exécute lui-même cette commande
help-assistant-mcp-name = Le nom sous lequel vous avez ajouté l’assistant
help-assistant-mcp-socket = Son socket, si un bac à sable le place ailleurs
help-loans-used-since = Seulement depuis ce moment : une date, ou une durée comme 7d
