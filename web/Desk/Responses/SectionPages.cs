using System.Collections.Immutable;
using System.Globalization;
using NetworkBackend.Callers;
using NetworkBackend.Consultations;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Html;
using NetworkBackend.Members;
using NetworkBackend.Outcomes;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Updates;
using NetworkBackend.Web.Desk.Versions;
using NetworkBackend.Web.Layout;
using static NetworkBackend.Web.Desk.Layout.DeskHandlers;

namespace NetworkBackend.Web.Desk.Responses;

/// <summary>The model of a section's page.</summary>
/// <param name="Hearing">The consultation.</param>
/// <param name="Response">The response.</param>
/// <param name="Number">The section's number.</param>
/// <param name="Section">The stored section; null for a new one.</param>
/// <param name="Comments">The comments, oldest first.</param>
/// <param name="Amendments">Open amendments, and the organisation's own rejected ones.</param>
public sealed record SectionModel(
    ConsultationView Hearing, ResponseView Response, int Number, SectionView? Section, ImmutableArray<CommentView> Comments,
    ImmutableArray<AmendmentShown> Amendments) : IFormModel<SectionText>
{
    /// <summary>Its fields; see <see cref="WithForm"/>.</summary>
    public Form<SectionText> Form { get; private init; } = null!;

    /// <summary>Unconfirmed findings of possible personal data in the text.</summary>
    public ImmutableArray<FindingView> Findings { get; init; } = [];

    /// <summary>Other organisations that are editing the section now.</summary>
    public ImmutableArray<OrganisationId> WritingNow { get; init; } = [];

    /// <summary>The organisation's own text that another one replaced; null if there is none, or if somebody has seen it.</summary>
    public ReplacedText? Replaced { get; init; }

    /// <summary>True if the caller edits for the organisation that leads the response.</summary>
    public bool IsLead(DeskContext at) => at.MayEdit && (Response.Lead == at.Organisation || at.By.IsOperator);

    /// <summary>True if the caller may write the section now.</summary>
    public bool MayWrite(DeskContext at) => at.MayEdit && Response.State == ResponseState.Drafting
        && (IsLead(at) || Section is null || Section.Section.Contributors.Contains(at.Organisation!.Value));

    /// <summary>True if the caller may choose who writes the section.</summary>
    public bool ChoosesWriters(DeskContext at) => MayWrite(at) && IsLead(at) && Response.Centres.Length > 1;

    internal SectionModel WithForm(DeskContext at)
    {
        var others = Response.Centres.Where(it => it != Response.Lead).Select(it => (it.Value, at.Site.NameOf(it)));
        var writers = Field.Checkboxes("", "skriver", others, (Section?.Section.Contributors ?? Response.Centres).Select(it => it.Value));
        Form<SectionText> form = new(new(Section?.Section.Title ?? "", Section?.Text, Section is null && ChoosesWriters(at) ? Response.Centres : null))
        {
            Version = Section?.Section.Version ?? 0, VersionName = "fra-versjon", History = new(SectionVersions.Name, Hearing.Id.Value, $"{Number}"),
        };
        form.Text(SectionTextFields.Title, at.Words.Title, "tittel-del", it => MayWrite(at) ? it : null)
            .Text(SectionTextFields.Text, at.Words.Text, SectionPages.TextField, it => it with { Type = InputType.Editor, Language = Response.Language })
            .Folded(at.Words.WhoWrites)
            .Add(ChoosesWriters(at) ? writers : null, (it, typed) =>
                it with { Contributors = [.. Response.Centres.Where(id => id == Response.Lead || typed.Form["skriver"].Contains(id.Value))] });
        return this with { Form = form };
    }
}

/// <summary>Edits and discusses the sections of a joint response.</summary>
internal sealed class SectionPages(IGrainFactory grains, PageRenderer renderer, FormEditor editor) : IDeskSection
{
    /// <summary>The name of the field for the text.</summary>
    internal const string TextField = "tekst-del";

    private const int Most = 200;

    public ImmutableArray<DeskPage> Pages =>
    [
        new("sectionPage", "GET", "/desk/{organisation}/svar/{id}/del/{del}", Role.Reader, renderer.Shows<SectionPage, SectionModel>(Find)),
        new("saveSection", "POST", "/desk/{organisation}/svar/{id}/del/{del}", Role.Editor, Save) { Buttons = ["sett", "foresla", "slett"] },
        new("comment", "POST", "/desk/{organisation}/svar/{id}/del/{del}/kommentar", Role.Editor, With<SectionModel>(Find, Comment))
            { Buttons = ["ferdig"] },
        new("decideAmendment", "POST", "/desk/{organisation}/svar/{id}/endring/{endring}", Role.Editor, Decide)
            { Buttons = ["godta", "avvis", "pa-nytt"] },
    ];

    private Task<DeskResponse> Save(DeskRequest request, CancellationToken cancellation) => (request.Button switch
    {
        "sett" => With<SectionModel>(Find, SeeReplaced),
        "foresla" => With<SectionModel>(Find, Propose),
        "slett" => With<SectionModel>(Find, Erase),
        _ => editor.Saves<SectionPage, SectionModel>(Find, Write),
    })(request, cancellation);

    private async Task<Outcome<DeskResponse>> Write(Edit edit, SectionModel shown, CancellationToken cancellation)
    {
        var (request, typed) = (edit.Request, shown.Form.Bind(edit.Request));
        var text = typed with
        {
            Text = typed.Text?.NormalizeLeniently() ?? "",
            Replaces = FormMerge.KeepsOwn(request, TextField),
        };
        var saved = await grains.Consultation(shown.Hearing.Id).WriteSection(request.Command(), shown.Number, (int)edit.Expected, text, cancellation);
        return saved.Select(_ => DeskResponse.To(request.Path, "lagret"));
    }

    /// <summary>Erases a comment, or else the earlier versions of the section.</summary>
    private async Task<DeskResponse> Erase(DeskRequest request, SectionModel shown, CancellationToken cancellation)
    {
        var (part, number) = request.Text("hva").Length > 0 ? (ResponsePart.Comment, request.Number("hva") ?? 0)
            : (ResponsePart.Section, shown.Number);
        var erased = await grains.Consultation(shown.Hearing.Id).Redact(
            request.Command(), new(part, number, Version: null, Centre: null, request.At.Words.ErasedByCentre), cancellation);
        return erased.Succeeded ? DeskResponse.To(request.Path, "slettet") : await Page(request.At.With(erased.Refusal), shown);
    }

    private async Task<DeskResponse> SeeReplaced(DeskRequest request, SectionModel shown, CancellationToken cancellation)
    {
        var seen = await grains.Consultation(shown.Hearing.Id).SeeReplaced(request.Command(), request.Organisation, shown.Number, cancellation);
        return seen.Succeeded ? DeskResponse.To(request.Path) : await Page(request.At.With(seen.Refusal), shown);
    }

    private async Task<DeskResponse> Comment(DeskRequest it, SectionModel shown, CancellationToken cancellation)
    {
        var consultation = grains.Consultation(shown.Hearing.Id);
        var said = (it.Button, it.Number("trad"), it.TextOrNull("kommentar", CommandTextLimits.Comment)) switch
        {
            ("ferdig", { } thread, { } text) => await consultation.ConcludeThread(it.Command(), shown.Number, thread, text, cancellation),
            ("ferdig", { } thread, null) => await consultation.ResolveThread(it.Command(), thread, cancellation),
            (_, var thread, { } text) => await consultation.Comment(it.Command(), shown.Number, thread, text, cancellation),
            _ => null,
        };
        return said?.Refusal is { } refusal ? await Page(it.At.With(refusal), shown)
            : DeskResponse.To($"{it.At.Home}/svar/{shown.Hearing.Id}/del/{shown.Number}#kommentarer") with { HasSaved = true };
    }

    /// <summary>Accepts, rejects or renews an amendment.</summary>
    private async Task<DeskResponse> Decide(DeskRequest it, CancellationToken cancellation)
    {
        if (it.Id<ConsultationId>() is not { } id || it.NumberInPath("endring") is not { } amendment)
        {
            return DeskResponse.To($"{it.At.Home}/svar");
        }

        var consultation = grains.Consultation(id);
        var decided = it.Button switch
        {
            "godta" => await consultation.AcceptPreviewedAmendment(it.Command(), amendment, it.Number("lest"), cancellation),
            "pa-nytt" => await consultation.RenewAmendment(it.Command(), amendment, it.Number("lest") ?? 0, cancellation),
            "avvis" => await consultation.RejectAmendment(it.Command(), amendment, it.Line("grunn", CommandTextLimits.ResponseReason), cancellation),
            _ => it.At.Words.UnknownButton,
        };
        var section = it.Number("del") ?? 1;
        var there = string.Create(CultureInfo.InvariantCulture, $"{it.At.Home}/svar/{id}/del/{section}");
        return decided.Succeeded ? DeskResponse.To(there, it.Button == "pa-nytt" ? "foreslatt" : "lagret")
            : await Find(it, id, section, cancellation) is { } shown ? await Page(it.At.With(decided.Refusal), shown) : DeskResponse.To(there);
    }

    private async Task<DeskResponse> Propose(DeskRequest it, SectionModel shown, CancellationToken cancellation)
    {
        var consultation = grains.Consultation(shown.Hearing.Id);
        var basedOn = it.Number("fra-versjon") ?? 0;
        var before = await consultation.SectionAt(it.By, shown.Number, basedOn, cancellation);
        var proposal = shown.Form[TextField].Read(it).NormalizeLeniently();
        if (!before.Succeeded || MinimalEdit.Between(before.Value.Text, proposal) is not { } change)
        {
            return await Page(before.Succeeded ? it.At.With(it.At.Words.NothingChanged) : it.At.With(before.Refusal), shown);
        }

        var proposed = await consultation.Propose(it.Command(), shown.Number, new(basedOn, change.From, change.To, change.Text), cancellation);
        return proposed.Succeeded ? DeskResponse.To(it.Path, "foreslatt") : await Page(it.At.With(proposed.Refusal), shown);
    }

    private async Task<SectionModel?> Find(DeskRequest it, CancellationToken cancellation) =>
        it.Id<ConsultationId>() is { } id && it.NumberInPath("del") is > 0 and var number ? await Find(it, id, number, cancellation) : null;

    private async Task<SectionModel?> Find(DeskRequest it, ConsultationId id, int number, CancellationToken cancellation)
    {
        var consultation = grains.Consultation(id);
        var hearing = await consultation.Get(it.By, cancellation);
        var response = await consultation.Response(it.By, cancellation);
        if (!hearing.Succeeded || !response.Succeeded)
        {
            return null;
        }

        var section = (await consultation.Section(it.By, number, cancellation)).Value;
        if (section is null)
        {
            return number == response.Value.Sections.Length + response.Value.Deleted.Length + 1
                ? new SectionModel(hearing.Value, response.Value, number, null, [], []).WithForm(it.At) : null;
        }

        var comments = await consultation.Comments(it.By, number, 0, Most, cancellation);
        var open = await consultation.Amendments(it.By, AmendmentState.Open, 0, Most, cancellation);
        var rejected = await AllPages.Read<AmendmentView>(async (last, limit) =>
            (await consultation.Amendments(it.By, AmendmentState.Rejected, last?.Id ?? 0, limit, cancellation)).OrEmpty());
        var amendments = await Task.WhenAll(
            open.OrEmpty().Concat(rejected.Where(own => own.Organisation == it.Organisation)).Where(amendment => amendment.Section == number).Select(
                async amendment => (await consultation.Amendment(it.By, amendment.Id, cancellation)).Value));
        var writing = it.At.MayEdit && response.Value.State == ResponseState.Drafting
            ? await grains.SectionWriters(id, number).Come(it.Organisation, it.By.Key, cancellation) : [];
        var waiting = it.At.MayEdit ? (await consultation.WaitingFor(it.By, it.Organisation, cancellation)).Value : null;
        var findings = response.Value.OpenFindings > 0 ? (await consultation.Findings(it.By, false, 0, Most, cancellation)).Value : [];
        return new SectionModel(
            hearing.Value, response.Value, number, section, comments.Value.IsDefault ? [] : comments.Value,
            [.. await Task.WhenAll(amendments.OfType<AmendmentShown>().Select(one => AsRead(one, cancellation)))])
        {
            WritingNow = writing,
            Replaced = waiting?.Replaced.FirstOrDefault(one => one.Section == number),
            Findings = findings.IsDefault ? []
                : [.. findings.Where(finding => finding.Section == number && finding.Part is { IsTitle: false }).OrderBy(finding => finding.Part!.From)],
        }.WithForm(it.At);
    }

    private async Task<AmendmentShown> AsRead(AmendmentShown amendment, CancellationToken cancellation) => amendment with
    {
        Runs = await grains.VersionQueries.AsRead(
            amendment.IfAccepted.IsEmpty ? amendment.Runs : amendment.IfAccepted, cancellation),
        IfRenewed = amendment.IfRenewed.IsEmpty ? [] : await grains.VersionQueries.AsRead(amendment.IfRenewed, cancellation),
    };

    private async Task<DeskResponse> Page(DeskContext at, SectionModel shown) => await renderer.Desk<SectionPage>(at, shown);
}
