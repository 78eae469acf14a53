//! The address of the phone's app, which codes and invitations open.

operations! {
    /// The app's address.
    GET "/v1/app" ShowApp -> AppJson, is_for_computers = true;

    /// Sets the app's address. Each code and invitation then has a `link`, also the
    /// codes that exist. Printed ones open what they opened before.
    PUT "/v1/app" SetApp(
        /// An `https` origin, such as `https://app.example`, of 128 bytes at most. It has no path,
        /// since the app only starts at the top of a host.
        url: String,
    ) -> AppJson, is_for_computers = true;

    /// Removes the app's address. A phone's camera opens nothing from the codes shown afterwards.
    DELETE "/v1/app" RemoveApp -> AppJson, is_for_computers = true;
}

json_structs! {
    /// Where customers get the phone's app.
    pub struct AppJson {
        /// It ends with `/`. Null if none is set.
        url: Option<String>,
    }
}
