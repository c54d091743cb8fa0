using System.Runtime.InteropServices;

namespace NetworkBackend.Api.Start;

/// <summary>
/// Makes the GNU C library give freed memory back. By default it has eight heaps for each core, and after one decoded
/// photo, each of them may keep tens of megabytes. The compiler, SQLite and the image library allocate there.
/// </summary>
/// <remarks>Environment variables can do the same, but every way of starting the server would need them.</remarks>
internal static class NativeAllocator
{
    // The parameters of mallopt(3).
    private const int TrimThreshold = -1;
    private const int MmapThreshold = -3;
    private const int ArenaMax = -8;

    /// <summary>Enough for the buffers that compress a page, which would otherwise be mapped for each response.</summary>
    private const int MaxKeptBytes = 4 * 1024 * 1024;

    /// <summary>Does nothing with another C library, as on macOS and Alpine.</summary>
    public static void LimitUnusedMemory()
    {
        if (!NativeLibrary.TryGetExport(NativeLibrary.GetMainProgramHandle(), "mallopt", out var address))
        {
            return;
        }

        var setParameter = Marshal.GetDelegateForFunctionPointer<Mallopt>(address);
        setParameter(ArenaMax, Environment.ProcessorCount);
        setParameter(MmapThreshold, MaxKeptBytes);
        setParameter(TrimThreshold, MaxKeptBytes);
    }

    private delegate int Mallopt(int parameter, int value);
}
