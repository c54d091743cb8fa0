using System.ComponentModel;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Networks;
using NetworkBackend.Offerings;
using NetworkBackend.Pictures;

namespace NetworkBackend.Activities;

/// <summary>Keeps source compiling that takes a record apart as an earlier release had it.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class EarlierActivityRecords
{
    /// <summary>The positions of 0.5.0.</summary>
    [Obsolete("Read the properties by name.")]
    public static void Deconstruct(
        this ActivityProfile record,
        out ActivityKind kind,
        out string title,
        out string language,
        out string? summary,
        out string? series,
        out NetworkId? network,
        out string? place,
        out string? url,
        out FundingStatus funding,
        out ImmutableArray<string> topics,
        out ImmutableArray<ActivityPartner> partners,
        out PictureId? picture,
        out OfferingId? offering,
        out ImmutableArray<SignUpQuestion>? questions,
        out ImmutableArray<string>? tags
    )
    {
        kind = record.Kind;
        title = record.Title;
        language = record.Language;
        summary = record.Summary;
        series = record.Series;
        network = record.Network;
        place = record.Place;
        url = record.Url;
        funding = record.Funding;
        topics = record.Topics;
        partners = record.Partners;
        picture = record.Picture;
        offering = record.Offering;
        questions = record.Questions;
        tags = record.Tags;
    }

    /// <summary>The positions of 0.5.0.</summary>
    [Obsolete("Read the properties by name.")]
    public static void Deconstruct(
        this ActivityProfileChange record,
        out ActivityKind? kind,
        out string? language,
        out NetworkId? network,
        out FundingStatus? funding,
        out ImmutableArray<string>? topics,
        out ImmutableArray<ActivityPartner>? partners,
        out PictureId? picture,
        out OfferingId? offering,
        out ImmutableArray<SignUpQuestion>? questions,
        out ImmutableArray<ChangedText> texts
    )
    {
        kind = record.Kind;
        language = record.Language;
        network = record.Network;
        funding = record.Funding;
        topics = record.Topics;
        partners = record.Partners;
        picture = record.Picture;
        offering = record.Offering;
        questions = record.Questions;
        texts = record.Texts;
    }

    /// <summary>The positions of 0.6.0.</summary>
    [Obsolete("Read the properties by name.")]
    public static void Deconstruct(
        this PoolView record,
        out AttendanceMode mode,
        out int? capacity,
        out int taken,
        out int offered,
        out int waiting,
        out ImmutableArray<SeatShare> shares,
        out int attended,
        out int held
    )
    {
        mode = record.Mode;
        capacity = record.Capacity;
        taken = record.Taken;
        offered = record.Offered;
        waiting = record.Waiting;
        shares = record.Shares;
        attended = record.Attended;
        held = record.Held;
    }
}
