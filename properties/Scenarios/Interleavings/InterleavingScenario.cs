using System.Globalization;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Interleavings;

/// <summary>One program, or its repaired twin, on one machine without faults.</summary>
internal sealed class InterleavingScenario(Interleaving program, bool repaired) : IScenario
{
    /// <summary>Many times the number of steps that the longest program takes.</summary>
    private const long StepLimit = 10_000;

    public string Name => $"interleavings-{program.Name}{(repaired ? "-repaired" : string.Empty)}";

    public string Description => repaired
        ? $"The repaired twin of interleavings-{program.Name}: holds in every order."
        : $"FAILS by design, for strategies to find (depth {program.Depth}): {program.Description}";

    public IReadOnlyList<string> RequiredProbes => [];

    public int Depth => program.Depth;

    public ScenarioOutcome Run(ScenarioRequest request)
    {
        ArgumentNullException.ThrowIfNull(request);
        Profiles.Check(request.Profile);
        var world = new World(request.ToWorldOptions() with { StepsMax = StepLimit });
        RunResult result = world.Run(async (_, _) =>
        {
            Machine machine = world.AddMachine("node", new MachineOptions());
            await machine.Boot(async (platform, _) =>
            {
                await using var tasks = new InterleavedTasks(platform, program.Name) { Failing = problem => Fail(machine, problem) };
                Func<bool> holdsAtEnd = program.Start(tasks, repaired);
                await tasks.JoinAsync();
                tasks.Check(holdsAtEnd());
            }).Exited;
        });
        return new ScenarioOutcome(
            result, [new KeyValuePair<string, string>("depth", program.Depth.ToString(CultureInfo.InvariantCulture))]);
    }

    private void Fail(Machine machine, string problem) => machine.Fail(
        ViolationClass.Safety, $"interleavings.{program.Name}", repaired ? problem : $"{problem} The planted bug: {program.Description}");
}
