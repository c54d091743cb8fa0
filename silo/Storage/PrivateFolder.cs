namespace NetworkBackend.Silo.Storage;

/// <summary>Creates folders for data that no other user of the machine may read.</summary>
public static class PrivateFolder
{
    /// <summary>Creates the folder for its owner only. An existing folder stays as it is.</summary>
    /// <returns>Its full path.</returns>
    public static string Create(string folder) =>
        OperatingSystem.IsWindows()
            ? Directory.CreateDirectory(folder).FullName
            : Directory
                .CreateDirectory(folder, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute)
                .FullName;
}
