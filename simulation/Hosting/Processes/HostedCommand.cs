namespace SimGraph.Hosting.Processes;

/// <summary>A program and its arguments, for one machine.</summary>
/// <param name="Machine">The machine name, which is also its host name.</param>
/// <param name="Program">The full path of the assembly.</param>
/// <param name="Arguments">The arguments passed to <c>Main</c>.</param>
internal sealed record HostedCommand(string Machine, string Program, IReadOnlyList<string> Arguments);
