using NetworkBackend.Places;

namespace NetworkBackend.Web.Layout;

/// <summary>
/// Sorts names as Norwegians look for them, with Æ, Ø and Å last, whatever the language of the machine.
/// </summary>
public static class NorwegianOrder
{
    /// <summary>The order, without regard to capitals.</summary>
    public static StringComparer NameComparer => NorwegianAlphabet.Comparer;
}
