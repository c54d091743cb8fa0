using System.Text.Json.Serialization;
using NetworkBackend.Activities;
using NetworkBackend.Api.Files;
using NetworkBackend.Consultations;
using NetworkBackend.Feeds;
using NetworkBackend.Networks;
using NetworkBackend.Persons;
using NetworkBackend.Updates;

namespace NetworkBackend.Api.Updates;

/// <summary>The beginning of a text in one language, as plain text.</summary>
internal sealed record TextSummary(string Language, string Title, string Summary)
{
    public static TextSummary From(EntryText text) => new(text.Language, text.Title, text.Summary);
}

/// <summary>
/// An update in a list, with the beginning of its texts. Some fields depend on the caller's permissions.
/// </summary>
internal sealed record UpdateSummaryResponse(
    UpdateId Id,
    UpdateState State,
    int Revision,
    OrganisationId Owner,
    ImmutableArray<TextSummary> Texts,
    ImmutableArray<string> Topics,
    ImmutableArray<string> Tags,
    ImmutableArray<NetworkId> Networks,
    Audience Audience,
    ImmutableArray<RedactionResponse> Redactions,
    ImmutableArray<ConsentResponse> Centres,
    ImmutableArray<ConsentResponse> Members,
    OwnerKind OwnerKind,
    Origin Origin,
    DateTimeOffset Created,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] DateTimeOffset? PublishAt,
    DateTimeOffset? Published,
    DateTimeOffset? Revised,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] DateTimeOffset? Withdrawn,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] ImmutableArray<AttachedFileResponse>? Files,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] ImmutableArray<MediaRecord>? Media,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] MaterialRecord? Material
)
{
    /// <summary>The activity that it announces, while the update is published and the activity is listed.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ActivityId? Activity { get; init; }

    /// <summary>The consultation, op-ed or oral hearing whose joint text it announces.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ConsultationId? Consultation { get; init; }

    public static UpdateSummaryResponse From(UpdateSummary summary) =>
        new(
            Id: summary.Update.Id,
            State: summary.Update.State,
            Revision: summary.Update.Revision,
            Owner: summary.Update.Owner,
            Texts: [.. summary.Texts.Select(TextSummary.From)],
            Topics: summary.Update.Content.Topics,
            Tags: summary.Update.Content.Tags,
            Networks: summary.Update.Content.Networks,
            Audience: summary.Update.Content.Audience,
            Redactions: [.. summary.Update.Redactions.Select(RedactionResponse.From)],
            Centres: ConsentResponse.ConsentsOfCentres(summary.Update.Centres),
            Members: ConsentResponse.ConsentsOfMembers(summary.Update.Centres),
            OwnerKind: ConsentResponse.KindOfOwner(summary.Update.Centres),
            Origin: summary.Update.Imported is null ? Origin.Native : Origin.Imported,
            Created: summary.Update.Created,
            PublishAt: summary.Update.PublishAt,
            Published: summary.Update.Published,
            Revised: summary.Update.Revised,
            Withdrawn: summary.Update.Withdrawn,
            Files: UpdateResponse.FilesOf(summary.Update.Content),
            Media: UpdateResponse.MediaOf(summary.Update.Content),
            Material: MaterialRecord.From(summary.Update.Content.Material)
        )
        {
            Activity = summary.Update.Announces?.Activity,
            Consultation = summary.Update.Announces?.Consultation,
        };
}

/// <summary>
/// A revision in a list, with the beginning of its texts. <c>redacted</c> lists the languages whose texts were erased.
/// </summary>
internal sealed record RevisionSummaryResponse(
    int Number,
    DateTimeOffset At,
    PersonId? Person,
    OrganisationId? Organisation,
    ImmutableArray<TextSummary> Texts,
    ImmutableArray<string> Redacted
)
{
    public static RevisionSummaryResponse From(RevisionSummary revision) =>
        new(
            revision.Number,
            revision.At,
            revision.Person,
            revision.Organisation,
            [.. revision.Texts.Select(TextSummary.From)],
            revision.Redacted
        );
}
