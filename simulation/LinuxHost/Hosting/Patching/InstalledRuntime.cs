using System.Collections.Concurrent;
using SimGraph.Hosting.Model.Cache;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Patching;

/// <summary>A runtime of the .NET installation that runs this process. Private runtimes are copied from it.</summary>
internal sealed class InstalledRuntime
{
    public const string Core = "Microsoft.NETCore.App";
    public const string Web = "Microsoft.AspNetCore.App";

    private static readonly ConcurrentDictionary<string, string> ContentOfFolders = new(StringComparer.Ordinal);

    private InstalledRuntime(string root, string version, string? webVersion)
    {
        Root = root;
        Version = version;
        WebVersion = webVersion;
    }

    public string Root { get; }

    /// <summary>The version of the shared framework, which is also its folder name.</summary>
    public string Version { get; }

    /// <summary>The newest compatible ASP.NET Core version, or null if none is installed.</summary>
    public string? WebVersion { get; }

    /// <summary>The folder of the shared framework, relative to the root.</summary>
    public string Framework => Path.Join("shared", Core, Version);

    /// <summary>A hash of its files. It distinguishes builds of one version, such as Microsoft's and that of a distribution.</summary>
    public string Build => string.Join(' ', Folders.Select(folder => ContentOfFolders.GetOrAdd(
        Path.Join(Root, folder), static path => FileContent.KeyOf(Directory.GetFiles(path, "*", SearchOption.AllDirectories)))));

    /// <summary>The folders that a private runtime needs, relative to the root.</summary>
    public IEnumerable<string> Folders
    {
        get
        {
            yield return "host";
            yield return Framework;
            if (WebVersion is not null)
            {
                yield return Path.Join("shared", Web, WebVersion);
            }
        }
    }

    /// <summary>The latest major version for which programs can be hosted on this machine.</summary>
    public static int LatestMajor => Later().Select(static one => one.Number.Major).Append(Environment.Version.Major).Max();

    private static string OwnFolder => DotNetCode.Folder;

    /// <summary>Returns the runtime of this process or, if that is too old for a program, the closest one that is not.</summary>
    /// <param name="major">The major version that the program needs.</param>
    public static InstalledRuntime Find(int major = 0)
    {
        HostingPlatform.Current.Require();
        if (typeof(object).Assembly.GetType(HookType.FullName) is not null)
        {
            throw new PrivateRuntimeException("This process runs on a private runtime, and only the installed one can be copied.");
        }

        string core = OwnFolder;
        string root = Path.GetFullPath(Path.Join(core, "..", "..", ".."));
        if (Path.GetFileName(Path.GetDirectoryName(core)) != Core || !File.Exists(Path.Join(root, "dotnet")))
        {
            throw new PrivateRuntimeException("Hosted programs need the installed .NET runtime, and this process brings its own.");
        }

        string version = major <= Environment.Version.Major ? Path.GetFileName(core)
            : Later().FirstOrDefault(one => one.Number.Major >= major).Name
                ?? throw new PrivateRuntimeException($"The program needs .NET {major}, which is not installed in {root}.");
        return new InstalledRuntime(root, version, FindWeb(root, version));
    }

    // Within a major version, the latest patch comes first, and a release precedes its previews.
    private static IEnumerable<(string Name, Version Number)> Later() =>
        from folder in Path.GetDirectoryName(OwnFolder) is { } all && Path.GetFileName(all) == Core ? Directory.GetDirectories(all) : []
        let name = Path.GetFileName(folder)
        let number = System.Version.TryParse(name.Split('-')[0], out Version? parsed) ? parsed : new Version()
        where number.Major > Environment.Version.Major && File.Exists(Path.Join(folder, $"{Core}.deps.json"))
        orderby number.Major, number descending, name.Contains('-', StringComparison.Ordinal), name descending
        select (name, number);

    private static string? FindWeb(string root, string version)
    {
        string folder = Path.Join(root, "shared", Web);
        if (!Directory.Exists(folder) || !System.Version.TryParse(version, out Version? core))
        {
            return Directory.Exists(Path.Join(folder, version)) ? version : null;
        }

        return Directory.GetDirectories(folder)
            .Select(path => System.Version.TryParse(Path.GetFileName(path), out Version? web) ? web : null)
            .Where(web => web?.Major == core.Major && web <= core)
            .Max()?.ToString();
    }
}
