using Microsoft.AspNetCore.Http;
using NetworkBackend.Consultations;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.PersonalData;
using NetworkBackend.Web.Desk.Responses.Comments;
using NetworkBackend.Web.Desk.Responses.Erasures;
using NetworkBackend.Web.Desk.Responses.Feedback;
using NetworkBackend.Web.Desk.Responses.Finishing;
using NetworkBackend.Web.Desk.Responses.Parties;
using NetworkBackend.Web.Desk.Responses.Sections;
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
        new("responseLetter", "GET", ResponseLinks.Route.Letter, Role.Reader, ShowLetter),
        new("arrangeSections", "POST", ResponseLinks.Route.ArrangeSections, Role.Editor, MoveDeleteOrRestoreSection)
            { AllowedButtonValues = [SectionButtons.MoveUp, SectionButtons.MoveDown, SectionButtons.Delete, SectionButtons.Restore] },
        new("responseFile", "GET", ResponseLinks.Route.WordFile, Role.Reader, WithRouteItemOrRedirect<ConsultationId>(DownloadWordFile)),
        new("moveResponse", "POST", ResponseLinks.Route.TakeStep, Role.Editor, WithRouteItemOrRedirect<ConsultationId>(AskAboutFindingsOrTakeStep))
            { AllowedButtonValues = ResponseButtons.StepButtonValues },
        new("changeParties", "POST", ResponseLinks.Route.ChangeParties, Role.Editor, WithRouteItemOrRedirect<ConsultationId>(ChangeParties))
            { AllowedButtonValues = PartyButtons.All },
        new("confirmFinding", "POST", ResponseLinks.Route.ConfirmFinding(new("{finding}")), Role.Editor, ConfirmFindingIsPublishable),
        new("submitResponse", "POST", ResponseLinks.Route.Submit, Role.Editor, CreateSubmission)
            { FindPublicTexts = new LetterLinks(grains).LoadTexts },
        new("keepReceipt", "POST", ResponseLinks.Route.SaveReceipt, Role.Editor, WithRouteItemOrRedirect<ConsultationId>(SaveReceipt))
            { FindPublicTexts = LoadTextsToPublish, AllowedButtonValues = [ResponseButtons.MarkSent] },
    ];

    private Task<DeskResponse> Show(DeskRequest request, CancellationToken cancellation) =>
        page.Show(request, cancellation);

    /// <summary>Moves a section by one place, deletes it or brings it back.</summary>
    private async Task<DeskResponse> MoveDeleteOrRestoreSection(DeskRequest request, CancellationToken cancellation)
    {
        if (
            request.RouteId<ConsultationId>() is not { } id
            || request.ReadNumber("del") is not { } section
            || (await grains.Consultation(id).GetResponse(request.By, cancellation)).Value is not { } response
        )
        {
            return DeskResponse.Redirect(request.Context.Links.Responses);
        }

        var grain = grains.Consultation(id);
        var numbers = response.Sections.Select(one => one.Number).ToList();
        var place = numbers.IndexOf(section);
        var arranged = request.PressedButton switch
        {
            SectionButtons.Delete => await grain.DeleteSection(request.CreateCommand(), section, cancellation),
            SectionButtons.MoveUp when place > 0 => await grain.MoveSection(
                request.CreateCommand(),
                section,
                numbers[place - 1],
                cancellation
            ),
            SectionButtons.MoveDown when place >= 0 => await grain.MoveSection(
                request.CreateCommand(),
                section,
                place + 2 < numbers.Count ? numbers[place + 2] : null,
                cancellation
            ),
            SectionButtons.Restore => await grain.MoveSection(request.CreateCommand(), section, null, cancellation),
            SectionButtons.MoveUp => response,
            _ => request.Context.Words.UnknownButton,
        };
        if (!arranged.Succeeded)
        {
            return await Show(request.WithError(arranged.Refusal), cancellation);
        }

        var message =
            request.PressedButton == SectionButtons.Delete
                ? ResponseMessages.SectionDeleted
                : ResponseMessages.SectionMoved;
        return DeskResponse.Redirect(request.Context.Links.Response(id), message);
    }

    private async Task<DeskResponse> ChangeParties(
        DeskRequest request,
        ConsultationId id,
        CancellationToken cancellation
    )
    {
        var refusal = await PartyCommands.RunButtonCommand(request, grains.Consultation(id), cancellation);
        return refusal is null && request.PressedButton == PartyButtons.Leave
            ? DeskResponse.Redirect(request.Context.Links.Responses, ResponseMessages.Left)
            : await page.RedirectOrShowRefusal(
                request,
                id,
                refusal,
                PartyButtons.SuccessMessageFor(request.PressedButton),
                cancellation
            );
    }

    /// <summary>
    /// Takes the step that the button names. Asking for signatures may lead to a question about personal data first.
    /// </summary>
    private async Task<DeskResponse> AskAboutFindingsOrTakeStep(
        DeskRequest request,
        ConsultationId id,
        CancellationToken cancellation
    )
    {
        if (request.PressedButton != ResponseButtons.BeginSigning)
        {
            return await TakeChosenStep(request, cancellation);
        }

        SigningRequest signing = new(FindingQuestions.ReadConfirmedIds(request))
        {
            ReplyBy = ReplyDateField.Read(request),
            Message = CommentFields.ReadRequestMessage(request),
        };
        var refusal = (
            await grains.Consultation(id).RequestSignatures(request.CreateCommand(), signing, cancellation)
        ).Refusal;
        var question =
            refusal?.Code == "response.findings_open" ? await AskAboutFindings(request, id, cancellation) : null;
        return question
            ?? await page.RedirectOrShowRefusal(
                request,
                id,
                refusal,
                ResponseButtons.SuccessMessageFor(request.PressedButton),
                cancellation
            );
    }

    private Task<DeskResponse> TakeChosenStep(DeskRequest request, CancellationToken cancellation) =>
        RunCommandAndRespond(
            request,
            ResponseButtons.SuccessMessageFor(request.PressedButton),
            async grain =>
                request.PressedButton switch
                {
                    ResponseButtons.Decline => (
                        await grain.DeclineToRespond(request.CreateCommand(), request.Organisation, cancellation)
                    ).Refusal,
                    ResponseButtons.AnswerAfterAll => (
                        await grain.WithdrawDecline(request.CreateCommand(), request.Organisation, cancellation)
                    ).Refusal,
                    ResponseButtons.EraseHeadline => (
                        await grain.RedactResponse(request.CreateCommand(), HeadlineRedaction(request), cancellation)
                    ).Refusal,
                    ResponseButtons.Close => (await grain.Close(request.CreateCommand(), cancellation)).Refusal,
                    ResponseButtons.Reopen => (
                        await grain.ReturnToDrafting(
                            request.CreateCommand(),
                            request.ReadLine("grunn", CommandTextLimits.ResponseReason),
                            cancellation
                        )
                    ).Refusal,
                    ResponseButtons.DiscardFile => (
                        await grain.DiscardUnsentFile(request.CreateCommand(), cancellation)
                    ).Refusal,
                    ResponseButtons.Abandon => (
                        await grain.AbandonResponse(
                            request.CreateCommand(),
                            request.ReadLine("grunn", CommandTextLimits.ResponseReason),
                            cancellation
                        )
                    ).Refusal,
                    _ => await RunFeedbackCommand(request, grain, cancellation),
                },
            cancellation
        );

    private static async Task<Refusal?> RunFeedbackCommand(
        DeskRequest request,
        IConsultationGrain grain,
        CancellationToken cancellation
    )
    {
        var command = request.CreateCommand();
        ReplyDate date = new(ReplyDateField.Read(request));
        NothingToAdd reply = new(request.Organisation) { ReadVersion = request.ReadNumber(CommentFields.ReadVersion) };
        var outcome = request.PressedButton switch
        {
            ResponseButtons.SetReplyDate => await grain.SetReplyDate(command, date, cancellation),
            ResponseButtons.NothingToAdd => await grain.ReplyNothingToAdd(command, reply, cancellation),
            _ => request.Context.Words.UnknownButton,
        };
        return outcome.Refusal;
    }

    private static ResponseRedaction HeadlineRedaction(DeskRequest request) =>
        new(ResponsePart.Title, Number: null, Version: null, Centre: null, request.ReadLine("grunn"));

    /// <summary>Asks about the unconfirmed findings in the sections; null if none are left.</summary>
    private async Task<DeskResponse?> AskAboutFindings(
        DeskRequest request,
        ConsultationId id,
        CancellationToken cancellation
    )
    {
        var grain = grains.Consultation(id);
        var findings = (await grain.ListPersonalDataFindings(request.By, false, 0, AtOnce, cancellation))
            .OrEmpty()
            .RemoveAll(one => one.Section is null);
        if (findings.IsEmpty || (await grain.GetResponse(request.By, cancellation)).Value is not { } response)
        {
            return null;
        }

        var passages = findings.Select(finding => new MarkedPassage(
            finding.Part?.Excerpt ?? "",
            [(0, finding.Part?.Excerpt.Length ?? 0)],
            [finding.Kind]
        )
        {
            StoredTextTitle = response.Sections.FirstOrDefault(one => one.Number == finding.Section)?.Title,
            CorrectionPageUrl =
                finding.Section is { } section && response.WritableSections.Contains(section)
                    ? SectionPath(request, id, section)
                    : null,
        });
        var fields = request.SubmittedFields.Where(field => field.Key != PersonalDataQuestion.Confirmed);
        PersonalDataQuestion question = new(
            request.Path,
            [.. fields],
            [.. passages],
            [.. findings.Select(finding => finding.Id.Value)]
        )
        {
            PrecedesNonPublishingStep = true,
            CanBeConfirmed = findings.All(finding => finding.CanBeConfirmed),
        };
        return (await renderer.RenderDeskPage<PersonalDataPage>(request.Context, question)) with
        {
            StatusCode = StatusCodes.Status422UnprocessableEntity,
        };
    }

    private static string SectionPath(DeskRequest request, ConsultationId id, int section) =>
        request.Context.Links.Response(id).Section(section);

    /// <summary>Confirms that a finding may be published.</summary>
    private async Task<DeskResponse> ConfirmFindingIsPublishable(DeskRequest request, CancellationToken cancellation)
    {
        var shownResponse = await RunCommandAndRespond(
            request,
            ResponseMessages.FindingConfirmed,
            async grain =>
                request.RouteId<FindingId>("finding") is { } finding
                    ? (await grain.ApproveFindingForPublication(request.CreateCommand(), finding, cancellation)).Refusal
                    : null,
            cancellation
        );
        return shownResponse.RedirectTo is not null && request.ReadNumber("del") is { } section
            ? DeskResponse.Redirect(
                request.Context.Links.Response(new ConsultationId(request.RouteValues["id"])).Section(section),
                ResponseMessages.FindingConfirmed
            )
            : shownResponse;
    }

    /// <summary>A letter or notes have yet to be sent. An op-ed is printed already.</summary>
    private Task<DeskResponse> CreateSubmission(DeskRequest request, CancellationToken cancellation) =>
        RunCommandAndRespond(
            request,
            ResponseMessages.Finished,
            async grain =>
            {
                if (request.HasInvalidEmail("epost"))
                {
                    return DeskWords.InvalidInputRefusal(request.Context.Words.WriteWholeAddress);
                }

                var found = await grain.Get(request.By, cancellation);
                if (found.Value?.Profile is not { } profile)
                {
                    return found.Refusal;
                }

                // The lead says how a letter was sent when it has sent it.
                var channel = profile.Kind == JointTextKind.Response ? "" : profile.Issuer;
                ResponseContact contact = new(
                    request.ReadLineOrNull("kontakt"),
                    request.ReadLineOrNull("telefon"),
                    request.ReadEmail("epost")
                );
                NewSubmission submission = new(
                    ResponseFormat.Docx,
                    channel,
                    Receipt: null,
                    Reference: null,
                    request.ReadUrl("adresse"),
                    At: null,
                    contact
                )
                {
                    IsUnsent = profile.Kind != JointTextKind.OpEd,
                    Previewed = request.ReadLineOrNull("sett"),
                };
                return (await grain.SubmitResponse(request.CreateCommand(), submission, cancellation)).Refusal;
            },
            cancellation
        );

    /// <summary>Confirms that the file was sent, or saves the authority's receipt and the outcome of each proposal.</summary>
    private async Task<DeskResponse> SaveReceipt(DeskRequest request, ConsultationId id, CancellationToken cancellation)
    {
        var grain = grains.Consultation(id);
        var isSending = request.PressedButton == ResponseButtons.MarkSent;
        var stored = isSending ? null : (await grain.GetSubmission(request.By, cancellation)).Value;
        var merged = request;
        if (stored is not null && (await grain.Get(request.By, cancellation)).Value is { } consultation)
        {
            ReceiptFields fields = new(request.Context, consultation.Profile.Kind, stored);
            merged = await FormMerge.MergeWholeFields(request, fields.Form);
        }

        if (merged.HasConflicts)
        {
            return await Show(merged, cancellation);
        }

        var change = ReadSubmissionChange(merged);
        var saved = await grain.ChangeSubmission(merged.CreateCommand(), stored?.Revision, change, cancellation);
        var message = isSending ? ResponseMessages.MarkedSent : ResponseMessages.ReceiptSaved;
        return await page.RedirectOrShowRefusal(merged, id, saved.Refusal, message, cancellation);
    }

    private static SubmissionChange ReadSubmissionChange(DeskRequest request)
    {
        var points = Enumerable
            .Range(0, int.MaxValue)
            .TakeWhile(index => request.HasField($"punkt-{index}"))
            .Select(index => new OutcomePoint(
                request.ReadLine($"punkt-{index}", OutcomePointLimits.Asked),
                request.ReadChoice($"utfall-{index}", OutcomeOfPoint.None),
                request.ReadTextOrNull($"merknad-{index}", OutcomePointLimits.Note)
            ))
            .Where(point => point.Asked.Length > 0);

        // The form that says that it was sent lacks most fields, and must clear none.
        var address = request.HasField("adresse") ? request.ReadUrl("adresse") ?? "" : null;
        return new(
            request.ReadLineOrNull("kanal", SubmissionChangeLimits.Channel),
            request.ReadLineOrNull("kvittering", SubmissionChangeLimits.Receipt),
            Reference: null,
            address
        )
        {
            Outcome = request.HasField("punkt-0") ? [.. points] : null,
            SentAt = request.PressedButton == ResponseButtons.MarkSent ? request.Context.Site.Now : null,
            SentFile = request.ReadLineOrNull("filhash") is { } hash ? new FileHash(hash) : null,
            ErasesEarlier = request.ErasesEarlierVersions,
        };
    }

    /// <summary>Returns the response as a Word document; after submission, the submitted file.</summary>
    private async Task<DeskResponse> DownloadWordFile(
        DeskRequest request,
        ConsultationId id,
        CancellationToken cancellation
    )
    {
        if (await WorkingCopy.Download(request, grains.Consultation(id), cancellation) is { } draft)
        {
            return draft;
        }

        var submitted = await grains.Consultation(id).GetSubmittedFile(request.By, cancellation);
        var file = submitted.Succeeded
            ? submitted
            : await grains.Consultation(id).GetResponseFile(request.By, ResponseFormat.Docx, cancellation);
        return file.Succeeded
            ? DeskResponse.WordDocument(file.Value.Content) with
            {
                FileName = $"{SiteLinks.Slugify(file.Value.Title)}.docx",
            }
            : DeskResponse.Redirect(request.Context.Links.Responses);
    }

    /// <summary>Returns the response as a page that prints as a letter.</summary>
    private async Task<DeskResponse> ShowLetter(DeskRequest request, CancellationToken cancellation) =>
        request.RouteId<ConsultationId>() is { } id
        && (await grains.Consultation(id).GetResponseFile(request.By, ResponseFormat.Html, cancellation)).Value
            is { } file
            ? DeskResponse.PrintablePage([file.Content], request.Context.Links.Response(id), request.Context.Words)
            : DeskResponse.Redirect(request.Context.Links.Responses);

    private async Task<DeskResponse> RunCommandAndRespond(
        DeskRequest request,
        DeskMessage message,
        Func<IConsultationGrain, Task<Refusal?>> take,
        CancellationToken cancellation
    ) =>
        request.RouteId<ConsultationId>() is { } id
            ? await page.RedirectOrShowRefusal(request, id, await take(grains.Consultation(id)), message, cancellation)
            : request.RedirectToSectionList();

    /// <summary>What became of a response's proposals. The authority's receipt stays with the participants.</summary>
    private async Task<TextsToPublish?> LoadTextsToPublish(DeskRequest request, CancellationToken cancellation)
    {
        var storedSubmission = request.RouteId<ConsultationId>() is { } id
            ? (await grains.Consultation(id).GetSubmission(request.By, cancellation)).Value
            : null;
        return TextsToPublish.FromFormTexts(
            [.. storedSubmission?.Outcome.Select(point => $"{point.Asked}\n{point.Note}") ?? []],
            [
                .. TextsToPublish.FieldValuesWithPrefix(request, "punkt-"),
                .. TextsToPublish.FieldValuesWithPrefix(request, "merknad-"),
            ]
        );
    }
}
