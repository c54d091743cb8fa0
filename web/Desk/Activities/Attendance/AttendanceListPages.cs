using System.Globalization;
using NetworkBackend.Activities;
using NetworkBackend.Attention;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Web.Desk.Activities.Editing;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.OpenDoors;
using NetworkBackend.Web.Desk.Versions;
using NetworkBackend.Web.Layout;
using static NetworkBackend.Web.Desk.Layout.DeskHandlers;

namespace NetworkBackend.Web.Desk.Activities.Attendance;

/// <summary>The model of an activity's attendance list.</summary>
/// <param name="SeatedOrAttended">Participants with a seat or recorded attendance, by name.</param>
/// <param name="WaitingList">The waiting list, in order.</param>
/// <param name="CancelledRegistrations">
/// Those who do not come after all, as long as anything about them is stored.
/// </param>
public sealed record AttendanceListModel(
    ActivityView Activity,
    ImmutableArray<RegistrationView> SeatedOrAttended,
    ImmutableArray<RegistrationView> WaitingList,
    ImmutableArray<RegistrationView> CancelledRegistrations
)
{
    /// <summary>The lines on paper for people who come without having signed up.</summary>
    public const int EmptyLines = 8;

    /// <summary>Some mail programs cut longer links.</summary>
    private const int LongestLink = 1_900;

    /// <summary>True when people arrive, and can be ticked off.</summary>
    public bool IsCheckInOpen { get; init; }

    /// <summary>
    /// True on a day without a course that goes on later. Somebody who is added then has not attended.
    /// </summary>
    public bool IsBetweenDays { get; init; }

    /// <summary>The day of the list, of an activity over several; null for one day.</summary>
    public DateOnly? SelectedCourseDay { get; init; }

    /// <summary>True if somebody is ticked off, on that day if there are several.</summary>
    public bool IsCheckedIn(RegistrationView who) =>
        who.State == RegistrationState.Attended
        && (SelectedCourseDay is not { } day || (!who.Days.IsDefault && who.Days.Contains(day)));

    /// <summary>Those who are expected in person, by name.</summary>
    public IEnumerable<RegistrationView> ExpectedInPerson =>
        SeatedOrAttended
            .Concat(WaitingList)
            .Where(it => it.Mode == AttendanceMode.Physical || Activity.Format == ActivityFormat.Digital)
            .OrderBy(it => it.Details?.Name, NorwegianOrder.NameComparer);

    /// <summary>False if the installation sends no e-mail.</summary>
    public bool CanSendMail { get; init; }

    /// <summary>True if it is postponed or cancelled.</summary>
    public bool IsPostponedOrCancelled => Activity.State is ActivityState.Postponed or ActivityState.Cancelled;

    /// <summary>Those with a seat, and those who wait if it was changed.</summary>
    private IEnumerable<RegistrationView> ParticipantsToNotify =>
        SeatedOrAttended.Concat(WaitingList.Where(it => IsPostponedOrCancelled || it.ChooseUntil is not null));

    /// <summary>Those of them whom a message does not reach.</summary>
    public IEnumerable<RegistrationView> ParticipantsToCall =>
        ParticipantsToNotify.Where(it =>
            !it.IsFromBefore
            && (it.Details?.Email is null || MailTroubleByRegistration.GetValueOrDefault(it.Id) == MailTrouble.Failed)
        );

    /// <summary>Their e-mail addresses, for organisers who write in their own mail program.</summary>
    public ImmutableArray<string> RecipientAddresses =>
        [
            .. ParticipantsToNotify
                .Select(it => it.Details?.Email)
                .OfType<string>()
                .Distinct(StringComparer.OrdinalIgnoreCase),
        ];

    /// <summary>
    /// Opens a message to all of them in a mail program. As blind copies, because nobody should learn who else comes.
    /// Null if the link would be too long.
    /// </summary>
    /// <param name="subject">Others may read it on a locked telephone, so it must not say what the activity is.</param>
    /// <param name="text">What the message has already, such as the URL of the activity's page.</param>
    public string? MailtoAllLink(string subject, string text)
    {
        var addresses = RecipientAddresses.Select(it =>
            Uri.EscapeDataString(it).Replace("%40", "@", StringComparison.Ordinal)
        );
        var link =
            $"mailto:?bcc={string.Join(',', addresses)}&subject={Uri.EscapeDataString(subject)}&body={Uri.EscapeDataString($"\n\n{text}")}";
        return link.Length <= LongestLink ? link : null;
    }

    /// <summary>How many have not answered since the activity was changed.</summary>
    public int UnansweredChangeCount => SeatedOrAttended.Concat(WaitingList).Count(it => it.ChooseUntil is not null);

    /// <summary>The door link for volunteers; null if there is none.</summary>
    public DoorLink? CheckInLink { get; init; }

    /// <summary>The participant whose seat link was asked for or replaced, with its code; null if none was.</summary>
    public (RegistrationId Of, string Code)? RequestedSeatLink { get; init; }

    /// <summary>Those who may not have an e-mail.</summary>
    public ImmutableDictionary<RegistrationId, MailTrouble> MailTroubleByRegistration { get; init; } =
        ImmutableDictionary<RegistrationId, MailTrouble>.Empty;

    /// <summary>Those who come and have to be called, because an e-mail did not arrive.</summary>
    public RegistrationView[] NotReachedByMail =>
        [
            .. SeatedOrAttended
                .Concat(WaitingList)
                .Where(it => MailTroubleByRegistration.GetValueOrDefault(it.Id) == MailTrouble.Failed),
        ];

    /// <summary>Those whom organisers should contact.</summary>
    public ImmutableArray<ParticipantFollowUp> FollowUps { get; init; } = [];
}

/// <summary>The attendance list: records who attends, and adds participants who did not register.</summary>
internal sealed class AttendanceListPages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    // csharpier-ignore
    public ImmutableArray<DeskPage> Pages =>
    [
        new("doorPage", "GET", ActivityLinks.Route.AttendanceList, Role.Editor, Show) { NeedsRecentSignIn = true },
        new("attendanceSheet", "GET", ActivityLinks.Route.AttendanceCsv, Role.Editor, DownloadCsv) { NeedsRecentSignIn = true },
        new("participantCertificate", "GET", ActivityLinks.Route.Certificate(new RegistrationId("{hvem}")), Role.Editor, DownloadCertificate)
            { NeedsRecentSignIn = true },
        new("changeDoorList", "POST", ActivityLinks.Route.AttendanceList, Role.Editor, WithRouteItemOrRedirect<ActivityId>(ApplyAttendanceListButton))
        {
            NeedsRecentSignIn = true,
            DropsFormFromHistory = true,
            AllowedButtonValues = AttendanceButtons.All,
        },
        new("allCertificates", "GET", ActivityLinks.Route.Certificates, Role.Editor, WithRouteItemOrRedirect<ActivityId>(PrintAllCertificates))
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
            request.RouteId<ActivityId>() is not { } id
            || (await grains.Activity(id).Get(request.By, cancellation)).Value is not { } activity
        )
        {
            return DeskResponse.Redirect(request.Context.Links.Activities);
        }

        var all = await grains.Activity(id).ReadAllRegistrations(request.By, cancellation);
        if (!all.Succeeded)
        {
            return DeskResponse.Redirect(request.Context.Links.Activity(id));
        }

        AttendanceListModel door = new(
            activity,
            [
                .. all
                    .Value.Where(who => who.State is RegistrationState.Registered or RegistrationState.Attended)
                    .OrderBy(who => who.Details?.Name, NorwegianOrder.NameComparer),
            ],
            [.. all.Value.Where(who => who.State is RegistrationState.Waitlisted or RegistrationState.Offered)],
            [
                .. all.Value.Where(who =>
                    who.State == RegistrationState.Cancelled
                    && (who.Details is not null || who.Repeats.Any(OutlivesFirstSignUp))
                ),
            ]
        )
        {
            MailTroubleByRegistration = await grains.ReadMailFailures(all.Value, cancellation),
            CanSendMail = (await grains.Attention.Mail(request.By, request.Organisation, cancellation)).IsAvailable,
            IsCheckInOpen = activity.Starts - ActivityView.Arrival <= request.Context.Site.Now,
            IsBetweenDays = IsBetweenDays(activity, request.Context.Site.Now),
            CheckInLink = await grains.Activity(id).DoorLink(request.By, cancellation),
            SelectedCourseDay = SelectedDay(request, activity),
            RequestedSeatLink = privateLink,
        };
        door = door with
        {
            FollowUps = await grains.Activity(id).FollowUps(request.By, door.CanSendMail, cancellation),
        };
        return await renderer.RenderDeskPage<AttendanceListPage>(
            ActivitySaveFeedback.WithFullSuccessMessage(request).Context,
            door
        );
    }

    private static bool IsBetweenDays(ActivityView activity, DateTimeOffset now) =>
        activity.LastStart > now
        && !activity.Days.IsEmpty
        && !activity.Days.Contains(DateOnly.FromDateTime(NorwegianDates.ToLocal(now)));

    private static bool OutlivesFirstSignUp(RepeatedSignUp again) => again.LeftOver is not null;

    private async Task<DeskResponse> DownloadCsv(DeskRequest request, CancellationToken cancellation)
    {
        if (
            request.RouteId<ActivityId>() is not { } id
            || (await grains.Activity(id).Get(request.By, cancellation)).Value is not { } activity
            || await grains.Activity(id).ReadAllRegistrations(request.By, cancellation) is not { Succeeded: true } all
        )
        {
            return DeskResponse.Redirect(request.Context.Links.Activities);
        }

        var days = activity.Days.IsDefault ? [] : activity.Days;
        var csv = AttendanceSheet.ToCsv(all.Value, days, request.Context.Words.IsEnglish);
        return new() { FileContent = [.. csv], MediaType = CsvFile.MediaType };
    }

    /// <summary>A participant's certificate, for those who have no private link.</summary>
    private async Task<DeskResponse> DownloadCertificate(DeskRequest request, CancellationToken cancellation) =>
        request.RouteId<ActivityId>() is { } id
        && RegistrationId.TryFrom(request.RouteValues["hvem"], out var who)
        && (await grains.Activity(id).Certificate(request.By, who, ActivityFileFormat.Docx, cancellation)).Value
            is { } file
            ? DeskResponse.WordDocument(file.Content)
            : DeskResponse.Redirect(request.Context.Links.Activities);

    /// <summary>All certificates as one page to print, each on a sheet of its own.</summary>
    private async Task<DeskResponse> PrintAllCertificates(
        DeskRequest request,
        ActivityId id,
        CancellationToken cancellation
    )
    {
        List<ImmutableArray<byte>> sheets = [];
        var all = (await grains.Activity(id).ReadAllRegistrations(request.By, cancellation)).OrEmpty();
        foreach (
            var person in all.Where(it => it.HasAttended).OrderBy(it => it.Details?.Name, NorwegianOrder.NameComparer)
        )
        {
            var file = await grains
                .Activity(id)
                .Certificate(request.By, person.Id, ActivityFileFormat.Html, cancellation);
            sheets.AddRange(file.Succeeded ? [file.Value.Content] : []);
        }

        var list = request.Context.Links.Activity(id).AttendanceList;
        return sheets.Count == 0
            ? DeskResponse.Redirect(list)
            : DeskResponse.PrintablePage(sheets, list, request.Context.Words);
    }

    private async Task<DeskResponse> ApplyAttendanceListButton(
        DeskRequest request,
        ActivityId id,
        CancellationToken cancellation
    )
    {
        var activity = grains.Activity(id);
        var button = PressedButton(request);
        if (
            button is AttendanceButtons.ShowLink or AttendanceButtons.ReplaceLink
            && RegistrationId.TryFrom(request.ReadText("hvem"), out var whose)
        )
        {
            return await ShowOrReplacePrivateLink(request, activity, whose, cancellation);
        }

        var hasImpossibleEmail =
            button == AttendanceButtons.Add
                ? request.ReadRegistrant().Email is not null && request.HasInvalidEmail("kontakt")
                : request.HasInvalidEmail("epost");
        if (hasImpossibleEmail)
        {
            return await Show(request.WithError(request.Context.Words.WriteWholeAddress), cancellation);
        }

        if (button == AttendanceButtons.Correct && RegistrationId.TryFrom(request.ReadText("hvem"), out var corrected))
        {
            return await CorrectRegistration(request, id, corrected, cancellation);
        }

        var day = HoursForm.ParseDate(request.Query["dag"].ToString());
        var refusal = button switch
        {
            AttendanceButtons.Add => (
                await activity.Admit(
                    request.CreateCommand(),
                    request.Organisation,
                    request.ReadRegistrant(),
                    request.PartySize ?? 1,
                    day,
                    cancellation
                )
            ).Refusal,
            AttendanceButtons.SendMessage => await MessageParticipants(request, activity, cancellation),
            AttendanceButtons.MakeDoorLink => (
                await activity.MakeDoorLink(request.CreateCommand(), cancellation)
            ).Refusal,
            AttendanceButtons.WithdrawDoorLink => await activity.WithdrawDoorLink(
                request.CreateCommand(),
                cancellation
            ),
            _ when !RegistrationId.TryFrom(request.ReadText("hvem"), out _) => request.Context.Words.UnknownButton,
            AttendanceButtons.AcceptOffer => (
                await activity.AcceptOffer(
                    request.CreateCommand(),
                    new RegistrationId(request.ReadText("hvem")),
                    cancellation
                )
            ).Refusal,
            AttendanceButtons.UndoTick => (
                day is { } one
                    ? await activity.TakeBackAttendanceOn(
                        request.CreateCommand(),
                        new RegistrationId(request.ReadText("hvem")),
                        one,
                        cancellation
                    )
                    : await activity.TakeBackAttendance(
                        request.CreateCommand(),
                        new RegistrationId(request.ReadText("hvem")),
                        cancellation
                    )
            ).Refusal,
            AttendanceButtons.KeepSeat => (
                await activity.Choose(
                    request.CreateCommand(),
                    new RegistrationId(request.ReadText("hvem")),
                    request.ReadChoice("hvordan", AttendanceMode.Physical),
                    cancellation
                )
            ).Refusal,
            AttendanceButtons.TickOff => (
                await CheckInParticipant(
                    activity,
                    request.CreateCommand(),
                    new RegistrationId(request.ReadText("hvem")),
                    day,
                    cancellation
                )
            ).Refusal,
            AttendanceButtons.Erase => (
                await activity.EraseEntry(
                    request.CreateCommand(),
                    new RegistrationId(request.ReadText("hvem")),
                    cancellation
                )
            ).Refusal,
            AttendanceButtons.CompleteFollowUp => await activity.CompleteFollowUp(
                request.CreateCommand(),
                new(new RegistrationId(request.ReadText("hvem")), request.ReadChoice("om", FollowUpKind.Change)),
                request.ReadNumber("sett") ?? 0,
                cancellation
            ),
            AttendanceButtons.Remove => (
                await activity.Cancel(
                    request.CreateCommand(),
                    new RegistrationId(request.ReadText("hvem")),
                    cancellation
                )
            ).Refusal,
            _ => request.Context.Words.UnknownButton,
        };
        var place = button is AttendanceButtons.MakeDoorLink or AttendanceButtons.WithdrawDoorLink ? "#dor" : "";
        var message = button switch
        {
            AttendanceButtons.TickOff
            or AttendanceButtons.UndoTick
            or AttendanceButtons.MakeDoorLink
            or AttendanceButtons.WithdrawDoorLink => null,
            AttendanceButtons.Erase => ActivityMessages.ParticipantErased,
            AttendanceButtons.SendMessage => ActivityMessages.MessageSent,
            AttendanceButtons.Add => ActivityMessages.PersonAdded,
            AttendanceButtons.Remove => ActivityMessages.PersonRemoved,
            _ => ActivityMessages.ListUpdated,
        };
        return refusal is null
            ? DeskResponse.Redirect(
                $"{request.Context.Links.Activity(id).AttendanceList}{QueryStringFor(day)}{place}",
                message
            )
            : await Show(request.WithError(refusal), cancellation);
    }

    /// <summary>Without a button, a form with a name saves that person.</summary>
    private static string PressedButton(DeskRequest request) =>
        request.PressedButton switch
        {
            "" when request.HasField("navn") => request.HasField("hvem")
                ? AttendanceButtons.Correct
                : AttendanceButtons.Add,
            var button => button,
        };

    private async Task<DeskResponse> ShowOrReplacePrivateLink(
        DeskRequest request,
        IActivityGrain activity,
        RegistrationId whose,
        CancellationToken cancellation
    )
    {
        var code =
            request.PressedButton == AttendanceButtons.ShowLink
                ? await activity.ShowPrivateLink(request.CreateCommand(), whose, cancellation)
                : (await activity.ReplacePrivateLink(request.CreateCommand(), whose, cancellation)).Select(it =>
                    it.PrivateCode!
                );
        await grains.Mailer.LookNow(cancellation);
        return code.Succeeded
            ? await Show(request, (whose, code.Value), cancellation)
            : await Show(request.WithError(code.Refusal), cancellation);
    }

    private async Task<Refusal?> MessageParticipants(
        DeskRequest request,
        IActivityGrain activity,
        CancellationToken cancellation
    )
    {
        var sent = await activity.SendMessage(
            request.CreateCommand(),
            request.ReadText("beskjed", CommandTextLimits.Message),
            cancellation
        );
        await grains.Mailer.LookNow(cancellation);
        return sent.Refusal;
    }

    /// <summary>The query string of the list for a day.</summary>
    public static string QueryStringFor(DateOnly? day) => day is { } one ? $"?dag={FormatDay(one)}" : "";

    /// <summary>A day as forms and query strings have it.</summary>
    public static string FormatDay(DateOnly day) => day.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);

    /// <summary>The chosen day, or the one that it is; null for an activity of one day.</summary>
    private static DateOnly? SelectedDay(DeskRequest request, ActivityView activity)
    {
        if (activity.Days.IsDefaultOrEmpty)
        {
            return null;
        }

        var chosen = HoursForm.ParseDate(request.Query["dag"].ToString());
        return chosen is { } day && activity.Days.Contains(day)
            ? day
            : activity.DayAt(NorwegianDates.ToLocal(request.Context.Site.Now));
    }

    private static Task<Outcome<RegistrationView>> CheckInParticipant(
        IActivityGrain activity,
        Command command,
        RegistrationId who,
        DateOnly? day,
        CancellationToken cancellation
    ) =>
        day is { } one
            ? activity.AttendOn(command, who, one, cancellation)
            : activity.Attend(command, who, cancellation);

    private async Task<DeskResponse> CorrectRegistration(
        DeskRequest request,
        ActivityId id,
        RegistrationId who,
        CancellationToken cancellation
    )
    {
        var corrected = await grains
            .Activity(id)
            .CorrectParty(
                request.CreateCommand(),
                who,
                request.ReadCorrectedRegistrant(),
                request.PartySize,
                cancellation
            );
        if (corrected.Refusal is { } refusal)
        {
            return await Show(request.WithError(refusal), cancellation);
        }

        await grains.Mailer.LookNow(cancellation);
        var list =
            $"{request.Context.Links.Activity(id).AttendanceList}{QueryStringFor(HoursForm.ParseDate(request.Query["dag"].ToString()))}";
        return DeskResponse.Redirect(
            list,
            corrected.Value!.PrivateCode is null ? ActivityMessages.ListUpdated : ActivityMessages.LinkReplaced
        );
    }
}
