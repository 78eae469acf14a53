markets-too-many = Vous utilisez déjà { $most } marchés, et Allod n’en utilise pas davantage.
    .try = allod markets
markets-no-such = { $market } ne fait pas partie de vos marchés.
    .try = allod markets
