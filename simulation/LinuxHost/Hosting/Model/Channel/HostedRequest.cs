using SimGraph.Hosting.Model.Plans;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Model.Channel;

/// <summary>Asks a child process to execute one run.</summary>
/// <param name="Seed">Determines the run's choices, unless <see cref="AsksForChoices"/> is set.</param>
/// <param name="Plan">The configuration of the run.</param>
internal sealed record HostedRequest(ulong Seed, HostedPlan Plan)
{
    public long StopAtStep { get; init; } = long.MaxValue;

    /// <summary>If set, the run waits for a debugger before it starts.</summary>
    public long BreakAtStep { get; init; } = long.MaxValue;

    public RunVariation? Variation { get; init; }

    public bool SendsEvents { get; init; }

    /// <summary>Whether the events carry the frames of the programs' own code.</summary>
    public bool CapturesStacks { get; init; }

    /// <summary>The number of the event whose text is replaced by the stack of the program; 0 for none.</summary>
    public long StackAtEvent { get; init; }

    /// <summary>Whether the parent process supplies each choice.</summary>
    public bool AsksForChoices { get; init; }

    /// <summary>Whether the process keeps its assemblies for more runs.</summary>
    public bool IsWarm { get; init; }

    /// <summary>Whether the result of its workload has the <see cref="RunInputs"/>.</summary>
    public bool ListsInputs { get; init; }

    /// <summary>The files to keep after the run, if any.</summary>
    public DiskExport? Export { get; init; }

    /// <summary>If set, the run only starts and stops its one service, and saves a <see cref="Images.FirstBoot"/> there.</summary>
    public string? FirstBootFolder { get; init; }

    /// <summary>The folder from which the parent process has loaded the simulator. The child may run a precompiled copy.</summary>
    public string SimulatorFolder { get; init; } = Path.GetDirectoryName(typeof(HostedRequest).Assembly.Location)!;

    /// <summary>The .NET installation of the parent process. The child knows only its private runtime.</summary>
    public string DotnetFolder { get; init; } = DotNetCode.Root;

    public bool IsDebugged => BreakAtStep != long.MaxValue;
}
