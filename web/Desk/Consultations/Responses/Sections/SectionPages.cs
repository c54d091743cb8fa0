using NetworkBackend.Consultations;
using NetworkBackend.Html;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.PersonalData;
using NetworkBackend.Web.Desk.Responses.Erasures;
using NetworkBackend.Web.Desk.Updates;
using NetworkBackend.Web.Layout;
using static NetworkBackend.Web.Desk.Layout.DeskHandlers;

namespace NetworkBackend.Web.Desk.Responses.Sections;

/// <summary>The model of a section's page.</summary>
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

    internal SectionModel WithForm(DeskContext at)
    {
        Form<SectionText> form = new(new SectionText(Section?.Section.Title ?? "", Section?.Text, Contributors: null))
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
            );
        return this with { Form = form };
    }
}

/// <summary>Edits a section of a joint text, or suggests a change to it.</summary>
internal sealed class SectionPages(
    IGrainFactory grains,
    PageRenderer renderer,
    FormEditor editor,
    ChangeList changes,
    SectionCommands commands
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
        var typed = model.Form.ApplySubmittedChanges(request);
        var version = (int)edit.ExpectedVersion;
        ChosenChanges whole = new(version, typed.Text?.NormalizeLeniently() ?? "");

        // A new section has nothing to undo, and a text with a conflict is not saved.
        var isComparable = version > 0 && model.MayWrite;
        var choice = isComparable ? await changes.Choose(request, model, version, whole.Text, cancellation) : whole;
        if (!choice.Succeeded)
        {
            return choice.Refusal;
        }

        var chosen = choice.Value;
        if (chosen is { List: { } list, IsOutdated: false })
        {
            return list;
        }

        var basedOn = chosen.IsOutdated ? SectionSave.OnlyIfRepeated : version;
        var saved = await WriteSection(request, model, basedOn, typed with { Text = chosen.Text }, cancellation);
        return chosen.List is { } renewedList && saved.Value?.RedirectTo is null ? renewedList : saved;
    }

    private async Task<Outcome<DeskResponse>> WriteSection(
        DeskRequest request,
        SectionModel model,
        int basedOn,
        SectionText typed,
        CancellationToken cancellation
    )
    {
        var isNewDraft = model.Section?.Section is { Number: 1, Version: 1, Bytes: 0 } && !model.Response.IsAsking;
        var shortened = isNewDraft ? RepeatedTitle.RemoveFrom(typed.Text!, model.Consultation.Profile.Title) : null;
        var text = typed with
        {
            Text = shortened ?? typed.Text,
            Replaces = FormMerge.DiscardsOtherEditorsText(request, TextField),
            Confirmed = FindingQuestions.ReadConfirmedIds(request),
        };
        SectionSave save = new(model.Consultation.Id, model.SectionNumber, basedOn, text);
        var saved = await commands.Save(request, save, model.Section?.Text, cancellation);

        var next = model.Response.IsAsking ? request.Context.Links.Response(model.Consultation.Id) : request.Path;
        var isCorrection = model.Response.IsAsking && saved.Value?.Section?.Section.Hash != model.Section?.Section.Hash;
        var message = shortened is null ? ResponseMessages.TextSaved : ResponseMessages.SavedWithoutHeading;
        var redirect = DeskResponse.Redirect(next, isCorrection ? ResponseMessages.Corrected : message);
        return saved.Select(it => it.Question ?? redirect);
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
            .RedactResponse(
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
        if (request.HasField(PersonalDataQuestion.Correct))
        {
            return await RenderPage(request.Context, model);
        }

        var version = request.ReadNumber("fra-versjon") ?? 0;
        var text = model.Form[TextField].ReadSubmittedText(request).NormalizeLeniently();
        var choice = await changes.Choose(request, model, version, text, cancellation);
        if (!choice.Succeeded)
        {
            return await RenderPage(request.Context.WithError(choice.Refusal), model);
        }

        if (choice.Value.List is { } list)
        {
            return list;
        }

        ProposedEdit edit = new(model.SectionNumber, choice.Value.BasedOn, choice.Value.Text);
        var proposed = await commands.Propose(request, model.Consultation.Id, edit, model.Section?.Text, cancellation);
        return proposed.Succeeded
            ? proposed.Value
            : await RenderPage(request.Context.WithError(proposed.Refusal), model);
    }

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
        var response = await grain.GetResponse(request.By, cancellation);
        if (!consultation.Succeeded || !response.Succeeded)
        {
            return null;
        }

        var section = (await grain.GetSection(request.By, number, cancellation)).Value;
        if (section is null)
        {
            return number == response.Value.Sections.Length + response.Value.Deleted.Length + 1
                ? new SectionModel(consultation.Value, response.Value, number, Section: null).WithForm(request.Context)
                : null;
        }

        var writing = response.Value.WritableSections.Contains(number)
            ? await grains.SectionWriters(id, number).RegisterEditor(request.Organisation, request.By.Key, cancellation)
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
