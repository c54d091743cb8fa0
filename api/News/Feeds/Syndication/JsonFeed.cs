using System.Text.Json;
using System.Text.Json.Serialization;
using NetworkBackend.Activities;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Api.Updates;
using NetworkBackend.Consultations;
using NetworkBackend.Feeds.Syndication;
using NetworkBackend.Updates;
using NetworkBackend.Web.Pictures;

namespace NetworkBackend.Api.Feeds.Syndication;

/// <summary>
/// Writes a feed as JSON Feed 1.1 (https://jsonfeed.org/version/1.1). Additional fields are under <c>_network</c>.
/// </summary>
internal static class JsonFeed
{
    public const string Version = "https://jsonfeed.org/version/1.1";
    public static readonly JsonSerializerOptions Options = new(Json.Options)
    {
        PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    };

    public static byte[] Write(FeedOutput output)
    {
        var request = output.Request;
        var gone = output.Gone.Select(it => new Gone(FeedAddresses.IdOf(it.Update), it.Update, it.When, it.Into));
        Document document = new(
            Version: Version,
            Title: output.Title,
            HomePageUrl: output.Home,
            FeedUrl: request.FirstPageUrl(FeedFormat.Json),
            NextUrl: output.Next,
            Language: output.Words.Language,
            Hubs: request.Hub is { } hub ? [new("WebSub", hub)] : null,
            Items: [.. output.Entries.Select(it => ItemOf(it, request.Site))],
            Network: output.IsNews ? new(request.List.Name, [.. gone]) : null
        );
        return JsonSerializer.SerializeToUtf8Bytes(document, Options);
    }

    private static Item ItemOf(FeedOutputEntry entry, string site) =>
        new(
            Id: entry.Id,
            Url: entry.Url,
            ExternalUrl: entry.News?.Via,
            Title: entry.Title,
            ContentHtml: entry.Html,
            ContentText: entry.Html is null ? entry.Summary : null,
            Summary: entry.Html is null || entry.Summary.Length == 0 ? null : entry.Summary,
            Image: entry.Figures is [var lead, ..] ? site + PictureUrls.PathOf(lead.Picture) : null,
            DatePublished: entry.Published,
            DateModified: entry.Modified,
            Authors: entry.Authors,
            Tags: entry is { News: null, Categories: [] } ? null : entry.Categories,
            Language: entry.Language,
            Attachments: entry.Enclosures.IsEmpty ? null : [.. entry.Enclosures.Select(AttachmentOf)],
            Network: entry.News is { } syndicated ? NetworkExtensionOf(syndicated) : null
        );

    private static Attachment AttachmentOf(Enclosure file) =>
        new(file.Url, file.MediaType, file.Title, file.Length, file.Seconds);

    private static ItemExtension NetworkExtensionOf(SyndicatedEntry entry) =>
        new(
            entry.Update,
            entry.Revision,
            [.. entry.Centres.Where(it => !it.IsMember).Select(it => it.Id)],
            entry.Topics,
            entry.IsImported ? Origin.Imported : Origin.Native,
            entry.Centres.Any(it => it.IsMember)
                ? [.. entry.Centres.Where(it => it.IsMember).Select(it => it.Id)]
                : null,
            entry.Announces?.Activity,
            entry.Announces?.Consultation
        );

    private sealed record Document(
        string Version,
        string Title,
        string HomePageUrl,
        string FeedUrl,
        string? NextUrl,
        string Language,
        ImmutableArray<Hub>? Hubs,
        ImmutableArray<Item> Items,
        [property: JsonPropertyName("_network")] DocumentExtension? Network
    );

    private sealed record Hub(string Type, string Url);

    private sealed record Item(
        string Id,
        string Url,
        string? ExternalUrl,
        string Title,
        string? ContentHtml,
        string? ContentText,
        string? Summary,
        string? Image,
        DateTimeOffset? DatePublished,
        DateTimeOffset? DateModified,
        ImmutableArray<FeedAuthor> Authors,
        ImmutableArray<string>? Tags,
        string? Language,
        ImmutableArray<Attachment>? Attachments,
        [property: JsonPropertyName("_network")] ItemExtension? Network
    );

    private sealed record Attachment(
        string Url,
        string MimeType,
        string? Title,
        long? SizeInBytes,
        int? DurationInSeconds
    );

    /// <summary>The feed's id, and the entries that readers must delete.</summary>
    private sealed record DocumentExtension(string Feed, ImmutableArray<Gone> Deleted);

    private sealed record Gone(string Id, UpdateId Update, DateTimeOffset When, UpdateId? MergedInto);

    private sealed record ItemExtension(
        UpdateId Update,
        int Revision,
        ImmutableArray<OrganisationId> Centres,
        ImmutableArray<string> Topics,
        Origin Origin,
        [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] ImmutableArray<OrganisationId>? Members,
        ActivityId? Activity,
        ConsultationId? Consultation
    );
}
