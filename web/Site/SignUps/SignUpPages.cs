using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Minutes;
using NetworkBackend.Notifications;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Restores;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.SignUps;

/// <summary>The model of the form for signing up.</summary>
/// <param name="Occurrences">What the agenda says of its days.</param>
public sealed record SignUpModel(ActivityView Activity, ImmutableArray<Occurrence> Occurrences);

/// <summary>The model of the minutes page for a participant.</summary>
public sealed record MinutesModel(ActivityView Activity, MinutesView Minutes, string PrivateLinkCode);

/// <summary>The public registration for activities, with a name and an e-mail address or telephone number.</summary>
internal sealed class SignUpPages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    /// <summary>A hidden field that only programs fill in. Its name means nothing to a browser's autofill.</summary>
    public const string Honeypot = "tillegg";

    /// <summary>The hidden field with the organisers of whom the form says that they see the sign-up.</summary>
    public const string NamedOrganisers = "vist-arrangor";

    // csharpier-ignore
    public ImmutableArray<DeskPage> Pages =>
    [
        new("signUpPage", "GET", SignUpPaths.SignUpForm(new ActivityId("{id}")), Role.None, Show),
        new("signUp", "POST", SignUpPaths.SignUpForm(new ActivityId("{id}")), Role.None, SignUp)
            { CountsAsSignUp = _ => true, DropsFormFromHistory = true, IsSafeToResend = true },
        new("ownSignUpPage", "GET", OwnSignUpLinks.Route, Role.None, ShowOwnRegistration),
        new("changeOwnSignUp", "POST", OwnSignUpLinks.Route, Role.None, ChangeOwnRegistration)
        {
            AllowedButtonValues = SignUpButtons.All,
            DropsFormFromHistory = true,
            CountsAsSignUp = form => form.ContainsKey("navn") || form["knapp"].Contains(SignUpButtons.ReplaceLink),
        },
        new("ownCertificate", "GET", OwnSignUpLinks.Route.Certificate, Role.None, DownloadCertificate),
        new("readMinutesPage", "GET", OwnSignUpLinks.Route.Minutes, Role.None, ShowMinutes),
        new("agreeToMinutes", "POST", OwnSignUpLinks.Route.Minutes, Role.None, ApproveMinutes),
    ];

    private async Task<DeskResponse> Show(DeskRequest request, CancellationToken cancellation) =>
        await FindActivity(request, cancellation) is { } activity
            ? await RenderSignUpForm(request, activity, cancellation)
            : DeskResponse.Redirect(request.Context.Site.Links.Activities);

    private async Task<DeskResponse> SignUp(DeskRequest request, CancellationToken cancellation)
    {
        if (await FindActivity(request, cancellation) is not { } activity)
        {
            return DeskResponse.Redirect(request.Context.Site.Links.Activities);
        }

        if (request.IsOverSignUpLimit)
        {
            return await RenderSignUpForm(
                request.WithError($"{request.Context.Words.NotSignedUpYet} {request.Context.Words.TooManyAtOnce}"),
                activity,
                cancellation
            );
        }

        if (!request.HasFormNonce)
        {
            return await RenderSignUpForm(
                request.WithError(request.Context.Words.OpenFormAgain),
                activity,
                cancellation
            );
        }

        if (request.ReadTextOrNull(Honeypot) is not null)
        {
            var message = $"{request.Context.Words.NotSignedUpYet} {request.Context.Words.CheckAndSendAgain}";
            return await RenderSignUpForm(request.WithError(message), activity, cancellation);
        }

        var details = request.ReadRegistrant() with
        {
            Note = request.ReadTextOrNull("merknad", 1000),
            Answers = request.ReadSignUpAnswers(),
        };
        var mode =
            activity.Format == ActivityFormat.Digital
                ? AttendanceMode.Digital
                : request.ReadChoice("hvordan", AttendanceMode.Physical);
        NewRegistration registration = new(
            mode,
            Math.Max(1, request.ReadNumber("antall") ?? 1),
            ShareOf: null,
            Organisation: null,
            Person: null,
            details
        )
        {
            Language = request.Context.Words.Language,
            NamedOrganisers = ReadNamedOrganisers(request),
        };
        var command = request.CreateVisitorCommand();
        var signedUp = await grains.Activity(activity.Id).SignUp(command, registration, cancellation);
        if (signedUp.Refusal?.Code == "registration.new_organiser")
        {
            return await WarnOfNewOrganisers(request, activity, cancellation);
        }

        if (!signedUp.Succeeded)
        {
            return await RenderSignUpForm(request.WithError(signedUp.Refusal), activity, cancellation);
        }

        var code = signedUp.Value.PrivateCode!;
        await grains.Mailer.SendQueuedMail(cancellation);
        return DeskResponse.Redirect(
            request.Context.UrlWithCurrentLanguage(SignUpPaths.OwnRegistration(activity.Id, code)),
            SignUpMessages.SignedUp
        );
    }

    private static ImmutableArray<OrganisationId> ReadNamedOrganisers(DeskRequest request)
    {
        var named = ImmutableArray.CreateBuilder<OrganisationId>();
        foreach (var value in request.SubmittedFields[NamedOrganisers])
        {
            if (OrganisationId.TryFrom(value, out var organiser))
            {
                named.Add(organiser);
            }
        }

        return named.ToImmutable();
    }

    private async Task<DeskResponse> WarnOfNewOrganisers(
        DeskRequest request,
        ActivityView earlier,
        CancellationToken cancellation
    )
    {
        // A centre can have joined during this request.
        var activity = await FindActivity(request, cancellation) ?? earlier;
        var added = activity.Organisers.Select(it => it.Id).Except(ReadNamedOrganisers(request));
        var words = request.Context.Words;
        var warning = words.NewOrganisersWarning(request.Context.Site.JoinNames(added));
        var warned = request
            .WithFields((NamedOrganisers, activity.Organisers.Select(it => it.Id.Value).ToArray()))
            .WithError($"{words.NotSignedUpYet} {warning}");
        return await RenderSignUpForm(warned, activity, cancellation);
    }

    private async Task<DeskResponse> ShowOwnRegistration(DeskRequest request, CancellationToken cancellation)
    {
        var activity = await FindActivity(request, cancellation);
        var ownRegistration = await FindOwnRegistration(request, cancellation);
        if (activity is null || ownRegistration is null)
        {
            return await RespondToInvalidLink(request, cancellation);
        }

        var code = request.RouteValues["kode"];
        var evaluation = await grains.Evaluation(activity.Id).Get(Caller.Public, cancellation);
        var minutes = await grains.Minutes(activity.Id).GetMinutes(PrivateLink.Of(code), cancellation);
        var undelivered = await grains.NotificationSettings.ListUndeliveredMail([ownRegistration.Id], cancellation);
        var trouble = undelivered.FirstOrDefault()?.Trouble ?? MailTrouble.None;
        var mail = await grains.NotificationSettings.GetMailPreferences(Caller.Public, activity.Owner, cancellation);
        var actions = await grains
            .Activity(activity.Id)
            .ListAllowedRegistrationActions(PrivateLink.Of(code), new([ownRegistration.Id]), cancellation);
        OwnRegistrationModel model = new(
            activity,
            ownRegistration,
            code,
            evaluation.Value is { IsOpen: true },
            minutes.Succeeded,
            trouble
        )
        {
            Occurrences = await LoadOccurrences(activity, cancellation),
            CalendarCode = await grains.Activity(activity.Id).GetCalendarCode(PrivateLink.Of(code), cancellation),
            CanSendMail = mail.IsAvailable,
            Messages = await grains.Activity(activity.Id).ListReceivedMessages(PrivateLink.Of(code), cancellation),
            Actions = [.. actions.ByRegistration()[ownRegistration.Id]],
        };
        return await renderer.RenderDeskPage<OwnSignUpPage>(request.Context, model);
    }

    /// <summary>The registration that the link in the path opens; null if the link does not work.</summary>
    private async Task<RegistrationView?> FindOwnRegistration(DeskRequest request, CancellationToken cancellation)
    {
        if (request.RouteId<ActivityId>() is not { } id)
        {
            return null;
        }

        var own = await grains
            .Activity(id)
            .ListOwnRegistrations(PrivateLink.Of(request.RouteValues["kode"]), cancellation);
        return own.Succeeded ? own.Value.FirstOrDefault() : null;
    }

    /// <summary>
    /// Replaces the link, and shows neither the new one nor the registration. It needs no limit of its own, because
    /// only the mailbox gets the link with which it could be done again.
    /// </summary>
    private async Task<DeskResponse> ReplaceLinkAndLeave(DeskRequest request, CancellationToken cancellation)
    {
        if (request.RouteId<ActivityId>() is not { } id)
        {
            return LostLinkPages.RedirectForInvalidLink(request);
        }

        var activity = grains.Activity(id);
        var command = request.CreateVisitorCommand(SignUpButtons.Leave) with
        {
            By = PrivateLink.Of(request.RouteValues["kode"]),
        };
        if (await FindOwnRegistration(request, cancellation) is not { } ownRegistration)
        {
            var isRepeated = await activity.GetPrivateLinkCreatedByCommand(command, cancellation) is not null;
            return isRepeated
                ? LostLinkPages.RedirectAfterRevokingOwnLink(request)
                : LostLinkPages.RedirectForInvalidLink(request);
        }

        var replaced = await activity.ReplacePrivateLink(command, ownRegistration.Id, cancellation);
        if (!replaced.Succeeded)
        {
            return await renderer.RenderDeskPage<NotLeftPage>(request.Context, request);
        }

        await grains.Mailer.SendQueuedMail(cancellation);
        return LostLinkPages.RedirectAfterRevokingOwnLink(request);
    }

    /// <summary>
    /// For a link that does not work. If this very form has replaced it, the second click of a double click leads to
    /// the new one.
    /// </summary>
    private async Task<DeskResponse> RespondToInvalidLink(DeskRequest request, CancellationToken cancellation)
    {
        var command = request.CreateVisitorCommand() with { By = PrivateLink.Of(request.RouteValues["kode"]) };
        return
            request.HasFormNonce
            && request.RouteId<ActivityId>() is { } id
            && await grains.Activity(id).GetPrivateLinkCreatedByCommand(command, cancellation) is { } code
            ? DeskResponse.Redirect(
                request.Context.UrlWithCurrentLanguage(SignUpPaths.OwnRegistration(id, code)),
                SignUpMessages.LinkReplaced
            )
            : await LostSignUps.ExplainIfRecentlyRestored(grains, renderer, request, cancellation)
                ?? LostLinkPages.RedirectForInvalidLink(request);
    }

    private async Task<DeskResponse> DownloadCertificate(DeskRequest request, CancellationToken cancellation)
    {
        var by = PrivateLink.Of(request.RouteValues["kode"]);
        if (
            request.RouteId<ActivityId>() is not { } id
            || await FindOwnRegistration(request, cancellation) is not { } ownRegistration
        )
        {
            return await RespondToInvalidLink(request, cancellation);
        }

        var certificate = await grains
            .Activity(id)
            .GetCertificate(by, new CertificateQuery(ownRegistration.Id, ActivityFileFormat.Docx), cancellation);
        if (certificate.Succeeded)
        {
            return DeskResponse.WordDocument(certificate.Value.Content) with
            {
                FileName = request.Context.Words.CertificateFile,
            };
        }

        return certificate.Refusal.Kind == RefusalKind.Forbidden
            ? await ShowOwnRegistration(request.WithError(certificate.Refusal), cancellation)
            : DeskResponse.Redirect(
                request.Context.UrlWithCurrentLanguage(SignUpPaths.OwnRegistration(id, request.RouteValues["kode"]))
            );
    }

    /// <summary>
    /// Accepts offered seats, chooses the attendance mode, cancels, replaces the link, or corrects or erases what is
    /// stored.
    /// </summary>
    private async Task<DeskResponse> ChangeOwnRegistration(DeskRequest request, CancellationToken cancellation)
    {
        if (request.PressedButton == SignUpButtons.Leave)
        {
            return await ReplaceLinkAndLeave(request, cancellation);
        }

        var code = request.RouteValues["kode"];
        if (
            request.RouteId<ActivityId>() is not { } id
            || await FindOwnRegistration(request, cancellation) is not { } ownRegistration
        )
        {
            return await RespondToInvalidLink(request, cancellation);
        }

        if (request.IsOverSignUpLimit)
        {
            return await ShowOwnRegistration(request.WithError(request.Context.Words.TooManyAtOnce), cancellation);
        }

        var activity = grains.Activity(id);
        var command = request.CreateVisitorCommand() with { By = PrivateLink.Of(code) };
        var button = request.PressedButton;
        if (button == SignUpButtons.Certificate)
        {
            var certificate = await activity.GetCertificate(
                command.By,
                new CertificateQuery(ownRegistration.Id, ActivityFileFormat.Docx, request.ReadLine("deltaker", 200)),
                cancellation
            );
            return certificate.Succeeded
                ? DeskResponse.WordDocument(certificate.Value.Content) with
                {
                    FileName = request.Context.Words.CertificateFile,
                }
                : await ShowOwnRegistration(request.WithError(certificate.Refusal), cancellation);
        }

        if (button == SignUpButtons.Correct || (button.Length == 0 && request.HasField("navn")))
        {
            return await CorrectRegistration(request, id, ownRegistration, cancellation);
        }

        var changed = button switch
        {
            SignUpButtons.ReplaceLink => await activity.ReplacePrivateLink(command, ownRegistration.Id, cancellation),
            SignUpButtons.Erase => await activity.EraseParticipantDetails(command, ownRegistration.Id, cancellation),
            SignUpButtons.AcceptOffer => await activity.AcceptSeatOffer(command, ownRegistration.Id, cancellation),
            SignUpButtons.Cancel => await activity.CancelRegistration(
                command,
                new RegistrationCancellation(ownRegistration.Id),
                cancellation
            ),
            _ when request.ReadChoices<AttendanceMode>("hvordan") is [var mode] => await activity.ChooseAttendanceMode(
                command,
                ownRegistration.Id,
                mode,
                cancellation
            ),
            _ => request.Context.Words.UnknownButton,
        };
        if (!changed.Succeeded)
        {
            return await ShowOwnRegistration(request.WithError(changed.Refusal), cancellation);
        }

        return button == SignUpButtons.Erase
            ? await renderer.RenderDeskPage<ErasedPage>(request.Context)
            : await RedirectAfterSaving(request, id, changed.Value.PrivateCode, cancellation);
    }

    /// <summary>Corrects the details, and the number of people if that changed.</summary>
    private async Task<DeskResponse> CorrectRegistration(
        DeskRequest request,
        ActivityId id,
        RegistrationView ownRegistration,
        CancellationToken cancellation
    )
    {
        if (request.HasInvalidEmail("epost"))
        {
            return await ShowOwnRegistration(request.WithError(request.Context.Words.WriteWholeAddress), cancellation);
        }

        if (ConflictingAnswers.AddWarning(request, ownRegistration.Details) is { } warned)
        {
            return await ShowOwnRegistration(warned, cancellation);
        }

        var command = request.CreateVisitorCommand() with { By = PrivateLink.Of(request.RouteValues["kode"]) };
        var corrected = await grains
            .Activity(id)
            .CorrectRegistration(
                command,
                new RegistrationCorrection(ownRegistration.Id, request.ReadCorrectedRegistrant(), request.PartySize),
                cancellation
            );
        return corrected.Succeeded
            ? await RedirectAfterSaving(request, id, corrected.Value.PrivateCode, cancellation)
            : await ShowOwnRegistration(request.WithError(corrected.Refusal), cancellation);
    }

    /// <summary>Leads to the participant's page again, at its new link if the request made one.</summary>
    private async Task<DeskResponse> RedirectAfterSaving(
        DeskRequest request,
        ActivityId id,
        string? newCode,
        CancellationToken cancellation
    )
    {
        if (newCode is null)
        {
            return DeskResponse.Redirect(
                request.Context.UrlWithCurrentLanguage(SignUpPaths.OwnRegistration(id, request.RouteValues["kode"])),
                SignUpMessages.Updated
            );
        }

        await grains.Mailer.SendQueuedMail(cancellation);
        return DeskResponse.Redirect(
            request.Context.UrlWithCurrentLanguage(SignUpPaths.OwnRegistration(id, newCode)),
            SignUpMessages.LinkReplaced
        );
    }

    private async Task<DeskResponse> ShowMinutes(DeskRequest request, CancellationToken cancellation)
    {
        var code = request.RouteValues["kode"];
        return
            await FindActivity(request, cancellation) is { } activity
            && (await grains.Minutes(activity.Id).GetMinutes(PrivateLink.Of(code), cancellation)).Value is { } minutes
            ? await renderer.RenderDeskPage<ReadMinutesPage>(request.Context, new MinutesModel(activity, minutes, code))
            : LostLinkPages.RedirectForInvalidLink(request);
    }

    /// <summary>Approves the minutes in the version that was read.</summary>
    private async Task<DeskResponse> ApproveMinutes(DeskRequest request, CancellationToken cancellation)
    {
        var code = request.RouteValues["kode"];
        var agreed = request.RouteId<ActivityId>() is { } id
            ? await grains
                .Minutes(id)
                .ApproveMinutes(
                    request.CreateVisitorCommand() with
                    {
                        By = PrivateLink.Of(code),
                    },
                    request.ReadLine("lest", 64),
                    cancellation
                )
            : null;
        return agreed is { Succeeded: false } refused
            ? await ShowMinutes(request.WithError(refused.Refusal), cancellation)
            : DeskResponse.Redirect(
                request.Context.UrlWithCurrentLanguage(request.Path),
                SignUpMessages.AgreedToMinutes
            );
    }

    private async Task<ActivityView?> FindActivity(DeskRequest request, CancellationToken cancellation) =>
        request.RouteId<ActivityId>() is { } id
            ? (await grains.Activity(id).Get(Caller.Public, cancellation)).Value
            : null;

    private async Task<DeskResponse> RenderSignUpForm(
        DeskRequest request,
        ActivityView activity,
        CancellationToken cancellation
    ) =>
        await renderer.RenderDeskPage<SignUpPage>(
            request.Context,
            new SignUpModel(activity, await LoadOccurrences(activity, cancellation))
        );

    private async Task<ImmutableArray<Occurrence>> LoadOccurrences(
        ActivityView activity,
        CancellationToken cancellation
    ) =>
        await grains.AgendaQueries.ListActivityOccurrences(activity.Id, cancellation) is { Succeeded: true } days
            ? days.Value
            : [];
}
