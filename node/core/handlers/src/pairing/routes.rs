//! Routes that take a pairing from invitation to confirmation: `/v1/invitations`, `/v1/accept` and
//! `/v1/pairings`.
//!
//! A client waits for the next stage with a long poll. A poll that times out returns the last stage
//! seen, and the client asks again.

use std::{collections::VecDeque, sync::Mutex, time::Duration};

use allod_api::{
    AcceptInvitation, CancelInvitations, ConfirmPairing, Invite, InvitedJson, LONG_POLL,
    ListInvitations, MovedJson, PairingJson, PlannedAskJson, ReportMove, ShowPairing, Time,
    convert_all,
};
use allod_messages::failure::error_json;
use allod_protocol::{
    model::{
        id::InvitationId,
        limits::{GRANT_DURATION_MAX, INVITATION_LIFETIME},
        refusal::Refusal,
    },
    peer::pairing::{
        app_address::ShowAppAddress,
        invitation::{Scanned, parse_scanned},
    },
    step::command::{self, PairingAsk, PairingStage, PairingView, WordsComparison},
};
use allod_runtime::{failure::Failure, limits::PAIRINGS_SHOWN_MAX, system::locked};

use super::{
    links::app_link,
    relay_consent::{allow_dialling, explain_silence},
};
use crate::{
    devices,
    index::customer_numbers::link_queued,
    server::{
        Api, Reply, Routes, bad_parameter,
        input::{parse_asked_selectors, require_mode_for, require_purpose},
        parse_optional_timestamp,
    },
};

pub fn routes() -> Routes {
    routes!(
        "pairing",
        [
            invite,
            invitations = |ListInvitations {}| Ok(command::Invitations {}),
            cancel = |CancelInvitations {}| Ok(command::CancelInvitations {}),
            accept,
            moved,
            pairing,
            confirm
        ]
    )
}

/// Parses an ask's paths, purpose, time and mode. The engine checks the rest.
pub fn parse_planned_ask(ask: PlannedAskJson) -> Reply<Box<PairingAsk>> {
    if let Some(seconds) = ask.lasts_s
        && !(1..=GRANT_DURATION_MAX.as_secs()).contains(&seconds)
    {
        return Err(bad_parameter(
            "lasts_s",
            "must be from a second to a hundred years",
        ));
    }

    let required = parse_asked_selectors(&ask.selectors)?;
    let optional = parse_asked_selectors(&ask.optional)?;
    let mode = require_mode_for(ask.mode.as_ref(), [&required, &optional])?;
    Ok(Box::new(PairingAsk {
        required,
        optional,
        purpose: require_purpose(&ask.purpose)?,
        reason: ask.reason,
        benefit: ask.benefit,
        until: parse_optional_timestamp(&ask.until)?,
        duration: ask.lasts_s.map(Duration::from_secs),
        mode,
        terms: ask.terms,
    }))
}

/// Converts a pairing to JSON. Unlike the plain `From` conversion, it fills in `error` if the
/// pairing was ended by a refusal.
pub fn pairing_json(mut pairing: PairingView) -> PairingJson {
    let refusal = pairing.ended.take();
    PairingJson {
        error: refusal.and_then(|refusal| error_body(refusal.into())),
        ..pairing.into()
    }
}

fn error_body(failure: Failure) -> Option<serde_json::Value> {
    serde_json::to_value(error_json(&failure).error).ok()
}

/// The last view of each pairing, which a long poll returns when it times out.
#[derive(Default)]
pub struct LastViews(Mutex<VecDeque<(InvitationId, PairingJson)>>);

impl LastViews {
    /// Remembers a pairing's view, and forgets the oldest if there are too many.
    pub fn remember(&self, id: InvitationId, view: &PairingJson) {
        let mut views = locked(&self.0);
        views.retain(|(other, _)| *other != id);
        if views.len() >= PAIRINGS_SHOWN_MAX {
            views.pop_front();
        }
        views.push_back((id, view.clone()));
    }

    /// Returns the last remembered view of the pairing `id`. If there is none, it returns a view
    /// with only the id and the stage that the caller has `seen`.
    pub fn last(&self, id: InvitationId, seen: PairingStage) -> PairingJson {
        let views = locked(&self.0);
        let known = views
            .iter()
            .find(|(other, _)| *other == id)
            .map(|(_, view)| view.clone());
        known.unwrap_or_else(|| PairingJson {
            id: id.to_full_string(),
            stage: seen.into(),
            confirmed: seen >= PairingStage::Waiting,
            ..PairingJson::default()
        })
    }

    /// Forgets all views when the node is locked.
    pub fn clear(&self) {
        locked(&self.0).clear();
    }
}

/// Converts a pairing to JSON, with whether it links a device, and caches that in [`LastViews`] for
/// a long poll that times out.
fn remember_pairing(api: &Api, pairing: PairingView) -> PairingJson {
    let id = pairing.id;
    let view = PairingJson {
        device: devices::is_device_pairing(api, id),
        ..pairing_json(pairing)
    };
    api.state::<LastViews>().remember(id, &view);
    view
}

fn parse_invitation_id(text: &str) -> Reply<InvitationId> {
    InvitationId::parse(text).ok_or_else(|| Refusal::NoSuchPairing {}.into())
}

/// Handles `POST /v1/invitations`.
pub async fn invite(api: Api, request: Invite) -> Reply<InvitedJson> {
    if request.device {
        devices::require_person(&api)?;
    }

    let lifetime = request
        .expires_s
        .map_or(INVITATION_LIFETIME, Duration::from_secs);
    let ask = request.ask.map(parse_planned_ask).transpose()?;
    let app = api.output(ShowAppAddress).await?;
    let invite = command::Invite {
        lifetime,
        account: request.account,
        customer: request.customer,
        ask,
    };

    let (id, text, expires) = api.output(invite).await?;
    if request.device {
        devices::register_device_pairing(&api, id);
    }

    let link = app_link(app.as_deref(), &text);
    Ok(InvitedJson {
        id: id.to_full_string(),
        link,
        invitation: text,
        device: request.device,
        expires: Time(expires),
    })
}

/// Handles `POST /v1/accept`, which begins a pairing from a scanned invitation. With `device`, the
/// other node is to become one of the person's own devices.
async fn accept(api: Api, request: AcceptInvitation) -> Reply<PairingJson> {
    // The engine refuses a text that is not an invitation.
    let scanned = parse_scanned(&request.text).ok();
    if request.device {
        devices::require_person(&api)?;
    }
    match &scanned {
        Some(Scanned::Code(_)) if request.device => return Err(Refusal::NotADevice {}.into()),
        Some(Scanned::Code(_)) => return Err(Refusal::CodeNeedsCheckIn {}.into()),
        Some(invitation) => allow_dialling(&api, invitation, &request.relays).await?,
        None => {}
    }

    let explain = |failure| match &scanned {
        Some(scanned) => explain_silence(failure, scanned, &scanned.relays_for(api.platform())),
        None => failure,
    };
    let accept = command::Accept {
        text: request.text,
        petname: request.name,
    };
    let pairing = api.output(accept).await.map_err(explain)?;
    if request.device {
        devices::register_device_pairing(&api, pairing.id);
    }

    let error = pairing
        .ended
        .clone()
        .and_then(|refusal| error_body(explain(refusal.into())));
    Ok(PairingJson {
        error,
        ..remember_pairing(&api, pairing)
    })
}

/// Handles `POST /v1/peers/{name}/moved`, which looks for a known peer at the addresses of a new
/// invitation. Nothing changes unless the peer proves itself there.
async fn moved(api: Api, request: ReportMove) -> Reply<MovedJson> {
    let scanned = parse_scanned(&request.text)?;
    allow_dialling(&api, &scanned, &request.relays).await?;
    let ((peer, addresses), deliveries) = api
        .run(command::Moved {
            text: request.text,
            peer: request.name,
        })
        .await?;
    Ok(MovedJson {
        peer,
        addresses,
        deliveries: convert_all(deliveries),
    })
}

/// Handles `GET /v1/pairings/{id}`. It is a long poll that waits until the pairing is past the
/// stage `seen`, and returns the last known view if it times out.
async fn pairing(api: Api, ShowPairing { id, seen }: ShowPairing) -> Reply<PairingJson> {
    let id = parse_invitation_id(&id)?;
    let seen = seen.unwrap_or(PairingStage::Open);

    let next_stage = api.output(command::AwaitPairing { id, seen });
    match api.system().timeout(LONG_POLL, next_stage).await {
        Some(pairing) => Ok(remember_pairing(&api, pairing?)),
        None => Ok(PairingJson {
            device: devices::is_device_pairing(&api, id),
            ..api.state::<LastViews>().last(id, seen)
        }),
    }
}

/// Handles `POST /v1/pairings/{id}/confirm`, by which the user says whether both sides show the
/// same six words. If the pairing links a device, the peer is marked as a device first.
async fn confirm(api: Api, ConfirmPairing { id, body }: ConfirmPairing) -> Reply<PairingJson> {
    let words = if body.same {
        WordsComparison::Same
    } else {
        WordsComparison::Different
    };
    let id = parse_invitation_id(&id)?;
    if let Some(account) = body.account {
        api.output(command::AgreeToAccount { id, account }).await?;
    }

    if body.same && devices::is_device_pairing(&api, id) {
        // Words that nobody has fetched can't have been compared. The id holds even if the peer was
        // renamed since.
        let last_view = api.state::<LastViews>().last(id, PairingStage::Open);
        let peer = last_view.person.ok_or(Refusal::NoSuchPairing {})?;
        devices::mark_as_device(&api, id, peer).await?;
    }

    let pairing = confirm_words(&api, id, words).await?;
    Ok(remember_pairing(&api, pairing))
}

/// Says whether the words of a pairing are the same. A known customer who gets her first number by
/// it is linked to the records that carry that number.
pub async fn confirm_words(
    api: &Api,
    id: InvitationId,
    words: WordsComparison,
) -> Reply<PairingView> {
    let pairing = api.output(command::Confirm { id, words }).await?;
    if pairing.is_returning && pairing.stage == PairingStage::Paired {
        // The pairing is done even if this fails.
        let _ = link_queued(api).await;
    }
    Ok(pairing)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_id_reads_from_its_long_form_and_from_nothing_else() {
        let id = InvitationId::from_bytes([0xa7; 16]);
        let long = id.to_full_string();
        assert_eq!(InvitationId::parse(&long), Some(id));

        for text in [
            &long[..long.len() - 1],
            &format!("{long}0"),
            &long.to_uppercase(),
            "v-",
            "",
            &id.short(),
        ] {
            assert_eq!(InvitationId::parse(text), None, "{text}");
        }
    }

    #[test]
    fn whoever_waits_for_a_pairing_hears_how_many_others_tried() {
        let view = PairingView {
            id: InvitationId::from_bytes([1; 16]),
            stage: PairingStage::Comparing,
            peer: None,
            words: Vec::new(),
            emoji: Vec::new(),
            ended: None,
            others_tried: 2,
            account: None,
            person: None,
            customer: None,
            is_returning: false,
            relays: Vec::new(),
        };
        assert_eq!(pairing_json(view).others_tried, 2);
    }

    #[test]
    fn a_wait_that_ran_out_shows_what_was_shown_last() {
        let shown = LastViews::default();
        let id = InvitationId::from_bytes([1; 16]);
        assert_eq!(
            shown.last(id, PairingStage::Waiting).stage,
            PairingStage::Waiting
        );

        let mut view = shown.last(id, PairingStage::Comparing);
        view.words = vec!["abaca".to_owned()];
        shown.remember(id, &view);
        assert_eq!(shown.last(id, PairingStage::Comparing).words, ["abaca"]);

        for number in 0..PAIRINGS_SHOWN_MAX {
            shown.remember(
                InvitationId::from_bytes([u8::try_from(number + 2).unwrap(); 16]),
                &view,
            );
        }
        assert!(shown.last(id, PairingStage::Comparing).words.is_empty());
    }
}
