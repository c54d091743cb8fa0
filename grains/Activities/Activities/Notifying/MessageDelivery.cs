namespace NetworkBackend.Activities;

/// <summary>Who gets a message by e-mail, and whom staff call about it.</summary>
internal sealed record MessageDelivery(ImmutableArray<RegistrationId> ToMail, ImmutableArray<RegistrationId> ToCall)
{
    public static MessageDelivery ToNobody { get; } = new(ToMail: [], ToCall: []);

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
