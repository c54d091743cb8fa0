using System.Globalization;
using System.Text.Json.Serialization;
using NetworkBackend.Activities;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Pictures;
using NetworkBackend.Api.Updates;
using NetworkBackend.Consultations;
using NetworkBackend.Feeds;
using NetworkBackend.Updates;

namespace NetworkBackend.Api.Feeds;

/// <summary>An update in a feed.</summary>
/// <param name="Id">
/// The id of this entry. An update that is removed from the feed and added again gets a new one.
/// </param>
/// <param name="Seq">The feed's version when the entry last changed.</param>
/// <param name="Update">The update, as in <c>GET /v1/updates/{id}</c>.</param>
/// <param name="Revision">The revision of the update.</param>
/// <param name="Title">The title, as plain text.</param>
/// <param name="Summary">The beginning of the text, as plain text.</param>
/// <param name="Url">The path of the complete update.</param>
/// <param name="Published">When it was first published.</param>
/// <param name="Revised">When this revision was published; null for the first.</param>
/// <param name="Owner">The centre that owns it.</param>
/// <param name="Centres">The centres that publish it, the owner first.</param>
/// <param name="Topics">The keys of its recovery topics.</param>
/// <param name="Tags">The update's free labels. Unlike topics, they come from no fixed list.</param>
/// <param name="Language">The language of the title and summary.</param>
/// <param name="Origin">Whether it was written here or imported.</param>
/// <param name="Picture">Its main picture.</param>
/// <param name="Pictures">
/// All its pictures, if it has several, or a caption or credit. Not for the centres of the wall.
/// </param>
/// <param name="PinnedUntil">Until when it is pinned. Only for entries in <c>pinned</c>.</param>
/// <param name="Page">The path of its page on the public site. Only for public updates.</param>
/// <param name="Members">The member organisations that stand behind it.</param>
/// <param name="OwnerKind">Whether the owner is a centre or a member.</param>
internal sealed record FeedEntryResponse(
    string Id,
    long Seq,
    UpdateId Update,
    int Revision,
    string Title,
    string Summary,
    string Url,
    DateTimeOffset Published,
    DateTimeOffset? Revised,
    OrganisationId Owner,
    ImmutableArray<OrganisationId> Centres,
    ImmutableArray<OrganisationId> Members,
    OwnerKind OwnerKind,
    ImmutableArray<string> Topics,
    ImmutableArray<string> Tags,
    string? Language,
    Origin Origin,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] ShownPictureResponse? Picture,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] ImmutableArray<FigureResponse>? Pictures,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] DateTimeOffset? PinnedUntil,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Page
)
{
    /// <summary>The activity that it announces, while the update is published and the activity is listed.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ActivityId? Activity { get; init; }

    /// <summary>The consultation, op-ed or oral hearing whose joint text it announces.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ConsultationId? Consultation { get; init; }

    public static FeedEntryResponse Of(FeedId feed, FeedEntry entry, string? language)
    {
        var text = Languages.Choose(entry.Texts, language);
        return new(
            Id: string.Create(CultureInfo.InvariantCulture, $"{feed}:{entry.Place}"),
            Seq: entry.Seq,
            Update: entry.Update,
            Revision: entry.Revision,
            Title: text?.Title ?? "",
            Summary: text?.Summary ?? "",
            Url: $"/v1/updates/{entry.Update}",
            Published: entry.Published,
            Revised: entry.Revised,
            Owner: entry.Owner,
            Centres: entry.Centres.RemoveRange(entry.Members),
            Members: entry.Members,
            OwnerKind: entry.Members.Contains(entry.Owner) ? OwnerKind.Member : OwnerKind.Centre,
            Topics: entry.Topics,
            Tags: entry.Tags,
            Language: text?.Language,
            Origin: entry.IsImported ? Origin.Imported : Origin.Native,
            Picture: entry.Picture is { } picture ? ShownPictureResponse.From(picture) : null,
            Pictures: entry.Gallery.IsEmpty ? null : [.. entry.Gallery.Select(FigureResponse.From)],
            PinnedUntil: null,
            Page: feed.MembersOf is null ? UpdateResponse.PagePathOf(entry.Update) : null
        )
        {
            Activity = entry.Announces?.Activity,
            Consultation = entry.Announces?.Consultation,
        };
    }
}

/// <summary>A page of a feed.</summary>
/// <param name="Feed">The part of the path after <c>/v1/feeds/</c>, such as <c>joint</c> or <c>centres/kbt</c>.</param>
/// <param name="Version">The version of the feed. Null on older pages and for a selection.</param>
/// <param name="Pinned">
/// On the first page the pinned entries, newest first. They also appear in <c>items</c>. Empty on older pages and for a
/// selection.
/// </param>
/// <param name="Items">The entries, newest first.</param>
/// <param name="Next">The path of the next page; null on the last.</param>
internal sealed record FeedPageResponse(
    FeedId Feed,
    long? Version,
    ImmutableArray<FeedEntryResponse> Pinned,
    ImmutableArray<FeedEntryResponse> Items,
    string? Next
) : IPaged
{
    public static FeedPageResponse Of(FeedId feed, FeedPage page, FeedFilter filter)
    {
        var language = filter.Selection.Language;
        var pinned = page.Pinned.Select(entry =>
            FeedEntryResponse.Of(feed, entry, language) with
            {
                PinnedUntil = entry.PinnedUntil,
            }
        );
        var items = page.Entries.Select(it => FeedEntryResponse.Of(feed, it, language));
        if (filter.Selection.IsAll && language is not null)
        {
            // The links of a whole feed name the language by its tag, however the request wrote it.
            filter = filter with { Page = filter.Page with { Filter = $"lang={language}" } };
        }

        return new(feed, page.Version, [.. pinned], [.. items], filter.NextPagePath(page.Next));
    }
}

/// <summary>A feed in the list of feeds.</summary>
/// <param name="Feed">The part of the path after <c>/v1/feeds/</c>, such as <c>joint</c> or <c>centres/kbt</c>.</param>
/// <param name="Version">A number that rises when the feed changes.</param>
/// <param name="Entries">The number of entries.</param>
/// <param name="LastEntry">When the newest entry was added.</param>
/// <param name="Url">The feed's path.</param>
internal sealed record FeedResponse(FeedId Feed, long Version, long Entries, DateTimeOffset? LastEntry, string Url)
{
    public static FeedResponse From(FeedSummary feed) =>
        new(feed.Feed, feed.Version, feed.Count, feed.LastEntry, $"/v1/feeds/{feed.Feed}");
}
