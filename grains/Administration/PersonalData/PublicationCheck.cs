using System.Security.Cryptography;
using System.Text;
using NetworkBackend.Activities;
using NetworkBackend.Centres;
using NetworkBackend.Consultations;
using NetworkBackend.Formats.PersonalDataDetector;
using Orleans.Concurrency;

namespace NetworkBackend.PersonalData;

/// <summary>Searches texts for personal data before they are published.</summary>
[GrainType("publication-check"), StatelessWorker, Reentrant]
internal sealed class PublicationCheck(IReadModel readModel, IFindingsKey key) : Grain, IPublicationCheck
{
    /// <summary>The maximum number of findings. After these are confirmed, the next check returns the rest.</summary>
    private const int MaxFindings = 200;

    /// <summary>
    /// How many of the publisher's latest updates and activities are searched for known contact details.
    /// </summary>
    private const int Recent = 100;

    public async Task<ImmutableArray<PublicationFinding>> ListFindings(
        PublicationTexts texts,
        CancellationToken cancellation
    )
    {
        var secret = HMACSHA256.HashData(key.Bytes, Encoding.UTF8.GetBytes($"{texts.Publisher}/publication"));
        AddedPassages added = new(texts);
        var found = (
            from text in texts.Texts.Index()
            from passage in added.FindIn(text.Item)
            let span = passage.Passage
            let id = PersonalDataCheck.FindingIdOf(passage.What, secret)
            where !texts.Confirmed.Contains(id)
            select (passage.What, Finding: new PublicationFinding(id, span.Kind, text.Index, span.From, span.To))
        ).ToList();
        if (found.Any(it => it.Finding.Kind is FindingKind.TelephoneNumber or FindingKind.EmailAddress))
        {
            var knownContacts = await ReadKnownContacts(texts.Publisher, cancellation);
            found.RemoveAll(it => knownContacts.NeedsNoReview(it.What));
        }

        return [.. found.Take(MaxFindings).Select(it => it.Finding)];
    }

    private async Task<KnownContacts> ReadKnownContacts(OrganisationId publisher, CancellationToken cancellation)
    {
        var centres = await readModel.Query(
            $"SELECT profile FROM centre_row",
            row => JournalJson.Read<CentreProfile>(row.Text("profile")),
            cancellation
        );
        var updates = await readModel.Query(
            $"""
            SELECT c.title, c.body
            FROM (SELECT id, revision FROM update_row WHERE owner = {publisher.Value} AND state = 'published' AND audience = 'public'
              ORDER BY dated DESC, id DESC LIMIT {(long)Recent}) u
            JOIN update_variant v ON v.update_id = u.id AND v.revision = u.revision
            JOIN content c ON c.stream = 'update/u:' || v.update_id AND c.hash = v.hash AND NOT c.redacted
            """,
            row => $"{row.Text("title")}\n{row.Text("body")}",
            cancellation
        );
        var activities = await GrainFactory.ActivityQueries.List(
            Caller.Public,
            new ActivityFilter(publisher, Network: null, Kind: null, State: null, From: null, To: null),
            null,
            Recent,
            cancellation
        );
        return new(
            [
                .. centres.Select(it => $"Telefon {it.Contact?.Telephone}\n{it.Contact?.Email}"),
                .. updates,
                .. activities.Select(it => it.Profile.Summary ?? ""),
            ],
            centres.Select(it => it.Site).OfType<string>()
        );
    }
}
