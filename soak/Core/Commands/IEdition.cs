// A minimal installation lacks the project soak/Full, which this project reaches only through this interface. The full installation is
// the default, because scripts rely on "simgraph run" and simgraph-server. Building those at their first use would need the sources, the
// SDK and the network at that time.

using System.CommandLine;
using SimGraph.Simulation.Exploration;
using SimGraph.Soak.Scenarios;

namespace SimGraph.Soak.Commands;

/// <summary>The parts of the command line that a minimal installation does not compile.</summary>
internal interface IEdition
{
    const string SoakCommandName = "soak";
    const string StatesCommandName = "states";

    /// <summary>The built-in scenarios.</summary>
    IReadOnlyList<IScenario> Scenarios { get; }

    /// <summary>The weights of those that a search explores if none is named.</summary>
    IReadOnlyList<(string Scenario, int Weight)> Mix { get; }

    ShippedScenario.Factory Shipped { get; }

    IEnumerable<(Command Command, Example[] Examples)> CreateCommands(IReadOnlyList<IScenario> scenarios, Terminal terminal);

    /// <summary>Repeats a seed of a test such as <c>stops/AuditLog</c>. Returns the exit code, or null for any other name.</summary>
    Task<int?> RepeatTestAsync(string name, string? assembly, ulong seed, Terminal terminal);

    /// <summary>Replays a trace of Coyote, and returns the exit code. Only the trace of a scenario needs a <see cref="Repro"/>.</summary>
    Task<int> ReplayTraceAsync(
        string path, string profile, string? assembly, bool skipsBuild, Func<Repro> createRepro, Terminal terminal);
}
