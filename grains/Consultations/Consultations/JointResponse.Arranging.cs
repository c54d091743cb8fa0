using System.Collections.Immutable;
using System.Text.Json.Serialization;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Consultations;

/// <summary>The order of the sections. Their numbers are permanent: comments, amendments and signatures refer to them.</summary>
internal sealed partial record JointResponse
{
    /// <summary>The numbers of the sections that the text consists of, in order; null for all, by number.</summary>
    public ImmutableArray<int>? Order { get; init; }

    /// <summary>The sections that the text consists of, in order. A deleted section is none of them, and keeps its versions.</summary>
    [JsonIgnore]
    public ImmutableArray<Section> Parts => Order is { } order ? [.. order.Select(it => Sections[it - 1])] : Sections;

    [JsonIgnore]
    public IEnumerable<Section> Deleted => Sections.Where(it => !IsPart(it.Number));

    public bool IsPart(int section) => section >= 1 && section <= Sections.Length && Order?.Contains(section) != false;

    /// <summary>A deleted section still exists.</summary>
    public Refusal? CheckSectionExists(int section) =>
        section >= 1 && section <= Sections.Length ? null : ConsultationRefusals.NoSection;

    /// <summary>Moves a section. A deleted one comes back.</summary>
    /// <param name="section">The section's number.</param>
    /// <param name="before">The number of the section that it comes to stand before; null for the end.</param>
    public Decision<ConsultationEvent> Move(WorkContext work, int section, int? before)
    {
        if (CannotArrange(work, section) is { } refusal)
        {
            return refusal;
        }

        ImmutableArray<int> others = [.. Parts.Select(it => it.Number).Where(it => it != section)];
        if (before is { } next && !others.Contains(next))
        {
            return ConsultationRefusals.NoSection;
        }

        var index = before is null ? others.Length : others.IndexOf(before.Value);
        return Arranged(others.Insert(index, section));
    }

    /// <summary>Deletes a section from the text. Its versions stay, and moving or writing it brings it back.</summary>
    public Decision<ConsultationEvent> Delete(WorkContext work, int section) =>
        CannotArrange(work, section) is { } refusal
            ? refusal
            : Arranged([.. Parts.Select(it => it.Number).Where(it => it != section)]);

    public Refusal? CannotArrange(WorkContext work) =>
        ForLead(work.By) ?? work.NotOpen ?? (State == ResponseState.Drafting ? null : ConsultationRefusals.NotDrafting);

    /// <summary>The sections on which a signature is no longer valid: they have changed, or were deleted after the centre had read them.</summary>
    /// <remarks>A headline stands over all sections, and a new one asks also those again who did not sign.</remarks>
    public ImmutableArray<int> LapsedOn(CentreVerdict given) =>
        given switch
        {
            { IsForEarlierHeadline: true } =>
            [
                .. Parts.Select(it => it.Number).Union(LapsedOn(given with { IsForEarlierHeadline = false })),
            ],
            { IsSignature: false } when !Rules.CorrectionLapsesEveryAnswer => [],
            _ =>
            [
                .. given.LapsedOn(Parts),
                .. given
                    .Read.Select(it => it.Number)
                    .Union(given.Except)
                    .Where(it => !IsPart(it) && Sections[it - 1].Bytes > 0),
            ],
        };

    private Decision<ConsultationEvent> Arranged(ImmutableArray<int> numbers) =>
        numbers.SequenceEqual(Parts.Select(it => it.Number)) ? Decision.AlreadySo : new SectionsArranged(numbers);

    private Refusal? CannotArrange(WorkContext work, int section) => CannotArrange(work) ?? CheckSectionExists(section);
}
