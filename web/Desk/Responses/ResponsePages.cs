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
    private async Task<DeskResponse> Arrange(DeskRequest it, CancellationToken cancellation)
    {
        if (
            it.Id<ConsultationId>() is not { } id
            || it.Number("del") is not { } section
            || (await grains.Consultation(id).Response(it.By, cancellation)).Value is not { } response
        )
        {
            return DeskResponse.To($"{it.At.Home}/svar");
        }

        var consultation = grains.Consultation(id);
        var numbers = response.Sections.Select(one => one.Number).ToList();
        var place = numbers.IndexOf(section);
        var arranged = it.Button switch
        {
            "slett" => await consultation.DeleteSection(it.Command(), section, cancellation),
            "opp" when place > 0 => await consultation.MoveSection(
                it.Command(),
                section,
                numbers[place - 1],
                cancellation
            ),
            "ned" when place >= 0 => await consultation.MoveSection(
                it.Command(),
                section,
                place + 2 < numbers.Count ? numbers[place + 2] : null,
                cancellation
            ),
            "hent" => await consultation.MoveSection(it.Command(), section, null, cancellation),
            "opp" => response,
            _ => it.At.Words.UnknownButton,
        };
        return arranged.Succeeded
            ? DeskResponse.To($"{it.At.Home}/svar/{id}", it.Button == "slett" ? "del-slettet" : "del-flyttet")
            : await Show(it.With(arranged.Refusal), cancellation);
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
    private Task<DeskResponse> ChangePlan(DeskRequest it, CancellationToken cancellation) =>
        Step(
            it,
            async consultation =>
            {
                var found = await consultation.Get(it.By, cancellation);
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
                        it.Command(),
                        null,
                        new(null, null, null, null, null, null, rule),
                        cancellation
                    )
                ).Refusal;

                int Days(string field, int now) =>
                    DateOnly.TryParseExact(
                        it.Text(field),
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
    private async Task<DeskResponse> Move(DeskRequest it, ConsultationId id, CancellationToken cancellation)
    {
        if (it.Button is not ("las" or "signering"))
        {
            return await Take(it, cancellation);
        }

        if (it.Has(PersonalDataQuestion.Correct))
        {
            var reopened = await grains
                .Consultation(id)
                .Reopen(it.Command(), it.At.Words.ReasonForCorrecting, cancellation);
            return reopened.Succeeded
                ? DeskResponse.To(SectionIn(it, id, it.Number("del") ?? 1))
                : await Show(it.With(reopened.Refusal), cancellation);
        }

        ReviewedStep step = new(
            it.Button == "las" ? LockingStep.Freeze : LockingStep.BeginSigning,
            FindingQuestions.ConfirmedIn(it)
        );
        var refusal = (await grains.Consultation(id).Advance(it.Command(), step, cancellation)).Refusal;
        var question = refusal?.Code == "response.findings_open" ? await AskAboutFindings(it, id, cancellation) : null;
        return question ?? await After(it, id, refusal, cancellation);
    }

    private Task<DeskResponse> Take(DeskRequest it, CancellationToken cancellation) =>
        Step(
            it,
            async consultation =>
                it.Button switch
                {
                    "ikke" => (await consultation.Decline(it.Command(), it.Organisation, cancellation)).Refusal,
                    "likevel" => (await consultation.Reconsider(it.Command(), it.Organisation, cancellation)).Refusal,
                    "slett-overskrift" => (
                        await consultation.Redact(it.Command(), HeadlineRedaction(it), cancellation)
                    ).Refusal,
                    "lukk" => (await consultation.Close(it.Command(), cancellation)).Refusal,
                    "nok" => (await consultation.EndSigning(it.Command(), cancellation)).Refusal,
                    "apne" => (
                        await consultation.Reopen(
                            it.Command(),
                            it.Line("grunn", CommandTextLimits.ResponseReason),
                            cancellation
                        )
                    ).Refusal,
                    "forkast-fil" => (await consultation.DiscardFile(it.Command(), cancellation)).Refusal,
                    "gi-opp" => (
                        await consultation.Abandon(
                            it.Command(),
                            it.Line("grunn", CommandTextLimits.ResponseReason),
                            cancellation
                        )
                    ).Refusal,
                    _ => it.At.Words.UnknownButton,
                },
            cancellation
        );

    private static ResponseRedaction HeadlineRedaction(DeskRequest request) =>
        new(ResponsePart.Title, Number: null, Version: null, Centre: null, request.Line("grunn"));

    /// <summary>Asks about the unconfirmed findings in the sections; null if none are left.</summary>
    private async Task<DeskResponse?> AskAboutFindings(
        DeskRequest it,
        ConsultationId id,
        CancellationToken cancellation
    )
    {
        var consultation = grains.Consultation(id);
        var findings = (await consultation.Findings(it.By, false, 0, AtOnce, cancellation))
            .OrEmpty()
            .RemoveAll(one => one.Section is null);
        if (
            findings is not [{ Section: { } first }, ..]
            || (await consultation.Response(it.By, cancellation)).Value is not { } response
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
                    ? SectionIn(it, id, section)
                    : null,
        });
        var fields = it
            .Form.Where(field => field.Key is not ("del" or PersonalDataQuestion.Confirmed))
            .Append(new("del", first.ToString(CultureInfo.InvariantCulture)));
        PersonalDataQuestion question = new(
            it.Path,
            [.. fields],
            [.. passages],
            [.. findings.Select(finding => finding.Id.Value)]
        )
        {
            IsStep = true,
            CanBeConfirmed = findings.All(finding => finding.CanBeConfirmed),
        };
        return (await renderer.Desk<PersonalDataPage>(it.At, question)) with
        {
            Status = StatusCodes.Status422UnprocessableEntity,
        };
    }

    private static string SectionIn(DeskRequest it, ConsultationId id, int section) =>
        string.Create(CultureInfo.InvariantCulture, $"{it.At.Home}/svar/{id}/del/{section}");

    /// <summary>Confirms that a finding may be published.</summary>
    private async Task<DeskResponse> ConfirmFinding(DeskRequest it, CancellationToken cancellation)
    {
        var shown = await Step(
            it,
            async consultation =>
                it.Id<FindingId>("finding") is { } finding
                    ? (await consultation.ConfirmFinding(it.Command(), finding, cancellation)).Refusal
                    : null,
            cancellation
        );
        return shown.RedirectTo is not null && it.Number("del") is { } section
            ? DeskResponse.To(
                string.Create(CultureInfo.InvariantCulture, $"{it.At.Home}/svar/{it.Values["id"]}/del/{section}"),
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
    private Task<DeskResponse> KeepReceipt(DeskRequest it, CancellationToken cancellation) =>
        Step(
            it,
            async consultation =>
            {
                var points =
                    from field in it.Form.Keys
                    where field.StartsWith("punkt-", StringComparison.Ordinal)
                    let number = field["punkt-".Length..]
                    let asked = it.Line(field, OutcomePointLimits.Asked)
                    where asked.Length > 0
                    select new OutcomePoint(
                        asked,
                        it.Choice($"utfall-{number}", OutcomeOfPoint.None),
                        it.TextOrNull($"merknad-{number}", OutcomePointLimits.Note)
                    );

                // The form that says that it was sent has no fields, and must clear none.
                var address = it.Has("adresse") ? it.Address("adresse") ?? "" : null;
                SubmissionChange change = new(
                    Channel: null,
                    it.LineOrNull("kvittering", SubmissionChangeLimits.Receipt),
                    Reference: null,
                    address
                )
                {
                    Outcome = PublicForm.FieldsOf(it, "punkt-").Any() ? [.. points] : null,
                    SentAt = it.Button == "sendt" ? it.At.Site.Now : null,
                    SentFile = it.LineOrNull("filhash") is { } hash ? new FileHash(hash) : null,
                    ErasesEarlier = it.ErasesEarlier,
                };
                return (await consultation.ChangeSubmission(it.Command(), null, change, cancellation)).Refusal;
            },
            cancellation
        );

    /// <summary>Returns the response as a Word document; after submission, the submitted file.</summary>
    private async Task<DeskResponse> File(DeskRequest it, ConsultationId id, CancellationToken cancellation)
    {
        var submitted = await grains.Consultation(id).SubmittedFile(it.By, cancellation);
        var file = submitted.Succeeded
            ? submitted
            : await grains.Consultation(id).Export(it.By, ResponseFormat.Docx, cancellation);
        return file.Succeeded
            ? DeskResponse.Word(file.Value.Content) with
            {
                FileName = $"{SiteLinks.Slug(file.Value.Title)}.docx",
            }
            : DeskResponse.To($"{it.At.Home}/svar");
    }

    /// <summary>Returns the response as a page that prints as a letter.</summary>
    private async Task<DeskResponse> Letter(DeskRequest it, CancellationToken cancellation) =>
        it.Id<ConsultationId>() is { } id
        && (await grains.Consultation(id).Export(it.By, ResponseFormat.Html, cancellation)).Value is { } file
            ? DeskResponse.ToPrint([file.Content], $"{it.At.Home}/svar/{id}", it.At.Words)
            : DeskResponse.To($"{it.At.Home}/svar");

    private async Task<DeskResponse> Step(
        DeskRequest it,
        Func<IConsultationGrain, Task<Refusal?>> take,
        CancellationToken cancellation
    ) =>
        it.Id<ConsultationId>() is { } id
            ? await After(it, id, await take(grains.Consultation(id)), cancellation)
            : it.ToSection();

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
    private async Task<PublicForm?> Public(DeskRequest it, CancellationToken cancellation)
    {
        var stored = it.Id<ConsultationId>() is { } id
            ? (await grains.Consultation(id).Submission(it.By, cancellation)).Value
            : null;
        return PublicForm.Of(
            [.. stored?.Outcome.Select(point => $"{point.Asked}\n{point.Note}") ?? []],
            [.. PublicForm.FieldsOf(it, "punkt-"), .. PublicForm.FieldsOf(it, "merknad-")]
        );
    }
}
