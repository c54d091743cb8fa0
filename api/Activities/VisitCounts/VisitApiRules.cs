using NetworkBackend.Api.Http.Documents;

namespace NetworkBackend.Api.VisitCounts;

internal static class VisitApiRules
{
    public static ApiRule HowVisitsAreCounted =>
        new(
            [VisitOperations.GetVisits, VisitOperations.CountVisits],
            """
            Visits to the house are one number a day, without names. They are not public, and are never added to the
            groups' numbers. A day without a number is unknown, not zero.

            You can change this year and the last. A month that is over can have a total, which replaces its days in the
            sums. The days are kept, and count again if you remove the total. With `offering`, the total is that group's.
            The offering's own `years` add up only its days, without such totals.

            A request saves all its changes or none. It returns the latest year that it names.
            """
        );
}
