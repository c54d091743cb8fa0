using System.Collections.Immutable;
using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Attention;
using NetworkBackend.Callers;
using NetworkBackend.Outcomes;
using NetworkBackend.Proceedings;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Restores;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.SignUps;

/// <summary>The model of the form for signing up.</summary>
/// <param name="Days">What the agenda says of its days.</param>
public sealed record SignUpModel(ActivityView Activity, ImmutableArray<Occurrence> Days);

/// <summary>The model of a participant's own page.</summary>
/// <param name="Code">The code of their private link.</param>
/// <param name="HasOpenEvaluation">True while the evaluation is open.</param>
/// <param name="HasMinutes">True if there are minutes that they may read.</param>
/// <param name="Mail">Whether their e-mails arrived.</param>
public sealed record OwnRegistrationModel(
    ActivityView Activity,
    RegistrationView Registration,
    string Code,
    bool HasOpenEvaluation,
    bool HasMinutes,
    MailTrouble Mail
)
{
    /// <summary>What the agenda says of its days.</summary>
    public ImmutableArray<Occurrence> Days { get; init; } = [];

    /// <summary>False if the installation sends no e-mail.</summary>
    public bool HasMail { get; init; }

    /// <summary>True if they can evaluate it. A seat is enough, because not all organisers tick people off.</summary>
    public bool IsAsked =>
        HasOpenEvaluation && (Registration.State == RegistrationState.Registered || Registration.HasAttended);

    /// <summary>True if it is over and nobody has recorded that they came. Then a seat or a place in the queue means nothing any more.</summary>
    public bool IsOverWithoutThem(DateTimeOffset now) =>
        Registration.State is not (RegistrationState.Attended or RegistrationState.Cancelled)
        && (
            Activity.State is ActivityState.Held or ActivityState.Reported
            || (Activity.State != ActivityState.Postponed && Activity.Ends <= now)
        );
}

/// <summary>The model of the minutes page for a participant.</summary>
/// <param name="Code">The code of their private link.</param>
public sealed record MinutesModel(ActivityView Activity, MinutesView Minutes, string Code);

/// <summary>The public registration for activities, with a name and an e-mail address or telephone number.</summary>
internal sealed class SignUpPages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    /// <summary>A hidden field that only programs fill in. Its name means nothing to a browser's autofill.</summary>
    public const string Honeypot = "tillegg";

    // csharpier-ignore
    public ImmutableArray<DeskPage> Pages =>
    [
        new("signUpPage", "GET", SignUpPaths.Form(new("{id}")), Role.None, Show),
        new("signUp", "POST", SignUpPaths.Form(new("{id}")), Role.None, SignUp) { CountsAsSignUp = _ => true, HasPersonalData = true },
        new("ownSignUpPage", "GET", OwnSignUpLinks.Route, Role.None, ShowOwn),
        new("changeOwnSignUp", "POST", OwnSignUpLinks.Route, Role.None, ChangeOwn)
        {
            Buttons = SignUpButtons.All,
            HasPersonalData = true,
            CountsAsSignUp = form => form.ContainsKey("navn") || form["knapp"].Contains(SignUpButtons.ReplaceLink),
        },
        new("ownCertificate", "GET", OwnSignUpLinks.Route.Certificate, Role.None, Certify),
        new("readMinutesPage", "GET", OwnSignUpLinks.Route.Minutes, Role.None, ShowMinutes),
        new("agreeToMinutes", "POST", OwnSignUpLinks.Route.Minutes, Role.None, Agree),
    ];

    private async Task<DeskResponse> Show(DeskRequest request, CancellationToken cancellation) =>
        await Find(request, cancellation) is { } activity
            ? await Form(request, activity, cancellation)
            : DeskResponse.To(request.At.Site.Links.Activities);

    private async Task<DeskResponse> SignUp(DeskRequest request, CancellationToken cancellation)
    {
        if (await Find(request, cancellation) is not { } activity)
        {
            return DeskResponse.To(request.At.Site.Links.Activities);
        }

        if (request.IsOverLimit)
        {
            return await Form(
                request.With($"{request.At.Words.NotSignedUpYet} {request.At.Words.TooManyAtOnce}"),
                activity,
                cancellation
            );
        }

        if (!request.HasFormNumber)
        {
            return await Form(request.With(request.At.Words.OpenFormAgain), activity, cancellation);
        }

        if (request.TextOrNull(Honeypot) is not null)
        {
            var message = $"{request.At.Words.NotSignedUpYet} {request.At.Words.CheckAndSendAgain}";
            return await Form(request.With(message), activity, cancellation);
        }

        var details = request.Registrant() with
        {
            Note = request.TextOrNull("merknad", 1000),
            Answers = request.Answers(),
        };
        var mode =
            activity.Format == ActivityFormat.Digital
                ? AttendanceMode.Digital
                : request.Choice("hvordan", AttendanceMode.Physical);
        NewRegistration registration = new(
            mode,
            Math.Max(1, request.Number("antall") ?? 1),
            ShareOf: null,
            Organisation: null,
            Person: null,
            details
        )
        {
            Language = request.At.Words.Language,
        };
        var signedUp = await grains.Activity(activity.Id).SignUp(request.Command(), registration, cancellation);
        if (!signedUp.Succeeded)
        {
            return await Form(request.With(signedUp.Refusal), activity, cancellation);
        }

        var code = signedUp.Value.PrivateCode!;
        await grains.Mailer.LookNow(cancellation);
        return DeskResponse.To(request.At.Public(SignUpPaths.Own(activity.Id, code)), SignUpMessages.SignedUp);
    }

    private async Task<DeskResponse> ShowOwn(DeskRequest request, CancellationToken cancellation)
    {
        var activity = await Find(request, cancellation);
        var mine = await OwnRegistration(request, cancellation);
        if (activity is null || mine is null)
        {
            return await WithoutRegistration(request, cancellation);
        }

        var code = request.Values["kode"];
        var evaluation = await grains.Evaluation(activity.Id).Get(Caller.Public, cancellation);
        var minutes = await grains.Proceedings(activity.Id).Minutes(PrivateLink.Of(code), cancellation);
        var undelivered = await grains.Attention.Undelivered([mine.Id], cancellation);
        var trouble = undelivered.FirstOrDefault()?.Trouble ?? MailTrouble.None;
        var mail = await grains.Attention.Mail(Caller.Public, activity.Owner, cancellation);
        OwnRegistrationModel model = new(
            activity,
            mine,
            code,
            evaluation.Value is { IsOpen: true },
            minutes.Succeeded,
            trouble
        )
        {
            Days = await Days(activity, cancellation),
            HasMail = mail.IsAvailable,
        };
        return await renderer.Desk<OwnSignUpPage>(request.At, model);
    }

    /// <summary>The registration that the link in the path opens; null if the link does not work.</summary>
    private async Task<RegistrationView?> OwnRegistration(DeskRequest request, CancellationToken cancellation)
    {
        if (request.Id<ActivityId>() is not { } id)
        {
            return null;
        }

        var own = await grains.Activity(id).OwnRegistrations(PrivateLink.Of(request.Values["kode"]), cancellation);
        return own.Succeeded ? own.Value.FirstOrDefault() : null;
    }

    /// <summary>
    /// Replaces the link, and shows neither the new one nor the registration. It needs no limit of its own, because only
    /// the mailbox gets the link with which it could be done again.
    /// </summary>
    private async Task<DeskResponse> Leave(DeskRequest request, CancellationToken cancellation)
    {
        if (request.Id<ActivityId>() is not { } id)
        {
            return LostLinkPages.ForEndedLink(request);
        }

        var activity = grains.Activity(id);
        var command = request.Command(SignUpButtons.Leave) with { By = PrivateLink.Of(request.Values["kode"]) };
        if (await OwnRegistration(request, cancellation) is not { } mine)
        {
            var isRepeated = await activity.PrivateLinkMadeBy(command, cancellation) is not null;
            return isRepeated ? LostLinkPages.AfterLeaving(request) : LostLinkPages.ForEndedLink(request);
        }

        var replaced = await activity.ReplacePrivateLink(command, mine.Id, cancellation);
        if (!replaced.Succeeded)
        {
            return await renderer.Desk<NotLeftPage>(request.At, request);
        }

        await grains.Mailer.LookNow(cancellation);
        return LostLinkPages.AfterLeaving(request);
    }

    /// <summary>For a link that does not work. If this very form has replaced it, the second click of a double click leads to the new one.</summary>
    private async Task<DeskResponse> WithoutRegistration(DeskRequest request, CancellationToken cancellation)
    {
        var command = request.Command() with { By = PrivateLink.Of(request.Values["kode"]) };
        return
            request.HasFormNumber
            && request.Id<ActivityId>() is { } id
            && await grains.Activity(id).PrivateLinkMadeBy(command, cancellation) is { } code
            ? DeskResponse.To(request.At.Public(SignUpPaths.Own(id, code)), SignUpMessages.LinkReplaced)
            : await LostSignUps.Explain(grains, renderer, request, cancellation) ?? LostLinkPages.ForEndedLink(request);
    }

    private async Task<DeskResponse> Certify(DeskRequest request, CancellationToken cancellation)
    {
        var by = PrivateLink.Of(request.Values["kode"]);
        if (request.Id<ActivityId>() is not { } id || await OwnRegistration(request, cancellation) is not { } mine)
        {
            return await WithoutRegistration(request, cancellation);
        }

        var certificate = await grains.Activity(id).Certificate(by, mine.Id, ActivityFileFormat.Docx, cancellation);
        if (certificate.Succeeded)
        {
            return DeskResponse.Word(certificate.Value.Content) with { FileName = request.At.Words.CertificateFile };
        }

        return certificate.Refusal.Kind == RefusalKind.Forbidden
            ? await ShowOwn(request.With(certificate.Refusal), cancellation)
            : DeskResponse.To(request.At.Public(SignUpPaths.Own(id, request.Values["kode"])));
    }

    /// <summary>Accepts offered seats, chooses the attendance mode, cancels, replaces the link, or corrects or erases what is stored.</summary>
    private async Task<DeskResponse> ChangeOwn(DeskRequest request, CancellationToken cancellation)
    {
        if (request.Button == SignUpButtons.Leave)
        {
            return await Leave(request, cancellation);
        }

        var code = request.Values["kode"];
        if (request.Id<ActivityId>() is not { } id || await OwnRegistration(request, cancellation) is not { } mine)
        {
            return await WithoutRegistration(request, cancellation);
        }

        if (request.IsOverLimit)
        {
            return await ShowOwn(request.With(request.At.Words.TooManyAtOnce), cancellation);
        }

        var activity = grains.Activity(id);
        var command = request.Command() with { By = PrivateLink.Of(code) };
        var button = request.Button;
        if (button == SignUpButtons.Certificate)
        {
            var certificate = await activity.CompanionCertificate(
                command.By,
                mine.Id,
                request.Line("deltaker", 200),
                ActivityFileFormat.Docx,
                cancellation
            );
            return certificate.Succeeded
                ? DeskResponse.Word(certificate.Value.Content) with
                {
                    FileName = request.At.Words.CertificateFile,
                }
                : await ShowOwn(request.With(certificate.Refusal), cancellation);
        }

        if (button == SignUpButtons.Correct || (button.Length == 0 && request.Has("navn")))
        {
            return await Correct(request, id, mine, cancellation);
        }

        var changed = button switch
        {
            SignUpButtons.ReplaceLink => await activity.ReplacePrivateLink(command, mine.Id, cancellation),
            SignUpButtons.Erase => await activity.EraseEntry(command, mine.Id, cancellation),
            SignUpButtons.AcceptOffer => await activity.AcceptOffer(command, mine.Id, cancellation),
            SignUpButtons.Cancel => await activity.Cancel(command, mine.Id, cancellation),
            _ when request.Choices<AttendanceMode>("hvordan") is [var mode] => await activity.Choose(
                command,
                mine.Id,
                mode,
                cancellation
            ),
            _ => request.At.Words.UnknownButton,
        };
        if (!changed.Succeeded)
        {
            return await ShowOwn(request.With(changed.Refusal), cancellation);
        }

        return button == SignUpButtons.Erase
            ? await renderer.Desk<ErasedPage>(request.At)
            : await Saved(request, id, changed.Value.PrivateCode, cancellation);
    }

    /// <summary>Corrects the details, and the number of people if that changed.</summary>
    private async Task<DeskResponse> Correct(
        DeskRequest request,
        ActivityId id,
        RegistrationView mine,
        CancellationToken cancellation
    )
    {
        if (request.HasImpossibleEmail("epost"))
        {
            return await ShowOwn(request.With(request.At.Words.WriteWholeAddress), cancellation);
        }

        var command = request.Command() with { By = PrivateLink.Of(request.Values["kode"]) };
        var corrected = await grains
            .Activity(id)
            .CorrectParty(command, mine.Id, request.CorrectedRegistrant(), request.Party, cancellation);
        return corrected.Succeeded
            ? await Saved(request, id, corrected.Value.PrivateCode, cancellation)
            : await ShowOwn(request.With(corrected.Refusal), cancellation);
    }

    /// <summary>Leads to the participant's page again, at its new link if the request made one.</summary>
    private async Task<DeskResponse> Saved(
        DeskRequest request,
        ActivityId id,
        string? newCode,
        CancellationToken cancellation
    )
    {
        if (newCode is null)
        {
            return DeskResponse.To(
                request.At.Public(SignUpPaths.Own(id, request.Values["kode"])),
                SharedMessages.Saved
            );
        }

        await grains.Mailer.LookNow(cancellation);
        return DeskResponse.To(request.At.Public(SignUpPaths.Own(id, newCode)), SignUpMessages.LinkReplaced);
    }

    private async Task<DeskResponse> ShowMinutes(DeskRequest request, CancellationToken cancellation)
    {
        var code = request.Values["kode"];
        return
            await Find(request, cancellation) is { } activity
            && (await grains.Proceedings(activity.Id).Minutes(PrivateLink.Of(code), cancellation)).Value is { } minutes
            ? await renderer.Desk<ReadMinutesPage>(request.At, new MinutesModel(activity, minutes, code))
            : LostLinkPages.ForEndedLink(request);
    }

    /// <summary>Approves the minutes in the version that was read.</summary>
    private async Task<DeskResponse> Agree(DeskRequest request, CancellationToken cancellation)
    {
        var code = request.Values["kode"];
        var agreed = request.Id<ActivityId>() is { } id
            ? await grains
                .Proceedings(id)
                .Agree(request.Command() with { By = PrivateLink.Of(code) }, request.Line("lest", 64), cancellation)
            : null;
        return agreed is { Succeeded: false } refused
            ? await ShowMinutes(request.With(refused.Refusal), cancellation)
            : DeskResponse.To(request.At.Public(request.Path), SignUpMessages.AgreedToMinutes);
    }

    private async Task<ActivityView?> Find(DeskRequest request, CancellationToken cancellation) =>
        request.Id<ActivityId>() is { } id ? (await grains.Activity(id).Get(Caller.Public, cancellation)).Value : null;

    private async Task<DeskResponse> Form(DeskRequest request, ActivityView activity, CancellationToken cancellation) =>
        await renderer.Desk<SignUpPage>(request.At, new SignUpModel(activity, await Days(activity, cancellation)));

    private async Task<ImmutableArray<Occurrence>> Days(ActivityView activity, CancellationToken cancellation) =>
        await grains.AgendaQueries.OfActivity(activity.Id, cancellation) is { Succeeded: true } days ? days.Value : [];
}
