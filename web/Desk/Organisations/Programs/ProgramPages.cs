using NetworkBackend.Keys;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Layout;
using static NetworkBackend.Web.Desk.Layout.DeskHandlers;

namespace NetworkBackend.Web.Desk.Programs;

/// <summary>The programs that act for an organisation.</summary>
/// <param name="ProgramKeys">Its valid keys that belong to no person, or that a former leader made.</param>
/// <param name="FailingWebhooks">Its webhooks that fail.</param>
public sealed record ProgramsModel(ImmutableArray<KeyView> ProgramKeys, ImmutableArray<FailingWebhook> FailingWebhooks);

/// <summary>Issues, rotates and revokes the keys of an organisation's programs.</summary>
internal sealed class ProgramPages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    private static readonly TimeSpan overlap = TimeSpan.FromHours(24);

    public static DeskMenuEntry MenuEntry { get; } =
        new(8, links => links.Programs, at => at.Words.ConnectedPrograms)
        {
            HelpTopics = words => words.HelpWithPrograms,
            Part = MenuPart.More,
            IsVisibleTo = at => at.MayManageStaff,
        };

    public ImmutableArray<DeskPage> Pages =>
        [
            new("programsPage", "GET", DeskLinks.Routes.Programs, Role.Leader, ShowKeysAndFailingWebhooks)
            {
                NeedsRecentSignIn = true,
            },
            new("connectProgram", "POST", DeskLinks.Routes.Programs, Role.Leader, IssueKey)
            {
                NeedsRecentSignIn = true,
            },
            new(
                "changeProgram",
                "POST",
                DeskLinks.Routes.Program(new KeyId("{id}")),
                Role.Leader,
                WithRouteItemOrRedirect<KeyView>(FindKey, RotateOrRevokeKey)
            )
            {
                NeedsRecentSignIn = true,
                AllowedButtonValues = ProgramButtons.All,
            },
        ];

    private async Task<DeskResponse> ShowKeysAndFailingWebhooks(DeskRequest request, CancellationToken cancellation)
    {
        var keys = await grains.KeyQueries.ListProgramKeys(request.By, request.Organisation, cancellation);
        var webhooks = await FailingWebhook.LoadAll(request, grains, cancellation);
        return await renderer.RenderDeskPage<ProgramsPage>(request.Context, new ProgramsModel(keys, webhooks));
    }

    private async Task<KeyView?> FindKey(DeskRequest request, CancellationToken cancellation)
    {
        var keys = await grains.KeyQueries.ListProgramKeys(request.By, request.Organisation, cancellation);
        return keys.FirstOrDefault(it => it.Id == request.RouteId<KeyId>());
    }

    private async Task<DeskResponse> IssueKey(DeskRequest request, CancellationToken cancellation)
    {
        var purposes = ProgramPurpose
            .AvailableFor(request.Context)
            .Where(it => request.SubmittedFields["formal"].Contains(it.FormValue));
        var scopes = ProgramPurpose.ScopesOf(purposes);

        // A key without scopes would have all the permissions of its role.
        if (scopes.IsEmpty)
        {
            return await ShowKeysAndFailingWebhooks(
                request.WithError(request.Context.Words.ChoosePurpose),
                cancellation
            );
        }

        var label = request.ReadLine("navn", KeyRequestLimits.Label);
        KeyRequest key = new(label, request.Organisation, Role.Editor, Person: null, scopes, Expires: null);
        var issued = await grains
            .ApiKey(request.DeriveId<KeyId>("key"))
            .Issue(request.CreateCommand(), key, cancellation);
        return await ShowIssuedKey(request, issued, cancellation);
    }

    private async Task<DeskResponse> RotateOrRevokeKey(DeskRequest request, KeyView key, CancellationToken cancellation)
    {
        var grain = grains.ApiKey(key.Id);
        var changed = request.PressedButton switch
        {
            ProgramButtons.Rotate => await grain.Rotate(
                request.CreateCommand(),
                request.DeriveId<KeyId>("key"),
                overlap,
                cancellation
            ),
            ProgramButtons.Revoke => await grain.Revoke(request.CreateCommand(), cancellation),
            _ => request.Context.Words.UnknownButton,
        };
        return await ShowIssuedKey(request, changed, cancellation);
    }

    /// <summary>A revoked key has no secret, also when the form that issued it is sent again.</summary>
    private async Task<DeskResponse> ShowIssuedKey(
        DeskRequest request,
        Outcome<KeyView> key,
        CancellationToken cancellation
    ) =>
        key switch
        {
            { Refusal: { } refusal } => await ShowKeysAndFailingWebhooks(request.WithError(refusal), cancellation),
            { Value.Secret: null } => DeskResponse.Redirect(request.Context.Links.Programs, ProgramMessages.KeyRevoked),
            _ => await renderer.RenderDeskPage<NewKeyPage>(request.Context, key.Value) with
            {
                ClearsUnsavedText = true,
            },
        };
}
