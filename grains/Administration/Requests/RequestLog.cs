using System.Text.Json.Serialization;

namespace NetworkBackend.Requests;

/// <summary>
/// What was done for people who asked about their data, for the audit log. The names of the events are stored in the
/// journal permanently.
/// </summary>
[JsonDerivedType(typeof(PeopleSearched), "request.person_searched")]
[JsonDerivedType(typeof(DataShown), "request.data_shown")]
[JsonDerivedType(typeof(DataErased), "request.data_erased")]
internal abstract record RequestEvent;

/// <summary>Somebody looked for a person. The words are stored nowhere.</summary>
/// <param name="Found">How many people were found.</param>
internal sealed record PeopleSearched(int Found) : RequestEvent;

/// <param name="Registrations">
/// The number of registrations. Their ids together would show that they are one person's.
/// </param>
internal sealed record DataShown(int Registrations) : RequestEvent;

/// <inheritdoc cref="DataShown"/>
internal sealed record DataErased(int Registrations) : RequestEvent;

/// <summary>
/// The rules for requests about personal data. The stream has no state, and they are checked before any data is read.
/// </summary>
internal sealed record RequestLog
{
    public static RequestLog Empty { get; } = new();

    /// <param name="askedOrganisation">The organisation that got the request; null for the installation.</param>
    public static Refusal? CheckIsLeaderOrOperator(Caller by, OrganisationId? askedOrganisation)
    {
        var isAllowed = askedOrganisation is { } organisation ? by.MayLead(organisation) : by.IsOperator;
        return isAllowed ? null : RequestRefusals.NotALeader;
    }

    /// <summary>Only an operator can erase the last leader of an organisation.</summary>
    public static Refusal? CheckMayEraseLastLeader(Caller by, bool isLastLeader) =>
        isLastLeader && !by.IsOperator ? RequestRefusals.LastLeader : null;
}
