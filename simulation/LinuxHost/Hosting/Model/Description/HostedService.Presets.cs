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

        HostedService service = OfImage(name, "postgres", version, arguments);
        string target = Path.Join(PostgreSqlPreset.ScriptFolder, File.Exists(initScripts) ? Path.GetFileName(initScripts) : null);
        return service with
        {
            Program = service.Program with { Environment = variables },
            Volumes = initScripts is null ? [] : [new ServiceVolume(target, Path.GetFullPath(initScripts))],
        };
    }

    /// <summary>Creates a service that runs the installed Redis as the image <c>redis</c> would, on port 6379.</summary>
    /// <param name="name">The host name.</param>
    /// <param name="arguments">Arguments of the server, such as <c>["--appendonly", "yes"]</c>.</param>
    /// <param name="version">The preferred major version; null for the newest that is installed.</param>
    /// <exception cref="FormatException">The server is not installed. The message says how to install it.</exception>
    public static HostedService Redis(string name, IReadOnlyList<string>? arguments = null, int? version = null) =>
        OfImage(name, "redis", version, arguments);

    /// <summary>Creates a service that runs the installed NATS server as the image <c>nats</c> would, on port 4222.</summary>
    /// <param name="name">The host name.</param>
    /// <param name="arguments">Arguments of the server, such as <c>["-js"]</c>.</param>
    /// <param name="version">The preferred major version; null for the newest that is installed.</param>
    /// <exception cref="FormatException">The server is not installed. The message says how to install it.</exception>
    public static HostedService Nats(string name, IReadOnlyList<string>? arguments = null, int? version = null) =>
        OfImage(name, "nats", version, arguments);

    private static HostedService OfImage(string name, string repository, int? version, IReadOnlyList<string>? arguments)
    {
        HostingPlatform.Current.Require();
        string image = version is null ? repository : $"{repository}:{version}";
        InstalledServer server = InstalledServer.Require(name, image);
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
