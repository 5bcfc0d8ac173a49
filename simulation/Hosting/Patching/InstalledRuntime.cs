using SimGraph.Hosting.Model.Programs;

namespace SimGraph.Hosting.Patching;

/// <summary>The .NET installation that runs this process. Private runtimes are copied from it.</summary>
internal sealed class InstalledRuntime
{
    public const string Core = "Microsoft.NETCore.App";
    public const string Web = "Microsoft.AspNetCore.App";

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

    public static InstalledRuntime Find()
    {
        HostingPlatform.Current.Require();
        if (typeof(object).Assembly.GetType(HookType.FullName) is not null)
        {
            throw new PrivateRuntimeException("This process runs on a private runtime, and only the installed one can be copied.");
        }

        string core = Path.GetDirectoryName(typeof(object).Assembly.Location) ?? "";
        string root = Path.GetFullPath(Path.Join(core, "..", "..", ".."));
        if (Path.GetFileName(Path.GetDirectoryName(core)) != Core || !File.Exists(Path.Join(root, "dotnet")))
        {
            throw new PrivateRuntimeException("Hosted programs need the installed .NET runtime, and this process brings its own.");
        }

        string version = Path.GetFileName(core);
        return new InstalledRuntime(root, version, FindWeb(root, version));
    }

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
