using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.Keys;
using NetworkBackend.Outcomes;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Layout;
using static NetworkBackend.Web.Desk.Layout.DeskHandlers;

namespace NetworkBackend.Web.Desk.Programs;

/// <summary>The programs that act for an organisation.</summary>
/// <param name="Keys">Its valid keys that belong to no person.</param>
/// <param name="Webhooks">Its webhooks that fail.</param>
public sealed record ProgramsModel(ImmutableArray<KeyView> Keys, ImmutableArray<FailingWebhook> Webhooks);

/// <summary>Issues, rotates and revokes the keys of an organisation's programs.</summary>
internal sealed class ProgramPages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    private static readonly TimeSpan overlap = TimeSpan.FromHours(24);

    public static DeskMenuEntry Menu { get; } =
        new(8, links => links.Programs, at => at.Words.ConnectedPrograms)
        {
            Help = words => words.HelpWithPrograms,
            IsMore = true,
            IsFor = at => at.MayLead,
        };

    public ImmutableArray<DeskPage> Pages =>
        [
            new("programsPage", "GET", DeskLinks.Routes.Programs, Role.Leader, List) { NeedsRecentSignIn = true },
            new("connectProgram", "POST", DeskLinks.Routes.Programs, Role.Leader, Issue) { NeedsRecentSignIn = true },
            new(
                "changeProgram",
                "POST",
                DeskLinks.Routes.Program(new("{id}")),
                Role.Leader,
                With<KeyView>(Find, Change)
            )
            {
                NeedsRecentSignIn = true,
                Buttons = ProgramButtons.All,
            },
        ];

    private async Task<DeskResponse> List(DeskRequest request, CancellationToken cancellation)
    {
        var keys = await grains.KeyQueries.OfPrograms(request.By, request.Organisation, cancellation);
        var webhooks = await FailingWebhook.AllOf(request, grains, cancellation);
        return await renderer.Desk<ProgramsPage>(request.At, new ProgramsModel(keys, webhooks));
    }

    private async Task<KeyView?> Find(DeskRequest request, CancellationToken cancellation)
    {
        var keys = await grains.KeyQueries.OfPrograms(request.By, request.Organisation, cancellation);
        return keys.FirstOrDefault(it => it.Id == request.Id<KeyId>());
    }

    private async Task<DeskResponse> Issue(DeskRequest request, CancellationToken cancellation)
    {
        var purposes = ProgramPurpose.For(request.At).Where(it => request.Form["formal"].Contains(it.Value));
        var scopes = ProgramPurpose.ScopesOf(purposes);

        // A key without scopes would have all the permissions of its role.
        if (scopes.IsEmpty)
        {
            return await List(request.With(request.At.Words.ChoosePurpose), cancellation);
        }

        var label = request.Line("navn", KeyRequestLimits.Label);
        KeyRequest key = new(label, request.Organisation, Role.Editor, Person: null, scopes, Expires: null);
        var issued = await grains.ApiKey(request.Made<KeyId>("key")).Issue(request.Command(), key, cancellation);
        return await Show(request, issued, cancellation);
    }

    private async Task<DeskResponse> Change(DeskRequest request, KeyView key, CancellationToken cancellation)
    {
        var grain = grains.ApiKey(key.Id);
        var changed = request.Button switch
        {
            ProgramButtons.Rotate => await grain.Rotate(
                request.Command(),
                request.Made<KeyId>("key"),
                overlap,
                cancellation
            ),
            ProgramButtons.Revoke => await grain.Revoke(request.Command(), cancellation),
            _ => request.At.Words.UnknownButton,
        };
        return await Show(request, changed, cancellation);
    }

    /// <summary>A revoked key has no secret, also when the form that issued it is sent again.</summary>
    private async Task<DeskResponse> Show(DeskRequest request, Outcome<KeyView> key, CancellationToken cancellation) =>
        key switch
        {
            { Refusal: { } refusal } => await List(request.With(refusal), cancellation),
            { Value.Secret: null } => DeskResponse.To(request.At.Links.Programs, ProgramMessages.KeyRevoked),
            _ => await renderer.Desk<NewKeyPage>(request.At, key.Value) with { HasSaved = true },
        };
}
