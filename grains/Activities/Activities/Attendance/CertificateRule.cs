namespace NetworkBackend.Activities;

/// <summary>On how many of a course's days somebody has to be there for a certificate.</summary>
internal sealed record CertificateRule(int Required, int OutOf)
{
    /// <summary>
    /// With fewer days, people may miss as many as before: three of four become two of three. More days never raise it.
    /// </summary>
    public int RequiredOutOf(int days) => Math.Max(1, Required - Math.Max(0, OutOf - days));
}
