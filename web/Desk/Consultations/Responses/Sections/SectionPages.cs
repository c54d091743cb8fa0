using NetworkBackend.Consultations;
using NetworkBackend.Html;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.PersonalData;
using NetworkBackend.Web.Desk.Responses.Erasures;
using NetworkBackend.Web.Desk.Updates;
using NetworkBackend.Web.Desk.Versions;
using NetworkBackend.Web.Layout;
using static NetworkBackend.Web.Desk.Layout.DeskHandlers;

namespace NetworkBackend.Web.Desk.Responses.Sections;

/// <summary>The model of a section's page.</summary>
/// <param name="Consultation">The consultation.</param>
/// <param name="SectionNumber">The section's number.</param>
/// <param name="Section">The stored section; null for a new one.</param>
public sealed record SectionModel(
    ConsultationView Consultation,
    ResponseView Response,
    int SectionNumber,
    SectionView? Section
) : IFormModel<SectionText>
{
    /// <summary>Its fields; see <see cref="WithForm"/>.</summary>
    public Form<SectionText> Form { get; private init; } = null!;

    /// <summary>Unconfirmed findings of possible personal data in the text.</summary>
    public ImmutableArray<FindingView> UnconfirmedFindings { get; init; } = [];

    /// <summary>Other organisations that are editing the section now.</summary>
    public ImmutableArray<OrganisationId> OtherCurrentEditors { get; init; } = [];

    /// <summary>
    /// The organisation's own text that another one replaced; null if there is none, or if somebody has seen it.
    /// </summary>
    public ReplacedText? OwnReplacedText { get; init; }

    /// <summary>True if the caller may write the section now.</summary>
    public bool MayWrite =>
        Section is null
            ? Response.Allows(ResponseAction.AddSection)
            : Response.WritableSections.Contains(SectionNumber);

    /// <summary>True for the only section of a text, if the letter does not print its title.</summary>
    public bool IsWholeText => Response.IsOneUntitledSection && Response.Sections[0].Number == SectionNumber;

    /// <summary>True if the caller may choose who writes the section.</summary>
    public bool CanChooseWriters =>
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
                Section is null && CanChooseWriters ? Response.Centres : null
            )
        )
        {
            StoredVersion = Section?.Section.Version ?? 0,
            VersionFieldName = "fra-versjon",
            VersionHistoryKey = new(SectionVersions.Name, Consultation.Id.Value, $"{SectionNumber}"),
        };
        form.AddText(SectionTextFields.Title, at.Words.Title, "tittel-del", it => MayWrite && !IsWholeText ? it : null)
            .AddText(SectionTextFields.Text, at.Words.Text, SectionPages.TextField, input =>
                input with
                {
                    Type = InputType.Editor,
                    TextLanguage = Response.Language,
                }
            )
            .BeginFold(at.Words.WhoWrites)
            .Add(CanChooseWriters ? writers : null, (text, request) =>
                text with
                {
                    Contributors =
                    [
                        .. Response.Centres.Where(id =>
                            id == Response.Lead || request.SubmittedFields["skriver"].Contains(id.Value)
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

    private const int MaxFindings = 200;

    // csharpier-ignore
    public ImmutableArray<DeskPage> Pages =>
    [
        new("sectionPage", "GET", ResponseLinks.Route.Section("{del}"), Role.Reader, renderer.CreateShowPageHandler<SectionPage, SectionModel>(LoadModel)),
        new("saveSection", "POST", ResponseLinks.Route.Section("{del}"), Role.Editor, SubmitForm)
            { AllowedButtonValues = [SectionButtons.Acknowledge, SectionButtons.Suggest, DeskButtons.Erase] },
    ];

    private Task<DeskResponse> SubmitForm(DeskRequest request, CancellationToken cancellation) =>
        (
            request.PressedButton switch
            {
                SectionButtons.Acknowledge => WithRouteItemOrRedirect<SectionModel>(LoadModel, AcknowledgeReplacedText),
                SectionButtons.Suggest => WithRouteItemOrRedirect<SectionModel>(LoadModel, ProposeAmendment),
                DeskButtons.Erase => WithRouteItemOrRedirect<SectionModel>(LoadModel, EraseCommentOrEarlierVersions),
                _ => editor.CreateMergeAndSaveHandler<SectionPage, SectionModel>(LoadModel, SaveSection),
            }
        )(request, cancellation);

    private async Task<Outcome<DeskResponse>> SaveSection(
        SubmittedEdit edit,
        SectionModel model,
        CancellationToken cancellation
    )
    {
        var request = edit.MergedRequest;
        var typedText = model.Form.ApplySubmittedChanges(edit.MergedRequest);
        var body = typedText.Text?.NormalizeLeniently() ?? "";
        if (await questions.AskAboutLinks(request, body, model.Section?.Text, cancellation) is { } asked)
        {
            return asked;
        }

        var isNewDraft = model.Section?.Section is { Number: 1, Version: 1, Bytes: 0 } && !model.Response.IsAsking;
        var shortened = isNewDraft ? RepeatedTitle.RemoveFrom(body, model.Consultation.Profile.Title) : null;
        var text = typedText with
        {
            Text = shortened ?? body,
            Replaces = FormMerge.DiscardsOtherEditorsText(request, TextField),
            Confirmed = FindingQuestions.ReadConfirmedIds(request),
        };
        var grain = grains.Consultation(model.Consultation.Id);
        var saved = await grain.WriteSection(
            request.CreateCommand(),
            model.SectionNumber,
            (int)edit.ExpectedVersion,
            text,
            cancellation
        );
        if (saved.Refusal?.Code == "response.findings_open")
        {
            var found = await grain.PreviewPersonalDataInSection(request.By, model.SectionNumber, text, cancellation);
            if (await questions.AskAboutUnconfirmedFindings(request, found) is { } question)
            {
                return question;
            }
        }

        var next = model.Response.IsAsking ? request.Context.Links.Response(model.Consultation.Id) : request.Path;
        var isCorrection = model.Response.IsAsking && saved.Value?.Section.Hash != model.Section?.Section.Hash;
        var message = shortened is null ? ResponseMessages.TextSaved : ResponseMessages.SavedWithoutHeading;
        return saved.Select(_ => DeskResponse.Redirect(next, isCorrection ? ResponseMessages.Corrected : message));
    }

    /// <summary>Erases a comment, or else the earlier versions of the section.</summary>
    private async Task<DeskResponse> EraseCommentOrEarlierVersions(
        DeskRequest request,
        SectionModel model,
        CancellationToken cancellation
    )
    {
        var (part, number) =
            request.ReadText("hva").Length > 0
                ? (ResponsePart.Comment, request.ReadNumber("hva") ?? 0)
                : (ResponsePart.Section, model.SectionNumber);
        var erased = await grains
            .Consultation(model.Consultation.Id)
            .Redact(
                request.CreateCommand(),
                new ResponseRedaction(part, number, Version: null, Centre: null, request.Context.Words.ErasedByCentre),
                cancellation
            );
        var isComment = part == ResponsePart.Comment;
        var next = isComment ? request.Context.Links.Response(model.Consultation.Id) : request.Path;
        var message = isComment ? ResponseMessages.CommentErased : ResponseMessages.EarlierVersionsErased;
        return erased.Succeeded
            ? DeskResponse.Redirect(next, message)
            : await RenderPage(request.Context.WithError(erased.Refusal), model);
    }

    private async Task<DeskResponse> AcknowledgeReplacedText(
        DeskRequest request,
        SectionModel model,
        CancellationToken cancellation
    )
    {
        var seen = await grains
            .Consultation(model.Consultation.Id)
            .AcknowledgeReplacedText(request.CreateCommand(), request.Organisation, model.SectionNumber, cancellation);
        return seen.Succeeded
            ? DeskResponse.Redirect(request.Path)
            : await RenderPage(request.Context.WithError(seen.Refusal), model);
    }

    private async Task<DeskResponse> ProposeAmendment(
        DeskRequest request,
        SectionModel model,
        CancellationToken cancellation
    )
    {
        ProposedEdit edit = new(
            model.SectionNumber,
            request.ReadNumber("fra-versjon") ?? 0,
            model.Form[TextField].ReadSubmittedText(request).NormalizeLeniently()
        );
        if (request.HasField(PersonalDataQuestion.Correct))
        {
            return await RenderPage(request.Context, model);
        }

        if (await questions.AskAboutLinks(request, edit.Text, model.Section?.Text, cancellation) is { } asked)
        {
            return asked;
        }

        var proposed = await grains
            .Consultation(model.Consultation.Id)
            .ProposeEdit(request.CreateCommand(), edit, cancellation);
        if (!proposed.Succeeded)
        {
            return await RenderPage(request.Context.WithError(proposed.Refusal), model);
        }

        if (proposed.Value.IsEmpty)
        {
            return await RenderPage(request.Context.WithError(request.Context.Words.NothingChanged), model);
        }

        var message = proposed.Value switch
        {
            [var onlyAmendment] when HasSeveralParagraphs(onlyAmendment.Text) => ResponseMessages.SuggestedAsOne,
            [_] => ResponseMessages.Suggested,
            _ => ResponseMessages.SuggestedSeveral,
        };
        var next = await FindCardAddress(request, model.Consultation.Id, proposed.Value[0], cancellation);
        return DeskResponse.Redirect(next, message);
    }

    /// <summary>The author goes on at the suggestion, and not at the top of a long letter.</summary>
    private async Task<string> FindCardAddress(
        DeskRequest request,
        ConsultationId id,
        ProposedAmendment proposed,
        CancellationToken cancellation
    )
    {
        var reviewed = await grains.Consultation(id).ListAmendmentsForReview(request.By, cancellation);
        var stored = reviewed
            .OrEmpty()
            .Select(it => it.Amendment)
            .Where(it => it.State == AmendmentState.Open && it.Organisation == request.Organisation)
            .Where(it => it.Amendment.BasedOn == proposed.BasedOn && it.Amendment.From == proposed.From)
            .MaxBy(it => it.Id);
        var links = request.Context.Links.Response(id);
        return stored is null ? links.Path : links.ContinueAt(ResponseLinks.SuggestionId(stored.Id));
    }

    private static bool HasSeveralParagraphs(string text) => text.Trim().Contains("\n\n", StringComparison.Ordinal);

    private async Task<SectionModel?> LoadModel(DeskRequest request, CancellationToken cancellation) =>
        request.RouteId<ConsultationId>() is { } id && request.RouteNumber("del") is > 0 and var number
            ? await LoadModel(request, id, number, cancellation)
            : null;

    private async Task<SectionModel?> LoadModel(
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
                ? new SectionModel(consultation.Value, response.Value, number, Section: null).WithForm(request.Context)
                : null;
        }

        var writing = response.Value.WritableSections.Contains(number)
            ? await grains.SectionWriters(id, number).Come(request.Organisation, request.By.Key, cancellation)
            : [];
        var waiting = request.Context.MayEdit
            ? (await grain.ListNextStepsForParty(request.By, request.Organisation, cancellation)).Value
            : null;
        var findings =
            response.Value.OpenFindings > 0
                ? (await grain.ListPersonalDataFindings(request.By, false, 0, MaxFindings, cancellation)).Value
                : [];
        return new SectionModel(consultation.Value, response.Value, number, section)
        {
            OtherCurrentEditors = writing,
            OwnReplacedText = waiting?.Replaced.FirstOrDefault(one => one.Section == number),
            UnconfirmedFindings = findings.IsDefault
                ? []
                :
                [
                    .. findings
                        .Where(finding => finding.Section == number && finding.Part is { IsTitle: false })
                        .OrderBy(finding => finding.Part!.From),
                ],
        }.WithForm(request.Context);
    }

    private async Task<DeskResponse> RenderPage(DeskContext at, SectionModel model) =>
        await renderer.RenderDeskPage<SectionPage>(at, model);
}
