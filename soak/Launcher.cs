using System.Text.RegularExpressions;
using SimGraph.Simulation.Testing;
using SimGraph.Soak.Rendering;

namespace SimGraph.Soak;

/// <summary>The script at the root of a clone that builds and starts this tool.</summary>
internal static class Launcher
{
    /// <summary>The script sets this variable to its own path.</summary>
    public const string Variable = "SIMGRAPH_LAUNCHER";

    /// <summary>The script as it is typed at the root of the clone.</summary>
    public static string AtRoot => OperatingSystem.IsWindows() ? @".\simgraph.cmd" : "./simgraph";

    /// <summary>The script as it is typed in the current folder; null if it has not started this process.</summary>
    public static string? Command => Environment.GetEnvironmentVariable(Variable) switch
    {
        null or "" => null,
        var path when path == Path.GetFullPath(AtRoot) => AtRoot,
        var path when OperatingSystem.IsWindows() => PowerShellSyntax.Call(PowerShellSyntax.Quote(path)),
        var path => ReproduceCommand.Quote(path),
    };

    /// <summary>The script promises the current code, so a command must then build the other programs of the clone that it runs.</summary>
    public static bool IsUsed => Command is not null;

    /// <summary>Adapts the commands of a line such as <c>simgraph run &amp;&amp; simgraph check</c>.</summary>
    public static string AdaptCommands(string line) => Adapt(line, "(?<=^|&& )simgraph(?= )");

    /// <summary>Adapts the commands that a message recommends, in backticks or after "see".</summary>
    public static string AdaptMessage(string message) => Adapt(message, @"(?<=`|\(see )simgraph(?= )");

    private static string Adapt(string text, string pattern) => Command is { } command ? Regex.Replace(text, pattern, _ => command) : text;
}
