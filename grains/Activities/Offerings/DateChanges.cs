using NetworkBackend.Weekly;

namespace NetworkBackend.Offerings;

/// <summary>Changes single dates in an offering's facts. Pure.</summary>
internal static class DateChanges
{
    extension(OfferingFacts facts)
    {
        /// <summary>Cancels a date, or gives it other times. Only a date that the offering has can be cancelled.</summary>
        public Outcome<OfferingFacts> WithDateChanged(WeeklyException exception) =>
            exception.IsClosing && !facts.Times.CanCancelDate(exception.Date)
                ? OfferingRefusals.NotOnThen
                : facts with
                {
                    Times = facts.Times.With(exception),
                };

        public Outcome<OfferingFacts> WithTimeAdded(DateOnly date, TimeOfDay time) =>
            facts.WithDateChanged(facts.Times.ExceptionAddingTime(date, time));

        public OfferingFacts WithDateRestored(DateOnly date) => facts with { Times = facts.Times.Without(date) };

        public OfferingFacts WithTimesCancelled(TimeCancellation request)
        {
            var times = request.Times.Aggregate(facts.Times, (week, time) =>
                week.WithTimeCancelled(time.Day, time.Starts, request.IsCancelled, request.Reason)
            );
            return facts with { Times = times };
        }

        public OfferingFacts WithClosingOverruled(ImmutableArray<DateOnly> days, bool goesOn)
        {
            var times = days.Aggregate(facts.Times, (week, day) => week.OverruleClosing(day, goesOn));
            return facts with { Times = times };
        }
    }
}
