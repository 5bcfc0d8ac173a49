namespace SimGraph.Hosting.Model.Cache;

/// <summary>The bytes that each part of the cache may occupy. Beyond that, the least recently used entries are removed.</summary>
internal static class CacheLimits
{
    public const long Runtimes = 1024 * MiB;
    public const long Rewritten = 1024 * MiB;
    public const long Compiled = 512 * MiB;
    public const long DataFolders = 1024 * MiB;
    public const long Results = 256 * MiB;
    public const long Bundles = 512 * MiB;
    public const long Providers = 64 * MiB;
    public const long Images = 8192 * MiB;
    public const long ImageArchives = 8192 * MiB;
    public const long ImageListings = 16 * MiB;

    // These parts are inside a runtime, and count toward its size.
    public const long Simulators = 128 * MiB;
    public const long Precompiled = 512 * MiB;
    public const long LoadCounts = 16 * MiB;
    public const long Effects = 16 * MiB;

    private const long MiB = 1 << 20;
}
