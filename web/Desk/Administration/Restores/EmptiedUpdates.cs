using NetworkBackend.Updates;

namespace NetworkBackend.Web.Desk.Restores;

/// <summary>Recognises an update that a restore has left without a text.</summary>
internal static class EmptiedUpdates
{
    extension(UpdateView? update)
    {
        /// <summary>True if it is published, but all its texts are erased. The site shows it as removed.</summary>
        public bool IsEmptied => update is { State: UpdateState.Published, Content.Texts.IsEmpty: true };
    }
}
