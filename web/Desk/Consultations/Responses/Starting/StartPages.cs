using NetworkBackend.Consultations;
using NetworkBackend.Html;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.PersonalData;
using NetworkBackend.Web.Desk.Responses.Comments;
using NetworkBackend.Web.Desk.Responses.Consultations;
using NetworkBackend.Web.Desk.Responses.Erasures;
using NetworkBackend.Web.Desk.Responses.Feedback;
using NetworkBackend.Web.Desk.Responses.Parties;
using NetworkBackend.Web.Desk.Responses.Sections;
using NetworkBackend.Web.Desk.Words;
using static NetworkBackend.Web.Desk.Layout.DeskHandlers;

namespace NetworkBackend.Web.Desk.Responses.Starting;

/// <summary>Begins a joint text: asks the parties about a draft, or lets them write it together first.</summary>
internal sealed class StartPages(IGrainFactory grains, JointTextPage page, FindingQuestions questions) : IDeskSection
{
    public ImmutableArray<DeskPage> Pages =>
        [
            new(
                "beginResponse",
                "POST",
                ResponseLinks.Route.Start,
                Role.Editor,
                WithRouteItemOrRedirect<ConsultationId>(StartJointText)
            )
            {
                AllowedButtonValues = [ResponseButtons.AskAtOnce],
            },
        ];

    private async Task<DeskResponse> StartJointText(
        DeskRequest request,
        ConsultationId id,
        CancellationToken cancellation
    )
    {
        var grain = grains.Consultation(id);
        var profile = (await grain.Get(request.By, cancellation)).Value?.Profile;
        if (profile is null || request.HasField(PersonalDataQuestion.Correct))
        {
            return await page.Show(request, cancellation);
        }

        var lead = (await grain.GetLead(request.By, cancellation)).Value?.Centre;
        if (lead is not null && lead != request.Organisation)
        {
            return await page.Show(
                request.WithError(DeskWords.InvalidInputRefusal(request.Context.Words.OthersBeganFirst)),
                cancellation
            );
        }

        var response = await ReadNewResponse(request, profile, cancellation);
        if (await questions.AskAboutLinks(request, response.Sections[0].Text, stored: null, cancellation) is { } asked)
        {
            return asked;
        }

        var shortened = RepeatedTitle.RemoveFrom(response.Sections[0].Text ?? "", profile.Title);
        if (shortened is not null)
        {
            response = response with { Sections = [response.Sections[0] with { Text = shortened }] };
        }

        var asksForFeedback = response is { Asks: false, IsLeadsDraft: true, Centres.IsEmpty: false };
        if (response.Asks || asksForFeedback)
        {
            var found = await grain.PreviewPersonalDataInSection(
                request.By,
                number: 1,
                response.Sections[0],
                cancellation
            );
            if (await questions.AskAboutUnconfirmedFindings(request, found) is { } question)
            {
                return question;
            }
        }

        var begun = await grain.BeginResponse(request.CreateCommand(), response, cancellation);
        var hasAsked = begun.Value is { IsAsking: true, Centres.Length: > 1 };
        var message = shortened switch
        {
            null when asksForFeedback => ResponseMessages.AskedForFeedback,
            null => hasAsked ? ResponseMessages.Asked : ResponseMessages.Begun,
            _ when asksForFeedback => ResponseMessages.AskedForFeedbackWithoutHeading,
            _ => hasAsked ? ResponseMessages.AskedWithoutHeading : ResponseMessages.SavedWithoutHeading,
        };
        return await page.RedirectOrShowRefusal(request, id, begun.Refusal, message, cancellation);
    }

    private static async Task<NewResponse> ReadNewResponse(
        DeskRequest request,
        ConsultationProfile profile,
        CancellationToken cancellation
    )
    {
        var inNetworks = await InvitableNetwork.LoadCentresOfTicked(request, cancellation);
        ImmutableArray<OrganisationId> others = [.. request.TickedOrganisations("med").Union(inNetworks)];
        var language = request.ReadText("sprak") is "nn" or "en" ? request.ReadText("sprak") : "nb";
        var quorum = ReadQuorum(request, parties: others.Length + 1);
        var networks = await NetworkAndTopicFields.LoadNetworkChoice(request, profile, cancellation);
        var sections = ReadSections(request, profile, language);
        return new(request.Organisation, others, language, quorum, HidesVerdicts: false, sections)
        {
            Change = NetworkAndTopicFields.ReadNetworkAndTopicChange(request, networks, others),
            ReplyBy = ReplyDateField.Read(request),
            Message = CommentFields.ReadRequestMessage(request),
            IsLeadsDraft = sections is [{ Text.Length: > 0 }],
            Asks = request.PressedButton == ResponseButtons.AskAtOnce,
        };
    }

    private static Quorum ReadQuorum(DeskRequest request, int parties)
    {
        var minSignatures = request.ReadText("minst") switch
        {
            "alle" => parties,
            "halvparten" => (parties + 1) / 2,
            _ => 1,
        };
        var ifMissed = request.ReadText("ellers") == "ikke" ? IfMissed.DoNotSubmit : IfMissed.SubmitForSigners;
        return new(minSignatures, MustSign: [], ifMissed);
    }

    /// <summary>A draft is one section. Without a draft, each question of the hearing gets an empty one.</summary>
    private static ImmutableArray<SectionText> ReadSections(
        DeskRequest request,
        ConsultationProfile profile,
        string language
    )
    {
        var usual = DeskWords.ForLanguage(language).ForKind(profile.Kind).FirstSections;
        var draft = request.ReadText(SectionPages.TextField).TrimStart('\n').NormalizeLeniently();
        if (!string.IsNullOrWhiteSpace(draft))
        {
            return
            [
                new(usual[0], draft, Contributors: null) { Confirmed = FindingQuestions.ReadConfirmedIds(request) },
            ];
        }

        var titles = profile.Questions.IsEmpty ? usual : profile.Questions;
        return [.. titles.Select(title => new SectionText(title, Text: "", Contributors: null))];
    }
}
