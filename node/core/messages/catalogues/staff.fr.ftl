## Errors.

staff-refused = Le nom ou le mot de passe est faux, ou ce compte ne fonctionne plus.
    .try = allod admin staff list
staff-unknown = Aucun compte ne s’appelle { $name }.
    .try = allod admin staff list
staff-exists = { $name } a déjà un compte. Pour changer de mot de passe ou de rôle, retirez-le, puis ajoutez-le de nouveau.
    .try = allod admin staff remove { $name }
staff-owner-labels = Il faut être responsable pour changer le nom ou le numéro d’un client.
    .try = demandez à la personne responsable
staff-owner-names-accounts = Il faut être responsable pour indiquer un autre compte bancaire que celui de l’entreprise.
    .try = demandez à la personne responsable
staff-owner-sends-invoice = Il faut être responsable pour envoyer un avoir, une facture rectificative ou un fichier.
    .try = demandez à la personne responsable
staff-bad-name = Il faut un nom ou une adresse e-mail de { $most } octets au plus, qui commence par une lettre ou un chiffre.
    .try = allod admin staff add Lea --role serve
staff-too-many = Vous avez déjà { $most } comptes. C’est la limite.
    .try = allod admin staff remove NOM
node-staff-bad-address = { $address } ne convient pas. Indiquez une seule adresse de cet ordinateur et un port. Derrière un proxy, l’adresse doit être 127.0.0.1.
    .try = allod admin staff open --address 192.168.1.20:8443
node-staff-port = La page ne peut pas être ouverte à l’adresse { $address } : { $why }.
    .try = une autre adresse ou un autre port, par exemple : allod admin staff open --address 192.168.1.20:8444
audit-bad-cursor = Cette position n’existe pas dans la liste.
    .try = allod admin audit
