using System.Runtime.InteropServices;

namespace SimGraph.Simulation.Interception.Native;

/// <summary>Reads the parameters in the name of a database.</summary>
internal static unsafe class SqliteUri
{
    public const string MemoryFileSystem = "memdb";

    public static string? FileSystemOf(string? name) => ValueOf(name, "vfs");

    public static bool IsInMemory(string? name) => ValueOf(name, "mode") == "memory" || name?.Split('?')[0] == "file::memory:";

    public static bool SharesCache(string? name) => ValueOf(name, "cache") == "shared";

    /// <summary>Whether a name that SQLite has parsed asks for a shared cache; null if it does not say.</summary>
    /// <param name="name">A path, followed by keys and values. Each ends with a zero, and so does the list.</param>
    public static bool? SharesCache(byte* name)
    {
        static ReadOnlySpan<byte> Next(ref byte* text)
        {
            ReadOnlySpan<byte> part = MemoryMarshal.CreateReadOnlySpanFromNullTerminated(text);
            text += part.Length + 1;
            return part;
        }

        // The last value counts, whereas sqlite3_uri_parameter returns the first.
        bool? shares = null;
        _ = Next(ref name);
        while (*name != 0)
        {
            bool isCache = Next(ref name).SequenceEqual("cache"u8), isShared = Next(ref name).SequenceEqual("shared"u8);
            shares = isCache ? isShared : shares;
        }

        return shares;
    }

    private static string? ValueOf(string? name, string key) =>
        name?.StartsWith("file:", StringComparison.Ordinal) is true && name.Split('#')[0].Split('?', 2) is [_, var query]
            ? query.Split('&').Select(static pair => Array.ConvertAll(pair.Split('=', 2), Uri.UnescapeDataString))
                .LastOrDefault(pair => pair is [_, _] && pair[0] == key)?[1]
            : null;
}
