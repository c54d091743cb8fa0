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

    public string AuditSentence(string id, CentreEvent change) =>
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
        if (erased.Now.Profile is { Name: "" } profile)
        {
            yield return new CentreChanged(
                CentreProfileFields.All.Erase(profile) with
                {
                    Name = erased.Id,
                    Contact = null,
                }
            );
        }
    }

    public IEnumerable<OrganisationId> Concerned(AppliedEvent<Centre, CentreEvent> applied) => [new(applied.Id)];

    public ImmutableArray<Statement> Rows(AppliedEvent<Centre, CentreEvent> applied) =>
        [
            .. applied.Change is CentreCreated
                ? [Organisations.Take(applied.Id, "centre")]
                : ImmutableArray<Statement>.Empty,
            Statement.Of(
                $"""
                INSERT INTO centre_row (id, version, kind, region, profile, closing)
                VALUES ({applied.Id}, {applied.Version}, {applied.After.Profile!.Kind.Word()}, {applied.After.Profile.Region}, {JournalJson.Write(
                    applied.After.Profile
                )},
                  {(applied.After.Closing is { } closing ? JournalJson.Write(closing) : null)})
                ON CONFLICT (id) DO UPDATE SET version = excluded.version, kind = excluded.kind, region = excluded.region, profile = excluded.profile,
                  closing = excluded.closing
                """
            ),
            .. applied.Change is CentreRedacted
                ? ImmutableArray<Statement>.Empty
                :
                [
                    PublicChanges.Of(
                        applied.Change is CentreCreated ? "centre.created" : "centre.changed",
                        "centre",
                        applied.Id,
                        applied.Version,
                        applied.At
                    ),
                ],
            .. PictureUses.Rows(Name, applied.Id, PictureOf(applied.Before), PictureOf(applied.After)),
            .. FormerRegions.Rows(applied.Id, applied.Before.Profile?.Region, applied.After.Profile.Region),
            .. Logos.Rows(Name, applied.Id, applied.Before.Profile?.Logo, applied.After.Profile?.Logo),
            .. SearchDocument.Rows(
                $"centre/o:{applied.Id}",
                applied.Id,
                SearchDocumentOf(applied.Id, applied.Before),
                SearchDocumentOf(applied.Id, applied.After)
            ),
        ];

    private static SearchDocument? SearchDocumentOf(string id, Centre of) =>
        of is not { Profile: { } profile, Closing: null }
            ? null
            : new()
            {
                Kind = ThingKind.Centre,
                Texts =
                [
                    new(
                        Language: null,
                        Hash: null,
                        profile.Name,
                        string.Join(" · ", CentreProfileFields.All.Searched(profile, CentreProfileFields.Name))
                    ),
                ],
                Centres = [new(id)],
            };

    private static (PictureId?, PictureAudience) PictureOf(Centre centre) =>
        (centre.Profile?.Picture, PictureAudience.Everybody);
}
