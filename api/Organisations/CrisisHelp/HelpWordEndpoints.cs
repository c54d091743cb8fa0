using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Api.Http.Conditionals;
using NetworkBackend.Api.Http.Writes;
using NetworkBackend.Api.OpeningHours;
using NetworkBackend.Api.Search;
using NetworkBackend.CrisisHelp;

namespace NetworkBackend.Api.CrisisHelp;

/// <summary>A telephone number, a centre or a page that helps.</summary>
internal sealed record HelpTargetRecord
{
    public required HelpKind Kind { get; init; }

    /// <summary>
    /// The number, e.g. 116 123; the id of a centre; a path of the site, e.g. /sentre; or a complete URL.
    /// </summary>
    [StringLength(HelpTargetLimits.Target, MinimumLength = 1)]
    public required string Target { get; init; }

    /// <summary>Its name in Bokmål. For a centre, an empty title stands for its name.</summary>
    [StringLength(HelpTargetLimits.Title)]
    public required string Title { get; init; }

    /// <summary>More about it in one sentence, in Bokmål.</summary>
    [StringLength(HelpTargetLimits.Text)]
    public string Text { get; init; } = "";

    /// <summary>Its name in Nynorsk, if it differs.</summary>
    [StringLength(HelpTargetLimits.TitleInNynorsk)]
    public string? TitleInNynorsk { get; init; }

    /// <summary>More about it in Nynorsk, if it differs.</summary>
    [StringLength(HelpTargetLimits.TextInNynorsk)]
    public string? TextInNynorsk { get; init; }

    /// <summary>Its name in English.</summary>
    [StringLength(HelpTargetLimits.TitleInEnglish)]
    public string? TitleInEnglish { get; init; }

    /// <summary>More about it in English.</summary>
    [StringLength(HelpTargetLimits.TextInEnglish)]
    public string? TextInEnglish { get; init; }

    public HelpTarget ToTarget() =>
        new(
            Kind,
            Target.Trim(),
            Title.Trim(),
            Text.Trim(),
            TitleInNynorsk,
            TextInNynorsk,
            TitleInEnglish,
            TextInEnglish
        );

    public static HelpTargetRecord From(HelpTarget target) =>
        new()
        {
            Kind = target.Kind,
            Target = target.Target,
            Title = target.Title,
            Text = target.Text,
            TitleInNynorsk = target.TitleInNynorsk,
            TextInNynorsk = target.TextInNynorsk,
            TitleInEnglish = target.TitleInEnglish,
            TextInEnglish = target.TextInEnglish,
        };
}

/// <summary>Words that people search for, and the help that the site then shows first.</summary>
internal sealed record HelpEntryRecord
{
    /// <summary>
    /// Words or short phrases. Other forms, compounds and spellings without Norwegian letters are found too.
    /// </summary>
    [MinLength(1), MaxLength(HelpEntryLimits.WordsItems), Each(1, HelpEntryLimits.Words)]
    public required ImmutableArray<string> Words { get; init; }

    /// <summary>The help, most important first.</summary>
    [MinLength(1), MaxLength(10)]
    public required ImmutableArray<HelpTargetRecord> LeadsTo { get; init; }

    public HelpEntry ToEntry() => new([.. Words.Select(it => it.Trim())], [.. LeadsTo.Select(it => it.ToTarget())]);

    public static HelpEntryRecord From(HelpEntry entry) =>
        new() { Words = entry.Words, LeadsTo = [.. entry.LeadsTo.Select(HelpTargetRecord.From)] };
}

/// <summary>The help words of the site.</summary>
internal sealed record HelpWordsRequest : IBodyWithId
{
    [MaxLength(100)]
    public required ImmutableArray<HelpEntryRecord> Entries { get; init; }

    /// <summary>Ignored. It is accepted so that you can send back a response.</summary>
    public DateTimeOffset? Changed { get; init; }

    string? IBodyWithId.Id => null;
}

/// <summary>The help words of the site.</summary>
/// <param name="Entries">The words, and what they lead to.</param>
/// <param name="Changed">The time of the last change; null while the words apply that the program comes with.</param>
internal sealed record HelpWordsResponse(ImmutableArray<HelpEntryRecord> Entries, DateTimeOffset? Changed)
    : IHasEntityTag
{
    [JsonIgnore]
    public EntityTag Tag { get; private init; }

    public static HelpWordsResponse From(HelpWordsView view) =>
        new([.. view.Entries.Select(HelpEntryRecord.From)], view.Changed) { Tag = EntityTag.Of(view.Version) };
}

internal sealed class HelpWordEndpoints : IEndpoints
{
    public static void Map(ApiRoutes routes)
    {
        var group = routes.V1.MapGroup("/help-words").InChapter(SearchEndpoints.Chapter);
        group.MapMethods("", Endpoints.GetAndHeadMethods, Get).WithOperation(OpeningHoursOperations.GetHelpWords);
        group.MapPut("", Put).WithOperation(OpeningHoursOperations.PutHelpWords);
    }

    private static async Task<ApiResult<HelpWordsResponse>> Get(IGrainFactory grains, CancellationToken cancellation) =>
        (await grains.HelpWords.Get(cancellation)).ToResult(HelpWordsResponse.From);

    private static Task<ApiResult<HelpWordsResponse>> Put(
        Write<HelpWordsRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) =>
        write.CreateOrReplace(
            "/v1/help-words",
            () => grains.HelpWords.Get(cancellation),
            () =>
                grains.HelpWords.ReplaceEntries(
                    write.Command,
                    [.. write.Body.Entries.Select(it => it.ToEntry())],
                    cancellation
                ),
            HelpWordsResponse.From
        );
}
