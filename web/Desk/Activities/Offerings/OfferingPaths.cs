using NetworkBackend.Offerings;
using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Web.Desk.Offerings;

/// <summary>The addresses of offerings.</summary>
internal static class OfferingPaths
{
    extension(DeskLinks links)
    {
        public string Offerings => $"{links.HomePath}/tilbud";

        public string NewOffering => $"{links.Offerings}/{DeskLinks.New}";

        public string ImportOfferings => $"{links.Offerings}/liste";

        public OfferingLinks Offering(OfferingId id) => new($"{links.Offerings}/{id}");
    }
}

/// <summary>An offering's page, and the addresses below it.</summary>
internal sealed record OfferingLinks(string Path) : DeskAddress(Path)
{
    public const string DayParameter = "dag";

    public static OfferingLinks Route { get; } = DeskLinks.Routes.Offering(new("{id}"));

    public string ChangeDate => $"{Path}/dato";

    public string Count => $"{Path}/antall";

    public string ConfirmStillCorrect => $"{Path}/{DeskLinks.Confirm}";

    public string End => $"{Path}/avslutt";

    /// <summary>The page, with the field for this day's count first.</summary>
    public string CountOn(DateOnly day) => $"{Path}?{DayParameter}={OfferingForm.FormatDateInput(day)}";
}
