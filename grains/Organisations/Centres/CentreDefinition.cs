using System.Collections.Immutable;
using NetworkBackend.Changes;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Members;
using NetworkBackend.Pictures;
using NetworkBackend.Search;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Shared.Search;

namespace NetworkBackend.Centres;

internal sealed class CentreDefinition : IAggregateDefinition<Centre, CentreEvent>
{
    public string Name => "centre";

    public char Prefix => 'o';

    public Centre Empty => Centre.None;

    public ImmutableArray<string> Tables { get; } =
    ["organisation", "centre_row", FormerRegions.Table, "change", PictureUses.Table, SearchDocument.Table];

    public ImmutableArray<string> Writing { get; } = ["centre.created", "centre.changed"];

    public EventTexts Texts { get; } = EventTexts.At([.. CentreProfileFields.All.ErasablePaths("profile"), "reason"]);

    public int SnapshotForm => 1;

    public bool HasOutbox => true;

    public string? MessageFor(Centre before, Centre after) =>
        CentreOutbox.MessageFor(before.Profile, after.Profile)
        ?? CentreOutbox.MessageFor(before.Closing, after.Closing);

    public Centre With(Centre state, CentreEvent change) => state.With(change);

    public string Act(string id, CentreEvent change) =>
        change switch
        {
            CentreCreated => $"created the centre {id}",
            CentreChanged => $"changed the profile of the centre {id}",
            CentreRedacted => $"erased the texts of earlier profiles of the centre {id}",
            CentreClosed => $"closed the centre {id}",
            CentreReopened => $"opened the centre {id} again",
            _ => throw new InvalidOperationException($"no words for {change.GetType().Name}"),
        };

    /// <summary>If the current profile is among the texts, because its correction came after the backup, the centre is called by its id.</summary>
    public IEnumerable<CentreEvent> ErasedAgain(RepeatedErasure<Centre, CentreEvent> erased)
    {
        yield return new CentreRedacted(erased.Hashes, erased.Reason.Body);
        if (erased.Now.Profile is { Name: "" } it)
        {
            yield return new CentreChanged(CentreProfileFields.All.Erase(it) with { Name = erased.Id, Contact = null });
        }
    }

    public IEnumerable<OrganisationId> Concerned(AppliedEvent<Centre, CentreEvent> it) => [new(it.Id)];

    public ImmutableArray<Statement> Rows(AppliedEvent<Centre, CentreEvent> it) =>
        [
            .. it.Change is CentreCreated ? [Organisations.Take(it.Id, "centre")] : ImmutableArray<Statement>.Empty,
            Statement.Of(
                $"""
                INSERT INTO centre_row (id, version, kind, region, profile, closing)
                VALUES ({it.Id}, {it.Version}, {it.After.Profile!.Kind.Word()}, {it.After.Profile.Region}, {JournalJson.Write(
                    it.After.Profile
                )},
                  {(it.After.Closing is { } closing ? JournalJson.Write(closing) : null)})
                ON CONFLICT (id) DO UPDATE SET version = excluded.version, kind = excluded.kind, region = excluded.region, profile = excluded.profile,
                  closing = excluded.closing
                """
            ),
            .. it.Change is CentreRedacted
                ? ImmutableArray<Statement>.Empty
                :
                [
                    PublicChanges.Of(
                        it.Change is CentreCreated ? "centre.created" : "centre.changed",
                        "centre",
                        it.Id,
                        it.Version,
                        it.At
                    ),
                ],
            .. PictureUses.Rows(Name, it.Id, PictureOf(it.Before), PictureOf(it.After)),
            .. FormerRegions.Rows(it.Id, it.Before.Profile?.Region, it.After.Profile.Region),
            .. Logos.Rows(Name, it.Id, it.Before.Profile?.Logo, it.After.Profile?.Logo),
            .. SearchDocument.Rows($"centre/o:{it.Id}", it.Id, Sheet(it.Id, it.Before), Sheet(it.Id, it.After)),
        ];

    private static SearchDocument? Sheet(string id, Centre of) =>
        of is not { Profile: { } profile, Closing: null }
            ? null
            : new()
            {
                Kind = ThingKind.Centre,
                Texts =
                [
                    new(
                        null,
                        null,
                        profile.Name,
                        string.Join(" · ", CentreProfileFields.All.Searched(profile, CentreProfileFields.Name))
                    ),
                ],
                Centres = [new(id)],
            };

    private static (PictureId?, PictureAudience) PictureOf(Centre centre) =>
        (centre.Profile?.Picture, PictureAudience.Everybody);
}
