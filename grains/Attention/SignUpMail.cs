using System.Globalization;
using NetworkBackend.Activities;
using NetworkBackend.Shared.Calendars;

namespace NetworkBackend.Attention;

/// <summary>
/// Creates the e-mails to people who registered for an activity without an API key. Each contains their private link. A family may read the subject and the
/// first lines on a locked telephone, so the e-mail never says what the activity is.
/// </summary>
internal static class SignUpMail
{
    /// <summary>The type of the first message, which confirms the registration.</summary>
    public const string SignedUp = "registration.signed_up";

    /// <summary>The type of the message with a link that replaces the earlier ones.</summary>
    public const string NewLink = "registration.new_link";

    /// <summary>The type of the reminder on the day before.</summary>
    public const string Tomorrow = "activity.tomorrow";

    /// <summary>The type of the message to those who attended.</summary>
    public const string Thanks = "activity.thanks";

    private const string Message = "activity.message ";

    /// <summary>The type of the message that something has changed.</summary>
    public const string Reshaped = "activity.reshaped";

    private const string Offered = "registration.offered";
    private const string Seated = "registration.seated";
    private const string Cancelled = "registration.cancelled";

    /// <summary>The type of an organisers' message: each text has its own, so that a later one does not replace it.</summary>
    public static string MessageWith(string hash) => $"{Message}{hash}";

    /// <summary>The hash of the text of an organisers' message; null for all other types.</summary>
    public static string? TextOf(string type) => type.StartsWith(Message, StringComparison.Ordinal) ? type[Message.Length..] : null;

    /// <summary>False if the message would say what no longer holds, or comes after the activity.</summary>
    public static bool IsTrue(string type, ActivityView activity, RegistrationView registration, DateTimeOffset now)
    {
        var isToCome = activity.State == ActivityState.Postponed || (activity.Ends ?? activity.Starts) is not { } end || end > now;
        if (type == NewLink)
        {
            return true;
        }

        if (registration.IsMuted && type != SignedUp)
        {
            return false;
        }

        return type == Thanks ? registration.State == RegistrationState.Attended
            : TextOf(type) is not null ? registration.State is RegistrationState.Registered or RegistrationState.Attended
            : isToCome && type switch
        {
            Tomorrow => registration.State == RegistrationState.Registered
                && activity.State is ActivityState.Confirmed or ActivityState.Open or ActivityState.Full && activity.Starts > now,
            SignedUp or Reshaped => registration.State != RegistrationState.Cancelled,
            Offered => registration.State == RegistrationState.Offered,
            Seated => registration.State == RegistrationState.Registered,
            Cancelled => registration.State == RegistrationState.Cancelled,
            _ => false,
        };
    }

    /// <summary>Returns the subject and the text.</summary>
    /// <param name="type">The type of the notification.</param>
    /// <param name="activity">The activity.</param>
    /// <param name="registration">The recipient's registration.</param>
    /// <param name="code">The code of the private link.</param>
    /// <param name="site">The public URL of this installation.</param>
    /// <param name="message">The organisers' message, if it is one.</param>
    public static (string Subject, string Text) Of(
        string type, ActivityView activity, RegistrationView registration, string code, string site, string? message = null)
    {
        var isNynorsk = activity.Profile.Language == "nn";
        var place = registration.Mode == AttendanceMode.Digital ? "på nett" : activity.Profile.Place;
        var time = activity.Starts is { } starts ? Time(starts) : null;
        var (news, lead) = What(type, activity.State, registration.HasTooFewDays, isNynorsk);

        // Many read nothing but the line in their list of e-mails. The place is not in it, because that often names the centre.
        var appointment = $"{(time is null ? "avtale" : $"avtale {time}")}{(registration.Mode == AttendanceMode.Digital ? ", på nett" : "")}";
        var subject = news is null ? $"A{appointment[1..]}" : $"{news}: {appointment}";
        string[] text =
        [
            lead, $"{site}/pamelding/{activity.Id}/{code}", "", .. Facts(type, activity, registration, time, place, isNynorsk),
            .. message is null ? [] : new[] { $"\n{(isNynorsk ? FromOrganisersInNynorsk : FromOrganisers)}\n{message}" }, "",
        ];
        return (subject, string.Join('\n', text));
    }

    private const string FromOrganisers = "Beskjed fra dem som arrangerer:";
    private const string FromOrganisersInNynorsk = "Beskjed frå dei som arrangerer:";

    /// <summary>What happened, in a word for the subject and in the first sentence.</summary>
    private static (string? News, string Lead) What(string type, ActivityState state, bool hasNoCertificate, bool isNynorsk)
    {
        string In(string nb, string nn) => isNynorsk ? nn : nb;
        return (type, state) switch
        {
            _ when TextOf(type) is not null => ("Beskjed", In(
                "Du har fått en beskjed om avtalen. Den står lenger nede. Her er siden din:",
                "Du har fått ein beskjed om avtala. Han står lenger nede. Her er sida di:")),
            (NewLink, _) => ("Ny lenke", In(
                "Siden din har fått en ny lenke. Den gamle virker ikke mer:", "Sida di har fått ei ny lenke. Den gamle verkar ikkje meir:")),
            (Tomorrow, _) => (In("I morgen", "I morgon"), In(
                "Husk avtalen i morgen. Kan du ikke komme, så si fra her:", "Hugs avtala i morgon. Kan du ikkje kome, så sei frå her:")),
            (Thanks, _) when hasNoCertificate => ("Takk", In(
                "Takk for at du var med. Her kan du si hva du synes:", "Takk for at du var med. Her kan du seie kva du synest:")),
            (Thanks, _) => ("Takk", In(
                "Takk for at du var med. Her kan du si hva du synes, og laste ned et bevis:",
                "Takk for at du var med. Her kan du seie kva du synest, og laste ned eit bevis:")),
            (SignedUp or Reshaped, ActivityState.Cancelled) => (
                "Avlyst", In("Avtalen er avlyst. Du trenger ikke å komme.", "Avtala er avlyst. Du treng ikkje å kome.")),
            (SignedUp or Reshaped, ActivityState.Postponed) => (
                In("Utsatt", "Utsett"), In("Avtalen er utsatt. Vi sender en ny tid når vi har den.", "Avtala er utsett. Vi sender ei ny tid når vi har ho.")),
            (Reshaped, _) => (
                In("Endret", "Endra"),
                In("Noe er endret. Se hva som gjelder nå, og om du må velge:", "Noko er endra. Sjå kva som gjeld no, og om du må velje:")),
            (Offered, _) => (
                "Ledig plass", In("Det er en ledig plass til deg. Si ja eller nei her:", "Det er ein ledig plass til deg. Sei ja eller nei her:")),
            (Seated, _) => ("Du har plass", "Du har fått plass:"),
            (Cancelled, _) => (In("Avsluttet", "Avslutta"), In("Påmeldingen din er avsluttet:", "Påmeldinga di er avslutta:")),
            _ => (null, In("Vi har fått påmeldingen din. Her ser du om du har plass:", "Vi har fått påmeldinga di. Her ser du om du har plass:")),
        };
    }

    /// <summary>The lines after the link.</summary>
    private static IEnumerable<string> Facts(
        string type, ActivityView activity, RegistrationView registration, string? time, string? place, bool isNynorsk)
    {
        string In(string nb, string nn) => isNynorsk ? nn : nb;
        var isHalted = activity.State is ActivityState.Cancelled or ActivityState.Postponed;
        if (registration.OfferExpires is { } answer)
        {
            yield return $"{In("Svar innen", "Svar innan")} {Time(answer)}.";
        }

        if (type == Reshaped && !isHalted && registration.State == RegistrationState.Waitlisted)
        {
            yield return In("Du står på venteliste nå.", "Du står på venteliste no.");
        }

        if (type == Reshaped && registration.ChooseUntil is { } choose)
        {
            yield return $"{In("Velg innen", "Vel innan")} {Time(choose)}.";
        }

        if (time is not null)
        {
            yield return $"{(isHalted ? In("Tiden som ikke gjelder lenger", "Tida som ikkje gjeld lenger") : "Tid")}: {time}";
        }

        if (place is not null)
        {
            yield return $"{In("Sted", "Stad")}: {place}";
        }

        // Not among the first lines, either: it can name the centre.
        if (type == Tomorrow && registration.Mode == AttendanceMode.Physical && activity.Welcome is { } welcome)
        {
            yield return $"\n{In("Når du kommer", "Når du kjem")}: {welcome}\n";
        }

        // Not among the first lines: it can name the activity.
        if ((type == Reshaped || isHalted) && activity.Reason is { Length: > 0 } reason)
        {
            yield return $"\n{In(FromOrganisers, FromOrganisersInNynorsk)}\n{reason}\n";
        }

        if (registration.DetailsUntil is { } until)
        {
            yield return $"{In("Navnet ditt og det du har skrevet, slettes", "Namnet ditt og det du har skrive, blir sletta")} {Day(until)}.";
        }
    }

    private static string Day(DateTimeOffset at) => Oslo.DayOf(at).ToString("d.M.yyyy", CultureInfo.InvariantCulture);

    private static string Time(DateTimeOffset at) => string.Create(CultureInfo.InvariantCulture, $"{Day(at)} kl. {Oslo.TimeOf(at):H.mm}");
}
