using System.Collections.Immutable;
using System.Globalization;
using System.Text.Json.Serialization;
using NetworkBackend.Members;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Requests;

/// <summary>What was done for people who asked about their data, for the audit log. The names of the events are stored in the journal permanently.</summary>
[JsonDerivedType(typeof(PeopleSearched), "request.person_searched")]
[JsonDerivedType(typeof(DataShown), "request.data_shown")]
[JsonDerivedType(typeof(DataErased), "request.data_erased")]
internal abstract record RequestEvent;

/// <summary>Somebody looked for a person. The words are stored nowhere.</summary>
/// <param name="Found">How many people were found.</param>
internal sealed record PeopleSearched(int Found) : RequestEvent;

/// <param name="Registrations">The number of registrations. Their ids together would show that they are one person's.</param>
internal sealed record DataShown(int Registrations) : RequestEvent;

/// <inheritdoc cref="DataShown"/>
internal sealed record DataErased(int Registrations) : RequestEvent;

/// <summary>The stream has no state: nothing is decided on it.</summary>
internal sealed record RequestLog
{
    public static RequestLog Empty { get; } = new();
}

internal sealed class RequestLogDefinition : IAggregateDefinition<RequestLog, RequestEvent>
{
    public string Name => "request";

    public char Prefix => 'r';

    public RequestLog Empty => RequestLog.Empty;

    public ImmutableArray<string> Tables => [];

    public int SnapshotForm => 1;

    public RequestLog With(RequestLog state, RequestEvent change) => state;

    public ImmutableArray<Statement> Rows(AppliedEvent<RequestLog, RequestEvent> happened) => [];

    public string Act(string id, RequestEvent change) => change switch
    {
        PeopleSearched it => string.Create(CultureInfo.InvariantCulture, $"searched for somebody who asked what is stored about them, and found {it.Found}"),
        DataShown it => string.Create(CultureInfo.InvariantCulture, $"read everything about somebody with {it.Registrations} registrations"),
        DataErased it => string.Create(CultureInfo.InvariantCulture, $"erased everything about somebody with {it.Registrations} registrations"),
        _ => throw new InvalidOperationException($"no words for {change.GetType().Name}"),
    };

    public IEnumerable<OrganisationId> Concerned(AppliedEvent<RequestLog, RequestEvent> happened) =>
        OrganisationId.TryFrom(happened.Id, out var organisation) ? [organisation] : [];
}

/// <summary>The refusals for these requests. Their codes are public and never change.</summary>
internal static class RequestRefusals
{
    public static Refusal NotALeader { get; } = new(
        RefusalKind.Forbidden, "request.not_leader",
        "Leaders can search the participants and colleagues of their own organisation, and operators everybody. Sign in with one of these roles.");

    public static Refusal LastLeader { get; } = new(
        RefusalKind.Conflict, "request.last_leader", "This is the organisation's only leader. Give somebody else that role first.");
}
