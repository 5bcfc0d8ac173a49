using System.Runtime.CompilerServices;
using System.Threading.Channels;
using SimGraph.Runtime;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using Xunit;

#pragma warning disable IDE0130, IDE0161 // One forgotten method must be in a namespace that looks like one of .NET.

namespace SimGraph.Tests.Simulation
{
    /// <summary>Work that the kernel cannot read, or that never gives the thread back, must not pass or outlive its run.</summary>
    public sealed class UnusualWorkTests
    {
        [Fact]
        public void A_state_machine_of_another_language_counts_as_waiting() =>
            Assert.Contains(nameof(ForeignMachine), LeakOf(static () => ForeignMachine.StartAsync()), StringComparison.Ordinal);

        [Fact]
        public void A_namespace_of_Microsoft_does_not_excuse_a_method() =>
            Assert.Contains("Microsoft.Shop.Worker", LeakOf(Microsoft.Shop.Worker.WaitAsync), StringComparison.Ordinal);

        [Fact]
        public void A_continuation_that_has_not_begun_is_a_leak() => Assert.Contains(
            "ContinueWith of",
            LeakOf(static () => new TaskCompletionSource().Task.ContinueWith(static _ => { }, TaskScheduler.Default)),
            StringComparison.Ordinal);

        [Fact]
        public void A_continuation_that_only_observes_a_failure_is_no_leak() => Assert.Null(Worlds.Run(1, static (world, _) => world
            .AddMachine("server", new MachineOptions())
            .Boot(static (_, stop) => Task.FromResult(new TaskCompletionSource().Task.ContinueWith(
                static failed => failed.Exception, stop, TaskContinuationOptions.OnlyOnFaulted, TaskScheduler.Default).IsCompleted))
            .Exited).Violation);

        [Fact]
        public void A_loop_of_short_blocking_waits_fails_as_a_blocking_wait() => Assert.Equal(
            "liveness.blocking-wait",
            Worlds.Run(1, static (_, _) =>
            {
                using var never = new ManualResetEvent(initialState: false);
                while (true)
                {
                    never.WaitOne(10);
                }
            }).Violation?.Name);

        [Fact, Slow]
        public void A_step_that_takes_too_long_fails_with_its_method()
        {
            static Task SpinAsync(World world, IPlatform harness) => Task.Run(async () =>
            {
                await Task.Yield();
                while (world.Watchdog!.Overdue is null)
                {
                    // Wine 8 cannot suspend a loop that makes no calls, so a garbage collection would block the watchdog forever.
                    Thread.SpinWait(1);
                    await Task.CompletedTask;
                }
            });

            Violation? violation = Worlds.Run(1, SpinAsync, static all => all with { StepTimeMax = TimeSpan.FromSeconds(2) }).Violation;

            Assert.Equal("liveness.endless-step", violation?.Name);
            Assert.Matches(@"in or below .*\(UnusualWorkTests\.cs:\d+\)", violation!.Message);
        }

        [Fact]
        public void The_verdict_on_an_abandoned_run_names_its_machine_and_its_method()
        {
            Violation? verdict = null;
            async Task CompactAsync(IPlatform platform, CancellationToken stop)
            {
                await Task.Yield();
                verdict = EndlessStep.Of(Thread.CurrentThread);
            }

            Worlds.Run(1, async (world, harness) =>
            {
                world.AddMachine("indexer", new()).Boot(CompactAsync);
                await harness.Clock.DelayAsync(TimeSpan.FromSeconds(1), CancellationToken.None);
            });

            Assert.Matches(@"a step of task \S+ of indexer loops .*in or below .*\(UnusualWorkTests\.cs:\d+\)", verdict!.Message);
        }

        [Fact]
        public void No_method_resumes_after_its_run()
        {
            var signal = new TaskCompletionSource();
            var channel = Channel.CreateUnbounded<int>(new() { AllowSynchronousContinuations = true });
            PeriodicTimer? timer = null;
            int resumed = 0;
            async Task CountAsync<T>(ValueTask<T> wait)
            {
                await wait.ConfigureAwait(false);
                resumed++;
            }

            RunResult result = Worlds.Run(1, (world, harness) =>
            {
                world.AddMachine("server", new MachineOptions()).Boot((platform, stop) => Task.WhenAll(
                    CountAsync(new ValueTask<Task>(Task.WhenAny(signal.Task))),
                    signal.Task.ContinueWith(_ => resumed++, stop, TaskContinuationOptions.ExecuteSynchronously, TaskScheduler.Default),
                    CountAsync(channel.Reader.ReadAsync(CancellationToken.None)),
                    CountAsync((timer = new PeriodicTimer(TimeSpan.FromHours(1), platform.Clock)).WaitForNextTickAsync(stop))));
                return Task.Delay(TimeSpan.FromSeconds(1), harness.Clock, CancellationToken.None);
            });

            // Without a context, each of these calls would run its waiter at once.
            SynchronizationContext.SetSynchronizationContext(null);
            signal.SetResult();
            channel.Writer.TryWrite(1);
            timer!.Dispose();
            Assert.Equal((null, 0), (result.Violation, resumed));
        }

        private static string LeakOf(Func<Task> start)
        {
            Violation? violation = Worlds.Run(1, (world, _) => world.AddMachine("server", new MachineOptions())
                .Boot((_, _) => Task.FromResult(start().IsCompleted)).Exited).Violation;
            Assert.Equal("leak.outlived-stop", violation?.Name);
            return violation!.Message;
        }

        /// <summary>Like those of F# and Visual Basic, it lacks the fields that the compiler of C# generates.</summary>
        private sealed class ForeignMachine : IAsyncStateMachine
        {
            private AsyncTaskMethodBuilder _builder = AsyncTaskMethodBuilder.Create();

            public static Task StartAsync()
            {
                var machine = new ForeignMachine();
                machine._builder.Start(ref machine);
                return machine._builder.Task;
            }

            void IAsyncStateMachine.MoveNext()
            {
                (TaskAwaiter never, ForeignMachine self) = (new TaskCompletionSource().Task.GetAwaiter(), this);
                _builder.AwaitUnsafeOnCompleted(ref never, ref self);
            }

            void IAsyncStateMachine.SetStateMachine(IAsyncStateMachine stateMachine) => _builder.SetStateMachine(stateMachine);
        }
    }
}

namespace Microsoft.Shop
{
    internal static class Worker
    {
        public static async Task WaitAsync() => await new TaskCompletionSource().Task;
    }
}
