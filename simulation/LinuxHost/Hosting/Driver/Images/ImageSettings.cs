using System.Collections.Immutable;
using System.Globalization;
using System.Text.Json.Nodes;
using SimGraph.Hosting.Model.Images;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Model.Servers;

namespace SimGraph.Hosting.Driver.Images;

/// <summary>The configuration of an image, and the rules by which a container overrides it.</summary>
internal sealed record ImageSettings
{
    private readonly string[] _entryPoint;
    private readonly string[] _command;
    private readonly string _user;
    private readonly int[] _ports;

    /// <param name="digest">The digest of the image.</param>
    /// <param name="json">The member <c>config</c> of its configuration file.</param>
    public ImageSettings(string digest, string json)
    {
        JsonObject config = JsonNode.Parse(json).Members();
        (_entryPoint, _command, _user) = (config["Entrypoint"].Texts(), config["Cmd"].Texts(), config["User"].Text() ?? string.Empty);
        _ports = [.. config["ExposedPorts"].Members().Select(static port => TcpPortOf(port.Key)).OfType<int>().Order()];
        Digest = digest;
        Variables = config["Env"].Texts().Prepend($"PATH={ServerCommand.SystemPath}").Select(static text => text.Split('=', 2))
            .Where(static pair => pair is [var name, _] && HostedCommandText.IsVariableName(name))
            .Aggregate(
                ImmutableSortedDictionary.Create<string, string>(StringComparer.Ordinal),
                static (all, pair) => all.SetItem(pair[0], pair[1]));
        WorkingFolder = FullPathOf(config["WorkingDir"].Text() ?? "/");
        Volumes = [.. config[nameof(Volumes)].Members().Select(static volume => FullPathOf(volume.Key)).Except(["/"])];
        StopSignal = SignalNames.NumberOf(config[nameof(StopSignal)].Text() ?? string.Empty) ?? SignalNames.Terminate;
        Health = CommandChecks.Read(config["Healthcheck"], inherited: null);
    }

    public string Digest { get; }

    /// <summary>See <see cref="ImageRoot.Archive"/>.</summary>
    public string? Archive { get; init; }

    public ImmutableSortedDictionary<string, string> Variables { get; }

    public string WorkingFolder { get; }

    public IReadOnlyList<string> Volumes { get; }

    public int StopSignal { get; }

    public HealthCheck? Health { get; }

    /// <summary>Returns the program of a container without its variables; null if it has no command.</summary>
    /// <param name="name">The name of the image.</param>
    /// <param name="entryPoint">Null for that of the image. Any other value also discards the command of the image.</param>
    /// <param name="command">Null for that of the image.</param>
    /// <param name="user">Null or empty for that of the image.</param>
    public HostedProgram? ProgramOf(string name, IReadOnlyList<string>? entryPoint, IReadOnlyList<string>? command, string? user)
    {
        string[] words = [.. entryPoint is [""] ? [] : entryPoint ?? _entryPoint, .. command ?? (entryPoint is null ? _command : [])];
        var root = new ImageRoot(name, Digest) { Archive = Archive, User = user is [_, ..] ? user : _user, Ports = _ports };
        return words is [] ? null : new HostedProgram(ImageRoot.Unresolved, words) { Root = root };
    }

    private static string FullPathOf(string path) => Path.TrimEndingDirectorySeparator(Path.GetFullPath(path, "/"));

    private static int? TcpPortOf(string text) =>
        ushort.TryParse(text.Replace("/tcp", null, StringComparison.Ordinal), CultureInfo.InvariantCulture, out ushort port) ? port : null;
}
