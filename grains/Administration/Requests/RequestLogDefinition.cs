using System.Globalization;

namespace NetworkBackend.Requests;

internal sealed class RequestLogDefinition : IAggregateDefinition<RequestLog, RequestEvent>
{
    public string GrainTypeName => "request";

    public char KeyPrefix => 'r';

    public RequestLog InitialState => RequestLog.Empty;

    public ImmutableArray<string> ReadModelTableNames => [];

    public int SnapshotFormatVersion => 2;

    public RequestLog With(RequestLog state, RequestEvent change) => state;

    public ImmutableArray<Statement> ReadModelRows(AppliedEvent<RequestLog, RequestEvent> applied) => [];

    public string AuditSentence(string id, RequestEvent change) =>
        change switch
        {
            PeopleSearched searched => string.Create(
                CultureInfo.InvariantCulture,
                $"searched for somebody who asked what is stored about them, and found {searched.Found}"
            ),
            DataShown shown => string.Create(
                CultureInfo.InvariantCulture,
                $"read everything about somebody with {shown.Registrations} registrations"
            ),
            DataErased erased => string.Create(
                CultureInfo.InvariantCulture,
                $"erased everything about somebody with {erased.Registrations} registrations"
            ),
            _ => throw new InvalidOperationException($"no words for {change.GetType().Name}"),
        };

    public IEnumerable<OrganisationId> AffectedOrganisations(AppliedEvent<RequestLog, RequestEvent> applied) =>
        OrganisationId.TryFrom(applied.Id, out var organisation) ? [organisation] : [];
}
