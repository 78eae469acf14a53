code-dead-listed = Les téléphones ne peuvent plus utiliser { $codes } : vous avez retiré tous { $count ->
    [one] ses
   *[other] leurs
} relais. Ajoutez un relais, puis imprimez de nouveaux codes : allod code add
code-not-drawn = { $why ->
        [locale] Le code QR demande un terminal en UTF-8
       *[size] Cette fenêtre est trop petite pour le code QR
    } : ajoutez --png FICHIER
help-any-code = L’identifiant d’un code de comptoir, ou son début
app-none = Sans adresse d’application, l’appareil photo d’un téléphone n’ouvrira rien. Pour la définir : allod admin app URL
app-opens = Vos codes et invitations ouvrent { $app }
app-print-again = Les codes déjà imprimés ne changent pas : réimprimez-les.
app-page-title = Adresse de l’application
app-page-why = Vos codes et invitations ouvrent Allod à cette adresse. Sans elle, l’appareil photo d’un téléphone n’ouvre rien.
app-page-label = Où vos clients trouvent Allod
app-page-trust = Prenez celle des commerces voisins, pas votre site ni celui de votre relais. Qui fournit l’application pourrait lire ce que vos clients y gardent.
app-page-saved = Vos codes et invitations ouvrent désormais cette application.
help-admin-app = Afficher ou définir l’adresse de l’application qu’ouvrent vos codes et invitations
help-admin-app-url = Où vos clients trouvent Allod, par exemple https://app.example ; choisissez un site indépendant
help-admin-app-remove = Retirer l’adresse ; l’appareil photo d’un téléphone n’ouvrira plus rien
