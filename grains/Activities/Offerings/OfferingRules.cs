using NetworkBackend.Formats.Prose;
using NetworkBackend.Places;
using NetworkBackend.Updates;
using NetworkBackend.Weekly;

namespace NetworkBackend.Offerings;

/// <summary>The validation rules for an offering's facts. Pure.</summary>
internal static class OfferingRules
{
    /// <summary>What is wrong with the facts; null if nothing is.</summary>
    public static Refusal? CheckValid(this OfferingFacts facts, DateOnly today) =>
        facts switch
        {
            { Texts.IsEmpty: true } => OfferingRefusals.NoText,
            _ when facts.Texts.DistinctBy(it => it.Language).Count() != facts.Texts.Length =>
                OfferingRefusals.LanguageTwice,
            _ when facts.Texts.Any(it => !OneLine.IsValid(it.Title)) => OfferingRefusals.NotOneLine,
            _ when facts.Topics.Any(it => !RecoveryTopic.Keys.Contains(it)) => OfferingRefusals.UnknownTopic,
            { Place.Town: { } town } when PlaceNames.FindByNameOrPostcode(town).IsEmpty => OfferingRefusals.NoSuchPlace,
            _ when facts.Checked > today => OfferingRefusals.CheckedLater,
            { MembersOf.IsEmpty: true } => OfferingRefusals.NoNetwork,
            _ => facts.Times.Check(),
        };
}
