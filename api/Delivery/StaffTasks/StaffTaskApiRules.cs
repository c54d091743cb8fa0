using NetworkBackend.Api.Http.Documents;
using NetworkBackend.StaffTasks;

namespace NetworkBackend.Api.StaffTasks;

internal static class StaffTaskApiRules
{
    /// <summary>The types of tasks that no request with a program's key completes.</summary>
    public static IReadOnlyList<string> TypesOnlyPeopleCanClear { get; } =
    [.. TaskKinds.All.Where(it => it.ClearedBy == ClearedBy.Person).Select(it => it.Type)];

    public static ApiRule TaskOrdering =>
        new(
            [StaffTaskOperations.ListWaiting],
            """
            Lists a centre's tasks, the soonest `deadline` first. A task is something that its staff need to do, such as
            answering an invitation.
            """
        );

    public static ApiRule ClearingTasks =>
        new(
            [StaffTaskOperations.ListWaiting],
            """
            [Types](/docs/manual/reference/types#tasks) says what each task asks for. `response.signature` returns if a
            signed section changes. To clear `activity.reshaped`, accept the invitation to co-organise again. The `deadline`
            of `activity.call` is the end of the offer. `offering.unchecked` appears 90 days after the last confirmation,
            and `hours.season` before Christmas, Easter and July.
            """
        );

    public static ApiRule TasksOnlyPeopleCanClear =>
        new(
            [StaffTaskOperations.ListWaiting],
            $"""
            **Only a person can clear** these tasks, so send staff to the desk for them:
            {string.Join(", ", TypesOnlyPeopleCanClear.Select(it => $"`{it}`"))}.
            Findings can also be confirmed with a personal key.

            Four more types need a person at the desk in some cases:

            | type | needs a person |
            |---|---|
            | `activity.duplicate` | to keep both registrations. Cancelling one of them clears the task |
            | `agenda.ring_first` | to say that an activity goes ahead although its house is closed |
            | `network.removed` | if the item is an offering or a joint text |
            | `response.text_replaced` | to keep the other organisation's text. Writing the section again clears the task |
            """
        );
}
