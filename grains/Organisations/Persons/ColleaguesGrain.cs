using NetworkBackend.Callers;
using NetworkBackend.Keys;
using NetworkBackend.Outcomes;
using Orleans.Concurrency;

namespace NetworkBackend.Persons;

/// <summary>Registers a colleague and issues their sign-in link.</summary>
/// <remarks>The person's grain cannot do this: the new key asks it for the role, which would deadlock.</remarks>
[GrainType("colleagues"), StatelessWorker, Reentrant]
internal sealed class ColleaguesGrain : Grain, IColleaguesGrain
{
    public async Task<Outcome<KeyView>> Add(Command command, NewColleague colleague, CancellationToken cancellation)
    {
        var (organisation, role) = colleague.Authority;
        var person = await GrainFactory
            .Person(colleague.Person)
            .RegisterAs(command, colleague.Details, colleague.Authority, cancellation);
        KeyRequest link = new(
            colleague.LinkLabel,
            organisation,
            role,
            colleague.Person,
            Scopes: [],
            Expires: null,
            KeyPurpose.SignInLink
        );
        return person.Succeeded
            ? await GrainFactory.ApiKey(colleague.Link).Issue(command.Step("link"), link, cancellation)
            : person.Refusal;
    }
}
