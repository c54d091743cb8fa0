namespace NetworkBackend.Tests.Clients.Packages;

/// <summary>Lets the client of one language work against a real server, with the key of an editor of kbt.</summary>
internal interface IClientDriver
{
    /// <summary>Publishes an update for each title, all at once, and corrects each one.</summary>
    Task Publish(string[] titles);

    Task Sync(string folder);

    /// <summary>Without a total, the list is complete.</summary>
    Task Mirror(string owner, Post[] posts, int? total = null);

    /// <summary>
    /// Makes the calls for files, erasure, responses, networks, offered seats and keys, with a leader's key.
    /// </summary>
    Task CallAsLeader(string activityWithOneSeat);

    /// <summary>Makes the typed calls that the guide does not, and checks their results.</summary>
    Task CallEverything(string openActivity);
}
