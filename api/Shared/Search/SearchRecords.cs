using System.Text.Json.Serialization;
using NetworkBackend.Api.Agendas;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Changes;
using NetworkBackend.Networks;
using NetworkBackend.Search;

namespace NetworkBackend.Api.Search;

/// <summary>A search result.</summary>
internal sealed record FoundThingResponse(
    ThingKind Kind,
    string Id,
    string Url,
    DateTimeOffset? Date,
    string? Language,
    MarkedTextResponse Title,
    MarkedTextResponse Snippet,
    ImmutableArray<OrganisationId> Centres,
    ImmutableArray<OrganisationId> Members,
    ImmutableArray<NetworkId> Networks,
    ImmutableArray<string> Topics
)
{
    public static FoundThingResponse From(FoundThing thing) =>
        new(
            Kind: thing.Kind,
            Id: thing.Id,
            Url: ChangedThing.UrlOf(EnumNames.ApiNameOf(thing.Kind), thing.Id),
            Date: thing.Date,
            Language: thing.Language,
            Title: MarkedTextResponse.From(thing.Title),
            Snippet: MarkedTextResponse.From(thing.Snippet),
            Centres: thing.Centres,
            Members: thing.Members,
            Networks: thing.Networks,
            Topics: thing.Topics
        )
        {
            Warnings = DayWarning.ListFromUncertainOrCancelledDays(thing.Days),
        };

    /// <summary>Of an activity or its announcement: the days that are cancelled or in doubt, if any.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<DayWarning>? Warnings { get; private init; }
}

/// <summary>Plain text with the positions of the matching words, in UTF-16 code units.</summary>
internal sealed record MarkedTextResponse(string Text, ImmutableArray<TextMarkResponse> Marks)
{
    public static MarkedTextResponse From(MarkedText text) =>
        new(text.Text, [.. text.Marks.Select(mark => new TextMarkResponse(mark.Start, mark.Length))]);
}

/// <summary>A range of a text, in UTF-16 code units.</summary>
internal sealed record TextMarkResponse(int Start, int Length);
