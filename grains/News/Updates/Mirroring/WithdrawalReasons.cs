namespace NetworkBackend.Updates;

/// <summary>Why the server withdrew a website's post. Stored reasons are compared with these, so they stay.</summary>
internal static class WithdrawalReasons
{
    public const string AtSource = "Fjernet fra nettstedet som saken kom fra.";

    public const string Password = "Saken har fått passord på nettstedet som den kom fra.";

    public const string Comparison = "Saken er skjult mens den blir sett over.";

    public const string Comment = "Dette var en kommentar fra en leser, og ikke en nyhet.";

    public const string OfCopy = "Den samme saken fra nettstedet er trukket tilbake eller slettet her.";

    public const string ErasedWordsReturned = "Ord som var slettet, kan ha kommet tilbake ved en teknisk feil.";

    public static bool IsAutomatic(string reason) => reason is AtSource or OfCopy;
}
