using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using NetworkBackend.Callers;
using NetworkBackend.Journals;
using NetworkBackend.Members;
using NetworkBackend.Persons;
using NetworkBackend.Shared.Deadlines;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Hosting;

/// <summary>
/// Erases name and e-mail address of people whose last role ended some time ago, when nobody needs them any more. Every
/// silo looks once a day; erasing twice is harmless.
/// </summary>
internal sealed partial class FormerStaffErasure(
    StorageStart start,
    IDatabase database,
    IGrainFactory grains,
    TimeProvider clock,
    ClockWatch clockWatch,
    ILogger<FormerStaffErasure> log
) : BackgroundService
{
    /// <summary>
    /// Long enough to notice a role that was ended by mistake, and to finish what the person had begun.
    /// </summary>
    private static readonly TimeSpan kept = TimeSpan.FromDays(30);

    /// <summary>
    /// Staff of a centre that has closed down may still have to report, and to withdraw what it published.
    /// </summary>
    private static readonly TimeSpan afterClosing = TimeSpan.FromDays(365);

    private static readonly TimeSpan between = TimeSpan.FromDays(1);
    private static readonly TimeSpan afterTheStart = TimeSpan.FromMinutes(10);

    /// <summary>Erases those who are due. One who cannot be erased does not delay the others.</summary>
    public async Task EraseDueFormerStaff(CancellationToken cancellation)
    {
        if (!await clockWatch.VerifyClockAndStoreTime(cancellation))
        {
            return;
        }

        foreach (var person in await FindPeopleToErase(cancellation))
        {
            try
            {
                await grains
                    .Person(person)
                    .Erase(new Command(Caller.System, $"unneeded/{person}", "") { IsExpiry = true }, cancellation);
            }
            catch (Exception error) when (IsOutage(error))
            {
                NotErased(error);
            }
        }

        await EndRolesAtClosedCentres(cancellation);
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        await start.WhenReady.WaitAsync(stoppingToken);
        for (var wait = afterTheStart; ; wait = between)
        {
            await Task.Delay(wait, clock, stoppingToken); // once a day is the purpose; ends with the server
            try
            {
                await EraseDueFormerStaff(stoppingToken);
            }
            catch (Exception error) when (IsOutage(error))
            {
                NotErased(error);
            }
        }
    }

    /// <summary>A role that was given after the closing gets a whole year, too.</summary>
    private async Task EndRolesAtClosedCentres(CancellationToken cancellation)
    {
        var now = clock.GetUtcNow();
        var roles = await database.Read(
            Statement.Of(
                $"""
                SELECT a.person AS person, c.id AS centre FROM centre_row c JOIN authority_row a ON a.organisation = c.id
                WHERE c.closing IS NOT NULL AND NOT EXISTS (
                  SELECT 1 FROM journal j WHERE j.stream IN ('centre/o:' || c.id, 'person/p:' || a.person)
                    AND j.type IN ('centre.closed', 'person.authority_granted') AND j.at >= {now - afterClosing})
                """
            ),
            row => (row.Text("person"), row.Text("centre")),
            cancellation
        );
        foreach (var (person, centre) in roles)
        {
            Command command = new(Caller.System, $"closed/{centre}/{person}/{now:O}", "") { IsExpiry = true };
            await grains.Person(new(person)).RevokeRole(command, new OrganisationId(centre), cancellation);
        }
    }

    private static bool IsOutage(Exception error) => error is StorageException or TimeoutException or OrleansException;

    /// <summary>
    /// People who had a role, and now have none, no operator key and no registration with their account. People who
    /// never had a role are registered for a reason that only their organisation knows.
    /// </summary>
    private async Task<ImmutableArray<PersonId>> FindPeopleToErase(CancellationToken cancellation)
    {
        var cutoff = clock.GetUtcNow() - kept;
        return await database.Read(
            Statement.Of(
                $"""
                SELECT p.id AS id FROM person p WHERE p.name IS NOT NULL
                  AND NOT EXISTS (SELECT 1 FROM authority_row a WHERE a.person = p.id)
                  AND NOT EXISTS (SELECT 1 FROM registrant r WHERE r.person = p.id)
                  AND NOT EXISTS (SELECT 1 FROM key_row k WHERE k.person = p.id AND k.organisation IS NULL AND k.revoked IS NULL)
                  AND (SELECT MAX(j.at) FROM journal j WHERE j.stream = 'person/p:' || p.id AND j.type = 'person.authority_revoked') < {cutoff}
                """
            ),
            row => new PersonId(row.Text("id")),
            cancellation
        );
    }

    [LoggerMessage(LogLevel.Warning, "The names of former colleagues could not be erased; it is tried again tomorrow")]
    private partial void NotErased(Exception error);
}
