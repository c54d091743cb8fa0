using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Restores;

/// <summary>The headings in the operators' list of what a restore has repeated.</summary>
internal static class RestoreStepWording
{
    public static string HeadingFor(string concept, string kind, PhraseSelector say) =>
        kind switch
        {
            "revoked" => say[
                "Nøkler og innlogginger som er trukket tilbake",
                "Nøklar og innloggingar som er trekte tilbake",
                "Revoked keys and sign-ins"
            ],
            "replaced" => say[
                "Byttede nøkler og brukte lenker",
                "Bytte nøklar og brukte lenker",
                "Replaced keys and used links"
            ],
            "role-removed" => say[
                "Kolleger som mistet en rolle",
                "Kollegaer som mista ei rolle",
                "Colleagues who lost a role"
            ],
            "sign-in-unlinked" => say["Frakoblede innlogginger", "Fråkopla innloggingar", "Unlinked sign-ins"],
            "sign-ins-ended" => say[
                "Innlogginger fra en tidligere rolle",
                "Innloggingar frå ei tidlegare rolle",
                "Sign-ins from an earlier role"
            ],
            "door-links-ended" => say[
                "Lenker til døra fra en tidligere rolle",
                "Lenker til døra frå ei tidlegare rolle",
                "Door links from an earlier role"
            ],
            "signed-out-everywhere" => say[
                "Kolleger som ble logget ut overalt",
                "Kollegaer som vart logga ut overalt",
                "Colleagues who were signed out everywhere"
            ],
            "sign-in-address-ended" => say[
                "Fjernede innloggingsadresser",
                "Fjerna innloggingsadresser",
                "Removed sign-in addresses"
            ],
            "disabled" => say["Webhooker som er slått av", "Webhookar som er slått av", "Disabled webhooks"],
            "secret-replaced" => say[
                "Webhooker med ny hemmelighet",
                "Webhookar med ny løyndom",
                "Webhooks with a new secret"
            ],
            "removed" when concept == "webhook" => say["Fjernede webhooker", "Fjerna webhookar", "Removed webhooks"],
            "removed" when concept == "source" => say["Fjernede kilder", "Fjerna kjelder", "Removed sources"],
            "removed" => say["Fjernede sider", "Fjerna sider", "Removed pages"],
            "stopped" => say["Stoppede kilder", "Stoppa kjelder", "Stopped sources"],
            "closed-down" => say["Nedlagte sentre", "Nedlagde senter", "Centres that closed down"],
            "succeeded-by" => say[
                "Sentre som viser til et annet",
                "Senter som viser til eit anna",
                "Centres with a successor"
            ],
            "ended" when concept == "membership" => say[
                "Avsluttede medlemskap",
                "Avslutta medlemskap",
                "Ended memberships"
            ],
            "yes-taken-back" or "invitation-declined" => say[
                "Inviterte som ikke er med i et nettverk",
                "Inviterte som ikkje er med i eit nettverk",
                "Invited organisations that do not take part in a network"
            ],
            "role-lowered" => say["Endrede roller i nettverk", "Endra roller i nettverk", "Changed roles in networks"],
            "centres-only" => say[
                "Nettverk der bare sentre publiserer",
                "Nettverk der berre senter publiserer",
                "Networks where only centres publish"
            ],
            "network-removed" or "removed-by-network" => say[
                "Tatt ut av et nettverk",
                "Teke ut av eit nettverk",
                "Taken out of a network"
            ],
            "withdrawn" or "withdrawn-at-source" => say[
                "Saker som er trukket tilbake",
                "Saker som er trekte tilbake",
                "Withdrawn updates"
            ],
            "deleted" => say["Slettede utkast", "Sletta utkast", "Deleted drafts"],
            "unscheduled" => say["Stoppet publisering", "Stoppa publisering", "Unscheduled updates"],
            "delayed" => say["Utsatt publisering", "Utsett publisering", "Delayed updates"],
            "mirroring-ended" => say[
                "Saker som ikke lenger følger nettstedet sitt",
                "Saker som ikkje lenger følgjer nettstaden sin",
                "Updates that no longer follow their website"
            ],
            "members-only" => say["Ikke lenger for alle", "Ikkje lenger for alle", "No longer for everybody"],
            "consent-ended" or "invitation-ended" => say[
                "Saker som noen ikke er med på",
                "Saker som nokon ikkje er med på",
                "Ended consents and invitations"
            ],
            "abandoned" => say[
                "Felles tekster som er lagt bort",
                "Felles tekstar som er lagde bort",
                "Abandoned joint texts"
            ],
            "party-left" => say[
                "Felles tekster som noen gikk ut av",
                "Felles tekstar som nokon gjekk ut av",
                "Joint texts that a party left"
            ],
            "party-taken-off" => say[
                "Felles tekster som noen ble tatt ut av",
                "Felles tekstar som nokon vart tekne ut av",
                "Joint texts from which a party was taken off"
            ],
            "lead-handed-over" => say[
                "Felles tekster med ny leder",
                "Felles tekstar med ny leiar",
                "Joint texts with a new lead"
            ],
            "signature-withdrawn" => say[
                "Underskrifter som er trukket",
                "Underskrifter som er trekte",
                "Withdrawn signatures"
            ],
            "cancelled" => say["Avlyste aktiviteter", "Avlyste aktivitetar", "Cancelled activities"],
            "postponed" => say["Utsatte aktiviteter", "Utsette aktivitetar", "Postponed activities"],
            "moved" => say[
                "Aktiviteter som trenger tid og sted på nytt",
                "Aktivitetar som treng tid og stad på nytt",
                "Activities whose time and place must be entered again"
            ],
            "unlisted" => say[
                "Aktiviteter som er tatt av listene",
                "Aktivitetar som er tekne av listene",
                "Unlisted activities"
            ],
            "days-closed" or "day-cancelled" or "closing-applies" => say[
                "Stengte og avlyste dager",
                "Stengde og avlyste dagar",
                "Closed and cancelled days"
            ],
            "organiser-left" or "partner-removed" => say[
                "Arrangører og partnere som gikk ut",
                "Arrangørar og partnarar som gjekk ut",
                "Organisers and partners that left"
            ],
            "mention-declined" => say[
                "Partnere og verter som sa nei",
                "Partnarar og vertar som sa nei",
                "Partners and hosts that said no"
            ],
            "door-link-ended" => say["Stengte dørlenker", "Stengde dørlenker", "Ended door links"],
            "registration-cancelled" => say["Avmeldinger", "Avmeldingar", "Cancelled registrations"],
            "email-corrected" => say["Gamle e-postadresser", "Old e-mail addresses"],
            "phone-corrected" => say["Gamle telefonnumre", "Gamle telefonnummer", "Old telephone numbers"],
            "links-ended" or "seat-link-ended" => say[
                "Deltakeres gamle lenker",
                "Gamle lenker til deltakarar",
                "Old links of participants"
            ],
            "ended" => say["Avsluttede tilbud", "Avslutta tilbod", "Ended offerings"],
            "paused" => say["Tilbud som har pause", "Tilbod som har pause", "Paused offerings"],
            "words-removed" => say["Tømte felt", "Tømde felt", "Emptied fields"],
            "text-erased" or "versions-erased" => say["Slettede tekster", "Sletta tekstar", "Erased texts"],
            "person-erased" => say["Slettede kolleger", "Sletta kollegaer", "Erased colleagues"],
            "registration-erased" => say["Slettede deltakere", "Sletta deltakarar", "Erased participants"],
            "note-erased" => say[
                "Slettede svar i påmeldinger",
                "Sletta svar i påmeldingar",
                "Erased answers in sign-ups"
            ],
            "picture-erased" => say["Slettede bilder", "Sletta bilete", "Erased pictures"],
            "file-erased" => say["Slettede filer", "Sletta filer", "Erased files"],
            _ => kind,
        };
}
