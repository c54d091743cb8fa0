using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Setup;

/// <summary>Lets operators add many organisations at once. They see the list first, because none can be deleted.</summary>
internal sealed class OrganisationListPages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    private const int LongestLine = 300;
    private const int MostLines = 400;

    public ImmutableArray<DeskPage> Pages =>
        [
            new("organisationListPage", "GET", SetupPaths.OrganisationList, Role.Operator, (request, _) =>
                Show(request.At, [])
            ),
            new("addOrganisations", "POST", SetupPaths.OrganisationList, Role.Operator, Add)
            {
                Buttons = OrganisationListButtons.All,
            },
        ];

    private Task<DeskResponse> Show(DeskContext at, ImmutableArray<ListedOrganisation> lines) =>
        renderer.Desk<OrganisationListPage>(at, lines);

    private async Task<DeskResponse> Add(DeskRequest request, CancellationToken cancellation)
    {
        var words = request.At.Words;
        var pasted = request.Lines("liste", LongestLine, MostLines);
        var lines = ListedOrganisation.ReadAll(pasted, request.Line("slag"), request.At.Site.Names, words);
        if (request.Button != OrganisationListButtons.Add)
        {
            return await Show(request.At, [.. lines]);
        }

        List<ListedOrganisation> results = [];
        foreach (var (number, line) in lines.Index())
        {
            if (line.Exists || line.Problem is not null)
            {
                results.Add(line);
                continue;
            }

            var added = await grains
                .Member(line.Id)
                .Put(request.Command($":{number}", expected: 0), line.Profile, cancellation);
            results.Add(
                added.Succeeded ? line with { Exists = true } : line with { Problem = words.RefusalOf(added.Refusal) }
            );
        }

        return await Show(request.At.With(results.All(it => it.Exists) ? null : words.SomeLinesRemain), [.. results]);
    }
}
