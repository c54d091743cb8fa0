using System.Globalization;
using NetworkBackend.Activities;
using NetworkBackend.Centres;
using NetworkBackend.Lists.Files;
using NetworkBackend.Lists.Matching;
using NetworkBackend.Lists.Rows;
using NetworkBackend.Lists.Tables;
using NetworkBackend.Offerings;
using NetworkBackend.Places;

namespace NetworkBackend.Tests.Lists;

/// <summary>Reads lists as the desk of a centre in Hamar does, with the real register of places.</summary>
internal static class Previews
{
    public const string Address = "Prøvegata 1, 2317 Hamar";

    public static CentreProfile Centre { get; } =
        new(CentreKind.Local, "Prøvesenteret", null, "Hamar", null, null, [], [], null, new(Address: Address));

    /// <summary>A Tuesday.</summary>
    public static DateOnly Today { get; } = new(2026, 12, 22);

    public static OrganisationId CentreId { get; } = new("prove");

    /// <summary>Staff have said that these rooms are in the house, and where the bowling alley is.</summary>
    public static PlaceAnswer? FindAnswer(string place) =>
        place switch
        {
            "Møterom 2" or "Salen" or "Rom Bergen" => new(IsInHouse: true),
            "Kjeglehallen" => new(IsInHouse: false, "Banevegen 3"),
            _ => null,
        };

    public static StoredProgramme Programme(OfferingView[]? groups = null, ActivityView[]? activities = null) =>
        new([.. groups ?? []], [.. activities ?? []], new(Today, new TimeOnly(8, 0), TimeSpan.Zero));

    public static ImmutableArray<ImportedRow> Of(string text, StoredProgramme? stored = null)
    {
        var table = ListedTable.FindIn(text)!;
        RowReader reader = new(table, "nb", Today, OfferingAccess.WalkIn);
        var home = PlaceLocator.FindSoughtPlace("Hamar")!.Place;
        var towns =
            from name in table
                .Rows.SelectMany(it => reader.TownNamesToLookUp(it, reader.CorrectableFieldsOf(it)))
                .Distinct(StringComparer.OrdinalIgnoreCase)
            let found = PlaceLocator.FindSoughtPlace(name)
            where found is { IsGuess: false }
            select (name, new KnownTown([found.Name, .. found.OtherCandidates], (int)found.Place.DistanceTo(home)));
        RowPlaceResolver places = new(
            CentreId,
            Centre,
            towns.ToDictionary(StringComparer.OrdinalIgnoreCase),
            FindAnswer
        );
        stored ??= Programme();
        return [.. table.Rows.Select(it => reader.ToImportedRow(it, reader.CorrectableFieldsOf(it), places, stored))];
    }

    /// <summary>
    /// Each row as its name with its times, or with its question, e.g. "Kafé 14 10:00-12:00; Tur NoDay". Monday is 1.
    /// </summary>
    public static string Times(string text) =>
        string.Join(
            "; ",
            Of(text)
                .Select(row =>
                    $"{row.Fields.Title} "
                    + (
                        row.Question?.Kind.ToString()
                        ?? string.Join(
                            ", ",
                            row.Facts!.Times.Times.Select(time =>
                                string.Create(
                                    CultureInfo.InvariantCulture,
                                    $"{string.Concat(time.Days.Select(day => (int)day))} {time.Starts:HH:mm}-{time.Ends:HH:mm}"
                                )
                            )
                        )
                    )
                )
        );

    public static string Times(byte[] file) => Times(ListFiles.Read(file).File!.TableText);
}
