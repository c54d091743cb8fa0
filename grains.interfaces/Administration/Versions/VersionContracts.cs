using System.Collections.Immutable;
using NetworkBackend.Activities;
using NetworkBackend.Callers;
using NetworkBackend.Centres;
using NetworkBackend.Members;
using NetworkBackend.Outcomes;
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
    long Number, Authorship By, ActivityProfile Profile, DateTimeOffset? Starts, ImmutableArray<ShownSession> Programme)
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

/// <summary>Compares versions of texts, and says who wrote the last one. Stateless; any key works.</summary>
[Alias("version-queries"), GrainKey('q', "versions")]
public interface IVersionQueries : IGrainWithStringKey
{
    /// <summary>Compares two concurrent edits with the text that both are based on.</summary>
    [Alias("merge")] Task<ImmutableArray<DifferencePart>> Merge(string before, string mine, string theirs, CancellationToken cancellation);

    /// <summary>Returns what changed between two texts, word by word.</summary>
    [Alias("compare")] Task<ImmutableArray<DifferenceRun>> Compare(string before, string after, CancellationToken cancellation);

    /// <summary>Returns who last wrote something. Null if nobody did, and for callers who edit for no organisation.</summary>
    /// <param name="by">The caller.</param>
    /// <param name="concept">Its grain type, e.g. <c>page</c>.</param>
    /// <param name="id">Its id.</param>
    /// <param name="cancellation">Cancels the call.</param>
    [Alias("last-author")] Task<Authorship?> LastAuthor(Caller by, string concept, string id, CancellationToken cancellation);

    /// <summary>Returns the versions of an activity's description before a number, newest first. For the organisers' editors.</summary>
    [Alias("of-activity")] Task<Outcome<ImmutableArray<ActivityVersion>>> OfActivity(
        Caller by, ActivityId activity, long before, int limit, CancellationToken cancellation);

    /// <summary>Returns the versions of a centre's profile before a number, newest first. For its editors.</summary>
    [Alias("of-centre")] Task<Outcome<ImmutableArray<CentreVersion>>> OfCentre(
        Caller by, OrganisationId centre, long before, int limit, CancellationToken cancellation);

    /// <summary>
    /// Returns the versions of an update before a number, newest first, also those from before its publication. For the editors of its owner.
    /// </summary>
    [Alias("of-draft")] Task<Outcome<ImmutableArray<TextVersion>>> OfDraft(
        Caller by, UpdateId update, long before, int limit, CancellationToken cancellation);
}
