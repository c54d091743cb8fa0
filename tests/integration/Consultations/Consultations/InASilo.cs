using NetworkBackend.Centres;
using NetworkBackend.Consultations;

namespace NetworkBackend.Tests.Consultations;

/// <summary>A response through the grains.</summary>
internal static class InASilo
{
    private static readonly CancellationToken none = CancellationToken.None;

    /// <summary>Has the lead write a hearing down, open it and begin the response.</summary>
    public static async Task<IConsultationGrain> Begin(
        IGrainFactory grains,
        ConsultationId id,
        DateTimeOffset deadline,
        NewResponse response
    )
    {
        foreach (var centre in response.Centres)
        {
            Command byOperator = new(Caller.System, $"centre-{centre}", "");
            AssertSucceeded(
                await grains
                    .Centre(centre)
                    .SaveProfile(
                        byOperator,
                        new(CentreKind.Regional, centre.Value, null, null, null, null, [], [], null),
                        none
                    )
            );
        }

        var consultation = grains.Consultation(id);
        AssertSucceeded(
            await consultation.Create(
                CommandBy(response.Lead),
                new(response.Lead, Example.Profile, new(deadline, null), PlanRule.Usual),
                none
            )
        );
        AssertSucceeded(await consultation.Open(CommandBy(response.Lead), none));
        AssertSucceeded(await consultation.BeginResponse(CommandBy(response.Lead), response, none));
        return consultation;
    }

    public static async Task BeginSigning(this IConsultationGrain consultation, OrganisationId lead)
    {
        AssertSucceeded(await consultation.RequestSignatures(CommandBy(lead), new SigningRequest(Confirmed: []), none));
    }

    /// <summary>A centre says something about the text as it is.</summary>
    public static async Task GiveVerdict(
        this IConsultationGrain consultation,
        OrganisationId centre,
        Verdict verdict = Verdict.Sign,
        string? text = null
    )
    {
        var sections = AssertSucceeded(await consultation.GetResponse(Example.Leader(centre), none)).Sections;
        AssertSucceeded(
            await consultation.GiveVerdict(
                CommandBy(centre),
                centre,
                new(verdict, [], text, [.. sections.Select(it => new ReadSection(it.Number, it.Hash))]),
                none
            )
        );
    }

    public static Command CommandBy(OrganisationId organisation) =>
        new(Example.Leader(organisation), Guid.NewGuid().ToString(), "");

    public static T AssertSucceeded<T>(Outcome<T> outcome)
    {
        Assert.Null(outcome.Refusal?.Code);
        return outcome.Value!;
    }
}
