namespace SimGraph.Soak.Processes;

/// <summary>A program to run, with its time limit.</summary>
internal sealed record ChildCommand(string Program, IReadOnlyList<string> Arguments, string Folder, TimeSpan Timeout)
{
    public static string Dotnet => System.Environment.GetEnvironmentVariable("DOTNET_HOST_PATH") ?? "dotnet";

    /// <summary>Overrides of environment variables; a null value removes the variable.</summary>
    public IReadOnlyDictionary<string, string?> Environment { get; init; } = new Dictionary<string, string?>();

    /// <summary>Receives each line of standard output while the program runs.</summary>
    public Action<string>? OnOutput { get; init; }

    public static ChildCommand Shell(string line, string folder, TimeSpan timeout) =>
        OperatingSystem.IsWindows() ? new("cmd", ["/c", line], folder, timeout) : new("/bin/sh", ["-c", line], folder, timeout);
}
