using NetworkBackend.Activities;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Offerings;
using NetworkBackend.Web.Activities;
using NetworkBackend.Web.Consultations;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Networks;
using NetworkBackend.Web.Desk.Offerings;
using NetworkBackend.Web.Desk.SignUps;
using NetworkBackend.Web.Desk.UnsavedTexts;
using NetworkBackend.Web.Desk.Updates;
using NetworkBackend.Web.Offerings;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Web.Desk.Activities;

/// <summary>The fields of an activity.</summary>
internal static class ActivityForm
{
    /// <summary>The choices of who finds an activity.</summary>
    public const string Everybody = "alle", WithLink = "lenke";

    /// <param name="request">The request.</param>
    /// <param name="activity">The stored activity; null for a new one.</param>
    /// <param name="networks">The networks that the form offers.</param>
    public static Form<ActivityProfile> Of(DeskRequest request, ActivityView? activity, NetworkChoice? networks = null)
    {
        var (at, words, site) = (request.At, request.At.Words, request.At.Site.Words);
        var (profile, isDraft) = (activity?.Profile ?? Blank(at), activity is null or { State: ActivityState.Proposed });
        var (seats, online) = (activity?.Pools.FirstOrDefault(), activity?.Pools.FirstOrDefault(it => it.Mode == AttendanceMode.Digital));
        var time = Field.Group("", Field.DateTime(words.Begins, "fra", activity?.Starts), Field.DateTime(words.Ends, "til", activity?.Ends));
        var shares =
            from centre in activity is { Organisers.Length: > 1 } && seats is not null ? activity.Organisers : []
            let held = seats!.Shares.FirstOrDefault(it => it.Centre == centre.Id)?.Seats
            select Field.Number(at.Site.NameOf(centre.Id), $"holdt-{centre.Id}", held, min: 0);
        var programme = Field.Text(words.ProgrammeHint, "program", activity is null ? "" : ProgrammeLines.Of(activity, words)) with
        {
            IsPublic = true,
            Translations = activity is null ? [] : [.. SiteWords.All.Select(it => ProgrammeLines.Of(activity, it))],
        };
        Form<ActivityProfile> form = new(profile)
        {
            Version = activity?.Revision ?? 0,
            Stream = ("activity", $"{activity?.Id}"),
            History = new(ActivityVersions.Name, $"{activity?.Id}"),
            IsPublic = !isDraft,
            Publishes = it => !isDraft || it.Button is "apne" or "bekreft",
        };
        return form
            .Text(ActivityProfileFields.Title, words.Title, "tittel")
            .Add(isDraft ? time : null)
            .Add(activity?.Format == ActivityFormat.Digital ? null : LocationField.Of(at, profile.Location, offersOnline: activity is null),
                (it, typed) => it with { Location = LocationField.In(typed) })
            .Text(ActivityProfileFields.Place, words.Place, "sted", it => it with { Placeholder = words.RoomOrAddress })
            .Add(AccessField(at, profile.Access),
                (it, typed) => it with { Access = typed.Choices<OfferingAccess>("adgang") is [var access] ? access : null })
            .Add(activity is { Pools.IsEmpty: true } ? null : Field.Number(words.HowManySeats, "plasser", seats?.Capacity))
            .Add(activity?.Format == ActivityFormat.Hybrid && seats is not null ? Field.Number(words.SeatsOnline, "nettplasser", online?.Capacity) : null)
            .Add(Field.Hidden("tilbud", profile.Offering?.Value),
                (it, typed) => it with { Offering = OfferingId.TryFrom(typed.Text("tilbud"), out var offering) ? offering : null })
            .Add(SourceTexts.FieldOf(activity?.Programme.SelectMany(it => ShownSessionFields.All.Values(it)) ?? []))
            .Folded(words.TextAndPicture)
            .Text(ActivityProfileFields.Summary, site.WhatHappens, "om")
            .Add(Field.For(NewActivityFields.Welcome, words.WhoMeetsPeople, "mottak", activity?.Welcome))
            .Add(programme)
            .Folded(words.SignUpAndPrice)
            .Add(Field.Date(words.SignUpUntil, "frist", activity?.SignUpUntil))
            .Text(ActivityProfileFields.Price, site.Price, "pris")
            .Text(ActivityProfileFields.SignUpUrl, words.SignUpOnOtherSite, "pamelding")
            .Folded(words.MoreChoices)
            .Add(activity is null ? Field.Radios(site.Where, "format", Field.All<ActivityFormat>(words.WhereOf), nameof(ActivityFormat.Physical)) : null)
            .Add(activity?.Format == ActivityFormat.Physical ? null : Field.For(NewActivityFields.Meeting, words.MeetingLink, "mote", activity?.Meeting))
            .Add(Field.Radios(
                words.WhoFindsIt, "synlig", [(Everybody, words.Everybody), (WithLink, words.OnlyWithLink)],
                activity is { IsUnlisted: true } ? WithLink : Everybody))
            .Add(Field.Radios(words.WhatKindOfActivity, "slag", Field.All<ActivityKind>(site.Of), $"{profile.Kind}"),
                (it, typed) => it with { Kind = typed.Choice("slag", it.Kind) })
            .Tags(ActivityProfileFields.Tags, words)
            .Topics(at, profile.Topics, (it, topics) => it with { Topics = topics })
            .Add(networks?.OneOf(at, profile.Network), (it, typed) => it with { Network = NetworkChoice.ChosenIn(typed) })
            .Folded(words.AskParticipants)
            .Add(Field.Checkboxes(words.WhatToAsk, "sporsmal", Field.All<SignUpQuestion>(words.Of), (profile.Questions ?? []).Select(it => $"{it}")),
                (it, typed) => it with { Questions = typed.Choices<SignUpQuestion>("sporsmal") })
            .Add(Field.Number(words.CertificateAfter, "bevis", activity?.CertificateAfter, max: 366))
            .Folded(words.ArrangeTogether)
            .Add(Field.Checkboxes(words.AskToArrange, "spor", at.OtherCentres.ExceptBy(activity?.Organisers.Select(it => it.Id.Value) ?? [], it => it.Value)))
            .Folded(words.OtherPartners)
            .Add(Field.Checkboxes(words.WhoContributes, "partner", at.Partners, profile.Partners.Select(it => it.Id.Value)), WithPartners)
            .Folded(words.KeepSeats)
            .AddEach(shares);
    }

    private static Field AccessField(DeskContext at, OfferingAccess? stored)
    {
        var options = Field.All<OfferingAccess>(at.Words.Of);
        return Field.Select(at.Words.HowToCome, "adgang", stored is null ? options.Prepend(("", at.Words.NotChosenYet)) : options, $"{stored}");
    }

    private static ActivityProfile Blank(DeskContext at) => new(
        ActivityKind.Gathering, Title: "", at.LanguageOfNewText == "nn" ? "nn" : at.Words.Language, Summary: null, Series: null,
        Network: null, Place: null, Url: null, FundingStatus.NotNeeded, Topics: [], Partners: []);

    /// <summary>Partners from before keep their role, and centres stay, because the form does not list them.</summary>
    private static ActivityProfile WithPartners(ActivityProfile profile, DeskRequest request)
    {
        var byTick = request.At.Site.Partners.ToLookup(it => request.Form["partner"].Contains(it.Id.Value), it => it.Id);
        var added = byTick[true].Except(profile.Partners.Select(it => it.Id)).Select(it => new ActivityPartner(it, PartnerRole.Supporter));
        return profile with { Partners = [.. profile.Partners.Where(it => !byTick[false].Contains(it.Id)), .. added] };
    }
}
