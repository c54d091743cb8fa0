using NetworkBackend.Agendas;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Offerings;

/// <summary>Puts a sender's lines about single dates among an offering's. What staff have edited since stays. Pure.</summary>
/// <param name="sent">What the same sender said last time.</param>
internal sealed class WantedNotes(WantedOffering wanted, SentProgramme sent, DateOnly today)
{
    public bool HaveChanged =>
        wanted.Dates is not null && !Digests.ToHashSet().SetEquals(sent.Notes.Where(it => it.Day >= today));

    public ImmutableArray<DayDigest> Digests => [.. Coming.Select(DigestOf)];

    private IEnumerable<DateNote> Coming => wanted.Notes.Where(it => it.Day >= today);

    /// <summary>A line that is taken back stays without its text, because facts without any would keep the stored ones.</summary>
    public OfferingFacts ApplyTo(OfferingFacts facts)
    {
        if (wanted.Dates is null)
        {
            return facts;
        }

        var withdrawn = sent.Notes.Where(it => it.Day >= today).Except(Digests).ToHashSet();
        var kept = facts.Notes.Select(it => withdrawn.Contains(DigestOf(it)) ? it with { Text = null } : it);
        var added = Coming.Where(it => !sent.Notes.Contains(DigestOf(it)));
        ImmutableArray<DateNote> notes = [.. added.UnionBy(kept, it => it.Day).OrderBy(it => it.Day)];
        return notes.SequenceEqual(facts.Notes) ? facts : facts with { Notes = notes };
    }

    private static DayDigest DigestOf(DateNote note) => new(note.Day, StoredTextFactory.Hash("", note.Text ?? ""));
}
