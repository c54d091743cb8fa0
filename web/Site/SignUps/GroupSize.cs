using NetworkBackend.Activities;

namespace NetworkBackend.Web.SignUps;

/// <summary>How many people can sign up together.</summary>
internal static class GroupSize
{
    extension(ActivityView activity)
    {
        /// <summary>The largest number that the rules allow and some seats could ever hold.</summary>
        public int MaxGroupSize =>
            Math.Min(activity.Rules.LargestParty, activity.Pools.Max(it => it.Capacity ?? int.MaxValue));
    }
}
