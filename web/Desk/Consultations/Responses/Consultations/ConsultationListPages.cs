using Microsoft.AspNetCore.Http;
using NetworkBackend.Consultations;
using NetworkBackend.Deadlines;
using NetworkBackend.Selections;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Networks;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Responses.Consultations;

/// <summary>The model of the list of consultations.</summary>
/// <param name="OwnConsultations">Those that the organisation added or responds to.</param>
public sealed record ConsultationListModel(
    ImmutableArray<ConsultationView> OwnConsultations,
    ImmutableArray<ConsultationView> OtherOpenConsultations
)
{
    /// <summary>Who leads the responses to the other consultations, as far as the caller may know.</summary>
    public ImmutableDictionary<ConsultationId, ResponseLead?> Leads { get; init; } =
        ImmutableDictionary<ConsultationId, ResponseLead?>.Empty;

    /// <summary>The query that passes on the network from whose page somebody came.</summary>
    public string NetworkQueryString { get; init; } = "";

    /// <summary>The words that the listed texts contain; null for the whole list.</summary>
    public string? SearchText { get; init; }

    /// <summary>The parts of each listed text that contain all those words.</summary>
    public IReadOnlyDictionary<ConsultationId, ImmutableArray<TextPart>> PartsMatchingSearch { get; init; } =
        ImmutableDictionary<ConsultationId, ImmutableArray<TextPart>>.Empty;
}

/// <summary>The model of a consultation's edit form.</summary>
/// <param name="Consultation">The stored consultation; null for a new one.</param>
/// <param name="PossibleDuplicates">Registered consultations that may be the same one.</param>
public sealed record ConsultationFormModel(
    ConsultationView? Consultation,
    Form<ConsultationProfile> Form,
    ImmutableArray<ConsultationView> PossibleDuplicates
) : IFormModel<ConsultationProfile>
{
    public JointTextKind Kind { get; init; }

    public NetworkChoice Networks { get; init; } = NetworkChoice.None;

    /// <summary>True if another title, issuer or reference would set answers aside.</summary>
    public bool EditsInvalidateVerdicts { get; init; }

    /// <summary>True if the title, issuer and reference are in a file that waits to be sent.</summary>
    public bool AreDetailsInFinishedFile { get; init; }
}

/// <summary>The list of consultations, and the form that adds or edits one.</summary>
internal sealed class ConsultationListPages(IGrainFactory grains, PageRenderer renderer, FormEditor editor)
    : IDeskSection
{
    private const int SearchedAtOnce = 8;

    public static DeskMenuEntry MenuEntry { get; } =
        new(5, links => links.Responses, at => at.Words.JointTexts)
        {
            HelpTopics = words => [.. words.HelpWithResponses, .. JointTextHelp.HelpTopics(words)],
            Icon = DeskIcon.Pen,
            IsVisibleTo = _ => true,
        };

    // csharpier-ignore
    public ImmutableArray<DeskPage> Pages =>
    [
        new("hearingsPage", "GET", DeskLinks.Routes.Responses, Role.Reader, List),
        new("searchJointTexts", "POST", DeskLinks.Routes.Responses, Role.Reader, List) { SkipsKeepingUnsavedText = true, DropsFormFromHistory = true },
        new("newHearingPage", "GET", DeskLinks.Routes.NewConsultation, Role.Editor, ShowForm),
        new("addHearing", "POST", DeskLinks.Routes.NewConsultation, Role.Editor, SaveForm) { AllowedButtonValues = [ResponseButtons.AddAnyway] },
        new("newOpEdPage", "GET", DeskLinks.Routes.NewOpEd, Role.Editor, ShowForm),
        new("addOpEd", "POST", DeskLinks.Routes.NewOpEd, Role.Editor, SaveForm),
        new("newOralHearingPage", "GET", DeskLinks.Routes.NewOralHearing, Role.Editor, ShowForm),
        new("addOralHearing", "POST", DeskLinks.Routes.NewOralHearing, Role.Editor, SaveForm) { AllowedButtonValues = [ResponseButtons.AddAnyway] },
        new("correctingPage", "GET", ResponseLinks.Route.Edit, Role.Editor, ShowForm),
        new("correctHearing", "POST", ResponseLinks.Route.Edit, Role.Editor, SaveForm),
    ];

    private DeskHandler ShowForm =>
        renderer.CreateShowPageHandler<ConsultationFormPage, ConsultationFormModel>(LoadFormModel);

    private DeskHandler SaveForm =>
        editor.CreateMergeAndSaveHandler<ConsultationFormPage, ConsultationFormModel>(LoadFormModel, SaveConsultation);

    private async Task<DeskResponse> List(DeskRequest request, CancellationToken cancellation)
    {
        var ownConsultations = await LoadConsultations(request, null, request.Organisation, cancellation);
        if (SearchForm.ReadSearchWords(request) is { Length: > 0 } words)
        {
            return await SearchOwnConsultations(request, ownConsultations, words, cancellation);
        }

        var open = await LoadConsultations(request, ConsultationState.Open, null, cancellation);
        var consultations = await LoadConsultations(request, ConsultationState.Discovered, null, cancellation);

        // Lists have no forecast of the sign-off; only the consultation's grain does.
        var active = await Task.WhenAll(
            ownConsultations.Select(async consultation =>
                consultation.State == ConsultationState.Closed
                    ? consultation
                    : (await grains.Consultation(consultation.Id).Get(request.By, cancellation)).Value ?? consultation
            )
        );
        ConsultationListModel model = new(
            [
                .. active
                    .Where(consultation => consultation.State != ConsultationState.Closed)
                    .OrderBy(consultation => consultation.Deadline),
                .. active.Where(consultation => consultation.State == ConsultationState.Closed),
            ],
            [
                .. open.Concat(consultations)
                    .Where(consultation => ownConsultations.All(other => other.Id != consultation.Id))
                    .OrderBy(consultation => consultation.Deadline),
            ]
        );
        var leads = await LoadLeads(request.By, model.OtherOpenConsultations, cancellation);
        return await renderer.RenderDeskPage<ConsultationsPage>(
            request.Context,
            model with
            {
                NetworkQueryString = NetworkChoice.NetworkQueryString(request),
                Leads = leads,
            }
        );
    }

    private async Task<ImmutableDictionary<ConsultationId, ResponseLead?>> LoadLeads(
        Caller by,
        ImmutableArray<ConsultationView> consultations,
        CancellationToken cancellation
    )
    {
        var leads = ImmutableDictionary.CreateBuilder<ConsultationId, ResponseLead?>();
        foreach (var consultation in consultations.Where(it => it.State == ConsultationState.Open))
        {
            leads[consultation.Id] = (await grains.Consultation(consultation.Id).GetLead(by, cancellation)).Value;
        }

        return leads.ToImmutable();
    }

    /// <summary>No index has the texts, so their grains are asked. A centre takes part in some tens a year.</summary>
    private async Task<DeskResponse> SearchOwnConsultations(
        DeskRequest request,
        ImmutableArray<ConsultationView> ownConsultations,
        string words,
        CancellationToken cancellation
    )
    {
        List<ConsultationView> consultations = [];
        Dictionary<ConsultationId, ImmutableArray<TextPart>> parts = [];
        foreach (var some in ownConsultations.Chunk(SearchedAtOnce))
        {
            var results = await Task.WhenAll(
                some.Select(it => grains.Consultation(it.Id).GetWordMatches(request.By, words, cancellation))
            );
            foreach (var (consultation, matches) in some.Zip(results).Where(it => it.Second.HasAllWords))
            {
                consultations.Add(consultation);
                parts[consultation.Id] = matches.Parts;
            }
        }

        ConsultationListModel list = new([.. consultations], OtherOpenConsultations: [])
        {
            SearchText = words,
            PartsMatchingSearch = parts,
        };
        return await renderer.RenderDeskPage<ConsultationsPage>(request.Context, list);
    }

    private async Task<ConsultationFormModel?> LoadFormModel(DeskRequest request, CancellationToken cancellation)
    {
        var consultation = request.RouteId<ConsultationId>() is { } id
            ? (await grains.Consultation(id).Get(request.By, cancellation)).Value
            : null;
        var kind = consultation?.Profile.Kind
            ?? Enum.GetValues<JointTextKind>()
                .FirstOrDefault(candidate =>
                    request
                        .Path.TrimEnd('/')
                        .EndsWith(DeskLinks.RelativeToHome.NewJointText(candidate), StringComparison.OrdinalIgnoreCase)
                );
        var networks = await NetworkAndTopicFields.LoadNetworkChoice(request, consultation?.Profile, cancellation);
        var form = ConsultationForm.Build(request.Context, consultation, kind, networks);
        ConsultationFormModel model = new(consultation, form, PossibleDuplicates: [])
        {
            Kind = kind,
            Networks = networks,
        };
        if (consultation is null)
        {
            return request.RouteValues.ContainsKey("id") ? null : model;
        }

        var text = (await grains.Consultation(consultation.Id).GetResponse(request.By, cancellation)).Value;
        return model with
        {
            EditsInvalidateVerdicts = text is not null && text.Verdicts.Any(it => it.HasAnswered),
            AreDetailsInFinishedFile = text?.FixedFile is not null,
        };
    }

    /// <summary>
    /// Edits a consultation, or adds one. One that may be registered already leads to a question first.
    /// </summary>
    private async Task<Outcome<DeskResponse>> SaveConsultation(
        SubmittedEdit edit,
        ConsultationFormModel model,
        CancellationToken cancellation
    )
    {
        var request = edit.MergedRequest;
        var profile = model.Form.ApplySubmittedChanges(edit.MergedRequest);
        if (
            DeadlineFields.MainDeadline.HasUnusableHour(request)
            || DeadlineFields.WrittenNotesDeadline.HasUnusableHour(request)
        )
        {
            return DeskWords.InvalidInputRefusal(request.Context.Words.GiveDayAndHour);
        }

        var isOral = model.Kind == JointTextKind.OralHearing;
        var heldAt = isOral && model.Form["tid"].IsChangedIn(request) ? request.ReadLocalDateTime("tid") : null;
        var notesDue = DeadlineFields.WrittenNotesDeadline.ReadDeadline(request, profile.NotesDue);
        Moment? settled = model.Consultation is { Response: ResponseState.Submitted } sentConsultation
            ? new(sentConsultation.Deadline, null)
            : null;
        var givenDeadline = DeadlineFields.MainDeadline.ReadDeadline(request, model.Consultation?.Deadline)
            ?? (isOral ? request.ReadLocalDateTime("tid") : settled);
        if (givenDeadline is not { } deadline)
        {
            return DeskWords.InvalidInputRefusal(
                isOral ? request.Context.Words.GiveTimeOrDeadline : request.Context.Words.GiveDate
            );
        }

        if (
            model.Consultation is null
            && request.PressedButton != ResponseButtons.AddAnyway
            && await grains.ConsultationQueries.ListDuplicates(
                request.ReadUrl("adresse"),
                profile.Reference,
                cancellation
            )
                is { IsEmpty: false } same
        )
        {
            var question = await renderer.RenderDeskPage<ConsultationFormPage>(
                request.Context,
                model with
                {
                    PossibleDuplicates = same,
                }
            );
            return question with { StatusCode = StatusCodes.Status422UnprocessableEntity };
        }

        var grain = grains.Consultation(model.Consultation?.Id ?? request.DeriveId<ConsultationId>("con"));
        var reference = profile.Reference == model.Consultation?.Profile.Reference ? null : profile.Reference ?? "";
        ConsultationChange change = new(
            profile.Title,
            profile.Issuer,
            reference,
            deadline,
            profile.Documents,
            profile.Questions,
            null
        )
        {
            HeldAt = heldAt,
            NotesDue = notesDue,
            Network = profile.Network,
            RemovesNetwork = profile.Network is null,
            Topics = profile.Topics,
            CorrectsDocuments = true,
        };
        NewConsultation added = new(request.Organisation, profile, deadline, PlanRule.Usual)
        {
            HeldAt = heldAt,
            NotesDue = notesDue,
        };
        var saved = model.Consultation is not null
            ? await grain.Edit(request.CreateCommand(), edit.ExpectedVersion, change, cancellation)
            : await grain.Create(request.CreateCommand(), added, cancellation);
        return saved.Select(it =>
            DeskResponse.Redirect(request.Context.Links.Response(it.Id), ResponseMessages.DetailsSaved)
        );
    }

    /// <summary>A centre's own list has every kind.</summary>
    private Task<ImmutableArray<ConsultationView>> LoadConsultations(
        DeskRequest request,
        ConsultationState? state,
        OrganisationId? centre,
        CancellationToken cancellation
    )
    {
        var selection = centre is { } ownOrganisation
            ? new Selection { Centres = [ownOrganisation], Kinds = SelectionRules.Responses.Kinds }
            : Selection.All;
        return PaginatedLists.ReadAll<ConsultationView>(
            (last, limit) =>
                grains.ConsultationQueries.ListBySelection(
                    request.By,
                    state,
                    selection,
                    last is null ? null : new(last.Deadline, last.Id),
                    limit,
                    cancellation
                )
        );
    }
}
