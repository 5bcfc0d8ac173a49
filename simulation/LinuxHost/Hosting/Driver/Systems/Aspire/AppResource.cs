namespace SimGraph.Hosting.Driver.Systems.Aspire;

/// <summary>A resource of an application model, with evaluated expressions. It passes from the AppHost to the driver as JSON.</summary>
/// <param name="Name">Its name, which is also its host name.</param>
/// <param name="Types">The names of its class and of the base classes.</param>
internal sealed record AppResource(string Name, params string[] Types)
{
    public string? Parent { get; init; }

    public string? Project { get; init; }

    public string? Image { get; init; }

    public ImageBuild? Build { get; init; }

    /// <summary>The entry point of a container, or the program of an executable.</summary>
    public string? Command { get; init; }

    public string[] Arguments { get; init; } = [];

    /// <summary>The command line of a project's launch profile.</summary>
    public string? ProfileArguments { get; init; }

    public Variable[] Variables { get; init; } = [];

    public Endpoint[] Endpoints { get; init; } = [];

    public string[] Aliases { get; init; } = [];

    public Wait[] Waits { get; init; } = [];

    /// <summary>The keys under which its health checks are registered.</summary>
    public string[] HealthChecks { get; init; } = [];

    public Mount[] Mounts { get; init; } = [];

    public int Replicas { get; init; } = 1;

    public bool StartsExplicitly { get; init; }

    public string? Database { get; init; }

    public string? CreationScript { get; init; }

    /// <summary>Why its settings cannot be evaluated, if so.</summary>
    public string? Error { get; init; }

    public sealed record ImageBuild(string Context, string Dockerfile, string? Stage, Variable[] Arguments);

    public sealed record Variable(string Name, string? Value, string? Error = null);

    public sealed record Endpoint(string Name, string Scheme, int Port, int? HostPort = null);

    /// <summary>The type is a member of Aspire's <c>WaitType</c>.</summary>
    public sealed record Wait(string Resource, string Type, int ExitCode = 0);

    /// <summary>A real path, a file with a text, or else an empty folder.</summary>
    public sealed record Mount(string Target, string? Source = null, string? Text = null)
    {
        /// <summary>The name of a volume.</summary>
        public string? Name { get; init; }

        public bool IsReadOnly { get; init; }

        public UnixFileMode Mode { get; init; }
    }
}
