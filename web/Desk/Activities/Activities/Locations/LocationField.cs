using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Web.Desk.Activities.Editing;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Offerings;

namespace NetworkBackend.Web.Desk.Activities.Locations;

/// <summary>Asks whether an activity or an offering is on a centre's premises.</summary>
internal static class LocationField
{
    public const string Name = "hvor",
        OtherHouseName = "hus",
        Online = "nett";

    private const string House = "hos-",
        Elsewhere = "annet",
        OtherHouse = "senter";

    public static Field ToField(DeskContext at, Location? storedLocation)
    {
        var words = at.Words;
        List<(string Value, string Label)> options = storedLocation is null ? [("", words.NotChosenYet)] : [];
        options.AddRange(at.IsCentre ? [($"{House}{at.Organisation}", words.InOurHouse)] : []);
        options.Add((Elsewhere, words.AtAnotherPlace));

        // A centre that is stored as the venue stays in the list after it has closed down, or saving would choose
        // another.
        var others = at.Site.Centres.Select(it => it.Id).Union(storedLocation?.Centre is { } centre ? [centre] : []);
        options.AddRange(
            others
                .Where(it => it != at.Organisation)
                .Select(it => ($"{House}{it}", words.AtCentreLabel(at.Site.NameOf(it))))
        );
        return Field.Select(words.WhereIsIt, Name, options, ToFormValue(storedLocation));
    }

    /// <summary>The same as radio buttons, with a picker for the premises of other centres.</summary>
    public static Field ToActivityField(DeskRequest request, ActivityView? activity)
    {
        var at = request.Context;
        var storedLocation = activity?.Profile.Location;
        OrganisationId?[] houses =
        [
            at.IsCentre ? at.Organisation : null,
            storedLocation?.Centre,
            ParseVenueCentre(request.ReadText(Name)),
        ];
        var inView = houses.OfType<OrganisationId>().Distinct().Where(at.Site.OrganisationNames.ContainsKey).ToArray();
        var others = at.OtherCentreOptions.ExceptBy(inView.Select(it => it.Value), it => it.Value).ToArray();
        List<(string, string)> options = [.. inView.Select(it => ($"{House}{it}", LabelOf(it)))];
        if (others.Length > 0)
        {
            options.Add((OtherHouse, inView.Length > 0 ? at.Words.AtAnotherCentre : at.Words.InACentresHouse));
        }

        options.AddRange([(Elsewhere, at.Words.AtAnotherPlace), (Online, at.Words.OnlyOnline)]);
        var chosen = activity?.Format == ActivityFormat.Digital ? Online : ToFormValue(storedLocation);
        return Field.Group(
            "",
            Field.Radios(at.Words.WhereIsIt, Name, options, chosen),
            Field.OrganisationSelect(at.Words.WhoseHouse, OtherHouseName, others)
        );

        string LabelOf(OrganisationId house)
        {
            var label = house == at.Organisation ? at.Words.InOurHouse : at.Words.AtCentreLabel(at.Site.NameOf(house));
            return activity?.Declined.Contains(house) == true ? $"{label} ({at.Words.HouseSaidNo})" : label;
        }
    }

    public static string ToFormValue(Location? location) =>
        location switch
        {
            null => "",
            { Centre: { } centre } => $"{House}{centre}",
            _ => Elsewhere,
        };

    /// <summary>The chosen location; null for none.</summary>
    public static Location? Read(DeskRequest request)
    {
        var value = request.ReadText(Name);
        if (ParseVenueCentre(value == OtherHouse ? House + request.ReadText(OtherHouseName) : value) is { } centre)
        {
            return Location.At(centre);
        }

        return value == Elsewhere ? Location.Elsewhere : null;
    }

    private static OrganisationId? ParseVenueCentre(string value) =>
        value.StartsWith(House, StringComparison.Ordinal) && OrganisationId.TryFrom(value[House.Length..], out var id)
            ? id
            : null;
}
