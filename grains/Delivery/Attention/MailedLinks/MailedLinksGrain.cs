using NetworkBackend.Keys;
using Orleans.Concurrency;

#pragma warning disable NETWORK0001 // A released interface keeps its grain.

namespace NetworkBackend.Attention.MailedLinks;

/// <summary>Answers programs that still ask for a link before a leader answers a joint text.</summary>
[GrainType("mailed-links"), StatelessWorker, Reentrant]
internal sealed class MailedLinksGrain : Grain, IMailedLinks
{
    public Task<Outcome<MailedLinkTarget>> Target(Caller by, string code, CancellationToken cancellation) =>
        Task.FromResult<Outcome<MailedLinkTarget>>(MailedLinkRefusals.Ended);

    public async Task<bool> PermitsAnswer(Caller by, CancellationToken cancellation)
    {
        if (by is not { Role: Role.Leader, Key: { } key })
        {
            return false;
        }

        var current = await GrainFactory.ApiKey(key).Current(by, cancellation);
        return current.Value?.Request.Purpose == KeyPurpose.Session;
    }
}
