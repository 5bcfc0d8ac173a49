using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Runtime;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Testing;
using Xunit;
using static SimGraph.Simulation.Faults.MachineFaultKind;

namespace SimGraph.Tests.Simulation;

public sealed class RandomFaultsTests
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    [Theory]
    [InlineData(20, 5)]
    [InlineData(20, 8)]
    [InlineData(600, 15)]
    [InlineData(600, 250)]
    public void Each_kind_of_outage_outlasts_a_lease_and_most_faults_are_short(int seconds, int lease)
    {
        MachineFault[][] plans = [.. Plans(seconds * Second, new()).Select(static plan => plan.Faults.ToArray())];

        MachineFault[] all = [.. plans.SelectMany(static plan => plan)];
        Assert.All([Pause, CutOff, Crash], kind => Assert.Contains(all, fault => fault.Kind == kind && fault.Duration > lease * Second));
        Assert.True(all.Count(static fault => fault.Duration <= 3 * Second) > 0.9 * all.Length);
        Assert.All(plans, plan => Assert.True(
            plan.Where(static fault => fault.Duration > 3 * Second).Sum(static fault => fault.Duration.TotalSeconds) <= seconds / 2.0));
    }

    [Theory]
    [InlineData(Pause, 20_000)]
    [InlineData(Clog, 20_000)]
    [InlineData(DiskFull, 50)]
    public void A_test_chooses_the_kinds_and_the_longest_outage(MachineFaultKind kind, int milliseconds)
    {
        var longest = TimeSpan.FromMilliseconds(milliseconds);

        (MachineFaultKind Kind, TimeSpan Duration)[] all = [.. Plans(60 * Second, new() { Kinds = [kind], LongestOutage = longest })
            .SelectMany(static plan => plan.Faults.Select(static fault => (fault.Kind, fault.Duration))
                .Concat(plan.Triggers.Select(static fault => (fault.Kind, fault.Duration))))];

        Assert.Equal([kind], all.Select(static fault => fault.Kind).Distinct());
        Assert.InRange(all.Max(static fault => fault.Duration), longest * 0.9, longest);
    }

    [Fact]
    public void The_default_has_every_kind_that_a_hosted_system_has_by_default()
    {
        IEnumerable<MachineFaultKind> drawn = Plans(20 * Second, new())
            .SelectMany(static plan => plan.Faults.Select(static one => one.Kind).Concat(plan.Triggers.Select(static one => one.Kind)));

        Assert.Equal(
            SwarmTable.OfServices.Rows.SelectMany(static row => row.Kinds).Where(static kind => !FaultKinds.IsOptIn(kind)).Order(),
            drawn.Distinct().Order());
    }

    [Fact]
    public void Wrong_options_are_refused()
    {
        Assert.Matches("CutOff.*Clone", Assert.Throws<ArgumentException>(static () => new RandomFaultOptions { Kinds = [Clone] }).Message);
        Assert.Contains("SimGraph.Interception", Play(StatError, WriteAsync).Violation?.Message, StringComparison.Ordinal);
        Assert.Throws<ArgumentException>(static () => new RandomFaultOptions { Kinds = [] });
        Assert.Throws<ArgumentOutOfRangeException>(static () => new RandomFaultOptions { LongestOutage = TimeSpan.Zero });
    }

    [Fact]
    public void A_lease_that_a_long_pause_outlasts_shrinks_to_that_pause()
    {
        static async Task HoldAsync(IPlatform platform, CancellationToken stop)
        {
            for (long renewed = platform.Clock.GetTimestamp(); ; renewed = platform.Clock.GetTimestamp())
            {
                await platform.Clock.DelayAsync(Second, stop);
                Assert.True(platform.Clock.GetElapsedTime(renewed) < 15 * Second, "the lease has ended");
            }
        }

        var failure = Assert.Throws<SimulationFailedException>(static () => SimulationTest.Run(
            static (world, harness) => RandomFaults.RunAsync(world, harness, 60 * Second, Booted(world, HoldAsync)),
            options: new() { Seeds = 300, RepeatsInNewProcess = false, ShrinkTime = RealTime.NoTimeout }));

        Assert.Contains("the lease has ended", failure.Message, StringComparison.Ordinal);
        string fault = Assert.Single(failure.Message.Split('\n'), static line => line.Contains("FAULT", StringComparison.Ordinal));
        Assert.Contains("is paused", fault, StringComparison.Ordinal);
    }

    [Fact]
    public void A_recording_without_the_choices_of_long_outages_and_disk_faults_replays()
    {
        static FunctionScenario With(RandomFaultOptions options) => new(
            "test", (world, harness) => RandomFaults.RunAsync(world, harness, 20 * Second, [Booted(world, WriteAsync)], options), new());
        var gentle = new RandomFaultOptions { Kinds = [Crash, PowerLoss, Stop, Pause, CutOff, Clog], LongestOutage = 3 * Second };

        for (ulong seed = 1; seed <= 8; seed++)
        {
            RunArtifact recording = RunRecorder.Record(With(gentle), new ScenarioRequest { Seed = seed }, out _);

            Assert.Equal(recording.Hash, Replay.Run(With(new()), recording, new ScenarioRequest { Seed = seed }).Outcome.Result.Hash);
        }
    }

    [Fact]
    public void Only_a_machine_with_files_gets_disk_faults()
    {
        Assert.Empty(Play(DiskFull, static (platform, stop) => platform.Clock.DelayAsync(Timeout.InfiniteTimeSpan, stop)).Faults);
        Assert.Contains("disk.full", Play(DiskFull, WriteAsync).Faults.Keys);
    }

    [Theory]
    [InlineData(DiskFull)]
    [InlineData(ReadError)]
    [InlineData(WriteError)]
    public void A_program_that_ends_on_a_disk_error_restarts_while_the_faults_go_on(MachineFaultKind kind)
    {
        int boots = 0;

        RunResult result = Play(kind, (platform, stop) =>
        {
            boots++;
            return WriteAsync(platform, stop);
        });

        Assert.Null(result.Violation);
        Assert.True(boots > 2);
    }

    [Fact]
    public void A_disk_error_excuses_no_mistake_and_no_later_process()
    {
        static async Task CloseNothingAsync(IPlatform platform, CancellationToken stop)
        {
            try
            {
                await WriteAsync(platform, stop);
            }
            catch (DiskException)
            {
                await ((IFile)null!).DisposeAsync();
            }
        }

        int boots = 0;
        Task RecoverBadlyAsync(IPlatform platform, CancellationToken stop) =>
            boots++ == 0 ? WriteAsync(platform, stop) : throw new IOException("a torn record");

        Assert.Equal("unhandled.NullReferenceException", Play(WriteError, CloseNothingAsync).Violation?.Name);
        Assert.Equal("unhandled.IOException", Play(WriteError, RecoverBadlyAsync).Violation?.Name);
    }

    private static IEnumerable<RandomFaultPlan> Plans(TimeSpan duration, RandomFaultOptions options) => Enumerable.Range(1, 600).Select(
        seed => new RandomFaultSource(Profiles.Swarm, given: null).Take(new(new() { Seed = (ulong)seed }), duration, machines: 1, options));

    private static Machine Booted(World world, Func<IPlatform, CancellationToken, Task> program) =>
        world.AddMachine("server", new()).Boot(program).Machine;

    private static RunResult Play(MachineFaultKind kind, Func<IPlatform, CancellationToken, Task> program) =>
        new World(new WorldOptions { Seed = 1 }).Run(async (world, harness) =>
        {
            Machine server = Booted(world, program);
            await RandomFaults.RunAsync(world, harness, 60 * Second, [server], new() { Kinds = [kind] });
            await harness.Clock.DelayAsync(5 * Second, CancellationToken.None);
            Assert.True(server.IsOn);
            await server.StopAsync(Second);
        });

    private static async Task WriteAsync(IPlatform platform, CancellationToken stop)
    {
        await using IFile file = await platform.Disk.OpenAsync("log", FileOpenMode.OpenOrCreate, stop);
        byte[] page = new byte[4096];
        while (true)
        {
            await platform.Clock.DelayAsync(Second / 4, stop);
            await file.WriteAsync(file.Length, page, CancellationToken.None);
            await file.ReadAsync(0, page, CancellationToken.None);
        }
    }
}
