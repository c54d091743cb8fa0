using NetworkBackend.Centres;
using NetworkBackend.Versions;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Versions;

namespace NetworkBackend.Web.Desk.Centres;

/// <summary>
/// The versions of what a centre says about itself. Its picture, language, kind and board stay as they are.
/// </summary>
internal sealed class ProfileVersions(IGrainFactory grains) : IVersionedTextKind
{
    public const string Name = "senteret";

    public string PathSegment => Name;

    public async Task<VersionedText?> Find(DeskRequest request, CancellationToken cancellation)
    {
        var grain = grains.Centre(request.Organisation);
        if (
            request.RouteValues["id"] != request.Organisation.Value
            || (await grain.Get(cancellation)).Value is not { } centre
            || (await Versions(long.MaxValue, 1)).FirstOrNull() is not { } last
        )
        {
            return null;
        }

        var form = ProfilePages.BuildForm(request.Context, centre, hours: null);
        return new(centre.Profile.Name, request.Context.Links.CentreProfile, last.Number)
        {
            ExpectedVersion = centre.Version,
            IsPublic = true,
            ListVersionsBefore = async (before, limit) =>
                (await Versions(before, limit))
                    .OrEmpty()
                    .Select(it => new VersionInList(it.Number, it.By, it.Profile is null)),
            ReadVersion = async number =>
                (await Versions(number + 1, 1)).FirstOrNull()?.Profile is not { } earlier
                    ? null
                    : new(form.TextFieldsOfVersion(earlier), async (command, expected) =>
                    {
                        var conditional = command with { Expected = expected };
                        return await RestoreProfile(
                            conditional,
                            centre.Id,
                            form.WithTextsOfVersion(earlier),
                            cancellation
                        );
                    }),
        };

        Task<Outcome<ImmutableArray<CentreVersion>>> Versions(long before, int limit) =>
            grains.VersionQueries.ListCentreVersions(request.By, request.Organisation, before, limit, cancellation);
    }

    private async Task<Refusal?> RestoreProfile(
        Command command,
        OrganisationId centre,
        CentreProfile profile,
        CancellationToken cancellation
    )
    {
        var refusal = await grains.SignInAddresses.PreviewContactRefusal(
            command.By,
            centre,
            profile.Contact?.Email,
            cancellation
        );
        return refusal ?? (await grains.Centre(centre).SaveProfile(command, profile, cancellation)).Refusal;
    }
}
