using SimGraph.Runtime;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;
using Xunit;

namespace SimGraph.Tests.Simulation;

public sealed class RareSiteTests
{
    private const int Turns = 100;
    private const int RareTurn = 70;

    // Enough triggers that at least one selects each site.
    private const int Triggers = 1000;

    // The call after the rare one is also at a new site, because a site includes the calls that precede it.
    private static readonly string[] NewSites = ["manifest", $"segment-{RareTurn + 1}"];

    [Fact]
    public void Only_calls_at_new_sites_fail_although_frequent_ones_surround_them() =>
        Assert.Equal(NewSites, Run(onDisk: true, static disk => disk.FailLatestCall()).Failed);

    [Fact]
    public void Other_sites_are_not_disk_calls() => Assert.Empty(Run(onDisk: false, static disk => disk.FailLatestCall()).Failed);

    [Fact]
    public void A_delayed_call_takes_longer_and_succeeds()
    {
        (List<string> failed, List<string> slow) = Run(onDisk: true, static disk => disk.DelayLatestCall(TimeSpan.FromSeconds(1)));
        Assert.Empty(failed);
        Assert.Equal(NewSites, slow);
    }

    /// <summary>Checks for a numbered file on every turn, and for the manifest once. Faults begin after 40 turns.</summary>
    private static (List<string> Failed, List<string> Slow) Run(bool onDisk, Action<SimulatedDisk> fault)
    {
        List<string> failed = [];
        List<string> slow = [];
        RunResult result = new World(new WorldOptions { Seed = 1 }).Run(async (world, harness) =>
        {
            Machine machine = world.AddMachine("a", new MachineOptions());
            await using var scope = new TaskScope(harness.Tasks, "faults");
            TriggeredFault<MachineFaultKind>[] script =
            [
                .. Enumerable.Range(0, Triggers).Select(number => new TriggeredFault<MachineFaultKind>(
                    TimeSpan.FromSeconds(40), EventTriggers.RareSite(number, onDisk), 0, 0, default, 0, TimeSpan.Zero)),
            ];
            new TriggeredFaults(harness.Clock, [machine], scope).Start(script, (_, hit, _) =>
            {
                fault(hit.Disk);
                return Task.CompletedTask;
            });
            machine.Boot(async (platform, stop) =>
            {
                for (int turn = 0; turn < Turns; turn++)
                {
                    await platform.Clock.DelayAsync(TimeSpan.FromSeconds(1), stop);
                    await CheckExistsAsync(platform, $"segment-{turn}", stop);
                    await (turn == RareTurn ? CheckExistsAsync(platform, "manifest", stop) : Task.CompletedTask);
                }
            });
            await machine.Process!.Exited;
        });
        Assert.Null(result.Violation);
        return (failed, slow);

        async Task CheckExistsAsync(IPlatform platform, string path, CancellationToken stop)
        {
            TimeSpan start = platform.Clock.Elapsed();
            try
            {
                await platform.Disk.ExistsAsync(path, stop);
                slow.AddRange(platform.Clock.Elapsed() - start > TimeSpan.FromSeconds(1) ? [path] : []);
            }
            catch (DiskException)
            {
                failed.Add(path);
            }
        }
    }
}
