using System.Globalization;
using System.Reflection;
using System.Text.Json;
using Microsoft.AspNetCore.Http.Metadata;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Selections;
using NetworkBackend.Audit;
using NetworkBackend.Persons;
using NetworkBackend.Selections;

namespace NetworkBackend.Api.Audit;

/// <summary>An entry of the audit log.</summary>
/// <param name="Position">The position in the event log.</param>
/// <param name="At">The time of the event.</param>
/// <param name="Type">The type of event, for example <c>update.published</c>.</param>
/// <param name="Stream">The changed resource: its type, a slash and its id.</param>
/// <param name="Person">The person who made the change; null for a machine client or the server.</param>
/// <param name="Organisation">The organisation for which they acted; null for operators.</param>
/// <param name="Role">The role in which they acted.</param>
/// <param name="Sentence">A description in English, with ids and without names.</param>
/// <param name="Data">The event's content. Its fields depend on the type: ids, hashes of texts, public profiles, labels
/// of keys, descriptions of activities and titles of sections.</param>
internal sealed record AuditResponse(
    long Position,
    DateTimeOffset At,
    string Type,
    string Stream,
    PersonId? Person,
    OrganisationId? Organisation,
    string Role,
    string Sentence,
    JsonElement Data
)
{
    public static AuditResponse From(AuditEntry entry) =>
        new(
            Position: entry.Position,
            At: entry.At,
            Type: entry.Type,
            Stream: entry.Stream,
            Person: entry.Person,
            Organisation: entry.Organisation,
            Role: entry.Role,
            Sentence: entry.Sentence,
            Data: JsonElement.Parse(entry.Data)
        );
}

/// <summary>A page of the audit log, newest first.</summary>
/// <param name="Items">The entries. A page can have fewer than the limit, even none, although there are more.</param>
/// <param name="Next">The path of the next page; null on the last.</param>
internal sealed record AuditListResponse(ImmutableArray<AuditResponse> Items, string? Next) : IPaged, ISensitive
{
    public static AuditListResponse From(AuditPage foundPage, Page page) =>
        new(
            [.. foundPage.Entries.Select(AuditResponse.From)],
            foundPage.Next is { } next ? page.NextPageUrl(next.ToString(CultureInfo.InvariantCulture)) : null
        );
}

/// <summary>The filter for the audit log.</summary>
internal sealed record AuditListFilter(AuditFilter Filter, Page Page, long Before)
    : IBoundParameter,
        IEndpointParameterMetadataProvider
{
    private static readonly SelectionRules rules = new("from", "to");

    public Problem? Problem => Page.Problem ?? (Before == 0 ? GatewayProblems.CursorInvalid : null);

    public static ValueTask<AuditListFilter?> BindAsync(HttpContext http)
    {
        var query = new QueryReader(http);
        var period = query.ReadSelection(rules);
        var filter = new AuditFilter(
            query.ReadText("stream"),
            query.ReadId<OrganisationId>("organisation"),
            query.ReadId<PersonId>("person"),
            query.ReadText("type", 64),
            period.From,
            period.To
        );
        var page = query.ReadPaginationParameters();
        return new(new AuditListFilter(filter, page, ParsePosition(page.After)));
    }

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder)
    {
        builder.DocumentOptionalQueryParameter(
            "stream",
            "Only events of this stream: the type of resource, a slash and the id, as in `stream` of the items."
        );
        builder.DocumentOptionalQueryParameter(
            "organisation",
            "Only events by this organisation or on its own resources.",
            typeof(OrganisationId)
        );
        builder.DocumentOptionalQueryParameter("person", "Only events by this person.", typeof(PersonId));
        builder.DocumentOptionalQueryParameter("type", "Only events of this type.", maximum: 64);
        builder.DocumentSelectionAndEnableCache(rules, "the time of the event");
        builder.DocumentPaginationParameters();
    }

    private static long ParsePosition(string? key)
    {
        if (key is null)
        {
            return long.MaxValue;
        }

        return long.TryParse(key, NumberStyles.None, CultureInfo.InvariantCulture, out var position) ? position : 0;
    }
}
