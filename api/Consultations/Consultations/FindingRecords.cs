using System.Reflection;
using Microsoft.AspNetCore.Http.Metadata;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Consultations;
using NetworkBackend.PersonalData;

namespace NetworkBackend.Api.Consultations;

/// <summary>The part of a section or verdict that contains a finding.</summary>
internal enum FoundIn
{
    /// <summary>The title of a section.</summary>
    Title,

    /// <summary>The text of a section or verdict.</summary>
    Text,
}

/// <summary>The position of a finding, in UTF-16 code units.</summary>
/// <param name="In">The part that contains it.</param>
/// <param name="From">The start of the passage, from 0.</param>
/// <param name="To">The end of the passage, exclusive.</param>
/// <param name="Excerpt">The passage.</param>
/// <param name="Reason">Why it was found.</param>
internal sealed record FoundPlace(FoundIn In, int From, int To, string Excerpt, string Reason);

/// <summary>A passage that may contain personal data. A person has to confirm it before publication.</summary>
/// <param name="Id">The finding's id. Stable while the passage stays the same.</param>
/// <param name="Kind">The kind of personal data.</param>
/// <param name="Section">The number of the section; null for the text of a verdict.</param>
/// <param name="Centre">The centre whose verdict contains it; null for a section.</param>
/// <param name="Place">The position; null if the current version of the check no longer finds it.</param>
/// <param name="Confirmed">True if a person has confirmed that it may be published.</param>
internal sealed record FindingResponse(
    FindingId Id,
    FindingKind Kind,
    int? Section,
    OrganisationId? Centre,
    FoundPlace? Place,
    bool Confirmed
)
{
    public static FindingResponse From(FindingView finding) =>
        new(
            finding.Id,
            finding.Kind,
            finding.Section,
            finding.Centre,
            finding.Part is { } part
                ? new(part.IsTitle ? FoundIn.Title : FoundIn.Text, part.From, part.To, part.Excerpt, part.Reason)
                : null,
            finding.IsConfirmed
        );
}

/// <summary>The filter and page of a list of findings.</summary>
internal sealed record FindingListFilter(bool? Confirmed, Page Page)
    : IBoundParameter,
        IEndpointParameterMetadataProvider
{
    public Problem? Problem => Page.Problem;

    public static ValueTask<FindingListFilter?> BindAsync(HttpContext http)
    {
        var query = new QueryReader(http);
        return new(
            new FindingListFilter(
                query.ReadEnum<BooleanParameter>("confirmed") is { } parameter
                    ? parameter == BooleanParameter.True
                    : null,
                query.ReadPaginationParameters()
            )
        );
    }

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder)
    {
        builder.DocumentOptionalQueryParameter(
            "confirmed",
            "true for findings that a person has confirmed, false for the others.",
            typeof(BooleanParameter)
        );
        builder.DocumentPaginationParameters();
    }
}
