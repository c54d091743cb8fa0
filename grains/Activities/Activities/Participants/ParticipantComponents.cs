using NetworkBackend.Activities.Actions;
using NetworkBackend.Activities.Certificates;
using NetworkBackend.Activities.Entering;

namespace NetworkBackend.Activities.Participants;

/// <summary>The classes for an activity's participants. One set per activation, because two keep state.</summary>
internal sealed class ParticipantComponents
{
    public ParticipantComponents(
        ActivityRecorder activity,
        Registrants registrants,
        FollowUpRows followUps,
        IEventStore store,
        IGrainFactory grains,
        MailAvailability mail
    )
    {
        ParticipantLookup lookup = new(activity, registrants, grains);
        Views = new(activity, registrants, lookup);
        Waitlist = new(activity, store);
        Offers = new(activity, followUps, mail);
        Actions = new(activity, lookup, Offers);
        Registrar = new(activity, registrants, lookup, Offers, grains);
        Links = new(activity, registrants, lookup, store);
        Corrections = new(activity, registrants.Pseudonyms, lookup, Links, store);
        CheckIn = new(activity, registrants.Pseudonyms, Views, grains);
        Certificates = new(activity, registrants.Pseudonyms, lookup, grains);
        FollowUps = new(activity, lookup, followUps);

        FirstTimeParticipantEntries first = new(activity, registrants, lookup, Registrar, Links);
        ResentParticipantEntries resent = new(activity, registrants, lookup, Links, store);
        EntriesByName = new(activity, registrants.Pseudonyms, Registrar, first, resent, Views);
    }

    public ParticipantViews Views { get; }

    public WaitlistHistory Waitlist { get; }

    public UnreachedOffers Offers { get; }

    public ParticipantActionReader Actions { get; }

    public Registrar Registrar { get; }

    public ParticipantEntries EntriesByName { get; }

    public ParticipantLinks Links { get; }

    public ParticipantCorrections Corrections { get; }

    public ActivityCheckIn CheckIn { get; }

    public CertificateIssuer Certificates { get; }

    public ParticipantFollowUps FollowUps { get; }
}
