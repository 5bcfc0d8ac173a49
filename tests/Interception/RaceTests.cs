using System.Collections.Concurrent;
using System.Threading.Channels;
using Microsoft.Extensions.Caching.Memory;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Testing;
using Xunit;

namespace SimGraph.Tests.Interception;

/// <summary>A scenario preempts threads at plain accesses, and reports data races with both lines.</summary>
public sealed class RaceTests
{
    private static int _total;

    [Theory]
    [InlineData("field")]
    [InlineData("static field")]
    [InlineData("element")]
    [InlineData("matrix")]
    [InlineData("loop")]
    [InlineData("set")]
    [InlineData("cache")]
    public void A_lost_update_is_found(string memory) => Assert.Contains(
        Enumerable.Range(1, 200),
        seed => Runs.Of((world, _) => OnMachineAsync(world, () => UpdateTwiceAsync(memory)), (ulong)seed).Violation is not null);

    [Fact]
    public void The_report_of_a_failure_has_both_lines_of_its_race() => Assert.Matches(
        @"(?s)SWITCH on m: a thread is preempted in Counter.*data race .*Count: one thread \w+ `Count` at RaceTests.cs:\d+, and another",
        Assert.Throws<SimulationFailedException>(() => SimulationTest.Run(
            static (world, _) => OnMachineAsync(world, static () => UpdateTwiceAsync("field")),
            options: new() { Seeds = 200, RepeatsInNewProcess = false })).Message);

    [Theory]
    [InlineData("nothing", true)]
    [InlineData("list", true)]
    [InlineData("delays", true)]
    [InlineData("other lock", true)]
    [InlineData("lock", false)]
    [InlineData("semaphore", false)]
    [InlineData("spin lock", false)]
    [InlineData("channel", false)]
    [InlineData("queue", false)]
    [InlineData("handle", false)]
    [InlineData("lazy", false)]
    [InlineData("thread", false)]
    [InlineData("await", false)]
    public void Only_accesses_that_nothing_orders_are_a_race(string order, bool isRace) => Assert.InRange(
        Enumerable.Range(0, 8).Count(number =>
            Runs.Passing((world, _) => OnMachineAsync(world, () => ShareAsync(order)), seed: 1 + (8 * (ulong)number)).Races is not []),
        isRace ? 6 : 0,
        isRace ? 8 : 0);

    [Fact]
    public void Looking_for_races_does_not_change_a_run() => Assert.All(Enumerable.Range(2, 7), static seed =>
    {
        static async Task HashAsync()
        {
            var counter = new Counter { Count = 1 };
            await ShareAsync("channel");
            await Task.Delay(counter.GetHashCode() % 1000);
        }

        ulong HashOf(bool isReported) => new World(new WorldOptions { Seed = (ulong)seed, CaptureStacks = isReported })
            .Run(static (world, _) => OnMachineAsync(world, HashAsync)).Hash;
        Assert.Equal(HashOf(isReported: false), HashOf(isReported: true));
    });

    [Fact]
    public void What_the_scenario_shares_with_its_machines_stays_atomic() => Assert.All(Enumerable.Range(1, 100), static seed =>
        Assert.Empty(Runs.Passing(
            static async (world, _) =>
            {
                var calls = new Counter();
                await OnMachineAsync(world, () => TwiceAsync(() => calls.Count++));
                Assert.Equal(2, calls.Count);
            },
            (ulong)seed).Races));

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void So_does_an_update_that_reads_other_memory(int machines) => Assert.All(Enumerable.Range(1, 200), seed => Runs.Passing(
        async (world, _) =>
        {
            (int total, var shared) = (0, new OrdinaryLibrary.Relay(static () => throw new IOException()));
            await Task.WhenAll(Enumerable.Range(1, machines).Select(number => world.AddMachine($"m{number}", new()).Boot(async (_, _) =>
            {
                await Task.Delay(TimeSpan.FromSeconds(1) - world.Now, CancellationToken.None);
                await shared.SendAsync();
                await TwiceAsync(() => total += new Counter { Count = 1 }.Count);
            }).Exited));
            Assert.Equal((2 * machines, machines), (total, shared.Connections));
        },
        (ulong)seed));

    [Fact]
    public void No_invariant_sees_half_of_an_update() => Assert.All(Enumerable.Range(1, 100), static seed => Runs.Passing(
        static (world, _) =>
        {
            Counter? counter = null;
            world.AddInvariant("even", () => counter is null || counter.Count % 2 == 0);
            return OnMachineAsync(world, () => Task.WhenAll(Task.Run(static () => { }), Task.Run(() =>
            {
                counter = new Counter();
                counter.Count++;
                counter.Count++;
            })));
        },
        (ulong)seed));

    private static Task<ProcessExit> OnMachineAsync(World world, Func<Task> program) =>
        world.AddMachine("m", new()).Boot((_, _) => program()).Exited;

    private static Task TwiceAsync(Action action) => Task.WhenAll(Task.Run(action), Task.Run(action));

    private static async Task UpdateTwiceAsync(string memory)
    {
        (var counter, int[] array, HashSet<int> set) = (new Counter(), new int[1], new HashSet<int>());
        using var cache = new MemoryCache(new MemoryCacheOptions());
        (int key, int duplicates, int[,] matrix, List<int> list) = (1, 0, new int[1, 1], [0]);
        int SumAndGrow(List<int> items)
        {
            int sum = 0;
            foreach (int item in items)
            {
                sum += item;
            }

            items.Add(sum);
            return Interlocked.Increment(ref duplicates);
        }

        await TwiceAsync(() => _ = memory switch
        {
            "field" => counter.Count++,
            "static field" => _total++,
            "element" => array[0]++,
            "matrix" => matrix[0, 0] = matrix[0, 0] + 1,
            "loop" => SumAndGrow(list),
            "set" => set.Contains(1) ? Interlocked.Add(ref duplicates, 2) : set.Add(key).GetHashCode(),
            _ => cache.TryGetValue(1, out _) ? Interlocked.Add(ref duplicates, 2) : cache.Set(1, 1),
        });
        Assert.Equal(2, counter.Count + _total + array[0] + matrix[0, 0] + duplicates);
    }

    private static async Task ShareAsync(string order)
    {
        var counter = new Counter();
        using var semaphore = new SemaphoreSlim(1);
        using var handle = new AutoResetEvent(initialState: true);
        (Channel<int> channel, ConcurrentQueue<int> queue, List<int> list) = (Channel.CreateUnbounded<int>(), new([1]), new List<int>());
        var lazy = new Lazy<Counter>(() => new Counter { Count = 1 });
        int taken = 0;
        channel.Writer.TryWrite(1);
        void Between(Action enter, Action exit)
        {
            enter();
            counter.Count++;
            exit();
        }

        Action Locked(object gate) => () => Between(() => Monitor.Enter(gate), () => Monitor.Exit(gate));
        await (order switch
        {
            "nothing" => TwiceAsync(() => counter.Count++),
            "delays" => Task.WhenAll(Enumerable.Range(1, 2).Select(async time =>
            {
                await Task.Delay(time);
                await Task.Delay(time);
                counter.Count++;
            })),
            "list" => TwiceAsync(() => list.Add(1)),
            "other lock" => Task.WhenAll(Task.Run(Locked(counter)), Task.Run(Locked(list))),
            "lock" => TwiceAsync(Locked(counter)),
            "semaphore" => TwiceAsync(() => Between(semaphore.Wait, () => semaphore.Release())),
            "spin lock" => TwiceAsync(() => Between(
                () => SpinWait.SpinUntil(() => Interlocked.Exchange(ref taken, 1) == 0), () => Volatile.Write(ref taken, 0))),
            "channel" => TwiceAsync(() => Between(
                () => SpinWait.SpinUntil(() => channel.Reader.TryRead(out _)), () => channel.Writer.TryWrite(1))),
            "queue" => TwiceAsync(() => Between(() => SpinWait.SpinUntil(() => queue.TryDequeue(out _)), () => queue.Enqueue(1))),
            "handle" => TwiceAsync(() => Between(() => handle.WaitOne(), () => handle.Set())),
            "lazy" => TwiceAsync(() => GC.KeepAlive(lazy.Value.Count)),
            "thread" => Task.Run(() => Between(() => RunOnThread(() => counter.Count++), static () => { })),
            _ => Task.Run(async () => counter.Count += await Task.Run(() => counter.Count++)),
        });
        counter.Count++;
    }

    private static void RunOnThread(ThreadStart body)
    {
        var thread = new Thread(body);
        thread.Start();
        thread.Join();
    }

    private sealed class Counter
    {
        public int Count { get; set; }
    }
}
