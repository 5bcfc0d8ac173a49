using System.Collections.ObjectModel;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.Loader;
using SimGraph.Runtime;
using SimGraph.Simulation.Interception;
using SimGraph.Simulation.Interception.Processes;
using SimGraph.Simulation.Interception.Programs;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Testing;

/// <summary>
/// An unchanged .NET program, which starts at its entry point with its own packages and files. Pass it to <c>Machine.Boot</c>, to
/// <c>StopTest.Run</c> or to a <c>StopPeer</c>. Its folder is <c>/app</c> on the machine, and a stop sends it SIGTERM.
/// </summary>
public sealed class BuiltProgram
{
    // The values in the fields identify a test in another process. Those of a build differ there, and a box hides them.
    // It is empty on plain .NET, where every run is refused with a message of its own.
    private readonly StrongBox<ProgramBuild?> _build;
    private readonly string _name;
    private readonly string[] _arguments;

    /// <summary>Finds a program.</summary>
    /// <param name="name">
    /// The name of a project that the tests reference, such as <c>Shop.Api</c>. Or the path of any built or published program, such as
    /// <c>/builds/v1/Shop.Api.dll</c>; a relative one starts at the output folder of the tests.
    /// </param>
    /// <param name="arguments">Its command line.</param>
    /// <exception cref="ArgumentException">No such program exists.</exception>
    [MethodImpl(MethodImplOptions.NoInlining)]
    public BuiltProgram(string name, params IEnumerable<string> arguments)
        : this(Assembly.GetCallingAssembly(), name, arguments)
    {
    }

    internal BuiltProgram(Assembly caller, string name, IEnumerable<string> arguments, (string Own, string Working)? folders = null)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(name);
        AssemblyLoadContext tests = AssemblyLoadContext.GetLoadContext(caller)!;
        _arguments = [.. arguments ?? throw new ArgumentNullException(nameof(arguments))];
        using IDisposable? unwatched = InterceptedRun.PauseWatchdog();
        ProgramBuild? build = PatchedRuntime.IsLoaded ? InterceptedRun.Really(() => ProgramBuild.Of(ProgramPaths.Find(name), tests)) : null;
        _build = new(folders is var (own, working) ? build! with { VisibleFolder = own, WorkingFolder = working } : build);
        _name = name;
    }

    /// <summary>Its environment variables, in addition to those of its machine.</summary>
    public IReadOnlyDictionary<string, string> Variables { get; init; } = ReadOnlyDictionary<string, string>.Empty;

    /// <summary>Returns the function that a machine runs.</summary>
    public static implicit operator Func<IPlatform, CancellationToken, Task>(BuiltProgram program) =>
        (program ?? throw new ArgumentNullException(nameof(program))).ToFunc();

    /// <summary>Returns the function that a machine runs. Each process can call it once, also after it has prepared some files.</summary>
    public Func<IPlatform, CancellationToken, Task> ToFunc() => (_, stop) =>
        PatchedRuntime.Current is InterceptedRun run && run.Process is { Build: null } or { Incarnation.Watch: not null }
            && run.Process is var process && process.Machine != run.World.Harness
            ? MainThread.RunAsync(process, _build.Value!, _arguments, Variables, stop)
            : throw new InvalidOperationException($"{_name} needs a process of its own: pass it to Machine.Boot or StopTest.Run");
}
