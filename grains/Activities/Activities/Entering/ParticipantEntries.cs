using NetworkBackend.Activities.Participants;
using NetworkBackend.Callers;
using NetworkBackend.Members;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Activities.Entering;

/// <summary>Registers people by name, for organisers and for partners that co-organise.</summary>
internal sealed class ParticipantEntries(
    ActivityRecorder activity,
    Registrants registrants,
    Registrar registrar,
    FirstEntries first,
    ResentEntries resent,
    ParticipantViews views
)
{
    public async Task<Outcome<RegistrationView>> Enter(
        Command command,
        NewRegistration registration,
        CancellationToken cancellation
    )
    {
        var access = activity.AccessOf(command.By);
        if (access.ForEntering is { } refusal)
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

        var sent = registration with { Person = null, Details = details };
        var withoutEmpty = sent with { Details = DetailsEdits.WithoutEmpty(details) };
        var person = registrants.Entered(command, details.ExternalId);
        var outcome = await registrar.OneAtATime(person, async () =>
            await resent.Replay(command, cancellation)
            ?? await resent.Match(command, person, sent, cancellation)
            ?? await first.Enter(command, person, withoutEmpty, cancellation)
        );
        return await views.OfEntry(command.By, sent, outcome, cancellation);
    }

    /// <inheritdoc cref="IActivityGrain.Admit"/>
    public async Task<Outcome<RegistrationView>> Admit(
        Command command,
        OrganisationId centre,
        RegistrantDetails details,
        int party,
        DateOnly? day,
        CancellationToken cancellation
    )
    {
        var entered = await Enter(command, activity.State.AdmissionFor(centre, details, party), cancellation);
        if (!entered.Succeeded || activity.State.Schedule.IsBetweenDays(activity.Now))
        {
            return entered;
        }

        // They are registered also if their day has not come. After a refusal, staff would add them a second time.
        var id = entered.Value.Id;
        var step = registrants.WithoutNames(command).Step("attend");
        var attended = await activity.Record(
            step,
            it => it.Attend(command.By, id, activity.Now, day),
            AppendExtras.None,
            CancellationToken.None
        );
        return attended.Succeeded ? attended.Select(it => it.View(id)) : entered;
    }

    /// <inheritdoc cref="IActivityGrain.BeginList"/>
    public async Task<Outcome<bool>> BeginList(Command command, CancellationToken cancellation)
    {
        if (activity.AccessOf(command.By).ForEntering is { } refusal)
        {
            return refusal;
        }

        var extras = AppendExtras.None with { NeedsNoHistory = true };
        var outcome = await activity.Record(
            registrants.WithoutNames(command),
            _ => Decision.AlreadySo,
            extras,
            cancellation
        );
        return outcome.Select(_ => true);
    }
}
