namespace NetworkBackend.Attention;

/// <summary>What a link of the obsolete <c>IMailedLinks</c> permitted.</summary>
public enum MailedLinkPurpose
{
    /// <summary>Confirming the address for notifications.</summary>
    ConfirmAddress,

    /// <summary>Answering joint texts in an old session.</summary>
    Answer,
}

/// <summary>What a mailed link is for.</summary>
/// <param name="Purpose">What it permits.</param>
/// <param name="Page">The path at the desk to return to.</param>
[GenerateSerializer, Immutable, Alias("mailed-link-target")]
public sealed partial record MailedLinkTarget(MailedLinkPurpose Purpose, string Page);

/// <summary>Formerly mailed the links that let an old session answer joint texts. Stateless; any key works.</summary>
[Obsolete("A leader's session answers joint texts without a link.", DiagnosticId = "NETWORK0001")]
[Alias("mailed-links"), GrainKey('q', "mailed-links")]
public interface IMailedLinks : IGrainWithStringKey
{
    /// <summary>Refuses every code with <c>mail.link_ended</c>.</summary>
    [Alias("target")]
    Task<Outcome<MailedLinkTarget>> Target(Caller by, string code, CancellationToken cancellation);

    /// <summary>True for a leader's session, whatever its age.</summary>
    [Alias("permits-answer")]
    Task<bool> PermitsAnswer(Caller by, CancellationToken cancellation);
}
