using System.ComponentModel;
using NetworkBackend.Networks;
using NetworkBackend.Updates;
using NetworkBackend.Weekly;

namespace NetworkBackend.Offerings;

/// <summary>Keeps source compiling that takes a record apart as an earlier release had it.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class EarlierOfferingRecords
{
    /// <summary>The positions of 0.5.0.</summary>
    [Obsolete("Read the properties by name.")]
    public static void Deconstruct(
        this OfferingFacts record,
        out OfferingKind kind,
        out ImmutableArray<UpdateText> texts,
        out ImmutableArray<string> topics,
        out ImmutableArray<ForWhom> forWhom,
        out ImmutableArray<string> languages,
        out string? price,
        out WeeklyTimes times,
        out OfferingAccess access,
        out OfferingPlace place,
        out string? firstTime,
        out DateOnly? @checked,
        out ImmutableArray<NetworkId>? membersOf,
        out ImmutableArray<string>? tags
    )
    {
        kind = record.Kind;
        texts = record.Texts;
        topics = record.Topics;
        forWhom = record.ForWhom;
        languages = record.Languages;
        price = record.Price;
        times = record.Times;
        access = record.Access;
        place = record.Place;
        firstTime = record.FirstTime;
        @checked = record.Checked;
        membersOf = record.MembersOf;
        tags = record.Tags;
    }

    /// <summary>The positions of 0.5.0.</summary>
    [Obsolete("Read the properties by name.")]
    public static void Deconstruct(
        this OfferingPlace record,
        out string? town,
        out string? venue,
        out string? address,
        out ImmutableArray<Facility> facilities
    )
    {
        town = record.Town;
        venue = record.Venue;
        address = record.Address;
        facilities = record.Facilities;
    }
}
