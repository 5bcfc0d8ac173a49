namespace SimGraph.Posix;

/// <summary>The user of all programs, whichever user starts the simulator. It is not root, because servers refuse to run as root.</summary>
internal static class ProgramUser
{
    /// <summary>The number of the user and of its group.</summary>
    public const int Id = 1000;

    public const string Name = "app";
    public const string Home = "/home/app";

    /// <summary>The temporary folder of a .NET program outside a container, which may need real files in /tmp.</summary>
    public const string TemporaryFolder = "/tmp/simgraph-temp";
}
