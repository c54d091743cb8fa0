using System.Security.Cryptography;
using NetworkBackend.Callers;
using NetworkBackend.Keys;
using NetworkBackend.Members;
using NetworkBackend.Persons;

namespace NetworkBackend.Silo.Demo;

/// <summary>
/// The ordinary person who leads the example centres, and the link that signs them in.
/// </summary>
/// <remarks>
/// <para>The product is about centres that work together, so a newcomer must be able to act for several centres. The
/// demo's sign-in link therefore starts one ordinary session for each example centre, so the access rules need no
/// exception for the demo. The link covers only centres in which the demo loader itself granted a role, as recorded in
/// the event log. Naming another centre "Eksempel" (example) does not give the link access to it.</para>
/// <para>Rejected alternative: One key for several organisations. A leader of one organisation could rotate the key,
/// receive its new secret, and so gain access to the other organisations.</para>
/// <para>Each start with <c>--sign-in-link</c> prints a new link, for the example centres that the person still
/// leads. If the database does not have that person, no such link is printed.</para>
/// </remarks>
internal sealed class DemoLeader(IGrainFactory grains, IReadModel readModel, TimeProvider clock)
{
    private const string GrantStep = "lead";

    public static PersonId LeaderId { get; } = new("per-exampleleader");

    public async Task RegisterAndGrantRoles(DemoFile demo, CancellationToken cancellation)
    {
        if (demo.Leader is not { } label)
        {
            return;
        }

        var person = grains.Person(LeaderId);
        DemoSteps.ThrowIfRefused(
            await person.Register(
                DemoSteps.CommandFor("person", LeaderId.Value),
                new PersonDetails(label, null),
                cancellation
            )
        );
        foreach (var centre in demo.Examples)
        {
            DemoSteps.ThrowIfRefused(
                await person.GrantRole(
                    DemoSteps.CommandFor(GrantStep, centre),
                    new OrganisationId(centre),
                    Role.Leader,
                    cancellation
                )
            );
        }
    }

    /// <summary>Issues a chain of sign-in codes, one for each example centre that the person still leads.</summary>
    /// <returns>The first code; null if there is no such centre.</returns>
    public async Task<string?> IssueSignInLink(CancellationToken cancellation)
    {
        List<string> codes = [];
        foreach (var centre in await CentresGrantedByDemo(cancellation))
        {
            if (await IssueSignInCode(centre, codes.LastOrDefault(), cancellation) is { } code)
            {
                codes.Add(code);
            }
        }

        return codes.FirstOrDefault();
    }

    /// <summary>
    /// The event log says which roles the demo itself gave. No request can have such a command id: theirs are digests.
    /// </summary>
    private async Task<IEnumerable<OrganisationId>> CentresGrantedByDemo(CancellationToken cancellation)
    {
        var stream = $"person/p:{LeaderId}";
        var step = DemoSteps.CommandFor(GrantStep, "").Id;
        return await readModel.Query(
            $"SELECT command FROM journal WHERE stream = {stream} AND command LIKE {step + "%"} ORDER BY version",
            row => new OrganisationId(row.Text("command")[step.Length..]),
            cancellation
        );
    }

    /// <summary>
    /// Null for a closed centre, and if the key is refused because the person is no longer its leader.
    /// </summary>
    private async Task<string?> IssueSignInCode(OrganisationId centre, string? previous, CancellationToken cancellation)
    {
        if (await grains.Centre(centre).IsClosed(cancellation))
        {
            return null;
        }

        KeyRequest request = new(
            "Sign-in link of the demo",
            centre,
            Role.Leader,
            LeaderId,
            [],
            clock.GetUtcNow().AddDays(1),
            KeyPurpose.SignInLink
        );
        var nonce = RandomNumberGenerator.GetString("abcdefghijklmnopqrstuvwxyz234567", 10);
        var command = DemoSteps.CommandFor("link", nonce);
        if (previous is null)
        {
            var first = await grains.ApiKey(new($"key-{nonce}")).Issue(command, request, cancellation);
            return first.Value?.Secret;
        }

        var id = KeyId.In(SignInChain.Next(previous))!.Value;
        var next = await grains.ApiKey(id).IssueNextInChain(command, request, previous, cancellation);
        return next.Value?.Secret;
    }
}
