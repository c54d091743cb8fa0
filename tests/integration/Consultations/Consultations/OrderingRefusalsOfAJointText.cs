using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Centres;
using NetworkBackend.Consultations;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Tests.Desk;
using static NetworkBackend.Consultations.ConsultationRefusals;

namespace NetworkBackend.Tests.Consultations;

/// <summary>Which refusal a command gets if it breaks several rules.</summary>
[Collection("desk")]
public class OrderingRefusalsOfAJointText(RunningGateway gateway)
{
    private static readonly CancellationToken none = CancellationToken.None;
    private static readonly OrganisationId unknown = new("no-such-centre");
    private static readonly ConsultationChange toForeignNetwork = ConsultationChange.None with
    {
        Network = new("no-such-network"),
    };
    private static readonly string longLine = new('a', 2001);

    private OrganisationId lead;
    private OrganisationId party;

    private IGrainFactory Grains => gateway.Services.GetRequiredService<IGrainFactory>();

    [Fact]
    public async Task a_verdict_is_checked_for_date_signer_headline_and_closed_centre_in_that_order()
    {
        var text = await Create(TextStage.Ready);
        var response = await text.Response(Example.Leader(party), none);
        var read = response.Value!.Sections.Select(it => new ReadSection(it.Number, it.Hash));
        GivenVerdict yes = new(Verdict.Sign, Except: [], Text: null, [.. read]);
        var outdated = yes with { Title = "En annen sak" };
        var backdated = outdated with { At = Example.Noon };
        await Close(party);

        await Refuses(NoResponse, text.Judge(By(unknown), party, backdated, none));
        await Refuses(BackdatingNotAllowed, text.Judge(By(lead), party, backdated, none));
        await Refuses(NotYourCentre, text.Judge(By(lead), party, outdated, none));
        await Refuses(HeadlineChangedSinceRead(), text.Judge(By(party), party, outdated, none));
        await Succeeds(text.Judge(By(party), party, yes, none));
        await Succeeds(text.Judge(By(party), party, yes with { Verdict = Verdict.Abstain }, none));
        await Refuses(HeadlineChangedSinceRead(), text.Judge(By(party), party, outdated, none));
        await Refuses(CentreRefusals.Closed, text.Judge(By(party), party, yes, none));
    }

    [Fact]
    public async Task a_new_party_or_lead_is_checked_after_the_caller()
    {
        var text = await Create(TextStage.Empty);
        await Close(party);

        await Refuses(NotTheLead, text.AddParty(By(party), unknown, none));
        await Refuses(NotCentres(unknown.Value), text.AddParty(By(lead), unknown, none));
        await Refuses(NotAParty, text.HandOver(By(lead), unknown, none));
        await Refuses(NotTheLead, text.HandOver(By(party), party, none));
        await Refuses(CentreRefusals.Closed, text.HandOver(By(lead), party, none));
        await Succeeds(text.AddParty(By(lead), party, none));
        Assert.Null(await text.Leave(By(lead), party, none));
        await Refuses(CentreRefusals.Closed, text.AddParty(By(lead), party, none));
    }

    [Fact]
    public async Task a_network_is_checked_after_the_content_and_before_closed_centres()
    {
        var text = await Create(TextStage.Registered);
        NewResponse response = new(lead, [party], "nb", Example.TwoOfThree, HidesVerdicts: false, Sections: [])
        {
            OpensConsultation = true,
        };
        var foreign = response with { Change = toForeignNetwork };
        await Close(lead);

        await Refuses(NoTitle, text.Change(By(lead), basedOn: null, toForeignNetwork with { Title = "" }, none));
        await Refuses(NotYourNetwork, text.Change(By(lead), basedOn: null, toForeignNetwork, none));
        await Refuses(UnknownLanguage, text.BeginResponse(By(lead), foreign with { Language = "xx" }, none));
        await Refuses(NotYourNetwork, text.BeginResponse(By(lead), foreign, none));
        await Refuses(CentreRefusals.Closed, text.BeginResponse(By(lead), response, none));
        await Refuses(CentreRefusals.Closed, text.Open(By(lead), none));
    }

    [Fact]
    public async Task a_length_is_checked_last_and_also_if_nothing_would_change()
    {
        var text = await Create(TextStage.Discussed);
        var tooLong = CommandTextFields.ResponseReason.Check(longLine)!;
        SectionText section = new(longLine, "Ja.", Contributors: null);
        string comment = new('a', 20_001);
        ResponseRedaction redaction = new(ResponsePart.Amendment, Number: 1, Version: null, Centre: null, longLine);

        await Refuses(NotAContributor, text.WriteSection(By(party), number: 1, basedOn: 1, section, none));
        await Refuses(tooLong, text.WriteSection(By(lead), number: 1, basedOn: 1, section, none));
        await Refuses(NoThread, text.Comment(By(lead), section: 1, thread: 9, comment, none));
        await Refuses(tooLong, text.ConcludeThread(By(lead), section: 1, thread: 0, comment, none));
        await Refuses(NoAmendment, text.RejectAmendment(By(lead), id: 9, longLine, none));
        await Refuses(tooLong, text.RejectAmendment(By(lead), id: 1, longLine, none));
        await Refuses(NoSuchText, text.Redact(By(lead), redaction with { Number = 9 }, none));
        await Refuses(tooLong, text.Redact(By(lead), redaction, none));
        await Refuses(NotTheLead, text.Reopen(By(party), longLine, none));
        await Refuses(tooLong, text.Reopen(By(lead), longLine, none));
        await Succeeds(text.Abandon(By(lead), "For sent", none));
        await Refuses(NotTheLead, text.Abandon(By(party), longLine, none));
        await Refuses(tooLong, text.Abandon(By(lead), longLine, none));
    }

    private async Task<IConsultationGrain> Create(TextStage stage)
    {
        lead = new(await gateway.Centre());
        party = new(await gateway.Centre());
        return Grains.Consultation(await new StagedJointText(gateway, lead, party).Create(stage));
    }

    private Task Close(OrganisationId centre) =>
        Succeeds(Grains.Centre(centre).Close(new(Caller.System, $"{Guid.NewGuid()}", ""), successor: null, none));

    private static Command By(OrganisationId centre) => new(Example.Leader(centre), $"{Guid.NewGuid()}", "");

    private static async Task Refuses<T>(Refusal expected, Task<Outcome<T>> call)
        where T : notnull => Assert.Equal(expected.Code, (await call).Refusal?.Code);

    private static async Task Succeeds<T>(Task<Outcome<T>> call)
        where T : notnull => Assert.Null((await call).Refusal);
}
