using NetworkBackend.Updates;

namespace NetworkBackend.Web.Desk.Updates;

internal static class HiddenUpdates
{
    extension(UpdateView? update)
    {
        /// <summary>True while it is withdrawn only until staff have compared it with its original.</summary>
        public bool IsHiddenUntilCompared => update is { State: UpdateState.Withdrawn, ChangedOriginal: not null };
    }
}
