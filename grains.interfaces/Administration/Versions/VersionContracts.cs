using NetworkBackend.Activities;
using NetworkBackend.Centres;
using NetworkBackend.Persons;
using NetworkBackend.Updates;

namespace NetworkBackend.Versions;

/// <summary>Who wrote something, and when.</summary>
/// <param name="At">When it was written.</param>
/// <param name="Person">The author; null for a machine client.</param>
/// <param name="Organisation">The organisation that they wrote for; null for the operator.</param>
[GenerateSerializer, Immutable, Alias("authorship")]
public sealed partial record Authorship(DateTimeOffset At, PersonId? Person, OrganisationId? Organisation);

/// <summary>A version of texts that are the same in several languages.</summary>
/// <param name="Number">Its number. Numbers increase, but not always by one.</param>
/// <param name="By">Who wrote it, and when.</param>
/// <param name="Texts">Its text in each language, without erased ones.</param>
/// <param name="IsErased">True if a text of it was erased.</param>
[GenerateSerializer, Immutable, Alias("text-version")]
public sealed partial record TextVersion(long Number, Authorship By, ImmutableArray<UpdateText> Texts, bool IsErased);

/// <summary>A version of an activity's description.</summary>
/// <param name="Number">Its number. Numbers increase, but not always by one.</param>
/// <param name="By">Who wrote it, and when.</param>
/// <param name="Profile">The description. Erased texts are empty.</param>
/// <param name="Starts">When the activity was to start.</param>
/// <param name="Programme">The programme of that time.</param>
[GenerateSerializer, Immutable, Alias("activity-version")]
public sealed partial record ActivityVersion(
    long Number,
    Authorship By,
    ActivityProfile Profile,
    DateTimeOffset? Starts,
    ImmutableArray<ShownSession> Programme
)
{
    /// <summary>True if its texts were erased. Every activity has a title.</summary>
    public bool IsErased => Profile.Title.Length == 0;
}

/// <summary>A version of a centre's profile.</summary>
/// <param name="Number">Its number. Numbers increase, but not always by one.</param>
/// <param name="By">Who wrote it, and when.</param>
/// <param name="Profile">The profile; null if it was erased.</param>
[GenerateSerializer, Immutable, Alias("centre-version")]
public sealed partial record CentreVersion(long Number, Authorship By, CentreProfile? Profile);
