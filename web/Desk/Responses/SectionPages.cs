using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.Consultations;
using NetworkBackend.Html;
using NetworkBackend.Members;
using NetworkBackend.Outcomes;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Updates;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;
using static NetworkBackend.Web.Desk.Layout.DeskHandlers;

namespace NetworkBackend.Web.Desk.Responses;

/// <summary>The model of a section's page.</summary>
/// <param name="Consultation">The consultation.</param>
/// <param name="Number">The section's number.</param>
/// <param name="Section">The stored section; null for a new one.</param>
public sealed record SectionModel(
    ConsultationView Consultation,
    ResponseView Response,
    int Number,
    SectionView? Section
) : IFormModel<SectionText>
{
    /// <summary>Its fields; see <see cref="WithForm"/>.</summary>
    public Form<SectionText> Form { get; private init; } = null!;

    /// <summary>Unconfirmed findings of possible personal data in the text.</summary>
    public ImmutableArray<FindingView> Findings { get; init; } = [];

    /// <summary>Other organisations that are editing the section now.</summary>
    public ImmutableArray<OrganisationId> WritingNow { get; init; } = [];

    /// <summary>The organisation's own text that another one replaced; null if there is none, or if somebody has seen it.</summary>
    public ReplacedText? Replaced { get; init; }

    /// <summary>True if the caller may write the section now.</summary>
    public bool MayWrite =>
        Section is null ? Response.Allows(ResponseAction.AddSection) : Response.WritableSections.Contains(Number);

    /// <summary>True if the caller may choose who writes the section.</summary>
    public bool ChoosesWriters =>
        MayWrite && Response is { CallerLeads: true, Centres.Length: > 1, LeadFinishes: false };

    internal SectionModel WithForm(DeskContext at)
    {
        var others = Response.Centres.Where(it => it != Response.Lead).Select(it => (it.Value, at.Site.NameOf(it)));
        var writers = Field.Checkboxes(
            "",
            "skriver",
            others,
            (Section?.Section.Contributors ?? Response.Centres).Select(it => it.Value)
        );
        Form<SectionText> form = new(
            new SectionText(
                Section?.Section.Title ?? "",
                Section?.Text,
                Section is null && ChoosesWriters ? Response.Centres : null
            )
        )
        {
            Version = Section?.Section.Version ?? 0,
            VersionName = "fra-versjon",
            History = new(SectionVersions.Name, Consultation.Id.Value, $"{Number}"),
        };
        form.Text(SectionTextFields.Title, at.Words.Title, "tittel-del", it => MayWrite ? it : null)
            .Text(SectionTextFields.Text, at.Words.Text, SectionPages.TextField, input =>
                input with
                {
                    Type = InputType.Editor,
                    Language = Response.Language,
                }
            )
            .Folded(at.Words.WhoWrites)
            .Add(ChoosesWriters ? writers : null, (text, typed) =>
                text with
                {
                    Contributors =
                    [
                        .. Response.Centres.Where(id =>
                            id == Response.Lead || typed.Form["skriver"].Contains(id.Value)
                        ),
                    ],
                }
            );
        return this with { Form = form };
    }
}

/// <summary>Edits a section of a joint text, or suggests a change to it.</summary>
internal sealed class SectionPages(
    IGrainFactory grains,
    PageRenderer renderer,
    FormEditor editor,
    FindingQuestions questions
) : IDeskSection
{
    /// <summary>The name of the field for the text.</summary>
    internal const string TextField = "tekst-del";

    private const int Most = 200;

    // csharpier-ignore
    public ImmutableArray<DeskPage> Pages =>
    [
        new("sectionPage", "GET", ResponseLinks.Route.Section("{del}"), Role.Reader, renderer.Shows<SectionPage, SectionModel>(Find)),
        new("saveSection", "POST", ResponseLinks.Route.Section("{del}"), Role.Editor, Save)
            { Buttons = [SectionButtons.Acknowledge, SectionButtons.Suggest, DeskButtons.Erase] },
    ];

    private Task<DeskResponse> Save(DeskRequest request, CancellationToken cancellation) =>
        (
            request.Button switch
            {
                SectionButtons.Acknowledge => With<SectionModel>(Find, SeeReplaced),
                SectionButtons.Suggest => With<SectionModel>(Find, Propose),
                DeskButtons.Erase => With<SectionModel>(Find, Erase),
                _ => editor.Saves<SectionPage, SectionModel>(Find, Write),
            }
        )(request, cancellation);

    private async Task<Outcome<DeskResponse>> Write(Edit edit, SectionModel shown, CancellationToken cancellation)
    {
        var request = edit.Request;
        var typed = shown.Form.Bind(edit.Request);
        var text = typed with
        {
            Text = typed.Text?.NormalizeLeniently() ?? "",
            Replaces = FormMerge.KeepsOwn(request, TextField),
            Confirmed = FindingQuestions.ConfirmedIn(request),
        };
        var grain = grains.Consultation(shown.Consultation.Id);
        var saved = await grain.WriteSection(request.Command(), shown.Number, (int)edit.Expected, text, cancellation);
        if (saved.Refusal?.Code == "response.findings_open")
        {
            var found = await grain.FindingsInSection(request.By, shown.Number, text, cancellation);
            if (await questions.Ask(request, found) is { } question)
            {
                return question;
            }
        }

        var next = shown.Response.IsAsking ? request.At.Links.Response(shown.Consultation.Id) : request.Path;
        var isCorrection = shown.Response.IsAsking && saved.Value?.Section.Hash != shown.Section?.Section.Hash;
        return saved.Select(_ =>
            DeskResponse.To(next, isCorrection ? ResponseMessages.Corrected : SharedMessages.Saved)
        );
    }

    /// <summary>Erases a comment, or else the earlier versions of the section.</summary>
    private async Task<DeskResponse> Erase(DeskRequest request, SectionModel shown, CancellationToken cancellation)
    {
        var (part, number) =
            request.Text("hva").Length > 0
                ? (ResponsePart.Comment, request.Number("hva") ?? 0)
                : (ResponsePart.Section, shown.Number);
        var erased = await grains
            .Consultation(shown.Consultation.Id)
            .Redact(
                request.Command(),
                new(part, number, Version: null, Centre: null, request.At.Words.ErasedByCentre),
                cancellation
            );
        var next = part == ResponsePart.Comment ? request.At.Links.Response(shown.Consultation.Id) : request.Path;
        return erased.Succeeded
            ? DeskResponse.To(next, SharedMessages.Deleted)
            : await Page(request.At.With(erased.Refusal), shown);
    }

    private async Task<DeskResponse> SeeReplaced(
        DeskRequest request,
        SectionModel shown,
        CancellationToken cancellation
    )
    {
        var seen = await grains
            .Consultation(shown.Consultation.Id)
            .SeeReplaced(request.Command(), request.Organisation, shown.Number, cancellation);
        return seen.Succeeded ? DeskResponse.To(request.Path) : await Page(request.At.With(seen.Refusal), shown);
    }

    private async Task<DeskResponse> Propose(DeskRequest request, SectionModel shown, CancellationToken cancellation)
    {
        var grain = grains.Consultation(shown.Consultation.Id);
        var basedOn = request.Number("fra-versjon") ?? 0;
        var before = await grain.SectionAt(request.By, shown.Number, basedOn, cancellation);
        var proposal = shown.Form[TextField].Read(request).NormalizeLeniently();
        if (!before.Succeeded || MinimalEdit.Between(before.Value.Text, proposal) is not { } change)
        {
            return await Page(
                before.Succeeded ? request.At.With(request.At.Words.NothingChanged) : request.At.With(before.Refusal),
                shown
            );
        }

        var proposed = await grain.Propose(
            request.Command(),
            shown.Number,
            new(basedOn, change.From, change.To, change.Text),
            cancellation
        );
        return proposed.Succeeded
            ? DeskResponse.To(request.At.Links.Response(shown.Consultation.Id), ResponseMessages.Suggested)
            : await Page(request.At.With(proposed.Refusal), shown);
    }

    private async Task<SectionModel?> Find(DeskRequest request, CancellationToken cancellation) =>
        request.Id<ConsultationId>() is { } id && request.NumberInPath("del") is > 0 and var number
            ? await Find(request, id, number, cancellation)
            : null;

    private async Task<SectionModel?> Find(
        DeskRequest request,
        ConsultationId id,
        int number,
        CancellationToken cancellation
    )
    {
        var grain = grains.Consultation(id);
        var consultation = await grain.Get(request.By, cancellation);
        var response = await grain.Response(request.By, cancellation);
        if (!consultation.Succeeded || !response.Succeeded)
        {
            return null;
        }

        var section = (await grain.Section(request.By, number, cancellation)).Value;
        if (section is null)
        {
            return number == response.Value.Sections.Length + response.Value.Deleted.Length + 1
                ? new SectionModel(consultation.Value, response.Value, number, Section: null).WithForm(request.At)
                : null;
        }

        var writing = response.Value.WritableSections.Contains(number)
            ? await grains.SectionWriters(id, number).Come(request.Organisation, request.By.Key, cancellation)
            : [];
        var waiting = request.At.MayEdit
            ? (await grain.WaitingFor(request.By, request.Organisation, cancellation)).Value
            : null;
        var findings =
            response.Value.OpenFindings > 0
                ? (await grain.Findings(request.By, false, 0, Most, cancellation)).Value
                : [];
        return new SectionModel(consultation.Value, response.Value, number, section)
        {
            WritingNow = writing,
            Replaced = waiting?.Replaced.FirstOrDefault(one => one.Section == number),
            Findings = findings.IsDefault
                ? []
                :
                [
                    .. findings
                        .Where(finding => finding.Section == number && finding.Part is { IsTitle: false })
                        .OrderBy(finding => finding.Part!.From),
                ],
        }.WithForm(request.At);
    }

    private async Task<DeskResponse> Page(DeskContext at, SectionModel shown) =>
        await renderer.Desk<SectionPage>(at, shown);
}
