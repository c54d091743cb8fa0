using System.Security.Cryptography;
using System.Text;
using NetworkBackend.Consultations;
using NetworkBackend.Deadlines;
using NetworkBackend.Journals;
using NetworkBackend.Keys;
using NetworkBackend.Networks;
using NetworkBackend.Requests;
using NetworkBackend.WebSub;

namespace NetworkBackend;

/// <summary>
/// Resolves grains from their ids. Every key has a prefix that no number or GUID has, because grain storage parses
/// hexadecimal keys as numbers.
/// </summary>
/// <remarks>
/// <para>Orleans' grain storage identifies a row by the name of the state and the grain's key, and ignores the grain's
/// type. It also stores a key that looks hexadecimal as a number, so <c>cafe</c> and <c>00cafe</c> would share one
/// row.</para>
/// <para>A resource's id is either a slug that somebody chose, or is derived from the id of the command that created
/// the resource. A retried command therefore gets the same id, and cannot create a duplicate.</para>
/// <para>Grain types, serialisation aliases and events have explicit, unique names that never change, so their classes
/// can be renamed. <c>tests/unit/Architecture</c> enforces this.</para>
/// <para>Rejected alternative: GUID keys. They are unreadable in URLs and logs.</para>
/// </remarks>
public static class GrainAccess
{
    /// <summary>Returns the grain key of an id: the prefix, a colon and the id.</summary>
    public static string Key(char prefix, string id) => $"{prefix}:{id}";

    /// <summary>Returns the id part of a grain key.</summary>
    public static string IdOf(string key) => key[2..];

    /// <summary>Returns the id in a stream's name: the grain type, a slash and the grain key.</summary>
    public static string IdOfStream(string stream) =>
        IdOf(stream[(stream.IndexOf('/', StringComparison.Ordinal) + 1)..]);

    extension(IGrainFactory grains)
    {
        /// <summary>
        /// A grain by its key. Orleans formats the name of the grain type again for each reference, which takes longer
        /// than a call.
        /// </summary>
        internal T Known<T>(string key)
            where T : IGrainWithStringKey
        {
            if (GrainTypeCache<T>.ResolvedTypes is var (grain, contract))
            {
                return (T)grains.GetGrain(GrainId.Create(grain, key), contract);
            }

            var found = grains.GetGrain<T>(key);
            GrainTypeCache<T>.ResolvedTypes = found is GrainReference reference
                ? new(reference.GrainId.Type, reference.InterfaceType)
                : null;
            return found;
        }

        /// <summary>The challenge of one sign-in or passkey registration.</summary>
        public ISignInAttemptGrain SignInAttempt(string name) => grains.Known<ISignInAttemptGrain>(Key('i', name));

        /// <summary>The grain of one organisation's membership in a network.</summary>
        public IMembershipGrain Membership(NetworkId network, OrganisationId member) =>
            grains.Known<IMembershipGrain>(Key('m', $"{network.Value}/{member.Value}"));

        /// <summary>Applies one command's member list to a network.</summary>
        public IMembershipSyncGrain MembershipSync(NetworkId network, Command command) =>
            grains.Known<IMembershipSyncGrain>(Key('s', $"{network.Value}/{command.Id}"));

        /// <summary>The presence list of a response section: who is editing it now.</summary>
        public ISectionWritersGrain SectionWriters(ConsultationId id, int section) =>
            grains.Known<ISectionWritersGrain>(
                Key('w', string.Create(System.Globalization.CultureInfo.InvariantCulture, $"{id.Value}/{section}"))
            );

        /// <summary>
        /// Answers people who ask an organisation, or with null the installation, what is stored about them.
        /// </summary>
        public IRequestsGrain Requests(OrganisationId? asked) =>
            grains.Known<IRequestsGrain>(Key('r', asked?.Value ?? "-"));

        /// <summary>The grain of an API key.</summary>
        public IKeyGrain ApiKey(KeyId id) => grains.Known<IKeyGrain>(Key('k', id.Value));

        /// <summary>
        /// Returns the grain that owns an outbox, by its stream. Streams have the names of their grains.
        /// </summary>
        public IOutboxOwner Teller(string stream) => grains.GetGrain<IOutboxOwner>(GrainId.Parse(stream, null));

        /// <summary>Returns the grain that has deadlines, by its stream.</summary>
        public IHasDeadlines ActsWhenDue(string stream) => grains.GetGrain<IHasDeadlines>(GrainId.Parse(stream, null));

        /// <summary>The WebSub topic of a document, by its URL.</summary>
        public ITopicGrain Topic(string address) =>
            grains.Known<ITopicGrain>(
                Key('d', Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(address))))
            );
    }

    /// <summary>The grain type of a contract; null until its first reference.</summary>
    private static class GrainTypeCache<T>
    {
        public static GrainAndInterfaceTypes? ResolvedTypes { get; set; }
    }

    private sealed record GrainAndInterfaceTypes(GrainType GrainClassType, GrainInterfaceType InterfaceType);
}
