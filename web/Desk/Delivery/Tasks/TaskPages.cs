using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Networks;
using NetworkBackend.Notifications;
using NetworkBackend.Offerings;
using NetworkBackend.OpeningHours;
using NetworkBackend.StaffTasks;
using NetworkBackend.Updates;
using NetworkBackend.Web.Desk.Account;
using NetworkBackend.Web.Desk.Activities;
using NetworkBackend.Web.Desk.Agendas;
using NetworkBackend.Web.Desk.Centres;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Offerings;
using NetworkBackend.Web.Desk.OpeningHours;
using NetworkBackend.Web.Desk.UnsavedTexts;
using NetworkBackend.Web.Desk.Updates;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Tasks;

/// <summary>The model of the task list.</summary>
/// <param name="Tasks">The tasks, in the <see cref="TaskOrder"/>.</param>
/// <param name="UnseenTaskNames">The names of tasks that are new to the caller.</param>
public sealed record TaskListModel(ImmutableArray<StaffTask> Tasks, ImmutableArray<string> UnseenTaskNames)
{
    /// <summary>Today's hours and programme; null if the tasks were refused.</summary>
    public TodayModel? Today { get; init; }

    /// <summary>How the caller can sign in next time; null if the tasks were refused.</summary>
    public NextSignInOptions? NextSignIn { get; init; }

    /// <summary>
    /// What other centres answered about the organisation's own updates, as far as nobody has read it.
    /// </summary>
    public ImmutableDictionary<UpdateId, ImmutableArray<CentreConsent>> UnreadConsentAnswers { get; init; } =
        ImmutableDictionary<UpdateId, ImmutableArray<CentreConsent>>.Empty;

    /// <summary>What a leader has to enter before people can find the centre, with the page for each.</summary>
    public ImmutableArray<(string Title, string Page)> SetupTasks { get; init; } = [];

    /// <summary>True for a centre, and for a member with a network in which it may post.</summary>
    public bool MayPostNews { get; init; }

    /// <summary>The key of the success message, which says what the caller has just done.</summary>
    public string? SuccessMessageKey { get; init; }

    /// <summary>A link to what the organisation has just accepted; null for none.</summary>
    public (string Address, string Label)? LinkToAcceptedItem { get; init; }

    /// <inheritdoc cref="UnsavedTextSubjects.Load"/>
    public ImmutableDictionary<string, string> SubjectsOfUnsavedTexts { get; init; } =
        ImmutableDictionary<string, string>.Empty;

    /// <summary>The caller's e-mail preferences.</summary>
    public MailChoice? MailPreferences { get; init; }

    /// <summary>The offerings that the centre is asked about, so that somebody can confirm them here.</summary>
    public ImmutableDictionary<OfferingId, OfferingFacts> OfferingsToConfirm { get; init; } =
        ImmutableDictionary<OfferingId, OfferingFacts>.Empty;

    /// <summary>The activities that another organiser has changed.</summary>
    public ImmutableDictionary<ActivityId, ActivityView> ChangedActivities { get; init; } =
        ImmutableDictionary<ActivityId, ActivityView>.Empty;

    /// <summary>What the organisation is asked about as a partner or a host.</summary>
    public ImmutableArray<Mention> MentionsToAnswer { get; init; } = [];

    /// <inheritdoc cref="CallTasks.FindMerged"/>
    public ILookup<string, StaffTask> MergedCalls { get; init; } = CallTasks.FindMerged([]);

    /// <summary>The number of tasks for which the page has no room.</summary>
    public int TaskCountBeyondPage { get; init; }

    /// <summary>What others have lately written for the members of its networks. The site does not show it.</summary>
    public ImmutableArray<UpdateSummary> UpdatesForMembers { get; init; } = [];

    /// <summary>The open networks that the organisation is in.</summary>
    public ImmutableArray<NetworkView> Networks { get; init; } = [];
}

/// <summary>An organisation's first page with its tasks, and the responses that need no page of their own.</summary>
internal sealed class TaskPages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    private const int MaxTasks = 100;
    private const int DaysOfNews = 7;
    private const string AcceptedParameter = "svart";

    /// <summary>The answers to further updates show on their own pages.</summary>
    private const int MaxAnsweredUpdates = 20;

    public static DeskMenuEntry MenuEntry { get; } =
        new(1, links => links.HomePath, at => at.Words.TodayLabel)
        {
            HelpTopics = words => words.HelpWithTasks,
            Icon = DeskIcon.Tasks,
            IsVisibleTo = _ => true,
        };

    public ImmutableArray<DeskPage> Pages =>
        [
            new("tasksPage", "GET", DeskLinks.Routes.HomePath, Role.Reader, Show),
            new(
                "answerActivity",
                "POST",
                ActivityLinks.Route.AnswerInvitationPath,
                Role.Editor,
                AnswerActivityInvitation
            )
            {
                ButtonName = "svar",
                AllowedButtonValues = OrganiserButtons.Answers,
            },
        ];

    /// <summary>Leads back to the tasks, with a link to the update or activity that was accepted.</summary>
    public static DeskResponse RedirectAfterAccepting(DeskContext at, string id) =>
        DeskResponse.Redirect($"{at.HomePath}?{AcceptedParameter}={id}", SharedMessages.Accepted);

    public async Task<DeskResponse> Show(DeskRequest request, CancellationToken cancellation)
    {
        var tasks = await grains.StaffTaskQueries.List(
            request.By,
            request.Organisation,
            null,
            int.MaxValue,
            cancellation
        );
        if (!tasks.Succeeded)
        {
            return await renderer.RenderDeskPage<TasksPage>(
                request.Context.WithError(tasks.Refusal),
                new TaskListModel(Tasks: [], UnseenTaskNames: [])
            );
        }

        var today = TodayModel.Load(request, cancellation);

        // The correction that comes with an erasure opens the same page, and would play it down.
        var erasedFrom = tasks.Value.Where(it => it.Type == TaskTypes.Erasure).Select(it => it.Update).ToHashSet();
        tasks = tasks.Select(all =>
            all.RemoveAll(it => it.Type == TaskTypes.Corrected && erasedFrom.Contains(it.Update))
        );

        // Invitations have no deadline, so the query has them last.
        ImmutableArray<StaffTask> shownTasks = [.. TaskOrder.Sort(tasks.Value).Take(MaxTasks)];
        var mergedCalls = CallTasks.FindMerged(shownTasks);
        var networks = await LoadJoinedNetworks(request, cancellation);
        var unseen = await grains.NotificationSettings.MarkTasksAsSeen(
            request.By,
            request.Organisation,
            [.. shownTasks.Select(task => task.Name)],
            cancellation
        );
        var mail = await grains.NotificationSettings.GetMailPreferences(request.By, request.Organisation, cancellation);
        return await renderer.RenderDeskPage<TasksPage>(
            request.Context,
            new TaskListModel(shownTasks.RemoveRange(mergedCalls.SelectMany(it => it)), unseen)
            {
                Today = await today,
                MergedCalls = mergedCalls,
                MailPreferences = mail,
                SubjectsOfUnsavedTexts = await UnsavedTextSubjects.Load(request, grains, cancellation),
                NextSignIn = await NextSignInOptions.Load(request, grains, cancellation),
                UnreadConsentAnswers = await LoadConsentAnswers(request, shownTasks, cancellation),
                OfferingsToConfirm = await LoadOfferingsToConfirm(request, shownTasks, cancellation),
                TaskCountBeyondPage = tasks.Value.Length - shownTasks.Length,
                Networks = networks,
                UpdatesForMembers = networks.IsEmpty
                    ? []
                    : await LoadUpdatesForMembers(request, networks, cancellation),
                MayPostNews =
                    request.Context.IsCentre
                    || await grains.NetworkQueries.ListOpenForNews(request.Organisation, cancellation) is not [],
                SuccessMessageKey = request.Query[DeskResponse.DoneParameter],
                LinkToAcceptedItem = await LinkToAccepted(request, cancellation),
                SetupTasks = request.Context is { MayManageStaff: true, IsCentre: true }
                    ? await LoadSetupTasks(request.Context, cancellation)
                    : [],
                ChangedActivities = await LoadChangedActivities(request, shownTasks, cancellation),
                MentionsToAnswer = shownTasks.Any(task => task.Mention is not null)
                    ? await grains.PartnerConsent.List(
                        request.By,
                        request.Organisation,
                        MentionState.Unanswered,
                        cancellation
                    )
                    : [],
            }
        );
    }

    private async Task<(string, string)?> LinkToAccepted(DeskRequest request, CancellationToken cancellation)
    {
        var at = request.Context;
        if (ActivityId.TryFrom(request.Query[AcceptedParameter], out var activity))
        {
            return (at.Links.Activity(activity), at.Words.SeeAcceptedActivity);
        }

        if (!UpdateId.TryFrom(request.Query[AcceptedParameter], out var id))
        {
            return null;
        }

        var update = (await grains.Update(id).Get(request.By, cancellation)).Value;
        return update is { State: UpdateState.Published, Content.Audience: Audience.Public }
            ? (at.Site.Links.PathOf(id, at.ChooseTranslation(update.Content.Texts)?.Title), at.Words.SeeAcceptedUpdate)
            : (at.Links.Update(id), at.Words.SeeAcceptedUpdate);
    }

    private async Task<ImmutableArray<NetworkView>> LoadJoinedNetworks(
        DeskRequest request,
        CancellationToken cancellation
    )
    {
        var memberships = await grains.NetworkQueries.ListMembershipsOfOrganisation(request.Organisation, cancellation);
        var joined = memberships.Where(it => it.State == MembershipState.Active).Select(it => it.Network);
        return [.. request.Context.Site.Networks.Where(it => !it.IsClosed).IntersectBy(joined, it => it.Id)];
    }

    private async Task<ImmutableArray<UpdateSummary>> LoadUpdatesForMembers(
        DeskRequest request,
        ImmutableArray<NetworkView> networks,
        CancellationToken cancellation
    )
    {
        var filter = UpdateFilter.Published with
        {
            From = request.Context.Site.Now.AddDays(-DaysOfNews),
            Selection = new() { Networks = [.. networks.Select(it => it.Id)] },
        };
        var news = await grains.UpdateQueries.List(request.By, filter, before: null, MaxTasks, cancellation);
        var ofOthers = news.Where(it => it.Update.Owner != request.Organisation && !it.Texts.IsEmpty);
        return [.. ofOthers.Where(it => it.Update.Content.Audience == Audience.Members)];
    }

    private async Task<ImmutableArray<(string, string)>> LoadSetupTasks(DeskContext at, CancellationToken cancellation)
    {
        var contact = (await grains.CentreQueries.GetForDisplay(at.Organisation!.Value, cancellation))?.Profile.Contact;
        var hours = (await grains.Hours(at.Organisation.Value).Get(cancellation)).Value?.Hours;

        // A centre that nobody can walk into may keep its address to itself.
        var isReachable =
            contact?.Telephone is not null && (contact.Address is not null || hours is { Visits: not Visits.WalkIn });
        ImmutableArray<(string, string)> tasks = isReachable ? [] : [(at.Words.GiveContact, at.Links.CentreProfile)];
        tasks = hours is null ? tasks.Add((at.Words.GiveHours, at.Links.Hours)) : tasks;
        return await HasProgramme(at, cancellation)
            ? tasks
            : tasks.Add((at.Words.GiveProgramme, at.Links.ImportOfferings));
    }

    private async Task<bool> HasProgramme(DeskContext at, CancellationToken cancellation)
    {
        var offerings = await grains.OfferingQueries.List(at.By, at.Organisation, null, 1, cancellation);
        if (!offerings.IsEmpty)
        {
            return true;
        }

        ActivityFilter own = new(at.Organisation, Network: null, Kind: null, State: null, From: null, To: null);
        var activities = await grains.ActivityQueries.List(at.By, own, null, 1, cancellation);
        return !activities.IsEmpty;
    }

    private async Task<ImmutableDictionary<ActivityId, ActivityView>> LoadChangedActivities(
        DeskRequest request,
        ImmutableArray<StaffTask> tasks,
        CancellationToken cancellation
    )
    {
        var reshaped = await Task.WhenAll(
            tasks
                .Where(task => task.Type == TaskTypes.Reshaped)
                .Select(task => grains.Activity(task.Activity!.Value).Get(request.By, cancellation))
        );
        return reshaped.Select(one => one.Value).OfType<ActivityView>().ToImmutableDictionary(one => one.Id);
    }

    private async Task<ImmutableDictionary<OfferingId, OfferingFacts>> LoadOfferingsToConfirm(
        DeskRequest request,
        ImmutableArray<StaffTask> tasks,
        CancellationToken cancellation
    )
    {
        var ids = tasks.Select(task => task.Offering).OfType<OfferingId>().Distinct();
        var asked = await Task.WhenAll(ids.Select(id => grains.Offering(id).Get(request.By, cancellation)));
        return asked
            .Select(one => one.Value)
            .OfType<OfferingView>()
            .ToImmutableDictionary(one => one.Id, one => one.Facts);
    }

    private async Task<ImmutableDictionary<UpdateId, ImmutableArray<CentreConsent>>> LoadConsentAnswers(
        DeskRequest request,
        ImmutableArray<StaffTask> tasks,
        CancellationToken cancellation
    )
    {
        var answered = await Task.WhenAll(
            tasks
                .Where(task => task.Type == TaskTypes.Answered)
                .Take(MaxAnsweredUpdates)
                .Select(task => grains.Update(task.Update!.Value).Get(request.By, cancellation))
        );
        return answered
            .Select(one => one.Value)
            .OfType<UpdateView>()
            .ToImmutableDictionary(
                one => one.Id,
                one => one.Centres.Where(centre => one.Answered.Contains(centre.Id)).ToImmutableArray()
            );
    }

    /// <summary>Accepts or declines to co-organise an activity, or says that a change of it was seen.</summary>
    private async Task<DeskResponse> AnswerActivityInvitation(DeskRequest request, CancellationToken cancellation)
    {
        var button = request.ReadText("svar");
        if (request.RouteId<ActivityId>() is not { } id || !OrganiserButtons.Answers.Contains(button))
        {
            return DeskResponse.Redirect(request.Context.HomePath);
        }

        var activity = grains.Activity(id);
        if (button == OrganiserButtons.AcknowledgeRemoval)
        {
            var refusal = await activity.AcknowledgeOwnRemoval(
                request.CreateCommand(),
                request.Organisation,
                cancellation
            );
            return refusal is null
                ? DeskResponse.Redirect(request.Context.HomePath)
                : await Show(request.WithError(refusal), cancellation);
        }

        var answer = button switch
        {
            OrganiserButtons.Accept or OrganiserButtons.Decline => await activity.AnswerInvitation(
                request.CreateCommand(),
                request.Organisation,
                accepts: button == OrganiserButtons.Accept,
                cancellation
            ),
            _ => await activity.AcknowledgeFormatOrScheduleChange(
                request.CreateCommand(),
                request.Organisation,
                request.ReadNumber("versjon") ?? 0,
                cancellation
            ),
        };
        return button switch
        {
            _ when !answer.Succeeded => await Show(request.WithError(answer.Refusal), cancellation),
            OrganiserButtons.Accept => RedirectAfterAcceptingActivity(request.Context, answer.Value),
            OrganiserButtons.Decline => await RedirectAfterDecliningActivity(
                request.Context,
                answer.Value,
                cancellation
            ),
            _ => DeskResponse.Redirect(request.Context.HomePath),
        };
    }

    /// <summary>A host or partner whose invitation was taken back meanwhile has only agreed to be named.</summary>
    private static DeskResponse RedirectAfterAcceptingActivity(DeskContext at, ActivityView activity)
    {
        var consent = activity.OrganisersAndMembers().FirstOrDefault(it => it.Id == at.Organisation)?.Consent;
        return consent is ConsentState.Owner or ConsentState.Accepted
            ? RedirectAfterAccepting(at, activity.Id.Value)
            : DeskResponse.Redirect(at.Links.Mentions, ActivityMessages.AcceptedOnlyAsHostOrPartner);
    }

    /// <summary>Leads a host to the page where it can still lend its venue.</summary>
    private async Task<DeskResponse> RedirectAfterDecliningActivity(
        DeskContext at,
        ActivityView activity,
        CancellationToken cancellation
    )
    {
        var doubtful = await grains.AgendaQueries.ListUncertainOccurrences([activity], cancellation);
        return doubtful.Any(it => it.Cause == OccurrenceCause.HostDeclined && it.Place.House == at.Organisation)
            ? DeskResponse.Redirect(at.Links.Mentions, ActivityMessages.DeclinedAsHost)
            : DeskResponse.Redirect(at.HomePath, ActivityMessages.Declined);
    }
}
