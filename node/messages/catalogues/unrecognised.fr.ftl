# A company that may have lost the relationship. The page and the commands share these sentences.

unrecognised-title = { $peer } a peut-être perdu sa relation avec vous
unrecognised-why = Depuis le { $since }, l’ordinateur qui répond pour { $peer } dit ne pas vous connaître. Cela arrive quand une entreprise restaure une sauvegarde antérieure à votre relation. Ce peut aussi être l’ordinateur de quelqu’un d’autre : Allod n’a donc mis fin à rien, et continue d’essayer.
unrecognised-loans = Vos prêts courent toujours, mais vos changements ne parviennent pas à { $peer }, qui a peut-être des copies ailleurs. Si vous reprenez quelque chose, écrivez-lui aussi.
unrecognised-request = Votre demande en cours est peut-être perdue elle aussi. Renvoyez-la une fois la relation rétablie, ou écrivez à { $peer } en rappelant la date du premier envoi.
unrecognised-connect = Demandez son code à { $peer }, et reliez-vous de nouveau. La nouvelle relation commence sans aucun prêt.
    .try = allod accept CODE ; si elle a seulement déménagé, ajoutez --moved { $peer }
unrecognised-successor = Depuis, vous avez une relation avec { $successor }, qui se donne le même nom. Si c’est la même entreprise, faites-y vos prêts et vos demandes, puis mettez fin à cette ancienne relation.
    .try = allod forget { $peer }
unrecognised-again = Se relier de nouveau
unrecognised-more = Ce qui s’est passé
unrecognised-line = A peut-être perdu sa liaison avec vous
unrecognised-moved = { $peer } dit avoir seulement déménagé
unrecognised-taken = { $peer } a peut-être perdu sa relation avec vous : écrivez-lui aussi. Allod continue d’essayer.
unrecognised-revoked = { $peer } ne le sait pas, et a peut-être perdu sa relation avec vous. Allod continue d’essayer. { $has-until ->
    [yes] Si elle a encore sa copie, elle peut la lire jusqu’au { $until } au plus tard.
   *[no] Elle a peut-être encore une copie.
 }
    .try = écrivez-lui aussi ; pour en savoir plus : allod peers show { $peer }
unrecognised-check = { $peer } a peut-être perdu sa relation avec vous.
    .try = allod peers show { $peer }
told-unrecognised = { told-word-queued }. { $peer } a peut-être perdu sa relation avec vous. Allod continue d’essayer.
    .try = allod peers show { $peer }
peer-state-unrecognised = ne vous reconnaît pas
