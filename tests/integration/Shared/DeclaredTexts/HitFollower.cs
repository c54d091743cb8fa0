using NetworkBackend.Activities;
using NetworkBackend.Centres;
using NetworkBackend.Consultations;
using NetworkBackend.CrisisHelp;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Minutes;
using NetworkBackend.Networks;
using NetworkBackend.Offerings;
using NetworkBackend.OpeningHours;
using NetworkBackend.Recommendations;
using NetworkBackend.Requests;
using NetworkBackend.Updates;
using static NetworkBackend.Tests.DeclaredTexts.MarkedStory;

namespace NetworkBackend.Tests.DeclaredTexts;

/// <summary>
/// A leader who knows only what a hit says, and sends the commands of the page that it links to without the markers.
/// </summary>
internal sealed class HitFollower(IGrainFactory grains, OrganisationId organisation)
{
    private const string Why = "Et navn";

    /// <summary>A correction can leave an earlier version or a copy, which the next search finds.</summary>
    private const int MaxSearches = 4;

    private readonly Caller _leader = TestCaller.Leader(organisation);

    private Command By => new(_leader, Guid.NewGuid().ToString(), "");

    public async Task<bool> SeesInAHit(string word)
    {
        var excerpts = (await Search(word)).SelectMany(it => it.Excerpts);
        return excerpts.Any(it => it.Text.Contains(word, StringComparison.OrdinalIgnoreCase));
    }

    private async Task<ImmutableArray<TextHit>> Search(string word) =>
        (await AssertSucceeded(grains.Requests(organisation).SearchPeople(By, word, default))).Texts!.Hits;

    public async Task EraseAllHits(string word)
    {
        for (var searches = 0; searches < MaxSearches && await Search(word) is [var hit, ..]; searches++)
        {
            await Follow(hit, word);
        }
    }

    private Task Follow(TextHit hit, string word) =>
        hit.Kind switch
        {
            TextHitKind.Update when hit.IsEarlierVersion => EraseEarlierVersions(new(hit.Item)),
            TextHitKind.Update or TextHitKind.Draft or TextHitKind.UpdateFile => CorrectUpdate(new(hit.Item)),
            TextHitKind.RemovedUpdate => EraseRemovedUpdate(new(hit.Item)),
            TextHitKind.InvitationAnswer => EraseAnswers(new(hit.Item)),
            TextHitKind.Recommendation => CorrectRecommendations(new(hit.Item)),
            TextHitKind.Picture => grains.Picture(new(hit.Item)).Remove(By, everywhere: true, default).Succeeds(),
            TextHitKind.Page => CorrectPage(new(hit.Item)),
            TextHitKind.Activity or TextHitKind.ActivityMessage => CorrectActivity(new(hit.Item)),
            TextHitKind.Announcement when ActivityId.TryFrom(hit.Item, out var activity) => CorrectActivity(activity),
            TextHitKind.Proceedings => CorrectProceedings(new(hit.Item), hit.ProceedingsPart!.Value),
            TextHitKind.EvaluationAnswer => RemoveWordFromAnswer(new(hit.Item), word),
            TextHitKind.SignUp => RemoveWordFromSignUp(new(hit.Item), hit.Registration!.Value, word),
            TextHitKind.Offering => CorrectOffering(new(hit.Item)),
            TextHitKind.JointText when hit.JointTextPart!.Kind == TextPartKind.Description => CorrectDescription(
                new(hit.Item),
                word
            ),
            TextHitKind.JointText => EraseInJointText(new(hit.Item), hit.JointTextPart!),
            TextHitKind.Announcement => EraseBehindAnnouncement(word),
            TextHitKind.CentreProfile => CorrectCentre(),
            TextHitKind.OpeningHours => CorrectHours(),
            TextHitKind.MemberProfile => CorrectMember(),
            TextHitKind.Network => CorrectNetwork(new(hit.Item)),
            TextHitKind.HelpWords => CorrectHelpWords(),
            TextHitKind.RemovalReason => AcknowledgeRemoval(hit.Item),
            _ => throw new InvalidOperationException($"The story has no {hit.Kind}."),
        };

    private static T Corrected<T>(ImmutableArray<TextField<T>> fields, T record)
        where T : class => fields.Map(record, Markers.RemoveFrom);

    private static string? Corrected(string? text) => text is null ? null : Markers.RemoveFrom(text);

    private static ImmutableArray<UpdateText> Corrected(ImmutableArray<UpdateText> texts) =>
        [.. texts.Select(it => Corrected(UpdateTextFields.All, it))];

    private Task EraseEarlierVersions(UpdateId id) =>
        grains.Update(id).EraseEarlierRevisions(By, revision: null, default).Succeeds();

    private async Task CorrectUpdate(UpdateId id)
    {
        var update = await AssertSucceeded(grains.Update(id).Get(_leader, default));
        UpdateChange change = new(
            Corrected(update.Content.Texts),
            Topics: null,
            Tags: [.. update.Content.Tags.Select(Markers.RemoveFrom)],
            Networks: null,
            Invite: null
        )
        {
            Pictures = [.. update.Content.Pictures.Select(it => Corrected(UpdatePictureFields.All, it))],
            Byline = "",
            OriginalUrl = "",
            Files = [],
            Media = [],
            ErasesEarlier = true,
        };
        await grains.Update(id).Revise(By, change, default).Succeeds();
    }

    private async Task EraseRemovedUpdate(UpdateId id)
    {
        if (!(await grains.Update(id).GetDeleted(_leader, default)).Succeeded)
        {
            await grains.Update(id).Withdraw(By, Why, default).Succeeds();
        }

        await grains.Update(id).Erase(By, Why, default).Succeeds();
    }

    private async Task EraseAnswers(UpdateId id)
    {
        var update = await AssertSucceeded(grains.Update(id).Get(_leader, default));
        foreach (var answer in update.Centres.Where(it => it.Comment is not null))
        {
            await grains.Update(id).RedactComments(By, answer.Id, default).Succeeds();
        }
    }

    private async Task CorrectRecommendations(UpdateId id)
    {
        var grain = grains.Recommendations(id);
        var item = (await AssertSucceeded(grain.Get(_leader, default))).Items.Single();
        WrittenRecommendation written = new(
            item.Number,
            Corrected(item.Written.Text)!,
            item.Service,
            Corrected(item.Name)
        );
        var again = item.History.Max(it => it.Again);
        await grain.SaveRecommendation(By, written with { ErasesEarlier = true }, default).Succeeds();
        await grain
            .RecordAnswer(By, item.Number, new(ServiceAnswer.WillDo, "Ja.", again), erasesEarlier: true, default)
            .Succeeds();
        await grain.RecordFollowUp(By, item.Number, "Gjort.", again: null, erasesEarlier: true, default).Succeeds();
    }

    private async Task CorrectPage(NetworkBackend.Pages.PageId id)
    {
        var page = await AssertSucceeded(grains.Page(id).Get(default));
        await grains.Page(id).Revise(By, new(Corrected(page.Texts), ErasesEarlier: true), default).Succeeds();
    }

    private async Task CorrectActivity(ActivityId id)
    {
        var grain = grains.Activity(id);
        var activity = await AssertSucceeded(grain.Get(_leader, default));
        if (activity.Reason != Corrected(activity.Reason))
        {
            var sameShape = Activities.Example.To(ActivityShape.Physical);
            await grain.ChangeFormatScheduleOrCancel(By, null, sameShape, isDryRun: false, default).Succeeds();
        }

        var change = ActivityChange.None with
        {
            Profile = Corrected(ActivityProfileFields.All, activity.Profile),
            Meeting = Corrected(activity.Meeting),
            Welcome = Corrected(activity.Welcome),
            Programme =
            [
                .. from session in activity.Programme
                let shown = Corrected(ShownSessionFields.All, session)
                select new ProgrammeSession(
                    new(shown.Starts, null),
                    new(shown.Ends, null),
                    shown.Title,
                    shown.Track,
                    shown.Room,
                    shown.Speakers
                ),
            ],
            ErasesEarlier = true,
        };
        await grain.Edit(By, null, change, default).Succeeds();
        await Waiting.Until(() => grain.DispatchOutbox(default));
    }

    private async Task CorrectProceedings(ActivityId id, PartId part)
    {
        var storedPart = await AssertSucceeded(grains.Minutes(id).GetPart(_leader, part, version: null, default));
        var text = Corrected(
            PartTextFields.All,
            new PartText(storedPart.Part.Title, storedPart.Text) { ErasesEarlier = true }
        );
        await grains.Minutes(id).WritePart(By, part, storedPart.Part.Version, text, default).Succeeds();
    }

    private async Task RemoveWordFromAnswer(ActivityId id, string word)
    {
        var results = await AssertSucceeded(grains.Evaluation(id).GetResults(_leader, default));
        var answer = results
            .Questions.SelectMany(it => it.Texts)
            .First(it => it.Contains(word, StringComparison.Ordinal));
        await grains.Evaluation(id).RedactWords(By, answer, [word], Why, default).Succeeds();
    }

    private async Task RemoveWordFromSignUp(ActivityId id, RegistrationId registration, string word) =>
        Assert.Null(await grains.Activity(id).RedactWordsInRegistration(By, registration, [word], default));

    private async Task CorrectOffering(OfferingId id)
    {
        var offering = await AssertSucceeded(grains.Offering(id).Get(_leader, default));
        await grains
            .Offering(id)
            .Edit(
                By,
                Corrected(OfferingFactsFields.All, offering.Facts),
                OfferingEditOptions.CorrectsTextsAfterEnd,
                default
            )
            .Succeeds();
    }

    /// <summary>The announcement's hit leads to the joint text, whose own hit names the part.</summary>
    private async Task EraseBehindAnnouncement(string word)
    {
        var part = (await Search(word)).First(it => it.Kind == TextHitKind.JointText);
        await Follow(part, word);
    }

    /// <summary>Only the one word, because a field that cannot change would keep the others from changing.</summary>
    private async Task CorrectDescription(ConsultationId id, string word)
    {
        var stored = (await AssertSucceeded(grains.Consultation(id).Get(_leader, default))).Profile;
        var profile = ConsultationProfileFields.All.Map(stored, Correct);
        var change = ConsultationChange.None with
        {
            Title = profile.Title,
            Issuer = profile.Issuer,
            Reference = profile.Reference,
            Questions = profile.Questions,
            Documents = [.. stored.Documents.Select(it => ConsultationDocumentFields.All.Map(it, Correct))],
            CorrectsDocuments = true,
        };
        await AssertSucceeded(grains.Consultation(id).Edit(By, null, change, default));

        string Correct(string text) => text.Replace(word, "rettet", StringComparison.Ordinal);
    }

    private async Task EraseInJointText(ConsultationId id, TextPart part)
    {
        var grain = grains.Consultation(id);
        if (part.Kind == TextPartKind.Receipt)
        {
            SubmissionChange change = new("Skjema", "Mottatt", "26/1", PublishedUrl: "")
            {
                Outcome = [],
                ErasesEarlier = true,
            };
            await grain.ChangeSubmission(By, null, change, default).Succeeds();
            return;
        }

        await grain.RedactResponse(By, part.Erasure! with { Reason = Why }, default).Succeeds();
    }

    private async Task CorrectCentre()
    {
        var centre = await AssertSucceeded(grains.Centre(organisation).Get(default));
        var profile = Corrected(CentreProfileFields.All, centre.Profile);
        await grains
            .Centre(organisation)
            .EditProfileAndContact(By, profile, pictureAlt: null, erasesEarlier: true, default)
            .Succeeds();
    }

    private async Task CorrectHours()
    {
        var stored = await AssertSucceeded(grains.Hours(organisation).Get(default));
        await grains
            .Hours(organisation)
            .SaveHours(By, Corrected(CentreHoursFields.All, stored.Hours), default)
            .Succeeds();
    }

    private async Task CorrectMember()
    {
        var member = await AssertSucceeded(grains.Member(organisation).Get(default));
        await grains
            .Member(organisation)
            .SaveProfile(By, Corrected(MemberProfileFields.All, member.Profile), default)
            .Succeeds();
    }

    private async Task CorrectNetwork(NetworkId id)
    {
        var network = await AssertSucceeded(grains.Network(id).Get(default));
        await grains
            .Network(id)
            .SaveProfile(By, Corrected(NetworkProfileFields.All, network.Profile), default)
            .Succeeds();
    }

    private async Task CorrectHelpWords()
    {
        var list = await AssertSucceeded(grains.HelpWords.Get(default));
        await grains
            .HelpWords.ReplaceEntries(By, [.. list.Entries.Select(it => Corrected(HelpEntryFields.All, it))], default)
            .Succeeds();
    }

    private Task AcknowledgeRemoval(string item) =>
        ActivityId.TryFrom(item, out var activity)
            ? grains.Activity(activity).RedactEarlierTexts(By, Why, default).Succeeds()
            : grains.Update(new(item)).RedactComments(By, organisation, default).Succeeds();
}
