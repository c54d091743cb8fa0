using NetworkBackend.Activities.Seating;

namespace NetworkBackend.Activities;

/// <summary>Who gets a message by e-mail, and whom staff call about it.</summary>
internal sealed record MessageDelivery(ImmutableArray<RegistrationId> ToMail, ImmutableArray<RegistrationId> ToCall)
{
    public static MessageDelivery ToNobody { get; } = new(ToMail: [], ToCall: []);

    /// <summary>Those of the registrations that have a seat. An offer of one is not enough.</summary>
    public static ImmutableArray<AffectedParticipant> SelectRecipients(
        IEnumerable<Registration?> registrations,
        IReadOnlySet<RegistrationId> withEmail
    )
    {
        var seated = registrations.OfType<Registration>().Where(HasSeat).Select(it => it.Id);
        return
        [
            .. seated.Select(id => new AffectedParticipant(id, ScheduleAspects.None)
            {
                HasEmail = withEmail.Contains(id),
            }),
        ];

        static bool HasSeat(Registration registration) =>
            registration
                is { IsSeatedOrWaiting: true, State: RegistrationState.Registered or RegistrationState.Attended };
    }

    /// <param name="listsCalls">True if staff call those whom no e-mail reaches.</param>
    public static MessageDelivery Plan(
        ImmutableArray<AffectedParticipant> recipients,
        bool listsCalls,
        bool hasMailServer
    )
    {
        var withoutMail = recipients.Where(it => !it.HasEmail || !hasMailServer).Select(it => it.Id);
        ImmutableArray<RegistrationId> toCall = listsCalls ? [.. withoutMail] : [];
        return new([.. recipients.Select(it => it.Id).Except(toCall)], toCall);
    }
}
