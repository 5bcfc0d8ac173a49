using System.Diagnostics;
using System.Diagnostics.Metrics;
using System.Threading.Channels;
using System.Threading.Tasks.Dataflow;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Postbox;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Testing;
using Xunit;

namespace SimGraph.Tests.Interception;

/// <summary>The rule for stops on work whose owner is hard to tell. The common cases are in the shared table.</summary>
public sealed class LeakTests
{
#pragma warning disable VSTHRD011 // Nothing blocks on the task.
    private static readonly Lazy<Task> Refresh = new(static () => Task.Run(static () => RepeatAsync()));
#pragma warning restore VSTHRD011
    private static readonly List<Timer> Registry = [];

    [Fact]
    public void A_run_that_cannot_be_repeated_says_what_a_static_field_keeps() => Assert.Contains(
        After(static () => GC.KeepAlive(Refresh.Value)).Counters.Keys,
        static name => name.EndsWith("not checked whether each start adds one)", StringComparison.Ordinal));

    [Fact]
    public void A_static_list_does_not_excuse_a_timer_of_the_user() => Assert.StartsWith(
        "timer of", After(static () => Registry.Add(new Timer(static _ => { }, null, 500, 500))).Violation?.Leak, StringComparison.Ordinal);

    [Fact]
    public void A_singleton_does_not_excuse_a_forgotten_call() => Assert.EndsWith(
        nameof(Mailer.SendAsync), After(static () => _ = Mailer.One.Value.SendAsync()).Violation?.Leak, StringComparison.Ordinal);

    [Fact]
    public void A_forgotten_call_counts_in_any_form()
    {
        static IAsyncEnumerable<int> Idle() => Channel.CreateUnbounded<int>().Reader.ReadAllAsync();

#pragma warning disable CA2012 // This is the mistake.
        Assert.StartsWith("call of", After(static () => _ = Idle().ToListAsync()).Violation?.Leak, StringComparison.Ordinal);
#pragma warning restore CA2012
        RunResult configured = After(static () => _ = Parallel.ForEachAsync(Idle(), static (_, _) => default).ConfigureAwait(false));
        Assert.StartsWith("call of", configured.Violation?.Leak, StringComparison.Ordinal);
    }

    [Fact]
    public void A_forgotten_call_fails_on_a_running_machine() => Assert.Equal("unhandled.FormatException", Runs.Of((world, harness) =>
    {
        world.AddMachine("server", new()).Boot(static (platform, stop) =>
        {
            _ = FailAsync(new FormatException());
            return Task.Delay(Timeout.Infinite, stop);
        });
        return Task.Delay(1000);
    }).Violation?.Name);

    [Fact]
    public void The_backlog_of_a_block_is_a_leak() => Assert.StartsWith("call of System.Threading.Tasks.Dataflow", After(static () =>
    {
        var block = new ActionBlock<int>(static _ => Task.Delay(700));
        Assert.All(Enumerable.Range(0, 10), item => Assert.True(block.Post(item)));
    }).Violation?.Leak, StringComparison.Ordinal);

    [Fact]
    public void A_subscriber_of_a_static_event_of_its_package_can_act() =>
        Assert.Equal("Postbox.Bus.FollowAsync", After(static () => new Bus().Follow()).Violation?.Leak);

    [Fact]
    public void A_call_that_overlaps_the_stop_may_leave_a_method_of_a_package_that_nothing_resumes() => StopTest.Run(
        static _ => new MemoryStream(),
        new()
        {
            Call = static async (_, _) =>
            {
                await Task.Yield();
                new Bus().Receive();
            },
            Plans = 40,
            RunTime = TimeSpan.FromMilliseconds(10),
        });

    [Fact]
    public void A_disposal_may_end_a_task_of_a_package_with_an_exception() => Assert.Null(After(static () => Bus.Discard()).Violation);

    [Fact]
    public void A_lost_exception_hides_neither_a_leak_nor_another_exception()
    {
        RunResult result = After(static () => _ = (FailAsync(new FormatException()), FailAsync(new IOException()), RepeatAsync()));

        Assert.EndsWith(nameof(RepeatAsync), result.Violation?.Leak, StringComparison.Ordinal);
        Assert.Equal(["unhandled.FormatException", "unhandled.IOException"], result.Further.Select(static one => one.Name));
    }

    [Theory]
    [InlineData(false, null)]
    [InlineData(true, "unhandled.SemaphoreFullException")]
    public void A_disk_error_excuses_no_mistake_on_the_path_of_the_error(bool releasesTwice, string? found) => Assert.Equal(
        found,
        Runs.Of(async (world, _) =>
        {
            Incarnation process = world.AddMachine("server", new()).Boot((_, _) =>
            {
                using var gate = new SemaphoreSlim(0, 1);
                gate.Release(releasesTwice ? 2 : 1);
                return File.ReadAllTextAsync("/data/missing.txt", CancellationToken.None);
            });
            process.MayFail = true;
            await process.Exited;
        }).Violation?.Name);

    [Fact]
    public void A_disk_error_may_end_the_service_of_a_host() => SimulationTest.Run(
        static async (world, harness) =>
        {
            Machine server = world.AddMachine("server", new());
            server.Boot(static (_, stop) =>
            {
                HostApplicationBuilder builder = Host.CreateEmptyApplicationBuilder(settings: null);
                builder.Services.AddHostedService(static _ => new Journal());
                return builder.Build().RunAsync(stop);
            });
            MachineFaultKind[] kinds = [MachineFaultKind.DiskFull, MachineFaultKind.WriteError, MachineFaultKind.Stop];
            await RandomFaults.RunAsync(world, harness, TimeSpan.FromSeconds(5), [server], new() { Kinds = kinds });
            await server.StopAsync(TimeSpan.FromSeconds(30));
        },
        options: new() { Seeds = 25, RepeatsInNewProcess = false });

    [Fact]
    public void Metrics_do_not_show_what_the_real_process_uses() => Runs.Passing(static _ =>
    {
        using var process = Process.GetCurrentProcess();
        Assert.Equal((Environment.WorkingSet, 0, TimeSpan.Zero), (process.WorkingSet64, process.Threads.Count, process.TotalProcessorTime));
        return Task.CompletedTask;
    });

    [Fact]
    public void Nor_do_the_meters_of_the_runtime() => Runs.Passing(static _ =>
    {
        List<string> measured = [];
        using var listener = new MeterListener { InstrumentPublished = static (one, own) => own.EnableMeasurementEvents(one) };
        listener.SetMeasurementEventCallback<long>((instrument, _, _, _) => measured.Add(instrument.Name));
        listener.Start();
        listener.RecordObservableInstruments();
        Assert.Equal((true, false), (measured.Contains("dotnet.gc.collections"), measured.Contains("dotnet.jit.compiled_methods")));
        return Task.CompletedTask;
    });

    private static RunResult After(Action start) => Runs.Of(async _ =>
    {
        start();
        await Task.Delay(1000);
    });

    private static async Task FailAsync(Exception failure)
    {
        await Task.Delay(10);
        throw failure;
    }

    private static async Task RepeatAsync()
    {
        while (true)
        {
            await Task.Delay(300);
        }
    }

    private sealed class Journal : BackgroundService
    {
        protected override async Task ExecuteAsync(CancellationToken stoppingToken)
        {
            using var file = new StreamWriter("log", append: true);
            while (true)
            {
                await file.WriteLineAsync("x");
                await file.FlushAsync(CancellationToken.None);
                await Task.Delay(300, stoppingToken);
            }
        }
    }

    private sealed class Mailer
    {
        public static readonly Lazy<Mailer> One = new();

        public int Sent { get; private set; }

        public async Task SendAsync()
        {
            await Task.Delay(10_000);
            Sent++;
        }
    }
}
