using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Tests.Simulation;

namespace SimGraph.SoakScenarios;

/// <summary>A scenario whose defects are files in the current folder, so that a commit can add a defect without a rebuild.</summary>
public sealed class FileDefectsScenario : IScenario
{
    public const string Message = "<script>|```\0\nsecond line";

    private int _runs;

    public string Name => "files";

    public string Description => "for tests: the file N.defect breaks the seeds that end with the digit N";

    public IReadOnlyList<string> RequiredProbes => File.Exists("1.defect") ? ["test.never"] : [];

    // The number of runs in a turn depends on the machine, and must not decide a verdict.
    public long RunsForProbes => long.MaxValue;

    public ScenarioOutcome Run(ScenarioRequest request)
    {
        string path = $"{request.Seed % 10}.defect";
        string? defect = File.Exists(path) ? File.ReadAllText(path).Trim() : null;
        bool isFirstOfProcess = Interlocked.Increment(ref _runs) == 1;
        defect = defect == "leftover" && isFirstOfProcess ? null : defect;
        return new ExplorationScenario(Name, async (world, platform) =>
        {
            await ExplorationScenario.RaceAsync(world, platform);
            for (List<byte[]> kept = []; defect == "memory";)
            {
                kept.Add(new byte[1 << 20]);
            }

            while (defect == "endless")
            {
                await Task.Yield();
            }

            // The seeds of the first shard have longer runs.
            for (int round = 0; defect == "long" && request.Seed < uint.MaxValue && round < 100; round++)
            {
                await Task.Yield();
            }

            Sleep(isForever: defect == "asleep");
            if (defect == "exit")
            {
                Environment.Exit(42);
            }

            if (defect is not null)
            {
                world.Fail(ViolationClass.Safety, $"test.{defect}", Message);
            }

            Sleep(isForever: defect == "stuck");
        }).Run(request);
    }

    private static void Sleep(bool isForever)
    {
        while (isForever)
        {
            Thread.Sleep(100);
        }
    }
}
