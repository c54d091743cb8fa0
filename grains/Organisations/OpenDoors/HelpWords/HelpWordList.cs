using System.Collections.Immutable;
using System.Text.Json.Serialization;
using NetworkBackend.Callers;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.OpenDoors.HelpWords;

/// <summary>The events of the help words. Their names are stored in the journal permanently.</summary>
[JsonDerivedType(typeof(HelpWordsWritten), "help.written")]
internal abstract record HelpWordsEvent;

/// <param name="Hash">The hash of the whole list, which is stored as one text beside the journal.</param>
/// <param name="At">When it was written.</param>
internal sealed record HelpWordsWritten(string Hash, DateTimeOffset At) : HelpWordsEvent;

/// <summary>The state of the help words.</summary>
internal sealed record HelpWordList
{
    public static HelpWordList None { get; } = new();

    /// <summary>The hash of the list; null while the program's own words apply.</summary>
    public string? Hash { get; init; }

    public DateTimeOffset Changed { get; init; }

    /// <summary>Replaces the list.</summary>
    /// <param name="editsForCentre">True if the caller is an editor or leader of a centre.</param>
    /// <param name="entries">The new list.</param>
    public Decision<HelpWordsEvent> Write(
        Caller by,
        bool editsForCentre,
        ImmutableArray<HelpEntry> entries,
        string hash,
        DateTimeOffset now
    )
    {
        if (!by.IsOperator && !editsForCentre)
        {
            return HelpWordRefusals.NotAnEditor;
        }

        if (!entries.SelectMany(it => it.LeadsTo).All(LeadsSomewhere))
        {
            return HelpWordRefusals.Target;
        }

        return hash == Hash ? Decision.AlreadySo : new HelpWordsWritten(hash, now);
    }

    /// <summary>True for a number that can be dialled, and an address that is no code.</summary>
    private static bool LeadsSomewhere(HelpTarget target) =>
        target.Kind switch
        {
            HelpKind.Telephone => target.Target.Any(char.IsAsciiDigit)
                && target.Target.All(sign => char.IsAsciiDigit(sign) || sign is ' ' or '+'),
            HelpKind.Page => (
                target.Target.StartsWith('/') && !target.Target.StartsWith("//", StringComparison.Ordinal)
            )
                || (
                    Uri.TryCreate(target.Target, UriKind.Absolute, out var uri)
                    && (uri.Scheme == Uri.UriSchemeHttps || uri.Scheme == Uri.UriSchemeHttp)
                ),
            _ => true,
        };

    public HelpWordList With(HelpWordsEvent change) =>
        change is HelpWordsWritten written ? this with { Hash = written.Hash, Changed = written.At } : this;
}
