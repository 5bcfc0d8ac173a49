// The patches fit only the core library of .NET 11 and later. But ASP.NET Core and Microsoft.Extensions, where most behavior changes
// between versions, use only its public members. So a program for .NET 8, 9 or 10 loads its own version of them.

using System.Runtime.InteropServices;
using SimGraph.Hosting.Model.Cache;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Simulation.Exploration;

namespace SimGraph.Hosting.Patching;

/// <summary>Copies of the shared frameworks of .NET 8 to 10, as far as they work on the private runtime.</summary>
/// <param name="runtime">The folder of the private runtime.</param>
internal sealed class EarlierFrameworks(string runtime)
{
    // These base libraries have changed their behavior, make no system calls, and are needed by no newer library in its own version.
    private static readonly string[] BaseLibraries =
    [
        "System.Text.Json", "System.Net.Http.Json", "System.Net.Mail", "System.Private.Xml", "System.Private.Xml.Linq",
        "System.Private.DataContractSerialization", "System.Runtime.Serialization.Formatters",
    ];

    /// <summary>Copies what the programs need from the installation, or else from NuGet. Reports what is not available.</summary>
    public void Ensure(IEnumerable<string> programs, Action<string> progress, CancellationToken cancellation)
    {
        foreach (Framework framework in programs.SelectMany(NeededBy).Distinct())
        {
            Source? source = FindInstalled(framework) ?? FindPackage(framework);
            if (source is null && !(EntryOf(framework) is { } last && CachedFolder.TryUse(last)))
            {
                source = Download(framework, progress, cancellation);
            }

            if (source is not null)
            {
                CacheFiles.Try(() => Use(framework, source));
            }

            if (FolderOf(framework) is null)
            {
                progress($"{framework.Name} {framework.Major} cannot be copied to {runtime}, so programs use a later version, "
                    + $"on which they may fail. Install that runtime in {InstalledRuntime.Find().Root}.");
            }
        }
    }

    /// <summary>
    /// Returns the folder with the program's base libraries, and then that of ASP.NET Core if it uses one. Each is named after its version.
    /// Returns none for a later program, or if one is missing.
    /// </summary>
    public string[] FoldersOf(string program)
    {
        string?[] folders = Array.ConvertAll(NeededBy(program), FolderOf);
        return folders.Contains(null) ? [] : [.. folders.OfType<string>()];
    }

    /// <summary>Returns how a program differs because its own libraries are missing; null if they are not.</summary>
    public (string Text, string Remedy)? FallbackOf(string program)
    {
        if (Array.Find(NeededBy(program), one => FolderOf(one) is null) is not { } missing)
        {
            return null;
        }

        return ($"later libraries stand in for those of .NET {missing.Major}", $"install the runtime {missing.Name} {missing.Major}");
    }

    private static Framework[] NeededBy(string program)
    {
        // ASP.NET Core 6 needs preview types of System.Net.Quic that no longer exist.
        int major = RuntimeProperties.MajorOf(program);
        if (major is not (>= 8 and <= 10))
        {
            return [];
        }

        var core = new Framework(InstalledRuntime.Core, major);
        bool usesWeb = RuntimeProperties.FrameworksOf(program).Any(static one => one.Name == InstalledRuntime.Web);
        return usesWeb ? [core, new Framework(InstalledRuntime.Web, major)] : [core];
    }

    private static Source? FindInstalled(Framework framework) =>
        FindLatest(framework, Path.Join(InstalledRuntime.Find().Root, "shared", framework.Name), below: string.Empty);

    private static Source? FindPackage(Framework framework) => FindLatest(
        framework, Path.Join(PackageDownload.Folder, framework.Package), below: $"runtimes/{Framework.Platform}/lib/{framework.Moniker}");

    private static Source? FindLatest(Framework framework, string versions, string below)
    {
        IEnumerable<Source> sources =
            from folder in Directory.Exists(versions) ? Directory.GetDirectories(versions) : []
            let version = Version.TryParse(Path.GetFileName(folder), out Version? parsed) ? parsed : new Version()
            where version.Major == framework.Major && File.Exists(Path.Join(folder, below, $"{framework.Name}.deps.json"))
            select new Source(Path.Join(folder, below), version);
        return sources.MaxBy(static source => source.Version);
    }

    // Each content has its own entry, so an update of the installation takes effect. The processes of runs find it through a small file.
    private void Use(Framework framework, Source source)
    {
        string[] files = framework.Name == InstalledRuntime.Web ? Directory.GetFiles(source.Folder)
            : Array.ConvertAll(BaseLibraries, name => Path.Join(source.Folder, $"{name}.dll"));
        string pointer = PointerOf(framework), entry = $"{pointer}-{FileContent.KeyOf(files)}";
        CachedFolder.Ensure(entry, CacheLimits.Runtimes, empty =>
        {
            DirectoryInfo folder = Directory.CreateDirectory(Path.Join(empty, source.Version.ToString()));
            Array.ForEach(files, file => File.Copy(file, Path.Join(folder.FullName, Path.GetFileName(file))));
        });
        if (EntryOf(framework) != entry)
        {
            WholeFile.Write(pointer, Path.GetFileName(entry));
        }
    }

    private Source? Download(Framework framework, Action<string> progress, CancellationToken cancellation)
    {
        // The SDK knows the latest patch of each version.
        string version = $"@(KnownFrameworkReference->WithMetadataValue('Identity', '{framework.Name}')"
            + $"->WithMetadataValue('TargetFramework', '{framework.Moniker}')->'%(LatestRuntimeFrameworkVersion)')";
        var download = new PackageDownload(framework.Package, version)
        {
            Title = $"{framework.Name}-{framework.Major}",
            Purpose = $"programs for .NET {framework.Major} use their own version of its libraries",
        };
        return download.Try(Path.GetDirectoryName(runtime)!, progress, cancellation) ? FindPackage(framework) : null;
    }

    private string PointerOf(Framework framework) => Path.Join(runtime, "earlier", $"{framework.Name}-{framework.Major}");

    private string? EntryOf(Framework framework) =>
        File.Exists(PointerOf(framework)) ? Path.Join(runtime, "earlier", File.ReadAllText(PointerOf(framework))) : null;

    private string? FolderOf(Framework framework) =>
        EntryOf(framework) is { } entry && Directory.Exists(entry) ? Directory.GetDirectories(entry).FirstOrDefault() : null;

    private sealed record Source(string Folder, Version Version);

    private sealed record Framework(string Name, int Major)
    {
        public static string Platform => $"linux-{RuntimeInformation.ProcessArchitecture}".ToLowerInvariant();

        public string Package => $"{Name}.runtime.{Platform}".ToLowerInvariant();

        public string Moniker => $"net{Major}.0";
    }
}
