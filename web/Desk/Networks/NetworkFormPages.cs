using System.Collections.Immutable;
using System.Globalization;
using NetworkBackend.Callers;
using NetworkBackend.Html;
using NetworkBackend.Networks;
using NetworkBackend.Outcomes;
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
/// <param name="Saved">The network; null for a new one.</param>
/// <param name="Form">Its fields.</param>
public sealed record NetworkFormModel(NetworkView? Saved, Form<NetworkProfile> Form) : IFormModel<NetworkProfile>;

/// <summary>Lets leaders start a network, and edit one that they coordinate.</summary>
internal sealed class NetworkFormPages(IGrainFactory grains, PageRenderer renderer, FormEditor editor) : IDeskSection
{
    private const int LongestSlug = 60;

    public ImmutableArray<DeskPage> Pages =>
        [
            new(
                "startNetworkPage",
                "GET",
                DeskLinks.Routes.NewNetwork,
                Role.Leader,
                renderer.Shows<NetworkFormPage, NetworkFormModel>(Blank)
            ),
            new(
                "startNetwork",
                "POST",
                DeskLinks.Routes.NewNetwork,
                Role.Leader,
                editor.Saves<NetworkFormPage, NetworkFormModel>(Blank, Write)
            ),
            new(
                "editNetworkPage",
                "GET",
                NetworkLinks.Route.Edit,
                Role.Leader,
                renderer.Shows<NetworkFormPage, NetworkFormModel>(Load)
            ),
            new(
                "saveNetwork",
                "POST",
                NetworkLinks.Route.Edit,
                Role.Leader,
                editor.Saves<NetworkFormPage, NetworkFormModel>(Load, Write)
            ),
        ];

    private static Task<NetworkFormModel?> Blank(DeskRequest request, CancellationToken _) =>
        Task.FromResult<NetworkFormModel?>(new(Saved: null, FormOf(request.At, saved: null)));

    private async Task<NetworkFormModel?> Load(DeskRequest request, CancellationToken cancellation)
    {
        var saved = request.Id<NetworkId>() is { } id ? (await grains.Network(id).Get(cancellation)).Value : null;
        return saved is null ? null : new(saved, FormOf(request.At, saved));
    }

    private static Form<NetworkProfile> FormOf(DeskContext at, NetworkView? saved)
    {
        var words = at.Words;
        var profile = saved?.Profile ?? new(NetworkKind.Regional, Name: "", Goals: [], From: null, To: null);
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
        var contact = at.Form["kontakt"].ToString();
        Form<NetworkProfile> form = new(profile)
        {
            Version = saved?.Version ?? 0,
            Stream = ("network", $"{saved?.Id}"),
            IsPublic = true,
            Known = EmailAddressFinder.FindIn(contact).Select(it => contact.Substring(it.Start, it.Length)),
        };
        return form.Text(NetworkProfileFields.Name, words.TheirName, "navn")
            .Text(NetworkProfileFields.Purpose, isNational ? words.Introduction : words.NetworkPurpose, "formal")
            .Logo(words, profile.Logo, (it, logo) => it with { Logo = logo })
            .Add(saved is null || (at.By.IsOperator && !isNational) ? kind : null, (networkProfile, request) =>
                networkProfile with
                {
                    Kind = request.Choice("slag", networkProfile.Kind),
                }
            )
            .Add(at.By.IsOperator || !isNational ? period : null, (networkProfile, request) =>
                networkProfile with
                {
                    From = DayIn(request, "fra"),
                    To = DayIn(request, "til"),
                }
            )
            .Add(
                Field.Checkbox(words.LetMembersPublish, "medlemmer-legger-ut", profile.MembersPublish is true),
                (it, request) => it with { MembersPublish = request.Has("medlemmer-legger-ut") }
            )
            .Folded(words.GoalsAndContact)
            .Text(NetworkProfileFields.Goals, $"{at.Site.Words.Goals} ({words.OnePerLine})", "mal")
            .Text(NetworkProfileFields.Contact, words.WhomToContact, "kontakt");
    }

    private static DateOnly? DayIn(DeskRequest request, string name) =>
        DateOnly.TryParseExact(
            request.Line(name),
            "yyyy-MM-dd",
            CultureInfo.InvariantCulture,
            DateTimeStyles.None,
            out var day
        )
            ? day
            : null;

    private async Task<Outcome<DeskResponse>> Write(Edit edit, NetworkFormModel model, CancellationToken cancellation)
    {
        var request = edit.Request;
        if (IsUnreadable("fra") || IsUnreadable("til"))
        {
            return DeskWords.Unreadable(request.At.Words.ChooseDayOrNone);
        }

        var profile = model.Form.Bind(request);
        if (model.Saved is null)
        {
            return await Start(request, profile, cancellation);
        }

        var saved = await grains.Network(model.Saved.Id).Put(edit.Command, profile, cancellation);
        return saved.Select(it => DeskResponse.To(request.At.Links.Network(it.Id), SharedMessages.Saved));

        bool IsUnreadable(string name) => request.Line(name).Length > 0 && DayIn(request, name) is null;
    }

    private async Task<Outcome<DeskResponse>> Start(
        DeskRequest request,
        NetworkProfile profile,
        CancellationToken cancellation
    )
    {
        var words = request.At.Words;
        if (IdFor(profile.Name, request.At.Site) is not { } id)
        {
            return DeskWords.Unreadable(words.NameNeedsLetters);
        }

        var started = await grains.Network(id).Put(request.Command(expected: 0), profile, cancellation);
        if (!started.Succeeded)
        {
            var exists = (await grains.Network(id).Get(cancellation)).Succeeded;
            return exists ? DeskWords.Unreadable(words.RefusalOf("network.name_taken")!) : started.Refusal;
        }

        if (request.By.IsOperator)
        {
            // An operator belongs to no organisation, so the network cannot know at whose desk it was started.
            await grains
                .Membership(id, request.Organisation)
                .Sync(request.Command(":coordinator"), MembershipView.Coordinator, since: null, CancellationToken.None);
        }

        // The next page shows who is invited, and offers the others again.
        await NetworkDeskPages.InviteTicked(request, id);
        return DeskResponse.To(request.At.Links.Network(id), NetworkMessages.Started);
    }

    /// <summary>A renamed network keeps its id, so a free name may need a number. A repeated form finds its own network.</summary>
    private static NetworkId? IdFor(string name, SiteContext site)
    {
        var slug = string.Concat(SiteLinks.Slug(name).Take(LongestSlug)).TrimEnd('-');
        var taken = site.Networks.Where(it => it.Profile.Name != name).Select(it => it.Id.Value);
        var candidates = Enumerable.Range(2, site.Networks.Length).Select(it => $"{slug}-{it}").Prepend(slug);
        return NetworkId.TryFrom(candidates.Except(taken).First(), out var id) ? id : null;
    }
}
