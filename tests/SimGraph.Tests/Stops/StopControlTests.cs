using System.Text.RegularExpressions;
using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Stops;
using SimGraph.Simulation.Trace;
using Xunit;

namespace SimGraph.Tests.Stops;

/// <summary>
/// Shows that the property can fail: it detects a component that breaks any one guarantee of a stop, and passes one that keeps them all.
/// </summary>
public sealed class StopControlTests
{
    private static readonly TimeSpan Bound = TimeSpan.FromSeconds(1);

    [Theory]
    [InlineData(nameof(Promise.None), "")]
    [InlineData(nameof(Promise.TasksEnd), "still alive")]
    [InlineData(nameof(Promise.MethodsEnd), "Component.LingerAsync, which waits at StopControlTests.cs")]
    [InlineData(nameof(Promise.TimersEnd), "still alive")]
    [InlineData(nameof(Promise.FilesAreClosed), "still alive")]
    [InlineData(nameof(Promise.EndsInTime), "but its bound is")]
    [InlineData(nameof(Promise.SecondWaits), "still alive")]
    [InlineData(nameof(Promise.SecondIsFree), "a further stop took time")]
    [InlineData(nameof(Promise.SecondIsNoError), "stopped before")]
    [InlineData(nameof(Promise.StartIsRefused), "a start after the stop succeeded")]
    [InlineData(nameof(Promise.EveryCallCompletes), "a call is still pending")]
    [InlineData(nameof(Promise.UseIsRefused), "an operation after the stop succeeded")]
    [InlineData(nameof(Promise.WaitsHaveTokens), "waits for a lock with a token that can never be cancelled")]
    [InlineData(nameof(Promise.LeasesEnd), "never released: a callback on a token")]
    [InlineData(nameof(Promise.ScopesAreStopped), "never released: the scope forgotten")]
    [InlineData(nameof(Promise.ConnectionsAreDisposed), "never released: the connection")]
    [InlineData(nameof(Promise.NeedsNoTimeout), "a stop without any fault took 1 s")]
    [InlineData(nameof(Promise.FailedStartLeavesNothing), "a start has failed; still alive")]
    public void A_component_that_breaks_a_promise_is_found(string promise, string found)
    {
        var plan = new StopPlan(
            Seed: 1, Variant: 0, TimeSpan.FromMilliseconds(50), StopFault.None, TimeSpan.Zero, TimeSpan.FromSeconds(1), Stops: 2,
            TimeSpan.Zero);

        Violation? violation = StopRun.Run(new Subject(Enum.Parse<Promise>(promise)), plan).Violation;

        Assert.Equal(found.Length > 0, violation is not null);
        Assert.Contains(found, violation?.Message ?? string.Empty, StringComparison.Ordinal);
    }

    [Fact]
    public void The_story_has_the_call_and_the_return_of_the_stop()
    {
        var plan = new StopPlan(
            Seed: 1, Variant: 0, TimeSpan.FromMilliseconds(50), StopFault.None, TimeSpan.Zero, Bound, Stops: 1, TimeSpan.Zero);
        List<TraceRecord> events = [];

        Violation? violation = StopRun.Run(new Subject(Promise.TasksEnd), plan, new() { Seed = 1, TraceListener = events.Add }).Violation;

        Assert.Equal(
            ["a stop is called", "a stop returns"],
            new RecordedRun("run", events, violation).Story.Lines.Select(static line => line.Text.Split(" stop: ")[^1]).TakeLast(2));
    }

    // An accidental defect in the component could hide the planted ones from the following tests.
    [Fact]
    public void The_component_without_a_defect_passes_a_stop_while_its_file_opens()
    {
        var plan = new StopPlan(
            Seed: 689380, Variant: 0, TimeSpan.Zero, StopFault.None, TimeSpan.Zero, TimeSpan.FromSeconds(70), Stops: 1, TimeSpan.Zero);

        Assert.Null(StopRun.Run(new Subject(Promise.None), plan).Violation?.Message);
    }

    [Fact]
    public void An_inner_stop_that_is_not_awaited_is_found_although_it_has_nothing_to_wait_for()
    {
        var subject = new Subject(Promise.InnerStopsAreAwaited);
        string? failure = Record.Exception(() => StopProperties.Check([subject], subject.Name))?.Message;
        Assert.Matches("(?s)still alive: Timer.*HasSlowInnerStops = True", failure);
    }

    [Fact]
    public void A_closing_that_a_start_does_not_await_is_found()
    {
        var subject = new Subject(Promise.StartAwaitsClosings);
        string? failure = Record.Exception(() => StopProperties.Check([subject], subject.Name))?.Message;
        Assert.Contains("task starter/start goes on while it closes", failure, StringComparison.Ordinal);
    }

    [Fact]
    public void FsCheck_finds_a_task_that_outlives_its_stop_and_shrinks_the_plan()
    {
        var subject = new Subject(Promise.TasksEnd);
        string? failure = Record.Exception(() => StopProperties.Check([subject], subject.Name))?.Message;
        Assert.Matches("(?s)still alive.*shrunk by FsCheck.*Variant = 0.*Stops = 1", failure);
    }

    [Fact]
    public void A_failed_stop_has_a_page_and_a_recording_that_repeats_it()
    {
        var subject = new Subject(Promise.FilesAreClosed);
        string failure = Record.Exception(() => StopProperties.Check([subject], subject.Name))!.Message;
        string page = Regex.Match(failure, @"page +(.*\.html)").Groups[1].Value;
        var recording = RunArtifact.Load(Path.ChangeExtension(page, RunArtifact.Extension));
        var other = new StopPlan(Seed: 1, Variant: 0, TimeSpan.Zero, StopFault.None, TimeSpan.Zero, TimeSpan.Zero, Stops: 1, TimeSpan.Zero);

        RunResult again = Replay.Run(new StopScenario(subject, other), recording, new ScenarioRequest { Seed = 0 }).Outcome.Result;

        Assert.True(File.Exists(page));
        Assert.Contains("SIMGRAPH_REPLAY", failure, StringComparison.Ordinal);
        Assert.Equal((recording.Hash, recording.Violation!.Name), (again.Hash, again.Violation?.Name));
    }

    private enum Promise
    {
        None,
        TasksEnd,
        MethodsEnd,
        TimersEnd,
        FilesAreClosed,
        EndsInTime,
        SecondWaits,
        SecondIsFree,
        SecondIsNoError,
        StartIsRefused,
        EveryCallCompletes,
        UseIsRefused,
        WaitsHaveTokens,
        LeasesEnd,
        InnerStopsAreAwaited,
        ScopesAreStopped,
        ConnectionsAreDisposed,
        NeedsNoTimeout,
        FailedStartLeavesNothing,
        StartAwaitsClosings,
    }

    private sealed class Subject(Promise broken) : DatabaseSubject
    {
        public override string Name => $"planted {broken}";

        public override TimeSpan Bound => StopControlTests.Bound;

        public override IReadOnlyList<StopFault> Faults => [];

        public override IReadOnlyList<string> States => [];

        public override StopComponent Create(StopLab lab, IPlatform platform) => new Component(platform, broken);
    }

#pragma warning disable CA1001 // StopAsync ends it; the token source holds no timer and no handle.
    private sealed class Component(IPlatform platform, Promise broken) : StopComponent
#pragma warning restore CA1001
    {
        private readonly TaskScope _scope = new(platform.Tasks, "control");
        private readonly TaskScope _forgotten = new(platform.Tasks, "forgotten");
        private readonly TaskCompletionSource _never = new();
        private readonly TaskScope _idle = new(platform.Tasks, "idle");
        private readonly AsyncLock _lock = new();
        private ITimer? _timer;
        private IFile? _file;
        private int _stops;
        private int _uses;

        public override int Operators => 1;

        private bool IsStopped => _stops > 0;

        public override async Task StartAsync(CancellationToken cancellationToken)
        {
            if (IsStopped && broken != Promise.StartIsRefused)
            {
                throw new OperationCanceledException("it is stopped");
            }

            if (!IsStopped)
            {
                (broken == Promise.TasksEnd ? _forgotten : _scope)
                    .Run("work", async token => await platform.Clock.DelayAsync(TimeSpan.FromHours(1), token));
                _timer = platform.Clock.CreateTimer(static _ => { }, null, TimeSpan.FromHours(1), Timeout.InfiniteTimeSpan);
                _file = await platform.Disk.OpenAsync("file", FileOpenMode.OpenOrCreate, cancellationToken);

                // A stop that came while the file was opening could not close it.
                await (IsStopped ? _file.DisposeAsync().AsTask() : BreakStartAsync(cancellationToken));
            }
        }

        private async Task BreakStartAsync(CancellationToken cancellationToken)
        {
            switch (broken)
            {
                case Promise.MethodsEnd:
                    _ = LingerAsync();
                    break;
                case Promise.FailedStartLeavesNothing:
                    throw new DiskException(DiskError.Full, "file", "the disk is full");
                case Promise.StartAwaitsClosings:
                    Task closing = _file!.DisposeAsync().AsTask();
                    await platform.Clock.DelayAsync(TimeSpan.FromMilliseconds(1), cancellationToken);
                    await closing;
                    break;
                case Promise.ConnectionsAreDisposed:
                    await using (IListener listener = await platform.Network.ListenAsync(new NetworkAddress("m", 1), cancellationToken))
                    {
                        (await platform.Network.ConnectAsync(listener.LocalAddress, cancellationToken)).Abort();
                    }

                    break;
            }
        }

        // It ends before the process does, so only the check at the stop can see it.
        private async Task LingerAsync() => await _never.Task;

        public override async Task OperateAsync(int user)
        {
            if (broken == Promise.EveryCallCompletes && ++_uses > 5)
            {
                await _never.Task;
            }

            (await _lock.EnterAsync(broken == Promise.WaitsHaveTokens ? CancellationToken.None : StopLab.Uncancelled)).Dispose();
            TokenSubscription subscription = StopLab.Uncancelled.Subscribe(static _ => { }, null);
            if (broken != Promise.LeasesEnd)
            {
                subscription.Dispose();
            }

            if (IsStopped && broken != Promise.UseIsRefused)
            {
                throw new OperationCanceledException("it is stopped");
            }
        }

        public override async Task StopAsync(int way)
        {
            _stops++;
            if (_stops > 1 && broken == Promise.SecondWaits)
            {
                return;
            }

            if (_stops > 2 && broken == Promise.SecondIsNoError)
            {
                throw new InvalidOperationException("it was stopped before");
            }

            if ((broken == Promise.EndsInTime && _stops == 1) || (broken == Promise.SecondIsFree && _stops > 2))
            {
                await platform.Clock.DelayAsync(broken == Promise.EndsInTime ? 2 * Bound : Bound / 2, StopLab.Uncancelled);
            }

            await platform.Clock.DelayAsync(broken == Promise.NeedsNoTimeout ? Bound : TimeSpan.Zero, StopLab.Uncancelled);
            Task inner = _idle.StopAsync();
            await (broken == Promise.InnerStopsAreAwaited ? Task.CompletedTask : inner);
            await _scope.StopAsync(Bound);
            if (broken != Promise.TimersEnd)
            {
                _timer?.Dispose();
            }

            if (broken != Promise.FilesAreClosed && _file is not null)
            {
                await _file.DisposeAsync();
            }
        }

        public override bool IsAnswer(Exception exception) => exception is DiskException;

        public override bool IsRefusal(Exception exception) => exception is OperationCanceledException;

        public override async Task CloseAsync()
        {
            _never.SetResult();
            if (broken != Promise.ScopesAreStopped)
            {
                await _forgotten.StopAsync();
            }
        }
    }
}
