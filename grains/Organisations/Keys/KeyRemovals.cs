using NetworkBackend.Shared.Removals;

namespace NetworkBackend.Keys;

/// <summary>Revoked and replaced keys, ended sessions and used sign-in links.</summary>
internal sealed class KeyRemovals : IRemovals<ApiKey, KeyEvent>
{
    private const string Revoked = "revoked";
    private const string Replaced = "replaced";

    public IEnumerable<Removal> RemovalsIn(Transition<ApiKey, KeyEvent> transition) =>
        [
            .. transition.Events.OfType<KeyRevoked>().Select(_ => new Removal(Revoked)),
            .. transition
                .Events.OfType<KeyRotated>()
                .Select(it => new Removal(Replaced, $"{it.Successor},{it.Until.ToUnixTimeSeconds()}")),
        ];

    public Decision<KeyEvent> DecideRepeatedRemoval(ApiKey state, Removal removal, RemovalContext context)
    {
        if (state.Revoked is not null)
        {
            return Decision.AlreadySo;
        }

        if (removal is not { ActionCode: Replaced, SubjectParts: [var successor, _] })
        {
            return new KeyRevoked(context.Now);
        }

        // The successor is lost, so a program needs the old key for the rest of the overlap.
        var until = removal.TimeInSubjectPart(1);
        return until > context.Now ? new KeyRotated(new(successor), until) : new KeyRevoked(context.Now);
    }
}
