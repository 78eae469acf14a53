markets-too-many = You use { $most } markets already, and Allod uses no more than that.
    .try = allod markets
markets-no-such = { $market } is not one of your markets.
    .try = allod markets
