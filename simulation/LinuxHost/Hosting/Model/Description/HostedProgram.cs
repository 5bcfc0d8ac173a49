using System.Collections.ObjectModel;
using System.Reflection;
using System.Text.Json.Serialization;
using SimGraph.Hosting.Model.Images;
using SimGraph.Hosting.Model.Programs;

namespace SimGraph.Hosting;

/// <summary>A program and its arguments.</summary>
/// <param name="Path">
/// An assembly with <c>Main</c>, an apphost, a project or C# file to build, a folder with one of these, or a native Linux x64 program.
/// </param>
/// <param name="Arguments">The arguments passed to <c>Main</c>.</param>
public sealed record HostedProgram(string Path, params IReadOnlyList<string> Arguments)
{
    /// <summary>Environment variables of this program, in addition to those of the test's process.</summary>
    public IReadOnlyDictionary<string, string> Environment { get; init; } = ReadOnlyDictionary<string, string>.Empty;

    /// <summary>The existing folder in which the program starts. Defaults to the working folder of the test's process.</summary>
    public string? WorkingFolder { get; init; }

    /// <summary>
    /// The image in which the program runs, if any. Then <see cref="Arguments"/> is the whole command, and <see cref="Path"/> is
    /// <see cref="ImageRoot.Unresolved"/> until the driver replaces it with the folder of the unpacked image.
    /// </summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal ImageRoot? Root { get; init; }

    /// <summary>The installed server that this script starts, and the arguments to append. The driver adds it before the runs.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal IReadOnlyList<string>? WrappedServer { get; init; }

    /// <summary>Creates a program from an assembly that the test references.</summary>
    public static HostedProgram Of(Assembly assembly, params IReadOnlyList<string> arguments)
    {
        ArgumentNullException.ThrowIfNull(assembly);
        return new HostedProgram(assembly.Location, arguments);
    }

    /// <exception cref="FormatException">The name of a variable is invalid.</exception>
    internal HostedCommand ToCommand(string machine) => new(machine, System.IO.Path.GetFullPath(Path), Arguments)
    {
        Variables =
        [
            .. Environment.OrderBy(static variable => variable.Key, StringComparer.Ordinal).Select(static variable =>
                HostedCommandText.IsVariableName(variable.Key) ? $"{variable.Key}={variable.Value}"
                : throw new UsageException($"'{variable.Key}' is not a valid name of an environment variable")),
        ],
        WorkingFolder = WorkingFolder is null ? null : System.IO.Path.GetFullPath(WorkingFolder),
        Root = Root,
    };
}
