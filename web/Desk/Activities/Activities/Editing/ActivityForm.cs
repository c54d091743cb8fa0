using NetworkBackend.Activities;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Offerings;
using NetworkBackend.Updates;
using NetworkBackend.Web.Activities;
using NetworkBackend.Web.Consultations;
using NetworkBackend.Web.Desk.Activities.Changes;
using NetworkBackend.Web.Desk.Activities.Locations;
using NetworkBackend.Web.Desk.Activities.Schedules;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Networks;
using NetworkBackend.Web.Desk.Offerings;
using NetworkBackend.Web.Desk.UnsavedTexts;
using NetworkBackend.Web.Desk.Updates;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Offerings;
using NetworkBackend.Web.SignUps;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Web.Desk.Activities.Editing;

/// <summary>The fields of an activity: what, when, where, how people join, and with whom.</summary>
internal static class ActivityForm
{
    /// <summary>The choices of who finds an activity.</summary>
    public const string Everybody = "alle",
        WithLink = "lenke";

    /// <param name="request">The request, with what is typed and not saved.</param>
    /// <param name="activity">The stored activity; null for a new one.</param>
    /// <param name="networks">The networks that the form offers.</param>
    public static Form<ActivityProfile> Build(
        DeskRequest request,
        ActivityView? activity,
        NetworkChoice? networks = null
    )
    {
        var words = request.Context.Words;
        var profile = activity?.Profile ?? BlankProfile(request.Context);
        var isDraft = activity is null or { State: ActivityState.Proposed };
        Form<ActivityProfile> form = new(profile)
        {
            StoredVersion = activity?.Revision ?? 0,
            EventStreamKey = ("activity", $"{activity?.Id}"),
            VersionHistoryKey = new(ActivityVersions.Name, $"{activity?.Id}"),
            IsPublic = !isDraft,
            IsPublishRequest = IsPublishRequest,
            IsPublicAfterRequest = it => !isDraft || IsPublishRequest(it),
        };
        form.AddText(ActivityProfileFields.Title, words.Title, "tittel")
            .AddText(ActivityProfileFields.Summary, request.Context.Site.Words.WhatHappens, "om")
            .Add(Field.Hidden("tilbud", profile.Offering?.Value), WithOfferingFromForm)
            .Add(
                OriginalTextDigests.HiddenDigestField(
                    activity?.Programme.SelectMany(it => ShownSessionFields.All.Values(it)) ?? []
                )
            )
            .BeginFold(Form.Unplaced)
            .AddFields(new ScheduleFields(request, activity).Fields)
            .Add(Field.ForDeclaredText(ScheduleChangeFields.Reason, words.WhyTold, "grunn") with { IsRequired = false })
            .Add(networks?.SingleChoiceField(request.Context, profile.Network), (activityProfile, submittedRequest) =>
                activityProfile with
                {
                    Network = NetworkChoice.ReadChosen(submittedRequest),
                }
            );
        AddLocationFields(form, request, activity);
        AddAccessFields(form, words, activity);
        AddPartnerFields(form, request, activity);
        AddOptionalFields(form.BeginFold(words.MoreChoices), request.Context, activity, profile);
        return form.BeginFold(Form.Unplaced);
    }

    public static bool IsPublishRequest(DeskRequest request) => request.PressedButton == ActivityButtons.Publish;

    private static void AddLocationFields(Form<ActivityProfile> form, DeskRequest request, ActivityView? activity)
    {
        var words = request.Context.Words;

        // A place that a restore has brought back is not filled in, so that nobody confirms it unread.
        var knownActivity = activity is { Doubts.IsScheduleLost: true } ? null : activity;
        List<(string, string)> formats = [("Physical", words.No), ("Hybrid", words.OnlineToo)];
        if (request.ReadText("format") == "Digital")
        {
            formats.Add(("Digital", words.OnlyOnline)); // unsaved text of release 0.6
        }

        var format = activity?.Format == ActivityFormat.Hybrid ? "Hybrid" : "Physical";
        form.Add(LocationField.ToActivityField(request, knownActivity), WithLocation)
            .AddText(ActivityProfileFields.Place, words.RoomOrAddress, "sted", field =>
                field with
                {
                    StoredValues = knownActivity?.Profile.Place ?? "",
                }
            )
            .Add(Field.Radios(words.CanPeopleJoinOnline, "format", formats, format))
            .Add(Field.ForDeclaredText(NewActivityFields.Meeting, words.MeetingLink, "mote", activity?.Meeting));

        ActivityProfile WithLocation(ActivityProfile profile, DeskRequest submittedRequest) =>
            profile with
            {
                Location = LocationField.Read(submittedRequest) ?? profile.Location,
                Place = knownActivity?.Profile.Place,
            };
    }

    private static void AddAccessFields(Form<ActivityProfile> form, DeskWords words, ActivityView? activity)
    {
        var ways = Field.EnumOptions<OfferingAccess>(words.LabelOf);
        var online = activity?.Format == ActivityFormat.Hybrid ? activity.Pools.LastOrDefault() : null;
        var questions = (activity?.Profile.Questions ?? []).Select(it => $"{it}");
        form.Add(
                Field.Radios(words.HowToJoin, "adgang", ways, activity?.Profile.Access?.ToString()),
                WithAccessFromForm
            )
            .Add(Field.Number(words.HowManySeats, "plasser", activity?.Pools.FirstOrDefault()?.Capacity))
            .Add(Field.Number(words.SeatsOnline, "nettplasser", online?.Capacity))
            .Add(Field.Date(words.SignUpUntil, "frist", activity?.SignUpUntil))
            .AddText(ActivityProfileFields.SignUpUrl, words.SignUpOnOtherSite, "pamelding")
            .Add(
                Field.Checkboxes(
                    words.WhatToAsk,
                    "sporsmal",
                    Field.EnumOptions<SignUpQuestion>(words.LabelOf),
                    questions
                ),
                (it, request) => it with { Questions = request.ReadChoices<SignUpQuestion>("sporsmal") }
            );
    }

    private static void AddPartnerFields(Form<ActivityProfile> form, DeskRequest request, ActivityView? activity)
    {
        var at = request.Context;
        var stored = (activity?.Profile.Partners ?? []).Select(it => it.Id.Value).ToArray();
        var partners = at
            .PartnerOptions.IntersectBy(stored.Concat(request.SubmittedFields["partner"]), it => it.Value)
            .ToArray();
        var askedConsents = (activity?.OrganisersAndMembers() ?? []).Where(it =>
            it.Consent is not (ConsentState.Declined or ConsentState.Withdrawn)
        );
        var others = at.OtherOrganisationOptions.ExceptBy(askedConsents.Select(it => it.Id.Value), it => it.Value);
        form.Add(Field.OrganisationCheckboxes(at.Words.WithWhom, "spor", others.Except(partners)))
            .Add(PartnerOnlyCheckboxes(request))
            .Add(Field.Checkboxes(at.Words.WhoContributes, "partner", partners, stored), WithPartnersFromForm);
    }

    /// <summary>A box for each chosen member. Without a script, one box stands for those yet to be chosen.</summary>
    private static Field PartnerOnlyCheckboxes(DeskRequest request)
    {
        var at = request.Context;
        var boxes = request
            .TickedMembers("spor")
            .Select(it => (it.Value, at.Words.PartnerOnlyLabel(at.Site.NameOf(it))))
            .ToList();
        if (
            boxes.Count == 0
            || request.SubmittedFields[SubmittedActivityForm.OnlyNames].Contains(SubmittedActivityForm.AllMembers)
        )
        {
            boxes.Insert(0, (SubmittedActivityForm.AllMembers, at.Words.OnlyNameMembers));
        }

        return Field.Checkboxes("", SubmittedActivityForm.OnlyNames, boxes);
    }

    private static void AddOptionalFields(
        Form<ActivityProfile> form,
        DeskContext at,
        ActivityView? activity,
        ActivityProfile profile
    )
    {
        var words = at.Words;
        var programme = Field.TextArea(words.ProgrammeHint, "program") with { IsPublic = true };
        if (activity is not null)
        {
            programme = programme with
            {
                StoredValues = ProgrammeLines.Format(activity, words),
                ValueInEachLanguage = [.. SiteWords.All.Select(it => ProgrammeLines.Format(activity, it))],
            };
        }

        var reason = Field.ForDeclaredText(
            ScheduleChangeFields.Reason,
            words.LastReason,
            "siste-grunn",
            activity?.Reason
        );
        var kinds = Field.EnumOptions<ActivityKind>(at.Site.Words.DisplayName);
        var shares =
            from centre in activity is null ? [] : ActivitySeats.CentresWithShareField(activity)
            let held = activity!.Pools[0].Shares.FirstOrDefault(it => it.Centre == centre)?.Seats
            select Field.Number(at.Site.NameOf(centre), $"holdt-{centre}", held, min: 0);
        form.AddText(ActivityProfileFields.Price, at.Site.Words.Price, "pris")
            .Add(Field.ForDeclaredText(NewActivityFields.Welcome, words.WhoMeetsPeople, "mottak", activity?.Welcome))
            .Add(programme)
            .Add(activity?.Reason is null ? null : reason)
            .Add(
                Field.Radios(
                    words.WhoFindsIt,
                    "synlig",
                    [(Everybody, words.Everybody), (WithLink, words.OnlyWithLink)],
                    activity is { IsUnlisted: true } ? WithLink : Everybody
                )
            )
            .Add(Field.Select(words.WhatKindOfActivity, "slag", kinds, $"{profile.Kind}"), (activityProfile, request) =>
                activityProfile with
                {
                    Kind = request.ReadChoice("slag", activityProfile.Kind),
                }
            )
            .AddTags(ActivityProfileFields.Tags, words)
            .AddTopics(at, profile.Topics, (it, topics) => it with { Topics = topics })
            .Add(Field.Number(words.CertificateAfter, "bevis", activity?.CertificateAfter, max: 366))
            .BeginFold(words.KeepSeats)
            .AddFields(shares);
    }

    private static ActivityProfile WithOfferingFromForm(ActivityProfile profile, DeskRequest request) =>
        profile with
        {
            Offering = OfferingId.TryFrom(request.ReadText("tilbud"), out var offering) ? offering : null,
        };

    private static ActivityProfile WithAccessFromForm(ActivityProfile profile, DeskRequest request) =>
        request.ReadChoices<OfferingAccess>("adgang") is [var access] ? profile with { Access = access } : profile;

    private static ActivityProfile BlankProfile(DeskContext at) =>
        new(
            ActivityKind.Gathering,
            Title: "",
            at.LanguageOfNewText == "nn" ? "nn" : at.Words.Language,
            Summary: null,
            Series: null,
            Network: null,
            Place: null,
            Url: null,
            FundingStatus.NotNeeded,
            Topics: [],
            Partners: []
        );

    /// <summary>Partners from before keep their role, and centres stay, because the form does not list them.</summary>
    private static ActivityProfile WithPartnersFromForm(ActivityProfile profile, DeskRequest request)
    {
        var byTick = request.Context.Site.MemberOrganisations.ToLookup(
            it => request.SubmittedFields["partner"].Contains(it.Id.Value),
            it => it.Id
        );
        var added = byTick[true]
            .Except(profile.Partners.Select(it => it.Id))
            .Select(it => new ActivityPartner(it, PartnerRole.Supporter));
        return profile with { Partners = [.. profile.Partners.Where(it => !byTick[false].Contains(it.Id)), .. added] };
    }
}
