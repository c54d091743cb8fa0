namespace NetworkBackend.Activities;

/// <summary>What the rules for sign-ups and attendance need to know about a caller.</summary>
/// <param name="VisibilityRefusal">Why they cannot see the activity; null if they can.</param>
/// <param name="OrganiserRefusal">Why they may not manage it; null if they may.</param>
/// <param name="IsCoOrganiser">True for editors of a partner that co-organises it.</param>
internal readonly record struct CallerRights(Refusal? VisibilityRefusal, Refusal? OrganiserRefusal, bool IsCoOrganiser)
{
    public bool IsOrganiser => OrganiserRefusal is null;
}
