using System.ComponentModel;
using NetworkBackend.Attention;

#pragma warning disable NETWORK0001 // Callers get this warning from the interface.

/// <summary>
/// Keeps source compiling that calls methods which <see cref="IMailedLinks"/> had in earlier releases.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class EarlierMailedLinksMethods
{
    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<MailedLinkTarget>> Send(
        this IMailedLinks grain,
        Caller by,
        MailedLinkTarget target,
        CancellationToken cancellation
    ) => Task.FromResult<Outcome<MailedLinkTarget>>(target);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<MailedLinkTarget>> Use(
        this IMailedLinks grain,
        Command command,
        string code,
        CancellationToken cancellation
    ) => grain.Target(command.By, code, cancellation);
}
