using NetworkBackend.Activities;
using NetworkBackend.Minutes;
using NetworkBackend.Web.Activities;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.PersonalData;
using NetworkBackend.Web.Desk.Versions;

namespace NetworkBackend.Web.Desk.Activities.Reports;

/// <summary>The fields of an activity's report: the head count, and the minutes.</summary>
internal static class ReportForm
{
    public const string Text = "tekst-tekst";
    public const string Title = "tittel-tekst";

    /// <summary>The hidden field with the <see cref="ReadGroupWorkDigest"/> of the time when the form was opened.</summary>
    public const string ShownGroupWork = "vist-gruppearbeid";

    public static bool IsReportSubmittedIn(DeskRequest request) => request.HasField(Text) || EndsActivity(request);

    /// <summary>True for the buttons that also mark a running activity as held.</summary>
    public static bool EndsActivity(DeskRequest request) =>
        request.PressedButton is ActivityButtons.MarkHeld or ActivityButtons.SaveCount or ActivityButtons.PublishReport;

    /// <summary>The text to save, with the findings that its author has confirmed.</summary>
    public static PartText ReadText(Form<PartText> form, DeskRequest request) =>
        form.ApplySubmittedChanges(request) with
        {
            ErasesEarlier = request.ErasesEarlierVersions,
            ConfirmedFindings = ReadConfirmedFindings(request),
        };

    public static ImmutableArray<string> ReadConfirmedFindings(DeskRequest request) =>
        [.. PersonalDataQuestion.ReadConfirmedIds(request.SubmittedFields)];

    public static async Task<Form<PartText>> Load(
        DeskRequest request,
        ActivityView activity,
        CancellationToken cancellation
    )
    {
        var words = request.Context.Words;
        var proceedings = request.Context.Grains.Minutes(activity.Id);
        var minutes = (await proceedings.GetPart(request.By, PartId.Minutes, version: null, cancellation)).Value;
        var isPublic = activity.State == ActivityState.Reported;
        var publishes = !isPublic && request.PressedButton == ActivityButtons.PublishReport;
        Form<PartText> form = new(new PartText(minutes?.Part.Title ?? words.Minutes, minutes?.Text ?? ""))
        {
            StoredVersion = minutes?.Part.Version ?? 0,
            VersionFieldName = "fra-versjon",
            VersionHistoryKey = new(
                PartVersions.Name,
                activity.Id.Value,
                MinutesPages.FormatPartIdForUrl(PartId.Minutes)
            ),
            IsPublic = isPublic,
            IsPublishRequest = it => it.PressedButton == ActivityButtons.PublishReport,
            IsPublicAfterRequest = _ => isPublic || publishes,
            AsksAboutPersonNames = true,
            ReportedActivity = activity.Id,
            AlsoPublishedTexts = publishes ? await ReadGroupWorkTexts(request, activity.Id, cancellation) : [],
        };
        var pools = activity.Allows(ActivityAction.Report) ? activity.Pools : [];
        return form.AddFields(pools.Select(pool => HeadCountFields.ToField(activity, pool.Mode, words)))
            .AddText(PartTextFields.Text, words.WhatHappened, Text, it =>
                it with
                {
                    Type = InputType.Editor,
                    TextLanguage = activity.Profile.Language,
                }
            )
            .AddText(PartTextFields.Title, words.HeadingOfMinutes, Title, it =>
                it with
                {
                    FoldTitle = words.HeadingAndVersions,
                }
            );
    }

    /// <summary>Changes whenever somebody saves group work, which is published with the report.</summary>
    public static async Task<string> ReadGroupWorkDigest(DeskContext at, ActivityId id, CancellationToken cancellation)
    {
        var parts = await at.Grains.Minutes(id).ListGroupWork(at.By, cancellation);
        var versions = parts.OrEmpty().Select(it => $"{it.Id}:{it.Version}");
        return Digests.ShortHash(string.Join(' ', versions), length: 16);
    }

    /// <summary>The group work, which has pages of its own.</summary>
    private static async Task<ImmutableArray<PublicText>> ReadGroupWorkTexts(
        DeskRequest request,
        ActivityId id,
        CancellationToken cancellation
    )
    {
        var parts = await request.Context.Grains.Minutes(id).ReadGroupWork(request.By, cancellation);
        var links = request.Context.Links.Activity(id);
        return
        [
            .. parts.Select(it => new PublicText(
                $"{it.Part.Title}\n\n{it.Text}",
                it.Part.Title,
                links.GroupNotes(MinutesPages.FormatPartIdForUrl(it.Part.Id))
            )),
        ];
    }
}
