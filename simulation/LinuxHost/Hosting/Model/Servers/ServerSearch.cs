// The search prefers the exact version of the tag, then the same major version, then the next newer version, and otherwise takes the
// newest. It skips a server that cannot start, for example because a library is found only through LD_LIBRARY_PATH.

using System.Text.RegularExpressions;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Model.Servers;

/// <summary>Chooses among the installed servers for an image, and explains why none fits.</summary>
internal sealed partial class ServerSearch
{
    private static readonly TimeSpan VersionTimeout = TimeSpan.FromMinutes(1);

    private readonly string _image;
    private readonly Preset _preset;
    private string? _lack;

    /// <param name="image">An image that has a preset.</param>
    /// <param name="variables">The environment variables of the process.</param>
    public ServerSearch(string image, Func<string, string?> variables)
        : this(image, ServerFolders.ProgramsOf(Preset.Of(image)!, variables))
    {
    }

    /// <param name="image">An image that has a preset.</param>
    /// <param name="programs">The candidates. Of equal ones, the first is chosen.</param>
    public ServerSearch(string image, IEnumerable<string> programs)
    {
        _image = image;
        _preset = Preset.Of(image)!;
        Server = Choose(programs.Where(File.Exists).Select(Examine).OfType<InstalledServer>());
    }

    /// <summary>Null if no server starts and has the extensions of the image.</summary>
    public InstalledServer? Server { get; }

    /// <summary>A clause about the first candidate that cannot start; null if all that were tried can.</summary>
    public string? StartFailure { get; private set; }

    /// <summary>Why there is no <see cref="Server"/>, with the remedy.</summary>
    public string Problem => StartFailure is null
        ? $"{_lack ?? $"{_preset.Title} is not installed"}: {ServerPackages.HowToInstall(_image)}"
        : $"{StartFailure}. Install what it lacks, or another {_preset.Title}: {ServerPackages.HowToInstall(_image)}";

    /// <param name="prefix">Precedes the <see cref="Problem"/> in the error.</param>
    /// <exception cref="UsageException">There is no <see cref="Server"/>.</exception>
    public InstalledServer Require(string prefix = "") =>
        Server ?? throw (StartFailure is null ? new UsageException(prefix + Problem) : new BrokenServerException(prefix + Problem));

    // Prefers the version of the tag, then its major version, then the next newer one, and then the newest.
    private InstalledServer? Choose(IEnumerable<InstalledServer> servers)
    {
        int? major = Preset.MajorOf(_image);
        List<InstalledServer> others = [];
        foreach (InstalledServer server in servers)
        {
            if (major is not null && server.Fits(_image))
            {
                return server;
            }

            others.Add(server);
        }

        if (others.Exists(static server => !server.IsFork))
        {
            others.RemoveAll(static server => server.IsFork);
        }

        InstalledServer[] newestFirst = [.. others.OrderByDescending(static server => server.Version)];
        return newestFirst.Where(server => server.Version.Major >= major).MinBy(static server => server.Version.Major)
            ?? newestFirst.FirstOrDefault();
    }

    private InstalledServer? Examine(string path)
    {
        if (AskForVersion(path) is not { } output || VersionNumber.Match(output) is not { Success: true, Value: var number })
        {
            return null;
        }

        // Packages of Valkey also install it as redis-server.
        Preset product = Preset.All.FirstOrDefault(one => output.StartsWith(one.Title, StringComparison.Ordinal)) ?? _preset;
        var server = new InstalledServer(_preset, path, Version.Parse(number.Contains('.') ? number : $"{number}.0"))
        {
            Title = product.Title,
        };
        if (_preset.FindMissingExtension(server, _image) is { } extension)
        {
            _lack ??= $"no installed {_preset.Title} has the extension {extension}";
            return null;
        }

        IEnumerable<string> tools = _preset.SetupTools.Select(tool => Path.Join(server.Folder, tool)).Where(File.Exists);
        return tools.All(tool => AskForVersion(tool) is not null) ? server : null;
    }

    private string? AskForVersion(string path)
    {
        using var timeout = new WorkTimeout(VersionTimeout, process: null, CancellationToken.None);
        string reason;
        try
        {
            // A simulated machine does not inherit this variable.
            Dictionary<string, string> variables = new() { ["LD_LIBRARY_PATH"] = string.Empty };
            (int exitCode, string output, string error) = ToolProcess.Run(path, ["--version"], "/", timeout.Token, variables);
            if (exitCode == 0)
            {
                return output;
            }

            reason = ToolProcess.ErrorsIn(error).FirstOrDefault($"exit code {exitCode}");
        }
        catch (OperationCanceledException)
        {
            reason = "it does not answer --version";
        }

        StartFailure ??= $"{path} does not run on this machine ({reason.Replace($"{path}: ", null, StringComparison.Ordinal)})";
        return null;
    }

    [GeneratedRegex(@"[0-9]{1,6}(?:\.[0-9]{1,6}){0,2}")]
    private static partial Regex VersionNumber { get; }
}
