using System.Collections.Immutable;
using System.Globalization;
using NetworkBackend.Activities;
using NetworkBackend.Attention;
using NetworkBackend.Callers;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Outcomes;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.OpenDoors;
using NetworkBackend.Web.Desk.Versions;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;
using static NetworkBackend.Web.Desk.Layout.DeskHandlers;

namespace NetworkBackend.Web.Desk.Activities;

/// <summary>The model of an activity's attendance list.</summary>
/// <param name="Seated">Participants with a seat or recorded attendance, by name.</param>
/// <param name="Waiting">The waiting list, in order.</param>
/// <param name="SignedOff">Those who do not come after all, as long as anything about them is stored.</param>
public sealed record AttendanceListModel(
    ActivityView Activity,
    ImmutableArray<RegistrationView> Seated,
    ImmutableArray<RegistrationView> Waiting,
    ImmutableArray<RegistrationView> SignedOff
)
{
    /// <summary>The lines on paper for people who come without having signed up.</summary>
    public const int EmptyLines = 8;

    /// <summary>Some mail programs cut longer links.</summary>
    private const int LongestLink = 1_900;

    /// <summary>True when people arrive, and can be ticked off.</summary>
    public bool IsTheDay { get; init; }

    /// <summary>True on a day without a course that goes on later. Somebody who is added then has not attended.</summary>
    public bool IsBetweenDays { get; init; }

    /// <summary>The day of the list, of an activity over several; null for one day.</summary>
    public DateOnly? Day { get; init; }

    /// <summary>True if somebody is ticked off, on that day if there are several.</summary>
    public bool IsHere(RegistrationView who) =>
        who.State == RegistrationState.Attended
        && (Day is not { } day || (!who.Days.IsDefault && who.Days.Contains(day)));

    /// <summary>Those who come to the door, by name.</summary>
    public IEnumerable<RegistrationView> OnPaper =>
        Seated
            .Concat(Waiting)
            .Where(it => it.Mode == AttendanceMode.Physical || Activity.Format == ActivityFormat.Digital)
            .OrderBy(it => it.Details?.Name, NorwegianOrder.Names);

    /// <summary>False if the installation sends no e-mail.</summary>
    public bool HasMail { get; init; }

    /// <summary>True if it is postponed or cancelled.</summary>
    public bool IsHalted => Activity.State is ActivityState.Postponed or ActivityState.Cancelled;

    /// <summary>Those with a seat, and those who wait if it was changed.</summary>
    private IEnumerable<RegistrationView> ToTell =>
        Seated.Concat(Waiting.Where(it => IsHalted || it.ChooseUntil is not null));

    /// <summary>Those of them whom a message does not reach.</summary>
    public IEnumerable<RegistrationView> ToRing =>
        ToTell.Where(it =>
            !it.IsFromBefore && (it.Details?.Email is null || Mail.GetValueOrDefault(it.Id) == MailTrouble.Failed)
        );

    /// <summary>Their e-mail addresses, for organisers who write in their own mail program.</summary>
    public ImmutableArray<string> Addresses =>
        [.. ToTell.Select(it => it.Details?.Email).OfType<string>().Distinct(StringComparer.OrdinalIgnoreCase)];

    /// <summary>
    /// Opens a message to all of them in a mail program. As blind copies, because nobody should learn who else comes. Null if the link would be too long.
    /// </summary>
    /// <param name="subject">Others may read it on a locked telephone, so it must not say what the activity is.</param>
    /// <param name="text">What the message has already, such as the URL of the activity's page.</param>
    public string? WriteToAll(string subject, string text)
    {
        var addresses = Addresses.Select(it => Uri.EscapeDataString(it).Replace("%40", "@", StringComparison.Ordinal));
        var link =
            $"mailto:?bcc={string.Join(',', addresses)}&subject={Uri.EscapeDataString(subject)}&body={Uri.EscapeDataString($"\n\n{text}")}";
        return link.Length <= LongestLink ? link : null;
    }

    /// <summary>How many have not answered since the activity was changed.</summary>
    public int Unconfirmed => Seated.Concat(Waiting).Count(it => it.ChooseUntil is not null);

    /// <summary>The link for volunteers at the door; null if there is none.</summary>
    public DoorLink? Door { get; init; }

    /// <summary>The participant whose seat link was asked for or replaced, with its code; null if none was.</summary>
    public (RegistrationId Of, string Code)? PrivateLink { get; init; }

    /// <summary>Those who may not have an e-mail.</summary>
    public ImmutableDictionary<RegistrationId, MailTrouble> Mail { get; init; } =
        ImmutableDictionary<RegistrationId, MailTrouble>.Empty;

    /// <summary>Those who come and have to be called, because an e-mail did not arrive.</summary>
    public RegistrationView[] Unreached =>
        [.. Seated.Concat(Waiting).Where(it => Mail.GetValueOrDefault(it.Id) == MailTrouble.Failed)];

    /// <summary>Those whom organisers should contact.</summary>
    public ImmutableArray<ParticipantFollowUp> FollowUps { get; init; } = [];
}

/// <summary>The attendance list: records who attends, and adds participants who did not register.</summary>
internal sealed class AttendanceListPages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    // csharpier-ignore
    public ImmutableArray<DeskPage> Pages =>
    [
        new("doorPage", "GET", ActivityLinks.Route.Attendance, Role.Editor, Show) { NeedsRecentSignIn = true },
        new("attendanceSheet", "GET", ActivityLinks.Route.AttendanceSheet, Role.Editor, DownloadCsv) { NeedsRecentSignIn = true },
        new("participantCertificate", "GET", ActivityLinks.Route.Certificate(new("{hvem}")), Role.Editor, Certify)
            { NeedsRecentSignIn = true },
        new("changeDoorList", "POST", ActivityLinks.Route.Attendance, Role.Editor, With<ActivityId>(Change))
        {
            NeedsRecentSignIn = true,
            HasPersonalData = true,
            Buttons = AttendanceButtons.All,
        },
        new("allCertificates", "GET", ActivityLinks.Route.Certificates, Role.Editor, With<ActivityId>(CertifyAll))
            { NeedsRecentSignIn = true },
    ];

    private Task<DeskResponse> Show(DeskRequest request, CancellationToken cancellation) =>
        Show(request, null, cancellation);

    private async Task<DeskResponse> Show(
        DeskRequest request,
        (RegistrationId Of, string Code)? privateLink,
        CancellationToken cancellation
    )
    {
        if (
            request.Id<ActivityId>() is not { } id
            || (await grains.Activity(id).Get(request.By, cancellation)).Value is not { } activity
        )
        {
            return DeskResponse.To(request.At.Links.Activities);
        }

        var all = await grains.Activity(id).AllRegistrations(request.By, cancellation);
        if (!all.Succeeded)
        {
            return DeskResponse.To(request.At.Links.Activity(id));
        }

        AttendanceListModel door = new(
            activity,
            [
                .. all
                    .Value.Where(who => who.State is RegistrationState.Registered or RegistrationState.Attended)
                    .OrderBy(who => who.Details?.Name, NorwegianOrder.Names),
            ],
            [.. all.Value.Where(who => who.State is RegistrationState.Waitlisted or RegistrationState.Offered)],
            [
                .. all.Value.Where(who =>
                    who.State == RegistrationState.Cancelled && (who.Details is not null || who.Repeats.Any(IsLeftOver))
                ),
            ]
        )
        {
            Mail = await grains.Undelivered(all.Value, cancellation),
            HasMail = (await grains.Attention.Mail(request.By, request.Organisation, cancellation)).IsAvailable,
            IsTheDay = activity.Starts - ActivityView.Arrival <= request.At.Site.Now,
            IsBetweenDays = IsBetweenDays(activity, request.At.Site.Now),
            Door = await grains.Activity(id).DoorLink(request.By, cancellation),
            Day = DayOf(request, activity),
            PrivateLink = privateLink,
        };
        door = door with { FollowUps = await grains.Activity(id).FollowUps(request.By, door.HasMail, cancellation) };
        return await renderer.Desk<AttendanceListPage>(SaveResult.Describe(request).At, door);
    }

    private static bool IsBetweenDays(ActivityView activity, DateTimeOffset now) =>
        activity.LastStart > now
        && !activity.Days.IsEmpty
        && !activity.Days.Contains(DateOnly.FromDateTime(NorwegianDates.Local(now)));

    private static bool IsLeftOver(RepeatedSignUp again) => again.LeftOver is not null;

    private async Task<DeskResponse> DownloadCsv(DeskRequest request, CancellationToken cancellation)
    {
        if (
            request.Id<ActivityId>() is not { } id
            || (await grains.Activity(id).Get(request.By, cancellation)).Value is not { } activity
            || await grains.Activity(id).AllRegistrations(request.By, cancellation) is not { Succeeded: true } all
        )
        {
            return DeskResponse.To(request.At.Links.Activities);
        }

        var days = activity.Days.IsDefault ? [] : activity.Days;
        var csv = AttendanceSheet.Of(all.Value, days, request.At.Words.IsEnglish);
        return new() { File = [.. csv], MediaType = CsvFile.MediaType };
    }

    /// <summary>A participant's certificate, for those who have no private link.</summary>
    private async Task<DeskResponse> Certify(DeskRequest request, CancellationToken cancellation) =>
        request.Id<ActivityId>() is { } id
        && RegistrationId.TryFrom(request.Values["hvem"], out var who)
        && (await grains.Activity(id).Certificate(request.By, who, ActivityFileFormat.Docx, cancellation)).Value
            is { } file
            ? DeskResponse.Word(file.Content)
            : DeskResponse.To(request.At.Links.Activities);

    /// <summary>All certificates as one page to print, each on a sheet of its own.</summary>
    private async Task<DeskResponse> CertifyAll(DeskRequest request, ActivityId id, CancellationToken cancellation)
    {
        List<ImmutableArray<byte>> sheets = [];
        var all = (await grains.Activity(id).AllRegistrations(request.By, cancellation)).OrEmpty();
        foreach (var person in all.Where(it => it.HasAttended).OrderBy(it => it.Details?.Name, NorwegianOrder.Names))
        {
            var file = await grains
                .Activity(id)
                .Certificate(request.By, person.Id, ActivityFileFormat.Html, cancellation);
            sheets.AddRange(file.Succeeded ? [file.Value.Content] : []);
        }

        var list = request.At.Links.Activity(id).Attendance;
        return sheets.Count == 0 ? DeskResponse.To(list) : DeskResponse.ToPrint(sheets, list, request.At.Words);
    }

    private async Task<DeskResponse> Change(DeskRequest request, ActivityId id, CancellationToken cancellation)
    {
        var activity = grains.Activity(id);
        var button = ButtonIn(request);
        if (
            button is AttendanceButtons.ShowLink or AttendanceButtons.ReplaceLink
            && RegistrationId.TryFrom(request.Text("hvem"), out var whose)
        )
        {
            return await ShowLink(request, activity, whose, cancellation);
        }

        var hasImpossibleEmail =
            button == AttendanceButtons.Add
                ? request.Registrant().Email is not null && request.HasImpossibleEmail("kontakt")
                : request.HasImpossibleEmail("epost");
        if (hasImpossibleEmail)
        {
            return await Show(request.With(request.At.Words.WriteWholeAddress), cancellation);
        }

        if (button == AttendanceButtons.Correct && RegistrationId.TryFrom(request.Text("hvem"), out var corrected))
        {
            return await Correct(request, id, corrected, cancellation);
        }

        var day = HoursForm.Day(request.Query["dag"].ToString());
        var refusal = button switch
        {
            AttendanceButtons.Add => (
                await activity.Admit(
                    request.Command(),
                    request.Organisation,
                    request.Registrant(),
                    request.Party ?? 1,
                    day,
                    cancellation
                )
            ).Refusal,
            AttendanceButtons.SendMessage => await Tell(request, activity, cancellation),
            AttendanceButtons.MakeDoorLink => (await activity.MakeDoorLink(request.Command(), cancellation)).Refusal,
            AttendanceButtons.WithdrawDoorLink => await activity.WithdrawDoorLink(request.Command(), cancellation),
            _ when !RegistrationId.TryFrom(request.Text("hvem"), out _) => request.At.Words.UnknownButton,
            AttendanceButtons.AcceptOffer => (
                await activity.AcceptOffer(request.Command(), new(request.Text("hvem")), cancellation)
            ).Refusal,
            AttendanceButtons.UndoTick => (
                day is { } one
                    ? await activity.TakeBackAttendanceOn(
                        request.Command(),
                        new(request.Text("hvem")),
                        one,
                        cancellation
                    )
                    : await activity.TakeBackAttendance(request.Command(), new(request.Text("hvem")), cancellation)
            ).Refusal,
            AttendanceButtons.KeepSeat => (
                await activity.Choose(
                    request.Command(),
                    new(request.Text("hvem")),
                    request.Choice("hvordan", AttendanceMode.Physical),
                    cancellation
                )
            ).Refusal,
            AttendanceButtons.TickOff => (
                await Tick(activity, request.Command(), new(request.Text("hvem")), day, cancellation)
            ).Refusal,
            AttendanceButtons.Erase => (
                await activity.EraseEntry(request.Command(), new(request.Text("hvem")), cancellation)
            ).Refusal,
            AttendanceButtons.CompleteFollowUp => await activity.CompleteFollowUp(
                request.Command(),
                new(new RegistrationId(request.Text("hvem")), request.Choice("om", FollowUpKind.Change)),
                request.Number("sett") ?? 0,
                cancellation
            ),
            AttendanceButtons.Remove => (
                await activity.Cancel(request.Command(), new(request.Text("hvem")), cancellation)
            ).Refusal,
            _ => request.At.Words.UnknownButton,
        };
        var place = button is AttendanceButtons.MakeDoorLink or AttendanceButtons.WithdrawDoorLink ? "#dor" : "";
        var message = button switch
        {
            AttendanceButtons.TickOff
            or AttendanceButtons.UndoTick
            or AttendanceButtons.MakeDoorLink
            or AttendanceButtons.WithdrawDoorLink => null,
            AttendanceButtons.Erase => SharedMessages.Deleted,
            AttendanceButtons.SendMessage => ActivityMessages.MessageSent,
            _ => SharedMessages.Saved,
        };
        return refusal is null
            ? DeskResponse.To($"{request.At.Links.Activity(id).Attendance}{QueryOf(day)}{place}", message)
            : await Show(request.With(refusal), cancellation);
    }

    /// <summary>Without a button, a form with a name saves that person.</summary>
    private static string ButtonIn(DeskRequest request) =>
        request.Button switch
        {
            "" when request.Has("navn") => request.Has("hvem") ? AttendanceButtons.Correct : AttendanceButtons.Add,
            var button => button,
        };

    private async Task<DeskResponse> ShowLink(
        DeskRequest request,
        IActivityGrain activity,
        RegistrationId whose,
        CancellationToken cancellation
    )
    {
        var code =
            request.Button == AttendanceButtons.ShowLink
                ? await activity.ShowPrivateLink(request.Command(), whose, cancellation)
                : (await activity.ReplacePrivateLink(request.Command(), whose, cancellation)).Select(it =>
                    it.PrivateCode!
                );
        await grains.Mailer.LookNow(cancellation);
        return code.Succeeded
            ? await Show(request, (whose, code.Value), cancellation)
            : await Show(request.With(code.Refusal), cancellation);
    }

    private async Task<Refusal?> Tell(DeskRequest request, IActivityGrain activity, CancellationToken cancellation)
    {
        var sent = await activity.SendMessage(
            request.Command(),
            request.Text("beskjed", CommandTextLimits.Message),
            cancellation
        );
        await grains.Mailer.LookNow(cancellation);
        return sent.Refusal;
    }

    /// <summary>The query string of the list for a day.</summary>
    public static string QueryOf(DateOnly? day) => day is { } one ? $"?dag={ValueOf(one)}" : "";

    /// <summary>A day as forms and query strings have it.</summary>
    public static string ValueOf(DateOnly day) => day.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);

    /// <summary>The chosen day, or the one that it is; null for an activity of one day.</summary>
    private static DateOnly? DayOf(DeskRequest request, ActivityView activity)
    {
        if (activity.Days.IsDefaultOrEmpty)
        {
            return null;
        }

        var chosen = HoursForm.Day(request.Query["dag"].ToString());
        return chosen is { } day && activity.Days.Contains(day)
            ? day
            : activity.DayAt(NorwegianDates.Local(request.At.Site.Now));
    }

    private static Task<Outcome<RegistrationView>> Tick(
        IActivityGrain activity,
        Command command,
        RegistrationId who,
        DateOnly? day,
        CancellationToken cancellation
    ) =>
        day is { } one
            ? activity.AttendOn(command, who, one, cancellation)
            : activity.Attend(command, who, cancellation);

    private async Task<DeskResponse> Correct(
        DeskRequest request,
        ActivityId id,
        RegistrationId who,
        CancellationToken cancellation
    )
    {
        var corrected = await grains
            .Activity(id)
            .CorrectParty(request.Command(), who, request.CorrectedRegistrant(), request.Party, cancellation);
        if (corrected.Refusal is { } refusal)
        {
            return await Show(request.With(refusal), cancellation);
        }

        await grains.Mailer.LookNow(cancellation);
        var list =
            $"{request.At.Links.Activity(id).Attendance}{QueryOf(HoursForm.Day(request.Query["dag"].ToString()))}";
        return DeskResponse.To(
            list,
            corrected.Value!.PrivateCode is null ? SharedMessages.Saved : ActivityMessages.LinkReplaced
        );
    }
}
