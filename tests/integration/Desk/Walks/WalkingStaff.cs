namespace NetworkBackend.Tests.Desk.Walks;

/// <summary>The staff of an item's owner, of a partner that has said yes, and of a centre that is only asked.</summary>
internal sealed class WalkingStaff(AgeingSessions gateway, string owner, string partner, string invited) : IDisposable
{
    /// <summary>An older session would soon be asked to sign in again for the list of participants.</summary>
    private static readonly TimeSpan maxSessionAge = TimeSpan.FromHours(10);

    private static readonly string[] roles = ["leader", "leader", "editor", "editor", "reader"];

    private readonly Dictionary<(string Centre, string Role), (Visitor Visitor, DateTimeOffset Since)> _sessions = [];

    public string Owner => owner;

    public string Partner => partner;

    public string Invited => invited;

    public static async Task<WalkingStaff> Create(AgeingSessions gateway) =>
        new(gateway, await gateway.CreateCentre(), await gateway.CreateCentre(), await gateway.CreateCentre());

    public (string Centre, string Role, string Name) Choose(Random random)
    {
        var role = roles[random.Next(roles.Length)];
        return random.Next(7) switch
        {
            < 4 => (owner, role, $"owner's {role}"),
            < 6 => (partner, role, $"partner's {role}"),
            _ => (invited, role, $"invited centre's {role}"),
        };
    }

    public async Task<Visitor> SignIn(string centre, string role)
    {
        if (_sessions.TryGetValue((centre, role), out var session))
        {
            if (gateway.Clock.Now - session.Since < maxSessionAge)
            {
                return session.Visitor;
            }

            session.Visitor.Dispose();
        }

        var visitor = await Visitor.SignInAt(gateway, centre, role);
        _sessions[(centre, role)] = (visitor, gateway.Clock.Now);
        return visitor;
    }

    public void Dispose()
    {
        foreach (var (visitor, _) in _sessions.Values)
        {
            visitor.Dispose();
        }
    }
}
