namespace NetworkBackend.Shared.Journals;

/// <summary>An event that replaces public texts. One that is made at the desk is the first public version.</summary>
/// <remarks>
/// <para>Staff who edit out a name believe that the public can no longer read it.</para>
/// <para>Rejected alternative: Hiding all earlier versions. Programs rely on reading those that they wrote.</para>
/// </remarks>
internal interface IEdit
{
    /// <summary>True if its command came from the desk; null otherwise, and before release 0.12.0.</summary>
    bool? AtDesk { get; }

    /// <summary>The same event with <see cref="AtDesk"/> set.</summary>
    IEdit MadeAtDesk();
}
