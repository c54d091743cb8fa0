using System.Text.Json.Serialization;
using NetworkBackend.Activities;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Minutes;

/// <summary>The written results of an activity. Holds no texts and no names of persons.</summary>
internal sealed record ActivityMinutes
{
    public static ActivityMinutes None { get; } = new();

    /// <summary>The questions in their order, each followed by its tables' answers; the minutes last.</summary>
    public ImmutableArray<MinutesPart> Parts { get; init; } = [];

    /// <summary>The version of the minutes to which each registrant last agreed.</summary>
    public ImmutableDictionary<RegistrationId, int> Agreements { get; init; } =
        ImmutableDictionary<RegistrationId, int>.Empty;

    /// <summary>The erased versions.</summary>
    public ImmutableArray<PartRedacted> Redactions { get; init; } = [];

    [JsonIgnore]
    public MinutesPart? Minutes => FindPart(PartId.Minutes);

    /// <summary>
    /// The number of registrants who agree to the current minutes. Stored as a count, so that reading it stays cheap.
    /// </summary>
    public int Agreed { get; init; }

    public MinutesPart? FindPart(PartId id) => Parts.FirstOrDefault(it => it.Id == id);

    /// <summary>A text that the caller may see. To others it does not exist.</summary>
    public (MinutesPart? Part, Refusal? Refusal) FindVisible(PartId id, ActivityAccess standing) =>
        FindPart(id) is { } part && MaySee(standing) ? (part, null) : (null, MinutesRefusals.NotFound);

    /// <summary>The first version of a text that the caller may see. Only organisers read earlier ones.</summary>
    public static int FirstVisibleVersion(MinutesPart part, ActivityAccess standing) =>
        standing.IsOrganiser ? 1 : part.Version;

    /// <summary>The erasure of a version; null if it was not erased.</summary>
    public PartRedacted? RedactionOf(PartId id, int version) =>
        Redactions.FirstOrDefault(it => it.Part == id && it.Versions.Contains(version));

    /// <summary>The questions and their tables' answers, as far as the caller may see them.</summary>
    public IEnumerable<MinutesPart> VisibleGroupWork(ActivityAccess standing) =>
        Parts.Where(it => it.Id != PartId.Minutes && MaySee(standing));

    /// <summary>The texts that the report would publish, as far as the caller may see them.</summary>
    public ImmutableArray<MinutesPart> UnpublishedParts(ActivityAccess standing) =>
        standing is { IsOrganiser: true, IsReported: false } ? Parts : [];

    /// <summary>A text that the caller may quote elsewhere.</summary>
    public (MinutesPart? Part, Refusal? Refusal) FindQuotable(PartId id, ActivityAccess standing) =>
        FindVisible(id, standing) switch
        {
            ({ }, _) when !standing.IsReported && standing.NotArranging is { } refusal => (null, refusal),
            var seen => seen,
        };

    /// <summary>Why the caller cannot get the report; null if they can.</summary>
    public static Refusal? CheckReportVisible(ActivityAccess standing) =>
        MaySee(standing) ? null : MinutesRefusals.NotReported;

    /// <summary>
    /// The first rules of <see cref="WritePart"/>. They also refuse a repeated command, so they precede the decision.
    /// </summary>
    public static Outcome<(MinutesPart Part, StoredText Text)> ValidateAndNormalisePart(
        ActivityAccess standing,
        PartId id,
        PartText text,
        DateTimeOffset now
    )
    {
        var (part, storedText, refusal) = MinutesPart.NormaliseAndCreate(id, text, now);
        var invalid = refusal ?? PartTextFields.All.Check(text);
        if (invalid is not null)
        {
            return standing.NotArranging ?? invalid;
        }

        return (part!, storedText!);
    }

    /// <summary>
    /// Creates or replaces a text, based on a version of it. <see cref="ValidateAndNormalisePart"/> has checked the
    /// text.
    /// </summary>
    /// <param name="standing">The activity's state as the caller sees it.</param>
    /// <param name="basedOn">The version that the edit is based on; 0 for a new text.</param>
    /// <param name="writtenPart">The new version.</param>
    /// <param name="text">Its title and body.</param>
    /// <param name="addsFindings">True if it would publish possible personal data that no person has confirmed.</param>
    public Decision<MinutesEvent> WritePart(
        ActivityAccess standing,
        int basedOn,
        MinutesPart writtenPart,
        StoredText text,
        bool addsFindings = false
    )
    {
        var before = FindPart(writtenPart.Id);
        PartWritten written = new(writtenPart with { Version = basedOn + 1 }, standing.IsReported, standing.IsUnlisted);
        return standing switch
        {
            { NotArranging: { } refusal } => refusal,
            _ when (before?.Version ?? 0) != basedOn => MinutesRefusals.StaleVersion(before?.Version ?? 0),
            _ when writtenPart.Id is { Table: not null, Question: { } question }
                    && FindPart(PartId.OfQuestion(question)) is null => MinutesRefusals.NoQuestion,
            _ when before?.Hash == writtenPart.Hash => Decision.AlreadySo,
            _ when Redactions.Any(it => it.Hashes.Contains(writtenPart.Stored)) => MinutesRefusals.TextRedacted,
            _ when addsFindings => MinutesRefusals.FindingsInCorrection,
            _ => Decision.Of<MinutesEvent>(written).Storing(text),
        };
    }

    /// <summary>Erases earlier versions of a text.</summary>
    /// <param name="standing">The activity's state as the caller sees it.</param>
    /// <param name="redaction">What to erase.</param>
    /// <param name="versions">The versions of the text that the request is about: one, or all.</param>
    public Decision<MinutesEvent> RedactEarlierVersions(
        ActivityAccess standing,
        PartRedaction redaction,
        IReadOnlyCollection<MinutesPart> versions,
        DateTimeOffset now
    )
    {
        if (standing.NotArranging is { } refusal)
        {
            return refusal;
        }

        if (FindPart(redaction.Part) is not { } current)
        {
            return MinutesRefusals.NotFound;
        }

        bool Stands(MinutesPart part) => part.Version == current.Version || part.Hash == current.Hash;
        var left = versions
            .Where(it => RedactionOf(it.Id, it.Version) is null && (redaction.Version is not null || !Stands(it)))
            .ToArray();
        return left switch
        {
            _ when string.IsNullOrWhiteSpace(redaction.Reason) => MinutesRefusals.NoReason,
            _ when versions.Count == 0 => MinutesRefusals.NoVersion,
            _ when left.Any(Stands) => MinutesRefusals.TextStillStands,
            _ when CommandTextFields.RedactionReason.Check(redaction.Reason) is { } tooLong => tooLong,
            [] => Decision.AlreadySo,
            _ => Erase(standing, redaction, left, now),
        };
    }

    /// <summary>A stored text that a current version has, too, stays.</summary>
    private Decision<MinutesEvent> Erase(
        ActivityAccess standing,
        PartRedaction redaction,
        MinutesPart[] versions,
        DateTimeOffset now
    )
    {
        var reason = StoredTextFactory.FromBody(redaction.Reason);
        PartRedacted redacted = new(
            redaction.Part,
            [.. versions.Select(it => it.Version)],
            [.. versions.Select(it => it.Stored).Except(Parts.Select(it => it.Stored))],
            reason.Hash,
            now,
            standing.IsReported,
            standing.IsUnlisted
        );
        return Decision.Of<MinutesEvent>(redacted).Storing(reason).Erasing(redacted.Hashes);
    }

    /// <summary>Agrees to the minutes as the caller read them.</summary>
    /// <param name="standing">The activity's state as the caller sees it.</param>
    /// <param name="hash">The hash of the version that they read.</param>
    public Decision<MinutesEvent> AgreeToMinutes(Caller by, ActivityAccess standing, string hash) =>
        (FindVisible(PartId.Minutes, standing), standing) switch
        {
            ({ Refusal: { } refusal }, _) => refusal,
            _ when by.Person is null => ActivityRefusals.NeedsAPerson,
            (_, { Seat: null }) => MinutesRefusals.NotAParticipant,
            (_, { WasHeld: false }) => MinutesRefusals.NotHeld,
            _ when !Minutes!.Hash.Equals(hash, StringComparison.OrdinalIgnoreCase) => MinutesRefusals.Changed,
            _ when Agreements.GetValueOrDefault(standing.Seat!.Value) == Minutes.Version => Decision.AlreadySo,
            _ => new MinutesAgreed(standing.Seat!.Value, Minutes.Version),
        };

    public ActivityMinutes With(MinutesEvent change) =>
        change switch
        {
            PartWritten written => this with
            {
                Parts =
                [
                    .. Parts
                        .Where(part => part.Id != written.Part.Id)
                        .Append(written.Part)
                        .OrderBy(part => part.SortKey),
                ],
                Agreed = written.Part.Id == PartId.Minutes ? 0 : Agreed,
            },
            MinutesAgreed agreed => this with
            {
                Agreements = Agreements.SetItem(agreed.Registration, agreed.Version),
                Agreed = Agreed + 1,
            },
            PartRedacted redacted => this with { Redactions = Redactions.Add(redacted) },
            _ => this,
        };

    public ActivityMinutes With(ImmutableArray<MinutesEvent> events) =>
        events.Aggregate(this, (state, change) => state.With(change));

    /// <summary>A text is a draft until the report is published, so staff keep raw notes in it.</summary>
    private static bool MaySee(ActivityAccess standing) => standing.IsOrganiser || standing.IsReported;
}
