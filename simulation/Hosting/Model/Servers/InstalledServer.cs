using System.Globalization;
using System.Text.RegularExpressions;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Model.Servers;

/// <summary>The server of a preset, as it is installed on this machine.</summary>
/// <param name="Preset">Its preset.</param>
/// <param name="Path">The full path of its program.</param>
/// <param name="Version">The version that the program reports.</param>
internal sealed partial record InstalledServer(Preset Preset, string Path, Version Version)
{
    private static readonly TimeSpan VersionTimeout = TimeSpan.FromMinutes(1);

    /// <summary>Such as <c>PostgreSQL 15.4</c>.</summary>
    public string Name => $"{Preset.Title} {Version}";

    /// <summary>The folder of the server's tools.</summary>
    public string Folder => System.IO.Path.GetDirectoryName(Path)!;

    /// <summary>Prefers the major version of the tag, then the next newer one, and then the newest. Null if there is none.</summary>
    /// <param name="image">An image that has a preset.</param>
    /// <param name="variables">The environment variables of the process.</param>
    public static InstalledServer? Find(string image, Func<string, string?> variables)
    {
        Preset preset = Preset.Of(image)!;
        int? major = Preset.MajorOf(image);
        List<InstalledServer> others = [];
        foreach (string path in FoldersOf(preset, variables).Select(folder => System.IO.Path.Join(folder, preset.Program))
            .Where(File.Exists).Select(WithTools).Distinct())
        {
            if (At(preset, path) is { } server)
            {
                if (server.Version.Major == major)
                {
                    return server;
                }

                others.Add(server);
            }
        }

        return others.Where(server => server.Version.Major > major).MinBy(static server => server.Version.Major)
            ?? others.MaxBy(static server => server.Version.Major);
    }

    /// <summary>Returns the server that a service runs, or whose tools it runs.</summary>
    /// <exception cref="FormatException">It is not installed.</exception>
    public static InstalledServer Of(HostedService service)
    {
        Preset preset = Preset.Of(service.Image)!;
        return At(preset, System.IO.Path.Join(System.IO.Path.GetDirectoryName(service.Program.Path), preset.Program)) is { } own
            && (own.Path == service.Program.Path || own.Version.Major == Preset.MajorOf(service.Image!)) ? own
            : Require(service.Name, service.Image!);
    }

    /// <exception cref="FormatException">The server is not installed.</exception>
    public static InstalledServer Require(string service, string image) =>
        Find(image, Environment.GetEnvironmentVariable) ?? throw new FormatException($"'{service}' {DescribeMissing(image)}");

    public static string DescribeMissing(string image)
    {
        Preset preset = Preset.Of(image)!;
        return $"is the image {image}, but {preset.Title} is not installed: {HowToInstall(preset)}";
    }

    public static string HowToInstall(Preset preset) =>
        $"run `apt-get install {preset.Package}`, or add the folder of {preset.Program} to PATH";

    /// <summary>Says which server stands in for an image.</summary>
    public string Describe(string image) => Preset.MajorOf(image) is { } major && major != Version.Major
        ? string.Create(CultureInfo.InvariantCulture, $"{Name} ({Path}), because version {major} of {image} is not installed")
        : $"{Name} ({Path}) for {image}";

    /// <summary>Returns how this server differs from the image of a service that starts it.</summary>
    public IEnumerable<ServerDifference> DifferencesFrom(HostedService service, bool isLocal = false)
    {
        string image = service.Image!;
        if (isLocal)
        {
            // Nothing names the version that the tests expect, so only an error hints at another one.
            yield return new($"the server on localhost is {Name}", "name your version with --compose", Preset.UnknownFeature)
            {
                ChangesAnswers = false,
            };
            yield return ServerDifference.OfLocalServer;
        }
        else if (!$"{Preset.VersionOf(image)}.".StartsWith($"{Version.ToString(Preset.FeatureNumbers)}.", StringComparison.Ordinal))
        {
            string remedy = $"install that version, or {ServerDifference.UseImage}";
            yield return new($"{Name} stands in for {image}", remedy, Preset.UnknownFeature);
        }

        if (Preset.OfOfficial(image) is null)
        {
            yield return new(DescribeMirror(image), ServerDifference.UseImage, Preset.UnknownFeature);
        }

        if (System.IO.Path.GetFileName(service.Program.Path) != Preset.Program)
        {
            string text = $"the script of {image} runs with the programs of this machine, and not as root";
            yield return new(text, ServerDifference.UseImage, EntryScript.Errors) { ChangesAnswers = false };
        }

        foreach (ServerDifference own in Preset.DifferencesOf(this, service))
        {
            yield return own;
        }
    }

    public string DescribeMirror(string image) => $"{image} is taken for a mirror of the official image {Preset.Repository}";

    private static InstalledServer? At(Preset preset, string path)
    {
        using var timeout = new WorkTimeout(VersionTimeout, process: null, CancellationToken.None);
        try
        {
            return File.Exists(path) && ToolProcess.Run(path, ["--version"], "/", timeout.Token) is (0, var output, _)
                && VersionNumber.Match(output) is { Success: true } number
                ? new InstalledServer(preset, path, Version.Parse(number.Value.Contains('.') ? number.Value : $"{number.Value}.0")) : null;
        }
        catch (OperationCanceledException)
        {
            return null;
        }
    }

    // A link leads to the folder of the tools. A link to another name is kept, because Redis selects its function by its name.
    private static string WithTools(string path) => File.ResolveLinkTarget(path, returnFinalTarget: true) is { } target
        && target.Name == System.IO.Path.GetFileName(path) ? target.FullName : path;

    private static IEnumerable<string> FoldersOf(Preset preset, Func<string, string?> variables)
    {
        string? home = variables("HOME");
        string?[] condaRoots = [variables("MAMBA_ROOT_PREFIX"), $"{home}/micromamba", $"{home}/miniforge3", $"{home}/.conda", "/opt/conda"];
        string?[] prefixes =
        [
            variables("CONDA_PREFIX"), .. preset.InstallPrefixes.SelectMany(Matching), "/usr/local", "/usr",
            .. condaRoots.SelectMany(static root => Matching($"{root}/envs/*")),
        ];
        string[] folders =
            [.. variables("PATH")?.Split(':') ?? [], .. prefixes.OfType<string>().Select(static prefix => $"{prefix}/bin"), "/usr/sbin"];
        return folders.Where(System.IO.Path.IsPathRooted).Select(System.IO.Path.GetFullPath);

        static IEnumerable<string> Matching(string path) => System.IO.Path.GetDirectoryName(path) is { } folder && Directory.Exists(folder)
            ? Directory.GetDirectories(folder, System.IO.Path.GetFileName(path), new EnumerationOptions()).Order(StringComparer.Ordinal)
            : [];
    }

    [GeneratedRegex(@"[0-9]{1,6}(?:\.[0-9]{1,6}){0,2}")]
    private static partial Regex VersionNumber { get; }
}
