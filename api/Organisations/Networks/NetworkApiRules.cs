using NetworkBackend.Api.Http.Documents;

namespace NetworkBackend.Api.Networks;

internal static class NetworkApiRules
{
    public static ApiRule Report => new([NetworkOperations.GetNetworkReport], """
        The report lists the organisations that have belonged to the network, and in which periods. A period without
        `until` is still running, or ended with the network.
        """);

    public static ApiRule Synchronising => new([NetworkOperations.SyncMemberships], """
        The table shows the `result` of an entry, which depends on the membership's current state and on who sends the
        list.

        | current state | leader of an organisation that coordinates the network | operator, who imports existing agreements |
        |---|---|---|
        | none, `left` | `invited` | `added`: active immediately, from `since` or today |
        | `invited` | `invited` if the list has another role, otherwise `unchanged` | `added` |
        | `applied` | `accepted`: active from today | `added` |
        | `active` | `role-changed` if the list has another role, otherwise `unchanged` | as for a leader; `since` changes nothing |

        An organisation gets the role that its entry names, even if it applied for another one. The whole list is
        refused if it has an unknown or repeated organisation, or a `since` in the future. Unless you are an operator,
        it is also refused if it has `since`, or if the network's [last day](/docs/manual/api/organisations#networks)
        has passed. Otherwise each entry has its own `result`, and a refused entry has an error `code`.
        """);
}
