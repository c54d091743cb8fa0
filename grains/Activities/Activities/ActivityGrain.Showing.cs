using System.Collections.Immutable;
using NetworkBackend.Activities.Seating;
using NetworkBackend.Callers;
using NetworkBackend.Members;
using NetworkBackend.Shared.Calendars;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Updates;

namespace NetworkBackend.Activities;

/// <summary>What callers see of the people behind registrations.</summary>
internal sealed partial class ActivityGrain
{
    /// <summary>The registrations from before a centre joined, and the organisers for which they were read.</summary>
    private readonly Dictionary<OrganisationId, (ImmutableArray<CentreConsent> Organisers, ImmutableHashSet<RegistrationId> Registrations)> _before = [];

    private static RegistrationView View(Versioned<Activity> of, Registration it, Registrant? who = null) =>
        ActivityViews.Of(of, it, who) with { DetailsUntil = of.State.ForgetsAt(it) };

    /// <summary>
    /// The view for organisers. People read on the form who sees their details. A centre that joined later sees their names from the day of the activity on, to
    /// receive them, and never the rest.
    /// </summary>
    private RegistrationView View(Versioned<Activity> of, Registration it, Registrant? who, ImmutableHashSet<RegistrationId> before)
    {
        if (!before.Contains(it.Id))
        {
            return View(of, it, who);
        }

        var isTheDay = of.State.Halt == ActivityHalt.None && Oslo.DayOf(Clock.GetUtcNow()) >= Oslo.DayOf(ActivityRows.Dated(of.State.Times));
        return View(of, it) with
        {
            IsFromBefore = who is not null,
            Details = isTheDay && who?.Details?.Name is { } name ? new(name, null, null, null, null) : null,
        };
    }

    /// <summary>The registrations from before the caller's centre joined as organiser; none for the owner and for operators.</summary>
    private async ValueTask<ImmutableHashSet<RegistrationId>> BeforeJoining(Caller by, CancellationToken cancellation)
    {
        var of = Journal.Durable.State;
        if (by.IsOperator || by.Organisation is not { } centre || centre == of.Owner)
        {
            return [];
        }

        if (!_before.TryGetValue(centre, out var found) || found.Organisers != of.Others)
        {
            _before[centre] = found = (of.Others, await registrants.Before(centre, Journal.Stream, cancellation));
        }

        return found.Registrations;
    }
}
