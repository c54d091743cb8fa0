using System.Collections.Immutable;
using System.Globalization;
using Microsoft.AspNetCore.Http;
using NetworkBackend.Callers;
using NetworkBackend.Consultations;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Outcomes;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.PersonalData;
using NetworkBackend.Web.Desk.Versions;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;
using static NetworkBackend.Web.Desk.Layout.DeskHandlers;

namespace NetworkBackend.Web.Desk.Responses;

/// <summary>The steps of a joint text, from asking to its outcome.</summary>
internal sealed class ResponsePages(IGrainFactory grains, PageRenderer renderer, JointTextPage page) : IDeskSection
{
    private const int AtOnce = 100;

    // csharpier-ignore
    public ImmutableArray<DeskPage> Pages =>
    [
        new("responsePage", "GET", "/desk/{organisation}/svar/{id}", Role.Reader, Show),
        new("responseLetter", "GET", "/desk/{organisation}/svar/{id}/brev", Role.Reader, Letter),
        new("arrangeSections", "POST", "/desk/{organisation}/svar/{id}/deler", Role.Editor, Arrange)
            { Buttons = ["opp", "ned", "slett", "hent"] },
        new("responseFile", "GET", "/desk/{organisation}/svar/{id}/svar.docx", Role.Reader, With<ConsultationId>(File)),
        new("moveResponse", "POST", "/desk/{organisation}/svar/{id}/trinn", Role.Editor, With<ConsultationId>(Move))
            { Buttons = ["ikke", "likevel", "nok", "las", "signering", "apne", "forkast-fil", "gi-opp", "lukk", "slett-overskrift"] },
        new("changeParties", "POST", "/desk/{organisation}/svar/{id}/parter", Role.Editor, With<ConsultationId>(ChangeParties))
            { Buttons = ["ta-med", "overlat", "ordet", "sett", PartyCommands.Leave, PartyCommands.TakeOff] },
        new("changePlan", "POST", "/desk/{organisation}/svar/{id}/datoer", Role.Editor, ChangePlan),
        new("confirmFinding", "POST", "/desk/{organisation}/svar/{id}/funn/{finding}", Role.Editor, ConfirmFinding),
        new("submitResponse", "POST", "/desk/{organisation}/svar/{id}/send", Role.Editor, Submit),
        new("keepReceipt", "POST", "/desk/{organisation}/svar/{id}/kvittering", Role.Editor, KeepReceipt)
            { Publishes = Public, Buttons = ["sendt"] },
    ];

    private Task<DeskResponse> Show(DeskRequest request, CancellationToken cancellation) =>
        page.Show(request, cancellation);

    /// <summary>Moves a section by one place, deletes it or brings it back.</summary>
    private async Task<DeskResponse> Arrange(DeskRequest request, CancellationToken cancellation)
    {
        if (
            request.Id<ConsultationId>() is not { } id
            || request.Number("del") is not { } section
            || (await grains.Consultation(id).Response(request.By, cancellation)).Value is not { } response
        )
        {
            return DeskResponse.To($"{request.At.Home}/svar");
        }

        var consultation = grains.Consultation(id);
        var numbers = response.Sections.Select(one => one.Number).ToList();
        var place = numbers.IndexOf(section);
        var arranged = request.Button switch
        {
            "slett" => await consultation.DeleteSection(request.Command(), section, cancellation),
            "opp" when place > 0 => await consultation.MoveSection(
                request.Command(),
                section,
                numbers[place - 1],
                cancellation
            ),
            "ned" when place >= 0 => await consultation.MoveSection(
                request.Command(),
                section,
                place + 2 < numbers.Count ? numbers[place + 2] : null,
                cancellation
            ),
            "hent" => await consultation.MoveSection(request.Command(), section, null, cancellation),
            "opp" => response,
            _ => request.At.Words.UnknownButton,
        };
        return arranged.Succeeded
            ? DeskResponse.To($"{request.At.Home}/svar/{id}", request.Button == "slett" ? "del-slettet" : "del-flyttet")
            : await Show(request.With(arranged.Refusal), cancellation);
    }

    private async Task<DeskResponse> ChangeParties(
        DeskRequest request,
        ConsultationId id,
        CancellationToken cancellation
    )
    {
        var refusal = await PartyCommands.Send(request, grains.Consultation(id), cancellation);
        return refusal is null && request.Button == PartyCommands.Leave
            ? DeskResponse.To($"{request.At.Home}/svar", "ute-av-teksten")
            : await After(request, id, refusal, cancellation);
    }

    /// <summary>Changes the days of the plan. They are counted back from the deadline, so that they move with it.</summary>
    private Task<DeskResponse> ChangePlan(DeskRequest request, CancellationToken cancellation) =>
        Step(
            request,
            async consultation =>
            {
                var found = await consultation.Get(request.By, cancellation);
                if (found.Value is not { } hearing)
                {
                    return found.Refusal;
                }

                var deadline = DateOnly.FromDateTime(NorwegianDates.Local(hearing.ReadyBy));
                var rule = new PlanRule(
                    Days("lases", hearing.Rule.DraftFreezeDays),
                    Days("endringer", hearing.Rule.CommentStopDays),
                    Days("signering", hearing.Rule.SignOffStopDays),
                    hearing.Rule.ReminderDays
                );
                return (
                    await consultation.Change(
                        request.Command(),
                        null,
                        new(
                            Title: null,
                            Issuer: null,
                            Reference: null,
                            Deadline: null,
                            Documents: null,
                            Questions: null,
                            rule
                        ),
                        cancellation
                    )
                ).Refusal;

                int Days(string field, int now) =>
                    DateOnly.TryParseExact(
                        request.Text(field),
                        "yyyy-MM-dd",
                        CultureInfo.InvariantCulture,
                        DateTimeStyles.None,
                        out var day
                    )
                        ? deadline.DayNumber - day.DayNumber
                        : now;
            },
            cancellation
        );

    /// <summary>Takes the step that the button names. Freezing and signing may lead to a question about personal data first.</summary>
    private async Task<DeskResponse> Move(DeskRequest request, ConsultationId id, CancellationToken cancellation)
    {
        if (request.Button is not ("las" or "signering"))
        {
            return await Take(request, cancellation);
        }

        if (request.Has(PersonalDataQuestion.Correct))
        {
            var reopened = await grains
                .Consultation(id)
                .Reopen(request.Command(), request.At.Words.ReasonForCorrecting, cancellation);
            return reopened.Succeeded
                ? DeskResponse.To(SectionIn(request, id, request.Number("del") ?? 1))
                : await Show(request.With(reopened.Refusal), cancellation);
        }

        ReviewedStep step = new(
            request.Button == "las" ? LockingStep.Freeze : LockingStep.BeginSigning,
            FindingQuestions.ConfirmedIn(request)
        );
        var refusal = (await grains.Consultation(id).Advance(request.Command(), step, cancellation)).Refusal;
        var question =
            refusal?.Code == "response.findings_open" ? await AskAboutFindings(request, id, cancellation) : null;
        return question ?? await After(request, id, refusal, cancellation);
    }

    private Task<DeskResponse> Take(DeskRequest request, CancellationToken cancellation) =>
        Step(
            request,
            async consultation =>
                request.Button switch
                {
                    "ikke" => (
                        await consultation.Decline(request.Command(), request.Organisation, cancellation)
                    ).Refusal,
                    "likevel" => (
                        await consultation.Reconsider(request.Command(), request.Organisation, cancellation)
                    ).Refusal,
                    "slett-overskrift" => (
                        await consultation.Redact(request.Command(), HeadlineRedaction(request), cancellation)
                    ).Refusal,
                    "lukk" => (await consultation.Close(request.Command(), cancellation)).Refusal,
                    "nok" => (await consultation.EndSigning(request.Command(), cancellation)).Refusal,
                    "apne" => (
                        await consultation.Reopen(
                            request.Command(),
                            request.Line("grunn", CommandTextLimits.ResponseReason),
                            cancellation
                        )
                    ).Refusal,
                    "forkast-fil" => (await consultation.DiscardFile(request.Command(), cancellation)).Refusal,
                    "gi-opp" => (
                        await consultation.Abandon(
                            request.Command(),
                            request.Line("grunn", CommandTextLimits.ResponseReason),
                            cancellation
                        )
                    ).Refusal,
                    _ => request.At.Words.UnknownButton,
                },
            cancellation
        );

    private static ResponseRedaction HeadlineRedaction(DeskRequest request) =>
        new(ResponsePart.Title, Number: null, Version: null, Centre: null, request.Line("grunn"));

    /// <summary>Asks about the unconfirmed findings in the sections; null if none are left.</summary>
    private async Task<DeskResponse?> AskAboutFindings(
        DeskRequest request,
        ConsultationId id,
        CancellationToken cancellation
    )
    {
        var consultation = grains.Consultation(id);
        var findings = (await consultation.Findings(request.By, false, 0, AtOnce, cancellation))
            .OrEmpty()
            .RemoveAll(one => one.Section is null);
        if (
            findings is not [{ Section: { } first }, ..]
            || (await consultation.Response(request.By, cancellation)).Value is not { } response
        )
        {
            return null;
        }

        // A locked text has to be opened again first, which the button does.
        var passages = findings.Select(finding => new MarkedPassage(
            finding.Part?.Excerpt ?? "",
            [(0, finding.Part?.Excerpt.Length ?? 0)],
            [finding.Kind]
        )
        {
            Title = response.Sections.FirstOrDefault(one => one.Number == finding.Section)?.Title,
            Link =
                finding.Section is { } section && response.WritableSections.Contains(section)
                    ? SectionIn(request, id, section)
                    : null,
        });
        var fields = request
            .Form.Where(field => field.Key is not ("del" or PersonalDataQuestion.Confirmed))
            .Append(new("del", first.ToString(CultureInfo.InvariantCulture)));
        PersonalDataQuestion question = new(
            request.Path,
            [.. fields],
            [.. passages],
            [.. findings.Select(finding => finding.Id.Value)]
        )
        {
            IsStep = true,
            CanBeConfirmed = findings.All(finding => finding.CanBeConfirmed),
        };
        return (await renderer.Desk<PersonalDataPage>(request.At, question)) with
        {
            Status = StatusCodes.Status422UnprocessableEntity,
        };
    }

    private static string SectionIn(DeskRequest request, ConsultationId id, int section) =>
        string.Create(CultureInfo.InvariantCulture, $"{request.At.Home}/svar/{id}/del/{section}");

    /// <summary>Confirms that a finding may be published.</summary>
    private async Task<DeskResponse> ConfirmFinding(DeskRequest request, CancellationToken cancellation)
    {
        var shown = await Step(
            request,
            async consultation =>
                request.Id<FindingId>("finding") is { } finding
                    ? (await consultation.ConfirmFinding(request.Command(), finding, cancellation)).Refusal
                    : null,
            cancellation
        );
        return shown.RedirectTo is not null && request.Number("del") is { } section
            ? DeskResponse.To(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"{request.At.Home}/svar/{request.Values["id"]}/del/{section}"
                ),
                "lagret"
            )
            : shown;
    }

    /// <summary>A letter or notes have yet to be sent. An op-ed is printed already.</summary>
    private Task<DeskResponse> Submit(DeskRequest request, CancellationToken cancellation) =>
        Step(
            request,
            async consultation =>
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
                ResponseContact contact = new(
                    request.LineOrNull("kontakt"),
                    request.LineOrNull("telefon"),
                    request.Email("epost")
                );
                NewSubmission submission = new(
                    ResponseFormat.Docx,
                    channel,
                    Receipt: null,
                    Reference: null,
                    request.Address("adresse"),
                    At: null,
                    contact
                )
                {
                    OnlyFixesFile = profile.Kind != JointTextKind.OpEd,
                    Previewed = request.LineOrNull("sett"),
                };
                return (await consultation.Submit(request.Command(), submission, cancellation)).Refusal;
            },
            cancellation
        );

    /// <summary>Saves the authority's receipt and the outcome of each proposal.</summary>
    private Task<DeskResponse> KeepReceipt(DeskRequest request, CancellationToken cancellation) =>
        Step(
            request,
            async consultation =>
            {
                var points =
                    from field in request.Form.Keys
                    where field.StartsWith("punkt-", StringComparison.Ordinal)
                    let number = field["punkt-".Length..]
                    let asked = request.Line(field, OutcomePointLimits.Asked)
                    where asked.Length > 0
                    select new OutcomePoint(
                        asked,
                        request.Choice($"utfall-{number}", OutcomeOfPoint.None),
                        request.TextOrNull($"merknad-{number}", OutcomePointLimits.Note)
                    );

                // The form that says that it was sent has no fields, and must clear none.
                var address = request.Has("adresse") ? request.Address("adresse") ?? "" : null;
                SubmissionChange change = new(
                    Channel: null,
                    request.LineOrNull("kvittering", SubmissionChangeLimits.Receipt),
                    Reference: null,
                    address
                )
                {
                    Outcome = PublicForm.FieldsOf(request, "punkt-").Any() ? [.. points] : null,
                    SentAt = request.Button == "sendt" ? request.At.Site.Now : null,
                    SentFile = request.LineOrNull("filhash") is { } hash ? new FileHash(hash) : null,
                    ErasesEarlier = request.ErasesEarlier,
                };
                return (await consultation.ChangeSubmission(request.Command(), null, change, cancellation)).Refusal;
            },
            cancellation
        );

    /// <summary>Returns the response as a Word document; after submission, the submitted file.</summary>
    private async Task<DeskResponse> File(DeskRequest request, ConsultationId id, CancellationToken cancellation)
    {
        var submitted = await grains.Consultation(id).SubmittedFile(request.By, cancellation);
        var file = submitted.Succeeded
            ? submitted
            : await grains.Consultation(id).Export(request.By, ResponseFormat.Docx, cancellation);
        return file.Succeeded
            ? DeskResponse.Word(file.Value.Content) with
            {
                FileName = $"{SiteLinks.Slug(file.Value.Title)}.docx",
            }
            : DeskResponse.To($"{request.At.Home}/svar");
    }

    /// <summary>Returns the response as a page that prints as a letter.</summary>
    private async Task<DeskResponse> Letter(DeskRequest request, CancellationToken cancellation) =>
        request.Id<ConsultationId>() is { } id
        && (await grains.Consultation(id).Export(request.By, ResponseFormat.Html, cancellation)).Value is { } file
            ? DeskResponse.ToPrint([file.Content], $"{request.At.Home}/svar/{id}", request.At.Words)
            : DeskResponse.To($"{request.At.Home}/svar");

    private async Task<DeskResponse> Step(
        DeskRequest request,
        Func<IConsultationGrain, Task<Refusal?>> take,
        CancellationToken cancellation
    ) =>
        request.Id<ConsultationId>() is { } id
            ? await After(request, id, await take(grains.Consultation(id)), cancellation)
            : request.ToSection();

    private Task<DeskResponse> After(
        DeskRequest request,
        ConsultationId id,
        Refusal? refusal,
        CancellationToken cancellation
    ) =>
        page.After(
            request,
            id,
            refusal,
            request.Button == "slett-overskrift" ? "overskrift-slettet" : "lagret",
            cancellation
        );

    /// <summary>What became of a response's proposals. The authority's receipt stays with the participants.</summary>
    private async Task<PublicForm?> Public(DeskRequest request, CancellationToken cancellation)
    {
        var stored = request.Id<ConsultationId>() is { } id
            ? (await grains.Consultation(id).Submission(request.By, cancellation)).Value
            : null;
        return PublicForm.Of(
            [.. stored?.Outcome.Select(point => $"{point.Asked}\n{point.Note}") ?? []],
            [.. PublicForm.FieldsOf(request, "punkt-"), .. PublicForm.FieldsOf(request, "merknad-")]
        );
    }
}
