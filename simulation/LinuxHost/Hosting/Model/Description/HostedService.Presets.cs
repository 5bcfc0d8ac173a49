using SimGraph.Hosting.Driver.Systems.Compose;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Model.Servers;
using SimGraph.Hosting.Model.Servers.PostgreSql;

namespace SimGraph.Hosting;

public sealed partial record HostedService
{
    /// <summary>Creates a service that runs the installed PostgreSQL as the image <c>postgres</c> would, on port 5432.</summary>
    /// <param name="name">The host name.</param>
    /// <param name="arguments">Arguments of the server, such as <c>["-c", "fsync=off"]</c>.</param>
    /// <param name="environment">
    /// The variables of the image, such as <c>POSTGRES_DB</c>. Without a password, the user <c>postgres</c> needs none.
    /// </param>
    /// <param name="initScripts">A script, or a folder of scripts, that initialises the database.</param>
    /// <param name="version">The preferred major version; null for the newest that is installed.</param>
    /// <exception cref="FormatException">The server is not installed. The message says how to install it.</exception>
    public static HostedService PostgreSql(
        string name, IReadOnlyList<string>? arguments = null, IReadOnlyDictionary<string, string>? environment = null,
        string? initScripts = null, int? version = null)
    {
        var variables = new Dictionary<string, string>(environment ?? new Dictionary<string, string>());
        if (!variables.Keys.Any(static key => key.StartsWith(PostgreSqlSettings.Password, StringComparison.Ordinal)))
        {
            variables.TryAdd(PostgreSqlSettings.Authentication, "trust");
        }

        HostedService service = OfPreset(name, "postgres", version, arguments);
        string? source = initScripts is null ? null : OutsideRun.FullPathOf(initScripts);
        bool isFile = source is not null && OutsideRun.Call(() => File.Exists(source));
        string target = Path.Join(PostgreSqlPreset.ScriptFolder, isFile ? Path.GetFileName(source) : null);
        return service with
        {
            Program = service.Program with { Environment = variables },
            Volumes = source is null ? [] : [new ServiceVolume(target, source)],
        };
    }

    /// <summary>Creates a service that runs the installed Redis as the image <c>redis</c> would, on port 6379.</summary>
    /// <param name="name">The host name.</param>
    /// <param name="arguments">Arguments of the server, such as <c>["--appendonly", "yes"]</c>.</param>
    /// <param name="version">The preferred major version; null for the newest that is installed.</param>
    /// <exception cref="FormatException">The server is not installed. The message says how to install it.</exception>
    public static HostedService Redis(string name, IReadOnlyList<string>? arguments = null, int? version = null) =>
        OfPreset(name, "redis", version, arguments);

    /// <summary>Creates a service that runs the installed NATS server as the image <c>nats</c> would, on port 4222.</summary>
    /// <param name="name">The host name.</param>
    /// <param name="arguments">Arguments of the server, such as <c>["-js"]</c>.</param>
    /// <param name="version">The preferred major version; null for the newest that is installed.</param>
    /// <exception cref="FormatException">The server is not installed. The message says how to install it.</exception>
    public static HostedService Nats(string name, IReadOnlyList<string>? arguments = null, int? version = null) =>
        OfPreset(name, "nats", version, arguments);

    /// <summary>
    /// Creates a service that runs a container image, such as <c>rabbitmq:4</c>. As for a Compose file, that is an archive in a folder of
    /// <c>SIMGRAPH_IMAGES</c>, an installed server that stands in for it, or what Docker, podman or skopeo obtains.
    /// </summary>
    /// <param name="name">The host name.</param>
    /// <param name="image">The name of the image.</param>
    /// <param name="environment">Variables, in addition to those of the image.</param>
    /// <param name="command">Null for the command of the image.</param>
    /// <exception cref="FormatException">The image is not available. The message says how to supply it.</exception>
    public static HostedService FromImage(
        string name, string image, IReadOnlyDictionary<string, string>? environment = null, IReadOnlyList<string>? command = null)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(image);
        Dictionary<string, string> variables = new(environment ?? new Dictionary<string, string>());
        string[]? words = command?.ToArray();
        return OutsideRun.Once((name, image, variables, words), () => SystemReader.ReadImage(name, image, variables, words))
            with { Restart = RestartPolicy.OnFailure };
    }

    private static HostedService OfPreset(string name, string repository, int? version, IReadOnlyList<string>? arguments)
    {
        string image = version is null ? repository : $"{repository}:{version}";
        InstalledServer server = OutsideRun.Once((name, image), () => InstalledServer.Require(name, image));
        return new HostedService(name, new HostedProgram(server.Path, [.. arguments ?? []]))
        {
            Image = image,
            Health = server.Preset.Health,
            WorkingFolder = server.Preset.WorkingFolder,
            StopSignal = server.Preset.StopSignal,
            Restart = RestartPolicy.OnFailure,
        };
    }
}
