using System.Text.Json.Serialization;

namespace NetworkBackend.Consultations;

/// <summary>A proposed amendment that is neither accepted nor rejected yet.</summary>
/// <param name="Id">The amendment's number, from 1 in each response.</param>
/// <param name="Section">The section's number.</param>
/// <param name="BasedOn">The section's version to which the range refers.</param>
/// <param name="From">The start of the replaced range.</param>
/// <param name="To">The end of the replaced range.</param>
/// <param name="Stored">The hash of the stored replacement text.</param>
internal sealed record OpenAmendment(int Id, int Section, int BasedOn, int From, int To, string Stored)
{
    /// <summary>The amendment that it proposes again, and closes.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? Renews { get; init; }

    /// <summary>The first amendment of its edit or sitting, with which it shares an e-mail; null before 0.12.0.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? FirstOfEdit { get; init; }
}

/// <summary>
/// The replacement by which an accepted amendment created a version. Only releases before 0.6.0 recorded it.
/// </summary>
/// <param name="Id">The amendment's number.</param>
/// <param name="From">The start of the replaced range, in the previous version.</param>
/// <param name="To">The end of the replaced range.</param>
/// <param name="Stored">The hash of the stored replacement text.</param>
internal sealed record AppliedReplacement(int Id, int From, int To, string Stored);

/// <summary>The amendments of a response, by their numbers. Their authors and texts are in the read model.</summary>
internal sealed record Amendments
{
    public static Amendments None { get; } = new();

    /// <summary>How many were proposed so far, which is the number of the last one.</summary>
    public int Count { get; init; }

    /// <summary>Those that are neither accepted nor rejected yet.</summary>
    public ImmutableArray<OpenAmendment> Open { get; init; } = [];

    /// <summary>Those that were proposed again.</summary>
    public ImmutableArray<int> Renewed { get; init; } = [];

    public ImmutableHashSet<int> Withdrawn { get; init; } = [];

    /// <summary>The hash of each one's latest explanation.</summary>
    public ImmutableDictionary<int, string> Explanations { get; init; } = [];

    /// <inheritdoc cref="AmendmentAccepted.RewordedIn"/>
    public ImmutableDictionary<int, int> RewordedIn { get; init; } = [];

    public OpenAmendment? FindOpen(int id) => Open.FirstOrDefault(it => it.Id == id);

    /// <summary>Gives an amendment the next number. Without an earlier part, it begins an edit.</summary>
    public AmendmentProposed Propose(OpenAmendment amendment) =>
        new(amendment with { Id = Count + 1, FirstOfEdit = amendment.FirstOfEdit ?? Count + 1 });

    public Refusal? CheckIsOpen(int id) =>
        FindOpen(id) switch
        {
            not null => null,
            _ when id >= 1 && id <= Count => ConsultationRefusals.AmendmentDecided,
            _ => ConsultationRefusals.NoAmendment,
        };

    /// <summary>False if it was proposed again before, or was closed after it was read.</summary>
    public bool CanRenew(AmendmentView old)
    {
        var isClosedMeanwhile = old.State == AmendmentState.Open && FindOpen(old.Id) is null;
        return !isClosedMeanwhile && !Renewed.Contains(old.Id);
    }

    public Amendments With(ConsultationEvent change) =>
        change switch
        {
            AmendmentProposed proposed => WithProposed(proposed.Amendment),
            AmendmentExplained explained => this with
            {
                Explanations = Explanations.SetItem(explained.Id, explained.Stored),
            },
            AmendmentAccepted { RewordedIn: { } version } accepted => WithClosed(accepted.Id) with
            {
                RewordedIn = RewordedIn.SetItem(accepted.Id, version),
            },
            AmendmentAccepted accepted => WithClosed(accepted.Id),
            AmendmentRejected rejected => WithClosed(rejected.Id),
            AmendmentWithdrawn withdrawn => WithClosed(withdrawn.Id) with { Withdrawn = Withdrawn.Add(withdrawn.Id) },
            ResponseRedacted { Part: ResponsePart.Amendment } erased => WithClosed(erased.Number),
            _ => this,
        };

    private Amendments WithProposed(OpenAmendment amendment) =>
        this with
        {
            Count = amendment.Id,
            Open = WithClosed(amendment.Renews).Open.Add(amendment),
            Renewed = amendment.Renews is { } old ? Renewed.Add(old) : Renewed,
        };

    private Amendments WithClosed(int? id) => this with { Open = Open.RemoveAll(it => it.Id == id) };
}
