using System.Runtime.CompilerServices;
using SimGraph.Hosting.Guest.Runtime.Processes;

namespace SimGraph.Tests.Hosting;

/// <summary>Creates the links of a process. They belong to the runtime that executes this, so it must be a private one.</summary>
internal static class LinksInside
{
    /// <summary>The environment variable that names the program.</summary>
    public const string Variable = "LINKED_PROGRAM";

    /// <summary>No process of a run has this number, so other tests can share the runtime.</summary>
    public const int Number = -1;

    // The startup hook also runs before programs that cannot load the simulator.
    [MethodImpl(MethodImplOptions.NoInlining)]
    public static void Print(string program) => Console.Write(new ProgramFrameworks(program).CreateLinks(Number));
}
