using NetworkBackend.Tests.Desk;
using static NetworkBackend.Tests.Access.TakenOut.Authors;
using static NetworkBackend.Tests.Access.TakenOut.Removal;

namespace NetworkBackend.Tests.Access.TakenOut;

/// <summary>
/// Each method publishes something marked in a profile or a hearing, and returns the ways to take it out.
/// </summary>
internal sealed class MarkedOrganisations(Authors authors)
{
    public Func<Task<Removal[]>>[] Kinds => [CentreText, CentrePhoto, CentreLogo, Network, Member, Closing, Hearing];

    private string CentrePath => $"centres/{authors.Centre}";

    private async Task<Removal[]> CentreText()
    {
        await authors.Patch(CentrePath, new { summary = authors.Mark("centre's summary") });
        return
        [
            AtDesk("centre edited", () => authors.Save("senteret", "Lagre", ("om", Clean))),
            ByProgram("centre edited", () => authors.Patch(CentrePath, new { summary = Clean })),
        ];
    }

    private async Task<Removal[]> CentrePhoto()
    {
        await authors.Patch(CentrePath, new { picture = await authors.UploadMarkedPhoto("centre's photo") });
        return
        [
            AtDesk("centre's photo removed", () => authors.Save("senteret", "Lagre", ("uten-bilde", "on"))),
            ByProgram("centre's photo replaced", async () =>
                await authors.Patch(CentrePath, new { picture = await authors.UploadPhoto() })
            ),
        ];
    }

    private async Task<Removal[]> CentreLogo()
    {
        await authors.Patch(CentrePath, new { logo = await authors.UploadMarkedPhoto("centre's logo") });
        return
        [
            AtDesk("centre's logo removed", () => authors.Save("senteret", "Lagre", ("uten-logo", "on"))),
            ByProgram("centre's logo replaced", async () =>
                await authors.Patch(CentrePath, new { logo = await authors.UploadPhoto() })
            ),
        ];
    }

    private async Task<Removal[]> Network()
    {
        var page = $"nettverk/{authors.Network.Id}/rett";
        var path = $"networks/{authors.Network.Id}";
        await authors.Save(page, "Lagre", ("mal", authors.Mark("network's goals")));
        await authors.Patch(path, new { logo = await authors.UploadMarkedPhoto("network's logo") });
        return
        [
            AtDesk("network edited", () => authors.Save(page, "Lagre", ("mal", Clean), ("uten-logo", "on"))),
            ByProgram("network edited", async () =>
                await authors.Patch(path, new { goals = new[] { Clean }, logo = await authors.UploadPhoto() })
            ),
        ];
    }

    private async Task<Removal[]> Member()
    {
        var member = authors.Network.Member;
        await Patch(authors.Mark("member's summary"), await authors.UploadMarkedPhoto("member's logo", member));
        return [AtDesk("member edited", async () =>
            {
                using var leader = await Visitor.SignInAt(authors.Gateway, member, "leader");
                await leader.Open($"/desk/{member}/organisasjonen");
                await leader.Press("Lagre", ("om", Clean), ("uten-logo", "on"));
            }), ByProgram("member edited", async () => await Patch(Clean, await authors.UploadPhoto(owner: member)))];

        Task Patch(string summary, string logo) =>
            authors
                .Network.Municipality.Patch($"/v1/members/{member}", new { summary, logo }, IfMatch.Any)
                .IsStatus(200);
    }

    private async Task<Removal[]> Closing()
    {
        await authors.Save("apningstider", "Lagre", ("fra-alle", "09:00"), ("til-alle", "15:00"));
        var closing = ExampleItems.ClosedDay("2099-06-03", authors.Mark("closing"));
        await authors.Patch($"{CentrePath}/hours", new { exceptions = new[] { closing } });
        return
        [
            AtDesk("closing removed", () => authors.Save("apningstider", "Ta bort")),
            ByProgram("closing removed", () =>
                authors.Patch($"{CentrePath}/hours", new { exceptions = Array.Empty<object>() })
            ),
        ];
    }

    private async Task<Removal[]> Hearing()
    {
        var hearing = ExampleItems.Consultation(authors.Centre, authors.Mark("hearing's title"));
        var id = await authors.Create("consultations", hearing);
        return
        [
            AtDesk("hearing edited", () => authors.Save($"svar/{id}/rett", "Lagre", ("tittel", Clean))),
            ByProgram("hearing edited", () => authors.Patch($"consultations/{id}", new { title = Clean })),
        ];
    }
}
