using NetworkBackend.Activities;
using NetworkBackend.Notifications;
using NetworkBackend.Web.Desk.Account;
using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Web.Desk.Activities.Attendance;

/// <summary>One person on the list of calls.</summary>
/// <param name="Kinds">Why they are on it.</param>
/// <param name="Change">The changes that they have not heard of; null for none.</param>
/// <param name="Messages">The messages that they have not heard.</param>
public sealed record PendingCall(
    RegistrationView Person,
    ImmutableArray<FollowUpKind> Kinds,
    UntoldChange? Change,
    ImmutableArray<SentMessageView> Messages
)
{
    /// <summary>True for the latest tick, which stays in its place so that it can be undone.</summary>
    public bool IsTicked { get; init; }

    /// <summary>The words of a text message to them; null if there are none.</summary>
    public string? SmsText { get; init; }

    internal ImmutableArray<FollowUpKind> News => Kinds.RemoveAll(AttendanceListModel.IsAboutDuplicate);

    /// <summary>True if their only news is a cancellation that was undone before they were called.</summary>
    internal bool IsOptional => Change is { IsUndone: true } && News is [FollowUpKind.Change];

    /// <summary>Equal for people who are to hear of the same changes.</summary>
    internal object? ChangeKey => Change is { } change ? (change with { Id = default }, Person.Changed?.At) : null;
}

/// <summary>Works out whom organisers have to contact, and what to tell each.</summary>
internal static class CallList
{
    /// <summary>In the order of their sign-ups.</summary>
    public static async Task<ImmutableArray<PendingCall>> Load(
        DeskRequest request,
        AttendanceListModel list,
        CancellationToken cancellation
    )
    {
        var grains = request.Context.Grains;
        var people = list
            .Registrations.Where(it => list.NeedsCallAboutMail(it) || !list.FollowUpsOf(it).IsEmpty)
            .Select(it => it.Id)
            .ToHashSet();
        var justTicked = ParticipantConfirmation.JustTold(request);
        if (people.Count == 0 && justTicked is null)
        {
            return [];
        }

        var log = await grains.Activity(list.Activity.Id).GetCallLog(request.By, cancellation);
        var latest = log.Calls.LastOrDefault(it => justTicked is null || it.Id == justTicked);
        var changes = log.Changes.Where(it => !it.IsOver).ToDictionary(it => it.Id);
        var calls = list
            .Registrations.Select(it =>
                people.Contains(it.Id)
                    ? ToPending(it, list, changes.GetValueOrDefault(it.Id))
                    : ToTicked(it, list, latest)
            )
            .OfType<PendingCall>()
            .ToArray();

        SmsQuery query = new(
            list.Activity.Id,
            [.. calls.Select(it => new SmsRecipient(it.Person, it.Change, !it.Messages.IsEmpty))],
            await FindSenderName(request, cancellation)
        );
        var texts = await grains.SmsQueries.ListTexts(query, cancellation);
        return [.. calls.Select((call, index) => call with { SmsText = texts.ElementAtOrDefault(index) })];
    }

    private static async Task<string?> FindSenderName(DeskRequest request, CancellationToken cancellation)
    {
        var details = await OwnDetails.Read(request, cancellation);
        return SmsSignature.Choose(details?.Name, request.Context.OrganisationOrSiteName);
    }

    private static PendingCall ToPending(RegistrationView person, AttendanceListModel list, UntoldChange? change)
    {
        var kinds = list.FollowUpsOf(person);

        // The call about an offer alone ends with its answer.
        var isUnreached = list.NeedsCallAboutMail(person) && (change is not null || !list.IsUntoldOffer(person));
        if (isUnreached)
        {
            kinds = kinds.Add(FollowUpKind.Undelivered);
        }

        if (kinds.Contains(FollowUpKind.Change))
        {
            // Releases before 0.6.0 did not record what had changed.
            change ??= new(person.Id, person.Changed?.Aspects ?? default, Dates: [], NewStarts: [], AreAll: false);
        }
        else if (!isUnreached)
        {
            change = null;
        }

        return new(person, kinds, change, list.Messages.RemoveAll(it => !it.Untold.Contains(person.Id)));
    }

    private static PendingCall? ToTicked(RegistrationView person, AttendanceListModel list, CompletedCall? call) =>
        call?.Id == person.Id && person.State != RegistrationState.Cancelled
            ? new(person, call.Kinds, call.Change, list.Messages.RemoveAll(it => !call.Messages.Contains(it.Number)))
            {
                IsTicked = true,
            }
            : null;
}
