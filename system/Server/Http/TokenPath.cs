using SimGraph.Http.Access;
using SimGraph.Runtime;

namespace SimGraph.Server.Http;

/// <summary>Opens a token file on the real file system. It may be outside the data folder, and read-only.</summary>
internal static class TokenPath
{
    // Enough for several thousand tokens; a path to some other file must not exhaust memory.
    private const long FileBytesMax = 1024 * 1024;

    public static Task<TokenFile> OpenAsync(IPlatform platform, string path) =>
        TokenFile.OpenAsync(platform, path, token => ReadAsync(path, token), CancellationToken.None);

    private static async Task<string> ReadAsync(string path, CancellationToken cancellationToken)
    {
        long length = new FileInfo(path).Length;
        return length <= FileBytesMax
            ? await File.ReadAllTextAsync(path, cancellationToken)
            : throw new IOException($"'{path}' has {length} bytes, more than a token file may have ({FileBytesMax})");
    }
}
