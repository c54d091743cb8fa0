using NetworkBackend.Activities;
using NetworkBackend.Web.Desk.Activities.Editing;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.SignUps;
using static NetworkBackend.Web.Desk.Layout.DeskHandlers;

namespace NetworkBackend.Web.Desk.Activities.Attendance;

/// <summary>The attendance list: records who attends, and adds participants who did not register.</summary>
internal sealed class AttendanceListPages(IGrainFactory grains, PageRenderer renderer, AttendanceListReader reader)
    : IDeskSection
{
    // csharpier-ignore
    public ImmutableArray<DeskPage> Pages =>
    [
        new("doorPage", "GET", ActivityLinks.Route.AttendanceList, Role.Editor, Show) { NeedsRecentSignIn = true },
        new("changeDoorList", "POST", ActivityLinks.Route.AttendanceList, Role.Editor,
            WithRouteItemOrRedirect<ActivityId>(ApplyButton))
        {
            NeedsRecentSignIn = true,
            DropsFormFromHistory = true,
            AllowedButtonValues = AttendanceButtons.All,
        },
    ];

    private Task<DeskResponse> Show(DeskRequest request, CancellationToken cancellation) =>
        Show(request, null, cancellation);

    private async Task<DeskResponse> Show(
        DeskRequest request,
        (RegistrationId Of, string Code)? privateLink,
        CancellationToken cancellation
    )
    {
        if (request.RouteId<ActivityId>() is not { } id)
        {
            return DeskResponse.Redirect(request.Context.Links.Activities);
        }

        if (await reader.ReadList(request, id, cancellation) is not { } list)
        {
            return DeskResponse.Redirect(request.Context.Links.Activity(id));
        }

        var context = await ParticipantConfirmation.Complete(
            ActivitySaveFeedback.WithFullSuccessMessage(request),
            id,
            list.Registrations,
            cancellation
        );
        return await renderer.RenderDeskPage<AttendanceListPage>(
            context,
            list with
            {
                RequestedSeatLink = privateLink,
            }
        );
    }

    private Task<DeskResponse> ApplyButton(DeskRequest request, ActivityId id, CancellationToken cancellation)
    {
        var button = AttendanceButtons.PressedIn(request);
        var hasImpossibleEmail = button is AttendanceButtons.Add or AttendanceButtons.AddArrived
            ? request.ReadRegistrant().Email is not null && request.HasInvalidEmail("kontakt")
            : request.HasInvalidEmail("epost");
        if (hasImpossibleEmail)
        {
            return Show(request.WithError(request.Context.Words.WriteWholeAddress), cancellation);
        }

        return (button, AttendanceListAddress.Read(request, id).Person) switch
        {
            (AttendanceButtons.ShowLink or AttendanceButtons.ReplaceLink, { } person) => ShowOrReplacePrivateLink(
                request,
                grains.Activity(id),
                person,
                cancellation
            ),
            (AttendanceButtons.Correct, { } person) => CorrectRegistration(request, id, person, cancellation),
            _ => SendCommand(request, id, cancellation),
        };
    }

    private async Task<DeskResponse> SendCommand(DeskRequest request, ActivityId id, CancellationToken cancellation)
    {
        var address = AttendanceListAddress.Read(request, id);
        AttendanceCommands commands = new(request, grains.Activity(id), grains.NotificationSettings, address);
        var outcome = await commands.Send(cancellation);
        if (!outcome.Succeeded)
        {
            return await Show(request.WithError(outcome.Refusal), cancellation);
        }

        if (
            AttendanceButtons.WantsOnlyRow(request)
            && address.Person is { } person
            && await reader.ReadRow(request, id, person, cancellation) is { } row
        )
        {
            return await renderer.RenderDeskPage<TickedRow>(request.Context, row);
        }

        return outcome.Value;
    }

    private async Task<DeskResponse> ShowOrReplacePrivateLink(
        DeskRequest request,
        IActivityGrain activity,
        RegistrationId registrationId,
        CancellationToken cancellation
    )
    {
        var code =
            request.PressedButton == AttendanceButtons.ShowLink
                ? await activity.RevealPrivateLink(request.CreateCommand(), registrationId, cancellation)
                : (await activity.ReplacePrivateLink(request.CreateCommand(), registrationId, cancellation)).Select(
                    it => it.PrivateCode!
                );
        await grains.Mailer.SendQueuedMail(cancellation);
        return code.Succeeded
            ? await Show(request, (registrationId, code.Value), cancellation)
            : await Show(request.WithError(code.Refusal), cancellation);
    }

    private async Task<DeskResponse> CorrectRegistration(
        DeskRequest request,
        ActivityId id,
        RegistrationId registrationId,
        CancellationToken cancellation
    )
    {
        var stored = await grains.Activity(id).GetRegistration(request.By, registrationId, cancellation);
        if (ConflictingAnswers.AddWarning(request, stored.Value?.Details) is { } warned)
        {
            // The warning stands above the whole list.
            var warning = $"{stored.Value?.Details?.Name}: {warned.Context.ErrorMessage}";
            return await Show(warned.WithError(warning), cancellation);
        }

        var corrected = await grains
            .Activity(id)
            .CorrectRegistration(
                request.CreateCommand(),
                new RegistrationCorrection(registrationId, request.ReadCorrectedRegistrant(), request.PartySize),
                cancellation
            );
        if (corrected.Refusal is { } refusal)
        {
            return await Show(request.WithError(refusal), cancellation);
        }

        await grains.Mailer.SendQueuedMail(cancellation);
        return ParticipantConfirmation.Redirect(
            AttendanceListAddress.Read(request, id).ListUrl,
            corrected.Value!,
            corrected.Value!.PrivateCode is null ? ActivityMessages.ParticipantCorrected : ActivityMessages.LinkReplaced
        );
    }
}
