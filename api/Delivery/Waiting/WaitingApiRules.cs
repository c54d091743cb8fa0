using NetworkBackend.Api.Http.Documents;

namespace NetworkBackend.Api.Waiting;

internal static class WaitingApiRules
{
    public static ApiRule Clearing => new([WaitingOperations.ListWaiting], """
        [Types](/docs/manual/reference/types#tasks) says what each task asks for. `response.signature` returns if a
        signed section changes. To clear `activity.reshaped`, accept the invitation to co-organise again. The `deadline`
        of `activity.call` is the end of the offer. `offering.unchecked` appears 90 days after the last confirmation,
        and `hours.season` before Christmas, Easter and July.
        """);
}
