namespace SimGraph.Hosting.Model.Channel;

/// <summary>Asks the driver, during a run, for the service that stands in for a container.</summary>
/// <param name="Image">The name of the image.</param>
/// <param name="Command">Empty for that of the image.</param>
/// <param name="Variables">The environment variables.</param>
/// <param name="WorkingFolder">Null for that of the image.</param>
/// <param name="Files">The files that were copied or mounted before the start.</param>
internal sealed record ContainerRequest(
    string Image, IReadOnlyList<string> Command, IReadOnlyDictionary<string, string> Variables, string? WorkingFolder,
    IReadOnlyList<ContainerFile> Files)
{
    /// <summary>Empty for that of the image.</summary>
    public IReadOnlyList<string> EntryPoint { get; init; } = [];

    /// <summary>Null for that of the image.</summary>
    public string? User { get; init; }

    /// <summary>The port of <c>localhost</c> on which a test may expect the installed server; null for a container.</summary>
    public int? LocalPort { get; init; }
}

/// <summary>A file of a container.</summary>
/// <param name="Path">Its full path.</param>
/// <param name="Mode">Its permissions.</param>
/// <param name="Base64">Its content.</param>
internal sealed record ContainerFile(string Path, int Mode, string Base64);

/// <summary>The answer to a <see cref="ContainerRequest"/>.</summary>
/// <param name="Service">The service with its data folder, but without the files; null if it cannot run.</param>
/// <param name="Problem">Why it cannot run. Both are null if the test expects no server on its port.</param>
internal sealed record PreparedContainer(HostedService? Service, string? Problem)
{
    /// <summary>Whether a server on <c>localhost</c> creates a database at the first login to it.</summary>
    public bool CreatesDatabases { get; init; }

    /// <summary>Whether the problem is an installed server that cannot start on this machine.</summary>
    public bool IsBroken { get; init; }
}
