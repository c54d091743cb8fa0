namespace NetworkBackend.Silo.Storage.Secrets;

/// <summary>The state of a secret's file while a process uses the secret.</summary>
internal enum SecretFileState
{
    /// <summary>The file has the secret, or the secret comes from an option.</summary>
    There,

    /// <summary>The file was missing, and was written again.</summary>
    WrittenAgain,

    /// <summary>The file has another secret, with which no server could start.</summary>
    Another,
}
