using NetworkBackend.Agendas;
using NetworkBackend.Members;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Offerings;

namespace NetworkBackend.Web.Desk.Activities;

/// <summary>Asks whether an activity or an offering is in a centre's house.</summary>
internal static class LocationField
{
    public const string Name = "hvor";

    private const string House = "hos-", Elsewhere = "annet", Online = "nett";

    public static Field Of(DeskContext at, Location? stored, bool offersOnline = false)
    {
        var words = at.Words;
        List<(string Value, string Label)> options = stored is null ? [("", words.NotChosenYet)] : [];
        options.AddRange(at.IsCentre ? [($"{House}{at.Organisation}", words.InOurHouse)] : []);
        options.Add((Elsewhere, words.AtAnotherPlace));
        options.AddRange(offersOnline ? [(Online, words.OnlyOnline)] : []);

        // A stored house stays in the list after its centre has closed down, or saving would choose another.
        var others = at.Site.Centres.Select(it => it.Id).Union(stored?.Centre is { } centre ? [centre] : []);
        options.AddRange(others.Where(it => it != at.Organisation).Select(it => ($"{House}{it}", words.InHouseOf(at.Site.NameOf(it)))));
        return Field.Select(words.WhereIsIt, Name, options, ValueOf(stored));
    }

    public static string ValueOf(Location? location) => location switch
    {
        null => "",
        { Centre: { } centre } => $"{House}{centre}",
        _ => Elsewhere,
    };

    public static bool IsOnlineIn(DeskRequest request) => request.Text(Name) == Online;

    /// <summary>The chosen location; null for none.</summary>
    public static Location? In(DeskRequest request)
    {
        var value = request.Text(Name);
        if (value.StartsWith(House, StringComparison.Ordinal) && OrganisationId.TryFrom(value[House.Length..], out var centre))
        {
            return Location.At(centre);
        }

        return value == Elsewhere ? Location.Elsewhere : null;
    }
}
