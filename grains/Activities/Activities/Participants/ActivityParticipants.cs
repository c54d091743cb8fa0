using NetworkBackend.Activities.Certificates;
using NetworkBackend.Activities.Entering;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Activities.Participants;

/// <summary>The classes for an activity's participants. One set per activation, because two keep state.</summary>
internal sealed class ActivityParticipants
{
    public ActivityParticipants(
        ActivityRecorder activity,
        Registrants registrants,
        FollowUpRows followUps,
        IEventStore store,
        IGrainFactory grains
    )
    {
        ParticipantLookup lookup = new(activity, registrants, grains);
        Views = new(activity, registrants, lookup);
        Waitlist = new(activity, store);
        Registrar = new(activity, registrants, lookup, grains);
        Links = new(activity, registrants, lookup, store);
        Corrections = new(activity, registrants, lookup, Links, store);
        Door = new(activity, registrants, Views, grains);
        Certificates = new(activity, registrants, lookup, grains);
        FollowUps = new(activity, lookup, followUps);

        FirstEntries first = new(activity, registrants, lookup, Registrar, Links);
        ResentEntries resent = new(activity, registrants, lookup, Links, store);
        Entries = new(activity, registrants, Registrar, first, resent, Views);
    }

    public ParticipantViews Views { get; }

    public WaitlistHistory Waitlist { get; }

    public Registrar Registrar { get; }

    public ParticipantEntries Entries { get; }

    public ParticipantLinks Links { get; }

    public ParticipantCorrections Corrections { get; }

    public ActivityDoor Door { get; }

    public CertificateIssuer Certificates { get; }

    public ParticipantFollowUps FollowUps { get; }
}
