using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Consultations;
using NetworkBackend.Deadlines;
using NetworkBackend.Tests.Consultations;

namespace NetworkBackend.Tests.Desk;

public enum TextStage
{
    Registered,
    Closed,
    Empty,
    Discussed,
    Asked,
    WithSignature,
    Ready,
    FileFixed,
    Submitted,
    Abandoned,
}

/// <summary>Brings new joint texts of a lead and one party to a stage.</summary>
internal sealed class StagedJointText(RunningGateway gateway, OrganisationId lead, OrganisationId party)
{
    private static readonly CancellationToken none = CancellationToken.None;
    private IConsultationGrain _grain = null!;

    public JointTextKind Kind { get; init; }

    /// <summary>True to let the deadline pass afterwards, which takes a gateway whose clock a test sets.</summary>
    public bool IsLate { get; init; }

    public async Task<ConsultationId> Create(TextStage stage)
    {
        ConsultationId id = new($"con-{Guid.NewGuid():N}"[..24]);
        _grain = gateway.Services.GetRequiredService<IGrainFactory>().Consultation(id);
        var now = gateway.Services.GetRequiredService<TimeProvider>().GetUtcNow();
        var deadline = IsLate ? now.AddSeconds(2) : now.AddDays(60);
        var profile = Example.Profile with { Kind = Kind, Reference = null };
        await Done(_grain.Create(By(lead), new(lead, profile, new(deadline, null), PlanRule.Usual), none));
        await Reach(stage);
        if (IsLate)
        {
            ((AgeingSessions)gateway).Clock.Now = deadline.AddSeconds(1);
            await _grain.AsReference<IHasDeadlines>().RunDueWork(none);
        }

        return id;
    }

    private async Task Reach(TextStage stage)
    {
        switch (stage)
        {
            case TextStage.Closed:
                await Done(_grain.Close(By(lead), none));
                break;
            case TextStage.Empty:
                await Begin("");
                break;
            case TextStage.Discussed:
                await Begin("Vi støtter forslaget. Ring 912 34 567.");
                await Discuss();
                break;
            case TextStage.Asked:
                await Begin("Vi støtter forslaget.");
                await Discuss();
                await Done(_grain.RequestSignatures(By(lead), new SigningRequest(Confirmed: []), none));
                break;
            case TextStage.WithSignature:
                await Reach(TextStage.Asked);
                await Sign(lead);
                break;
            case TextStage.Ready:
                await Reach(TextStage.WithSignature);
                await Sign(party);
                break;
            case TextStage.FileFixed:
                await Reach(TextStage.WithSignature);
                await Done(
                    _grain.SubmitResponse(
                        By(lead),
                        Example.Finished with
                        {
                            IsUnsent = Kind != JointTextKind.OpEd,
                        },
                        none
                    )
                );
                break;
            case TextStage.Submitted:
                await Reach(TextStage.Ready);
                await Done(_grain.SubmitAndSend(By(lead), Example.Sent, none));
                break;
            case TextStage.Abandoned:
                await Reach(TextStage.Discussed);
                await Done(_grain.AbandonResponse(By(lead), "For sent", none));
                break;
        }
    }

    /// <summary>Only the lead writes the first section, and both write the second.</summary>
    private async Task Begin(string words)
    {
        Quorum one = new(1, [], IfMissed.SubmitForSigners);
        SectionText[] sections = [new("Først", words, [lead]), new("Sist", "", Contributors: null)];
        NewResponse response = new(lead, [party], "nb", one, HidesVerdicts: false, [.. sections]);
        await Done(_grain.BeginResponse(By(lead), response, none));
    }

    private async Task Discuss()
    {
        await Done(_grain.AddComment(By(party), new NewComment(1, null, "Bra."), none));
        await Done(_grain.ProposeAmendment(By(party), section: 1, new(BasedOn: 1, From: 0, To: 2, "Alle"), none));
    }

    private async Task Sign(OrganisationId signer)
    {
        var response = await Done(_grain.GetResponse(Example.Leader(signer), none));
        var read = response.Sections.Select(it => new ReadSection(it.Number, it.Hash));
        await Done(_grain.GiveVerdict(By(signer), signer, new(Verdict.Sign, Except: [], Text: null, [.. read]), none));
    }

    private static Command By(OrganisationId centre) => new(Example.Leader(centre), $"{Guid.NewGuid()}", "");

    private static async Task<T> Done<T>(Task<Outcome<T>> call)
        where T : notnull
    {
        var outcome = await call;
        return outcome.Succeeded ? outcome.Value : throw new InvalidOperationException(outcome.Refusal.Code);
    }
}
