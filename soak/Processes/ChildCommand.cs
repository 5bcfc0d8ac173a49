namespace SimGraph.Soak.Processes;

/// <summary>A program to run, and for how long.</summary>
internal sealed record ChildCommand(string Program, IReadOnlyList<string> Arguments, string Folder, TimeSpan Limit)
{
    /// <summary>Name of the program that runs other programs of .NET.</summary>
    public static string Dotnet => System.Environment.GetEnvironmentVariable("DOTNET_HOST_PATH") ?? "dotnet";

    /// <summary>Variables that it sees differently; null takes one away.</summary>
    public IReadOnlyDictionary<string, string?> Environment { get; init; } = new Dictionary<string, string?>();

    /// <summary>A command line for the shell of the platform.</summary>
    public static ChildCommand Shell(string line, string folder, TimeSpan limit) =>
        OperatingSystem.IsWindows() ? new("cmd", ["/c", line], folder, limit) : new("/bin/sh", ["-c", line], folder, limit);
}
