using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.Consultations;
using NetworkBackend.Html;
using NetworkBackend.Members;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.PersonalData;
using NetworkBackend.Web.Desk.Words;
using static NetworkBackend.Web.Desk.Layout.DeskHandlers;

namespace NetworkBackend.Web.Desk.Responses;

/// <summary>Begins a joint text: asks the parties about a draft, or lets them write it together first.</summary>
internal sealed class StartPages(IGrainFactory grains, JointTextPage page, FindingQuestions questions) : IDeskSection
{
    public ImmutableArray<DeskPage> Pages =>
        [
            new("beginResponse", "POST", ResponseLinks.Route.Start, Role.Editor, With<ConsultationId>(Start))
            {
                Buttons = [ResponseButtons.AskAtOnce],
            },
        ];

    private async Task<DeskResponse> Start(DeskRequest request, ConsultationId id, CancellationToken cancellation)
    {
        var text = grains.Consultation(id);
        var profile = (await text.Get(request.By, cancellation)).Value?.Profile;
        if (profile is null || request.Has(PersonalDataQuestion.Correct))
        {
            return await page.Show(request, cancellation);
        }

        var lead = (await text.Lead(request.By, cancellation)).Value?.Centre;
        if (lead is not null && lead != request.Organisation)
        {
            return await page.Show(request.With(DeskWords.Unreadable(request.At.Words.OthersBeganFirst)), cancellation);
        }

        var response = await ResponseIn(request, profile, cancellation);
        if (response.Asks)
        {
            var found = await text.FindingsInSection(request.By, number: 1, response.Sections[0], cancellation);
            if (await questions.Ask(request, found) is { } question)
            {
                return question;
            }
        }

        var begun = await text.BeginResponse(request.Command(), response, cancellation);
        var done = begun.Value is { IsAsking: true, Centres.Length: > 1 }
            ? ResponseMessages.Asked
            : SharedMessages.Saved;
        return await page.After(request, id, begun.Refusal, done, cancellation);
    }

    private static async Task<NewResponse> ResponseIn(
        DeskRequest request,
        ConsultationProfile profile,
        CancellationToken cancellation
    )
    {
        var inNetworks = await WholeNetwork.TickedIn(request, cancellation);
        ImmutableArray<OrganisationId> others = [.. request.Organisations("med").Union(inNetworks)];
        var language = request.Text("sprak") is "nn" or "en" ? request.Text("sprak") : "nb";
        var quorum = QuorumIn(request, parties: others.Length + 1);
        var networks = await LabelFields.Choice(request, profile, cancellation);
        var sections = SectionsIn(request, profile, language);
        return new(request.Organisation, others, language, quorum, HidesVerdicts: false, sections)
        {
            OpensConsultation = true,
            Change = LabelFields.ChangeIn(request, networks, others),
            LeadFinishes = true,
            Asks = request.Button == ResponseButtons.AskAtOnce,
        };
    }

    private static Quorum QuorumIn(DeskRequest request, int parties)
    {
        var atLeast = request.Text("minst") switch
        {
            "alle" => parties,
            "halvparten" => (parties + 1) / 2,
            _ => 1,
        };
        var ifMissed = request.Text("ellers") == "ikke" ? IfMissed.DoNotSubmit : IfMissed.SubmitForSigners;
        return new(atLeast, MustSign: [], ifMissed);
    }

    /// <summary>A draft is one section. Without a draft, each question of the hearing gets an empty one.</summary>
    private static ImmutableArray<SectionText> SectionsIn(
        DeskRequest request,
        ConsultationProfile profile,
        string language
    )
    {
        var usual = DeskWords.In(language).For(profile.Kind).FirstSections;
        var draft = request.Text(SectionPages.TextField).TrimStart('\n').NormalizeLeniently();
        if (!string.IsNullOrWhiteSpace(draft))
        {
            return [new(usual[0], draft, Contributors: null) { Confirmed = FindingQuestions.ConfirmedIn(request) }];
        }

        var titles = profile.Questions.IsEmpty ? usual : profile.Questions;
        return [.. titles.Select(title => new SectionText(title, Text: "", Contributors: null))];
    }
}
