// Many boots on one disk. A workload runs under random faults and is interrupted or stopped at a random moment; the disk is checked on a
// fork, and the next workload continues from it. This finds bugs that need a long history, such as an unflushed recovery followed by a
// power loss, or reused numbers.

using System.Globalization;
using SimGraph.Runtime;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Storage;

/// <summary>Explores long histories of one disk.</summary>
/// <param name="worlds">Runs the worlds.</param>
/// <param name="seed">Seeds the sampling.</param>
internal sealed class LivesExplorer(WorldSeries worlds, ulong seed)
{
    internal const string LivedProbe = "storage.next-life-begun";

    private static readonly TimeSpan StopTimeout = TimeSpan.FromMinutes(5);
    private readonly List<string> _past = [];
    private long _faults;

    /// <summary>Runs the planned boots in order.</summary>
    public void Explore(IReadOnlyList<LifePlan> lives)
    {
        DiskSnapshot disk = DiskSnapshot.Empty;
        object? adopted = null;
        for (int life = 0; life < lives.Count; life++)
        {
            LifePlan plan = lives[life];
            IStorageWorkload workload = plan.Workload.Create();
            if (adopted is not null)
            {
                workload.Adopt(adopted);
                worlds.Reached(LivedProbe);
            }

            worlds.Count("storage.lives");
            if (Live(plan, workload, disk, life) is not { } end)
            {
                return;
            }

            _past.Add($"life {life}: {plan}");
            ulong drawn = Seeds.Derive(seed, (ulong)life);
            Survivor survivor = Survive(end.Disk, plan.End, drawn);
            _past[^1] += $"; survivor: {survivor.Pattern}";
            if (!Check(plan, workload, survivor, end, life))
            {
                return;
            }

            disk = survivor.Disk;
            adopted = end.Expectation;
        }
    }

    private static Survivor Survive(DiskSnapshot disk, LifeEnd end, ulong drawn)
    {
        Survivor[] survivors = [.. new SurvivalPatterns(disk, subsetsMax: 0, chosenMax: 6, drawn).All()];
        Survivor[] fitting = [.. survivors.Where(survivor => survivor.LosesPower == (end == LifeEnd.PowerLoss))];
        return fitting.Length == 0 ? survivors[0] : fitting[drawn % (ulong)fitting.Length];
    }

    private CrashPoint? Live(LifePlan plan, IStorageWorkload workload, DiskSnapshot disk, int life)
    {
        CrashPoint? end = null;
        bool continues = worlds.Run(
            new WorldSetting(disk, workload.RunAsync)
            {
                FaultsBefore = _faults,
                Faults = plan.Faults,
                Script = async (_, machine, _) => end = await LiveAsync(plan, workload, machine),
            },
            () => Describe(plan, workload, life, "while it ran"));
        _faults += worlds.LastFaults + (plan.End == LifeEnd.Stop ? 0 : 1);
        return continues ? end : null;
    }

    private async Task<CrashPoint> LiveAsync(LifePlan plan, IStorageWorkload workload, Machine machine)
    {
        int operations = 0;
        await Moments.WhenAsync(machine, () => ++operations == plan.EndsAfter);
        if (plan.End == LifeEnd.Stop)
        {
            await machine.StopAsync(StopTimeout);
        }

        return worlds.Capture(operations, machine, workload.CaptureExpectation());
    }

    private bool Check(LifePlan plan, IStorageWorkload workload, Survivor survivor, CrashPoint end, int life)
    {
        worlds.Count("storage.recoveries");
        return worlds.Run(
            WorldSetting.Recovery(workload, end, survivor, _faults),
            () => Describe(plan, workload, life, $"after its end at operation {end.Number} by {plan.End}") with { Survivor = survivor });
    }

    private StorageMessage Describe(LifePlan plan, IStorageWorkload workload, int life, string when)
    {
        const int PastMax = 5;
        return new(string.Create(CultureInfo.InvariantCulture, $"in life {life}, {when}"), workload)
        {
            Plans = [$"{plan}", .. _past.Take(life).TakeLast(PastMax).Select(static line => $"earlier, {line}")],
        };
    }
}
