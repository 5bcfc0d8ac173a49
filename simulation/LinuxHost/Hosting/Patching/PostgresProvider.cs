using SimGraph.Hosting.Model.Cache;
using SimGraph.Hosting.Model.Hooks;

namespace SimGraph.Hosting.Patching;

// The version depends only on the program's EF Core, and not on what a NuGet source has today, so a recording replays on any machine.
/// <summary>The Npgsql provider that stands in for a program's provider for SQL Server.</summary>
/// <param name="program">The path of the program's assembly.</param>
/// <param name="cache">The folder that contains the private runtime.</param>
internal sealed class PostgresProvider(string program, string cache)
{
    private const string Provider = "Npgsql.EntityFrameworkCore.PostgreSQL";
    private const string Driver = "Npgsql";

    // Each release needs at least that patch of EF Core. The first one that fits is used.
    private static readonly Release[] Releases =
    [
        new(new(11, 0, 0), "11.0.0", "11.0.0", "net11.0") { DriverFramework = "net10.0" },
        new(new(10, 0, 4), "10.0.3", "10.0.3", "net10.0"),
        new(new(10, 0, 0), "10.0.0", "10.0.3", "net10.0"),
        new(new(9, 0, 1), "9.0.4", "9.0.5", "net8.0"),
        new(new(9, 0, 0), "9.0.2", "9.0.5", "net8.0"),
        new(new(8, 0, 11), "8.0.11", "8.0.9", "net8.0"),
        new(new(8, 0, 4), "8.0.4", "8.0.9", "net8.0"),
        new(new(8, 0, 0), "8.0.0", "8.0.9", "net8.0"),
    ];

    /// <summary>Whether the program has the provider for SQL Server.</summary>
    public bool Applies => File.Exists(OwnPathOf(SqlServerHooks.Provider));

    /// <summary>The paths of the assemblies that the program lacks.</summary>
    public string[] Assemblies => [.. Needed().Select(package => Path.Join(Entry, $"{package.Name}.dll"))];

    // The assemblies share a folder, because the rewriter looks there for the references of each.
    private string Entry => field ??= Path.Join(cache, "providers", ContentCache.KeyOf([], Needed().Select(static one => one.Title)));

    /// <summary>Copies the assemblies into the cache. A failure is no error, because the program may use another provider.</summary>
    public void Ensure(Action<string> progress, CancellationToken cancellation)
    {
        if (!Applies || Needed() is not [_, ..] packages || CachedFolder.TryUse(Entry))
        {
            return;
        }

        if (packages.All(one => File.Exists(one.Source) || DownloadOf(one).Try(cache, progress, cancellation)))
        {
            CacheFiles.Try(() => CachedFolder.Ensure(Entry, CacheLimits.Providers, Fill));
        }

        void Fill(string folder) => Array.ForEach(packages, one => File.Copy(one.Source, Path.Join(folder, $"{one.Name}.dll")));
    }

    /// <summary>Says why it cannot be used, and what the user can do; null if it can.</summary>
    public string? FindObstacle()
    {
        Version core = VersionOf(SqlServerHooks.Provider);
        if (ReleaseFor(core) is null)
        {
            return $"that needs EF Core {Releases[^1].Core.Major} to {Releases[0].Core.Major}, not {core}. Use one of those versions";
        }

        if (File.Exists(OwnPathOf(Driver)) && VersionOf(Driver).Major < core.Major)
        {
            return $"its {Driver} {VersionOf(Driver)} is older than its EF Core. Reference {Driver} {core.Major}";
        }

        return Assemblies.All(File.Exists) ? null
            : $"NuGet has not supplied {string.Join(" and ", Needed().Select(static one => one.Title))}. "
                + $"Add a source that has them, and delete {Path.Join(cache, $"no-{Driver}*")}";
    }

    private static Release? ReleaseFor(Version core) => Array.Find(Releases, one => one.Core.Major == core.Major && one.Core <= core);

    private static PackageDownload DownloadOf(Package package) => new(package.Name, package.Version)
    {
        Title = package.Title,
        Purpose = "PostgreSQL can stand in for SQL Server",
    };

    private Package[] Needed()
    {
        Package[] all = ReleaseFor(VersionOf(SqlServerHooks.Provider)) is not { } release ? []
            : [new(Provider, release.ProviderVersion, release.Framework), new(Driver, release.DriverVersion, release.DriverFramework)];
        return Array.FindAll(all, package => !File.Exists(OwnPathOf(package.Name)));
    }

    private Version VersionOf(string assembly) =>
        Version.TryParse(HookGaps.VersionOf(OwnPathOf(assembly)).Split('-')[0], out Version? version) ? version : new Version();

    private string OwnPathOf(string assembly) => Path.Join(Path.GetDirectoryName(program), $"{assembly}.dll");

    private sealed record Release(Version Core, string ProviderVersion, string DriverVersion, string Framework)
    {
        public string DriverFramework { get; init; } = Framework;
    }

    private sealed record Package(string Name, string Version, string Framework)
    {
        public string Title => $"{Name}-{Version}";

        public string Source => Path.Join(PackageDownload.Folder, Name.ToLowerInvariant(), Version, "lib", Framework, $"{Name}.dll");
    }
}
