using NetworkBackend.Formats.Prose;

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
                "Roles removed from colleagues"
            ],
            "sign-in-unlinked" => say["Frakoblede innlogginger", "Fråkopla innloggingar", "Unlinked sign-ins"],
            "sign-ins-ended" => say[
                "Innlogginger fra en tidligere rolle",
                "Innloggingar frå ei tidlegare rolle",
                "Sign-ins from a previous role"
            ],
            "door-links-ended" => say[
                "Lenker til døra fra en tidligere rolle",
                "Lenker til døra frå ei tidlegare rolle",
                "Door links from a previous role"
            ],
            "signed-out-everywhere" => say[
                "Kolleger som ble logget ut overalt",
                "Kollegaer som vart logga ut overalt",
                "Colleagues signed out everywhere"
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
            "page-hidden" => say["Skjulte sider", "Skjulte sider", "Hidden pages"],
            _ when concept == "calendar" => say[
                "Gamle adresser til kalendere",
                "Gamle adresser til kalendrar",
                "Old calendar addresses"
            ],
            "stopped" => say["Stoppede kilder", "Stoppa kjelder", "Stopped sources"],
            "closed-down" => say["Nedlagte sentre", "Nedlagde senter", "Closed centres"],
            "succeeded-by" => say[
                "Sentre som viser til et annet",
                "Senter som viser til eit anna",
                "Centres with a successor"
            ],
            "ended" when concept == "membership" => say[
                "Avsluttede medlemskap",
                "Avslutta medlemskap",
                "Cancelled memberships"
            ],
            "yes-taken-back" or "invitation-declined" => say[
                "Inviterte som ikke er med i et nettverk",
                "Inviterte som ikkje er med i eit nettverk",
                "Declined or withdrawn network invitations"
            ],
            "role-lowered" => say["Endrede roller i nettverk", "Endra roller i nettverk", "Network role changes"],
            "centres-only" => say[
                "Nettverk der bare sentre publiserer",
                "Nettverk der berre senter publiserer",
                "Networks with posting restricted to centres"
            ],
            "network-removed" or "removed-by-network" => say[
                "Tatt ut av et nettverk",
                "Teke ut av eit nettverk",
                "Items removed from a network"
            ],
            "link-erased" => say[
                "Slettede lenker til originaler",
                "Sletta lenker til originalar",
                "Erased links to originals"
            ],
            "original-changed" => say[
                "Saker som er skjult til dere har sett over dem",
                "Saker som er skjulte til de har sett over dei",
                "Updates hidden until you have checked them"
            ],
            "picture-hidden" => say["Bilder som er tatt bort", "Bilete som er tekne bort", "Removed photos"],
            "withdrawn" or "withdrawn-at-source" or "password-set" or "original-removed" or "source-text-erased" => say[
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
                "Updates no longer synced with their website"
            ],
            "members-only" => say["Ikke lenger for alle", "Ikkje lenger for alle", "Updates that are no longer public"],
            "consent-ended" or "invitation-ended" or "co-publisher-removed" => say[
                "Saker som noen ikke er med på",
                "Saker som nokon ikkje er med på",
                "Withdrawn consents and invitations"
            ],
            "abandoned" => say[
                "Felles tekster som er lagt bort",
                "Felles tekstar som er lagde bort",
                "Abandoned joint texts"
            ],
            "party-left" => say[
                "Felles tekster som noen gikk ut av",
                "Felles tekstar som nokon gjekk ut av",
                "Withdrawals from joint texts"
            ],
            "party-taken-off" => say[
                "Felles tekster som noen ble tatt ut av",
                "Felles tekstar som nokon vart tekne ut av",
                "Organisations removed from joint texts"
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
                "Activities that need their time and location re-entered"
            ],
            "unlisted" => say[
                "Aktiviteter som er tatt av listene",
                "Aktivitetar som er tekne av listene",
                "Unlisted activities"
            ],
            "days-closed" or "day-cancelled" or "time-cancelled" or "lost-with-offering" or "closing-applies" => say[
                "Stengte og avlyste dager",
                "Stengde og avlyste dagar",
                "Closures and cancelled dates"
            ],
            "organiser-removed" or "organiser-uninvited" => say[
                "Fjernede arrangører og invitasjoner",
                "Fjerna arrangørar og invitasjonar",
                "Removed organisers and invitations"
            ],
            "organiser-left" or "partner-removed" => say[
                "Arrangører og partnere som gikk ut",
                "Arrangørar og partnarar som gjekk ut",
                "Organisers and partners who withdrew"
            ],
            "mention-declined" => say[
                "Partnere og verter som sa nei",
                "Partnarar og vertar som sa nei",
                "Partners and hosts who declined"
            ],
            "door-link-ended" => say["Stengte dørlenker", "Stengde dørlenker", "Revoked door links"],
            "registration-cancelled" => say["Avmeldinger", "Avmeldingar", "Cancelled sign-ups"],
            "email-corrected" => say["Gamle e-postadresser", "Old e-mail addresses"],
            "phone-corrected" => say["Gamle telefonnumre", "Gamle telefonnummer", "Old phone numbers"],
            "links-ended" or "seat-link-ended" => say[
                "Deltakeres gamle lenker",
                "Gamle lenker til deltakarar",
                "Old participant links"
            ],
            "ended" => say["Avsluttede tilbud", "Avslutta tilbod", "Ended offerings"],
            "turned-private" => say["Privat i kalenderen", "Privat i kalenderen", "Private in the calendar"],
            "paused" => say["Tilbud som har pause", "Tilbod som har pause", "Paused offerings"],
            "edited-out" or "edited-out-at-source" => say[
                "Skjulte tekster, bilder og filer",
                "Skjulte tekstar, bilete og filer",
                "Hidden text, photos and files"
            ],
            "words-removed" or "description-edited" => say["Tømte felt", "Tømde felt", "Cleared fields"],
            "text-erased" or "versions-erased" => say["Slettede tekster", "Sletta tekstar", "Erased text"],
            "person-erased" => say["Slettede kolleger", "Sletta kollegaer", "Erased colleagues"],
            "registration-erased" => say["Slettede deltakere", "Sletta deltakarar", "Erased participants"],
            "note-erased" => say["Slettede svar i påmeldinger", "Sletta svar i påmeldingar", "Erased sign-up answers"],
            "picture-erased" => say["Slettede bilder", "Sletta bilete", "Erased photos"],
            "file-erased" => say["Slettede filer", "Sletta filer", "Erased files"],
            _ => kind,
        };
}
