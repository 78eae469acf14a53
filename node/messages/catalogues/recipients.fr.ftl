# Who else gets a loan, and checks of a person’s age.

recipients-title = Qui d’autre les reçoit
recipients-would-get = { $peer } transmet { $things } à { $name } ({ $site }).
recipients-only-lent = Seul ce que vous prêtez est transmis. Une reprise n’atteindra pas { $names }. Allod n’a pas vérifié qui { $peer } nomme ici.
recipients-exception = Votre oui fait cette seule exception aux conditions : { $peer } peut transmettre ces informations à { $names }.
recipients-clause = Ne les transmettez à personne, sauf à { $names }.
recipients-gave = { $peer } a transmis { $things } à { $name } le { $day }.
recipients-unreported = Vous avez permis à { $peer } de transmettre { $things } à { $name }. Aucune transmission n’en a été signalée.
recipients-beyond = Une reprise n’atteint pas { $name } ({ $site }). Vous pouvez demander directement à { $name } de supprimer vos informations.
recipients-may-have = Vous avez permis à une entreprise de transmettre cette information à { $names }.
recipients-write = Écrire à { $name }
recipients-to-tell = Vous avez transmis { $things } à { $name } ({ $site }) le { $day }. Informez ce destinataire de la demande : Allod ne le fait pas.
page-happened-passed = { $peer } a transmis { $things } à { $names }.
page-happened-may-pass = { $peer } peut transmettre des informations à { $names }.
page-happened-not-reached = Cela n’atteint pas { $names }.
log-granted-naming = { log-granted } ; transmission permise à { $recipients }
log-passed = a transmis { $selectors } à { $recipients }
log-purged-naming = { log-purged }, ce qui n’atteint pas { $recipients }
event-recipients-remain = Cela n’atteint pas ceux à qui { $peer } a transmis ces informations ({ $grant })
receipt-recipient = Transmission permise à :
receipt-exception = Les destinataires que ce prêt nomme sont une exception aux conditions, que la personne a permise pour ce prêt.
checked-you-over = { $peer } a vérifié que vous avez 18 ans ou plus, et conserve le résultat. Une reprise ne l’atteint pas. Vous pouvez lui demander de le supprimer.
checked-you-under = { $peer } a contrôlé votre âge, a constaté que vous aviez moins de 18 ans, et conserve le résultat. Une reprise ne l’atteint pas. Vous pouvez lui demander de le supprimer.
checked-ask-to-delete = Demander la suppression de vos données
checked-needs-new = Une rectification ne change jamais le résultat d’un contrôle de l’âge. Il faut un nouveau contrôle.
