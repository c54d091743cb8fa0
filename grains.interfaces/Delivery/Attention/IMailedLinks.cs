using NetworkBackend.Callers;
using NetworkBackend.Outcomes;

namespace NetworkBackend.Attention;

/// <summary>What a mailed link permits.</summary>
public enum MailedLinkPurpose
{
    /// <summary>It confirms the address that it is sent to. That needs a recent sign-in.</summary>
    ConfirmAddress,

    /// <summary>It lets an old session answer joint texts for 15 minutes. That needs a confirmed address.</summary>
    Answer,
}

/// <summary>What a mailed link is for.</summary>
/// <param name="Purpose">What it permits.</param>
/// <param name="Page">The path at the desk to return to.</param>
[GenerateSerializer, Immutable, Alias("mailed-link-target")]
public sealed partial record MailedLinkTarget(MailedLinkPurpose Purpose, string Page);

/// <summary>
/// Links that leaders get by e-mail. Each works once, within 15 minutes, in the session that asked for it.
/// Stateless; any key works.
/// </summary>
[Alias("mailed-links"), GrainKey('q', "mailed-links")]
public interface IMailedLinks : IGrainWithStringKey
{
    /// <summary>Mails a link that replaces the earlier one. The same request within a minute sends none.</summary>
    [Alias("send")]
    Task<Outcome<MailedLinkTarget>> Send(Caller by, MailedLinkTarget target, CancellationToken cancellation);

    /// <summary>Returns what a link is for, without using it.</summary>
    [Alias("target")]
    Task<Outcome<MailedLinkTarget>> Target(Caller by, string code, CancellationToken cancellation);

    /// <summary>Uses a link. Repeating the command gives the same answer, and no more time.</summary>
    [Alias("use")]
    Task<Outcome<MailedLinkTarget>> Use(Command command, string code, CancellationToken cancellation);

    /// <summary>True while a link lets the caller's session answer joint texts.</summary>
    [Alias("permits-answer")]
    Task<bool> PermitsAnswer(Caller by, CancellationToken cancellation);
}
