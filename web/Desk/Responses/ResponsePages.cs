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
        new("responsePage", "GET", ResponseLinks.Route, Role.Reader, Show),
        new("responseLetter", "GET", ResponseLinks.Route.Letter, Role.Reader, Letter),
        new("arrangeSections", "POST", ResponseLinks.Route.Sections, Role.Editor, Arrange)
            { Buttons = [SectionButtons.MoveUp, SectionButtons.MoveDown, SectionButtons.Delete, SectionButtons.Restore] },
        new("responseFile", "GET", ResponseLinks.Route.WordFile, Role.Reader, With<ConsultationId>(File)),
        new("moveResponse", "POST", ResponseLinks.Route.Step, Role.Editor, With<ConsultationId>(Move))
            { Buttons = ResponseButtons.Steps },
        new("changeParties", "POST", ResponseLinks.Route.Parties, Role.Editor, With<ConsultationId>(ChangeParties))
            { Buttons = PartyButtons.All },
        new("changePlan", "POST", ResponseLinks.Route.Dates, Role.Editor, ChangePlan),
        new("confirmFinding", "POST", ResponseLinks.Route.Finding(new("{finding}")), Role.Editor, ConfirmFinding),
        new("submitResponse", "POST", ResponseLinks.Route.Submit, Role.Editor, Submit),
        new("keepReceipt", "POST", ResponseLinks.Route.Receipt, Role.Editor, KeepReceipt)
            { Publishes = Public, Buttons = [ResponseButtons.MarkSent] },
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
            return DeskResponse.To(request.At.Links.Responses);
        }

        var grain = grains.Consultation(id);
        var numbers = response.Sections.Select(one => one.Number).ToList();
        var place = numbers.IndexOf(section);
        var arranged = request.Button switch
        {
            SectionButtons.Delete => await grain.DeleteSection(request.Command(), section, cancellation),
            SectionButtons.MoveUp when place > 0 => await grain.MoveSection(
                request.Command(),
                section,
                numbers[place - 1],
                cancellation
            ),
            SectionButtons.MoveDown when place >= 0 => await grain.MoveSection(
                request.Command(),
                section,
                place + 2 < numbers.Count ? numbers[place + 2] : null,
                cancellation
            ),
            SectionButtons.Restore => await grain.MoveSection(request.Command(), section, null, cancellation),
            SectionButtons.MoveUp => response,
            _ => request.At.Words.UnknownButton,
        };
        if (!arranged.Succeeded)
        {
            return await Show(request.With(arranged.Refusal), cancellation);
        }

        var message =
            request.Button == SectionButtons.Delete ? ResponseMessages.SectionDeleted : ResponseMessages.SectionMoved;
        return DeskResponse.To(request.At.Links.Response(id), message);
    }

    private async Task<DeskResponse> ChangeParties(
        DeskRequest request,
        ConsultationId id,
        CancellationToken cancellation
    )
    {
        var refusal = await PartyCommands.Send(request, grains.Consultation(id), cancellation);
        return refusal is null && request.Button == PartyButtons.Leave
            ? DeskResponse.To(request.At.Links.Responses, ResponseMessages.Left)
            : await After(request, id, refusal, cancellation);
    }

    /// <summary>Changes the days of the plan. They are counted back from the deadline, so that they move with it.</summary>
    private Task<DeskResponse> ChangePlan(DeskRequest request, CancellationToken cancellation) =>
        Step(
            request,
            async grain =>
            {
                var found = await grain.Get(request.By, cancellation);
                if (found.Value is not { } consultation)
                {
                    return found.Refusal;
                }

                var deadline = DateOnly.FromDateTime(NorwegianDates.Local(consultation.ReadyBy));
                var rule = new PlanRule(
                    Days("lases", consultation.Rule.DraftFreezeDays),
                    Days("endringer", consultation.Rule.CommentStopDays),
                    Days("signering", consultation.Rule.SignOffStopDays),
                    consultation.Rule.ReminderDays
                );
                ConsultationChange change = new(
                    Title: null,
                    Issuer: null,
                    Reference: null,
                    Deadline: null,
                    Documents: null,
                    Questions: null,
                    rule
                );
                var changed = await grain.Change(request.Command(), null, change, cancellation);
                return changed.Refusal;

                int Days(string field, int current) =>
                    DateOnly.TryParseExact(
                        request.Text(field),
                        "yyyy-MM-dd",
                        CultureInfo.InvariantCulture,
                        DateTimeStyles.None,
                        out var day
                    )
                        ? deadline.DayNumber - day.DayNumber
                        : current;
            },
            cancellation
        );

    /// <summary>Takes the step that the button names. Freezing and signing may lead to a question about personal data first.</summary>
    private async Task<DeskResponse> Move(DeskRequest request, ConsultationId id, CancellationToken cancellation)
    {
        if (request.Button is not (ResponseButtons.Lock or ResponseButtons.BeginSigning))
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
            request.Button == ResponseButtons.Lock ? LockingStep.Freeze : LockingStep.BeginSigning,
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
            async grain =>
                request.Button switch
                {
                    ResponseButtons.Decline => (
                        await grain.Decline(request.Command(), request.Organisation, cancellation)
                    ).Refusal,
                    ResponseButtons.AnswerAfterAll => (
                        await grain.Reconsider(request.Command(), request.Organisation, cancellation)
                    ).Refusal,
                    ResponseButtons.EraseHeadline => (
                        await grain.Redact(request.Command(), HeadlineRedaction(request), cancellation)
                    ).Refusal,
                    ResponseButtons.Close => (await grain.Close(request.Command(), cancellation)).Refusal,
                    ResponseButtons.EndSigning => (await grain.EndSigning(request.Command(), cancellation)).Refusal,
                    ResponseButtons.Reopen => (
                        await grain.Reopen(
                            request.Command(),
                            request.Line("grunn", CommandTextLimits.ResponseReason),
                            cancellation
                        )
                    ).Refusal,
                    ResponseButtons.DiscardFile => (await grain.DiscardFile(request.Command(), cancellation)).Refusal,
                    ResponseButtons.Abandon => (
                        await grain.Abandon(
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
        var grain = grains.Consultation(id);
        var findings = (await grain.Findings(request.By, false, 0, AtOnce, cancellation))
            .OrEmpty()
            .RemoveAll(one => one.Section is null);
        if (
            findings is not [{ Section: { } first }, ..]
            || (await grain.Response(request.By, cancellation)).Value is not { } response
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
        request.At.Links.Response(id).Section(section);

    /// <summary>Confirms that a finding may be published.</summary>
    private async Task<DeskResponse> ConfirmFinding(DeskRequest request, CancellationToken cancellation)
    {
        var shown = await Step(
            request,
            async grain =>
                request.Id<FindingId>("finding") is { } finding
                    ? (await grain.ConfirmFinding(request.Command(), finding, cancellation)).Refusal
                    : null,
            cancellation
        );
        return shown.RedirectTo is not null && request.Number("del") is { } section
            ? DeskResponse.To(
                request.At.Links.Response(new(request.Values["id"])).Section(section),
                SharedMessages.Saved
            )
            : shown;
    }

    /// <summary>A letter or notes have yet to be sent. An op-ed is printed already.</summary>
    private Task<DeskResponse> Submit(DeskRequest request, CancellationToken cancellation) =>
        Step(
            request,
            async grain =>
            {
                if (request.HasImpossibleEmail("epost"))
                {
                    return DeskWords.Unreadable(request.At.Words.WriteWholeAddress);
                }

                var found = await grain.Get(request.By, cancellation);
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
                return (await grain.Submit(request.Command(), submission, cancellation)).Refusal;
            },
            cancellation
        );

    /// <summary>Saves the authority's receipt and the outcome of each proposal.</summary>
    private Task<DeskResponse> KeepReceipt(DeskRequest request, CancellationToken cancellation) =>
        Step(
            request,
            async grain =>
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
                    SentAt = request.Button == ResponseButtons.MarkSent ? request.At.Site.Now : null,
                    SentFile = request.LineOrNull("filhash") is { } hash ? new FileHash(hash) : null,
                    ErasesEarlier = request.ErasesEarlier,
                };
                return (await grain.ChangeSubmission(request.Command(), null, change, cancellation)).Refusal;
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
            : DeskResponse.To(request.At.Links.Responses);
    }

    /// <summary>Returns the response as a page that prints as a letter.</summary>
    private async Task<DeskResponse> Letter(DeskRequest request, CancellationToken cancellation) =>
        request.Id<ConsultationId>() is { } id
        && (await grains.Consultation(id).Export(request.By, ResponseFormat.Html, cancellation)).Value is { } file
            ? DeskResponse.ToPrint([file.Content], request.At.Links.Response(id), request.At.Words)
            : DeskResponse.To(request.At.Links.Responses);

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
            request.Button == ResponseButtons.EraseHeadline ? ResponseMessages.HeadlineErased : SharedMessages.Saved,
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
