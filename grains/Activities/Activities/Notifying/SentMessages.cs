using NetworkBackend.Activities.Seating;

namespace NetworkBackend.Activities;

/// <summary>A message to the participants.</summary>
/// <param name="Number">Its position among the activity's messages, from 1.</param>
/// <param name="Readers">The organisers at that time. One that joins later must not learn names from its words.</param>
/// <param name="IsAfterEnd">True if the activity was over, so that its end does not settle the calls.</param>
/// <param name="Untold">The participants who are still to be called about it.</param>
internal sealed record SentMessage(
    int Number,
    string TextHash,
    DateTimeOffset At,
    ImmutableArray<OrganisationId> Readers,
    bool IsAfterEnd,
    ImmutableArray<RegistrationId> Untold
)
{
    /// <inheritdoc cref="ActivityMessageSent.IsOnOwnPages"/>
    public bool IsOnOwnPages { get; init; }

    public MessageAudience Audience { get; init; }

    public bool IsShownTo(Registration registration)
    {
        var hadSignedUp = registration.EarlierMessageCount < Number;
        var isInAudience = hadSignedUp || Audience == MessageAudience.CurrentAndLater;
        return IsOnOwnPages && isInAudience && registration.IsShownAsSeated;
    }
}

/// <summary>An activity's messages, oldest first, and the calls that they need. Pure.</summary>
internal sealed record SentMessages(ImmutableArray<SentMessage> All)
{
    public static SentMessages None { get; } = new([]);

    public IEnumerable<SentMessage> UntoldTo(RegistrationId participant) =>
        All.Where(it => it.Untold.Contains(participant));

    /// <summary>The messages for somebody who has these registrations, newest first.</summary>
    public ImmutableArray<SentMessage> ShownTo(IReadOnlyCollection<Registration> registrations) =>
        [.. All.Where(message => registrations.Any(message.IsShownTo)).Reverse()];

    public SentMessages With(ActivityMessageSent sent, ImmutableArray<OrganisationId> organisers, bool isAfterEnd)
    {
        // A message after the end must not bring back the calls that the end has settled.
        var earlier = All.Select(it => isAfterEnd && !it.IsAfterEnd ? it with { Untold = [] } : it);
        SentMessage message = new(All.Length + 1, sent.TextHash, sent.At, organisers, isAfterEnd, sent.ToCall ?? []);
        var audience = sent.IsForLaterParticipants ? MessageAudience.CurrentAndLater : MessageAudience.Current;
        return new([.. earlier, message with { IsOnOwnPages = sent.IsOnOwnPages, Audience = audience }]);
    }

    public SentMessages WithUntold(RegistrationId participant, ImmutableArray<int> numbers) =>
        new([
            .. All.Select(it =>
                numbers.Contains(it.Number) ? it with { Untold = [.. it.Untold.Union([participant])] } : it
            ),
        ]);

    public SentMessages WithTold(RegistrationId participant) =>
        new([.. All.Select(it => it with { Untold = it.Untold.Remove(participant) })]);
}
