using NetworkBackend.Activities.Participants;

namespace NetworkBackend.Activities.Entering;

/// <summary>Registers people by name, for organisers and for partners that co-organise.</summary>
internal sealed class ParticipantEntries(
    ActivityRecorder activity,
    RegistrantPseudonyms pseudonyms,
    Registrar registrar,
    FirstTimeParticipantEntries first,
    ResentParticipantEntries resent,
    ParticipantViews views
)
{
    public async Task<Outcome<RegistrationView>> RegisterByName(
        Command command,
        NewRegistration registration,
        CancellationToken cancellation
    )
    {
        var access = activity.ParticipantAccessFor(command.By);
        if (access.RegisterByNameRefusal is { } refusal)
        {
            return refusal;
        }

        if (registration.Details is not { } details || string.IsNullOrWhiteSpace(details.Name))
        {
            return ActivityRefusals.NoName;
        }

        details = details with { ExternalId = details.ExternalId?.Trim() is { Length: > 0 } id ? id : null };
        if (details.ExternalId is null && !access.IsOrganiser)
        {
            return ActivityRefusals.NoExternalId;
        }

        var sentRegistration = registration with { Person = null, Details = details };
        var withoutEmpty = sentRegistration with { Details = RegistrantDetailsEdits.WithoutEmptyFields(details) };
        var person = pseudonyms.DerivePersonId(command, details.ExternalId);
        var outcome = await registrar.RunOneAtATime(person, async () =>
            await resent.ReplayEarlierResult(command, cancellation)
            ?? await resent.FindAndCorrectByExternalId(command, person, sentRegistration, cancellation)
            ?? await first.RegisterOrKeepExistingSeat(command, person, withoutEmpty, cancellation)
        );
        return await views.ViewOfEnteredRegistration(command.By, sentRegistration, outcome, cancellation);
    }

    /// <inheritdoc cref="IActivityRegistrations.AddParticipant"/>
    public async Task<Outcome<RegistrationView>> AddParticipant(
        Command command,
        ParticipantAddition addition,
        CancellationToken cancellation
    )
    {
        var registration = activity.State.SignUps.NewRegistrationByCentre(
            addition.Centre,
            addition.Details,
            addition.Party
        );
        var entered = await RegisterByName(command, registration, cancellation);
        if (!entered.Succeeded || !addition.HasCome || activity.State.Schedule.IsBetweenDays(activity.Now))
        {
            return entered;
        }

        // They are registered also if their day has not come. After a refusal, staff would add them a second time.
        var id = entered.Value.Id;
        var stepCommand = pseudonyms.WithDigestedFingerprint(command).Step("attend");
        var attended = await activity.Execute(
            stepCommand,
            it => it.Attendance.RecordAttendance(command.By, id, activity.Now, addition.Day),
            CancellationToken.None
        );
        return attended.Succeeded ? attended.Select(it => it.ToView(id)) : entered;
    }

    /// <inheritdoc cref="IActivityRegistrations.BeginParticipantList"/>
    public async Task<Outcome<bool>> BeginParticipantList(Command command, CancellationToken cancellation)
    {
        if (activity.ParticipantAccessFor(command.By).RegisterByNameRefusal is { } refusal)
        {
            return refusal;
        }

        var outcome = await activity.Execute(
            pseudonyms.WithDigestedFingerprint(command),
            _ => Decision.AlreadySo,
            cancellation,
            CommandOptions.RepeatMayReturnCurrentState
        );
        return outcome.Select(_ => true);
    }
}
