using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.Centres;
using NetworkBackend.Keys;
using NetworkBackend.Members;
using NetworkBackend.Monitoring;
using NetworkBackend.Sources;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Operation;

/// <summary>The model of the operators' page.</summary>
/// <param name="Leaders">The names of each centre's leaders.</param>
/// <param name="FailingSources">The number of failing sources of each centre.</param>
/// <param name="Keys">The valid API keys of machine clients.</param>
/// <param name="Sessions">The operator's own sessions.</param>
/// <param name="Servers">The state of the installation.</param>
public sealed record OperationModel(
    ImmutableDictionary<OrganisationId, ImmutableArray<string>> Leaders, ImmutableDictionary<OrganisationId, int> FailingSources, ImmutableArray<KeyView> Keys,
    ImmutableArray<KeyView> Sessions, StatusModel Servers)
{
    /// <summary>The centre that the operator is about to close. Its form lists all others, so that the page has it only once.</summary>
    public OrganisationId? Closing { get; init; }

    /// <summary>The id of the centre that is being added, until the operator has seen it.</summary>
    public string? NewCentre { get; init; }

    /// <summary>The same for a member organisation.</summary>
    public string? NewOrganisation { get; init; }
}

/// <summary>The state of the installation, as the operators' page shows it.</summary>
/// <param name="Status">The same as in the API.</param>
/// <param name="ServesDashboard">True if this gateway serves Orleans' dashboard.</param>
public sealed record StatusModel(InstallationStatus Status, bool ServesDashboard);

/// <summary>The operators' page.</summary>
internal sealed class OperationPages(IGrainFactory grains, PageRenderer renderer, DashboardMode dashboard) : IDeskSection
{
    /// <summary>The query parameter with the centre to close.</summary>
    public const string Close = "legg-ned";

    private const int PageSize = 200;

    public ImmutableArray<DeskPage> Pages =>
    [
        new("operationPage", "GET", "/drift", Role.Operator, Show) { InOutage = ShowStatus },
        new("addCentre", "POST", "/drift/sentre", Role.Operator, AddCentre),
        new("closeCentre", "POST", "/drift/sentre/{id}/legg-ned", Role.Operator, CloseCentre),
        new("reopenCentre", "POST", "/drift/sentre/{id}/apne", Role.Operator, ReopenCentre),
        new("addOrganisation", "POST", "/drift/organisasjoner", Role.Operator, AddOrganisation),
        new("revokeKey", "POST", "/drift/nokler/{id}", Role.Operator, RevokeKey),
    ];

    private async Task<DeskResponse> Show(DeskRequest it, CancellationToken cancellation)
    {
        var centres = it.At.Site.Centres;
        var leaders = await Task.WhenAll(centres.Select(async centre => KeyValuePair.Create(centre.Id, await Leaders(it.By, centre.Id, cancellation))));
        var failing = await Task.WhenAll(centres.Select(async centre => KeyValuePair.Create(centre.Id, await FailingSources(it.By, centre.Id, cancellation))));
        OperationModel installation = new(
            leaders.ToImmutableDictionary(), failing.ToImmutableDictionary(), await Keys(it, cancellation),
            await grains.KeyQueries.Sessions(it.By, cancellation), await Status(it.By, cancellation))
        {
            Closing = it.Id<OrganisationId>() ?? (OrganisationId.TryFrom(it.Query[Close], out var closing) ? closing : null),
            NewCentre = it.Has("navn") ? IdFor(it, "navn") : null,
            NewOrganisation = it.Has("organisasjon") ? IdFor(it, "organisasjon") : null,
        };
        return await renderer.Desk<OperationPage>(it.At, installation);
    }

    private async Task<DeskResponse> ShowStatus(DeskRequest it, CancellationToken cancellation) =>
        await renderer.Desk<OutagePage>(it.At, await Status(it.By, cancellation));

    private async Task<StatusModel> Status(Caller by, CancellationToken cancellation) =>
        new((await grains.StatusQueries.Read(by, cancellation)).Value!, dashboard.IsOn);

    /// <summary>The typed id of a new organisation, or else one derived from its name. It is permanent, so the operator sees it first.</summary>
    private static string IdFor(DeskRequest it, string name) => it.LineOrNull("adresse", 64) ?? SiteLinks.Slug(it.Line(name, 200));

    /// <summary>Adds a centre after the operator has seen its id.</summary>
    private async Task<DeskResponse> AddCentre(DeskRequest it, CancellationToken cancellation)
    {
        var name = it.Line("navn", 200);
        if (!OrganisationId.TryFrom(IdFor(it, "navn"), out var id))
        {
            return await Show(it.With(it.At.Words.NameNeedsLetters), cancellation);
        }

        if (!it.Has("adresse"))
        {
            return await Show(it.With(it.At.Words.CheckTheAddress), cancellation);
        }

        CentreProfile profile = new(
            Kind: it.Has("regionalt") ? CentreKind.Regional : CentreKind.Local,
            Name: name,
            Summary: null,
            Place: null,
            Region: null,
            Site: null,
            Departments: [],
            Values: [],
            Board: null);
        var made = await grains.Centre(id).Put(it.Command(expected: 0), profile, cancellation);
        return made.Succeeded ? DeskResponse.To($"/desk/{id}/kolleger", "lagret") : await Show(it.With(made.Refusal), cancellation);
    }

    /// <summary>Adds a member organisation, which can participate in responses.</summary>
    private async Task<DeskResponse> AddOrganisation(DeskRequest it, CancellationToken cancellation)
    {
        var name = it.Line("organisasjon", 200);
        if (!OrganisationId.TryFrom(IdFor(it, "organisasjon"), out var id))
        {
            return await Show(it.With(it.At.Words.NameNeedsLetters), cancellation);
        }

        if (!it.Has("adresse"))
        {
            return await Show(it.With(it.At.Words.CheckTheAddress), cancellation);
        }

        if (it.At.Site.Names.Values.Contains(name, StringComparer.OrdinalIgnoreCase))
        {
            return await Show(it.With(it.At.Words.RefusalOf("precondition.exists")), cancellation);
        }

        var kind = it.Text("slag") is var chosen && it.At.Words.OrganisationKinds.Any(it => it.Kind == chosen) ? chosen : "ngo";
        var made = await grains.Member(id).Put(it.Command(expected: 0), new(kind, name, it.LineOrNull("nummer", 20), null), cancellation);
        return made.Succeeded ? DeskResponse.To($"/desk/{id}/kolleger", "lagret") : await Show(it.With(made.Refusal), cancellation);
    }

    private async Task<DeskResponse> CloseCentre(DeskRequest it, CancellationToken cancellation)
    {
        OrganisationId? successor = OrganisationId.TryFrom(it.Line("etterfolger"), out var chosen) ? chosen : null;
        return it.Id<OrganisationId>() is not { } id ? DeskResponse.To(DeskLinks.Operation)
            : await grains.Centre(id).Close(it.Command(), successor, cancellation) is { Succeeded: false, Refusal: var refusal }
                ? await Show(it.With(refusal), cancellation) : DeskResponse.To(DeskLinks.Operation, "lagt-ned");
    }

    private async Task<DeskResponse> ReopenCentre(DeskRequest it, CancellationToken cancellation) =>
        it.Id<OrganisationId>() is not { } id ? DeskResponse.To(DeskLinks.Operation)
        : await grains.Centre(id).Reopen(it.Command(), cancellation) is { Succeeded: false, Refusal: var refusal }
            ? await Show(it.With(refusal), cancellation) : DeskResponse.To(DeskLinks.Operation, "aapnet-igjen");

    /// <summary>Revokes an API key or a session.</summary>
    private async Task<DeskResponse> RevokeKey(DeskRequest it, CancellationToken cancellation)
    {
        if (it.Id<KeyId>() is not { } id)
        {
            return DeskResponse.To(DeskLinks.Operation);
        }

        var revoked = await grains.ApiKey(id).Revoke(it.Command(), cancellation);
        return !revoked.Succeeded ? await Show(it.With(revoked.Refusal), cancellation)
            : id == it.By.Key ? DeskResponse.To(DeskLinks.SignIn, "ute") with { Ended = [.. it.Sessions.Where(session => session.Organisation is null)] }
            : DeskResponse.To(DeskLinks.Operation, "lagret");
    }

    private async Task<ImmutableArray<string>> Leaders(Caller by, OrganisationId centre, CancellationToken cancellation) =>
        (await grains.PersonQueries.Staff(by, centre, null, PageSize, cancellation)).Value is var staff && staff.IsDefault ? []
        : [.. staff.Where(person => person.Role == Role.Leader).Select(person => person.Details?.Name).OfType<string>()];

    private async Task<int> FailingSources(Caller by, OrganisationId centre, CancellationToken cancellation) =>
        (await grains.SourceQueries.List(by, centre, null, PageSize, cancellation)).Value is var sources && sources.IsDefault ? 0
        : sources.Count(source => source.State is SourceState.Failing or SourceState.Silent
            || (source.State == SourceState.Stopped && source.Reason is not null));

    private async Task<ImmutableArray<KeyView>> Keys(DeskRequest it, CancellationToken cancellation)
    {
        var all = await AllPages.Read<KeyView>(async (last, limit) => (await grains.KeyQueries.List(it.By, last?.Id.Value, limit, cancellation)).Value);
        var now = it.At.Site.Now;
        return [.. all.Where(key => key is { Request.Purpose: null, Revoked: null } && !(key.Request.Expires <= now) && !(key.Retires <= now))
            .OrderByDescending(key => key.LastUsed)];
    }
}
