using System.Security.Cryptography;
using System.Text;
using NetworkBackend.Keys;

namespace NetworkBackend.Notifications.SignInByMail;

/// <summary>
/// The link that confirms a sign-in address. Its code is derived from a secret that is not in the database.
/// </summary>
internal static class ConfirmationCodes
{
    public static string CodeFor(this IKeySecrets secrets, SignInMailbox mailbox) =>
        secrets.DeriveKeySecret(mailbox.ProposingSession, $"sign-in-address:{mailbox.Id}").Split('_')[^1];

    public static bool IsCodeFor(this IKeySecrets secrets, SignInMailbox mailbox, string code) =>
        CryptographicOperations.FixedTimeEquals(
            Encoding.UTF8.GetBytes(secrets.CodeFor(mailbox)),
            Encoding.UTF8.GetBytes(code)
        );
}
