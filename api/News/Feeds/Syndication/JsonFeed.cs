using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Serialization;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Api.Updates;
using NetworkBackend.Members;
using NetworkBackend.Updates;
using NetworkBackend.Web.Pictures;

namespace NetworkBackend.Api.Feeds.Syndication;

/// <summary>Writes a feed as JSON Feed 1.1 (https://jsonfeed.org/version/1.1). Additional fields are under <c>_network</c>.</summary>
internal static class JsonFeed
{
    public const string Version = "https://jsonfeed.org/version/1.1";
    public static readonly JsonSerializerOptions Options =
        new(Json.Options) { PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower, DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull };

    public static byte[] Write(FeedOutput sheet) => JsonSerializer.SerializeToUtf8Bytes(
        new Document(
            Version: Version,
            Title: sheet.Title,
            HomePageUrl: sheet.Self(FeedFormat.Html),
            FeedUrl: sheet.Self(FeedFormat.Json),
            NextUrl: sheet.NextOf(FeedFormat.Json),
            Language: sheet.Words.Language,
            Hubs: sheet.Hub is { } hub ? [new("WebSub", hub)] : null,
            Items: [.. sheet.Entries.Select(it => Of(it, sheet))],
            Network: new(sheet.Feed.Feed.Value, [.. sheet.Gone.Select(it => new Gone(FeedAddresses.IdOf(it.Update), it.Update, it.When, it.Into))])),
        Options);

    private static Item Of(FeedOutputEntry entry, FeedOutput sheet) => new(
        Id: FeedAddresses.IdOf(entry.Update),
        Url: sheet.Addresses.Of(entry.Update, entry.Text.Language),
        ExternalUrl: entry.Of.Via,
        Title: entry.Text.Title,
        ContentHtml: entry.Html,
        Summary: entry.Text.Summary.Length == 0 ? null : entry.Text.Summary,
        Image: entry.Of.Picture is { } picture ? sheet.Addresses.Site + PictureUrls.Of(picture) : null,
        DatePublished: entry.Of.Published,
        DateModified: entry.Modified,
        Authors: [.. entry.Of.Centres.Select(it => new Author(it.Name, sheet.Addresses.Of(it.Id)))],
        Tags: [.. entry.Of.Topics.Concat(entry.Of.Tags)],
        Language: entry.Text.Language,
        Attachments: Enclosure.Of(entry.Of, sheet.Addresses.Site) is { IsEmpty: false } files
            ? [.. files.Select(it => new Attachment(it.Url, it.MediaType, it.Title, it.Length, it.Seconds))] : null,
        Network: new(entry.Update, entry.Of.Revision, [.. entry.Of.Centres.Select(it => it.Id)], entry.Of.Topics,
            entry.Of.IsImported ? Origin.Imported : Origin.Native));

    private sealed record Document(
        string Version, string Title, string HomePageUrl, string FeedUrl, string? NextUrl, string Language, ImmutableArray<Hub>? Hubs,
        ImmutableArray<Item> Items,
        [property: JsonPropertyName("_network")] DocumentExtension Network);

    private sealed record Hub(string Type, string Url);

    private sealed record Item(
        string Id, string Url, string? ExternalUrl, string Title, string ContentHtml, string? Summary, string? Image, DateTimeOffset DatePublished,
        DateTimeOffset? DateModified, ImmutableArray<Author> Authors,
        ImmutableArray<string> Tags, string Language, ImmutableArray<Attachment>? Attachments,
        [property: JsonPropertyName("_network")] ItemExtension Network);

    private sealed record Attachment(string Url, string MimeType, string? Title, long? SizeInBytes, int? DurationInSeconds);

    private sealed record Author(string Name, string Url);

    /// <summary>The feed's id, and the entries that readers must delete.</summary>
    private sealed record DocumentExtension(string Feed, ImmutableArray<Gone> Deleted);

    private sealed record Gone(string Id, UpdateId Update, DateTimeOffset When, UpdateId? MergedInto);

    private sealed record ItemExtension(UpdateId Update, int Revision, ImmutableArray<OrganisationId> Centres, ImmutableArray<string> Topics, Origin Origin);
}
