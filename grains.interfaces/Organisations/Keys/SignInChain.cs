using System.Security.Cryptography;
using System.Text;

namespace NetworkBackend.Keys;

/// <summary>Sign-in codes that are derived from one another, so that a link needs to carry only the first.</summary>
public static class SignInChain
{
    private const string Base32 = "abcdefghijklmnopqrstuvwxyz234567";
    private const int IdLength = 24;
    private const int SecretLength = 32;

    /// <summary>Derives the next code. It works only if <see cref="IKeyGrain.IssueNextInChain"/> has issued it.</summary>
    public static string Next(string code)
    {
        // Keyed with the code, so that the stored hash of a code says nothing about the next one.
        var digest = HMACSHA512.HashData(Encoding.UTF8.GetBytes(code), "next sign-in code"u8);
        var letters = string.Concat(digest.Select(it => Base32[it % Base32.Length]));
        return $"rbs_{letters[..IdLength]}_{letters[^SecretLength..]}";
    }

    /// <summary>Returns a code and those that follow it, without end.</summary>
    public static IEnumerable<string> From(string code)
    {
        while (true)
        {
            yield return code;
            code = Next(code);
        }
    }
}
