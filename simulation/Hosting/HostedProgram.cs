using System.Reflection;

namespace SimGraph.Hosting;

/// <summary>A program and its arguments.</summary>
/// <param name="Path">The path of the assembly that contains <c>Main</c>.</param>
/// <param name="Arguments">The arguments passed to <c>Main</c>.</param>
public sealed record HostedProgram(string Path, params IReadOnlyList<string> Arguments)
{
    /// <summary>Creates a program from an assembly that the test references.</summary>
    public static HostedProgram Of(Assembly assembly, params IReadOnlyList<string> arguments)
    {
        ArgumentNullException.ThrowIfNull(assembly);
        return new HostedProgram(assembly.Location, arguments);
    }
}
