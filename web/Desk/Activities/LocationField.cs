using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Members;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Offerings;

namespace NetworkBackend.Web.Desk.Activities;

/// <summary>Asks whether an activity or an offering is in a centre's house.</summary>
internal static class LocationField
{
    public const string Name = "hvor",
        OtherHouseName = "hus",
        Online = "nett";

    private const string House = "hos-",
        Elsewhere = "annet",
        OtherHouse = "senter";

    public static Field Of(DeskContext at, Location? stored)
    {
        var words = at.Words;
        List<(string Value, string Label)> options = stored is null ? [("", words.NotChosenYet)] : [];
        options.AddRange(at.IsCentre ? [($"{House}{at.Organisation}", words.InOurHouse)] : []);
        options.Add((Elsewhere, words.AtAnotherPlace));

        // A stored house stays in the list after its centre has closed down, or saving would choose another.
        var others = at.Site.Centres.Select(it => it.Id).Union(stored?.Centre is { } centre ? [centre] : []);
        options.AddRange(
            others
                .Where(it => it != at.Organisation)
                .Select(it => ($"{House}{it}", words.InHouseOf(at.Site.NameOf(it))))
        );
        return Field.Select(words.WhereIsIt, Name, options, ValueOf(stored));
    }

    /// <summary>The same as radio buttons, with a picker for the houses of other centres.</summary>
    public static Field OfActivity(DeskRequest request, ActivityView? activity)
    {
        var at = request.At;
        var stored = activity?.Profile.Location;
        OrganisationId?[] houses = [at.IsCentre ? at.Organisation : null, stored?.Centre, HouseIn(request.Text(Name))];
        var inView = houses.OfType<OrganisationId>().Distinct().Where(at.Site.Names.ContainsKey).ToArray();
        var others = at.OtherCentres.ExceptBy(inView.Select(it => it.Value), it => it.Value).ToArray();
        List<(string, string)> options = [.. inView.Select(it => ($"{House}{it}", LabelOf(it)))];
        if (others.Length > 0)
        {
            options.Add((OtherHouse, inView.Length > 0 ? at.Words.AtAnotherCentre : at.Words.InACentresHouse));
        }

        options.AddRange([(Elsewhere, at.Words.AtAnotherPlace), (Online, at.Words.OnlyOnline)]);
        var chosen = activity?.Format == ActivityFormat.Digital ? Online : ValueOf(stored);
        return Field.Group(
            "",
            Field.Radios(at.Words.WhereIsIt, Name, options, chosen),
            Field.Organisation(at.Words.WhoseHouse, OtherHouseName, others)
        );

        string LabelOf(OrganisationId house)
        {
            var label = house == at.Organisation ? at.Words.InOurHouse : at.Words.InHouseOf(at.Site.NameOf(house));
            return activity?.Declined.Contains(house) == true ? $"{label} ({at.Words.HouseSaidNo})" : label;
        }
    }

    public static string ValueOf(Location? location) =>
        location switch
        {
            null => "",
            { Centre: { } centre } => $"{House}{centre}",
            _ => Elsewhere,
        };

    /// <summary>The chosen location; null for none.</summary>
    public static Location? In(DeskRequest request)
    {
        var value = request.Text(Name);
        if (HouseIn(value == OtherHouse ? House + request.Text(OtherHouseName) : value) is { } centre)
        {
            return Location.At(centre);
        }

        return value == Elsewhere ? Location.Elsewhere : null;
    }

    private static OrganisationId? HouseIn(string value) =>
        value.StartsWith(House, StringComparison.Ordinal) && OrganisationId.TryFrom(value[House.Length..], out var id)
            ? id
            : null;
}
