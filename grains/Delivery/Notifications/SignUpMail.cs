using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Formats.Prose;
using static NetworkBackend.Activities.ParticipantMail;

namespace NetworkBackend.Notifications;

/// <summary>
/// Creates the e-mails to people who registered for an activity without an API key. Each contains their private link. A
/// family may read the subject and the first lines on a locked telephone, so the e-mail never says what the activity
/// is.
/// </summary>
internal static class SignUpMail
{
    /// <summary>The type of the message that offers a seat.</summary>
    public const string Offered = "registration.offered";

    /// <summary>The type of the message that a sign-up has ended.</summary>
    public const string Cancelled = "registration.cancelled";

    /// <summary>
    /// Replaces <see cref="Cancelled"/> if the same person has another sign-up with the same mailbox, and is about that
    /// sign-up.
    /// </summary>
    public const string DuplicateEnded = "registration.duplicate_ended";

    /// <summary>Replaces the confirmation if the same name and mailbox are signed up already.</summary>
    public const string SignedUpAgain = "registration.signed_up_again";

    private const string Seated = "registration.seated";

    /// <summary>False if the message would say what no longer holds, or comes after the activity.</summary>
    public static bool IsStillRelevant(string type, MailedSchedule schedule, RegistrationView registration)
    {
        var activity = schedule.Activity;
        var now = schedule.Now;
        var end = activity.Ends ?? activity.Starts;
        var isToCome =
            activity.State == ActivityState.Postponed
            || end is null
            || end > now
            || (type == Reshaped && registration.Changed?.At > end);
        if (type is NewLink or LostLink)
        {
            return true;
        }

        if (registration.IsMuted && type != SignedUp)
        {
            return false;
        }

        return type switch
        {
            Thanks => registration.State == RegistrationState.Attended,
            _ when TextHashOf(type) is not null => registration.State
                is RegistrationState.Registered
                    or RegistrationState.Attended,
            _ when !isToCome => false,
            Tomorrow => registration.State is RegistrationState.Registered or RegistrationState.Attended
                && activity.State is ActivityState.Confirmed or ActivityState.Open or ActivityState.Full
                && schedule.NextOrLastOccurrence.Starts > now
                && schedule.DaysUntilNext <= 1,
            SignedUp or Reshaped => registration.State != RegistrationState.Cancelled,
            Offered => registration.State == RegistrationState.Offered,
            Seated => registration.State == RegistrationState.Registered,
            Cancelled => registration.State == RegistrationState.Cancelled,
            _ => false,
        };
    }

    /// <summary>Returns the subject and the text.</summary>
    /// <param name="type">The type of the notification.</param>
    /// <param name="schedule">The activity and its days.</param>
    /// <param name="registration">The recipient's registration.</param>
    /// <param name="code">The code of the private link.</param>
    /// <param name="site">The public URL of this installation.</param>
    /// <param name="message">The organisers' message, if it is one.</param>
    /// <param name="language">The language in which they signed up; null for that of the activity.</param>
    public static (string Subject, string Text) Compose(
        string type,
        MailedSchedule schedule,
        RegistrationView registration,
        string code,
        string site,
        string? message = null,
        string? language = null
    )
    {
        var activity = schedule.Activity;
        PhraseSelector say = new(language ?? activity.Profile.Language);
        var online = say["på nett", "online"];
        var place =
            registration.Mode == AttendanceMode.Digital
                ? online
                : schedule.NextOrLastOccurrence.Place.Line ?? schedule.NextOrLastOccurrence.Place.Town;
        var time = activity.Starts is null ? null : MailDates.FormatTime(schedule.NextOrLastOccurrence.Starts, say);
        var (news, lead) = SubjectWordAndFirstSentence(type, schedule, registration, say);

        // Many read nothing but the line in their list of e-mails. The place is not in it, because that often names the
        // centre.
        var what = $"{say["avtale", "appointment"]} {time}".TrimEnd();
        var appointment = registration.Mode == AttendanceMode.Digital ? $"{what}, {online}" : what;
        var subject = news is null
            ? $"{char.ToUpperInvariant(appointment[0])}{appointment[1..]}"
            : $"{news}: {appointment}";
        if (type is Reshaped or SignedUp && ChangeHeadline.Of(schedule, say) is { } headline)
        {
            (subject, lead) = headline;
        }

        // A change can bring an offer, which lapses unless she answers.
        if (type == Reshaped && registration.OfferExpires is not null && !schedule.IsCancelledOrPostponed)
        {
            var offer = say[
                "Det er en ledig plass til deg, og du må svare.",
                "Det er ein ledig plass til deg, og du må svare.",
                "A place is available for you, and you need to reply."
            ];
            lead = $"{offer} {lead}";
        }

        var canCancel =
            type != Thanks
            && activity.State != ActivityState.Cancelled
            && registration.State != RegistrationState.Cancelled;
        string[] text =
        [
            lead,
            PrivateLinkUrl(site, activity.Id, code, say),
            "",
            .. DetailLines(type, schedule, registration, time, place, say),
            .. message is null ? [] : new[] { $"\n{OrganisersMessageHeading(say)}\n{message}" },
            .. BringsNewCalendarAddress(type, registration) ? new[] { $"\n{NewCalendarAddressNotice(say)}" } : [],
            "",
            DoNotReplyNotice(canCancel, say),
            .. schedule.Telephone is { } telephone ? new[] { CallUsNotice(telephone, say) } : [],
            "",
        ];
        return (subject, string.Join('\n', text));
    }

    /// <summary>The paragraph with the link of a further sign-up of the same mailbox.</summary>
    public static string OtherSignUpParagraph(
        string site,
        ActivityId activity,
        string code,
        RegistrationState state,
        PhraseSelector say
    )
    {
        var label =
            state == RegistrationState.Cancelled
                ? say["En avsluttet påmelding", "Ei avslutta påmelding", "A cancelled sign-up"]
                : say["En påmelding til", "Ei påmelding til", "Another sign-up"];
        return $"\n{label}:\n{PrivateLinkUrl(site, activity, code, say)}\n";
    }

    private static string PrivateLinkUrl(string site, ActivityId activity, string code, PhraseSelector say)
    {
        var query = say.Language is "nn" or "en" ? $"?sprak={say.Language}" : "";
        return $"{site}/pamelding/{activity}/{code}{query}";
    }

    /// <summary>A corrected e-mail address gets the new link in a confirmation.</summary>
    private static bool BringsNewCalendarAddress(string type, RegistrationView registration) =>
        type is NewLink or SignedUp or SignedUpAgain
        && registration is { HasNewCalendarAddress: true, State: not RegistrationState.Cancelled };

    private static string NewCalendarAddressNotice(PhraseSelector say) =>
        say[
            "Har du avtalen i kalenderen din? Den gamle kalenderadressen er stengt. Slett den, og hent den nye på siden din.",
            "Har du avtala i kalenderen din? Den gamle kalenderadressa er stengd. Slett ho, og hent den nye på sida di.",
            "If you have subscribed in your calendar, that address has been deactivated. Delete it, and get the new one from your page."
        ];

    /// <summary>A reply goes to the operator, because a Reply-To would name the centre.</summary>
    private static string DoNotReplyNotice(bool canCancel, PhraseSelector say) =>
        canCancel
            ? say[
                "Svar på denne e-posten kommer ikke fram til arrangøren, så bruk lenken over hvis du vil melde deg av.",
                "Svar på denne e-posten kjem ikkje fram til arrangøren, så bruk lenka over om du vil melde deg av.",
                "The organisers will not see replies to this e-mail. Use the link above to cancel."
            ]
            : say[
                "Svar på denne e-posten kommer ikke fram til arrangøren.",
                "Svar på denne e-posten kjem ikkje fram til arrangøren.",
                "The organisers will not see replies to this e-mail."
            ];

    /// <summary>Without the centre's name, which would tell others what the appointment is.</summary>
    private static string CallUsNotice(string telephone, PhraseSelector say) =>
        say[
            $"Lurer du på noe? Ring oss på {telephone}.",
            $"Lurer du på noko? Ring oss på {telephone}.",
            $"Any questions? Call us on {telephone}."
        ];

    private static string AskToChoose(string deadline, PhraseSelector say) =>
        say[
            $"Velg innen {deadline} om du fortsatt vil være med. Bruk lenken over.",
            $"Vel innan {deadline} om du framleis vil vere med. Bruk lenka over.",
            $"Please choose by {deadline} whether you still want to take part. Use the link above."
        ];

    private static string ConsequenceOfSilence(RegistrationView registration, PhraseSelector say) =>
        registration.MustChoose
            ? say[
                "Svarer du ikke, blir du meldt av.",
                "Svarar du ikkje, blir du meld av.",
                "If you do not choose, your sign-up will be cancelled."
            ]
            : say[
                "Svarer du ikke, gjelder påmeldingen som før.",
                "Svarar du ikkje, gjeld påmeldinga som før.",
                "If you do not choose, your sign-up stays as it is."
            ];

    private static string OrganisersMessageHeading(PhraseSelector say) =>
        say["Beskjed fra dem som arrangerer:", "Beskjed frå dei som arrangerer:", "A message from the organisers:"];

    /// <summary>What happened, in a word for the subject and in the first sentence.</summary>
    private static (string? News, string Lead) SubjectWordAndFirstSentence(
        string type,
        MailedSchedule schedule,
        RegistrationView registration,
        PhraseSelector say
    )
    {
        return (type, schedule.Activity.State) switch
        {
            _ when TextHashOf(type) is not null => (
                say["Beskjed", "Message"],
                say[
                    "Du har fått en beskjed om avtalen. Den står lenger nede. Her er siden din:",
                    "Du har fått ein beskjed om avtala. Han står lenger nede. Her er sida di:",
                    "There is a message below about your appointment. View your sign-up here:"
                ]
            ),
            (NewLink, _) => (
                say["Ny lenke", "New link"],
                say[
                    "Siden din har fått en ny lenke. Den gamle virker ikke mer:",
                    "Sida di har fått ei ny lenke. Den gamle verkar ikkje meir:",
                    "Here is the new link to your sign-up. The old one no longer works:"
                ]
            ),
            (LostLink, _) => (
                say["Lenken din", "Lenka di", "Your link"],
                say[
                    "Noen har bedt om lenken til siden din. Bare du får den:",
                    "Nokon har bede om lenka til sida di. Berre du får ho:",
                    "Someone requested the link to your sign-up. We have not sent it to anyone else:"
                ]
            ),
            (Tomorrow, _) when schedule.NextOrLastOccurrence.State == OccurrenceState.RingFirst => (
                say["Ring først", "Call first"],
                say[
                    "Det er ikke sikkert at avtalen blir noe av. Ring før du kommer. Nummeret står her:",
                    "Det er ikkje sikkert at avtala blir noko av. Ring før du kjem. Nummeret står her:",
                    "Your appointment may not go ahead, so please call before you come. You will find the number here:"
                ]
            ),
            (Tomorrow, _) when schedule.DaysUntilNext == 0 => (
                say["I dag", "Today"],
                say[
                    "Husk avtalen i dag. Kan du ikke komme, så si fra her:",
                    "Hugs avtala i dag. Kan du ikkje kome, så sei frå her:",
                    "Your appointment is today. If you cannot make it, please let us know:"
                ]
            ),
            (Tomorrow, _) => (
                say["I morgen", "I morgon", "Tomorrow"],
                say[
                    "Husk avtalen i morgen. Kan du ikke komme, så si fra her:",
                    "Hugs avtala i morgon. Kan du ikkje kome, så sei frå her:",
                    "Your appointment is tomorrow. If you cannot make it, please let us know:"
                ]
            ),
            (Thanks, _) when registration.HasTooFewDays => (
                say["Takk", "Thank you"],
                say[
                    "Takk for at du var med. Her kan du si hva du synes:",
                    "Takk for at du var med. Her kan du seie kva du synest:",
                    "Thank you for taking part. You can give feedback here:"
                ]
            ),
            (Thanks, _) => (
                say["Takk", "Thank you"],
                say[
                    "Takk for at du var med. Her kan du si hva du synes, og laste ned et bevis:",
                    "Takk for at du var med. Her kan du seie kva du synest, og laste ned eit bevis:",
                    "Thank you for taking part. You can give feedback and download your certificate here:"
                ]
            ),
            (SignedUp or Reshaped, ActivityState.Cancelled) => (
                say["Avlyst", "Cancelled"],
                say[
                    "Avtalen er avlyst. Du trenger ikke å komme.",
                    "Avtala er avlyst. Du treng ikkje å kome.",
                    "Your appointment has been cancelled, so there is no need to come."
                ]
            ),
            (SignedUp or Reshaped, ActivityState.Postponed) => (
                say["Utsatt", "Utsett", "Postponed"],
                say[
                    "Avtalen er utsatt. Vi sender en ny tid når vi har den.",
                    "Avtala er utsett. Vi sender ei ny tid når vi har ho.",
                    "Your appointment has been postponed. We will send you the new time as soon as we have it."
                ]
            ),
            (Reshaped, _) => (
                say["Endret", "Endra", "Changed"],
                say[
                    "Noe er endret. Se hva som gjelder nå, og om du må velge:",
                    "Noko er endra. Sjå kva som gjeld no, og om du må velje:",
                    "Your appointment has changed. Check the new details and see whether you need to respond:"
                ]
            ),
            (Offered, _) => (
                say["Ledig plass", "Place available"],
                say[
                    "Det er en ledig plass til deg. Si ja eller nei her:",
                    "Det er ein ledig plass til deg. Sei ja eller nei her:",
                    "A place has become available for you. Accept or decline it here:"
                ]
            ),
            (Seated, _) => (
                say["Du har plass", "You have a place"],
                say["Du har fått plass:", "Your place is confirmed:"]
            ),
            (DuplicateEnded, _) => (
                say["Fortsatt påmeldt", "Framleis påmeld", "Still signed up"],
                say[
                    "Du var påmeldt flere ganger, og én påmelding er avsluttet. Denne gjelder fortsatt:",
                    "Du var påmeld fleire gonger, og éi påmelding er avslutta. Denne gjeld framleis:",
                    "You were signed up more than once, so one sign-up was cancelled. This one is still valid:"
                ]
            ),
            // If she cancelled a stranger's sign-up herself, the stranger would learn that she has her own.
            (SignedUpAgain, _) => (
                say["Påmeldt flere ganger", "Påmeld fleire gonger", "Signed up more than once"],
                say[
                    "Du er påmeldt flere ganger med samme navn og e-post. Var det ikke deg, så ring senteret før du endrer noe. Her er den nye:",
                    "Du er påmeld fleire gonger med same namn og e-post. Var det ikkje deg, så ring senteret før du endrar noko. Her er den nye:",
                    "This name and address were signed up again. If it was not you, call the centre before you change anything. Here is the new sign-up:"
                ]
            ),
            (Cancelled, _) => (
                say["Avsluttet", "Avslutta", "Sign-up cancelled"],
                say["Påmeldingen din er avsluttet:", "Påmeldinga di er avslutta:", "Your sign-up has been cancelled:"]
            ),
            _ when registration.State == RegistrationState.Waitlisted => (
                say["Venteliste", "Waiting list"],
                say[
                    "Vi har fått påmeldingen din. Du står på venteliste, og får beskjed hvis det blir plass:",
                    "Vi har fått påmeldinga di. Du står på venteliste, og får beskjed om det blir plass:",
                    "Thank you for signing up. You are on the waiting list, and we will let you know if a place becomes available:"
                ]
            ),
            _ => (
                null,
                say[
                    "Vi har fått påmeldingen din. Her ser du om du har plass:",
                    "Vi har fått påmeldinga di. Her ser du om du har plass:",
                    "Thank you for signing up. Follow this link to see whether you have a place:"
                ]
            ),
        };
    }

    /// <summary>The lines after the link.</summary>
    private static IEnumerable<string> DetailLines(
        string type,
        MailedSchedule schedule,
        RegistrationView registration,
        string? time,
        string? place,
        PhraseSelector say
    )
    {
        var activity = schedule.Activity;
        var isHalted = schedule.IsCancelledOrPostponed;
        if (registration.OfferExpires is { } replyBy)
        {
            yield return $"{say["Svar innen", "Svar innan", "Please reply by"]} {MailDates.FormatDeadline(replyBy, say)}.";
        }

        if (type is LostLink or NewLink && registration.State == RegistrationState.Cancelled)
        {
            yield return say[
                "Du er ikke påmeldt lenger.",
                "Du er ikkje påmeld lenger.",
                "You are no longer signed up."
            ];
        }

        if (type != SignedUp && !isHalted && registration.State == RegistrationState.Waitlisted)
        {
            yield return say[
                "Du står på venteliste nå.",
                "Du står på venteliste no.",
                "You are now on the waiting list."
            ];
        }

        if (type == Reshaped && registration is { ChooseUntil: { } chooseBy, OfferExpires: null })
        {
            yield return AskToChoose(MailDates.FormatDeadline(chooseBy, say), say);
            yield return ConsequenceOfSilence(registration, say);
        }

        if (!isHalted && schedule.UnmailedChanges.Aspects != ScheduleAspects.None)
        {
            yield return say["Dette gjelder nå:", "Dette gjeld no:", "Updated details:"];
        }

        if (type == Reshaped && !isHalted && schedule.NextOrLastOccurrence.Ends <= schedule.Now)
        {
            yield return say[
                "Det er ingen flere ganger.",
                "Det er ingen fleire gonger.",
                "There are no more sessions."
            ];
            time = null;
            place = null;
        }

        if (time is not null && isHalted)
        {
            var outdated = say[
                "Tiden som ikke gjelder lenger",
                "Tida som ikkje gjeld lenger",
                "Originally scheduled for"
            ];
            yield return $"{outdated}: {string.Join(", ", schedule.RemainingOccurrences.Select(it => MailDates.FormatTime(it.Starts, say)))}";
        }
        else if (time is not null)
        {
            var weekday = MailDates.FormatWeekday(schedule.NextOrLastOccurrence.Starts, say);
            yield return $"{say["Tid", "Time"]}: {weekday} {time}";
        }

        if (place is not null)
        {
            yield return $"{say["Sted", "Stad", "Location"]}: {place}";
        }

        var isExpected = !isHalted && type != Thanks && registration.State != RegistrationState.Cancelled;
        if (
            isExpected
            && registration.Mode == AttendanceMode.Physical
            && schedule.NextOrLastOccurrence.IsAddressOnContact
        )
        {
            yield return say[
                "Du får adressen når du tar kontakt.",
                "Du får adressa når du tek kontakt.",
                "Get in touch for the address."
            ];
        }

        foreach (var line in isExpected && time is not null ? schedule.ScheduleDetailLines(say) : [])
        {
            yield return line;
        }

        var isPriceHigher = schedule.UnmailedChanges.Aspects.HasFlag(ScheduleAspects.Price);
        var isPriceNews = isPriceHigher && activity.State == ActivityState.Postponed;
        if ((isExpected || isPriceNews) && schedule.NextOrLastOccurrence.Price() is { } price)
        {
            var remark = isPriceHigher ? say[" (høyere enn før)", " (høgare enn før)", " (higher than before)"] : "";
            yield return $"{say["Pris", "Price"]}: {price}{remark}";
        }

        // Not among the first lines: it can name the centre.
        if (type == Tomorrow && registration.Mode == AttendanceMode.Physical && activity.Welcome is { } welcome)
        {
            yield return $"\n{say["Når du kommer", "Når du kjem", "When you arrive"]}: {welcome}\n";
        }

        // Not among the first lines: it can name the activity.
        var mayExplainChange = type == Reshaped && registration.Changed is null or { HasReason: true };
        if ((mayExplainChange || isHalted) && activity.Reason is { Length: > 0 } reason)
        {
            yield return $"\n{OrganisersMessageHeading(say)}\n{reason}\n";
        }

        if (registration.DetailsUntil is { } until)
        {
            var erased = say[
                "Navnet ditt og det du har skrevet, slettes",
                "Namnet ditt og det du har skrive, blir sletta",
                "Your name and details will be erased on"
            ];
            yield return $"{erased} {MailDates.FormatDay(until, say)}.";
        }
    }
}
