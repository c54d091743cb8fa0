using AngleSharp.Html.Dom;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Activities.Desk;

/// <summary>A trip in five days with two seats, to which its owner has invited another centre.</summary>
internal sealed record JointTrip(string Id, Visitor Owner, Visitor Partner) : IDisposable
{
    public string ApiPath => $"/v1/activities/{Id}";

    public static async Task<JointTrip> Create(AgeingSessions gateway)
    {
        var owner = await Visitor.SignInAt(gateway, await gateway.CreateCentre());
        var partner = await Visitor.SignInAt(gateway, await gateway.CreateCentre());
        var day = TypedTime.Of(gateway.Clock.Now.AddDays(5))[..10];
        await owner.Open($"/desk/{owner.CurrentOrganisation}/aktiviteter/ny");
        await owner.PublishActivity(
            ("tittel", "Busstur"),
            ("fra", $"{day}T11:00"),
            ("til", $"{day}T15:00"),
            ("plasser", "2"),
            ("emneord", "rus"),
            ("spor", partner.CurrentOrganisation)
        );
        if (owner.Page.QuerySelector("button[name=stemmer]") is { } onAHoliday)
        {
            await owner.Press(onAHoliday.TextContent);
        }

        return new(owner.CurrentId, owner, partner);
    }

    public static Task OpenTasks(Visitor staff) => staff.Open($"/desk/{staff.CurrentOrganisation}");

    public static Task PressValue(Visitor staff, string value) =>
        staff.Press((IHtmlButtonElement)staff.Page.QuerySelector($"main button[value='{value}']")!, []);

    public Task Open(Visitor staff, string page = "") =>
        staff.Open($"/desk/{staff.CurrentOrganisation}/aktiviteter/{Id}{page}");

    public async Task Answer(string answer)
    {
        await Open(Partner);
        await PressValue(Partner, answer);
    }

    /// <summary>The owner signs somebody up. Returns the registration's id.</summary>
    public async Task<string> Add(string name, string contact = "", int party = 1)
    {
        await Open(Owner, "/folk");
        await Owner.Press("Legg til", ("navn", name), ("kontakt", contact), ("antall", $"{party}"));
        return Owner.Page.QuerySelector($"li[data-name='{name.ToLowerInvariant()}']")!.Id!;
    }

    /// <summary>The owner moves the trip by two days in its open form, and gets to the preview.</summary>
    public async Task PreviewMove(AgeingSessions gateway)
    {
        var day = TypedTime.Of(gateway.Clock.Now.AddDays(7))[..10];
        await Owner.Press("Lagre", ("fra", $"{day}T11:00"), ("til", $"{day}T15:00"));
        if (Owner.Page.QuerySelector("button[name=stemmer]") is { } onAHoliday)
        {
            await Owner.Press(onAHoliday.TextContent);
        }
    }

    public void Dispose()
    {
        Owner.Dispose();
        Partner.Dispose();
    }
}
