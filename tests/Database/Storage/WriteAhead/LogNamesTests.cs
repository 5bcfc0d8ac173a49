using SimGraph.Runtime;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Tasks;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Log;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Storage.WriteAhead;

/// <summary>A failed folder flush permanently loses directory changes, although they stay visible until the power fails.</summary>
public sealed class LogNamesTests
{
    private static readonly CancellationToken None = CancellationToken.None;

    [Fact]
    public void Appends_to_a_segment_whose_name_was_lost_survive_power_loss() => RunWithRestarts(
        async (log, fail, last) =>
        {
            // The next directory change is the creation of the next segment.
            fail();
            await AppendAsync(log, last + 1, last + 20);
        },
        async (log, last) =>
        {
            await AppendAsync(log, last + 1, last + 3);
            return last + 3;
        });

    [Fact]
    public void A_deleted_segment_that_reappears_is_not_corruption() => RunWithRestarts(
        async (log, fail, last) =>
        {
            await log.AppendAsync(LogSample.Batch(null, new LogPosition(last, 1)), None);
            await AppendAsync(log, last + 1, last + 20);
            await log.TruncatePrefixAsync(last - 10, None);
            fail();
            await log.TruncatePrefixAsync(last, None);
        },
        async (log, last) =>
        {
            await log.TruncatePrefixAsync(last, None);
            await log.AppendAsync(LogSample.Batch(null, new LogPosition(last, 1)), None);
            await log.TruncatePrefixAsync(last, None);
            return last;
        });

    /// <summary>
    /// Fills a log, runs <paramref name="failing"/> until a folder flush fails, and runs <paramref name="after"/> in a new process. Then
    /// cuts the power and checks the last index.
    /// </summary>
    private static void RunWithRestarts(Func<WriteAheadLog, Action, ulong, Task> failing, Func<WriteAheadLog, ulong, Task<ulong>> after)
    {
        for (ulong seed = 1; seed <= 20; seed++)
        {
            RunResult result = Worlds.Run(seed, async (world, _) =>
            {
                Machine machine = world.AddMachine("m", new MachineOptions());
                ulong last = 0;
                await RunProcessAsync(machine, async log => await AppendAsync(log, 1, last = 30));
                await RunProcessAsync(machine, async log =>
                {
                    await Assert.ThrowsAsync<WriteAheadLogException>(
                        () => failing(log, () => machine.Disk.FailNext(DiskFaultKind.FailedDirectoryFlush), last));
                });
                await RunProcessAsync(machine, async log =>
                {
                    last = await after(log, LastOf(log));
                });
                machine.PowerLoss();
                await RunProcessAsync(machine, log =>
                {
                    Assert.Equal(last, LastOf(log));
                    return Task.CompletedTask;
                });
            });
            Assert.True(result.Violation is null, $"seed {seed}: {result.Violation}");
        }
    }

    private static async Task RunProcessAsync(Machine machine, Func<WriteAheadLog, Task> body)
    {
        ProcessExit exit = await machine.Boot(async (platform, _) =>
        {
            var owner = new TaskScope(platform.Tasks, "test");
            WriteAheadLog log = await WriteAheadLog.OpenAsync(platform, owner, LogSample.SmallSegments, None);
            await body(log);
            await log.StopAsync();
            await owner.StopAsync();
        }).Exited;
        Assert.Equal(ProcessExitKind.Returned, exit.Kind);
    }

    private static ulong LastOf(WriteAheadLog log) =>
        log.Recovered.Entries.Count == 0 ? log.Recovered.Start.Index : log.Recovered.Entries[^1].Index;

    private static async Task AppendAsync(WriteAheadLog log, ulong first, ulong last)
    {
        for (ulong index = first; index <= last; index++)
        {
            await log.AppendAsync(new LogBatch { Entries = [LogSample.Entry(index)] }, None);
        }
    }
}
