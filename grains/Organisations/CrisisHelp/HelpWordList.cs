using System.Text.Json.Serialization;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Formats.Prose;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.CrisisHelp;

/// <summary>The events of the help words. Their names are stored in the journal permanently.</summary>
[JsonDerivedType(typeof(HelpWordsWritten), "help.written")]
internal abstract record HelpWordsEvent;

/// <param name="Hash">The hash of the whole list, which is stored as one text beside the journal.</param>
/// <param name="At">When it was written.</param>
internal sealed record HelpWordsWritten(string Hash, DateTimeOffset At) : HelpWordsEvent;

/// <summary>The state of the help words.</summary>
/// <remarks>
/// Centres can edit the list of help words, but the default English words always work on English pages. To
/// translate the advice that is shown for a help word, an editor switches the desk to English and edits the advice.
/// Through the API, send the translation in <c>titleInEnglish</c> and <c>textInEnglish</c>.
/// </remarks>
internal sealed record HelpWordList
{
    public static HelpWordList None { get; } = new();

    /// <summary>The hash of the list; null while the program's own words apply.</summary>
    public string? Hash { get; init; }

    public DateTimeOffset Changed { get; init; }

    /// <summary>The whole list as one text.</summary>
    public static StoredText ToStoredText(ImmutableArray<HelpEntry> entries)
    {
        var list = JournalJson.Write(entries);
        return new(StoredTextFactory.Hash("", list), Title: "", Summary: "", list);
    }

    /// <summary>The centres that the entries lead to.</summary>
    public static ImmutableArray<OrganisationId> CentresIn(ImmutableArray<HelpEntry> entries) =>
        [
            .. entries
                .SelectMany(it => it.LeadsTo)
                .Where(it => it.Kind == HelpKind.Centre)
                .Select(it => new OrganisationId(it.Target))
                .Distinct(),
        ];

    /// <summary>Each centre that a word leads to must exist.</summary>
    public static Refusal? CheckCentresExist(ImmutableArray<OrganisationId> unknown) =>
        unknown.IsEmpty ? null : HelpWordRefusals.NoSuchCentre;

    /// <summary>Replaces the list.</summary>
    /// <remarks><see cref="CheckCentresExist"/> comes first, before the journal looks for a repeated command.</remarks>
    /// <param name="editsForCentre">True if the caller is an editor or leader of a centre.</param>
    /// <param name="entries">The new list.</param>
    public Decision<HelpWordsEvent> Write(
        Caller by,
        bool editsForCentre,
        ImmutableArray<HelpEntry> entries,
        DateTimeOffset now
    )
    {
        if (!by.IsOperator && !editsForCentre)
        {
            return HelpWordRefusals.NotAnEditor;
        }

        if (!entries.SelectMany(it => it.LeadsTo).All(HasValidDestination))
        {
            return HelpWordRefusals.Target;
        }

        if (HelpEntryFields.All.CheckEach(entries, stored: []) is { } tooLong)
        {
            return tooLong;
        }

        var text = ToStoredText(entries);
        Decision<HelpWordsEvent> decision =
            text.Hash == Hash ? Decision.AlreadySo : new HelpWordsWritten(text.Hash, now);
        return decision.Storing(text).DeletingAllExcept(text.Hash);
    }

    /// <summary>True for a number that can be dialled, a path on this site, or an http or https URL.</summary>
    private static bool HasValidDestination(HelpTarget target) =>
        target.Kind switch
        {
            HelpKind.Telephone => target.Target.Any(char.IsAsciiDigit)
                && target.Target.All(sign => char.IsAsciiDigit(sign) || sign is ' ' or '+'),
            HelpKind.Page => IsLocalPath(target.Target) || HttpUrl.IsValid(target.Target),
            _ => true,
        };

    private static bool IsLocalPath(string target) =>
        target.StartsWith('/') && !target.StartsWith("//", StringComparison.Ordinal);

    public HelpWordList With(HelpWordsEvent change) =>
        change is HelpWordsWritten written ? this with { Hash = written.Hash, Changed = written.At } : this;
}
