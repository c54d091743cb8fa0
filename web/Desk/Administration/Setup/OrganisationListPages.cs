using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Setup;

/// <summary>
/// Lets operators add many organisations at once. They see the list first, because none can be deleted.
/// </summary>
internal sealed class OrganisationListPages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    private const int MaxLineLength = 300;
    private const int MaxLines = 400;

    public ImmutableArray<DeskPage> Pages =>
        [
            new("organisationListPage", "GET", SetupPaths.OrganisationList, Role.Operator, (request, _) =>
                Show(request.Context, [])
            ),
            new("addOrganisations", "POST", SetupPaths.OrganisationList, Role.Operator, Add)
            {
                AllowedButtonValues = OrganisationListButtons.All,
            },
        ];

    private Task<DeskResponse> Show(DeskContext at, ImmutableArray<ListedOrganisation> lines) =>
        renderer.RenderDeskPage<OrganisationListPage>(at, lines);

    private async Task<DeskResponse> Add(DeskRequest request, CancellationToken cancellation)
    {
        var words = request.Context.Words;
        var pasted = request.ReadLines("liste", MaxLineLength, MaxLines);
        var lines = ListedOrganisation.ParseLines(
            pasted,
            request.ReadLine("slag"),
            request.Context.Site.OrganisationNames,
            words
        );
        if (request.PressedButton != OrganisationListButtons.Add)
        {
            return await Show(request.Context, [.. lines]);
        }

        List<ListedOrganisation> results = [];
        foreach (var (number, organisation) in lines.Index())
        {
            if (organisation.IsAlreadyRegistered || organisation.ErrorMessage is not null)
            {
                results.Add(organisation);
                continue;
            }

            var added = await grains
                .Member(organisation.Id)
                .SaveProfile(request.CreateCommand($":{number}", expected: 0), organisation.Profile, cancellation);
            results.Add(
                added.Succeeded
                    ? organisation with
                    {
                        IsAlreadyRegistered = true,
                    }
                    : organisation with
                    {
                        ErrorMessage = words.RefusalMessageFor(added.Refusal),
                    }
            );
        }

        return await Show(
            request.Context.WithError(results.All(it => it.IsAlreadyRegistered) ? null : words.SomeLinesRemain),
            [.. results]
        );
    }
}
