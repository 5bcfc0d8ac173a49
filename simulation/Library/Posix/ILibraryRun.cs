using System.Reflection;
using SimGraph.Runtime;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Posix;

/// <summary>A run of SimGraph.Interception, as SimGraph.Hosting needs it to add services. Neither package references the other.</summary>
internal interface ILibraryRun
{
    World World { get; }

    SharedKernel Kernel { get; }

    /// <summary>The process whose code is running.</summary>
    MachineProgram Caller { get; }

    /// <summary>Returns the part of the run that has this type. If it is disposable, it is disposed when the run is over.</summary>
    T Part<T>()
        where T : class, new();

    /// <summary>Returns the assembly of a project that the tests reference, by its name or its file; null if there is none.</summary>
    string? FindProject(string project);

    /// <summary>Returns the function that runs a built program.</summary>
    /// <param name="path">Its assembly.</param>
    /// <param name="arguments">Its command line.</param>
    /// <param name="variables">Its environment.</param>
    /// <param name="folders">Where it sees its own files, and where it starts.</param>
    /// <param name="tests">An assembly in the load context of the tests.</param>
    Func<IPlatform, CancellationToken, Task> ProgramOf(
        string path, IEnumerable<string> arguments, IReadOnlyDictionary<string, string> variables, (string Own, string Working) folders,
        Assembly tests);
}
