using System.Collections.Immutable;
using System.Globalization;
using Microsoft.AspNetCore.Http;
using NetworkBackend.Callers;
using NetworkBackend.Consultations;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Members;
using NetworkBackend.Networks;
using NetworkBackend.Outcomes;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Networks;
using NetworkBackend.Web.Desk.PersonalData;
using NetworkBackend.Web.Desk.Versions;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;
using static NetworkBackend.Web.Desk.Layout.DeskHandlers;

namespace NetworkBackend.Web.Desk.Responses;

/// <summary>The model of a consultation with its joint response, for participants.</summary>
/// <param name="Hearing">The consultation.</param>
/// <param name="Response">The response; null if there is none that the caller may see.</param>
/// <param name="Findings">Unconfirmed findings of possible personal data.</param>
/// <param name="Submission">The submission, if there is one.</param>
/// <param name="Empty">The numbers of empty sections, which are not in the letter.</param>
/// <param name="Suggested">The numbers of sections with open amendments.</param>
/// <param name="Unanswered">The numbers of sections where others wait for a reply from the organisation.</param>
public sealed record ManageResponseModel(
    ConsultationView Hearing, ResponseView? Response, ImmutableArray<FindingView> Findings, SubmissionView? Submission, ImmutableArray<int> Empty,
    ImmutableArray<int> Suggested,
    ImmutableArray<int> Unanswered)
{
    /// <summary>The centres that can begin a response: those that coordinate the national network. Empty if there is one already.</summary>
    public ImmutableArray<OrganisationId> Coordinators { get; init; } = [];

    /// <summary>The networks that a response can begin with.</summary>
    public NetworkChoice Networks { get; init; } = NetworkChoice.None;

    /// <summary>The changes of the parties that the organisation has not seen yet.</summary>
    public ImmutableArray<PartyChange> PartyChanges { get; init; } = [];

    /// <summary>The suggested contact person for the letter: the caller, at the centre's telephone number and e-mail address.</summary>
    public ResponseContact? Contact { get; init; }
}

/// <summary>All steps of a joint response, from its start to its outcome.</summary>
internal sealed class ResponsePages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    private const int AtOnce = 100;

    public ImmutableArray<DeskPage> Pages =>
    [
        new("responsePage", "GET", "/desk/{organisation}/svar/{id}", Role.Reader, Show),
        new("responseLetter", "GET", "/desk/{organisation}/svar/{id}/brev", Role.Reader, Letter),
        new("arrangeSections", "POST", "/desk/{organisation}/svar/{id}/deler", Role.Editor, Arrange)
            { Buttons = ["opp", "ned", "slett", "hent"] },
        new("responseFile", "GET", "/desk/{organisation}/svar/{id}/svar.docx", Role.Reader, With<ConsultationId>(File)),
        new("beginResponse", "POST", "/desk/{organisation}/svar/{id}/start", Role.Editor, Start),
        new("moveResponse", "POST", "/desk/{organisation}/svar/{id}/trinn", Role.Editor, With<ConsultationId>(Move))
            { Buttons = ["ikke", "likevel", "nok", "las", "signering", "apne", "gi-opp", "lukk", "slett-overskrift"] },
        new("changeParties", "POST", "/desk/{organisation}/svar/{id}/parter", Role.Editor, With<ConsultationId>(ChangeParties))
            { Buttons = ["ta-med", "overlat", "ordet", "sett", PartyCommands.Leave] },
        new("changePlan", "POST", "/desk/{organisation}/svar/{id}/datoer", Role.Editor, ChangePlan),
        new("confirmFinding", "POST", "/desk/{organisation}/svar/{id}/funn/{finding}", Role.Editor, ConfirmFinding),
        new("submitResponse", "POST", "/desk/{organisation}/svar/{id}/send", Role.Editor, Submit),
        new("keepReceipt", "POST", "/desk/{organisation}/svar/{id}/kvittering", Role.Editor, KeepReceipt)
            { Publishes = Public, Buttons = ["sendt"] },
    ];

    private async Task<DeskResponse> Show(DeskRequest it, CancellationToken cancellation)
    {
        if (it.Id<ConsultationId>() is not { } id || (await grains.Consultation(id).Get(it.By, cancellation)).Value is not { } hearing)
        {
            return DeskResponse.To($"{it.At.Home}/svar");
        }

        var consultation = grains.Consultation(id);
        var response = (await consultation.Response(it.By, cancellation)).Value;
        var findings = response is { OpenFindings: > 0 } ? (await consultation.Findings(it.By, false, 0, AtOnce, cancellation)).Value : [];
        var submission = response is { State: ResponseState.Submitted } ? (await consultation.Submission(it.By, cancellation)).Value : null;
        ImmutableArray<int> empty = response is { State: not ResponseState.Submitted }
            ? [.. response.Sections.Where(section => section.Bytes == 0).Select(section => section.Number)] : [];
        var suggested = await consultation.Amendments(it.By, AmendmentState.Open, 0, AtOnce, cancellation);
        var waiting = (await consultation.WaitingFor(it.By, it.Organisation, cancellation)).Value;
        return await renderer.Desk<ManageResponsePage>(it.At, new ManageResponseModel(
            hearing, response, findings.IsDefault ? [] : findings, submission, empty,
            suggested.Value.IsDefault ? [] : [.. suggested.Value.Select(one => one.Section)],
            response is { State: ResponseState.Drafting or ResponseState.Frozen } ? waiting?.Unanswered ?? [] : [])
        {
            Contact = response is { State: ResponseState.Ready } && response.Lead == it.Organisation ? await Contact(it, cancellation) : null,
            Networks = response is null ? await LabelFields.Choice(it, hearing.Profile, cancellation) : NetworkChoice.None,
            PartyChanges = waiting?.PartyChanges ?? [],
            Coordinators = response is null && hearing.Response is null ? await Coordinators(it, cancellation) : [],
        });
    }

    private async Task<ResponseContact> Contact(DeskRequest it, CancellationToken cancellation)
    {
        var centre = it.At.Site.Centres.FirstOrDefault(one => one.Id == it.Organisation)?.Profile.Contact;
        var staff = (await grains.PersonQueries.Staff(it.By, it.Organisation, null, AtOnce, cancellation)).Value;
        var name = staff.IsDefault ? null : staff.FirstOrDefault(one => one.Person == it.By.Person)?.Details?.Name;
        return new(name, centre?.Telephone, centre?.Email);
    }

    private async Task<ImmutableArray<OrganisationId>> Coordinators(DeskRequest it, CancellationToken cancellation) =>
        it.At.Site.NationalNetwork is { } national
            ? [.. from one in await grains.NetworkQueries.Members(national.Id, new(MembershipState.Active, "coordinator"), null, AtOnce, cancellation)
                  select one.Member] : [];

    /// <summary>Moves a section by one place, deletes it or brings it back.</summary>
    private async Task<DeskResponse> Arrange(DeskRequest it, CancellationToken cancellation)
    {
        if (it.Id<ConsultationId>() is not { } id || it.Number("del") is not { } section
            || (await grains.Consultation(id).Response(it.By, cancellation)).Value is not { } response)
        {
            return DeskResponse.To($"{it.At.Home}/svar");
        }

        var consultation = grains.Consultation(id);
        var numbers = response.Sections.Select(one => one.Number).ToList();
        var place = numbers.IndexOf(section);
        var arranged = it.Button switch
        {
            "slett" => await consultation.DeleteSection(it.Command(), section, cancellation),
            "opp" when place > 0 => await consultation.MoveSection(it.Command(), section, numbers[place - 1], cancellation),
            "ned" when place >= 0 =>
                await consultation.MoveSection(it.Command(), section, place + 2 < numbers.Count ? numbers[place + 2] : null, cancellation),
            "hent" => await consultation.MoveSection(it.Command(), section, null, cancellation),
            "opp" => response,
            _ => it.At.Words.UnknownButton,
        };
        return arranged.Succeeded ? DeskResponse.To($"{it.At.Home}/svar/{id}", it.Button == "slett" ? "del-slettet" : "del-flyttet")
            : await Show(it.With(arranged.Refusal), cancellation);
    }

    private async Task<DeskResponse> ChangeParties(DeskRequest request, ConsultationId id, CancellationToken cancellation)
    {
        var refusal = await PartyCommands.Send(request, grains.Consultation(id), cancellation);
        return refusal is null && request.Button == PartyCommands.Leave
            ? DeskResponse.To($"{request.At.Home}/svar", "ute-av-teksten")
            : await After(request, id, refusal, cancellation);
    }

    /// <summary>Changes the days of the plan. They are counted back from the deadline, so that they move with it.</summary>
    private Task<DeskResponse> ChangePlan(DeskRequest it, CancellationToken cancellation) => Step(it, async consultation =>
    {
        var found = await consultation.Get(it.By, cancellation);
        if (found.Value is not { } hearing)
        {
            return found.Refusal;
        }

        var deadline = DateOnly.FromDateTime(NorwegianDates.Local(hearing.ReadyBy));
        var rule = new PlanRule(Days("lases", hearing.Rule.DraftFreezeDays), Days("endringer", hearing.Rule.CommentStopDays),
            Days("signering", hearing.Rule.SignOffStopDays), hearing.Rule.ReminderDays);
        return (await consultation.Change(it.Command(), null, new(null, null, null, null, null, null, rule), cancellation)).Refusal;

        int Days(string field, int now) =>
            DateOnly.TryParseExact(it.Text(field), "yyyy-MM-dd", CultureInfo.InvariantCulture, DateTimeStyles.None, out var day)
                ? deadline.DayNumber - day.DayNumber : now;
    }, cancellation);

    /// <summary>Starts the response, with one section for each question.</summary>
    private Task<DeskResponse> Start(DeskRequest it, CancellationToken cancellation) => Step(it, async consultation =>
    {
        ImmutableArray<OrganisationId> centres = [
            it.Organisation, .. it.At.Site.Names.Keys.Where(
                id => it.Form["med"].Contains(id.Value) && id != it.Organisation).OrderBy(id => id.Value, StringComparer.Ordinal)];
        var atLeast = it.Text("minst") switch { "alle" => centres.Length, "en" => 1, _ => (centres.Length + 1) / 2 };
        Quorum quorum = new(atLeast, [], it.Text("ellers") == "ikke" ? IfMissed.DoNotSubmit : IfMissed.SubmitForSigners);
        var found = await consultation.Get(it.By, cancellation);
        if (found.Value?.Profile is not { } profile)
        {
            return found.Refusal;
        }

        var language = it.Text("sprak") is "nn" or "en" ? it.Text("sprak") : "nb";
        var titles = profile.Questions.IsEmpty ? DeskWords.In(language).For(profile.Kind).FirstSections : profile.Questions;
        ImmutableArray<SectionText> sections = [.. titles.Select(title => new SectionText(title, "", null))];
        NewResponse response = new(it.Organisation, centres, language, quorum, false, sections)
        {
            OpensConsultation = true,
            Change = LabelFields.ChangeIn(it, await LabelFields.Choice(it, profile, cancellation), centres.Remove(it.Organisation)),
        };
        return (await consultation.BeginResponse(it.Command(), response, cancellation)).Refusal;
    }, cancellation);

    /// <summary>Takes the step that the button names. Freezing and signing may lead to a question about personal data first.</summary>
    private async Task<DeskResponse> Move(DeskRequest it, ConsultationId id, CancellationToken cancellation)
    {
        if (it.Button is not ("las" or "signering"))
        {
            return await Take(it, cancellation);
        }

        if (it.Has(PersonalDataQuestion.Correct))
        {
            var reopened = await grains.Consultation(id).Reopen(it.Command(), it.At.Words.ReasonForCorrecting, cancellation);
            return reopened.Succeeded ? DeskResponse.To(SectionIn(it, id, it.Number("del") ?? 1)) : await Show(it.With(reopened.Refusal), cancellation);
        }

        var confirmed = PersonalDataQuestion.ConfirmedIn(it.Form).Where(text => FindingId.TryFrom(text, out _)).Select(text => new FindingId(text));
        ReviewedStep step = new(it.Button == "las" ? LockingStep.Freeze : LockingStep.BeginSigning, [.. confirmed]);
        var refusal = (await grains.Consultation(id).Advance(it.Command(), step, cancellation)).Refusal;
        var question = refusal?.Code == "response.findings_open" ? await AskAboutFindings(it, id, cancellation) : null;
        return question ?? await After(it, id, refusal, cancellation);
    }

    private Task<DeskResponse> Take(DeskRequest it, CancellationToken cancellation) => Step(it, async consultation => it.Button switch
    {
        "ikke" => (await consultation.Decline(it.Command(), it.Organisation, cancellation)).Refusal,
        "likevel" => (await consultation.Reconsider(it.Command(), it.Organisation, cancellation)).Refusal,
        "slett-overskrift" => (await consultation.Redact(it.Command(), HeadlineRedaction(it), cancellation)).Refusal,
        "lukk" => (await consultation.Close(it.Command(), cancellation)).Refusal,
        "nok" => (await consultation.EndSigning(it.Command(), cancellation)).Refusal,
        "apne" => (await consultation.Reopen(it.Command(), it.Line("grunn", CommandTextLimits.ResponseReason), cancellation)).Refusal,
        "gi-opp" => (await consultation.Abandon(it.Command(), it.Line("grunn", CommandTextLimits.ResponseReason), cancellation)).Refusal,
        _ => it.At.Words.UnknownButton,
    }, cancellation);

    private static ResponseRedaction HeadlineRedaction(DeskRequest request) =>
        new(ResponsePart.Title, Number: null, Version: null, Centre: null, request.Line("grunn"));

    /// <summary>Asks about the unconfirmed findings in the sections; null if none are left.</summary>
    private async Task<DeskResponse?> AskAboutFindings(DeskRequest it, ConsultationId id, CancellationToken cancellation)
    {
        var consultation = grains.Consultation(id);
        var findings = (await consultation.Findings(it.By, false, 0, AtOnce, cancellation)).OrEmpty().RemoveAll(one => one.Section is null);
        if (findings is not [{ Section: { } first }, ..] || (await consultation.Response(it.By, cancellation)).Value is not { } response)
        {
            return null;
        }

        // A locked text has to be opened again first, which the button does.
        var passages = findings.Select(finding => new MarkedPassage(finding.Part?.Excerpt ?? "", [(0, finding.Part?.Excerpt.Length ?? 0)], [finding.Kind])
        {
            Title = response.Sections.FirstOrDefault(one => one.Number == finding.Section)?.Title,
            Link = response.State == ResponseState.Drafting && finding.Section is { } section ? SectionIn(it, id, section) : null,
        });
        var fields = it.Form.Where(field => field.Key is not ("del" or PersonalDataQuestion.Confirmed))
            .Append(new("del", first.ToString(CultureInfo.InvariantCulture)));
        PersonalDataQuestion question = new(it.Path, [.. fields], [.. passages], [.. findings.Select(finding => finding.Id.Value)]) { IsStep = true };
        return (await renderer.Desk<PersonalDataPage>(it.At, question)) with { Status = StatusCodes.Status422UnprocessableEntity };
    }

    private static string SectionIn(DeskRequest it, ConsultationId id, int section) =>
        string.Create(CultureInfo.InvariantCulture, $"{it.At.Home}/svar/{id}/del/{section}");

    /// <summary>Confirms that a finding may be published.</summary>
    private async Task<DeskResponse> ConfirmFinding(DeskRequest it, CancellationToken cancellation)
    {
        var shown = await Step(it,
            async consultation => it.Id<FindingId>("finding") is { } finding ? (
            await consultation.ConfirmFinding(it.Command(), finding, cancellation)).Refusal : null, cancellation);
        return shown.RedirectTo is not null && it.Number("del") is { } section
            ? DeskResponse.To(string.Create(CultureInfo.InvariantCulture, $"{it.At.Home}/svar/{it.Values["id"]}/del/{section}"), "lagret") : shown;
    }

    /// <summary>Only a written response has yet to be sent. The other kinds go through their newspaper or hearing.</summary>
    private Task<DeskResponse> Submit(DeskRequest request, CancellationToken cancellation) => Step(request, async consultation =>
    {
        if (request.HasImpossibleEmail("epost"))
        {
            return DeskWords.Unreadable(request.At.Words.WriteWholeAddress);
        }

        var found = await consultation.Get(request.By, cancellation);
        if (found.Value?.Profile is not { } profile)
        {
            return found.Refusal;
        }

        var isLetter = profile.Kind == JointTextKind.Response;
        var channel = isLetter ? request.Line("kanal") : profile.Issuer;
        ResponseContact contact = new(request.LineOrNull("kontakt"), request.LineOrNull("telefon"), request.Email("epost"));
        NewSubmission submission = new(ResponseFormat.Docx, channel, Receipt: null, Reference: null, request.Address("adresse"), At: null, contact)
        {
            IsUnsent = isLetter,
        };
        return (await consultation.Submit(request.Command(), submission, cancellation)).Refusal;
    }, cancellation);

    /// <summary>Saves the authority's receipt and the outcome of each proposal.</summary>
    private Task<DeskResponse> KeepReceipt(DeskRequest it, CancellationToken cancellation) => Step(it, async consultation =>
    {
        var points =
            from field in it.Form.Keys
            where field.StartsWith("punkt-", StringComparison.Ordinal)
            let number = field["punkt-".Length..]
            let asked = it.Line(field, OutcomePointLimits.Asked)
            where asked.Length > 0
            select new OutcomePoint(asked, it.Choice($"utfall-{number}", OutcomeOfPoint.None), it.TextOrNull($"merknad-{number}", OutcomePointLimits.Note));

        // The form that says that it was sent has no fields, and must clear none.
        var address = it.Has("adresse") ? it.Address("adresse") ?? "" : null;
        SubmissionChange change = new(Channel: null, it.LineOrNull("kvittering", SubmissionChangeLimits.Receipt), Reference: null, address)
        {
            Outcome = PublicForm.FieldsOf(it, "punkt-").Any() ? [.. points] : null,
            SentAt = it.Button == "sendt" ? it.At.Site.Now : null,
            ErasesEarlier = it.ErasesEarlier,
        };
        return (await consultation.ChangeSubmission(it.Command(), null, change, cancellation)).Refusal;
    }, cancellation);

    /// <summary>Returns the response as a Word document; after submission, the submitted file.</summary>
    private async Task<DeskResponse> File(DeskRequest it, ConsultationId id, CancellationToken cancellation)
    {
        var submitted = await grains.Consultation(id).SubmittedFile(it.By, cancellation);
        var file = submitted.Succeeded ? submitted : await grains.Consultation(id).Export(it.By, ResponseFormat.Docx, cancellation);
        return file.Succeeded ? DeskResponse.Word(file.Value.Content) with { FileName = $"{SiteLinks.Slug(file.Value.Title)}.docx" }
            : DeskResponse.To($"{it.At.Home}/svar");
    }

    /// <summary>Returns the response as a page that prints as a letter.</summary>
    private async Task<DeskResponse> Letter(DeskRequest it, CancellationToken cancellation) =>
        it.Id<ConsultationId>() is { } id && (await grains.Consultation(id).Export(it.By, ResponseFormat.Html, cancellation)).Value is { } file
            ? DeskResponse.ToPrint([file.Content], $"{it.At.Home}/svar/{id}", it.At.Words) : DeskResponse.To($"{it.At.Home}/svar");

    private async Task<DeskResponse> Step(DeskRequest it, Func<IConsultationGrain, Task<Refusal?>> take, CancellationToken cancellation) =>
        it.Id<ConsultationId>() is { } id ? await After(it, id, await take(grains.Consultation(id)), cancellation) : it.ToSection();

    private async Task<DeskResponse> After(DeskRequest request, ConsultationId id, Refusal? refusal, CancellationToken cancellation) =>
        refusal is null ? DeskResponse.To($"{request.At.Home}/svar/{id}", "lagret") : await Show(request.With(refusal), cancellation);

    /// <summary>What became of a response's proposals. The authority's receipt stays with the participants.</summary>
    private async Task<PublicForm?> Public(DeskRequest it, CancellationToken cancellation)
    {
        var stored = it.Id<ConsultationId>() is { } id ? (await grains.Consultation(id).Submission(it.By, cancellation)).Value : null;
        return PublicForm.Of(
            [.. stored?.Outcome.Select(point => $"{point.Asked}\n{point.Note}") ?? []],
            [.. PublicForm.FieldsOf(it, "punkt-"), .. PublicForm.FieldsOf(it, "merknad-")]);
    }
}
