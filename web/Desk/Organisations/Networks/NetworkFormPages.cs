using System.Globalization;
using NetworkBackend.Html;
using NetworkBackend.Networks;
using NetworkBackend.Web.Desk.Centres;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Pictures;
using NetworkBackend.Web.Desk.SitePages;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Networks;

namespace NetworkBackend.Web.Desk.Networks;

/// <summary>The model of the form that starts or edits a network.</summary>
/// <param name="StoredNetwork">The network; null for a new one.</param>
/// <param name="Form">Its fields.</param>
public sealed record NetworkFormModel(NetworkView? StoredNetwork, Form<NetworkProfile> Form)
    : IFormModel<NetworkProfile>;

/// <summary>Lets leaders start a network, and edit one that they coordinate.</summary>
internal sealed class NetworkFormPages(IGrainFactory grains, PageRenderer renderer, FormEditor editor) : IDeskSection
{
    private const int MaxSlugLength = 60;

    public ImmutableArray<DeskPage> Pages =>
        [
            new(
                "startNetworkPage",
                "GET",
                DeskLinks.Routes.NewNetwork,
                Role.Leader,
                renderer.CreateShowPageHandler<NetworkFormPage, NetworkFormModel>(BlankModel)
            ),
            new(
                "startNetwork",
                "POST",
                DeskLinks.Routes.NewNetwork,
                Role.Leader,
                editor.CreateMergeAndSaveHandler<NetworkFormPage, NetworkFormModel>(BlankModel, SaveNetwork)
            ),
            new(
                "editNetworkPage",
                "GET",
                NetworkLinks.Route.Edit,
                Role.Leader,
                renderer.CreateShowPageHandler<NetworkFormPage, NetworkFormModel>(LoadFormModel)
            ),
            new(
                "saveNetwork",
                "POST",
                NetworkLinks.Route.Edit,
                Role.Leader,
                editor.CreateMergeAndSaveHandler<NetworkFormPage, NetworkFormModel>(LoadFormModel, SaveNetwork)
            ),
        ];

    private static Task<NetworkFormModel?> BlankModel(DeskRequest request, CancellationToken _) =>
        Task.FromResult<NetworkFormModel?>(new(StoredNetwork: null, BuildForm(request.Context, savedNetwork: null)));

    private async Task<NetworkFormModel?> LoadFormModel(DeskRequest request, CancellationToken cancellation)
    {
        var savedNetwork = request.RouteId<NetworkId>() is { } id
            ? (await grains.Network(id).Get(cancellation)).Value
            : null;
        return savedNetwork is null ? null : new(savedNetwork, BuildForm(request.Context, savedNetwork));
    }

    private static Form<NetworkProfile> BuildForm(DeskContext at, NetworkView? savedNetwork)
    {
        var words = at.Words;
        var profile = savedNetwork?.Profile ?? new(NetworkKind.Regional, Name: "", Goals: [], From: null, To: null);
        var isNational = profile.Kind == NetworkKind.National;
        var kinds = new[] { NetworkKind.Regional, NetworkKind.Learning }.Select(it =>
            ($"{it}", at.Site.Words.NameOfNetworkKind(it))
        );
        var kind = Field.Radios(words.KindOfNetwork, "slag", kinds, $"{profile.Kind}");
        var period = Field.Group(
            words.NetworkPeriod,
            Field.Date(words.NetworkBegins, "fra", profile.From),
            Field.Date(words.NetworkEnds, "til", profile.To)
        );

        // The field for a contact asks for an address, so that needs no question about personal data.
        var contact = at.SubmittedFields["kontakt"].ToString();
        Form<NetworkProfile> form = new(profile)
        {
            StoredVersion = savedNetwork?.Version ?? 0,
            EventStreamKey = ("network", $"{savedNetwork?.Id}"),
            IsPublic = true,
            KnownPublicTexts = EmailAddressFinder.FindIn(contact).Select(it => contact.Substring(it.Start, it.Length)),
        };
        return form.AddText(NetworkProfileFields.Name, words.TheirName, "navn")
            .AddText(NetworkProfileFields.Purpose, isNational ? words.Introduction : words.NetworkPurpose, "formal")
            .AddLogoField(words, profile.Logo, (it, logo) => it with { Logo = logo })
            .Add(savedNetwork is null || (at.By.IsOperator && !isNational) ? kind : null, (networkProfile, request) =>
                networkProfile with
                {
                    Kind = request.ReadChoice("slag", networkProfile.Kind),
                }
            )
            .Add(at.By.IsOperator || !isNational ? period : null, (networkProfile, request) =>
                networkProfile with
                {
                    From = ReadDate(request, "fra"),
                    To = ReadDate(request, "til"),
                }
            )
            .Add(
                Field.Checkbox(words.LetMembersPublish, "medlemmer-legger-ut", profile.MembersPublish is true),
                (it, request) => it with { MembersPublish = request.HasField("medlemmer-legger-ut") }
            )
            .BeginFold(words.GoalsAndContact)
            .AddText(NetworkProfileFields.Goals, $"{at.Site.Words.Goals} ({words.OnePerLine})", "mal")
            .AddText(NetworkProfileFields.Contact, words.WhomToContact, "kontakt");
    }

    private static DateOnly? ReadDate(DeskRequest request, string name) =>
        DateOnly.TryParseExact(
            request.ReadLine(name),
            "yyyy-MM-dd",
            CultureInfo.InvariantCulture,
            DateTimeStyles.None,
            out var day
        )
            ? day
            : null;

    private async Task<Outcome<DeskResponse>> SaveNetwork(
        SubmittedEdit edit,
        NetworkFormModel model,
        CancellationToken cancellation
    )
    {
        var request = edit.MergedRequest;
        if (IsUnreadable("fra") || IsUnreadable("til"))
        {
            return DeskWords.InvalidInputRefusal(request.Context.Words.ChooseDayOrNone);
        }

        var profile = model.Form.ApplySubmittedChanges(request);
        if (model.StoredNetwork is null)
        {
            return await CreateNetwork(request, profile, cancellation);
        }

        var saved = await grains.Network(model.StoredNetwork.Id).SaveProfile(edit.Command, profile, cancellation);
        return saved.Select(it =>
            DeskResponse.Redirect(request.Context.Links.Network(it.Id), NetworkMessages.DetailsSaved)
        );

        bool IsUnreadable(string name) => request.ReadLine(name).Length > 0 && ReadDate(request, name) is null;
    }

    private async Task<Outcome<DeskResponse>> CreateNetwork(
        DeskRequest request,
        NetworkProfile profile,
        CancellationToken cancellation
    )
    {
        var words = request.Context.Words;
        if (DeriveNetworkId(profile.Name, request.Context.Site) is not { } id)
        {
            return DeskWords.InvalidInputRefusal(words.NameNeedsLetters);
        }

        var started = await grains.Network(id).SaveProfile(request.CreateCommand(expected: 0), profile, cancellation);
        if (!started.Succeeded)
        {
            var exists = (await grains.Network(id).Get(cancellation)).Succeeded;
            return exists
                ? DeskWords.InvalidInputRefusal(words.RefusalMessageFor("network.name_taken")!)
                : started.Refusal;
        }

        if (request.By.IsOperator)
        {
            // An operator belongs to no organisation, so the network cannot know at whose desk it was started.
            await grains
                .Membership(id, request.Organisation)
                .Sync(
                    request.CreateCommand(":coordinator"),
                    MembershipView.Coordinator,
                    since: null,
                    CancellationToken.None
                );
        }

        // The next page shows who is invited, and offers the others again.
        await NetworkDeskPages.InviteTicked(request, id);
        return DeskResponse.Redirect(request.Context.Links.Network(id), NetworkMessages.Started);
    }

    /// <summary>
    /// A renamed network keeps its id, so a free name may need a number. A repeated form finds its own network.
    /// </summary>
    private static NetworkId? DeriveNetworkId(string name, SiteContext site)
    {
        var slug = string.Concat(SiteLinks.Slugify(name).Take(MaxSlugLength)).TrimEnd('-');
        var taken = site.Networks.Where(it => it.Profile.Name != name).Select(it => it.Id.Value);
        var candidates = Enumerable.Range(2, site.Networks.Length).Select(it => $"{slug}-{it}").Prepend(slug);
        return NetworkId.TryFrom(candidates.Except(taken).First(), out var id) ? id : null;
    }
}
