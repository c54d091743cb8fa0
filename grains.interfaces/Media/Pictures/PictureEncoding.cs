namespace NetworkBackend.Pictures;

/// <summary>
/// Converts a picture to the sizes that the site serves, smallest first; empty if the file is not a picture. Pictures
/// of all callers wait for each other, because one can take 250 MB of memory.
/// </summary>
/// <param name="picture">The uploaded or downloaded file.</param>
/// <param name="cancellation">Cancels the wait.</param>
public delegate Task<ImmutableArray<PictureFile>> PictureEncoding(byte[] picture, CancellationToken cancellation);
