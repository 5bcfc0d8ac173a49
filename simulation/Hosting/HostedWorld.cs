// For tests: the same runs as of the command, with an exception in place of an exit code.

using System.Globalization;
using System.Text;
using SimGraph.Hosting.Patching;
using SimGraph.Hosting.Processes;
using SimGraph.Hosting.Reuse;
using SimGraph.Hosting.Running;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;

namespace SimGraph.Hosting;

/// <summary>Machines that run .NET programs as they were built. A run ends with the program of the machine that was added last.</summary>
public sealed class HostedWorld
{
    private readonly List<string> _machines = [];
    private readonly List<string> _unreliable = [];

    /// <summary>What goes wrong in the network and with clocks: one of <see cref="Profiles"/>.</summary>
    public string Profile { get; init; } = Profiles.Swarm;

    /// <summary>
    /// Whether all programs are told to stop at the end of a run, and must leave nothing when they return from <c>Main</c>: no thread,
    /// timer, socket or file, and no task that waits for time.
    /// </summary>
    public bool ChecksLeaks { get; init; }

    /// <summary>
    /// Whether threads are also switched at locks, interlocked operations and accesses to fields, in assemblies that have their symbols
    /// (<c>.pdb</c>) beside them.
    /// </summary>
    public bool FindsRaces { get; init; }

    /// <summary>
    /// Whether <see cref="ExploreAsync"/> executes many runs in one process, and resets static fields between them. Faster for hundreds of
    /// seeds. Failures are confirmed in a new process.
    /// </summary>
    public bool ReusesProcesses { get; init; }

    /// <summary>
    /// Native libraries (<c>e_sqlite3</c>) and unsupported calls (<c>libc!getuid</c>) that reach the real system instead of ending the run.
    /// Their effects are real and suffer no faults, and a seed may no longer repeat.
    /// </summary>
    public IReadOnlyList<string> AllowedCalls { get; init; } = [];

    /// <summary>Real time that a run may take. 1 min.</summary>
    public TimeSpan RunLimit { get; init; } = TimeSpan.FromMinutes(1);

    /// <summary>Runs at a time; as many as there are cores if 0.</summary>
    public int Jobs { get; init; }

    /// <summary>For tests of the simulator, which have one.</summary>
    internal PrivateRuntime? Runtime { get; init; }

    /// <summary>Adds a machine, which starts a second after the one before.</summary>
    /// <param name="name">Also its host name.</param>
    /// <param name="program">What it runs.</param>
    /// <param name="isUnreliable">
    /// Whether it crashes, loses its power, is told to stop, hangs or is cut off at any moment, and comes back.
    /// </param>
    public HostedWorld Add(string name, HostedProgram program, bool isUnreliable = false)
    {
        ArgumentNullException.ThrowIfNull(program);
        ArgumentException.ThrowIfNullOrEmpty(name);
        string text = HostedCommandText.Format(new HostedCommand(name, Path.GetFullPath(program.Path), program.Arguments));
        HostedCommandText.Parse(text);
        _machines.Add(text);
        if (isUnreliable)
        {
            _unreliable.Add(name);
        }

        return this;
    }

    /// <summary>Runs seeds until one fails.</summary>
    /// <exception cref="HostedViolationException">
    /// A program threw or ended with an exit code other than 0, nothing could go on, or a seed took two courses.
    /// </exception>
    public async Task ExploreAsync(long seeds, ulong fromSeed = 1, CancellationToken cancellationToken = default)
    {
        using WarmPool? warm = ReusesProcesses ? new WarmPool(Console.Error.WriteLine) : null;
        HostedScenario scenario = CreateScenario(print: null, warm);
        var campaign = new Explorer(scenario, new ExplorerOptions
        {
            Profile = Profile,
            FromSeed = fromSeed,
            Seeds = seeds,
            Jobs = Jobs > 0 ? Jobs : Environment.ProcessorCount,
            RunTimeMax = TimeSpan.MaxValue,
        });
        CampaignReport report = await Task.Run(() => campaign.Run(cancellationToken), cancellationToken);
        cancellationToken.ThrowIfCancellationRequested();
        if (report.Violations is [var found, ..])
        {
            // Once more, for what happened. A violation that does not come back is reported as it was found.
            await RunAsync(found.FirstSeed, cancellationToken);
            throw new HostedViolationException(found.First, found.FirstSeed, [], string.Empty, CommandOf(scenario, found.FirstSeed));
        }
    }

    /// <summary>Runs one seed, and returns what the programs printed, each line with its virtual time and machine.</summary>
    /// <exception cref="HostedViolationException">As of <see cref="ExploreAsync"/>.</exception>
    public async Task<string> RunAsync(ulong seed, CancellationToken cancellationToken = default)
    {
        var output = new StringBuilder();
        var summary = new EventSummary();
        HostedScenario scenario = CreateScenario(line => output.AppendLine(line));
        var request = new ScenarioRequest { Seed = seed, Profile = Profile, TraceListener = summary.Add, Abort = cancellationToken };
        RunResult result = (await Task.Run(() => scenario.Run(request), cancellationToken)).Result;
        cancellationToken.ThrowIfCancellationRequested();
        return result.Violation is not { } violation ? output.ToString()
            : throw new HostedViolationException(violation, seed, summary.Lines(), output.ToString(), CommandOf(scenario, seed));
    }

    private string CommandOf(HostedScenario scenario, ulong seed) =>
        string.Create(CultureInfo.InvariantCulture, $"simgraph host --seed {seed} --profile {Profile} {scenario.ToOptions()}");

    private HostedScenario CreateScenario(Action<string>? print, WarmPool? warm = null)
    {
        if (_machines.Count == 0)
        {
            throw new InvalidOperationException("a hosted world needs a machine");
        }

        var plan = new HostedPlan
        {
            Machines = [.. _machines],
            Unreliable = [.. _unreliable],
            ChecksLeaks = ChecksLeaks,
            FindsRaces = FindsRaces,
            AllowedCalls = [.. AllowedCalls],
            RunLimit = RunLimit,
        };
        return new HostedScenario(plan)
        {
            Runtime = Runtime,
            Print = print,
            Warm = warm,
        };
    }
}
