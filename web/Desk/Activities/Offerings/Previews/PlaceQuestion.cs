using NetworkBackend.Lists.Matching;
using NetworkBackend.Lists.Rows;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Web.Desk.Offerings.Previews;

/// <summary>Asks whether a place is in the centre's house.</summary>
/// <param name="Place">The place, as its first row writes it.</param>
/// <param name="Titles">The names of what meets there.</param>
public sealed record PlaceQuestion(string Place, ImmutableArray<string> Titles)
{
    /// <summary>The beginning of the names of all inputs for answers.</summary>
    public const string AnswerPrefix = "huset-";

    /// <summary>The same for addresses.</summary>
    public const string AddressPrefix = "adresse-";

    internal const string Yes = "ja";
    internal const string No = "nei";

    internal string AnswerField => AnswerPrefix + KeyOf(Place);

    internal string AddressField => AddressPrefix + KeyOf(Place);

    /// <summary>The form's answer about a place; null without one, and for a no without an address.</summary>
    public static PlaceAnswer? ReadAnswer(DeskRequest request, string place)
    {
        var key = KeyOf(place);
        var address = request.ReadLineOrNull(AddressPrefix + key);
        return request.ReadText(AnswerPrefix + key) switch
        {
            Yes => new(IsInHouse: true),
            No when address is not null => new(IsInHouse: false, address),
            _ => null,
        };
    }

    private static string KeyOf(string place) => Digests.ShortHash(Names.Normalise(place), length: 10);
}
