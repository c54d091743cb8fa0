using NetworkBackend.Agendas;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Networks;
using NetworkBackend.Offerings;
using NetworkBackend.Pictures;

namespace NetworkBackend.Activities;

/// <summary>
/// Changes to single fields of an activity's description. Null fields stay unchanged; an empty text removes what may be
/// missing.
/// </summary>
[GenerateSerializer, Immutable, Alias("activity-profile-change")]
public sealed partial record ActivityProfileChange(
    ActivityKind? Kind,
    string? Language,
    NetworkId? Network,
    FundingStatus? Funding,
    ImmutableArray<string>? Topics,
    ImmutableArray<ActivityPartner>? Partners,
    PictureId? Picture,
    OfferingId? Offering,
    ImmutableArray<SignUpQuestion>? Questions,
    ImmutableArray<ChangedText> Texts,
    Location? Location = null,
    OfferingAccess? Access = null
)
{
    /// <summary>The description after the changes.</summary>
    public ActivityProfile Applied(ActivityProfile to) =>
        ActivityProfileFields.All.Apply(to, Texts) with
        {
            Kind = Kind ?? to.Kind,
            Language = Language ?? to.Language,
            Network = Network ?? to.Network,
            Funding = Funding ?? to.Funding,
            Topics = Topics ?? to.Topics,
            Partners = Partners ?? to.Partners,
            Picture = Picture is { Value.Length: 0 } ? null : Picture ?? to.Picture,
            Offering = Offering ?? to.Offering,
            Location = Location ?? to.Location,
            Access = Access ?? to.Access,
            Questions = (to with { Questions = Questions }).QuestionsAfter(to.Questions),
        };
}

/// <summary>Changes to single rules for giving seats. Null fields stay unchanged.</summary>
[GenerateSerializer, Immutable, Alias("seat-rules-change")]
public sealed partial record SeatRulesChange(
    int? LargestParty,
    int? OfferHours,
    int? MostPasses,
    int? ChoiceDays,
    int? RetentionDays
)
{
    /// <summary>The rules after the changes.</summary>
    public SeatRules Applied(SeatRules to) =>
        new(
            LargestParty ?? to.LargestParty,
            OfferHours ?? to.OfferHours,
            MostPasses ?? to.MostPasses,
            ChoiceDays ?? to.ChoiceDays,
            RetentionDays ?? to.RetentionDays
        );
}
